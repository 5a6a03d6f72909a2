package starling.cluster.journal;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.typesafe.config.ConfigFactory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import starling.cluster.RecordedForms;

/** A journal outlives the release that wrote it, also if the upgrade is taken back. */
class JournalFormTest {
    private static final JournalRecord.OpenEntry ENTRY = new JournalRecord.OpenEntry("c1", "room", "s1", "c1",
            Instant.parse("2026-11-23T15:00:00.123456Z"), 1);

    @Test
    void shouldKeepWhatTheReleasesBeforeHaveWritten() throws Exception {
        ActorTestKit kit = ActorTestKit.create("journal", ConfigFactory.parseString("akka.logger-startup-timeout = 60s")
                .withFallback(ConfigFactory.parseResources("starling-node.conf")).withFallback(ConfigFactory.load()));
        try {
            new RecordedForms("journal.jsonl", RecordedForms.ofAkka(kit.system())).check(
                    List.of(new JournalRecord.LifeStarted("life"),
                            new JournalRecord.Changed(List.of(ENTRY), List.of("c0"), Map.of("c1", 1)),
                            new JournalRecord.VanishedReported(),
                            new JournalRecord.State("life", Map.of("c1", ENTRY), List.of(ENTRY), Map.of("c1", 1))));
        } finally {
            kit.shutdownTestKit();
        }
    }
}

package starling.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import starling.cluster.node.DifferentSetting;
import starling.cluster.node.NodeMembership;
import starling.cluster.node.NodeMode;
import starling.cluster.node.NodePlaces;
import starling.cluster.node.NodeUrls;
import starling.cluster.node.ProtocolLevel;
import starling.cluster.placement.PlacementRule;
import starling.core.settings.SharedSetting;

class SharedSettingsTest {
    private static final String TOKEN = "2YotnFZFEjr1zCsicMWpAA";

    private static SharedSettings settings(String relay, String token) {
        return SharedSettings.of(PlacementRule.GATHER, List.of(new SharedSetting("cluster_relay", relay, false),
                new SharedSetting("api_token", token, true)), new SecureRandom());
    }

    @Test
    void shouldFindWhatDiffers() {
        SharedSettings own = settings("true", TOKEN);

        assertEquals(List.of(), own.differences(settings("true", TOKEN).told()));
        assertEquals(List.of(new DifferentSetting("cluster_relay", "true", "false")),
                own.differences(settings("false", TOKEN).told()));
        assertEquals(List.of("api_token differs"), own.differences(settings("true", "").told()).stream()
                .map(DifferentSetting::toString).toList());
    }

    @Test
    void shouldTellNobodyASecret() {
        SharedSettings own = settings("true", TOKEN);

        assertFalse(own.told().toString().contains(TOKEN));
        assertNotEquals(own.told().get("api_token"), settings("true", TOKEN).told().get("api_token"), "the salt");
    }

    /** Another release has other keys; a damaged node may say anything. */
    @Test
    void shouldCompareOnlyWhatBothKnow() {
        SharedSettings own = settings("true", TOKEN);

        assertEquals(List.of(), own.differences(Map.of("added_later", "1")));
        assertEquals("cluster_relay = ??" + "x".repeat(98) + " there, true here; api_token differs",
                String.join("; ",
                        own.differences(Map.of("cluster_relay", "\n\u001b" + "x".repeat(1000), "api_token", ""))
                                .stream().map(DifferentSetting::toString).toList()));
    }

    @Test
    void shouldWarnOnceUntilSomethingChanges() {
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        Logger logger = (Logger) LoggerFactory.getLogger(SettingsWatch.class);
        logger.addAppender(log);
        try {
            SettingsWatch watch = new SettingsWatch(settings("true", TOKEN));
            for (SharedSettings other : List.of(settings("true", TOKEN), settings("false", TOKEN),
                    settings("false", TOKEN), settings("false", ""), settings("true", TOKEN),
                    settings("true", TOKEN))) {
                watch.heard(new NodeFacts("b@127.0.0.2", new NodeMembership(1, 1, Instant.EPOCH, false),
                        NodeMode.NORMAL, new NodePlaces(0, 0, 10), new NodeUrls("", ""), "",
                        new NodeFacts.Sharing(Optional.empty(), PlacementRule.GATHER, false, ProtocolLevel.MIGRATION),
                        other.told()));
            }

            String advice = "; make them the same in sora.conf and restart the node that is wrong";
            assertEquals(List.of(
                    "WARN SETTINGS-DIFFER | b@127.0.0.2: cluster_relay = false there, true here" + advice,
                    "WARN SETTINGS-DIFFER | b@127.0.0.2: cluster_relay = false there, true here; api_token differs"
                            + advice,
                    "INFO SETTINGS-AGREE | b@127.0.0.2 has the same settings as this node again"),
                    log.list.stream().map(line -> line.getLevel() + " " + line.getFormattedMessage()).toList());
        } finally {
            logger.detachAppender(log);
        }
    }
}

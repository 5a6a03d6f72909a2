package starling.api.webhook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.api.Await;
import starling.api.log.ClientLines;
import starling.api.log.LogFiles;
import starling.core.conf.SettingsReader;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.json.JsonText;
import starling.core.member.Member;
import starling.core.member.Role;
import starling.core.settings.NodeSettings;
import starling.media.port.RtcReport;

/** Without a server: what is posted, what is written and what is counted. */
class StatsWebhookTest {
    private static final URI URL = URI.create("http://127.0.0.1:1/");

    /** What waits to be posted is not lost here, only what waits to be written. */
    private static final QueueLimit UNBOUNDED = new QueueLimit(Integer.MAX_VALUE, Long.MAX_VALUE);

    private final RandomGenerator random = RandomGenerator.of("L64X128MixRandom");
    private final WebhookCounters counters = new WebhookCounters();
    private final BlockingQueue<JsonNode> posted = new LinkedBlockingQueue<>();
    private final BlockingQueue<JsonNode> done = new LinkedBlockingQueue<>();
    private final BlockingQueue<JsonNode> errors = new LinkedBlockingQueue<>();
    private final BlockingQueue<JsonNode> lines = new LinkedBlockingQueue<>();
    private final CountDownLatch mayWrite = new CountDownLatch(1);
    private volatile int status = 200;
    private StatsWebhook webhook;

    @AfterEach
    void stop() {
        mayWrite.countDown();
        webhook.close();
    }

    private void start(Optional<URI> url) {
        start(url, true);
    }

    private void start(Optional<URI> url, boolean writes) {
        WebhookDelivery delivery = new WebhookDelivery(WebhookKind.STATS, url, (to, headers, body) -> {
            posted.add(read(body));
            return CompletableFuture.completedStage(new WebhookAnswer(status, new byte[0]));
        }, new WebhookDelivery.Logs(line -> done.add(read(line)), errors::add), counters, 2, UNBOUNDED);
        LineLog log = line -> {
            await(mayWrite);
            return lines.add(read(line));
        };
        webhook = new StatsWebhook(new WebhookSource("label", "node-01@127.0.0.1", "2026.1.0"), url.isPresent(),
                delivery, writes ? Optional.of(log) : Optional.empty(),
                new ClientLines("rtc_stats.jsonl", 1, () -> 0, new Random(1)));
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await(20, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private RtcReport report(String stats) {
        Member member = new Member(
                new Member.Ids(ConnectionId.random(random, 1), new ClientId("alice"), new BundleId("bundle"),
                        new ChannelId("room")),
                Role.SENDRECV, true, true, List.of(), Member.Metadata.NONE, "", Optional.empty());
        return new RtcReport(member, SessionId.random(random), InetAddress.getLoopbackAddress(),
                Instant.parse("2026-11-24T01:02:03.000004Z"), stats);
    }

    /** As it goes over the wire: texts that are only passed on are members like others then. */
    private static JsonNode read(JsonNode written) {
        return JsonText.of(written).tree();
    }

    private static JsonNode next(BlockingQueue<JsonNode> queue) throws InterruptedException {
        JsonNode next = queue.poll(20, TimeUnit.SECONDS);
        assertTrue(next != null, "nothing came");
        return next;
    }

    @Test
    void shouldPostWhatAClientToldAndWriteALineForEachObject() throws Exception {
        mayWrite.countDown();
        start(Optional.of(URL));

        webhook.events().rtcReported(report("[{\"id\":\"a\",\"timestamp\":1.10},{\"type\":\"x\"}]"));

        JsonNode body = next(posted);
        assertEquals("connection.rtc 2026-11-24T01:02:03.000004Z [{\"id\":\"a\",\"timestamp\":1.10},{\"type\":\"x\"}]",
                body.path("type").textValue() + " " + body.path("timestamp").textValue() + " " + body.path("stats"));
        assertEquals("{\"id\":\"a\",\"timestamp\":1.10}", next(lines).path("rtc_data").toString());
        assertEquals("x", next(lines).path("rtc_type").textValue());
        assertEquals(body, next(done).path("req"));
        status = 500;
        webhook.events().rtcReported(report("[{}]"));
        assertEquals("STATUS", next(errors).path("error").textValue());
        assertEquals("1 1", counters.value(WebhookCounter.STATS_SUCCESSFUL) + " "
                + counters.value(WebhookCounter.STATS_FAILED));
    }

    @Test
    void shouldOnlyWriteWithoutAReceiver() throws Exception {
        mayWrite.countDown();
        start(Optional.empty());

        webhook.events().rtcReported(report("[{\"id\":\"a\"}]"));

        assertEquals("a", next(lines).path("rtc_id").textValue());
        webhook.close();
        assertEquals("0 0 0", posted.size() + " " + done.size() + " " + errors.size());
    }

    @Test
    void shouldPostWithoutALineWhereNoneIsWanted() throws Exception {
        mayWrite.countDown();
        start(Optional.of(URL), false);

        webhook.events().rtcReported(report("[{\"id\":\"a\"}]"));

        assertEquals("a", next(posted).at("/stats/0/id").textValue());
        webhook.close();
        assertEquals(0, lines.size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldWriteTheFileUnlessTheSettingSaysNo(boolean writes, @TempDir Path dir) throws Exception {
        NodeSettings settings = SettingsReader.read("rtc_stats_log = " + writes, "2026.1.0").settings();
        try (LogFiles files = LogFiles.start(dir, settings.logs(), "node-01@127.0.0.1", "2026.1.0");
                WebhookClient client = new WebhookClient(settings.webhooks())) {
            webhook = StatsWebhook.start(settings, "2026.1.0", client, files, counters);
            webhook.events().rtcReported(report("[{\"id\":\"a\"}]"));
            if (writes) { // an ending waits for a second only
                Await.await("the file", Duration.ofSeconds(20), () -> Files.exists(dir.resolve("rtc_stats.jsonl")));
            }
            webhook.close();
        }

        assertEquals(writes, Files.exists(dir.resolve("rtc_stats.jsonl")));
    }

    @Test
    @Tag("slow")
    void shouldLoseAndCountWhatIsTooMuchWhileItCannotWrite() throws Exception {
        start(Optional.of(URL));
        String long1 = "[{\"text\":\"" + "x".repeat(1 << 20) + "\"}]";

        for (int i = 0; i < 40; i++) {
            webhook.events().rtcReported(report(long1));
        }

        long kept = 40 - counters.value(WebhookCounter.STATS_DROPPED);
        assertEquals(StatsWebhook.MAX_CHARS / long1.length(), kept);
        mayWrite.countDown();
        for (int i = 0; i < kept; i++) {
            next(posted);
        }
        webhook.events().rtcReported(report("[{\"id\":\"again\"}]"));
        while (!next(posted).at("/stats/0/id").asText().equals("again")) {
            // those before
        }
    }
}

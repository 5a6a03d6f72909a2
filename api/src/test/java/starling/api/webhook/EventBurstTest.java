package starling.api.webhook;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.api.Await;
import starling.cluster.journal.OutboxStore;
import starling.cluster.node.NodeName;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.media.TransportKind;
import starling.core.member.ChannelCounts;
import starling.core.member.Member;
import starling.core.member.Role;
import starling.core.settings.EventWebhookSettings;
import starling.core.settings.JournalSettings;
import starling.core.settings.WebhookSettings;
import starling.media.port.ChannelReport;
import starling.media.port.Clocks;
import starling.media.port.ConnectionFacts;
import starling.media.port.MediaMeter;

/**
 * Ten thousand events a second for a receiver that does not keep up, from the report to the request. Prints what it measured;
 * {@code -Dstarling.burst.seconds} makes it longer.
 */
@Tag("trial")
@Tag("signaling")
class EventBurstTest {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int RATE = 10_000;
    private static final int CHANNELS = 100;
    private static final Instant NOW = Instant.parse("2026-11-23T10:00:00Z");

    @TempDir
    Path dir;

    private final RandomGenerator random = RandomGenerator.of("L64X128MixRandom");
    private final SessionId session = SessionId.random(random);
    private final WebhookCounters counters = new WebhookCounters();
    private final LongAdder logged = new LongAdder();
    /** A busy machine does not get as far as their bodies. */
    private final LongAdder lostBefore = new LongAdder();
    private final AtomicIntegerArray last = new AtomicIntegerArray(CHANNELS);
    private final LongAdder disorder = new LongAdder();
    private final CountDownLatch slow = new CountDownLatch(1);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldStayBoundedInOrderAndCountEveryEvent(boolean outbox) throws Exception {
        int events = RATE * Integer.getInteger("starling.burst.seconds", 2);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        ExecutorService threads = Executors.newCachedThreadPool();
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            JsonNode body = new com.fasterxml.jackson.databind.ObjectMapper()
                    .readTree(exchange.getRequestBody().readAllBytes());
            await(slow);
            int channel = Integer.parseInt(body.path("channel_id").asText().substring(4));
            int number = body.at("/data/minutes").asInt() + 1;
            if (last.getAndSet(channel, number) >= number) {
                disorder.increment();
            }
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
        try (WebhookClient client = new WebhookClient(new WebhookSettings("label", Optional.empty(), true,
                Optional.empty(), Optional.of(url), Optional.empty(), false, LIMIT.multipliedBy(2), Optional.empty(),
                WebhookSettings.NONE.tls(), List.of(), Optional.empty()));
                ChannelWebhooks webhooks = webhooks(client, url, outbox)) {
            List<Member> members = new ArrayList<>();
            for (int i = 0; i < CHANNELS; i++) {
                members.add(member("room" + i));
            }
            long heapBefore = heap();

            long seconds = feed(events, members, webhooks);
            Await.await("bodies", LIMIT, () -> logged.sum() + lostBefore.sum() >= events);
            long heapAfter = heap();
            slow.countDown();
            Await.await("an end for each", LIMIT, () -> counters.value(WebhookCounter.EVENT_SUCCESSFUL)
                    + counters.value(WebhookCounter.EVENT_DROPPED) >= events);

            assertEquals(events, counters.value(WebhookCounter.EVENT_SUCCESSFUL)
                    + counters.value(WebhookCounter.EVENT_DROPPED));
            assertEquals(0, counters.value(WebhookCounter.EVENT_FAILED));
            assertEquals(0, disorder.sum(), "events before earlier ones of their channel");
            System.out.println(String.format(Locale.ROOT,
                    "outbox %s: %d events in %.2f s, %d dropped, heap in use %+d MiB while all of them wait", outbox,
                    events, seconds / 1e9, counters.value(WebhookCounter.EVENT_DROPPED),
                    heapAfter - heapBefore >> 20));
        } finally {
            server.stop(0);
            threads.shutdownNow();
        }
    }

    private long feed(int events, List<Member> members, ChannelWebhooks webhooks) {
        long begin = System.nanoTime();
        for (int i = 0; i < events; i++) {
            long due = begin + TimeUnit.SECONDS.toNanos(1) / RATE * i;
            while (due - System.nanoTime() > 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            webhooks.listeners().events().reported(new ChannelReport.ConnectionCreated(
                    new ConnectionFacts(members.get(i % CHANNELS), session, Optional.of(TransportKind.TURN_UDP),
                            new ChannelCounts(1, 2, 3), NOW, NOW, i / CHANNELS, MediaMeter.NONE)));
        }
        return System.nanoTime() - begin;
    }

    private ChannelWebhooks webhooks(WebhookClient client, URI url, boolean outbox) {
        WebhookDelivery.Logs logs = new WebhookDelivery.Logs(line -> {
            logged.increment();
            return true;
        }, line -> {
            if (line.at("/req/log_written").isMissingNode()) {
                lostBefore.increment();
            }
            return true;
        });
        WebhookDelivery events = outbox
                ? new WebhookDelivery(WebhookKind.EVENT, Optional.of(url), client::post, logs, counters,
                        delivery -> outbox(delivery))
                : new WebhookDelivery(WebhookKind.EVENT, Optional.of(url), client::post, logs, counters, 5,
                        QueueLimit.MEMORY);
        WebhookDelivery sessions = new WebhookDelivery(WebhookKind.SESSION, Optional.empty(), client::post, logs,
                counters, 5, QueueLimit.MEMORY);
        return new ChannelWebhooks(EventWebhookSettings.STANDARD,
                new WebhookSource("label", "node-01@127.0.0.1", "2026.1.0"), events, sessions, Clocks.SYSTEM,
                new Random(),
                ChannelWebhooks.STATS_LIMIT);
    }

    private WebhookQueue outbox(WebhookQueue.Receiver receiver) {
        try {
            return WebhookQueue.stored(receiver, 5, QueueLimit.DISK, OutboxStore.open(
                    new JournalSettings(Optional.empty(), "starling", Optional.empty()), dir,
                    new NodeName("node-01@127.0.0.1")),
                    WebhookLanes.Pauses.STANDARD, new Clocks(System::nanoTime, Clocks.SYSTEM.steady()));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private Member member(String channel) {
        return new Member(
                new Member.Ids(ConnectionId.random(random, 1), new ClientId("alice"), new BundleId("bundle"),
                        new ChannelId(channel)),
                Role.RECVONLY, true, true, List.of(), Member.Metadata.NONE, "", Optional.empty());
    }

    private static long heap() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

package starling.api.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import starling.api.log.LogFile;
import starling.cluster.journal.SessionVanished;
import starling.cluster.node.NodeName;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.json.JsonText;
import starling.core.media.TransportKind;
import starling.core.member.ChannelCounts;
import starling.core.member.CloseReason;
import starling.core.member.Member;
import starling.core.member.Role;
import starling.media.engine.MediaStats;
import starling.media.port.ChannelReport;
import starling.media.port.ConnectionEnd;
import starling.media.port.ConnectionFacts;
import starling.media.port.MediaMeter;

class ConnectionLogTest {
    private static final Instant CREATED = Instant.parse("2026-11-24T01:00:00Z");
    private static final Instant ENDED = Instant.parse("2026-11-24T01:02:00Z");

    private final RandomGenerator random = RandomGenerator.of("L64X128MixRandom");
    private final BlockingQueue<JsonNode> lines = new LinkedBlockingQueue<>();
    private final ConnectionLog log = new ConnectionLog(lines::add, () -> ENDED);
    private final SessionId session = SessionId.random(random);
    private final ConnectionId id = ConnectionId.random(random, 1);

    private JsonNode next() throws InterruptedException {
        JsonNode line = lines.poll(20, TimeUnit.SECONDS);
        assertTrue(line != null, "no line");
        return line;
    }

    private ConnectionFacts facts(CompletionStage<MediaStats> stats) {
        Member member = new Member(
                new Member.Ids(id, new ClientId("alice"), new BundleId("bundle"), new ChannelId("room")),
                Role.SENDONLY, true, false, List.of(), Member.Metadata.NONE, "Sora iOS SDK 2026.1.0", Optional.empty());
        return new ConnectionFacts(member, session, Optional.of(TransportKind.TURN_UDP), new ChannelCounts(0, 0, 0),
                CREATED, ENDED, 2, new MediaMeter() {
                    @Override
                    public CompletionStage<MediaStats> stats() {
                        return stats;
                    }

                    @Override
                    public IceTroubles iceTroubles() {
                        return new IceTroubles(0, 0);
                    }
                });
    }

    @Test
    void shouldWriteWhyAConnectionEndedAndWhatItHadDone() throws Exception {
        MediaStats stats = MediaStats.of(Map.of("rtp.total_received_bytes", 7L, "dtls.total_sent_dtls", 3L));

        log.reported(new ChannelReport.ConnectionCreated(facts(CompletableFuture.completedFuture(stats))));
        log.reported(new ChannelReport.ConnectionDestroyed(facts(CompletableFuture.completedFuture(stats)),
                new ConnectionEnd(CloseReason.DISCONNECTED_API, "DISCONNECTED-API",
                        JsonText.of(JsonNodeFactory.instance.objectNode().put("why", 1)), JsonText.NONE)));

        JsonNode line = next();
        assertEquals("{\"why\":1}", line.path("disconnect_api_reason").toString());
        assertEquals("alice", line.path("name").textValue());
        assertFalse(line.has("type_disconnect_reason") || line.has("websocket_terminated_reason"));
        assertEquals("DISCONNECTED-API 2026-11-24T01:00:00.000000Z 2026-11-24T01:02:00.000000Z udp sora_ios_sdk",
                line.path("destroyed_reason").textValue() + " " + line.path("created_timestamp").textValue() + " "
                        + line.path("destroyed_timestamp").textValue() + " "
                        + line.path("turn_transport_type").textValue() + " "
                        + line.at("/sora_client/type").textValue());
        assertEquals("7 3", line.at("/local_stats/rtp/total_received_bytes") + " "
                + line.at("/local_stats/dtls/total_sent_dtls"));
        assertTrue(lines.isEmpty(), "one line");
    }

    @Test
    void shouldTellWhenAllIsWrittenThatWasReported() throws Exception {
        CompletableFuture<MediaStats> stats = new CompletableFuture<>();
        log.reported(
                new ChannelReport.ConnectionDestroyed(facts(stats), ConnectionEnd.of(CloseReason.SERVER_SHUTDOWN)));

        log.written().toCompletableFuture().get(20, TimeUnit.SECONDS);

        assertEquals(1, lines.size());
        assertTrue(log.written().toCompletableFuture().isDone());
    }

    @Test
    void shouldTellThatItEndedByDataChannel() throws Exception {
        log.reported(new ChannelReport.ConnectionDestroyed(facts(new CompletableFuture<>()),
                ConnectionEnd.of(CloseReason.DATA_CHANNEL_CLOSED)));

        JsonNode line = next();
        assertEquals("DATA-CHANNEL-CLOSED", line.path("data_channel_exit_reason").textValue());
        assertFalse(line.has("websocket_terminated_reason"));
    }

    @Test
    void shouldNameTheLabelThatWasNotRead() throws Exception {
        log.reported(new ChannelReport.ConnectionDestroyed(facts(new CompletableFuture<>()), new ConnectionEnd(
                CloseReason.DATA_CHANNEL_UNREAD, "DATA-CHANNEL-UNREAD #chat", JsonText.NONE, JsonText.NONE)));

        JsonNode line = next();
        assertEquals("DATA-CHANNEL-UNREAD", line.path("destroyed_reason").textValue());
        assertEquals("DATA-CHANNEL-UNREAD #chat", line.path("data_channel_exit_reason").textValue());
    }

    /** Every member of the file's definition that has no question mark, and none that it does not know. */
    @Test
    void shouldHaveTheMembersOfItsDefinition() throws Exception {
        log.reported(new ChannelReport.ConnectionDestroyed(facts(new CompletableFuture<>()),
                ConnectionEnd.of(CloseReason.WEBSOCKET_CLOSED)));

        JsonNode line = next();
        Set<String> missing = new TreeSet<>();
        Set<String> unknown = new TreeSet<>();
        line.fieldNames().forEachRemaining(unknown::add);
        for (String member : LogFile.CONNECTION.members()) {
            String name = member.replace("?", "");
            if (!unknown.remove(name) && !member.endsWith("?") && !member.equals("...")) {
                missing.add(name);
            }
        }
        assertEquals("[] []", missing + " " + unknown);
        assertEquals("WEBSOCKET-CLOSED", line.path("websocket_terminated_reason").textValue());
        assertEquals(0, line.at("/local_stats/rtp/total_received_bytes").longValue(), "the loop never answered");
    }

    @Test
    void shouldWriteOfAFailedOneThatItNeverBegan() throws Exception {
        log.reported(new ChannelReport.ConnectionFailed(facts(CompletableFuture.failedStage(new Exception("gone"))),
                ConnectionEnd.of(CloseReason.SIGNALING_TIMEOUT)));

        JsonNode line = next();
        assertFalse(line.has("created_timestamp"));
        assertEquals("SIGNALING-TIMEOUT", line.path("destroyed_reason").textValue());
    }

    @Test
    void shouldWriteTheIdsOfThoseThatDiedWithTheirNode() throws Exception {
        log.vanished(new SessionVanished(new NodeName("node-02@127.0.0.2"), new ChannelId("room"), session, CREATED, 1,
                List.of(id), SessionVanished.Source.JOURNAL));

        JsonNode line = next();
        assertEquals("room " + session + " " + id + " NODE-DOWN", line.path("channel_id").textValue() + " "
                + line.path("session_id").textValue() + " " + line.path("connection_id").textValue() + " "
                + line.path("destroyed_reason").textValue());
    }

    @Test
    void shouldWriteOfOneThatMovesOnlyAtItsEndAndHowOften() throws Exception {
        ConnectionFacts stayed = facts(CompletableFuture.completedFuture(MediaStats.EMPTY));
        ConnectionFacts moved = new ConnectionFacts(stayed.member(), session, stayed.transport(), stayed.counts(),
                CREATED, ENDED, 2, stayed.meter(), 3);

        log.reported(new ChannelReport.ConnectionMovedAway(moved));
        log.reported(new ChannelReport.ConnectionDestroyed(moved, ConnectionEnd.of(CloseReason.SERVER_SHUTDOWN)));
        log.written().toCompletableFuture().get(20, TimeUnit.SECONDS);
        log.reported(new ChannelReport.ConnectionDestroyed(stayed, ConnectionEnd.of(CloseReason.SERVER_SHUTDOWN)));

        assertEquals(3, next().path("moves").asInt());
        assertFalse(next().has("moves"));
    }
}

package starling.api.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import starling.cluster.NodeControl;
import starling.core.health.Finding;
import starling.core.health.FlowHistory;
import starling.core.health.Stretch;
import starling.core.health.Trouble;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.media.TrackKey;
import starling.core.member.ChannelCounts;
import starling.core.member.CloseReason;
import starling.core.member.Member;
import starling.core.member.Role;
import starling.media.engine.MediaStats;
import starling.media.members.Examined;
import starling.media.members.ListedConnection;
import starling.media.port.ChannelReport;
import starling.media.port.ConnectionEnd;
import starling.media.port.ConnectionFacts;
import starling.media.port.MediaMeter;

class QualityLogTest {
    private static final Instant ENDED = Instant.parse("2026-12-22T14:05:40Z");
    private static final ConnectionId ANNA = new ConnectionId("ANNA0000000000000000000000");
    private static final SessionId SESSION = new SessionId(ANNA.value());
    /** Nothing came from the client for half a minute. */
    private static final FlowHistory<TrackKey> SILENT = new FlowHistory<>(List.of(new Stretch(30, 30, 0, 0, 0, 0)),
            Map.of());

    private final Queue<JsonNode> lines = new ConcurrentLinkedQueue<>();
    private final QualityLog log = new QualityLog(lines::add, () -> ENDED);
    private final CompletableFuture<Optional<FlowHistory<TrackKey>>> flows = new CompletableFuture<>();
    private final Member member = new Member(
            new Member.Ids(ANNA, new ClientId("anna"), new BundleId("bundle"), new ChannelId("room")), Role.SENDRECV,
            true, true, List.of(), Member.Metadata.NONE, "", Optional.empty());

    private ConnectionFacts facts() {
        MediaMeter meter = new MediaMeter() {
            @Override
            public CompletionStage<MediaStats> stats() {
                return CompletableFuture.completedStage(MediaStats.EMPTY);
            }

            @Override
            public CompletionStage<Optional<FlowHistory<TrackKey>>> flows() {
                return flows;
            }

            @Override
            public IceTroubles iceTroubles() {
                return new IceTroubles(0, 0);
            }
        };
        return new ConnectionFacts(member, SESSION, Optional.empty(), new ChannelCounts(0, 0, 0),
                ENDED.minusSeconds(60), ENDED, 1, meter);
    }

    private void end() {
        log.reported(new ChannelReport.ConnectionDestroyed(facts(), ConnectionEnd.of(CloseReason.SERVER_SHUTDOWN)));
    }

    @Test
    void shouldWriteOfTheLastMinuteHereOfOneThatHasMovedAway() {
        flows.complete(Optional.of(SILENT));

        log.reported(new ChannelReport.ConnectionMovedAway(facts()));
        log.close();

        assertEquals(1, lines.size());
    }

    /** When a node stops all its connections end, and how they did is found out meanwhile. */
    @Test
    void shouldWriteOfThoseWhoEndedLastWhenItIsClosed() throws InterruptedException {
        end();
        Thread closing = new Thread(log::close);
        closing.start();
        while (closing.getState() == Thread.State.RUNNABLE || closing.getState() == Thread.State.NEW) {
            Thread.onSpinWait();
        }
        flows.complete(Optional.of(SILENT));
        closing.join();

        assertEquals(List.of("client_silent"),
                lines.stream().map(line -> line.at("/findings/0/kind").asText()).toList());
    }

    /** One that ends just now is still in the node's list. */
    @Test
    void shouldWriteOneLineOfAConnectionAtATime() {
        end();
        flows.complete(Optional.of(SILENT));
        while (log.waiting().isEmpty()) {
            Thread.onSpinWait();
        }
        Finding finding = new Finding(Trouble.CLIENT_SILENT, ANNA, Optional.empty(), Optional.empty(), ENDED,
                Optional.empty(), Map.of());
        Examined still = new Examined(ListedConnection.of(member, "Anna", SESSION, ENDED), List.of(finding));
        NodeControl node = (NodeControl) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[]{NodeControl.class},
                (proxy, method, arguments) -> CompletableFuture.completedStage(List.of(still)));

        log.write(node);
        assertEquals(1, lines.size());
        log.write(node);
        assertEquals(2, lines.size(), "a minute later");
        log.close();
    }
}

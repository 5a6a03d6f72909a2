package starling.media.port;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.media.Codec;
import starling.core.media.TransportKind;
import starling.core.member.Member;
import starling.core.member.Role;
import starling.core.sdp.CodecFormat;
import starling.media.move.Belonging;

class NodeCountersTest {
    private static MovedConnection moved() {
        Member member = new Member(
                new Member.Ids(ConnectionId.random(new Random(1), 1), new ClientId("alice"), new BundleId("b"),
                        new ChannelId("room")),
                Role.SENDONLY, true, false, List.of(CodecFormat.standard(Codec.OPUS)), Member.Metadata.NONE, "",
                Optional.empty());
        return new MovedConnection(member,
                new Belonging("a@192.0.2.1", 1, new SessionId("0000000000000000000000002G"), 5_000, Map.of()),
                "b@192.0.2.2", TransportKind.TURN_UDP);
    }

    @Test
    void shouldCountAConnectionThatMovesOnceOverBothNodes() {
        NodeCounters first = new NodeCounters();
        NodeCounters second = new NodeCounters();
        MovedConnection moved = moved();

        first.connectionCreated(moved.member(), moved.belonging().session(), TransportKind.TURN_UDP, 3);
        first.connectionMovedAway(moved);
        second.connectionMovedHere(moved);
        second.connectionDestroyed(moved.member(), moved.belonging().session(), 9);

        assertEquals(List.of(1L, 1L, 1L, 0L, 0L, 0L), numbers(first.counts()));
        assertEquals(List.of(0L, 0L, 0L, 1L, 1L, 9L), numbers(second.counts()));
    }

    private static List<Long> numbers(NodeCounters.Counts counts) {
        return List.of(counts.created(), counts.turnUdp(), counts.movedAway(), counts.movedHere(), counts.destroyed(),
                counts.durationNanos());
    }
}

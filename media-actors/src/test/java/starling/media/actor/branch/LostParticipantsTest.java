package starling.media.actor.branch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.MemberNames;
import starling.media.actor.roster.RosterTest;
import starling.media.channel.NodeLife;

class LostParticipantsTest {

    private static final ChannelId ROOM = new ChannelId("room");

    /** The node has rejoined, but cannot reach the coordinator at first. */
    @Test
    void shouldWaitFiveSecondsFromWhenAllReachTheNodeAgain() {
        SplittableRandom random = new SplittableRandom(1);
        SessionId session = SessionId.random(random);
        LostParticipants lost = new LostParticipants();
        lost.add(List.of(RosterTest.facts(ConnectionId.random(random, 1), 0).member(ROOM, MemberNames.USUAL)), session,
                new NodeLife("a@127.0.0.1", 1), 0);

        assertEquals(15, IntStream.range(1, 60).filter(second -> !lost.mayReturn(ROOM, session,
                node -> second == 2 || second >= 10, TimeUnit.SECONDS.toNanos(second))).findFirst().orElseThrow());
    }
}

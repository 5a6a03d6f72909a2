package starling.media.actor.roster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.media.actor.roster.CoordinatorStream.Verdict.APPLY;
import static starling.media.actor.roster.CoordinatorStream.Verdict.ATTACH;
import static starling.media.actor.roster.CoordinatorStream.Verdict.IGNORE;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.ChannelCounts;
import starling.core.member.MemberFacts;
import starling.media.channel.Audience;
import starling.media.channel.HubNews;
import starling.media.channel.MembersHash;
import starling.media.channel.NewsPage;
import starling.media.channel.NodeLife;

class CoordinatorStreamTest {

    private static final SplittableRandom RANDOM = new SplittableRandom(1);
    private static final NodeLife A = new NodeLife("a@127.0.0.1", 1);
    private static final NodeLife B = new NodeLife("b@127.0.0.2", 2);
    private static final MemberFacts ALICE = RosterTest.facts(ConnectionId.random(RANDOM, 1), 0);
    private static final MemberFacts BOB = RosterTest.facts(ConnectionId.random(RANDOM, 1), 0);

    private final CoordinatorStream stream = new CoordinatorStream();

    @BeforeEach
    void attach() {
        assertEquals(Set.of(A.node(), B.node()), stream.begin(attached(1, Set.of(), 0, A, B)));
        assertEquals(APPLY, stream.accept(listing(1, A, ALICE)));
        assertFalse(stream.isComplete());
        assertEquals(APPLY, stream.accept(listing(2, B, BOB)));
        assertTrue(stream.knowsAllNodes());
    }

    @Test
    void shouldCollectAListingFromItsPages() {
        stream.accept(new HubNews.Listing(1, 3, A, new NewsPage(0, 2), List.of(ALICE)));
        stream.accept(new HubNews.Listing(1, 4, A, new NewsPage(1, 2), List.of()));
        assertEquals(Set.of(ALICE.connectionId()), stream.takeListing());
    }

    @Test
    void shouldNoticeALostMessageAndThenWaitForTheNextStream() {
        assertEquals(ATTACH, stream.accept(change(1, 4)));
        assertEquals(IGNORE, stream.accept(change(1, 5)));
        assertFalse(stream.isComplete());
        stream.begin(attached(2, Set.of(), 0, A));
        assertEquals(ATTACH, stream.accept(change(1, 6)));
        assertEquals(APPLY, stream.accept(change(2, 1)));
    }

    @Test
    void shouldCompareTheHash() {
        long bob = MembersHash.of(BOB.connectionId());
        assertEquals(APPLY, stream.accept(new HubNews.Checked(1, 3, MembersHash.of(ALICE.connectionId()) + bob)));
        stream.accept(change(1, 4));
        stream.accept(listing(5, B, BOB));
        assertEquals(APPLY, stream.accept(new HubNews.Checked(1, 6, bob)));
        assertEquals(ATTACH, stream.accept(new HubNews.Checked(1, 7, bob + 1)));
    }

    /** The coordinator may not have seen the removal yet, and reports each number of viewers once. */
    @Test
    void shouldTakeOnlyTheViewersFromNewsOfARemovedNode() {
        stream.nodeRemoved(A);
        assertEquals(IGNORE, stream.accept(listing(3, A, ALICE)));
        assertEquals(IGNORE, stream.accept(new HubNews.Change(1, 4, A, List.of(), List.of(), viewers(5))));
        assertEquals(5, stream.audience().audience().counts().recvonly());
        assertEquals(Set.of(B), stream.nodes());
        assertEquals(APPLY, stream.accept(listing(5, new NodeLife(A.node(), 11), ALICE)));
        assertEquals(Set.of(B.node()), stream.begin(attached(2, Set.of(), 0, A, B)));
    }

    /** A new coordinator has not heard from all nodes, and never hears of the viewers of a dead one. */
    @Test
    void shouldKeepTheViewersOfNodesThatHaveNotAnswered() {
        stream.begin(attached(2, Set.of(), 9));
        assertEquals(Set.of(B.node()), stream.begin(attached(3, Set.of(B.node()), 4)));
        assertFalse(stream.knowsAllNodes());
        assertEquals(new ChannelCounts(0, 0, 9), stream.audience().audience().counts());

        stream.accept(new HubNews.Checked(3, 1, 0, viewers(5)));
        assertTrue(stream.knowsAllNodes());
        assertEquals(new Audience(new ChannelCounts(0, 0, 5), 9, Optional.empty()), stream.audience().audience());
        stream.accept(new HubNews.Checked(3, 2, 0, viewers(7)));
        assertEquals(new Audience(new ChannelCounts(0, 0, 7), 11, Optional.empty()), stream.audience().audience());
    }

    private static HubNews.Attached attached(long stream, Set<String> pending, int viewers, NodeLife... others) {
        return new HubNews.Attached(stream, 7, SessionId.random(RANDOM), List.of(others), pending, true,
                viewers(viewers));
    }

    private static Optional<Audience> viewers(int count) {
        return Optional.of(new Audience(new ChannelCounts(0, 0, count), count, Optional.empty()));
    }

    private static HubNews.Listing listing(long number, NodeLife node, MemberFacts member) {
        return new HubNews.Listing(1, number, node, NewsPage.ONLY, List.of(member));
    }

    private static HubNews.Change change(long stream, long number) {
        return new HubNews.Change(stream, number, A, List.of(), List.of(ALICE.connectionId()));
    }
}

package starling.cluster.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.Address;
import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import starling.cluster.EmptyNode;
import starling.cluster.membership.NodeRef;
import starling.cluster.membership.PlannedView;
import starling.cluster.node.NodeMode;
import starling.cluster.placement.PlacementRule;
import starling.core.id.ChannelId;
import starling.core.member.ChannelCounts;
import starling.core.terms.ClientDefaults;
import starling.media.features.Features;

class SlotGuideTest {
    private static final ChannelId ROOM = new ChannelId("room");
    private static final NodeRef A = new NodeRef("a@127.0.0.1", 1);
    /** Where the guide is. */
    private static final NodeRef OTHER = new NodeRef("c@127.0.0.3", 3);
    private static final NodeRef B = new NodeRef("b@127.0.0.2", 2);

    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 5);
    private final PlannedView cluster = new PlannedView(new Address("akka", "test"), OTHER,
            PlacementRule.ONE_NODE, nanos::get)
            .node(A, 1, NodeMode.NORMAL, true).node(B, 0, NodeMode.NORMAL, true);
    private final ChannelsHere here = new ChannelsHere(EmptyNode.tables(), Features.ALL,
            ClientDefaults.STANDARD);
    private final List<ChannelActor.Find> passedOn = new ArrayList<>();
    private final TestInbox<ChannelActor.PlaceReply> client = TestInbox.create();
    private final BehaviorTestKit<ChannelActor.Command> guide = BehaviorTestKit
            .create(SlotGuide.create(cluster.view(), here, passedOn::add, nanos::get));

    private Optional<NodeRef> ask(ChannelId channel, NodeRef contacted, boolean redirected) {
        guide.run(new ChannelActor.Find(channel, contacted, redirected, client.getRef()));
        return client.getAllReceived().stream().map(ChannelActor.Placed.class::cast).peek(
                placed -> assertEquals(new ChannelActor.Placed(placed.node(), PlannedView.url(placed.node()),
                        Optional.empty(), ChannelCounts.NONE), placed))
                .map(ChannelActor.Placed::node).findFirst();
    }

    @Test
    void shouldSendAStrangerToTheLeastLoadedNodeAndBeginNothing() {
        assertEquals(Optional.of(B), ask(ROOM, A, false));
        assertEquals(List.of(), passedOn);
    }

    @Test
    void shouldLetTheFirstClientsOfAChannelMeet() {
        ask(ROOM, A, false);
        cluster.node(B, 9, NodeMode.NORMAL, true);

        assertEquals(Optional.of(B), ask(ROOM, A, false));
        assertEquals(Optional.of(B), ask(ROOM, B, true));
        nanos.addAndGet(Duration.ofSeconds(10).toNanos());
        assertEquals(Optional.of(A), ask(ROOM, A, false));
    }

    @Test
    void shouldPassOnWhatIsAskedAboutAChannelInUse() {
        here.keeps(ROOM, true);
        assertTrue(ask(ROOM, A, false).isEmpty());
        assertEquals(1, passedOn.size());

        here.keeps(ROOM, false);
        assertFalse(ask(ROOM, A, false).isEmpty());
    }

    @Test
    void shouldForgetTheOldestOfTooManyAnswers() {
        ask(ROOM, A, false);
        cluster.node(B, 9, NodeMode.NORMAL, true);
        for (int i = 0; i < SlotGuide.MAX_ANSWERS - 1; i++) {
            ask(new ChannelId("invented-" + i), A, false);
        }
        assertEquals(Optional.of(B), ask(ROOM, A, false));
        for (int i = 0; i < SlotGuide.MAX_ANSWERS; i++) {
            ask(new ChannelId("other-" + i), A, true);
        }

        assertEquals(Optional.of(A), ask(ROOM, A, true));
    }
}

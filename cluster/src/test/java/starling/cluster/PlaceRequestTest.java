package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import akka.actor.Address;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.ShardingEnvelope;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import starling.cluster.channel.ChannelActor;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.NodeRef;
import starling.cluster.membership.PlannedView;
import starling.cluster.node.AkkaTransport;
import starling.cluster.node.NodeMode;
import starling.cluster.placement.PlacementRule;
import starling.core.member.ChannelCounts;
import starling.core.member.CloseReason;
import starling.core.signaling.Placement;

/** Questions that nobody answers: whoever asked can only ask anew if he is told in time. */
@Timeout(30)
class PlaceRequestTest {
    private final ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "places",
            ConfigFactory.parseResources("starling-node.conf").withFallback(ConfigFactory.load()));
    private final PlannedView cluster = new PlannedView(new Address("akka", "test"), new NodeRef("a@10.0.0.1", 1),
            PlacementRule.GATHER, () -> 0);
    private final ClusterView view = cluster.view();
    private final AtomicBoolean serves = new AtomicBoolean(true);

    @AfterEach
    void end() {
        system.terminate();
    }

    @Test
    void shouldFailWhenTheNodeServesNobodyAnyMore() {
        CompletableFuture<ChannelActor.PlaceReply> reply = ask();

        serves.set(false);

        assertFails(reply);
    }

    /** Its timer forgets what it was to do, limits of time too. */
    @Test
    void shouldFailWhenTheActorSystemEnds() {
        CompletableFuture<ChannelActor.PlaceReply> reply = ask();

        system.terminate();

        assertFails(reply);
    }

    /** A node that is drained closes connections before all others have heard of it, and their clients come back at once. */
    @Test
    void shouldAskAgainWhoDoesNotKnowYetThatThisNodeTakesNobody() {
        ChannelActor.Placed here = new ChannelActor.Placed(view.self(), "ws://10.0.0.1:5000/signaling",
                Optional.empty(),
                new ChannelCounts(1, 0, 0));

        assertInstanceOf(Placement.Here.class,
                PlaceRequest.placement(here, view.self(), NodeMode.BLOCK_NEW_SESSION, ""));
        assertThrows(IllegalStateException.class,
                () -> PlaceRequest.placement(here, view.self(), NodeMode.BLOCK_NEW_CONNECTION, ""));
    }

    /** The coordinator recognizes a repetition by its reply address. */
    @Test
    void shouldRepeatTheSameRequestAfterARemoval() {
        TestProbe<ShardingEnvelope<ChannelActor.Command>> region = TestProbe.create(system);
        cluster.noteRemoval();

        CompletableFuture<ChannelActor.PlaceReply> reply = ask(region.getRef());

        ChannelActor.Command first = region.receiveMessage(Duration.ofSeconds(20)).message();
        ChannelActor.Place second = (ChannelActor.Place) region.receiveMessage(Duration.ofSeconds(20)).message();
        assertEquals(first, second);
        ChannelActor.PlaceReply full = new ChannelActor.Refused(CloseReason.CONNECTION_LIMIT);
        second.replyTo().tell(full);
        assertEquals(full, reply.join());
    }

    private static void assertFails(CompletableFuture<ChannelActor.PlaceReply> reply) {
        assertInstanceOf(IllegalStateException.class,
                assertThrows(ExecutionException.class, reply::get).getCause());
    }

    private CompletableFuture<ChannelActor.PlaceReply> ask() {
        return ask(system.deadLetters());
    }

    private CompletableFuture<ChannelActor.PlaceReply> ask(ActorRef<ShardingEnvelope<ChannelActor.Command>> region) {
        return PlaceRequest.send(new AkkaTransport(system), region, view,
                replyTo -> new ShardingEnvelope<>("room", new ChannelActor.Place(view.self(), false, false, replyTo)),
                serves::get, () -> 0).toCompletableFuture();
    }
}

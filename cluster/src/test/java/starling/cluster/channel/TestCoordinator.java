package starling.cluster.channel;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import starling.cluster.EmptyNode;
import starling.cluster.membership.NodeRef;
import starling.core.terms.ClientDefaults;
import starling.media.channel.HubNews;
import starling.media.features.Features;

/** The features of a coordinator that knows all nodes, without its actor. */
final class TestCoordinator {

    private TestCoordinator() {}

    static CoordinatorFeatures of(ChannelBook book, SessionDesk desk, BiConsumer<NodeRef, HubNews> send,
            LongSupplier nanoClock) {
        return new CoordinatorFeatures(Features.ALL, ClientDefaults.STANDARD,
                new CoordinatorFeatures.Context(book, desk, send, Optional::empty, () -> true, nanoClock));
    }

    static CoordinatorFeatures of(ChannelBook book, BiConsumer<NodeRef, HubNews> send) {
        return of(book, new SessionDesk(book, send, node -> true, new Random()), send, () -> 0);
    }

    /** The reply to a message as another node would get it. */
    static <A> A reply(CoordinatorFeatures features, Function<ActorRef<A>, ChannelActor.Change> message) {
        TestInbox<A> inbox = TestInbox.create();
        RequestMessages.answer(message.apply(inbox.getRef()), features,
                new ChannelsHere(EmptyNode.tables(), Features.ALL, ClientDefaults.STANDARD)).run();
        return inbox.receiveMessage();
    }
}

package starling.api.http;

import akka.NotUsed;
import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ExtendedActorSystem;
import akka.actor.Props;
import akka.actor.Terminated;
import akka.actor.typed.ActorSystem;
import akka.http.javadsl.settings.ServerSettings;
import akka.io.Tcp;
import akka.io.TcpMessage;
import akka.stream.impl.io.IncomingConnectionStage;
import akka.stream.javadsl.Flow;
import akka.util.ByteString;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import scala.runtime.BoxedUnit;

/**
 * Accepts the TCP connections of one port in batches. The binding of Akka Streams accepts one for each round trip through three threads,
 * about 200 a second on a busy core; more would wait unseen in the kernel's backlog, where the node can neither serve nor refuse them. A
 * classic actor, because Akka IO names a connection only as the sender of a message.
 */
final class Acceptor extends AbstractActor {
    /** A thread of its own. Behind the node's other work, accepting would slow down with it and hide the overload. */
    private static final String DISPATCHER = "akka.io.pinned-dispatcher";
    /**
     * The next batch is accepted when the signaling threads have got to this one. A batch is enough work to show as their delay, which slows
     * set-ups down, and too little to swamp them.
     */
    private static final int BATCH = 128;
    private static final AtomicInteger NUMBER = new AtomicInteger();

    /** @param closed completes when the port is closed */
    record Binding(InetSocketAddress address, ActorRef listener, CompletionStage<Void> closed) {
        /** Connections that have been accepted stay. */
        CompletionStage<Void> unbind() {
            listener.tell(TcpMessage.unbind(), ActorRef.noSender());
            return closed;
        }
    }

    private final BiConsumer<InetSocketAddress, Flow<ByteString, ByteString, NotUsed>> handler;
    private final CompletableFuture<Binding> bound;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private ActorRef listener = getContext().getSystem().deadLetters();
    private int accepted;

    private Acceptor(BiConsumer<InetSocketAddress, Flow<ByteString, ByteString, NotUsed>> handler,
            CompletableFuture<Binding> bound) {
        this.handler = handler;
        this.bound = bound;
    }

    /** @param handler gets the peer and the bytes of each connection, and must run that flow at once */
    static CompletionStage<Binding> bind(ActorSystem<?> system, InetSocketAddress address, ServerSettings settings,
            BiConsumer<InetSocketAddress, Flow<ByteString, ByteString, NotUsed>> handler) {
        CompletableFuture<Binding> bound = new CompletableFuture<>();
        ActorRef acceptor = ((ExtendedActorSystem) system.classicSystem()).systemActorOf(
                Props.create(Acceptor.class, () -> new Acceptor(handler, bound)).withDispatcher(DISPATCHER),
                "acceptor-" + NUMBER.incrementAndGet());
        Tcp.get(system.classicSystem()).manager()
                .tell(TcpMessage.bind(acceptor, address, settings.getBacklog(), settings.getSocketOptions(), true),
                        acceptor);
        return bound;
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Tcp.Bound.class, this::onBound)
                .match(Tcp.CommandFailed.class, this::onBindFailed)
                .match(Tcp.Connected.class, this::onConnected)
                .match(Terminated.class, ended -> getContext().stop(getSelf()))
                .build();
    }

    @Override
    public void postStop() {
        closed.complete(null);
    }

    private void onBound(Tcp.Bound message) {
        listener = getContext().watch(getSender());
        listener.tell(TcpMessage.resumeAccepting(BATCH), getSelf());
        bound.complete(new Binding(message.localAddress(), listener, closed));
    }

    private void onBindFailed(Tcp.CommandFailed message) {
        bound.completeExceptionally(
                message.cause().isDefined() ? message.cause().get() : new BindException(message.toString()));
        getContext().stop(getSelf());
    }

    private void onConnected(Tcp.Connected message) {
        // The same stages as in Akka's own binding, without half-close.
        handler.accept(message.remoteAddress(), Flow
                .fromGraph(
                        new IncomingConnectionStage(getSender(), message.remoteAddress(), false, () -> BoxedUnit.UNIT))
                .detach());
        accepted = (accepted + 1) % BATCH;
        if (accepted == 0) {
            ActorRef port = listener;
            getContext().getSystem().dispatcher()
                    .execute(() -> port.tell(TcpMessage.resumeAccepting(BATCH), ActorRef.noSender()));
        }
    }
}

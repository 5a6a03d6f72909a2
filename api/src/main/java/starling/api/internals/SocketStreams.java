package starling.api.internals;

import akka.NotUsed;
import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ExtendedActorSystem;
import akka.actor.Identify;
import akka.actor.Props;
import akka.actor.typed.ActorSystem;
import akka.io.Inet;
import akka.io.SelectionHandler;
import akka.io.Tcp;
import akka.io.TcpExt;
import akka.io.TcpIncomingConnection;
import akka.io.TcpListener;
import akka.io.TcpMessage;
import akka.japi.Util;
import akka.pattern.Patterns;
import akka.stream.impl.io.IncomingConnectionStage;
import akka.stream.javadsl.Flow;
import akka.util.ByteString;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import scala.runtime.BoxedUnit;

/** Turns accepted sockets into flows of Akka Streams. It sends the internal messages that Akka's own listener sends (ADR 30). Thread safe. */
final class SocketStreams {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final AtomicInteger NUMBER = new AtomicInteger();

    private final TcpExt tcp;
    private final ActorRef selectors;
    private final Iterable<Inet.SocketOption> options;
    private final Executor signalingThreads;
    /** Until Akka reports the connection, which it does without the socket. */
    private final Map<Tcp.Connected, BiConsumer<Flow<ByteString, ByteString, NotUsed>, ActorRef>> adopted = new ConcurrentHashMap<>();
    private final ActorRef receiver;

    private SocketStreams(ActorSystem<?> system, ActorRef selectors, Iterable<Inet.SocketOption> options) {
        this.tcp = Tcp.get(system.classicSystem());
        this.selectors = selectors;
        this.options = options;
        this.signalingThreads = system.executionContext();
        this.receiver = ((ExtendedActorSystem) system.classicSystem()).systemActorOf(
                Props.create(Receiver.class, Receiver::new).withDispatcher("akka.io.pinned-dispatcher"),
                "sockets-" + NUMBER.incrementAndGet());
    }

    static CompletionStage<SocketStreams> start(ActorSystem<?> system, Iterable<Inet.SocketOption> options) {
        ActorRef manager = Tcp.get(system.classicSystem()).manager();
        // The manager has created its selectors when it answers.
        return Patterns.ask(manager, new Identify(0), START_TIMEOUT)
                .thenCompose(started -> system.classicSystem().actorSelection(manager.path().child("selectors"))
                        .resolveOne(START_TIMEOUT))
                .thenApply(selectors -> new SocketStreams(system, selectors, options));
    }

    CompletionStage<Void> adopt(SocketChannel socket,
            BiConsumer<Flow<ByteString, ByteString, NotUsed>, ActorRef> handler) {
        adopted.put(endpoints(socket), handler);
        selectors.tell(new SelectionHandler.WorkerForCommand(new TcpListener.RegisterIncoming(socket), receiver,
                registry -> Props.create(TcpIncomingConnection.class,
                        () -> new TcpIncomingConnection(tcp, socket, registry, receiver, Util.immutableSeq(options),
                                true))),
                receiver);
        Mark mark = new Mark(new CompletableFuture<>());
        receiver.tell(mark, ActorRef.noSender());
        return mark.reached();
    }

    private static Tcp.Connected endpoints(SocketChannel socket) {
        return new Tcp.Connected((InetSocketAddress) socket.socket().getRemoteSocketAddress(),
                (InetSocketAddress) socket.socket().getLocalSocketAddress());
    }

    /** Stands for a socket in the queues of the receiver and the signaling threads. Counting the sockets themselves would stop the port if Akka ever lost some. */
    private record Mark(CompletableFuture<Void> reached) {}

    /** A classic actor, because Akka IO names a connection only as the sender of a message. It has no state to lose in a restart. */
    private final class Receiver extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Tcp.Connected.class, this::onConnected)
                    .match(Mark.class, mark -> signalingThreads.execute(() -> mark.reached().complete(null)))
                    .match(TcpListener.FailedRegisterIncoming.class, full -> {
                        adopted.remove(endpoints(full.channel()));
                        full.channel().close();
                    })
                    .build();
        }

        private void onConnected(Tcp.Connected connected) {
            var handler = adopted.remove(connected);
            if (handler == null) { // the client has reset a connection and used its port again before Akka reported the first
                getSender().tell(TcpMessage.abort(), getSelf());
                return;
            }
            // The same stages as in Akka's own binding, without half-close.
            Flow<ByteString, ByteString, NotUsed> bytes = Flow
                    .fromGraph(new IncomingConnectionStage(getSender(), connected.remoteAddress(), false,
                            () -> BoxedUnit.UNIT))
                    .detach();
            try {
                handler.accept(bytes, getSender());
            } catch (RuntimeException e) {
                getSender().tell(TcpMessage.abort(), getSelf());
                throw e;
            }
        }
    }
}

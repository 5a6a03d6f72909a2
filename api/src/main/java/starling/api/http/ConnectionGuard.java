package starling.api.http;

import akka.stream.Attributes;
import akka.stream.BidiShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.stage.AbstractInHandler;
import akka.stream.stage.AbstractOutHandler;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.stream.stage.TimerGraphStageLogic;
import akka.util.ByteString;
import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import starling.api.internals.AkkaInternals;
import starling.core.limit.SharedBudget;

/**
 * Stands between the bytes of one TCP connection and HTTP, which waits for ever for a request head that comes byte by byte: gives
 * each head a time and a size, and what the connection holds a share of the node's budget. After an upgrade it only passes on, and
 * ends the connection when nothing has passed for a while. Akka's own idle timeout looks every second, at each connection.
 *
 * <p>
 * HTTP gets the bytes in small pieces: Akka's parser calls itself for each request that it finds in a piece, and many small
 * requests in a large one would overflow the stack, which ends the process.
 */
final class ConnectionGuard extends GraphStage<BidiShape<ByteString, ByteString, ByteString, ByteString>> {

    /**
     * @param headTimeout from the accepted connection, later from the first byte, to the end of a request head
     * @param headBytes how long a head may be, with what came together with its end
     * @param idle a connection on which no byte passes for so long is closed, WebSockets included
     */
    record Limits(Duration headTimeout, int headBytes, Duration idle) {}

    /** Eighty requests, which take an eighth of a thread's stack. */
    private static final int PIECE_BYTES = 2048;
    private static final String HEAD_TIMER = "head";
    private static final String END_TIMER = "end";
    private static final String IDLE_TIMER = "idle";
    private static final Exception ENDED = new Ended();

    private static final class Ended extends Exception {
        private static final long serialVersionUID = 1L;

        Ended() {
            super("the node has ended the connection", null, false, false);
        }
    }

    /** The same for all: they only name the ends of a stage. */
    private static final Inlet<ByteString> FROM_HTTP = Inlet.create("Guard.fromHttp");
    private static final Outlet<ByteString> TO_NET = Outlet.create("Guard.toNet");
    private static final Inlet<ByteString> FROM_NET = Inlet.create("Guard.fromNet");
    private static final Outlet<ByteString> TO_HTTP = Outlet.create("Guard.toHttp");
    private static final BidiShape<ByteString, ByteString, ByteString, ByteString> SHAPE = new BidiShape<>(FROM_HTTP,
            TO_NET, FROM_NET, TO_HTTP);
    private final InetAddress peer;
    private final Exchange exchange;
    private final Limits limits;
    private final Entrance entrance;
    private final CompletableFuture<AsyncCallback<Duration>> ending = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    ConnectionGuard(InetAddress peer, Exchange exchange, Limits limits, Entrance entrance) {
        this.peer = peer;
        this.exchange = exchange;
        this.limits = limits;
        this.entrance = entrance;
    }

    @Override
    public BidiShape<ByteString, ByteString, ByteString, ByteString> shape() {
        return SHAPE;
    }

    /** Ends the connection now if nobody waits for an answer, else at the latest after this time. Any thread may call. */
    CompletionStage<Void> end(Duration atLatest) {
        ending.thenAccept(callback -> callback.invoke(atLatest));
        return ended;
    }

    /** Completes when the connection is gone. */
    CompletionStage<Void> ended() {
        return ended;
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Logic();
    }

    private final class Logic extends TimerGraphStageLogic {
        private SharedBudget.Share share;
        /** Responses that have begun to go out. */
        private int written;
        /** Which request's head is coming; the first is waited for from the beginning. */
        private int head;
        private int headBytes;
        private long passedNanos = System.nanoTime();
        private boolean hasForgotten;
        /** Received, and not passed on to HTTP yet. */
        private ByteString rest = ByteString.emptyByteString();

        Logic() {
            super(SHAPE);
            setHandler(FROM_NET, new AbstractInHandler() {
                @Override
                public void onPush() {
                    passedNanos = System.nanoTime();
                    ByteString bytes = grab(FROM_NET);
                    if (received(bytes.size())) {
                        forgetHttp();
                        passOn(bytes);
                    }
                }

                @Override
                public void onUpstreamFinish() {
                    exchange.leave();
                    if (rest.isEmpty()) {
                        complete(TO_HTTP);
                    }
                }

                @Override
                public void onUpstreamFailure(Throwable cause) {
                    fail(TO_HTTP, cause);
                }
            });
            setHandler(TO_HTTP, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    if (rest.isEmpty()) {
                        pull(FROM_NET);
                    } else {
                        passOn(rest);
                    }
                }

                @Override
                public void onDownstreamFinish(Throwable cause) {
                    cancel(FROM_NET, cause);
                }
            });
            setHandler(FROM_HTTP, new AbstractInHandler() {
                @Override
                public void onPush() {
                    passedNanos = System.nanoTime();
                    sent();
                    push(TO_NET, grab(FROM_HTTP));
                }

                @Override
                public void onUpstreamFinish() {
                    complete(TO_NET);
                }

                @Override
                public void onUpstreamFailure(Throwable cause) {
                    fail(TO_NET, cause);
                }
            });
            setHandler(TO_NET, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    pull(FROM_HTTP);
                }

                @Override
                public void onDownstreamFinish(Throwable cause) {
                    cancel(FROM_HTTP, cause);
                }
            });
        }

        @Override
        public void preStart() {
            AsyncCallback<Boolean> evicted = createAsyncCallback(now -> failStage(ENDED));
            share = entrance.open(peer, () -> evicted.invoke(true));
            exchange.hold(share);
            ending.complete(createAsyncCallback(this::onEnd));
            scheduleOnce(HEAD_TIMER, exchange.remaining(limits.headTimeout()));
            scheduleOnce(IDLE_TIMER, limits.idle());
        }

        @Override
        public void postStop() {
            share.close();
            exchange.leave();
            ended.complete(null);
        }

        private void onEnd(Duration atLatest) {
            if (waitsForHead()) {
                completeStage();
            } else {
                scheduleOnce(END_TIMER, atLatest);
            }
        }

        @Override
        public void onTimer(Object key) {
            if (key.equals(END_TIMER)) {
                failStage(ENDED);
            } else if (key.equals(IDLE_TIMER)) {
                onIdleTimer();
            } else if (waitsForHead() && head == exchange.requests()) {
                entrance.late();
                completeStage();
            }
        }

        /** One for all that has passed since it was set. */
        private void onIdleTimer() {
            Duration left = limits.idle().minusNanos(System.nanoTime() - passedNanos);
            if (left.isNegative() || left.isZero()) {
                failStage(ENDED);
            } else {
                scheduleOnce(IDLE_TIMER, left);
            }
        }

        private boolean waitsForHead() {
            return !exchange.upgraded() && written == exchange.requests();
        }

        /** Returns false if that was too much. */
        private boolean received(int bytes) {
            if (!waitsForHead()) {
                return true;
            }
            if (head != exchange.requests()) {
                head = exchange.requests();
                headBytes = 0;
                scheduleOnce(HEAD_TIMER, limits.headTimeout());
            }
            headBytes += bytes;
            if (headBytes > limits.headBytes()) {
                entrance.late();
                failStage(ENDED);
                return false;
            }
            return true;
        }

        /** The client has said something after the upgrade: HTTP is over. */
        private void forgetHttp() {
            if (exchange.upgraded() && !hasForgotten) {
                hasForgotten = true;
                AkkaInternals.forgetEndedStages(this);
            }
        }

        private void passOn(ByteString bytes) {
            int size = exchange.upgraded() ? bytes.size() : Math.min(bytes.size(), PIECE_BYTES);
            rest = bytes.drop(size);
            push(TO_HTTP, bytes.take(size));
            if (rest.isEmpty() && isClosed(FROM_NET)) {
                complete(TO_HTTP);
            }
        }

        private void sent() {
            written = exchange.responses();
            if (exchange.upgraded()) {
                cancelTimer(HEAD_TIMER);
            }
        }
    }
}

package starling.api.websocket;

import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.stage.AbstractInHandler;
import akka.stream.stage.AbstractOutHandler;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.stream.stage.TimerGraphStageLogic;
import akka.util.ByteString;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import starling.core.datachannel.DataChannels;
import starling.media.port.SignalingInput;
import starling.media.port.SignalingSocket;

/**
 * The server's end of one WebSocket after the handshake, as a stage between the bytes of its TCP connection. Everything in
 * the logic runs on the stage's own thread; only {@link WebSocketPeer} is called from outside.
 */
final class WebSocketStage extends GraphStage<FlowShape<ByteString, ByteString>> {
    private static final String CLOSE_TIMER = "close";
    private static final String RATE_TIMER = "rate";
    private static final String LOAN_TIMER = "loan";
    /** The idle timeouts of the stages below see nothing of a lent socket, so they get an empty element this often. */
    private static final Duration LOAN_HEARTBEAT = Duration.ofSeconds(20);
    private static final int MAX_WRITE_BYTES = 64 << 10;
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);
    private static final Duration SECOND = Duration.ofSeconds(1);

    private static final Exception ABORTED = new Aborted();

    private final Inlet<ByteString> in = Inlet.create("WebSocket.in");
    private final Outlet<ByteString> out = Outlet.create("WebSocket.out");
    private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
    private final Visitor visitor;
    private final WebSocketLimits limits;
    private final Function<SignalingSocket, SignalingInput> acceptor;
    /** Present if the client is an agent. */
    private final Optional<SocketLoan> loan;

    WebSocketStage(Visitor visitor, WebSocketLimits limits, Function<SignalingSocket, SignalingInput> acceptor,
            Optional<SocketLoan> loan) {
        this.loan = loan;
        this.visitor = visitor;
        this.limits = limits;
        this.acceptor = acceptor;
    }

    @Override
    public FlowShape<ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Logic();
    }

    private static final class Aborted extends Exception {
        private static final long serialVersionUID = 1L;

        Aborted() {
            super("the client does not read or does not close", null, false, false);
        }
    }

    private final class Logic extends TimerGraphStageLogic implements FrameDecoder.Events {
        private final FrameDecoder decoder = new FrameDecoder(limits.maxStrangerMessageBytes());
        private final ArrayDeque<byte[]> queue = new ArrayDeque<>();
        private WebSocketPeer peer;
        private SignalingInput input;
        private ByteBuffer pending = NOTHING;
        private int eventsLeft = limits.maxEventsPerSecond();
        private long secondBeganNanos = System.nanoTime();
        /** Bytes of the last write, until TCP asks for the next. */
        private int sending;
        private boolean closeSent;
        private boolean closeReceived;
        private boolean told;
        /** Whether the socket, the decoder and the commands belong to a media loop. */
        private boolean lent;

        Logic() {
            super(shape);
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    if (lent) { // the loop may have read what follows these bytes
                        abort();
                        return;
                    }
                    pending = grab(in).asByteBuffer();
                    read();
                }

                @Override
                public void onUpstreamFinish() {
                    tellClosed();
                    completeStage();
                }

                @Override
                public void onUpstreamFailure(Throwable cause) {
                    tellClosed();
                    completeStage();
                }
            });
            setHandler(out, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    flush();
                }

                @Override
                public void onDownstreamFinish(Throwable cause) {
                    tellClosed();
                    cancelStage(cause);
                }
            });
        }

        @Override
        public void preStart() {
            peer = new WebSocketPeer(visitor, createAsyncCallback(this::onWoken), limits.maxQueuedBytes());
            loan.ifPresent(socket -> peer.agent(new LentWebSocket(peer, new Lending(socket))));
            input = acceptor.apply(peer);
            pull(in);
        }

        @Override
        public void postStop() {
            tellClosed();
            if (peer != null) {
                peer.held().close();
                peer.forget();
            }
        }

        @Override
        public void onTimer(Object key) {
            if (key.equals(CLOSE_TIMER)) {
                abort();
                return;
            }
            if (!lent) {
                read();
            } else if (isAvailable(out)) {
                push(out, ByteString.emptyByteString());
            }
        }

        private void onWoken(WebSocketPeer woken) {
            if (!lent) {
                woken.obey(this::onCommand);
                flushIfAsked();
            }
        }

        /** An agent sends nothing between {@code connect} and {@code connected}, so no byte is under way when the loan begins. */
        private final class Lending implements LentWebSocket.Lender {
            private final SocketLoan socket;
            private final AsyncCallback<Runnable> onStage = createAsyncCallback(Runnable::run);

            Lending(SocketLoan socket) {
                this.socket = socket;
            }

            @Override
            public void lend(LentWebSocket to) {
                onStage.invoke(() -> {
                    if (closeSent || pending.hasRemaining() || !queue.isEmpty()) {
                        input.protocolError();
                        return;
                    }
                    lent = true;
                    decoder.limit(DataChannels.MAX_MESSAGE_BYTES);
                    decoder.keepBinary();
                    scheduleWithFixedDelay(LOAN_TIMER, LOAN_HEARTBEAT, LOAN_HEARTBEAT);
                    to.open(new LentWebSocket.Parts(socket.begin(), socket::hasUnsent, decoder, input));
                });
            }

            @Override
            public void takeBack(ByteBuffer unread, byte[] unsent, Consumer<FrameDecoder.Events> last) {
                onStage.invoke(() -> {
                    if (!lent) {
                        return;
                    }
                    lent = false;
                    cancelTimer(LOAN_TIMER);
                    socket.end();
                    peer.queue(unsent);
                    queue.add(unsent);
                    last.accept(Logic.this);
                    // The earlier pull still stands, so these bytes must be used up before the next ones come.
                    while (unread.hasRemaining()) {
                        decoder.decode(unread, Logic.this);
                    }
                    onWoken(peer);
                });
            }
        }

        private void onCommand(WebSocketPeer.Command command) {
            if (command instanceof WebSocketPeer.Send send) {
                if (!closeSent) {
                    queue.add(send.frame()); // goes out with those that were sent at the same moment
                }
            } else if (command instanceof WebSocketPeer.Close close) {
                sendClose(Frames.close(close.code(), close.reason()));
                tellClosed();
            } else {
                abort();
            }
        }

        /** Ends the TCP connection at once: a client that does not read would keep a polite ending open. */
        private void abort() {
            tellClosed();
            failStage(ABORTED);
        }

        private void read() {
            renewEvents();
            if (peer.isAuthorized()) {
                decoder.limit(limits.maxMessageBytes());
            }
            while (eventsLeft > 0 && pending.hasRemaining()) {
                if (decoder.decode(pending, this)) {
                    eventsLeft--;
                }
            }
            peer.held().reading(decoder.heldBytes() + pending.remaining());
            if (!pending.hasRemaining()) {
                pending = NOTHING; // what is kept until the next ping outlives many collections
                if (eventsLeft > 0 && !closeReceived && !hasBeenPulled(in) && !isClosed(in)) {
                    pull(in);
                }
            }
            if (eventsLeft == 0 && !isTimerActive(RATE_TIMER)) {
                scheduleOnce(RATE_TIMER, SECOND);
            }
        }

        /** Counts by the second without a timer of its own: most connections are silent most of the time. */
        private void renewEvents() {
            long now = System.nanoTime();
            if (!closeSent && now - secondBeganNanos >= SECOND.toNanos()) {
                secondBeganNanos = now;
                eventsLeft = limits.maxEventsPerSecond();
            }
        }

        private void enqueue(byte[] frame) {
            queue.add(frame);
            flushIfAsked();
        }

        private void flushIfAsked() {
            if (isAvailable(out)) {
                flush();
            }
        }

        /** Hands TCP what waits, as one write unless it is much. */
        private void flush() {
            peer.held().queued(-sending);
            sending = 0;
            ByteString write = ByteString.emptyByteString();
            while (!queue.isEmpty() && (sending == 0 || sending + queue.element().length <= MAX_WRITE_BYTES)) {
                byte[] frame = queue.remove();
                sending += frame.length;
                peer.unqueue(frame);
                write = write.concat(ByteString.fromArrayUnsafe(frame));
            }
            if (sending > 0) {
                push(out, write);
            }
            if (closeSent && closeReceived && queue.isEmpty()) {
                completeStage();
            }
        }

        private void sendClose(byte[] frame) {
            if (closeSent) {
                return;
            }
            closeSent = true;
            peer.end();
            cancelTimer(RATE_TIMER);
            eventsLeft = Integer.MAX_VALUE;
            scheduleOnce(CLOSE_TIMER, limits.closeTimeout());
            peer.queue(frame);
            enqueue(frame);
            read();
        }

        private void tellClosed() {
            if (!told) {
                told = true;
                if (peer != null) {
                    peer.end();
                }
                if (input != null) {
                    input.closed();
                }
            }
        }

        @Override
        public void text(String message) {
            if (!closeSent) {
                peer.held().queued(message.length());
                input.text(message);
            }
        }

        @Override
        public void binary() {
            if (!closeSent) {
                input.protocolError();
            }
        }

        @Override
        public void oversized() {
            if (!closeSent) {
                input.protocolError();
                sendClose(Frames.close(CloseCode.TOO_LARGE, "MESSAGE-TOO-LARGE"));
            }
        }

        @Override
        public void ping(byte[] payload) {
            if (closeSent) {
                return;
            }
            byte[] frame = Frames.pong(payload);
            if (!peer.queue(frame)) {
                abort();
                return;
            }
            enqueue(frame);
        }

        @Override
        public void pong() {
            // Nothing was asked: the liveness check is signaling's own ping.
        }

        @Override
        public void close(int code, String reason) {
            closeReceived = true;
            tellClosed();
            if (closeSent) {
                if (queue.isEmpty()) {
                    completeStage();
                }
                return;
            }
            sendClose(Frames.echo(code));
        }

        @Override
        public void violation(int code, String reason) {
            closeReceived = true;
            tellClosed();
            if (closeSent) {
                completeStage();
                return;
            }
            sendClose(Frames.close(code, reason));
        }
    }
}

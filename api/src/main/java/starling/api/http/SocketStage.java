package starling.api.http;

import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.StreamTcpException;
import akka.stream.SubscriptionWithCancelException;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.stream.stage.InHandler;
import akka.stream.stage.OutHandler;
import akka.stream.stage.TimerGraphStageLogic;
import akka.util.ByteString;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.api.websocket.SocketLoan;

/**
 * An accepted socket as a stream stage. The stream's thread writes, and the {@link SocketPoller} reads one element ahead, so that a
 * client's close is seen without demand. Completion closes the socket after the last write, and failure resets it. Runs only once.
 */
@NullMarked
final class SocketStage extends GraphStage<FlowShape<ByteString, ByteString>> implements SocketLoan {
    private static final Logger LOG = LoggerFactory.getLogger(SocketStage.class);
    /** The JDK copies all that it is offered, even if the socket takes nothing. */
    private static final int WRITE_BYTES = 64 << 10;
    private static final Inlet<ByteString> IN = Inlet.create("Socket.in");
    private static final Outlet<ByteString> OUT = Outlet.create("Socket.out");
    private static final FlowShape<ByteString, ByteString> SHAPE = FlowShape.of(IN, OUT);

    private final SocketChannel socket;
    private final SocketPoller poller;
    private final Duration closeTimeout;
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private @Nullable SelectionKey key;
    private ByteString received;
    /** These two decide whether the poller may read. Guarded by this. */
    private boolean readWanted;
    private boolean lent;

    /**
     * @param first bytes that have already been read
     * @param closeTimeout how long the last write may make no progress
     */
    SocketStage(SocketChannel socket, ByteString first, SocketPoller poller, Duration closeTimeout) {
        this.socket = socket;
        this.poller = poller;
        this.closeTimeout = closeTimeout;
        this.received = first;
    }

    CompletionStage<Void> started() {
        return started;
    }

    @Override
    public synchronized ByteChannel begin() {
        lent = true;
        return socket;
    }

    @Override
    public synchronized void end() {
        lent = false;
        await(SelectionKey.OP_READ);
    }

    private synchronized void readNext() {
        received = ByteString.emptyByteString();
        readWanted = true;
        await(SelectionKey.OP_READ);
    }

    /** Drops the interest only now: usually the stage asks again before more bytes come, which then needs no system call. */
    private synchronized boolean mayRead(SelectionKey readable) {
        if (readWanted && !lent) {
            readWanted = false;
            return true;
        }
        readable.interestOpsAnd(~SelectionKey.OP_READ);
        return false;
    }

    private void await(int operation) {
        if (key != null && key.isValid() && (key.interestOpsOr(operation) & operation) == 0) {
            key.selector().wakeup();
        }
    }

    @Override
    public FlowShape<ByteString, ByteString> shape() {
        return SHAPE;
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Logic();
    }

    /** Closes with a TCP reset, unless the socket is already closed. */
    static void reset(SocketChannel socket) {
        try (socket) {
            if (socket.isOpen()) {
                socket.setOption(StandardSocketOptions.SO_LINGER, 0);
            }
        } catch (IOException e) {
            LOG.trace("a socket was not reset cleanly", e);
        }
    }

    private final class Logic extends TimerGraphStageLogic
            implements
                InHandler,
                OutHandler,
                SocketPoller.Listener {
        private final AsyncCallback<Runnable> onStage = createAsyncCallback(Runnable::run);
        private ByteString unsent = ByteString.emptyByteString();
        private boolean closing;

        Logic() {
            super(SHAPE);
            setHandler(IN, this);
            setHandler(OUT, this);
        }

        @Override
        public void preStart() {
            started.complete(null);
            setKeepGoing(true);
            try {
                socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
                key = poller.register(socket, this);
                pull(IN);
                onReceived(received);
            } catch (IOException e) {
                onError(e);
            }
        }

        @Override
        public void onReady(SelectionKey ready, ByteBuffer buffer) {
            if (ready.isWritable()) {
                ready.interestOpsAnd(~SelectionKey.OP_WRITE);
                onStage.invoke(this::write);
            }
            if (ready.isReadable() && mayRead(ready)) {
                onStage.invoke(read(buffer));
            }
        }

        /** Returns what the stage has to do with the result. */
        private Runnable read(ByteBuffer buffer) {
            try {
                if (socket.read(buffer) < 0) {
                    return () -> complete(OUT);
                }
                ByteString bytes = ByteString.fromByteBuffer(buffer.flip());
                return () -> onReceived(bytes);
            } catch (IOException e) {
                return () -> onError(e);
            }
        }

        private void onReceived(ByteString bytes) {
            received = bytes;
            if (bytes.isEmpty() || isClosed(OUT)) { // closing with unread bytes would reset the connection
                readNext();
            } else if (isAvailable(OUT)) {
                onPull();
            }
        }

        @Override
        public void onPull() {
            if (!received.isEmpty()) {
                push(OUT, received);
                readNext();
            }
        }

        @Override
        public void onPush() {
            unsent = grab(IN);
            write();
        }

        private void write() {
            try {
                while (!unsent.isEmpty()) {
                    int written = socket.write(unsent.take(WRITE_BYTES).asByteBuffer());
                    if (written == 0) {
                        await(SelectionKey.OP_WRITE);
                        if (closing) {
                            scheduleOnce(IN, closeTimeout);
                        }
                        return;
                    }
                    unsent = unsent.drop(written);
                }
                if (closing) {
                    socket.close();
                    completeStage();
                } else {
                    pull(IN);
                }
            } catch (IOException e) {
                onError(e);
            }
        }

        @Override
        public void onUpstreamFinish() {
            closing = true;
            write();
        }

        @Override
        public void onDownstreamFinish(Throwable cause) {
            if (cause instanceof SubscriptionWithCancelException.NonFailureCancellation) {
                onReceived(received);
                onStage.invoke(this::onUpstreamFinish); // behind what is under way, such as the close_notify of TLS
            } else {
                failStage(cause);
            }
        }

        @Override
        public void onTimer(Object timer) {
            completeStage();
        }

        private void onError(IOException cause) {
            failStage(new StreamTcpException("The connection closed with error: " + cause.getMessage()));
        }

        @Override
        public void postStop() {
            reset(socket);
            if (key != null) {
                key.selector().wakeup(); // a socket closes only after the selector has dropped its key
            }
        }
    }
}

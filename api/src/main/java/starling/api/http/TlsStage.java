package starling.api.http;

import akka.stream.Attributes;
import akka.stream.BidiShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.stage.AbstractInHandler;
import akka.stream.stage.AbstractOutHandler;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.util.ByteString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import starling.api.websocket.SocketLoan;
import starling.media.tls.TlsBytes;

/**
 * Ends the TLS of one connection. Akka's own stage keeps 90 KiB of buffers for each, which for clients that are silent for most of the time
 * would be more than all the rest of them; this one keeps 7 KiB.
 */
final class TlsStage extends GraphStage<BidiShape<ByteString, ByteString, ByteString, ByteString>>
        implements
            SocketLoan {
    private static final int LEAST_BUFFER_BYTES = 512;

    private final Inlet<ByteString> fromHttp = Inlet.create("Tls.fromHttp");
    private final Outlet<ByteString> toNet = Outlet.create("Tls.toNet");
    private final Inlet<ByteString> fromNet = Inlet.create("Tls.fromNet");
    private final Outlet<ByteString> toHttp = Outlet.create("Tls.toHttp");
    private final BidiShape<ByteString, ByteString, ByteString, ByteString> shape = new BidiShape<>(fromHttp, toNet,
            fromNet, toHttp);
    private final EncryptedBytes encrypted;
    private final TlsBytes tls;
    private final SocketLoan socket;
    /** While this is set, {@link #tls} belongs to another thread. */
    private boolean lent;

    TlsStage(TlsConnection connection, SocketLoan socket) {
        this.encrypted = connection.encrypted();
        this.tls = connection.plain();
        this.socket = socket;
    }

    @Override
    public ByteChannel begin() {
        lent = true;
        encrypted.bypass(socket.begin());
        return tls;
    }

    @Override
    public boolean hasUnsent() {
        return tls.hasUnsent();
    }

    @Override
    public void end() {
        lent = false;
        encrypted.bypass(null);
        socket.end();
    }

    @Override
    public BidiShape<ByteString, ByteString, ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Logic();
    }

    private final class Logic extends GraphStageLogic {
        Logic() {
            super(shape);
            setHandler(fromNet, new AbstractInHandler() {
                @Override
                public void onPush() {
                    if (lent) { // the other thread may have read what follows these bytes
                        completeStage();
                        return;
                    }
                    encrypted.received(grab(fromNet));
                    listen();
                }

                @Override
                public void onUpstreamFinish() {
                    encrypted.ended();
                    listen();
                }

                @Override
                public void onUpstreamFailure(Throwable cause) {
                    fail(toHttp, cause);
                }
            });
            setHandler(toHttp, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    listen();
                }

                @Override
                public void onDownstreamFinish(Throwable cause) {
                    cancel(fromNet, cause);
                }
            });
            setHandler(fromHttp, new AbstractInHandler() {
                @Override
                public void onPush() {
                    say(grab(fromHttp));
                }

                @Override
                public void onUpstreamFinish() {
                    sayGoodbye();
                }

                @Override
                public void onUpstreamFailure(Throwable cause) {
                    fail(toNet, cause);
                }
            });
            setHandler(toNet, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    if (!send() && !hasBeenPulled(fromHttp)) {
                        tryPull(fromHttp);
                    }
                    listen();
                }

                @Override
                public void onDownstreamFinish(Throwable cause) {
                    cancel(fromHttp, cause);
                    listen();
                }
            });
        }

        /** Gives HTTP the next bytes. Waits while the client does not take what TLS has to say. */
        private void listen() {
            if (lent || !isAvailable(toHttp) || encrypted.hasUnsent() && !isClosed(toNet)) {
                return;
            }
            ByteBuffer plain = ByteBuffer.allocate(Math.max(encrypted.available(), LEAST_BUFFER_BYTES));
            try {
                int length = tls.read(plain);
                if (length < 0) {
                    complete(toHttp);
                } else if (length > 0) {
                    push(toHttp, ByteString.fromArrayUnsafe(plain.array(), 0, length));
                } else if (!hasBeenPulled(fromNet)) {
                    tryPull(fromNet);
                }
            } catch (IOException e) {
                // This is no TLS, or none that the node takes: like a client that has gone.
                completeStage();
            }
            send();
        }

        private void say(ByteString bytes) {
            if (lent || bytes.isEmpty()) { // the heartbeat of a loan, for the idle timeout
                emit(toNet, ByteString.emptyByteString());
                return;
            }
            try {
                tls.write(bytes.asByteBuffer());
                send();
            } catch (IOException e) {
                // Nobody is answered before his handshake is over.
                failStage(e);
            }
        }

        private void sayGoodbye() {
            try {
                if (!lent) {
                    tls.close();
                }
            } catch (IOException e) {
                // he is gone either way
            }
            if (encrypted.hasUnsent()) {
                emit(toNet, encrypted.take());
            }
            complete(toNet);
        }

        /** False: there is nothing to send, or the network takes nothing. */
        private boolean send() {
            boolean sends = encrypted.hasUnsent() && isAvailable(toNet);
            if (sends) {
                push(toNet, encrypted.take());
            }
            return sends;
        }
    }
}

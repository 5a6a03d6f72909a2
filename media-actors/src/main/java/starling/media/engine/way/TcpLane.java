package starling.media.engine.way;

import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import starling.core.ice.IceFraming;
import starling.core.ice.IcePath;
import starling.core.turn.TurnFraming;
import starling.core.turn.TurnLane;
import starling.media.engine.loop.TimerWheel;
import starling.media.engine.wire.TcpLink;
import starling.media.engine.wire.TcpPort;

/** A client's TCP connection to the TURN server, or to the node's candidate on the same port. Without an allocation or a path it is closed after a while. */
final class TcpLane extends TurnLane {
    /** Without either nobody may stay longer. */
    static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final TcpPort port;
    private final TcpLink link;
    final TimerWheel.Timer idle;
    /** The path without TURN that a session's ICE agent keeps here; null: none. */
    @Nullable
    IcePath direct;

    /** @param onIdle what happens when it had neither for too long */
    TcpLane(TcpPort port, TcpLink link, Consumer<TcpLane> onIdle) {
        super(link.client());
        this.port = port;
        this.link = link;
        this.idle = new TimerWheel.Timer(nowNanos -> onIdle.accept(this));
        link.owner(this);
    }

    /** Where the client has connected to. */
    InetSocketAddress local() {
        return link.local();
    }

    /** Whether the client takes nothing more for the moment. */
    boolean isBlocked() {
        return link.isBlocked();
    }

    /**
     * Sends a message and fills it up with zeros to the next multiple of four bytes, for which there is room behind ChannelData; STUN messages
     * have that length already.
     */
    @Override
    protected void send(byte[] b, int off, int len) {
        int padded = TurnFraming.padded(len);
        for (int i = len; i < padded; i++) {
            b[off + i] = 0;
        }
        port.send(link, b, off, padded);
    }

    /** Sends a datagram without TURN; there is room for its length in front of it. */
    void sendFramed(byte[] b, int off, int len) {
        port.send(link, b, off - IceFraming.HEADER, IceFraming.frame(b, off, len));
    }

    void rate(long bitsPerSecond, long roundTripNanos, long nowNanos) {
        link.onRoundTrip(roundTripNanos);
        link.rate(bitsPerSecond, nowNanos);
    }

    void close() {
        port.close(link);
    }
}

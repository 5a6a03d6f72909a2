package starling.media.engine.wire;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import starling.core.buffer.PacketBuffer;
import starling.core.ice.IceFraming;
import starling.media.tls.TlsBytes;

/**
 * A client's TCP connection on its loop. Keeps the beginning of a message whose rest is to come, and whole messages that the socket does not take
 * yet, up to a bound; what does not fit is lost, as on any network, but never half a message.
 */
public final class TcpLink {
    /** Sound of ten seconds: who has taken nothing for so long is gone. */
    public static final int MAX_WAITING_BYTES = 64 << 10;
    /** To a client that was too slow once, so much at a time: what was not handed over yet can be something better. */
    private static final int SLOW_BURST_BYTES = 4_096;
    private static final byte[] NOTHING = {};

    private final SocketChannel socket;
    private final ByteChannel bytes;
    /** The same, or null: without TLS. */
    private final TlsBytes tls;
    private final InetSocketAddress client;
    private final SelectionKey key;
    private final boolean direct;
    /** What it belongs to. */
    private Object owner;
    private byte[] partial;
    private int partialLength;
    private byte[] waiting = NOTHING;
    private int waitingFrom;
    private int waitingTo;
    private final SendAhead ahead = new SendAhead();
    private int burstBytes = Integer.MAX_VALUE;
    private boolean ready;
    private boolean mayHoldMore;
    private boolean ended;

    /**
     * @param bytes what the client sends and gets, decrypted
     * @param received what was read of it already
     */
    TcpLink(SocketChannel socket, ByteChannel bytes, InetSocketAddress client, byte[] received, SelectionKey key) {
        this.socket = socket;
        this.bytes = bytes;
        this.tls = bytes instanceof TlsBytes encrypted ? encrypted : null;
        this.client = client;
        this.direct = IceFraming.beginsWithCheck(received, 0, received.length);
        this.partial = received;
        this.partialLength = received.length;
        this.key = key;
        limitAhead();
    }

    public InetSocketAddress client() {
        return client;
    }

    /** Whether it carries datagrams without TURN, each behind its length; its first bytes have told. */
    public boolean isDirect() {
        return direct;
    }

    /** Where it has connected to. */
    public InetSocketAddress local() {
        return new InetSocketAddress(socket.socket().getLocalAddress(), socket.socket().getLocalPort());
    }

    public Object owner() {
        return owner;
    }

    public void owner(Object of) {
        owner = of;
    }

    /** Whether the socket takes nothing more for the moment: what can wait elsewhere had better do so. */
    public boolean isBlocked() {
        return waitingTo > 0 || hasUnsent();
    }

    private boolean hasUnsent() {
        return tls != null && tls.hasUnsent();
    }

    boolean isEncrypted() {
        return tls != null;
    }

    /** After reading: whether there may be more of which no selector tells. */
    boolean mayHoldMore() {
        return mayHoldMore;
    }

    /** How much it gets at once. */
    int burstBytes() {
        return burstBytes;
    }

    /**
     * Once a second or so: lets the kernel hold no more than the line takes in a moment.
     *
     * @param bitsPerSecond what is known of the line otherwise
     */
    public void rate(long bitsPerSecond, long nowNanos) {
        if (!ended && ahead.rate(bitsPerSecond, isBlocked(), nowNanos)) {
            limitAhead();
        }
    }

    /** @param nanos of the last message that was answered; 0: there was none */
    public void onRoundTrip(long nanos) {
        ahead.onRoundTrip(nanos);
    }

    private void limitAhead() {
        try {
            socket.setOption(StandardSocketOptions.SO_SNDBUF, ahead.bytes());
        } catch (IOException e) {
            ended = true;
        }
    }

    boolean hasEnded() {
        return ended;
    }

    /** True if it was not marked yet. */
    boolean markReady() {
        boolean first = !ready;
        ready = true;
        return first;
    }

    /** Puts what has come behind the beginning that was kept; false at the end of the stream. */
    boolean read(ByteBuffer into) {
        ready = false;
        into.put(partial, 0, partialLength);
        partialLength = 0;
        try {
            int length = bytes.read(into);
            ended |= length < 0;
            mayHoldMore = isEncrypted() && length > 0;
            if (hasUnsent()) {
                key.interestOps(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
            }
        } catch (IOException e) {
            ended = true;
        }
        return !ended;
    }

    /** The beginning of a message, which is shorter than a datagram may be. */
    void keep(byte[] b, int from, int to) {
        partialLength = to - from;
        if (partialLength > partial.length) {
            partial = new byte[PacketBuffer.MAX_DATAGRAM];
        }
        System.arraycopy(b, from, partial, 0, partialLength);
    }

    /** Sends whole messages; what the socket does not take waits. */
    void write(ByteBuffer messages) {
        if (ended) {
            return;
        }
        try {
            ahead.onWritten(bytes.write(messages));
            if (messages.hasRemaining() || hasUnsent()) {
                burstBytes = SLOW_BURST_BYTES;
                ahead.onWait();
                hold(messages.array(), messages.position(), messages.remaining());
                key.interestOps(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
            }
        } catch (IOException e) {
            ended = true;
        }
    }

    /** Lets a message wait behind others; false if there is no room. */
    boolean hold(byte[] b, int off, int len) {
        int held = waitingTo - waitingFrom;
        if (held > 0 && held + len > MAX_WAITING_BYTES) {
            return false;
        }
        if (waitingTo + len > waiting.length) {
            byte[] larger = new byte[Math.max(2 * (held + len), 4_096)];
            System.arraycopy(waiting, waitingFrom, larger, 0, held);
            waiting = larger;
            waitingFrom = 0;
            waitingTo = held;
        }
        System.arraycopy(b, off, waiting, waitingTo, len);
        waitingTo += len;
        return true;
    }

    /** The socket takes more. */
    void onWritable() {
        try {
            int written = bytes.write(ByteBuffer.wrap(waiting, waitingFrom, waitingTo - waitingFrom));
            waitingFrom += written;
            ahead.onWritten(written);
        } catch (IOException e) {
            ended = true;
        }
        if (waitingFrom == waitingTo && !hasUnsent() || ended) {
            waiting = NOTHING;
            waitingFrom = 0;
            waitingTo = 0;
            key.interestOps(SelectionKey.OP_READ);
        }
    }

    /** Ends it without waiting for the client. */
    void close() {
        ended = true;
        key.cancel();
        try {
            bytes.close();
            socket.close();
        } catch (IOException e) {
            // it is gone either way
        }
    }
}

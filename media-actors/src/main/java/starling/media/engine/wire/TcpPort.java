package starling.media.engine.wire;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Set;
import starling.core.buffer.PacketBuffer;
import starling.core.ice.IceFraming;
import starling.core.turn.TurnFraming;
import starling.media.engine.LoopCounter;
import starling.media.engine.loop.LoopCounters;

/**
 * The TCP connections of one loop's clients, which carry what datagrams carry elsewhere. What a turn of the loop sends to one client in a row
 * goes to the kernel in one call. Used by the loop's thread alone.
 */
public final class TcpPort implements AutoCloseable {
    private static final int MAX_READS = 256;
    private static final int BUFFER_BYTES = 64 << 10;
    /** Of a message: the longest that fits into a packet, with its header and padding. */
    private static final int LONGEST = PacketBuffer.MAX_DATAGRAM;

    private final Selector selector;
    private final LoopCounters counters;
    private final Set<TcpLink> links = new HashSet<>();
    private final ArrayDeque<TcpLink> ready = new ArrayDeque<>();
    private final ByteBuffer in = ByteBuffer.allocate(BUFFER_BYTES);
    private final ByteBuffer out = ByteBuffer.allocate(BUFFER_BYTES);
    /** Whose messages are in {@link #in} and in {@link #out}; null: nobody's. */
    private TcpLink reading;
    /** Since {@link #begin}: messages that come byte by byte must not take the loop's time. */
    private int reads;
    private TcpLink writing;

    public TcpPort(Selector selector, LoopCounters counters) {
        this.selector = selector;
        this.counters = counters;
    }

    /**
     * Takes over a connection that does not block.
     *
     * @param bytes what the client sends and gets, decrypted
     * @param client where it is, which a proxy in between may have told
     * @param received what was read of it already
     */
    public TcpLink open(SocketChannel socket, ByteChannel bytes, InetSocketAddress client, byte[] received)
            throws IOException {
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
        SelectionKey key = socket.register(selector, SelectionKey.OP_READ);
        TcpLink link = new TcpLink(socket, bytes, client, received, key);
        key.attach(link);
        links.add(link);
        markReady(link);
        return link;
    }

    /** Gives it up; the client finds its connection closed. */
    public void close(TcpLink link) {
        if (links.remove(link)) {
            ready.remove(link);
            reading = reading == link ? null : reading;
            if (writing == link) {
                writing = null;
                out.clear(); // or the next client would get it
            }
            link.close();
        }
    }

    public boolean isEmpty() {
        return links.isEmpty();
    }

    /** Whether only the selector can tell of more. TLS keeps some of it to itself. */
    public boolean isIdle() {
        return ready.isEmpty();
    }

    /** The selector has found something. */
    public void onSelected(SelectionKey key) {
        if (!(key.attachment() instanceof TcpLink link) || !key.isValid()) {
            return;
        }
        if (key.isWritable()) {
            link.onWritable();
        }
        // TLS may have had something to send before it could read on.
        if (key.isReadable() || link.hasEnded() || link.isEncrypted()) {
            markReady(link);
        }
    }

    private void markReady(TcpLink link) {
        if (link.markReady()) {
            ready.add(link);
        }
    }

    /** A turn of the loop begins. */
    public void begin() {
        reads = 0;
    }

    /**
     * Takes the next message into the buffer.
     *
     * @return whose it is, or null if none waits; an empty message is the last: the client has closed the connection, or is to be closed
     */
    public TcpLink receive(PacketBuffer packet) {
        for (;;) {
            if (reading == null) {
                reading = reads < MAX_READS ? ready.poll() : null;
                if (reading == null) {
                    return null;
                }
                reads++;
                in.clear();
                if (!reading.read(in)) {
                    return end(packet);
                }
                if (reading.mayHoldMore()) {
                    markReady(reading);
                }
                in.flip();
            }
            int from = in.position();
            int length = in.hasRemaining() ? length(from) : TurnFraming.MORE;
            if (length == TurnFraming.INVALID) {
                counters.increment(LoopCounter.TURN_TCP_INVALID);
                return end(packet);
            }
            if (length > 0) {
                in.get(packet.bytes, PacketBuffer.HEADROOM, length);
                packet.offset = PacketBuffer.HEADROOM;
                packet.length = length;
                counters.increment(LoopCounter.RECEIVED_TCP_MESSAGES);
                return reading;
            }
            reading.keep(in.array(), from, in.limit());
            reading = null;
        }
    }

    private int length(int from) {
        return reading.isDirect()
                ? IceFraming.length(in.array(), from, in.remaining(), LONGEST)
                : TurnFraming.length(in.array(), from, in.remaining(), LONGEST);
    }

    private TcpLink end(PacketBuffer packet) {
        TcpLink ended = reading;
        reading = null;
        packet.reset();
        return ended;
    }

    /** Sends a message at the next {@link #flush}; one that the client is too slow for is lost. */
    public void send(TcpLink to, byte[] bytes, int offset, int length) {
        counters.increment(LoopCounter.SENT_TCP_MESSAGES);
        if (writing != to || out.position() + length > Math.min(BUFFER_BYTES, to.burstBytes())) {
            flush();
        }
        if (!to.isBlocked()) {
            writing = to;
            out.put(bytes, offset, length);
        } else if (!to.hold(bytes, offset, length)) {
            counters.increment(LoopCounter.TCP_CLIENT_TOO_SLOW);
        }
    }

    public void flush() {
        if (writing != null) {
            TcpLink to = writing;
            writing = null;
            out.flip();
            to.write(out);
            out.clear();
            if (to.hasEnded()) {
                markReady(to);
            }
        }
    }

    @Override
    public void close() {
        Set.copyOf(links).forEach(this::close);
    }
}

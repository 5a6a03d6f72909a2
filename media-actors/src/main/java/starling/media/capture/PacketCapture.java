package starling.media.capture;

import java.net.InetSocketAddress;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import starling.core.media.TransportKind;
import starling.core.pcapng.PcapngWriter;
import starling.core.pcapng.UdpHeaders;
import starling.media.engine.DatagramTap;
import starling.media.members.CaptureOrder;
import starling.media.members.CapturedPart;
import starling.media.port.Clocks;

/** One capture: the connection's loop copies datagrams into it, and whoever asks for the next part makes a file of them. */
final class PacketCapture implements DatagramTap {
    /** Of a part; with one packet more it still is a message between nodes. */
    private static final int PART_BYTES = 200 << 10;

    private final DatagramQueue queue = new DatagramQueue();
    private final boolean decrypted;
    private final LongSupplier clock;
    private final long endNanos;

    /** The loop's: the latest way, and the headers that datagrams have there. */
    private @Nullable Way way;
    private byte[] toNode = {};
    private byte[] toClient = {};
    /** Of the node; the loop writes it. */
    private volatile int port;

    /** What follows belongs to those who ask, one at a time. */
    final CaptureOrder order;
    /** Its connection has left for another node. */
    boolean moved;
    private final PcapngWriter writer = new PcapngWriter();
    private final long epochNanos;
    private long packets;
    private long askedNanos;
    private CapturedPart.State state = CapturedPart.State.RUNNING;

    /** @param comment what the file says of itself */
    PacketCapture(CaptureOrder order, String application, String comment, Clocks clocks) {
        long nowNanos = clocks.nanos();
        this.order = order;
        this.decrypted = order.decrypted();
        this.clock = clocks.monotonic();
        this.endNanos = nowNanos + TimeUnit.SECONDS.toNanos(Math.min(order.seconds(), CaptureOrder.MAX_SECONDS));
        this.askedNanos = nowNanos;
        this.epochNanos = ChronoUnit.NANOS.between(Instant.EPOCH, clocks.instant()) - nowNanos;
        writer.section(application, comment);
        for (TransportKind transport : TransportKind.values()) {
            writer.networkInterface(name(transport), description(transport));
        }
    }

    private static String name(TransportKind transport) {
        return transport.isTurn() ? "turn-" + transport.text() : transport.text();
    }

    private static String description(TransportKind transport) {
        return transport.isTurn()
                ? "what TURN over " + transport.text().toUpperCase(Locale.ROOT) + " has carried"
                : "UDP without TURN";
    }

    @Override
    public boolean decrypted() {
        return decrypted;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // for each packet; the engine keeps the object
    public void onDatagram(Way by, boolean sent, byte[] bytes, int offset, int length) {
        long nowNanos = clock.getAsLong();
        if (nowNanos - endNanos >= 0) {
            return;
        }
        if (way != by) {
            InetSocketAddress node = by.node();
            way = by;
            toNode = UdpHeaders.between(by.client(), node);
            toClient = UdpHeaders.between(node, by.client());
            port = node.getPort();
        }
        queue.offer(by.transport().ordinal(), sent, nowNanos, sent ? toClient : toNode, bytes, offset, length);
    }

    boolean isRunning() {
        return state == CapturedPart.State.RUNNING;
    }

    boolean isOver(long nowNanos) {
        return nowNanos - endNanos >= 0;
    }

    /** Whether nobody has asked for so long. */
    boolean isLeft(long nowNanos, long idleNanos) {
        return nowNanos - askedNanos >= idleNanos;
    }

    /** Nothing more is copied. */
    void end(CapturedPart.State why) {
        state = why;
    }

    /** {@link CapturedPart.State#RUNNING} as long as there is more to take. */
    CapturedPart next(long nowNanos) {
        askedNanos = nowNanos;
        boolean more = true;
        while (more && writer.size() < PART_BYTES) {
            more = queue.poll(writer, epochNanos);
            packets += more ? 1 : 0;
        }
        // The node may have missed the connection a moment before it heard where it is.
        boolean missed = moved && state == CapturedPart.State.CONNECTION_ENDED;
        CapturedPart.State last = missed ? CapturedPart.State.CONNECTION_MOVED : state;
        return new CapturedPart(more ? CapturedPart.State.RUNNING : last, port, writer.take(), packets,
                queue.dropped());
    }
}

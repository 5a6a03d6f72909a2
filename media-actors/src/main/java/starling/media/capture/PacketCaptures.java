package starling.media.capture;

import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.id.ConnectionId;
import starling.media.engine.MediaNode;
import starling.media.members.CaptureOrder;
import starling.media.members.CapturePort;
import starling.media.members.CapturedPart;
import starling.media.members.CapturedPart.State;
import starling.media.members.ListedConnection;
import starling.media.port.Clocks;
import starling.media.port.MovedConnection;
import starling.media.port.NodeEvents;

/** What is captured of this node's connections: a few at once, each for one who asks for its parts. */
public final class PacketCaptures implements CapturePort, NodeEvents {
    /** Each may take 8 MiB. */
    static final int MAX_AT_ONCE = 4;
    static final int IDLE_SECONDS = 10;
    private static final Logger LOG = LoggerFactory.getLogger(PacketCaptures.class);

    /**
     * Who tells of itself in files.
     *
     * @param decrypted whether decrypted media may be shown
     */
    public record Node(String name, String version, boolean decrypted) {}

    private final MediaNode media;
    private final Function<ConnectionId, Optional<ListedConnection>> connections;
    private final Node node;
    private final Clocks clocks;
    private final Executor later;
    private final Map<ConnectionId, PacketCapture> running = new HashMap<>();
    private boolean looking;

    /**
     * @param connections the established ones of this node; asked by any thread
     * @param later runs what it is given after a second
     */
    public PacketCaptures(MediaNode media, Function<ConnectionId, Optional<ListedConnection>> connections, Node node,
            Clocks clocks, Executor later) {
        this.media = media;
        this.connections = connections;
        this.node = node;
        this.clocks = clocks;
        this.later = later;
    }

    @Override
    public synchronized CapturedPart start(CaptureOrder order) {
        Optional<ListedConnection> connection = connections.apply(order.connection());
        if (connection.isEmpty()) {
            return CapturedPart.refused(State.NO_CONNECTION);
        }
        if (order.decrypted() && !node.decrypted()) {
            return CapturedPart.refused(State.ENCRYPTED_ONLY);
        }
        if (running.containsKey(order.connection())) {
            return CapturedPart.refused(State.CAPTURED);
        }
        PacketCapture capture = new PacketCapture(order, "Starling " + node.version(),
                comment(order, connection.get()), clocks);
        if (running.size() == MAX_AT_ONCE || !media.capture(order.connection(), Optional.of(capture))) {
            return CapturedPart.refused(State.TOO_MANY);
        }
        running.put(order.connection(), capture);
        if (!looking) {
            looking = true;
            later.execute(this::look);
        }
        tell(order, connection.get());
        return capture.next(clocks.nanos());
    }

    private static void tell(CaptureOrder order, ListedConnection of) {
        if (order.decrypted()) {
            LOG.warn("CAPTURE-DECRYPTED | connection_id={} channel_id={} seconds={} by={}", of.connection(),
                    of.channel(), order.seconds(), order.caller());
        } else {
            LOG.info("CAPTURE | connection_id={} channel_id={} seconds={} by={}", of.connection(), of.channel(),
                    order.seconds(), order.caller());
        }
    }

    private String comment(CaptureOrder order, ListedConnection of) {
        return "connection_id=" + of.connection() + "\nchannel_id=" + of.channel() + "\nsession_id=" + of.session()
                + "\nclient_id=" + of.client() + "\nnode_name=" + node.name() + "\nversion=" + node.version()
                + (order.decrypted() ? "\nRTP and RTCP are decrypted" : "\nRTP and RTCP are encrypted (SRTP)");
    }

    @Override
    public synchronized CapturedPart next(ConnectionId connection, String capture, boolean stop) {
        PacketCapture known = running.get(connection);
        if (known == null || !known.order.capture().equals(capture)) {
            return CapturedPart.refused(State.NO_CAPTURE);
        }
        long nowNanos = clocks.nanos();
        if (stop) {
            end(known, State.STOPPED);
        }
        endIfOver(known, nowNanos);
        CapturedPart part = known.next(nowNanos);
        if (part.state() != State.RUNNING) {
            running.remove(connection);
        }
        return part;
    }

    @Override
    public synchronized void connectionMovedAway(MovedConnection moved) {
        PacketCapture capture = running.get(moved.member().connectionId());
        if (capture != null) {
            capture.moved = true;
            end(capture, State.CONNECTION_MOVED);
        }
    }

    private void endIfOver(PacketCapture capture, long nowNanos) {
        if (capture.moved) {
            end(capture, State.CONNECTION_MOVED);
        } else if (capture.isOver(nowNanos)) {
            end(capture, State.TIME_OVER);
        } else if (connections.apply(capture.order.connection()).isEmpty()) {
            end(capture, State.CONNECTION_ENDED);
        }
    }

    /** If the loop does not keep up with its commands, it is told when somebody looks again. */
    private void end(PacketCapture capture, State why) {
        if (capture.isRunning() && media.capture(capture.order.connection(), Optional.empty())) {
            capture.end(why);
        }
    }

    /** Every second while there are any. */
    private synchronized void look() {
        long nowNanos = clocks.nanos();
        for (Iterator<PacketCapture> each = running.values().iterator(); each.hasNext();) {
            PacketCapture capture = each.next();
            endIfOver(capture, nowNanos);
            if (capture.isLeft(nowNanos, TimeUnit.SECONDS.toNanos(IDLE_SECONDS))) {
                end(capture, State.STOPPED);
                if (!capture.isRunning()) {
                    each.remove();
                }
            }
        }
        looking = !running.isEmpty();
        if (looking) {
            later.execute(this::look);
        }
    }
}

package starling.media.engine.messaging;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import starling.core.id.BundleId;
import starling.core.id.ConnectionId;
import starling.core.stream.ReceiveLimit;

/** A client of a loop as one who says something to others; made by {@link LoopMessages#sender}. Used by the loop's thread alone. */
public final class MessageSender {
    private final ConnectionId connection;
    private final BundleId bundle;
    /** Of what it says once it is expanded: a small message may become a large one for everybody. */
    private final ReceiveLimit limit;
    private final WaitingBytes waiting;
    private final Runnable onRefused;
    /** The number of its latest message. */
    private long said;
    /** What it has said, while that may not go on its way yet. */
    private @Nullable List<SenderQueues.Step> heldBack;

    MessageSender(ConnectionId connection, BundleId bundle, ReceiveLimit limit, WaitingBytes waiting,
            Runnable onRefused) {
        this.connection = connection;
        this.bundle = bundle;
        this.limit = limit;
        this.waiting = waiting;
        this.onRefused = onRefused;
    }

    ConnectionId connection() {
        return connection;
    }

    BundleId bundle() {
        return bundle;
    }

    ReceiveLimit limit() {
        return limit;
    }

    /** How long it has to wait to stay within its limit. */
    public long pauseNanos(long nowNanos) {
        return limit.pauseNanos(nowNanos);
    }

    WaitingBytes waiting() {
        return waiting;
    }

    /** One of its messages goes nowhere. */
    void refuse() {
        onRefused.run();
    }

    /** The number of its latest message. */
    public long said() {
        return said;
    }

    long nextNumber() {
        return ++said;
    }

    /** It has said so much on other nodes; what follows waits for {@link #release}, so that it does not overtake that. */
    void holdBack(long saidElsewhere) {
        said = saidElsewhere;
        heldBack = new ArrayList<>();
    }

    boolean isHeldBack() {
        return heldBack != null;
    }

    /** The work for one of its messages. */
    void add(SenderQueues.Step step, SenderQueues queues) {
        if (heldBack == null) {
            queues.add(connection, step);
        } else {
            heldBack.add(step);
        }
    }

    void release(SenderQueues queues) {
        if (heldBack != null) {
            heldBack.forEach(step -> queues.add(connection, step));
            heldBack = null;
        }
    }
}

package starling.load.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import starling.core.ice.IceTimers;
import starling.load.media.Downlink;

/**
 * The path that a client sends on, and those before and after it while ICE begins anew (RFC 8445 section 9), as it does when the
 * connection moves to another node. As in browsers each beginning has sockets of its own, the client sends where it did until a check on
 * a new path is answered, and takes what comes on any of them. It follows a standby node as Chromium does (ADR 63).
 * Belongs to one media loop.
 */
final class ClientPaths {
    /** For what is still under way there, and a server that changes over later than its client. */
    static final long FORMER_NANOS = 5_000_000_000L;
    /** After this long without a packet from its node, the client also sends to the standby. */
    private static final long SILENT_NANOS = 3_500_000_000L;
    /** Meanwhile it checks its node only this often. A thousand clients that check every 50 ms would keep their loop busy. */
    private static final long SILENT_TICK_NANOS = 1_000_000_000L;
    private static final long CHECK_NANOS = IceTimers.DEFAULT.connectedIntervalNanos();
    /** A released standby falls silent, which is no reason for faster checks. */
    private static final IceTimers STANDBY_TIMERS = new IceTimers(CHECK_NANOS, CHECK_NANOS, CHECK_NANOS,
            IceTimers.DEFAULT.disconnectedTimeoutNanos(), IceTimers.DEFAULT.failedTimeoutNanos());
    /** Chromium keeps answering the checks of a former owner, so that node must not depend on an ICE failure to end its copy. */
    private static final long FORMER_OWNER_NANOS = 300_000_000_000L;

    /** What its owner hears. */
    interface Events {
        /** The first path works. */
        void connected();

        /**
         * The client sends on another path from now on.
         *
         * @param elsewhere whether to another candidate; false: the server has taken the move back, or had lost the client
         */
        void followed(boolean elsewhere, long nowNanos);

        /** The standby has nominated its path, and the client sends only there. */
        void takenOver();

        /** Whatever is neither TURN nor ICE, from any path. */
        void received(byte[] b, int off, int len, long nowNanos);

        /** Whether what a thin line drops is counted. */
        boolean isMeasuring();
    }

    private final ClientPath.Means means;
    private final @Nullable Downlink downlink;
    private final Events events;
    private final PathEvents pathEvents = new PathEvents();
    /** Those that are checked. */
    private final List<ClientPath> next = new ArrayList<>();
    private ClientPath current;
    private @Nullable ClientPath former;
    private long formerEndsNanos;
    private @Nullable ClientPath standby;
    private long heardNanos;
    private long tickedNanos;
    private boolean silent;
    private boolean closed;

    /** @param downlink the thin line that the path in use goes over; null: it carries whatever comes */
    ClientPaths(ClientPath.Plan first, ClientPath.Means means, @Nullable Downlink downlink, Events events,
            long nowNanos) throws IOException {
        this.means = means;
        this.downlink = downlink;
        this.events = events;
        current = new ClientPath(first, means, IceTimers.DEFAULT, pathEvents, nowNanos);
    }

    /** Begins to check other paths, in place of those that have not been answered yet; the first that is will be taken. */
    void restart(List<ClientPath.Plan> plans, long nowNanos) throws IOException {
        endNext(nowNanos);
        for (ClientPath.Plan plan : plans) {
            next.add(new ClientPath(plan, means, IceTimers.DEFAULT, pathEvents, nowNanos));
        }
    }

    /** Begins to check a standby, in place of the previous one. */
    void standBy(ClientPath.Plan plan, long nowNanos) throws IOException {
        endStandby();
        standby = new ClientPath(plan, means, STANDBY_TIMERS, pathEvents, nowNanos);
    }

    InetSocketAddress server() {
        return current.candidate();
    }

    void send(byte[] b, int off, int len) {
        current.send(b, off, len);
        if (silent && standby != null) {
            standby.send(b, off, len);
        }
    }

    /** Takes what is through a thin line; returns when there is more. */
    long receiveDue(long nowNanos) {
        return downlink == null ? Long.MAX_VALUE : downlink.leave(this::onThrough, nowNanos);
    }

    void onTick(long nowNanos) {
        silent = nowNanos - heardNanos >= SILENT_NANOS;
        if (!silent || standby == null || nowNanos - tickedNanos >= SILENT_TICK_NANOS) {
            tickedNanos = nowNanos;
            current.onTick(nowNanos);
        }
        if (standby != null) {
            standby.onTick(nowNanos);
        }
        for (int i = 0; i < next.size(); i++) {
            next.get(i).onTick(nowNanos);
        }
        if (nowNanos - formerEndsNanos >= 0) {
            endFormer(nowNanos);
        }
    }

    /** Why the server cannot be reached any more; null while it may be. As in browsers, ICE has not failed while the standby answers. */
    @Nullable
    String failure() {
        return standby != null && standby.isConnected() ? null : current.failure();
    }

    /** Gives back what it has of the TURN server. */
    void release(long nowNanos) {
        current.release(nowNanos);
        endFormer(nowNanos);
    }

    /** Without a word to the server. */
    void close() {
        closed = true;
        current.close();
        endStandby();
        next.forEach(ClientPath::close);
        if (former != null) {
            former.close();
        }
    }

    private void onThrough(byte[] b, int len, long nowNanos) {
        if (!closed) {
            current.onDatagram(b, len, nowNanos);
        }
    }

    private void switchTo(ClientPath path, long keepFormerNanos, long nowNanos) {
        endFormer(nowNanos);
        former = current;
        formerEndsNanos = nowNanos + keepFormerNanos;
        current = path;
        endNext(nowNanos);
    }

    private void endStandby() {
        if (standby != null) {
            standby.close();
            standby = null;
        }
    }

    private void endNext(long nowNanos) {
        for (ClientPath path : next) {
            path.release(nowNanos);
            path.close();
        }
        next.clear();
    }

    private void endFormer(long nowNanos) {
        if (former != null) {
            former.release(nowNanos);
            former.close();
            former = null;
        }
    }

    private final class PathEvents implements ClientPath.Events {
        @Override
        public void arrived(ClientPath path, byte[] b, int len, long nowNanos) {
            if (downlink != null && path == current) {
                downlink.enter(b, len, events.isMeasuring(), nowNanos);
            } else {
                path.onDatagram(b, len, nowNanos);
            }
            if (path == standby && path.isNominated()) {
                standby = null;
                switchTo(path, FORMER_OWNER_NANOS, nowNanos);
                events.takenOver();
            }
            if (path == current) {
                heardNanos = nowNanos;
            }
        }

        @Override
        public void works(ClientPath path, long nowNanos) {
            if (path == standby) {
                return;
            }
            if (!next.remove(path)) {
                events.connected();
                return;
            }
            boolean elsewhere = !path.candidate().equals(current.candidate());
            switchTo(path, FORMER_NANOS, nowNanos);
            events.followed(elsewhere, nowNanos);
        }

        @Override
        public void received(byte[] b, int off, int len, long nowNanos) {
            events.received(b, off, len, nowNanos);
        }
    }
}

package starling.load.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import starling.load.media.Downlink;

/**
 * The path that a client sends on, and those before and after it while ICE begins anew (RFC 8445 section 9), as it does when the
 * connection moves to another node. As in browsers each beginning has sockets of its own, the client sends where it did until a check on
 * a new path is answered, and takes what comes on any of them. Belongs to one media loop.
 */
final class ClientPaths {
    /** For what is still under way there, and a server that changes over later than its client. */
    static final long FORMER_NANOS = 5_000_000_000L;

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
    private boolean closed;

    /** @param downlink the thin line that the path in use goes over; null: it carries whatever comes */
    ClientPaths(ClientPath.Plan first, ClientPath.Means means, @Nullable Downlink downlink, Events events,
            long nowNanos) throws IOException {
        this.means = means;
        this.downlink = downlink;
        this.events = events;
        current = new ClientPath(first, means, pathEvents, nowNanos);
    }

    /** Begins to check other paths, in place of those that have not been answered yet; the first that is will be taken. */
    void restart(List<ClientPath.Plan> plans, long nowNanos) throws IOException {
        endNext(nowNanos);
        for (ClientPath.Plan plan : plans) {
            next.add(new ClientPath(plan, means, pathEvents, nowNanos));
        }
    }

    void send(byte[] b, int off, int len) {
        current.send(b, off, len);
    }

    /** Takes what is through a thin line; returns when there is more. */
    long receiveDue(long nowNanos) {
        return downlink == null ? Long.MAX_VALUE : downlink.leave(this::onThrough, nowNanos);
    }

    void onTick(long nowNanos) {
        current.onTick(nowNanos);
        for (int i = 0; i < next.size(); i++) {
            next.get(i).onTick(nowNanos);
        }
        if (nowNanos - formerEndsNanos >= 0) {
            endFormer(nowNanos);
        }
    }

    /** Why the server cannot be reached any more; null while it may be. */
    @Nullable
    String failure() {
        return current.failure();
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
        }

        @Override
        public void works(ClientPath path, long nowNanos) {
            if (!next.remove(path)) {
                events.connected();
                return;
            }
            boolean elsewhere = !path.candidate().equals(current.candidate());
            endFormer(nowNanos);
            former = current;
            formerEndsNanos = nowNanos + FORMER_NANOS;
            current = path;
            endNext(nowNanos);
            events.followed(elsewhere, nowNanos);
        }

        @Override
        public void received(byte[] b, int off, int len, long nowNanos) {
            events.received(b, off, len, nowNanos);
        }
    }
}

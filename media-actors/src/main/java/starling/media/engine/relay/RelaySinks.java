package starling.media.engine.relay;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import starling.core.media.SourceKey;

/** The sources that one loop of another node fetches from this loop, by the handles it gave them. Used by the loop's thread alone. */
final class RelaySinks {
    private static final int INITIAL_SLOTS = 16;
    /** Time counts in sweeps, a second apart: after a stall of this loop, the renewals still wait in its socket. */
    private static final int EXPIRY_SWEEPS = 3;

    private final RelayHost host;
    private final RelayLink link;
    private RelaySink[] sinks = new RelaySink[INITIAL_SLOTS];
    /** No slot from here on is used. */
    private int end;

    RelaySinks(RelayHost host, RelayLink link) {
        this.host = host;
        this.link = link;
    }

    /** The sink with that handle, or null. */
    RelaySink get(int handle) {
        int slot = RelayHandle.slot(handle);
        RelaySink sink = slot < end ? sinks[slot] : null;
        return sink != null && sink.handle() == handle ? sink : null;
    }

    /**
     * The other node wants this source, or still wants it; null: it names a slot beyond the limit.
     *
     * @param after the newest packet that it has got by another way; -1: none
     */
    @Nullable
    RelaySink subscribe(int handle, SourceKey key, long after, long nowNanos) {
        int slot = RelayHandle.slot(handle);
        if (slot >= RelayHandle.MAX_STREAMS) {
            return null;
        }
        if (slot >= sinks.length) {
            sinks = Arrays.copyOf(sinks, Integer.highestOneBit(slot) * 2);
        }
        end = Math.max(end, slot + 1);
        RelaySink sink = sinks[slot];
        if (sink != null && (sink.handle() != handle || !sink.key().equals(key))) {
            close(slot);
            sink = null;
        }
        if (sink == null) {
            sink = new RelaySink(host, link, handle, key, () -> unsubscribe(handle));
            sinks[slot] = sink;
            link.traffic.streamsSent++;
        }
        sink.refresh(after, nowNanos);
        return sink;
    }

    void unsubscribe(int handle) {
        if (get(handle) != null) {
            close(RelayHandle.slot(handle));
        }
    }

    void expire() {
        for (int slot = 0; slot < end; slot++) {
            if (sinks[slot] != null && sinks[slot].onSweep() > EXPIRY_SWEEPS) {
                close(slot);
            }
        }
    }

    void closeAll() {
        for (int slot = 0; slot < end; slot++) {
            if (sinks[slot] != null) {
                close(slot);
            }
        }
    }

    private void close(int slot) {
        RelaySink sink = sinks[slot];
        sinks[slot] = null;
        link.traffic.streamsSent--;
        sink.close();
    }
}

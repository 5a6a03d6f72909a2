package starling.media.engine.relay;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import starling.core.id.ConnectionId;
import starling.core.media.MediaKind;
import starling.core.media.SourceKey;
import starling.core.media.TrackKey;
import starling.media.engine.LoopCounter;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.route.Source;

/** The sources that this loop fetches from other nodes, by the handles it gave them. Used by the loop's thread alone. */
final class RelayUpstreams {
    private final LoopTools tools;
    private final RelayPeers peers;
    private RelayUpstream[] upstreams = new RelayUpstream[16];
    private final Map<SourceKey, RelayUpstream> byKey = new ConcurrentHashMap<>();
    private int uses;

    RelayUpstreams(LoopTools tools, RelayPeers peers) {
        this.tools = tools;
        this.peers = peers;
    }

    /**
     * Fetches the source from now on; null if there are too many.
     *
     * @param from key of the node that has it
     */
    @Nullable
    RelayUpstream open(Source source, int from) {
        int slot = 0;
        while (slot < upstreams.length && upstreams[slot] != null) {
            slot++;
        }
        if (slot == RelayHandle.MAX_STREAMS) {
            tools.counters().increment(LoopCounter.RELAY_REFUSED);
            return null;
        }
        if (slot == upstreams.length) {
            upstreams = Arrays.copyOf(upstreams, 2 * slot);
        }
        RelayUpstream upstream = new RelayUpstream(this, peers, tools, source, RelayHandle.of(slot, ++uses), from);
        upstreams[slot] = upstream;
        byKey.put(source.key(), upstream);
        upstream.onTimer(tools.nowNanos());
        return upstream;
    }

    /** Nobody on this node receives its source any more. */
    void remove(RelayUpstream upstream) {
        upstreams[RelayHandle.slot(upstream.handle())] = null;
        byKey.remove(upstream.source().key(), upstream);
    }

    /** The one with that handle, if it is fetched from that node or has waited to change to it; else null. */
    @Nullable
    RelayUpstream get(int from, int handle) {
        RelayUpstream upstream = get(handle);
        return upstream != null && (upstream.from() == from || upstream.switchTo(from)) ? upstream : null;
    }

    @Nullable
    RelayUpstream get(SourceKey key) {
        return byKey.get(key);
    }

    @Nullable
    RelayUpstream get(int handle) {
        int slot = RelayHandle.slot(handle);
        RelayUpstream upstream = slot < upstreams.length ? upstreams[slot] : null;
        return upstream != null && upstream.handle() == handle ? upstream : null;
    }

    /** Any thread. */
    boolean hasHeard(ConnectionId sender, long sinceNanos) {
        for (MediaKind kind : MediaKind.values()) {
            for (int encoding = 0; encoding < SourceKey.ENCODINGS; encoding++) {
                RelayUpstream upstream = byKey.get(new SourceKey(new TrackKey(sender, kind), encoding));
                if (upstream != null && upstream.heardNanos() >= sinceNanos) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Counts the present ones at the peers they come from. */
    void count() {
        for (RelayUpstream upstream : upstreams) {
            RelayPeer peer = upstream == null ? null : peers.get(upstream.from());
            if (peer != null) {
                peer.traffic.streamsReceived++;
            }
        }
    }
}

package starling.media.engine.relay;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import starling.core.media.SourceKey;
import starling.core.relay.RelayBody;
import starling.core.relay.RelayTree;
import starling.core.relay.TreeRequest;
import starling.media.engine.RelaySettings;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.loop.TimerWheel;
import starling.media.engine.route.Source;
import starling.media.engine.route.SourceTable;

/** The trees of the streams whose origin is this node. All nodes subscribe to a stream at the same loop, which alone uses this. */
@NullMarked
final class RelayTrees implements TimerWheel.Expiry {
    private static final long SWEEP_NANOS = 1_000_000_000L;
    /** Fetched from the sender's loop in addition: after a migration, distant nodes resume later and from older packets than near ones. */
    private static final int HISTORY_PACKETS = 150;

    private final LoopTools tools;
    private final SourceTable sources;
    private final RelaySettings self;
    private final RelayPeers peers;
    private final Map<SourceKey, RelayTree> trees = new HashMap<>();
    private final TimerWheel.Timer sweep = new TimerWheel.Timer(this);
    private long ranks;

    RelayTrees(LoopTools tools, SourceTable sources, RelaySettings self, RelayPeers peers) {
        this.tools = tools;
        this.sources = sources;
        this.self = self;
        this.peers = peers;
    }

    /** Places a subscriber in the tree, and serves it if it has no other parent. Returns false if there are too many streams. */
    boolean onRequest(RelayPeer peer, RelaySinks sinks, int handle, SourceKey key, long after, TreeRequest request) {
        long nowNanos = tools.nowNanos();
        if (trees.isEmpty()) {
            tools.timers().schedule(sweep, nowNanos + SWEEP_NANOS);
        } else if (trees.size() == RelayHandle.MAX_STREAMS && !trees.containsKey(key)) {
            return false;
        }
        RelayTree tree = trees.computeIfAbsent(key, this::open);
        boolean fed = request.has(TreeRequest.FED_BY_ORIGIN) && sinks.get(handle) != null;
        if (!tree.onRequest(peer.key(), peer.endpoint().region(), handle, request, fed, nowNanos) && !fed) {
            sinks.unsubscribe(handle);
            return true;
        }
        Source source = sources.subscribeAfter(key, after < 0 ? after : Math.max(0, after - HISTORY_PACKETS));
        RelaySink sink = sinks.subscribe(handle, key, after, nowNanos);
        if (sink == null) {
            sources.unsubscribe(source);
        } else if (tree.hasRelays()) {
            source.onHeld(); // the children of a failed relay may miss more than the second that is usually stored
        }
        return sink != null;
    }

    private RelayTree open(SourceKey key) {
        return new RelayTree(self.nodeKey(), self.region(), new RelayTree.Output() {
            @Override
            public long nextRank() {
                return ++ranks;
            }

            @Override
            public void sendRoute(int node, int handle, long rank, int parent) {
                RelayPeer peer = peers.get(node);
                if (peer != null) {
                    peer.link(key.connection()).send(RelayBody.ROUTE, 0, 0,
                            RelayBody.writeRoute(tools.scratch(), RelayLink.BODY_AT, handle, rank, parent));
                }
            }
        });
    }

    @Override
    public void onTimer(long nowNanos) {
        trees.values().removeIf(tree -> tree.expire(nowNanos));
        if (!trees.isEmpty()) {
            tools.timers().schedule(sweep, nowNanos + SWEEP_NANOS);
        }
    }
}

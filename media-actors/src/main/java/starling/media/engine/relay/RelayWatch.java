package starling.media.engine.relay;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.health.FlowHistory;
import starling.core.health.FlowMemory;
import starling.core.health.FlowSpace;
import starling.media.engine.RelayPeerStats;
import starling.media.engine.RelayPeerStats.Reach;

/** Writes down once a second what came from each other node, and how much of it got lost between the two. Thread safe. */
public final class RelayWatch {
    private static final Logger LOG = LoggerFactory.getLogger(RelayWatch.class);
    private static final int ALL_PERCENT = 100;
    /** Whatever comes is written down in kbit/s. */
    private static final int BITS_PER_KILOBIT = 1_000;

    private final Supplier<List<RelayPeerStats>> stats;
    private final FlowMemory<String> memory;
    private final Map<String, RelayPeerStats> before = new HashMap<>();
    private int second;

    /** @param stats by the names of the nodes */
    public RelayWatch(Supplier<List<RelayPeerStats>> stats, FlowSpace space) {
        this.stats = stats;
        this.memory = new FlowMemory<>(space);
    }

    /** One look; they come a second apart. */
    public synchronized void look() {
        second++;
        memory.forget(second);
        List<RelayPeerStats> peers = stats.get();
        leave(peers.stream().map(RelayPeerStats::nodeName).collect(Collectors.toSet()));
        for (RelayPeerStats peer : peers) {
            RelayPeerStats.Received now = peer.received();
            RelayPeerStats previous = before.put(peer.nodeName(), peer);
            if (peer.reach() != (previous == null ? Reach.DIRECT : previous.reach())) {
                log(peer);
            }
            if (previous != null) {
                RelayPeerStats.Received then = previous.received();
                long came = Math.max(0, now.packets() - then.packets());
                long recovered = Math.max(0, now.recovered() - then.recovered());
                long lost = Math.max(0, now.lost() - then.lost());
                // What the other node never had, as a sender's line has lost it, does not come on request either.
                long never = Math.min(lost, recovered);
                long missing = recovered + never;
                int lostPercent = missing == 0
                        ? 0
                        : (int) Math.min(ALL_PERCENT, ALL_PERCENT * missing / (came + never));
                long kbps = Byte.SIZE * Math.max(0, now.bytes() - then.bytes()) / BITS_PER_KILOBIT;
                memory.add(memory.open(peer.nodeName(), second), second, 0,
                        peer.reach() == Reach.SILENT ? ALL_PERCENT : lostPercent, (int) kbps, 0);
            }
        }
    }

    private static void log(RelayPeerStats peer) {
        switch (peer.reach()) {
            case SILENT -> LOG.warn("RELAY-SILENT | node={} does not answer on any path, so its media is missing here;"
                    + " if it runs, check UDP between the nodes' relay ports", peer.nodeName());
            case DETOUR -> LOG.warn("RELAY-DETOUR | node={} answers only through a third node, which now carries the"
                    + " media; check UDP between the nodes' relay ports", peer.nodeName());
            case DIRECT -> LOG.info("RELAY-CLEARED | node={} answers directly again, or is no longer needed",
                    peer.nodeName());
        }
    }

    /** Nodes come and go, and with each its name may be another one. */
    private void leave(Set<String> present) {
        for (String name : List.copyOf(before.keySet())) {
            if (!present.contains(name)) {
                before.remove(name);
                memory.close(memory.open(name, second), second);
            }
        }
    }

    /** By the names of the nodes. */
    public synchronized FlowHistory<String> history() {
        return memory.history(second).get();
    }
}

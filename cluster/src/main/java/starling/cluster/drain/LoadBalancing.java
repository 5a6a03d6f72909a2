package starling.cluster.drain;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.cluster.membership.LocalNode;
import starling.cluster.move.Destinations;
import starling.cluster.node.CpuLoad;
import starling.cluster.node.NodeMode;
import starling.core.id.ConnectionId;
import starling.media.actor.LocalMembers;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.MediaNode;
import starling.media.engine.MediaStats;
import starling.media.members.ListedConnection;
import starling.media.port.Clocks;

/** Runs the {@link OverloadMoves} of a node until it is closed. */
public final class LoadBalancing implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LoadBalancing.class);

    private final MediaNode media;
    private final OverloadMoves moves;
    private final Clocks clocks;
    private volatile boolean closed;

    /** @param cluster empty while this node is in none */
    public LoadBalancing(LocalNode local, LocalMembers registry, MediaNode media,
            Supplier<Optional<Destinations>> cluster, Clocks clocks) {
        this.clocks = clocks;
        this.media = media;
        this.moves = new OverloadMoves(() -> new CpuLoad(media.load().level(), media.load().percent()),
                Occupants.of(registry),
                this::packetRates, () -> cluster.get().filter(others -> local.mode() != NodeMode.BLOCK_NEW_CONNECTION),
                clocks.nanos());
    }

    public void start() {
        clocks.timers().after(OverloadMoves.SETTLE, this::step);
    }

    private void step() {
        Duration next = OverloadMoves.SETTLE;
        try {
            next = closed ? next : moves.step(clocks.nanos());
        } catch (RuntimeException e) { // the clustered half may end at any moment
            LOG.warn("LOAD | channels could not be moved to a node with less load; the next attempt follows", e);
        }
        if (!closed) {
            clocks.timers().after(next, this::step);
        }
    }

    /** The mean over each connection's life, which is steadier than any single second. */
    private CompletionStage<Map<ConnectionId, Long>> packetRates(List<ListedConnection> connections) {
        return media.stats(connections.stream().map(ListedConnection::connection).toList()).thenApply(all -> {
            Instant now = clocks.instant();
            Map<ConnectionId, Long> rates = new HashMap<>();
            for (ListedConnection one : connections) {
                MediaStats stats = all.getOrDefault(one.connection(), MediaStats.EMPTY);
                long packets = stats.value(ConnectionCounter.SENT_PACKETS)
                        + stats.value(ConnectionCounter.RECEIVED_PACKETS);
                rates.put(one.connection(), packets / Math.max(1, Duration.between(one.created(), now).toSeconds()));
            }
            return rates;
        });
    }

    @Override
    public void close() {
        closed = true;
    }
}

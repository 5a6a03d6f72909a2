package starling.cluster.drain;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.cluster.move.Destinations;
import starling.cluster.move.MoveRound;
import starling.cluster.move.Party;
import starling.cluster.node.CpuLoad;
import starling.cluster.placement.NodeLoad;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.load.LoadLevel;
import starling.media.members.ListedConnection;

/**
 * Moves channels from a node that stays busy to the least loaded node of its region. It leaves that node well below busy, so that the
 * channels do not come back, and closes nobody. Does something only in {@link #step}; not thread safe.
 */
final class OverloadMoves implements MoveRound.Results {
    /** How long the node is busy before the first round, and how long each round has to show in the load of both nodes. */
    static final Duration SETTLE = Duration.ofSeconds(10);
    /** A channel that has connections left here has some that cannot move. */
    static final Duration RETRY = Duration.ofMinutes(5);
    /** Below where a node stops being busy. This node sheds load down to it, and the other is filled up to it. */
    private static final int AIM_PERCENT = 55;
    /** Each move costs both nodes about as much as a join. */
    private static final int CONNECTIONS_PER_ROUND = 128;
    private static final Duration LOOK = Duration.ofSeconds(1);
    private static final Logger LOG = LoggerFactory.getLogger(OverloadMoves.class);

    private final Supplier<CpuLoad> load;
    private final Occupants occupants;
    private final Function<List<ListedConnection>, CompletionStage<Map<ConnectionId, Long>>> packetRates;
    private final Supplier<Optional<Destinations>> cluster;
    private final Map<ChannelId, Long> triedNanos = new HashMap<>();
    private long notBeforeNanos;
    private @Nullable CompletableFuture<Map<ConnectionId, Long>> rates;
    private @Nullable MoveRound round;
    private int moved;

    /**
     * @param packetRates of those connections, in packets a second
     * @param cluster empty while this node is in none, or is being drained
     */
    OverloadMoves(Supplier<CpuLoad> load, Occupants occupants,
            Function<List<ListedConnection>, CompletionStage<Map<ConnectionId, Long>>> packetRates,
            Supplier<Optional<Destinations>> cluster, long nowNanos) {
        this.load = load;
        this.occupants = occupants;
        this.packetRates = packetRates;
        this.cluster = cluster;
        this.notBeforeNanos = nowNanos + SETTLE.toNanos();
    }

    /** Returns when to call it again. */
    Duration step(long nowNanos) {
        if (occupants.isTakingOver()) { // the load is temporary, and migrations would add to it
            rates = null;
            notBeforeNanos = nowNanos + SETTLE.toNanos();
            return LOOK;
        }
        if (round != null) {
            if (!round.step(nowNanos)) {
                endRound(nowNanos);
            }
            return MoveRound.TICK;
        }
        CpuLoad own = load.get();
        Optional<Destinations> others = own.level() == LoadLevel.NORMAL
                ? Optional.empty()
                : cluster.get().filter(all -> all.obstacle().isEmpty());
        Optional<NodeLoad> target = others.flatMap(OverloadMoves::idlest);
        if (target.isEmpty()) {
            rates = null;
            notBeforeNanos = nowNanos + SETTLE.toNanos();
        } else if (rates != null && rates.isDone()) {
            Map<ConnectionId, Long> measured = rates.join();
            rates = null;
            notBeforeNanos = nowNanos + SETTLE.toNanos();
            List<Party> parties = choose(measured, own.percent(), roomPercent(others.get(), target.get()), nowNanos);
            round = new MoveRound(occupants.moves(), others.get(), Optional.of(target.get().node()), parties, this,
                    nowNanos);
        } else if (rates == null && nowNanos - notBeforeNanos >= 0) {
            rates = packetRates.apply(occupants.established()).exceptionally(failure -> Map.of()).toCompletableFuture();
        }
        return LOOK;
    }

    /** A node of an older release reports no load, and may be as busy as this one. */
    private static Optional<NodeLoad> idlest(Destinations others) {
        return others.others().stream()
                .filter(node -> node.region().equals(others.region()))
                .filter(node -> node.takesNewChannel() && node.places().cpu() != null)
                .filter(node -> node.cpu().level() == LoadLevel.NORMAL && node.cpu().percent() < AIM_PERCENT)
                .min(Comparator.comparingInt(node -> node.cpu().percent()));
    }

    /** All busy nodes choose the same target at about the same time, so each takes only its share of the room there. */
    private static int roomPercent(Destinations others, NodeLoad target) {
        long busy = 1 + others.others().stream().filter(node -> node.region().equals(others.region()))
                .filter(node -> node.cpu().level() != LoadLevel.NORMAL).count();
        return (int) ((AIM_PERCENT - target.cpu().percent()) / busy);
    }

    /** The heaviest channels that fit: the fewest calls are disturbed. */
    private List<Party> choose(Map<ConnectionId, Long> measured, int ownPercent, int roomPercent, long nowNanos) {
        triedNanos.values().removeIf(tried -> nowNanos - tried >= RETRY.toNanos());
        int percent = Math.min(ownPercent - AIM_PERCENT, roomPercent);
        long rateLeft = measured.values().stream().mapToLong(Long::longValue).sum() * percent / Math.max(1, ownPercent);
        int connectionsLeft = CONNECTIONS_PER_ROUND;
        Map<Party, Long> weights = new HashMap<>();
        List<Party> parties = new ArrayList<>(Party.of(occupants.established()));
        parties.forEach(party -> weights.put(party,
                party.connections().stream().mapToLong(id -> measured.getOrDefault(id, 0L)).sum()));
        parties.sort(Comparator.comparingLong(party -> -weights.getOrDefault(party, 0L)));
        List<Party> chosen = new ArrayList<>();
        for (Party party : parties) {
            long rate = weights.getOrDefault(party, 0L);
            if (rate > 0 && rate <= rateLeft && party.connections().size() <= connectionsLeft
                    && triedNanos.putIfAbsent(party.channel(), nowNanos) == null) {
                rateLeft -= rate;
                connectionsLeft -= party.connections().size();
                chosen.add(party);
            }
        }
        return chosen;
    }

    private void endRound(long nowNanos) {
        if (moved > 0) {
            LOG.atInfo().addKeyValue("event", "load.moved").addKeyValue("moved", moved)
                    .log("LOAD | {} connections moved to a node with less load", moved);
        }
        round = null;
        moved = 0;
        notBeforeNanos = nowNanos + SETTLE.toNanos();
    }

    @Override
    public void moved(ConnectionId connection) {
        moved++;
    }

    @Override
    public void gone(ConnectionId connection) {}

    @Override
    public void stays(ConnectionId connection, String why) {}

    @Override
    public void unplaced(ConnectionId connection, String why) {}
}

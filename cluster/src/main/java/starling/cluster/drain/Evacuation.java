package starling.cluster.drain;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.cluster.move.Destinations;
import starling.cluster.move.MoveRound;
import starling.cluster.move.MoveTally;
import starling.cluster.move.Party;
import starling.cluster.placement.NodeLoad;
import starling.core.id.ConnectionId;

/**
 * Hands all calls of this node to the others, in rounds until none is left, and tells who cannot move to connect again. While no node takes
 * calls nobody is cut, as he would have nowhere to go, unless there is a time by which the node has to be empty. Does something only in
 * {@link #step}; not thread safe.
 */
final class Evacuation implements MoveRound.Results {
    /** 200 a second: each costs another node a whole set-up. */
    static final int DISMISSED_PER_STEP = 10;
    static final long BETWEEN_ROUNDS_NANOS = Duration.ofSeconds(1).toNanos();
    /** Nobody is closed because of an obstacle that is over so soon: a node that has just come, or an election. */
    static final long OBSTACLE_PATIENCE_NANOS = Duration.ofSeconds(3).toNanos();

    private static final Logger LOG = LoggerFactory.getLogger(Evacuation.class);

    private final Occupants occupants;
    private final Supplier<Optional<Destinations>> cluster;
    private final long heardNanos;
    /** Who has moved or was told to go, and may be listed for a moment still. */
    private final Set<ConnectionId> done = new HashSet<>();
    /** Who cannot move and is not told yet, and why. */
    private final Map<ConnectionId, String> immovable = new LinkedHashMap<>();
    private final Deque<ConnectionId> closing = new ArrayDeque<>();
    private @Nullable ClosingPlan plan;
    private @Nullable MoveRound round;
    private long nextRoundNanos;
    private boolean unplacedInRound;
    private boolean loggedPostponement;
    private OptionalLong closeByNanos = OptionalLong.empty();
    private MoveTally tally = MoveTally.NONE;
    private String obstacle = "";
    private long obstacleSinceNanos;
    private long nowNanos;

    /**
     * @param cluster empty while this node is in none
     * @param heardNanos from when on the other nodes send nobody back here
     */
    Evacuation(Occupants occupants, Supplier<Optional<Destinations>> cluster, long nowNanos, long heardNanos) {
        this.occupants = occupants;
        this.cluster = cluster;
        this.nextRoundNanos = nowNanos;
        this.heardNanos = heardNanos;
    }

    /** @param nanos when whoever is left is closed; empty: never */
    void closeBy(OptionalLong nanos) {
        closeByNanos = nanos;
        plan = null;
    }

    /** Those that have not moved were told to connect again. */
    MoveTally tally() {
        return tally;
    }

    /** Why nobody moves at present; empty: they do. */
    String obstacle() {
        return obstacle;
    }

    /** Whether connections are closed that might have moved. */
    boolean closes() {
        return plan != null;
    }

    /** Every {@link MoveRound#TICK}. */
    void step(long now) {
        nowNanos = now;
        boolean heard = now - heardNanos >= 0;
        if (heard && closeByNanos.isPresent() && now - closeByNanos.getAsLong() >= 0) {
            String why = obstacle.isEmpty() ? "the time was over" : obstacle;
            round = round != null && round.collect(now) ? round : null;
            occupants.all().forEach(connection -> dismiss(connection, why));
            return;
        }
        move();
        if (heard) {
            dismissImmovable();
            closeIfStuck();
        }
    }

    /** Whether the outcome of a move is still to come. */
    boolean waits() {
        return round != null;
    }

    private void move() {
        if (round == null && nowNanos - nextRoundNanos >= 0) {
            nextRoundNanos = nowNanos + BETWEEN_ROUNDS_NANOS;
            cluster.get().ifPresentOrElse(this::beginRound, () -> hinder("this node is in no cluster at the moment"));
        }
        if (round != null && !round.step(nowNanos)) {
            round = null;
            nextRoundNanos = nowNanos + BETWEEN_ROUNDS_NANOS;
            if (!unplacedInRound) {
                obstacle = "";
            }
        }
    }

    private void beginRound(Destinations others) {
        Optional<String> why = others.obstacle()
                .or(() -> Optional.of(MoveRound.NO_ROOM).filter(full -> !hasRoom(others)));
        if (why.isPresent()) {
            hinder(why.get());
            return;
        }
        unplacedInRound = false;
        round = new MoveRound(occupants.moves(), others, Optional.empty(), Party.of(occupants.established().stream()
                .filter(one -> !done.contains(one.connection()) && !immovable.containsKey(one.connection())).toList()),
                this, nowNanos);
    }

    private static boolean hasRoom(Destinations others) {
        return others.others().stream().anyMatch(NodeLoad::takesConnection);
    }

    private void hinder(String why) {
        if (obstacle.isEmpty()) {
            obstacleSinceNanos = nowNanos;
            LOG.atWarn().addKeyValue("event", "drain.hindered").log("DRAIN | calls stay here for now: {}", why);
        }
        obstacle = why;
    }

    private void dismissImmovable() {
        if (immovable.isEmpty() || cluster.get().filter(Evacuation::hasRoom).isEmpty()) {
            return;
        }
        immovable.keySet().stream().limit(DISMISSED_PER_STEP).toList()
                .forEach(connection -> dismiss(connection, ""));
    }

    /** Evenly over the time that is left, as without moves. */
    private void closeIfStuck() {
        if (closeByNanos.isEmpty() || obstacle.isEmpty() || nowNanos - obstacleSinceNanos < OBSTACLE_PATIENCE_NANOS) {
            plan = null;
            return;
        }
        if (plan == null) {
            closing.clear();
            occupants.all().stream().filter(connection -> !done.contains(connection)).forEach(closing::add);
            plan = new ClosingPlan(closing.size(), nowNanos, closeByNanos.getAsLong() - nowNanos);
        }
        int keep = plan.total() - plan.due(nowNanos);
        while (closing.size() > keep) {
            dismiss(closing.remove(), obstacle);
        }
    }

    /** @param otherwise the reason, unless it is known not to be able to move */
    private void dismiss(ConnectionId connection, String otherwise) {
        String own = immovable.remove(connection);
        if (done.add(connection) && occupants.dismiss(connection)) {
            tally = tally.with(own == null ? otherwise : own, 1);
        }
    }

    @Override
    public void moved(ConnectionId connection) {
        if (done.add(connection)) {
            tally = tally.withMoved();
        }
        obstacle = "";
    }

    @Override
    public void gone(ConnectionId connection) {
        done.add(connection);
    }

    @Override
    public void stays(ConnectionId connection, String why) {
        immovable.put(connection, why);
    }

    @Override
    public void unplaced(ConnectionId connection, String why) {
        unplacedInRound = true;
        hinder(why);
    }

    /** Not an obstacle, because an obstacle starts closing calls before the deadline. */
    @Override
    public void postponed(ConnectionId connection, String why) {
        if (!loggedPostponement) {
            loggedPostponement = true;
            LOG.info("DRAIN | connection_id={} and possibly others move later: {}", connection, why);
        }
    }
}

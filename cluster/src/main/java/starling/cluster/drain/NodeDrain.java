package starling.cluster.drain;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.cluster.membership.LocalNode;
import starling.cluster.move.Destinations;
import starling.cluster.move.Later;
import starling.cluster.move.MoveRound;
import starling.cluster.move.MoveTally;
import starling.cluster.node.NodeMode;
import starling.cluster.placement.NodeLoad;
import starling.core.id.ConnectionId;
import starling.core.member.CloseReason;
import starling.media.actor.LocalMembers;
import starling.media.port.Branch;

/**
 * Takes a node out of service: blocks newcomers, tells what is left, and if asked to moves that to the other nodes, or closes it spread out
 * over time, so that these are not met by everybody at once. Thread safe.
 */
public final class NodeDrain {
    /** The largest channels are listed, no more. */
    public static final int LISTED_CHANNELS = 20;

    private static final Logger LOG = LoggerFactory.getLogger(NodeDrain.class);
    private static final Duration TICK = Duration.ofMillis(100);
    /** Until the other nodes have heard that this one takes no more: else they would send back whom it has closed. */
    private static final Duration HEARD = Duration.ofMillis(400);
    /** An owner keeps its standby here if it is of an older version, or may use no other node. */
    static final Duration STANDBY_TIMEOUT = Duration.ofSeconds(10);

    /**
     * Where it stands.
     *
     * @param draining whether the node is being drained
     * @param closing whether connections are being closed
     * @param connections that are left, in {@code channels}; {@code largest}: some of these
     * @param standbys of other nodes' connections that the drain still waits for
     */
    public record Status(boolean draining, boolean closing, NodeMode mode, int connections, int channels,
            List<Branch> largest, Moves moves, int standbys) {
        public Status {
            largest = List.copyOf(largest);
        }
    }

    /**
     * What this draining has done to move calls.
     *
     * @param moving whether it goes on
     * @param tally those that have not moved were told to connect again
     * @param obstacle why nobody moves at present; empty: nothing is in the way
     */
    public record Moves(boolean moving, MoveTally tally, String obstacle) {}

    private final LocalNode local;
    private final LocalMembers registry;
    private final IntSupplier heldStandbys;
    private final LongSupplier nanoClock;
    private final Later later;
    private final Supplier<Optional<Destinations>> cluster;
    private Optional<NodeMode> before = Optional.empty();
    private long startedNanos;
    private Closing closing;
    private @Nullable Evacuation evacuation;
    /** Of an evacuation that is over. */
    private MoveTally evacuated = MoveTally.NONE;

    /** One spread-out closing; the queue is guarded by the drain's monitor. */
    private final class Closing {
        private final Deque<ConnectionId> left;
        private final ClosingPlan plan;
        private final CompletableFuture<Void> done = new CompletableFuture<>();

        Closing(Duration pause, Duration over) {
            left = new ArrayDeque<>(registry.joined());
            plan = new ClosingPlan(left.size(), nanoClock.getAsLong() + pause.toNanos(), over.toNanos());
        }
    }

    /** @param cluster empty while this node is in none */
    public NodeDrain(LocalNode local, LocalMembers registry, IntSupplier heldStandbys,
            Supplier<Optional<Destinations>> cluster,
            LongSupplier nanoClock, Later later) {
        this.cluster = cluster;
        this.local = requireNonNull(local, "local");
        this.registry = requireNonNull(registry, "registry");
        this.heldStandbys = heldStandbys;
        this.nanoClock = requireNonNull(nanoClock, "nanoClock");
        this.later = requireNonNull(later, "later");
    }

    /** Takes no more connections from now on. */
    public synchronized void start() {
        if (!draining()) {
            finish();
            evacuated = MoveTally.NONE;
            startedNanos = nanoClock.getAsLong();
            before = Optional.of(local.chosenMode());
            local.changeMode(NodeMode.BLOCK_NEW_CONNECTION);
            LOG.atInfo().addKeyValue("event", "drain.started").addKeyValue("connections", local.connections().count())
                    .log("DRAIN | started, {} connections left", local.connections().count());
        }
    }

    /**
     * Closes what is there now with {@code SERVER-SHUTDOWN}, evenly over this time; blocks newcomers first, and lets the other nodes
     * hear of it. A closing that goes on is replaced.
     *
     * @return completes when the last one has been told, exceptionally never
     */
    public CompletionStage<Void> close(Duration over) {
        Closing started;
        Duration pause;
        synchronized (this) {
            pause = draining() ? Duration.ZERO : HEARD;
            start();
            finish();
            started = new Closing(pause, over);
            closing = started;
        }
        if (pause.isZero() || started.left.isEmpty()) {
            step(started);
        } else {
            later.run(pause, () -> step(started));
        }
        return started.done;
    }

    /**
     * Hands every call to the other nodes, and tells who cannot move to connect again; blocks newcomers first. A closing that goes on is
     * replaced.
     *
     * @param closeWithin when whoever is left is closed; empty: nobody is while no node takes calls
     */
    public synchronized void move(Optional<Duration> closeWithin) {
        long now = nanoClock.getAsLong();
        start();
        Evacuation running = evacuation;
        if (running == null) {
            finish();
            Evacuation started = new Evacuation(Occupants.of(registry), cluster, now, now + HEARD.toNanos());
            later.run(Duration.ZERO, () -> step(started));
            running = started;
        }
        running.closeBy(closeWithin.stream().mapToLong(time -> now + time.toNanos()).findAny());
        evacuation = running;
    }

    private synchronized void step(Evacuation running) {
        if (evacuation != running) {
            return;
        }
        if (draining()) {
            running.step(nanoClock.getAsLong());
        }
        if (draining() && (running.waits() || local.connections().count() > 0 || awaitedStandbys() > 0)) {
            later.run(MoveRound.TICK, () -> step(running));
        } else {
            finish();
        }
    }

    /** Ends the draining: the mode of before is in force again. What was closed stays closed, and moves under way go to their end. */
    public synchronized void cancel() {
        finish();
        before.filter(mode -> draining()).ifPresent(mode -> {
            local.changeMode(mode);
            LOG.atInfo().addKeyValue("event", "drain.cancelled").addKeyValue("mode", mode.text())
                    .log("DRAIN | cancelled, mode {} again", mode.text());
        });
        before = Optional.empty();
    }

    public synchronized Status status() {
        List<Branch> branches = registry.branches().stream().filter(branch -> branch.connections() > 0)
                .sorted(Comparator.comparingInt(Branch::connections).reversed()
                        .thenComparing(branch -> branch.channel().value()))
                .toList();
        Moves moves = evacuation == null
                ? new Moves(false, evacuated, "")
                : new Moves(true, evacuated.with(evacuation.tally()), evacuation.obstacle());
        return new Status(draining(), closing != null || (evacuation != null && evacuation.closes()), local.mode(),
                local.connections().count(),
                branches.size(), branches.subList(0, Math.min(LISTED_CHANNELS, branches.size())), moves,
                awaitedStandbys());
    }

    /** Owners replace their standbys when they see this node's mode. That takes a third node with room. */
    private int awaitedStandbys() {
        if (!draining() || nanoClock.getAsLong() - startedNanos >= STANDBY_TIMEOUT.toNanos()) {
            return 0;
        }
        List<NodeLoad> others = cluster.get().map(Destinations::others).orElse(List.of());
        return others.size() > 1 && others.stream().anyMatch(NodeLoad::takesNewChannel)
                ? heldStandbys.getAsInt()
                : 0;
    }

    private void step(Closing running) {
        synchronized (this) {
            if (closing != running) {
                return;
            }
            if (!draining()) {
                finish();
                return;
            }
            int due = running.plan.due(nanoClock.getAsLong());
            while (running.plan.total() - running.left.size() < due) {
                registry.end(running.left.remove(), CloseReason.SERVER_SHUTDOWN);
            }
            if (running.left.isEmpty()) {
                finish();
                return;
            }
        }
        later.run(TICK, () -> step(running));
    }

    /** An operator who chooses another mode meanwhile has ended the draining. */
    private boolean draining() {
        return before.isPresent() && local.chosenMode() == NodeMode.BLOCK_NEW_CONNECTION;
    }

    private void finish() {
        if (evacuation != null) {
            MoveTally tally = evacuation.tally();
            evacuated = evacuated.with(tally);
            evacuation = null;
            LOG.atInfo().addKeyValue("event", "drain.moved").addKeyValue("moved", tally.moved())
                    .addKeyValue("told_to_come_back", tally.countUnmoved())
                    .log("DRAIN | {} connections moved, {} told to come back{}", tally.moved(), tally.countUnmoved(),
                            tally.unmoved().isEmpty() ? "" : " " + tally.unmoved());
        }
        if (closing != null) {
            closing.done.complete(null);
            closing = null;
        }
    }
}

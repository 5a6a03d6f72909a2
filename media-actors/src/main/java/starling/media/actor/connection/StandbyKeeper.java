package starling.media.actor.connection;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.ice.IceCredentials;
import starling.core.media.LocalTransport;
import starling.core.media.RemoteTransport;
import starling.core.member.CloseReason;
import starling.core.signaling.Effect;
import starling.core.signaling.OfferPlan;
import starling.core.signaling.Renegotiation;
import starling.media.channel.NodeLife;
import starling.media.engine.MediaCheckpoint;
import starling.media.move.MoveForm;
import starling.media.move.StandbyNodes;
import starling.media.move.StandbyRequest;
import starling.media.port.ClusterPort;
import starling.media.port.MovedConnection;

/**
 * Keeps one standby for a connection of this node (ADR 63). The next one is appointed, and the connection migrates, only when the previous one can no longer
 * take over. The call itself never waits for that.
 */
@NullMarked
final class StandbyKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyKeeper.class);
    /** Before an appointment, so that the joins and moves of a burst go first. Doubles with each failure, up to 17 minutes. */
    private static final Duration DELAY = Duration.ofSeconds(1);
    private static final int MAX_DOUBLINGS = 10;
    /** For each connection of the node, up to {@link #MAX_SPREAD} of them. */
    private static final Duration SPREAD = Duration.ofMillis(20);
    private static final int MAX_SPREAD = 1000;
    /** An unreachable standby has expired by then, and a takeover has succeeded or failed. */
    private static final Duration HARMLESS = Appointment.EXPIRY.plusSeconds(30);
    /** How a takeover looks to an owner that is cut off. Such an end is reported only when it is known to be one, or after {@link #DOUBT_LIMIT}. */
    private static final Set<CloseReason> DOUBTFUL = Set.of(CloseReason.ICE_CONNECTION_STATE_FAILED,
            CloseReason.SIGNALING_TIMEOUT, CloseReason.DATA_CHANNEL_FAILED, CloseReason.DATA_CHANNEL_UNREAD);

    /** If this node is cut off, the client may miss these ends and continue on its standby. So they wait for the release, too. */
    private static final Set<CloseReason> DECIDED_HERE = Set.of(CloseReason.DISCONNECTED_API,
            CloseReason.LIFETIME_EXPIRED, CloseReason.CHANNEL_LOCKED);
    private static final Duration DOUBT_LIMIT = Duration.ofHours(1);
    /** Once this node is back in the cluster, the others have so long to name a successor. */
    private static final Duration REJOINED = Duration.ofSeconds(30);

    private enum Phase {
        IDLE, WAITING, OPENING, OFFERED, RELEASING
    }

    private final ConnectionParts parts;
    private final Continuations steps;
    private Phase phase = Phase.IDLE;
    private @Nullable Appointment appointment;
    private @Nullable Checkpoints checkpoints;
    private Effect.@Nullable Close doubted;
    private @Nullable Runnable afterRelease;
    private int failures;
    private long doubtUntilNanos = Long.MIN_VALUE;

    StandbyKeeper(ConnectionParts parts) {
        this.parts = parts;
        this.steps = new Continuations(parts.context());
    }

    /** To be called after everything that the actor hears, unless the connection is migrating. Returns what is to be done now. */
    List<Effect> filter(List<Effect> wanted) {
        Optional<Effect.Close> close = wanted.stream().filter(Effect.Close.class::isInstance)
                .map(Effect.Close.class::cast).findAny();
        if (close.isPresent() || (phase == Phase.OFFERED && !offers().offersStandby())) {
            release();
        } else if (phase == Phase.IDLE && isReady()) {
            phase = Phase.WAITING;
            steps.after(DELAY.multipliedBy(1L << Math.min(failures, MAX_DOUBLINGS)), this::appoint);
        }
        List<Effect> now = checkpoints == null ? wanted : checkpoints.filter(wanted);
        if (phase == Phase.RELEASING && close.filter(this::isDoubtful).isPresent()) {
            doubted = close.get();
            parts.effects().execute(now.stream().filter(effect -> !(effect instanceof Effect.Close)).toList());
            parts.media().close();
            return List.of();
        }
        return now;
    }

    /** Whether the cluster may have removed this node since the appointment. */
    private boolean mayBeReplaced() {
        ClusterPort cluster = parts.node().cluster();
        return appointment != null && (!cluster.serves()
                || !cluster.standbys().map(StandbyNodes::self).equals(Optional.of(appointment.nodes().self())));
    }

    private boolean isDoubtful(Effect.Close how) {
        return DOUBTFUL.contains(how.cause())
                || DECIDED_HERE.contains(how.cause())
                || (how.cause() == CloseReason.CLUSTER_NO_MAJORITY && !parts.media().answers());
    }

    private Renegotiation offers() {
        return parts.movable().offers();
    }

    private boolean isReady() {
        return parts.effects().isConnected() && !parts.effects().hasEnded()
                && parts.protocol().mobility().allowsStandby()
                && offers().standbyCredentials().isPresent();
    }

    private void appoint() {
        Optional<StandbyNodes> nodes = parts.node().cluster().standbys();
        List<NodeLife> candidates = nodes
                .map(all -> all.candidates(parts.effects().channel(), parts.effects().regions())).orElse(List.of());
        if (candidates.isEmpty()) {
            // Spread out, because all connections of the node may be waiting for the same candidate.
            int turn = parts.node().random().nextInt(1 + Math.min(parts.node().limit().count(), MAX_SPREAD));
            steps.after(DELAY.plus(SPREAD.multipliedBy(turn)), () -> phase = Phase.IDLE);
            return;
        }
        Appointment next = new Appointment(nodes.orElseThrow(), candidates.get(failures % candidates.size()),
                parts.effects().id(),
                parts.node().random().nextLong());
        steps.await(parts.media().moves().checkpoint(next.connection(), 0), media -> open(next, media), this::fail);
    }

    private void open(Appointment next, MediaCheckpoint media) {
        if (!isReady()) {
            release();
            return;
        }
        RemoteTransport client = parts.movable().state(parts.now()).negotiation().established();
        StandbyRequest.Opening opening = new StandbyRequest.Opening(next.nodes().self(),
                parts.effects().preparation(media.expected()),
                offers().standbyCredentials().orElseThrow(),
                new IceCredentials(client.iceUfrag(), client.icePassword()));
        appointment = next;
        phase = Phase.OPENING;
        steps.await(
                next.ask(StandbyRequest.Step.OPEN, MoveForm.OPENING.write(opening)).thenApply(MoveForm.TRANSPORT::read),
                there -> offer(next, there, media.expected().network()), this::fail);
    }

    private void offer(Appointment next, LocalTransport there, int network) {
        if (!isReady() || !offers().standbyCredentials().equals(Optional.of(there.ice()))) {
            release();
            return;
        }
        int generation = offers().offerStandby(there, parts.now());
        phase = Phase.OFFERED;
        steps.await(next.ask(StandbyRequest.Step.REACH, new byte[0]), reached -> {
            checkpoints = new Checkpoints(parts, next, generation, network, this::fail);
            checkpoints.changed();
            steps.after(Appointment.EXPIRY, () -> failures = 0);
        }, why -> fail("the client has not reached it over UDP"));
    }

    private void fail(String why) {
        if (appointment != null) {
            LOG.info("NO-STANDBY | connection_id={} has no standby on {} and tries again later: {}",
                    appointment.connection(),
                    appointment.standby().node(), why);
        }
        failures++;
        release();
    }

    void changed() {
        if (checkpoints != null) {
            checkpoints.changed();
        }
    }

    void onMembershipChanged() {
        if (appointment == null || parts.node().cluster().standbys().filter(appointment::holds)
                .filter(nodes -> !shouldReplace(nodes)).isEmpty()) {
            failures = 0;
            release();
        }
    }

    /** A standby on a draining node is better than none. */
    private boolean shouldReplace(StandbyNodes nodes) {
        return appointment != null && nodes.isDraining(appointment.standby())
                && !nodes.candidates(parts.effects().channel(), parts.effects().regions()).isEmpty();
    }

    /** Whether a standby may be able to take over. */
    boolean hasStandby() {
        return appointment != null;
    }

    /** Gives the standby up, and then runs {@code next}; also if it did not answer, which {@link #hasStandby} shows. */
    void release(Runnable next) {
        boolean stuck = phase == Phase.RELEASING;
        release();
        if (stuck || appointment == null) {
            next.run();
        } else {
            afterRelease = next;
        }
    }

    private void release() {
        if (phase == Phase.RELEASING) {
            return;
        }
        steps.cancel();
        Appointment over = appointment;
        if (over == null) {
            phase = Phase.IDLE;
            return;
        }
        phase = Phase.RELEASING;
        offers().withdrawStandby();
        Optional<MovedConnection> copied = Optional.empty();
        if (checkpoints != null) {
            copied = checkpoints.copied();
            parts.effects().execute(checkpoints.stop());
            checkpoints = null;
        }
        if (copied.isPresent()) {
            askForRelease(over, copied.get(), parts.now() + HARMLESS.toNanos());
        } else { // it has no keys
            steps.await(over.ask(StandbyRequest.Step.RELEASE, new byte[0]), done -> onReleased(), why -> onReleased());
        }
    }

    private void askForRelease(Appointment over, MovedConnection copied, long harmlessNanos) {
        Consumer<String> unknown = why -> {
            if (doubted != null
                    && parts.node().cluster().standbys().filter(any -> parts.node().cluster().serves()).isEmpty()) {
                doubtUntilNanos = Math.min(parts.now() + REJOINED.toNanos(), harmlessNanos + DOUBT_LIMIT.toNanos());
            }
            if (parts.now() >= Math.max(harmlessNanos, doubtUntilNanos)) {
                parts.protocol().editPlan(OfferPlan::withProbe, parts.now());
                onReleased();
            } else {
                steps.after(DELAY, () -> askForRelease(over, copied, harmlessNanos));
                runAfterRelease();
            }
        };
        steps.await(
                parts.node().cluster().standbys()
                        .map(nodes -> over.release(nodes, copied.belonging().moves(), parts.node().cluster().serves()))
                        .orElseGet(() -> CompletableFuture
                                .failedStage(new IllegalStateException("this node is no member"))),
                successor -> {
                    if (successor.isPresent()) {
                        leaveTo(successor.get().node(), copied);
                    } else if (mayBeReplaced()) { // a standby that has restarted may have forgotten its takeover
                        parts.protocol().editPlan(OfferPlan::withProbe, parts.now());
                    }
                    onReleased();
                }, unknown);
    }

    private void leaveTo(String successor, MovedConnection copied) {
        ConnectionEffects effects = parts.effects();
        if (doubted != null && doubted.cause() == CloseReason.DISCONNECTED_API) {
            parts.node().cluster().standbys().ifPresent(nodes -> nodes.disconnect(effects.channel(), effects.id(),
                    effects.apiReason().toString()));
        }
        effects.depart(new MovedConnection(copied.member(), copied.belonging(), successor, copied.transport()));
    }

    private void onReleased() {
        parts.effects().standbyReleased(); // not earlier: until now, the standby had to confirm disconnects
        appointment = null;
        phase = Phase.IDLE;
        endIfDoubted();
        runAfterRelease();
    }

    private void runAfterRelease() {
        Runnable next = afterRelease;
        afterRelease = null;
        if (next != null) {
            next.run();
        }
    }

    /** Reports an end that was held back; does nothing if a standby has continued the connection. */
    void endIfDoubted() {
        if (doubted != null) {
            parts.effects().end(doubted);
        }
    }

    /** The actor stops. */
    void stop() {
        release();
        steps.cancel();
        if (appointment != null) {
            parts.effects().standbyReleased();
        }
    }
}

package starling.media.actor.connection.standby;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.ConnectionState;
import starling.media.actor.command.NodeCommand;
import starling.media.actor.command.StreamChange;
import starling.media.actor.connection.Connection;
import starling.media.actor.connection.ConnectionEffects;
import starling.media.actor.connection.ConnectionPart;
import starling.media.actor.connection.Continuations;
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
public final class StandbyKeeper implements ConnectionPart {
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
    /** After the connection has ended. A standby that none of them reaches expires. */
    private static final int LAST_RELEASES = 10;
    private static final Duration DOUBT_LIMIT = Duration.ofHours(1);
    /** Once this node is back in the cluster, the others have so long to name a successor. */
    private static final Duration REJOINED = Duration.ofSeconds(30);

    private enum Phase {
        IDLE, WAITING, OPENING, OFFERED, RELEASING
    }

    private final Connection connection;
    private final Continuations steps;
    private Phase phase = Phase.IDLE;
    private @Nullable Appointment appointment;
    private @Nullable Checkpoints checkpoints;
    private Effect.@Nullable Close doubted;
    private @Nullable Runnable afterRelease;
    /** The latest attempt to release a standby that has keys. */
    private CompletionStage<?> releasing = CompletableFuture.completedStage(true);
    private int failures;
    private long doubtUntilNanos = Long.MIN_VALUE;

    public StandbyKeeper(Connection connection) {
        this.connection = connection;
        this.steps = new Continuations(connection.context());
    }

    @Override
    public List<Effect> onMessage(ConnectionCommand message) {
        if (message instanceof ConnectionCommand.MembershipChanged) {
            onMembershipChanged();
        } else if (message instanceof ConnectionCommand.ShutDown) {
            endIfDoubted();
        } else if (checkpoints != null && (message instanceof ConnectionCommand.CheckpointDue
                || message instanceof StreamChange.Wished || message instanceof StreamChange.Chosen
                || message instanceof StreamChange.Blocked || message instanceof StreamChange.Restricted)) {
            checkpoints.changed();
        }
        return List.of();
    }

    @Override
    public List<Effect> filter(List<Effect> wanted) {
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
            if (DECIDED_HERE.contains(doubted.cause())) {
                connection.effects().tellNode(new NodeCommand.EndHeld(connection.effects().id()));
            }
            connection.effects().execute(now.stream().filter(effect -> !(effect instanceof Effect.Close)).toList());
            connection.media().close();
            return List.of();
        }
        return now;
    }

    /** Whether the cluster may have removed this node since the appointment. */
    private boolean mayBeReplaced() {
        ClusterPort cluster = connection.node().cluster();
        return appointment != null && (!cluster.serves()
                || !cluster.standbys().map(StandbyNodes::self).equals(Optional.of(appointment.nodes().self())));
    }

    private boolean isDoubtful(Effect.Close how) {
        // The goodbye that a client sent to a hung node does not reach a standby that has taken over.
        return (connection.node().cluster().hasHung() && mayBeReplaced()) || DOUBTFUL.contains(how.cause())
                || DECIDED_HERE.contains(how.cause())
                || (how.cause() == CloseReason.CLUSTER_NO_MAJORITY && !connection.media().ice().isConnected());
    }

    private Renegotiation offers() {
        return connection.movable().offers();
    }

    private boolean isReady() {
        return connection.effects().state() == ConnectionState.LIVE
                && connection.protocol().mobility().allowsStandby()
                && offers().standbyCredentials().isPresent();
    }

    private void appoint() {
        Optional<StandbyNodes> nodes = connection.node().cluster().standbys();
        List<NodeLife> candidates = nodes
                .map(all -> all.candidates(connection.effects().channel(), connection.effects().regions()))
                .orElse(List.of());
        if (candidates.isEmpty()) {
            // Spread out, because all connections of the node may be waiting for the same candidate.
            int turn = connection.node().random().nextInt(1 + Math.min(connection.node().limit().count(), MAX_SPREAD));
            steps.after(DELAY.plus(SPREAD.multipliedBy(turn)), () -> phase = Phase.IDLE);
            return;
        }
        Appointment next = new Appointment(nodes.orElseThrow(), candidates.get(failures % candidates.size()),
                connection.effects().id(),
                connection.node().random().nextLong());
        steps.await(connection.media().moves().checkpoint(next.connection(), 0), media -> open(next, media),
                this::fail);
    }

    private void open(Appointment next, MediaCheckpoint media) {
        if (!isReady()) {
            release();
            return;
        }
        RemoteTransport client = connection.movable().state(connection.now()).negotiation().established();
        StandbyRequest.Opening opening = new StandbyRequest.Opening(next.nodes().self(),
                connection.effects().preparation(media.expected()),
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
        int generation = offers().offerStandby(there, connection.now());
        phase = Phase.OFFERED;
        steps.await(next.ask(StandbyRequest.Step.REACH, new byte[0]), reached -> {
            checkpoints = new Checkpoints(connection, next, generation, network, this::fail);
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

    private void onMembershipChanged() {
        if (appointment == null || connection.node().cluster().standbys().filter(appointment::holds)
                .filter(nodes -> !shouldReplace(nodes)).isEmpty()) {
            failures = 0;
            release();
        }
    }

    /** A standby on a draining node is better than none. */
    private boolean shouldReplace(StandbyNodes nodes) {
        return appointment != null && nodes.isDraining(appointment.standby())
                && !nodes.candidates(connection.effects().channel(), connection.effects().regions()).isEmpty();
    }

    /** Whether a standby may be able to take over. */
    public boolean hasStandby() {
        return appointment != null;
    }

    /** Gives the standby up, and then runs {@code next}; also if it did not answer, which {@link #hasStandby} shows. */
    public void release(Runnable next) {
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
            connection.effects().execute(checkpoints.stop());
            checkpoints = null;
        }
        if (copied.isPresent()) {
            askForRelease(over, copied.get(), connection.now() + HARMLESS.toNanos());
        } else { // it has no keys
            steps.await(over.ask(StandbyRequest.Step.RELEASE, new byte[0]), done -> onReleased(), why -> onReleased());
        }
    }

    private void askForRelease(Appointment over, MovedConnection copied, long harmlessNanos) {
        Consumer<String> unknown = why -> {
            if (doubted != null
                    && connection.node().cluster().standbys().filter(any -> connection.node().cluster().serves())
                            .isEmpty()) {
                doubtUntilNanos = Math.min(connection.now() + REJOINED.toNanos(),
                        harmlessNanos + DOUBT_LIMIT.toNanos());
            }
            if (connection.now() >= Math.max(harmlessNanos, doubtUntilNanos)) {
                connection.protocol().editPlan(OfferPlan::withProbe, connection.now());
                onReleased();
            } else {
                steps.after(DELAY, () -> askForRelease(over, copied, harmlessNanos));
                runAfterRelease();
            }
        };
        CompletionStage<Optional<StandbyNodes.Successor>> released = connection.node().cluster().standbys()
                .map(nodes -> over.release(nodes, copied.belonging().moves(),
                        connection.node().cluster()::serves))
                .orElseGet(() -> CompletableFuture
                        .failedStage(new IllegalStateException("this node is no member")));
        releasing = released;
        steps.await(released, successor -> {
            if (successor.isPresent()) {
                leaveTo(successor.get().node(), copied);
            } else if (mayBeReplaced()) { // a standby that has restarted may have forgotten its takeover
                connection.protocol().editPlan(OfferPlan::withProbe, connection.now());
            }
            onReleased();
        }, unknown);
    }

    private void leaveTo(String successor, MovedConnection copied) {
        ConnectionEffects effects = connection.effects();
        if (doubted != null && doubted.cause() == CloseReason.DISCONNECTED_API) {
            connection.node().cluster().standbys().ifPresent(nodes -> nodes.disconnect(effects.channel(), effects.id(),
                    effects.apiReason().toString()));
        }
        effects.depart(new MovedConnection(copied.member(), copied.belonging(), successor, copied.transport()));
        effects.enter(ConnectionState.CLOSING); // there is nothing to forward
    }

    private void onReleased() {
        // Not earlier: until now, the standby had to confirm disconnects.
        connection.effects().tellChannel(new BranchCommand.StandbyReleased(connection.effects().id()));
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
    private void endIfDoubted() {
        if (doubted != null) {
            connection.effects().end(doubted);
        }
    }

    @Override
    public void stop() {
        endIfDoubted();
        release();
        steps.cancel();
        if (appointment != null) {
            appointment.repeatRelease(releasing, connection.node().clocks().timers(), LAST_RELEASES);
            connection.effects().tellChannel(new BranchCommand.StandbyReleased(connection.effects().id()));
        }
    }
}

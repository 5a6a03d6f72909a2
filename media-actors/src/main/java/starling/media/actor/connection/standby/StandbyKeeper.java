package starling.media.actor.connection.standby;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.ice.IceCredentials;
import starling.core.id.ChannelId;
import starling.core.media.LocalTransport;
import starling.core.media.RemoteTransport;
import starling.core.signaling.Effect;
import starling.core.signaling.OfferPlan;
import starling.core.signaling.Renegotiation;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.ConnectionState;
import starling.media.actor.command.ControlQueue;
import starling.media.actor.command.StreamChange;
import starling.media.actor.connection.ArrivalPlace;
import starling.media.actor.connection.Connection;
import starling.media.actor.connection.ConnectionPart;
import starling.media.actor.connection.Continuations;
import starling.media.channel.NodeLife;
import starling.media.engine.MediaCheckpoint;
import starling.media.move.Handover;
import starling.media.move.Late;
import starling.media.move.MoveForm;
import starling.media.move.StandbyNodes;
import starling.media.move.StandbyRequest;
import starling.media.port.MovedConnection;

/**
 * Keeps one standby for a connection of this node (ADR 63). The next one is appointed, and the connection migrates, only when the previous one can no longer
 * take over. The call itself never waits for that, but its end may: see {@link StandbyRelease}.
 */
@NullMarked
public final class StandbyKeeper implements ConnectionPart {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyKeeper.class);
    /** Before an appointment, so that the joins and moves of a burst go first. Doubles with each failure, up to 17 minutes. */
    private static final Duration DELAY = Duration.ofSeconds(1);
    private static final int MAX_DOUBLINGS = 10;
    /** Between two looks for a candidate, for each connection of the node, up to {@link #MAX_SPREAD} of them. */
    private static final Duration SPREAD = Duration.ofMillis(20);
    private static final int MAX_SPREAD = 1000;

    /**
     * What a migration to the standby needs.
     *
     * @param appointment its number, which the migration takes
     */
    public record Promotion(long appointment, int generation, IceCredentials server, IceCredentials client) {}

    private enum Phase {
        IDLE, WAITING, OPENING, OFFERED, RELEASING
    }

    private final Connection connection;
    private final Continuations steps;
    private final StandbyRelease standbyRelease;
    private final ControlQueue queue;
    private final Function<ChannelId, List<String>> channelStandbys;
    /** Of the takeover until the client's answer, or of an appointment until the client has reached the standby. */
    private ControlQueue.@Nullable Job job;
    private @Nullable Promotion promotion;
    private Phase phase = Phase.IDLE;
    private @Nullable Appointment appointment;
    private @Nullable Checkpoints checkpoints;
    private @Nullable Runnable afterRelease;
    private int failures;

    /** @param channelStandbys the nodes that are standbys for a channel's other connections */
    public StandbyKeeper(Connection connection, ControlQueue queue, Function<ChannelId, List<String>> channelStandbys) {
        this.queue = queue;
        this.channelStandbys = channelStandbys;
        this.connection = connection;
        this.steps = new Continuations(connection.context());
        this.standbyRelease = new StandbyRelease(connection, steps);
    }

    @Override
    public List<Effect> onMessage(ConnectionCommand message) {
        if (message instanceof ConnectionCommand.MembershipChanged) {
            onMembershipChanged();
        } else if (message instanceof ConnectionCommand.ShutDown) {
            standbyRelease.reportHeldEnd();
        } else if (checkpoints != null && (message instanceof ConnectionCommand.CheckpointDue
                || message instanceof StreamChange.Wished || message instanceof StreamChange.Chosen
                || message instanceof StreamChange.Blocked || message instanceof StreamChange.Restricted)) {
            checkpoints.changed();
        }
        return List.of();
    }

    @Override
    public List<Effect> onArrived(ArrivalPlace here, Handover handover, Late late) {
        job = here.takeover().orElse(null);
        return List.of();
    }

    private void endJob() {
        if (job != null) {
            job.end();
            job = null;
        }
    }

    @Override
    public List<Effect> filter(List<Effect> wanted) {
        if (wanted.stream().anyMatch(Effect.Negotiate.class::isInstance)) {
            onAnswered();
        }
        Optional<Effect.Close> close = wanted.stream().filter(Effect.Close.class::isInstance)
                .map(Effect.Close.class::cast).findAny();
        if (close.isPresent() || (phase == Phase.OFFERED && !offers().offersStandby())) {
            release();
        } else if (phase == Phase.IDLE && isReady()) {
            phase = Phase.WAITING;
            steps.after(DELAY.multipliedBy(1L << Math.min(failures, MAX_DOUBLINGS)), this::enqueue);
        }
        List<Effect> now = checkpoints == null ? wanted : checkpoints.filter(wanted);
        if (phase == Phase.RELEASING && close.isPresent()
                && standbyRelease.isDoubtful(close.get(), requireNonNull(appointment))) {
            standbyRelease.holdEnd(close.get(), now);
            return List.of();
        }
        return now;
    }

    private void onAnswered() {
        if (phase == Phase.IDLE) {
            endJob();
        } else if (checkpoints != null) {
            checkpoints.changed(); // new tracks need SRTP indices on the standby
        }
    }

    private Renegotiation offers() {
        return connection.movable().offers();
    }

    private boolean isReady() {
        return connection.effects().state() == ConnectionState.LIVE
                && connection.protocol().mobility().allowsStandby()
                && offers().standbyCredentials().isPresent();
    }

    /** A channel whose connections share their standby fails over without a relay, so that one comes first. */
    private List<NodeLife> candidates() {
        ChannelId channel = connection.effects().channel();
        List<String> used = channelStandbys.apply(channel);
        return connection.node().cluster().standbys().stream()
                .flatMap(all -> all.candidates(channel, connection.effects().regions()).stream())
                .sorted(Comparator.comparing(node -> !used.contains(node.node()))).toList();
    }

    private void enqueue() {
        endJob();
        if (candidates().isEmpty()) {
            int turn = connection.node().random().nextInt(1 + Math.min(connection.node().limit().count(), MAX_SPREAD));
            steps.after(DELAY.plus(SPREAD.multipliedBy(turn)), () -> phase = Phase.IDLE);
            return;
        }
        CompletableFuture<Boolean> turn = new CompletableFuture<>();
        job = queue.add(ControlQueue.Kind.APPOINTMENT, () -> turn.complete(true));
        steps.await(turn, any -> appoint(), this::fail);
    }

    private void appoint() {
        Optional<StandbyNodes> nodes = connection.node().cluster().standbys();
        List<NodeLife> candidates = candidates();
        if (nodes.isEmpty() || candidates.isEmpty()) {
            release();
            return;
        }
        Appointment next = new Appointment(nodes.get(), candidates.get(failures % candidates.size()),
                connection.effects().id(), connection.node().random().nextLong());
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
                there -> offer(next, opening, there), this::onRefused);
    }

    /** A busy node has not failed. The job goes on for a moment, so that the others in the queue do not ask at once. */
    private void onRefused(String why) {
        if (why.equals(Standbys.BUSY)) {
            appointment = null;
            steps.after(DELAY, this::release);
        } else {
            fail(why);
        }
    }

    private void offer(Appointment next, StandbyRequest.Opening opening, LocalTransport there) {
        if (!isReady() || !offers().standbyCredentials().equals(Optional.of(there.ice()))) {
            release();
            return;
        }
        int generation = offers().offerStandby(there, connection.now());
        phase = Phase.OFFERED;
        steps.await(next.ask(StandbyRequest.Step.REACH, new byte[0]), reached -> {
            endJob();
            promotion = new Promotion(next.number(), generation, opening.server(), opening.client());
            checkpoints = new Checkpoints(connection, next, generation, opening.connection().media().network(),
                    this::fail);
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

    /** Empty unless that node is the standby, and can be promoted. */
    public Optional<Promotion> promotionOn(String node) {
        return Optional.ofNullable(appointment)
                .filter(held -> held.standby().node().equals(node) && held.nodes().knowsPromotion(held.standby()))
                .map(held -> promotion);
    }

    /** The standby has become the target of a migration, and so will not take over. */
    public void onPromoted() {
        if (appointment != null) {
            withdraw();
            onReleased(true);
        }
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
        if (phase != Phase.IDLE) {
            endJob();
        }
        Appointment over = appointment;
        if (over == null) {
            phase = Phase.IDLE;
            return;
        }
        phase = Phase.RELEASING;
        Optional<MovedConnection> copied = withdraw();
        if (copied.isPresent()) {
            standbyRelease.start(over, copied.get(), this::runAfterRelease, this::onReleased);
        } else { // it has no keys
            steps.await(over.ask(StandbyRequest.Step.RELEASE, new byte[0]), done -> onReleased(true),
                    why -> onReleased(true));
        }
    }

    /** Returns what the standby may hold. */
    private Optional<MovedConnection> withdraw() {
        steps.cancel();
        offers().withdrawStandby();
        promotion = null;
        Checkpoints last = checkpoints;
        checkpoints = null;
        if (last == null) {
            return Optional.empty();
        }
        connection.effects().execute(last.stop());
        return last.copied();
    }

    /** @param unused whether it is certain that the standby has not taken over */
    private void onReleased(boolean unused) {
        if (unused) {
            connection.media().moves().releaseIndices(connection.effects().id());
        } else {
            connection.protocol().editPlan(OfferPlan::withProbe, connection.now());
        }
        // Not earlier: until now, the standby had to confirm disconnects.
        connection.effects().tellChannel(new BranchCommand.StandbyReleased(connection.effects().id()));
        appointment = null;
        phase = Phase.IDLE;
        standbyRelease.reportHeldEnd();
        runAfterRelease();
    }

    private void runAfterRelease() {
        Runnable next = afterRelease;
        afterRelease = null;
        if (next != null) {
            next.run();
        }
    }

    @Override
    public void stop() {
        standbyRelease.reportHeldEnd();
        release();
        steps.cancel();
        endJob();
        if (appointment != null) {
            standbyRelease.continueWithoutActor(appointment);
            connection.effects().tellChannel(new BranchCommand.StandbyReleased(connection.effects().id()));
        }
    }
}

package starling.media.actor.connection.standby;

import akka.actor.Cancellable;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.id.ConnectionId;
import starling.core.media.LocalTransport;
import starling.core.media.TransportKind;
import starling.core.member.CloseReason;
import starling.core.signaling.ClientProtocol;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.ControlQueue;
import starling.media.actor.command.ControlQueue.Kind;
import starling.media.actor.command.MemberMove;
import starling.media.actor.command.NodeCommand;
import starling.media.actor.connection.ArrivalPlace;
import starling.media.actor.connection.ConnectionActor;
import starling.media.actor.connection.ConnectionHost;
import starling.media.actor.connection.ConnectionInput;
import starling.media.actor.connection.ConnectionMedia;
import starling.media.actor.connection.Handlers;
import starling.media.members.EndOrder;
import starling.media.move.Handover;
import starling.media.move.Late;
import starling.media.move.MoveAnswer;
import starling.media.move.MoveForm;
import starling.media.move.MoveRequest;
import starling.media.move.StandbyRequest;
import starling.media.port.FairPlaces;
import starling.media.port.NodeContext;

/**
 * The standby of a connection on another node (ADR 63). It becomes that connection's {@link ConnectionActor} when the cluster has removed the owner and the
 * call is broken: the owner's process has exited, or the client sends here. An owner that has only lost the majority keeps its calls.
 */
@NullMarked
public final class StandbyActor extends Receive<ConnectionCommand> {

    private static final Logger LOG = LoggerFactory.getLogger(StandbyActor.class);
    /** From the owner's removal until the call is known to be broken. A broken call waits for as long as its checkpoint is valid. */
    private static final Duration WINDOW = Duration.ofSeconds(20);
    /** A client that only listens sends RTCP at least this often. */
    private static final Duration TURNED = Duration.ofMillis(7500);
    private static final int MAX_DEFERRED = 128;
    private static final Handlers<StandbyActor, Behavior<ConnectionCommand>> HANDLERS = new Handlers<StandbyActor, Behavior<ConnectionCommand>>()
            .on(NodeCommand.StandBy.class, StandbyActor::onRequest)
            .on(ConnectionMedia.Reached.class, StandbyActor::onReached)
            .on(Orphaned.class, StandbyActor::onOrphaned)
            .on(ConnectionMedia.ClientTurned.class, StandbyActor::onClientTurned)
            .on(OwnerProbed.class,
                    (actor, probed) -> probed.exited() ? actor.onBroken() : actor.broken ? actor : actor.endEarlyJob())
            .on(MemberMove.Expected.class, StandbyActor::onExpected)
            .on(Turn.class, StandbyActor::onTurn)
            .on(ConnectionCommand.Disconnect.class, StandbyActor::onOrdered)
            .on(ConnectionCommand.Removed.class, StandbyActor::onOrdered)
            .on(ConnectionCommand.Ended.class, (actor, ended) -> actor.giveUp(ended.reason().text()))
            .on(ConnectionMedia.Ended.class, StandbyActor::onMediaEnded)
            .on(ConnectionCommand.ShutDown.class, (actor, stop) -> Behaviors.stopped())
            .on(ConnectionCommand.MoveStep.class, StandbyActor::onPromoted)
            .on(ConnectionMedia.ResumedEarly.class, (actor, resumed) -> actor.endEarlyJob())
            .on(RulesChanged.class, StandbyActor::onRulesChanged)
            .on(Needed.class, (actor, message) -> actor.expedite())
            .on(Dismissed.class, (actor, dismissed) -> actor.early == Early.BEGUN ? actor : actor.onExpired())
            .on(Expired.class, (actor, expired) -> actor.onExpired())
            .on(ConnectionCommand.UntilClosing.class, StandbyActor::defer);

    /** What a standby becomes when the owner migrates the connection to it. */
    public interface Promoted {
        Behavior<ConnectionCommand> create(ConnectionHost host, ConnectionCommand.MoveStep prepare,
                ConnectionInput input,
                ConnectionMedia media, LocalTransport transport);
    }

    /**
     * The cluster has removed the owner.
     *
     * @param missed the channel's orders since the appointment, which the owner may not have carried out
     * @param early its job in the queue if the checkpoint suffices for media, so that this need not wait for the local channel and an offer
     */
    record Orphaned(StoredCheckpoint checkpoint, Supplier<MemberMove.Takeover> channel, List<EndOrder> missed,
            Optional<ControlQueue.Job> early) implements ConnectionCommand.BeforeArrival {}

    record OwnerProbed(boolean exited) implements ConnectionCommand.BeforeArrival {}

    /** The channel has newer filters or moderation than the checkpoint. */
    record RulesChanged() implements ConnectionCommand.BeforeArrival {}

    /** Somebody waits for the connection or its channel. */
    record Needed() implements ConnectionCommand.BeforeArrival {}

    /** The owner has given this standby up. */
    record Dismissed() implements ConnectionCommand.BeforeArrival {}

    private record Expired() implements ConnectionCommand.BeforeArrival {}

    /** It is its turn in the {@link ControlQueue}. */
    private record Turn() implements ConnectionCommand.BeforeArrival {}

    /** Media ahead of the takeover (ADR 77). Once it has begun, the client has left the owner for good. */
    private enum Early {
        /** Until the owner's removal. Newer rules can decide it before {@link Orphaned}, which is sent outside the table's lock. */
        UNDECIDED, NO, ALLOWED, BEGUN
    }

    /** The local channel that the connection is to arrive in. */
    private enum Channel {
        UNASKED, ASKED, READY
    }

    private final ActorContext<ConnectionCommand> context;
    private final NodeContext node;
    private final ConnectionHost host;
    private final ConnectionId id;
    private final StandbyRequest.Opening opening;
    private final Promoted promoted;
    private final ConnectionInput input;
    private final ConnectionMedia media;
    private final CompletableFuture<MoveAnswer> reached = new CompletableFuture<>();
    private final TakeoverTurn turn = new TakeoverTurn();
    private Cancellable expiry;
    private long turnedSinceNanos;
    private long turnedUntilNanos = Long.MIN_VALUE;
    private Optional<LocalTransport> transport = Optional.empty();
    private Optional<Orphaned> orphaned = Optional.empty();
    private Optional<FairPlaces.Place> place = Optional.empty();
    private ControlQueue.@Nullable Job earlyJob;
    private Early early = Early.UNDECIDED;
    private Channel channel = Channel.UNASKED;
    private int deferred;
    private boolean keepsSsrcs;
    /** The owner was removed, and its process has exited or the client sends here. */
    private boolean broken;

    private StandbyActor(ActorContext<ConnectionCommand> context, ConnectionHost host, ConnectionId id,
            StandbyRequest.Opening opening, Promoted promoted) {
        this.promoted = promoted;
        this.context = context;
        this.node = host.node();
        this.host = host;
        this.id = id;
        this.opening = opening;
        ActorRef<ConnectionCommand> self = context.getSelf();
        this.input = new ConnectionInput(() -> self.tell(new Needed()));
        this.media = new ConnectionMedia(node.media(), id, context.getSelf(), input, node.clocks());
        this.expiry = context.scheduleOnce(WINDOW, context.getSelf(), new Expired());
    }

    public static Behavior<ConnectionCommand> create(ConnectionHost host, ConnectionId id,
            StandbyRequest.Opening opening, Promoted promoted) {
        return Behaviors
                .setup(context -> new StandbyActor(context, host, id, opening, promoted));
    }

    @Override
    public Behavior<ConnectionCommand> receiveMessage(ConnectionCommand message) {
        return HANDLERS.handle(this, message, this);
    }

    private Behavior<ConnectionCommand> onRequest(NodeCommand.StandBy asked) {
        return switch (asked.request().step()) {
            case OPEN -> open(asked.reply());
            case REACH -> {
                var unused = reached.thenAccept(asked.reply()::complete);
                yield this;
            }
            case COPY -> {
                expireIn(Appointment.EXPIRY);
                asked.reply().complete(MoveAnswer.DONE);
                yield this;
            }
            case RELEASE -> early == Early.BEGUN ? expedite() : Behaviors.stopped();
        };
    }

    private Behavior<ConnectionCommand> open(CompletableFuture<MoveAnswer> reply) {
        try {
            transport = Optional.of(media.standBy(opening));
            reply.complete(new MoveAnswer("", MoveForm.TRANSPORT.write(transport.get())));
            return this;
        } catch (IllegalStateException e) {
            reply.complete(MoveAnswer.refused(String.valueOf(e.getMessage())));
            return Behaviors.stopped();
        }
    }

    private void expireIn(Duration delay) {
        expiry.cancel();
        expiry = context.scheduleOnce(delay, context.getSelf(), new Expired());
    }

    private Behavior<ConnectionCommand> onReached(ConnectionMedia.Reached message) {
        reached.complete(MoveAnswer.DONE);
        return this;
    }

    private Behavior<ConnectionCommand> onOrphaned(Orphaned message) {
        orphaned = Optional.of(message);
        earlyJob = message.early().orElse(null);
        Optional<EndOrder> order = message.missed().stream().filter(message.checkpoint()::isSelectedBy).findFirst();
        if (order.isPresent()) {
            return onOrdered(ConnectionCommand.of(order.get()));
        }
        expireIn(WINDOW);
        // A node without its lease may have been replaced as the standby, and then its SRTP indices are the owner's again.
        keepsSsrcs = node.cluster().serves();
        if (early == Early.UNDECIDED && earlyJob != null && keepsSsrcs) {
            early = Early.ALLOWED;
            enqueue();
        } else {
            early = Early.NO;
            endEarlyJob();
        }
        context.pipeToSelf(node.cluster().hasExited(opening.owner()),
                (exited, failure) -> new OwnerProbed(failure == null && exited));
        return node.clocks().nanos() < turnedUntilNanos ? onBroken() : advance();
    }

    /** The former owner reports the end. This only keeps the client from reconnecting by itself. */
    private Behavior<ConnectionCommand> onOrdered(ConnectionCommand order) {
        CloseReason cause = CloseReason.DISCONNECTED_API;
        node.events().connectionClosed(id, orphaned.map(known -> known.checkpoint().read().connection().member()),
                cause,
                order instanceof ConnectionCommand.Removed removed ? removed.closeReason() : cause.text());
        return Behaviors.stopped();
    }

    private Behavior<ConnectionCommand> onBroken() {
        if (!broken) {
            broken = true;
            expireIn(Appointment.EXPIRY);
        }
        return advance();
    }

    private Behavior<ConnectionCommand> onExpected(MemberMove.Expected message) {
        channel = Channel.READY;
        if (!broken) { // the owner may keep its call
            turn.end();
        }
        return advance();
    }

    private Behavior<ConnectionCommand> onTurn(Turn message) {
        turn.onStarted();
        return advance();
    }

    /** Takes the steps that are possible now. A channel whose media can resume early is restored only in its turn. */
    private Behavior<ConnectionCommand> advance() {
        if (broken && early == Early.ALLOWED) {
            if (!takeOverMedia()) {
                return Behaviors.stopped();
            }
            early = Early.BEGUN;
            media.moves().resumeEarly(id);
        }
        if (channel == Channel.UNASKED && (turn.hasStarted() || early == Early.NO)) {
            channel = Channel.ASKED;
            MemberMove.Takeover takeover = orphaned.orElseThrow().channel().get();
            host.nodeActor().tell(new MemberMove.Expect(opening.connection().channel(), id,
                    takeover.channel().session(), context.getSelf(), Optional.of(takeover)));
        }
        if (broken && channel == Channel.READY) {
            if (turn.hasStarted()) {
                return takeOver();
            }
            enqueue();
        }
        return this;
    }

    private void enqueue() {
        ActorRef<ConnectionCommand> self = context.getSelf();
        turn.request(host.queue(), early == Early.NO ? Kind.TAKEOVER : Kind.COMPLETION, () -> self.tell(new Turn()));
    }

    private Behavior<ConnectionCommand> expedite() {
        turn.expedite();
        return this;
    }

    private Behavior<ConnectionCommand> endEarlyJob() {
        if (earlyJob != null) {
            earlyJob.end();
        }
        return this;
    }

    private Behavior<ConnectionCommand> onRulesChanged(RulesChanged message) {
        if (early == Early.BEGUN) {
            media.moves().suspend(id);
        } else {
            early = Early.NO;
        }
        endEarlyJob();
        return expedite();
    }

    /** The client of early media has left. Only a takeover can report that. */
    private Behavior<ConnectionCommand> onMediaEnded(ConnectionMedia.Ended message) {
        if (early != Early.BEGUN) {
            return Behaviors.stopped();
        }
        input.defer(message);
        endEarlyJob();
        return expedite();
    }

    /** Keeps an event of early media for the connection. Beyond the limit only changes of its network's quality are likely, and they are dropped. */
    private Behavior<ConnectionCommand> defer(ConnectionCommand event) {
        if (early == Early.BEGUN && deferred++ < MAX_DEFERRED) {
            input.defer(event);
        }
        return deferred == MAX_DEFERRED / 2 ? expedite() : this;
    }

    /** The owner migrates the connection here. {@link Standbys} has given this standby up. */
    private Behavior<ConnectionCommand> onPromoted(ConnectionCommand.MoveStep prepare) {
        if (prepare.request().step() != MoveRequest.Step.PREPARE || orphaned.isPresent()) {
            prepare.reply().complete(MoveAnswer.refused("it does not expect the connection"));
            return this;
        }
        expiry.cancel();
        return promoted.create(host, prepare, input, media, transport.orElseThrow());
    }

    private Behavior<ConnectionCommand> onClientTurned(ConnectionMedia.ClientTurned message) {
        long now = node.clocks().nanos();
        turnedSinceNanos = now < turnedUntilNanos ? turnedSinceNanos : now;
        turnedUntilNanos = now + TURNED.toNanos();
        if (orphaned.isEmpty() && now - turnedSinceNanos >= WINDOW.toNanos()) {
            // While its ICE checks are answered, the client does not notice that it has to reconnect.
            return giveUp("the client sends here, but the cluster has not removed that node");
        }
        return orphaned.isPresent() ? onBroken() : this;
    }

    private Behavior<ConnectionCommand> onExpired() {
        if (early == Early.BEGUN && !turn.hasStarted()) { // its media flows, so it only lacks its turn
            expireIn(WINDOW);
            return expedite();
        }
        return broken ? giveUp("this node could not take over in time") : Behaviors.stopped();
    }

    /** Returns false if it has given up. */
    private boolean takeOverMedia() {
        if (place.isPresent()) {
            return true;
        }
        StoredCheckpoint checkpoint = orphaned.orElseThrow().checkpoint();
        long ageNanos = node.clocks().nanos() - checkpoint.receivedNanos;
        if (ageNanos > Appointment.EXPIRY.toNanos()) { // timers are late in a process that was frozen
            giveUp("its checkpoint is too old");
            return false;
        }
        place = node.limit().take(opening.connection().client(), () -> {}).filter(FairPlaces.Place::keep);
        if (place.isEmpty()) {
            giveUp("this node has reached its max_connections of " + node.limit().max());
            return false;
        }
        media.takeOver(opening, checkpoint.media, ageNanos);
        return true;
    }

    private Behavior<ConnectionCommand> takeOver() {
        if (!takeOverMedia()) {
            return Behaviors.stopped();
        }
        endEarlyJob();
        long now = node.clocks().nanos();
        StoredCheckpoint checkpoint = orphaned.orElseThrow().checkpoint();
        Handover handover = checkpoint.read().connection().after(now - checkpoint.receivedNanos);
        ClientProtocol protocol = host.protocols().apply(handover, transport.orElseThrow());
        protocol.movable().orElseThrow().offers()
                .takeOver(keepsSsrcs ? checkpoint.media.reservedSsrcs() : Set.of(), now);
        expiry.cancel();
        return ConnectionActor.resume(host, protocol,
                new ArrivalPlace(0, opening.connection().client(), place.orElseThrow(), input, media,
                        TransportKind.DIRECT_UDP, turn.job()),
                handover, new Late(List.of(), Optional.empty()));
    }

    private Behavior<ConnectionCommand> giveUp(String why) {
        LOG.warn("TAKEOVER-FAILED | connection_id={} ends with its node {}: {}", id, opening.owner().node(), why);
        return Behaviors.stopped();
    }

    @Override
    public Behavior<ConnectionCommand> receiveSignal(Signal signal) {
        if (signal instanceof PostStop) {
            expiry.cancel();
            media.dismiss();
            place.ifPresent(FairPlaces.Place::release);
            endEarlyJob();
            turn.end();
            if (orphaned.isPresent()) {
                host.nodeActor().tell(new MemberMove.Forget(opening.connection().channel(), id));
            }
        }
        return this;
    }
}

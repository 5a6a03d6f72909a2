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
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.id.ConnectionId;
import starling.core.media.LocalTransport;
import starling.core.media.TransportKind;
import starling.core.member.CloseReason;
import starling.core.signaling.ClientProtocol;
import starling.media.actor.command.ConnectionCommand;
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
    private static final Handlers<StandbyActor, Behavior<ConnectionCommand>> HANDLERS = new Handlers<StandbyActor, Behavior<ConnectionCommand>>()
            .on(NodeCommand.StandBy.class, StandbyActor::onRequest)
            .on(ConnectionMedia.Reached.class, StandbyActor::onReached)
            .on(Orphaned.class, StandbyActor::onOrphaned)
            .on(ConnectionMedia.ClientTurned.class, StandbyActor::onClientTurned)
            .on(OwnerExited.class, (actor, exited) -> actor.onBroken())
            .on(MemberMove.Expected.class, StandbyActor::onExpected)
            .on(Begin.class, (actor, begin) -> actor.takeOver())
            .on(ConnectionCommand.Disconnect.class, StandbyActor::onOrdered)
            .on(ConnectionCommand.Removed.class, StandbyActor::onOrdered)
            .on(ConnectionCommand.Ended.class, (actor, ended) -> actor.giveUp(ended.reason().text()))
            .on(ConnectionMedia.Ended.class, (actor, ended) -> Behaviors.stopped())
            .on(ConnectionCommand.ShutDown.class, (actor, stop) -> Behaviors.stopped())
            .on(Dismissed.class, StandbyActor::onDismissed);

    /**
     * The cluster has removed the owner.
     *
     * @param missed the channel's orders since the appointment, which the owner may not have carried out
     * @param enqueue asks for {@link Begin}
     */
    record Orphaned(StoredCheckpoint checkpoint, Supplier<MemberMove.Takeover> channel, List<EndOrder> missed,
            Runnable enqueue) implements ConnectionCommand.BeforeArrival {}

    record OwnerExited() implements ConnectionCommand.BeforeArrival {}

    record Dismissed() implements ConnectionCommand.BeforeArrival {}

    /** The call is broken, and it is its turn. */
    record Begin() implements ConnectionCommand.BeforeArrival {}

    private final ActorContext<ConnectionCommand> context;
    private final NodeContext node;
    private final ConnectionHost host;
    private final ConnectionId id;
    private final StandbyRequest.Opening opening;
    private final ConnectionInput input = new ConnectionInput();
    private final ConnectionMedia media;
    private final CompletableFuture<MoveAnswer> reached = new CompletableFuture<>();
    private Cancellable expiry;
    private long turnedSinceNanos;
    private long turnedUntilNanos = Long.MIN_VALUE;
    private Optional<LocalTransport> transport = Optional.empty();
    private Optional<Orphaned> orphaned = Optional.empty();
    private Optional<FairPlaces.Place> place = Optional.empty();
    private boolean broken;
    private boolean channelReady;

    private StandbyActor(ActorContext<ConnectionCommand> context, ConnectionHost host, ConnectionId id,
            StandbyRequest.Opening opening) {
        this.context = context;
        this.node = host.node();
        this.host = host;
        this.id = id;
        this.opening = opening;
        this.media = new ConnectionMedia(node.media(), id, context.getSelf(), input, node.clocks());
        this.expiry = context.scheduleOnce(WINDOW, context.getSelf(), new Dismissed());
    }

    public static Behavior<ConnectionCommand> create(ConnectionHost host, ConnectionId id,
            StandbyRequest.Opening opening) {
        return Behaviors
                .setup(context -> new StandbyActor(context, host, id, opening));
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
            case RELEASE -> Behaviors.stopped();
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
        expiry = context.scheduleOnce(delay, context.getSelf(), new Dismissed());
    }

    private Behavior<ConnectionCommand> onReached(ConnectionMedia.Reached message) {
        reached.complete(MoveAnswer.DONE);
        return this;
    }

    private Behavior<ConnectionCommand> onOrphaned(Orphaned message) {
        orphaned = Optional.of(message);
        Optional<EndOrder> order = message.missed().stream().filter(message.checkpoint()::isSelectedBy).findFirst();
        if (order.isPresent()) {
            return onOrdered(ConnectionCommand.of(order.get()));
        }
        MemberMove.Takeover takeover = message.channel().get();
        host.nodeActor().tell(new MemberMove.Expect(opening.connection().channel(), id, takeover.channel().session(),
                context.getSelf(), Optional.of(takeover)));
        expireIn(WINDOW);
        ActorRef<ConnectionCommand> self = context.getSelf();
        node.cluster().hasExited(opening.owner()).thenAccept(exited -> {
            if (exited) {
                self.tell(new OwnerExited());
            }
        });
        return node.clocks().nanos() < turnedUntilNanos ? onBroken() : this;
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
        return enqueueIfReady();
    }

    private Behavior<ConnectionCommand> onExpected(MemberMove.Expected message) {
        channelReady = true;
        return enqueueIfReady();
    }

    private Behavior<ConnectionCommand> enqueueIfReady() {
        if (broken && channelReady) {
            orphaned.orElseThrow().enqueue().run();
        }
        return this;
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

    private Behavior<ConnectionCommand> onDismissed(Dismissed message) {
        return broken ? giveUp("this node could not take over in time") : Behaviors.stopped();
    }

    private Behavior<ConnectionCommand> takeOver() {
        place = node.limit().take(opening.connection().client(), () -> {}).filter(FairPlaces.Place::keep);
        if (place.isEmpty()) {
            return giveUp("this node has reached its max_connections of " + node.limit().max());
        }
        long now = node.clocks().nanos();
        StoredCheckpoint checkpoint = orphaned.orElseThrow().checkpoint();
        long ageNanos = now - checkpoint.receivedNanos;
        if (ageNanos > Appointment.EXPIRY.toNanos()) { // timers are late in a process that was frozen
            return giveUp("its checkpoint is too old");
        }
        Handover handover = checkpoint.read().connection().after(ageNanos);
        ClientProtocol protocol = host.protocols().apply(handover, transport.orElseThrow());
        protocol.movable().orElseThrow().offers().takeOver(now);
        expiry.cancel();
        return ConnectionActor.resume(host, protocol,
                new ArrivalPlace(0, opening.connection().client(), place.orElseThrow(), input, media,
                        TransportKind.DIRECT_UDP),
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
            orphaned.ifPresent(any -> host.nodeActor().tell(new MemberMove.Forget(opening.connection().channel(), id)));
        }
        return this;
    }
}

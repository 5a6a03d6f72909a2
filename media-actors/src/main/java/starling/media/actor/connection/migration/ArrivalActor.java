package starling.media.actor.connection.migration;

import akka.actor.Cancellable;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import java.time.Duration;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import starling.core.ice.IceCredentials;
import starling.core.id.ConnectionId;
import starling.core.media.LocalTransport;
import starling.core.media.TransportKind;
import starling.core.signaling.ClientProtocol;
import starling.core.signaling.Mobility;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.ControlQueue;
import starling.media.actor.command.MemberMove;
import starling.media.actor.connection.ArrivalPlace;
import starling.media.actor.connection.ConnectionActor;
import starling.media.actor.connection.ConnectionHost;
import starling.media.actor.connection.ConnectionInput;
import starling.media.actor.connection.ConnectionMedia;
import starling.media.move.Handover;
import starling.media.move.Late;
import starling.media.move.MoveAnswer;
import starling.media.move.MoveBodies;
import starling.media.move.MoveForm;
import starling.media.move.MoveOutcome;
import starling.media.move.MoveRequest;
import starling.media.move.Preparation;
import starling.media.port.FairPlaces;
import starling.media.port.NodeContext;

/**
 * A connection that is about to come from another node: keeps a place for it in the node's limit, in its channel and on a media loop. Nobody else
 * knows of it, and its state is not used, until that node lets go; then this actor goes on as its {@link ConnectionActor}.
 */
public final class ArrivalActor extends AbstractBehavior<ConnectionCommand> {
    /** Longer than the other node waits for all steps together. */
    public static final Duration PATIENCE = Duration.ofSeconds(30);

    private record Vacated() implements ConnectionCommand.BeforeArrival {}

    private record Reached(TransportKind path) implements ConnectionCommand.BeforeArrival {}

    private record NotReached() implements ConnectionCommand.BeforeArrival {}

    private record Overdue() implements ConnectionCommand.BeforeArrival {}

    private final NodeContext node;
    private final ConnectionHost host;
    private final ConnectionId id;
    private final long move;
    private final ConnectionInput input;
    private final ConnectionMedia media;
    private final MoveBodies bodies = new MoveBodies();
    private final Cancellable overdue;
    private final ControlQueue.Job job;
    /** Whether it was the connection's standby, and has a media session on a path that the client knows. */
    private boolean promoted;
    /** Of the step that is being taken. */
    private CompletableFuture<MoveAnswer> reply = new CompletableFuture<>();
    private Optional<Preparation> preparation = Optional.empty();
    private Optional<FairPlaces.Place> place = Optional.empty();
    private Optional<LocalTransport> transport = Optional.empty();
    private Optional<TransportKind> path = Optional.empty();
    private Optional<Handover> handover = Optional.empty();
    private Optional<ClientProtocol> protocol = Optional.empty();

    private ArrivalActor(ActorContext<ConnectionCommand> context, ConnectionHost host, MoveRequest first,
            ConnectionInput input, ConnectionMedia media) {
        super(context);
        this.node = host.node();
        this.host = host;
        this.id = first.connection();
        this.move = first.move();
        this.input = input;
        this.media = media;
        this.job = host.queue().add(ControlQueue.Kind.MIGRATION, () -> {});
        this.overdue = context.scheduleOnce(PATIENCE, context.getSelf(), new Overdue());
    }

    /** @param first the step {@link MoveRequest.Step#PREPARE}, which has to be its first message, too */
    public static Behavior<ConnectionCommand> create(ConnectionHost host, MoveRequest first) {
        return Behaviors.setup(context -> {
            ConnectionInput input = new ConnectionInput();
            return new ArrivalActor(context, host, first, input, new ConnectionMedia(host.node().media(),
                    first.connection(), context.getSelf(), input, host.node().clocks()));
        });
    }

    /** For the connection's standby, which has got the step {@link MoveRequest.Step#PREPARE}. */
    public static Behavior<ConnectionCommand> promote(ConnectionHost host, ConnectionCommand.MoveStep first,
            ConnectionInput input, ConnectionMedia media, LocalTransport transport) {
        return Behaviors.setup(context -> {
            ArrivalActor actor = new ArrivalActor(context, host, first.request(), input, media);
            actor.promoted = true;
            actor.transport = Optional.of(transport);
            return actor.onStep(first);
        });
    }

    @Override
    public Receive<ConnectionCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(ConnectionCommand.MoveStep.class, this::onStep)
                .onMessage(Vacated.class, this::onVacated)
                .onMessage(MemberMove.Expected.class, this::onExpected)
                .onMessage(Reached.class, this::onReached)
                .onMessage(NotReached.class, this::onNotReached)
                .onMessage(ConnectionCommand.Move.class, this::onMove)
                .onMessage(ConnectionCommand.Ended.class, ended -> refuse(ended.reason().text()))
                .onMessage(ConnectionCommand.Disconnect.class, order -> refuse("its session is terminated"))
                .onMessage(ConnectionCommand.ShutDown.class, stop -> refuse("it stops"))
                .onMessage(ConnectionMedia.Ended.class, ended -> refuse("its media has ended: " + ended.reason()))
                .onMessage(Overdue.class, this::onOverdue)
                .onAnyMessage(ofMedia -> this) // how ICE fares matters when the client is here
                .onSignal(PostStop.class, this::onPostStop)
                .build();
    }

    private Behavior<ConnectionCommand> onStep(ConnectionCommand.MoveStep step) {
        if (step.request().move() != move) {
            step.reply().complete(MoveAnswer.refused("it expects the connection by another move"));
            return this;
        }
        reply.complete(MoveAnswer.refused("it was not waited for"));
        reply = step.reply();
        try {
            Optional<byte[]> body = bodies.add(step.request());
            return body.isPresent() ? take(step.request().step(), body.get()) : answer(new byte[0]);
        } catch (IllegalArgumentException | IllegalStateException | NoSuchElementException e) {
            return refuse("it cannot take the step " + step.request().step() + ": " + e.getMessage());
        }
    }

    private Behavior<ConnectionCommand> take(MoveRequest.Step step, byte[] body) {
        return switch (step) {
            case PREPARE -> prepare(MoveForm.PREPARATION.read(body));
            case REACH -> reach(MoveForm.CLIENT.read(body));
            case HOLD -> hold(MoveForm.HANDOVER.read(body));
            case GO -> go(MoveForm.LATE.read(body));
            case CANCEL, LATE, PART -> refuse("it does not expect the connection any more");
        };
    }

    private Behavior<ConnectionCommand> prepare(Preparation wanted) {
        Optional<String> refusal = node.settings().signaling().moves()
                ? node.cluster().refusesMoves()
                : Optional.of(Mobility.SWITCHED_OFF.why());
        if (refusal.isPresent()) {
            return refuse(refusal.get());
        }
        if (node.limit().expired()) {
            return refuse("its license_expired_at is over");
        }
        place = node.limit().take(wanted.client(), () -> {}).filter(FairPlaces.Place::keep);
        if (place.isEmpty()) {
            return refuse("it has all the " + node.limit().max() + " connections of its max_connections");
        }
        preparation = Optional.of(wanted);
        getContext().pipeToSelf(media.moves().vacated(id), (done, never) -> new Vacated());
        return this;
    }

    private Behavior<ConnectionCommand> onVacated(Vacated message) {
        Preparation wanted = preparation.orElseThrow();
        host.nodeActor().tell(new MemberMove.Expect(wanted.channel(), id, wanted.session(), getContext().getSelf()));
        return this;
    }

    /** Not before the channel knows where its senders are. */
    private Behavior<ConnectionCommand> onExpected(MemberMove.Expected expected) {
        try {
            Preparation wanted = preparation.orElseThrow();
            if (promoted) {
                media.moves().promote(id, wanted.media());
            } else {
                transport = Optional.of(media.expect(wanted.channel(), wanted.media()));
            }
            return answer(MoveForm.TRANSPORT.write(transport.orElseThrow()));
        } catch (IllegalStateException e) {
            return refuse(String.valueOf(e.getMessage()));
        }
    }

    private Behavior<ConnectionCommand> reach(IceCredentials client) {
        getContext().pipeToSelf(media.moves().reach(id, client),
                (kind, failure) -> failure == null ? new Reached(kind) : new NotReached());
        return this;
    }

    private Behavior<ConnectionCommand> onReached(Reached reached) {
        path = Optional.of(reached.path());
        return answer(MoveForm.PATH.write(reached.path()));
    }

    private Behavior<ConnectionCommand> onNotReached(NotReached message) {
        return refuse("its media is gone, or its loop does not keep up");
    }

    private Behavior<ConnectionCommand> hold(Handover all) {
        Optional<String> refusal = node.cluster().refusesMoves();
        if (refusal.isPresent()) {
            return refuse(refusal.get());
        }
        protocol = Optional.of(host.protocols().apply(all, transport.orElseThrow()));
        handover = Optional.of(all);
        return answer(new byte[0]);
    }

    private Behavior<ConnectionCommand> go(Late late) {
        ArrivalPlace here = new ArrivalPlace(move, preparation.orElseThrow().client(), place.orElseThrow(), input,
                media, path.orElseThrow(), Optional.empty());
        Behavior<ConnectionCommand> connection = ConnectionActor.resume(host,
                protocol.orElseThrow(), here, handover.orElseThrow(), late);
        overdue.cancel();
        reply.complete(MoveAnswer.DONE);
        return connection;
    }

    private Behavior<ConnectionCommand> onMove(ConnectionCommand.Move message) {
        message.reply().complete(new MoveOutcome(MoveOutcome.Kind.GONE, "it is not on this node yet"));
        return this;
    }

    private Behavior<ConnectionCommand> onOverdue(Overdue message) {
        return refuse("it has waited for " + PATIENCE.toSeconds() + " s");
    }

    private Behavior<ConnectionCommand> answer(byte[] body) {
        reply.complete(new MoveAnswer("", body));
        return this;
    }

    private Behavior<ConnectionCommand> refuse(String why) {
        giveBack(); // first: the other node may try again at once
        reply.complete(MoveAnswer.refused(why));
        return Behaviors.stopped();
    }

    private Behavior<ConnectionCommand> onPostStop(PostStop signal) {
        giveBack();
        reply.complete(MoveAnswer.refused("it has failed to take the step"));
        return this;
    }

    private void giveBack() {
        overdue.cancel();
        job.end();
        if (promoted) {
            media.dismiss(); // it has no timeout of its own
            promoted = false;
        }
        media.close();
        media.flush(node.clocks().nanos());
        place.ifPresent(FairPlaces.Place::release);
        preparation.ifPresent(wanted -> host.nodeActor().tell(new MemberMove.Forget(wanted.channel(), id)));
        preparation = Optional.empty();
    }
}

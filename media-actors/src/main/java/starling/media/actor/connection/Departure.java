package starling.media.actor.connection;

import akka.actor.typed.javadsl.ActorContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.ice.IceCredentials;
import starling.core.media.LocalTransport;
import starling.core.media.TransportKind;
import starling.core.member.CloseReason;
import starling.core.signaling.Effect;
import starling.core.signaling.Label;
import starling.core.signaling.Mobility;
import starling.core.signaling.Movable;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.MemberMove;
import starling.media.engine.ExpectedMedia;
import starling.media.engine.MediaState;
import starling.media.move.Handover;
import starling.media.move.Late;
import starling.media.move.MoveForm;
import starling.media.move.MoveOutcome;
import starling.media.move.MoveRequest;
import starling.media.move.MoveSteps;
import starling.media.port.MovedConnection;

/**
 * Takes a connection to another node, step by step (ADR 52). Until {@link MoveRequest.Step#GO} is sent it is this node's, whatever goes wrong;
 * from then on it is the other one's, unless that says no. Part of {@link ConnectionActor}, whose context it uses.
 */
final class Departure {
    private static final Logger LOG = LoggerFactory.getLogger(Departure.class);
    /** The other node may have to begin the channel's branch. */
    private static final Duration PREPARED = Duration.ofSeconds(5);
    static final Duration ANSWERED = Duration.ofSeconds(5);
    /** The client's checks are not answered meanwhile: it has to be repeating them still if it is called back. */
    private static final Duration REACHED = Duration.ofSeconds(3);
    /** The client hears nothing meanwhile. */
    private static final Duration TAKEN = Duration.ofSeconds(2);
    static final int GO_ATTEMPTS = 3;
    private static final Duration RELEASED = Duration.ofSeconds(25);

    /** Something that was waited for is there, or its time is over. */
    record Continued(Supplier<List<Effect>> next) implements ConnectionCommand {}

    private enum Step {
        PREPARING, OFFERED, REACHING, DESCRIBING,
        /** From here on the client is sent nothing. */
        HANDING_OVER, GOING, LEFT, OVER
    }

    private final ActorContext<ConnectionCommand> context;
    private final ConnectionEffects effects;
    private final ConnectionMedia media;
    private final Movable protocol;
    private final LongSupplier nanoClock;
    private final MoveSteps steps;
    private final CompletableFuture<MoveOutcome> outcome;
    private final LateMessages late = new LateMessages();
    private final List<String> heard = new ArrayList<>();
    private Step step = Step.PREPARING;
    private TransportKind path = TransportKind.DIRECT_UDP;
    /** What was passed on last. */
    private CompletionStage<?> passedOn = CompletableFuture.completedStage(null);

    Departure(ActorContext<ConnectionCommand> context, ConnectionEffects effects, ConnectionMedia media,
            Movable protocol, LongSupplier nanoClock, MoveSteps steps, CompletableFuture<MoveOutcome> outcome) {
        this.context = context;
        this.effects = effects;
        this.media = media;
        this.protocol = protocol;
        this.nanoClock = nanoClock;
        this.steps = steps;
        this.outcome = outcome;
    }

    void begin() {
        await(media.announce(), MoveOutcome.Kind.BUSY, expected -> expected.map(this::prepare)
                .orElseGet(() -> stay(MoveOutcome.Kind.BUSY, "its path or its data channels have only just changed")));
    }

    boolean isOver() {
        return step == Step.OVER;
    }

    /** Whether its state is with the other node already, so that nothing can be changed in it. */
    boolean isHandedOver() {
        return step.compareTo(Step.HANDING_OVER) >= 0;
    }

    private List<Effect> prepare(ExpectedMedia expected) {
        return await(steps
                .take(MoveRequest.Step.PREPARE, MoveForm.PREPARATION.write(effects.preparation(expected)), PREPARED)
                .thenApply(MoveForm.TRANSPORT::read), MoveOutcome.Kind.REFUSED, this::offer);
    }

    private List<Effect> offer(LocalTransport there) {
        if (!protocol.leadTo(there, nanoClock.getAsLong())) {
            return stay(MoveOutcome.Kind.BUSY, Mobility.NOT_YET.why());
        }
        step = Step.OFFERED;
        after(ANSWERED, () -> stay(MoveOutcome.Kind.NOT_FOLLOWED,
                "the client has not answered within " + ANSWERED.toSeconds() + " s"));
        return List.of();
    }

    private void reach(IceCredentials client) {
        step = Step.REACHING;
        await(steps.take(MoveRequest.Step.REACH, MoveForm.CLIENT.write(client), REACHED).thenApply(MoveForm.PATH::read),
                MoveOutcome.Kind.NOT_FOLLOWED, found -> {
                    path = found;
                    step = Step.DESCRIBING;
                    effects.describe();
                    after(TAKEN, () -> stay(MoveOutcome.Kind.BUSY, "its channel does not answer"));
                    return List.of();
                });
    }

    List<Effect> onDescribed(MemberMove.Described described) {
        if (step != Step.DESCRIBING) {
            return List.of();
        }
        if (!media.flush(nanoClock.getAsLong())) {
            return stay(MoveOutcome.Kind.BUSY, "its media loop does not keep up");
        }
        step = Step.HANDING_OVER;
        MovedConnection moved = new MovedConnection(described.member(), described.belonging(), steps.node(), path);
        return await(media.freeze(), MoveOutcome.Kind.BUSY, frozen -> hold(moved, frozen));
    }

    private List<Effect> hold(MovedConnection moved, MediaState frozen) {
        Handover all = new Handover(moved.member(), moved.belonging(), moved.to(),
                protocol.state(nanoClock.getAsLong()), frozen, effects.wishes(), heard);
        return await(steps.take(MoveRequest.Step.HOLD, MoveForm.HANDOVER.write(all), TAKEN), MoveOutcome.Kind.REFUSED,
                held -> {
                    step = Step.GOING;
                    List<Effect> waited = late.take();
                    return go(moved, waited, MoveForm.LATE.write(LateMessages.late(waited, effects.apiReason())), 1);
                });
    }

    private List<Effect> go(MovedConnection moved, List<Effect> waited, byte[] body, int attempt) {
        context.pipeToSelf(steps.take(MoveRequest.Step.GO, body, TAKEN), (done, failure) -> during(Step.GOING, () -> {
            if (failure == null) {
                return left(moved);
            }
            if (cause(failure) instanceof MoveSteps.RefusedException) {
                // Later it may have taken the connection, and seen it end.
                return attempt == 1
                        ? Stream.concat(waited.stream(), stay(MoveOutcome.Kind.REFUSED, why(failure)).stream()).toList()
                        : lost(failure);
            }
            return attempt < GO_ATTEMPTS ? go(moved, waited, body, attempt + 1) : lost(failure);
        }));
        return List.of();
    }

    private List<Effect> left(MovedConnection moved) {
        step = Step.LEFT;
        effects.depart(moved);
        passOn();
        after(RELEASED, this::onReleased);
        return List.of();
    }

    /** The channel has nothing more to tell the client by this node. */
    List<Effect> onReleased() {
        if (step == Step.LEFT) {
            context.pipeToSelf(passedOn, (done, failure) -> during(Step.LEFT, () -> over(MoveOutcome.MOVED)));
        }
        return List.of();
    }

    /** Its keys may be in use there, so it cannot go on here. */
    private List<Effect> lost(Throwable failure) {
        LOG.warn("MOVE-LOST | connection_id={} was handed to a node that has not confirmed it, and ends here: {}",
                effects.id(), why(failure));
        over(new MoveOutcome(MoveOutcome.Kind.GONE, why(failure)));
        return List.of(Effect.Close.of(CloseReason.CHANNEL_UNAVAILABLE));
    }

    private List<Effect> stay(MoveOutcome.Kind kind, String why) {
        steps.take(MoveRequest.Step.CANCEL, new byte[0], TAKEN);
        media.thaw();
        if (step.compareTo(Step.DESCRIBING) >= 0) {
            effects.stay();
        }
        over(new MoveOutcome(kind, why));
        return Stream.concat(protocol.stay(nanoClock.getAsLong()).stream(), late.take().stream()).toList();
    }

    /** The connection has ended here. */
    void onEnded() {
        if (step.compareTo(Step.GOING) < 0) {
            stay(MoveOutcome.Kind.GONE, "it has ended");
        }
        over(step == Step.LEFT ? MoveOutcome.MOVED : new MoveOutcome(MoveOutcome.Kind.GONE, "it has ended"));
    }

    private List<Effect> over(MoveOutcome how) {
        step = Step.OVER;
        outcome.complete(how);
        return List.of();
    }

    /** What the protocol wants done: returns what is done here and now. */
    List<Effect> filter(List<Effect> wanted) {
        List<Effect> now = new ArrayList<>();
        for (Effect effect : wanted) {
            if (effect instanceof Effect.Follows follows) {
                reach(follows.client());
            } else if (step == Step.HANDING_OVER && effect instanceof Effect.Close) {
                now.addAll(stay(MoveOutcome.Kind.GONE, "it has ended"));
                now.add(effect);
            } else if (isHandedOver() && !isOver()
                    && (effect instanceof Effect.Send || effect instanceof Effect.Close)) {
                late.add(effect);
            } else {
                note(effect);
                now.add(effect);
            }
        }
        if (step == Step.LEFT) {
            passOn();
        }
        return now;
    }

    private void note(Effect effect) {
        if (effect instanceof Effect.Send send && send.label() == Label.NOTIFY
                && heard.size() < ToldOnce.MAX_REMEMBERED) {
            ToldOnce.passage(send.json()).ifPresent(heard::add);
        }
    }

    /** One after the other; what gets lost is lost like what a node that dies had to say. */
    private void passOn() {
        Late more = LateMessages.late(late.take(), effects.apiReason());
        if (!more.messages().isEmpty() || more.disconnect().isPresent()) {
            passedOn = passedOn
                    .thenCompose(before -> steps.take(MoveRequest.Step.LATE, MoveForm.LATE.write(more), TAKEN));
        }
    }

    /** @param failed what it means if it does not come */
    private <T> List<Effect> await(CompletionStage<T> awaited, MoveOutcome.Kind failed,
            Function<T, List<Effect>> next) {
        Step now = step;
        context.pipeToSelf(awaited,
                (value, failure) -> during(now, () -> failure == null
                        ? next.apply(value)
                        : stay(cause(failure) instanceof MoveSteps.RefusedException ? MoveOutcome.Kind.REFUSED : failed,
                                why(failure))));
        return List.of();
    }

    private void after(Duration limit, Supplier<List<Effect>> next) {
        context.scheduleOnce(limit, context.getSelf(), during(step, next));
    }

    private Continued during(Step asked, Supplier<List<Effect>> next) {
        return new Continued(() -> step == asked ? next.get() : List.of());
    }

    private static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    private String why(Throwable failure) {
        Throwable cause = cause(failure);
        if (cause instanceof MoveSteps.RefusedException) {
            return steps.node() + " does not take it: " + cause.getMessage();
        }
        if (step == Step.REACHING) {
            return "the client has not got through to " + steps.node() + " within " + REACHED.toSeconds()
                    + " s, or that has not said so";
        }
        return cause instanceof IllegalArgumentException || cause instanceof NoSuchElementException
                ? String.valueOf(cause.getMessage())
                : steps.node() + " does not answer" + (isHandedOver() ? " the handover" : "");
    }
}

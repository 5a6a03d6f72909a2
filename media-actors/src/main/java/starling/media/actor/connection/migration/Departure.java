package starling.media.actor.connection.migration;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.ice.IceCredentials;
import starling.core.media.LocalTransport;
import starling.core.media.TransportKind;
import starling.core.member.CloseReason;
import starling.core.signaling.Effect;
import starling.core.signaling.Mobility;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.ConnectionState;
import starling.media.actor.command.MemberMove;
import starling.media.actor.connection.Connection;
import starling.media.actor.connection.ConnectionEffects;
import starling.media.actor.connection.Continuations;
import starling.media.actor.connection.standby.StandbyKeeper;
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
 * from then on it is the other one's, unless that says no. Part of {@link Migration}.
 */
public final class Departure {
    private static final Logger LOG = LoggerFactory.getLogger(Departure.class);
    /** The other node may have to begin the channel's branch. */
    private static final Duration PREPARED = Duration.ofSeconds(5);
    private static final Duration ANSWERED = Duration.ofSeconds(5);
    /** The client's checks are not answered meanwhile: it has to be repeating them still if it is called back. */
    private static final Duration REACHED = Duration.ofSeconds(3);
    /** The client hears nothing meanwhile. */
    private static final Duration TAKEN = Duration.ofSeconds(2);
    public static final int GO_ATTEMPTS = 3;
    private static final Duration RELEASED = Duration.ofSeconds(25);

    /** In their order. */
    private enum Step {
        ANNOUNCING, PREPARING, OFFERED, REACHING, DESCRIBING, HANDING_OVER, GOING, LEFT, OVER
    }

    private final Connection connection;
    private final ConnectionEffects effects;
    private final Continuations pending;
    private final MoveSteps steps;
    private final CompletableFuture<MoveOutcome> outcome;
    /** Both are null unless the next node is the standby, whose path needs no ICE restart (ADR 77). */
    private final @Nullable StandbyKeeper keeper;
    private final StandbyKeeper.@Nullable Promotion promotion;
    private final LateMessages late = new LateMessages();
    private Step step = Step.ANNOUNCING;
    private TransportKind path = TransportKind.DIRECT_UDP;
    /** Whether late messages are under way; the next ones wait for that, and keep their order. */
    private boolean passing;
    private boolean released;
    private boolean triedPromotion;

    Departure(Connection connection, ConnectionCommand.Move wish) {
        this(connection, wish, null, null);
    }

    Departure(Connection connection, ConnectionCommand.Move wish, @Nullable StandbyKeeper keeper,
            StandbyKeeper.@Nullable Promotion promotion) {
        this.keeper = keeper;
        this.promotion = promotion;
        this.connection = connection;
        this.effects = connection.effects();
        this.pending = new Continuations(connection.context());
        this.steps = new MoveSteps(wish.to(), effects.id(),
                promotion == null ? connection.node().random().nextLong() : promotion.appointment());
        this.outcome = wish.reply();
    }

    void begin() {
        effects.enter(ConnectionState.DEPARTING);
        await(connection.media().moves().announce(effects.id()), MoveOutcome.Kind.BUSY, expected -> expected
                .map(this::prepare)
                .orElseGet(() -> stay(MoveOutcome.Kind.BUSY, "its path or its data channels have only just changed")));
    }

    boolean isOver() {
        return step == Step.OVER;
    }

    boolean hasTriedPromotion() {
        return triedPromotion;
    }

    /** Cancels what the previous step waits for. */
    private void enter(Step next) {
        step = next;
        pending.cancel();
    }

    private boolean hasReached(Step asked) {
        return step.compareTo(asked) >= 0;
    }

    private List<Effect> prepare(ExpectedMedia expected) {
        enter(Step.PREPARING);
        triedPromotion = promotion != null;
        return await(steps
                .take(MoveRequest.Step.PREPARE, MoveForm.PREPARATION.write(effects.preparation(expected)), PREPARED)
                .thenApply(MoveForm.TRANSPORT::read), MoveOutcome.Kind.UNANSWERED, this::offer);
    }

    private List<Effect> offer(LocalTransport there) {
        if (promotion != null) {
            if (!there.ice().equals(promotion.server())) {
                return stay(MoveOutcome.Kind.BUSY, steps.node() + " is no longer its standby");
            }
            requireNonNull(keeper).onPromoted();
            reach(promotion.client());
            return List.of();
        }
        if (!connection.movable().leadTo(there, connection.now())) {
            return stay(MoveOutcome.Kind.BUSY, Mobility.NOT_YET.why());
        }
        enter(Step.OFFERED);
        return pending.effectsAfter(ANSWERED, () -> stay(MoveOutcome.Kind.NOT_FOLLOWED,
                "the client has not answered within " + ANSWERED.toSeconds() + " s"));
    }

    private void reach(IceCredentials client) {
        enter(Step.REACHING);
        await(steps.take(MoveRequest.Step.REACH, MoveForm.CLIENT.write(client), REACHED).thenApply(MoveForm.PATH::read),
                promotion == null ? MoveOutcome.Kind.NOT_FOLLOWED : MoveOutcome.Kind.BUSY, this::describe);
    }

    private List<Effect> describe(TransportKind found) {
        path = found;
        enter(Step.DESCRIBING);
        effects.tellNode(new MemberMove.Describe(effects.channel(), effects.id()));
        return pending.effectsAfter(TAKEN, () -> stay(MoveOutcome.Kind.BUSY, "its channel does not answer"));
    }

    List<Effect> onDescribed(MemberMove.Described described) {
        if (step != Step.DESCRIBING) {
            return List.of();
        }
        if (!connection.media().flush(connection.now())) {
            return stay(MoveOutcome.Kind.BUSY, "its media loop does not keep up");
        }
        enter(Step.HANDING_OVER);
        effects.enter(ConnectionState.HANDING_OVER);
        MovedConnection moved = new MovedConnection(described.member(), described.belonging(), steps.node(), path);
        return await(connection.media().moves().freeze(effects.id()), MoveOutcome.Kind.BUSY,
                frozen -> hold(moved, promotion == null ? frozen : frozen.promoted(promotion.generation())));
    }

    private List<Effect> hold(MovedConnection moved, MediaState frozen) {
        Handover all = connection.handover(moved, frozen, late.heard());
        return await(steps.take(MoveRequest.Step.HOLD, MoveForm.HANDOVER.write(all), TAKEN),
                MoveOutcome.Kind.UNANSWERED, held -> {
                    enter(Step.GOING);
                    List<Effect> waited = late.take();
                    return go(moved, waited, MoveForm.LATE.write(LateMessages.late(waited, effects.apiReason())), 1);
                });
    }

    private List<Effect> go(MovedConnection moved, List<Effect> waited, byte[] body, int attempt) {
        return pending.awaitEffects(steps.take(MoveRequest.Step.GO, body, TAKEN), done -> left(moved), failure -> {
            if (failure instanceof MoveSteps.RefusedException) {
                // Later it may have taken the connection, and seen it end.
                return attempt == 1
                        ? Stream.concat(waited.stream(), stay(MoveOutcome.Kind.REFUSED, why(failure)).stream()).toList()
                        : lost(failure);
            }
            return attempt < GO_ATTEMPTS ? go(moved, waited, body, attempt + 1) : lost(failure);
        });
    }

    private List<Effect> left(MovedConnection moved) {
        enter(Step.LEFT);
        effects.depart(moved);
        return pending.effectsAfter(RELEASED, this::onReleased);
    }

    /** The channel has nothing more to tell the client by this node. */
    List<Effect> onReleased() {
        released = step == Step.LEFT;
        return List.of();
    }

    /** Its keys may be in use there, so it cannot go on here. Nor is it to turn up there after its end was told, if that can be helped. */
    private List<Effect> lost(Throwable failure) {
        LOG.warn("MOVE-LOST | connection_id={} was handed to a node that has not confirmed it, and ends here: {}",
                effects.id(), why(failure));
        cancel();
        over(new MoveOutcome(MoveOutcome.Kind.GONE, why(failure)));
        return List.of(Effect.Close.of(CloseReason.CHANNEL_UNAVAILABLE));
    }

    private List<Effect> stay(MoveOutcome.Kind kind, String why) {
        if (hasReached(Step.PREPARING)) {
            cancel();
        }
        if (keeper != null && step == Step.PREPARING) {
            keeper.release(() -> {}); // the step may have ended it
        }
        connection.media().moves().thaw(effects.id());
        if (hasReached(Step.DESCRIBING)) {
            effects.tellNode(new MemberMove.Stay(effects.channel(), effects.id()));
        }
        over(new MoveOutcome(kind, why));
        return Stream.concat(connection.movable().stay(connection.now()).stream(), late.take().stream()).toList();
    }

    private void cancel() {
        steps.take(MoveRequest.Step.CANCEL, new byte[0], TAKEN);
    }

    /** The connection has ended here. */
    void onEnded() {
        if (!hasReached(Step.GOING)) {
            stay(MoveOutcome.Kind.GONE, "it has ended");
        }
        over(step == Step.LEFT ? MoveOutcome.MOVED : new MoveOutcome(MoveOutcome.Kind.GONE, "it has ended"));
    }

    private void over(MoveOutcome how) {
        enter(Step.OVER);
        effects.enter(ConnectionState.LIVE); // or CLOSING, if it has left or ended
        outcome.complete(how);
    }

    /** What the protocol wants done: returns what is done here and now. To be called after everything that its actor hears. */
    List<Effect> filter(List<Effect> wanted) {
        if (effects.state() == ConnectionState.CLOSING) {
            onEnded(); // a blocked media loop delays the actor's stop
        }
        List<Effect> now = new ArrayList<>();
        for (Effect effect : wanted) {
            if (effect instanceof Effect.Follows follows) {
                reach(follows.client());
            } else if (step == Step.HANDING_OVER && effect instanceof Effect.Close) {
                now.addAll(stay(MoveOutcome.Kind.GONE, "it has ended"));
                now.add(effect);
            } else if (effects.state().isFrozen()
                    && (effect instanceof Effect.Send || effect instanceof Effect.Close)) {
                late.add(effect);
            } else {
                late.told(effect);
                now.add(effect);
            }
        }
        if (step == Step.LEFT && !passing) {
            passOn();
        }
        return now;
    }

    /** What gets lost is lost like what a node that dies had to say. */
    private void passOn() {
        Late more = LateMessages.late(late.take(), effects.apiReason());
        passing = !more.messages().isEmpty() || more.disconnect().isPresent();
        if (passing) {
            pending.await(steps.take(MoveRequest.Step.LATE, MoveForm.LATE.write(more), TAKEN), done -> passing = false,
                    why -> passing = false);
        } else if (released) {
            over(MoveOutcome.MOVED);
        }
    }

    /** @param failed what it means if it does not come */
    private <T> List<Effect> await(CompletionStage<T> awaited, MoveOutcome.Kind failed,
            Function<T, List<Effect>> next) {
        return pending.awaitEffects(awaited, next, failure -> stay(
                failure instanceof MoveSteps.RefusedException ? MoveOutcome.Kind.REFUSED : failed,
                why(failure)));
    }

    private String why(Throwable cause) {
        if (cause instanceof MoveSteps.RefusedException) {
            return steps.node() + " does not take it: " + cause.getMessage();
        }
        if (step == Step.REACHING) {
            return "the client has not got through to " + steps.node() + " within " + REACHED.toSeconds()
                    + " s, or that has not said so";
        }
        return cause instanceof IllegalArgumentException || cause instanceof NoSuchElementException
                ? String.valueOf(cause.getMessage())
                : steps.node() + " does not answer" + (hasReached(Step.HANDING_OVER) ? " the handover" : "");
    }
}

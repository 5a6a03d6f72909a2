package starling.media.actor.connection;

import akka.actor.typed.javadsl.ActorContext;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import starling.core.signaling.Effect;
import starling.media.actor.command.ConnectionCommand;

/** How far a connection's departure has got. What it waits for comes back as a message to its actor, and counts only if it has got no further. */
final class DepartureProgress {
    /** Something that was waited for is there, or its time is over. */
    record Continued(Supplier<List<Effect>> next) implements ConnectionCommand {}

    /** In their order. */
    enum Step {
        ANNOUNCING, PREPARING, OFFERED, REACHING, DESCRIBING,
        /** From here on the client is sent nothing. */
        HANDING_OVER, GOING, LEFT, OVER
    }

    private final ActorContext<ConnectionCommand> context;
    private Step step = Step.ANNOUNCING;

    DepartureProgress(ActorContext<ConnectionCommand> context) {
        this.context = context;
    }

    void enter(Step next) {
        step = next;
    }

    boolean isAt(Step asked) {
        return step == asked;
    }

    boolean hasReached(Step asked) {
        return step.compareTo(asked) >= 0;
    }

    /** Returns what is to be done meanwhile: nothing. */
    <T> List<Effect> await(CompletionStage<T> awaited, Function<T, List<Effect>> next,
            Function<Throwable, List<Effect>> failed) {
        Step asked = step;
        context.pipeToSelf(awaited, (value, failure) -> during(asked,
                () -> failure == null ? next.apply(value) : failed.apply(cause(failure))));
        return List.of();
    }

    /** Likewise, if the present step takes so long. */
    List<Effect> after(Duration limit, Supplier<List<Effect>> next) {
        context.scheduleOnce(limit, context.getSelf(), during(step, next));
        return List.of();
    }

    private Continued during(Step asked, Supplier<List<Effect>> next) {
        return new Continued(() -> step == asked ? next.get() : List.of());
    }

    private static Throwable cause(Throwable failure) {
        Throwable inside = failure.getCause();
        return failure instanceof CompletionException && inside != null ? inside : failure;
    }
}

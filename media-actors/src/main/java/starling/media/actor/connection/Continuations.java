package starling.media.actor.connection;

import akka.actor.Cancellable;
import akka.actor.typed.javadsl.ActorContext;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.core.signaling.Effect;
import starling.media.actor.command.ConnectionCommand;

/** Continues on the connection's actor when an answer has come or a time has passed, unless everything was cancelled meanwhile. */
@NullMarked
public final class Continuations {
    private final ActorContext<ConnectionCommand> context;
    private @Nullable Cancellable timer;
    private int round;

    public Continuations(ActorContext<ConnectionCommand> context) {
        this.context = context;
    }

    public <T> void await(CompletionStage<T> awaited, Consumer<T> next, Consumer<String> failed) {
        awaitEffects(awaited, value -> run(() -> next.accept(value)),
                failure -> run(() -> failed.accept(String.valueOf(failure.getMessage()))));
    }

    /** Returns the effects for the meantime: none. */
    public <T> List<Effect> awaitEffects(CompletionStage<T> awaited, Function<T, List<Effect>> next,
            Function<Throwable, List<Effect>> failed) {
        int asked = round;
        context.pipeToSelf(awaited, (value, failure) -> in(asked,
                () -> failure == null
                        ? next.apply(value)
                        : failed.apply(Objects.requireNonNullElse(failure.getCause(), failure))));
        return List.of();
    }

    /** Cancels all that is awaited, and waits for this instead. */
    public void after(Duration delay, Runnable next) {
        effectsAfter(delay, () -> run(next));
    }

    public List<Effect> effectsAfter(Duration delay, Supplier<List<Effect>> next) {
        cancel();
        timer = context.scheduleOnce(delay, context.getSelf(), in(round, next));
        return List.of();
    }

    public void cancel() {
        round++;
        if (timer != null) {
            timer.cancel();
        }
    }

    private ConnectionEvent in(int asked, Supplier<List<Effect>> next) {
        return (protocol, now) -> asked == round ? next.get() : List.of();
    }

    private static List<Effect> run(Runnable action) {
        action.run();
        return List.of();
    }
}

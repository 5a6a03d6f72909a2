package starling.media.actor.connection;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/**
 * What actors of one kind do with each kind of message. Akka's receive builder makes a list of its own for each actor, which is a
 * kilobyte for each client.
 *
 * @param <A> the actors
 * @param <R> what a handler returns
 */
public final class Handlers<A, R> {

    private record Case<A, R>(Class<?> type, BiFunction<A, Object, R> handler) {}

    private final List<Case<A, R>> cases = new ArrayList<>();

    /** Only for a static initializer. Of several types that fit, the first counts. */
    public <T> Handlers<A, R> on(Class<T> type, BiFunction<A, T, R> handler) {
        cases.add(new Case<>(type, (actor, message) -> handler.apply(actor, type.cast(message))));
        return this;
    }

    public R handle(A actor, Object message, R otherwise) {
        for (Case<A, R> one : cases) {
            if (one.type.isInstance(message)) {
                return one.handler.apply(actor, message);
            }
        }
        return otherwise;
    }
}

package starling.cluster;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Actor systems and ledgers have real time: tests wait for what they bring about. */
public final class Await {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private Await() {}

    /** Waits until the condition holds, at most two minutes. */
    public static void await(String what, BooleanSupplier condition) throws InterruptedException {
        await(what, condition::getAsBoolean, Boolean::booleanValue);
    }

    /** Asks until the answer is as expected, at most two minutes. */
    public static <T> T await(String what, Callable<T> question, Predicate<T> expected) throws InterruptedException {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        Object monitor = new Object();
        synchronized (monitor) {
            T answer = call(question);
            while (!expected.test(answer)) {
                if (System.nanoTime() - deadline > 0) {
                    throw new AssertionError(what + ": not within " + LIMIT + ", but " + answer);
                }
                monitor.wait(20);
                answer = call(question);
            }
            return answer;
        }
    }

    private static <T> T call(Callable<T> question) throws InterruptedException {
        try {
            return question.call();
        } catch (InterruptedException | RuntimeException e) {
            throw e;
        } catch (Exception e) { // whatever a question may fail with
            throw new AssertionError(e);
        }
    }
}

package starling.load.stay;

import java.util.ArrayList;
import java.util.List;
import starling.load.stats.PauseStats;

/**
 * The people of one channel, and how their sound and pictures pause at each other while any of them moves. Moves that overlap, as those of
 * a whole channel do, are one occasion. Belongs to the loop's thread.
 */
final class Call {
    /** After the last step of a move; a pause that lasts longer is counted with what it has by then. */
    private static final long SETTLE_NANOS = 3_000_000_000L;

    private final List<Person> people = new ArrayList<>();
    private final boolean broadcast;
    private boolean watching;
    private long movedNanos;

    /** @param broadcast whether the first person only sends, and the others only receive */
    Call(boolean broadcast) {
        this.broadcast = broadcast;
    }

    void add(Person person) {
        people.add(person);
    }

    /** Somebody has begun to move, or has arrived. */
    void moving(long nowNanos) {
        if (!watching) {
            watching = true;
            people.forEach(person -> person.media().ifPresent(media -> media.watchPauses(nowNanos)));
        }
        movedNanos = nowNanos;
    }

    /** Counts the pauses of an occasion that is over. */
    void settle(PauseStats pauses, long nowNanos) {
        if (nowNanos - movedNanos >= SETTLE_NANOS) {
            end(pauses, nowNanos);
        }
    }

    /** The same whether it is over or not. */
    void end(PauseStats pauses, long nowNanos) {
        if (watching) {
            watching = false;
            people.forEach(person -> person.media().ifPresent(media -> media.countPauses(pauses, nowNanos)));
        }
    }

    /** @param whole whether only those count who see and hear all others */
    int there(boolean whole, long nowNanos) {
        if (broadcast) {
            return (int) (people.stream().limit(1).filter(Person::isConnected).count()
                    + people.stream().filter(person -> person.isThere(nowNanos)).count());
        }
        return (int) people.stream().filter(
                person -> whole ? person.seesAndHears(people.size() - 1, nowNanos) : person.isThere(nowNanos))
                .count();
    }
}

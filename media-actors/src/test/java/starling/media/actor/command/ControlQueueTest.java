package starling.media.actor.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.media.actor.command.ControlQueue.WINDOW;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import starling.media.actor.command.ControlQueue.Job;
import starling.media.actor.command.ControlQueue.Kind;
import starling.media.port.Timers;

class ControlQueueTest {
    private final List<Runnable> overdue = new ArrayList<>();
    private final List<Kind> started = new ArrayList<>();
    private final ControlQueue queue = new ControlQueue((Timers) Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[]{Timers.class}, (proxy, after, args) -> overdue.add((Runnable) args[1])));

    private List<Job> add(int count, Kind kind) {
        return IntStream.range(0, count).mapToObj(i -> queue.add(kind, () -> started.add(kind))).toList();
    }

    @Test
    void shouldStartTheMostUrgentJobWhenOneEnds() {
        List<Job> early = add(WINDOW + 1, Kind.EARLY_MEDIA);
        assertEquals(WINDOW + 1, started.size());
        started.clear();
        Stream.of(Kind.APPOINTMENT, Kind.COORDINATOR, Kind.COMPLETION).forEach(kind -> add(1, kind));
        assertTrue(queue.hasTakeoverBacklog());

        early.get(0).end();
        early.get(0).end();
        assertEquals(List.of(), started);
        early.get(1).end();
        assertEquals(List.of(Kind.COMPLETION), started);
        assertFalse(queue.hasTakeoverBacklog());
        early.forEach(Job::end);
        assertEquals(List.of(Kind.COMPLETION, Kind.COORDINATOR, Kind.APPOINTMENT), started);
    }

    @Test
    void shouldNotLetATakeoverWaitForLessUrgentWork() {
        add(2 * WINDOW, Kind.APPOINTMENT);
        started.clear();

        add(WINDOW + 1, Kind.TAKEOVER);

        assertEquals(Collections.nCopies(WINDOW, Kind.TAKEOVER), started);
    }

    @Test
    void shouldAppointBesideAFewMigrationsButNotDuringADrain() {
        add(7, Kind.MIGRATION);
        add(1, Kind.APPOINTMENT).get(0).end();
        Job eighth = add(1, Kind.MIGRATION).get(0);
        add(1, Kind.APPOINTMENT);
        assertEquals(1, Collections.frequency(started, Kind.APPOINTMENT));

        eighth.end();

        assertEquals(2, Collections.frequency(started, Kind.APPOINTMENT));
    }

    private void runTimers() {
        List<Runnable> due = List.copyOf(overdue);
        overdue.clear();
        due.forEach(Runnable::run);
    }

    @Test
    void shouldWaitForEarlyMediaOnlyWhileSomeOfItFinishes() {
        List<Job> early = add(2 * WINDOW, Kind.EARLY_MEDIA);
        add(1, Kind.COMPLETION);
        early.get(0).end();

        runTimers();
        assertFalse(started.contains(Kind.COMPLETION));
        runTimers();
        assertTrue(started.contains(Kind.COMPLETION));
    }

    @Test
    void shouldSkipCancelledJobsAndPassOverdueOnes() {
        add(WINDOW, Kind.TAKEOVER);
        started.clear();
        add(1, Kind.TAKEOVER).get(0).end();
        add(1, Kind.COORDINATOR);
        Job needed = add(1, Kind.APPOINTMENT).get(0);

        overdue.get(0).run();
        needed.expedite();
        needed.expedite();

        assertEquals(List.of(Kind.COORDINATOR, Kind.APPOINTMENT), started);
    }
}

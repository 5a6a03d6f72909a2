package starling.partition;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Adds moves of calls to the failures of a seed, which stay the same: some anywhere, and one into each failure. */
public final class MoveSchedule {
    /** Those that people are in. */
    public static final List<String> CHANNELS = IntStream.range(0, 4).mapToObj(i -> "call-" + i).toList();
    /** Failures come so much later, so that a call can be brought to where the first one will meet it. */
    static final int PRELUDE_MILLIS = 8_000;
    private static final int PLACED_MILLIS = 7_000;
    /** From the offer that tells a client of a move until it has arrived, on an idle machine. */
    private static final int MOVE_MILLIS = 60;
    /** Who has handed a call over so long ago is not needed for it. */
    private static final int OVER_MILLIS = 3_500;

    private final int nodes;
    private final Random random;
    private final List<TimedAction> steps = new ArrayList<>();
    private int aimed;

    private MoveSchedule(long seed, int nodes) {
        this.nodes = nodes;
        // The first numbers of neighbouring seeds are alike.
        this.random = new Random(new Random(seed * 37 + nodes).nextLong());
    }

    public static Schedule random(long seed, int nodes) {
        return new MoveSchedule(seed, nodes).around(Schedule.random(seed, nodes));
    }

    private Schedule around(Schedule failures) {
        long before = -1;
        for (TimedAction step : failures.steps()) {
            long at = step.atMillis() + PRELUDE_MILLIS;
            // The cuts of one split are one failure.
            if (at != before && aimAt(step.action(), at)) {
                before = at;
            }
            steps.add(new TimedAction(at, step.action()));
        }
        for (int i = 2 + random.nextInt(3); i > 0; i--) {
            long at = random.nextInt((int) failures.lengthMillis() + PRELUDE_MILLIS);
            String channel = CHANNELS.get(random.nextInt(CHANNELS.size()));
            int to = anyNode();
            move(at, channel, to, anyNode());
            if (i % 2 == 0) {
                move(at + random.nextInt(MOVE_MILLIS), channel, other(to), anyNode());
            }
        }
        steps.sort(Comparator.comparingLong(TimedAction::atMillis));
        return new Schedule(failures.seed(), nodes, steps);
    }

    /** Whether it is a failure. */
    private boolean aimAt(Action action, long at) {
        if (action instanceof Action.Kill kill) {
            between(kill.node(), other(kill.node()), at);
        } else if (action instanceof Action.Pause pause) {
            between(pause.node(), other(pause.node()), at);
        } else if (action instanceof Action.Cut cut) {
            between(cut.from(), cut.to(), at);
        } else {
            return false;
        }
        return true;
    }

    /** A call is on its way between the two, in either direction, at that time; or has arrived shortly before. */
    private void between(int one, int other, long at) {
        String channel = CHANNELS.get(aimed++ % CHANNELS.size());
        boolean forth = random.nextBoolean();
        int source = forth ? one : other;
        move(at - PLACED_MILLIS, channel, source, source);
        boolean over = random.nextInt(5) == 0;
        move(over ? at - OVER_MILLIS : at, channel, forth ? other : one, source);
        if (!over) {
            // By the clock it would hardly be met: when it begins varies far more than it lasts.
            steps.add(new TimedAction(at, new Action.Meet(channel, random.nextInt(MOVE_MILLIS))));
        }
    }

    private void move(long at, String channel, int to, int via) {
        steps.add(new TimedAction(at, new Action.Move(channel, to, via)));
    }

    private int anyNode() {
        return 1 + random.nextInt(nodes);
    }

    private int other(int node) {
        return 1 + (node + random.nextInt(nodes - 1)) % nodes;
    }
}

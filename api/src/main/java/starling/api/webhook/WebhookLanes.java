package starling.api.webhook;

import java.time.Duration;
import java.util.Arrays;
import java.util.OptionalInt;
import starling.core.id.ChannelId;

/**
 * The order of the webhooks in a {@link WebhookQueue}, without their bodies: 12 bytes for each. A channel belongs to one lane, and a lane to
 * one worker. A lane whose first webhook failed pauses, longer each time, while its worker goes on with other lanes. An id contains the time
 * at which it was given. Not thread safe.
 */
final class WebhookLanes {
    /** Fixed, because an outbox stores the lane with each event. */
    static final int STORED_LANES = 256;
    /** A message that still fails after so long is given up, so that what follows it is told at all. */
    static final Duration MAX_AGE = Duration.ofHours(24);
    private static final int COUNTER_BITS = 20;

    /**
     * How long a lane pauses.
     *
     * @param first after the first failure, twice as long after each that follows
     * @param longest at most
     */
    record Pauses(Duration first, Duration longest) {
        static final Pauses STANDARD = new Pauses(Duration.ofSeconds(1), Duration.ofSeconds(30));

        long nanos(int failures) {
            long doubled = first.toNanos() << Math.min(failures - 1, 20);
            return Math.min(doubled, longest.toNanos());
        }
    }

    private static final class Lane {
        private long[] ids = new long[16];
        private int[] sizes = new int[16];
        private int head;
        private int count;
        private long bytes;
        private int failures;
        private long notBeforeNanos;

        void add(long id, int size) {
            if (count == ids.length) {
                grow();
            }
            int at = (head + count++) % ids.length;
            ids[at] = id;
            sizes[at] = size;
            bytes += size;
        }

        private void grow() {
            long[] moreIds = new long[count * 2];
            int[] moreSizes = new int[count * 2];
            for (int i = 0; i < count; i++) {
                moreIds[i] = ids[(head + i) % count];
                moreSizes[i] = sizes[(head + i) % count];
            }
            ids = moreIds;
            sizes = moreSizes;
            head = 0;
        }

        int removeFirst() {
            int size = sizes[head];
            bytes -= size;
            head = (head + 1) % ids.length;
            if (--count == 0 && ids.length > 16) {
                ids = new long[16];
                sizes = new int[16];
                head = 0;
            }
            return size;
        }
    }

    private final Lane[] lanes;
    private final int workers;
    private final int[] lastOfWorker;
    private final boolean[] busyWorkers;
    private final Pauses pauses;
    private long lastId;
    private long messages;
    private long bytes;

    WebhookLanes(int workers, int count, Pauses pauses) {
        this.lanes = new Lane[count];
        this.workers = Math.min(workers, count);
        this.pauses = pauses;
        this.lastOfWorker = new int[this.workers];
        this.busyWorkers = new boolean[this.workers];
        Arrays.setAll(lanes, i -> new Lane());
        Arrays.setAll(lastOfWorker, i -> i);
    }

    int laneOf(ChannelId channel) {
        return Math.floorMod(channel.value().hashCode(), lanes.length);
    }

    /** An id greater than all others. */
    long nextId(long nowMillis) {
        lastId = Math.max(lastId + 1, nowMillis << COUNTER_BITS);
        return lastId;
    }

    /** A message that is stored; of a lane in the order of their ids. */
    void add(long id, int lane, int size) {
        lanes[lane].add(id, size);
        lastId = Math.max(lastId, id);
        messages++;
        bytes += size;
    }

    /** Workers, numbered from 0. */
    int workers() {
        return workers;
    }

    /**
     * The lane whose first message this worker may send now. The lane and the worker are busy until its outcome.
     *
     * @param idLimit only messages with a lower id are sent
     */
    OptionalInt take(int worker, long nowNanos, long idLimit) {
        if (busyWorkers[worker]) {
            return OptionalInt.empty();
        }
        int lane = lastOfWorker[worker];
        do {
            lane += workers;
            lane = lane >= lanes.length ? worker : lane;
            if (lanes[lane].count > 0 && first(lane) < idLimit && isDue(lanes[lane], nowNanos)) {
                lastOfWorker[worker] = lane;
                busyWorkers[worker] = true;
                return OptionalInt.of(lane);
            }
        } while (lane != lastOfWorker[worker]);
        return OptionalInt.empty();
    }

    private static boolean isDue(Lane lane, long nowNanos) {
        return lane.failures == 0 || nowNanos - lane.notBeforeNanos >= 0;
    }

    /** Of a lane that is not empty. */
    long first(int lane) {
        return lanes[lane].ids[lanes[lane].head];
    }

    int length(int lane) {
        return lanes[lane].count;
    }

    long bytes(int lane) {
        return lanes[lane].bytes;
    }

    /** The first message of a busy lane needs no more attempts; answers its id. */
    long done(int lane) {
        Lane own = lanes[lane];
        long id = first(lane);
        bytes -= own.removeFirst();
        messages--;
        own.failures = 0;
        free(lane);
        return id;
    }

    /** The first message of a busy lane has failed and is to be tried again. */
    void failed(int lane, long nowNanos) {
        Lane own = lanes[lane];
        own.failures++;
        own.notBeforeNanos = nowNanos + pauses.nanos(own.failures);
        free(lane);
    }

    /** The first message of a busy lane was not tried. */
    void free(int lane) {
        busyWorkers[lane % workers] = false;
    }

    static boolean isTooOld(long id, long nowMillis) {
        return nowMillis - millis(id) > MAX_AGE.toMillis();
    }

    /** The time until a free worker has a failed message to retry; {@link Long#MAX_VALUE} if none has one. */
    long nextRetryNanos(long nowNanos) {
        long soonest = Long.MAX_VALUE;
        for (int i = 0; i < lanes.length; i++) {
            if (lanes[i].failures > 0 && !busyWorkers[i % workers]) {
                soonest = Math.min(soonest, Math.max(0, lanes[i].notBeforeNanos - nowNanos));
            }
        }
        return soonest;
    }

    /** Whether no message is under way. */
    boolean isFree() {
        for (boolean busy : busyWorkers) {
            if (busy) {
                return false;
            }
        }
        return true;
    }

    /** Whether every message that waits does so because its lane pauses. */
    boolean onlyPauses(long nowNanos) {
        return isFree() && Arrays.stream(lanes).noneMatch(lane -> lane.count > 0 && isDue(lane, nowNanos));
    }

    long messages() {
        return messages;
    }

    long bytes() {
        return bytes;
    }

    /** 0 if there is no message. */
    long oldestAgeMillis(long nowMillis) {
        long oldest = Long.MAX_VALUE;
        for (Lane lane : lanes) {
            if (lane.count > 0) {
                oldest = Math.min(oldest, lane.ids[lane.head]);
            }
        }
        return oldest == Long.MAX_VALUE ? 0 : Math.max(0, nowMillis - millis(oldest));
    }

    /** When an id was given, on the wall clock. */
    static long millis(long id) {
        return id >> COUNTER_BITS;
    }
}

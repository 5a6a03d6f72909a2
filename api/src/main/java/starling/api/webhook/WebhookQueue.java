package starling.api.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.cluster.journal.OutboxStorage;
import starling.core.id.ChannelId;
import starling.core.json.Json;
import starling.media.port.Clocks;
import starling.media.port.Threads;

/**
 * Posts webhooks to one URL, those of a channel in order. When the queue is full, the new webhook is refused. Any thread may call; one
 * thread of the queue posts, and reads and writes the outbox.
 *
 * <p>Without an {@link Outbox}, a webhook gets one attempt, and each worker has one lane with its own limit. With it, a webhook is stored
 * first, posted until it is answered 2xx, and then removed. A crash in between posts it again, with the same id.
 */
final class WebhookQueue implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WebhookQueue.class);
    /** Bodies beyond a backlog of this size are read back from the outbox, except in short lanes: one that is stuck must not slow the others. */
    private static final long CACHED_BYTES = 1 << 20;
    private static final long CLOSE_SECONDS = 10;

    /** Posts the webhooks, and is notified of what becomes of them. */
    interface Receiver {
        CompletionStage<WebhookAnswer> post(ObjectNode body);

        void answered(ObjectNode body, WebhookAnswer answer);

        void failed(ObjectNode body, Throwable failure);

        /** It has failed for too long and gets no further attempt. */
        void expired(ObjectNode body);

        /** This process will not send it, and it is in no outbox. */
        void left(ObjectNode body);

        /** A webhook whose body is unknown will not be sent. */
        void lost();
    }

    private final Receiver receiver;
    private final QueueLimit limit;
    private final @Nullable Outbox outbox;
    private final Clocks clocks;
    /** Guarded by {@code this}, like the four fields below. */
    private final WebhookLanes lanes;
    /** The waiting bodies that are in memory, by id, oldest first. */
    private final Map<Long, ObjectNode> bodies = new LinkedHashMap<>();
    /** The posted and unanswered body of each lane. */
    private final Map<Integer, ObjectNode> inFlight = new HashMap<>();
    private boolean held;
    private boolean closed;
    private final AtomicBoolean awake = new AtomicBoolean();
    private final ScheduledThreadPoolExecutor thread;
    private @Nullable Future<?> timer;

    private WebhookQueue(Receiver receiver, WebhookLanes lanes, QueueLimit limit, @Nullable Outbox outbox,
            Clocks clocks) {
        this.receiver = receiver;
        this.lanes = lanes;
        this.limit = limit;
        this.outbox = outbox;
        this.clocks = clocks;
        this.thread = clocks.timers().thread(Threads.daemon("webhook-queue"));
        thread.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    }

    /** @param limit of each worker */
    static WebhookQueue inMemory(Receiver receiver, int workers, QueueLimit limit, Clocks clocks) {
        return new WebhookQueue(receiver, new WebhookLanes(workers, workers, WebhookLanes.Pauses.STANDARD), limit, null,
                clocks);
    }

    /**
     * Starts with the events that an earlier process has stored.
     *
     * @param store is closed by {@link #close}
     * @param clocks their time of day must be steady, so that no event expires because the system clock is set
     */
    static WebhookQueue stored(Receiver receiver, int workers, QueueLimit limit, OutboxStorage store,
            WebhookLanes.Pauses pauses, Clocks clocks) throws IOException {
        WebhookLanes lanes = new WebhookLanes(workers, WebhookLanes.STORED_LANES, pauses);
        store.scan((id, lane, size) -> lanes.add(id, Math.floorMod(lane, WebhookLanes.STORED_LANES), size));
        if (lanes.messages() > 0) {
            LOG.info("OUTBOX | {} events of an earlier life wait for their receiver", lanes.messages());
        }
        WebhookQueue queue = new WebhookQueue(receiver, lanes, limit, new Outbox(store), clocks);
        queue.wake();
        return queue;
    }

    /** False if the queue is full or takes no more. See {@link QueueLimit#admits} for {@code periodic}. */
    boolean offer(ChannelId channel, ObjectNode body, boolean periodic) {
        boolean taken = outbox == null
                ? keep(lanes.laneOf(channel), body, body.toString().length(), periodic)
                : store(outbox, lanes.laneOf(channel), body, Json.bytes(body), periodic);
        if (taken) {
            wake();
        }
        return taken;
    }

    private synchronized boolean keep(int lane, ObjectNode body, int size, boolean periodic) {
        int waiting = lanes.length(lane) - (inFlight.containsKey(lane) ? 1 : 0);
        if (held || !limit.admits(waiting, lanes.bytes(lane) + size, periodic)) {
            return false;
        }
        long id = lanes.nextId(clocks.ofDay().millis());
        lanes.add(id, lane, size);
        bodies.put(id, body);
        return true;
    }

    private synchronized boolean store(Outbox to, int lane, ObjectNode body, byte[] bytes, boolean periodic) {
        long id = lanes.nextId(clocks.ofDay().millis());
        if (closed || !limit.admits(lanes.messages(), lanes.bytes() + bytes.length, periodic)
                || !to.add(new OutboxStorage.Entry(id, lane, bytes), periodic)) {
            return false;
        }
        lanes.add(id, lane, bytes.length);
        if (lanes.bytes() <= CACHED_BYTES || lanes.bytes(lane) <= CACHED_BYTES / WebhookLanes.STORED_LANES) {
            bodies.put(id, body);
        }
        return true;
    }

    /** The webhooks that wait only in memory. */
    synchronized int unstored() {
        return outbox == null ? bodies.size() : outbox.unwritten();
    }

    /** The webhooks that wait anywhere, or are posted and not answered. */
    synchronized long undelivered() {
        return outbox == null ? bodies.size() + inFlight.size() : lanes.messages();
    }

    /** False while waiting a moment may deliver or store another webhook. */
    synchronized boolean isIdle() {
        return unstored() == 0 && (held ? lanes.isFree() : lanes.onlyPauses(clocks.nanos()));
    }

    synchronized long value(OutboxGauge gauge) {
        return switch (gauge) {
            case WAITING -> lanes.messages();
            case BYTES -> lanes.bytes();
            case OLDEST -> TimeUnit.MILLISECONDS.toSeconds(lanes.oldestAgeMillis(clocks.ofDay().millis()));
            case BLOCKED -> outbox != null && outbox.isFailing() ? 1 : 0;
        };
    }

    private void wake() {
        if (awake.compareAndSet(false, true)) {
            thread.execute(this::step);
        }
    }

    private void step() {
        awake.set(false);
        long began = clocks.nanos();
        try {
            if (outbox != null && outbox.idleNanos(began) == 0) {
                outbox.write();
            }
            for (int worker = 0; worker < lanes.workers(); worker++) {
                postNext(worker);
            }
        } catch (IOException e) {
            Objects.requireNonNull(outbox).pause(e, clocks.nanos());
        } catch (RuntimeException e) { // the next webhook or answer starts another step
            LOG.error("OUTBOX | a step failed", e);
            return;
        }
        setTimer(began); // a pause that has ended during this step still needs its timer
    }

    private synchronized void setTimer(long nowNanos) {
        long idleNanos = Math.min(outbox == null ? Long.MAX_VALUE : outbox.idleNanos(nowNanos),
                mayPost(nowNanos) ? lanes.nextRetryNanos(nowNanos) : Long.MAX_VALUE);
        if (timer != null) {
            timer.cancel(false);
        }
        timer = idleNanos == Long.MAX_VALUE ? null : thread.schedule(this::step, idleNanos, TimeUnit.NANOSECONDS);
    }

    private boolean mayPost(long nowNanos) {
        return !held && (outbox == null || !outbox.isPaused(nowNanos));
    }

    private void postNext(int worker) throws IOException {
        int lane;
        long id;
        Optional<ObjectNode> body;
        synchronized (this) {
            long now = clocks.nanos();
            OptionalInt next = mayPost(now)
                    ? lanes.take(worker, now, outbox == null ? Long.MAX_VALUE : outbox.firstUnwrittenId())
                    : OptionalInt.empty();
            if (next.isEmpty()) {
                return;
            }
            lane = next.getAsInt();
            id = lanes.first(lane);
            body = Optional.ofNullable(bodies.remove(id));
            body.ifPresent(cached -> inFlight.put(lane, cached));
        }
        if (body.isEmpty() && outbox != null) {
            try {
                body = outbox.read(id);
            } catch (IOException e) {
                synchronized (this) {
                    lanes.free(lane);
                }
                throw e;
            }
        }
        body.ifPresentOrElse(found -> attempt(found).whenCompleteAsync(
                (answer, failure) -> attempted(lane, id, found, answer, failure), thread), () -> {
                    LOG.error("OUTBOX | event {} is damaged in its store: it is not sent", id);
                    receiver.lost();
                    release(lane, false);
                });
    }

    private CompletionStage<WebhookAnswer> attempt(ObjectNode body) {
        try {
            return receiver.post(body);
        } catch (RuntimeException e) { // one webhook that cannot be sent must not stop the worker
            return CompletableFuture.failedStage(e);
        }
    }

    private void attempted(int lane, long id, ObjectNode body, WebhookAnswer answer, @Nullable Throwable failure) {
        if (failure == null) {
            receiver.answered(body, answer);
        } else {
            receiver.failed(body, failure);
        }
        boolean retry = outbox != null && (failure != null || !answer.successful());
        if (retry && WebhookLanes.isTooOld(id, clocks.ofDay().millis())) {
            receiver.expired(body);
            retry = false;
        }
        release(lane, retry);
    }

    private synchronized void release(int lane, boolean retry) {
        inFlight.remove(lane);
        if (retry) {
            lanes.failed(lane, clocks.nanos());
        } else {
            long id = lanes.done(lane);
            if (outbox != null) {
                outbox.remove(id, clocks.nanos());
            }
        }
        wake();
    }

    /**
     * Stops posting, but still takes answers. Without an outbox the waiting webhooks are {@link Receiver#left}; the lock keeps them ahead of
     * those that are refused from now on.
     */
    synchronized void hold() {
        held = true;
        if (outbox == null) {
            bodies.values().forEach(receiver::left);
            bodies.clear();
        }
    }

    /** Waits for ten seconds at most. The thread ends by itself: an interrupt during a write would close the file below the store. */
    @Override
    public void close() {
        synchronized (this) {
            hold();
            closed = true;
        }
        thread.execute(this::finish);
        try {
            if (!thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                LOG.error("OUTBOX | still writes after {} s, and {} events wait for it: the disk or the server of"
                        + " journal_url is slow", CLOSE_SECONDS, unstored());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void finish() {
        if (outbox != null) {
            outbox.close().forEach(receiver::left);
        } else {
            synchronized (this) {
                inFlight.values().forEach(body -> receiver.failed(body, WebhookException.stopped()));
                inFlight.clear();
            }
        }
        thread.shutdownNow();
    }
}

package starling.media.actor.connection;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import starling.core.member.CloseReason;
import starling.core.signaling.Placement;
import starling.core.terms.SignalingLimits;
import starling.media.port.Clocks;
import starling.media.port.JoinQueue;
import starling.media.port.SignalingSocket;

/**
 * Begins the set-ups that wait in the {@link JoinQueue}, and measures the CPU delay that paces them. At most one begins each time the
 * actors' threads have been once around; on an idle node that is at once. A client that gives up before its turn has cost nothing more.
 * Thread safe.
 */
public final class Turnstile {
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    /** A set-up waits for the actors' threads several times, but only once for its DTLS handshake. */
    private static final int ACTOR_DELAY_WEIGHT = 4;
    /** For the queue and the channel's lookup together: native SDKs give up after 30 s. */
    private static final long JOIN_NANOS = TimeUnit.SECONDS.toNanos(28);
    private static final long PROBE_VALID_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final JoinQueue queue;
    private final LongSupplier handshakeDelayNanos;
    private final Executor threads;
    private final Executor later;
    private final Clocks clocks;
    /** Whether {@link #turn} will be called. */
    private final AtomicBoolean turning = new AtomicBoolean();

    /** Whether a task that measures the delay of the actors' threads is under way. */
    private volatile boolean probing;
    private volatile long probeDueNanos;
    private volatile long probeLateNanos;

    /** @param threads of the actors; takes tasks in their order */
    public Turnstile(JoinQueue queue, LongSupplier handshakeDelayNanos, Executor threads, Clocks clocks) {
        this(queue, handshakeDelayNanos, threads, clocks.timers().delayed(Duration.ofNanos(RETRY_NANOS), threads),
                clocks);
    }

    /** @param later runs a task on {@code threads} after {@link #RETRY_NANOS} */
    Turnstile(JoinQueue queue, LongSupplier handshakeDelayNanos, Executor threads, Executor later, Clocks clocks) {
        this.queue = queue;
        this.handshakeDelayNanos = handshakeDelayNanos;
        this.threads = threads;
        this.later = later;
        this.clocks = clocks;
        queue.startWith(this::wake);
    }

    /**
     * @param question where the client belongs; asked when it is its turn
     * @return to be cancelled if the client leaves
     */
    CompletionStage<Placement> enter(SignalingSocket socket, Supplier<CompletionStage<Placement>> question) {
        CompletableFuture<Boolean> queued = socket.ticket().map(ticket -> queue.redeem(socket.client(), ticket))
                .orElseGet(() -> queue.add(socket.client()).turn());
        CompletableFuture<CompletableFuture<Placement>> asked = queued.thenApply(begins -> begins
                ? question.get().toCompletableFuture()
                : CompletableFuture.completedFuture(new Placement.Refused(CloseReason.NODE_OVERLOADED)));
        CompletableFuture<Placement> answer = asked.thenCompose(placement -> placement);
        long leftNanos = JOIN_NANOS - queuedNanos(socket);
        if (leftNanos < SignalingLimits.STANDARD.placed().toNanos()) { // otherwise the protocol's own deadline comes first
            var unused = clocks.timers().completeOnTimeout(answer,
                    new Placement.Refused(CloseReason.CHANNEL_UNAVAILABLE),
                    Duration.ofNanos(leftNanos));
        }
        // A cancellation does not reach the stages that a future depends on by itself.
        var unused = answer.whenComplete((placement, left) -> {
            queued.cancel(false);
            asked.minimalCompletionStage().thenAccept(placing -> placing.cancel(false));
        });
        return answer;
    }

    /** How long the client was in the queue before its WebSocket opened. */
    long queuedNanos(SignalingSocket socket) {
        return socket.ticket().map(queue::waitedNanos).orElse(0L);
    }

    private void wake() {
        if (turning.compareAndSet(false, true)) {
            turn();
        }
    }

    private void turn() {
        if (queue.waiting() > 0
                && queue.startNext(Math.max(ACTOR_DELAY_WEIGHT * actorDelayNanos(), handshakeDelayNanos.getAsLong()))) {
            threads.execute(this::turn);
            return;
        }
        turning.set(false); // before the queue is read, so that a client that enters now is not missed
        if (queue.waiting() > 0 && turning.compareAndSet(false, true)) {
            later.execute(this::turn);
        }
    }

    /** The probe comes from a timer, as the pool runs tasks of its own threads before those from outside, such as network input. */
    private long actorDelayNanos() {
        long now = clocks.nanos();
        if (!probing) {
            if (now - probeDueNanos - probeLateNanos > PROBE_VALID_NANOS) {
                probeLateNanos = 0;
            }
            probing = true;
            probeDueNanos = now + RETRY_NANOS;
            later.execute(() -> {
                probeLateNanos = clocks.nanos() - probeDueNanos;
                probing = false;
            });
        }
        return Math.max(probeLateNanos, now - probeDueNanos);
    }
}

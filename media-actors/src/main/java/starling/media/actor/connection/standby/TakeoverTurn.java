package starling.media.actor.connection.standby;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.media.actor.command.ControlQueue;

/** The place of one takeover in the {@link ControlQueue}. Used by its {@link StandbyActor}. */
@NullMarked
final class TakeoverTurn {
    private ControlQueue.@Nullable Job job;
    private boolean started;
    /** Somebody waits, so that no job of this takeover queues. */
    private boolean urgent;

    /** Queues it, unless it already has a place. */
    void request(ControlQueue queue, ControlQueue.Kind kind, Runnable start) {
        if (job == null) {
            job = queue.add(kind, start);
        }
        if (urgent) {
            job.expedite();
        }
    }

    void expedite() {
        urgent = true;
        if (job != null) {
            job.expedite();
        }
    }

    /** The queue's message can arrive after {@link #end}. */
    void onStarted() {
        started = job != null;
    }

    boolean hasStarted() {
        return started;
    }

    Optional<ControlQueue.Job> job() {
        return Optional.ofNullable(job);
    }

    /** Gives up its place. It can be requested again. */
    void end() {
        if (job != null) {
            job.end();
        }
        job = null;
        started = false;
    }
}

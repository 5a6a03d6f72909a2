package starling.api.jobs;

import org.jspecify.annotations.NullMarked;

/** What a job's thread shares with its queue. */
@NullMarked
final class JobRun {
    /** This attempt was running when its node stopped or died. */
    final boolean recovered;
    /** The task is to end in good order. */
    volatile boolean canceled;
    /** The node stops: the task kills its programs, and the next start runs it again. */
    volatile boolean abandoned;
    /** A percentage; 100 for a stream whose media flows. */
    volatile int progress;

    JobRun(boolean recovered) {
        this.recovered = recovered;
    }

    boolean mustEnd() {
        return canceled || abandoned;
    }
}

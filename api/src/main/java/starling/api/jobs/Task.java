package starling.api.jobs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** The work of one kind of job. */
@NullMarked
interface Task {

    /** How many this node runs at once. */
    int limit();

    /**
     * Returns the job with what this node adds to it.
     *
     * @throws JobException if this node would not run it
     */
    Job accept(Job job);

    /**
     * Blocks until the job has ended. Its exception's message becomes the job's {@code error}, so it must have no secret.
     *
     * @param outcome takes more fields of the job, also before a failure
     */
    void run(Job job, JobRun run, ObjectNode outcome) throws IOException, InterruptedException;
}

package starling.media.port;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadFactory;

/** Helpers for work on background threads. */
public final class Threads {
    private Threads() {}

    /** Makes threads that do not keep the process alive. */
    public static ThreadFactory daemon(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    /** The failure of a future without the wrappers that dependent stages add. */
    public static Throwable unwrap(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof CompletionException && cause != null ? unwrap(cause) : failure;
    }
}

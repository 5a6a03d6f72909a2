package starling.api.child;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** A program that a command or a job runs. It never outlives this process, even if that is killed. */
@NullMarked
public final class ChildProcess implements AutoCloseable {
    public static final long POLL_MILLIS = 200;
    private static final long FINISH_MILLIS = 5_000;

    private final Process process;
    private final Thread reader;

    /** Without input. It is killed if this process is. */
    public ChildProcess(ProcessBuilder builder, Consumer<String> lines) throws IOException {
        this(builder, "", "kill -9 \"$0\"", lines);
    }

    /**
     * @param input the whole standard input
     * @param orphaned a shell command that ends the process {@code $0} when this process has been killed
     * @param lines takes standard output and standard error, on another thread
     */
    public ChildProcess(ProcessBuilder builder, String input, String orphaned, Consumer<String> lines)
            throws IOException {
        process = builder.redirectErrorStream(true).start();
        // The guard's input ends when this process does. Ctrl-C must not end it earlier.
        Process guard = new ProcessBuilder("sh", "-c", "trap '' INT; read -r _; " + orphaned,
                Long.toString(process.pid())).directory(builder.directory()).start();
        var unused = process.onExit().thenRun(guard::destroyForcibly); // its process id may be given to another process
        reader = new Thread(() -> process.inputReader(StandardCharsets.UTF_8).lines().forEach(lines), "child-output");
        reader.setDaemon(true);
        reader.start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Waits so long at most for the end, and then until all output has been passed on. */
    public boolean hasEnded(long millis) {
        try {
            if (!process.waitFor(millis, TimeUnit.MILLISECONDS)) {
                return false;
            }
            reader.join(FINISH_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return true;
    }

    /** Only after its end. */
    public int exitCode() {
        return process.exitValue();
    }

    public boolean hasFailed() {
        return !process.isAlive() && process.exitValue() != 0;
    }

    /** Sends SIGTERM. Unlike {@link Process#destroy}, the handle leaves the output open. */
    public void terminate() {
        process.toHandle().destroy();
    }

    public void kill() {
        process.toHandle().destroyForcibly();
    }

    /** Gives the program time to finish by itself, then terminates it, then kills it. */
    @Override
    public void close() {
        if (!hasEnded(FINISH_MILLIS)) {
            terminate();
        }
        if (!hasEnded(FINISH_MILLIS)) {
            kill();
            hasEnded(FINISH_MILLIS);
        }
    }
}

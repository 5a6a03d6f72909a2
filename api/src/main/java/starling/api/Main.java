package starling.api;

import java.io.PrintStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import starling.api.start.Arguments;
import starling.api.start.NodeStart;
import starling.api.start.RunningProcess;
import starling.api.start.StartException;
import starling.api.start.Version;
import starling.media.engine.CipherWarmUp;

/** One node as a process. A mistake of the operator is one line on standard error and exit code 2, what may pass by itself 1. */
public final class Main {
    static final int FAILED = 1;
    static final int NOT_STARTED = 2;

    private final PrintStream out;
    private final NodeStart nodeStart;

    Main(PrintStream out, NodeStart nodeStart) {
        this.out = out;
        this.nodeStart = nodeStart;
    }

    /** Runs until the process is told to end. */
    public static void main(String[] args) {
        Locale.setDefault(Locale.ROOT); // for the libraries; our own code names its locale
        CipherWarmUp.start();
        Optional<RunningProcess> running = Optional.empty();
        try {
            running = new Main(System.out, new EventLoopNodeStart()).start(args);
        } catch (StartException e) {
            System.err.println(e.getMessage());
            System.exit(e.mayPass() ? FAILED : NOT_STARTED);
        } catch (RuntimeException | Error e) {
            e.printStackTrace();
            System.exit(FAILED);
        }
        running.ifPresent(node -> {
            Thread stop = new Thread(node::stop, "stop");
            Runtime.getRuntime().addShutdownHook(stop);
            node.whenFailed(() -> System.exit(FAILED));
        });
    }

    /** Empty if only a question was answered. */
    Optional<RunningProcess> start(String... args) throws StartException {
        try {
            return answerOrRun(args);
        } catch (InvalidPathException e) {
            throw StartException.of(e);
        }
    }

    private Optional<RunningProcess> answerOrRun(String... args) throws StartException {
        Arguments arguments = Arguments.parse(args);
        if (arguments.help()) {
            out.print(Arguments.USAGE);
            return Optional.empty();
        }
        if (arguments.version()) {
            out.println("Starling " + Version.current());
            return Optional.empty();
        }
        Optional<Path> pidFile = Optional.ofNullable(System.getProperty("starling.pid_file")).map(Path::of);
        return Optional.of(RunningProcess.start(arguments, pidFile, nodeStart, out));
    }
}

package starling.api.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.filter.ThresholdFilter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.MarkerFactory;
import starling.cluster.drain.MoveLog;
import starling.cluster.journal.VanishedSessions;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.settings.LogSettings;
import starling.core.text.TerminalText;

/**
 * The node's log files, which {@link LogFile} lists. What the process logs goes to {@code sora.jsonl}, {@code cluster.jsonl},
 * {@code internal.jsonl} and {@code api.jsonl}, its warnings to standard error, too; other files are written by those who know
 * their lines. Any thread.
 */
public final class LogFiles implements AutoCloseable {
    /** The logger of the API's calls: one line to it is one line in {@code api.jsonl}. */
    public static final String CALLS = "starling.api.calls";

    /** On a line that standard error is told in other words. */
    public static final Marker NOT_ON_CONSOLE = MarkerFactory.getMarker("NOT_ON_CONSOLE");

    private static final int LINES_PER_KIND = 20;
    private static final int INTERNAL_LINES_PER_LOGGER = 200;
    private static final int KIND_CHARS = 30;
    private static final List<String> CLUSTER_LOGGERS = List.of("akka.cluster", "akka.remote", "akka.coordination",
            "starling.cluster");
    /** Tell of every attempt at a node that is down, and of every start and end: 75 lines a node. */
    private static final List<String> NOISE = List.of("org.apache.ratis.util.LifeCycle",
            "org.apache.ratis.server.leader.LogAppender",
            // Logs an error for a node name with an IPv6 address, and then succeeds with the name in quotes.
            "org.apache.ratis.util.JmxRegister");

    /** Warns of what belongs to the stop of several nodes: nobody has to look. */
    private static final String SHUTDOWN = "akka.actor.CoordinatedShutdown";
    /** Warns of much that somebody should look at, but while the node stops, and of what the former leader still sends. */
    private static final String LEDGER = "org.apache.ratis.";
    private static final String FORMER_LEADER = "{}: Failed to recognize {} as leader";

    /** What must be told is told, however much it is: as much as was open on a node. */
    private static final List<String> REPORTS = List.of(VanishedSessions.class.getName(), MoveLog.class.getName());

    private final LogWriter writer = new LogWriter();
    private final ConnectionNames names = new ConnectionNames();
    private final JsonlFormat format;
    private final Path dir;
    private final LogSettings settings;
    private final Map<LogFile, JsonLines> lines = new ConcurrentHashMap<>();
    private final List<ClientLines> budgets = new CopyOnWriteArrayList<>();
    private volatile boolean stopping;

    private LogFiles(Path dir, LogSettings settings, String nodeName, String version) {
        this.dir = dir;
        this.settings = settings;
        this.format = new JsonlFormat(nodeName, version, names);
    }

    /** Sends everything the process logs from now on to files in {@code dir}, which exists and is writable. */
    public static LogFiles start(Path dir, LogSettings settings, String nodeName, String version) {
        LogFiles files = new LogFiles(dir, settings, nodeName, version);
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        files.configure(context);
        return files;
    }

    /** A file for lines that are JSON already; the same object however often it is asked for. */
    public JsonLines lines(LogFile file) {
        return lines.computeIfAbsent(file, asked -> new JsonLines(writer, open(asked)));
    }

    /** Where lines of that time and later are, the oldest first; none if that cannot be told. */
    public List<Path> since(LogFile file, Instant time) {
        try {
            return OldFiles.since(dir.resolve(file.fileName()), time);
        } catch (IOException e) {
            LoggerFactory.getLogger(LogFiles.class).warn("LOG-FILES-NOT-LISTED | {}: {}", file.fileName(),
                    e.toString());
            return List.of();
        }
    }

    /**
     * A limit for what clients cause.
     *
     * @param what is written, for the operator
     * @param mibPerMinute of it
     */
    public ClientLines budget(String what, int mibPerMinute) {
        ClientLines budget = new ClientLines(what, mibPerMinute, System::nanoTime, new SplittableRandom());
        budgets.add(budget);
        return budget;
    }

    /** Of this moment. */
    public LogCounts counts() {
        return new LogCounts(writer.lost(), budgets.stream().mapToLong(ClientLines::suppressed).sum(),
                writer.failing());
    }

    /**
     * Who is told, at once and from now on, whether some file cannot be written. Called on the thread that writes the files:
     * must not block.
     */
    public void whenFailing(Consumer<Boolean> listener) {
        writer.whenFailing(listener);
    }

    /**
     * Lines about a connection have its name from now on.
     *
     * @param node tells it, empty if it knows none; asked by any thread, must not block
     */
    public void namesKnownBy(Function<ConnectionId, String> node) {
        names.knownBy(node);
    }

    /** {@code signaling.jsonl}, with the limits of {@link #budget}. */
    public SignalingLog signaling(ClientLines strangers, ClientLines members) {
        return new SignalingLog(lines(LogFile.SIGNALING), strangers, members, names, InstantSource.system());
    }

    /** The node stops: what belongs to that is no problem from now on. */
    public void stopping() {
        stopping = true;
    }

    private JsonlFile open(LogFile file) {
        return new JsonlFile(dir.resolve(file.fileName()), Rotation.of(settings, file));
    }

    private void configure(LoggerContext context) {
        Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.INFO);
        root.addAppender(start(context, new Internals()));
        context.getLogger("starling").setLevel(Level.INFO);
        NOISE.forEach(name -> context.getLogger(name).setLevel(Level.OFF));
        root.addAppender(start(context, new Problems(LogFile.SORA, List.of("sora"), false)));
        root.addAppender(console(context));
        AppenderBase<ILoggingEvent> cluster = start(context,
                new Problems(LogFile.CLUSTER, List.of("sora", "cluster"), true));
        for (String name : CLUSTER_LOGGERS) {
            context.getLogger(name).setLevel(Level.INFO);
            context.getLogger(name).addAppender(cluster);
        }
        Logger calls = context.getLogger(CALLS);
        calls.setAdditive(false);
        calls.addAppender(start(context, new Calls()));
    }

    private static AppenderBase<ILoggingEvent> start(LoggerContext context, AppenderBase<ILoggingEvent> appender) {
        appender.setContext(context);
        appender.start();
        return appender;
    }

    private ConsoleAppender<ILoggingEvent> console(LoggerContext context) {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern(
                "%d{HH:mm:ss.SSS} %-5level %logger{0} %replace(%.-2048msg){'" + TerminalText.CONTROL + "', '?'}%n");
        encoder.start();
        ThresholdFilter warnings = new ThresholdFilter();
        warnings.setLevel("WARN");
        warnings.start();
        KindLimit limit = new KindLimit();
        limit.start();
        ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        console.setContext(context);
        console.setTarget("System.err");
        console.setEncoder(encoder);
        console.addFilter(warnings);
        console.addFilter(limit);
        console.start();
        return console;
    }

    /** Clients cause some warnings, and a daemon's standard error is a file, too. Several threads ask at once. */
    private final class KindLimit extends Filter<ILoggingEvent> {
        private final RateLimit limit = new RateLimit(LINES_PER_KIND);

        @Override
        public synchronized FilterReply decide(ILoggingEvent event) {
            if (isRoutine(event) || event.getMarkerList() != null && event.getMarkerList().contains(NOT_ON_CONSOLE)) {
                return FilterReply.DENY;
            }
            return isReport(event) || limit.pass(kind(event), System.nanoTime()) != RateLimit.SUPPRESS
                    ? FilterReply.NEUTRAL
                    : FilterReply.DENY;
        }
    }

    private boolean isRoutine(ILoggingEvent event) {
        if (event.getLevel().levelInt >= Level.ERROR_INT) {
            return false;
        }
        return event.getLoggerName().equals(SHUTDOWN) || event.getLoggerName().startsWith(LEDGER)
                && (stopping || String.valueOf(event.getMessage()).startsWith(FORMER_LEADER));
    }

    private static boolean isReport(ILoggingEvent event) {
        return REPORTS.contains(event.getLoggerName());
    }

    /** Libraries put what varies into the text, an address a stranger asked for among it: their lines are told apart by how they begin. */
    private static String kind(ILoggingEvent event) {
        String text = event.getMessage();
        boolean varies = ofLibrary(event.getLoggerName()) && !aboutCluster(event.getLoggerName()) && text != null;
        return event.getLoggerName() + (varies ? text.substring(0, Math.min(text.length(), KIND_CHARS)) : text);
    }

    private static boolean ofLibrary(String logger) {
        return !logger.startsWith("starling.");
    }

    private static boolean aboutCluster(String logger) {
        return CLUSTER_LOGGERS.stream().anyMatch(logger::startsWith);
    }

    /** Stops taking lines, writes those that wait. */
    @Override
    public void close() {
        ((LoggerContext) LoggerFactory.getILoggerFactory()).stop();
        writer.close();
    }

    /**
     * Formats a message before it takes the appender's lock. An argument's {@code toString} may wait for a lock whose holder
     * is about to log, as in the Raft library.
     */
    private abstract static class FileAppender extends AppenderBase<ILoggingEvent> {
        @Override
        @SuppressWarnings("UnsynchronizedOverridesSynchronized")
        public void doAppend(ILoggingEvent event) {
            event.getFormattedMessage();
            super.doAppend(event);
        }
    }

    /** Lines of {@code sora.jsonl} and {@code cluster.jsonl}. Logback calls one appender from one thread at a time. */
    private final class Problems extends FileAppender {
        private final JsonlFile file;
        private final List<String> domain;
        private final boolean ofCluster;
        private final RateLimit limit = new RateLimit(LINES_PER_KIND);
        private final SplittableRandom random = new SplittableRandom();

        Problems(LogFile name, List<String> domain, boolean ofCluster) {
            this.file = open(name);
            this.domain = domain;
            this.ofCluster = ofCluster;
        }

        @Override
        protected void append(ILoggingEvent event) {
            if (!ofCluster && event.getLevel().levelInt < Level.WARN_INT && aboutCluster(event.getLoggerName())) {
                return;
            }
            if (!ofCluster && event.getLevel().levelInt < Level.WARN_INT && ofLibrary(event.getLoggerName())) {
                return;
            }
            if (isRoutine(event)) {
                return;
            }
            int suppressed = isReport(event) ? 0 : limit.pass(kind(event), System.nanoTime());
            if (suppressed != RateLimit.SUPPRESS) {
                writer.write(file, format.problem(event, domain, SessionId.random(random).value(), suppressed));
            }
        }
    }

    /** Lines of {@code internal.jsonl}: everything, in an amount that no library exceeds. */
    private final class Internals extends FileAppender {
        private final JsonlFile file = open(LogFile.INTERNAL);
        private final RateLimit limit = new RateLimit(INTERNAL_LINES_PER_LOGGER);
        private final SplittableRandom random = new SplittableRandom();

        @Override
        protected void append(ILoggingEvent event) {
            int suppressed = limit.pass(event.getLoggerName(), System.nanoTime());
            if (suppressed != RateLimit.SUPPRESS) {
                writer.write(file, format.problem(event, List.of("sora", "internal"),
                        SessionId.random(random).value(), suppressed));
            }
        }
    }

    private final class Calls extends FileAppender {
        private final JsonlFile file = open(LogFile.API);

        @Override
        protected void append(ILoggingEvent event) {
            writer.write(file, format.call(event));
        }
    }
}

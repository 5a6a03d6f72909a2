package starling.partition.simulation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;
import starling.api.log.LogFiles;

/** Hands what the nodes log to the simulation on the logging thread. */
final class NodeLog extends UnsynchronizedAppenderBase<ILoggingEvent> {
    private static final ThreadLocal<Consumer<ILoggingEvent>> READER = ThreadLocal.withInitial(() -> line -> {});

    static {
        LoggerContext context = context();
        context.reset();
        NodeLog log = new NodeLog();
        log.start();
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.INFO);
        root.addAppender(log);
        context.getLogger(LogFiles.CALLS).setLevel(Level.OFF);
    }

    @SuppressWarnings("LockOnNonEnclosingClassLiteral") // SLF4J holds it while another thread initializes it
    private static LoggerContext context() {
        synchronized (LoggerFactory.class) {
            return (LoggerContext) LoggerFactory.getILoggerFactory();
        }
    }

    static void readBy(Consumer<ILoggingEvent> reader) {
        READER.set(reader);
    }

    @Override
    protected void append(ILoggingEvent line) {
        READER.get().accept(line);
    }
}

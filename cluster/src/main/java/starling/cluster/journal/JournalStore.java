package starling.cluster.journal;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.cluster.node.NodeName;
import starling.cluster.node.NodeStartException;
import starling.core.settings.JournalSettings;

/**
 * The database of a node's journal: checked before anything is started on it, so that a damaged one is told in one line.
 * By default a file below {@code data_dir}, by configuration a PostgreSQL server. Any thread.
 */
public final class JournalStore implements JournalStorage {
    private static final Logger LOG = LoggerFactory.getLogger(JournalStore.class);
    private static final String USER = "sa";
    private static final int H2_FILE_IS_LOCKED = 90020;
    private static final long MARK_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Config config;
    private final Optional<Path> markerFile;
    private final NodeName node;
    /** Null after a failure. */
    private Connection connection;
    private long markedNanos;
    private long latest;
    private boolean complained;

    private JournalStore(Config config, Connection connection, Optional<Path> markerFile, NodeName node) {
        this.config = config;
        this.connection = connection;
        this.markerFile = markerFile;
        this.node = node;
        this.markedNanos = System.nanoTime() - MARK_INTERVAL_NANOS;
    }

    /**
     * Opens the journal of a node, creates it at the first start.
     *
     * @throws NodeStartException with one line that says what is wrong and what to do
     */
    public static JournalStore open(JournalSettings settings, Path dataDir, NodeName node) {
        return settings.url().isEmpty()
                ? openFile(dataDir.toAbsolutePath().normalize().resolve("journal"), node)
                : openServer(settings, node);
    }

    /** A damaged file is set aside: a report about old sessions keeps no node from serving. */
    private static JournalStore openFile(Path dir, NodeName node) {
        JournalFile file = new JournalFile(dir, node);
        try {
            Files.createDirectories(dir);
            long expected = file.check();
            try {
                return openFile(file, node, expected);
            } catch (SQLException e) {
                if (e.getErrorCode() == H2_FILE_IS_LOCKED) {
                    throw refusal(dir, "is in use by another process", "one node per data_dir", e);
                }
                file.setAside("cannot be read: " + JournalServer.firstLine(e));
                return openFile(file, node, 0);
            }
        } catch (SQLException | IOException e) {
            throw refusal(dir, "cannot be used: " + JournalServer.firstLine(e), "a directory that this node may write",
                    e);
        }
    }

    private static JournalStore openFile(JournalFile file, NodeName node, long expected)
            throws SQLException, IOException {
        String url = url(file.dir());
        JournalStore store = new JournalStore(config("slick.jdbc.H2Profile$", "org.h2.Driver", url, USER, ""),
                DriverManager.getConnection(url, USER, ""), Optional.of(file.marker()), node);
        try {
            store.createTables("h2");
            long last = store.last();
            if (last < expected) {
                file.keepCopy("ends at record " + last + " although record " + expected + " was written");
            }
            new JournalMarker(node.value(), last).write(file.marker());
            return store;
        } catch (SQLException | IOException e) {
            store.abandon();
            throw e;
        }
    }

    private static JournalStore openServer(JournalSettings settings, NodeName node) {
        String url = settings.url().get();
        String password = JournalServer.password(settings);
        try {
            Connection connection = JournalServer.connect(settings, password);
            JournalStore store = new JournalStore(config("slick.jdbc.PostgresProfile$", "org.postgresql.Driver", url,
                    settings.user(), password), connection, Optional.empty(), node);
            store.createTables("postgres");
            return store;
        } catch (SQLException e) {
            throw JournalServer.refusal(settings, e);
        } catch (IOException e) {
            throw new IllegalStateException("the tables' definition is part of the program", e);
        }
    }

    private static Config config(String profile, String driver, String url, String user, String password) {
        Map<String, Object> values = new HashMap<>();
        String slick = "akka-persistence-jdbc.shared-databases.slick.";
        values.put("akka.persistence.journal.plugin", "jdbc-journal");
        values.put("akka.persistence.snapshot-store.plugin", "jdbc-snapshot-store");
        values.put("jdbc-journal.use-shared-db", "slick");
        values.put("jdbc-snapshot-store.use-shared-db", "slick");
        values.put("jdbc-read-journal.use-shared-db", "slick");
        values.put(slick + "profile", profile);
        values.put(slick + "db.url", url);
        values.put(slick + "db.user", user);
        values.put(slick + "db.password", password);
        values.put(slick + "db.driver", driver);
        // One actor writes, one record after the other.
        values.put(slick + "db.numThreads", 1);
        values.put(slick + "db.maxConnections", 1);
        values.put(slick + "db.minConnections", 1);
        values.put(slick + "db.queueSize", 100);
        values.put(slick + "db.connectionTimeout", 10_000);
        // The driver of the file calls connections valid whose database a full disk has closed.
        values.put(slick + "db.connectionTestQuery", "SELECT 1");
        return ConfigFactory.parseMap(values);
    }

    /** What the local actor system needs to write here. */
    @Override
    public Config config() {
        return config;
    }

    private void createTables(String dialect) throws SQLException, IOException {
        try (ResultSet found = connection.getMetaData().getTables(null, null, "%",
                new String[]{"TABLE", "BASE TABLE"})) {
            while (found.next()) {
                if (found.getString("TABLE_NAME").equalsIgnoreCase("event_journal")) {
                    return;
                }
            }
        }
        String resource = "/schema/" + dialect + "/" + dialect + "-create-schema.sql";
        try (InputStream in = JournalStore.class.getResourceAsStream(resource);
                Statement statement = connection.createStatement()) {
            for (String part : new String(in.readAllBytes(), StandardCharsets.UTF_8).split(";")) {
                if (!part.isBlank()) {
                    statement.execute(part);
                }
            }
        }
    }

    /** Reads everything once; the last record of this node, 0 before the first. */
    private long last() throws SQLException {
        return Math.max(
                number("SELECT COALESCE(MAX(\"sequence_number\"), 0), SUM(LENGTH(\"event_payload\"))"
                        + " FROM \"event_journal\" WHERE \"persistence_id\" = ?"),
                number("SELECT COALESCE(MAX(\"sequence_number\"), 0), SUM(LENGTH(\"snapshot_payload\"))"
                        + " FROM \"snapshot\" WHERE \"persistence_id\" = ?"));
    }

    private long number(String query) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(query)) {
            statement.setString(1, SessionsJournal.persistenceId(node).id());
            try (ResultSet result = statement.executeQuery()) {
                result.next();
                return result.getLong(1);
            }
        }
    }

    /** The record with this number was written; noted on the disk once a second at most. False: that is not possible. */
    @Override
    public synchronized boolean written(long sequence) {
        latest = sequence;
        long now = System.nanoTime();
        if (markerFile.isPresent() && now - markedNanos >= MARK_INTERVAL_NANOS) {
            markedNanos = now;
            mark();
        }
        return !complained;
    }

    private void mark() {
        try {
            // The note must not reach the disk before what it tells of.
            execute("CHECKPOINT SYNC");
            new JournalMarker(node.value(), latest).write(markerFile.get());
            complained = false;
        } catch (SQLException | IOException e) {
            if (!complained) {
                complained = true;
                LOG.error("JOURNAL | {} cannot be written: free or repair the disk", markerFile.get(), e);
            }
        }
    }

    /**
     * Something could not be written or read. A full disk closes the file's database below its connections; what is still
     * asked of one of them after another has opened it again would close that too, without anybody's noticing.
     */
    @Override
    public synchronized void disconnect() {
        try (Connection closing = connection) {
            connection = null;
        } catch (SQLException e) {
            LOG.debug("connection of the journal not closed", e);
        }
    }

    /** The file's database stays open without connections: it must let go of a file that is to be moved. */
    private void abandon() {
        try {
            execute("SHUTDOWN IMMEDIATELY");
        } catch (SQLException e) {
            LOG.debug("damaged journal not closed properly", e);
        }
        disconnect();
    }

    /** On the file's database. */
    private void execute(String command) throws SQLException {
        if (connection == null) {
            connection = DriverManager.getConnection(url(markerFile.get().getParent()), USER, "");
        }
        try (Statement statement = connection.createStatement()) {
            statement.execute(command);
        }
    }

    private static String url(Path dir) {
        return H2File.url(dir.resolve(JournalFile.NAME)) + ";DB_CLOSE_DELAY=-1";
    }

    /** After the actor that writes has ended. */
    @Override
    public synchronized void close() {
        try {
            if (markerFile.isPresent()) {
                if (latest > 0) {
                    mark();
                }
                execute("SHUTDOWN");
            }
        } catch (SQLException e) {
            LOG.warn("JOURNAL | not closed properly", e);
        }
        disconnect();
    }

    static NodeStartException refusal(Path dir, String what, String expected, Exception cause) {
        return new NodeStartException("the sessions journal " + dir + " " + what + " (expected: " + expected + ")",
                cause);
    }
}

package starling.cluster.journal;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import starling.cluster.node.NodeName;
import starling.core.settings.JournalSettings;

/**
 * A node's journal and outbox without the node. Each {@link #write} commits the next number to both, as Akka's plugin and the
 * outbox would. As a program it writes until it is killed, and prints each acknowledged number.
 */
final class StoreProcess implements AutoCloseable {
    static final JournalSettings IN_FILE = new JournalSettings(Optional.empty(), "starling", Optional.empty());
    static final NodeName NODE = new NodeName("node-01@127.0.0.1");
    /** So many of the latest records are never deleted. */
    static final int KEPT = 10;

    private final JournalStore journal;
    private final OutboxStore outbox;
    private final Connection plugin;
    private long lastInJournal;
    private long lastInOutbox;

    /** @throws AssertionError if a store lacks one of the records up to {@code acknowledged} that were not deleted */
    StoreProcess(Path dir, long acknowledged) throws SQLException, IOException {
        journal = JournalStore.open(IN_FILE, dir, NODE);
        outbox = OutboxStore.open(IN_FILE, dir, NODE);
        plugin = DriverManager.getConnection(
                journal.config().getString("akka-persistence-jdbc.shared-databases.slick.db.url"), "sa", "");
        try (Connection other = DriverManager.getConnection(H2File.url(dir.resolve("journal/outbox")), "sa", "")) {
            lastInOutbox = check(other, "webhook_outbox", "id", "body", acknowledged);
        }
        lastInJournal = check(plugin, "\"event_journal\"", "\"sequence_number\"", "\"event_payload\"", acknowledged);
    }

    private static long check(Connection connection, String table, String id, String body, long acknowledged)
            throws SQLException {
        try (Statement statement = connection.createStatement()) {
            // H2 reuses space after 45 s, and only then loses commits.
            statement.execute("SET RETENTION_TIME 0");
            try (ResultSet rows = statement
                    .executeQuery("SELECT " + id + ", " + body + " FROM " + table + " ORDER BY 1")) {
                long last = 0;
                long unbroken = 0;
                while (rows.next()) {
                    unbroken = rows.getLong(1) == last + 1 ? unbroken + 1 : 1;
                    last = rows.getLong(1);
                    if (!Arrays.equals(body(last), rows.getBytes(2))) {
                        throw new AssertionError(table + " has a wrong body in record " + last);
                    }
                }
                if (last < acknowledged || unbroken < Math.min(KEPT, last)) {
                    throw new AssertionError(table + " ends with " + unbroken + " records up to " + last + ", but "
                            + acknowledged + " was acknowledged");
                }
                return last;
            }
        }
    }

    /** Mostly small; some span several blocks, so that a kill can cut off their write. */
    static byte[] body(long number) {
        Random random = new Random(number * 0x9E3779B97F4A7C15L);
        byte[] body = new byte[random.nextInt(5) == 0 ? random.nextInt(20_000) : 100];
        random.nextBytes(body);
        return body;
    }

    /** Returns the number that both stores have now. */
    long write() throws SQLException, IOException {
        long next = Math.min(lastInJournal, lastInOutbox) + 1;
        if (lastInJournal < next) {
            writeJournal(next);
            lastInJournal = next;
        }
        if (lastInOutbox < next) {
            List<Long> delivered = next % KEPT == 0
                    ? LongStream.rangeClosed(next - 2 * KEPT + 1, next - KEPT).boxed().toList()
                    : List.of();
            outbox.write(List.of(new OutboxStore.Entry(next, 0, body(next))), delivered);
            lastInOutbox = next;
        }
        return next;
    }

    private void writeJournal(long number) throws SQLException {
        try (PreparedStatement insert = plugin.prepareStatement("INSERT INTO \"event_journal\""
                + " VALUES(DEFAULT, FALSE, ?, ?, '', 0, '', ?, 0, '', NULL, NULL, NULL)");
                Statement delete = plugin.createStatement()) {
            insert.setString(1, SessionsJournal.persistenceId(NODE).id());
            insert.setLong(2, number);
            insert.setBytes(3, body(number));
            insert.execute();
            if (number % 200 == 0) {
                delete.execute("DELETE FROM \"event_journal\" WHERE \"sequence_number\" <= " + (number - KEPT));
            }
        }
        journal.written(number);
    }

    @Override
    public void close() throws SQLException {
        plugin.close();
        outbox.close();
        journal.close();
    }

    /** Takes the data directory and the last acknowledged number. */
    public static void main(String[] args) throws Exception {
        try (StoreProcess stores = new StoreProcess(Path.of(args[0]), Long.parseLong(args[1]))) {
            // The error ends a process whose test has gone.
            while (!System.out.checkError()) {
                System.out.println(stores.write());
            }
        }
    }
}

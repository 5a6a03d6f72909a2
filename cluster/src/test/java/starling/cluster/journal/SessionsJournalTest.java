package starling.cluster.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.cluster.Await;
import starling.cluster.node.AkkaTransport;
import starling.cluster.node.NodeName;
import starling.cluster.node.NodeStartException;
import starling.core.conf.SettingsReader;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.media.TransportKind;
import starling.core.member.Member;
import starling.core.member.Role;
import starling.core.settings.JournalSettings;
import starling.media.move.StandbyNodes;
import starling.media.port.MovedConnection;

/** Lives of one node after each other, on a real file. */
@Tag("slow")
class SessionsJournalTest {
    private static final NodeName NODE = new NodeName("node-01@127.0.0.1");
    private static final JournalSettings IN_FILE = new JournalSettings(Optional.empty(), "starling", Optional.empty());
    private static final ChannelId ROOM = new ChannelId("room");
    private static final SessionId SESSION = SessionId.random(RandomGenerator.of("L64X128MixRandom"));

    @TempDir
    Path dir;

    /** One process: its journal, and what was told of the one before. */
    static final class Life implements AutoCloseable {
        final AtomicBoolean mayReport;
        volatile boolean failing;
        final BlockingQueue<SessionVanished> told = new LinkedBlockingQueue<>();
        final JournalStore store;
        final SessionsJournal journal;
        private final ActorSystem<Void> system;

        Life(JournalSettings settings, Path dir, boolean mayReport) {
            this(settings, dir, mayReport, "");
        }

        Life(JournalSettings settings, Path dir, boolean mayReport, String akkaSettings) {
            this(settings, dir, mayReport, akkaSettings, vanished -> {});
        }

        Life(JournalSettings settings, Path dir, boolean mayReport, String akkaSettings,
                Consumer<VanishedSessions> setUp) {
            this.mayReport = new AtomicBoolean(mayReport);
            store = JournalStore.open(settings, dir, NODE);
            journal = new SessionsJournal(NODE, store, () -> Instant.EPOCH, new Random());
            journal.vanished().subscribe(told::add);
            setUp.accept(journal.vanished());
            system = ActorSystem.create(Behaviors.empty(), "sfu-node", store.config()
                    .withFallback(ConfigFactory.parseString(akkaSettings))
                    .withFallback(ConfigFactory.parseResources("starling-node.conf"))
                    .withFallback(ConfigFactory.load()));
            journal.start(new AkkaTransport(system), this.mayReport::get, now -> failing = now);
        }

        SessionVanished next() throws InterruptedException {
            return told.poll(20, TimeUnit.SECONDS);
        }

        Life written() throws Exception {
            journal.flush(Duration.ofSeconds(20)).toCompletableFuture().get(20, TimeUnit.SECONDS);
            return this;
        }

        /** The journal itself gives up after two seconds, which a busy disk may need for more. */
        Life end() throws Exception {
            journal.end().toCompletableFuture().get(20, TimeUnit.SECONDS);
            return written();
        }

        /** Without {@link #end} this is a crash to the journal. */
        @Override
        public void close() throws Exception {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
            journal.close();
        }
    }

    @Test
    void shouldTellOnceWhatACrashLeftOpen() throws Exception {
        try (Life first = new Life(IN_FILE, dir, true)) {
            first.journal.events().sessionCreated(ROOM, SESSION);
            first.journal.events().sessionCreated(new ChannelId("closed"), SESSION);
            first.journal.events().sessionDestroyed(new ChannelId("closed"), SESSION);
            first.written();
        }

        try (Life second = new Life(IN_FILE, dir, true)) {
            assertEquals(new SessionVanished(NODE, ROOM, SESSION, Instant.EPOCH, 0, List.of(),
                    SessionVanished.Source.JOURNAL), second.next());
            second.written().end();
        }
        try (Life third = new Life(IN_FILE, dir, true)) {
            third.end();
            assertNull(third.told.poll());
        }
    }

    @Test
    void shouldReportOnlyConnectionsThatAreKnownNotToHaveSurvived() throws Exception {
        Random random = new Random(1);
        ConnectionId lost = ConnectionId.random(random, 1);
        ConnectionId survivor = ConnectionId.random(random, 1);
        ConnectionId alone = ConnectionId.random(random, 1);
        try (Life first = new Life(IN_FILE, dir, true)) {
            Map.of(lost, ROOM, survivor, ROOM, alone, new ChannelId("continued")).forEach((id, channel) -> {
                Member member = new Member(new Member.Ids(id, new ClientId("c"), new BundleId("b"), channel),
                        Role.RECVONLY, true, true, List.of(), Member.Metadata.NONE, "", Optional.empty());
                first.journal.events().sessionCreated(channel, SESSION);
                first.journal.events().connectionCreated(member, SESSION, TransportKind.DIRECT_UDP, 0);
            });
            first.written();
        }
        StandbyNodes.Successor there = new StandbyNodes.Successor("node-02@127.0.0.2", 1);
        Iterator<Object> answers = List.<Object>of(CompletableFuture.failedStage(new TimeoutException()),
                CompletableFuture.completedStage(Map.of(survivor, there, alone, there))).iterator();
        StandbyNodes nodes = (StandbyNodes) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[]{StandbyNodes.class}, (proxy, successors, arguments) -> answers.next());
        try (Life second = new Life(IN_FILE, dir, true, "",
                vanished -> vanished
                        .spareSurvivors(new Survivors(() -> Optional.of(nodes), () -> true, Runnable::run, () -> 0)))) {
            assertEquals(new SessionVanished(NODE, ROOM, SESSION, Instant.EPOCH, 1, List.of(lost),
                    SessionVanished.Source.JOURNAL), second.next());
            second.end();
            assertNull(second.told.poll());
        }
    }

    @Test
    void shouldRememberTheArrivalOfAnEndedConnectionAfterARestart() throws Exception {
        MovedConnection moved = OpenSessionsTest.moved();
        try (Life first = new Life(IN_FILE, dir, true)) {
            first.journal.storeArrivals();
            first.journal.events().connectionMovedHere(moved);
            first.journal.events().connectionDestroyed(moved.member(), SESSION, 0);
            first.written();
        }
        try (Life second = new Life(IN_FILE, dir, true)) {
            StoredArrivals arrivals = second.journal.storeArrivals();
            Await.await("the recovery", arrivals::isRecovered);
            assertEquals(Optional.of(1), arrivals.epoch(moved.member().connectionId()));
        }
    }

    @Test
    void shouldTellNothingAfterAProperEnd() throws Exception {
        try (Life first = new Life(IN_FILE, dir, true)) {
            first.journal.events().sessionCreated(ROOM, SESSION);
            first.written().end();
        }

        try (Life second = new Life(IN_FILE, dir, true)) {
            second.end();
            assertNull(second.told.poll());
        }
    }

    @Test
    void shouldKeepTheReportUntilItMayBeToldAndLeaveItToThePurger() throws Exception {
        try (Life first = new Life(IN_FILE, dir, true)) {
            first.journal.events().sessionCreated(ROOM, SESSION);
            first.written();
        }
        try (Life unsure = new Life(IN_FILE, dir, false)) {
            unsure.end();
            assertNull(unsure.told.poll());
        }
        try (Life returned = new Life(IN_FILE, dir, false)) {
            returned.mayReport.set(true);
            assertNotNull(returned.next());
            returned.journal.events().sessionCreated(ROOM, SESSION);
            returned.written();
        }

        try (Life purged = new Life(IN_FILE, dir, false)) {
            purged.end();
            purged.journal.purged();
            purged.end();
            purged.mayReport.set(true);
            assertNull(purged.told.poll(1500, TimeUnit.MILLISECONDS));
        }
    }

    /** A write that Akka's circuit breaker has given up on can still be committed. Here it is the first write of a process. */
    @Test
    void shouldKeepWritingAfterAWriteThatTimedOutAndWasCommitted() throws Exception {
        JournalStore store = JournalStore.open(IN_FILE, dir, NODE);
        String url = store.config().getString("akka-persistence-jdbc.shared-databases.slick.db.url");
        store.disconnect();
        try (Connection blocker = DriverManager.getConnection(url, "sa", "");
                Statement sql = blocker.createStatement()) {
            sql.execute("SET DEFAULT_LOCK_TIMEOUT 120000");
            blocker.setAutoCommit(false);
            sql.execute("INSERT INTO \"event_journal\" VALUES(DEFAULT, FALSE, '"
                    + SessionsJournal.persistenceId(NODE).id() + "', 1, '', 0, '', X'', 0, '', NULL, NULL, NULL)");
            try (Life first = new Life(IN_FILE, dir, true, "jdbc-journal.circuit-breaker.call-timeout = 700ms")) {
                Await.await("a blocked write",
                        () -> count(sql, "INFORMATION_SCHEMA.SESSIONS WHERE EXECUTING_STATEMENT ILIKE 'insert%'"),
                        n -> n == 1);
                Await.await("the timeout", () -> first.failing);
                blocker.rollback();
                Await.await("the recovery", () -> !first.failing);

                first.journal.events().sessionCreated(ROOM, SESSION);

                Await.await("the session's record, without a flush",
                        () -> count(sql, "\"event_journal\" WHERE UTF8TOSTRING(\"event_payload\") LIKE '%"
                                + SESSION.value() + "%'"),
                        n -> n == 1);
            }
        }
    }

    private static int count(Statement sql, String rows) throws SQLException {
        try (ResultSet result = sql.executeQuery("SELECT COUNT(*) FROM " + rows)) {
            result.next();
            return result.getInt(1);
        }
    }

    /** How a journal is damaged between two lives. */
    enum Damage {
        EMPTY, ZEROS, NOISE, DELETED, MARKER_DAMAGED, MARKER_DELETED;

        void happen(Path file, Path marker) throws IOException {
            byte[] bytes = new byte[(int) Files.size(file)];
            switch (this) {
                case EMPTY -> Files.write(file, new byte[0]);
                case ZEROS -> Files.write(file, bytes);
                case NOISE -> {
                    new SplittableRandom(7).nextBytes(bytes);
                    Files.write(file, bytes);
                }
                case DELETED -> Files.delete(file);
                case MARKER_DAMAGED -> Files.writeString(marker, "{\"node\":");
                case MARKER_DELETED -> Files.delete(marker);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldStartWithoutADamagedJournalAndKeepItAside(Damage damage) throws Exception {
        try (Life first = new Life(IN_FILE, dir, true)) {
            first.journal.events().sessionCreated(ROOM, SESSION);
            first.written();
        }
        damage.happen(dir.resolve("journal/sessions.mv.db"), dir.resolve("journal/identity.json"));

        try (Life second = new Life(IN_FILE, dir, true)) {
            second.journal.events().sessionCreated(ROOM, SESSION);
            second.written();
        }
        try (Life third = new Life(IN_FILE, dir, true)) {
            assertEquals(SESSION, third.next().session());
        }

        try (Stream<Path> kept = Files.list(dir.resolve("journal/damaged"))) {
            assertTrue(kept.findAny().isPresent());
        }
    }

    @Test
    void shouldTellWhatAJournalThatHasLostItsEndHasAsOpen() throws Exception {
        try (Life first = new Life(IN_FILE, dir, true)) {
            first.journal.events().sessionCreated(ROOM, SESSION);
            first.written();
        }
        new JournalMarker(NODE.value(), 100).write(dir.resolve("journal/identity.json"));

        try (Life second = new Life(IN_FILE, dir, true)) {
            assertEquals(SESSION, second.next().session());
            second.written().end();
        }

        assertTrue(Files.exists(dir.resolve("journal/damaged/sessions.mv.db")));
        new Life(IN_FILE, dir, true).end().close();
    }

    @Test
    void shouldRefuseTheJournalOfAnotherNode() throws Exception {
        new Life(IN_FILE, dir, true).end().close();
        new JournalMarker("node-02@127.0.0.1", 1).write(dir.resolve("journal/identity.json"));

        String line = assertThrows(NodeStartException.class, () -> JournalStore.open(IN_FILE, dir, NODE).close())
                .getMessage();

        assertTrue(line.startsWith("the sessions journal " + dir.resolve("journal")
                + " is of node node-02@127.0.0.1, this is node-01@127.0.0.1") && line.lines().count() == 1, line);
    }

    @Test
    void shouldGoOnWithTheJournalOfANodeThatHadNoNameYet() throws Exception {
        Path journal = dir.resolve("journal");
        NodeName unnamed = new NodeName(SettingsReader.read("", "1").settings().nodeName());
        JournalStore.open(IN_FILE, dir, unnamed).close();
        new JournalMarker(unnamed.value(), 7).write(journal.resolve("identity.json"));

        new Life(IN_FILE, dir, true).end().close();

        assertEquals(NODE.value(), JournalMarker.read(journal.resolve("identity.json")).orElseThrow().node());
        assertFalse(Files.exists(journal.resolve("damaged")));
    }

    /** What is cut off may have been free space. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4, 6, 7})
    void shouldLoseNothingSilentlyWhereverTheFileIsCutOff(int eighths) throws Exception {
        try (Life first = new Life(IN_FILE, dir, true)) {
            first.journal.events().sessionCreated(ROOM, SESSION);
            first.written();
        }
        Path file = dir.resolve("journal/sessions.mv.db");
        byte[] intact = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(intact, intact.length * eighths / 8));

        try (Life second = new Life(IN_FILE, dir, true)) {
            assertTrue(Files.exists(dir.resolve("journal/damaged/sessions.mv.db")) || second.next() != null);
        }
    }
}

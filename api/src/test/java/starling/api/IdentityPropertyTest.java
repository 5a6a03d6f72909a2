package starling.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import starling.api.invite.AfterInvitation;
import starling.api.invite.Tokens;
import starling.core.terms.AuthAnswer;
import starling.core.terms.AuthQuestion;
import starling.core.terms.AuthVerdict;

/**
 * Plays joins, reloads, removals, expiries and locks on two whole nodes, and compares each outcome with the tables under "Identity" in {@code docs/rights.md}.
 * The clients are agents, which need no ICE. The test sets the clock of the invitations, and is the auth webhook.
 */
@Tag("slow")
class IdentityPropertyTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int TICKET_CONNECTIONS = 2;
    private static final long EXP = 2000;
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    /** Completing one lets the auth webhook answer. */
    private static final BlockingQueue<CompletableFuture<Void>> QUESTIONS = new LinkedBlockingQueue<>();

    @TempDir
    private static Path dir;
    private static TestCluster cluster;
    private static volatile Instant now = Instant.EPOCH;

    /** The rows of the table. */
    private enum Kind {
        WEBHOOK, SUB, GUEST, GUEST_WITHOUT_TICKET, OWN_ID, NOTHING;

        boolean isInvited() {
            return this != OWN_ID && this != NOTHING;
        }

        boolean getsTickets() {
            return isInvited() && this != GUEST_WITHOUT_TICKET;
        }

        boolean hasFixedId() {
            return this == WEBHOOK || this == SUB || this == OWN_ID;
        }
    }

    private enum Step {
        JOIN, LEAVE, RELOAD, NEW_TAB, KICK, DISCONNECT, KICK_DURING_JOIN, BAN, MUTE, RESET, LOCK, UNLOCK, EXPIRE
    }

    private record Connection(TestAgent agent, String client) {}

    private static final class Person {
        private final Kind kind;
        /** Of its latest connection. */
        private String client;
        private String ticket = "";
        private boolean revoked;
        private final List<Connection> connections = new ArrayList<>();

        Person(Kind kind) {
            this.kind = kind;
            this.client = kind.name();
        }
    }

    private static final class Webhook implements AfterInvitation {
        @Override
        public CompletionStage<AuthVerdict> authorize(AuthQuestion question, InetAddress client) {
            return authorize(question, client, UnaryOperator.identity());
        }

        @Override
        public CompletionStage<AuthVerdict> authorize(AuthQuestion question, InetAddress client,
                UnaryOperator<String> completed) {
            String answer = question.fields().toString().contains("assign")
                    ? "{\"allowed\":true,\"client_id\":\"WEBHOOK\"}"
                    : "{\"allowed\":true}";
            CompletableFuture<Void> released = new CompletableFuture<>();
            QUESTIONS.add(released);
            return released.thenApply(unused -> AuthAnswer.read(completed.apply(answer)).verdict());
        }

        @Override
        public void refused(AuthQuestion question, InetAddress client, String reason) {
            QUESTIONS.add(new CompletableFuture<>());
        }
    }

    private final List<Person> people = Stream.of(Kind.values()).map(Person::new).toList();
    private final List<TestAgent> hosts = new ArrayList<>();
    private final List<String> history = new ArrayList<>();
    private final Set<String> banned = new HashSet<>();
    private final Set<String> muted = new HashSet<>();
    private final Set<String> remembered = new HashSet<>();
    private boolean locked;
    private String channel;
    private String session;
    private SplittableRandom random;

    @BeforeAll
    static void start() throws Exception {
        cluster = new TestCluster(dir, 2,
                """
                        agents = true
                        cluster_affinity = false
                        overload_protection = false
                        auth_webhook_url = http://127.0.0.1:1/
                        invitation_optional = true
                        invitation_keys_file = %s
                        invitation_ticket_connections = %d
                        """.formatted(Files.writeString(dir.resolve("keys"), "test HS256 " + Tokens.SECRET),
                        TICKET_CONNECTIONS),
                (settings, advertised, ipv6, loops, tls, listeners) -> new EventLoopNodeStart().start(settings,
                        advertised, ipv6, loops, tls,
                        listeners.asking(Tokens.invitations(settings.invitations(), new Webhook(), () -> now),
                                listeners.sessions())));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @AfterEach
    void leave() {
        hosts.forEach(host -> host.socket.abort());
        people.forEach(person -> person.connections.forEach(connection -> connection.agent().socket.abort()));
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("identity.seeds", 60));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldFollowTheTable(int seed) throws Exception {
        open("seed-" + seed, seed);
        // Few people in a round, so that the steps of one meet.
        List<Person> cast = List.of(people.get(Kind.GUEST.ordinal()), people.get(seed % people.size()));
        for (int i = 0; i < 30; i++) {
            Person person = cast.get(random.nextInt(cast.size()));
            play(random.nextInt(3) == 0 ? Step.JOIN : Step.values()[random.nextInt(Step.values().length)], person);
        }
    }

    @ParameterizedTest
    @CsvSource({"GUEST, JOIN BAN JOIN, REMOVED", "GUEST, JOIN MUTE KICK JOIN, muted", "GUEST, JOIN BAN NEW_TAB, heard",
            "GUEST, JOIN LOCK JOIN RELOAD, heard", "GUEST, JOIN LOCK KICK JOIN, CHANNEL-LOCKED",
            "GUEST, JOIN LOCK KICK_DURING_JOIN, CHANNEL-LOCKED", "GUEST, JOIN LEAVE LOCK JOIN, CHANNEL-LOCKED",
            "SUB, JOIN LOCK KICK JOIN, heard", "WEBHOOK, JOIN LOCK KICK JOIN, heard",
            "GUEST, JOIN EXPIRE KICK_DURING_JOIN, INVITATION-EXPIRED", "SUB, JOIN KICK_DURING_JOIN, heard",
            "SUB, JOIN EXPIRE LEAVE KICK JOIN, INVITATION-EXPIRED",
            "GUEST, JOIN EXPIRE LEAVE DISCONNECT JOIN, INVITATION-EXPIRED",
            "GUEST, JOIN LOCK EXPIRE KICK_DURING_JOIN, INVITATION-EXPIRED",
            "GUEST, JOIN EXPIRE JOIN JOIN, CONNECTION-LIMIT"})
    void shouldEndAsTheManualSays(Kind kind, String steps, String outcome) throws Exception {
        open(kind + " " + steps, 0);
        for (String step : steps.split(" ")) {
            play(Step.valueOf(step), people.get(kind.ordinal()));
        }

        assertEquals(outcome, history.get(history.size() - 1));
    }

    @Test
    void shouldNotLetATicketOfATerminatedSessionBeginTheNext() throws Exception {
        open("terminated", 0);
        Person guest = people.get(Kind.GUEST.ordinal());
        for (Step step : List.of(Step.JOIN, Step.EXPIRE, Step.LEAVE)) {
            play(step, guest);
        }
        TestAgent agent = connect(1, "'role':'sendrecv'" + credentials(guest));
        CompletableFuture<Void> webhook = question();
        call("Sora_20230628.TerminateSession", "'session_id':'" + session + "'");
        Await.await("the session's end", LIMIT, () -> call("Sora_20231220.ListSessions", "'local':true").equals("[]"));
        webhook.complete(null);

        agent.next("close 4490 INVITATION-EXPIRED");
    }

    /** A host on each node keeps the session alive, and shows when that node knows of a join or a leave. */
    private void open(String name, int seed) throws Exception {
        channel = name;
        random = new SplittableRandom(seed);
        now = Instant.ofEpochSecond(EXP - 1);
        for (int node = 1; node <= 2; node++) {
            TestAgent host = connect(node, "'role':'recvonly'");
            question().complete(null);
            session = field(host.next("'type':'connected'"), "session_id");
            hosts.add(host);
        }
    }

    private void play(Step step, Person person) throws Exception {
        history.add(step + " " + person.kind);
        String client = person.client;
        switch (step) {
            case JOIN, KICK_DURING_JOIN -> join(person, step == Step.KICK_DURING_JOIN);
            case LEAVE -> hangUp(person);
            case RELOAD, NEW_TAB -> {
                hangUp(person);
                person.ticket = step == Step.RELOAD ? person.ticket : "";
                join(person, false);
            }
            case KICK -> remove("Starling_20261226.RemoveClient", client, "");
            case DISCONNECT -> remove("Sora_20151104.DisconnectClient", client, "");
            case BAN -> {
                remove("Starling_20261226.RemoveClient", client, ",'may_return':false");
                banned.add(client);
                remembered.remove(client);
            }
            case MUTE -> {
                call("Starling_20261226.Mute", "'may_unmute':false,'client_id':'" + client + "'");
                muted.add(client);
            }
            case RESET -> {
                call("Starling_20261226.ResetRights", "'client_id':'" + client + "'");
                Stream.of(banned, muted, remembered).forEach(clients -> clients.remove(client));
            }
            case LOCK -> {
                call("Starling_20261226.LockChannel", "'locked':true");
                people.stream().filter(each -> !locked && (each.kind.hasFixedId() || each.kind.getsTickets()))
                        .flatMap(each -> each.connections.stream()).map(Connection::client).forEach(remembered::add);
                locked = true;
            }
            case UNLOCK -> {
                call("Starling_20261226.LockChannel", "'locked':false");
                locked = false;
                remembered.clear();
            }
            case EXPIRE -> now = Instant.ofEpochSecond(EXP);
        }
    }

    /** The table: what a join of this person leads to now. */
    private String expected(Person person) {
        boolean validTicket = !person.ticket.isEmpty() && !person.revoked;
        boolean expired = person.kind.isInvited() && now.getEpochSecond() >= EXP;
        String client = keepsId(person) ? person.client : "new";
        if (expired && !validTicket) {
            return "INVITATION-EXPIRED";
        }
        if (expired && person.connections.size() >= TICKET_CONNECTIONS) {
            return "CONNECTION-LIMIT";
        }
        if (banned.contains(client)) {
            return "REMOVED";
        }
        if (locked && !(remembered.contains(client) && (person.kind.hasFixedId() || validTicket))) {
            return "CHANNEL-LOCKED";
        }
        return muted.contains(client) ? "muted" : "heard";
    }

    private static boolean keepsId(Person person) {
        return person.kind.hasFixedId() || !person.ticket.isEmpty();
    }

    private void join(Person person, boolean kicked) throws Exception {
        // A ticket that is issued in the millisecond of a removal counts as revoked.
        long before = System.currentTimeMillis();
        Await.await("the next millisecond", LIMIT, () -> System.currentTimeMillis() > before);
        TestAgent agent = connect(1 + random.nextInt(2), "'role':'sendrecv'" + credentials(person));
        CompletableFuture<Void> webhook = question();
        if (kicked) {
            remove("Starling_20261226.RemoveClient", person.client, "");
            long after = System.currentTimeMillis();
            Await.await("the next millisecond", LIMIT, () -> System.currentTimeMillis() > after);
        }
        webhook.complete(null);
        String expected = expected(person);
        String event = agent.next("an outcome",
                each -> each.startsWith("close") || each.contains("'type':'connected'"));
        String outcome = event.startsWith("close") ? event.split(" ")[2] : entered(person, agent, event);
        history.add(outcome);
        assertEquals(expected, outcome, history::toString);
    }

    private String credentials(Person person) {
        String token = Tokens.signed(
                "{'channel_id':'" + channel + "','exp':" + EXP + (person.kind == Kind.SUB ? ",'sub':'SUB'}" : "}"));
        return (person.kind == Kind.NOTHING ? "" : ",'client_id':'OWN_ID'")
                + (person.kind.isInvited()
                        ? ",'metadata':{'access_token':'" + token
                                + (person.kind == Kind.WEBHOOK ? "','assign':true}" : "'}")
                        : "")
                + (person.kind == Kind.GUEST_WITHOUT_TICKET
                        ? ""
                        : ",'starling_resume':{'session_token':'" + person.ticket + "'}");
    }

    private String entered(Person person, TestAgent agent, String connected) throws Exception {
        agent.id = field(connected, "connection_id");
        String client = field(connected, "client_id");
        assertEquals(keepsId(person) ? person.client : agent.id, client, history::toString);
        person.client = client;
        person.connections.add(new Connection(agent, client));
        if (person.kind.getsTickets()) {
            person.ticket = field(agent.next("starling_session_token"), "starling_session_token");
            person.revoked = false;
        }
        notified("connection.created", agent);
        return agent.say(1) ? "heard" : "muted";
    }

    private void hangUp(Person person) throws Exception {
        for (Connection connection : person.connections) {
            connection.agent().send("{'type':'disconnect'}");
            notified("connection.destroyed", connection.agent());
        }
        person.connections.clear();
    }

    private void remove(String target, String client, String more) throws Exception {
        call(target, "'client_id':'" + client + "'" + more);
        for (Person person : people) {
            person.revoked |= client.equals(person.client);
            for (Connection connection : List.copyOf(person.connections)) {
                if (client.equals(connection.client())) {
                    connection.agent().next("close 1000");
                    notified("connection.destroyed", connection.agent());
                    person.connections.remove(connection);
                }
            }
        }
    }

    private void notified(String event, TestAgent about) throws InterruptedException {
        for (TestAgent host : hosts) {
            host.next(event, "'connection_id':'" + about.id);
        }
    }

    private TestAgent connect(int node, String fields) {
        return new TestAgent(HTTP, "ws://127.0.0." + node + ":" + cluster.signalingPort + "/signaling")
                .send("{'type':'connect','redirect':true,'channel_id':'" + channel + "'," + fields + "}");
    }

    private static CompletableFuture<Void> question() throws InterruptedException {
        return QUESTIONS.poll(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    /** A removal of a client without a connection answers {@code ClientNotFound}. */
    private String call(String target, String fields) throws Exception {
        HttpResponse<String> response = HTTP.send(
                HttpRequest
                        .newBuilder(
                                URI.create("http://127.0.0." + (1 + random.nextInt(2)) + ":" + cluster.apiPort + "/"))
                        .header("x-sora-target", target)
                        .POST(HttpRequest.BodyPublishers
                                .ofString(("{'channel_id':'" + channel + "'," + fields + "}").replace('\'', '"')))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertTrue(response.statusCode() == 200 || response.body().contains("ClientNotFound"),
                () -> response.body() + history);
        return response.body();
    }

    private static String field(String event, String name) {
        return event.replaceAll(".*'" + name + "':'([^']+)'.*", "$1");
    }
}

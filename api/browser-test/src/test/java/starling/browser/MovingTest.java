package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Calls go from node to node while people talk. How long they pause is judged, so nothing runs beside it. */
@Tag("trial")
@Tag("migration")
@Isolated
@ExtendWith(Stage.Extension.class)
class MovingTest {
    private static final int NODES = 3;
    /** What is promised on an idle machine is one second: {@code -Dmoving.pause=1000}. */
    private static final int LONGEST_PAUSE_MILLIS = Integer.getInteger("moving.pause", 5_000);
    private static final int MOVES = Integer.getInteger("moving.moves", 3);
    private static final int CALLS = Integer.getInteger("moving.calls", 1);
    private static Backend backend;
    private static Cluster cluster;

    @BeforeAll
    static void start() throws Exception {
        backend = new Backend();
        cluster = Cluster.start("moving", "127.0.52.",
                MovingCall.SETTINGS
                        + "session_idle_lifetime = 1 s\nevent_webhook_url = %1$s\nsession_webhook_url = %1$s\n"
                                .formatted(backend.url()));
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
        backend.close();
    }

    @ParameterizedTest
    @CsvSource({"CHROMIUM, udp", "CHROMIUM, tcp", "FIREFOX, udp", "FIREFOX, tcp"})
    void shouldMoveACallAgainAndAgain(Browser.Kind kind, String network, Stage stage) throws Exception {
        MovingCall call = call(stage, kind, join -> network.equals("tcp") ? join.turnOver("tcp") : join);
        int at = numberOf(call);
        String recording = operate(call, "Sora_20231220.StartRecording", "").get("recording_id").textValue();
        call.goOn();
        call.people.forEach(Participant::takePauses);

        for (int move = 0; move < MOVES; move++) {
            at = at % NODES + 1;
            JsonNode moved = move(call, at, "");
            assertEquals(2, moved.get("moved").intValue(), moved::toString);
            call.notePauses();
            assertAt(call, at);
        }

        System.out.println(kind + " over " + network + ": " + call);
        call.assertNothingNoticed();
        assertTrue(call.longestPause() <= LONGEST_PAUSE_MILLIS, call::toString);
        for (Participant person : call.people) {
            // Who is slow to answer over UDP goes by TCP for a moment.
            cluster.node(at).await("serve over " + network,
                    () -> operate(call, "Sora_20170529.GetStatsConnection",
                            ", \"connection_id\": \"" + person.connectionId() + "\"").findValue("over_tcp")
                            .intValue() == (network.equals("tcp") ? 1 : 0));
        }
        operate(call, "Sora_20231220.StopRecording", "");
        assertRecorded(stage, recording);
        assertToldOnce(call);
    }

    @Test
    void shouldKeepTheLargePictureOfOneWhoMovesAlone(Stage stage) throws Exception {
        MovingCall call = call(stage, Browser.Kind.CHROMIUM,
                join -> join.simulcast().rid("r1").codec("VP8").camera(960, 540, 15).bitRate(1500));
        Participant mover = call.people.get(0);
        Participant other = call.people.get(1);
        mover.untilShows(other, 480, 270, MovingCall.LIMIT);
        other.untilShows(mover, 480, 270, MovingCall.LIMIT);
        call.people.forEach(Participant::takePauses);
        int home = numberOf(call);

        for (int to : List.of(home % NODES + 1, (home + 1) % NODES + 1, home)) {
            assertEquals(1,
                    move(call, to, ", \"connection_id\": \"" + mover.connectionId() + "\"").get("moved").intValue());
            call.notePauses();
        }

        System.out.println("one alone, with simulcast: " + call);
        mover.untilShows(other, 480, 270, MovingCall.LIMIT);
        other.untilShows(mover, 480, 270, MovingCall.LIMIT);
        call.assertNothingNoticed();
        assertTrue(call.longestPause() <= LONGEST_PAUSE_MILLIS, call::toString);
    }

    @ParameterizedTest
    @EnumSource(Browser.Kind.class)
    void shouldStayWhereItIsIfItCannotGetThrough(Browser.Kind kind, Stage stage) throws Exception {
        MovingCall call = call(stage, kind, UnaryOperator.identity());
        int home = numberOf(call);
        int walled = home % NODES + 1;
        call.people.forEach(person -> person.wallOff(cluster.node(walled).address().host()));

        JsonNode refused = move(call, walled, "");
        assertEquals(2, refused.get("stayed").intValue(), refused::toString);
        assertTrue(refused.toString().contains("has not got through"), refused::toString);
        call.notePauses();
        assertAt(call, home);

        int open = walled % NODES + 1;
        cluster.node(1).await("move the call", () -> move(call, open, "").get("stayed").intValue() == 0);
        call.notePauses();
        assertAt(call, open);
        System.out.println(kind + " called back, then moved: " + call);
        call.assertNothingNoticed();
        assertTrue(call.longestPause() <= LONGEST_PAUSE_MILLIS, call::toString);
    }

    @Test
    void shouldKeepCallsWhileAllNodesAreReplaced(Stage stage) throws Exception {
        List<MovingCall> calls = Stream.generate(() -> call(stage, Browser.Kind.CHROMIUM, UnaryOperator.identity()))
                .limit(CALLS).toList();
        calls.forEach(call -> call.people.forEach(Participant::takePauses));

        for (int number = 1; number <= NODES; number++) {
            NodeProcess node = cluster.node(number);
            assertEquals(0, node.drain("--move", 60));
            node.stop();
            node.awaitStopped();
            calls.forEach(MovingCall::notePauses);
            cluster.restart(number);
            cluster.node(number % NODES + 1).awaitConnected(NODES);
            calls.forEach(MovingCall::notePauses);
        }

        System.out.println("all nodes replaced: " + calls);
        for (MovingCall call : calls) {
            call.assertNothingNoticed();
            assertTrue(call.longestPause() <= LONGEST_PAUSE_MILLIS, call::toString);
            assertToldOnce(call);
        }
    }

    private static MovingCall call(Stage stage, Browser.Kind kind, UnaryOperator<Participant.Join> how) {
        assumeTrue(Files.isExecutable(kind.executable()), kind + " is not installed");
        Browser browser = stage.launch(kind, "moving", "--allow-loopback-in-peer-connection");
        return new MovingCall(stage.channel(), cluster.signalingUrl(1), stage.participant(browser),
                stage.participant(browser), how);
    }

    /** Of the node where it has begun. */
    private static int numberOf(MovingCall call) {
        return cluster.nodeOf(call.people.get(0).served()).address().number();
    }

    private static JsonNode move(MovingCall call, int to, String more) throws IOException, InterruptedException {
        return operate(call, "Starling_20261225.MoveChannel",
                ", \"node_name\": \"" + cluster.node(to).address().name() + "\"" + more);
    }

    /** Always at the first node, wherever the call is. */
    private static JsonNode operate(MovingCall call, String target, String more)
            throws IOException, InterruptedException {
        String body = "{\"channel_id\": \"" + call.channel + "\"" + more + "}";
        HttpResponse<String> answer = cluster.node(1).post(target, body);
        for (int number = 2; number <= NODES && answer.statusCode() == 307; number++) {
            if (answer.headers().firstValue("location").orElseThrow().equals(cluster.node(number).address().apiUrl())) {
                answer = cluster.node(number).post(target, body);
            }
        }
        assertEquals(200, answer.statusCode(), answer.body());
        return new JsonMapper().readTree(answer.body());
    }

    /** The browsers say so. */
    private static void assertAt(MovingCall call, int number) {
        call.people.forEach(person -> person
                .until("r.transport?.address === '" + cluster.node(number).address().host() + "'", MovingCall.LIMIT));
    }

    /** Each stay of each of them has a file that plays. */
    private static void assertRecorded(Stage stage, String recording) throws Exception {
        List<Path> reports = IntStream.rangeClosed(1, NODES).mapToObj(number -> cluster.node(number).directory()
                .resolve("archive/%1$s/report-%1$s.json".formatted(recording))).toList();
        cluster.node(1).await("write the report", () -> reports.stream().anyMatch(Files::exists));
        JsonNode report = new JsonMapper()
                .readTree(reports.stream().filter(Files::exists).findFirst().orElseThrow().toFile());
        assertEquals(2 * (MOVES + 1), report.get("archives").size(), report::toPrettyString);
        Page player = stage.page("about:blank");
        for (JsonNode archive : report.get("archives")) {
            JsonNode played = new RecordedFile(Path.of(archive.get("file_path").textValue())).playedBy(player);
            assertTrue(played.get("duration").doubleValue() >= 1 && played.get("width").intValue() > 0,
                    archive + " " + played);
        }
    }

    /** They leave: the application has heard of one session, and of each of them that he came and went. */
    private static void assertToldOnce(MovingCall call) throws InterruptedException {
        call.people.forEach(Participant::leave);
        Function<String, Long> told = type -> backend.told(type).stream()
                .filter(event -> event.path("channel_id").asText().equals(call.channel)).count();
        backend.await("the end of the session",
                any -> told.apply("session.destroyed") > 0 && told.apply("connection.destroyed") > 1);
        assertEquals(List.of(1L, 2L, 2L, 1L),
                Stream.of("session.created", "connection.created", "connection.destroyed", "session.destroyed")
                        .map(told).toList());
    }
}

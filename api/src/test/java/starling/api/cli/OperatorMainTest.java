package starling.api.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.forwarding.ForwardingTarget;

/** The commands against an API that is a list of answers, written down here with what they ask it. */
class OperatorMainTest {
    private static final String CONNECTION = "00000000000000000000000000";
    private static final String CAPTURE = "{\"connection_id\":\"" + CONNECTION + "\",\"capture_id\":\"c1\"}";

    private final List<String> asked = new ArrayList<>();
    private final Deque<String> answers = new ArrayDeque<>();
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
    private final List<String> authorizations = new CopyOnWriteArrayList<>();
    private final List<Thread> hooks = new ArrayList<>();
    private final EarlyEnd early = new EarlyEnd(hooks::add);
    private Runnable pause = () -> {};
    private HttpServer server;
    private String api;
    private long nanos;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            asked.add((exchange.getRequestHeaders().getFirst("x-sora-target") + " " + body).strip());
            authorizations.add(String.valueOf(exchange.getRequestHeaders().getFirst("authorization")));
            String answer = answers.remove();
            byte[] json = answer.substring(4).replace('\'', '"').getBytes(StandardCharsets.UTF_8);
            if (answer.startsWith("307")) {
                exchange.getResponseHeaders().set("location", answer.substring(4));
            }
            exchange.sendResponseHeaders(Integer.parseInt(answer.substring(0, 3)), json.length);
            exchange.getResponseBody().write(json);
            exchange.close();
        });
        server.start();
        api = "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", value = {
            "init a@b c@d | Sora_20221221.InitCluster {\"node_name_list\":[\"a@b\",\"c@d\"]} | The cluster is formed: a@b, c@d",
            "register a@b | Sora_20211215.RegisterClusterNode {\"contact_node_name\":\"a@b\"} | Registered with the cluster of a@b",
            "purge a@b | Sora_20211215.PurgeClusterNode {\"node_name\":\"a@b\"} | Purged: a@b",
            "purge --force a@b | Sora_20211215.PurgeClusterNode {\"node_name\":\"a@b\",\"force\":true} | Purged: a@b",
            "mode | Sora_20211215.GetMode | normal",
            "mode normal | Sora_20211215.ChangeMode {\"mode\":\"normal\"} | normal"})
    void shouldAskTheApiAndSayWhatItDid(String arguments, String expectedCall, String expectedOutput)
            throws CommandException {
        answers.add("200 {'mode':'normal'}");

        assertEquals(0, run("cluster " + arguments));

        assertEquals(List.of(expectedCall), asked);
        assertEquals(expectedOutput, printed());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"hls | hls: nothing named", "hls room anna | hls: room anna",
            "hls room --listen 8080 | --listen 8080: not an address with a port",
            "hls room --listen [::1]:65536 | --listen [::1]:65536: not an address with a port",
            "hls room --address here | --address here: not an address", "hls room --output | --output: no value",
            "hls room --size 641x480 | --size 641x480: not a size", "hls room --fast | --fast: unknown argument",
            "ingest room rtmp://127.0.0.1/live/key | ingest: wrong arguments",
            "ingest missing.mp4 room | missing.mp4: cannot be read",
            "ingest ada:secret@camera room | ***camera: cannot be read",
            "ingest rtmp:/127.0.0.1/live/key room | not a stream URL",
            "ingest pom.xml room --listen | --listen: not possible for this source",
            "ingest pom.xml room --url 5000 | --url: not a signaling URL",
            "ingest pom.xml room --bit-rate 2M | --bit-rate 2M: not a bit rate",
            "ingest pom.xml room --copy --size 640x360 | --copy leaves the video as it is",
            "restream room rtmp://127.0.0.1/live key | restream: wrong arguments",
            "restream room rtsp://127.0.0.1/key | not a stream URL",
            "restream room rtmp://127.0.0.1/live/key --tls-verify | --tls-verify, --ca-file: no TLS here",
            "restream room rtmps://127.0.0.1/live/key --ca-file missing.pem | --ca-file: cannot be read",
            "ingest rtmp://127.0.0.1/live room --listen --check-key | --check-key: no key to check",
            "ingest rtmp://127.0.0.1/live/key room --check-key | --check-key: no key to check",
            "ingest srt://127.0.0.1:9000/live/key room --listen --check-key | --check-key: no key to check",
            "restream room --key=secret | --key=: unknown argument"})
    void shouldSayWhatIsWrongWithTheArgumentsOfAStream(String arguments, String expected) {
        CommandException refusal = assertThrows(CommandException.class, () -> run(arguments));

        assertEquals(expected, refusal.getMessage().replaceAll(" \\(expected: .*", ""));
        assertEquals(CommandException.USAGE, refusal.exitCode());
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldRetryAnIngestUntilAFailureIsPermanent() {
        answers.add("503 {'error_type':'ClusterNoMajority'}");
        answers.add("401 {'error_type':'Unauthorized'}");

        assertEquals("Unauthorized",
                assertThrows(CommandException.class, () -> run("ingest pom.xml room --retry")).error());
    }

    @Test
    void shouldNameTheSendersIfHlsCouldBeMadeOfSeveral() {
        answers.add("200 [{'connection_id':'A','name':'Anna','audio_codec_type':'OPUS'},{'connection_id':'V'},"
                + "{'connection_id':'B','client_id':'ben','video_codec_type':'VP9'}]");

        assertEquals("2 send in room (expected: one, or a connection_id behind the channel)\n  A  Anna\n  B  ben",
                assertThrows(CommandException.class, () -> run("hls room")).getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"200 {}", "400 {'error_type':'ClusterNodeUnreachable'}"})
    void shouldEndTheForwardingIfHlsCannotBeWritten(String stopped, @TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("live.m3u8"), "of yesterday");
        answers.addAll(List.of("200 {'sdp':'v=0'}", stopped));

        CommandException refusal = assertThrows(CommandException.class,
                () -> run("hls room " + CONNECTION + " --address 127.0.0.1 --output " + directory));

        assertTrue(refusal.getMessage().startsWith(directory + " has files"), refusal.getMessage());
        assertTrue(asked.get(1).startsWith("Sora_20170814.StopForwardingRtp"), asked::toString);
        assertEquals("of yesterday", Files.readString(directory.resolve("live.m3u8")));
    }

    /** @param shift of the ports that the connection is forwarded to, from those that the command chooses */
    @ParameterizedTest
    @CsvSource({"0, Start Stop Start, ConnectionNotFound", "4, Start, RtpForwardingAlreadyStarted"})
    void shouldReplaceOnlyTheForwardingOfAKilledHls(int shift, String calls, String error) throws CommandException {
        InetAddress here = InetAddress.getLoopbackAddress();
        int port = Forwarding.freePorts(here, CONNECTION.hashCode(), 0) + shift;
        answers.addAll(List.of("400 {'error_type':'RtpForwardingAlreadyStarted','error_reason':{'message':'it goes to "
                + new ForwardingTarget(here, port, port + 2).text() + "'}}", "200 {}",
                "400 {'error_type':'ConnectionNotFound'}"));

        CommandException refusal = assertThrows(CommandException.class,
                () -> run("hls room " + CONNECTION + " --address 127.0.0.1"));

        assertEquals(error, refusal.error());
        assertEquals(List.of(calls.split(" ")),
                asked.stream().map(call -> call.replaceAll(".*\\.(\\w+)ForwardingRtp.*", "$1")).toList());
    }

    @Test
    void shouldShowTheNodesInColumns() throws CommandException {
        answers.add("200 [{'node_name':'node-01@10.0.0.1','connected':true,'epoch':2,'mode':'normal',"
                + "'temporary_node':true,'cluster_api_url':'http://10.0.0.1:3000/','member_since':'2026-01-02T03:04:05Z',"
                + "'sora_version':'2026.1.0','license_max_connections':5000,'connections':17,'ledger_leader':true},"
                + "{'node_name':'b@10.0.0.2','connected':false},"
                + "{'node_name':'c@10.0.0.3','connected':true,'epoch':1,'mode':'normal','temporary_node':false,"
                + "'cluster_api_url':'http://c/','member_since':'2026-01-02T03:04:05Z','sora_version':'2026.1.0',"
                + "'license_max_connections':100,'different_settings':{'cluster_relay':'false','api_token':'differs'}}]");

        run("cluster list");

        assertEquals(
                """
                        NODE              CONNECTED  MODE    LOAD     LEADER  KIND       EPOCH  MEMBER SINCE          VERSION   API                    SETTINGS
                        node-01@10.0.0.1  yes        normal  17/5000  yes     temporary  2      2026-01-02T03:04:05Z  2026.1.0  http://10.0.0.1:3000/  as here
                        b@10.0.0.2        no
                        c@10.0.0.3        yes        normal  ?/100    ?       regular    1      2026-01-02T03:04:05Z  2026.1.0  http://c/              cluster_relay = false, api_token = differs""",
                printed());
    }

    @Test
    void shouldShowRegionsWithTheirWeakSpotsAndRoutes() throws CommandException {
        answers.add(
                "200 [{'node_name':'a','connected':true,'region':'eu'},{'node_name':'b','connected':true,'region':'eu'},"
                        + "{'node_name':'c','connected':true,'region':'ue'}]");
        answers.add("200 {'nodes':[{'node_name':'a','region':'eu','relay':[{'node_name':'b','streams_sent':0},"
                + "{'node_name':'c','streams_sent':2}]},{'node_name':'c','region':'ue'}]}");

        run("cluster list");

        assertLinesMatch(List.of("NODE +REGION +CONNECTED.*", "a +eu +yes.*", "b +eu .*", "c +ue .*",
                "Region eu has half of the regular nodes.*", "Region ue has one node.*", "", "RELAY FROM .*",
                "a +eu +c +ue +2"), printed().lines().toList());
    }

    @Test
    void shouldSayWhatIsWrongInACallByTheClockHere() throws CommandException {
        answers.add(
                "200 {'timestamp':'2026-12-22T14:04:00Z','channel_id':'room','members':3,'silent_nodes':['b@10.0.0.2'],"
                        + "'findings':[{'text':'Anna has lost 48 % since 14:03:10Z.','since':'2026-12-22T14:03:10.5Z'}]}");
        ApiClient client = new ApiClient(URI.create(api + "/"));
        Instant now = Instant.parse("2026-12-22T14:04:30Z");

        int code = new WhyCommand(client, out, () -> now, ZoneOffset.ofHours(9)).run(List.of("room", "--at", "23:04"));

        assertEquals(List.of(
                "Starling_20261222.GetDiagnosis {\"channel_id\":\"room\",\"at\":\"2026-12-22T14:04:00Z\"}"), asked);
        assertEquals("""
                room, at 23:04:00:
                  Anna has lost 48 % since 23:03:10.
                  b@10.0.0.2 did not answer: nothing is known of who is connected there.""", printed());
        assertEquals(WhyCommand.TROUBLE, code);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "23:04 | 2026-12-22T14:04:00Z | 23:04:00", "23:05 | 2026-12-21T14:05:00Z | 2026-12-21 23:05:00",
            "00:00:07 | 2026-12-21T15:00:07Z | 00:00:07",
            "2026-12-20T08:00 | 2026-12-19T23:00:00Z | 2026-12-20 08:00:00",
            "2026-12-20T08:00:00Z | 2026-12-20T08:00:00Z | 2026-12-20 17:00:00",
            "2026-12-20T08:00:00+01:00 | 2026-12-20T07:00:00Z | 2026-12-20 16:00:00"})
    void shouldAskForATimeByTheClockHere(String at, String expected, String told) throws CommandException {
        answers.add("200 {'timestamp':'" + expected + "','channel_id':'room','members':0,'findings':[]}");

        new WhyCommand(new ApiClient(URI.create(api + "/")), out, () -> Instant.parse("2026-12-22T14:04:30Z"),
                ZoneOffset.ofHours(9)).run(List.of("room", "--at", at));

        assertTrue(asked.get(0).endsWith("\"at\":\"" + expected + "\"}"), asked::toString);
        assertEquals("room, at " + told + ":\n  Nothing wrong is known of then.", printed());
    }

    @Test
    void shouldNotSayThatAllIsWellIfANodeIsSilent() throws CommandException {
        answers.add("200 {'channel_id':'room','members':1,'findings':[],'silent_nodes':['b@10.0.0.2']}");

        assertEquals(CommandException.FAILED, run("why room"));

        assertEquals("""
                room, 1 member:
                  Nothing is wrong here, as far as nodes have answered.
                  b@10.0.0.2 did not answer: nothing is known of who is connected there.""", printed());
    }

    /** A ULID looks like a connection's id. */
    @Test
    void shouldTakeForAChannelWhatIsNoConnection() throws CommandException {
        answers.addAll(List.of("200 []", "200 {'channel_id':'" + CONNECTION + "','members':2,'findings':[]}", "200 []",
                "200 {'channel_id':'" + CONNECTION + "','members':0,'findings':[]}"));

        assertEquals(0, run("why " + CONNECTION));

        assertEquals("Starling_20261222.GetDiagnosis {\"channel_id\":\"" + CONNECTION + "\"}", asked.get(1));
        assertTrue(assertThrows(CommandException.class, () -> run("why " + CONNECTION)).getMessage()
                .startsWith(CONNECTION + ": no such connection (expected: "));
    }

    /** Whoever connects chooses the name of his channel. */
    @Test
    void shouldNotLetAChannelCommandTheTerminal() throws CommandException {
        answers.add("200 [{'channel_id':'a\\u001b[2J\\u009b','connection_id':'" + CONNECTION + "'}]");
        answers.add("200 {'channel_id':'a\\u001b[2J\\u009b','members':1,'findings':[]}");

        run("why " + CONNECTION);

        assertTrue(printed().startsWith("a?[2J?, 1 member:"), printed());
    }

    @Test
    void shouldEscapeControlCharactersInJson() throws CommandException {
        answers.add("200 {'channel_id':'a\\u001b\\u009b\\u202e','members':1,'findings':[]}");

        run("why room --json");

        assertTrue(printed().contains("\"a\\u001B\\u009B\\u202E\",\n"), printed());
    }

    @Test
    void shouldReplaceControlCharactersInChannelsThatADrainLeaves() throws CommandException {
        answers.addAll(Collections.nCopies(20, left(2, 1).replace("room", "a\\u001b[2J\\n")));

        drain("--deadline", "1");

        assertTrue(printed().endsWith("\n  a?[2J?: 2"), printed());
    }

    @Test
    void shouldReplaceControlCharactersInTheNamesOfSenders() {
        answers.add("200 [{'connection_id':'A','name':'a\\u001b[2J','audio_codec_type':'OPUS'},"
                + "{'connection_id':'B','client_id':'b\\r\\n','video_codec_type':'VP9'}]");

        String message = assertThrows(CommandException.class, () -> run("hls room")).getMessage();

        assertTrue(message.endsWith("\n  A  a?[2J\n  B  b??"), message);
    }

    @Test
    void shouldTellTheWorstOfMany() throws CommandException {
        String finding = "{'text':'Anna is muted.','since':'2026-12-22T14:03:10Z'}";
        answers.add("200 {'channel_id':'room','members':60,'findings':["
                + String.join(",", Collections.nCopies(23, finding)) + "]}");

        assertEquals(WhyCommand.TROUBLE, run("why room"));

        assertEquals(22, printed().lines().count());
        assertTrue(printed().endsWith("And 3 more, which --json tells."), printed());
    }

    @Test
    void shouldSayThatNothingIsWrongInACall() throws CommandException {
        answers.add("200 [{'channel_id':'room','connection_id':'ANNA0000000000000000000000'}]");
        answers.add("200 {'timestamp':'2026-12-22T14:04:00Z','channel_id':'room','members':1,'findings':[]}");

        assertEquals(0, run("why " + "ANNA0000000000000000000000"));

        assertEquals(
                "Starling_20261222.GetDiagnosis {\"connection_id\":\"ANNA0000000000000000000000\",\"channel_id\":\"room\"}",
                asked.get(1));
        assertEquals("room, 1 member:\n  Nothing is wrong here.", printed());
    }

    @Test
    void shouldRepeatARefusalInOneLine() {
        answers.add("400 {'error_type':'ClusterNodeUnknown','error_reason':{'message':'a@b is not registered'}}");

        CommandException refusal = assertThrows(CommandException.class, () -> run("cluster purge a@b"));

        assertEquals("1 ClusterNodeUnknown: a@b is not registered", refusal.exitCode() + " " + refusal.getMessage());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
            "purge c@3 | {'warning':'no failure is tolerated now'} | no failure is tolerated now",
            "init a@1 b@2 | {} | no failure is tolerated now: if a@1 or b@2 stops.*",
            "list | [{'node_name':'a@1','connected':true},{'node_name':'b@2','connected':true},"
                    + "{'node_name':'t@3','connected':true,'temporary_node':true}] | no failure .* a@1 or b@2 stops.*",
            "list | [{'node_name':'a@1','connected':true},{'node_name':'b@2','connected':false}] | .* starling status .*",
            "purge d@4 | {} |", "init a@1 b@2 c@3 | {} |", "list | [{'node_name':'a@1','connected':true}] |"})
    void shouldWarnOfAFragileClusterOnStandardError(String arguments, String answer, String warning)
            throws CommandException {
        answers.add("200 " + answer);

        assertLinesMatch(warning == null ? List.of() : List.of("starling: warning: " + warning), cluster(arguments));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
            "init a@1 | [];[{'node_name':'a@1'}] | The cluster is formed: a@1",
            "register b@2 | [{'node_name':'b@2'}];{'node_name':'a@1'};[{'node_name':'a@1'}];{'node_name':'a@1'}"
                    + " | Registered with the cluster of b@2",
            "purge b@2 | [{'node_name':'a@1'},{'node_name':'b@2'}];[{'node_name':'a@1'}] | Purged: b@2"})
    void shouldFindOutAnUnknownOutcome(String arguments, String later, String expected) throws CommandException {
        answers.add("400 {'error_type':'ClusterOutcomeUnknown'}");
        List.of(later.split(";")).forEach(answer -> answers.add("200 " + answer));

        cluster(arguments);

        assertEquals(expected, printed());
        assertEquals(List.of(), List.copyOf(answers));
    }

    @Test
    void shouldFailIfAChangeWithAnUnknownOutcomeTakesNoEffect() {
        answers.add("400 {'error_type':'ClusterOutcomeUnknown'}");
        answers.addAll(Collections.nCopies(30, "200 []"));

        assertEquals("ClusterOutcomeUnknown: the change has not taken effect after 30 s. Check the nodes with starling"
                + " cluster list, and repeat the command",
                assertThrows(CommandException.class, () -> cluster("init a@1")).getMessage());
    }

    /** Runs without pauses, and returns the lines of standard error. */
    private List<String> cluster(String arguments) throws CommandException {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        new ClusterCommand(new ApiClient(URI.create(api + "/")), out,
                new PrintStream(errors, true, StandardCharsets.UTF_8), millis -> {}).run(List.of(arguments.split(" ")));
        return errors.toString(StandardCharsets.UTF_8).lines().toList();
    }

    /** The API names its own member for it, which nobody can type here. */
    @Test
    void shouldNameTheOptionThatPurgesALivingNode() {
        answers.add("400 {'error_type':'ClusterNodeAlive','error_reason':{'message':'(expected: force in the body)'}}");

        CommandException refusal = assertThrows(CommandException.class, () -> run("cluster purge a@b"));

        assertEquals("1 ClusterNodeAlive: a@b is alive (expected: a node that has been down for some seconds, or"
                + " --force)", refusal.exitCode() + " " + refusal.getMessage());
    }

    /** Of the same machine, while the configured one does not run. */
    @Test
    void shouldNotAskAnotherNodeThanTheConfiguredOne() throws CommandException {
        answers.addAll(List.of("200 {'status':'ready','node_name':'b@127.0.0.1'}",
                "200 {'status':'ready','node_name':'a@127.0.0.1'}", "200 []"));

        String other = assertThrows(CommandException.class, () -> run("cluster --node a@127.0.0.1 list")).getMessage();
        run("cluster --node a@127.0.0.1 list");

        assertTrue(other.contains(" is the API of b@127.0.0.1 (expected: a@127.0.0.1, "), other);
        assertEquals(List.of("null", "null", "Sora_20211215.ListClusterNodes"), asked);
    }

    @Test
    void shouldSayWhereATokenIsTakenFrom() {
        answers.add("401 {'error_type':'Unauthorized'}");

        assertEquals("Unauthorized: no token (expected: the node's api_token, in its configuration or in"
                + " STARLING_API_TOKEN)",
                assertThrows(CommandException.class, () -> run("cluster list")).getMessage());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "true | false | Cancelled draining: again mode normal, 1 connection in 1 channel left",
            "true | true | Cancelled draining, and closing connections: again mode normal, 1 connection in 1 channel left",
            "false | false | Nothing to cancel, the node was not draining: mode normal, 1 connection in 1 channel left"})
    void shouldSayWhatItCancelled(boolean draining, boolean closing, String expected) throws CommandException {
        answers.add(left(1, 1).replace("'draining':true", "'draining':" + draining + ",'closing':" + closing));
        answers.add(left(1, 1).replace("'draining':true", "'draining':false"));

        assertEquals(0, run("drain --cancel"));

        assertEquals(List.of("Starling_20261123.GetDrain", "Starling_20261123.CancelDrain"), asked);
        assertEquals(expected, printed());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "cluster | cluster: no action (expected: init, register, purge, list or mode)",
            "cluster leave | leave: unknown action (expected: init, register, purge, list or mode)",
            "cluster init | init: no nodes (expected: the names of all first nodes, this one among them)",
            "cluster purge | 0 names (expected: the name of the node)",
            "cluster list --force | --force: only for purge", "cluster list --fast | --fast: unknown argument",
            "cluster mode blocked | mode blocked: not a mode (expected: one of normal, block_new_session, block_new_connection)",
            "drain --deadline | --deadline : not a time (expected: 0..86400 seconds)",
            "drain --deadline 1.5 | --deadline 1.5: not a time (expected: 0..86400 seconds)",
            "drain --cancel --close | --cancel: alone (not with --move, --close or --deadline)",
            "drain now | now: unknown argument (expected: --move, --deadline SECONDS, --close, --calls-only, --cancel)",
            "drain --cancel --move | --cancel: alone (not with --move, --close or --deadline)",
            "move room | move: room (expected: CHANNEL NODE; cluster list shows the nodes)",
            "move a@b room | room: not a node (expected: name@address, behind the channel; cluster list shows the nodes)",
            "move room a@b --connection | --connection : not a connection (expected: a connection_id, 26 characters)",
            "move room a@b --close | --close: unknown argument (expected: --connection CONNECTION)",
            "capture | capture: no connection (expected: its connection_id, as ListConnections tells it)",
            "capture ../a | ../a: not a connection (expected: its connection_id, as ListConnections tells it)",
            "capture --seconds 601 | --seconds 601: not a time (expected: 1 to 600 seconds)",
            "capture --output | --output: no name (expected: that of a new file)",
            "capture --fast | --fast: unknown argument (expected: --seconds SECONDS, --output FILE, --decrypted)",
            "record --stop | record: no channel (expected: its channel_id)",
            "record a b | b: a second channel (expected: one at a time)",
            "record a --stop --split-only | --stop: alone (expected: only the channel beside it)",
            "record a --expire-time 1h | --expire-time 1h: not a time (expected: seconds)",
            "record a --expire-time | --expire-time : not a time (expected: seconds)",
            "record a --metadata {a | --metadata {a: not JSON (expected: as in '{\"title\": \"Monday\"}')",
            "why | why: no channel (expected: its channel_id, or a connection_id)",
            "why a b | b: a second one (expected: one channel or connection at a time)",
            "why a --at noon | --at noon: not a time (expected: as in 14:03, 14:03:10 or 2026-12-22T14:03:10Z)",
            "record a --fast | --fast: unknown argument (expected: --stop, --expire-time SECONDS, --split-duration SECONDS, --split-only, --format FORMAT, --compose LAYOUT, --metadata JSON)"})
    void shouldNameAWrongArgument(String arguments, String message) {
        CommandException refusal = assertThrows(CommandException.class, () -> run(arguments));

        assertEquals("2 " + message, refusal.exitCode() + " " + refusal.getMessage());
        assertEquals(List.of(), asked);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "record room | StartRecording {\"channel_id\":\"room\"} | Recording",
            "record --expire-time 60 room --split-duration 10 --split-only --metadata {\"a\":1.50} | StartRecording {\"expire_time\":60,\"channel_id\":\"room\",\"split_duration\":10,\"split_only\":true,\"metadata\":{\"a\":1.50}} | Recording",
            "record room --format mp4 | StartRecording {\"channel_id\":\"room\",\"format\":\"mp4\"} | Recording",
            "record room --stop | StopRecording {\"channel_id\":\"room\"} | Stopped"})
    void shouldRecordAndSayWhere(String arguments, String expectedCall, String expectedOutput) throws CommandException {
        answers.add("200 {'recording_id':'RCK','directory':'/archive/RCK'}");

        assertEquals(0, run(arguments));

        assertEquals(List.of("Sora_20231220." + expectedCall), asked);
        assertEquals(expectedOutput + " RCK: files in /archive/RCK", printed());
    }

    @Test
    void shouldDrainUntilNothingIsLeft() throws CommandException {
        answers.addAll(List.of(left(2, 1), left(2, 1), left(1, 1), left(0, 0), left(0, 0)));

        assertEquals(0, drain("--close", "--deadline", "100"));

        assertEquals("Starling_20261123.StartDrain {\"close_seconds\":90}", asked.get(0));
        assertEquals("""
                2 connections in 1 channel left
                1 connection in 1 channel left
                Drained: no connections left; the node takes no new ones""", printed());
    }

    @Test
    void shouldWaitForStandbysToBeReplaced() throws CommandException {
        answers.addAll(List.of(left(0, 0).replace("'waiting'", "'standbys':2,'waiting'"), left(0, 0)));

        assertEquals(0, drain());

        assertEquals("""
                0 connections in 0 channels and 2 standbys left
                Drained: no connections left; the node takes no new ones""", printed());
    }

    @Test
    void shouldShowHowCallsMoveAndWhyOthersDidNot() throws CommandException {
        answers.addAll(List.of(moving(3, "true,'obstacle':'b is older'"), moving(3, "true,'obstacle':'b is older'"),
                moving(1, "true,'moved':1,'told_to_come_back':1"), moving(0, "true,'moved':1,'told_to_come_back':1"),
                moving(0, "false,'moved':2,'told_to_come_back':1,'reasons':[{'reason':'WebSocket','connections':1}]"),
                left(0, 0)));

        assertEquals(0, drain("--move"));

        assertEquals("Starling_20261123.StartDrain {\"move\":true}", asked.get(0));
        assertEquals("""
                3 connections in 1 channel left; 0 moved, 0 told to come back
                Calls cannot move: b is older. Nobody is cut; --close would tell them to connect again
                1 connection in 1 channel left; 1 moved, 1 told to come back
                2 moved, 1 told to come back
                  1: WebSocket
                Drained: no connections left; the node takes no new ones""", printed());
    }

    @Test
    void shouldSayThatAnOlderNodeClosesInsteadOfMoving() throws CommandException {
        answers.add(left(0, 0));

        assertEquals(0, drain("--move", "--close"));

        assertEquals("Starling_20261123.StartDrain {\"move\":true,\"close_seconds\":60}", asked.get(0));
        assertEquals("""
                Calls cannot move: this node is of a version that cannot. They are closed instead, one after the other
                Drained: no connections left; the node takes no new ones""", printed());
    }

    @Test
    void shouldWaitForRecordingsUploadsAndWebhooksAfterTheLastCall() throws CommandException {
        answers.addAll(List.of(left(1, 1), left(0, 0), waiting("'recordings':1"), waiting("'scanning':true"),
                waiting("'uploads':6,'webhooks':1"), waiting("'webhooks':2"), left(0, 0)));

        assertEquals(0, drain());

        assertEquals("""
                1 connection in 1 channel left
                Waiting: 1 recording to finish
                Waiting: 6 files to upload, 1 webhook to deliver
                Waiting: 2 webhooks to deliver
                Drained: no connections left; the node takes no new ones""", printed());
    }

    @Test
    void shouldGiveUpFailingUploadsButNotSlowOnes() throws CommandException {
        pause = () -> nanos += TimeUnit.SECONDS.toNanos(40);
        answers.addAll(Collections.nCopies(4, waiting("'uploads':6")));
        answers.addAll(Collections.nCopies(2, waiting("'uploads':6,'upload_failure':'HTTP 413'")));

        assertEquals(3, drain());

        assertEquals(6, asked.size());
        assertTrue(printed().contains("Not drained, nothing finished for 60 s: 6 files to upload"), printed());
        assertTrue(printed().contains("uploads fail: HTTP 413"), printed());
    }

    @Test
    void shouldReadTheBacklogOfAnOlderNodeFromItsMetrics() throws CommandException {
        String older = left(0, 0).replace(",'waiting':{}", "");
        answers.addAll(List.of(older, "200 starling_upload_waiting_files 6\nstarling_event_webhook_outbox 2\n", older));

        assertEquals(3, drain("--deadline", "0"));
        assertTrue(printed().contains("Not drained at the deadline: 6 files to upload, 2 webhooks to deliver"),
                printed());
        assertEquals(0, drain("--calls-only"));
    }

    private static String waiting(String members) {
        return left(0, 0).replace("'waiting':{}", "'waiting':{" + members + "}");
    }

    private static String moving(int connections, String rest) {
        return left(connections, 1).replace("'draining':true", "'draining':true,'moving':" + rest);
    }

    @Test
    void shouldTellWhatBecameOfAChannelThatWasToMove() throws CommandException {
        answers.addAll(List.of("200 {'node_name':'a@b','moved':1}", "200 {'node_name':'a@b','silent_nodes':['c@d']}",
                "200 {'node_name':'a@b','moved':2,'already_there':3,'stayed':1,'reasons':[{'reason':'WebSocket','connections':1}]}"));

        assertEquals(List.of(0, 3, 3),
                List.of(run("move room a@b --connection " + CONNECTION), run("move room a@b"), run("move room a@b")));

        assertEquals("Starling_20261225.MoveChannel {\"connection_id\":\"" + CONNECTION
                + "\",\"channel_id\":\"room\",\"node_name\":\"a@b\"}", asked.get(0));
        assertEquals("""
                1 moved to a@b, 0 there already, 0 stayed
                0 moved to a@b, 0 there already, 0 stayed
                c@d did not answer: connections there are not counted
                2 moved to a@b, 3 there already, 1 stayed
                  1: WebSocket""", printed());
    }

    @Test
    void shouldShowTheTokenIfThereIsOne() throws CommandException {
        answers.addAll(List.of("200 []", "200 []"));

        run("cluster list");
        new OperatorMain(out, Optional.of("2YotnFZFEjr1zCsicMWpAA"), early).run(List.of(api, "cluster", "list"));

        assertEquals(List.of("null", "Bearer 2YotnFZFEjr1zCsicMWpAA"), authorizations);
    }

    /** To the browser's and the JDK's mind another host is a stranger. */
    @Test
    void shouldShowTheTokenToTheNodeItIsSentTo() throws CommandException {
        answers.addAll(List.of("307 " + api.replace("127.0.0.1", "localhost") + "/", "200 []"));

        new OperatorMain(out, Optional.of("2YotnFZFEjr1zCsicMWpAA"), early).run(List.of(api, "cluster", "list"));

        assertEquals(List.of("Bearer 2YotnFZFEjr1zCsicMWpAA", "Bearer 2YotnFZFEjr1zCsicMWpAA"), authorizations);
        assertEquals(asked.get(0), asked.get(1));
    }

    @Test
    void shouldSayWhatIsLeftAtTheDeadline() throws CommandException {
        answers.addAll(List.of(left(2, 1), left(2, 1), left(2, 1)));

        assertEquals(3, drain("--deadline", "1"));

        assertEquals(TimeUnit.SECONDS.toNanos(1), nanos);
        assertEquals("Starling_20261123.StartDrain {}", asked.get(0));
        assertEquals("""
                2 connections in 1 channel left
                Not drained at the deadline: 2 connections in 1 channel left; the node goes on taking no new ones
                  room: 2""", printed());
    }

    /** The node closes over nine tenths of the deadline, from when it is asked to. */
    @Test
    void shouldNotCountTheTimeUntilTheNodeWasAsked() throws CommandException {
        answers.addAll(List.of(left(1, 1), left(0, 0), left(0, 0)));
        LongSupplier slowStart = () -> nanos + (asked.isEmpty() ? 0 : TimeUnit.SECONDS.toNanos(5));

        assertEquals(0, new DrainCommand(new ApiClient(URI.create(api + "/")), out, slowStart,
                millis -> nanos += TimeUnit.MILLISECONDS.toNanos(millis))
                .run(List.of("--close", "--deadline", "4")));
    }

    @Test
    void shouldNoticeThatSomebodyElseEndedTheDraining() {
        answers.addAll(List.of(left(2, 1), left(2, 1).replace("'draining':true", "'draining':false")));

        CommandException ended = assertThrows(CommandException.class, () -> drain());

        assertEquals("1 the draining was ended by somebody else: mode normal",
                ended.exitCode() + " " + ended.getMessage());
    }

    /** A part that is full is followed by the next at once. */
    @Test
    void shouldCaptureIntoAFile(@TempDir Path dir) throws Exception {
        byte[] full = new byte[70_000];
        full[69_999] = 2;
        answers.addAll(List.of(captured("running", 0, new byte[]{1}), captured("running", 80, full),
                captured("time_over", 3_000, new byte[]{3})));
        Path file = dir.resolve("a.pcapng");

        capture(CONNECTION, "--seconds", "3", "--output", file.toString(), "--decrypted");

        assertEquals(List.of(
                "Starling_20261222.StartCapture {\"connection_id\":\"" + CONNECTION
                        + "\",\"seconds\":3,\"user\":\"alice\",\"decrypted\":true}",
                "Starling_20261222.TakeCapture " + CAPTURE, "Starling_20261222.TakeCapture " + CAPTURE), asked);
        assertEquals("Capturing " + CONNECTION + " for 3 s (Ctrl-C ends it)\nCaptured 3000 packets, 70 kB: " + file
                + "\n7 packets are missing, as they came faster than they were fetched\n"
                + "To see RTP: wireshark -d udp.port==20000,rtp FILE, or there Analyze > Decode As...", printed());
        assertEquals(TimeUnit.MILLISECONDS.toNanos(250), nanos);
        byte[] written = Files.readAllBytes(file);
        assertEquals("70002 1 2 3", written.length + " " + written[0] + " " + written[70_000] + " " + written[70_001]);
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }

    @Test
    @Tag("slow")
    void shouldSayHowFarACaptureIs(@TempDir Path dir) throws Exception {
        for (int i = 0; i < 4 * 31; i++) {
            answers.add(captured("running", i, new byte[10_000]));
        }
        answers.add(captured("connection_ended", 200, new byte[0]));

        capture(CONNECTION, "--output", dir.resolve("a").toString());

        List<String> lines = printed().lines().toList();
        assertEquals(List.of("  1 s: 4 packets, 50 kB", "  2 s: 8 packets, 90 kB"), lines.subList(1, 3));
        assertEquals(List.of("  10 s: 40 packets, 410 kB", "  20 s: 80 packets, 810 kB", "  30 s: 120 packets, 1.2 MB",
                "Captured 200 packets, 1.2 MB; the connection has ended: " + dir.resolve("a")), lines.subList(10, 14));
    }

    /** The process waits until the file is complete, and until that was said. */
    @Test
    void shouldEndACaptureEarly(@TempDir Path dir) throws Exception {
        answers.addAll(List.of(captured("running", 0, new byte[1]), captured("running", 1, new byte[1]),
                captured("running", 2, new byte[1]), captured("stopped", 3, new byte[1])));
        pause = () -> {
            if (asked.size() == 2) {
                hooks.get(0).start();
                while (!early.isAsked()) {
                    Thread.onSpinWait();
                }
            }
        };

        capture(CONNECTION, "--output", dir.resolve("a").toString());

        assertEquals(List.of("StartCapture", "TakeCapture", "StopCapture", "StopCapture"),
                asked.stream().map(call -> call.replaceAll(".*\\.(\\w+) .*", "$1")).toList());
        assertEquals(4, Files.size(dir.resolve("a")));
        assertTrue(printed().contains("3 packets, 0 kB; ended early"), printed());
        assertTrue(hooks.get(0).isAlive());
        early.done();
        hooks.get(0).join();
    }

    @Test
    void shouldLeaveNoFileOfARefusedCapture(@TempDir Path dir) throws Exception {
        Path file = dir.resolve("a");
        answers.add("400 {'error_type':'ClusterNodeUnreachable','error_reason':{'message':'did not answer'}}");

        String refusal = assertThrows(CommandException.class, () -> capture(CONNECTION, "--output", file.toString()))
                .getMessage();

        assertEquals("ClusterNodeUnreachable: did not answer (expected: one that runs, of this version or a newer one;"
                + " see starling cluster list)", refusal);
        assertFalse(Files.exists(file));
    }

    @Test
    void shouldKeepWhatCameBeforeTheNodeWasGone(@TempDir Path dir) throws Exception {
        Path file = dir.resolve("a");
        answers.addAll(List.of(captured("running", 0, new byte[5]),
                "400 {'error_type':'CaptureNotFound','error_reason':{'message':'gone'}}"));

        String why = assertThrows(CommandException.class, () -> capture(CONNECTION, "--output", file.toString()))
                .getMessage();

        assertEquals("broken off, " + file + " has what came until then: CaptureNotFound: gone", why);
        assertEquals(5, Files.size(file));
        assertEquals(file + ": exists (expected: a new file; see --output)",
                assertThrows(CommandException.class, () -> capture(CONNECTION, "--output", file.toString()))
                        .getMessage());
    }

    private void capture(String... arguments) throws CommandException {
        new CaptureCommand(new ApiClient(URI.create(api + "/")), out, () -> nanos, millis -> {
            nanos += TimeUnit.MILLISECONDS.toNanos(millis);
            pause.run();
        }, early, "alice").run(List.of(arguments));
    }

    private static String captured(String state, int packets, byte[] pcapng) {
        return "200 {'capture_id':'c1','state':'" + state + "','port':20000,'packets':" + packets + ",'dropped':"
                + (packets == 3_000 ? 7 : 0) + ",'pcapng':'" + Base64.getEncoder().encodeToString(pcapng) + "'}";
    }

    private int drain(String... arguments) throws CommandException {
        return new DrainCommand(new ApiClient(URI.create(api + "/")), out, () -> nanos,
                millis -> {
                    nanos += TimeUnit.MILLISECONDS.toNanos(millis);
                    pause.run();
                }).run(List.of(arguments));
    }

    private int run(String arguments) throws CommandException {
        List<String> words = new ArrayList<>(List.of(api));
        words.addAll(List.of(arguments.split(" ")));
        return new OperatorMain(out, Optional.empty(), early).run(words);
    }

    private String printed() {
        return printed.toString(StandardCharsets.UTF_8).replace("\r\n", "\n").strip();
    }

    private static String left(int connections, int channels) {
        return "200 {'draining':true,'mode':'normal','connections':" + connections + ",'channels':" + channels
                + ",'largest_channels':[{'channel_id':'room','connections':" + connections + "}],'waiting':{}}";
    }
}

package starling.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.api.invite.Tokens;
import starling.api.tls.TestPki;
import starling.core.agent.AgentFault;
import starling.partition.FreePorts;

/** Agents on a whole node. The auth webhook answers with the {@code answer} in a client's metadata. */
@Tag("slow")
class AgentEndpointTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final List<JsonNode> WEBHOOKS = new CopyOnWriteArrayList<>();

    @TempDir
    static Path dir;
    private static HttpServer backend;
    private static TestNode node;
    private static HttpClient client;
    private static int tlsPort;

    private final List<TestAgent> agents = new ArrayList<>();
    private String channel;
    private boolean tls;

    @BeforeAll
    static void start() throws Exception {
        backend = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        backend.createContext("/", exchange -> {
            JsonNode body = new JsonMapper().readTree(exchange.getRequestBody());
            WEBHOOKS.add(body);
            JsonNode answer = body.at("/metadata/answer");
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.sendResponseHeaders(200, 0);
            new JsonMapper().writeValue(exchange.getResponseBody(),
                    answer.isObject() ? answer : Map.of("allowed", true));
        });
        backend.start();
        TestPki pki = new TestPki(dir);
        client = HttpClient.newBuilder().sslContext(pki.context()).build();
        tlsPort = FreePorts.freePort();
        node = new TestNode(dir,
                """
                        agents = true
                        media_loops = 1
                        overload_protection = false
                        data_channel_messaging = true
                        auth_webhook_url = http://127.0.0.1:%1$d/
                        event_webhook_url = http://127.0.0.1:%1$d/
                        invitation_optional = true
                        invitation_keys_file = %2$s
                        signaling_tls_port = %3$d
                        tls_fullchain_file = %4$s
                        tls_privkey_file = %5$s
                        archive_dir = %6$s
                        recording_dual_output = true
                        audio_streaming_url = http://127.0.0.1:%7$d/
                        default_audio_streaming_language_code = en
                        """.formatted(backend.getAddress().getPort(),
                        Files.writeString(dir.resolve("keys"), "test HS256 " + Tokens.SECRET), tlsPort,
                        pki.certificate(), pki.key(), dir.resolve("archive"), FreePorts.freePort()));
    }

    @AfterAll
    static void stop() {
        node.close();
        backend.stop(0);
        WEBHOOKS.forEach(body -> Schemas.assertWebhook(body.toString()));
        WEBHOOKS.stream().filter(body -> body.has("invitation"))
                .forEach(body -> Schemas.assertValid("claims", body.get("invitation"), Schemas.named("TokenClaims")));
    }

    @BeforeEach
    void name(TestInfo test) {
        channel = test.getTestMethod().orElseThrow().getName() + test.getDisplayName().hashCode();
    }

    @AfterEach
    void leave() {
        agents.forEach(agent -> agent.socket.abort());
    }

    /** {@link #post} and {@link #stop} validate the traffic. */
    @Test
    void shouldRecordAndStreamAsTheSchemasSay() throws Exception {
        TestAgent anna = join("");
        TestAgent ben = hearing(anna, "");
        api("Sora_20231220.StartRecording", ",'split_duration':1,'expire_time':600,'metadata':{'n':1}");
        webhook("archive.started", anna);
        anna.queue(1, 3_000);
        webhook("split-archive.available", anna);
        api("Sora_20221221.StartAudioStreaming", "");
        webhook("audio-streaming.failed", anna); // no gateway listens
        for (String target : List.of("Sora_20170529.GetStatsConnection",
                "Sora_20221221.UnsubscribeAudioStreamingResultPush",
                "Sora_20221221.SubscribeAudioStreamingResultPush", "Sora_20230628.ListAudioStreamingResultPushState",
                "Sora_20221221.StopAudioStreaming", "Sora_20231220.StopRecording")) {
            api(target, ",'connection_id':'" + ben.id + "'");
        }
        Await.await("the report", LIMIT,
                () -> WEBHOOKS.stream().anyMatch(body -> body.path("type").asText().equals("recording.report")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldExchangeAudioAndMessagesUntilOneLeaves(boolean encrypted) throws Exception {
        tls = encrypted;
        TestAgent anna = join("");
        TestAgent ben = hearing(anna, "");
        anna.next("connection.created", ben.id);
        anna.queue(1, 3_000).sendHex("0300000009");
        assertEquals("audio " + anna.id + " 1", ben.next("audio "));
        assertEquals("speaking " + anna.id + " 1", ben.next("speaking "));
        assertEquals("mark 9 0", anna.sendHex("02").next("mark "));
        anna.next("cleared ");
        String large = "x".repeat(100_000);
        ben.message(large);
        assertEquals("message " + ben.id + " #a" + large, anna.next("message "));
        api("Sora_20160711.PushChannel", ",'data':{'n':1}");
        ben.next("'push'", "{'n':1}");
        assertEquals("speaking " + anna.id + " 0", ben.next("speaking "));
        assertEquals("close 1000 TYPE-DISCONNECT", anna.send("{'type':'disconnect'}").next("close "));
        ben.next("connection.destroyed", anna.id);
        ben.socket.sendClose(1001, "");
        assertEquals("close 1001 ", ben.next("close "));
    }

    @Test
    void shouldBeAdmittedAndReportedByWebhooksAndNeverHaveVideoOrEncryption() throws Exception {
        assertEquals("close 4490 no",
                connect("sendrecv", ",'metadata':{'answer':{'allowed':false,'reason':'no'}}").next("close "));
        TestAgent agent = join(
                ",'metadata':{'answer':{'allowed':true,'video':true,'starling_e2ee':true,'client_id':'bot'}}");
        assertTrue(webhook("", agent).path("starling_agent").asBoolean());
        assertEquals("bot", webhook("connection.created", agent).path("client_id").asText());
        agent.next("connection.created", "'video':false");
        hearing(agent, "");
        agent.socket.abort();
        webhook("connection.destroyed", agent);
    }

    @Test
    void shouldSendOnlyWhatItsInvitationAndLaterPermissionsAllow() throws Exception {
        assertEquals("close 4490 INVITATION-OTHER-ROLE connect as recvonly",
                connect("sendrecv", token("'role':'recvonly'")).next("close "));
        TestAgent anna = join("");
        TestAgent bot = hearing(anna, token("'sub':'bot','rights':{'send_audio':false,'send_messages':false}"));
        anna.next("connection.created", bot.id);
        bot.next("rights.changed", "'send_audio':false");
        assertFalse(bot.message("1").say(1));
        api("Starling_20261226.SetRights", ",'client_id':'bot','rights':{'send_audio':true,'send_messages':true}");
        anna.next("silence " + bot.id);
        assertTrue(bot.message("2").say(2));
        assertEquals("audio " + bot.id + " 2", anna.next("audio "));
        assertEquals("message " + bot.id + " #a2", anna.next("message "));
    }

    @Test
    void shouldBeMutedUnmutedAndRemoved() throws Exception {
        TestAgent bot = join(",'client_id':'bot'");
        TestAgent anna = hearing(bot, "");
        api("Starling_20261226.Mute", ",'client_id':'bot'");
        bot.next("mute.changed", "'muted':true");
        assertFalse(bot.say(1));
        api("Starling_20261226.Unmute", ",'client_id':'bot'");
        bot.next("mute.changed", "'muted':false");
        anna.next("mute.changed", "'muted':false");
        assertTrue(bot.say(2));
        assertEquals("audio " + bot.id + " 2", anna.next("audio "));
        anna.send("{'jsonrpc':'2.0','id':1,'method':'starling/Mute','params':{'client_id':'bot'}}").next("'error'",
                "rpc_methods");
        api("Starling_20261226.RemoveClient", ",'client_id':'bot'");
        bot.next("close 1000 REMOVED");
    }

    @Test
    void shouldHearNobodyWhomAFilterOrItsSubscriptionLeavesOutAndBeDiagnosed() throws Exception {
        TestAgent filtered = join(",'client_id':'filtered'");
        TestAgent unwanted = join("");
        TestAgent anna = join("");
        TestAgent bot = hearing(anna, ",'metadata':{'answer':{'allowed':true,'forwarding_filters':[{'action':'block',"
                + "'rules':[[{'field':'client_id','operator':'is_in','values':['filtered']}]]}]}}");
        bot.send("{'jsonrpc':'2.0','id':1,'method':'starling/Choose','params':{'senders':[{'connection_id':'"
                + unwanted.id
                + "','audio':false}]}}").next("'result'");
        assertTrue(filtered.say(1) && unwanted.say(2) && bot.say(3) && anna.say(4));
        assertEquals("audio " + anna.id + " 4", bot.next("audio "));
        String diagnosis = api("Starling_20261222.GetDiagnosis", "").path("findings").toString();
        assertTrue(diagnosis.contains("held_back") && diagnosis.contains(bot.id)
                && diagnosis.contains("forwarding filter"), diagnosis);
    }

    @Test
    void shouldJoinASpotlightSessionUnaskedAndGetTheFocusBySpeaking() throws Exception {
        TestAgent anna = join(",'spotlight':true");
        TestAgent bot = join("");
        bot.sendHex("017ff8fffe").queue(1, 100);
        assertEquals("audio " + bot.id + " 1", anna.next(" " + bot.id + " "), "spotlight forwards no silence");
        anna.next("spotlight.focused", bot.id);
    }

    @Test
    void shouldCloseOnBadInputWithARemedyWhileTheCallGoesOn() throws Exception {
        TestAgent anna = join("");
        TestAgent ben = hearing(anna, "");
        Map<String, AgentFault> faults = Map.of("", AgentFault.INVALID_FRAME, "0300", AgentFault.INVALID_FRAME, //
                "0114", AgentFault.NOT_OPUS, "01144f67675300", AgentFault.NOT_OPUS, "0114" + "00".repeat(1_920),
                AgentFault.NOT_OPUS, "04022362", AgentFault.UNKNOWN_LABEL);
        for (Map.Entry<String, AgentFault> fault : faults.entrySet()) {
            assertClosed(fault.getValue(), join("").sendHex(fault.getKey()));
        }
        assertClosed(AgentFault.NOT_SENDING, connected(connect("recvonly", "")).queue(1, 1));
        join("").send("hello").next("close 4490 INVALID-JSON expected a JSON-RPC call");
        join("").message("x".repeat(300_000)).next("close 1009 MESSAGE-TOO-LARGE");
        open().queue(1, 1).next("close 4490 INVALID-JSON expected connect");

        TestAgent flood = join("");
        try {
            for (int millis = 0; millis < 3_600_000; millis += 120) {
                flood.sendHex("017ffb06" + "00".repeat(1_020));
            }
        } catch (CompletionException expected) {
            // The Close frame has come before the hour was sent.
        }
        assertClosed(AgentFault.QUEUE_FULL, flood);
        assertTrue(anna.say(2));
        assertEquals("audio " + anna.id + " 2", ben.next("audio "));
    }

    @Test
    void shouldStayOnADrainedNodeUntilItClosesConnections() throws Exception {
        TestAgent bot = join("");
        bot.next("connection.created");
        try {
            post("Starling_20261123.StartDrain", "{}");
            connect("sendrecv", "").next("close 4490 BLOCKED-NEW-CONNECTION");
            assertTrue(bot.say(1));
            post("Starling_20261123.StartDrain", "{'close_seconds':0}");
            assertEquals("close 1000 SERVER-SHUTDOWN", bot.next("close "));
        } finally {
            post("Starling_20261123.CancelDrain", "");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("trial")
    @Tag("signaling")
    void shouldCloseAnAgentThatLeavesAMegabyteUnread(boolean encrypted) throws Exception {
        tls = encrypted;
        TestAgent anna = join("");
        TestAgent deaf = hearing(anna, "");
        deaf.reads(false);
        Await.await("the end, before that of the pings", Duration.ofSeconds(18),
                () -> anna.message("x".repeat(100_000)).say(1) && find("connection.destroyed", deaf).isPresent());
        deaf.reads(true);
        assertClosed(AgentFault.NOT_READING, deaf);
    }

    @Test
    @Tag("trial")
    @Tag("signaling")
    void shouldOutliveThePortsIdleTimeoutUnlessItStopsReading() throws Exception {
        TestAgent plain = join("");
        tls = true;
        TestAgent encrypted = connected(connect("recvonly", ""));
        TestAgent deaf = join("");
        deaf.reads(false);
        webhook("connection.destroyed", deaf);
        deaf.reads(true);
        assertClosed(AgentFault.NOT_READING, deaf);
        for (int second = 0; second < 85; second++) {
            encrypted.next("ping");
        }
        assertTrue(plain.say(1));
        assertEquals("[]", api("Starling_20261222.GetDiagnosis", "").path("findings").toString());
        encrypted.send("{'type':'disconnect'}").next("close 1000 TYPE-DISCONNECT");
    }

    private static void assertClosed(AgentFault fault, TestAgent agent) throws InterruptedException {
        assertEquals("close 4490 " + fault.closeReason(), agent.next("close "));
    }

    private TestAgent open() {
        TestAgent agent = new TestAgent(client,
                (tls ? "wss://127.0.0.1:" + tlsPort : "ws://127.0.0.1:" + node.signalingPort) + "/signaling");
        agents.add(agent);
        return agent;
    }

    private TestAgent connect(String role, String more) {
        return open().send("{'type':'connect','role':'" + role + "','channel_id':'" + channel
                + "','data_channels':[{'label':'#a','direction':'sendrecv'}]" + more + "}");
    }

    private static TestAgent connected(TestAgent agent) throws InterruptedException {
        agent.id = agent.next("'type':'connected'").replaceAll(".*'connection_id':'(\\w+)'.*", "$1");
        return agent;
    }

    private TestAgent join(String more) throws InterruptedException {
        return connected(connect("sendrecv", more));
    }

    private TestAgent hearing(TestAgent speaker, String more) throws InterruptedException {
        TestAgent agent = join(more);
        agent.next("silence " + speaker.id);
        return agent;
    }

    private String token(String claims) {
        return ",'metadata':{'access_token':'"
                + Tokens.signed("{'exp':9000000000,'channel_id':'" + channel + "'," + claims + "}") + "'}";
    }

    private static Optional<JsonNode> find(String type, TestAgent agent) {
        return WEBHOOKS.stream()
                .filter(body -> body.path("type").asText().equals(type)
                        && body.path("connection_id").asText().equals(agent.id))
                .findFirst();
    }

    private static JsonNode webhook(String type, TestAgent agent) throws Exception {
        Await.await(type, LIMIT, () -> find(type, agent).isPresent());
        return find(type, agent).orElseThrow();
    }

    private JsonNode api(String target, String more) throws Exception {
        return post(target, "{'channel_id':'" + channel + "'" + more + "}");
    }

    private static JsonNode post(String target, String body) throws Exception {
        HttpResponse<String> answer = client.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.apiPort + "/"))
                        .header("x-sora-target", target)
                        .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertEquals(200, answer.statusCode(), answer.body());
        Schemas.assertResponse(target, 200, answer.body());
        return new JsonMapper().readTree(answer.body());
    }
}

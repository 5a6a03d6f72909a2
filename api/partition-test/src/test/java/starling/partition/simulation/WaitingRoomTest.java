package starling.partition.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.cluster.drain.NodeDrain;
import starling.core.signaling.Label;
import starling.partition.system.Client;
import starling.partition.system.History;
import starling.partition.system.Testbed;

/** The waiting room on three simulated nodes. */
@Tag("slow")
class WaitingRoomTest {

    private static final String ROOM = "room";
    private static final String HOST = "{\"moderate\":true,\"waiting_room\":true}";
    private static final String GUEST = "{\"waiting_room\":true}";
    private static final String PLAIN = "{}";
    private static final Consumer<SignalingModel> PATIENT = client -> client.options = connect -> connect
            .putObject("starling_resume").put("waiting_room", true);

    private final SimulatedCluster cluster = new SimulatedCluster(new SimulatedCluster.Shape(3, 3, false), 1);
    private final Map<Client, String> rights = new HashMap<>();
    private final List<String> webhooks = new ArrayList<>();
    private String sessionReply = "{}";
    /** Of the auth webhook's answer, by the client's name. */
    private UnaryOperator<String> items = name -> "\"client_id\":\"" + name + "\",";

    @BeforeEach
    void start() {
        cluster.backend = body -> {
            if (body.has("type")) {
                if (body.path("type").asText().startsWith("waiting_room.")) {
                    webhooks.add((body.path("type").asText() + " " + body.path("client_id").asText() + " "
                            + body.at("/data/reason").asText()).strip());
                }
                return new Testbed.Answer(200, sessionReply);
            }
            Client client = cluster.history().clients.get(body.at("/metadata/access_token").asInt());
            client.connectionId = body.path("connection_id").asText();
            return new Testbed.Answer(200, "{\"allowed\":true," + items.apply(client.name) + "\"starling_rights\":"
                    + rights.get(client) + "}");
        };
        cluster.sleep(20_000);
    }

    @AfterEach
    void shouldLeaveNothingBehind() throws IOException {
        try (cluster) {
            cluster.leave(client -> true);
            cluster.sleep(60_000);
            cluster.nodes().forEach(node -> assertEquals(Map.of(), cluster.gauges(node, "connections|channels")));
            assertEquals(List.of(), cluster.defects);
        }
    }

    @Test
    void shouldHoldAGuestWhoComesBeforeTheHostAndTellItNothing() {
        ClientModel guest = join("guest", GUEST, 1);
        cluster.sleep(120_000);
        ClientModel host = join("host", HOST, 2);
        api("Starling_20261227.SetChannelState", "\"state\":{\"secret\":1}");
        api("Sora_20160711.PushChannel", "\"data\":{\"secret\":2}");

        assertWaits(guest);
        assertEquals(List.of("guest"), shown(host));
        assertEquals(List.of(), host.client.notices.stream()
                .filter(notice -> notice.connectionId().equals(guest.client.connectionId)).toList());
        assertFalse(api("Sora_20201013.ListChannelConnections", "").toString().contains(guest.client.connectionId));

        assertEquals("[\"guest\"]",
                rpc(host, "AdmitGuests", "\"client_id\":\"guest\"").at("/result/client_ids").toString());

        assertIn(guest);
        assertEquals(List.of(), shown(host));
        assertEquals(List.of("waiting_room.joined guest", "waiting_room.left guest ADMITTED"), webhooks);
        assertTrue(guest.signaling.received.stream()
                .noneMatch(message -> message.toString().contains("waiting_room.changed")));
    }

    @Test
    void shouldLetAReturningModeratorInAndShowItWhoCameMeanwhile() {
        ClientModel host = join("host", HOST, 1);
        ClientModel first = join("first", PLAIN, 2);
        cluster.leave(host.client::equals);
        cluster.sleep(60_000);
        ClientModel second = join("second", PLAIN, 3);

        ClientModel back = join("host", "{\"moderate\":true}", 1);

        assertIn(back);
        assertWaits(first);
        assertWaits(second);
        assertEquals(List.of("first", "second"), shown(back));
    }

    @Test
    void shouldShowTheListToAClientThatBecomesAModeratorAndRefuseOthers() {
        ClientModel member = join("member", PLAIN, 1);
        api("Starling_20261227.SetWaitingRoom", "");
        ClientModel guest = join("guest", PLAIN, 2);

        for (String method : List.of("GetWaitingRoom", "SetWaitingRoom", "AdmitGuests", "RefuseGuests")) {
            assertTrue(rpc(member, method, "\"all\":true").toString().contains("no moderator"), method);
        }
        assertWaits(guest);
        api("Starling_20261226.SetRights", "\"client_id\":\"member\",\"rights\":{\"moderate\":true}");

        assertEquals(List.of("guest"), shown(member));
    }

    @Test
    void shouldCoverFurtherConnectionsUntilARemoval() {
        join("host", HOST, 1);
        join("guest", GUEST, 2);
        api("Starling_20261227.AdmitGuests", "\"all\":true");
        assertIn(join("guest", GUEST, 3));
        // The lock remembers the guest, and a kick does not undo that.
        api("Starling_20261226.LockChannel", "");
        assertTrue(join("stranger", GUEST, 3).signaling.endReason.contains("CHANNEL-LOCKED"));

        api("Starling_20261226.RemoveClient", "\"client_id\":\"guest\"");

        assertWaits(join("guest", GUEST, 3));
    }

    @Test
    void shouldCountThosePresentAsAdmittedAndLetAllInWhenTurnedOff() {
        join("member", PLAIN, 1);
        api("Starling_20261227.SetWaitingRoom", "");
        assertIn(join("member", PLAIN, 2));
        assertIn(join("service", "{\"waiting_room\":false}", 2));
        ClientModel guest = join("guest", GUEST, 3);
        assertWaits(guest);

        assertFalse(api("Starling_20261227.SetWaitingRoom", "\"enabled\":false").path("enabled").asBoolean(true));

        assertIn(guest);
        assertIn(join("host", HOST, 1));
        assertIn(join("late", GUEST, 2));
    }

    @Test
    void shouldFollowTheFirstOfTwoModerators() {
        ClientModel ada = join("ada", HOST, 1);
        ClientModel bob = join("bob", HOST, 2);
        ClientModel guest = join("guest", GUEST, 3);

        send(ada, "AdmitGuests", "\"client_id\":\"guest\"");
        send(bob, "RefuseGuests", "\"client_id\":\"guest\"");
        cluster.sleep(2_000);

        int admitted = result(ada).at("/result/client_ids").size();
        assertEquals(1, admitted + result(bob).at("/result/client_ids").size());
        assertEquals(admitted == 1, guest.client.joined != History.NEVER);
        assertEquals(admitted == 0, guest.signaling.endReason.contains("4490 WAITING-ROOM-REFUSED"));
    }

    @Test
    void shouldEndTheWaitOfRefusedBannedAndLockedOutGuests() {
        ClientModel host = join("host", HOST, 1);
        List<ClientModel> guests = Stream.of("a", "b", "c", "d").map(name -> join(name, GUEST, 2)).toList();
        assertEquals("InvalidModeration", api("Starling_20261227.AdmitGuests", "").path("error_type").asText());

        api("Starling_20261227.RefuseGuests", "\"client_id\":\"a\"");
        api("Starling_20261226.RemoveClient", "\"client_id\":\"b\",\"may_return\":false");
        cluster.leave(guests.get(2).client::equals);
        cluster.sleep(1_000);
        assertEquals(List.of("d"), shown(host));
        api("Starling_20261226.LockChannel", "");

        assertEnded(guests.get(0), "WAITING-ROOM-REFUSED");
        assertEnded(guests.get(1), "REMOVED");
        assertEnded(guests.get(3), "CHANNEL-LOCKED");
        assertEquals(List.of(), shown(host));
        assertTrue(webhooks.containsAll(List.of("waiting_room.left a REFUSED", "waiting_room.left c LEFT")),
                webhooks::toString);
    }

    @ParameterizedTest
    @CsvSource({"Sora JavaScript SDK 2025.1.0, 55", "Sora iOS SDK 2025.1.0, 25", "Sora Android SDK 2025.1.0, 7",
            "other, 25"})
    void shouldGiveAnSdkAReasonBeforeItsOwnTimeout(String sdk, int seconds) {
        cluster.backendDelayNanos = 2 * EventQueue.SECOND;
        assertHeldFor(sdk, seconds);
    }

    private void assertHeldFor(String sdk, int seconds) {
        ClientModel guest = connect("guest", GUEST, 1, Client.Kind.WEBSOCKET,
                client -> client.options = connect -> connect.put("sora_client", sdk));

        cluster.sleep(seconds * 1_000L);
        assertWaits(guest);
        cluster.sleep(2_000);

        assertEnded(guest, "4490 WAITING-ROOM-TIMEOUT");
    }

    /** Half an hour of three nodes takes long to simulate. */
    @Test
    @Tag("trial")
    @Tag("cluster")
    void shouldEndTheWaitOfAnSdkWithoutATimeout() {
        assertHeldFor("Sora Python SDK", 1_800);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldLetAnEarlyGuestsSpotlightKeepNobodyOut(boolean spotlight) {
        connect("early", GUEST, 1, Client.Kind.MOVABLE, spotlight(spotlight, 3));
        cluster.sleep(3_000);

        ClientModel host = connect("host", HOST, 2, Client.Kind.MOVABLE, spotlight(!spotlight, 1));
        ClientModel guest = connect("guest", GUEST, 3, Client.Kind.MOVABLE, spotlight(true, 2));
        cluster.sleep(3_000);
        assertIn(host);
        rpc(host, "AdmitGuests", "\"client_id\":\"guest\"");

        assertIn(guest);
    }

    @Test
    void shouldKeepTheSpotlightOfAHostWhoCameFirst() {
        join("host", HOST, 1);
        ClientModel guest = connect("guest", GUEST, 2, Client.Kind.MOVABLE, spotlight(true, 1));
        cluster.sleep(3_000);

        api("Starling_20261227.AdmitGuests", "\"all\":true");

        assertEnded(guest, "SPOTLIGHT-CONFLICT");
    }

    @Test
    void shouldHoldAClientThatChoosesTheIdOfAnother() {
        join("member", PLAIN, 1);
        api("Starling_20261227.SetWaitingRoom", "");
        items = name -> "";

        ClientModel copy = connect("copy", GUEST, 2, Client.Kind.MOVABLE,
                client -> client.options = connect -> connect.put("client_id", "member"));
        cluster.sleep(3_000);

        assertWaits(copy);
        api("Starling_20261227.AdmitGuests", "\"client_id\":\"member\"");
        assertIn(copy);
    }

    @Test
    void shouldSendGuestsToAnotherNodeWhenADrainStarts() {
        ClientModel guest = join("guest", GUEST, 2);
        ClientModel host = join("host", HOST, 1);
        assertWaits(guest);
        NodeDrain drain = cluster.process(2).orElseThrow().node.control().drain();

        drain.move(Optional.empty());
        cluster.sleep(2_000);

        assertEnded(guest, "4490 CHANNEL-UNAVAILABLE");
        assertFalse(drain.status().moves().moving());
        assertEquals(List.of(), shown(host));
    }

    @Test
    void shouldLetTheHostInAndHoldGuestsWithTheClaimWhileANodeIsOld() throws IOException, InterruptedException {
        cluster.released = node -> node == 3;
        cluster.kill(3).run();
        cluster.sleep(30_000);

        assertIn(join("host", HOST, 1));

        assertIn(join("member", PLAIN, 2));
        ClientModel guest = join("guest", GUEST, 2);
        assertEquals("ClusterNodeOutdated",
                api("Starling_20261227.AdmitGuests", "\"all\":true").path("error_type").asText());
        assertWaits(guest);
    }

    @Test
    void shouldCountTheWaitTowardsTheLifetimeButNotAsSetUpTime() {
        items = items.andThen(id -> id + "\"connection_lifetime\":20,")::apply;
        ClientModel guest = join("guest", GUEST, 1);
        cluster.sleep(10_000);

        api("Starling_20261227.AdmitGuests", "\"all\":true");

        assertIn(guest);
        long setupNanos = cluster.process(1).orElseThrow().node.control().statistics().counts().setupNanos();
        assertTrue(setupNanos > 0 && setupNanos < 2 * EventQueue.SECOND, setupNanos + " ns");
        cluster.sleep(7_000);
        assertTrue(guest.signaling.endReason.contains("LIFETIME-EXPIRED"), guest.signaling.endReason);
    }

    @ParameterizedTest
    @EnumSource(names = {"WHIP", "AGENT"})
    void shouldRefuseClientsThatCannotWait(Client.Kind kind) {
        join("host", HOST, 1);

        ClientModel refused = connect("device", PLAIN, 2, kind, client -> {});
        ClientModel exempt = connect("device", "{\"waiting_room\":false}", 2, kind, client -> {});
        cluster.sleep(2_000);

        assertEnded(refused, "WAITING-ROOM-REQUIRED");
        assertIn(exempt);
    }

    @Test
    void shouldLimitTheGuestsAndKeepPlacesForOtherAddresses() throws IOException {
        ClientModel host = join("host", HOST, 1);
        List<ClientModel> flood = IntStream.range(0, 160)
                .mapToObj(n -> connect("flood" + n, GUEST, n < 110 ? 2 : 3, Client.Kind.WEBSOCKET, PATIENT)).toList();
        cluster.sleep(20_000);
        InetAddress other = InetAddress.getByAddress(new byte[]{127, 0, 0, 2});

        ClientModel guest = connect("guest", GUEST, 2, Client.Kind.WEBSOCKET,
                PATIENT.andThen(client -> client.address = other));
        cluster.sleep(3_000);

        assertWaits(guest);
        assertEquals(100, shown(host).size());
        assertTrue(shown(host).contains("guest"));
        assertEquals(61, flood.stream().filter(each -> each.signaling.endReason.contains("WAITING-ROOM-FULL")).count());
    }

    @Test
    void shouldTakeNoSeatWhileWaiting() {
        sessionReply = "{\"trial_max_connections\":2}";
        List<ClientModel> guests = Stream.of("a", "b").map(name -> join(name, GUEST, 2)).toList();
        assertIn(join("host", HOST, 1));

        api("Starling_20261227.AdmitGuests", "\"client_id\":\"a\"");
        api("Starling_20261227.AdmitGuests", "\"client_id\":\"b\"");

        assertIn(guests.get(0));
        assertEnded(guests.get(1), "CONNECTION-LIMIT");
    }

    @Test
    void shouldKeepNamesShortText() {
        connect("guest", GUEST, 1, Client.Kind.WEBSOCKET, client -> client.options = connect -> connect
                .putObject("signaling_notify_metadata").put("name", "<b>\"Eve\"\n\u202e" + "x".repeat(200)));
        cluster.sleep(2_000);

        assertEquals("<b>\"Eve\" " + "x".repeat(55),
                api("Starling_20261227.GetWaitingRoom", "").at("/guests/0/name").asText());
    }

    /** One of the three nodes has the coordinator. */
    @ParameterizedTest
    @CsvSource({"1, true", "2, true", "3, true", "1, false", "2, false", "3, false"})
    void shouldGoOnWaitingOnAnotherNode(int failing, boolean crashes) {
        int next = failing % 3 + 1;
        int third = next % 3 + 1;
        ClientModel host = join("host", HOST, next);
        ClientModel steady = join("steady", PLAIN, third);
        ClientModel guest = join("guest", PLAIN, failing);

        Testbed.Repair unused = crashes
                ? cluster.kill(failing)
                : cluster.cut(failing, Set.of(next, third), Testbed.Cut.ALL);
        cluster.sleep(35_000);
        assertEnded(guest, crashes ? "connection reset" : "4490 CHANNEL-UNAVAILABLE");
        assertEquals(List.of("steady"), shown(host));
        ClientModel again = join("guest", PLAIN, third);
        assertWaits(again);
        rpc(host, "AdmitGuests", "\"all\":true");

        assertIn(steady);
        assertIn(again);
    }

    @Test
    void shouldTransferOnlyClientsThatFollowAndOnlyToBreakoutRooms() {
        ClientModel host = join("host", "{\"moderate\":true}", 1);
        join("sdk", PLAIN, 2);
        ClientModel guest = connect("guest", PLAIN, 2, Client.Kind.MOVABLE,
                client -> client.options = connect -> connect.putObject("starling_resume").put("transfer", true));
        cluster.sleep(2_000);
        api("Starling_20261225.MoveChannel", "\"node_name\":\"" + cluster.name(3) + "\"");

        assertTrue(rpc(host, "TransferClient", "\"client_id\":\"guest\",\"target_channel_id\":\"board\"").toString()
                .contains("only the API"));
        assertTrue(rpc(guest, "TransferClient", "\"client_id\":\"guest\",\"target_channel_id\":\"room/breakout/0\"")
                .toString().contains("no moderator"));
        assertEquals(1, rpc(host, "TransferClient", "\"client_id\":\"guest\",\"target_channel_id\":\"room/breakout/1\"")
                .at("/result/connections").asInt());
        api("Starling_20261227.TransferClient", "\"client_id\":\"guest\",\"target_channel_id\":\"board\"");

        assertEquals(List.of("room/breakout/1", "board"), guest.signaling.received.stream()
                .flatMap(message -> message.findValuesAsText("starling_transfer_channel_id").stream()).toList());
        assertEquals("ClientNotMovable",
                api("Starling_20261227.TransferClient", "\"client_id\":\"sdk\",\"target_channel_id\":\"board\"")
                        .path("error_type").asText());
        assertEquals("ClientNotFound",
                api("Starling_20261227.TransferClient", "\"client_id\":\"nobody\",\"target_channel_id\":\"board\"")
                        .path("error_type").asText());
    }

    private static Consumer<SignalingModel> spotlight(boolean on, int number) {
        return client -> client.options = connect -> {
            if (on) {
                connect.put("simulcast", true).put("spotlight", true).put("spotlight_number", number);
            }
        };
    }

    private ClientModel join(String name, String given, int node) {
        ClientModel client = connect(name, given, node, Client.Kind.MOVABLE, PATIENT);
        cluster.sleep(3_000);
        return client;
    }

    private ClientModel connect(String name, String given, int node, Client.Kind kind, Consumer<SignalingModel> setup) {
        Client client = new Client(ROOM, name, kind, cluster.history().now());
        rights.put(client, given);
        cluster.history().clients.add(client);
        ClientModel model = new ClientModel(cluster, client);
        cluster.clients(ROOM).add(model);
        setup.accept(model.signaling);
        model.signaling.connect(node, false);
        return model;
    }

    private JsonNode api(String target, String fields) {
        Testbed.Answer answer = cluster.await(
                cluster.call(1, target, "{\"channel_id\":\"room\"" + (fields.isEmpty() ? "" : ",") + fields + "}"));
        cluster.sleep(2_000);
        JsonNode body = Testbed.json(answer.body());
        assertTrue(answer.status() == 200 || target.endsWith("TransferClient") || target.endsWith("AdmitGuests"),
                answer::body);
        return body;
    }

    private static void send(ClientModel client, String method, String params) {
        client.send(Label.RPC,
                "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"starling/" + method + "\",\"params\":{" + params + "}}");
    }

    private JsonNode rpc(ClientModel client, String method, String params) {
        send(client, method, params);
        cluster.sleep(2_000);
        return result(client);
    }

    private static JsonNode result(ClientModel client) {
        return last(client, message -> message.has("jsonrpc"));
    }

    private static List<String> shown(ClientModel moderator) {
        return last(moderator, message -> message.path("event_type").asText().equals("waiting_room.changed"))
                .path("guests").findValuesAsText("client_id");
    }

    private static JsonNode last(ClientModel client, Predicate<JsonNode> which) {
        return client.signaling.received.stream().filter(which).reduce((first, next) -> next).orElseThrow();
    }

    private static void assertWaits(ClientModel guest) {
        assertEquals("", guest.signaling.endReason);
        assertEquals(History.NEVER, guest.client.informed, guest.signaling.received::toString);
        assertEquals("waiting_room.waiting",
                last(guest, message -> message.has("event_type")).path("event_type").asText());
    }

    private static void assertIn(ClientModel client) {
        assertEquals("", client.signaling.endReason);
        assertNotEquals(History.NEVER, client.client.joined, client.signaling.received::toString);
    }

    private static void assertEnded(ClientModel guest, String reason) {
        assertTrue(guest.signaling.endReason.contains(reason), "ended by: " + guest.signaling.endReason);
        assertEquals(History.NEVER, guest.client.informed, guest.signaling.received::toString);
    }
}

package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** An application: a page, and a backend that is asked who may enter and uses the API. */
@Tag("slow")
@Order(2)
@ExtendWith(Stage.Extension.class)
class ApplicationTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    /** Counts from the auth webhook's answer and must outlast the slowest set-up: 3 to 4 s were seen on busy cores. */
    private static final int LIFETIME_SECONDS = 15;
    private static final String HOST = "127.0.41.1";
    private static final String RPC = "2025.2.0/PutSignalingNotifyMetadataItem";

    @Test
    void shouldAnswerToItsBackend(Stage stage) throws Exception {
        Backend backend = stage.closeAfterTest(new Backend(ApplicationTest::answer));
        NodeProcess node = start(stage, backend);
        String channel = stage.channel();
        String url = node.address().signalingUrl();

        JsonNode refusal = stage.participant()
                .refused(Participant.options("sendrecv", channel, url).authMetadata("{\"ticket\":\"old\"}"));
        assertEquals("4490 the ticket is used up",
                refusal.path("code").asInt() + " " + refusal.path("reason").textValue(), refusal.toString());
        Page page = stage.page(node.address().devtoolsUrl() + "?connect=1&metadata={\"ticket\":\"old\"}");
        TwoPeopleTest.until(page, TwoPeopleTest.SAYS + " === 'Refused by your application: the ticket is used up'",
                LIMIT);

        Participant first = stage.participant()
                .join(Participant.options("sendrecv", channel, url).authMetadata("{\"ticket\":\"Ada\"}"));
        Participant second = stage.participant()
                .join(Participant.options("sendrecv", channel, url).authMetadata("{\"ticket\":\"Grace\"}"));
        JsonNode created = first.untilNotified("connection.created", second, LIMIT);

        JsonNode heard = first.untilHeard("r.offers.length > 0", LIMIT);
        assertEquals("{\"for\":\"Ada\"}", heard.at("/offers/0/metadata").toString());
        assertEquals("{\"shown\":\"Grace\"}", created.path("authz_metadata").toString());
        assertFalse(heard.toString().contains("hidden"), "event_metadata is for the backend only: " + heard);
        backend.await("both are told of", told -> told.told("connection.created").size() == 2);
        for (JsonNode event : backend.told("connection.created")) {
            String name = event.path("connection_id").textValue().equals(first.connectionId()) ? "Ada" : "Grace";
            assertEquals("{\"hidden\":\"" + name + "\"}", event.path("event_metadata").toString());
        }

        String of = "{\"channel_id\":\"" + channel + "\",\"connection_id\":\"%s\"";
        node.operation("Sora_20160711.PushConnection",
                of.formatted(first.connectionId()) + ",\"data\":{\"n\":[1,\"\u00e9\"]}}");
        node.operation("Sora_20160711.PushChannel", "{\"channel_id\":\"" + channel + "\",\"data\":{\"n\":2}}");
        assertEquals("[{\"type\":\"push\",\"data\":{\"n\":[1,\"\u00e9\"]}},{\"type\":\"push\",\"data\":{\"n\":2}}]",
                first.untilHeard("r.pushes.length >= 2", LIMIT).path("pushes").toString());
        assertEquals("[{\"type\":\"push\",\"data\":{\"n\":2}}]",
                second.untilHeard("r.pushes.length >= 1", LIMIT).path("pushes").toString());

        node.operation("Sora_20201124.PutSignalingNotifyMetadataItem",
                of.formatted(first.connectionId()) + ",\"key\":\"hand\",\"value\":\"up\",\"push\":true}");
        assertEquals("{\"action\":\"PutMetadataItem\",\"connection_id\":\"" + first.connectionId()
                + "\",\"key\":\"hand\",\"value\":\"up\",\"type\":\"signaling_notify_metadata_ext\"}",
                second.untilHeard("r.pushes.length >= 2", LIMIT).at("/pushes/1/data").toString());

        node.operation("Sora_20151104.DisconnectConnection",
                of.formatted(first.connectionId()) + ",\"reason\":{\"why\":\"enough\"}}");
        JsonNode closed = first.untilHeard("r.closed !== null", LIMIT).path("closed");
        assertEquals("1000 DISCONNECTED-API", closed.path("code").asInt() + " " + closed.path("reason").textValue(),
                closed.toString());
        JsonNode left = second.untilNotified("connection.destroyed", first, LIMIT);
        assertEquals("up", left.at("/metadata/hand").textValue(), left.toString());
        backend.await("the end is told", told -> !told.told("connection.destroyed").isEmpty());
        JsonNode end = backend.told("connection.destroyed").get(0);
        assertEquals("{\"hidden\":\"Ada\"}", end.path("event_metadata").toString());
        assertEquals("{\"why\":\"enough\"}", end.at("/data/disconnect_api_reason").toString(), end.toString());
        assertTrue(second.report().path("state").textValue().equals("connected"), "the other one stays");
    }

    /** The backend decides that signaling moves, what the client may call, and how long it may stay. */
    @Test
    @Tag("trial")
    @Tag("signaling")
    void shouldBeCalledByDataChannel(Stage stage) throws Exception {
        Backend backend = stage.closeAfterTest(new Backend(ApplicationTest::move));
        NodeProcess node = start(stage, backend);
        String channel = stage.channel();
        String url = node.address().signalingUrl();
        Participant caller = stage.participant().join(Participant.options("sendrecv", channel, url));
        Participant shortLived = stage.participant().join(Participant.options("sendonly", channel, url));
        caller.untilHeard("r.ways.includes('switched websocket')", LIMIT);

        JsonNode answer = caller.call(RPC,
                Driver.parameters().put("key", "hand").put("value", "up").put("push", true));
        assertEquals("{\"hand\":\"up\"}", answer.path("result").toString(), answer.toString());
        assertEquals("{\"action\":\"PutMetadataItem\",\"connection_id\":\"" + caller.connectionId()
                + "\",\"key\":\"hand\",\"value\":\"up\",\"type\":\"signaling_notify_metadata_ext\"}",
                caller.untilHeard("r.ways.includes('push datachannel')", LIMIT).at("/pushes/0/data").toString());
        JsonNode refusal = caller.call("2025.2.0/PutSignalingNotifyMetadata", Driver.parameters());
        assertTrue(refusal.has("error"), refusal.toString()); // the SDK keeps to itself what the server says

        assertEquals("normal 1000 LIFETIME-EXPIRED", end(shortLived));
        node.stop();
        assertEquals("normal 1000 SERVER-SHUTDOWN", end(caller));
    }

    /** The auth webhook's question has no type. */
    private static String move(JsonNode body) {
        String lifetime = body.path("role").asText().equals("sendonly")
                ? ",\"connection_lifetime\":" + LIFETIME_SECONDS
                : "";
        return body.has("type")
                ? ""
                : "{\"allowed\":true,\"data_channel_signaling\":true,\"ignore_disconnect_websocket\":true,"
                        + "\"rpc_methods\":[\"" + RPC + "\"]" + lifetime + "}";
    }

    private static String end(Participant participant) {
        JsonNode closed = participant.untilHeard("r.closed !== null", LIMIT.plusSeconds(LIFETIME_SECONDS))
                .path("closed");
        return closed.path("type").textValue() + " " + closed.path("code").asInt() + " "
                + closed.path("reason").textValue();
    }

    /** Who may enter, and what is told of whom. */
    private static String answer(JsonNode body) {
        String ticket = body.at("/metadata/ticket").asText();
        if (ticket.isEmpty()) {
            return "";
        }
        return ticket.equals("old")
                ? "{\"allowed\":false,\"reason\":\"the ticket is used up\"}"
                : ("{\"allowed\":true,\"metadata\":{\"for\":\"N\"},\"event_metadata\":{\"hidden\":\"N\"},"
                        + "\"signaling_notify_metadata\":{\"shown\":\"N\"}}").replace("N", ticket);
    }

    private static NodeProcess start(Stage stage, Backend backend) throws Exception {
        return stage.node("application-" + stage.channel(), HOST, "auth_webhook_url = " + backend.url()
                + "\nevent_webhook_url = " + backend.url() + "\nsignaling_notify_metadata_ext = true\n");
    }
}

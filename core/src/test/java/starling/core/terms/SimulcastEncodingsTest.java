package starling.core.terms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.conf.InvalidSettingException;
import starling.core.conf.SettingVariables;
import starling.core.conf.SettingsReader;
import starling.core.media.Codec;
import starling.core.media.MediaOptions;
import starling.core.member.ConnectRules;
import starling.core.member.SimulcastTerms;
import starling.core.member.SpotlightSettings;
import starling.core.sdp.Sdps;
import starling.core.signaling.Conversation;
import starling.core.signaling.Effect;

/** Simulcast as the auth webhook wants it. */
class SimulcastEncodingsTest {

    /** The offer to a client that the webhook lets in with these items. */
    private static ObjectNode offered(String connect, String items) {
        return offered(new Conversation(), connect, items);
    }

    private static ObjectNode offered(Conversation client, String connect, String items) {
        client.says("{\"type\":\"connect\",\"role\":\"sendonly\",\"channel_id\":\"sora\"" + connect + "}")
                .enters(AuthAnswerTest.allowed(items));
        client.note(client.session.onOpened(Sdps.transport(), Conversation.SESSION, client.now));
        return client.last();
    }

    @Test
    void shouldHandTheEncodingsToTheClientAsTheyAre() {
        String encodings = "[{\"rid\":\"r0\",\"maxBitrate\":150000,\"scaleResolutionDownBy\":4.50,\"later\":{\"a\":[1e2]}},"
                + "{\"active\":true,\"rid\":\"r1\",\"minBitrate\":0,\"maxFramerate\":7.5,\"adaptivePtime\":false,"
                + "\"scaleResolutionDownTo\":{\"maxWidth\":640,\"maxHeight\":360},\"scalabilityMode\":\"L1T3\"},"
                + "{\"rid\":\"r2\",\"active\":false}]";

        Conversation client = new Conversation()
                .says("{\"type\":\"connect\",\"role\":\"sendonly\",\"channel_id\":\"sora\"}")
                .enters(AuthAnswerTest.allowed("\"simulcast\":true,\"simulcast_encodings\":" + encodings));
        client.note(client.session.onOpened(Sdps.transport(), Conversation.SESSION, client.now));

        String offer = client.all(Effect.Send.class).get(0).json();
        assertTrue(offer.contains("\"encodings\":" + encodings + ","), offer);
        assertTrue(client.last().get("sdp").textValue().contains("\r\na=simulcast:recv r0;r1;~r2\r\n"), offer);
    }

    @Test
    void shouldAddAnInactiveEncodingToASingleOne() {
        ObjectNode offer = offered(",\"simulcast\":true",
                "\"simulcast_encodings\":[{\"rid\":\"r0\",\"maxBitrate\":90000}]");

        assertEquals("{\"rid\":\"r0\",\"maxBitrate\":90000,\"scaleResolutionDownBy\":1.0}",
                offer.at("/encodings/0").toString());
        assertEquals("false", offer.at("/encodings/1/active").toString());
        assertTrue(offer.get("sdp").textValue().contains("\r\na=simulcast:recv r0;~r1\r\n"));
    }

    /** Spotlight goes without saying {@code simulcast}, and has encodings of its own. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"true | '' | r0 r1 r2", "false | \"spotlight\":true | r0 r1 r2",
            "true | \"simulcast\":false | r0 r1 r2", "true | \"spotlight_encodings\":[{\"rid\":\"r0\"}] | r0 r1",
            "true | \"simulcast_encodings\":[{\"rid\":\"r0\"}] | r0 r1",
            "true | \"simulcast_encodings\":[{\"rid\":\"r0\"}],\"spotlight_encodings\":[{\"rid\":\"r0\"},{\"rid\":\"r1\"},{\"rid\":\"r2\"}] | r0 r1 r2",
            "false | \"simulcast\":true,\"spotlight_encodings\":[{\"rid\":\"r0\"}] | r0 r1 r2",
            "true | \"spotlight\":false | ''"})
    void shouldOfferTheEncodingsOfSpotlight(boolean asked, String items, String rids) {
        ObjectNode offer = offered(",\"spotlight\":" + asked, items.isEmpty() ? "\"audio\":true" : items);

        boolean spotlight = asked != items.contains("\"spotlight\"");
        assertEquals(spotlight, offer.get("spotlight").booleanValue());
        assertEquals(!rids.isEmpty(), offer.get("simulcast").booleanValue());
        assertEquals(rids, String.join(" ", offer.path("encodings").findValuesAsText("rid")));
    }

    /** With spotlight hardly anybody gets the largest picture, but who may be asked for it later has to have it from the beginning. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"\"spotlight\":true | '' | r1 | r0 | false",
            "\"simulcast\":true | '' | r1 | r0 | true", "\"spotlight\":true | '' | r2 | r0 | true",
            "\"spotlight\":true | '' | r1 | r2 | true",
            "\"spotlight\":true,\"spotlight_focus_rid\":\"r1\" | '' | r2 | r0 | true",
            "\"spotlight\":true,\"spotlight_focus_rid\":\"r2\" | '' | r1 | r0 | true",
            "\"spotlight\":true | \"spotlight_unfocus_rid\":\"r2\" | r1 | r0 | true",
            "\"spotlight\":true | \"rpc_methods\":[\"2025.2.0/RequestSpotlightRid\"] | r1 | r0 | true",
            "\"spotlight\":true | \"rpc_methods\":[\"2025.2.0/PutSignalingNotifyMetadata\"] | r1 | r0 | false"})
    void shouldHaveTheLargestPictureSentWhereSomebodyMayWantIt(String connect, String items, String focused,
            String unfocused, boolean sent) {
        ClientDefaults defaults = new ClientDefaults(0, Codec.VP9, 500, 600, false, false, 2, true,
                new SpotlightSettings(1, SimulcastTerms.wanted(focused), SimulcastTerms.wanted(unfocused),
                        Duration.ZERO),
                MediaOptions.STANDARD, true, ScalabilityMode.L1T1, false, Optional.empty(), Optional.empty());
        SignalingSettings settings = new SignalingSettings("1", defaults, ConnectRules.STANDARD, true, false, true,
                true, KeepAliveSettings.STANDARD, SignalingLimits.STANDARD);

        ObjectNode offer = offered(new Conversation(settings), "," + connect,
                items.isEmpty() ? "\"audio\":true" : items);

        assertEquals("true true " + sent, String.join(" ", offer.path("encodings").findValuesAsText("active")));
        String line = "\r\na=simulcast:recv r0;r1;" + (sent ? "" : "~") + "r2\r\n";
        assertTrue(offer.get("sdp").textValue().contains(line), line);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"simulcast spotlight | simulcast | '' | 1",
            "simulcast spotlight | spotlight | '' | 2",
            "simulcast spotlight | simulcast | simulcast | 3", "simulcast spotlight | spotlight | spotlight | 3",
            "simulcast spotlight | spotlight | simulcast | 3", "simulcast | spotlight | '' | 0",
            "spotlight | simulcast | '' | 0"})
    void shouldOfferTheEncodingsOfAFileUnlessTheWebhookHasOthers(String files, String asked, String answered,
            int maxBitrate) throws InvalidSettingException {
        String list = "[{\"rid\":\"r0\",\"maxBitrate\":%d},{\"rid\":\"r1\"}]";
        String conf = files.replaceAll("(\\w+) ?", "$1_encodings_file = $1\n");
        SettingVariables variables = new SettingVariables(Map.of(),
                path -> list.formatted(path.equals("simulcast") ? 1 : 2));

        ObjectNode offer = offered(
                new Conversation(SettingsReader.read(conf, "1", path -> true, variables).settings().signaling()),
                ",\"" + asked + "\":true",
                answered.isEmpty() ? "\"audio\":true" : "\"" + answered + "_encodings\":" + list.formatted(3));

        assertEquals(maxBitrate, offer.at("/encodings/0/maxBitrate").asInt());
        assertEquals(maxBitrate != 0, offer.get("sdp").textValue().contains("\r\na=simulcast:recv r0;r1\r\n"));
    }

    @Test
    void shouldOfferNoEncodingsToAClientWithoutSimulcast() {
        ObjectNode offer = offered(",\"simulcast\":true",
                "\"simulcast\":false,\"simulcast_encodings\":[{\"rid\":\"r0\"}]");

        assertFalse(offer.get("simulcast").booleanValue());
        assertFalse(offer.has("encodings"));
        assertFalse(offer.get("sdp").textValue().contains("simulcast"));
    }

    @ParameterizedTest
    @CsvSource({"L1T1, false", "L1T3, true", "L2T1, true", "L3T3_KEY, true", "S2T1h, true", "L2T2_KEY_SHIFT, true"})
    void shouldDescribeLayersOfAv1(String mode, boolean described) {
        String sdp = offered(",\"video\":{\"codec_type\":\"AV1\"}", "\"simulcast\":true,\"simulcast_encodings\":"
                + "[{\"rid\":\"r0\",\"scalabilityMode\":\"" + mode + "\"}]").get("sdp").textValue();

        assertEquals(described, sdp.contains("dependency-descriptor"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"[] | : none is active", "[5] | [0] has a wrong type or value",
            "{} | ' has a wrong type or value'", "[{}] | [0].rid: must be r0",
            "[{'rid':0}] | [0].rid has a wrong type or value", "[{'rid':'r1'}] | [0].rid: must be r0",
            "[{'rid':'r0'},{'rid':'r0'}] | [1].rid: must be r1",
            "[{'rid':'r0'},{'rid':'r1'},{'rid':'r2'},{'rid':'r3'}] | : more than 3",
            "[{'rid':'r0','active':false},{'rid':'r1','active':false}] | : none is active",
            "[{'rid':'r0','active':1}] | [0].active has a wrong type or value",
            "[{'rid':'r0','maxBitrate':0}] | [0].maxBitrate has a wrong type or value",
            "[{'rid':'r0','maxBitrate':'500'}] | [0].maxBitrate has a wrong type or value",
            "[{'rid':'r0','maxBitrate':5000000000}] | [0].maxBitrate has a wrong type or value",
            "[{'rid':'r0','maxBitrate':5,'minBitrate':6}] | [0].maxBitrate: less than minBitrate",
            "[{'rid':'r0','maxFramerate':0}] | [0].maxFramerate has a wrong type or value",
            "[{'rid':'r0','maxFramerate':'30'}] | [0].maxFramerate has a wrong type or value",
            "[{'rid':'r0','scaleResolutionDownBy':0.5}] | [0].scaleResolutionDownBy has a wrong type or value",
            "[{'rid':'r0','scaleResolutionDownBy':1e99}] | [0].scaleResolutionDownBy has a wrong type or value",
            "[{'rid':'r0','scaleResolutionDownTo':5}] | [0].scaleResolutionDownTo has a wrong type or value",
            "[{'rid':'r0','scaleResolutionDownTo':{'maxWidth':5}}] | [0].scaleResolutionDownTo.maxHeight has a wrong type or value",
            "[{'rid':'r0','adaptivePtime':0}] | [0].adaptivePtime has a wrong type or value",
            "[{'rid':'r0','scalabilityMode':'L4T1'}] | [0].scalabilityMode has a wrong type or value"})
    void shouldRefuseEncodingsThatMakeNoSense(String encodings, String problem) {
        AuthAnswer answer = AuthAnswer
                .read("{\"allowed\":true,\"simulcast_encodings\":" + encodings.replace('\'', '"') + "}");

        assertEquals(new AuthVerdict.Failed(), answer.verdict());
        assertEquals("simulcast_encodings" + problem, answer.problem());
    }

    @Test
    void shouldRefuseEncodingsWithoutEnd() {
        String long4096 = "[{\"rid\":\"r0\",\"x\":\"" + "x".repeat(4096) + "\"}]";

        assertEquals("simulcast_encodings: longer than 4096 bytes",
                AuthAnswer.read("{\"allowed\":true,\"simulcast_encodings\":" + long4096 + "}").problem());
    }
}

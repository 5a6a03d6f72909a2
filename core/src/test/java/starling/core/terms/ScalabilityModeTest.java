package starling.core.terms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.conf.SettingsReader;
import starling.core.sdp.Sdps;
import starling.core.signaling.Conversation;

/** What a sender's offer says when the setting or the auth webhook asks for layers. */
class ScalabilityModeTest {
    private static final String JS = "'sora_client':'Sora JavaScript SDK 2026.1.0','environment':";
    private static final Map<String, String> CLIENTS = Map.of(
            "chrome", JS + "'Mozilla/5.0 (Windows NT 10.0; Win64; x64) Chrome/156.0.0.0 Safari/537.36'",
            "old", JS + "'Mozilla/5.0 (Windows NT 10.0; Win64; x64) Chrome/112.0.0.0 Safari/537.36'",
            "android", JS + "'Mozilla/5.0 (Linux; Android 10; K) Chrome/156.0.0.0 Mobile Safari/537.36'",
            "firefox", JS + "'Mozilla/5.0 (X11; Linux x86_64; rv:153.0) Gecko/20100101 Firefox/153.0'",
            "native", "'sora_client':'Sora C++ SDK 2025.1.0','environment':'Chrome/156.0'");

    private static ObjectNode offer(String setting, String client, String connect, String items) throws Exception {
        Conversation conversation = new Conversation(
                SettingsReader.read("default_scalability_mode = " + setting, "1").settings().signaling());
        conversation
                .says(("{'type':'connect','channel_id':'sora'," + CLIENTS.get(client) + "," + connect + "}")
                        .replace('\'', '"'))
                .enters(AuthAnswerTest.allowed(items.replace('\'', '"')));
        conversation.note(conversation.session.onOpened(Sdps.transport(), Conversation.SESSION, conversation.now));
        return conversation.last();
    }

    private static List<String> modes(ObjectNode offer) {
        return offer.path("encodings").findValuesAsText("scalabilityMode");
    }

    @ParameterizedTest
    @CsvSource({ // setting, client, codec, simulcast, modes in the offer, dependency descriptor
            "L3T3_KEY, chrome, VP9, false, L3T3_KEY, false", "L2T3, chrome, AV1, false, L2T3, true",
            "L3T3_KEY, chrome, VP8, false, L1T3, false", "L1T2, chrome, VP8, false, L1T2, false",
            "L3T3, chrome, H264, false, L1T3, true", "L1T3, chrome, H265, false, '', false",
            "L3T3, chrome, AV1, true, L1T3 L1T3 L1T3, true", "L1T3, chrome, H264, true, L1T3 L1T3 L1T3, true",
            "L1T3, android, VP9, false, L1T3, false", "L1T3, android, H264, false, '', false",
            "L1T3, old, VP9, false, '', false", "L1T3, firefox, VP8, false, '', false",
            "L1T3, native, VP9, false, '', false",
            "L1T3, native, AV1, true, L1T1 L1T1 L1T1, false", "L1T1, chrome, H264, false, '', false"})
    void shouldAskForTheNearestModeThatTheSenderHas(String setting, String client, String codec, boolean simulcast,
            String modes, boolean described) throws Exception {
        ObjectNode offer = offer(setting, client,
                "'role':'sendonly','simulcast':" + simulcast + ",'video':{'codec_type':'" + codec + "'}",
                "'audio':true");

        assertEquals(modes, String.join(" ", modes(offer)));
        assertEquals(!modes.isEmpty(), offer.get("simulcast").booleanValue());
        assertEquals(simulcast, offer.get("sdp").textValue().contains("a=simulcast"));
        assertEquals(described, offer.get("sdp").textValue().contains("dependency-descriptor"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
            "L1T1 | 'starling_scalability_mode':'l2t3_key' | L2T3_KEY",
            "L1T3 | 'starling_scalability_mode':'L1T1' | \"\"",
            "L1T3 | 'video_codec_type':'H264','video_h264_params':{'profile_level_id':'640c1f'} | \"\"",
            "L3T3 | 'simulcast':true,'simulcast_encodings':[{'rid':'r0','scalabilityMode':'L1T1'},{'rid':'r1'}] | L1T1 L1T3"})
    void shouldLetTheAuthWebhookDecide(String setting, String items, String modes) throws Exception {
        assertEquals(modes, String.join(" ", modes(offer(setting, "chrome", "'role':'sendrecv'", items))));
    }

    @Test
    void shouldAskNothingOfAClientThatSendsNoVideo() throws Exception {
        assertFalse(offer("L1T3", "chrome", "'role':'recvonly'", "'audio':true").get("simulcast").booleanValue());
        assertFalse(offer("L1T3", "chrome", "'role':'sendonly'", "'video':false").get("simulcast").booleanValue());
    }

    @Test
    void shouldRefuseAnUnknownMode() {
        String problem = AuthAnswer.read("{\"allowed\":true,\"starling_scalability_mode\":\"L4T1\"}").problem();

        assertTrue(problem.startsWith("starling_scalability_mode"), problem);
    }
}

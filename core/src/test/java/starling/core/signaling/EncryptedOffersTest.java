package starling.core.signaling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.conf.SettingsReader;
import starling.core.media.Codec;
import starling.core.sdp.Sdps;
import starling.core.terms.AuthAnswerTest;

/** What end-to-end encryption needs of offers. */
class EncryptedOffersTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"starling_e2ee":"sframe"}   | "audio":true          | true  | true
            {"starling_e2ee":true}       | "audio":true          | true  | false
            {}                           | "starling_e2ee":true  | true  | false
            {"starling_e2ee":true}       | "starling_e2ee":false | false | true
            {"starling_e2ee":false}      | "audio":true          | false | true
            {"a":{"starling_e2ee":true}} | "audio":true          | false | true
            "starling_e2ee"              | "audio":true          | false | true
            """)
    void shouldOfferByTheMark(String metadata, String webhook, boolean encrypted, boolean red) throws Exception {
        Conversation client = new Conversation(SettingsReader.read("e2ee_allowed = true", "1").settings().signaling()).says("""
                {"type":"connect","role":"sendrecv","channel_id":"sora","video":{"codec_type":"VP8"},
                "signaling_notify_metadata":%s}""".formatted(metadata)).enters(AuthAnswerTest.allowed(webhook));
        client.note(client.session.onOpened(Sdps.transport(), Conversation.SESSION, client.now));

        String sdp = client.last().get("sdp").textValue();
        assertEquals(encrypted, client.only(Effect.Open.class).member().encrypted());
        assertEquals(encrypted, sdp.contains("dependency-descriptor"));
        assertEquals(red, sdp.contains("red/48000"));
        assertTrue(sdp.contains("a=rtcp-fb:109 nack"));
    }

    @Test
    void shouldRefuseAClientsOwnMarkByDefault() throws Exception {
        Conversation client = new Conversation(SettingsReader.read("", "1").settings().signaling()).says("""
                {"type":"connect","role":"sendrecv","channel_id":"sora","signaling_notify_metadata":{"starling_e2ee":true}}""");

        assertEquals("4490 INVALID-CONNECT starling_e2ee: end-to-end encryption is turned off: set e2ee_allowed = true in sora.conf",
                client.end());
    }

    @Test
    void shouldGiveTheFirstSenderNewSectionsInABrowser() {
        Conversation client = Conversation.answered("""
                {"type":"connect","role":"recvonly","channel_id":"sora","sora_client":"Sora JavaScript SDK 2026.1.0"}""");

        client.sees(Conversation.track(Sdps.ALICE, Codec.OPUS), Conversation.track(Sdps.ALICE, Codec.VP8)).waits(20);

        assertEquals(List.of("audio 9 inactive 0", "audio 9 sendonly 1", "video 9 sendonly 2"),
                Sdps.outline(client.last().get("sdp").textValue()));
    }
}

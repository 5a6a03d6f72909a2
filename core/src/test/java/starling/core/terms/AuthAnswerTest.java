package starling.core.terms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.datachannel.ChannelOffer;
import starling.core.id.BundleId;
import starling.core.id.ClientId;
import starling.core.json.JsonText;
import starling.core.media.Codec;
import starling.core.member.FilterReader;
import starling.core.member.RecordingTerms;
import starling.core.member.VideoParameters;
import starling.core.messaging.MessagingChannel;
import starling.core.sdp.OfferedEncoding;
import starling.core.sdp.OpusParameters;

public class AuthAnswerTest {

    public static Overrides allowed(String items) {
        AuthAnswer answer = AuthAnswer.read("{\"allowed\":true" + (items.isEmpty() ? "" : ",") + items + "}");
        return assertInstanceOf(AuthVerdict.Allowed.class, answer.verdict(), answer.problem()).overrides();
    }

    @Test
    void shouldChangeNothingByAllowing() {
        assertEquals(Overrides.NONE, allowed(""));
        assertEquals(Overrides.NONE, allowed("\"client_id\":null,\"audio\":null,\"reason\":null"));
    }

    @Test
    void shouldReadEveryItemThatExistsHere() {
        Overrides overrides = allowed("\"client_id\":\"c\",\"bundle_id\":\"b\",\"audio\":true,"
                + "\"audio_codec_type\":\"OPUS\",\"audio_bit_rate\":64,\"audio_opus_params\":{\"stereo\":false},"
                + "\"video\":false,\"video_codec_type\":\"AV1\",\"video_bit_rate\":700,"
                + "\"video_vp9_params\":{\"profile_id\":2},\"video_av1_params\":{\"profile\":1},"
                + "\"video_h264_params\":{\"profile_level_id\":\"640c1f\"},\"video_h265_params\":{\"level_id\":120},"
                + "\"metadata\":[1.10],\"event_metadata\":\"e\",\"signaling_notify_metadata\":{\"n\":null},\"signaling_notify_metadata_ext\":{\"x\":1},"
                + "\"signaling_notify\":false,\"connection_lifetime\":60,\"ipv4_address\":\"192.0.2.5\","
                + "\"ipv6_address\":\"2001:db8::5\",\"turn_tls_fqdn\":\"tls.example.com\","
                + "\"turn_tcp_only\":true,\"turn_tls_only\":false,"
                + "\"turn_fqdn\":\"turn.example.com\",\"forwarding_filter\":{\"action\":\"allow\"},"
                + "\"forwarding_filters\":[{\"action\":\"block\"}],\"rtc_stats\":false,\"cluster_affinity\":true,"
                + "\"data_channel_signaling\":true,\"ignore_disconnect_websocket\":false,"
                + "\"signaling_notify_ice_connection_state\":true,"
                + "\"rpc_methods\":[\"2025.2.0/PutSignalingNotifyMetadata\",\"2030.1.0/Unknown\"],"
                + "\"data_channels\":[{\"label\":\"#a\",\"direction\":\"sendrecv\"}],"
                + "\"simulcast\":true,\"simulcast_encodings\":[{\"rid\":\"r0\"},{\"rid\":\"r1\"}],\"simulcast_rid\":\"r1\","
                + "\"simulcast_request_rid\":\"none\",\"simulcast_rpc_rids\":[\"none\",\"r2\",\"auto\",\"r2\"],"
                + "\"spotlight\":true,\"spotlight_number\":2,\"spotlight_focus_rid\":\"r2\","
                + "\"spotlight_unfocus_rid\":\"none\",\"spotlight_encodings\":[{\"rid\":\"r0\"},{\"rid\":\"r1\"}],"
                + "\"rtp_packet_loss_simulator_incoming\":3,\"rtp_packet_loss_simulator_outgoing\":100,"
                + "\"recording_block\":true");

        MediaOverrides media = new MediaOverrides(Optional.of(true),
                Optional.of(new OpusParameters(48_000, false, true, 10, 20, true, false, 0)), Optional.of(64),
                Optional.of(false), Optional.of(Codec.AV1),
                new VideoParameters(Optional.of(2), Optional.of(1), Optional.of("640c1f"), Optional.of(120)),
                Optional.of(700), Optional.empty(), Optional.empty());
        SimulcastEncodings encodings = new SimulcastEncodings(
                JsonText.parse("[{\"rid\":\"r0\"},{\"rid\":\"r1\"}]").orElseThrow(),
                List.of(new OfferedEncoding("r0", true, false), new OfferedEncoding("r1", true, false)));
        assertEquals(new Overrides(Optional.of(new ClientId("c")), Optional.of(new BundleId("b")), media,
                new SimulcastOverrides(Optional.of(true), Optional.of(encodings), Optional.of("none"),
                        Optional.of(List.of("none", "r2"))),
                new SpotlightOverrides(Optional.of(true), Optional.of(2), Optional.of("r2"), Optional.of("none"),
                        Optional.of(encodings)),
                overrides.metadata(),
                new ReachOverrides(Optional.of("192.0.2.5"), Optional.of("2001:db8::5"),
                        Optional.of("turn.example.com"),
                        Optional.of("tls.example.com"), Optional.of(true), Optional.of(false)),
                new DataChannelOverrides(Optional.of(true), Optional.of(false),
                        List.of("2025.2.0/PutSignalingNotifyMetadata"),
                        Optional.of(List.of(
                                new MessagingChannel(ChannelOffer.reliable("#a"), true, true, false, false)))),
                new ServiceOverrides(Optional.of(false), Optional.of(true), Optional.of(false), Optional.of(true),
                        Optional.of(60), Optional.of(3), Optional.of(100), Optional.of(true), Optional.empty(),
                        Optional.empty(), List.of(), Optional.empty()),
                FilterReader.parse("[{\"action\":\"block\"}]"), Optional.empty(), Optional.empty()), overrides);
        assertEquals("[1.10]", overrides.metadata().offer().toString());
        assertEquals("\"e\"", overrides.metadata().events().toString());
        assertEquals("{\"n\":null}", overrides.metadata().notified().toString());
        assertEquals("{\"x\":1}", overrides.metadata().notifiedExt().toString());
    }

    @Test
    void shouldReadTheNestedFormOfOldReleases() {
        assertEquals(
                allowed("\"audio\":true,\"audio_bit_rate\":64,\"video\":true,\"video_codec_type\":\"VP8\","
                        + "\"video_bit_rate\":700,\"video_vp9_params\":{\"profile_id\":2}"),
                allowed("\"audio\":{\"bit_rate\":64},\"video\":{\"codec_type\":\"VP8\",\"bit_rate\":700,"
                        + "\"vp9_params\":{\"profile_id\":2}}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"'starling_rights':[]", "'forwarding_filter':[]", "'forwarding_filters':[[]]", "'audio':[]",
            "'video':[]", "'audio_opus_params':[]", "'video_vp9_params':[]", "'video_h264_params':[]",
            "'video':{'av1_params':[]}"})
    void shouldReadAnEmptyArrayAsAnEmptyObject(String item) {
        String body = "{\"allowed\":true," + item.replace('\'', '"') + "}";

        assertEquals("", AuthAnswer.read(body).problem());
        assertEquals(AuthAnswer.read(body.replace("[]", "{}")), AuthAnswer.read(body));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"'' | the answer is no JSON object: empty, or no UTF-8",
            "[] | the answer is no JSON object",
            "{} | allowed is missing or no boolean", "{\"allowed\":\"true\"} | allowed is missing or no boolean",
            "{\"allowed\":true,\"allowed\":true} | the answer is no JSON object: line 1, column 26",
            "{\"allowed\":false} | allowed is false and reason is missing or no text",
            "{\"allowed\":false,\"reason\":5} | allowed is false and reason is missing or no text",
            "{\"allowed\":false,\"reason\":\"\"} | allowed is false and reason is missing or no text",
            "{\"allowed\":true,\"client_id\":\"\"} | client_id has a wrong type or value",
            "{\"allowed\":true,\"forwarding_filters\":[{},{}]} | forwarding_filters[1].name has a wrong type or value",
            "{\"allowed\":true,\"data_channels\":[{\"label\":\"#a\"}]} | data_channels[0].direction: must be sendonly, recvonly or sendrecv",
            "{\"allowed\":true,\"forwarding_filter\":[1]} | forwarding_filter has a wrong type or value",
            "{\"allowed\":true,\"bundle_id\":1} | bundle_id has a wrong type or value",
            "{\"allowed\":true,\"audio\":\"yes\"} | audio has a wrong type or value",
            "{\"allowed\":true,\"audio_codec_type\":\"LYRA\"} | audio_codec_type has a wrong type or value",
            "{\"allowed\":true,\"audio_bit_rate\":5} | audio_bit_rate has a wrong type or value",
            "{\"allowed\":true,\"audio_opus_params\":[1]} | audio_opus_params has a wrong type or value",
            "{\"allowed\":true,\"video_codec_type\":\"vp7\"} | video_codec_type has a wrong type or value",
            "{\"allowed\":true,\"video_bit_rate\":99999999999} | video_bit_rate has a wrong type or value",
            "{\"allowed\":true,\"video\":{\"bit_rate\":\"1\"}} | video.bit_rate has a wrong type or value",
            "{\"allowed\":true,\"video_av1_params\":{\"profile\":3}} | video_av1_params.profile has a wrong type or value",
            "{\"allowed\":true,\"signaling_notify\":1} | signaling_notify has a wrong type or value",
            "{\"allowed\":true,\"connection_lifetime\":0} | connection_lifetime has a wrong type or value",
            "{\"allowed\":true,\"rtp_packet_loss_simulator_outgoing\":101} | rtp_packet_loss_simulator_outgoing has a wrong type or value",
            "{\"allowed\":true,\"ipv4_address\":\"192.0.2.256\"} | ipv4_address has a wrong type or value",
            "{\"allowed\":true,\"ipv4_address\":\"::1\"} | ipv4_address has a wrong type or value",
            "{\"allowed\":true,\"ipv6_address\":\"192.0.2.5\"} | ipv6_address has a wrong type or value",
            "{\"allowed\":true,\"ipv6_address\":\"[::1]\"} | ipv6_address has a wrong type or value",
            "{\"allowed\":true,\"ipv6_address\":\"::ffff:192.0.2.5\"} | ipv6_address has a wrong type or value",
            "{\"allowed\":true,\"ipv6_address\":\"1:2\"} | ipv6_address has a wrong type or value",
            "{\"allowed\":true,\"ipv6_address\":\"fe80::1%lo\"} | ipv6_address has a wrong type or value",
            "{\"allowed\":true,\"turn_tls_fqdn\":\"a b\"} | turn_tls_fqdn has a wrong type or value",
            "{\"allowed\":true,\"turn_fqdn\":\"a b\"} | turn_fqdn has a wrong type or value",
            "{\"allowed\":true,\"turn_fqdn\":\"$1\"} | turn_fqdn has a wrong type or value"})
    void shouldTakeAnUnusableAnswerForNone(String body, String problem) {
        AuthAnswer answer = AuthAnswer.read(body);

        assertEquals(new AuthVerdict.Failed(), answer.verdict());
        assertEquals(problem, answer.problem());
    }

    @Test
    void shouldCutTheReasonToAHundredBytesBehindAWholeCharacter() {
        AuthAnswer answer = AuthAnswer.read("{\"allowed\":false,\"reason\":\"ab" + "\u3042".repeat(50) + "\"}");

        String reason = assertInstanceOf(AuthVerdict.Refused.class, answer.verdict()).reason();
        assertEquals("ab" + "\u3042".repeat(32), reason);
        assertTrue(reason.getBytes(StandardCharsets.UTF_8).length <= AuthAnswer.MAX_REASON_BYTES);
        assertEquals("", answer.problem());
    }

    @Test
    void shouldNameWhatMeansNothingHere() {
        assertEquals(List.of("simulcast_codecs", "audio_streaming_words", "x".repeat(60) + "..."),
                AuthAnswer
                        .read("{\"allowed\":true,\"simulcast_codecs\":[],\"stats_exporter\":false,\"audio_streaming_words\":[],"
                                + "\"audio_streaming_name\":null,\"" + "x".repeat(100) + "\":1}")
                        .ignored());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"allowed\":true,\"metadata\":", "{\"allowed\":true}}", "{\"allowed\":true} x"})
    void shouldRefuseTextBehindOrMissing(String body) {
        assertEquals(new AuthVerdict.Failed(), AuthAnswer.read(body).verdict());
    }

    @Test
    void shouldIgnoreTheMetadataExtensionWhereItIsOff() {
        AuthAnswer answer = AuthAnswer
                .read("{\"allowed\":true,\"signaling_notify_metadata_ext\":1,\"client_id\":\"c\"}");

        AuthAnswer off = answer.withoutNotifyMetadataExt();

        assertEquals(List.of(), answer.ignored());
        assertEquals(List.of("signaling_notify_metadata_ext"), off.ignored());
        assertEquals(allowed("\"client_id\":\"c\""),
                assertInstanceOf(AuthVerdict.Allowed.class, off.verdict()).overrides());
        AuthAnswer without = AuthAnswer.read("{\"allowed\":true}");
        assertEquals(without, without.withoutNotifyMetadataExt());
    }

    /** Every item that counts here, with values of every other type than its own. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"client_id | text", "bundle_id | text", "audio | flag object",
            "audio_codec_type | text", "audio_bit_rate | number", "audio_opus_params | object",
            "video | flag object", "video_codec_type | text", "video_bit_rate | number",
            "video_vp9_params | object", "video_av1_params | object", "video_h264_params | object",
            "video_h265_params | object", "signaling_notify | flag", "connection_lifetime | number",
            "ipv4_address | text", "ipv6_address | text", "turn_fqdn | text", "turn_tls_fqdn | text",
            "turn_tcp_only | flag", "turn_tls_only | flag", "forwarding_filter | object",
            "forwarding_filters | list", "rtc_stats | flag", "cluster_affinity | flag", "simulcast | flag",
            "simulcast_rid | text", "simulcast_request_rid | text", "simulcast_rpc_rids | list",
            "simulcast_encodings | list", "spotlight | flag", "spotlight_number | number",
            "spotlight_focus_rid | text", "spotlight_unfocus_rid | text", "spotlight_encodings | list",
            "rtp_packet_loss_simulator_incoming | number", "data_channels | list"})
    void shouldRefuseEveryOtherType(String item, String types) {
        Map<String, String> values = Map.of("text", "\"\\u0000\"", "flag", "true", "object", "{\"a\":1}", "list", "[1]",
                "number", "1.5", "huge", "1e400", "long", "\"" + "x".repeat(100_000) + "\"");
        values.forEach((type, value) -> {
            if (!List.of(types.split(" ")).contains(type)) {
                AuthAnswer answer = AuthAnswer.read("{\"allowed\":true,\"" + item + "\":" + value + "}");
                assertEquals(new AuthVerdict.Failed(), answer.verdict(), item + " as " + type);
                assertTrue(answer.problem().startsWith(item) && answer.problem().length() < 100, answer.problem());
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"a\":NaN", "\"a\":1,\"a\":2", "\"a\":{\"b\":1,\"b\":1}", "\"a\":'x'", "\"a\":01",
            "\"a\":\"\u0001\"", "\"a\":\"\\ud8\"", "/* */\"a\":1", "\"a\":1,"})
    void shouldRefuseWhatIsNoJson(String item) {
        assertNoJson(AuthAnswer.read("{\"allowed\":true," + item + "}").problem());
        assertNoJson(SessionAnswer.read("{" + item + "}", new RecordingTerms.Limits(1, 1, true)).problem());
    }

    @Test
    void shouldRefuseNumbersAndNamesWithoutEnd() {
        for (String item : List.of("\"a\":" + "9".repeat(101), "\"" + "n".repeat(2_000) + "\":1")) {
            assertNoJson(AuthAnswer.read("{\"allowed\":true," + item + "}").problem());
            assertNoJson(SessionAnswer.read("{" + item + "}", new RecordingTerms.Limits(1, 1, true)).problem());
        }
    }

    /** Languages without whole numbers write them so, and words are spelled as people like. */
    @Test
    void shouldReadWordsAndNumbersInEveryForm() {
        String usual = """
                {"allowed": true, "video_codec_type": "VP8", "video_bit_rate": 1000, "simulcast_request_rid": "r1",
                 "simulcast_rpc_rids": ["r1"], "data_channels": [{"label": "#a", "direction": "sendonly"}],
                 "forwarding_filter": {"action": "block", "rules": [[{"field": "kind", "operator": "is_in", "values": ["audio"]}]]}}
                """;
        String unusual = """
                {"allowed": true, "video_codec_type": "vp8", "video_bit_rate": 1000.0, "simulcast_request_rid": "R1",
                 "simulcast_rpc_rids": ["R1"], "data_channels": [{"label": "#a", "direction": "SendOnly"}],
                 "forwarding_filter": {"action": "Block", "rules": [[{"field": "Kind", "operator": "IS_IN", "values": ["Audio"]}]]}}
                """;

        assertEquals("", AuthAnswer.read(usual).problem());
        assertEquals(AuthAnswer.read(usual), AuthAnswer.read(unusual));
    }

    private static void assertNoJson(String problem) {
        assertTrue(problem.matches(
                "the answer is no JSON object: line 1, column [0-9]+|the answer is no JSON object: longer or deeper than allowed"),
                problem);
    }

    @Test
    void shouldBoundTheDepthOfTheAnswer() {
        String deep = "[".repeat(1000) + "]".repeat(1000);

        assertEquals(new AuthVerdict.Failed(),
                AuthAnswer.read("{\"allowed\":true,\"metadata\":" + deep + "}").verdict());
    }
}

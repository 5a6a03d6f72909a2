package starling.core.terms;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.datachannel.ChannelOffer;
import starling.core.json.Fields;
import starling.core.json.Json;
import starling.core.messaging.MessagingChannel;
import starling.core.signaling.Conversation;

class DeclaredChannelsTest {
    private static final String EVERYTHING = "{\"label\":\"#a\",\"direction\":\"sendonly\",\"compress\":true,"
            + "\"ordered\":false,\"protocol\":\"p\",\"max_retransmits\":0,\"header\":[{\"type\":\"sender_connection_id\"}]}";

    private static Fields fields(String declared) {
        return new Fields(Json.readObject("{\"data_channels\":" + declared + "}").orElseThrow());
    }

    private static MessagingChannel read(String channel) {
        Fields fields = fields("[" + channel + "]");
        List<MessagingChannel> channels = DeclaredChannels.read(fields).orElseThrow();
        assertEquals(Optional.empty(), fields.blamed());
        assertEquals(1, channels.size());
        return channels.get(0);
    }

    private static Optional<String> blamed(String declared) {
        Fields fields = fields(declared);
        DeclaredChannels.read(fields);
        return fields.blamed();
    }

    @Test
    void shouldTellNothingFromNone() {
        assertEquals(Optional.empty(), DeclaredChannels.read(fields("null")));
        assertEquals(Optional.of(List.of()), DeclaredChannels.read(fields("[]")));
    }

    @Test
    void shouldFillInDefaults() {
        assertEquals(new MessagingChannel(ChannelOffer.reliable("#a"), true, true, false, false),
                read("{\"label\":\"#a\",\"direction\":\"sendrecv\"}"));
    }

    @Test
    void shouldReadEverything() {
        assertEquals(new MessagingChannel(new ChannelOffer("#a", "p", false, -1, 0), true, false, true, true),
                read(EVERYTHING));
        assertEquals(new MessagingChannel(new ChannelOffer("#a", "", true, 65_535, -1), false, true, false, false),
                read("{\"label\":\"#a\",\"direction\":\"recvonly\",\"max_packet_life_time\":65535}"));
    }

    @Test
    void shouldTellWhatItHasRead() {
        for (String declared : List.of(EVERYTHING, "{\"label\":\"#a\",\"direction\":\"sendrecv\"}",
                "{\"label\":\"#a\",\"direction\":\"recvonly\",\"max_packet_life_time\":5}")) {
            assertEquals(read(declared), read(Json.write(DeclaredChannels.json(read(declared)))));
        }
    }

    @Test
    void shouldTellAClientHowLongItsHeaderIs() {
        assertEquals("[{\"type\":\"sender_connection_id\",\"length\":" + Conversation.ID.value().length() + "}]",
                DeclaredChannels.offered(read(EVERYTHING)).path("header").toString());
    }

    /** Applications look for the length in the first part. */
    @Test
    void shouldOfferTheListOfReceiversWithoutALengthAndBehindTheSender() {
        String list = "{\"type\":\"receiver_connection_id_list\"}";
        String declared = "{\"label\":\"#a\",\"direction\":\"sendrecv\",\"header\":[" + list;
        MessagingChannel alone = read(declared + "]}");
        MessagingChannel both = read(declared + ",{\"type\":\"sender_connection_id\"}]}");

        assertEquals(new MessagingChannel(ChannelOffer.reliable("#a"), true, true, false, false, true), alone);
        assertEquals("[" + list + "]", DeclaredChannels.offered(alone).path("header").toString());
        assertEquals("[{\"type\":\"sender_connection_id\",\"length\":26}," + list + "]",
                DeclaredChannels.offered(both).path("header").toString());
        assertEquals(both, read(Json.write(DeclaredChannels.json(both))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "{\"label\":\"a\",\"direction\":\"sendrecv\"} | label: must begin with # and have at most 255 bytes",
            "{\"direction\":\"sendrecv\"} | label: must begin with # and have at most 255 bytes",
            "{\"label\":\"#a\"} | direction: must be sendonly, recvonly or sendrecv",
            "{\"label\":\"#a\",\"direction\":\"both\"} | direction: must be sendonly, recvonly or sendrecv",
            "{\"label\":\"#a\",\"direction\":\"sendrecv\",\"compress\":1} | compress",
            "{\"label\":\"#a\",\"direction\":\"sendrecv\",\"ordered\":\"no\"} | ordered",
            "{\"label\":\"#a\",\"direction\":\"sendrecv\",\"protocol\":1} | protocol",
            "{\"label\":\"#a\",\"direction\":\"sendrecv\",\"max_packet_life_time\":65536} | max_packet_life_time",
            "{\"label\":\"#a\",\"direction\":\"sendrecv\",\"max_retransmits\":-1} | max_retransmits",
            "{\"label\":\"#a\",\"direction\":\"sendrecv\",\"max_packet_life_time\":1,\"max_retransmits\":1} | max_retransmits: not together with max_packet_life_time",
            "{\"label\":\"#a\",\"direction\":\"sendrecv\",\"header\":{}} | header",
            "{\"label\":\"#a\",\"direction\":\"sendrecv\",\"header\":[{\"type\":\"time\"}]} | header[0].type: must be sender_connection_id or receiver_connection_id_list",
            "{\"label\":\"#a\",\"direction\":\"sendrecv\",\"header\":[{\"type\":\"sender_connection_id\"},"
                    + "{\"type\":\"sender_connection_id\"}]} | header: more than one sender_connection_id"})
    void shouldBlameTheFieldThatIsWrong(String channel, String key) {
        assertEquals(Optional.of("data_channels[0]." + key), blamed("[" + channel + "]"));
    }

    @Test
    void shouldKeepReceiptsOnALabelThatTheAuthWebhookDeclaresAgain() {
        String label = "{\"label\":\"#a\",\"direction\":\"sendrecv\",\"header\":[{\"type\":\"sender_connection_id\"}]";
        List<MessagingChannel> own = List.of(read(label + ",\"protocol\":\"starling-receipts\"}"));

        assertEquals(List.of(true, false, false, false),
                Stream.of(label, label.replace("#a", "#b"), label + ",\"protocol\":\"p\"", label + ",\"compress\":true")
                        .map(given -> read(given + "}").replacing(own).hasReceipts()).toList());
    }

    @Test
    void shouldWantEachLabelOnce() {
        assertEquals(Optional.of("data_channels[1].label: declared twice"), blamed(
                "[{\"label\":\"#a\",\"direction\":\"sendonly\"},{\"label\":\"#a\",\"direction\":\"recvonly\"}]"));
    }

    /** Bytes, not characters. */
    @ParameterizedTest
    @CsvSource({"84, ''", "85, data_channels[0].label: must begin with # and have at most 255 bytes"})
    void shouldBoundLabels(int length, String key) {
        assertEquals(key, blamed("[{\"label\":\"#a" + "\u3042".repeat(length) + "\",\"direction\":\"sendrecv\"}]")
                .orElse(""));
    }

    @ParameterizedTest
    @CsvSource({"255, ''", "256, data_channels[0].protocol: longer than 255 bytes"})
    void shouldBoundProtocols(int length, String key) {
        assertEquals(key, blamed("[{\"label\":\"#a\",\"direction\":\"sendrecv\",\"protocol\":\"" + "p".repeat(length)
                + "\"}]").orElse(""));
    }

    @ParameterizedTest
    @CsvSource({"32, ''", "33, data_channels: more than 32"})
    void shouldBoundHowManyThereAre(int count, String problem) {
        assertEquals(problem, blamed(IntStream.range(0, count)
                .mapToObj(i -> "{\"label\":\"#" + i + "\",\"direction\":\"sendrecv\"}")
                .collect(Collectors.joining(",", "[", "]"))).orElse(""));
    }
}

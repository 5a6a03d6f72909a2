package starling.core.relay;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.Mutations;
import starling.core.datachannel.DataChannels;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.messaging.ClientMessage;
import starling.core.messaging.MessageLabel;

class RelayMessageTest {
    private static final long SEED = 44;
    private static final ConnectionId SENDER = new ConnectionId("QCP001TB394ZH9P58P80242Z2W");

    private static ClientMessage message(String bundle, String channel, String label, byte[] bytes) {
        return new ClientMessage(new MessageLabel(new ChannelId(channel), label), SENDER, new BundleId(bundle), bytes);
    }

    private static void assertSame(ClientMessage expected, ClientMessage read) {
        assertEquals(expected.label(), read.label());
        assertEquals(expected.sender(), read.sender());
        assertEquals(expected.bundle(), read.bundle());
        assertArrayEquals(expected.bytes(), read.bytes());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, DataChannels.MAX_MESSAGE_BYTES})
    void shouldCarryMessagesOfAllSizesUnderTheLongestNames(int size) {
        byte[] bytes = new byte[size];
        Arrays.fill(bytes, (byte) 7);
        ClientMessage message = message("b".repeat(255), "é".repeat(127), "#" + "l".repeat(254), bytes);

        byte[] written = RelayMessage.write(message);

        assertTrue(written.length <= RelayMessage.MAX_SIZE, written.length + " bytes");
        assertSame(message, RelayMessage.read(written));
    }

    /** Nodes of two releases are in one cluster while it is upgraded. */
    @Test
    void shouldWriteAsTheReleasesBeforeAndReadWhatTheNextOneMayAdd() {
        ClientMessage message = message("b", "room", "#chat", "hi".getBytes(StandardCharsets.US_ASCII));
        String head = "51435030303154423339345a48395035385038303234325a3257" + "0162" + "04726f6f6d" + "052363686174";

        assertEquals("0029" + head + "6869", HexFormat.of().formatHex(RelayMessage.write(message)));
        assertSame(message, RelayMessage.read(HexFormat.of().parseHex("002b" + head + "ffff" + "6869")));
    }

    /** It stands where older nodes expect what they do not know. */
    @Test
    void shouldCarryTheNumberBehindTheNames() {
        ClientMessage without = message("b", "room", "#chat", "hi".getBytes(StandardCharsets.US_ASCII));
        byte[] written = RelayMessage
                .write(new ClientMessage(without.label(), SENDER, without.bundle(), 0x01_8283_8485L, without.bytes()));

        String head = "51435030303154423339345a48395035385038303234325a3257" + "0162" + "04726f6f6d" + "052363686174";
        assertEquals("002f" + head + "000182838485" + "6869", HexFormat.of().formatHex(written));
        assertSame(without, RelayMessage.read(written));
        assertEquals(0x01_8283_8485L, RelayMessage.read(written).number());
        assertEquals(0, RelayMessage.read(RelayMessage.write(without)).number());
    }

    private static ClientMessage toSenderAlone(String text) {
        return message("b", "room", "#chat", ("\1" + SENDER + text).getBytes(StandardCharsets.US_ASCII)).toListed();
    }

    /** Every version refuses a message that begins before its names end, so none that knows no list tells everybody. */
    @Test
    void shouldPutChosenReceiversWhereOlderNodesRefuseTheMessage() {
        String id = "51435030303154423339345a48395035385038303234325a3257";

        byte[] written = RelayMessage.write(toSenderAlone("hi"));

        assertEquals("0000" + "01" + id + "0029" + id + "0162" + "04726f6f6d" + "052363686174" + "6869",
                HexFormat.of().formatHex(written));
        assertSame(toSenderAlone("hi"), RelayMessage.read(written));
        assertEquals(1, RelayMessage.read(written).receivers().count());
        assertTrue(RelayMessage.read(written).receivers().include(SENDER));
    }

    @Test
    void shouldCarryTheLargestMessageToTheMostReceivers() {
        Random random = new Random(SEED);
        ByteBuffer sent = ByteBuffer.allocate(DataChannels.MAX_MESSAGE_BYTES).put((byte) 255);
        for (int i = 0; i < 255; i++) {
            sent.put(ConnectionId.random(random, i).value().getBytes(StandardCharsets.US_ASCII));
        }
        ClientMessage message = message("b".repeat(255), "c".repeat(255), "#".repeat(255), sent.array()).toListed();

        byte[] written = RelayMessage.write(message);

        assertTrue(written.length <= RelayMessage.MAX_SIZE, written.length + " bytes");
        assertSame(message, RelayMessage.read(written));
        assertEquals(255, RelayMessage.read(written).receivers().count());
    }

    @Test
    void shouldRefuseOneToChosenReceiversThatIsCutShort() {
        byte[] whole = RelayMessage.write(toSenderAlone(""));

        for (int length = 0; length < whole.length; length++) {
            assertNull(RelayMessage.read(Arrays.copyOf(whole, length)), length + " bytes");
        }
    }

    @Test
    void shouldRefuseWhatIsNone() {
        byte[] whole = RelayMessage.write(message("b", "room", "#chat", new byte[0]));

        for (int length = 0; length < whole.length; length++) {
            assertNull(RelayMessage.read(Arrays.copyOf(whole, length)), length + " bytes");
        }
        assertNull(RelayMessage.read(Arrays.copyOf(whole, whole.length + DataChannels.MAX_MESSAGE_BYTES + 1)));
    }

    @Test
    void shouldSurviveDamage() {
        byte[] whole = RelayMessage.write(message("b", "room", "#chat", new byte[10]));

        Mutations.forEach(List.of(whole, RelayMessage.write(toSenderAlone("hi"))), 100_000, SEED, input -> {
            ClientMessage read = RelayMessage.read(input);
            assertTrue(read == null || read.bytes().length < input.length, Arrays.toString(input));
        });
    }
}

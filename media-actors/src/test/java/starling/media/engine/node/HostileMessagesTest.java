package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static starling.media.engine.node.UnrulyClient.BINARY;
import static starling.media.engine.node.UnrulyClient.DCEP;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import starling.core.datachannel.ChannelOffer;
import starling.core.messaging.MessagingChannel;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.LoopCounter;
import starling.media.engine.messaging.MessageRoutes;
import starling.media.engine.session.DtlsPool;

/** Clients that break the rules of messages, over real DTLS: the others hear nothing of it, and it is counted. */
@Timeout(60)
@Tag("slow")
class HostileMessagesTest {
    private static final MessagingChannel CHAT = chat(false);
    /** Of the first channel for messages: the one before is for signaling. */
    private static final int CHAT_STREAM = 3;

    private final MessageRoutes routes = new MessageRoutes(1 << 24);
    private SimulatedNode node;
    private MessagingClient speaker;
    private MessagingClient reader;

    @BeforeEach
    void open() throws IOException {
        node = new SimulatedNode(new DtlsPool(2, 2, TimeUnit.MILLISECONDS.toNanos(200)), routes);
        speaker = new MessagingClient(node, 60_000, "speaker", CHAT);
        reader = new MessagingClient(node, 60_001, "reader", CHAT);
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    private static MessagingChannel chat(boolean compressed) {
        return new MessagingChannel(ChannelOffer.reliable("#chat"), true, true, compressed, false);
    }

    /** What others said came, and nothing else. */
    private void assertUndisturbed() {
        speaker.say(0, "and you?");
        MessagingClient.await("what others say", () -> !reader.heard.isEmpty(), speaker, reader);
        MessagingClient.pass(50, speaker, reader);

        assertEquals(List.of("and you?"), reader.texts());
        assertEquals(List.of("opened"), reader.events());
        assertEquals(0, routes.waitingBytes());
    }

    private long refused(SimulatedHandshake client) {
        return client.client.session().stats().value(ConnectionCounter.REFUSED_MESSAGE);
    }

    @Test
    void shouldEndTheChannelsOfWhoSaysMoreThanAMessageMayHave() {
        UnrulyClient client = new UnrulyClient(node, 60_002, CHAT);

        client.send(CHAT_STREAM, BINARY, new byte[262_145]);
        client.await("end", () -> client.events().contains("failed"), speaker, reader);

        assertUndisturbed();
    }

    /** Whoever opens channels himself talks to nobody, whatever he calls them. */
    @Test
    void shouldForwardNothingFromChannelsThatAreNotDeclared() {
        UnrulyClient client = new UnrulyClient(node, 60_002, CHAT);
        byte[] label = "#chat".getBytes(StandardCharsets.US_ASCII);
        byte[] open = ByteBuffer.allocate(12 + label.length).put((byte) 3).position(8).putShort((short) label.length)
                .position(12).put(label).array();

        client.send(2, DCEP, open);
        client.send(2, BINARY, new byte[100]);
        client.send(CHAT_STREAM + 2, DCEP, open);
        client.send(CHAT_STREAM + 2, BINARY, new byte[100]);
        client.await("both", () -> node.counters().get(LoopCounter.MESSAGES_NOT_FORWARDED) == 2, speaker, reader);

        assertEquals(2, refused(client.transport));
        assertEquals(List.of(), client.events());
        assertUndisturbed();
    }

    /** What is wrong with a compressed message. */
    enum Damage {
        EMPTY, CUT, BROKEN, FOLLOWED, BOMB;

        byte[] message() throws IOException {
            byte[] right = deflate(new byte[1_000]);
            return switch (this) {
                case EMPTY -> new byte[0];
                case CUT -> Arrays.copyOf(right, right.length - 1);
                case BROKEN -> {
                    right[right.length - 1] ^= 1;
                    yield right;
                }
                case FOLLOWED -> Arrays.copyOf(right, right.length + 1);
                case BOMB -> deflate(new byte[200 << 20]);
            };
        }

        private static byte[] deflate(byte[] message) throws IOException {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            try (DeflaterOutputStream deflater = new DeflaterOutputStream(out)) {
                deflater.write(message);
            }
            return out.toByteArray();
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldForwardNothingThatIsCompressedWrongly(Damage damage) throws IOException {
        MessagingClient client = new MessagingClient(node, 60_002, "client", chat(true));

        client.say(0, damage.message());
        MessagingClient.await("message", () -> node.counters().get(LoopCounter.MESSAGES_NOT_FORWARDED) == 1, client,
                speaker, reader);

        assertEquals(1, refused(client.transport));
        assertEquals(List.of("opened"), client.events());
        assertUndisturbed();
    }
}

package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.core.id.ConnectionId;
import starling.core.media.Codec;
import starling.core.media.ExtensionIds;
import starling.core.media.HeaderExtension;
import starling.core.media.MediaKind;
import starling.core.media.NegotiatedMedia;
import starling.core.media.RtpStream;
import starling.core.media.SendTrack;
import starling.core.media.TrackKey;
import starling.core.rtp.RtpExtensions;
import starling.core.rtp.RtpHeader;

/** A client that plays one stream after another under the same SSRC. Its SRTP takes no index twice, so what is there was never repeated. */
class PlayerTest {
    private static final long SSRC = 1_000;
    private static final int H264_PT = 126;
    private static final int FRAME_MILLIS = 33;

    private SimulatedNode node;
    private SimulatedClient player;
    private SimulatedClient alice;
    private SimulatedClient bob;
    private int sent;

    @BeforeEach
    void open() throws IOException {
        node = new SimulatedNode();
        player = node.join(false);
        alice = node.join(false).sends(Codec.VP8);
        bob = node.join(false).sends(Codec.H264);
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    private void plays(ConnectionId source, Codec codec) {
        SendTrack track = new SendTrack(new TrackKey(source, MediaKind.VIDEO), "1", codec,
                new RtpStream(codec == Codec.H264 ? H264_PT : Tracks.VIDEO_PT, SSRC),
                new RtpStream(Tracks.RTX_PT, SSRC + 1), true, 0, player.id.value(), 0, Optional.empty());
        player.negotiate(List.of(), List.of(track));
    }

    private void waits() {
        plays(player.id, Codec.VP8);
    }

    /** Both of them send, each with numbers and a clock of his own. */
    private void send(int pictures) {
        for (int i = 0; i < pictures; i++, sent++) {
            alice.sendMedia(Tracks.vp8(40_000 + sent, true));
            byte[] picture = Tracks.packet(Codec.H264, 7 + sent, true, Tracks.SSRC, 200);
            picture[12] = 0x67; // a parameter set, with which a key frame begins
            bob.sendMedia(picture);
            node.run(FRAME_MILLIS);
        }
    }

    /** Payload types of the packets that came, each once for a run of the same. */
    private List<Integer> seen() {
        List<Integer> types = new ArrayList<>();
        for (byte[] packet : packets()) {
            int type = RtpHeader.payloadType(packet, 0);
            if (types.isEmpty() || types.get(types.size() - 1) != type) {
                types.add(type);
            }
        }
        return types;
    }

    private List<byte[]> packets() {
        return player.media.stream().filter(packet -> RtpHeader.payloadType(packet, 0) < 64
                || RtpHeader.payloadType(packet, 0) > 95).filter(packet -> RtpHeader.ssrc(packet, 0) == SSRC).toList();
    }

    @Test
    void shouldGoOnUnderTheSameSsrcWhoeverSends() {
        waits();
        send(5);
        assertEquals(0, packets().size());
        assertEquals(List.of(), player.session().videos());

        plays(alice.id, Codec.VP8);
        send(10);
        plays(bob.id, Codec.H264);
        send(10);
        waits();
        send(30);
        plays(alice.id, Codec.VP8);
        send(10);

        assertEquals(List.of(Tracks.VIDEO_PT, H264_PT, Tracks.VIDEO_PT), seen());
        assertEquals(SimulatedClient.upTo(30), player.numbers());
        List<byte[]> pictures = packets();
        for (int i = 1; i < pictures.size(); i++) {
            long step = RtpHeader.timestamp(pictures.get(i), 0) - RtpHeader.timestamp(pictures.get(i - 1), 0)
                    & 0xFFFF_FFFFL;
            long expected = i == 20 ? 31 * 2_970 : 2_970;
            assertTrue(Math.abs(step - expected) < 100, "picture " + i + " is " + step + " later");
        }
    }

    @Test
    void shouldRepeatWhatGotLostFromWhomItShowsNow() {
        plays(alice.id, Codec.VP8);
        send(5);
        plays(bob.id, Codec.H264);
        send(5);
        int last = RtpHeader.sequenceNumber(packets().get(9), 0);
        player.media.clear();

        for (int missing : new int[]{last - 7, last - 1}) {
            player.sendMedia(nack(missing));
            node.run(5);
        }

        List<byte[]> repeated = player.media.stream()
                .filter(packet -> RtpHeader.payloadType(packet, 0) == Tracks.RTX_PT).toList();
        assertEquals(1, repeated.size(), "what is over is not repeated: its numbers belong to somebody else's packets");
        assertEquals(last - 1 & 0xFFFF, (repeated.get(0)[12] & 0xFF) << 8 | repeated.get(0)[13] & 0xFF);
    }

    private static byte[] nack(int sequence) {
        return new byte[]{(byte) 0x81, (byte) 205, 0, 3, 0, 0, 0, 9, 0, 0, (byte) (SSRC >> 8), (byte) SSRC,
                (byte) (sequence >> 8), (byte) sequence, 0, 0};
    }

    @Test
    void shouldSayExtensionsWithTheClientsNumbers() {
        alice.sends(Codec.OPUS);
        receives(Tracks.received(alice.id, Codec.OPUS, SSRC), HeaderExtension.AUDIO_LEVEL);

        alice.sendMedia(Tracks.opus(1, 17));
        node.run(5);

        assertEquals(0x80 | 17, RtpExtensions.unsigned(packets().get(0), 0, 9));
        assertEquals(-1, RtpExtensions.unsigned(packets().get(0), 0, HeaderExtension.AUDIO_LEVEL.id()));
    }

    /** By it the player reports what its line carries. */
    @Test
    void shouldNumberPacketsWhereTheClientLooks() {
        receives(Tracks.numbered(alice.id, Codec.VP8, SSRC), HeaderExtension.TRANSPORT_CC);

        send(3);

        long first = RtpExtensions.unsigned(packets().get(0), 0, 9);
        assertTrue(first >= 0);
        assertEquals(first + 2, RtpExtensions.unsigned(packets().get(2), 0, 9));
    }

    private void receives(SendTrack track, HeaderExtension extension) {
        player.session().orders().negotiate(
                new NegotiatedMedia(List.of(), List.of(track), new ExtensionIds(Map.of(extension, 9))),
                node.nowNanos());
    }
}

package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.core.buffer.PacketBuffer;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.ParameterSets;
import starling.core.media.ReceiveTrack;
import starling.core.rtp.RtpHeader;
import starling.media.engine.MediaTap;

/** Who gets H.264 whose sender has told its parameter sets in its offer alone, as GStreamer does with files. */
class OfferedParametersTest {
    private static final String SETS = "7800186742c00dd90141fb0110000003001000000303c0f142a480000568cb83cb20";
    private static final String KEY = "7c8588840bf26280";
    private static final String KEY_ENDS = "7c45481c00040690";
    private static final String PICTURE = "419a3817e19ec300";

    private Places places;
    private SimulatedNode node;
    private SimulatedClient sender;
    private int sequence = 65_500;
    private int pictures;

    @BeforeEach
    void open() throws IOException {
        places = new Places();
        node = places.node;
        sender = node.join(false);
        ReceiveTrack track = Tracks.sent(Codec.H264);
        sender.negotiate(
                List.of(new ReceiveTrack(track.mid(), track.codec(), track.media(), track.rtx(), track.feedback(), 0,
                        track.extensionBits(), List.of(), new ParameterSets(HexFormat.of().parseHex(SETS)), 0)),
                List.of());
    }

    @AfterEach
    void close() throws IOException {
        places.close();
    }

    private void send(String... payloads) {
        for (int i = 0; i < payloads.length; i++) {
            byte[] payload = HexFormat.of().parseHex(payloads[i]);
            byte[] packet = new byte[RtpHeader.FIXED_SIZE + payload.length];
            RtpHeader.writeFixed(packet, 0, Tracks.VIDEO_PT, i == payloads.length - 1, sequence++ & 0xFFFF,
                    3_000L * pictures,
                    Tracks.SSRC);
            System.arraycopy(payload, 0, packet, RtpHeader.FIXED_SIZE, payload.length);
            sender.sendMedia(packet);
        }
        pictures++;
        places.run(30);
    }

    private static SimulatedClient viewer(SimulatedNode at, SimulatedClient of) {
        SimulatedClient viewer = at.join(false).receives(of, Codec.H264);
        viewer.media.clear();
        return viewer;
    }

    /** How far each packet is behind the first one, in numbers and pictures, whether it ends one, and what is in it. */
    private static List<String> seen(SimulatedClient viewer) {
        List<String> seen = new ArrayList<>();
        byte[] first = null;
        for (byte[] packet : viewer.media) {
            if (RtpHeader.payloadType(packet, 0) == Tracks.VIDEO_PT) {
                first = first == null ? packet : first;
                int number = RtpHeader.sequenceNumber(packet, 0) - RtpHeader.sequenceNumber(first, 0) & 0xFFFF;
                long picture = (RtpHeader.timestamp(packet, 0) - RtpHeader.timestamp(first, 0)) / 3_000;
                seen.add(number + " " + picture + " " + (RtpHeader.marker(packet, 0) ? "ends " : "")
                        + payload(packet, 0, packet.length));
            }
        }
        return seen;
    }

    private static String payload(byte[] packet, int off, int length) {
        return HexFormat.of().formatHex(packet, RtpHeader.payloadOffset(packet, off), off + length);
    }

    @Test
    void shouldGetThemBeforeEachKeyFrameWhereverHeIs() {
        List<SimulatedClient> viewers = List.of(viewer(node, sender), viewer(places.otherLoop, sender),
                viewer(places.otherNode, sender));
        List<String> recorded = new ArrayList<>();
        node.tap(sender.id, new MediaTap() {
            @Override
            public void onPacket(MediaKind kind, PacketBuffer packet) {
                recorded.add(payload(packet.bytes, packet.offset, packet.length));
            }

            @Override
            public void onClock(MediaKind kind, long ntp, long rtp, long arrivalNanos) {
                // the sender tells none
            }
        });
        places.run(100);

        send(KEY, KEY_ENDS);
        send(PICTURE);
        send(KEY, KEY_ENDS);

        for (SimulatedClient viewer : viewers) {
            assertEquals(
                    List.of("0 0 " + SETS, "1 0 " + KEY, "2 0 ends " + KEY_ENDS, "3 1 ends " + PICTURE, "4 2 " + SETS,
                            "5 2 " + KEY, "6 2 ends " + KEY_ENDS),
                    seen(viewer));
        }
        assertEquals(List.of(SETS, KEY, KEY_ENDS, PICTURE, SETS, KEY, KEY_ENDS), recorded);
    }

    @Test
    void shouldGetThemAgainWhenTheyAreLost() {
        SimulatedClient viewer = viewer(node, sender);
        send(KEY, KEY_ENDS);
        byte[] lost = viewer.media.stream().filter(packet -> RtpHeader.payloadType(packet, 0) == Tracks.VIDEO_PT)
                .findFirst()
                .orElseThrow();
        viewer.media.clear();

        viewer.sendMedia(ByteBuffer.allocate(16).putInt(0x81CD0003).putInt(1).putInt((int) SimulatedClient.FIRST_SSRC)
                .putInt(RtpHeader.sequenceNumber(lost, 0) << 16).array());
        node.turn();

        byte[] repeated = viewer.media.stream().filter(packet -> RtpHeader.payloadType(packet, 0) == Tracks.RTX_PT)
                .findFirst().orElseThrow();
        assertEquals(HexFormat.of().toHexDigits((short) RtpHeader.sequenceNumber(lost, 0)) + SETS,
                payload(repeated, 0, repeated.length));
    }
}

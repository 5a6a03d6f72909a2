package starling.media.engine.node;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import starling.core.buffer.PacketBuffer;
import starling.core.media.Codec;
import starling.core.media.HeaderExtension;
import starling.core.rtcp.RtcpKind;
import starling.core.rtcp.RtcpReader;
import starling.core.rtp.RtpExtensionWriter;
import starling.core.rtp.RtpHeader;

/**
 * A client that sends VP8 in three encodings like a browser: a packet for each picture and encoding, the encoding's name only in the first
 * ones, key frames of all encodings when it is asked for one of any.
 */
final class SimulcastSender {
    private static final int NAMED_PICTURES = 5;
    private static final int BYTES = 200;
    /** With less a browser leaves out the largest of 1280x720. */
    private static final int LARGEST_BPS = 1_250_000;
    private static final int WIDTH = 320;
    private static final int HEIGHT = 180;

    final SimulatedClient client;
    /** Which encodings it sends, one bit for each. */
    int sends = 0b111;
    /** The smallest encoding has one picture where the others have so many. */
    int smallestEvery = 1;
    /** Whether it stops the largest encoding when it is told to send little. */
    boolean heedsLimits;
    /** What it sends gets lost. */
    boolean loses;
    /** It makes a key frame with each hundredth picture, and none when asked. */
    boolean deaf;
    /** Its key frames have no parameter sets; H.264 only. */
    boolean withoutParameters;
    /** What it was told last that it may send, bit/s. */
    long allowedBps = Long.MAX_VALUE;
    /** How often it was asked. */
    int asked;
    /** Encoding 0 has SSRC 10. */
    final List<Long> askedSsrcs = new ArrayList<>();
    private final RtcpReader reader = new RtcpReader();
    /** By encoding: whether the next picture is one, and how many packets had its name. */
    private final boolean[] keyFrame = {true, true, true};
    private final int[] named = new int[3];
    private int picture;

    private final Codec codec;

    SimulcastSender(SimulatedNode node) {
        this(node, Codec.VP8);
    }

    SimulcastSender(SimulatedNode node, Codec codec) {
        this(node.join(false), codec);
    }

    SimulcastSender(SimulatedClient client, Codec codec) {
        this.codec = codec;
        this.client = client;
        client.negotiate(List.of(Tracks.simulcast(codec)), List.of());
    }

    /** One picture of each encoding. */
    void picture() {
        hear();
        if (deaf && picture % 100 == 0) {
            Arrays.fill(keyFrame, true);
        }
        for (int encoding = 0; encoding < 3; encoding++) {
            boolean on = (sends >> encoding & 1) != 0;
            boolean due = encoding > 0 || picture % smallestEvery == 0;
            if (!on) {
                keyFrame[encoding] = true;
                named[encoding] = 0;
            } else if (due) {
                byte[] packet = packet(encoding);
                if (!loses) {
                    client.sendMedia(packet);
                }
            }
        }
        picture++;
    }

    private void hear() {
        for (byte[] packet : client.media) {
            reader.reset(packet, 0, packet.length);
            boolean wanted = false;
            while ((packet[1] & 0x7F) >= 64 && reader.next()) {
                wanted |= reader.kind() == RtcpKind.PLI;
                if (reader.kind() == RtcpKind.PLI) {
                    askedSsrcs.add(reader.mediaSsrc());
                }
                allowedBps = reader.kind() == RtcpKind.REMB ? reader.rembBitrateBps() : allowedBps;
                if (heedsLimits && reader.kind() == RtcpKind.REMB) {
                    sends = reader.rembBitrateBps() < LARGEST_BPS ? 0b011 : 0b111;
                }
            }
            asked += wanted ? 1 : 0;
            if (wanted && !deaf) {
                Arrays.fill(keyFrame, true);
            }
        }
        client.media.clear();
    }

    /** Its encodings have random numbers and times; the last byte tells which it is. */
    private byte[] packet(int encoding) {
        boolean key = keyFrame[encoding];
        keyFrame[encoding] = false;
        byte[] packet = new byte[BYTES + PacketBuffer.TAILROOM];
        RtpHeader.writeFixed(packet, 0, Tracks.VIDEO_PT, true, 1_000 * encoding + picture & 0xFFFF,
                77_777L * encoding + 3_000L * picture, 10 + encoding);
        int at = RtpHeader.FIXED_SIZE;
        if (named[encoding]++ < NAMED_PICTURES) {
            byte[] rid = ("r" + encoding).getBytes(StandardCharsets.US_ASCII);
            at = new RtpExtensionWriter().begin(packet, 0).add(HeaderExtension.RTP_STREAM_ID.id(), rid, 0, 2).finish();
        }
        packet[at] = 0x10;
        packet[at + 1] = (byte) (key ? 0 : 1);
        if (key) {
            byte[] begin = {(byte) 0x9D, 1, 0x2A, (byte) (WIDTH << encoding), (byte) (WIDTH << encoding >> 8),
                    (byte) (HEIGHT << encoding), (byte) (HEIGHT << encoding >> 8)};
            System.arraycopy(begin, 0, packet, at + 4, begin.length);
        }
        if (codec == Codec.H264) {
            packet[at] = (byte) (key ? withoutParameters ? 0x65 : 0x67 : 0x41);
            packet[at + 1] = (byte) 0x88;
        }
        packet[BYTES - 1] = (byte) encoding;
        return Arrays.copyOf(packet, BYTES);
    }

    /** Which encodings a receiver got, a picture each; forgets them. */
    static String seen(SimulatedClient receiver) {
        StringBuilder seen = new StringBuilder();
        for (byte[] packet : receiver.media) {
            if (RtpHeader.payloadType(packet, 0) == Tracks.VIDEO_PT) {
                seen.append(packet[packet.length - 1]);
            }
        }
        receiver.media.clear();
        return seen.toString();
    }
}

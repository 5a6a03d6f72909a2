package starling.media.engine.node;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import starling.core.media.Codec;
import starling.core.media.HeaderExtension;
import starling.core.rtcp.RtcpKind;
import starling.core.rtcp.RtcpReader;
import starling.core.rtp.RtpExtensionWriter;
import starling.core.rtp.RtpHeader;

/**
 * Sends audio and VP8 at a browser's bit rates, and obeys PLI and REMB. It has up to three encodings, which may have three temporal layers.
 * Every video packet ends with a {@link Stamp}.
 */
final class SimulatedEncoder {
    static final int FRAME_MILLIS = 40;
    static final int AUDIO_MILLIS = 20;
    static final long FIRST_SSRC = 10;
    private static final int PACKET_BYTES = 1_150;
    private static final int MIN_PACKET_BYTES = 64;
    private static final int KEY_FRAME_PERCENT = 500;
    private static final int[] MIN_KBPS = {30, 150, 350};
    private static final int[] WIDTHS = {320, 640, 960};
    /** By position in the L1T3 pattern. */
    private static final int[] TEMPORAL = {0, 2, 1, 2};
    private static final int[] DISTANCE = {4, 1, 2, 1};
    private static final int[] PERCENT = {160, 80, 80, 80};

    /** @param reference the frame that a decoder needs first; -1 in a key frame */
    record Stamp(int encoding, int frame, int reference, int index, int count) {
        private static final int BYTES = 5 * Integer.BYTES;

        static Stamp read(byte[] packet) {
            ByteBuffer b = ByteBuffer.wrap(packet, packet.length - BYTES, BYTES);
            return new Stamp(b.getInt(), b.getInt(), b.getInt(), b.getInt(), b.getInt());
        }

        void write(byte[] packet) {
            ByteBuffer.wrap(packet, packet.length - BYTES, BYTES).putInt(encoding).putInt(frame).putInt(reference)
                    .putInt(index).putInt(count);
        }
    }

    final SimulatedClient client;
    int keyFrames;
    /** Like a screen that does not change, it then sends only requested key frames. */
    boolean still;
    boolean ignoresPli;
    boolean withoutAudio;
    /** The sequence numbers that NACKs have named. */
    final Set<Integer> requestedAudio = new HashSet<>();
    /** Null: video leaves at once, and is never retransmitted. */
    private @Nullable SimulatedPacer pacer;
    private final RtcpReader reader = new RtcpReader();
    private final int[] maxKbps;
    private final int[] sequences = new int[3];
    private final int audioKbps;
    private final boolean layered;
    private long allowedKbps = Integer.MAX_VALUE;
    private boolean keyFrameDue;
    private int activeEncodings;
    private int frame;
    private int position;

    SimulatedEncoder(SimulatedNode node, int audioKbps, boolean layered, int... maxKbps) {
        this.audioKbps = audioKbps;
        this.layered = layered;
        this.maxKbps = maxKbps;
        client = node.join(false);
        client.negotiate(List.of(Tracks.sent(Codec.OPUS),
                maxKbps.length > 1 ? Tracks.simulcast(Codec.VP8) : Tracks.limitable(Codec.VP8)), List.of());
    }

    /** The bit rate of the best encoding without a limit. */
    int fullKbps() {
        return maxKbps[maxKbps.length - 1];
    }

    SimulatedPacer pace() {
        pacer = new SimulatedPacer(client, Arrays.stream(maxKbps).sum());
        return pacer;
    }

    void onTime(int millis) {
        if (millis % AUDIO_MILLIS == 0 && !withoutAudio) {
            byte[] audio = Tracks.packet(Codec.OPUS, millis / AUDIO_MILLIS, false, Tracks.SSRC,
                    RtpHeader.FIXED_SIZE + audioKbps * AUDIO_MILLIS / 8);
            if (pacer == null) {
                client.sendMedia(audio);
            } else {
                pacer.sendNow(audio);
            }
        }
        if (millis % FRAME_MILLIS == 0) {
            if (!still || keyFrameDue) {
                encode();
            }
            readFeedback(millis); // takes effect a frame later, as if it had crossed a network
        }
        if (pacer != null) {
            pacer.onTime(millis);
        }
    }

    private void readFeedback(int millis) {
        for (byte[] packet : client.media) {
            reader.reset(packet, 0, packet.length);
            while (reader.next()) {
                keyFrameDue |= reader.kind() == RtcpKind.PLI && !ignoresPli;
                if (reader.kind() == RtcpKind.NACK && pacer != null) {
                    readNack(pacer, millis);
                } else if (reader.kind() == RtcpKind.TRANSPORT_CC && pacer != null) {
                    pacer.onFeedback(reader, millis);
                }
                if (reader.kind() == RtcpKind.REMB) {
                    allowedKbps = Math.max(MIN_KBPS[0], reader.rembBitrateBps() / 1_000 - audioKbps * 3 / 2);
                }
            }
        }
        client.media.clear();
    }

    private void readNack(SimulatedPacer history, int millis) {
        for (int i = 0; i < reader.nackCount(); i++) {
            int sequence = reader.nackSequence(i);
            for (int mask = reader.nackBitmask(i) << 1 | 1; mask != 0; mask >>>= 1, sequence++) {
                if ((mask & 1) != 0 && reader.mediaSsrc() == Tracks.SSRC) {
                    requestedAudio.add(sequence);
                } else if ((mask & 1) != 0) {
                    history.onNack(reader.mediaSsrc(), sequence & 0xFFFF, millis);
                }
            }
        }
    }

    private void encode() {
        int[] kbps = new int[maxKbps.length];
        int active = 0;
        for (long left = allowedKbps; active < kbps.length && left >= MIN_KBPS[active]; left -= kbps[active++]) {
            kbps[active] = (int) Math.min(left, maxKbps[active]);
        }
        boolean key = keyFrameDue || active > activeEncodings;
        keyFrameDue = false;
        activeEncodings = active;
        keyFrames += key ? 1 : 0;
        position = key || !layered ? 0 : (position + 1) % TEMPORAL.length;
        int reference = key ? -1 : frame - (layered ? DISTANCE[position] : 1);
        int percent = key ? KEY_FRAME_PERCENT : layered ? PERCENT[position] : 100;
        for (int encoding = 0; encoding < active; encoding++) {
            int bytes = kbps[encoding] * FRAME_MILLIS / 8 * percent / 100;
            int count = 1 + bytes / PACKET_BYTES;
            for (int i = 0; i < count; i++) {
                send(new Stamp(encoding, frame, reference, i, count), Math.max(MIN_PACKET_BYTES, bytes / count));
            }
        }
        frame++;
    }

    private void send(Stamp stamp, int bytes) {
        int encoding = stamp.encoding();
        byte[] packet = new byte[bytes];
        RtpHeader.writeFixed(packet, 0, Tracks.VIDEO_PT, stamp.index() == stamp.count() - 1,
                sequences[encoding]++ & 0xFFFF, 90L * FRAME_MILLIS * frame, FIRST_SSRC + encoding);
        int at = new RtpExtensionWriter().begin(packet, 0)
                .add(HeaderExtension.RTP_STREAM_ID.id(), new byte[]{'r', (byte) ('0' + encoding)}, 0, 2).finish();
        ByteBuffer payload = ByteBuffer.wrap(packet).position(at);
        // RFC 7741: a descriptor with picture id, temporal layer and layer sync, then the frame header.
        payload.put((byte) (stamp.index() == 0 ? 0x90 : 0x80)).put((byte) 0xA0).putShort((short) (0x8000 | frame))
                .put((byte) (TEMPORAL[position] << 6 | (position == 1 || position == 2 ? 0x20 : 0)));
        payload.put(new byte[]{(byte) (stamp.reference() < 0 ? 0 : 1), 0, 0, (byte) 0x9D, 1, 0x2A})
                .order(ByteOrder.LITTLE_ENDIAN).putShort((short) WIDTHS[encoding])
                .putShort((short) (WIDTHS[encoding] * 9 / 16));
        stamp.write(packet);
        if (pacer == null) {
            client.sendMedia(packet);
        } else {
            pacer.add(packet);
        }
    }
}

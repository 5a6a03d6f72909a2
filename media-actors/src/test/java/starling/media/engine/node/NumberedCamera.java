package starling.media.engine.node;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import starling.core.buffer.BigEndian;
import starling.core.media.Codec;
import starling.core.rtcp.RtcpKind;
import starling.core.rtcp.RtcpReader;
import starling.core.rtp.RtpHeader;
import starling.core.rtp.Rtx;

/** A client that sends VP8, a numbered picture in each packet, and repeats what it is asked for. Only its first picture is a key frame by itself. */
final class NumberedCamera {
    static final int PICTURE_MILLIS = 20;
    private static final int NUMBER_FROM_END = 4;

    final SimulatedClient client;
    /** False: its picture stands still. */
    boolean moves = true;
    /** Whether it makes a key frame when asked. */
    boolean answers;
    /** How often it was asked for one. */
    int asked;
    /** Sent so far. */
    int pictures;
    private final Map<Integer, byte[]> sent = new HashMap<>();
    private final RtcpReader reader = new RtcpReader();
    private boolean keyFrame = true;
    private long ssrc = Tracks.SSRC;
    /** Rolls over with the twentieth picture. */
    private int sequence = 65_516;
    private int rtxSequence;
    private long millis;

    NumberedCamera(SimulatedClient client) {
        this.client = client;
        client.negotiate(List.of(Tracks.limitable(Codec.VP8)), List.of());
    }

    /** It goes on under another SSRC, with a key frame. */
    void restart(int firstSequence) {
        ssrc += 10;
        sequence = firstSequence;
        keyFrame = true;
    }

    /** Each millisecond. */
    void onTime() {
        for (byte[] packet = client.media.poll(); packet != null; packet = client.media.poll()) {
            hear(packet);
        }
        if (millis++ % PICTURE_MILLIS == 0 && moves) {
            byte[] packet = Tracks.packet(Codec.VP8, sequence, keyFrame, ssrc, 1_000);
            RtpHeader.setTimestamp(packet, 0, 90 * millis);
            BigEndian.put32(packet, packet.length - NUMBER_FROM_END, pictures++);
            sent.put(sequence++ & 0xFFFF, packet);
            keyFrame = false;
            client.sendMedia(packet);
        }
    }

    private void hear(byte[] packet) {
        reader.reset(packet, 0, packet.length);
        while (reader.next()) {
            if (reader.kind() == RtcpKind.PLI) {
                asked++;
                keyFrame |= answers;
            }
            for (int i = 0; reader.kind() == RtcpKind.NACK && i < reader.nackCount(); i++) {
                int wanted = reader.nackBitmask(i) << 1 | 1;
                for (int bit = 0; bit <= 16; bit++) {
                    if ((wanted >> bit & 1) != 0) {
                        repeat(sent.get(reader.nackSequence(i) + bit & 0xFFFF));
                    }
                }
            }
        }
    }

    private void repeat(byte[] packet) {
        byte[] rtx = new byte[packet.length + Rtx.OSN_SIZE];
        Rtx.wrap(packet, 0, packet.length, rtx, 0, Tracks.RTX_PT, ssrc + 1, rtxSequence++);
        client.sendMedia(rtx);
    }

    /** One packet as a receiver got it. */
    record Seen(int sequence, long timestamp, int picture, boolean keyFrame) {}

    /** What a receiver has got, in the order of its numbers; not what was repeated. */
    static List<Seen> seen(SimulatedClient receiver) {
        return receiver.media.stream().filter(packet -> RtpHeader.payloadType(packet, 0) == Tracks.VIDEO_PT)
                .map(packet -> new Seen(RtpHeader.sequenceNumber(packet, 0), RtpHeader.timestamp(packet, 0),
                        picture(packet),
                        packet[RtpHeader.payloadOffset(packet, 0) + 1] == 0))
                .sorted(Comparator.comparingInt(Seen::sequence)).toList();
    }

    /** The pictures that a receiver has got as RTX. */
    static List<Integer> repeated(SimulatedClient receiver) {
        return receiver.media.stream().filter(packet -> RtpHeader.payloadType(packet, 0) == Tracks.RTX_PT)
                .map(NumberedCamera::picture).toList();
    }

    private static int picture(byte[] packet) {
        return BigEndian.i32(packet, packet.length - NUMBER_FROM_END);
    }
}

package starling.media.engine.node;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import starling.core.rtcp.RtcpWriter;
import starling.core.rtp.RtpHeader;
import starling.media.engine.node.SimulatedEncoder.Stamp;

/**
 * Receives the audio and video of one {@link SimulatedEncoder}. Like libwebrtc, it repeats its NACKs, and sends a PLI after 3 s without a frame.
 */
final class SimulatedDecoder {
    private static final int NACK_MILLIS = 100;
    private static final int PLI_MILLIS = 3_000;
    private static final int AUDIO_NACK_PACKETS = 30;

    private record Part(Stamp stamp, int bytes) {}

    private record Decoded(int millis, int bytes) {}

    int audioPackets;
    int repairedAudioPackets;
    /** RTX that repaired nothing. */
    int probeBytes;
    /** Packets with one byte of padding, which the node sends during a suspension. */
    int keepAlives;
    boolean sendsPli = true;
    /** libwebrtc forgets a gap of over 1,000 packets. */
    boolean sendsVideoNack = true;
    private final SimulatedClient client;
    private final long audioSsrc;
    private final long videoSsrc;
    private final BitSet audio = new BitSet();
    /** The packets behind the last decoded frame, by sequence number. The tests end before that wraps. */
    private final TreeMap<Long, Part> buffer = new TreeMap<>();
    private final BitSet references = new BitSet();
    private final List<Decoded> decoded = new ArrayList<>();
    private long decodedSequence = -1;
    private int encoding;
    private int pliMillis = PLI_MILLIS;

    SimulatedDecoder(SimulatedClient client, long audioSsrc, long videoSsrc) {
        this.client = client;
        this.audioSsrc = audioSsrc;
        this.videoSsrc = videoSsrc;
    }

    void onRtp(byte[] packet, int millis) {
        long sequence = RtpHeader.sequenceNumber(packet, 0);
        if (RtpHeader.ssrc(packet, 0) == audioSsrc) {
            onAudio((int) sequence);
            return;
        }
        boolean rtx = RtpHeader.ssrc(packet, 0) != videoSsrc;
        if (RtpHeader.payloadLength(packet, 0, packet.length) > 0) {
            sequence = rtx ? ByteBuffer.wrap(packet).getChar(RtpHeader.payloadOffset(packet, 0)) : sequence;
            if (sequence > decodedSequence
                    && buffer.put(sequence, new Part(Stamp.read(packet), packet.length)) == null) {
                Stamp stamp = Stamp.read(packet);
                if (isDecodable(sequence - stamp.index(), stamp)) {
                    decode(millis);
                }
                return;
            }
        }
        keepAlives += rtx && RtpHeader.paddingLength(packet, 0, packet.length) == 1 ? 1 : 0;
        probeBytes += rtx ? packet.length : 0;
    }

    private void onAudio(int sequence) {
        repairedAudioPackets += sequence < audio.length() ? 1 : 0;
        audioPackets++;
        audio.set(sequence);
        int oldest = Math.max(audio.nextSetBit(0), audio.length() - AUDIO_NACK_PACKETS);
        sendNack(audioSsrc, LongStream.range(oldest, audio.length()).filter(s -> !audio.get((int) s)).toArray());
    }

    void onTime(int millis) {
        if (sendsVideoNack && millis % NACK_MILLIS == 0 && decodedSequence >= 0 && !buffer.isEmpty()) {
            sendNack(videoSsrc,
                    LongStream.range(decodedSequence + 1, buffer.lastKey()).filter(s -> !buffer.containsKey(s))
                            .toArray());
        }
        if (sendsPli && millis >= pliMillis) {
            pliMillis = millis + PLI_MILLIS;
            byte[] pli = new byte[RtcpWriter.PLI_SIZE];
            RtcpWriter.pli(pli, 0, 1, videoSsrc);
            client.sendMedia(pli);
        }
    }

    private void sendNack(long ssrc, long[] missing) {
        if (missing.length > 0) {
            byte[] nack = new byte[1_000];
            int length = RtcpWriter.nack(nack, 0, nack.length, 1, ssrc, missing, 0, missing.length);
            client.sendMedia(Arrays.copyOf(nack, length));
        }
    }

    private boolean isDecodable(long firstSequence, Stamp stamp) {
        return (stamp.reference() < 0 || (stamp.encoding() == encoding && references.get(stamp.reference())))
                && buffer.subMap(firstSequence, firstSequence + stamp.count()).values().stream()
                        .filter(other -> other.stamp().frame() == stamp.frame()).count() == stamp.count();
    }

    private void decode(int millis) {
        buffer.tailMap(decodedSequence, false).forEach((first, part) -> {
            Stamp stamp = part.stamp();
            if (stamp.index() == 0 && isDecodable(first, stamp)) {
                encoding = stamp.encoding();
                references.set(stamp.frame());
                decoded.add(new Decoded(millis, stamp.reference() < 0 ? 0 : stamp.count() * part.bytes()));
                decodedSequence = first + stamp.count() - 1;
                pliMillis = millis + PLI_MILLIS;
            }
        });
        buffer.headMap(decodedSequence, true).clear();
    }

    private Stream<Decoded> between(int fromMillis, int toMillis) {
        return decoded.stream().filter(frame -> frame.millis() >= fromMillis && frame.millis() < toMillis);
    }

    int frames(int fromMillis, int toMillis) {
        return (int) between(fromMillis, toMillis).count();
    }

    /** The bit rate of the decoded delta frames. */
    int kbps(int fromMillis, int toMillis) {
        return 8 * between(fromMillis, toMillis).mapToInt(Decoded::bytes).sum() / (toMillis - fromMillis);
    }

    int longestFreezeMillis(int fromMillis, int toMillis) {
        int longest = 0;
        int last = fromMillis;
        for (Decoded frame : between(fromMillis, toMillis).toList()) {
            longest = Math.max(longest, frame.millis() - last);
            last = frame.millis();
        }
        return Math.max(longest, toMillis - last);
    }
}

package starling.media.engine.layer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import starling.core.codec.PictureIds;
import starling.core.media.Codec;
import starling.core.rtp.RtpHeader;

/**
 * Decodes what a receiver has got of a {@link LayeredEncoder}, by the true references of each frame, and lists what a browser would trip
 * over.
 */
public final class ModelDecoder {
    /** The last packet of each frame that was shown, which tells its layers. */
    public final List<FrameStamp> shown = new ArrayList<>();
    public final List<String> errors = new ArrayList<>();
    /** VP8 picture ids that never came. A frame that is dropped after a later one has left makes such a gap. */
    public int missingPictureIds;
    private final Codec codec;
    private final Set<Integer> decoded = new HashSet<>();
    private int previousId = -1;

    /** @param packets in the order of their arrival, without RTX */
    public ModelDecoder(Codec codec, Collection<byte[]> packets) {
        this.codec = codec;
        Map<Integer, List<byte[]>> frames = new LinkedHashMap<>();
        for (byte[] packet : ordered(packets)) {
            if (RtpHeader.payloadLength(packet, 0, packet.length) > 0) {
                frames.computeIfAbsent(FrameStamp.of(packet).frame(), frame -> new ArrayList<>()).add(packet);
            }
        }
        frames.values().forEach(this::decode);
    }

    private Collection<byte[]> ordered(Collection<byte[]> packets) {
        TreeMap<Integer, byte[]> bySequence = new TreeMap<>();
        for (byte[] packet : packets) {
            byte[] before = bySequence.put(RtpHeader.sequenceNumber(packet, 0), packet);
            if (before != null && !Arrays.equals(before, packet)) {
                errors.add("two packets under number " + RtpHeader.sequenceNumber(packet, 0));
            }
        }
        if (bySequence.lastKey() - bySequence.firstKey() >= bySequence.size()) {
            errors.add("gaps in the sequence numbers");
        }
        return bySequence.values();
    }

    private void decode(List<byte[]> packets) {
        int before = errors.size();
        byte[] last = packets.get(packets.size() - 1);
        int next = 0;
        for (byte[] packet : packets) {
            FrameStamp stamp = FrameStamp.of(packet);
            if (stamp.index() != next || RtpHeader.marker(packet, 0) != (packet == last)) {
                errors.add("incomplete, or a wrong marker: " + stamp);
            }
            next = (stamp.index() + 1) % stamp.count();
            if (next == 0 && errors.size() == before) {
                decodeLayer(stamp);
            }
        }
        if (errors.size() == before) {
            checkPictureId(last);
            shown.add(FrameStamp.of(last));
        }
    }

    private void decodeLayer(FrameStamp stamp) {
        int id = 3 * stamp.frame() + stamp.spatial();
        for (int back = 0; back < Byte.SIZE; back++) {
            if ((stamp.references() >> back & 1) != 0 && !decoded.contains(back == 0 ? id - 1 : id - 3 * back)) {
                errors.add("lacks the reference " + back + " back: " + stamp);
                return;
            }
        }
        decoded.add(id);
    }

    /** VP8 must have no gaps. VP9 must keep them, except before a key frame. */
    private void checkPictureId(byte[] packet) {
        int id = PictureIds.read(codec, packet, 0, packet.length, 0) & 0x7FFF;
        FrameStamp stamp = FrameStamp.of(packet);
        int step = id - previousId & 0x7FFF;
        if (previousId >= 0) {
            int frames = stamp.frame() - shown.get(shown.size() - 1).frame();
            if (step == 0 || step > 3 * frames + 2 || codec == Codec.VP9 && stamp.references() > 1 && step != frames) {
                errors.add("the picture id moves by " + step + ": " + stamp);
            }
            missingPictureIds += codec == Codec.VP8 ? step - 1 : 0;
        }
        previousId = id;
    }

    /** What was shown from that frame on. */
    public List<FrameStamp> shownFrom(int frame) {
        return shown.stream().filter(stamp -> stamp.frame() >= frame).toList();
    }
}

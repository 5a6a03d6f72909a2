package starling.core.forwarding;

import org.jspecify.annotations.NullMarked;
import starling.core.codec.PayloadDescriptors;
import starling.core.codec.Vp9Headers;
import starling.core.media.Codec;
import starling.core.rtp.RtpHeader;

/**
 * Rewrites VP9 packets for receivers that know no layers, such as FFmpeg. Each spatial layer becomes a frame of its own, and all but the
 * highest are hidden. No packet is held back, so which layer is the highest is known only from the sender's scalability structure and from
 * the frames before: when that changes unannounced, one frame is missing or shown in two sizes.
 */
@NullMarked
final class Vp9Flattener {
    /** Flags of the payload descriptor (RFC 9628 4.2). */
    private static final int PICTURE_ID = 0x80;
    private static final int INTER_PREDICTED = 0x40;
    private static final int STRUCTURE = 0x02;

    private final Vp9Headers headers = new Vp9Headers();
    private int highestLayer;

    /**
     * Rewrites a packet in place and returns its new length. It does not grow: a frame has layers only if its descriptor has layer
     * indices, and these are removed.
     *
     * @param late whether a later packet was sent before it
     */
    int rewrite(byte[] packet, int length, boolean late) {
        int payload = RtpHeader.payloadOffset(packet, 0);
        int payloadLength = RtpHeader.payloadLength(packet, 0, length);
        if (payloadLength < 1 || PayloadDescriptors.size(Codec.VP9, packet, payload, payloadLength) < 0) {
            return length;
        }
        int layer = PayloadDescriptors.spatialLayer(Codec.VP9, packet, payload, payloadLength);
        boolean last = RtpHeader.marker(packet, 0);
        if (!late) {
            highestLayer = last ? layer : Math.max(highestLayer, layer);
        }
        RtpHeader.setMarker(packet, 0, PayloadDescriptors.endsVp9Frame(packet, payload));
        // FFmpeg 5 reads these as an early draft had them, and can then decode nothing but key frames.
        int end = length - PayloadDescriptors.dropVp9Layers(packet, payload, length - payload);
        if (layer > 0) {
            packet[payload] |= INTER_PREDICTED; // or it would look like a key frame without its layer index
        }
        if ((packet[payload] & STRUCTURE) != 0) {
            end = readStructure(packet, payload, end, late || last);
        }
        if (PayloadDescriptors.beginsFrame(Codec.VP9, packet, payload)) {
            int frame = payload + PayloadDescriptors.size(Codec.VP9, packet, payload, end - payload);
            headers.read(packet, frame, end - frame);
            if (layer < highestLayer && !last && end < length) {
                end += Math.max(0, headers.hide());
            }
        }
        return end;
    }

    /** FFmpeg drops a packet whose structure has several layers, so such a structure is removed. Returns the packet's new length. */
    private int readStructure(byte[] packet, int payload, int end, boolean outdated) {
        int pictureId = (packet[payload] & PICTURE_ID) == 0 ? 0 : packet[payload + 1] < 0 ? 2 : 1;
        int structure = payload + 1 + pictureId;
        int highest = packet[structure] >> 5 & 7;
        highestLayer = outdated ? highestLayer : highest;
        if (highest == 0) {
            return end;
        }
        int frame = payload + PayloadDescriptors.size(Codec.VP9, packet, payload, end - payload);
        packet[payload] &= (byte) ~STRUCTURE;
        System.arraycopy(packet, frame, packet, structure, end - frame);
        return end - (frame - structure);
    }
}

package starling.core.codec;

import org.jspecify.annotations.Nullable;
import starling.core.buffer.PacketBuffer;
import starling.core.media.Codec;
import starling.core.media.HeaderExtension;
import starling.core.rtp.RtpExtensions;
import starling.core.rtp.RtpHeader;

/**
 * Reads the {@link PacketLayer} of the packets of one encoding: from the payload descriptor of VP8 and VP9, and from the dependency
 * descriptor of the other codecs. Not thread safe.
 */
public final class LayerReader {
    /** Null until a key frame has carried a structure. */
    private @Nullable TemplateStructure structure;
    /** For packets from before the latest key frame, which may arrive after it. */
    private @Nullable TemplateStructure previous;
    private long structureFrom = Long.MIN_VALUE;

    /** Whether the layers of this codec can be read only by who has seen the latest key frame. */
    public static boolean needsKeyFrame(Codec codec) {
        return codec != Codec.VP8 && codec != Codec.VP9;
    }

    /** @param packet a valid RTP packet of video */
    public int read(Codec codec, PacketBuffer packet) {
        if (needsKeyFrame(codec)) {
            return readDescriptor(packet);
        }
        byte[] b = packet.bytes;
        int payload = RtpHeader.payloadOffset(b, packet.offset);
        int length = RtpHeader.payloadLength(b, packet.offset, packet.length);
        if (length < 1) {
            return 0;
        }
        return codec == Codec.VP8 ? Vp8.layer(b, payload, length) : Vp9.layer(b, payload, length);
    }

    private int readDescriptor(PacketBuffer packet) {
        if (!packet.keyFrame && (structure == null || !structure.hasLayers())) {
            return 0;
        }
        int found = RtpExtensions.find(packet.bytes, packet.offset, HeaderExtension.DEPENDENCY_DESCRIPTOR.id());
        if (found < 0) {
            return 0;
        }
        int at = RtpExtensions.position(found);
        int length = RtpExtensions.length(found);
        if (packet.sequence > structureFrom && TemplateStructure.isIn(packet.bytes, at, length)) {
            TemplateStructure next = previous == null ? new TemplateStructure() : previous;
            next.read(packet.bytes, at, length);
            previous = structure;
            structure = next;
            structureFrom = packet.sequence;
        }
        TemplateStructure valid = packet.sequence >= structureFrom ? structure : previous;
        return valid == null ? 0 : valid.layer(packet.bytes, at, length);
    }

    /** The sender starts again with other sequence numbers. */
    public void reset() {
        structure = null;
        previous = null;
        structureFrom = Long.MIN_VALUE;
    }
}

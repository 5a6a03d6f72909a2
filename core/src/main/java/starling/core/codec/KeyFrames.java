package starling.core.codec;

import starling.core.media.Codec;
import starling.core.media.HeaderExtension;
import starling.core.rtp.RtpHeader;

/** Where a decoder can start: finds the first packet of a key frame without decoding. */
public final class KeyFrames {
    private KeyFrames() {}

    /**
     * Whether a track is VP8 with the dependency descriptor, which only encrypted connections negotiate. Packetizers of the other codecs
     * mark key frames in headers that cannot be encrypted.
     */
    public static boolean isVp8WithDescriptor(Codec codec, int extensionBits) {
        return codec == Codec.VP8 && (extensionBits & HeaderExtension.DEPENDENCY_DESCRIPTOR.bit()) != 0;
    }

    /** {@link #isKeyFrame} for a valid RTP packet of such a track. The payload counts only if the packet has no descriptor. */
    public static boolean isKeyFrameByDescriptor(byte[] packet, int offset, int payloadLength) {
        return DependencyDescriptor.isIn(packet, offset)
                ? DependencyDescriptor.beginsKeyFrame(packet, offset)
                : isKeyFrame(Codec.VP8, packet, RtpHeader.payloadOffset(packet, offset), payloadLength);
    }

    /**
     * Whether a decoder that has seen nothing can start with this packet. Only the packet that begins the key frame (for
     * H.264 and H.265 also one with parameter sets alone) says true, not the rest of the frame. Payloads that cannot be
     * read, encrypted end to end for example, say false. Audio always says true.
     *
     * @param len payload bytes without padding
     */
    public static boolean isKeyFrame(Codec codec, byte[] b, int off, int len) {
        if (len < 1) {
            return false;
        }
        return switch (codec) {
            case OPUS -> true;
            case VP8 -> Vp8.isKeyFrame(b, off, len);
            case VP9 -> Vp9.isKeyFrame(b, off, len);
            case AV1 -> Av1.isKeyFrame(b, off, len);
            case H264 -> H264.isKeyFrame(b, off, len);
            case H265 -> H265.isKeyFrame(b, off, len);
        };
    }

    /**
     * Whether a decoder that has seen another encoding of the same track can go on with this packet. That is more than to start:
     * it would decode an H.264 or H.265 picture without parameter sets by those of the other encoding.
     *
     * @param len payload bytes without padding
     */
    public static boolean isSwitchPoint(Codec codec, byte[] b, int off, int len) {
        if (len < 1) {
            return false;
        }
        return switch (codec) {
            case H264 -> H264.hasParameters(b, off, len);
            case H265 -> H265.hasParameters(b, off, len);
            case OPUS, VP8, VP9, AV1 -> isKeyFrame(codec, b, off, len);
        };
    }
}

package starling.core.codec;

import starling.core.media.Codec;

/** How large a picture is, read from the first packet of a key frame without decoding. */
public final class FrameSizes {
    private FrameSizes() {}

    /**
     * {@code width << 16 | height} in pixels, of the largest layer if the stream has spatial ones. 0 if the packet does not tell: it
     * begins no key frame, or cannot be read, or the parameter sets of H.264 and H.265 are in another one.
     *
     * @param len payload bytes without padding
     */
    public static int of(Codec codec, byte[] b, int off, int len) {
        if (!KeyFrames.isKeyFrame(codec, b, off, len)) {
            return 0;
        }
        return switch (codec) {
            case OPUS -> 0;
            case VP8 -> Vp8.frameSize(b, off, len);
            case VP9 -> Vp9FrameSize.of(b, off, len);
            case AV1 -> Av1FrameSize.of(b, off, len);
            case H264 -> H264FrameSize.of(b, off, len);
            case H265 -> H265FrameSize.of(b, off, len);
        };
    }

    /**
     * The same of a whole frame or superframe, without payload descriptor. 0 if it is no key frame.
     *
     * @param codec VP8 or VP9
     */
    public static int ofFrame(Codec codec, byte[] b, int off, int len) {
        return codec == Codec.VP8 ? Vp8.sizeInFrame(b, off, len) : Vp9Superframe.keyFrameSize(b, off, len);
    }
}

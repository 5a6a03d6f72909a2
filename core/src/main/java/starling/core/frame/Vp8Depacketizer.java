package starling.core.frame;

import starling.core.codec.FrameSizes;
import starling.core.codec.PayloadDescriptors;
import starling.core.media.Codec;

/** VP8: the encoder's bytes, cut into pieces (RFC 7741 4.4). */
final class Vp8Depacketizer extends Depacketizer {
    /** As its descriptor says. */
    private boolean keyFrame;

    Vp8Depacketizer(FrameBytes out) {
        super(Codec.VP8, out);
    }

    @Override
    boolean add(byte[] b, int off, int len) {
        int descriptor = PayloadDescriptors.size(codec, b, off, len);
        if (descriptor < 0) {
            return false;
        }
        if (out.length() == 0) {
            if (!PayloadDescriptors.beginsFrame(codec, b, off)) {
                return false;
            }
            keyFrame = beginsKeyFrame(b, off, len);
        }
        out.append(b, off + descriptor, len - descriptor);
        return true;
    }

    @Override
    boolean end() {
        keyFrameSize = keyFrame ? FrameSizes.ofFrame(codec, out.array(), out.begin(), out.length()) : 0;
        return true;
    }

    @Override
    boolean begins(byte[] b, int off, int len) {
        return PayloadDescriptors.beginsFrame(codec, b, off);
    }
}

package starling.core.frame;

import starling.core.codec.KeyFrames;
import starling.core.media.Codec;

/** Puts the payloads of one frame together, as a container holds it. Payloads are hostile: whatever they say, it says no or goes on. */
abstract class Depacketizer {
    final Codec codec;
    final FrameBytes out;
    /** {@code width << 16 | height} if a decoder can begin with the frame, else 0. */
    int keyFrameSize;
    /** Whether the frame has the decoder's parameters so far. */
    boolean hasParameters;

    Depacketizer(Codec codec, FrameBytes out) {
        this.codec = codec;
        this.out = out;
    }

    void begin() {
        keyFrameSize = 0;
        hasParameters = false;
    }

    /**
     * The next payload of the frame.
     *
     * @param len at least 1
     * @return false if it makes no sense: the frame is lost
     */
    abstract boolean add(byte[] b, int off, int len);

    /** That was the last one; false as above. */
    abstract boolean end();

    /** Whether a frame begins with the payload, as far as it tells that: packets are missing before it. */
    abstract boolean begins(byte[] b, int off, int len);

    /** The same for a key frame that needs nothing that was before. */
    final boolean beginsKeyFrame(byte[] b, int off, int len) {
        return KeyFrames.isSwitchPoint(codec, b, off, len);
    }
}

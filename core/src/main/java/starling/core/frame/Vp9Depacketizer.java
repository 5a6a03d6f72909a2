package starling.core.frame;

import org.jspecify.annotations.NullMarked;
import starling.core.codec.FrameSizes;
import starling.core.codec.PayloadDescriptors;
import starling.core.codec.Vp9Headers;
import starling.core.codec.Vp9Superframe;
import starling.core.media.Codec;

/**
 * VP9 (RFC 9628 4.1). The spatial layers of one timestamp become a superframe in which only the highest is shown. The lower ones are kept
 * even where the highest does not refer to them: the sender may stop its highest layer at any time, without a key frame.
 */
@NullMarked
final class Vp9Depacketizer extends Depacketizer {
    private final Vp9Headers headers = new Vp9Headers();
    private final int[] layerLengths = new int[Vp9Superframe.MAX_FRAMES];
    /** Those before the one that is being put together. */
    private int layers;
    private int layerAt;
    private int spatialId;
    /** As its descriptor says. */
    private boolean keyFrame;

    Vp9Depacketizer(FrameBytes out) {
        super(Codec.VP9, out);
    }

    @Override
    void begin() {
        super.begin();
        layers = 0;
        layerAt = 0;
    }

    @Override
    boolean add(byte[] b, int off, int len) {
        int descriptor = PayloadDescriptors.size(codec, b, off, len);
        if (descriptor < 0) {
            return false;
        }
        int id = PayloadDescriptors.spatialLayer(codec, b, off, len);
        boolean begins = PayloadDescriptors.beginsFrame(codec, b, off);
        if (out.length() == 0) {
            if (!begins) {
                return false;
            }
            keyFrame = beginsKeyFrame(b, off, len);
        } else if (id != spatialId && (id < spatialId || !begins || !hideLayer())) {
            return false;
        }
        spatialId = id;
        out.append(b, off + descriptor, len - descriptor);
        return true;
    }

    /** A higher layer follows. Spatial ids have three bits and only grow, so the layers fit into a superframe. */
    private boolean hideLayer() {
        int length = out.length() - layerAt;
        out.insert(out.length(), 1);
        if (out.isTooLarge()) {
            return false;
        }
        headers.read(out.array(), out.begin() + layerAt, length);
        int growth = headers.hide();
        if (growth < 0) {
            return false;
        }
        layerLengths[layers++] = length + growth;
        layerAt += length + growth;
        out.truncate(layerAt);
        return true;
    }

    @Override
    boolean end() {
        layerLengths[layers] = out.length() - layerAt;
        headers.read(out.array(), out.begin() + layerAt, layerLengths[layers]); // a later header may refer to its size
        if (layers > 0) {
            int index = out.length();
            out.insert(index, Vp9Superframe.indexLength(layers + 1));
            if (out.isTooLarge()) {
                return false;
            }
            Vp9Superframe.writeIndex(out.array(), out.begin() + index, layerLengths, layers + 1);
        }
        keyFrameSize = keyFrame ? FrameSizes.ofFrame(codec, out.array(), out.begin(), out.length()) : 0;
        return true;
    }

    @Override
    boolean begins(byte[] b, int off, int len) {
        return PayloadDescriptors.beginsFrame(codec, b, off)
                && PayloadDescriptors.spatialLayer(codec, b, off, len) == 0;
    }
}

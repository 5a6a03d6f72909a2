package starling.core.codec;

import starling.core.buffer.BigEndian;
import starling.core.media.Codec;
import starling.core.media.HeaderExtension;
import starling.core.rtp.RtpHeader;

/**
 * The running numbers of pictures, in the payload descriptors of VP8 and VP9 and in the {@link DependencyDescriptor}: by them a decoder
 * sees that a picture is missing or old, so they have to go on when a receiver gets another encoding, or the same after a pause. H.264 and
 * H.265 have them only with that descriptor.
 *
 * <p>The numbers of a packet are one int, so that a stream needs no object more per receiver. Those of VP8 and VP9:
 *
 * <pre>
 * | KEYIDX, 5 bits (VP8) | TL0PICIDX, 8 bits | picture id, 15 bits |
 * </pre>
 */
public final class PictureIds {
    private static final int ID_MASK = 0x7FFF;
    private static final int LAYER_SHIFT = 15;
    private static final int LAYER_MASK = 0xFF;
    private static final int KEY_SHIFT = 23;
    private static final int KEY_MASK = 0x1F;

    /** Three spatial layers at 60 frames a second take a number more rarely than this. */
    private static final long NANOS_PER_NUMBER = 5_000_000;
    /** Less than half of the 15-bit picture ids. */
    private static final int MAX_SKIP = 16_000;

    private PictureIds() {}

    /** Numbers of any codec that are ahead of all that can have followed {@code last} in this time. */
    public static int after(int last, long nanos) {
        return (last & ~0xFFFF) | ((last + (int) Math.min(nanos / NANOS_PER_NUMBER, MAX_SKIP)) & 0xFFFF);
    }

    /**
     * Whether packets of the codec may have any.
     *
     * @param extensionBits the header extensions that they may have
     */
    public static boolean areIn(Codec codec, int extensionBits) {
        return codec == Codec.VP8 || codec == Codec.VP9
                || codec != Codec.OPUS && (extensionBits & HeaderExtension.DEPENDENCY_DESCRIPTOR.bit()) != 0;
    }

    /** The codec whose numbering applies to a VP8 packet: a receiver that gets a dependency descriptor ignores the picture ids, as with AV1. */
    public static Codec numberingOfVp8(byte[] packet, int offset) {
        return DependencyDescriptor.isIn(packet, offset) ? Codec.AV1 : Codec.VP8;
    }

    /** Whether each spatial layer of a frame has a number of its own. */
    public static boolean countLayers(Codec codec) {
        return codec == Codec.AV1;
    }

    private static boolean areInDescriptor(Codec codec) {
        return codec != Codec.VP8 && codec != Codec.VP9;
    }

    /**
     * The numbers of a packet of such a codec.
     *
     * @param before what stands for the numbers that this packet does not have
     */
    public static int read(Codec codec, byte[] packet, int offset, int length, int before) {
        if (areInDescriptor(codec)) {
            return DependencyDescriptor.read(packet, offset, before);
        }
        return readPayload(codec, packet, RtpHeader.payloadOffset(packet, offset),
                RtpHeader.payloadLength(packet, offset, length), before);
    }

    private static int readPayload(Codec codec, byte[] b, int off, int len, int before) {
        int fields = fields(codec, b, off, len);
        if (fields == 0) {
            return before;
        }
        int id = before & ID_MASK;
        int at = PictureIdFields.id(fields);
        if (at > 0) {
            id = b[off + at] < 0 ? BigEndian.u16(b, off + at) & ID_MASK : b[off + at];
        }
        at = PictureIdFields.layer(fields);
        int layer = at > 0 ? b[off + at] : before >> LAYER_SHIFT;
        at = PictureIdFields.key(fields);
        int key = at > 0 ? b[off + at] : before >> KEY_SHIFT;
        return pack(id, layer, key);
    }

    /** What to {@link #add} to the packets of an encoding that begins with {@code first} and follows {@code last}. */
    public static int step(Codec codec, int last, int first) {
        if (areInDescriptor(codec)) {
            return DependencyDescriptor.step(last, first);
        }
        return pack(last + 1 - first, (last >> LAYER_SHIFT) + 1 - (first >> LAYER_SHIFT),
                (last >> KEY_SHIFT) + 1 - (first >> KEY_SHIFT));
    }

    /** A step of VP8 or VP9 that also closes the gaps of so many dropped frames. */
    public static int without(int step, int droppedFrames) {
        return step & ~ID_MASK | step - droppedFrames & ID_MASK;
    }

    /** Moves the numbers that the packet has; each keeps its width. */
    public static void add(Codec codec, byte[] packet, int offset, int length, int step) {
        if (areInDescriptor(codec)) {
            DependencyDescriptor.add(packet, offset, step);
        } else {
            addToPayload(codec, packet, RtpHeader.payloadOffset(packet, offset),
                    RtpHeader.payloadLength(packet, offset, length), step);
        }
    }

    private static void addToPayload(Codec codec, byte[] b, int off, int len, int step) {
        int fields = fields(codec, b, off, len);
        int at = off + PictureIdFields.id(fields);
        if (at > off) {
            if (b[at] < 0) {
                BigEndian.put16(b, at, 0x8000 | BigEndian.u16(b, at) + step & ID_MASK);
            } else {
                b[at] = (byte) (b[at] + step & 0x7F);
            }
        }
        at = off + PictureIdFields.layer(fields);
        if (at > off) {
            b[at] += (byte) (step >> LAYER_SHIFT);
        }
        at = off + PictureIdFields.key(fields);
        if (at > off) {
            b[at] = (byte) (b[at] & ~KEY_MASK | b[at] + (step >> KEY_SHIFT) & KEY_MASK);
        }
    }

    private static int pack(int id, int layer, int key) {
        return id & ID_MASK | (layer & LAYER_MASK) << LAYER_SHIFT | (key & KEY_MASK) << KEY_SHIFT;
    }

    private static int fields(Codec codec, byte[] b, int off, int len) {
        if (len < 1) {
            return 0;
        }
        return codec == Codec.VP8 ? Vp8.pictureIds(b, off, len) : Vp9.pictureIds(b, off, len);
    }
}

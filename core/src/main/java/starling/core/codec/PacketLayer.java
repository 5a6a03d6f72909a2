package starling.core.codec;

/**
 * The layer of a video packet in one byte, the same for all codecs. 0 stands for a packet that names no layer.
 *
 * <pre>
 * |E|switch|temporal|spatial + 1|Z|   E: see {@link #endsFrame}; Z: see {@link #isUnusedAbove}
 * </pre>
 */
public final class PacketLayer {
    /** The number of spatial layers, and of temporal layers, that are told apart. */
    public static final int COUNT = 3;
    /** The highest layer. It includes all that a sender has above it. */
    public static final int TOP = COUNT - 1;

    private static final int MASK = 3;
    private static final int UNUSED_ABOVE = 1;
    private static final int SPATIAL_SHIFT = 1;
    private static final int TEMPORAL_SHIFT = 3;
    private static final int SWITCH_SHIFT = 5;
    private static final int ENDS_FRAME = 0x80;

    private PacketLayer() {}

    /** @param switchTo see {@link #switchTo}; at most {@link #TOP} */
    public static int of(int spatial, int temporal, int switchTo, boolean endsFrame) {
        return Math.min(spatial, TOP) + 1 << SPATIAL_SHIFT | Math.min(temporal, TOP) << TEMPORAL_SHIFT
                | switchTo << SWITCH_SHIFT | (endsFrame ? ENDS_FRAME : 0);
    }

    public static int spatial(int layer) {
        return Math.max(0, (layer >> SPATIAL_SHIFT & MASK) - 1);
    }

    public static int temporal(int layer) {
        return layer >> TEMPORAL_SHIFT & MASK;
    }

    /**
     * The highest temporal layer that a receiver can decode from this frame on, if it has had the layer of this frame so far. If that is
     * the frame's own layer, the one below is enough. 0: the frame is no switch point.
     */
    public static int switchTo(int layer) {
        return layer >> SWITCH_SHIFT & MASK;
    }

    /** The same layer, marked as {@link #isUnusedAbove}. */
    static int unusedAbove(int layer) {
        return layer | UNUSED_ABOVE;
    }

    /** Whether VP9 says that no higher spatial layer refers to this packet, as between the key frames of the {@code _KEY} modes. */
    public static boolean isUnusedAbove(int layer) {
        return (layer & UNUSED_ABOVE) != 0;
    }

    /** Whether it is the last packet of its spatial layer in this frame. */
    public static boolean endsFrame(int layer) {
        return (layer & ENDS_FRAME) != 0;
    }
}

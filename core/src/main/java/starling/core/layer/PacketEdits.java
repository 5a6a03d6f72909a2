package starling.core.layer;

/** What has to change in a packet because others are dropped, as one int: {@code | marker | dropped frames, 15 bits |}. */
public final class PacketEdits {
    public static final int NONE = 0;

    static final int DROPPED_FRAMES = 0x7FFF;
    static final int MARKER = 0x8000;

    private PacketEdits() {}

    /** Whether the packet is the last one of its frame for this receiver, though the sender has higher spatial layers. */
    public static boolean setsMarker(int edits) {
        return (edits & MARKER) != 0;
    }

    /** How many frames were dropped before, modulo 2^15. VP8 receivers wait for each missing picture id. */
    public static int droppedFrames(int edits) {
        return edits & DROPPED_FRAMES;
    }
}

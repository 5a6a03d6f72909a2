package starling.core.codec;

import java.util.Arrays;

/**
 * The template dependency structure of a dependency descriptor (RTP Payload Format For AV1, A.8.2). A key frame carries it, and the
 * packets that follow name their layer by one of its templates. Only the layers and the decode target indications are read.
 */
final class TemplateStructure {
    private static final int MAX_TEMPLATES = 64;
    private static final int MANDATORY_BYTES = 3;
    private static final int END_OF_FRAME = 0x40;
    private static final int HAS_STRUCTURE = 0x80;
    private static final int HAS_ACTIVE_TARGETS = 0x40;
    private static final int HAS_OWN_INDICATIONS = 0x20;
    private static final int FLAG_BITS = 5;
    /** Values of {@code next_layer_idc}. */
    private static final int NEXT_TEMPORAL = 1;
    private static final int NEXT_SPATIAL = 2;
    private static final int NO_MORE = 3;
    /** Values of a decode target indication. */
    private static final int NOT_PRESENT = 0;
    private static final int SWITCH = 2;

    private final byte[] spatial = new byte[MAX_TEMPLATES];
    private final byte[] temporal = new byte[MAX_TEMPLATES];
    /** Two bits for each decode target, the first target in the lowest bits. */
    private final long[] indications = new long[MAX_TEMPLATES];
    /** The decode target of each spatial and temporal layer; -1 if there is none. */
    private final byte[] targets = new byte[PacketLayer.COUNT * PacketLayer.COUNT];
    private final BitReader in = new BitReader();
    private int templateCount;
    private int targetCount;
    private int firstId;

    /** Whether the descriptor at {@code at} carries a structure. */
    static boolean isIn(byte[] b, int at, int length) {
        return length > MANDATORY_BYTES && (b[at + MANDATORY_BYTES] & HAS_STRUCTURE) != 0;
    }

    /** False if the structure has a single layer, was damaged, or was never read. */
    boolean hasLayers() {
        return templateCount > 0 && targetCount > 1;
    }

    void clear() {
        templateCount = 0;
    }

    /** Replaces the structure by the one in a descriptor, see {@link #isIn}. */
    void read(byte[] b, int at, int length) {
        clear();
        in.reset(b, at + MANDATORY_BYTES, length - MANDATORY_BYTES).skip(FLAG_BITS);
        firstId = in.bits(6);
        targetCount = in.bits(5) + 1;
        int count = 0;
        for (int s = 0, t = 0, next = 0; next != NO_MORE; count++) {
            if (count == MAX_TEMPLATES) {
                return;
            }
            spatial[count] = (byte) s;
            temporal[count] = (byte) t;
            next = in.bits(2);
            s += next == NEXT_SPATIAL ? 1 : 0;
            t = next == NEXT_SPATIAL ? 0 : next == NEXT_TEMPORAL ? t + 1 : t;
        }
        for (int i = 0; i < count; i++) {
            indications[i] = readIndications();
        }
        if (!in.damaged()) {
            templateCount = count;
            findTargets();
        }
    }

    /** A decode target has the highest layers of the templates that are part of it. */
    private void findTargets() {
        Arrays.fill(targets, (byte) -1);
        for (int target = 0; target < targetCount; target++) {
            int s = 0;
            int t = 0;
            for (int i = 0; i < templateCount; i++) {
                if (indication(indications[i], target) != NOT_PRESENT) {
                    s = Math.max(s, spatial[i]);
                    t = Math.max(t, temporal[i]);
                }
            }
            targets[index(s, t)] = (byte) target;
        }
    }

    /** The {@link PacketLayer} of the packet with this descriptor; 0 if its template is not of this structure. */
    int layer(byte[] b, int at, int length) {
        int template = b[at] - firstId & MAX_TEMPLATES - 1;
        if (length < MANDATORY_BYTES || !hasLayers() || template >= templateCount) {
            return 0;
        }
        long ofFrame = indications[template];
        int flags = length > MANDATORY_BYTES ? b[at + MANDATORY_BYTES] : 0;
        if ((flags & (HAS_STRUCTURE | HAS_OWN_INDICATIONS)) == HAS_OWN_INDICATIONS) {
            in.reset(b, at + MANDATORY_BYTES, length - MANDATORY_BYTES)
                    .skip(FLAG_BITS + ((flags & HAS_ACTIVE_TARGETS) != 0 ? targetCount : 0));
            ofFrame = readIndications();
        }
        int s = spatial[template];
        int t = temporal[template];
        return PacketLayer.of(s, t, switchTo(ofFrame, s, t), (b[at] & END_OF_FRAME) != 0);
    }

    private int switchTo(long ofFrame, int s, int t) {
        int highest = 0;
        for (int above = t + 1; above <= PacketLayer.TOP; above++) {
            int target = targets[index(s, above)];
            if (target >= 0 && indication(ofFrame, target) != SWITCH) {
                break;
            }
            highest = above;
        }
        return highest;
    }

    private long readIndications() {
        long all = 0;
        for (int target = 0; target < targetCount; target++) {
            all |= (long) in.bits(2) << 2 * target;
        }
        return in.damaged() ? 0 : all;
    }

    private static int indication(long all, int target) {
        return (int) (all >>> 2 * target) & 3;
    }

    private static int index(int s, int t) {
        return Math.min(s, PacketLayer.TOP) * PacketLayer.COUNT + Math.min(t, PacketLayer.TOP);
    }
}

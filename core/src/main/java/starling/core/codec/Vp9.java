package starling.core.codec;

/**
 * VP9 payload descriptor (RFC 9628 4.2).
 *
 * <pre>
 * |I|P|L|F|B|E|V|Z|
 * |M| picture id  |   if I, two bytes if M
 * | TID |U| SID |D|   if L
 * |   TL0PICIDX   |   if L and not F
 * |   P_DIFF    |N|   if F and P, up to three times: as long as N
 * |  N_S  |Y|G|-|-|-|   if V: the scalability structure (4.2.1)
 * </pre>
 */
final class Vp9 {
    private static final int PICTURE_ID = 0x80;
    private static final int INTER_PREDICTED = 0x40;
    private static final int LAYERS = 0x20;
    private static final int FLEXIBLE = 0x10;
    private static final int BEGIN_OF_FRAME = 0x08;
    private static final int END_OF_FRAME = 0x04;
    private static final int STRUCTURE = 0x02;
    private static final int MAX_REFERENCES = 3;

    private Vp9() {}

    /** Of one spatial layer. */
    static boolean beginsFrame(byte[] b, int off) {
        return (b[off] & BEGIN_OF_FRAME) != 0;
    }

    /** Likewise. */
    static boolean endsFrame(byte[] b, int off) {
        return (b[off] & END_OF_FRAME) != 0;
    }

    /** The first packet of a picture that is predicted from no other one, in its lowest spatial layer. */
    static boolean isKeyFrame(byte[] b, int off, int len) {
        int flags = b[off];
        if ((flags & INTER_PREDICTED) != 0 || (flags & BEGIN_OF_FRAME) == 0) {
            return false;
        }
        if ((flags & LAYERS) == 0) {
            return len > 1;
        }
        int at = layers(b, off, len);
        return at < len && (b[off + at] & 0x0E) == 0;
    }

    static int spatialLayer(byte[] b, int off, int len) {
        int at = layers(b, off, len);
        return (b[off] & LAYERS) != 0 && at < len ? b[off + at] >> 1 & 0x07 : 0;
    }

    /** Size of the payload descriptor, or -1 if it does not fit. */
    static int descriptorSize(byte[] b, int off, int len) {
        int at = referencesEnd(b, off, len);
        if (at >= 0 && (b[off] & STRUCTURE) != 0) {
            at = structureEnd(b, off, len, at);
        }
        return at <= len ? at : -1;
    }

    /** Takes layer indices and references out of the descriptor; returns by how many bytes the payload is shorter. */
    static int dropLayers(byte[] b, int off, int len) {
        int from = layers(b, off, len);
        int to = referencesEnd(b, off, len);
        if (to < 0 || to > len) {
            return 0;
        }
        b[off] = (byte) (b[off] & ~(LAYERS | FLEXIBLE));
        System.arraycopy(b, off + to, b, off + from, len - to);
        return to - from;
    }

    /** Where the scalability structure would begin; -1 if references are missing, or too many. */
    private static int referencesEnd(byte[] b, int off, int len) {
        int flags = b[off];
        boolean flexible = (flags & FLEXIBLE) != 0;
        int at = layers(b, off, len);
        if ((flags & LAYERS) != 0) {
            at += flexible ? 1 : 2;
        }
        boolean more = flexible && (flags & INTER_PREDICTED) != 0;
        for (int i = 0; more; i++) {
            if (at >= len || i == MAX_REFERENCES) {
                return -1;
            }
            more = (b[off + at++] & 0x01) != 0;
        }
        return at;
    }

    /** Its {@link PacketLayer}. Behind a frame with the U bit, higher temporal layers do not refer to their frames before it. */
    static int layer(byte[] b, int off, int len) {
        int at = layers(b, off, len);
        if ((b[off] & LAYERS) == 0 || at >= len) {
            return 0;
        }
        int temporal = b[off + at] >> 5 & 0x07;
        boolean switchesUp = (b[off + at] & 0x10) != 0 && temporal < PacketLayer.TOP;
        int layer = PacketLayer.of(b[off + at] >> 1 & 0x07, temporal, switchesUp ? PacketLayer.TOP : 0,
                endsFrame(b, off));
        return (b[off] & 0x01) != 0 ? PacketLayer.unusedAbove(layer) : layer;
    }

    /** Where its picture id and TL0PICIDX are; nowhere if they do not fit. */
    static int pictureIds(byte[] b, int off, int len) {
        int flags = b[off];
        int id = 0;
        int end = 1;
        if ((flags & PICTURE_ID) != 0) {
            if (len < 2) {
                return 0;
            }
            id = 1;
            end += b[off + 1] < 0 ? 2 : 1;
        }
        int layer = 0;
        if ((flags & (LAYERS | FLEXIBLE)) == LAYERS) {
            layer = end + 1;
            end += 2;
        }
        return end <= len ? PictureIdFields.of(id, layer, 0) : 0;
    }

    /** Where the layer indices are, if there are any: behind the picture id. */
    private static int layers(byte[] b, int off, int len) {
        if ((b[off] & PICTURE_ID) == 0) {
            return 1;
        }
        return len > 1 && b[off + 1] < 0 ? 3 : 2;
    }

    private static int structureEnd(byte[] b, int off, int len, int from) {
        if (from >= len) {
            return Integer.MAX_VALUE;
        }
        int header = b[off + from];
        int at = from + 1;
        if ((header & 0x10) != 0) {
            at += 4 * ((header >> 5 & 0x07) + 1);
        }
        if ((header & 0x08) == 0) {
            return at;
        }
        int pictures = at < len ? b[off + at] & 0xFF : 0;
        at++;
        for (int i = 0; i < pictures && at < len; i++) {
            at += 1 + (b[off + at] >> 2 & 0x03);
        }
        return at;
    }
}

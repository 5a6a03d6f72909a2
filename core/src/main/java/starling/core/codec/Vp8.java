package starling.core.codec;

import starling.core.buffer.BigEndian;

/**
 * VP8 payload descriptor (RFC 7741 4.2) and payload header (4.3).
 *
 * <pre>
 * |X|R|N|S|R| PID |   required
 * |I|L|T|K|  RSV  |   if X
 * |M| PictureID   |   if I, two bytes if M
 * |   TL0PICIDX   |   if L
 * |TID|Y| KEYIDX  |   if T or K
 * |Size0|H| VER |P|   first byte of the frame: P = 0 for a key frame
 * </pre>
 *
 * <p>In a key frame the third byte after this one begins a start code of three bytes, then width and height (RFC 6386 9.1).
 */
final class Vp8 {
    private static final int START_CODE = 0x9D012A;
    /** The two upper bits of width and height ask for a picture scaled up. */
    private static final int PIXELS = 0x3FFF;

    private Vp8() {}

    static boolean isKeyFrame(byte[] b, int off, int len) {
        if (!beginsFrame(b, off)) {
            return false;
        }
        int size = descriptorSize(b, off, len);
        return size > 0 && size < len && (b[off + size] & 0x01) == 0;
    }

    /** The start of the first partition. */
    static boolean beginsFrame(byte[] b, int off) {
        return (b[off] & 0x17) == 0x10;
    }

    /** Of a packet that begins a key frame. */
    static int frameSize(byte[] b, int off, int len) {
        int descriptor = descriptorSize(b, off, len);
        return sizeInFrame(b, off + descriptor, len - descriptor);
    }

    /** Of a frame without payload descriptor; 0 if it is no key frame. */
    static int sizeInFrame(byte[] b, int at, int len) {
        if (len < 10 || (b[at] & 0x01) != 0 || BigEndian.u24(b, at + 3) != START_CODE) {
            return 0;
        }
        return PictureSize.of(littleEndian(b, at + 6) & PIXELS, littleEndian(b, at + 8) & PIXELS);
    }

    private static int littleEndian(byte[] b, int at) {
        return b[at] & 0xFF | (b[at + 1] & 0xFF) << 8;
    }

    /** Size of the payload descriptor, or -1 if it does not fit. */
    static int descriptorSize(byte[] b, int off, int len) {
        if ((b[off] & 0x80) == 0) {
            return 1;
        }
        if (len < 2) {
            return -1;
        }
        int flags = b[off + 1];
        int size = 2;
        if ((flags & 0x80) != 0) {
            if (len <= size) {
                return -1;
            }
            size += b[off + size] < 0 ? 2 : 1;
        }
        if ((flags & 0x40) != 0) {
            size++;
        }
        if ((flags & 0x30) != 0) {
            size++;
        }
        return size <= len ? size : -1;
    }

    /** Its {@link PacketLayer}. A frame with the Y bit refers only to the base layer. */
    static int layer(byte[] b, int off, int len) {
        if ((b[off] & 0x80) == 0 || len < 2 || (b[off + 1] & 0x20) == 0) {
            return 0;
        }
        int size = descriptorSize(b, off, len);
        if (size < 0) {
            return 0;
        }
        int temporal = b[off + size - 1] >> 6 & 0x03;
        boolean sync = (b[off + size - 1] & 0x20) != 0 && temporal <= PacketLayer.TOP;
        return PacketLayer.of(0, temporal, sync ? temporal : 0, false);
    }

    /** Where its picture id, TL0PICIDX and KEYIDX are; nowhere if the descriptor does not fit. */
    static int pictureIds(byte[] b, int off, int len) {
        if (descriptorSize(b, off, len) <= 2) {
            return 0;
        }
        int flags = b[off + 1];
        int at = 2;
        int id = 0;
        if ((flags & 0x80) != 0) {
            id = at;
            at += b[off + at] < 0 ? 2 : 1;
        }
        int layer = (flags & 0x40) != 0 ? at++ : 0;
        int key = (flags & 0x10) != 0 ? at : 0;
        return PictureIdFields.of(id, layer, key);
    }
}

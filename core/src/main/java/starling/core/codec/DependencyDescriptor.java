package starling.core.codec;

import starling.core.buffer.BigEndian;
import starling.core.media.HeaderExtension;
import starling.core.rtp.RtpExtensions;

/**
 * The running numbers in the dependency descriptor, a header extension of AV1 (RTP Payload Format For AV1, appendix A): a receiver drops key
 * frames that seem older than what it has, and knows the structure that a key frame brings by its first template id.
 *
 * <pre>
 * |S|E|template id|   start and end of frame
 * | frame number  |   two bytes
 * |T|A|D|F|C|first|   if T, the structure follows; it begins with the first template id, six bits
 * |templ|   ...
 * </pre>
 *
 * <p>They are one int, as those of {@link PictureIds}: {@code | digest of the structure, 10 bits | first template id, 6 bits | frame number |}.
 */
final class DependencyDescriptor {
    private static final int TEMPLATE_MASK = 0x3F;
    private static final int TEMPLATE_SHIFT = 16;
    private static final int DIGEST_SHIFT = 22;
    /** Half of all ids: more than a structure has. */
    private static final int OTHER_TEMPLATES = 32;
    private static final int STRUCTURE = 3;
    /** Of the first template id in the two bytes there. */
    private static final int FIRST_SHIFT = 5;

    private DependencyDescriptor() {}

    /** @param before what stands for what the packet does not tell */
    static int read(byte[] b, int off, int before) {
        int found = RtpExtensions.find(b, off, HeaderExtension.DEPENDENCY_DESCRIPTOR.id());
        if (found < 0 || RtpExtensions.length(found) < STRUCTURE) {
            return before;
        }
        int at = RtpExtensions.position(found);
        int number = BigEndian.u16(b, at + 1);
        return hasStructure(b, found)
                ? digest(b, at + STRUCTURE + 1, at + RtpExtensions.length(found)) << DIGEST_SHIFT
                        | first(b, at) << TEMPLATE_SHIFT | number
                : before >>> TEMPLATE_SHIFT << TEMPLATE_SHIFT | number;
    }

    static boolean isIn(byte[] b, int off) {
        return RtpExtensions.find(b, off, HeaderExtension.DEPENDENCY_DESCRIPTOR.id()) >= 0;
    }

    /** Only the first packet of a key frame carries the structure. */
    static boolean beginsKeyFrame(byte[] b, int off) {
        int found = RtpExtensions.find(b, off, HeaderExtension.DEPENDENCY_DESCRIPTOR.id());
        return found >= 0 && hasStructure(b, found) && b[RtpExtensions.position(found)] < 0;
    }

    /** The same structure keeps its template ids, another one has others than the one before. */
    static int step(int last, int first) {
        int templates = (last >>> TEMPLATE_SHIFT) - (first >>> TEMPLATE_SHIFT)
                + (last >>> DIGEST_SHIFT == first >>> DIGEST_SHIFT ? 0 : OTHER_TEMPLATES);
        return (templates & TEMPLATE_MASK) << TEMPLATE_SHIFT | last + 1 - first & 0xFFFF;
    }

    static void add(byte[] b, int off, int step) {
        int found = RtpExtensions.find(b, off, HeaderExtension.DEPENDENCY_DESCRIPTOR.id());
        if (found < 0 || RtpExtensions.length(found) < STRUCTURE) {
            return;
        }
        int at = RtpExtensions.position(found);
        int templates = step >>> TEMPLATE_SHIFT;
        b[at] = (byte) (b[at] & ~TEMPLATE_MASK | b[at] + templates & TEMPLATE_MASK);
        BigEndian.put16(b, at + 1, BigEndian.u16(b, at + 1) + step);
        if (hasStructure(b, found)) {
            int others = BigEndian.u16(b, at + STRUCTURE) & ~(TEMPLATE_MASK << FIRST_SHIFT);
            BigEndian.put16(b, at + STRUCTURE, others | (first(b, at) + templates & TEMPLATE_MASK) << FIRST_SHIFT);
        }
    }

    private static boolean hasStructure(byte[] b, int found) {
        return RtpExtensions.length(found) > STRUCTURE + 1 && b[RtpExtensions.position(found) + STRUCTURE] < 0;
    }

    private static int first(byte[] b, int at) {
        return BigEndian.u16(b, at + STRUCTURE) >> FIRST_SHIFT & TEMPLATE_MASK;
    }

    /** Of everything behind the first template id, whose last bits are in the first byte. */
    private static int digest(byte[] b, int from, int end) {
        int digest = b[from] & (1 << FIRST_SHIFT) - 1;
        for (int i = from + 1; i < end; i++) {
            digest = 31 * digest + b[i];
        }
        return digest * 0x9E3779B1 >>> DIGEST_SHIFT;
    }
}

package starling.core.frame;

import starling.core.buffer.BigEndian;
import starling.core.codec.FrameSizes;
import starling.core.media.Codec;

/**
 * H.264 and H.265: NAL units, alone, several in one payload, or cut into pieces (RFC 6184 5.6 to 5.8, RFC 7798 4.4). They become Annex B
 * with the parameter sets in front of every key frame, without delimiters and filler.
 */
abstract class NalDepacketizer extends Depacketizer {
    private static final byte[] START_CODE = {0, 0, 0, 1};
    private static final int FRAGMENT_STARTS = 0x80;
    private static final int FRAGMENT_ENDS = 0x40;

    private final int headerSize;
    private final int aggregation;
    private final int fragmentation;
    private final ParameterSets parameters;
    /** Where the unit begins that is being written, its start code in front; -1 if there is none. */
    private int unit;
    private int unitType;
    private boolean keyFrame;
    /** From the last sequence parameters. */
    private int pictureSize;

    /**
     * @param aggregation type of a payload with several units
     * @param fragmentation type of a payload with a piece of one
     * @param parameterSets kinds there are
     */
    NalDepacketizer(Codec codec, FrameBytes out, int headerSize, int aggregation, int fragmentation,
            int parameterSets) {
        super(codec, out);
        this.headerSize = headerSize;
        this.aggregation = aggregation;
        this.fragmentation = fragmentation;
        this.parameters = new ParameterSets(parameterSets);
    }

    abstract int type(int firstByte);

    /** The first byte of a header with another type. */
    abstract int withType(int firstByte, int type);

    /** Whether it is a slice of a picture, any at all. */
    abstract boolean isSlice(int type);

    /** Whether a decoder can begin with the picture. */
    abstract boolean isKeySlice(int type);

    /** Delimiters and filler. */
    abstract boolean isSuperfluous(int type);

    /** Which parameter set it is, in the order in which they need each other; -1 if it is none. */
    abstract int parameterSet(int type);

    @Override
    final void begin() {
        super.begin();
        parameters.begin();
        unit = -1;
        keyFrame = false;
    }

    @Override
    final boolean add(byte[] b, int off, int len) {
        if (len <= headerSize) {
            return false;
        }
        int type = type(b[off]);
        if (type == aggregation) {
            return addUnits(b, off + headerSize, off + len);
        }
        if (type == fragmentation) {
            return addFragment(b, off, len);
        }
        return type < aggregation && addUnit(b, off, len);
    }

    @Override
    final boolean end() {
        boolean complete = endUnit();
        keyFrameSize = keyFrame ? pictureSize : 0;
        return complete;
    }

    /** The first slice of a picture begins with a set bit, with H.264 ({@code first_mb_in_slice}) and H.265. */
    @Override
    final boolean begins(byte[] b, int off, int len) {
        int type = type(b[off]);
        int at = off + headerSize;
        if (type == aggregation && at + 2 < off + len) {
            type = type(b[at + 2]);
            at += 2 + headerSize;
        } else if (type == fragmentation && at < off + len) {
            type = b[at] < 0 ? fragmentType(b[at]) : fragmentation;
            at++;
        }
        return type < aggregation && at < off + len && (!isSlice(type) || b[at] < 0);
    }

    private boolean addUnits(byte[] b, int from, int end) {
        int at = from;
        while (at + 2 <= end) {
            int size = BigEndian.u16(b, at);
            if (size <= headerSize || at + 2 + size > end || !addUnit(b, at + 2, size)) {
                return false;
            }
            at += 2 + size;
        }
        return true;
    }

    private boolean addUnit(byte[] b, int off, int len) {
        if (!beginUnit(type(b[off]))) {
            return false;
        }
        out.append(b, off, len);
        return endUnit();
    }

    private boolean addFragment(byte[] b, int off, int len) {
        int at = off + headerSize;
        boolean starts = (b[at] & FRAGMENT_STARTS) != 0;
        if (starts) {
            int type = fragmentType(b[at]);
            if (!beginUnit(type)) {
                return false;
            }
            int header = out.length();
            out.append(b, off, headerSize);
            if (!out.isTooLarge()) {
                out.array()[out.begin() + header] = (byte) withType(b[off], type);
            }
        } else if (unit < 0) {
            return false;
        }
        out.append(b, at + 1, len - headerSize - 1);
        return (b[at] & FRAGMENT_ENDS) == 0 || endUnit();
    }

    private int fragmentType(int header) {
        return header & (headerSize == 1 ? 0x1F : 0x3F);
    }

    private boolean beginUnit(int type) {
        if (!endUnit()) {
            return false;
        }
        boolean key = isKeySlice(type);
        boolean written = parameterSet(type) < 0 && !isSuperfluous(type);
        if (written && (parameters.areDue() || key && !hasParameters)) {
            int before = out.length();
            parameters.write(out);
            hasParameters = out.length() > before;
        }
        keyFrame |= key;
        unit = out.length();
        unitType = type;
        out.append(START_CODE, 0, START_CODE.length);
        return true;
    }

    /** The unit that was being written, if any, is whole. */
    private boolean endUnit() {
        if (unit < 0 || out.isTooLarge()) {
            return true;
        }
        int from = unit;
        int at = out.begin() + from;
        int length = out.length() - from;
        unit = -1;
        int set = parameterSet(unitType);
        if (set < 0) {
            if (isSuperfluous(unitType)) {
                out.truncate(from);
            }
            return true;
        }
        int size = FrameSizes.of(codec, out.array(), at + START_CODE.length, length - START_CODE.length);
        pictureSize = size == 0 ? pictureSize : size;
        out.truncate(from);
        return parameters.put(set, out.array(), at, length);
    }
}

package starling.core.codec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;

/** NAL units behind start codes, {@code 00 00 01} (H.264 and H.265, annex B). */
public final class AnnexB {
    private AnnexB() {}

    /** Where the next unit begins, behind its start code; {@code end} if there is none. */
    public static int nextUnit(byte[] b, int from, int end) {
        for (int i = from + 2; i < end; i++) {
            if (b[i] == 1 && b[i - 1] == 0 && b[i - 2] == 0) {
                return i + 1;
            }
        }
        return end;
    }

    /**
     * Of a unit, which never ends with a zero; 0 if there is nothing else in it.
     *
     * @param next what {@link #nextUnit} says from {@code unit} on
     */
    public static int length(byte[] b, int unit, int next, int end) {
        int last = next == end ? end : next - 1;
        while (last > unit && b[last - 1] == 0) {
            last--;
        }
        return last - unit;
    }

    /** Copies of the units whose first byte is wanted. */
    static List<byte[]> units(byte[] b, int off, int len, IntPredicate wanted) {
        List<byte[]> units = new ArrayList<>();
        int end = off + len;
        int unit = nextUnit(b, off, end);
        while (unit < end) {
            int next = nextUnit(b, unit, end);
            int length = length(b, unit, next, end);
            if (length > 0 && wanted.test(b[unit])) {
                units.add(Arrays.copyOfRange(b, unit, unit + length));
            }
            unit = next;
        }
        return units;
    }
}

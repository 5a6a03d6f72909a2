package starling.core.sctp;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** For states that come from another node: each refuses by {@link IllegalArgumentException}, also what is missing. */
public final class StateChecks {
    /** Far from where a sum overflows, and more than anything counts. */
    private static final long MAX_COUNT = 1L << 60;

    private StateChecks() {}

    public static void range(String name, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: " + min + ".." + max + ")");
        }
    }

    public static void counts(String name, long... values) {
        for (long value : values) {
            range(name, value, 0, MAX_COUNT);
        }
    }

    public static void that(boolean holds, String expected) {
        if (!holds) {
            throw new IllegalArgumentException("state of data channels (expected: " + expected + ")");
        }
    }

    public static <T> T given(String name, @Nullable T value) {
        if (value == null) {
            throw new IllegalArgumentException(name + ": missing");
        }
        return value;
    }

    /** @return a copy that never changes */
    public static <T> List<T> list(String name, @Nullable List<T> values, int most) {
        List<T> all = given(name, values);
        range(name, all.size(), 0, most);
        that(all.stream().allMatch(Objects::nonNull), "nothing missing in " + name);
        return List.copyOf(all);
    }
}

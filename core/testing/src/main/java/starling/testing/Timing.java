package starling.testing;

import org.jspecify.annotations.NullMarked;

/**
 * Assertions on real time in a test that also checks that a feature works. They depend on the machine, so {@code scripts/test} and its
 * {@code --ci} turn them off with {@code -Dstarling.timing=false}.
 */
@NullMarked
public final class Timing {
    private Timing() {}

    public static boolean isJudged() {
        return !"false".equals(System.getProperty("starling.timing"));
    }

    /** @param measured the figure, for the failure message */
    public static void judge(boolean inTime, String measured) {
        if (!inTime && isJudged()) {
            throw new AssertionError(measured);
        }
    }
}

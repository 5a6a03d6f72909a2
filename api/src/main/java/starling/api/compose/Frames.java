package starling.api.compose;

import org.jspecify.annotations.NullMarked;

/** Converts between seconds and the frames of a composition. */
@NullMarked
final class Frames {
    static final int PER_SECOND = 25;

    private Frames() {}

    /** The first frame at or after this time. */
    static int at(double seconds) {
        return (int) Math.ceil(seconds * PER_SECOND - 1e-6);
    }

    static double seconds(int frames) {
        return (double) frames / PER_SECOND;
    }
}

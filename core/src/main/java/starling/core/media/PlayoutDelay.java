package starling.core.media;

/** The range in which a receiver is asked to keep its delay from capture to display, in milliseconds. */
public record PlayoutDelay(int minMillis, int maxMillis) {
    /** The header extension has 12 bits for each bound, in steps of 10 ms. */
    public static final int MAX_MILLIS = 40_950;
    /** Of the header extension's data. */
    public static final int SIZE = 3;

    /** The data of the header extension. */
    public int encoded() {
        return minMillis / 10 << 12 | maxMillis / 10;
    }
}

package starling.core.media;

/** What a client is spared of a track that nobody takes ({@code docs/choice.md}). */
public enum Sparing {
    NONE,
    /** Feedback holds its picture at {@value #THROTTLED_KBPS} kbit/s; none stops it, nor sound. */
    THROTTLE,
    /** An offer makes the track's section inactive. */
    PAUSE;

    /** Encoders make no less, whatever they are told. */
    public static final int THROTTLED_KBPS = 30;
}

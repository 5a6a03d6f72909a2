package starling.core.health;

/** States of what a client sends. Its rate is pictures a second or, of sound, how loud it was at most: 0, digital silence, to 127. */
public final class SentState {
    /** Nobody watches it, so that it need not be sent. */
    public static final int UNWATCHED = 1;
    /** The node has told the client to send no more than this. */
    public static final int LIMITED = 2;
    /** Somebody has needed a key frame for two seconds at least, and none comes. */
    public static final int NO_KEY_FRAME = 4;
    /** The node has told the client to send nothing of it, as nobody takes it. */
    public static final int PAUSED = 8;
    /** The video has B-frames. */
    public static final int B_FRAMES = 16;
    /** Of audio, the three highest bits hold the share of lost packets that the node has recovered lately, in sevenths. */
    private static final int RECOVERED_AT = 5;
    private static final int SEVENTHS = 7;

    private SentState() {}

    public static int ofRecovered(int percent) {
        return (percent * SEVENTHS + 50) / 100 << RECOVERED_AT;
    }

    static int recoveredPercent(Stretch audio) {
        return 100 * (audio.state() >> RECOVERED_AT) / SEVENTHS;
    }
}

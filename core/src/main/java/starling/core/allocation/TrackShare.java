package starling.core.allocation;

import starling.core.media.SentEncodings;
import starling.core.media.SourceKey;

/** One track's share of a receiver's line: what there is of it, what the receiver wants, and what it gets. Belongs to one event loop. */
public final class TrackShare {
    /** Assumed of an encoding that nobody has measured yet; kbit/s. */
    private static final int[] USUAL_KBPS = {150, 500, 1_500};
    static final long CALM_NANOS = 2_000_000_000L;
    static final long SHORT_NANOS = 10_000_000_000L;
    static final long MAX_BAR_NANOS = 60_000_000_000L;
    /** Who sends so much of what is allowed would send more. */
    private static final int NEARLY_PERCENT = 80;

    private final int[] kbps = new int[SourceKey.ENCODINGS];
    private SentEncodings encodings = SentEncodings.SINGLE;
    /** The largest that the receiver wants; negative: none. */
    private int wanted = -1;
    private int given = -1;
    /** It is wanted, and gets nothing all the same. */
    private boolean paused;
    private int asked = -1;
    /** The receiver has asked for more than before: it gets that at once, and keeps it if the line carries it. */
    private boolean tried;
    private int limitKbps;
    private int priority;
    private long changedNanos;
    private boolean rose;
    private long barredUntilNanos;
    private long barNanos = SHORT_NANOS;

    /** @param largest encoding that the receiver wants to see; negative: none */
    public void want(int largest, SentEncodings of) {
        tried = tried || largest > asked && given >= 0;
        asked = largest;
        wanted = largest < 0 ? -1 : of.within(largest);
        encodings = of;
        given = wanted < 0 ? -1 : given;
        paused = paused && wanted >= 0;
    }

    /** The line has carried this encoding from another node. */
    public void resume(int encoding, long nowNanos) {
        give(encoding, nowNanos);
    }

    /** The higher gets all that it wants before the lower gets more than the least. */
    public int priority() {
        return priority;
    }

    public void priority(int rank) {
        priority = rank;
    }

    /** What an encoding takes, kbit/s; 0 = unknown. */
    public void measured(int encoding, int rate) {
        kbps[encoding] = rate;
    }

    /** The largest encoding that the line carries; negative: none is wanted, it is paused, or nothing was decided yet. */
    public int given() {
        return given;
    }

    /** Whether the receiver gets nothing of it, for want of room. */
    public boolean isPaused() {
        return paused;
    }

    boolean hasOneSize() {
        return encodings.count() == 1;
    }

    /** What it takes now, kbit/s. */
    public int givenKbps() {
        return kbps(given);
    }

    /** What the line carries of it, kbit/s; 0 = enough. */
    public int limitKbps() {
        return limitKbps;
    }

    public void limit(int kbitsPerSecond) {
        limitKbps = kbitsPerSecond;
    }

    /** Whether the receiver would get more of it by a better line: a larger encoding or, where there is only one, more of that. */
    boolean isShort() {
        boolean bound = limitKbps > 0 && 100 * givenKbps() >= NEARLY_PERCENT * limitKbps;
        return given >= 0 && (given < wanted || encodings.count() == 1 && bound);
    }

    int wanted() {
        return wanted;
    }

    /** Whether the receiver would take a larger one than this. */
    boolean wantsMoreThan(int encoding) {
        return encoding < wanted;
    }

    /** How much more the next larger one takes, kbit/s. */
    int stepKbps(int encoding) {
        return kbps(encoding + 1) - kbps(encoding);
    }

    int kbps(int encoding) {
        return encoding < 0 ? 0 : kbps[encoding] > 0 ? kbps[encoding] : USUAL_KBPS[encoding];
    }

    /** The smallest that is to be had, which the receiver gets in any case. */
    int least() {
        int sent = encodings.sent();
        return wanted < 0 ? -1 : Math.min(wanted, sent == 0 ? 0 : Integer.numberOfTrailingZeros(sent));
    }

    /** Whether it may have more than is known to fit. */
    boolean isTried(long nowNanos) {
        return tried && nowNanos >= barredUntilNanos;
    }

    boolean mayRise(long nowNanos) {
        return given < 0 && !paused || nowNanos - changedNanos >= CALM_NANOS && nowNanos >= barredUntilNanos;
    }

    /** Gives it another encoding. A step up that has to be undone soon is not tried again for a while, each time longer. */
    void give(int encoding, long nowNanos) {
        tried = false;
        boolean first = given < 0 && !paused;
        paused = encoding < 0 && wanted >= 0;
        if (encoding == given) {
            return;
        }
        boolean up = encoding > given;
        if (!up && encoding == wanted) {
            given = encoding; // as the receiver wishes: that says nothing of its line
            return;
        }
        if (!up && rose && nowNanos - changedNanos < SHORT_NANOS) {
            barredUntilNanos = nowNanos + barNanos;
            barNanos = Math.min(MAX_BAR_NANOS, 2 * barNanos);
        }
        rose = up && !first;
        changedNanos = first ? nowNanos - CALM_NANOS : nowNanos;
        given = encoding;
    }
}

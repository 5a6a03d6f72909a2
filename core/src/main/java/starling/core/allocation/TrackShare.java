package starling.core.allocation;

import static starling.core.codec.PacketLayer.COUNT;
import static starling.core.codec.PacketLayer.TOP;

import starling.core.media.SentEncodings;
import starling.core.media.SourceKey;

/**
 * One track's share of a receiver's bandwidth: what is sent of it, what the receiver wants, and what it gets. A size is a simulcast
 * encoding or a spatial layer. The allocation moves in steps, {@code 3 * size + temporal layer}; -1 is nothing. Belongs to one event
 * loop.
 */
public final class TrackShare {
    static final int STEPS = SourceKey.ENCODINGS * COUNT;
    static final long CALM_NANOS = 2_000_000_000L;
    static final long SHORT_NANOS = 10_000_000_000L;
    static final long MAX_BAR_NANOS = 60_000_000_000L;
    /** Assumed of a size that nobody has measured yet, and of its temporal layers. */
    private static final int[] USUAL_KBPS = {150, 500, 1_500};
    private static final int[] USUAL_PERCENT = {50, 70, 100};
    /** Who sends so much of what is allowed would send more. */
    private static final int NEARLY_PERCENT = 80;
    /** A sender within so much of the limit obeys it. */
    private static final int OBEYED_PERCENT = 105;

    private final int[] kbps = new int[STEPS];
    private SentEncodings sizes = SentEncodings.SINGLE;
    private boolean spatial;
    private boolean keepsLayers;
    private int temporalLayers = 1;
    private int wantedTemporal = TOP;
    /** The highest step that the receiver wants, and the one it gets. */
    private int wanted = -1;
    private int given = -1;
    /** It is wanted, and gets nothing all the same. */
    private boolean paused;
    private int askedSize = -1;
    /** The receiver has asked for more than before: it gets that at once, and keeps it if the line carries it. */
    private boolean tried;
    private int limitKbps;
    private int priority;
    private long changedNanos;
    private boolean rose;
    /** The bandwidth estimate, now and at the last step up. */
    private long estimateKbps;
    private long roseAtKbps;
    private long barredUntilNanos;
    private long barNanos = SHORT_NANOS;

    /**
     * Before {@link #want}.
     *
     * @param spatialSizes whether the sizes are spatial layers
     * @param temporalCount how many temporal layers are sent
     * @param highestTemporal that the receiver wants
     */
    public void layers(boolean spatialSizes, int temporalCount, int highestTemporal) {
        if (given >= 0) {
            boolean hadAll = given % COUNT >= Math.min(wantedTemporal, temporalCount - 1);
            boolean hadWanted = given >= wanted;
            given = step(given(), hadAll ? highestTemporal : Math.min(given % COUNT, highestTemporal));
            wanted = hadWanted ? given : wanted;
        }
        spatial = spatialSizes;
        temporalLayers = temporalCount;
        wantedTemporal = highestTemporal;
    }

    /** @param largest size that the receiver wants to see; negative: none */
    public void want(int largest, SentEncodings of) {
        // A spatial layer that the sender adds flows at once to a receiver that had everything.
        boolean follows = spatial && given >= 0 && given >= wanted && largest == askedSize;
        tried = tried || largest > askedSize && given >= 0;
        askedSize = largest;
        wanted = largest < 0 ? -1 : step(of.within(largest), wantedTemporal);
        sizes = of;
        given = wanted < 0 ? -1 : follows ? Math.max(given, wanted) : given;
        paused = paused && wanted >= 0;
    }

    /** After {@link #want}, if the receiver has not asked for the larger size itself: it gets that only when the estimate allows. */
    public void awaitEstimate() {
        tried = false;
    }

    /** Whether a single encoding keeps all its layers, because the estimate is no more than a guess. */
    public void keepLayers(boolean keeps) {
        keepsLayers = keeps;
    }

    /** The line has carried this size from another node. */
    public void resume(int size, long nowNanos) {
        give(step(size, wantedTemporal), nowNanos);
    }

    /** The higher gets all that it wants before the lower gets more than the least. */
    public int priority() {
        return priority;
    }

    public void priority(int rank) {
        priority = rank;
    }

    /** What a size takes with all temporal layers, kbit/s; 0 = unknown. */
    public void measured(int size, int rate) {
        measured(size, TOP, rate);
    }

    /** The same up to a temporal layer. */
    public void measured(int size, int temporal, int rate) {
        kbps[step(size, temporal)] = rate;
    }

    /** The largest size that the line carries; negative: none is wanted, it is paused, or nothing was decided yet. */
    public int given() {
        return Math.floorDiv(given, COUNT);
    }

    /** The highest temporal layer that the receiver gets. */
    public int givenTemporal() {
        return given < 0 ? wantedTemporal : given % COUNT;
    }

    /** Whether the receiver gets less than it wants of what is sent. */
    public boolean isReduced() {
        return given >= 0 && given < wanted;
    }

    /** Whether the receiver gets nothing of it, for want of room. */
    public boolean isPaused() {
        return paused;
    }

    /** Whether a step down is possible without a key frame. */
    public boolean hasLayers() {
        return spatial || temporalLayers > 1;
    }

    boolean isSingleEncoding() {
        return spatial || sizes.count() == 1;
    }

    /** What it takes now, kbit/s. */
    public int givenKbps() {
        return kbps(given);
    }

    /**
     * What the sender is asked to stay within: less while layers are dropped, so that all of them fit again although encoders overshoot.
     */
    public int senderLimitKbps() {
        return hasLayers() && isReduced() ? limitKbps * NEARLY_PERCENT / 100 : limitKbps;
    }

    public void limit(int kbitsPerSecond) {
        limitKbps = kbitsPerSecond;
    }

    /** Whether the receiver would get more of it by a better line: a higher step or, where there is only one size, more of that. */
    boolean isShort() {
        boolean bound = limitKbps > 0 && 100 * givenKbps() >= NEARLY_PERCENT * limitKbps;
        return isReduced() || given >= 0 && isSingleEncoding() && bound;
    }

    int givenStep() {
        return given;
    }

    int wanted() {
        return wanted;
    }

    boolean wantsMoreThan(int step) {
        return step < wanted;
    }

    /**
     * The next step. The base temporal layer alone is no reason to change the size: it is a step only of the smallest size, and of the
     * present one, where it saves the key frames of a way down and back.
     */
    int above(int step) {
        int next = step + 1;
        while (!isStep(next / COUNT, next % COUNT)) {
            next++;
        }
        return next;
    }

    private boolean isStep(int size, int temporal) {
        return temporal == wantedTemporal || temporal < Math.min(wantedTemporal, temporalLayers - 1)
                && (temporal > 0 || size == given() || size == leastSize());
    }

    /** How much more the next step takes, kbit/s. */
    int stepKbps(int step) {
        return kbps(above(step)) - kbps(step);
    }

    int kbps(int step) {
        if (step < 0 || kbps[step] > 0) {
            return step < 0 ? 0 : kbps[step];
        }
        int whole = kbps[step(step / COUNT, TOP)];
        return (whole > 0 ? whole : USUAL_KBPS[step / COUNT]) * USUAL_PERCENT[step % COUNT] / 100;
    }

    /** The lowest step that is to be had, which the receiver gets in any case. */
    int least() {
        return wanted < 0 || keepsLayers && isSingleEncoding() ? wanted : above(step(leastSize(), 0) - 1);
    }

    private int leastSize() {
        return Math.min(wanted / COUNT, sizes.sent() == 0 ? 0 : Integer.numberOfTrailingZeros(sizes.sent()));
    }

    /**
     * Whether a step needs no spare room: the receiver has it already, or it only adds temporal layers of a sender that has come down to
     * this receiver's limit. Such a sender fills the limit, so there would never be room to spare.
     */
    boolean keeps(int step) {
        return step <= given || step / COUNT == given() && isSingleEncoding()
                && 100L * kbps(wanted) <= (long) OBEYED_PERCENT * limitKbps;
    }

    /** Whether it may have more than is known to fit. */
    boolean isTried(long nowNanos) {
        return tried && nowNanos >= barredUntilNanos;
    }

    /** A step up that failed says nothing about a network that has become more than twice as fast. */
    void onEstimate(long targetKbps) {
        estimateKbps = targetKbps;
        if (targetKbps > 2 * roseAtKbps) {
            barredUntilNanos = Long.MIN_VALUE;
        }
    }

    boolean mayRise(long nowNanos) {
        return given < 0 && !paused || nowNanos - changedNanos >= CALM_NANOS && nowNanos >= barredUntilNanos;
    }

    /** Gives it another step. A step up that has to be undone soon is not tried again for a while, each time longer. */
    void give(int step, long nowNanos) {
        tried = false;
        boolean first = given < 0 && !paused;
        paused = step < 0 && wanted >= 0;
        if (step == given) {
            return;
        }
        boolean up = step > given;
        if (!up && step == wanted) {
            given = step; // as the receiver wishes: that says nothing of its line
            return;
        }
        if (!up && rose && nowNanos - changedNanos < SHORT_NANOS) {
            barredUntilNanos = nowNanos + barNanos;
            barNanos = Math.min(MAX_BAR_NANOS, 2 * barNanos);
        }
        rose = up && !first;
        roseAtKbps = up ? estimateKbps : roseAtKbps;
        changedNanos = first ? nowNanos - CALM_NANOS : nowNanos;
        given = step;
    }

    private static int step(int size, int temporal) {
        return size * COUNT + temporal;
    }
}

package starling.core.load;

/** Derives a node's {@link LoadLevel} from its load in each second. The level rises fast and falls slowly. Not thread safe. */
public final class LoadLevels {
    public static final int BUSY_PERCENT = 70;
    private static final int OVERLOADED_PERCENT = 85;
    /** A level ends only this far below the load at which it began. */
    private static final int MARGIN_PERCENT = 10;
    /** One second may be a key frame or a pause of the collector. */
    private static final int RISE_SECONDS = 2;
    private static final int FALL_SECONDS = 5;

    private LoadLevel level = LoadLevel.NORMAL;
    private int secondsAbove;
    private int secondsBelow;
    private LoadLevel previous = LoadLevel.NORMAL;

    /** @param shedding whether the node reduces video, which hides how much load it is offered */
    public LoadLevel onSecond(int percent, boolean shedding) {
        LoadLevel reached = levelOf(percent);
        secondsAbove = reached.compareTo(level) > 0 ? secondsAbove + 1 : 0;
        secondsBelow = levelOf(percent + MARGIN_PERCENT).compareTo(level) < 0 && !shedding ? secondsBelow + 1 : 0;
        if (shedding) {
            level = LoadLevel.OVERLOADED;
        } else if (secondsAbove >= RISE_SECONDS) {
            level = reached.compareTo(previous) < 0 ? reached : previous;
            secondsAbove = reached == level ? 0 : 1;
        } else if (secondsBelow >= FALL_SECONDS) {
            level = levelOf(percent + MARGIN_PERCENT);
            secondsBelow = 0;
        }
        previous = reached;
        return level;
    }

    private static LoadLevel levelOf(int percent) {
        if (percent >= OVERLOADED_PERCENT) {
            return LoadLevel.OVERLOADED;
        }
        return percent >= BUSY_PERCENT ? LoadLevel.BUSY : LoadLevel.NORMAL;
    }
}

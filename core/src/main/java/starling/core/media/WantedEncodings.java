package starling.core.media;

import java.util.Map;
import starling.core.id.ConnectionId;

/**
 * Which simulcast encoding a receiver wants to see of everybody: the one it names, or the next smaller one that is sent, or else the
 * smallest.
 *
 * @param common of all who are not in {@code bySender}; an encoding or {@link #NONE}
 * @param bySender what it wants of these instead
 * @param priorities whose pictures go before those of the others on a thin line, by more than 0, or behind them
 * @param commonFrameRate the most frames a second of all who are not in {@code frameRates}; 0 = no limit
 */
public record WantedEncodings(int common, Map<ConnectionId, Integer> bySender, Map<ConnectionId, Integer> priorities,
        int commonFrameRate, Map<ConnectionId, Integer> frameRates) {
    /** No video at all. */
    public static final int NONE = -1;
    /** The best there is of everybody. */
    public static final WantedEncodings BEST = new WantedEncodings(SourceKey.ENCODINGS - 1, Map.of());

    public WantedEncodings {
        bySender = Map.copyOf(bySender);
        priorities = priorities == null ? Map.of() : Map.copyOf(priorities); // from a node that knows no choice yet
        frameRates = frameRates == null ? Map.of() : Map.copyOf(frameRates); // or no layers
    }

    /** At the full frame rate. */
    public WantedEncodings(int common, Map<ConnectionId, Integer> bySender, Map<ConnectionId, Integer> priorities) {
        this(common, bySender, priorities, 0, Map.of());
    }

    /** Nobody goes before anybody. */
    public WantedEncodings(int common, Map<ConnectionId, Integer> bySender) {
        this(common, bySender, Map.of());
    }

    public int priority(ConnectionId sender) {
        return priorities.getOrDefault(sender, 0);
    }

    /** Frames a second; 0 = no limit. */
    public int maxFrameRate(ConnectionId sender) {
        return frameRates.getOrDefault(sender, commonFrameRate);
    }

    /** An encoding or {@link #NONE}. */
    public int of(ConnectionId sender) {
        return bySender.getOrDefault(sender, common);
    }
}

package starling.partition;

import java.util.List;
import java.util.Set;

/** What was seen of the calls in one run; times are on the experiment's clock. */
public record CallLog(List<Listing> listings, List<Seen> looks, List<Asked> moves) {

    /** What a node said that it has, at some time between question and answer. */
    public record Listing(long fromNanos, long toNanos, int node, Set<String> connections) {}

    public record Seen(long nanos, CallsUnderTest.Look look) {}

    /** @param toNanos when it was over at the latest */
    public record Asked(long fromNanos, long toNanos, Action.Move move) {}

    /** Moves of connections. */
    int followed() {
        return looks.stream().mapToInt(seen -> seen.look().moves()).sum();
    }

    /** Connections. */
    int ended() {
        return looks.stream().mapToInt(seen -> seen.look().ended().size()).sum();
    }
}

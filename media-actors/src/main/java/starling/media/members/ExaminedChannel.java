package starling.media.members;

import java.util.Comparator;
import java.util.List;
import starling.core.health.RelayLoss;

/**
 * How a channel's members on one node fare; crosses nodes.
 *
 * @param members all of them
 * @param listed those with whom most is wrong first; of a large channel not all are here
 * @param relay what gets lost on the way from other nodes to this one
 */
public record ExaminedChannel(int members, List<Examined> listed, List<RelayLoss> relay) {
    /** As many as fit into a message between nodes. */
    public static final int MAX_LISTED = 60;
    public static final ExaminedChannel EMPTY = new ExaminedChannel(0, List.of(), List.of());

    public ExaminedChannel {
        listed = List.copyOf(listed);
        relay = List.copyOf(relay);
    }

    public static ExaminedChannel of(List<Examined> all, List<RelayLoss> relay) {
        return new ExaminedChannel(all.size(), all.stream()
                .sorted(Comparator.comparingInt(one -> one.findings().isEmpty()
                        ? Integer.MAX_VALUE
                        : one.findings().get(0).rank()))
                .limit(MAX_LISTED).toList(), relay);
    }
}

package starling.media.members;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import starling.core.health.Finding;
import starling.core.health.RelayLoss;
import starling.core.health.Trouble;

/**
 * How a channel's members on one node fare; crosses nodes.
 *
 * @param members all of them
 * @param listed those with whom most is wrong first; of a large channel not all are here
 * @param relay what gets lost on the way from other nodes to this one
 * @param bFrames the findings of {@link Trouble#B_FRAMES}. They are not in {@code listed}, where the unknown name would make an
 *        older node drop the whole message
 */
public record ExaminedChannel(int members, List<Examined> listed, List<RelayLoss> relay, List<Finding> bFrames) {
    /** As many as fit into a message between nodes. */
    public static final int MAX_LISTED = 60;
    public static final ExaminedChannel EMPTY = new ExaminedChannel(0, List.of(), List.of(), List.of());

    public ExaminedChannel {
        listed = List.copyOf(listed);
        relay = List.copyOf(relay);
        bFrames = bFrames == null ? List.of() : List.copyOf(bFrames); // older nodes omit it
    }

    public static ExaminedChannel of(List<Examined> all, List<RelayLoss> relay) {
        List<Examined> worst = all.stream()
                .sorted(Comparator.comparingInt(one -> one.findings().isEmpty()
                        ? Integer.MAX_VALUE
                        : one.findings().get(0).rank()))
                .limit(MAX_LISTED).toList();
        Predicate<Finding> apart = finding -> finding.trouble() == Trouble.B_FRAMES;
        return new ExaminedChannel(all.size(),
                worst.stream()
                        .map(one -> new Examined(one.connection(),
                                one.findings().stream().filter(apart.negate()).toList()))
                        .toList(),
                relay, worst.stream().flatMap(one -> one.findings().stream()).filter(apart).toList());
    }

    /** All findings of a listed member. */
    public List<Finding> findingsOf(Examined member) {
        return Stream.concat(member.findings().stream(),
                bFrames.stream().filter(finding -> finding.connection().equals(member.connection().connection())))
                .toList();
    }
}

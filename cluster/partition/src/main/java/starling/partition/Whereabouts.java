package starling.partition;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Which nodes a connection may have depended on, and whether they failed meanwhile; where that is uncertain, rather too many. */
final class Whereabouts {
    /** While one node hands a connection to another, both may list it, and it needs both. */
    static final long HAND_OVER_NANOS = 2_000_000_000L;
    private static final long EVER = Long.MAX_VALUE / 2;

    private record Part(int node, long fromNanos, long toNanos) {
        Part within(long from, long to) {
            return new Part(node, Math.max(fromNanos, from), Math.min(toNanos, to));
        }

        boolean exists() {
            return fromNanos <= toNanos;
        }
    }

    private final Truth truth;
    private final List<Part> had = new ArrayList<>();
    /** Both ends of each move. */
    private final List<Part> moved = new ArrayList<>();

    /**
     * @param stays of this connection, by their beginnings
     * @param moves of its channel
     */
    Whereabouts(Truth truth, List<Stay> stays, List<CallLog.Asked> moves) {
        this.truth = truth;
        if (stays.isEmpty()) {
            IntStream.rangeClosed(1, truth.nodes()).forEach(node -> had.add(new Part(node, -EVER, EVER)));
        }
        for (Stay stay : stays) {
            // It is where it was seen last until it is seen again.
            long until = stays.stream().filter(next -> next.last().toNanos() > stay.last().toNanos())
                    .mapToLong(next -> Math.max(next.first().toNanos(), stay.last().toNanos())).min().orElse(EVER);
            had.add(new Part(stay.node(), stay.first().fromNanos() - HAND_OVER_NANOS, until + HAND_OVER_NANOS));
        }
        moves.forEach(this::add);
    }

    /** A node that could not be reached all the while was taking nothing. */
    private void add(CallLog.Asked asked) {
        int target = asked.move().to();
        for (Part part : had) {
            Part source = part.within(asked.fromNanos(), asked.toNanos());
            if (source.exists() && truth.wereInContact(source.node, target, source.fromNanos, source.toNanos)) {
                moved.add(source);
                moved.add(new Part(target, source.fromNanos, source.toNanos + HAND_OVER_NANOS));
            }
        }
    }

    /** Whether within these limits its node stood still or was dead, or anything was done to one that was handing it over or taking it. */
    boolean mayEnd(long fromNanos, long toNanos) {
        return within(had, fromNanos, toNanos).stream()
                .anyMatch(part -> !truth.ranThroughout(part.node, part.fromNanos, part.toNanos))
                || isDisturbed(moved, fromNanos, toNanos);
    }

    /** The same, or its node was cut off from another. */
    boolean mayPause(long fromNanos, long toNanos) {
        return isDisturbed(had, fromNanos, toNanos) || isDisturbed(moved, fromNanos, toNanos);
    }

    private boolean isDisturbed(List<Part> parts, long fromNanos, long toNanos) {
        return within(parts, fromNanos, toNanos).stream()
                .anyMatch(part -> !truth.wasLeftAlone(part.node, part.fromNanos, part.toNanos));
    }

    private static List<Part> within(List<Part> parts, long fromNanos, long toNanos) {
        return parts.stream().map(part -> part.within(fromNanos, toNanos)).filter(Part::exists).toList();
    }
}

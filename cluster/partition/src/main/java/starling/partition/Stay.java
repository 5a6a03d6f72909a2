package starling.partition;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A node has listed a connection in answer after answer.
 *
 * @param first and {@code last} of these answers
 */
record Stay(String connection, CallLog.Listing first, CallLog.Listing last) {
    /** Of a node that has said nothing for longer nobody knows what it had meanwhile. */
    private static final long UNKNOWN_NANOS = 1_000_000_000L;

    int node() {
        return first.node();
    }

    /** All that there were, by their beginnings. */
    static List<Stay> of(List<CallLog.Listing> listings) {
        List<Stay> stays = new ArrayList<>();
        Map<Integer, Map<String, Stay>> lasting = new HashMap<>();
        for (CallLog.Listing listing : listings.stream().sorted(Comparator.comparingLong(CallLog.Listing::fromNanos))
                .toList()) {
            Map<String, Stay> before = lasting.getOrDefault(listing.node(), new HashMap<>());
            Map<String, Stay> now = new HashMap<>();
            for (String connection : listing.connections()) {
                Stay stay = before.get(connection);
                if (stay != null && listing.toNanos() - stay.last.fromNanos() <= UNKNOWN_NANOS) {
                    before.remove(connection);
                    now.put(connection, new Stay(connection, stay.first, listing));
                } else {
                    now.put(connection, new Stay(connection, listing, listing));
                }
            }
            stays.addAll(before.values());
            lasting.put(listing.node(), now);
        }
        lasting.values().forEach(ofNode -> stays.addAll(ofNode.values()));
        stays.sort(Comparator.comparingLong(stay -> stay.first.toNanos()));
        return stays;
    }
}

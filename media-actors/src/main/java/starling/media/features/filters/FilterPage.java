package starling.media.features.filters;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import starling.core.id.ConnectionId;
import static java.util.Objects.requireNonNull;

/**
 * The forwarding filters in force for some receivers of a channel. Crosses nodes.
 *
 * @param revision of the channel's filters
 * @param channel the channel's filters, as the text of {@code ForwardingFilters}
 * @param receivers those with filters of their own or with blocked tracks, ordered by id
 * @param last whether no receivers follow
 */
public record FilterPage(long revision, String channel, List<Receiver> receivers, boolean last) {

    public static final FilterPage NONE = new FilterPage(0, "[]", List.of(), true);

    /**
     * @param filters its own, as the text of {@code ForwardingFilters}
     * @param blockedAudio the senders whose audio it does not get, {@value #MAX_BLOCKED} at most; empty unless asked for
     */
    public record Receiver(ConnectionId connection, String filters, List<ConnectionId> blockedAudio,
            List<ConnectionId> blockedVideo) {

        /** As many as fit into a message between nodes together with the rest. */
        static final int MAX_BLOCKED = 1000;
        private static final int CHARS_PER_ID = 30;

        int chars() {
            return filters.length() + CHARS_PER_ID * (1 + blockedAudio.size() + blockedVideo.size());
        }
    }

    public FilterPage {
        requireNonNull(channel, "channel");
        receivers = List.copyOf(receivers);
    }

    /** Joins the pages of all nodes. A migrating receiver may be on two of them, and is listed once. */
    public static FilterPage join(List<FilterPage> pages) {
        FilterPage newest = pages.stream().max(Comparator.comparingLong(FilterPage::revision)).orElse(NONE);
        Map<String, Receiver> all = new TreeMap<>();
        pages.forEach(
                page -> page.receivers.forEach(receiver -> all.putIfAbsent(receiver.connection().value(), receiver)));
        return new FilterPage(newest.revision, newest.channel, List.copyOf(all.values()), true);
    }
}

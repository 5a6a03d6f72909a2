package starling.api;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import starling.core.id.ConnectionId;
import starling.core.member.FilterChange;
import starling.core.member.ForwardingFilters;
import starling.media.features.filters.FilterPage;
import starling.media.features.filters.FilterRequest;
import starling.media.features.filters.LocalFilters;

/** Not the cluster: the filters of a channel with one connection, which gets neither sound nor pictures of another. */
final class FakeFilters {

    static final ConnectionId SENDER = new ConnectionId("0000000000000000000000000R");

    private final Map<String, ForwardingFilters> filters = new HashMap<>();

    FilterChange.Outcome change(String whose, FilterChange change) {
        FilterChange.Outcome outcome = change.applyTo(filters.getOrDefault(whose, ForwardingFilters.NONE));
        filters.put(whose, outcome.filters());
        return outcome;
    }

    Object answer(FilterRequest<?> request) {
        if (request instanceof FilterRequest.Change change && change.receiver().equals(FakeControl.KNOWN)) {
            return Optional.of(change("connection", change.change()));
        }
        if (request instanceof FilterRequest.Pause pause && pause.receiver().equals(FakeControl.KNOWN)) {
            return pause.sender().equals(SENDER) ? LocalFilters.Paused.DONE : LocalFilters.Paused.NO_SENDER;
        }
        if (request instanceof FilterRequest.Listing listing) {
            List<ConnectionId> senders = listing.blocked() ? List.of(SENDER) : List.of();
            return new FilterPage(1, filters.getOrDefault("channel", ForwardingFilters.NONE).text(),
                    List.of(new FilterPage.Receiver(FakeControl.KNOWN,
                            filters.getOrDefault("connection", ForwardingFilters.NONE).text(), senders, senders)),
                    true);
        }
        return request.absent();
    }
}

package starling.media.features.filters;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import starling.core.id.ConnectionId;
import starling.core.member.FilterChange;
import starling.media.members.LocalRequest;

/** A request about the receivers on this node. */
public sealed interface FilterRequest<R> extends LocalRequest<LocalFilters, R> {

    @Override
    default Class<LocalFilters> part() {
        return LocalFilters.class;
    }

    /** Changes the filters of one receiver. The answer is empty if it is not here. */
    record Change(ConnectionId receiver, FilterChange change) implements FilterRequest<Optional<FilterChange.Outcome>> {

        @Override
        public void answer(LocalFilters filters, CompletableFuture<Optional<FilterChange.Outcome>> reply) {
            reply.complete(filters.change(receiver, change));
        }

        @Override
        public Optional<FilterChange.Outcome> absent() {
            return Optional.empty();
        }
    }

    /** Pauses or resumes the video of one sender for one receiver. */
    record Pause(ConnectionId receiver, ConnectionId sender,
            boolean paused) implements FilterRequest<LocalFilters.Paused> {

        @Override
        public void answer(LocalFilters filters, CompletableFuture<LocalFilters.Paused> reply) {
            reply.complete(filters.pause(receiver, sender, paused));
        }

        @Override
        public LocalFilters.Paused absent() {
            return LocalFilters.Paused.NO_RECEIVER;
        }
    }

    /** Lists the receivers with a larger id than {@code after}, with their blocked senders if {@code blocked}. */
    record Listing(boolean blocked, Optional<ConnectionId> after) implements FilterRequest<FilterPage> {

        @Override
        public void answer(LocalFilters filters, CompletableFuture<FilterPage> reply) {
            reply.complete(filters.page(blocked, after));
        }

        @Override
        public FilterPage absent() {
            return FilterPage.NONE;
        }
    }
}

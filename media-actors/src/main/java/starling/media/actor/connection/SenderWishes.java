package starling.media.actor.connection;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import starling.core.id.ConnectionId;
import starling.media.move.Handover;

/** What is wished of everybody, and of single senders instead as long as these are there. */
final class SenderWishes<T> {
    private T common;
    private final Map<ConnectionId, T> bySender = new HashMap<>();

    SenderWishes(T common) {
        this.common = common;
    }

    /** @param sender empty: of everybody, which ends what was wished of single ones */
    void put(Optional<ConnectionId> sender, T wish) {
        if (sender.isPresent()) {
            bySender.put(sender.get(), wish);
            return;
        }
        common = wish;
        bySender.clear();
    }

    Handover.BySender<T> state() {
        return new Handover.BySender<>(common, Map.copyOf(bySender));
    }

    void resume(Handover.BySender<T> state) {
        common = state.common();
        bySender.putAll(state.single());
    }

    T common() {
        return common;
    }

    T of(ConnectionId sender) {
        return bySender.getOrDefault(sender, common);
    }

    /** Those with a wish of their own. */
    Set<ConnectionId> senders() {
        return bySender.keySet();
    }
}

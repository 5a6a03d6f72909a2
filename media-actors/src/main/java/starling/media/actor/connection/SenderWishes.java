package starling.media.actor.connection;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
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

    <S> Handover.BySender<S> state(Function<T, S> write) {
        return new Handover.BySender<>(write.apply(common), bySender.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, wish -> write.apply(wish.getValue()))));
    }

    <S> void resume(Handover.BySender<S> state, Function<S, T> read) {
        common = read.apply(state.common());
        state.single().forEach((sender, wish) -> bySender.put(sender, read.apply(wish)));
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

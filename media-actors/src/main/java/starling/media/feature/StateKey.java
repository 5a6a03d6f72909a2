package starling.media.feature;

import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/**
 * Names a replicated state of a channel and says how it is written.
 *
 * @param name identifies it between nodes, so it never changes
 * @param initial the value at revision 0. Values are immutable
 * @param write the text must fit into one message between nodes: 96 KiB at most
 * @param read returns empty for a damaged text, which is then ignored
 * @param replacesOnTie whether the coordinator's value replaces another one of the same revision, which a lost coordinator may have sent
 * @param combine makes one value of those of two sessions, the continuing one first. If empty, the continuing session keeps its value, if it has set one
 */
public record StateKey<V>(String name, V initial, Function<V, String> write, Function<String, Optional<V>> read,
        boolean replacesOnTie, Optional<BinaryOperator<V>> combine) {
    public StateKey(String name, V initial, Function<V, String> write, Function<String, Optional<V>> read,
            boolean replacesOnTie) {
        this(name, initial, write, read, replacesOnTie, Optional.empty());
    }

    public StateKey(String name, V initial, Function<V, String> write, Function<String, Optional<V>> read) {
        this(name, initial, write, read, true);
    }

    public StateKey<V> combinedBy(BinaryOperator<V> rule) {
        return new StateKey<>(name, initial, write, read, replacesOnTie, Optional.of(rule));
    }
}

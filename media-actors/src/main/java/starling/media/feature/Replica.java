package starling.media.feature;

import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import starling.media.channel.FeatureState;

/**
 * One copy of a replicated state. The coordinator changes its copy and sends it to all local channels. They send theirs back when they attach and with each
 * check, so a new coordinator continues from the highest revision. Not thread safe.
 */
public final class Replica<V> {

    private final StateKey<V> key;
    private final Consumer<FeatureState> publisher;
    private BiConsumer<V, V> listener = (before, now) -> {};
    private V value;
    private long revision;
    /** Kept as received, so that fields of a newer version pass through. Null at revision 0: most channels never need it. */
    private @Nullable String text;

    /** @param publisher sends this copy from the coordinator to all local channels, or from a local channel to the coordinator */
    public Replica(StateKey<V> key, Consumer<FeatureState> publisher) {
        this.key = key;
        this.publisher = publisher;
        this.value = key.initial();
    }

    /** Sets the listener, which gets the previous and the new value. */
    public Replica<V> onChange(BiConsumer<V, V> changed) {
        listener = changed;
        return this;
    }

    public V value() {
        return value;
    }

    /** Grows with each change; 0 until the first one. */
    public long revision() {
        return revision;
    }

    public FeatureState snapshot() {
        return new FeatureState(key.name(), revision, text == null ? key.write().apply(value) : text);
    }

    /** Changes the state for the whole channel. Only the coordinator may call this. */
    public void set(V next) {
        replace(revision + 1, key.write().apply(next), next);
        publish();
    }

    /** Sets the value that the session starts with, unless there is a later one. All local channels must pass the same. */
    public void initialize(V first) {
        if (revision == 0 && !first.equals(key.initial())) {
            set(first);
        }
    }

    /** Takes over the coordinator's copy unless it is outdated. */
    public void accept(FeatureState state) {
        if (state.revision() > revision
                || state.revision() == revision && key.replacesOnTie() && revision > 0 && !state.text().equals(text)) {
            read(state);
        }
    }

    /** Takes over the copy of a local channel of the same session if it is newer; returns whether it was. */
    public boolean merge(FeatureState state) {
        return state.revision() > revision && read(state);
    }

    /**
     * Combines this with the state of another session, whose revisions are not comparable. The result gets a revision that replaces all copies of both.
     *
     * @param other null if that session never set the state
     */
    public void combine(@Nullable FeatureState other) {
        V theirs = Optional.ofNullable(other).flatMap(state -> key.read().apply(state.text())).orElse(key.initial());
        V next = key.combine().map(rule -> rule.apply(value, theirs)).orElse(revision > 0 ? value : theirs);
        if (!next.equals(value) || (other != null && other.revision() >= revision && !other.equals(snapshot()))) {
            revision = Math.max(revision, other == null ? 0 : other.revision());
            set(next);
        }
    }

    /** Sends this copy again. Sends nothing at revision 0. */
    public void publish() {
        if (revision > 0) {
            publisher.accept(snapshot());
        }
    }

    /** Returns to revision 0, because the session has ended. */
    public void reset() {
        replace(0, null, key.initial());
    }

    private boolean read(FeatureState state) {
        Optional<V> read = key.read().apply(state.text());
        read.ifPresent(next -> replace(state.revision(), state.text(), next));
        return read.isPresent();
    }

    private void replace(long nextRevision, @Nullable String nextText, V next) {
        V before = value;
        revision = nextRevision;
        text = nextText;
        value = next;
        listener.accept(before, next);
    }
}

package starling.cluster.channel;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import starling.cluster.membership.NodeRef;
import starling.media.channel.HubNews;

/**
 * Something that holds for a whole channel: its bookkeeping keeps it and tells all branches, which are also its memory: a new
 * bookkeeping takes over the newest that one of them has. Not thread safe.
 *
 * @param <V> what it is; never changes by itself
 */
abstract class SharedValue<V> {
    /** How a branch is told. */
    interface Wording<V> {
        HubNews news(long life, long revision, V value);
    }

    /** What a branch has told that may be on its way to attach. */
    private record Told<V>(long life, long revision, V value) {}

    final ChannelBook book;
    private final BiConsumer<NodeRef, HubNews> send;
    private final Wording<V> wording;
    private final V nothing;
    /** By the names of the nodes. */
    private final Map<String, Told<V>> early = new HashMap<>();
    private V value;
    private long revision;

    /** @param nothing to begin with */
    SharedValue(ChannelBook book, BiConsumer<NodeRef, HubNews> send, Wording<V> wording, V nothing) {
        this.book = book;
        this.send = send;
        this.wording = wording;
        this.nothing = nothing;
        this.value = nothing;
    }

    final V value() {
        return value;
    }

    /** Of the value; 0: it was never put. */
    final long revision() {
        return revision;
    }

    /** From now on it is this. */
    final void put(V changed) {
        put(changed, revision + 1);
    }

    private void put(V changed, long changedRevision) {
        value = changed;
        revision = changedRevision;
        book.branches().forEach(this::tell);
    }

    /** What a branch knows may be newer, if this bookkeeping is; it counts when the branch has attached. */
    final void heard(NodeRef node, long life, long told, V known) {
        early.put(node.name(), new Told<>(life, told, known));
        book.branch(node).ifPresent(this::adopt);
    }

    /** Whether the branch's value of this revision has arrived, or a newer one is known. */
    final boolean knows(NodeRef node, long life, long wanted) {
        Told<V> told = early.get(node.name());
        return revision >= wanted || told != null && told.life() == life && told.revision() >= wanted;
    }

    /** A branch is known as it is. */
    final void attached(ChannelBook.Held branch) {
        adopt(branch);
        tell(branch);
    }

    private void adopt(ChannelBook.Held branch) {
        Told<V> told = early.get(branch.node().name());
        if (told == null || told.life() != branch.life()) {
            return;
        }
        early.remove(branch.node().name());
        if (told.revision() > revision) {
            put(told.value(), told.revision());
        }
    }

    /** For a branch that may have missed something. */
    final void tell(ChannelBook.Held branch) {
        if (revision > 0) {
            send.accept(branch.node(), news(branch.life()));
        }
    }

    /** As the branch of this life is told. */
    final HubNews news(long life) {
        return wording.news(life, revision, value);
    }

    /** A branch is no more; with the last one the session ends, and this with it. */
    final void closed() {
        if (book.isEmpty()) {
            value = nothing;
            revision = 0;
        }
    }
}

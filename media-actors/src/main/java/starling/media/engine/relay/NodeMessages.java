package starling.media.engine.relay;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import starling.core.limit.SharedBudget;
import starling.core.messaging.ClientMessage;
import starling.core.messaging.MessageLabel;
import starling.core.relay.RelayMessage;
import starling.core.relay.RelayTree;
import starling.core.relay.RoutedMessage;
import starling.media.engine.RelaySettings;
import starling.media.engine.messaging.MessageRelay;
import starling.media.engine.messaging.Rounds;
import starling.media.engine.messaging.WaitingBytes;

/**
 * What the clients of this node say, on its way to the other nodes: once to each that has readers of the label, and to no other. So
 * each node tells the others which labels are read there. Between nodes with regions a message crosses once to each region, with a list of
 * the nodes to pass it on to (ADR 65). Thread safe.
 */
public final class NodeMessages implements MessageRelay {
    private final RelaySettings self;
    private final long life;
    private final long maxWaitingBytes;
    private final AtomicInteger epochs = new AtomicInteger();
    private final WaitingBytes early;
    private final SharedBudget waiting;
    private final List<MessageLink> links = new CopyOnWriteArrayList<>();
    private final LabelMarks labels = new LabelMarks();
    /** How many labels are read here, by their mark. */
    private final int[] labelsByMark = new int[LabelMarks.COUNT];

    /** @param maxWaitingBytes for all other nodes together */
    NodeMessages(RelaySettings self, long life, long maxWaitingBytes) {
        this.self = self;
        this.life = life;
        this.maxWaitingBytes = maxWaitingBytes;
        early = new WaitingBytes(maxWaitingBytes);
        waiting = new SharedBudget(maxWaitingBytes);
    }

    /** Of all nodes together: who holds most loses it. */
    SharedBudget waiting() {
        return waiting;
    }

    /** What other nodes have not taken yet, about. */
    public long waitingBytes() {
        return waiting.held();
    }

    /** Each link has its own copy of a routed message. One sender's copies must not fill the budget, as an eviction hits all senders. */
    long maxRoutedBytesOfStream() {
        return (maxWaitingBytes - waiting.held()) / RelayTree.FAN_OUT;
    }

    /** The labels that are read here. */
    LabelMarks labels() {
        return labels;
    }

    /** Room for routed messages that have overtaken others. */
    WaitingBytes early() {
        return early;
    }

    int nextEpoch() {
        return epochs.incrementAndGet();
    }

    /** The link with the node of that key, or null. */
    @Nullable
    MessageLink link(int node) {
        for (MessageLink link : links) {
            if (link.peer().nodeKey() == node) {
                return link;
            }
        }
        return null;
    }

    void add(MessageLink link) {
        links.add(link);
    }

    void remove(MessageLink link) {
        links.remove(link);
    }

    @Override
    public boolean send(ClientMessage message, long nowNanos) {
        int mark = LabelMarks.of(message.label());
        int sharers = 0;
        for (MessageLink link : links) {
            sharers += link.wants(mark) ? 1 : 0;
        }
        if (sharers == 0) {
            return true;
        }
        byte[] written = RelayMessage.write(message);
        int stream = MessageLink.streamOf(message.sender());
        boolean taken = true;
        Map<String, List<RoutedOutbox.Entry>> regions = new HashMap<>();
        for (MessageLink link : links) {
            if (!link.wants(mark)) {
                continue;
            }
            if (!link.usesTree()) {
                taken &= link.offer(stream, written, sharers);
                continue;
            }
            RoutedOutbox.Entry entry = link.outbox().add(stream, written, nowNanos);
            if (entry == null) {
                taken = false;
            } else if (link.isResponsive(nowNanos)) {
                regions.computeIfAbsent(link.peer().region(), region -> new ArrayList<>()).add(entry);
            } else {
                route(List.of(entry));
            }
        }
        regions.forEach((region, entries) -> {
            Collections.rotate(entries, stream); // spreads senders over the nodes, and so over congestion windows
            split(entries, region.equals(self.region()) ? RelayTree.FAN_OUT : 1).forEach(this::route);
        });
        return taken;
    }

    /** Sends one copy to the first target, for all. */
    private void route(List<RoutedOutbox.Entry> entries) {
        RoutedOutbox.Entry first = entries.get(0);
        entries.forEach(entry -> entry.firstHop = first);
        offer(first.stream, routed(entries.stream().map(entry -> entry.target).toList(), first.message),
                () -> first.sentDirectly = true);
    }

    RoutedMessage routed(List<RoutedMessage.Target> targets, byte[] message) {
        return new RoutedMessage(self.nodeKey(), life, targets, message);
    }

    /** Passes a received message on to its other targets. The list shrinks with each hop, so there is no loop. */
    void forward(int stream, RoutedMessage message) {
        split(message.targets().subList(1, message.targets().size()), RelayTree.FAN_OUT)
                .forEach(targets -> offer(stream, message.to(targets), () -> {}));
    }

    /** What is dropped here stays unacknowledged, so its origin sends it again. */
    private void offer(int stream, RoutedMessage message, Runnable onQueued) {
        MessageLink link = link(message.targets().get(0).node());
        if (link != null) {
            link.offer(stream, message, onQueued);
        }
    }

    private static <T> List<List<T>> split(List<T> all, int maxParts) {
        int parts = Math.min(maxParts, all.size());
        return IntStream.range(0, parts)
                .mapToObj(i -> all.subList(i * all.size() / parts, (i + 1) * all.size() / parts)).toList();
    }

    @Override
    public void onReaders(MessageLabel label, boolean any) {
        int mark = LabelMarks.of(label);
        synchronized (this) {
            labelsByMark[mark] += any ? 1 : -1;
            if (labels.has(mark) == labelsByMark[mark] > 0) {
                return;
            }
            labels.set(mark, labelsByMark[mark] > 0);
        }
        links.forEach(MessageLink::onLabels);
    }

    @Override
    public void afterHandedOut(Runnable done) {
        Rounds.all(links.stream().<Consumer<Runnable>>map(link -> link::afterHandedOut).toList(), done);
    }

    @Override
    public void afterOthersSettled(Runnable done) {
        Rounds.all(links.stream().<Consumer<Runnable>>map(link -> link::afterSettled).toList(), done);
    }
}

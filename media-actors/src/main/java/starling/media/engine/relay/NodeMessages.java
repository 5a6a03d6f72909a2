package starling.media.engine.relay;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import starling.core.limit.SharedBudget;
import starling.core.messaging.ClientMessage;
import starling.core.messaging.MessageLabel;
import starling.core.relay.RelayMessage;
import starling.media.engine.messaging.MessageRelay;
import starling.media.engine.messaging.Rounds;

/**
 * What the clients of this node say, on its way to the other nodes: once to each that has readers of the label, and to no other. So
 * each node tells the others which labels are read there. Thread safe.
 */
public final class NodeMessages implements MessageRelay {
    private final SharedBudget waiting;
    private final List<MessageLink> links = new CopyOnWriteArrayList<>();
    private final LabelMarks labels = new LabelMarks();
    /** How many labels are read here, by their mark. */
    private final int[] labelsByMark = new int[LabelMarks.COUNT];

    /** @param maxWaitingBytes for all other nodes together */
    NodeMessages(long maxWaitingBytes) {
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

    /** The labels that are read here. */
    LabelMarks labels() {
        return labels;
    }

    void add(MessageLink link) {
        links.add(link);
    }

    void remove(MessageLink link) {
        links.remove(link);
    }

    @Override
    public boolean send(ClientMessage message) {
        int mark = LabelMarks.of(message.label());
        int sharers = 0;
        for (MessageLink link : links) {
            sharers += link.wants(mark) ? 1 : 0;
        }
        if (sharers == 0) {
            return true;
        }
        byte[] written = RelayMessage.write(message);
        boolean taken = true;
        for (MessageLink link : links) {
            taken &= !link.wants(mark) || link.offer(message.sender(), written, sharers);
        }
        return taken;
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

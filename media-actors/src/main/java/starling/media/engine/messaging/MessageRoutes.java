package starling.media.engine.messaging;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import starling.core.id.ConnectionId;
import starling.core.messaging.MessageForm;
import starling.core.messaging.MessageLabel;

/** Which loops of a node have readers of a label, and how much waits for them everywhere. Thread safe. */
public final class MessageRoutes {
    /** Into how many groups the senders of other nodes fall, each of which counts as one: nobody knows how many they are. */
    private static final int OTHER_SENDERS = 1024;

    /** @param forms in which the readers there want their messages: a set as {@link MessageForm#bit} makes them */
    record Route(LoopMessages loop, int forms) {}

    private final Map<MessageLabel, List<Route>> routes = new ConcurrentHashMap<>();
    private final DeclaredLabels labels = new DeclaredLabels();
    private final WaitingBytes waiting;
    private final WaitingBytes[] ofOtherNodes = new WaitingBytes[OTHER_SENDERS];
    private final Settling settling = new Settling(this::relay);
    private volatile MessageRelay relay = MessageRelay.NONE;

    /** @param maxWaitingBytes of all messages that have come and were not handed out yet */
    public MessageRoutes(long maxWaitingBytes) {
        this.waiting = new WaitingBytes(maxWaitingBytes);
        Arrays.setAll(ofOtherNodes, group -> new WaitingBytes(waiting));
    }

    /** Before there are any clients: messages go to other nodes, too. */
    public void relay(MessageRelay next) {
        relay = next;
    }

    MessageRelay relay() {
        return relay;
    }

    Settling settling() {
        return settling;
    }

    /** What is counted. */
    public DeclaredLabels labels() {
        return labels;
    }

    /** Never changes. */
    List<Route> of(MessageLabel label) {
        return routes.getOrDefault(label, List.of());
    }

    /** What the readers of one loop want from now on. */
    void set(MessageLabel label, LoopMessages loop, int forms) {
        routes.compute(label, (same, before) -> {
            List<Route> after = new ArrayList<>(before == null ? List.of() : before);
            after.removeIf(route -> route.loop == loop);
            if (forms != MessageForm.NONE) {
                after.add(new Route(loop, forms));
            }
            if (after.isEmpty() != (before == null)) {
                relay.onReaders(label, before == null);
            }
            return after.isEmpty() ? null : List.copyOf(after);
        });
    }

    /** For one more sender. */
    WaitingBytes ofSender() {
        return new WaitingBytes(waiting);
    }

    /** For what comes from another node. */
    WaitingBytes ofOtherNode(ConnectionId sender) {
        return ofOtherNodes[Math.floorMod(sender.hashCode(), OTHER_SENDERS)];
    }

    /** Of all messages that wait. */
    public long waitingBytes() {
        return waiting.held();
    }

    /** How many labels somebody receives. */
    public int size() {
        return routes.size();
    }
}

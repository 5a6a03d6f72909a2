package starling.cluster.channel;

import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import starling.core.member.CloseReason;

/** Clients that wait to be told where they go. Part of {@link ChannelActor}. */
final class PlaceQueue {
    /** How long a client waits for a home, or a possible home, that cannot be reached. */
    static final Duration PATIENCE = Duration.ofSeconds(10);
    /** Of strangers: a node's death brings its clients back as such. Twice as many with those who are admitted. */
    static final int MAX_WAITING = 1000;
    private static final ChannelActor.PlaceReply UNAVAILABLE = new ChannelActor.Refused(
            CloseReason.CHANNEL_UNAVAILABLE);

    /** Where a client goes; empty: not to be decided at this moment. */
    @FunctionalInterface
    interface Decision {
        Optional<ChannelActor.PlaceReply> of(ChannelActor.Place request, boolean stranger);
    }

    /** @param stranger whether nobody has let the client in yet */
    private record Waiting(ChannelActor.Place request, boolean stranger, long deadlineNanos) {
        void tell(ChannelActor.PlaceReply reply) {
            request.replyTo().tell(reply);
        }
    }

    private final LongSupplier nanoClock;
    /** Oldest first. After a removal, nodes repeat their requests; the copies must not fill the queue. */
    private final Map<ChannelActor.Place, Waiting> waiting = new LinkedHashMap<>();

    PlaceQueue(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /**
     * Refuses the client at once if too many wait already.
     *
     * @return whether it is the only one: who comes behind others is answered with them, or a thousand would be asked about each
     *     time
     */
    boolean add(ChannelActor.Place request, boolean stranger) {
        if (waiting.containsKey(request)) {
            return false;
        }
        if (waiting.size() >= (stranger ? MAX_WAITING : 2 * MAX_WAITING)) {
            request.replyTo().tell(UNAVAILABLE);
            return false;
        }
        waiting.put(request, new Waiting(request, stranger, nanoClock.getAsLong() + PATIENCE.toNanos()));
        return waiting.size() == 1;
    }

    /** Answers those about whom something is decided, and those who have waited long enough. */
    void answer(Decision decision) {
        Iterator<Waiting> each = waiting.values().iterator();
        while (each.hasNext()) {
            Waiting client = each.next();
            Optional<ChannelActor.PlaceReply> reply = decision.of(client.request(), client.stranger());
            if (reply.isPresent() || nanoClock.getAsLong() - client.deadlineNanos() >= 0) {
                client.tell(reply.orElse(UNAVAILABLE));
                each.remove();
            }
        }
    }

    /** The bookkeeping ends here. */
    void refuseAll() {
        waiting.values().forEach(client -> client.tell(UNAVAILABLE));
    }
}

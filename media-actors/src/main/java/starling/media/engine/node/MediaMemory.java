package starling.media.engine.node;

import starling.core.health.FlowSpace;
import starling.core.limit.SharedBudget;
import starling.media.engine.route.RingBudget;

/** How much of the heap may hold what clients send, on all loops together. */
final class MediaMemory {
    /** What was sent in the last second, to be sent again. */
    private static final int SENT_PACKETS_PART = 4;
    /** Packets queued between loops. */
    private static final int RINGS_PART = 4;
    /** Messages of data channels. */
    private static final int MESSAGES_PART = 8;
    /** What clients say to each other until all have got it. */
    private static final int UNREAD_PART = 16;
    /** The same while it waits to be handed out; as much again waits for other nodes. */
    private static final int WAITING_PART = 32;
    /** What flowed in the last minutes. */
    private static final int FLOWS_PART = 32;
    /** Or the largest message in all its forms, for a few senders. */
    private static final long MIN_WAITING_BYTES = 16L << 20;

    final SharedBudget sentPackets;
    final SharedBudget messages;
    final SharedBudget unreadMessages;
    final long maxWaitingBytes;
    final FlowSpace flows;
    final RingBudget rings;

    /** @param historySeconds how far back it is remembered what flowed */
    MediaMemory(long heapBytes, int historySeconds) {
        flows = new FlowSpace(historySeconds, heapBytes / FLOWS_PART / Long.BYTES);
        rings = new RingBudget(heapBytes / RINGS_PART);
        sentPackets = new SharedBudget(heapBytes / SENT_PACKETS_PART);
        messages = new SharedBudget(heapBytes / MESSAGES_PART);
        unreadMessages = new SharedBudget(heapBytes / UNREAD_PART);
        maxWaitingBytes = Math.max(MIN_WAITING_BYTES, heapBytes / WAITING_PART);
    }
}

package starling.api.webhook;

import starling.core.id.ChannelId;

/** Messages on their way to one receiver, those of a channel in their order. Any thread may call; nothing blocks. */
interface MessageQueues extends AutoCloseable {

    /** False: dropped, too many wait. */
    boolean offer(ChannelId channel, PostQueues.Message message);

    /** Sends no more; answers to what was sent are still waited for. What waits only here is {@link PostQueues.Outcome#left}. */
    void hold();

    /** Messages that wait only here. */
    int waiting();

    /** Messages that wait anywhere, or are sent and not answered. */
    long undelivered();

    /** Whether nothing is on its way that a little patience would bring to its end. */
    boolean isIdle();

    @Override
    void close();
}

package starling.media.actor.branch;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import starling.core.id.ChannelId;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.Takeovers;
import starling.media.port.NodeContext;

/**
 * What the parts of a {@link BranchActor} work with, on its thread.
 *
 * @param life the number of this life of the branch, random
 * @param tally what the rest of the node may know of the session here
 * @param flush makes the actor send what has changed, after the messages that wait in its mailbox
 */
record BranchContext(NodeContext node, ChannelId channel, long life, SessionTally tally, ActorRef<BranchCommand> self,
        TimerScheduler<BranchCommand> timers, Takeovers takeovers, LostParticipants lost, Runnable flush) {
    /** Summaries are large: the bookkeeping gets at most one in this time. */
    static final Duration ATTACH_DISTANCE = Duration.ofSeconds(1);

    /** The bookkeeping is to get a summary, which it answers with what it knows of the other branches. */
    record AttachDue() implements BranchCommand {}

    void flushLater() {
        flush.run();
    }

    /** Monotonic time, nanoseconds. */
    long now() {
        return node.clocks().nanos();
    }

    /** Sends the branch a message after a while, instead of the last one of its kind that has not come yet. */
    void later(BranchCommand message, Duration delay) {
        timers.startSingleTimer(message.getClass(), message, delay);
    }
}

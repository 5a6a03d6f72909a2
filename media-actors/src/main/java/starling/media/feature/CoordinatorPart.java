package starling.media.feature;

import starling.media.channel.BranchNews;

/** A feature's part in the channel coordinator. It is lost with the coordinator's node; only replicated state survives that. */
public interface CoordinatorPart {

    /** Sees every message from a local channel, after the coordinator has handled it. */
    void received(Coordinator.Local from, BranchNews news);

    /** A local channel may have missed messages, and has just been sent the replicated state again. */
    default void resend(Coordinator.Local to) {}

    /** Participants or local channels may be gone. Called only while all nodes are known. */
    default void participantsLeft() {}

    /** The time until {@link #onTimer} is due; {@link Long#MAX_VALUE} for never. */
    default long waitNanos() {
        return Long.MAX_VALUE;
    }

    /** May be called early, when the timer of another part is due. */
    default void onTimer() {}
}

package starling.media.feature;

import starling.core.member.SessionTerms;
import starling.media.actor.command.BranchCommand;
import starling.media.channel.HubNews;

/** A feature's part in a local channel. It overrides only what it needs. Parts are called in the order of their registration. */
public interface LocalPart extends ParticipantEvents, MigrationEvents {

    /** The session has begun with these terms, or they have changed. */
    default void terms(SessionTerms terms) {}

    /** The local channel has sent its summary, possibly to a new coordinator. */
    default void attached() {}

    /** Sees every message from the coordinator. Replicated state has been applied already. */
    default void received(HubNews news) {}

    /** Sees the loss of a node, and each {@link BranchCommand.ToFeatures}. */
    default void received(BranchCommand command) {}

    /** A batch of changes is about to be sent to the connections: first their tracks, then their notify events. */
    default void beforeFlush(boolean tracksChanged) {}

    /** The batch has been sent. */
    default void afterFlush() {}

    /**
     * The local channel has ended. Its participants are gone without {@link #left}.
     *
     * @param sessionEnds whether the session ends with it, and this node has to report that
     */
    default void closed(boolean sessionEnds) {}
}

package starling.media.feature;

import java.util.Optional;
import java.util.function.Consumer;
import starling.core.id.ConnectionId;
import starling.core.member.Member;
import starling.core.rights.Identity;
import starling.media.actor.command.ConnectionCommand;

/** What a feature learns about participants that join and leave. */
public interface ParticipantEvents {

    /** Returns the command that ends the connection if it may not enter. */
    default Optional<ConnectionCommand> refusal(Member member, Identity identity) {
        return Optional.empty();
    }

    /** Whether a client that is not refused has to wait outside. Both are asked again with each {@link LocalChannel#reconsider}. */
    default boolean holds(Member member, Identity identity, Consumer<ConnectionCommand> connection) {
        return false;
    }

    /** A client that was held has left, or was refused. */
    default void leftOutside(ConnectionId id) {}

    /** A participant has entered here. Its media is not open yet. */
    default void entered(Participant.Local participant) {}

    /** The clients here are notified of a new participant on any node. */
    default void announced(Participant participant) {}

    /** The media of a participant here is connected. Follows {@link #announced}. */
    default void connected(Participant.Local participant) {}

    /** A participant is on another node: it has joined there or migrated there. */
    default void locatedElsewhere(Participant participant) {}

    /** Participants on other nodes have joined or left. */
    default void othersChanged() {}

    /** The connection of a participant here has ended. */
    default void left(ConnectionId id) {}
}

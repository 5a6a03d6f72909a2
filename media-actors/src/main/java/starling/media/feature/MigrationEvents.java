package starling.media.feature;

import java.util.Optional;
import starling.core.id.ConnectionId;
import starling.core.member.Member;
import starling.media.channel.FeatureState;
import starling.media.move.ChannelTies;

/** What a feature does when a participant migrates. */
public interface MigrationEvents {

    /** Adds the feature's state to what a participant takes along. {@link #stayed}, {@link #departed} or its end follows. */
    default Snapshot export(Snapshot snapshot) {
        return snapshot;
    }

    /** Returns state about this very moment: the participant's media is about to freeze for a migration. A standby's copy never has it. */
    default Optional<FeatureState> freezing(ConnectionId id) {
        return Optional.empty();
    }

    /** The migration was given up. */
    default void stayed(ConnectionId id) {}

    /** The participant continues on another node. */
    default void departed(ConnectionId id) {}

    /** Takes in what {@link #export} added on the previous node. The connection does not know yet that it has joined. */
    default void imported(Participant.Local participant, ChannelTies ties) {}

    /** The participant has migrated here and joined. This replaces {@link ParticipantEvents#entered} and {@link ParticipantEvents#connected}. */
    default void arrived(Participant.Local participant) {}

    /** A participant as the next node will get it. */
    record Snapshot(Member member, ChannelTies ties) {

        public Snapshot with(ChannelTies changed) {
            return new Snapshot(member, changed);
        }
    }
}

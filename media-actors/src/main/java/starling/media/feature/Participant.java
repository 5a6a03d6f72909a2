package starling.media.feature;

import java.util.List;
import org.jspecify.annotations.Nullable;
import starling.core.id.ConnectionId;
import starling.core.member.Member;
import starling.core.member.RemoteTrack;
import starling.media.actor.command.ConnectionCommand;
import starling.media.channel.NodeLife;

/** A connection in the channel, on any node. */
public interface Participant {

    Member member();

    /** The other node that it is on; null if it is on this one. */
    @Nullable
    NodeLife node();

    /** How often it has migrated. */
    int moves();

    /** The time since it was announced. */
    long ageNanos(long nowNanos);

    default ConnectionId id() {
        return member().connectionId();
    }

    /** A participant on this node. */
    interface Local extends Participant {

        void send(ConnectionCommand command);

        /** The tracks that it was last offered. */
        List<RemoteTrack> tracks();
    }
}

package starling.media.feature;

import java.util.Collection;
import org.jspecify.annotations.Nullable;
import starling.core.id.ConnectionId;

/** The participants that a local channel knows. One is <em>announced</em> once its media is connected. Collections are views, oldest first. */
public interface Participants {

    /** The participant on this node, announced or not; null if there is none. */
    Participant.@Nullable Local here(ConnectionId id);

    /** The announced participant on any node; null if there is none. */
    @Nullable
    Participant announced(ConnectionId id);

    /** All on this node, announced or not. */
    Collection<? extends Participant.Local> all();

    Collection<? extends Participant.Local> announcedHere();

    /** {@link #announcedHere}, and those that have migrated away and still get their events from here. */
    Collection<? extends Participant.Local> listeners();

    /** On any node. A large audience on other nodes is only counted in {@link #announcedSize}. */
    Collection<? extends Participant> announced();

    int announcedSize();

    /** The announced participants whose role may send. */
    Collection<? extends Participant> senders();
}

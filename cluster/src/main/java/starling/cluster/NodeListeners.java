package starling.cluster;

import java.util.function.Consumer;
import starling.cluster.journal.SessionVanished;
import starling.media.port.AuthPort;
import starling.media.port.NodeEvents;
import starling.media.port.SessionPort;
import starling.media.streaming.AudioStreamingPort;

/**
 * Who is told what happens on a node and asked who may enter, from its first moment on. Called on threads of the node: must
 * not block.
 *
 * @param events of this node's sessions and connections
 * @param vanished of sessions that ended without having been closed
 * @param auth knows who may enter
 * @param sessions is asked before a session begins
 * @param streams gets the sound of speakers; closed with the node
 */
public record NodeListeners(NodeEvents events, Consumer<SessionVanished> vanished, AuthPort auth,
        SessionPort sessions, AudioStreamingPort streams) {
    /** Nobody is told, and everybody may enter. */
    public static final NodeListeners NONE = new NodeListeners(new NodeEvents() {}, session -> {},
            AuthPort.OPEN, SessionPort.OPEN);

    /** Without audio streaming. */
    public NodeListeners(NodeEvents events, Consumer<SessionVanished> vanished, AuthPort auth, SessionPort sessions) {
        this(events, vanished, auth, sessions, AudioStreamingPort.NONE);
    }

    /** The same, with somebody who streams. */
    public NodeListeners streaming(AudioStreamingPort by) {
        return new NodeListeners(events, vanished, auth, sessions, by);
    }

    /** The same, with somebody else to ask. */
    public NodeListeners asking(AuthPort other, SessionPort otherSessions) {
        return new NodeListeners(events, vanished, other, otherSessions, streams);
    }

    /** The same, and others who are told, too, behind these. */
    public NodeListeners and(NodeEvents moreEvents, Consumer<SessionVanished> moreVanished) {
        return new NodeListeners(NodeEvents.all(events, moreEvents), vanished.andThen(moreVanished), auth,
                sessions, streams);
    }
}

package starling.media.engine;

import java.util.List;
import java.util.function.Supplier;
import starling.core.agent.AgentFault;
import starling.core.health.FlowHistory;
import starling.core.id.ConnectionId;
import starling.core.media.ReceiveTrack;
import starling.core.media.TrackKey;
import starling.core.media.TransportKind;

/** What a connection's owner hears from the media loop. Called on the loop's thread: tell an actor, never block. */
public interface MediaEvents {
    /** The client has found this node: an ICE check or TURN request of its own has come, the first. */
    default void reached() {}

    /** ICE and DTLS are complete for the first time. */
    void connected(TransportKind transport, long setupNanos);

    /** The client answers better or worse than before. */
    void iceStateChanged(String previous, String current);

    /**
     * The client's path has died, and it has not found another one, or does not send by it: perhaps it does once ICE begins anew
     * ({@link MediaNode#restart}).
     */
    default void pathLost() {}

    /** Every data channel is open; this and the next two are for connections that have some. */
    default void dataChannelsOpened() {}

    /**
     * The client has sent a message, perhaps before all channels are open.
     *
     * @param channel its place in the list that {@link MediaNode#connect} was given
     * @param message the receiver's own
     */
    default void dataChannelMessage(int channel, byte[] message) {}

    /**
     * Data channels are closed, at least one of them.
     *
     * @param byClient false: it does not read, or breaks the rules
     */
    default void dataChannelsClosed(boolean byClient) {}

    /**
     * The client does not read what others say as fast as they say it, and nothing may be left out there. It gets no messages of others any
     * more: its connection is to end.
     *
     * @param label of the channel
     */
    default void messagesUnread(String label) {
        dataChannelsClosed(false);
    }

    /** The client gets another simulcast encoding of somebody than before: its first packet leaves now. */
    default void encodingSwitched(EncodingSwitch what) {}

    /** The client is to pause these tracks of its own, and no others: see {@link MediaNode#spareUntaken}. */
    default void untaken(List<ReceiveTrack> tracks) {}

    /** The client's uplink loses so much audio that it should add redundancy, or no longer does. */
    default void lossyUplink(boolean lossy) {}

    /** The client seems to encrypt its RED payloads. */
    default void encryptedRed() {}

    /** Nothing comes from the sender that a WHEP player is shown. Repeated until that sender is {@linkplain MediaNode#probe probed}. */
    default void senderStalled(ConnectionId sender) {}

    /** Media of a {@linkplain MediaNode#probe probed} sender arrives. Repeated as long as it is probed. */
    default void senderActive(ConnectionId sender) {}

    /** @param unstableLevel how unstable the client's network is from now on, from 0, stable, to 3; 0 at the beginning */
    default void networkChanged(int unstableLevel) {}

    /**
     * What flowed before the end that follows, of a session with media.
     *
     * @param history takes its time: to be called on another thread
     */
    default void flowed(Supplier<FlowHistory<TrackKey>> history) {}

    /** The agent is no longer served: its connection is to end. */
    default void agentFailed(AgentFault fault) {}

    /** The standby needs a new {@linkplain MediaMoves#checkpoint checkpoint}. */
    default void checkpointDue() {}

    /** No checkpoint was confirmed for so long that the outgoing tracks need new SSRCs. */
    default void indicesRunOut() {}

    /** On a standby: media flows again, see {@link MediaMoves#resumeEarly}. */
    default void resumedEarly() {}

    /** On a standby, at most once a second: the client sends here, so it has lost its path to the owner. */
    default void clientTurned() {}

    /** The session is gone; nothing follows. */
    void closed(MediaCloseReason reason, MediaStats last);
}

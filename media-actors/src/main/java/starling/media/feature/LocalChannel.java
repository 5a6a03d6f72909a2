package starling.media.feature;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import starling.core.id.ChannelId;
import starling.core.id.SessionId;
import starling.core.member.Member;
import starling.core.member.RecordingOrder;
import starling.media.port.ConnectionFacts;
import starling.media.port.NodeContext;

/** What a {@link LocalPart} may use of its local channel. */
public interface LocalChannel {

    /** The clients that get an event about another participant. */
    enum Recipients {
        ALL, WITH_PERMISSIONS
    }

    NodeContext node();

    ChannelId id();

    /** Distinguishes this local channel from earlier ones on the same node. */
    long life();

    SessionId session();

    Participants participants();

    /** This node's copy of a state that a feature has declared. */
    <V> Replica<V> state(StateKey<V> key);

    /** The part of another feature. Not available in constructors. */
    <P> P part(Class<P> type);

    /** Whether this node sends the webhooks about the session. */
    boolean reportsSession();

    /** Whether the channel is on other nodes too, with or without participants. */
    boolean hasOtherNodes();

    /** Asks the coordinator soon which other nodes still have the channel. */
    void refreshOtherNodes();

    /** The participants that are leaving for another node and are not known to have arrived. */
    Stream<Member> migrating();

    /** Describes a participant for a webhook. */
    ConnectionFacts facts(Participant.Local participant);

    /** Decides again, soon, about the clients that a feature {@linkplain ParticipantEvents#holds holds}. */
    void reconsider();

    /** Sets the recording that lists of channels show. */
    void showRecording(Optional<RecordingOrder> recording);

    /** Sends notify events to one client, after its {@code connection.created}. */
    void notifyOne(Participant.Local participant, List<String> events);

    /** Sends a notify event about a participant to the clients here that know of it. */
    void notifyOthers(Member about, String event, Recipients recipients);

    /** Runs a task after a delay. It replaces a waiting task with the same key. */
    void schedule(Object key, Duration delay, Runnable task);

    boolean isScheduled(Object key);

    void cancel(Object key);

    /** Runs a task on the channel's thread. The only method that other threads may call. */
    void execute(Runnable task);
}

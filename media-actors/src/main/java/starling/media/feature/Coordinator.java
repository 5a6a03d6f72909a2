package starling.media.feature;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.MemberFacts;
import starling.core.member.SessionTerms;
import starling.core.terms.ClientDefaults;
import starling.media.channel.HubNews;
import starling.media.channel.NodeLife;

/** What a {@link CoordinatorPart} or a {@link CoordinatorRequest} may use of the channel coordinator. */
public interface Coordinator {

    /** Identifies a local channel. */
    record Local(NodeLife node, long life) {}

    /** The deciding copy of a state that a feature has declared. It ends with the session. */
    <V> Replica<V> state(StateKey<V> key);

    /** The part of a feature. Not available in constructors. */
    <P> P part(Class<P> type);

    List<Local> locals();

    /** False while a new coordinator still waits for nodes to say whether they have the channel. */
    boolean knowsAllNodes();

    /** Delivery is not guaranteed. */
    void send(Local to, HubNews news);

    /** All senders, and the receivers unless the audience is large. */
    Stream<MemberFacts> participants();

    Optional<MemberFacts> participant(ConnectionId id);

    /** The clients whose takeover is pending, and which a lock remembers. */
    Stream<ClientId> pendingClients();

    Optional<SessionId> session();

    /** Empty until the session has begun. */
    Optional<SessionTerms> terms();

    /** For requests only. The local channels get the new terms after the answer. */
    void changeTerms(UnaryOperator<SessionTerms> change);

    ClientDefaults settings();

    /** Monotonic time. */
    long nanos();
}

package starling.media.port;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.media.TransportKind;
import starling.core.member.CloseReason;
import starling.core.member.Member;

/**
 * What happens to the sessions and connections of this node. Called on actors' threads, several at once; must not block.
 * One connection's events come in order. What a listener does not care for it leaves out.
 */
public interface NodeEvents {

    /** A channel has its first member here. */
    default void sessionCreated(ChannelId channel, SessionId session) {}

    /** The channel's session on this node is over. */
    default void sessionDestroyed(ChannelId channel, SessionId session) {}

    /**
     * A member's media is up for the first time.
     *
     * @param setupNanos since its {@code connect}
     */
    default void connectionCreated(Member member, SessionId session, TransportKind transport, long setupNanos) {}

    /**
     * A member whose media has been up is gone.
     *
     * @param durationNanos since its media came up
     */
    default void connectionDestroyed(Member member, SessionId session, long durationNanos) {}

    /** A member is gone whose media never came up. */
    default void connectionFailed(Member member) {}

    /** What listeners on the next node have to know of a member that is about to move there; see {@link Belonging#luggage}. */
    default Map<String, String> luggage(ConnectionId connection) {
        return Map.of();
    }

    /** The part of {@link #luggage} that a standby gets too. Every checkpoint has it, so it must be small and constant. */
    default Map<String, String> checkpointState(ConnectionId connection) {
        return Map.of();
    }

    /** A member goes on on another node. Nothing more is told of it here, not its end either. */
    default void connectionMovedAway(MovedConnection moved) {}

    /** A member of another node goes on here: told in place of {@link #connectionCreated}. */
    default void connectionMovedHere(MovedConnection moved) {}

    /** A WebSocket that was opened is done with, whether it has led into a channel or not. */
    default void connectionEnded(CloseReason cause) {}

    /** The same moment as {@link #connectionEnded}. {@code member} is empty if the client was not admitted. */
    default void connectionClosed(ConnectionId id, Optional<Member> member, CloseReason cause, String reason) {}

    /** A member has told its own statistics. */
    default void rtcReported(RtcReport report) {}

    /** A channel with members here tells something, in the order of what happened there. */
    default void reported(ChannelReport report) {}

    /** A client of this node said something to it, was told something, or its WebSocket is closed. */
    default void signaled(SignalingFrame frame) {}

    /** Tells each of them, in this order. */
    static NodeEvents all(NodeEvents... listeners) {
        List<NodeEvents> all = List.of(listeners);
        return new NodeEvents() {
            @Override
            public void sessionCreated(ChannelId channel, SessionId session) {
                all.forEach(each -> each.sessionCreated(channel, session));
            }

            @Override
            public void sessionDestroyed(ChannelId channel, SessionId session) {
                all.forEach(each -> each.sessionDestroyed(channel, session));
            }

            @Override
            public void connectionCreated(Member member, SessionId session, TransportKind transport, long setupNanos) {
                all.forEach(each -> each.connectionCreated(member, session, transport, setupNanos));
            }

            @Override
            public void connectionDestroyed(Member member, SessionId session, long durationNanos) {
                all.forEach(each -> each.connectionDestroyed(member, session, durationNanos));
            }

            @Override
            public void connectionFailed(Member member) {
                all.forEach(each -> each.connectionFailed(member));
            }

            @Override
            public Map<String, String> checkpointState(ConnectionId connection) {
                Map<String, String> together = new HashMap<>();
                all.forEach(each -> together.putAll(each.checkpointState(connection)));
                return together;
            }

            @Override
            public Map<String, String> luggage(ConnectionId connection) {
                Map<String, String> together = new HashMap<>();
                all.forEach(each -> together.putAll(each.luggage(connection)));
                return together;
            }

            @Override
            public void connectionMovedAway(MovedConnection moved) {
                all.forEach(each -> each.connectionMovedAway(moved));
            }

            @Override
            public void connectionMovedHere(MovedConnection moved) {
                all.forEach(each -> each.connectionMovedHere(moved));
            }

            @Override
            public void connectionEnded(CloseReason cause) {
                all.forEach(each -> each.connectionEnded(cause));
            }

            @Override
            public void connectionClosed(ConnectionId id, Optional<Member> member, CloseReason cause, String reason) {
                all.forEach(each -> each.connectionClosed(id, member, cause, reason));
            }

            @Override
            public void rtcReported(RtcReport report) {
                all.forEach(each -> each.rtcReported(report));
            }

            @Override
            public void signaled(SignalingFrame frame) {
                all.forEach(each -> each.signaled(frame));
            }

            @Override
            public void reported(ChannelReport report) {
                all.forEach(each -> each.reported(report));
            }
        };
    }
}

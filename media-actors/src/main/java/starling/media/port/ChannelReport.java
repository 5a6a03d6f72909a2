package starling.media.port;

import java.time.Instant;
import java.util.Optional;
import starling.core.id.ChannelId;
import starling.core.id.SessionId;
import starling.core.json.JsonText;
import starling.core.member.FocusedMember;
import starling.core.member.Member;

/**
 * Something that happened in a channel, told by the channel itself: its reports come in the order of what happened. Each
 * {@link ConnectionCreated} is followed by one {@link ConnectionDestroyed}, each {@link SessionCreated} by one
 * {@link SessionDestroyed}, as long as the node lives; the end of a connection that has moved is told by the node where it is then.
 */
public sealed interface ChannelReport {

    ChannelId channel();

    /** A step in the life of a connection. */
    sealed interface OfConnection extends ChannelReport {
        ConnectionFacts facts();

        @Override
        default ChannelId channel() {
            return facts().member().channelId();
        }
    }

    /** A step in the life of a session. */
    sealed interface OfSession extends ChannelReport {
        SessionFacts facts();

        @Override
        default ChannelId channel() {
            return facts().channel();
        }
    }

    /** A connection's media is up. */
    record ConnectionCreated(ConnectionFacts facts) implements OfConnection {}

    /** A connection is still there. */
    record ConnectionUpdated(ConnectionFacts facts) implements OfConnection {}

    /** A connection whose media was up is gone. */
    record ConnectionDestroyed(ConnectionFacts facts, ConnectionEnd end) implements OfConnection {}

    /** A connection goes on on another node, and its meter here has stopped. No webhook tells of it. */
    record ConnectionMovedAway(ConnectionFacts facts) implements OfConnection {}

    /** A connection that had entered is gone before its media came up. */
    record ConnectionFailed(ConnectionFacts facts, ConnectionEnd end) implements OfConnection {}

    /** A client has come into the waiting room, or is no longer there. */
    record Waited(String type, SessionId session, Member guest, JsonText data, Instant at) implements ChannelReport {
        @Override
        public ChannelId channel() {
            return guest.channelId();
        }
    }

    /** A session has begun. */
    record SessionCreated(SessionFacts facts) implements OfSession {}

    /** A session goes on. */
    record SessionUpdated(SessionFacts facts) implements OfSession {}

    /** A session is over. */
    record SessionDestroyed(SessionFacts facts, SessionEnd end) implements OfSession {}

    /** Somebody has the focus now, or has it no longer; told where the connection is. */
    record FocusChanged(ConnectionFacts facts, FocusedMember focus) implements ChannelReport {
        @Override
        public ChannelId channel() {
            return facts.member().channelId();
        }
    }

    /**
     * Something about audio streaming.
     *
     * @param type as the webhook names it
     * @param speaker whose stream is meant; empty: the session's
     * @param data a JSON object
     */
    record Streamed(ChannelId channel, String type, SessionId session, Optional<Member> speaker, JsonText data,
            Instant at) implements ChannelReport {}

    /**
     * Something about a recording.
     *
     * @param type as the event webhook names it
     * @param data as it is told and written: a JSON object
     * @param member whose files are meant; empty: all
     */
    record Recorded(ChannelId channel, String type, JsonText data, Optional<Member> member,
            Instant at) implements ChannelReport {}
}

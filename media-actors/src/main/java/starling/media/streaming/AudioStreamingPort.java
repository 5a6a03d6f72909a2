package starling.media.streaming;

import java.util.List;
import java.util.Optional;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.json.JsonText;
import starling.core.member.Member;

/** Streams the sound of this node's connections to the speech gateway, and knows who wants results. Any thread; never blocks. */
public interface AudioStreamingPort {
    /** Of a node that knows no gateway, and where nobody wants results. */
    AudioStreamingPort NONE = new AudioStreamingPort() {};

    /** Hears what becomes of one speaker's stream, in order and at a bounded rate; must not block. */
    interface Listener {
        /** A JSON object of the gateway. The last ones may come a few seconds after the end. */
        void onResult(JsonText result);

        /**
         * Told when the stream breaks, not with each attempt to mend it, and when it is given up.
         *
         * @param reason for operators
         */
        void onFailed(String reason, boolean retrying);
    }

    /** Whether a connection gets results; crosses nodes. */
    record Subscription(ConnectionId connection, boolean subscribed) {}

    /** Whether this node has {@code audio_streaming_url}. */
    default boolean hasGateway() {
        return false;
    }

    /** Streams a member from now on, if it sends sound and has a language. */
    default void begin(Member member, SessionId session, Listener listener) {}

    /** No longer, if it was. */
    default void end(ConnectionId connection) {}

    default boolean isSubscribed(ConnectionId connection) {
        return false;
    }

    /** @return false: there is no such established connection here */
    default boolean subscribe(ChannelId channel, ConnectionId connection, boolean subscribed) {
        return false;
    }

    /** Of a channel's established connections here behind {@code after}, ordered by id. */
    default List<Subscription> subscriptions(ChannelId channel, Optional<ConnectionId> after, int limit) {
        return List.of();
    }

    default StreamingCounts counts() {
        return StreamingCounts.NONE;
    }

    /** Ends all streams; may wait a second for that. */
    default void close() {}
}

package starling.core.signaling;

import starling.core.member.CloseReason;

/** What a client that speaks HTTP is told when it does not come in ({@code docs/whip.md}). */
final class WhipStatus {
    static final int OK = 200;
    static final int NO_CONTENT = 204;
    static final int BAD_REQUEST = 400;
    /** The offer cannot be taken as a whole. */
    static final int NOT_ACCEPTABLE = 406;

    private WhipStatus() {}

    static int of(CloseReason reason) {
        return switch (reason) {
            case INVALID_JSON, INVALID_CONNECT -> BAD_REQUEST;
            case AUTH_WEBHOOK_REFUSED, CHANNEL_LOCKED, WAITING_ROOM -> 403;
            case SPOTLIGHT_CONFLICT, SPOTLIGHT_NUMBER_CONFLICT -> 409;
            case AUTH_WEBHOOK_ERROR, SESSION_WEBHOOK_ERROR -> 502;
            case TYPE_DISCONNECT, DISCONNECTED_API, REDIRECTED, WEBSOCKET_CLOSED, DATA_CHANNEL_CLOSED,
                    DATA_CHANNEL_FAILED, DATA_CHANNEL_UNREAD, LIFETIME_EXPIRED, SERVER_SHUTDOWN, SIGNALING_TIMEOUT,
                    MEDIA_NOT_REACHED, CONNECTION_LIMIT, NODE_OVERLOADED, REGION_UNAVAILABLE,
                    LICENSE_EXPIRED, BLOCKED_NEW_SESSION, BLOCKED_NEW_CONNECTION, CLUSTER_NO_MAJORITY,
                    CHANNEL_UNAVAILABLE, ICE_CONNECTION_STATE_FAILED ->
                503;
        };
    }
}

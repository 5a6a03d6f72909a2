package starling.core.turn;

import starling.core.stun.StunAttribute;
import starling.core.stun.StunReader;

/** Who asks, and whether the allocation is theirs. Refuses by itself. */
final class TurnAccess {
    private static final int MAX_USERNAME_BYTES = 512;
    private static final int MAX_NONCE_BYTES = 128;

    private final StunReader reader;
    private final TurnNonces nonces;
    private final TurnReplies replies;
    private final TurnServerCore.Listener listener;
    private final TurnUsers users;

    /** @param reader has the present request */
    TurnAccess(StunReader reader, TurnNonces nonces, TurnReplies replies, TurnServerCore.Listener listener,
            TurnUsers users) {
        this.reader = reader;
        this.nonces = nonces;
        this.replies = replies;
        this.listener = listener;
        this.users = users;
    }

    /** The long-term credential mechanism (RFC 8489 section 9.2.4); null after a refusal was sent. */
    TurnUser authenticate(TurnLane lane, long nowNanos) {
        if (!reader.hasIntegrity()) {
            return refuseStranger(lane, 401, nowNanos);
        }
        String username = reader.text(StunAttribute.USERNAME, MAX_USERNAME_BYTES);
        String nonce = reader.text(StunAttribute.NONCE, MAX_NONCE_BYTES);
        if (username == null || nonce == null || !reader.has(StunAttribute.REALM)) {
            return refuseStranger(lane, 400, nowNanos);
        }
        if (!nonces.isValid(nonce, lane.client(), nowNanos)) {
            return refuseStranger(lane, 438, nowNanos);
        }
        TurnUser user = users.get(username);
        if (user == null || !replies.isRealmOfRequest() || !reader.isAuthentic(user.key)) {
            return refuseStranger(lane, 401, nowNanos);
        }
        if (reader.hasUnknownRequired()) {
            replies.refuseUnknownAttributes(lane, user.key);
            return null;
        }
        return user;
    }

    private TurnUser refuseStranger(TurnLane lane, int code, long nowNanos) {
        if (!listener.answersStranger(lane, nowNanos)) {
            return null;
        }
        if (code == 400) {
            replies.refuse(lane, null, code);
        } else {
            replies.challenge(lane, code, nowNanos);
        }
        return null;
    }

    /** The client's allocation if it is this user's; null after a refusal was sent. */
    TurnAllocation own(TurnUser user, TurnLane lane) {
        TurnAllocation allocation = lane.allocation();
        if (allocation == null) {
            refuse(lane, user, 437);
            return null;
        }
        if (allocation.user != user) {
            refuse(lane, user, 441);
            return null;
        }
        return allocation;
    }

    void refuse(TurnLane lane, TurnUser user, int code) {
        replies.refuse(lane, user.key, code);
    }

    void succeed(TurnLane lane, TurnUser user) {
        replies.success();
        replies.send(lane, user.key);
    }
}

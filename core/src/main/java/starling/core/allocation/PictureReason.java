package starling.core.allocation;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import starling.core.media.SentEncodings;
import starling.core.media.WantedEncodings;

/** Why a receiver gets this picture of a sender, and no larger one. */
public enum PictureReason {
    /** It asks for no larger one. */
    ASKED,
    /** The sender has one picture for all. */
    NO_SIMULCAST,
    /** The sender does not send a larger one at present, or nothing at all. */
    NOT_SENT,
    /** The receiver's line carries no more. */
    LINE,
    /** It is to get another one, which can only begin with a key frame. */
    WAITING_FOR_KEY_FRAME,
    /** It gets none: it asks for none, or may not have it. */
    NOTHING_ASKED,
    /** The node is overloaded, and forwards fewer layers or none. */
    NODE_OVERLOADED;

    private final String text = name().toLowerCase(Locale.ROOT);

    /** The word that operators see. */
    public String text() {
        return text;
    }

    /**
     * @param asked the largest encoding that it is to get, and {@code current} the one that it gets; {@link WantedEncodings#NONE}: none
     * @param target the one that it is being moved to
     * @param share of its line; null: nobody asks what that carries
     */
    public static PictureReason of(int asked, int current, int target, SentEncodings sent, @Nullable TrackShare share) {
        if (asked == WantedEncodings.NONE) {
            return NOTHING_ASKED;
        }
        if (sent.sent() == 0) {
            return NOT_SENT;
        }
        if (current < target) {
            return WAITING_FOR_KEY_FRAME;
        }
        if (share != null && share.isShort()) {
            return LINE;
        }
        if (current < sent.within(asked)) {
            return NOT_SENT;
        }
        return sent.count() == 1 ? NO_SIMULCAST : ASKED;
    }
}

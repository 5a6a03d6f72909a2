package starling.core.health;

import starling.core.allocation.PictureReason;

/** States of what a client gets: of a picture, why it is no larger; of sound nothing but whether it is wanted. */
public final class ReceivedState {
    private static final PictureReason[] REASONS = PictureReason.values();
    private static final int REASON_MASK = 7;
    private static final int ENCODING_AT = 3;
    private static final int ENCODING_MASK = 3;
    /** A bit of its own: histories cross nodes, and older nodes know no such reason. They read {@code not_sent}. */
    private static final int NODE_OVERLOADED = 1 << 5;

    private ReceivedState() {}

    /** @param encoding that it gets; negative: none */
    public static int of(PictureReason reason, int encoding) {
        int why = reason == PictureReason.NODE_OVERLOADED
                ? PictureReason.NOT_SENT.ordinal() | NODE_OVERLOADED
                : reason.ordinal();
        return why | (Math.max(-1, encoding) + 1 & ENCODING_MASK) << ENCODING_AT;
    }

    public static PictureReason reason(Stretch of) {
        return of.has(NODE_OVERLOADED) ? PictureReason.NODE_OVERLOADED : REASONS[of.state() & REASON_MASK];
    }

    /** Negative: none. */
    public static int encoding(Stretch of) {
        return (of.state() >> ENCODING_AT & ENCODING_MASK) - 1;
    }
}

package starling.media.engine;

import starling.core.buffer.PacketBuffer;
import starling.core.media.MediaKind;

/**
 * Takes what one client sends, beside those who receive it: for a recording, say. Called on the client's loop alone, copies what it needs
 * and never blocks.
 */
public interface MediaTap {

    /**
     * A packet in its forward form; an empty one says that its number carries no media. Of video that is sent in several encodings the
     * largest that flows, each from a key frame on.
     *
     * @param packet the loop's, for this call
     */
    void onPacket(MediaKind kind, PacketBuffer packet);

    /**
     * The sender has told its clock, as it belongs to the packets that follow.
     *
     * @param ntp of the sender's clock
     * @param rtp the same moment on the RTP clock
     * @param arrivalNanos when it came to this node
     */
    void onClock(MediaKind kind, long ntp, long rtp, long arrivalNanos);

    /**
     * Time has passed; for the first time when it begins.
     *
     * @return when it wants to hear of the time again; {@link Long#MAX_VALUE} = never
     */
    default long onTime(long nowNanos) {
        return Long.MAX_VALUE;
    }

    /** False: it gets sound alone, and the sender is asked for no key frames and no encodings on its account. */
    default boolean takesVideo() {
        return true;
    }

    /** The last call. */
    default void onClosed(long nowNanos) {}
}

package starling.api.cli;

import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;

/** Keeps an RTP stream going while its sender pauses. Times are in 48 kHz ticks since the start. Not thread safe. */
@NullMarked
interface PauseFiller {
    int TICKS_PER_MILLI = 48;
    /** A node sends RTCP for a paused track every 5 s. Without it the forwarding is lost, and filling ends so that FFmpeg times out. */
    int TIMEOUT_TICKS = 12_000 * TICKS_PER_MILLI;
    int RTP_HEADER_BYTES = 12;

    /** Rewrites an RTP or RTCP packet in place, so that it continues what was filled in. Empties a packet that is to be dropped. */
    void rewrite(ByteBuffer packet, long nowTicks);

    /** Writes the next packet, or returns false if none is due. */
    boolean fill(ByteBuffer packet, long nowTicks);
}

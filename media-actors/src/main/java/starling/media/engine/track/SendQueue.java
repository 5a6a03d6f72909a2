package starling.media.engine.track;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import starling.core.buffer.PacketBuffer;
import starling.core.pacing.HeldPictures;
import starling.core.rtp.RtpHeader;
import starling.core.stream.SendStream;
import starling.media.engine.route.Latecomer;
import starling.media.engine.route.Source;

/**
 * The video of one receiver that cannot leave at once: frames that wait for bandwidth, and the replay for a late joiner. It holds no
 * packets, only a position in the source's store. Used by the loop's thread alone.
 */
final class SendQueue {
    /** A frame that has waited for so long is sent only if it is of the base temporal layer. */
    private static final long BACKLOG_NANOS = 150_000_000L;

    /** Where packets go in their turn. */
    interface Output {
        /** Whether the downlink takes one more. */
        boolean admits(long nowNanos);

        /** Packets have begun to wait: {@link #sendHeld} is to be called. */
        void onHeld(long nowNanos);

        /** Returns false if the packet was dropped. */
        boolean send(PacketBuffer stored, boolean backlog, long nowNanos);
    }

    private final SendStream stream;
    private final Output output;
    private @Nullable Source source;
    /** Null while the downlink takes everything at once. */
    private @Nullable HeldPictures held;
    /** Null while the receiver has got everything up to now. */
    private @Nullable Latecomer latecomer;

    SendQueue(SendStream stream, Output output) {
        this.stream = stream;
        this.output = output;
    }

    /** The packets that follow have other numbers: what waits is given up. */
    void source(@Nullable Source from) {
        stopReplay();
        if (held != null) {
            held.clear();
        }
        source = from;
    }

    private Source source() {
        return Objects.requireNonNull(source, "packets come only from a source");
    }

    /** Whether frames are to wait here when the downlink is busy. */
    void pace(boolean paced) {
        if (paced && held == null) {
            held = new HeldPictures();
        } else if (!paced && held != null && held.isEmpty() && !held.awaitsKeyFrame()) {
            held = null;
        }
    }

    boolean isPaced() {
        return held != null;
    }

    /** False: all packets leave as they come. */
    boolean isActive() {
        return held != null || latecomer != null;
    }

    /** Whether the receiver gets what comes now, though perhaps a little later. */
    boolean isUpToDate() {
        return latecomer == null && (held == null || !held.awaitsKeyFrame());
    }

    boolean isStalled(long nowNanos) {
        return held != null && held.isStalled(nowNanos);
    }

    /** @param lost is run if the source forgets the packets before the receiver has them */
    void replayFromKeyFrame(Runnable lost) {
        latecomer = source().goBack(new Latecomer.Taker() {
            @Override
            public boolean admits(long nowNanos) {
                return output.admits(nowNanos);
            }

            @Override
            public void takeStored(PacketBuffer stored, long nowNanos) {
                sendStored(stored, nowNanos, nowNanos);
            }

            @Override
            public void onForgotten() {
                lost.run();
            }
        });
        stream.catchUp(latecomer.time());
    }

    private void stopReplay() {
        if (latecomer != null) {
            latecomer.end();
            latecomer = null;
        }
    }

    /** Whether a packet that has just come is not to be sent now. */
    boolean holds(PacketBuffer packet, long nowNanos) {
        if (latecomer != null) {
            if (latecomer.skipsTo(packet)) {
                stream.skipTo(packet.sequence);
            } else if (!latecomer.isThrough(packet)) {
                return latecomer.holds(packet);
            }
            stopReplay();
        }
        return held != null && waitsForBandwidth(held, packet, nowNanos);
    }

    /** The same for a packet without media, whose number is left out in its turn. */
    boolean holdsEmpty(PacketBuffer packet) {
        if (latecomer != null && latecomer.holds(packet)) {
            return true;
        }
        if (held != null && !held.isBehind(packet.sequence) && (!held.isEmpty() || held.awaitsKeyFrame())) {
            held.skip(packet.sequence);
            return true;
        }
        return false;
    }

    private boolean waitsForBandwidth(HeldPictures frames, PacketBuffer packet, long nowNanos) {
        if (frames.isBehind(packet.sequence) || frames.isEmpty() && stream.isLate(packet.sequence)) {
            return false;
        }
        if (frames.awaitsKeyFrame()) {
            if (!frames.resumes(packet.keyFrame, SendStream.MAX_WAIT_FOR_KEY_FRAME_NANOS, nowNanos)) {
                requestKeyFrame(frames, nowNanos);
                return true;
            }
            stream.skipTo(packet.sequence);
            if (!packet.keyFrame) {
                source().requestKeyFrame(nowNanos); // none is recognised, but the receiver needs one
            }
        }
        if (frames.isEmpty()) {
            if (output.admits(nowNanos)) {
                return false;
            }
            source().onHeld();
            output.onHeld(nowNanos);
        }
        frames.add(packet.sequence, RtpHeader.timestamp(packet.bytes, packet.offset), packet.keyFrame, nowNanos);
        return true;
    }

    private void requestKeyFrame(HeldPictures frames, long nowNanos) {
        if (frames.asksForKeyFrame(nowNanos)) {
            source().requestKeyFrame(nowNanos);
        }
    }

    /** Sends the next packet that waits for bandwidth; false: none does. */
    boolean sendHeld(long nowNanos) {
        HeldPictures frames = held;
        while (frames != null && !frames.isEmpty()) {
            if (frames.isTooLate(nowNanos)) {
                frames.leaveOut(nowNanos);
                if (frames.isEmpty()) {
                    requestKeyFrame(frames, nowNanos);
                    return false;
                }
                stream.skipTo(frames.next());
            }
            PacketBuffer stored = source().stored(frames.next());
            long arrivalNanos = frames.arrivalNanos();
            frames.advance();
            if (stored != null && sendStored(stored, arrivalNanos, nowNanos)) { // a missing one may come late
                return true;
            }
        }
        return false;
    }

    /** Sends a stored packet, or leaves its number out if it has no media; returns whether something was sent. */
    private boolean sendStored(PacketBuffer stored, long arrivalNanos, long nowNanos) {
        stored.arrivalNanos = arrivalNanos;
        if (stored.isEmpty()) {
            stream.skip(stored.sequence);
            return false;
        }
        return output.send(stored, nowNanos - arrivalNanos > BACKLOG_NANOS, nowNanos);
    }
}

package starling.core.frame;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import starling.core.buffer.PacketBuffer;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.rtp.RtpHeader;

/**
 * Makes of the packets of one connection, sound and picture, whole frames in the order of their times, as a recording needs them. Packets
 * may come in any order, with retransmissions up to a second late. After each packet and report, and regularly in between,
 * {@link #poll} until there is nothing, then {@link #pollKeyFrameRequest}. Not thread safe; allocates nothing per packet.
 *
 * <p>A frame waits until its time is known and nothing older can come from the other track: for moments as a rule, for five seconds
 * until there are sender reports, and for two while the other track is silent.
 */
public final class ConnectionFrames {
    static final long MAX_WAIT_NANOS = TrackClock.MAX_WAIT_NANOS;

    private final SenderTime sender = new SenderTime();
    /** By the kind's ordinal; null if the connection does not send it. */
    private final TrackFrames[] byKind = new TrackFrames[MediaKind.values().length];
    private final TrackFrames[] tracks;
    /** Nothing waits any longer. */
    private boolean finished;
    private long lastNanos = Long.MIN_VALUE;

    /**
     * @param codecs what the connection sends: one of sound, one of video, or both
     * @param keyFramesOnRequest false for a sender that makes key frames when it likes, as OBS does: it is not asked, and after a loss
     *            its pictures go on
     */
    public ConnectionFrames(List<Codec> codecs, boolean keyFramesOnRequest) {
        for (Codec codec : codecs) {
            byKind[codec.kind().ordinal()] = new TrackFrames(codec, sender, keyFramesOnRequest);
        }
        tracks = Stream.of(byKind).filter(Objects::nonNull).toArray(TrackFrames[]::new);
    }

    /** A packet in its forward form; an empty one says that its number carries no media. */
    public void onPacket(MediaKind kind, PacketBuffer p) {
        if (p.isEmpty()) {
            onPacket(kind, p.sequence, 0, false, p.bytes, 0, 0, p.arrivalNanos);
            return;
        }
        byte[] b = p.bytes;
        int off = p.offset;
        onPacket(kind, p.sequence, RtpHeader.timestamp(b, off), RtpHeader.marker(b, off), b,
                RtpHeader.payloadOffset(b, off), RtpHeader.payloadLength(b, off, p.length), p.arrivalNanos);
    }

    /**
     * The same, taken apart.
     *
     * @param number as it was sent, or unwrapped: the low 16 bits count
     * @param timestamp 0..2^32-1
     * @param len payload bytes without padding; 0 if the number carries no media
     */
    public void onPacket(MediaKind kind, long number, long timestamp, boolean marker, byte[] b, int off, int len,
            long arrivalNanos) {
        finished = false;
        byKind[kind.ordinal()].onPacket(number, timestamp, marker, b, off, len, arrivalNanos);
    }

    /**
     * A sender report.
     *
     * @param ntp the sender's clock
     * @param rtp the same moment on the track's RTP clock, 0..2^32-1
     */
    public void onSenderReport(MediaKind kind, long ntp, long rtp, long arrivalNanos) {
        byKind[kind.ordinal()].clock.onReport(ntp, rtp, arrivalNanos);
    }

    /**
     * The next packets of the track have numbers and an RTP clock of their own: its sender began anew, or another encoding takes over.
     * Tell the sender's last report of these again.
     */
    public void restart(MediaKind kind) {
        byKind[kind.ordinal()].restart();
    }

    /** Nothing more comes: what can be given out will be, without waiting. */
    public void finish() {
        finished = true;
        for (TrackFrames track : tracks) {
            track.finish();
        }
    }

    /**
     * Memory is short: pictures that are not whole are forgotten, and everything else can be given out now. Whatever comes then is taken as
     * before. {@link #poll} until there is nothing, then {@link #trim}.
     */
    public void giveUp() {
        finished = true;
        for (TrackFrames track : tracks) {
            track.giveUp();
        }
    }

    /** Memory that is taken at present, by what waits and for what will. */
    public int heldBytes() {
        int bytes = 0;
        for (TrackFrames track : tracks) {
            bytes += track.heldBytes();
        }
        return bytes;
    }

    /** Keeps no memory but for what waits. */
    public void trim() {
        for (TrackFrames track : tracks) {
            track.trim();
        }
    }

    /** The next frame, or null if there is none at present. */
    public Frame poll(long nowNanos) {
        boolean full = false;
        for (TrackFrames track : tracks) {
            full |= track.isFull();
        }
        for (TrackFrames track : tracks) {
            track.onTimer(nowNanos, full);
        }
        TrackFrames next = next();
        if (next == null || !isTurn(next, nowNanos)) {
            return null;
        }
        Frame frame = next.remove(lastNanos);
        lastNanos = frame.timeNanos;
        return frame;
    }

    /** Whether the sender is to be asked for a key frame now: at the beginning, after losses, and again while none comes. */
    public boolean pollKeyFrameRequest(long nowNanos) {
        TrackFrames track = byKind[MediaKind.VIDEO.ordinal()];
        return track != null && track.video.pollKeyFrameRequest(nowNanos);
    }

    /** Pictures that came, but not whole, or without one that they need. */
    public long droppedPictures() {
        TrackFrames track = byKind[MediaKind.VIDEO.ordinal()];
        return track == null ? 0 : track.video.dropped();
    }

    /** Whose oldest frame is older than that of the other track, as far as their times are known; null if none is. */
    private TrackFrames next() {
        TrackFrames next = null;
        for (TrackFrames track : tracks) {
            Frame first = track.first();
            if (first != null && (next == null || first.timeNanos < next.first().timeNanos)) {
                next = track;
            }
        }
        return next;
    }

    private boolean isTurn(TrackFrames next, long nowNanos) {
        long end = next.first().arrivalNanos + MAX_WAIT_NANOS;
        boolean isTurn = true;
        for (TrackFrames track : tracks) {
            boolean isSilent = nowNanos - end >= 0 && !(track.isPlacing() && track.arrivalNanos() - end < 0);
            isTurn &= track.first() != null || isSilent;
        }
        return isTurn || finished || next.isFull();
    }
}

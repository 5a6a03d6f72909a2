package starling.core.forwarding;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import starling.core.buffer.PacketBuffer;
import starling.core.id.ConnectionId;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.rtp.RtpHeader;

/**
 * What one connection sends, as plain RTP for another program: clean, so that only real losses leave holes, with sender reports on the
 * sender's clock. Sound and picture begin together, with a key frame, once both clocks are known. Whoever does not listen yet gets that
 * beginning when he does. Not thread safe; allocates nothing per packet.
 */
public final class ForwardedConnection {
    /** How often {@link #onTime} wants to be called. */
    public static final long TICK_NANOS = 100_000_000L;

    private static final long REPORT_NANOS = 1_000_000_000L;
    /** Browsers tell the clock of their sound after 2.5 to 3.8 s. Who waits longer goes alone. */
    static final long PATIENCE_NANOS = 4_000_000_000L;

    private final List<Codec> codecs;
    private final long keyFrameNanos;
    private final ForwardedTrack[] tracks;
    /** Null if the connection does not send it, as the other one. */
    private final ForwardedTrack audio;
    private final ForwardedTrack video;
    /** Null if it sends none. */
    private final H264Description h264;
    private long reportDueNanos;
    private long keyFrameDueNanos;

    /** Takes what is to be sent; on the caller's thread. */
    public interface Output {
        /**
         * To the port of this kind.
         *
         * @param length from the array's beginning
         * @return false: nobody listened there when something was sent before; this was not sent
         */
        boolean sendRtp(MediaKind kind, byte[] packet, int length);

        /** To the port behind it. */
        void sendRtcp(MediaKind kind, byte[] packet, int length);
    }

    /**
     * Nothing is sent before {@link #onTime}.
     *
     * @param codecs what the connection sends: one of sound, one of video, or both
     * @param before the {@link #positions} on the node that the connection comes from; none: forwarding begins here
     * @param keyFrameNanos how often there is a key frame at least
     */
    public ForwardedConnection(ConnectionId connection, List<Codec> codecs, List<TrackPosition> before,
            long keyFrameNanos, Random random,
            Output output, long nowNanos) {
        requireNonNull(output, "output");
        this.codecs = List.copyOf(codecs);
        this.keyFrameNanos = keyFrameNanos;
        this.h264 = codecs.contains(Codec.H264) ? new H264Description() : null;
        this.tracks = codecs.stream().map(codec -> {
            TrackPosition left = before.stream().filter(each -> each.kind() == codec.kind()).findFirst().orElse(null);
            return new ForwardedTrack(connection, codec,
                    left == null ? Integer.toUnsignedLong(random.nextInt()) : left.ssrc(), random.nextInt(1 << 15),
                    left, output);
        })
                .toArray(ForwardedTrack[]::new);
        this.audio = Stream.of(tracks).filter(track -> track.kind() == MediaKind.AUDIO).findFirst().orElse(null);
        this.video = Stream.of(tracks).filter(track -> track.kind() == MediaKind.VIDEO).findFirst().orElse(null);
        this.reportDueNanos = nowNanos;
        this.keyFrameDueNanos = nowNanos;
    }

    /** Where its tracks stand at this moment. */
    public List<TrackPosition> positions() {
        return Stream.of(tracks).map(ForwardedTrack::position).toList();
    }

    /** Whether {@link #sdp} tells everything. */
    public boolean isDescribed() {
        return h264 == null || h264.isComplete();
    }

    /** What the receiver must know. */
    public String sdp(ForwardingTarget target) {
        return ForwardingSdp.of(target, codecs, h264 == null ? "" : h264.parameters());
    }

    /** A packet in its forward form, with its encoding and generation; an empty one says that its number carries no media. */
    public void onPacket(MediaKind kind, PacketBuffer packet) {
        ForwardedTrack track = kind == MediaKind.AUDIO ? audio : video;
        if (track == null) {
            return;
        }
        track.follow(packet);
        if (track == video && !packet.isEmpty()) {
            onVideo(packet);
        }
        if (track.isFlowing() || mayBegin(track, packet)) {
            track.forward(packet);
        } else {
            track.hold(packet);
        }
    }

    private void onVideo(PacketBuffer packet) {
        if (packet.keyFrame) {
            keyFrameDueNanos = packet.arrivalNanos + keyFrameNanos;
        }
        if (!isDescribed()) {
            int payload = RtpHeader.payloadOffset(packet.bytes, packet.offset);
            h264.onPayload(packet.bytes, payload,
                    RtpHeader.payloadLength(packet.bytes, packet.offset, packet.length));
        }
    }

    private boolean mayBegin(ForwardedTrack track, PacketBuffer packet) {
        if (packet.isEmpty() || track.isRefused()) {
            return false;
        }
        if (track.goesOn()) {
            return track == audio || packet.keyFrame; // the receiver has both clocks
        }
        boolean alone = track.waitedNanos(packet.arrivalNanos) >= PATIENCE_NANOS;
        if (track == audio) {
            return alone || audio.hasClock() && (video == null || video.isFlowing());
        }
        return packet.keyFrame && (alone || video.hasClock() && (audio == null || audio.hasClock()));
    }

    /** The sender has told its clock, as it belongs to the packets that follow. */
    public void onClock(MediaKind kind, long ntp, long rtp, long arrivalNanos) {
        ForwardedTrack track = kind == MediaKind.AUDIO ? audio : video;
        if (track == null) {
            return;
        }
        if (!track.hasClock() && video != null && !video.isFlowing()) {
            keyFrameDueNanos = arrivalNanos; // it may be the one that was waited for
        }
        track.onClock(ntp, rtp, arrivalNanos);
    }

    /** Time has passed. True: the sender is to be asked for a key frame. */
    public boolean onTime(long nowNanos) {
        boolean reports = nowNanos - reportDueNanos >= 0;
        for (ForwardedTrack track : tracks) {
            boolean knocks = track.isRefused() || reports && !track.isFlowing();
            if (knocks && track.knock(nowNanos)) {
                keyFrameDueNanos = nowNanos;
            }
            if (reports) {
                track.report(nowNanos);
            }
        }
        reportDueNanos = reports ? nowNanos + REPORT_NANOS : reportDueNanos;
        if (video == null || video.isRefused() || nowNanos - keyFrameDueNanos < 0) {
            return false;
        }
        keyFrameDueNanos = nowNanos + keyFrameNanos;
        return true;
    }

    /** Nothing more comes. */
    public void end(long nowNanos) {
        for (ForwardedTrack track : tracks) {
            track.end(nowNanos);
        }
    }
}

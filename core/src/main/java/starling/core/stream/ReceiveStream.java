package starling.core.stream;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import starling.core.buffer.PacketBuffer;
import starling.core.codec.KeyFrames;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.ReceiveTrack;
import starling.core.rtcp.NtpTime;
import starling.core.rtcp.ReportBlock;
import starling.core.rtp.RtpHeader;
import starling.core.rtp.Rtx;
import starling.core.rtp.SeqUnwrapper;

/**
 * One incoming track: its media SSRC together with the retransmissions that come on its RTX SSRC. Numbers packets without
 * wrapping, finds duplicates and losses, asks for missing packets, and keeps what receiver reports tell (RFC 3550 6.4).
 * Belongs to one event loop; allocates nothing per packet.
 *
 * <p>Loss is judged by sequence numbers alone: a sender that pauses (DTX, muted) loses nothing.
 *
 * <p>A packet without media gets a number, too, and becomes {@linkplain PacketBuffer#isEmpty() empty}: a browser pads with such
 * packets to probe the bandwidth, and the streams that forward this one must leave their numbers out
 * ({@link SendStream#skip}).
 */
public final class ReceiveStream {
    public static final long OUTAGE_NANOS = NackTracker.OUTAGE_MILLIS * 1_000_000L;
    /** The packet was received before. */
    public static final long DUPLICATE = -1;
    /** The packet is so far behind that nobody knows whether it was received before. */
    public static final long TOO_OLD = -2;
    /** An RTX packet without an original packet in it: an empty one that probes the bandwidth. */
    public static final long PADDING_ONLY = -3;
    /** Not a valid RTP packet. */
    public static final long MALFORMED = -4;

    /** Numbers start one cycle up, so that what the first packet overtook is not negative. */
    private static final long FIRST_CYCLE = 65_536;
    private static final int MAX_NACK_SIZE = 512;

    /** Only the end of an outage's audio is requested. Viewers cannot use the rest, and libwebrtc would send it before any video. */
    private static final int OUTAGE_AUDIO_PACKETS = 10;
    /** After an outage, video resumes up to that much later than audio or RTCP. */
    private static final long RESUME_NANOS = 3_000_000_000L;

    private final ReceiveTrack track;
    private final long ssrc;
    private final boolean keyFramesByDescriptor;
    private final SeqUnwrapper unwrapper = new SeqUnwrapper(FIRST_CYCLE);
    private final SequenceWindow window = new SequenceWindow();
    private final Jitter jitter;
    private final NackTracker nacks;
    private final ReceiveCounters counters = new ReceiveCounters();

    /** Null unless the codec can have B-frames. */
    private final @Nullable FrameOrder frameOrder;
    private long firstSeq = -1;

    /** When the packet with the highest number arrived, and its RTP timestamp; -1 if another node has received it. */
    private long newestNanos;
    private long newestTimestamp = -1;
    /** The latest time in which nothing at all came from the sender. */
    private long silenceStartNanos;
    private long silenceEndNanos = Long.MIN_VALUE / 2;
    private long highestReceived;
    private long expectedBefore;
    private long receivedBefore;
    private int leastFraction;
    private boolean senderReported;
    private long senderReportNtp;
    private long senderReportAt;

    /** @param ssrc of the media, from the answer or learned from the first packet */
    public ReceiveStream(ReceiveTrack track, long ssrc) {
        this.track = track;
        this.ssrc = ssrc;
        this.keyFramesByDescriptor = KeyFrames.isVp8WithDescriptor(track.codec(), track.extensionBits());
        this.nacks = new NackTracker(track.rtx().exists(), track.kind() == MediaKind.AUDIO);
        this.jitter = new Jitter(track.codec().clockRate());
        this.frameOrder = track.codec() == Codec.H264 || track.codec() == Codec.H265 ? new FrameOrder() : null;
    }

    /** Goes on with the numbers that another node has given, and asks for what neither has got. */
    public ReceiveStream(ReceiveTrack track, ReceiveState state, long nowNanos) {
        this(track, state.ssrc());
        unwrapper.resume(state.highest());
        newestNanos = nowNanos;
        window.resume(state.highest(), state.missing());
        state.missing().forEach(seq -> nacks.onGap(seq, seq + 1, nowNanos));
    }

    /** For another node; empty before the first packet. */
    public Optional<ReceiveState> state() {
        return unwrapper.started()
                ? Optional.of(new ReceiveState(ssrc, window.highest(), nacks.awaited()))
                : Optional.empty();
    }

    public ReceiveTrack track() {
        return track;
    }

    /**
     * A decrypted packet of the media SSRC. Learns its number, and whether it begins a key frame.
     *
     * @return its number, {@code >= 0}, or one of the negative constants: then it is to be dropped
     */
    public long onRtp(PacketBuffer p, long nowNanos) {
        byte[] b = p.bytes;
        int off = p.offset;
        if (!RtpHeader.isValid(b, off, p.length)) {
            return MALFORMED;
        }
        long highest = window.highest();
        long seq = unwrapper.unwrap(RtpHeader.sequenceNumber(b, off));
        if (firstSeq < 0) {
            firstSeq = seq;
        }
        // Audio has no RTX. Its retransmissions must not hide the loss from the sender and the operator.
        boolean lateAudio = seq < highest && track.kind() == MediaKind.AUDIO;
        if (lateAudio && nacks.isAnswer(seq, nowNanos)) {
            counters.retransmitted++;
        } else if (!lateAudio || window.lacks(seq)) { // else RED has recovered it
            counters.packets++;
        }
        counters.bytes += p.length;
        if (seq > highestReceived) {
            highestReceived = seq;
            jitter.onPacket(RtpHeader.timestamp(b, off), nowNanos);
        }
        return accept(p, seq, highest, false, nowNanos);
    }

    /**
     * A decrypted packet of the RTX SSRC: becomes the original packet in place (offset and length change).
     *
     * @return as {@link #onRtp}; {@link #PADDING_ONLY} is the usual fate of bandwidth probes
     */
    public long onRtx(PacketBuffer p, long nowNanos) {
        if (!RtpHeader.isValid(p.bytes, p.offset, p.length)) {
            return MALFORMED;
        }
        if (!Rtx.unwrap(p, track.media().payloadType(), ssrc)) {
            return PADDING_ONLY;
        }
        if (!unwrapper.started()) {
            return TOO_OLD;
        }
        long highest = window.highest();
        long seq = unwrapper.unwrap(RtpHeader.sequenceNumber(p.bytes, p.offset));
        return accept(p, seq, highest, true, nowNanos);
    }

    /** Whether a packet of the media SSRC is newer than all before. */
    public boolean isNewest(PacketBuffer p) {
        return nearest(p) > window.highest();
    }

    /** Whether the packet that was sent so many before this one is missing. Those before the stream's first packet are not. */
    public boolean lacksBefore(PacketBuffer p, int back) {
        long seq = nearest(p) - back;
        return firstSeq >= 0 && seq > firstSeq && window.lacks(seq);
    }

    private long nearest(PacketBuffer p) {
        return window.highest() + (short) (RtpHeader.sequenceNumber(p.bytes, p.offset) - window.highest());
    }

    /**
     * A missing packet, made from a redundant block of a later one. It still counts as lost.
     *
     * @return as {@link #onRtp}
     */
    public long onRedundant(PacketBuffer p, long nowNanos) {
        long highest = window.highest();
        return accept(p, unwrapper.unwrap(RtpHeader.sequenceNumber(p.bytes, p.offset)), highest, false, nowNanos);
    }

    private long accept(PacketBuffer p, long seq, long highest, boolean retransmitted, long nowNanos) {
        int state = window.add(seq);
        if (state == SequenceWindow.TOO_OLD) {
            return TOO_OLD;
        }
        if (state == SequenceWindow.DUPLICATE) {
            return DUPLICATE;
        }
        if (seq > highest) {
            long timestamp = RtpHeader.timestamp(p.bytes, p.offset);
            if (seq - highest > 1 && highest >= 0 && track.feedback().nack()) {
                onGap(highest + 1, seq, timestamp, nowNanos);
            }
            newestNanos = nowNanos;
            newestTimestamp = timestamp;
        } else {
            nacks.onArrival(seq, retransmitted, nowNanos);
        }
        p.sequence = seq;
        p.keyFrame = false;
        int payload = RtpHeader.payloadLength(p.bytes, p.offset, p.length);
        if (payload <= 0 || RtpHeader.payloadType(p.bytes, p.offset) != track.media().payloadType()) {
            p.length = 0;
            return seq;
        }
        p.keyFrame = keyFramesByDescriptor
                ? KeyFrames.isKeyFrameByDescriptor(p.bytes, p.offset, payload)
                : track.kind() == MediaKind.VIDEO
                        && KeyFrames.isKeyFrame(track.codec(), p.bytes, RtpHeader.payloadOffset(p.bytes, p.offset),
                                payload);
        if (p.keyFrame) {
            counters.keyFrames++;
            nacks.onKeyFrame(seq);
        }
        if (frameOrder != null && RtpHeader.marker(p.bytes, p.offset)) {
            frameOrder.onFrame(seq, RtpHeader.timestamp(p.bytes, p.offset));
        }
        return seq;
    }

    /** Nothing at all has come from the sender for over {@link #OUTAGE_NANOS}. Call it before the packet that ends the silence. */
    public void onSilence(long startNanos, long nowNanos) {
        silenceStartNanos = startNanos;
        silenceEndNanos = nowNanos;
    }

    /**
     * Without a silence, a long gap is ordinary loss after a still screen. Timestamps also show an outage whose first packets the network has
     * queued and delivered late.
     */
    private void onGap(long from, long to, long timestamp, long nowNanos) {
        long silenceNanos = nowNanos - silenceEndNanos > RESUME_NANOS ? 0 : nowNanos - silenceStartNanos;
        if (track.kind() == MediaKind.AUDIO) {
            nacks.onGap(silenceNanos > 0 ? Math.max(from, to - OUTAGE_AUDIO_PACKETS) : from, to, nowNanos);
            return;
        }
        long ticks = newestTimestamp < 0 ? 0 : (int) (timestamp - newestTimestamp);
        long spanNanos = Math.max(nowNanos - newestNanos, ticks * 1_000_000_000L / track.codec().clockRate());
        nacks.onGap(from, to, Math.min(spanNanos, silenceNanos), nowNanos);
    }

    /** Returns the length of a long gap in the video once, and otherwise 0. Call it before {@link #pollNacks}. */
    public long pollOutageNanos() {
        return nacks.pollOutageNanos();
    }

    /** The packets that the outage has cost are requested from that time on, unless a key frame comes first. */
    public void postponeNacks(long untilNanos) {
        nacks.postpone(untilNanos);
    }

    /** Whether the sender has lately sent frames out of display order. */
    public boolean hasBFrames() {
        return frameOrder != null && frameOrder.hasBFrames();
    }

    /**
     * A sender report about the media SSRC.
     *
     * @param ntp NTP time of the report
     */
    public void onSenderReport(long ntp, long nowNanos) {
        senderReported = true;
        senderReportNtp = ntp;
        senderReportAt = nowNanos;
    }

    /** Reports claim at least this loss from now on, which makes an Opus encoder add in-band FEC. */
    public void reportAtLeast(int lossPercent) {
        leastFraction = (lossPercent << 8) / 100;
    }

    /** Writes a report block (RFC 3550 6.4.1) about the time since the last one; 0 bytes if nothing was received yet. */
    public int writeReceiverReportBlock(byte[] b, int off, long nowNanos) {
        if (firstSeq < 0) {
            return 0;
        }
        long expected = highestReceived - firstSeq + 1;
        long expectedNow = expected - expectedBefore;
        long lostNow = expectedNow - (counters.packets - receivedBefore);
        expectedBefore = expected;
        receivedBefore = counters.packets;
        int fraction = expectedNow <= 0 || lostNow <= 0 ? 0 : (int) Math.min(255, (lostNow << 8) / expectedNow);
        long lastReport = senderReported ? NtpTime.middle(senderReportNtp) : 0;
        long delay = senderReported ? NtpTime.toUnits(nowNanos - senderReportAt) : 0;
        return ReportBlock.write(b, off, ssrc, Math.max(fraction, leastFraction), packetsLost(),
                highestReceived - FIRST_CYCLE, jitter.value(),
                lastReport, delay);
    }

    /** Writes one NACK for what is due, or nothing (0). Call again while {@link #nextNackDeadlineNanos} has passed. */
    public int pollNacks(byte[] b, int off, long senderSsrc, long nowNanos) {
        return nacks.poll(b, off, MAX_NACK_SIZE, senderSsrc, ssrc, nowNanos);
    }

    /** When {@link #pollNacks} has something to do; {@link Long#MAX_VALUE} = nothing is missing. */
    public long nextNackDeadlineNanos() {
        return nacks.nextDeadlineNanos();
    }

    /** True once after packets were given up that only a key frame makes up for: tell the {@link KeyframeGate}. */
    public boolean pollKeyFrameRequest() {
        return nacks.pollKeyFrame() && track.kind() == MediaKind.VIDEO;
    }

    /** The connection's round-trip time measured elsewhere; without it the answers to NACKs are measured. */
    public void setRoundTripNanos(long nanos) {
        nacks.setRoundTripNanos(nanos);
    }

    /** Packets of the media SSRC that did not come; those recovered by RTX count as lost here (RFC 3550 A.3). */
    public long packetsLost() {
        return firstSeq < 0 ? 0 : highestReceived - firstSeq + 1 - counters.packets;
    }

    /** Packets asked for by NACK, repeats included. */
    public long packetsAskedFor() {
        return nacks.asked();
    }

    public ReceiveCounters counters() {
        return counters;
    }
}

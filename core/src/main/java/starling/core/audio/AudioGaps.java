package starling.core.audio;

import starling.core.buffer.PacketBuffer;
import starling.core.rtp.RtpHeader;
import starling.core.stream.ReceiveStream;

/** Tells lost audio from lost padding, which browsers send between frames to probe the bandwidth and never retransmit. Not thread safe. */
public final class AudioGaps {
    /** Sequence numbers that are looked at before a packet. */
    private static final int REACH = 64;
    /** 120 ms, the longest Opus packet. */
    private static final int MAX_SAMPLES = 5760;
    private static final int SAMPLES_PER_MILLISECOND = 48;

    private final ReceiveStream stream;
    private long newestSequence = -1;
    private int newestTimestamp;
    private long newestArrivalNanos;
    /** The duration of a packet, 20 ms at first. It is taken from timestamps, because the payload may be encrypted. */
    private int samples = 960;
    private int previousStep;
    private long lostPadding;

    public AudioGaps(ReceiveStream stream) {
        this.stream = stream;
    }

    /** Takes the newest packet with audio, and returns how many packets of audio are missing just before it. */
    public int onNewest(PacketBuffer packet) {
        byte[] b = packet.bytes;
        int missing = 0;
        for (int back = 1; back <= REACH && back < packet.sequence - newestSequence; back++) {
            missing += stream.lacksBefore(packet, back) ? 1 : 0;
        }
        int timestamp = (int) RtpHeader.timestamp(b, packet.offset);
        int step = timestamp - newestTimestamp;
        if (missing == 0 && newestSequence >= 0 && step > 0 && step <= MAX_SAMPLES) {
            samples = step == previousStep ? step : Math.min(samples, step); // a single longer step is a DTX pause
        }
        int audio = Math.max(0, Math.min(missing, step / samples - 1));
        lostPadding += missing - audio;
        newestSequence = packet.sequence;
        newestTimestamp = timestamp;
        newestArrivalNanos = packet.arrivalNanos;
        previousStep = step;
        return audio;
    }

    /** How long after its time a packet has arrived that is older than the newest. */
    public long latenessNanos(PacketBuffer packet) {
        return newestSequence < 0 ? 0 : packet.arrivalNanos - newestArrivalNanos + nanosUntil(packet, newestTimestamp);
    }

    /** The media time from a packet to an RTP timestamp; 0 if that is not later. */
    static long nanosUntil(PacketBuffer packet, int timestamp) {
        int ahead = timestamp - (int) RtpHeader.timestamp(packet.bytes, packet.offset);
        return Math.max(0, ahead) * 1_000_000L / SAMPLES_PER_MILLISECOND;
    }

    public long lostPadding() {
        return lostPadding;
    }
}

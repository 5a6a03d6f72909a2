package starling.core.audio;

import starling.core.buffer.PacketBuffer;
import starling.core.codec.OpusLength;
import starling.core.rtp.RtpHeader;
import starling.core.stream.ReceiveStream;

/** Tells lost audio from lost padding, which browsers send between frames to probe the bandwidth and never retransmit. Not thread safe. */
public final class AudioGaps {
    /** Sequence numbers that are looked at before a packet. */
    private static final int REACH = 64;

    private final ReceiveStream stream;
    private long newestSequence = -1;
    /** The RTP timestamp at which the newest packet's audio ends. */
    private int end;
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
        int samples = OpusLength.samples(b, RtpHeader.payloadOffset(b, packet.offset),
                RtpHeader.payloadLength(b, packet.offset, packet.length));
        int audio = samples == 0 ? missing : Math.max(0, Math.min(missing, (timestamp - end) / samples));
        lostPadding += missing - audio;
        newestSequence = packet.sequence;
        end = timestamp + samples;
        return audio;
    }

    public long lostPadding() {
        return lostPadding;
    }
}

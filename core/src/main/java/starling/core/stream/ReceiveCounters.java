package starling.core.stream;

/** What a {@link ReceiveStream} counted; read on its loop. */
public final class ReceiveCounters {
    long packets;
    long bytes;
    long retransmitted;
    long keyFrames;

    ReceiveCounters() {}

    /** Packets of the media SSRC, duplicates included. */
    public long packets() {
        return packets;
    }

    /** Their bytes with RTP header, without SRTP's. */
    public long bytes() {
        return bytes;
    }

    /** Audio packets that came on request, on the media SSRC. They are not among {@link #packets}. */
    public long retransmitted() {
        return retransmitted;
    }

    public long keyFrames() {
        return keyFrames;
    }
}

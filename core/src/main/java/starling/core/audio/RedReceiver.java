package starling.core.audio;

import starling.core.buffer.PacketBuffer;
import starling.core.media.HeaderExtension;
import starling.core.rtp.RedReader;
import starling.core.rtp.RtpHeader;
import starling.core.stream.ReceiveStream;

/**
 * Recovers the lost packets of one incoming audio stream from RED. A block has a timestamp but no sequence number, and browsers send padding
 * between audio packets. So a block is needed if its timestamp is new, and takes the nearest missing number. That may be the number of lost
 * padding; the real packet is then a duplicate if it still comes. Not thread safe.
 */
public final class RedReceiver {
    /** More than a second of audio, which is as late as a retransmission comes. */
    private static final int REMEMBERED = 128;
    /** In a row. One odd packet does not cost a sender its RED. */
    private static final int MAX_BAD_PACKETS = 3;

    private final RedReader reader = new RedReader();
    private final ReceiveStream stream;
    private final int[] timestamps = new int[REMEMBERED];
    private long received;
    private int newest;
    private int first;
    /** Of the primary block of the previous RED packet. */
    private int primaryTimestamp;
    private int primaryHash;
    private int badPackets;

    public RedReceiver(ReceiveStream stream) {
        this.stream = stream;
    }

    /** Parses a RED packet; false if it is malformed. Then call {@link #recover} until it returns false, and {@link #unwrap}. */
    public boolean read(PacketBuffer carrier, int opusPayloadType) {
        if (!reader.read(carrier, opusPayloadType)) {
            boolean padding = RtpHeader.payloadLength(carrier.bytes, carrier.offset, carrier.length) == 0;
            badPackets += padding ? 0 : 1;
            return false;
        }
        if (reader.blocks() > 0 && reader.timestamp(carrier, 1) == primaryTimestamp) {
            badPackets = reader.hash(carrier, 1) == primaryHash ? 0 : badPackets + 1;
        }
        primaryTimestamp = (int) RtpHeader.timestamp(carrier.bytes, carrier.offset);
        primaryHash = reader.hash(carrier, 0);
        return true;
    }

    /** Whether the sender seems to encrypt its RED: the headers are malformed, or they are clear but the blocks repeat nothing. */
    public boolean looksEncrypted() {
        return badPackets >= MAX_BAD_PACKETS;
    }

    /**
     * Makes a packet of the oldest block that is missing, and enters it into the stream.
     *
     * @return false if there is none
     */
    public boolean recover(PacketBuffer carrier, PacketBuffer out, long nowNanos) {
        int oldest = 0;
        int distance = 0;
        for (int back = 1; back <= reader.blocks(); back++) {
            if (reader.length(back) > 0 && lacks(reader.timestamp(carrier, back))) {
                int next = distance + 1;
                while (next <= RedBlocks.REACH && !stream.lacksBefore(carrier, next)) {
                    next++;
                }
                oldest = next <= RedBlocks.REACH ? back : oldest;
                distance = next <= RedBlocks.REACH ? next : distance;
            }
        }
        if (oldest == 0) {
            return false;
        }
        reader.recover(carrier, oldest, HeaderExtension.AUDIO_LEVEL.bit(), out);
        RtpHeader.setSequenceNumber(out.bytes, out.offset, RtpHeader.sequenceNumber(out.bytes, out.offset) - distance);
        return stream.onRedundant(out, nowNanos) >= 0;
    }

    public void unwrap(PacketBuffer carrier) {
        reader.unwrap(carrier);
    }

    /** Audio from before the first packet is not missing: the sender may have been muted then. */
    private boolean lacks(int timestamp) {
        return received > 0 && (received > REMEMBERED || timestamp - first > 0) && !has(timestamp);
    }

    /**
     * Notes a packet with audio, received or recovered.
     *
     * @return false if it is late, and its audio was recovered under another number
     */
    public boolean onAudio(PacketBuffer packet, boolean late) {
        int timestamp = (int) RtpHeader.timestamp(packet.bytes, packet.offset);
        if (late && has(timestamp)) {
            return false;
        }
        first = received == 0 ? timestamp : first;
        newest = received == 0 || timestamp - newest > 0 ? timestamp : newest;
        timestamps[(int) (received++ % REMEMBERED)] = timestamp;
        return true;
    }

    private boolean has(int timestamp) {
        for (int i = 1; i <= Math.min(received, REMEMBERED) && timestamp - newest <= 0; i++) {
            if (timestamps[(int) ((received - i) % REMEMBERED)] == timestamp) {
                return true;
            }
        }
        return false;
    }
}

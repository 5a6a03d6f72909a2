package starling.core.stream;

import java.util.Optional;
import starling.core.codec.PictureIds;

/**
 * How far a {@link SendStream} has come, for another node that goes on with it.
 *
 * @param firstSequence and {@code nextSequence}: outgoing numbers, without wrapping
 * @param timestamp the newest sent; -1: none yet
 * @param silentNanos since that one came from its sender
 * @param place empty: it goes on with a key frame
 */
public record SendState(long firstSequence, long nextSequence, int rtxSequence, long timestamp, long silentNanos,
        boolean frameEnded, int pictureIds, long packets, long octets, Optional<Place> place) {
    /**
     * Where it is in its source, whose packets have the same numbers on every node.
     *
     * @param from number of the first packet that went out with this {@code sequenceOffset}
     * @param highest of the newest that went out or was left out
     */
    public record Place(long from, long highest, long sequenceOffset, long timestampOffset, int pictureIdStep) {}

    /** The state of a standby, whose first packet and first retransmission have these SRTP indices. */
    public SendState skippedTo(long index, long rtxIndex) {
        return new SendState(firstSequence, nextSequence + ((index - nextSequence) & 0xFFFF),
                (int) (rtxIndex - 1) & 0xFFFF, timestamp, silentNanos, true, pictureIds, packets, octets,
                Optional.empty());
    }

    /** The state of a checkpoint of this age. The owner has sent more frames since, and a receiver drops those with an old number. */
    public SendState after(long nanos) {
        return new SendState(firstSequence, nextSequence, rtxSequence, timestamp, silentNanos + nanos, frameEnded,
                PictureIds.after(pictureIds, nanos), packets, octets, place);
    }
}

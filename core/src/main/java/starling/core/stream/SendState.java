package starling.core.stream;

import java.util.Optional;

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
}

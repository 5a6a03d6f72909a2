package starling.media.streaming;

/**
 * What a node counts of audio streaming: the first two at this moment, the others since its start.
 *
 * @param streams connections that are to be streamed
 * @param broken those of them whose stream has failed and does not work again
 * @param droppedPackets as the gateway did not take them within a second
 * @param failures attempts that have failed
 */
public record StreamingCounts(int streams, int broken, long sentPackets, long droppedPackets, long results,
        long failures) {
    public static final StreamingCounts NONE = new StreamingCounts(0, 0, 0, 0, 0, 0);
}

package starling.media.port;

/**
 * What a node counts of its recordings.
 *
 * @param waitingBytes memory taken at this moment by what is not written yet
 * @param lostPackets since the start, as the disk was too slow
 * @param lostPictures since the start, as they took too much memory, or came before the first key frame of a part
 * @param unfinished archives and reports that this node still has to write
 * @param stranded archives that could not be finished and wait for the next start
 */
public record RecordingCounts(long waitingBytes, long lostPackets, long lostPictures, int unfinished, int stranded) {
    public static final RecordingCounts NONE = new RecordingCounts(0, 0, 0, 0, 0);
}

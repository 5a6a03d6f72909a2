package starling.media.port;

/**
 * What a node counts of its recordings.
 *
 * @param waitingBytes memory taken at this moment by what is not written yet
 * @param lostPackets since the start, as the disk was too slow
 * @param lostPictures since the start, as they took too much memory
 * @param unfinished archives and reports that this node still has to write
 */
public record RecordingCounts(long waitingBytes, long lostPackets, long lostPictures, int unfinished) {}

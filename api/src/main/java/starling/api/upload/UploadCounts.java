package starling.api.upload;

/**
 * What waits for the bucket now, and what has happened since the node started.
 *
 * @param files that have arrived, and {@code bytes} their size
 */
public record UploadCounts(long waitingFiles, long waitingBytes, long files, long bytes, long failures) {
    public static final UploadCounts NONE = new UploadCounts(0, 0, 0, 0, 0);
}

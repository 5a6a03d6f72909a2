package starling.api.upload;

import java.util.Optional;

/** A node's uploads, as metrics and draining see them. The defaults describe a node without a bucket. Any thread may call. */
public interface UploadQueue {

    /**
     * @param files that are not in the bucket yet
     * @param scanned false: {@code archive_dir} may have files that are not counted yet
     * @param failure why the last attempt failed; empty if nothing is failing
     */
    record Pending(long files, boolean scanned, String failure) {}

    UploadCounts counts();

    /** Empty without a bucket. */
    default Optional<Pending> pending() {
        return Optional.empty();
    }

    /** Scans {@code archive_dir} and retries what has failed, without the usual pauses. */
    default void retryNow() {}
}

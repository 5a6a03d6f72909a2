package starling.media.members;

import starling.core.id.ConnectionId;

/** Shows what connections of this node send and get, packet by packet. Any thread; never blocks. */
public interface CapturePort {
    /** Begins; the first part has no packets yet. */
    CapturedPart start(CaptureOrder order);

    /**
     * What has come since the last part. Who does not ask for ten seconds wants no more.
     *
     * @param stop whether it is to end: then only what was captured until now follows, in one part or more
     */
    CapturedPart next(ConnectionId connection, String capture, boolean stop);
}

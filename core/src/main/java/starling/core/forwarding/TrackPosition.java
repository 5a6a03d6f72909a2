package starling.core.forwarding;

import starling.core.media.MediaKind;

/**
 * Where a forwarded track stands, so that another node can go on as the same sender.
 *
 * @param number the newest sequence number sent; -1: there was none, and what follows means nothing
 * @param timestamp of that packet
 * @param encoding that it was of
 * @param sourceTimestamp that it had come with
 * @param arrivalNanos when it had come
 */
public record TrackPosition(MediaKind kind, long ssrc, int number, long timestamp, int encoding, long sourceTimestamp,
        long arrivalNanos) {}

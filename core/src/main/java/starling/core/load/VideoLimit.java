package starling.core.load;

import starling.core.codec.PacketLayer;
import starling.core.media.WantedEncodings;

/** How much of one video track an overloaded loop forwards to one receiver, from everything down to nothing. */
public enum VideoLimit {
    NONE(2, PacketLayer.TOP),
    MEDIUM_SIZE(1, PacketLayer.TOP),
    SMALL_SIZE(0, PacketLayer.TOP),
    TWO_TEMPORAL_LAYERS(0, 1),
    BASE_LAYER(0, 0),
    PAUSED(WantedEncodings.NONE, 0);

    /** Usual for browsers: each size takes a third of the next, and the temporal layers add up to 50, 70 and 100 %. */
    private static final int SIZE_FACTOR = 3;
    private static final int[] TEMPORAL_PERCENT = {50, 70, 100};

    private final int size;
    private final int temporal;

    VideoLimit(int size, int temporal) {
        this.size = size;
        this.temporal = temporal;
    }

    /** The largest simulcast encoding or spatial layer that remains of those up to {@code wanted}. */
    public int size(int wanted) {
        return Math.min(wanted, size);
    }

    /** The highest temporal layer that remains of those up to {@code wanted}. */
    public int temporal(int wanted) {
        return Math.min(wanted, temporal);
    }

    /** An estimate of what remains of a track that takes {@code kbps} with this size and this highest temporal layer. */
    int kbps(int kbps, int ofSize, int ofTemporal) {
        int left = this == PAUSED ? 0 : kbps * TEMPORAL_PERCENT[temporal(ofTemporal)] / TEMPORAL_PERCENT[ofTemporal];
        for (int i = size(ofSize); i < ofSize; i++) {
            left /= SIZE_FACTOR;
        }
        return left;
    }
}

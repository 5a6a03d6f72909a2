package starling.core.load;

import starling.core.codec.PacketLayer;
import starling.core.media.WantedEncodings;

/** How much of one video track an overloaded loop forwards to one receiver, from everything down to nothing. */
public enum VideoLimit {
    NONE(2, PacketLayer.TOP), MEDIUM_SIZE(1, PacketLayer.TOP), SMALL_SIZE(0, PacketLayer.TOP), TWO_TEMPORAL_LAYERS(0,
            1), BASE_LAYER(0, 0), PAUSED(WantedEncodings.NONE, 0);

    /** Usual for browsers. */
    private static final int SINGLE_KBPS = 500;
    private static final int[] SIZE_KBPS = {150, 450, 1_350};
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

    /** What usually remains of a track with this size and this highest temporal layer. */
    int kbps(boolean hasSizes, int ofSize, int ofTemporal) {
        if (this == PAUSED) {
            return 0;
        }
        return (hasSizes ? SIZE_KBPS[size(ofSize)] : SINGLE_KBPS) * TEMPORAL_PERCENT[temporal(ofTemporal)]
                / TEMPORAL_PERCENT[ofTemporal];
    }
}

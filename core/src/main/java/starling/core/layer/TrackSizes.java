package starling.core.layer;

import starling.core.codec.PacketLayer;
import starling.core.media.SentEncodings;

/**
 * The sizes of a track, which clients call r0, r1 and r2: its simulcast encodings, or its spatial layers if it is sent as one encoding
 * that has several. Belongs to one event loop.
 */
public final class TrackSizes {
    private static final SentEncodings[] SPATIAL = {SentEncodings.SINGLE, new SentEncodings(2, 0b11),
            new SentEncodings(3, 0b111)};
    private static final LayerMeter NO_LAYERS = new LayerMeter();

    private SentEncodings encodings = SentEncodings.UNKNOWN;
    private LayerMeter layers = NO_LAYERS;

    public void encodings(SentEncodings sent) {
        encodings = sent;
    }

    /** @param ofEncoding the layers of one encoding; the others are taken to have the same */
    public void layers(LayerMeter ofEncoding) {
        layers = ofEncoding;
    }

    public LayerMeter layers() {
        return layers;
    }

    /** Whether at most one encoding is sent, so that a size can mean a spatial layer. */
    public boolean isSingleEncoding() {
        return Integer.bitCount(encodings.sent()) <= 1;
    }

    public boolean areSpatial() {
        return layers.spatialLayers() > 1 && isSingleEncoding();
    }

    /** The sizes that there are, and those that are sent. */
    public SentEncodings sent() {
        return areSpatial() ? SPATIAL[layers.spatialLayers() - 1] : encodings;
    }

    /** The size of an encoding up to a spatial layer. */
    public int of(int encoding, int spatial) {
        return encoding >= 0 && areSpatial() ? Math.min(spatial, layers.spatialLayers() - 1) : encoding;
    }

    /**
     * The bit rate of a size up to a temporal layer; 0 = unknown.
     *
     * @param encodingKbps what the sender's node has measured of the encoding with that number
     */
    public int kbps(int size, int temporal, int encodingKbps) {
        if (!layers.hasLayers() || !layers.isMeasured()) {
            return temporal == PacketLayer.TOP && !areSpatial() ? encodingKbps : 0;
        }
        if (areSpatial() || encodings.count() == 1) {
            return layers.kbps(size, temporal);
        }
        return (int) ((long) encodingKbps * layers.kbps(PacketLayer.TOP, temporal)
                / layers.kbps(PacketLayer.TOP, PacketLayer.TOP));
    }
}

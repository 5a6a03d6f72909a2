package starling.core.layer;

import starling.core.codec.PacketLayer;
import starling.core.media.WantedEncodings;

/**
 * What one receiver is to get of a track.
 *
 * @param encoding the simulcast encoding, 0 without simulcast; {@link WantedEncodings#NONE}: nothing
 * @param spatial the highest spatial layer, and {@code temporal} the highest temporal layer; {@link PacketLayer#TOP}: all
 */
public record LayerTarget(int encoding, int spatial, int temporal) {
    public static final LayerTarget NONE = new LayerTarget(WantedEncodings.NONE, PacketLayer.TOP, PacketLayer.TOP);
}

package starling.media.engine;

import starling.core.allocation.PictureReason;
import starling.core.id.ConnectionId;
import starling.core.media.WantedEncodings;

/**
 * What a client gets of one sender's video, at one moment.
 *
 * @param ssrc under which it gets that
 * @param simulcast whether the sender has several encodings or spatial layers
 * @param asked the largest encoding that the client is to get, and {@code current} the one it gets; {@link WantedEncodings#NONE}: none
 * @param kbps what that one takes
 * @param switches how often it was another one than before
 * @param temporalLayers how many of them it gets; 0: the sender has none
 */
public record ReceivedVideo(ConnectionId sender, long ssrc, boolean simulcast, int asked, int current,
        PictureReason reason, int kbps, int switches, int temporalLayers) {}

package starling.media.engine;

import java.util.List;
import java.util.Optional;
import starling.core.datachannel.ChannelOffer;
import starling.core.media.RemoteTransport;
import starling.core.media.SourceKey;
import starling.core.messaging.MessagingTerms;

/**
 * What a node needs to be ready for the media of a connection that comes. Crosses nodes.
 *
 * @param channels and {@code messaging}: as for {@link MediaNode#connect}
 * @param pictures that are fetched beforehand: those that the client gets, so that it goes on in the middle of them, and those of its own with
 *        whose past new receivers begin
 * @param turnPort of the client's TURN server over UDP, on the node where it began; 0: not known
 * @param network libwebrtc's number for the client's network in use; 0: not known
 */
public record ExpectedMedia(RemoteTransport remote, List<ChannelOffer> channels, Optional<MessagingTerms> messaging,
        List<Picture> pictures, int turnPort, int network) {
    /** @param highest number of its packets so far */
    public record Picture(SourceKey source, long highest) {}
}

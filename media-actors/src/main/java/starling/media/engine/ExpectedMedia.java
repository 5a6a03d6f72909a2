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
 * @param pictures that the client gets: fetched beforehand, so that it goes on in the middle of them
 */
public record ExpectedMedia(RemoteTransport remote, List<ChannelOffer> channels, Optional<MessagingTerms> messaging,
        List<SourceKey> pictures) {}

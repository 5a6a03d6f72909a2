package starling.api;

import java.io.IOException;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import starling.api.start.NodeStart;
import starling.api.start.OwnAddresses;
import starling.api.streaming.AudioStreams;
import starling.api.tls.ClientTls;
import starling.cluster.NodeListeners;
import starling.cluster.StarlingNode;
import starling.core.settings.MediaIpv6;
import starling.core.settings.NodeSettings;
import starling.media.engine.EngineSettings;
import starling.media.engine.node.EventLoopMediaNode;

/** The real node: event loops for media, actors, cluster. */
final class EventLoopNodeStart implements NodeStart {
    @Override
    public StarlingNode start(NodeSettings settings, InetAddress advertised, Optional<MediaIpv6> ipv6, int loops,
            Supplier<SSLContext> tls, NodeListeners listeners) throws IOException {
        Optional<SSLContext> gatewayTls = new ClientTls(ClientTls.AUDIO_STREAMING, settings.audioStreaming().tls())
                .context();
        EventLoopMediaNode media = EventLoopMediaNode.start(EngineSettings.of(settings, advertised, ipv6, loops),
                InstantSource.system(), tls);
        media.follow(new OwnAddresses(settings.network()));
        AudioStreams streams = new AudioStreams(settings.audioStreaming(), gatewayTls,
                (connection, tap) -> media.tap(connection, loop -> tap));
        return StarlingNode.start(settings, media, listeners.and(streams.events(), vanished -> {}).streaming(streams));
    }
}

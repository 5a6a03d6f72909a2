package starling.api.streaming;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import javax.net.ssl.SSLContext;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.media.MediaKind;
import starling.core.member.Member;
import starling.core.member.SpeechTerms;
import starling.core.settings.AudioStreamingSettings;
import starling.media.engine.MediaTap;
import starling.media.engine.Tapping;
import starling.media.port.NodeEvents;
import starling.media.streaming.AudioStreamingPort;
import starling.media.streaming.AudioStreamingPort.Subscription;
import starling.media.streaming.SoundQueue;
import starling.media.streaming.StreamingCounts;

/** The audio streaming of a node ({@code docs/speech.md}). Without a gateway it has no threads, and only passes on other nodes' results. */
public final class AudioStreams implements AudioStreamingPort {
    /** What a packet may wait for the pump. With headers all that have waited share a write. */
    private static final Duration WITH_HEADERS = Duration.ofMillis(20);
    /** Over TLS a write costs nearly twice as much ({@link DirectWrites}), so there are half as many. */
    private static final Duration WITH_HEADERS_AND_TLS = Duration.ofMillis(40);
    /** Without headers each goes alone, and those that have waited must be able to catch up, also packets of 10 ms. */
    private static final Duration ONE_BY_ONE = Duration.ofMillis(8);

    private record Gateway(SpeakerStream.Tools tools, StreamPump pump) {}

    private final String language;
    private final BiFunction<ConnectionId, MediaTap, Optional<Tapping>> taps;
    private final Subscriptions subscriptions;
    private final StreamingCounters counters = new StreamingCounters();
    private final Optional<Gateway> gateway;
    private final Map<ConnectionId, SpeakerStream> streams = new ConcurrentHashMap<>();

    /**
     * @param trust for an https gateway; empty: the machine's
     * @param taps has a connection's loop feed a tap; empty: there is no such connection
     */
    public AudioStreams(AudioStreamingSettings settings, Optional<SSLContext> trust,
            BiFunction<ConnectionId, MediaTap, Optional<Tapping>> taps) {
        this.language = settings.language();
        this.taps = taps;
        this.subscriptions = new Subscriptions(settings.resultPush());
        this.gateway = settings.url()
                .map(url -> new Gateway(
                        new SpeakerStream.Tools(settings, new GatewayClient(url, trust, settings.timeout()), counters),
                        new StreamPump(interval(settings.header(), url))));
    }

    private static Duration interval(boolean header, URI url) {
        if (!header) {
            return ONE_BY_ONE;
        }
        return url.getScheme().equals("https") ? WITH_HEADERS_AND_TLS : WITH_HEADERS;
    }

    /** Is to be told what happens on the node. */
    public NodeEvents events() {
        return subscriptions;
    }

    @Override
    public boolean hasGateway() {
        return gateway.isPresent();
    }

    @Override
    public void begin(Member member, SessionId session, Listener listener) {
        Optional<String> code = member.capabilities().speech().orElse(SpeechTerms.NONE).streamedIn(language);
        if (gateway.isEmpty() || code.isEmpty() || !member.sends(MediaKind.AUDIO)) {
            return;
        }
        if (member.encrypted()) {
            listener.onFailed("the audio is end-to-end encrypted", false);
            return;
        }
        end(member.connectionId());
        SoundQueue queue = new SoundQueue();
        taps.apply(member.connectionId(), queue).ifPresent(tapping -> {
            SpeakerStream stream = new SpeakerStream(gateway.get().tools(),
                    new SpeakerStream.Speaker(member, session, code.get(), listener), queue, tapping);
            streams.put(member.connectionId(), stream);
            gateway.get().pump().add(stream);
        });
    }

    @Override
    public void end(ConnectionId connection) {
        Optional.ofNullable(streams.remove(connection)).ifPresent(SpeakerStream::end);
    }

    @Override
    public boolean isSubscribed(ConnectionId connection) {
        return subscriptions.isSubscribed(connection);
    }

    @Override
    public boolean subscribe(ChannelId channel, ConnectionId connection, boolean subscribed) {
        return subscriptions.put(channel, connection, subscribed);
    }

    @Override
    public List<Subscription> subscriptions(ChannelId channel, Optional<ConnectionId> after, int limit) {
        return subscriptions.list(channel, after, limit);
    }

    @Override
    public StreamingCounts counts() {
        return counters.counts(streams.size(), (int) streams.values().stream().filter(SpeakerStream::isBroken).count());
    }

    @Override
    public void close() {
        streams.keySet().forEach(this::end);
        gateway.ifPresent(open -> {
            open.pump().close();
            open.tools().client().close();
        });
    }
}

package starling.cluster;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import starling.core.buffer.PacketBuffer;
import starling.core.datachannel.ChannelOffer;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.media.LocalTransport;
import starling.core.media.MediaKind;
import starling.core.media.NegotiatedMedia;
import starling.core.media.RemoteTransport;
import starling.core.media.SendTrack;
import starling.core.media.Sparing;
import starling.core.media.TrackKey;
import starling.core.media.TransportKind;
import starling.core.media.WantedEncodings;
import starling.core.messaging.MessagingTerms;
import starling.core.rights.Sending;
import starling.core.rtp.RtpHeader;
import starling.core.signaling.Label;
import starling.media.engine.DatagramTap;
import starling.media.engine.MediaActivity;
import starling.media.engine.MediaCloseReason;
import starling.media.engine.MediaEvents;
import starling.media.engine.MediaLoad;
import starling.media.engine.MediaNode;
import starling.media.engine.MediaStats;
import starling.media.engine.MediaTap;
import starling.media.engine.NodeMediaStats;
import starling.media.engine.RelayEndpoint;
import starling.media.engine.Tapping;

/** Not the engine: a media node without sockets, whose clients are connected as soon as they have answered. */
final class ScriptedMediaNode implements MediaNode {
    /** What a capture has of packets. */
    static final int CAPTURED = 500;

    private final Map<ConnectionId, MediaEvents> sessions = new ConcurrentHashMap<>();
    private final Map<ConnectionId, Set<TrackKey>> blocked = new ConcurrentHashMap<>();
    private final Map<ConnectionId, Set<TrackKey>> offered = new ConcurrentHashMap<>();
    private final Map<ConnectionId, WantedEncodings> wanted = new ConcurrentHashMap<>();
    private final Map<ConnectionId, Integer> videoLimits = new ConcurrentHashMap<>();
    private final Optional<RelayEndpoint> endpoint;
    private volatile List<RelayEndpoint> peers = List.of();
    private volatile boolean closed;
    volatile MediaLoad load = MediaLoad.IDLE;
    final List<ConnectionId> keyFrameRequests = new CopyOnWriteArrayList<>();

    /** What goes on of those of whom that was said. */
    final Map<ConnectionId, Sending> restrictions = new ConcurrentHashMap<>();

    /** Who need not send a picture that nobody takes. */
    final Set<ConnectionId> spared = ConcurrentHashMap.newKeySet();

    /** The keys of the nodes where senders that have moved were said to be. */
    final Map<ConnectionId, Integer> located = new ConcurrentHashMap<>();
    /** The other connections are silent and stable. */
    final Map<ConnectionId, MediaActivity> activity = new ConcurrentHashMap<>();
    final Set<ConnectionId> sampled = ConcurrentHashMap.newKeySet();

    ScriptedMediaNode() {
        this.endpoint = Optional.empty();
    }

    /** One that exchanges media with other nodes there. */
    ScriptedMediaNode(RelayEndpoint endpoint) {
        this.endpoint = Optional.of(endpoint);
    }

    @Override
    public MediaLoad load() {
        return load;
    }

    /** The other nodes it was told of last. */
    List<RelayEndpoint> peers() {
        return peers;
    }

    @Override
    public Optional<RelayEndpoint> relayEndpoint() {
        return endpoint;
    }

    @Override
    public boolean relayPeers(Collection<RelayEndpoint> others) {
        peers = List.copyOf(others);
        return true;
    }

    @Override
    public void locate(ConnectionId connection, OptionalInt nodeKey) {
        nodeKey.ifPresentOrElse(key -> located.put(connection, key), () -> located.remove(connection));
    }

    /** The client sends this on its {@code rpc} data channel. */
    void call(ConnectionId connection, String json) {
        sessions.get(connection).dataChannelMessage(Label.RPC.channel(), json.getBytes(StandardCharsets.UTF_8));
    }

    boolean isClosed() {
        return closed;
    }

    int open() {
        return sessions.size();
    }

    @Override
    public LocalTransport open(ConnectionId connection, ChannelId channel, MediaEvents events) {
        sessions.put(connection, events);
        return new LocalTransport("ufrag", "passwordOfMoreThan22Letters", "AB" + ":CD".repeat(31),
                List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 40000)),
                List.of("turn:127.0.0.1:40000?transport=udp"), "user", "secret");
    }

    @Override
    public boolean connect(ConnectionId connection, RemoteTransport remote, List<ChannelOffer> channels,
            Optional<MessagingTerms> messaging) {
        sessions.get(connection).connected(TransportKind.TURN_UDP, 1_000_000);
        return true;
    }

    @Override
    public boolean send(ConnectionId connection, int channel, boolean text, byte[] message) {
        return true;
    }

    @Override
    public boolean negotiate(ConnectionId connection, NegotiatedMedia media) {
        offered.put(connection, media.sends().stream().map(SendTrack::source).collect(Collectors.toSet()));
        return true;
    }

    /** The tracks that a client has agreed to get. */
    Set<TrackKey> offered(ConnectionId connection) {
        return offered.getOrDefault(connection, Set.of());
    }

    /** What each client is to get nothing of, as it was said last. */
    Set<TrackKey> blocked(ConnectionId connection) {
        return blocked.getOrDefault(connection, Set.of());
    }

    @Override
    public boolean block(ConnectionId connection, Set<TrackKey> sources) {
        blocked.put(connection, Set.copyOf(sources));
        return true;
    }

    /** Which encodings each client was said to want, as it was said last. */
    WantedEncodings wanted(ConnectionId connection) {
        return wanted.getOrDefault(connection, WantedEncodings.BEST);
    }

    @Override
    public boolean want(ConnectionId connection, WantedEncodings encodings) {
        wanted.put(connection, encodings);
        return true;
    }

    /** What each client may send as video, kbit/s, as it was said last; 0 = nothing was. */
    int videoLimit(ConnectionId connection) {
        return videoLimits.getOrDefault(connection, 0);
    }

    @Override
    public boolean limitVideo(ConnectionId connection, int kbps) {
        videoLimits.put(connection, kbps);
        return true;
    }

    @Override
    public boolean restrict(ConnectionId connection, Sending sending) {
        restrictions.put(connection, sending);
        return true;
    }

    @Override
    public boolean spareUntaken(ConnectionId connection, Sparing sparing) {
        if (sparing != Sparing.NONE) {
            spared.add(connection);
        } else {
            spared.remove(connection);
        }
        return true;
    }

    @Override
    public boolean requestKeyFrame(ConnectionId connection, OptionalInt encoding) {
        keyFrameRequests.add(connection);
        return true;
    }

    /** Everybody has just said something when somebody wants to hear it. */
    @Override
    public Optional<Tapping> tap(ConnectionId connection, IntFunction<MediaTap> taps) {
        MediaTap tap = taps.apply(0);
        PacketBuffer packet = new PacketBuffer();
        for (int i = 0; i < 50; i++) {
            packet.reset();
            packet.length = RtpHeader.FIXED_SIZE + 1;
            RtpHeader.writeFixed(packet.bytes, packet.offset, 111, false, i, 960L * i, 1);
            packet.sequence = i;
            packet.arrivalNanos = System.nanoTime();
            tap.onPacket(MediaKind.AUDIO, packet);
        }
        return Optional.of(new Tapping() {
            @Override
            public void requestKeyFrame() {}

            @Override
            public void close() {}
        });
    }

    /** Everybody sends half a megabyte at once when somebody looks. */
    @Override
    public boolean capture(ConnectionId connection, Optional<DatagramTap> to) {
        DatagramTap.Way way = new DatagramTap.Way(TransportKind.DIRECT_UDP, new InetSocketAddress("127.0.0.1", 40000),
                new InetSocketAddress("127.0.0.1", 50000));
        to.ifPresent(tap -> {
            for (int i = 0; i < CAPTURED; i++) {
                tap.onDatagram(way, false, new byte[1_000], 0, 1_000);
            }
        });
        return true;
    }

    @Override
    public boolean close(ConnectionId connection) {
        MediaEvents events = sessions.remove(connection);
        if (events != null) {
            events.closed(MediaCloseReason.CLOSED, MediaStats.EMPTY);
        }
        return true;
    }

    @Override
    public CompletionStage<MediaStats> stats(ConnectionId connection) {
        return CompletableFuture.completedFuture(MediaStats.of(Map.of("rtp.total_sent_bytes", 17L)));
    }

    @Override
    public CompletionStage<Map<ConnectionId, MediaActivity>> activity(Collection<ConnectionId> connections) {
        sampled.addAll(connections);
        return CompletableFuture.completedStage(connections.stream().collect(Collectors.toMap(id -> id,
                id -> activity.getOrDefault(id, new MediaActivity(false, 0, List.of(), Map.of())))));
    }

    @Override
    public NodeMediaStats totals() {
        return new NodeMediaStats(Map.of());
    }

    @Override
    public void close() {
        closed = true;
    }
}

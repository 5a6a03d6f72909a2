package starling.media.actor.connection;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import starling.core.datachannel.ChannelOffer;
import starling.core.health.FlowHistory;
import starling.core.ice.IceCredentials;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.media.LocalTransport;
import starling.core.media.NegotiatedMedia;
import starling.core.media.RemoteTransport;
import starling.core.media.RtpLoss;
import starling.core.media.TrackKey;
import starling.core.media.WantedEncodings;
import starling.core.messaging.MessagingChannel;
import starling.core.messaging.MessagingTerms;
import starling.core.rights.Sending;
import starling.media.engine.MediaActivity;
import starling.media.engine.MediaEvents;
import starling.media.engine.MediaMoves;
import starling.media.engine.MediaNode;
import starling.media.engine.MediaStats;
import starling.media.engine.NodeMediaStats;
import starling.media.engine.SpeechEvents;
import starling.media.engine.SpeechOrder;

/** Not the engine: a media node without sockets, which writes down what it is told and fires what a test tells it to. */
public final class ScriptedMediaNode implements MediaNode {
    public final Set<ConnectionId> arriving = ConcurrentHashMap.newKeySet();
    private final List<String> calls = new ArrayList<>();
    private final Map<ConnectionId, MediaEvents> sessions = new ConcurrentHashMap<>();
    /** What each connection was last told to send and receive. */
    final Map<ConnectionId, NegotiatedMedia> tracks = new ConcurrentHashMap<>();
    /** What was ordered for channels with spotlight. */
    public final BlockingQueue<Optional<SpeechOrder>> speeches = new LinkedBlockingQueue<>();
    /** What flowed over the lines of connections. */
    public final Map<ConnectionId, FlowHistory<TrackKey>> flowed = new ConcurrentHashMap<>();
    /** Whether somebody has asked for that. */
    public volatile boolean looked;
    /** Connections, by one question. */
    public volatile int mostLookedAt;
    /** Its part in moves; empty: it exchanges no media with other nodes. */
    volatile Optional<MediaMoves> moves = Optional.empty();
    private volatile boolean full;

    /** From now on every command finds the loop's queue full, or not. */
    void full(boolean nowFull) {
        full = nowFull;
    }

    MediaEvents events(ConnectionId connection) {
        return sessions.get(connection);
    }

    public synchronized List<String> calls() {
        return List.copyOf(calls);
    }

    int open() {
        return sessions.size();
    }

    @Override
    public boolean isArriving(ConnectionId sender) {
        return arriving.contains(sender);
    }

    @Override
    public LocalTransport open(ConnectionId connection, ChannelId channel, MediaEvents events) {
        if (!accept("open " + channel)) {
            throw new IllegalStateException("the loop's queue is full");
        }
        sessions.put(connection, events);
        return new LocalTransport("ufrag", "passwordOfMoreThan22Letters", "AB" + ":CD".repeat(31),
                List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 40000)),
                List.of("turn:127.0.0.1:40000?transport=udp"), "user", "secret");
    }

    @Override
    public CompletionStage<Map<ConnectionId, Supplier<FlowHistory<TrackKey>>>> flows(
            Collection<ConnectionId> connections) {
        looked = true;
        mostLookedAt = Math.max(mostLookedAt, connections.size());
        return CompletableFuture.completedStage(connections.stream().filter(flowed::containsKey)
                .collect(Collectors.toMap(id -> id, id -> () -> flowed.get(id))));
    }

    @Override
    public boolean connect(ConnectionId connection, RemoteTransport remote, List<ChannelOffer> channels,
            Optional<MessagingTerms> messaging) {
        String labels = messaging.map(terms -> " " + terms.channels().stream().map(MessagingChannel::label).toList())
                .orElse("");
        return accept("connect " + remote.iceUfrag() + labels);
    }

    @Override
    public boolean send(ConnectionId connection, int channel, boolean text, byte[] message) {
        return accept("send " + channel + " " + DataChannelText.read(message).orElse("?"));
    }

    @Override
    public boolean negotiate(ConnectionId connection, NegotiatedMedia media) {
        tracks.put(connection, media);
        return accept("negotiate " + media.receives().size() + " " + media.sends().size());
    }

    @Override
    public boolean block(ConnectionId connection, Set<TrackKey> sources) {
        return accept("block " + sources.stream().map(TrackKey::trackId).sorted().toList());
    }

    @Override
    public boolean want(ConnectionId connection, WantedEncodings encodings) {
        return accept("want " + encodings.common() + " " + encodings.bySender());
    }

    @Override
    public boolean spotlight(ChannelId channel, Optional<SpeechOrder> order) {
        return !full && speeches.add(order);
    }

    @Override
    public boolean endSpotlight(ChannelId channel, SpeechEvents events) {
        return !full && speeches.add(Optional.empty());
    }

    @Override
    public boolean prepare(ConnectionId connection, int encoding) {
        return accept("prepare " + encoding);
    }

    @Override
    public boolean limitVideo(ConnectionId connection, int kbps) {
        return accept("limit " + kbps);
    }

    @Override
    public boolean restrict(ConnectionId connection, Sending sending) {
        return accept("restrict " + sending);
    }

    @Override
    public Optional<MediaMoves> moves() {
        return moves;
    }

    @Override
    public boolean restart(ConnectionId connection, IceCredentials own, IceCredentials client) {
        return accept("restart " + own.ufrag() + " " + client.ufrag());
    }

    @Override
    public boolean lose(ConnectionId connection, RtpLoss loss) {
        return accept("lose " + loss.incomingPercent() + " " + loss.outgoingPercent());
    }

    @Override
    public boolean requestKeyFrame(ConnectionId connection, OptionalInt encoding) {
        return accept("keyframe");
    }

    @Override
    public boolean close(ConnectionId connection) {
        return accept("close") && sessions.remove(connection) != null;
    }

    @Override
    public CompletionStage<MediaStats> stats(ConnectionId connection) {
        return CompletableFuture.completedFuture(MediaStats.EMPTY);
    }

    @Override
    public CompletionStage<Map<ConnectionId, MediaActivity>> activity(Collection<ConnectionId> connections) {
        return CompletableFuture.completedStage(connections.stream()
                .collect(Collectors.toMap(id -> id, id -> new MediaActivity(false, 0, List.of(), Map.of()))));
    }

    @Override
    public NodeMediaStats totals() {
        return new NodeMediaStats(Map.of());
    }

    @Override
    public void close() {
        sessions.clear();
    }

    /** A session ends without being told to close. */
    void forget(ConnectionId connection) {
        sessions.remove(connection);
    }

    synchronized boolean accept(String call) {
        if (!full) {
            calls.add(call);
        }
        return !full;
    }
}

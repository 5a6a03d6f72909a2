package starling.partition.simulation;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import starling.core.agent.AgentLink;
import starling.core.datachannel.ChannelOffer;
import starling.core.ice.IceCredentials;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.NodeKey;
import starling.core.media.LocalTransport;
import starling.core.media.NegotiatedMedia;
import starling.core.media.RemoteTransport;
import starling.core.media.TrackKey;
import starling.core.media.TransportKind;
import starling.core.media.WantedEncodings;
import starling.core.messaging.MessagingTerms;
import starling.core.rights.Sending;
import starling.media.engine.ExpectedMedia;
import starling.media.engine.MediaCheckpoint;
import starling.media.engine.MediaCloseReason;
import starling.media.engine.MediaEvents;
import starling.media.engine.MediaMoves;
import starling.media.engine.MediaNode;
import starling.media.engine.MediaState;
import starling.media.engine.MediaStats;
import starling.media.engine.MediaTap;
import starling.media.engine.NodeMediaStats;
import starling.media.engine.RelayEndpoint;
import starling.media.engine.Tapping;
import starling.media.engine.relay.Whereabouts;
import starling.partition.simulation.SessionModel.Phase;

/** A model of a node's media loop and relay. It runs the actors' commands in their order, and knows where it would fetch each sender. */
final class MediaModel implements MediaNode, MediaMoves {
    private static final long ARRIVING_NANOS = 1_500 * EventQueue.MILLI;
    private static final long LEFT_NANOS = 30 * EventQueue.SECOND;

    final SimulatedProcess process;
    final Map<ConnectionId, SessionModel> sessions = new LinkedHashMap<>();
    private final SimulatedCluster cluster;
    private final RelayEndpoint endpoint;
    private final Whereabouts whereabouts;
    private final Map<ConnectionId, Long> relayedNanos = new HashMap<>();
    private List<RelayEndpoint> peers = List.of();

    MediaModel(SimulatedProcess process) {
        this.process = process;
        this.cluster = process.cluster;
        String name = cluster.name(process.number);
        InetAddress address = new InetSocketAddress(name.substring(name.indexOf('@') + 1), 0).getAddress();
        this.endpoint = new RelayEndpoint(name, NodeKey.of(name), cluster.nextSerial(), address, List.of(49020), "",
                cluster.region(process.number));
        this.whereabouts = new Whereabouts(endpoint.nodeKey());
    }

    /** Whether a packet of a sender on that node gets here. */
    boolean fetch(ConnectionId sender, MediaModel from) {
        boolean arrives = process.host.isRunning() && whereabouts.nodeOf(sender) == from.endpoint.nodeKey()
                && (from == this || hasLink(from)
                        || cluster.nodes().boxed().flatMap(node -> cluster.process(node).stream())
                                .anyMatch(detour -> hasLink(detour.media) && from.hasLink(detour.media)));
        if (arrives && from != this) {
            relayedNanos.put(sender, cluster.queue.now);
        }
        return arrives;
    }

    private boolean hasLink(MediaModel other) {
        return other.process.host.isRunning() && cluster.network.hasUdp(process.number, other.process.number)
                && peers.contains(other.endpoint) && other.peers.contains(endpoint);
    }

    @Override
    public boolean isArriving(ConnectionId sender) {
        return relayedNanos.containsKey(sender) && cluster.queue.now - relayedNanos.get(sender) < ARRIVING_NANOS;
    }

    @Override
    public Optional<RelayEndpoint> relayEndpoint() {
        return Optional.of(endpoint);
    }

    @Override
    public boolean relayPeers(Collection<RelayEndpoint> others) {
        peers = List.copyOf(others);
        return true;
    }

    @Override
    public void locate(ConnectionId connection, OptionalInt nodeKey) {
        whereabouts.tell(connection, nodeKey);
    }

    void closed(SessionModel session) {
        sessions.remove(session.id);
        whereabouts.ended(session.id);
    }

    private LocalTransport open(ConnectionId id, MediaEvents events, Phase phase) {
        if (sessions.containsKey(id)) {
            throw new IllegalStateException("it has a media session here already");
        }
        sessions.put(id, new SessionModel(this, id, events, phase));
        IceCredentials ice = IceCredentials.random(process.random());
        return new LocalTransport(ice.ufrag(), ice.password(), "AB" + ":CD".repeat(31),
                List.of(new InetSocketAddress(endpoint.address(), 40000)), List.of(), "user", "secret");
    }

    private boolean command(ConnectionId id, Consumer<SessionModel> command) {
        process.host.post(0, () -> Optional.ofNullable(sessions.get(id)).ifPresent(command));
        return true;
    }

    private <T> CompletionStage<T> ask(ConnectionId id, BiConsumer<SessionModel, CompletableFuture<T>> question) {
        CompletableFuture<T> reply = new CompletableFuture<>();
        process.host.post(0,
                () -> Optional.ofNullable(sessions.get(id)).ifPresentOrElse(session -> question.accept(session, reply),
                        () -> reply.completeExceptionally(new NoSuchElementException("its media is gone"))));
        return reply;
    }

    @Override
    public LocalTransport open(ConnectionId id, ChannelId channel, MediaEvents events) {
        return open(id, events, Phase.OFFERED);
    }

    @Override
    public boolean connect(ConnectionId id, RemoteTransport remote, List<ChannelOffer> channels,
            Optional<MessagingTerms> messaging) {
        return command(id, session -> session.connect(new ExpectedMedia(remote, channels, messaging, List.of(), 0, 0)));
    }

    @Override
    public boolean attach(ConnectionId id, AgentLink link, Optional<MessagingTerms> messaging) {
        return command(id, session -> session.connect(new ExpectedMedia(null, List.of(), messaging, List.of(), 0, 0)));
    }

    @Override
    public boolean send(ConnectionId id, int channel, boolean text, byte[] message) {
        return command(id, session -> session.send(message));
    }

    @Override
    public boolean negotiate(ConnectionId id, NegotiatedMedia media) {
        return command(id, session -> session.negotiate(media));
    }

    @Override
    public boolean block(ConnectionId id, Set<TrackKey> sources) {
        return command(id, session -> session.blocked = sources);
    }

    @Override
    public boolean restrict(ConnectionId id, Sending sending) {
        return command(id, session -> session.sending = sending);
    }

    @Override
    public boolean want(ConnectionId id, WantedEncodings encodings) {
        return true;
    }

    @Override
    public boolean limitVideo(ConnectionId id, int kbps) {
        return true;
    }

    @Override
    public boolean requestKeyFrame(ConnectionId id, OptionalInt encoding) {
        return true;
    }

    @Override
    public Optional<Tapping> tap(ConnectionId id, IntFunction<MediaTap> taps) {
        return Optional.ofNullable(sessions.get(id)).map(session -> session.tap(taps.apply(0)));
    }

    @Override
    public boolean close(ConnectionId id) {
        return close(id, Duration.ZERO);
    }

    @Override
    public boolean close(ConnectionId id, Duration channelDelay) {
        return command(id, session -> session.leave(channelDelay.toNanos()));
    }

    @Override
    public CompletionStage<MediaStats> stats(ConnectionId id) {
        return ask(id, (session, reply) -> reply.complete(MediaStats.EMPTY));
    }

    @Override
    public NodeMediaStats totals() {
        return new NodeMediaStats(Map.of());
    }

    @Override
    public void close() {}

    @Override
    public Optional<MediaMoves> moves() {
        return Optional.of(this);
    }

    @Override
    public CompletionStage<Optional<ExpectedMedia>> announce(ConnectionId id) {
        return ask(id, (session, reply) -> reply.complete(session.announce()));
    }

    @Override
    public CompletionStage<?> vacated(ConnectionId id) {
        return ask(id, (session, reply) -> reply.complete(false)).exceptionally(gone -> true);
    }

    @Override
    public LocalTransport expect(ConnectionId id, ChannelId channel, ExpectedMedia expected, MediaEvents events) {
        LocalTransport transport = open(id, events, Phase.EXPECTED);
        sessions.get(id).expected = expected;
        return transport;
    }

    @Override
    public CompletionStage<TransportKind> reach(ConnectionId id, IceCredentials client) {
        return ask(id, SessionModel::reach);
    }

    @Override
    public CompletionStage<MediaState> freeze(ConnectionId id) {
        return ask(id, (session, reply) -> session.ifLive(reply, () -> {
            whereabouts.hold(id);
            session.phase = Phase.FROZEN;
            return session.state();
        }));
    }

    @Override
    public void thaw(ConnectionId id) {
        command(id, SessionModel::thaw);
    }

    @Override
    public void resume(ConnectionId id, MediaState state) {
        command(id, session -> {
            session.resume(session.expected, state);
            whereabouts.hold(id);
        });
    }

    @Override
    public void leave(ConnectionId id, int nodeKey) {
        command(id, session -> {
            whereabouts.hold(id);
            whereabouts.goes(id, nodeKey);
            process.host.post(LEFT_NANOS, () -> whereabouts.stale(id));
            session.close(MediaCloseReason.CLOSED);
        });
    }

    @Override
    public CompletionStage<MediaCheckpoint> checkpoint(ConnectionId id, int generation) {
        return ask(id, (session, reply) -> session.ifLive(reply,
                () -> MediaCheckpoint.of(session.expected, session.state(), generation,
                        generation == 0 ? Optional.empty() : session.indices.reserve(session.tracks))));
    }

    @Override
    public void confirmCheckpoint(ConnectionId id) {
        command(id, session -> session.indices.srtp.confirmReservations());
    }

    @Override
    public void releaseIndices(ConnectionId id) {
        command(id, session -> {
            session.indices.srtp.beginReservations();
            session.indices.srtp.confirmReservations();
        });
    }

    @Override
    public void promote(ConnectionId id, ExpectedMedia expected) {
        command(id, session -> session.promote(expected));
    }

    @Override
    public void resumeEarly(ConnectionId id) {
        command(id, session -> session.early = true);
    }

    @Override
    public void suspend(ConnectionId id) {
        command(id, session -> {
            session.early = false;
            session.forwards = false;
        });
    }

    @Override
    public LocalTransport standBy(ConnectionId id, ChannelId channel, int turnPort, int network, IceCredentials server,
            IceCredentials client, MediaEvents events) {
        return open(id, events, Phase.STANDBY).named(server);
    }

    @Override
    public void takeOver(ConnectionId id, MediaCheckpoint checkpoint, IceCredentials client, long ageNanos) {
        command(id, session -> {
            session.resume(checkpoint.expected(), checkpoint.state());
            session.forwards = false;
            whereabouts.hold(id);
        });
    }

    @Override
    public void dismiss(ConnectionId id) {
        command(id, session -> session.close(MediaCloseReason.CLOSED));
    }
}

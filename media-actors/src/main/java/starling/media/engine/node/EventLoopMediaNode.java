package starling.media.engine.node;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import starling.core.agent.AgentLink;
import starling.core.cert.DtlsCertificate;
import starling.core.datachannel.ChannelOffer;
import starling.core.health.FlowHistory;
import starling.core.health.FlowSpace;
import starling.core.ice.IceCredentials;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.limit.SharedBudget;
import starling.core.media.LocalTransport;
import starling.core.media.NegotiatedMedia;
import starling.core.media.RemoteTransport;
import starling.core.media.RtpLoss;
import starling.core.media.Sparing;
import starling.core.media.TrackKey;
import starling.core.media.WantedEncodings;
import starling.core.messaging.MessagingTerms;
import starling.core.rights.Sending;
import starling.core.settings.IpLiteral;
import starling.core.settings.MediaIpv6;
import starling.media.engine.DatagramTap;
import starling.media.engine.EngineSettings;
import starling.media.engine.LabelStats;
import starling.media.engine.MachineAddresses;
import starling.media.engine.MediaActivity;
import starling.media.engine.MediaAddresses;
import starling.media.engine.MediaEvents;
import starling.media.engine.MediaLoad;
import starling.media.engine.MediaMoves;
import starling.media.engine.MediaNode;
import starling.media.engine.MediaStats;
import starling.media.engine.MediaTap;
import starling.media.engine.NodeMediaStats;
import starling.media.engine.RelayEndpoint;
import starling.media.engine.RelaySettings;
import starling.media.engine.SpeechEvents;
import starling.media.engine.SpeechOrder;
import starling.media.engine.Tapping;
import starling.media.engine.messaging.MessageRoutes;
import starling.media.engine.relay.RelayNode;
import starling.media.engine.relay.RelayWatch;
import starling.media.engine.route.LoopExchange;
import starling.media.engine.route.RingBudget;
import starling.media.engine.session.DtlsPool;
import starling.media.engine.session.MediaSession;
import starling.media.engine.speech.SpeechTable;
import starling.media.tls.TlsBytes;

/** The media half of a node: its event loops, the handshake pool, and who lives on which loop. */
public final class EventLoopMediaNode implements MediaNode {
    private final EngineSettings settings;
    private final SecureRandom random = new SecureRandom();
    private final byte[] nonceKey = new byte[32];
    private final NodeCertificate certificate;
    private final InstantSource clock;
    private final DtlsPool dtlsPool;
    private final MediaMemory memory;
    private final MessageRoutes messageRoutes;
    private final MediaLoop[] loops;
    private final SessionHomes homes;
    /** Null if this node exchanges no media with others. */
    private final RelayNode relay;
    private final Optional<LoopMoves> moves;
    private final TurnTcpPorts tcp;
    private final LoopWatch watch;
    private final RelayWatch relayed;
    private final LoadWatch load;
    /** Null: clients are told what is in the settings. */
    private volatile @Nullable AddressWatch addresses;
    private volatile OfferedAddresses offered;

    private EventLoopMediaNode(EngineSettings settings, InstantSource clock, Supplier<SSLContext> certificates)
            throws IOException {
        this.settings = requireNonNull(settings, "settings");
        this.clock = clock;
        this.memory = new MediaMemory(Runtime.getRuntime().maxMemory(), settings.historySeconds());
        this.messageRoutes = new MessageRoutes(memory.maxWaitingBytes);
        random.nextBytes(nonceKey);
        this.certificate = new NodeCertificate(random, clock.instant());
        this.dtlsPool = new DtlsPool(Math.max(1, Runtime.getRuntime().availableProcessors() - 1));
        this.relay = settings.relay()
                .map(own -> new RelayNode(own, random, System.nanoTime(), memory.maxWaitingBytes))
                .orElse(null);
        if (relay != null) {
            messageRoutes.relay(relay.messages());
        }
        this.loops = new MediaLoop[settings.loops()];
        this.load = new LoadWatch(() -> Arrays.stream(loops).map(MediaLoop::load).toList(),
                settings.overloadProtection());
        this.homes = new SessionHomes(loops, load::isBusy);
        for (int i = 0; i < loops.length; i++) {
            int port = settings.udpPort() == 0 ? 0 : settings.udpPort() + i;
            loops[i] = open(i, new InetSocketAddress(settings.listenAddress(), port));
        }
        this.moves = Optional.ofNullable(relay)
                .map(exchange -> new LoopMoves(List.of(loops), homes, exchange, (loop, connection, channel, events,
                        first) -> open(loop, connection, channel, events, first, offered.tcpCandidates())));
        this.tcp = listen(certificates);
        this.offered = new OfferedAddresses(settings, tcp.plainPort(), tcp.tlsPort());
        this.relayed = new RelayWatch(relay == null ? List::of : relay::stats, memory.flows);
        this.watch = new LoopWatch(List.of(loops), () -> {
            load.look();
            relayed.look();
        });
    }

    /**
     * Binds the sockets and starts the loops.
     *
     * @param clock tells when the certificate is to be renewed
     * @throws IOException naming the address that could not be bound
     */
    public static EventLoopMediaNode start(EngineSettings settings, InstantSource clock) throws IOException {
        return start(settings, clock, () -> {
            throw new IllegalStateException("TLS without a certificate");
        });
    }

    /**
     * The same for a node where clients' TLS may end.
     *
     * @param certificates shows the node to the next of them; asked on another thread
     */
    public static EventLoopMediaNode start(EngineSettings settings, InstantSource clock,
            Supplier<SSLContext> certificates) throws IOException {
        EventLoopMediaNode node = new EventLoopMediaNode(settings, clock, certificates);
        for (MediaLoop loop : node.loops) {
            loop.start();
        }
        node.watch.start();
        node.dtlsPool.warmUp(node.certificate.at(clock.instant()), node.random);
        return node;
    }

    /**
     * From now on clients are told what this says, and sockets are opened for it.
     *
     * @param machine asked at once, and then once a second on another thread
     */
    public void follow(Supplier<MachineAddresses> machine) {
        addresses = new AddressWatch(machine, this::follow);
        addresses.start();
    }

    /** False if a loop does not keep up with its commands. */
    boolean follow(MachineAddresses now) {
        boolean accepted = true;
        for (MediaLoop loop : loops) {
            accepted &= loop.commands().offer(() -> loop.follow(now));
        }
        if (accepted) {
            now.ipv6().map(MediaIpv6::listen).ifPresent(tcp::listen);
            offered = offered.at(now);
        }
        return accepted;
    }

    private TurnTcpPorts listen(Supplier<SSLContext> certificates) throws IOException {
        try {
            return TurnTcpPorts.open(loops, settings, nonceKey, certificates);
        } catch (IOException e) {
            closeAfterFailure(loops.length);
            throw e;
        }
    }

    private void closeAfterFailure(int opened) {
        for (int i = 0; i < opened; i++) {
            loops[i].closePorts();
        }
        dtlsPool.close();
    }

    private MediaLoop open(int index, InetSocketAddress address) throws IOException {
        MediaLoop loop = null;
        try {
            loop = MediaLoop.bind(new Host(), index, address);
            bindRelay(loop, index);
            return loop;
        } catch (IOException e) {
            if (loop != null) {
                loop.closePorts();
            }
            closeAfterFailure(index);
            throw e;
        }
    }

    private void bindRelay(MediaLoop loop, int index) throws IOException {
        if (relay == null || index >= RelayEndpoint.MAX_PORTS) {
            return;
        }
        RelaySettings own = relay.settings();
        int port = own.minPort() == 0 ? 0 : own.minPort() + index;
        if (port > own.maxPort()) {
            return;
        }
        InetSocketAddress address = new InetSocketAddress(own.host(), port);
        if (address.isUnresolved()) {
            throw new IOException("UDP " + own.host() + ":" + port + ": unknown host, the address in node_name");
        }
        loop.bindRelay(relay, address);
    }

    @Override
    public LocalTransport open(ConnectionId connection, ChannelId channel, MediaEvents events) {
        return open(homes.enter(connection, channel), connection, channel, events, (loop, session) -> {}, List.of());
    }

    @Override
    public Optional<MediaMoves> moves() {
        return moves.map(MediaMoves.class::cast);
    }

    @Override
    public void locate(ConnectionId connection, OptionalInt nodeKey) {
        moves.ifPresent(all -> all.locate(connection, nodeKey));
    }

    /** @param first what the session does before anything of its client can come */
    private LocalTransport open(MediaLoop loop, ConnectionId connection, ChannelId channel, MediaEvents events,
            SessionHomes.Command first, List<InetSocketAddress> tcpCandidates) {
        IceCredentials ice = IceCredentials.random(random);
        String turnUsername = TurnUsernames.of(loop.index(), token(12));
        String turnPassword = token(18);
        DtlsCertificate shown = certificate.at(clock.instant());
        boolean accepted = loop.commands().offer(() -> {
            MediaSession session = new MediaSession(connection, channel, ice, turnUsername, shown, loop.sessions(),
                    events);
            loop.sessions().open(session, turnPassword);
            first.run(loop, session);
        });
        if (!accepted) {
            homes.leave(connection);
            throw new IllegalStateException("media loop " + loop.index() + " does not keep up with its commands");
        }
        int port = loop.local().getPort();
        return new LocalTransport(ice.ufrag(), ice.password(), shown.fingerprint().value(),
                offered.candidates(port), tcpCandidates, offered.turnUrls(port), turnUsername, turnPassword);
    }

    private String token(int bytes) {
        byte[] value = new byte[bytes];
        random.nextBytes(value);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(value);
    }

    @Override
    public void acceptTurn(SocketChannel socket, TlsBytes bytes, InetSocketAddress client) {
        tcp.adopt(socket, bytes, client);
    }

    @Override
    public MediaAddresses addresses() {
        List<String> bound = new ArrayList<>();
        List<String> candidates = new ArrayList<>();
        List<String> urls = new ArrayList<>();
        for (MediaLoop loop : loops) {
            int port = loop.local().getPort();
            bound.add("UDP " + IpLiteral.host(settings.listenAddress()) + ":" + port);
            offered.candidates(port).stream().map(IpLiteral::text).forEach(candidates::add);
            urls.addAll(offered.turnUrls(port));
        }
        tcp.bound().forEach(port -> bound.add("TCP " + IpLiteral.host(settings.listenAddress()) + ":" + port));
        return new MediaAddresses(bound, candidates, urls);
    }

    @Override
    public boolean connect(ConnectionId connection, RemoteTransport remote, List<ChannelOffer> channels,
            Optional<MessagingTerms> messaging) {
        return homes.command(connection,
                (loop, session) -> session.connect(remote, channels, messaging, loop.tools().nowNanos()));
    }

    @Override
    public boolean attach(ConnectionId connection, AgentLink link, Optional<MessagingTerms> messaging) {
        return homes.command(connection, (loop, session) -> session.attach(link, messaging, loop.tools().nowNanos()));
    }

    @Override
    public boolean restart(ConnectionId connection, IceCredentials own, IceCredentials client) {
        return homes.command(connection, (loop, session) -> session.restart(own, client));
    }

    @Override
    public boolean offerRestart(ConnectionId connection, IceCredentials own) {
        return homes.command(connection, (loop, session) -> session.offerRestart(own));
    }

    @Override
    public boolean requireTurn(ConnectionId connection) {
        return homes.command(connection, (loop, session) -> session.requireTurn());
    }

    @Override
    public boolean send(ConnectionId connection, int channel, boolean text, byte[] message) {
        return homes.command(connection,
                (loop, session) -> session.send(channel, text, message, loop.tools().nowNanos()));
    }

    @Override
    public boolean negotiate(ConnectionId connection, NegotiatedMedia media) {
        return homes.command(connection, (loop, session) -> session.negotiate(media, loop.tools().nowNanos()));
    }

    @Override
    public boolean block(ConnectionId connection, Set<TrackKey> sources) {
        Set<TrackKey> blocked = Set.copyOf(sources);
        return homes.command(connection, (loop, session) -> session.orders().block(blocked, loop.tools().nowNanos()));
    }

    @Override
    public boolean want(ConnectionId connection, WantedEncodings encodings) {
        return homes.command(connection, (loop, session) -> session.orders().want(encodings, loop.tools().nowNanos()));
    }

    @Override
    public boolean spotlight(ChannelId channel, Optional<SpeechOrder> order) {
        return speech(table -> table.order(channel, order));
    }

    @Override
    public boolean endSpotlight(ChannelId channel, SpeechEvents events) {
        return speech(table -> table.end(channel, events));
    }

    /** On all loops. */
    private boolean speech(Consumer<SpeechTable> command) {
        boolean accepted = true;
        for (MediaLoop loop : loops) {
            accepted &= loop.commands().offer(() -> command.accept(loop.sessions().speech()));
        }
        return accepted;
    }

    @Override
    public boolean prepare(ConnectionId connection, int encoding) {
        return homes.command(connection,
                (loop, session) -> session.orders().prepare(encoding, loop.tools().nowNanos()));
    }

    @Override
    public boolean limitVideo(ConnectionId connection, int kbps) {
        return homes.command(connection, (loop, session) -> session.orders().limitVideo(kbps, loop.tools().nowNanos()));
    }

    @Override
    public boolean restrict(ConnectionId connection, Sending sending) {
        return homes.command(connection, (loop, session) -> session.orders().restrict(sending));
    }

    @Override
    public boolean spareUntaken(ConnectionId connection, Sparing sparing) {
        return homes.command(connection,
                (loop, session) -> session.orders().spareUntaken(sparing, loop.tools().nowNanos()));
    }

    @Override
    public boolean probe(ConnectionId connection, List<TrackKey> sources) {
        return homes.command(connection, (loop, session) -> session.orders().probe(sources, loop.tools().nowNanos()));
    }

    @Override
    public boolean lose(ConnectionId connection, RtpLoss loss) {
        return homes.command(connection, (loop, session) -> session.lose(loss));
    }

    @Override
    public boolean requestKeyFrame(ConnectionId connection, OptionalInt encoding) {
        return homes.command(connection, (loop, session) -> session.requestKeyFrame(encoding, loop.tools().nowNanos()));
    }

    @Override
    public Optional<Tapping> tap(ConnectionId connection, IntFunction<MediaTap> taps) {
        return Optional.ofNullable(homes.loopOf(connection))
                .map(loop -> LoopTapping.open(loop, connection, taps.apply(loop.index())));
    }

    @Override
    public boolean capture(ConnectionId connection, Optional<DatagramTap> to) {
        return homes.command(connection, (loop, session) -> session.tap(to.orElse(null)));
    }

    @Override
    public boolean close(ConnectionId connection) {
        return close(connection, Duration.ZERO);
    }

    @Override
    public boolean close(ConnectionId connection, Duration channelDelay) {
        return homes.command(connection, (loop, session) -> loop.sessions().leave(session, channelDelay.toNanos()));
    }

    @Override
    public CompletionStage<MediaStats> stats(ConnectionId connection) {
        return homes.stats(connection);
    }

    @Override
    public CompletionStage<Map<ConnectionId, MediaActivity>> activity(Collection<ConnectionId> connections) {
        return homes.copy(connections, MediaSession::activity);
    }

    @Override
    public CompletionStage<Map<ConnectionId, MediaStats>> stats(Collection<ConnectionId> connections) {
        return homes.copy(connections, MediaSession::stats);
    }

    @Override
    public CompletionStage<Map<ConnectionId, Supplier<FlowHistory<TrackKey>>>> flows(
            Collection<ConnectionId> connections) {
        return homes.copy(connections, MediaSession::history);
    }

    @Override
    public boolean isArriving(ConnectionId sender) {
        return relay != null && loops[relay.homeOf(sender)].relay().isArriving(sender, System.nanoTime());
    }

    @Override
    public FlowHistory<String> relayed() {
        return relayed.history();
    }

    @Override
    public long handshakeDelayNanos() {
        return dtlsPool.delayNanos();
    }

    @Override
    public NodeMediaStats totals() {
        return LoopTotals.of(loops, tcp, relay == null ? List.of() : relay.stats(), load());
    }

    @Override
    public List<LabelStats> labels(Optional<ChannelId> channel) {
        return messageRoutes.labels().stats(channel);
    }

    @Override
    public Optional<RelayEndpoint> relayEndpoint() {
        return Optional.ofNullable(relay).map(RelayNode::endpoint);
    }

    @Override
    public boolean relayPeers(Collection<RelayEndpoint> peers) {
        return relay == null || relay.peers(peers);
    }

    @Override
    public MediaLoad load() {
        return load.load();
    }

    @Override
    public Optional<String> fault() {
        return watch.fault().or(() -> addresses == null ? Optional.empty() : addresses.fault());
    }

    @Override
    public CompletionStage<String> failed() {
        return watch.failed();
    }

    @Override
    public void close() {
        watch.close();
        if (addresses != null) {
            addresses.close();
        }
        tcp.close();
        for (MediaLoop loop : loops) {
            loop.stop();
        }
        dtlsPool.close();
    }

    /** What the loops see of this node. */
    private final class Host implements LoopHost {
        @Override
        public void closed(ConnectionId session) {
            homes.leave(session);
            moves.ifPresent(all -> all.ended(session));
        }

        @Override
        public LoopExchange loopOf(ConnectionId connection) {
            if (relay != null && relay.isRemote(connection)) {
                return loops[relay.homeOf(connection)].exchange();
            }
            MediaLoop loop = homes.loopOf(connection);
            return loop == null ? null : loop.exchange();
        }

        @Override
        public EngineSettings settings() {
            return settings;
        }

        @Override
        public SharedBudget sentPackets() {
            return memory.sentPackets;
        }

        @Override
        public RingBudget rings() {
            return memory.rings;
        }

        @Override
        public SharedBudget messages() {
            return memory.messages;
        }

        @Override
        public SharedBudget unreadMessages() {
            return memory.unreadMessages;
        }

        @Override
        public FlowSpace flows() {
            return memory.flows;
        }

        @Override
        public MessageRoutes messageRoutes() {
            return messageRoutes;
        }

        @Override
        public DtlsPool dtlsPool() {
            return dtlsPool;
        }

        @Override
        public byte[] nonceKey() {
            return nonceKey;
        }
    }
}

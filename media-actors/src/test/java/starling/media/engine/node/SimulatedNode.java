package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.Selector;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import starling.core.cert.DtlsCertificate;
import starling.core.datachannel.ChannelOffer;
import starling.core.datachannel.DataChannels;
import starling.core.health.FlowSpace;
import starling.core.ice.IceTimers;
import starling.core.id.ConnectionId;
import starling.core.limit.SharedBudget;
import starling.core.media.TransportRoles;
import starling.core.messaging.MessagingTerms;
import starling.core.settings.SenderLimits;
import starling.core.srtp.PacketTransform;
import starling.core.srtp.SrtpMasterKeys;
import starling.core.srtp.SrtpProfile;
import starling.core.srtp.SrtpReceiver;
import starling.core.srtp.SrtpScratch;
import starling.core.srtp.SrtpSender;
import starling.media.engine.EngineSettings;
import starling.media.engine.MediaTap;
import starling.media.engine.RelaySettings;
import starling.media.engine.loop.LoopCounters;
import starling.media.engine.messaging.MessageRoutes;
import starling.media.engine.relay.RelayNode;
import starling.media.engine.route.LoopExchange;
import starling.media.engine.route.RingBudget;
import starling.media.engine.session.DtlsPool;
import starling.media.engine.tap.ConnectionTap;
import starling.media.engine.wire.ClientPorts;
import starling.media.engine.wire.DatagramPort;

/**
 * One media loop on a network that exists in memory and in virtual time, with clients that speak real STUN, TURN, ICE and SRTP. DTLS
 * is taken out: keys are handed over.
 */
final class SimulatedNode implements LoopHost, AutoCloseable {
    static final SrtpProfile PROFILE = SrtpProfile.AEAD_AES_128_GCM;
    private static final long MILLI = 1_000_000;
    private static final int NODE_PORT = 40_000;
    private final FlowSpace flows = new FlowSpace(600, 1 << 20);

    private final InetAddress address = InetAddress.getLoopbackAddress();
    private final int nodeKey;
    private final Random random;
    /** What clients may send that come from now on. */
    SenderLimits senders = SenderLimits.STANDARD;
    private DtlsCertificate certificate = DtlsCertificate.generate(new SecureRandom(),
            Instant.parse("2026-01-01T00:00:00Z"));
    private final DtlsPool dtlsPool;
    private final Map<InetSocketAddress, SimulatedClient> clients = new HashMap<>();
    private final SimulatedPort port = port();
    private List<byte[]> recorded;
    private final Selector selector = Selector.open();
    private final LoopCounters counters = new LoopCounters();
    /** Null: the real one. */
    private PacketTransform cipher;
    private final SharedBudget sentPackets;
    private final SharedBudget messages = new SharedBudget(1 << 26);
    private final SharedBudget unreadMessages = new SharedBudget(40 << 20);
    private final MessageRoutes messageRoutes;
    /** Data channels for clients that come from now on. */
    List<ChannelOffer> offers = List.of();
    /** Which of them are for messages to each other. */
    Optional<MessagingTerms> messaging = Optional.empty();
    /** Opens the sessions of clients that come. */
    Executor opening = Runnable::run;
    /** Of clients that come. */
    TransportRoles roles = TransportRoles.ANSWERED;
    /** Whether the next clients are Firefox. */
    boolean sendsChecksOnce;
    /** What such clients say that they take. */
    int maxMessageBytes = DataChannels.MAX_MESSAGE_BYTES;
    /** Hears of sessions that have left the loop. */
    Consumer<ConnectionId> ended = session -> {};
    /** Whether its process is stopped: time passes and datagrams queue up, but no loop runs. */
    boolean frozen;
    private LoopExchange elsewhere;
    /** What protects for the client that joined last. */
    SrtpSender latestSender;
    private final MediaLoop loop;
    /** Has the relay port; another loop than the clients' if asked for. */
    private final MediaLoop relayLoop;
    private final RelayNode relay;
    private long nowNanos = 1;

    SimulatedNode() throws IOException {
        this(idlePool());
    }

    /** A node on which clients may shake hands for real. */
    SimulatedNode(DtlsPool dtlsPool) throws IOException {
        this(dtlsPool, 1 << 30, new MessageRoutes(1 << 24));
    }

    /** The same whose clients exchange messages with those of other loops that have the same routes. */
    SimulatedNode(DtlsPool dtlsPool, MessageRoutes messageRoutes) throws IOException {
        this(dtlsPool, 1 << 30, messageRoutes);
    }

    /** A node that may hold so many bytes of sent packets. */
    SimulatedNode(long sentPackets) throws IOException {
        this(idlePool(), sentPackets, new MessageRoutes(1 << 24));
    }

    private SimulatedNode(DtlsPool dtlsPool, long sentPackets, MessageRoutes messageRoutes) throws IOException {
        this.messageRoutes = messageRoutes;
        this.dtlsPool = dtlsPool;
        this.sentPackets = new SharedBudget(sentPackets);
        nodeKey = 1;
        random = new Random(1);
        loop = new MediaLoop(this, 0, new ClientPorts(port), counters, selector, nowNanos);
        relayLoop = loop;
        relay = null;
    }

    /**
     * A node that exchanges media with others.
     *
     * @param onItsOwn whether a loop of its own does that, and the clients' loop has no relay port
     */
    SimulatedNode(RelaySettings settings, DatagramPort relayPort, boolean onItsOwn, DtlsPool dtlsPool)
            throws IOException {
        this.dtlsPool = dtlsPool;
        messageRoutes = new MessageRoutes(1 << 24);
        sentPackets = new SharedBudget(1 << 30);
        nodeKey = settings.nodeKey();
        random = new Random(nodeKey);
        relay = new RelayNode(settings, new SecureRandom(), 0, 1 << 24);
        messageRoutes.relay(relay.messages());
        loop = new MediaLoop(this, onItsOwn ? 1 : 0, new ClientPorts(port), counters, selector, nowNanos);
        relayLoop = onItsOwn
                ? new MediaLoop(this, 0, new ClientPorts(port()), counters, selector, nowNanos)
                : loop;
        relayLoop.bindRelay(relay, relayPort);
    }

    /** Takes what a client sends. */
    ConnectionTap tap(ConnectionId connection, MediaTap to) {
        return new ConnectionTap(loop.sources(), loop.tools(), connection, to);
    }

    private SimulatedPort port() {
        return new SimulatedPort(new InetSocketAddress(address, NODE_PORT), this::toClient);
    }

    private void toClient(InetSocketAddress target, byte[] datagram) {
        SimulatedClient client = clients.get(target);
        if (client != null) {
            client.onDatagram(datagram);
        }
    }

    /** Without a permit no handshake gets anywhere. */
    static DtlsPool idlePool() {
        return new DtlsPool(0);
    }

    RelayNode relay() {
        return relay;
    }

    MediaLoop relayLoop() {
        return relayLoop;
    }

    MediaLoop loop() {
        return loop;
    }

    LoopCounters counters() {
        return counters;
    }

    long nowNanos() {
        return nowNanos;
    }

    /** Lets time pass in steps of a millisecond and everybody do what is due. */
    void run(int millis) {
        for (int i = 0; i < millis; i++) {
            nowNanos += MILLI;
            for (SimulatedClient client : clients.values()) {
                client.onTime();
            }
            turn();
        }
    }

    /** Lets time pass while nobody but the loop does anything. */
    void pass(long nanos) {
        nowNanos += nanos;
    }

    /** Turns of the loop at the present time, until it would sleep. */
    void turn() {
        if (frozen) {
            return;
        }
        int work;
        do {
            work = loop.cycle(nowNanos);
            if (relayLoop != loop) {
                work = Math.max(work, relayLoop.cycle(nowNanos));
            }
        } while (work >= MediaLoop.AT_ONCE || !loop.isIdle() || !relayLoop.isIdle() || !port.isEmpty());
        assertFalse(port.holdsBack(), "the loop would sleep before it has sent everything");
    }

    /**
     * What stands for the cipher towards clients that join from now on; what they send travels in the clear. The framing is SRTP's all
     * the same. Null: the real cipher again.
     */
    void cipher(PacketTransform towardsClients) {
        cipher = towardsClients;
    }

    /** A client whose transport is up; {@code relayed}: through TURN. */
    SimulatedClient join(boolean relayed) {
        return join(new InetSocketAddress(address, 50_000 + clients.size()), relayed);
    }

    /** The same from an address of its own. */
    SimulatedClient join(InetSocketAddress from, boolean relayed) {
        SimulatedClient client = reach(from, relayed, "00");
        SrtpMasterKeys keys = new SrtpMasterKeys(PROFILE, bytes(16), bytes(12), bytes(16), bytes(12));
        if (cipher == null) {
            client.secure(new SrtpSender(PROFILE, keys.clientKey(), keys.clientSalt()),
                    new SrtpReceiver(PROFILE, keys.serverKey(), keys.serverSalt()));
        } else {
            client.secure(SrtpSender.withTransform(PROFILE, PacketTransform.NONE),
                    SrtpReceiver.withTransform(PROFILE, PacketTransform.NONE));
        }
        client.session().onSecured(keys, nowNanos);
        return client;
    }

    private byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    /** A client that has a path to the node, and has not begun with DTLS. */
    SimulatedClient reach(InetSocketAddress from, boolean relayed, String fingerprint) {
        SimulatedClient client = new SimulatedClient(this, random, from, relayed, fingerprint);
        clients.put(from, client);
        for (int i = 0; i < 2_000 && !client.isReached(); i++) {
            run(1);
        }
        run(50);
        return client;
    }

    /** For the next client. */
    ConnectionId newId() {
        return ConnectionId.random(random, nodeKey);
    }

    /** A client of another node can be heard here, too. */
    void meet(SimulatedClient client) {
        clients.put(client.address, client);
    }

    void forget(SimulatedClient client) {
        clients.remove(client.address);
    }

    void moved(SimulatedClient client, InetSocketAddress to) {
        clients.remove(client.address);
        clients.put(to, client);
    }

    /** Where clients send to. */
    InetSocketAddress local() {
        return port.local();
    }

    @Override
    public EngineSettings settings() {
        return new EngineSettings(address, address, 1, NODE_PORT, true, "starling", IceTimers.DEFAULT, 30_000 * MILLI,
                Optional.empty(), Optional.empty(), senders, Optional.empty());
    }

    @Override
    public SharedBudget sentPackets() {
        return sentPackets;
    }

    @Override
    public RingBudget rings() {
        return new RingBudget(1 << 28);
    }

    /** The same numbers in each run: they say when reports are sent, and with that what a simulated line carries when. */
    @Override
    public SecureRandom newRandom() {
        try {
            SecureRandom random = SecureRandom.getInstance("SHA1PRNG");
            random.setSeed(1);
            return random;
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public SharedBudget messages() {
        return messages;
    }

    @Override
    public SharedBudget unreadMessages() {
        return unreadMessages;
    }

    @Override
    public FlowSpace flows() {
        return flows;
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
        return new byte[32];
    }

    /** What clients are told from now on. */
    DtlsCertificate certificate() {
        return certificate;
    }

    void renewCertificate() {
        certificate = DtlsCertificate.generate(new SecureRandom(), Instant.parse("2026-01-20T00:00:00Z"));
    }

    @Override
    public LoopExchange loopOf(ConnectionId connection) {
        if (relay != null && relay.isRemote(connection)) {
            return relayLoop.exchange();
        }
        return loop.sessions().session(connection) == null ? elsewhere : loop.exchange();
    }

    /** What clients send that are not here comes from the other one, as if both were loops of one node. */
    void fetchFrom(SimulatedNode other) {
        elsewhere = other.loop.exchange();
        random.setSeed(2); // or the clients of both would have the same names
    }

    @Override
    public void closed(ConnectionId session) {
        ended.accept(session);
    }

    @Override
    public SrtpSender srtpSender(SrtpMasterKeys keys, SrtpScratch scratch) {
        latestSender = cipher == null
                ? LoopHost.super.srtpSender(keys, scratch)
                : SrtpSender.withTransform(PROFILE, cipher);
        return latestSender;
    }

    @Override
    public SrtpReceiver srtpReceiver(SrtpMasterKeys keys, SrtpScratch scratch) {
        return cipher == null
                ? LoopHost.super.srtpReceiver(keys, scratch)
                : SrtpReceiver.withTransform(PROFILE, PacketTransform.NONE);
    }

    @Override
    public void close() throws IOException {
        dtlsPool.close();
        selector.close();
    }

    /** From now on what the node sends is counted and forgotten, so that clients allocate nothing. */
    void countOnly() {
        port.countOnly();
    }

    /** From now on no turn of the loop comes to its end. */
    void breakPort() {
        port.breakDown();
    }

    /** From now on every datagram of a client is kept, as a model for others. */
    void record() {
        recorded = new ArrayList<>();
    }

    List<byte[]> recorded() {
        return recorded;
    }

    void fromClient(InetSocketAddress source, byte[] datagram) {
        if (recorded != null) {
            recorded.add(datagram);
        }
        from(source, datagram);
    }

    /** A datagram from an address that is no client's. */
    void fromStranger(byte[] datagram, int number) {
        from(new InetSocketAddress(address, 10_000 + number), datagram);
    }

    /** A datagram that seems to come from there; the array must stay as it is. */
    void from(InetSocketAddress source, byte[] datagram) {
        port.deliver(source, datagram);
    }

    long sent() {
        return port.sent();
    }
}

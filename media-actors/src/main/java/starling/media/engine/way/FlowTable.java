package starling.media.engine.way;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import starling.core.buffer.PacketBuffer;
import starling.core.limit.SharedRate;
import starling.core.settings.AddressRange;
import starling.core.stun.MappedAddress;
import starling.core.stun.StunHeader;
import starling.core.stun.StunType;
import starling.core.turn.TurnAllocation;
import starling.core.turn.TurnLane;
import starling.core.turn.TurnServerCore;
import starling.core.turn.TurnSettings;
import starling.media.engine.EngineSettings;
import starling.media.engine.LoopCounter;
import starling.media.engine.loop.LoopCounters;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.loop.TimerWheel;
import starling.media.engine.wire.DatagramPort;
import starling.media.engine.wire.TcpLink;
import starling.media.engine.wire.TcpPort;

/**
 * Tells what a datagram is (RFC 7983) and whose: by the client's address, or, for a new address, by the user name of an
 * authentic ICE check or TURN request. Only those create an entry, for as long as the session's ICE agent keeps the path or the
 * allocation lasts; everything else is counted and dropped.
 */
public final class FlowTable implements TimerWheel.Expiry {
    private static final String SOFTWARE = "Starling";
    private static final int MAX_ALLOCATIONS = 50_000;
    private static final int MAX_UNALLOCATED = 2_000;
    private static final int RECENT = 16_384;
    /** Answers a second to those who have shown no password: a crowd behind one address may come at once, several requests each. */
    private static final int STRANGERS_PER_ADDRESS = 4_096;
    /** The same for all addresses; forged ones are many. */
    private static final int STRANGERS = 1 << 16;

    private final LoopTools tools;
    private final EngineSettings settings;
    private final int port;
    private final LoopCounters counters;
    private final TurnServerCore turn;
    private final SharedRate strangers;
    private final TcpPort streams;
    /** Connections without an allocation or a path, the oldest first: whoever names a session gets so far, without any password. */
    private final Set<TcpLane> unallocated = new LinkedHashSet<>();
    private final MovedClients moved;
    private final DirectStreams directStreams;
    /** By the socket that clients come by, since answers go out there, and by where they are. */
    private final IdentityHashMap<DatagramPort, Map<InetSocketAddress, Flow>> flows = new IdentityHashMap<>();
    /** Other threads look for names here; media never does. */
    private final Map<String, MediaPath.Owner> byUfrag = new ConcurrentHashMap<>();
    private final TimerWheel.Timer turnTimer = new TimerWheel.Timer(this);
    private InetAddress advertised;
    /** By {@link PacketBuffer#addressHash}: the flow of the latest datagram with that hash. */
    private final @Nullable Flow[] recent = new Flow[RECENT];
    private @Nullable DatagramPort latestPort;
    /** Those of {@link #latestPort}. */
    private @Nullable Map<InetSocketAddress, Flow> beside;

    /** @param port the number of all sockets that clients come by */
    public FlowTable(LoopTools tools, int port, TcpPort streams, byte[] nonceKey, EngineSettings settings) {
        this.tools = tools;
        this.port = port;
        this.streams = streams;
        this.counters = tools.counters();
        this.settings = settings;
        this.advertised = settings.advertisedAddress();
        InetSocketAddress own = new InetSocketAddress(settings.advertisedAddress(), port);
        this.strangers = new SharedRate(STRANGERS, STRANGERS_PER_ADDRESS, TimeUnit.SECONDS.toNanos(1), tools.random());
        this.turn = new TurnServerCore(new TurnSettings(settings.turnRealm(), SOFTWARE, List.of(own),
                settings.advertisedAddress(), TurnSettings.DEFAULT_ALLOCATIONS_PER_USER, MAX_ALLOCATIONS), nonceKey,
                new Allocations());
        this.moved = new MovedClients(turn, byUfrag, counters);
        this.directStreams = new DirectStreams(byUfrag, counters);
    }

    /** The number of all sockets that clients come by. */
    public int port() {
        return port;
    }

    /** Clients are told that address from now on. */
    public void moveTo(InetAddress advertised) {
        this.advertised = advertised;
        turn.moveTo(new InetSocketAddress(advertised, port));
    }

    /** The address that responses to ICE checks on this path report to the client. */
    public InetSocketAddress mappedAddress(MediaPath path) {
        return MappedAddress.of(path.remote(), advertised);
    }

    /** Whether that socket can be closed: nobody comes by it any more. */
    public boolean leave(DatagramPort unused) {
        if (!at(unused).isEmpty()) {
            return false;
        }
        flows.remove(unused);
        latestPort = null;
        return true;
    }

    /** Sessions by the names that their clients call them. */
    Map<String, MediaPath.Owner> byUfrag() {
        return byUfrag;
    }

    /** Any thread: whether a client calls one of the sessions here by this name. */
    public boolean knows(String ufrag) {
        return byUfrag.containsKey(ufrag);
    }

    TurnServerCore turn() {
        return turn;
    }

    /** The agent of a session keeps a path that it has learned. */
    void keep(MediaPath.Direct path) {
        flow(path.port, path.remote()).claim(path);
    }

    /** It gave it up. */
    void forget(MediaPath.Direct path) {
        Flow flow = at(path.port).get(path.remote());
        flow.forget(path);
        removeIfUnused(flow);
    }

    /** The agent of a session keeps a connection without TURN, which stays open from now on. */
    void keep(MediaPath.Streamed path) {
        path.lane.direct = path;
        settle(path.lane);
    }

    /** It gave it up, and is told nothing more of it. */
    void forget(MediaPath.Streamed path) {
        path.lane.direct = null;
        streams.flush(); // a session's last words
        close(path.lane);
    }

    /** Its session has gone, but the connection stays open for as long as one that never had a session. */
    void abandon(MediaPath.Streamed path) {
        if (path.lane.direct != null) {
            path.lane.direct = null;
            awaitAllocation(path.lane);
        }
    }

    MovedClients moved() {
        return moved;
    }

    /** Media goes this way now. If that is not where the client has its allocation, the allocation moves there. */
    public void follow(MediaPath path) {
        if (!(path instanceof MediaPath.Relayed relayed) || !relayed.isElsewhere()) {
            return;
        }
        Flow to = flow(relayed.port, relayed.client());
        TurnAllocation allocation = relayed.allocation();
        if (to.allocation() != null) {
            return; // the client has begun anew there, and will be found that way, too
        }
        Flow from = (Flow) allocation.lane();
        MediaPath before = (MediaPath) allocation.attachment;
        turn.move(allocation, to);
        allocation.attachment = relayed;
        moved.forget(relayed);
        removeIfUnused(from);
        relayed.owner.forget(before, tools.nowNanos());
    }

    /** How many client addresses are known. */
    public int size() {
        return flows.values().stream().mapToInt(Map::size).sum();
    }

    /** Handles one datagram that came by one of the sockets; true if somebody keeps the buffer. */
    public boolean onDatagram(DatagramPort by, InetSocketAddress source, PacketBuffer packet, long nowNanos) {
        if (packet.length == 0) {
            counters.increment(LoopCounter.MALFORMED);
            return false;
        }
        Flow flow = find(by, source, packet.addressHash);
        Protocol protocol = Protocol.of(packet);
        if (protocol == Protocol.STUN) {
            return onStun(by, source, flow, packet, nowNanos);
        }
        if (protocol == Protocol.TURN_CHANNEL) {
            return flow == null || flow.allocation() == null
                    ? moved.onPacket(flow == null ? new Flow(source, by) : flow, packet, nowNanos)
                    : onChannelData(flow, packet, nowNanos);
        }
        if (flow == null || flow.direct == null) {
            counters.increment(LoopCounter.UNKNOWN_FLOW);
            return false;
        }
        return flow.direct.owner.onPacket(flow.direct, packet, nowNanos);
    }

    /** A look-up in the map takes up to eight cache misses in a row. This one takes two. */
    @SuppressWarnings("ReferenceEquality") // a port returns the same object for an address that it knows
    private @Nullable Flow find(DatagramPort by, InetSocketAddress source, int addressHash) {
        Flow flow = recent[addressHash & RECENT - 1];
        if (flow != null && flow.alias == source && flow.port == by) {
            return flow;
        }
        flow = at(by).get(source);
        if (flow != null) {
            flow.alias = source;
            recent[addressHash & RECENT - 1] = flow;
        }
        return flow;
    }

    /** A client has come over TCP. */
    public void open(TcpLink link) {
        awaitAllocation(new TcpLane(streams, link, this::close));
    }

    private void awaitAllocation(TcpLane lane) {
        if (unallocated.size() >= MAX_UNALLOCATED) {
            close(unallocated.iterator().next());
        }
        unallocated.add(lane);
        tools.timers().schedule(lane.idle, tools.nowNanos() + TcpLane.IDLE_NANOS);
    }

    private void settle(TcpLane lane) {
        unallocated.remove(lane);
        tools.timers().cancel(lane.idle);
    }

    private void close(TcpLane lane) {
        lane.close();
        turn.close(lane);
        unallocated.remove(lane);
        tools.timers().end(lane.idle);
        MediaPath direct = (MediaPath) lane.direct;
        if (direct != null) {
            lane.direct = null;
            direct.owner.forget(direct, tools.nowNanos());
        }
    }

    /** Handles what {@link TcpPort#receive} gave; true if somebody keeps the buffer. */
    public boolean onMessage(TcpLink link, PacketBuffer packet, long nowNanos) {
        TcpLane lane = (TcpLane) link.owner();
        if (packet.isEmpty()) {
            close(lane);
            return false;
        }
        if (link.isDirect()) {
            return directStreams.onFrame(lane, packet, nowNanos);
        }
        return Protocol.of(packet) == Protocol.TURN_CHANNEL
                ? onChannelData(lane, packet, nowNanos)
                : onTurn(lane, packet, nowNanos);
    }

    private boolean onChannelData(TurnLane from, PacketBuffer packet, long nowNanos) {
        TurnAllocation allocation = from.allocation();
        if (allocation == null || !turn.handleChannelData(allocation, packet)) {
            counters.increment(LoopCounter.MALFORMED);
            return false;
        }
        return onRelayed(allocation, packet, nowNanos);
    }

    private boolean onStun(DatagramPort by, InetSocketAddress source, @Nullable Flow flow, PacketBuffer packet,
            long nowNanos) {
        byte[] b = packet.bytes;
        int off = packet.offset;
        int len = packet.length;
        if (!StunHeader.isStun(b, off, len)) {
            counters.increment(LoopCounter.MALFORMED);
            return false;
        }
        if (StunHeader.isBinding(b, off)) {
            String ufrag = StunHeader.localUfrag(b, off, len);
            if (ufrag != null) {
                onCheck(by, source, flow, ufrag, packet, nowNanos);
                return false;
            }
            if (!StunHeader.isRequest(b, off)) {
                onCheckResponse(flow, packet, nowNanos);
                return false;
            }
        }
        Flow from = flow == null ? new Flow(source, by) : flow;
        return from.allocation() == null && StunHeader.type(b, off) == StunType.SEND_INDICATION
                ? moved.onPacket(from, packet, nowNanos)
                : onTurn(from, packet, nowNanos);
    }

    private boolean onTurn(TurnLane lane, PacketBuffer packet, long nowNanos) {
        TurnAllocation from = turn.handleStun(lane, packet, nowNanos);
        tools.timers().schedule(turnTimer, turn.nextDeadlineNanos());
        // Media comes this way, too: some clients never bind a channel (RFC 8656 section 11).
        return from != null && onRelayed(from, packet, nowNanos);
    }

    /** A check that came without TURN. */
    private void onCheck(DatagramPort by, InetSocketAddress source, @Nullable Flow flow, String ufrag,
            PacketBuffer packet, long nowNanos) {
        if (!settings.hostCandidate()) {
            counters.increment(LoopCounter.DIRECT_REFUSED);
            return;
        }
        MediaPath.Owner session = byUfrag.get(ufrag);
        if (session == null) {
            counters.increment(LoopCounter.STUN_REFUSED);
            return;
        }
        MediaPath.Direct known = flow == null ? null : flow.of(session);
        MediaPath.Direct path = known == null ? new MediaPath.Direct(session, source, by) : known;
        if (!session.onStun(path, packet, nowNanos)) {
            counters.increment(LoopCounter.STUN_REFUSED);
        }
    }

    private void onCheckResponse(@Nullable Flow flow, PacketBuffer packet, long nowNanos) {
        if (flow == null || !flow.onAnswer(packet, nowNanos)) {
            counters.increment(LoopCounter.STUN_REFUSED);
        }
    }

    /** What a client sent to this node through its allocation; true if somebody keeps the buffer. */
    private boolean onRelayed(TurnAllocation allocation, PacketBuffer packet, long nowNanos) {
        MediaPath path = (MediaPath) allocation.attachment;
        if (packet.length == 0) {
            counters.increment(LoopCounter.MALFORMED);
            return false;
        }
        if (Protocol.of(packet) != Protocol.STUN) {
            return path.owner.onPacket(path, packet, nowNanos);
        }
        if (!StunHeader.isStun(packet.bytes, packet.offset, packet.length)
                || !path.owner.onStun(path, packet, nowNanos)) {
            counters.increment(LoopCounter.STUN_REFUSED);
        }
        return false;
    }

    private Flow flow(DatagramPort by, InetSocketAddress client) {
        return at(by).computeIfAbsent(client, address -> new Flow(address, by));
    }

    private Map<InetSocketAddress, Flow> at(DatagramPort by) {
        Map<InetSocketAddress, Flow> known = beside;
        if (known == null || latestPort != by) {
            latestPort = by;
            known = flows.computeIfAbsent(by, any -> new HashMap<>());
            beside = known;
        }
        return known;
    }

    private void removeIfUnused(Flow flow) {
        if (flow.isUnused()) {
            forgetAlias(at(flow.port).remove(flow.client()));
        }
    }

    private static void forgetAlias(@Nullable Flow removed) {
        if (removed != null) {
            removed.alias = null;
        }
    }

    @Override
    public void onTimer(long nowNanos) {
        turn.onDeadline(nowNanos);
        tools.timers().schedule(turnTimer, turn.nextDeadlineNanos());
    }

    private final class Allocations implements TurnServerCore.Listener {
        @Override
        public boolean answersStranger(TurnLane lane, long nowNanos) {
            boolean passes = strangers.pass(AddressRange.customerOf(lane.client().getAddress()).hashCode(), nowNanos);
            if (!passes) {
                counters.increment(LoopCounter.TURN_UNANSWERED);
            }
            return passes;
        }

        @Override
        public void allocated(TurnAllocation allocation) {
            MediaPath.Owner session = (MediaPath.Owner) allocation.owner();
            if (allocation.lane() instanceof Flow flow) {
                allocation.attachment = flow.path(session, allocation);
                forgetAlias(at(flow.port).put(flow.client(), flow));
            } else {
                TcpLane lane = (TcpLane) allocation.lane();
                allocation.attachment = new MediaPath.Streamed(session, allocation, lane);
                settle(lane);
            }
            session.heard();
        }

        @Override
        public void released(TurnAllocation allocation) {
            MediaPath path = (MediaPath) allocation.attachment;
            path.owner.forget(path, tools.nowNanos());
            moved.forget(allocation, tools.nowNanos());
            if (allocation.lane() instanceof Flow flow) {
                removeIfUnused(flow);
            } else {
                awaitAllocation((TcpLane) allocation.lane());
            }
        }
    }
}

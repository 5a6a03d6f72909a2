package starling.media.engine.relay;

import org.jspecify.annotations.Nullable;
import starling.core.buffer.PacketBuffer;
import starling.core.id.ConnectionId;
import starling.core.media.SentEncodings;
import starling.core.media.SourceKey;
import starling.core.relay.RelayBody;
import starling.core.relay.RelayHeader;
import starling.core.relay.RelayReceiver;
import starling.core.relay.TreeRequest;
import starling.core.rtcp.RtcpReader;
import starling.core.rtp.RtpHeader;
import starling.media.engine.LoopCounter;
import starling.media.engine.RelayPeerStats;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.messaging.LoopMessages;
import starling.media.engine.route.SenderClock;
import starling.media.engine.route.Source;
import starling.media.engine.route.SourceTable;
import starling.media.engine.route.Upstream;
import starling.media.engine.wire.DatagramPort;

/**
 * One loop's exchange with other nodes: its port, the nodes it knows, what it fetches and what it hands out. What is not authentic
 * changes nothing but a counter. Used by the loop's thread alone.
 */
public final class RelayLoop implements SourceTable.Origin {
    private static final long PUBLISH_NANOS = 1_000_000_000L;
    /** Twice the interval at which an upstream publishes its time. The leave of a crashed node's senders waits this long. */
    private static final long ARRIVING_NANOS = 1_500_000_000L;
    private static final long MAX_AGE_NANOS = 60_000_000_000L;

    private final LoopTools tools;
    private final RelayNode node;
    private final DatagramPort port;
    private final int index;
    private final RtcpReader nacks = new RtcpReader();
    private final RelayPeers peers;
    private final RelayUpstreams upstreams;
    private final RelayTrees trees;
    private PacketBuffer current = new PacketBuffer();
    private long publishNanos;

    /** @param index of this loop among those of the node that have a relay port */
    public RelayLoop(LoopTools tools, SourceTable sources, LoopMessages messages, RelayNode node, DatagramPort port,
            int index) {
        this.tools = tools;
        this.node = node;
        this.port = port;
        this.index = index;
        this.peers = new RelayPeers(node, new RelayHost(tools, sources, messages, port, index));
        this.upstreams = new RelayUpstreams(tools, peers);
        this.trees = new RelayTrees(tools, sources, node.settings(), peers);
        node.add(peers);
    }

    public DatagramPort port() {
        return port;
    }

    /** Any thread: see {@link starling.media.engine.MediaNode#isArriving}. */
    public boolean isArriving(ConnectionId sender, long nowNanos) {
        return upstreams.hasHeard(sender, nowNanos - ARRIVING_NANOS);
    }

    public void publish() {
        for (RelayTraffic known : peers.traffic()) {
            known.streamsReceived = 0;
            known.reach = RelayPeerStats.Reach.DIRECT;
        }
        for (RelayPeer peer : peers.all()) {
            peer.traffic.reach = peer.reach();
        }
        upstreams.count();
        for (RelayTraffic known : peers.traffic()) {
            known.publish();
        }
    }

    @Override
    public @Nullable Upstream fetch(Source source) {
        ConnectionId connection = source.key().connection();
        if (!node.isRemote(connection) || node.homeOf(connection) != index) {
            return null;
        }
        return upstreams.open(source, node.nodeOf(connection));
    }

    /** Takes what has come, at most {@code limit} datagrams; returns how many. */
    public int receive(int limit, long nowNanos) {
        for (int n = 0; n < limit; n++) {
            if (port.receive(current) == null) {
                return n;
            }
            current.arrivalNanos = nowNanos;
            try {
                if (onDatagram(current, nowNanos)) {
                    current = tools.packets().take();
                }
            } catch (RuntimeException | Error e) {
                // The buffer may have been kept before the failure.
                current = tools.packets().take();
                tools.onDefect(e);
            }
        }
        return limit;
    }

    /** Sends what is held back. */
    public void endCycle(long nowNanos) {
        port.flush();
        if (nowNanos - publishNanos >= PUBLISH_NANOS) {
            publishNanos = nowNanos;
            publish();
        }
    }

    private boolean onDatagram(PacketBuffer packet, long nowNanos) {
        byte[] b = packet.bytes;
        int off = packet.offset;
        if (!RelayHeader.isValid(b, off, packet.length)) {
            tools.counters().increment(LoopCounter.RELAY_MALFORMED);
            return false;
        }
        RelayPeer peer = peers.get(RelayHeader.nodeKey(b, off));
        int loop = RelayHeader.loop(b, off);
        RelayLink link = peer == null ? null : peer.link(loop);
        if (link == null) {
            tools.counters().increment(LoopCounter.RELAY_STRANGER);
            return false;
        }
        int length = link.receiver.open(b, off, packet.length);
        int kind = RelayHeader.kind(b, off);
        int flags = RelayHeader.flags(b, off);
        if (length < 0 || !RelayBody.isValid(kind, flags, length)) {
            peer.traffic.rejected++;
            tools.counters().increment(switch (length) {
                case RelayReceiver.NOT_AUTHENTIC -> LoopCounter.RELAY_NOT_AUTHENTIC;
                case RelayReceiver.REPLAYED -> LoopCounter.RELAY_REPLAYED;
                default -> LoopCounter.RELAY_MALFORMED;
            });
            return false;
        }
        int body = off + RelayHeader.SIZE;
        switch (kind) {
            case RelayBody.MEDIA -> {
                return onMedia(peer, packet, body, length, nowNanos);
            }
            case RelayBody.MESSAGES -> {
                return peer.onMessages(packet, body, length);
            }
            case RelayBody.STATE -> onState(peer, b, body, flags, RelayHeader.generation(b, off), nowNanos);
            case RelayBody.RATES -> onRates(peer, b, body);
            case RelayBody.SUBSCRIBE -> onSubscribe(peer.sinks(loop), b, body, flags, nowNanos);
            case RelayBody.JOIN -> tools.counters().add(LoopCounter.RELAY_REFUSED,
                    onJoin(peer, peer.sinks(loop), b, body, flags, nowNanos) ? 0 : 1);
            case RelayBody.ROUTE -> onRoute(peer, b, body, nowNanos);
            case RelayBody.PROBE -> peer.path(loop).onProbe(flags, RelayBody.node(b, body));
            case RelayBody.DETOUR -> onDetour(peer, b, body, length);
            case RelayBody.UNSUBSCRIBE -> peer.sinks(loop).unsubscribe(RelayBody.handle(b, body));
            default -> onFeedback(peer.sinks(loop), kind, b, body, length, nowNanos);
        }
        if (kind == RelayBody.STATE || kind == RelayBody.ROUTE) {
            peer.path(loop).onAnswered();
        }
        return false;
    }

    /** Passes a peer's own datagram on, always directly, so that none can circle. */
    private void onDetour(RelayPeer peer, byte[] b, int body, int length) {
        int datagram = body + RelayBody.DETOUR_SIZE;
        RelayPeer target = peers.get(RelayBody.node(b, body));
        RelayLink link = target == null ? null : target.link(RelayBody.loop(b, body));
        if (link == null || RelayHeader.nodeKey(b, datagram) != peer.key()) {
            tools.counters().increment(LoopCounter.RELAY_REFUSED);
        } else {
            link.sendSealed(port, b, datagram, length - RelayBody.DETOUR_SIZE);
        }
    }

    private boolean onMedia(RelayPeer peer, PacketBuffer packet, int body, int length, long nowNanos) {
        byte[] b = packet.bytes;
        int off = packet.offset;
        peer.traffic.receivedPackets++;
        peer.traffic.receivedBytes += packet.length;
        tools.counters().increment(LoopCounter.RELAY_RECEIVED);
        RelayUpstream upstream = upstreams.get(peer.key(), RelayBody.handle(b, body));
        if (upstream == null) {
            tools.counters().increment(LoopCounter.RELAY_UNKNOWN_STREAM);
            return false;
        }
        int flags = RelayHeader.flags(b, off);
        int generation = RelayHeader.generation(b, off);
        long sequence = RelayBody.sequence(b, body);
        int rtp = body + RelayBody.MEDIA_SIZE;
        int rtpLength = length - RelayBody.MEDIA_SIZE;
        if (sequence < 0 || rtpLength > 0 && !RtpHeader.isValid(b, rtp, rtpLength)) {
            peer.traffic.rejected++;
            tools.counters().increment(LoopCounter.RELAY_MALFORMED);
            return false;
        }
        packet.offset = rtp;
        packet.length = rtpLength;
        packet.sequence = sequence;
        packet.generation = generation;
        packet.keyFrame = (flags & RelayBody.BEGINS_KEY_FRAME) != 0;
        return upstream.onMedia(packet, (flags & RelayBody.AGAIN) != 0, nowNanos);
    }

    private void onState(RelayPeer peer, byte[] b, int body, int flags, int generation, long nowNanos) {
        RelayUpstream upstream = upstreams.get(peer.key(), RelayBody.handle(b, body));
        if (upstream == null) {
            tools.counters().increment(LoopCounter.RELAY_UNKNOWN_STREAM);
            return;
        }
        if (!upstream.onState(RelayBody.sequence(b, body), generation, nowNanos)) {
            return;
        }
        Source source = upstream.source();
        SentEncodings encodings = RelayBody.encodings(flags);
        if (encodings.count() > 0) {
            source.news().onEncodings(encodings, nowNanos);
        }
        if ((flags & RelayBody.PICTURES_KEPT) != 0) {
            source.keepPictures();
        }
        if ((flags & RelayBody.REPORT) != 0) {
            long age = Math.max(0, Math.min(MAX_AGE_NANOS, RelayBody.ageNanos(b, body)));
            source.onClock(new SenderClock(RelayBody.ntp(b, body), RelayBody.rtp(b, body), nowNanos - age));
        }
    }

    private void onRates(RelayPeer peer, byte[] b, int body) {
        RelayUpstream upstream = upstreams.get(peer.key(), RelayBody.handle(b, body));
        if (upstream != null) {
            upstream.onRates(b, body);
        }
    }

    private void onSubscribe(RelaySinks sinks, byte[] b, int body, int flags, long nowNanos) {
        SourceKey key = RelayBody.source(b, body);
        boolean ours = key != null && !node.isRemote(key.connection());
        if (!ours || sinks.subscribe(RelayBody.handle(b, body), key, RelayBody.goesOnAfter(b, body, flags),
                nowNanos) == null) {
            tools.counters().increment(LoopCounter.RELAY_REFUSED);
        }
    }

    /** Returns false if it is refused. */
    private boolean onJoin(RelayPeer peer, RelaySinks sinks, byte[] b, int body, int flags, long nowNanos) {
        SourceKey key = RelayBody.source(b, body);
        TreeRequest request = RelayBody.request(b, body, flags);
        if (key == null || request.origin() != node.nodeOf(key.connection())) {
            return false;
        }
        int handle = RelayBody.handle(b, body);
        long after = RelayBody.goesOnAfter(b, body, RelayBody.GOES_ON);
        if (request.origin() == node.settings().nodeKey()) {
            return trees.onRequest(peer, sinks, handle, key, after, request);
        }
        RelayUpstream upstream = upstreams.get(key);
        RelaySink sink = upstream != null && upstream.mayServe(request)
                ? sinks.subscribe(handle, key, after, nowNanos)
                : null;
        if (sink != null) {
            sink.forwardTo(request);
        }
        return sink != null;
    }

    private void onRoute(RelayPeer peer, byte[] b, int body, long nowNanos) {
        RelayUpstream upstream = upstreams.get(RelayBody.handle(b, body));
        if (upstream != null) {
            upstream.onRoute(peer.key(), RelayBody.sequence(b, body), RelayBody.parent(b, body), nowNanos);
        }
    }

    private void onFeedback(RelaySinks sinks, int kind, byte[] b, int body, int length, long nowNanos) {
        RelaySink sink = sinks.get(RelayBody.handle(b, body));
        if (sink == null) {
            tools.counters().increment(LoopCounter.RELAY_UNKNOWN_STREAM);
        } else if (kind == RelayBody.KEY_FRAME) {
            sink.onKeyFrameWanted(nowNanos);
        } else if (kind == RelayBody.LIMIT) {
            sink.onFeedback(RelayBody.rate(b, body, 0));
        } else {
            tools.counters().increment(LoopCounter.RELAY_NACK_RECEIVED);
            sink.onNack(nacks.reset(b, body + RelayBody.HANDLE_SIZE, length - RelayBody.HANDLE_SIZE));
        }
    }
}

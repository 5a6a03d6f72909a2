package starling.media.engine.node;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import starling.core.buffer.PacketBuffer;
import starling.core.datachannel.DataChannels;
import starling.core.ice.ClientIceAgent;
import starling.core.ice.IceCredentials;
import starling.core.ice.IcePath;
import starling.core.ice.IceTimers;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.media.Codec;
import starling.core.media.ExtensionIds;
import starling.core.media.MediaKind;
import starling.core.media.NegotiatedMedia;
import starling.core.media.ReceiveTrack;
import starling.core.media.RemoteTransport;
import starling.core.media.SendTrack;
import starling.core.media.TransportKind;
import starling.core.rtp.RtpHeader;
import starling.core.srtp.SrtpReceiver;
import starling.core.srtp.SrtpSender;
import starling.core.stun.StunAttribute;
import starling.core.stun.StunHeader;
import starling.core.stun.StunKey;
import starling.core.stun.StunReader;
import starling.core.stun.StunType;
import starling.core.stun.StunWriter;
import starling.core.turn.TurnClient;
import starling.media.engine.EncodingSwitch;
import starling.media.engine.MediaCloseReason;
import starling.media.engine.MediaEvents;
import starling.media.engine.MediaStats;
import starling.media.engine.session.MediaSession;

/** A client of a {@link SimulatedNode}: its address, its transport, its half of SRTP, and the media it got. */
final class SimulatedClient implements IcePath {
    /** Of the first track it receives; each further one is the second next. */
    static final long FIRST_SSRC = 1_000;

    final ConnectionId id;
    /** RTP and RTCP from the node, decrypted. */
    final ArrayDeque<byte[]> media = new ArrayDeque<>();
    /** What it was to pause, each time that changed. */
    final List<List<MediaKind>> pauses = new ArrayList<>();
    /** Whether it was to add RED, each time that changed. */
    final List<Boolean> lossyUplink = new ArrayList<>();
    int encryptedRedReports;
    /** Whether its negotiations declare encryption. */
    boolean marked;
    /** Hears of DTLS datagrams. */
    Consumer<byte[]> records = record -> {};
    /** How often the node said that the client has found it. */
    int reached;
    /** How often the node said that its path has died. */
    int lost;
    /** Whether it leaves checks unanswered. */
    boolean ignoresChecks;
    /** Whether all datagrams from and to it are lost. */
    boolean offline;
    /** How many of the node's next checks get lost. */
    int checksToIgnore;
    /** Whether its own checks get lost on the way to the node. */
    boolean losesChecks;
    /** How many responses to checks it has got. */
    int responses;
    /** Whether the end of its session throws. */
    boolean failsToEnd;
    /** Where it is now. */
    InetSocketAddress address;
    private final SimulatedNode node;
    private final Random random;
    private IceCredentials server;
    private IceCredentials own;
    private final MediaSession session;
    private ClientIceAgent ice;
    /** Null: it reaches the node directly. */
    private TurnClient turn;
    private SrtpSender sender;
    private SrtpReceiver receiver;
    private long nextSsrc = FIRST_SSRC;
    private String closed;
    /** What the node said of its data channels. */
    final List<String> channelEvents = new ArrayList<>();
    /** What the node said of senders, each as its id after "stalled" or "active". */
    final List<String> senderEvents = new ArrayList<>();
    /** The last hop towards it; null: everything arrives at once. */
    ThinLine line;
    private final Map<byte[], Long> arrivals = new IdentityHashMap<>();
    /** What the node said of simulcast encodings. */
    final List<String> switches = new ArrayList<>();
    /** What the node said of its network. */
    final List<Integer> unstableLevels = new ArrayList<>();

    /** Sees what the nodes send it but STUN, as it is on the wire. */
    Consumer<byte[]> wire = datagram -> {};
    /** Whose way to another node this is; null: it is a client of its own. */
    private SimulatedClient owner;
    /** By which it sends, and the one that it takes as soon as that works; null: there is no other. */
    private SimulatedClient way = this;
    private SimulatedClient nextWay;
    /** The highest NOMINATION so far. */
    private long nomination = 1;
    /** How often a node reported that a checkpoint is due. */
    int checkpointsDue;

    /** @param fingerprint of the certificate that it will show */
    SimulatedClient(SimulatedNode node, Random random, InetSocketAddress address, boolean relayed, String fingerprint) {
        this.node = node;
        this.random = random;
        this.address = address;
        this.id = node.newId();
        this.server = IceCredentials.random(random);
        this.own = IceCredentials.random(random);
        this.session = new MediaSession(id, new ChannelId("room"), server, id.value(), node.certificate(),
                node.loop().sessions(), new Events());
        node.opening.execute(() -> {
            node.loop().sessions().open(session, "secret");
            session.connect(new RemoteTransport(own.ufrag(), own.password(), "sha-256", fingerprint,
                    DataChannels.LOCAL_PORT, node.maxMessageBytes, node.roles, node.sendsChecksOnce), node.offers,
                    node.messaging,
                    node.nowNanos());
        });
        this.ice = newIce();
        if (relayed) {
            allocate();
        } else {
            ice.addPath(this, node.local(), node.nowNanos());
        }
    }

    private SimulatedClient(SimulatedClient owner, SimulatedNode node, IceCredentials server, IceCredentials own,
            InetSocketAddress address) {
        this.owner = owner;
        this.node = node;
        this.random = owner.random;
        this.address = address;
        this.id = owner.id;
        this.server = server;
        this.own = own;
        this.session = node.loop().sessions().session(id);
        this.ice = newIce();
        node.meet(this);
        ice.addPath(this, node.local(), node.nowNanos());
    }

    /**
     * Begins ICE anew with another node, which expects it. Like a browser it goes on sending to the one before until a check is answered.
     *
     * @return what it is called there
     */
    IceCredentials follow(SimulatedNode to, IceCredentials there, InetSocketAddress from) {
        nextWay = new SimulatedClient(this, to, there, IceCredentials.random(random), from);
        return nextWay.own;
    }

    /** Has that node open a standby session, and begins to check its candidate. Returns the client's credentials. */
    IceCredentials addStandby(MovingNode at) {
        at.moves.standBy(id, new ChannelId("room"), 0, 0, server, own, events());
        return new SimulatedClient(this, at.node, server, own, at.newAddress()).own;
    }

    /** Like libwebrtc, the client sends on the path with the highest nomination. */
    private void followNomination(byte[] stun) {
        StunReader check = new StunReader();
        long value = check.read(stun, 0, stun.length) ? check.number(StunAttribute.NOMINATION, 0) : 0;
        if (value > owner.nomination) {
            owner.nomination = value;
            owner.way = this;
        }
    }

    private SimulatedClient way() {
        if (nextWay != null && nextWay.isReached()) {
            way = nextWay;
            nextWay = null;
        }
        return way;
    }

    /** The node that it sends to. */
    SimulatedNode node() {
        return way().node;
    }

    private ClientIceAgent newIce() {
        return new ClientIceAgent(own, server, IceTimers.DEFAULT, random,
                (path, b, off, len) -> {
                    if (!losesChecks || !StunHeader.isRequest(b, off)) {
                        toNode(framed(Arrays.copyOfRange(b, off, off + len)));
                    }
                }, node.nowNanos());
    }

    /** Begins ICE anew, as asked by the node, from another address. */
    void restart(InetSocketAddress next) {
        server = IceCredentials.random(random);
        own = IceCredentials.random(random);
        session.restart(server, own);
        moveTo(next);
        ice = newIce();
        ice.addPath(this, node.local(), node.nowNanos());
    }

    /** Asks the TURN server for an allocation from where it is now; one that it has elsewhere is not given up. */
    void allocate() {
        turn = new TurnClient(id.value(), "secret", node.local(), random,
                (b, off, len) -> toNode(Arrays.copyOfRange(b, off, off + len)),
                (b, off, len, now) -> onPayload(Arrays.copyOfRange(b, off, off + len)));
        turn.start(node.nowNanos());
    }

    /** From now on it sends from another address, and does not hear what goes to the old one. */
    void moveTo(InetSocketAddress next) {
        node.moved(this, next);
        address = next;
    }

    MediaSession session() {
        return way().session;
    }

    /** For its session on another node. */
    MediaEvents events() {
        return new Events();
    }

    /** Why the node closed it; null while it is open. */
    String closed() {
        return closed;
    }

    boolean isReached() {
        return ice.selected() != null;
    }

    /** The handshake is done. */
    void secure(SrtpSender towardsNode, SrtpReceiver fromNode) {
        sender = towardsNode;
        receiver = fromNode;
    }

    void onTime() {
        long nowNanos = node.nowNanos();
        if (turn != null) {
            TurnClient.State before = turn.state();
            if (nowNanos >= turn.nextDeadlineNanos()) {
                turn.onDeadline(nowNanos);
            }
            if (turn.state() == TurnClient.State.READY && ice.nextDeadlineNanos() == Long.MAX_VALUE
                    && before == TurnClient.State.READY && ice.selected() == null) {
                ice.addPath(this, node.local(), nowNanos);
            }
        }
        if (nowNanos >= ice.nextDeadlineNanos()) {
            ice.onDeadline(nowNanos);
        }
        if (line != null) {
            line.onTime();
        }
    }

    /** From now on it neither sends nor hears anything. */
    void vanish() {
        node.forget(this);
    }

    /** An ICE check that the node takes for this client's, whoever sends it. */
    byte[] check(boolean controlling) {
        StunWriter writer = new StunWriter(256).begin(StunType.BINDING_REQUEST, random.nextLong(), random.nextInt())
                .text(StunAttribute.USERNAME, server.ufrag() + ":" + own.ufrag())
                .number64(controlling ? StunAttribute.ICE_CONTROLLING : StunAttribute.ICE_CONTROLLED, 0)
                .integrity(StunKey.shortTerm(server.password())).fingerprint();
        return Arrays.copyOf(writer.bytes(), writer.length());
    }

    /** Its answer to a check of the node, whichever way that came. */
    byte[] answer(byte[] check) {
        StunReader request = new StunReader();
        request.read(check, 0, check.length);
        StunWriter writer = new StunWriter(256).begin(StunType.BINDING_SUCCESS, request)
                .integrity(StunKey.shortTerm(own.password())).fingerprint();
        return Arrays.copyOf(writer.bytes(), writer.length());
    }

    /** Replaces its tracks. */
    void negotiate(List<ReceiveTrack> receives, List<SendTrack> sends) {
        session.orders().negotiate(new NegotiatedMedia(receives, sends, ExtensionIds.OURS, marked), node.nowNanos());
    }

    /** Sends one track from now on, see {@link Tracks#sent}. */
    SimulatedClient sends(Codec codec) {
        negotiate(List.of(Tracks.sent(codec)), List.of());
        return this;
    }

    /** Receives one track from now on, under an SSRC that it did not see before. */
    SimulatedClient receives(SimulatedClient from, Codec codec) {
        negotiate(List.of(), List.of(Tracks.received(from.id, codec, nextSsrc)));
        nextSsrc += 2;
        return this;
    }

    /** RTP or RTCP as it goes over the wire: protected by SRTP. */
    byte[] sealed(byte[] packet) {
        boolean rtcp = isRtcp(packet);
        int overhead = rtcp ? SimulatedNode.PROFILE.rtcpOverhead() : SimulatedNode.PROFILE.rtpOverhead();
        byte[] sealed = Arrays.copyOf(packet, packet.length + overhead);
        int length = rtcp
                ? sender.protectRtcp(sealed, 0, packet.length)
                : sender.context((int) RtpHeader.ssrc(packet, 0)).protect(sealed, 0, packet.length);
        if (length != sealed.length) {
            throw new IllegalArgumentException("packet: SRTP says " + length + " (expected: " + sealed.length + ")");
        }
        return sealed;
    }

    /** RFC 5761 section 4. */
    private static boolean isRtcp(byte[] packet) {
        int type = packet[1] & 0x7F;
        return type >= 64 && type <= 95;
    }

    /** Sends RTP or RTCP. */
    void sendMedia(byte[] packet) {
        send(sealed(packet));
    }

    /** Sends a datagram to the node over its transport. */
    void send(byte[] payload) {
        way().toNode(way.framed(payload));
    }

    /** Sends a datagram as a Send indication (RFC 8656 11.1), as clients do that bind no channel. */
    void sendIndication(byte[] payload) {
        int padded = payload.length + 3 & ~3;
        ByteBuffer b = ByteBuffer.allocate(36 + padded);
        b.putShort((short) 0x0016).putShort((short) (16 + padded)).putInt(0x2112A442).putLong(random.nextLong())
                .putInt(random.nextInt());
        b.putShort((short) 0x0012).putShort((short) 8).putShort((short) 1)
                .putShort((short) (node.local().getPort() ^ 0x2112))
                .putInt(ByteBuffer.wrap(node.local().getAddress().getAddress()).getInt() ^ 0x2112A442);
        b.putShort((short) 0x0013).putShort((short) payload.length).put(payload);
        toNode(b.array());
    }

    /** The datagram as this client's transport carries it. */
    byte[] framed(byte[] payload) {
        if (turn == null) {
            return payload;
        }
        byte[] framed = new byte[PacketBuffer.HEADROOM + payload.length];
        System.arraycopy(payload, 0, framed, PacketBuffer.HEADROOM, payload.length);
        int header = turn.frame(framed, PacketBuffer.HEADROOM, payload.length);
        return Arrays.copyOfRange(framed, PacketBuffer.HEADROOM - header, framed.length);
    }

    /** A datagram as it goes over the wire; the array must stay as it is. */
    void toNode(byte[] datagram) {
        if (!offline) {
            node.fromClient(address, datagram);
        }
    }

    void onDatagram(byte[] datagram) {
        if (offline) {
            return;
        }
        if (owner != null && (datagram[0] & 0xFF) >= 4) {
            owner.onDatagram(datagram);
        } else if (line == null) {
            deliver(datagram);
        } else {
            line.onDatagram(datagram);
        }
    }

    void deliver(byte[] datagram) {
        if (turn == null || !turn.handle(datagram, 0, datagram.length, node.nowNanos())) {
            onPayload(datagram);
        }
    }

    private void onPayload(byte[] payload) {
        int first = payload[0] & 0xFF;
        boolean check = first < 4 && StunHeader.isRequest(payload, 0);
        responses += first < 4 && !check ? 1 : 0;
        if (check && checksToIgnore > 0) {
            checksToIgnore--;
            return;
        }
        if (first < 4 && ignoresChecks) {
            return;
        }
        if (first >= 4) {
            wire.accept(payload);
        } else if (owner != null) {
            followNomination(payload);
        }
        if (first < 4) {
            ice.handle(this, node.local(), payload, 0, payload.length, node.nowNanos());
        } else if (first < 64) {
            records.accept(payload);
        } else if (receiver != null) {
            int length = isRtcp(payload)
                    ? receiver.unprotectRtcp(payload, 0, payload.length)
                    : receiver.unprotectRtp(payload, 0, payload.length);
            if (length >= 0) {
                byte[] packet = Arrays.copyOf(payload, length);
                media.add(packet);
                if (line != null) {
                    arrivals.put(packet, node.nowNanos() / 1_000_000);
                    line.onRtp(packet);
                }
            }
        }
    }

    /** When a packet came that went over its {@link #line}; 0 without one. */
    long arrivedMillis(byte[] packet) {
        return arrivals.getOrDefault(packet, 0L);
    }

    /** The numbers of the media packets it got, relative to the first, without repeats; RTX and RTCP left out. */
    List<Integer> numbers() {
        TreeSet<Integer> numbers = new TreeSet<>();
        int first = -1;
        for (byte[] packet : media) {
            if (!isRtcp(packet) && RtpHeader.payloadType(packet, 0) != Tracks.RTX_PT) {
                first = first < 0 ? RtpHeader.sequenceNumber(packet, 0) : first;
                numbers.add(RtpHeader.sequenceNumber(packet, 0) - first & 0xFFFF);
            }
        }
        return List.copyOf(numbers);
    }

    /** What {@link #numbers} says of that many packets without a gap. */
    static List<Integer> upTo(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    private final class Events implements MediaEvents {
        @Override
        public void reached() {
            reached++;
        }

        @Override
        public void connected(TransportKind transport, long setupNanos) {
            // the client's own view counts here
        }

        @Override
        public void iceStateChanged(String previous, String current) {
            // seen through the node's counters
        }

        @Override
        public void checkpointDue() {
            checkpointsDue++;
        }

        @Override
        public void pathLost() {
            lost++;
        }

        @Override
        public void dataChannelsOpened() {
            channelEvents.add("opened");
        }

        @Override
        public void dataChannelMessage(int channel, byte[] message) {
            channelEvents.add(channel + " " + new String(message, StandardCharsets.UTF_8));
        }

        @Override
        public void dataChannelsClosed(boolean byClient) {
            channelEvents.add(byClient ? "closed" : "failed");
        }

        @Override
        public void messagesUnread(String label) {
            channelEvents.add("unread " + label);
        }

        @Override
        public void encodingSwitched(EncodingSwitch what) {
            switches.add(
                    what.previous() + " > " + what.current() + (what.byReceiver() ? " by receiver" : " by sender"));
        }

        @Override
        public void untaken(List<ReceiveTrack> tracks) {
            pauses.add(tracks.stream().map(ReceiveTrack::kind).toList());
        }

        @Override
        public void lossyUplink(boolean lossy) {
            lossyUplink.add(lossy);
        }

        @Override
        public void encryptedRed() {
            encryptedRedReports++;
        }

        @Override
        public void senderStalled(ConnectionId connection) {
            senderEvents.add("stalled " + connection);
        }

        @Override
        public void senderActive(ConnectionId connection) {
            senderEvents.add("active " + connection);
        }

        @Override
        public void networkChanged(int unstableLevel) {
            unstableLevels.add(unstableLevel);
        }

        @Override
        public void closed(MediaCloseReason reason, MediaStats last) {
            closed = reason.name();
            if (failsToEnd) {
                throw new IllegalStateException("planted");
            }
        }
    }
}

package starling.media.engine.session;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import starling.core.agent.AgentLink;
import starling.core.buffer.PacketBuffer;
import starling.core.cert.DtlsCertificate;
import starling.core.datachannel.ChannelOffer;
import starling.core.health.FlowHistory;
import starling.core.health.FlowMemory;
import starling.core.ice.IceCredentials;
import starling.core.ice.IceState;
import starling.core.ice.ServerIceAgent;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.load.VideoShedding;
import starling.core.media.NegotiatedMedia;
import starling.core.media.RemoteTransport;
import starling.core.media.RtpLoss;
import starling.core.media.TrackKey;
import starling.core.messaging.MessagingTerms;
import starling.core.rights.Sending;
import starling.core.srtp.PacketTransform;
import starling.core.srtp.SrtpMasterKeys;
import starling.core.srtp.SrtpReceiver;
import starling.core.srtp.SrtpSender;
import starling.core.stun.StunHeader;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.DatagramTap;
import starling.media.engine.EngineSettings;
import starling.media.engine.ExpectedMedia;
import starling.media.engine.LoopCounter;
import starling.media.engine.MediaActivity;
import starling.media.engine.MediaCloseReason;
import starling.media.engine.MediaEvents;
import starling.media.engine.MediaStats;
import starling.media.engine.ReceivedVideo;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.loop.TimerWheel;
import starling.media.engine.track.MediaOrders;
import starling.media.engine.track.SessionMedia;
import starling.media.engine.way.ClientPaths;
import starling.media.engine.way.ClientTap;
import starling.media.engine.way.ConnectionCounters;
import starling.media.engine.way.FlowTable;
import starling.media.engine.way.MediaPath;
import starling.media.engine.way.Outbound;
import starling.media.engine.way.PacketLoss;
import starling.media.engine.way.Protocol;
import starling.media.engine.way.SessionTools;

/**
 * One connection on its loop: wires ICE, DTLS, media and data channels together, and sees to their order at the begin and at the end. Used
 * by the loop's thread alone.
 */
public final class MediaSession implements MediaPath.Owner, SessionTools.Session, SessionDtls.Listener {
    private final SessionTable table;
    private final LoopTools tools;
    private final SessionTools lent;
    private final Outbound out;
    private final MediaEvents events;
    private final ClientPaths paths;
    private final ServerIceAgent ice;
    private final SessionDtls dtls;
    private final MediaOrders orders;
    private final TimerWheel.Timer timer = new TimerWheel.Timer(this::onTimer);
    private final long openedNanos;
    private final SessionDeadline end;
    private final PathWatch watch;
    /** Null unless the client may need an ICE restart to renew its consent. */
    private @Nullable ConsentWatch consent;
    private IceState reportedState = IceState.NEW;
    @SuppressWarnings("NullAway.Init") // set by the answer or the handover, before there is media
    private RemoteTransport remote;
    private @Nullable SessionMedia media;
    /** Of what the client sends; null: none but the line's own. */
    private @Nullable PacketLoss loss;
    /** Null: nobody looks at what comes. */
    private @Nullable ClientTap tap;
    /** Null if the client has none. */
    private SessionDataChannels dataChannels;
    /** Null unless it has come from another node, or was to go to one. */
    private @Nullable SessionMove move;
    /** Null unless the client is an agent. */
    private @Nullable AgentTransport agent;
    private boolean turnOnly;
    private boolean heard;
    private boolean closed;

    /** @param certificate the one whose fingerprint the client was told */
    public MediaSession(ConnectionId id, ChannelId channel, IceCredentials local, String turnUsername,
            DtlsCertificate certificate, SessionTable table, MediaEvents events) {
        EngineSettings settings = table.host().settings();
        this.table = table;
        this.tools = table.tools();
        ConnectionCounters counters = new ConnectionCounters();
        this.out = new Outbound(tools, counters);
        this.lent = new SessionTools(id, channel, settings.senders(), tools, events, counters, out, this);
        this.events = events;
        this.paths = new ClientPaths(table.flows(), this, lent, turnUsername);
        this.ice = new ServerIceAgent(local, settings.iceTimers(), tools.random(), tools.iceScratch(), paths);
        this.dtls = new SessionDtls(lent, certificate, table.host().dtlsPool(), this);
        this.orders = new MediaOrders(lent);
        this.openedNanos = tools.nowNanos();
        this.end = new SessionDeadline(openedNanos + settings.setupTimeoutNanos());
        this.watch = new PathWatch(counters);
        reschedule();
    }

    public ConnectionId id() {
        return lent.id();
    }

    /** The client may come from now on. */
    void open(String turnPassword) {
        paths.open(ice.ufrags(), turnPassword);
    }

    /** What it has in the loop's {@link FlowTable}. */
    ClientPaths paths() {
        return paths;
    }

    @Override
    public @Nullable MediaPath path() {
        return out.path();
    }

    @Override
    public boolean answers() {
        return reportedState != IceState.DISCONNECTED;
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    @Override
    public Sending sending() {
        return orders.sending();
    }

    @Override
    public long roundTripNanos() {
        return ice.roundTripNanos();
    }

    /**
     * The client's half of the transport arrived with its answer; these data channels are to be opened if it takes any.
     *
     * @param messaging which of them are for messages of clients to each other; empty: none
     */
    public void connect(RemoteTransport transport, List<ChannelOffer> offers, Optional<MessagingTerms> messaging,
            long nowNanos) {
        if (remote != null) {
            return;
        }
        setRemote(transport);
        if (transport.roles().controls()) {
            ice.follow(nowNanos);
        }
        ice.setRemote(new IceCredentials(transport.iceUfrag(), transport.icePassword()), nowNanos);
        if (transport.sctpPort() > 0 && !offers.isEmpty()) {
            openDataChannels(offers, messaging).subscribe();
        }
        dtls.expect(transport);
        afterIce(nowNanos);
    }

    private void setRemote(RemoteTransport transport) {
        remote = transport;
        if (transport.sendsChecksOnce()) {
            ice.repeatResponses();
            consent = new ConsentWatch();
        }
    }

    /** In place of {@link #connect}, and before {@link #negotiate}: the client is an agent, so ICE and DTLS never begin. */
    public void attach(AgentLink link, Optional<MessagingTerms> messaging, long nowNanos) {
        out.secure(SrtpSender.withTransform(AgentTransport.PROFILE, PacketTransform.NONE));
        media = new SessionMedia(lent, orders, table.sources(), table.speech(),
                SrtpReceiver.withTransform(AgentTransport.PROFILE, PacketTransform.NONE),
                new FlowMemory<>(table.host().flows()), false);
        agent = new AgentTransport(lent, table.messages(), table.host().messageRoutes().labels(), media, link,
                messaging);
        orders.begin(media, nowNanos);
        reschedule();
    }

    public void negotiate(NegotiatedMedia tracks, long nowNanos) {
        if (agent != null) {
            agent.onTracks(tracks, nowNanos);
        }
        orders.negotiate(tracks, nowNanos);
    }

    private SessionDataChannels openDataChannels(List<ChannelOffer> offers, Optional<MessagingTerms> messaging) {
        dataChannels = new SessionDataChannels(lent, dtls, end, table.host().messages(), offers, remote);
        messaging.ifPresent(
                terms -> dataChannels.exchange(terms, table.messages(), table.host().messageRoutes().labels()));
        return dataChannels;
    }

    /** How it goes to another node, or comes from one. */
    public SessionMove move() {
        if (move == null) {
            move = new SessionMove(new Moved(), out, ice, watch, dtls, orders, table.sources(),
                    new SessionStandby(lent, end, ice));
        }
        return move;
    }

    /** See {@code MediaMoves.standBy}. The ICE agent sends no check of its own until it is given the client's credentials. */
    public void standBy(IceCredentials server, IceCredentials client, int network) {
        restart(server, client);
        move().standby().begin(network);
        reschedule();
    }

    boolean isFrozen() {
        return move != null && move.isFrozen();
    }

    /** The client will begin ICE anew; DTLS and what it has brought stay. */
    public void restart(IceCredentials server, IceCredentials client) {
        ice.restart(server, client, tools.nowNanos());
        paths.name(ice.ufrags());
        watch.restart(tools.nowNanos());
        reschedule();
    }

    /** See {@code MediaNode.offerRestart}. */
    public void offerRestart(IceCredentials server) {
        ice.offerRestart(server);
        paths.name(ice.ufrags());
    }

    /** See {@code MediaNode.requireTurn}. */
    public void requireTurn() {
        turnOnly = true;
    }

    /** Whether the client has offered, in place of the server. */
    private boolean hasOffered() {
        return remote.roles().controls();
    }

    /** What it is to send and to get. */
    public MediaOrders orders() {
        return orders;
    }

    /** Its line is to look worse than it is. */
    public void lose(RtpLoss share) {
        long seed = lent.id().value().hashCode();
        loss = PacketLoss.of(share.incomingPercent(), seed);
        out.lose(PacketLoss.of(share.outgoingPercent(), ~seed));
    }

    /** Shows what comes and goes from now on; null: to nobody any more. */
    public void tap(@Nullable DatagramTap to) {
        tap = to == null ? null : new ClientTap(to, table.host().settings().advertisedAddress());
        out.tap(tap);
        if (media != null) {
            media.onTap();
        }
    }

    @Override
    public boolean onStun(MediaPath from, PacketBuffer packet, long nowNanos) {
        if (turnOnly && !from.isTurn()) {
            return false;
        }
        // An answer may be another session's, as long as several claim an address.
        boolean request = StunHeader.isRequest(packet.bytes, packet.offset);
        if (tap != null && request) {
            tap.datagram(from, false, packet.bytes, packet.offset, packet.length);
        }
        boolean ours = ice.handle(from, table.flows().mappedAddress(from), packet.bytes, packet.offset, packet.length,
                nowNanos);
        if (tap != null && !request && ours) {
            tap.datagram(from, false, packet.bytes, packet.offset, packet.length);
        }
        if (ours) {
            lent.counters().heardCheck();
            heard();
        }
        if (ours && request && consent != null) {
            consent.onCheck(from.isStream(), nowNanos);
        }
        if (ours && from.isTurn()) {
            lent.counters().receivedCheck(packet.bytes, packet.offset);
        }
        afterIce(nowNanos);
        return ours;
    }

    @Override
    public void heard() {
        if (!heard) {
            heard = true;
            events.reached();
        }
    }

    @Override
    public boolean onPacket(MediaPath from, PacketBuffer packet, long nowNanos) {
        if (tap != null) {
            tap.datagram(from, false, packet.bytes, packet.offset, packet.length);
        }
        from.onReceived(nowNanos);
        Protocol protocol = Protocol.of(packet);
        if (media == null && move != null && (move.standby().drops(nowNanos) || protocol != Protocol.DTLS)) {
            return false;
        }
        if (protocol == Protocol.DTLS) {
            lent.counters().increment(ConnectionCounter.RECEIVED_DTLS);
            if (!isFrozen()) {
                dtls.onDatagram(packet.bytes, packet.offset, packet.length);
            }
            if (move != null) {
                move.afterDtls(nowNanos);
            }
            reschedule();
            return false;
        }
        if (end.isLeaving()) {
            return false; // what was under way when the client left
        }
        boolean kept = false;
        if (media != null && protocol == Protocol.RTP) {
            kept = (loss == null || !loss.drops()) && media.onRtp(packet, nowNanos);
            // Reading all other deadlines would cost a cache miss each.
            if (media.nextUplinkDeadlineNanos() >= timer.deadlineNanos()) {
                return kept;
            }
        } else if (media != null && protocol == Protocol.RTCP) {
            media.onRtcp(packet.bytes, packet.offset, packet.length, nowNanos);
            if (media.nextDownlinkDeadlineNanos() >= timer.deadlineNanos()) {
                return false;
            }
        } else {
            tools.counters().increment(LoopCounter.MALFORMED);
            return false;
        }
        reschedule();
        return kept;
    }

    @Override
    public void onSecured(SrtpMasterKeys keys, long nowNanos) {
        orders.begin(secure(keys), nowNanos);
        if (dataChannels != null) {
            dataChannels.connect(nowNanos);
        }
        if (out.path() != null) {
            events.connected(out.path().kind(), nowNanos - openedNanos);
        }
        reschedule();
    }

    private SessionMedia secure(SrtpMasterKeys keys) {
        SessionHost host = table.host();
        SrtpReceiver receiver = host.srtpReceiver(keys, tools.srtpScratch());
        out.secure(host.srtpSender(keys, tools.srtpScratch()));
        media = new SessionMedia(lent, orders, table.sources(), table.speech(), receiver,
                new FlowMemory<>(host.flows()), hasOffered());
        return media;
    }

    @Override
    public void onDtlsEnded(MediaCloseReason why) {
        table.close(this, why);
    }

    private void afterIce(long nowNanos) {
        MediaPath selected = (MediaPath) ice.selected();
        if (selected != null && selected != out.path() && !isFrozen()) {
            watch.onPathChanged(consent != null, nowNanos);
            out.path(selected);
            table.flows().follow(selected);
            dtls.onPath(selected);
        }
        IceState state = ice.state();
        if (state != reportedState && !closed) {
            table.onIceStateChanged(reportedState, state);
            events.iceStateChanged(reportedState.text(), state.text());
            reportedState = state;
            if (state == IceState.CHECKING) {
                watch.begin(nowNanos);
            }
            if (state == IceState.FAILED) {
                table.close(this, MediaCloseReason.ICE_FAILED);
                return;
            }
        }
        reschedule();
    }

    @Override
    public void forget(MediaPath gone, long nowNanos) {
        ice.forget(gone);
        if (out.path() == gone) {
            out.path((MediaPath) ice.selected());
        }
        reschedule();
    }

    private void onTimer(long nowNanos) {
        if (media == null && nowNanos >= end.atNanos()) {
            table.close(this, end.reason());
            return;
        }
        if (nowNanos >= ice.nextDeadlineNanos()) {
            if (media != null && hasOffered()) {
                ice.onMedia(media.latestNanos());
            }
            ice.checkSlowly(table.silent().areMany(nowNanos));
            ice.onDeadline(nowNanos);
            afterIce(nowNanos);
        }
        if (nowNanos >= watch.dueNanos() && table.silent().postpones(ice.state(), watch.dueNanos(), nowNanos)) {
            watch.postpone(table.silent().retryNanos(nowNanos));
        }
        boolean lost = nowNanos >= watch.dueNanos() && watch.isLost(ice.state(), isQuietFirefox(), nowNanos);
        if (consent != null) {
            lost &= !consent.isRestarting(nowNanos);
            if (lost) {
                consent.suspend();
            }
            // Several ufrags mean that a restart or a migration is under way.
            if (consent.needsRestart(tools.load().meter().overloadedWindows() > 0, nowNanos)
                    && ice.ufrags().size() == 1 && !isFrozen()) {
                consent.onRestart(nowNanos);
                lost = true;
            }
        }
        // Who has offered begins ICE anew by himself.
        if (lost && media != null && !hasOffered()) {
            events.pathLost();
        }
        if (media != null) {
            media.onTimer(nowNanos);
        }
        if (move != null) {
            move.onTimer(nowNanos);
        }
        if (dataChannels != null) {
            dataChannels.onTimer(nowNanos);
        }
        reschedule();
    }

    /** It has sent no media and receives no video, so it sends only a report every few seconds. */
    private boolean isQuietFirefox() {
        return consent != null && consent.dueNanos() != Long.MAX_VALUE && media != null
                && media.latestNanos() == Long.MIN_VALUE && media.videos().isEmpty();
    }

    @Override
    public void reschedule() {
        long deadline = Math.min(ice.nextDeadlineNanos(), watch.dueNanos());
        deadline = Math.min(deadline, media == null ? end.atNanos() : media.nextDeadlineNanos());
        deadline = dataChannels == null ? deadline : Math.min(deadline, dataChannels.nextDeadlineNanos());
        deadline = consent == null ? deadline : Math.min(deadline, consent.dueNanos());
        deadline = move == null ? deadline : Math.min(deadline, move.nextDeadlineNanos());
        tools.timers().schedule(timer, deadline);
    }

    /** An application wants a key frame of what this client sends; nothing is asked before its media is up. */
    public void requestKeyFrame(OptionalInt encoding, long nowNanos) {
        if (media != null) {
            media.requestKeyFrame(encoding, nowNanos);
            reschedule();
        }
    }

    /** A message for the client; what it does not take ends its data channels. */
    public void send(int channel, boolean text, byte[] message, long nowNanos) {
        if (dataChannels != null && !end.isLeaving() && !dataChannels.send(channel, text, message, nowNanos)) {
            events.dataChannelsClosed(false);
        }
        reschedule();
    }

    /** Null if it has none. */
    SessionDataChannels dataChannels() {
        return dataChannels;
    }

    /** Ends media, and begins to close data channels; false if there are none, or it has begun. */
    boolean leave(long delayNanos, long nowNanos) {
        if (dataChannels == null || move != null && move.isUnderWay() || end.isLeaving()
                || !dataChannels.leave(delayNanos, nowNanos)) {
            return false;
        }
        endMedia();
        reschedule();
        return true;
    }

    private void endMedia() {
        SessionMedia open = media;
        media = null;
        orders.end();
        if (open != null) {
            open.close();
        }
    }

    /** Everything counted so far. */
    public MediaStats stats() {
        ConnectionCounters counters = lent.counters();
        counters.set(ConnectionCounter.OVER_TCP, out.isStream() ? 1 : 0);
        counters.set(ConnectionCounter.SENT_PACKETS, out.sentPackets());
        counters.set(ConnectionCounter.SENT_BYTES, out.sentBytes());
        counters.set(ConnectionCounter.LOST_RTP, media == null ? 0 : media.lost());
        if (dataChannels != null) {
            dataChannels.tally().forEach(counters::set);
        }
        MediaStats here = counters.stats(ice, paths.turnCounters(), tools.nowNanos());
        return move == null ? here : move.total(here);
    }

    /** Null while media is not up. */
    public @Nullable MediaActivity activity() {
        return media == null ? null : media.activity();
    }

    /** What the client gets of whom, and why no more. */
    public List<ReceivedVideo> videos() {
        return media == null ? List.of() : media.videos();
    }

    void addVideoTo(VideoShedding shedding) {
        if (media != null) {
            media.addVideoTo(shedding);
        }
    }

    /** What its line and tracks did lately, to be made on another thread; null while it has no media. */
    public @Nullable Supplier<FlowHistory<TrackKey>> history() {
        return media == null ? null : media.history();
    }

    /**
     * Called by the loop, once. Whatever could begin something is given up here, so that a call that comes late finds nothing to
     * begin it with: commands of other threads, the timer, media and path.
     */
    void close(MediaCloseReason reason) {
        MediaStats last = stats();
        Supplier<FlowHistory<TrackKey>> flowed = history();
        closed = true;
        table.onIceStateChanged(reportedState, IceState.FAILED);
        tools.timers().end(timer);
        if (move != null) {
            move.close();
        }
        if (dataChannels != null) {
            dataChannels.close();
        }
        if (agent != null) {
            agent.close();
        }
        dtls.close();
        out.path(null);
        try {
            endMedia();
        } finally {
            if (flowed != null) {
                events.flowed(flowed);
            }
            events.closed(reason, last);
        }
    }

    private final class Moved implements SessionMove.Session {
        @Override
        public RemoteTransport remote() {
            return remote;
        }

        @Override
        public int port() {
            return table.flows().port();
        }

        @Override
        public @Nullable SessionMedia media() {
            return media;
        }

        @Override
        public @Nullable SessionDataChannels dataChannels() {
            return dataChannels;
        }

        @Override
        public SessionDataChannels open(ExpectedMedia expected) {
            setRemote(expected.remote());
            return openDataChannels(expected.channels(), expected.messaging());
        }

        @Override
        public SessionMedia secure(SrtpMasterKeys keys) {
            return MediaSession.this.secure(keys);
        }

        @Override
        public MediaStats stats() {
            return MediaSession.this.stats();
        }

        @Override
        public void afterIce(long nowNanos) {
            MediaSession.this.afterIce(nowNanos);
        }
    }
}

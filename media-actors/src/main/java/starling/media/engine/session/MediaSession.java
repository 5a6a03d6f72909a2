package starling.media.engine.session;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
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
import starling.core.media.RemoteTransport;
import starling.core.media.RtpLoss;
import starling.core.media.TrackKey;
import starling.core.media.TransportKind;
import starling.core.messaging.MessagingTerms;
import starling.core.srtp.SrtpMasterKeys;
import starling.core.srtp.SrtpReceiver;
import starling.core.stun.StunHeader;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.DatagramTap;
import starling.media.engine.EngineSettings;
import starling.media.engine.ExpectedMedia;
import starling.media.engine.LoopCounter;
import starling.media.engine.MediaCloseReason;
import starling.media.engine.MediaEvents;
import starling.media.engine.MediaState;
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
    /** After ICE has begun anew, the client needs so long at most to have done with it, too. */
    private static final long SETTLE_NANOS = 1_000_000_000L;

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
    private IceState reportedState = IceState.NEW;
    private RemoteTransport remote;
    private SessionMedia media;
    /** Of what the client sends; null: none but the line's own. */
    private PacketLoss loss;
    /** Null: nobody looks at what comes. */
    private @Nullable ClientTap tap;
    /** Null if the client has none. */
    private SessionDataChannels dataChannels;
    /** Null unless the client is expected from another node. */
    private @Nullable SessionArrival arrival;
    /** What other nodes have counted. */
    private MediaStats before = MediaStats.EMPTY;
    /** Before that it is not moved. */
    private long settledNanos = Long.MIN_VALUE;
    /** Its state is with another node, which may use it: nothing that is protected may leave. */
    private boolean frozen;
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
        remote = transport;
        if (transport.roles().controls()) {
            ice.follow(nowNanos);
        }
        ice.setRemote(new IceCredentials(transport.iceUfrag(), transport.icePassword()), nowNanos);
        if (transport.sctpPort() > 0 && !offers.isEmpty()) {
            openDataChannels(offers, messaging);
        }
        dtls.expect(transport);
        afterIce(nowNanos);
    }

    private void openDataChannels(List<ChannelOffer> offers, Optional<MessagingTerms> messaging) {
        dataChannels = new SessionDataChannels(lent, dtls, end, table.host().messages(), offers, remote);
        messaging.ifPresent(
                terms -> dataChannels.exchange(terms, table.messages(), table.host().messageRoutes().labels()));
    }

    /** See {@link MediaMoves#announce}. */
    public Optional<ExpectedMedia> announce(long nowNanos) {
        boolean settled = ice.state() == IceState.CONNECTED && ice.ufrags().size() == 1 && nowNanos >= settledNanos;
        if (!settled || media == null || dataChannels == null || !dataChannels.canMove()) {
            return Optional.empty();
        }
        dataChannels.prepareToLeave(nowNanos);
        return Optional
                .of(new ExpectedMedia(remote, dataChannels.offers(), dataChannels.messaging(), media.pictures()));
    }

    /** In place of {@link #connect}: see {@link MediaMoves#expect}. */
    public void expect(ExpectedMedia expected, long nowNanos) {
        remote = expected.remote();
        ice.withholdAnswers();
        openDataChannels(expected.channels(), expected.messaging());
        dataChannels.expect(nowNanos);
        arrival = new SessionArrival(table.sources(), expected.pictures(), dataChannels, nowNanos);
    }

    /** See {@link MediaMoves#reach}. */
    public void reach(IceCredentials client, CompletableFuture<TransportKind> reply, long nowNanos) {
        requireNonNull(arrival).await(reply, nowNanos);
        ice.setRemote(client, nowNanos);
        afterIce(nowNanos);
    }

    /** See {@link MediaMoves#freeze}. */
    public MediaState freeze(long nowNanos) {
        if (media == null || !dataChannels.canMove()) {
            throw new NoSuchElementException("its data channels are being closed");
        }
        frozen = true;
        out.path(null);
        return new MediaState(dtls.state(), media.srtp(), dataChannels.freeze(nowNanos), orders.state(),
                media.state(nowNanos), stats().counted());
    }

    /** See {@link MediaMoves#thaw}. */
    public void thaw(long nowNanos) {
        frozen = false;
        out.path((MediaPath) ice.selected());
        dataChannels.thaw(nowNanos);
        reschedule();
    }

    /** See {@link MediaMoves#resume}. */
    public void resume(MediaState state, long nowNanos) {
        SessionArrival over = requireNonNull(arrival);
        ice.answerChecks(); // first: with them the client takes this path
        watch.end();
        settledNanos = nowNanos + SETTLE_NANOS;
        before = MediaStats.of(state.counted());
        dtls.resume(state.dtls());
        SrtpReceiver receiver = secure(state.dtls().srtpKeys());
        state.srtp().resume(out.srtp(), receiver);
        orders.resume(media, state, nowNanos);
        dataChannels.resume(state.dataChannels(), nowNanos);
        arrival = null;
        over.close();
        reschedule();
    }

    /** The client will begin ICE anew; DTLS and what it has brought stay. */
    public void restart(IceCredentials server, IceCredentials client) {
        ice.restart(server, client);
        settledNanos = tools.nowNanos() + SETTLE_NANOS;
        paths.name(ice.ufrags());
        watch.restart();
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
        // An answer may be another session's, as long as several claim an address.
        boolean request = StunHeader.isRequest(packet.bytes, packet.offset);
        if (tap != null && request) {
            tap.datagram(from, false, packet.bytes, packet.offset, packet.length);
        }
        boolean ours = ice.handle(from, from.remote(), packet.bytes, packet.offset, packet.length, nowNanos);
        if (tap != null && !request && ours) {
            tap.datagram(from, false, packet.bytes, packet.offset, packet.length);
        }
        if (ours) {
            lent.counters().heardCheck();
            heard();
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
        Protocol protocol = Protocol.of(packet);
        if (protocol == Protocol.DTLS) {
            lent.counters().increment(ConnectionCounter.RECEIVED_DTLS);
            if (!frozen) {
                dtls.onDatagram(packet.bytes, packet.offset, packet.length);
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
        } else if (media != null && protocol == Protocol.RTCP) {
            media.onRtcp(packet.bytes, packet.offset, packet.length, nowNanos);
        } else {
            tools.counters().increment(LoopCounter.MALFORMED);
            return false;
        }
        reschedule();
        return kept;
    }

    @Override
    public void onSecured(SrtpMasterKeys keys, long nowNanos) {
        secure(keys);
        orders.begin(media, nowNanos);
        if (dataChannels != null) {
            dataChannels.connect(nowNanos);
        }
        if (out.path() != null) {
            events.connected(out.path().kind(), nowNanos - openedNanos);
        }
        reschedule();
    }

    private SrtpReceiver secure(SrtpMasterKeys keys) {
        SessionHost host = table.host();
        SrtpReceiver receiver = host.srtpReceiver(keys, tools.srtpScratch());
        out.secure(host.srtpSender(keys, tools.srtpScratch()));
        media = new SessionMedia(lent, orders, table.sources(), table.speech(), receiver,
                new FlowMemory<>(host.flows()), hasOffered());
        return receiver;
    }

    @Override
    public void onDtlsEnded(MediaCloseReason why) {
        table.close(this, why);
    }

    private void afterIce(long nowNanos) {
        MediaPath selected = (MediaPath) ice.selected();
        if (selected != null && selected != out.path() && !frozen) {
            watch.begin(nowNanos);
            out.path(selected);
            table.flows().follow(selected);
            dtls.onPath(selected);
        }
        IceState state = ice.state();
        if (state != reportedState) {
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
            ice.onDeadline(nowNanos);
            afterIce(nowNanos);
        }
        boolean lost = watch.isLost(ice.state() == IceState.CONNECTED, nowNanos);
        // Who has offered begins ICE anew by himself.
        if (lost && media != null && !hasOffered()) {
            events.pathLost();
        }
        if (media != null) {
            media.onTimer(nowNanos);
        }
        if (arrival != null) {
            arrival.onTimer(out.path(), nowNanos);
        }
        if (dataChannels != null) {
            dataChannels.onTimer(nowNanos);
        }
        reschedule();
    }

    @Override
    public void reschedule() {
        long deadline = Math.min(ice.nextDeadlineNanos(), watch.dueNanos());
        deadline = Math.min(deadline, media == null ? end.atNanos() : media.nextDeadlineNanos());
        deadline = dataChannels == null ? deadline : Math.min(deadline, dataChannels.nextDeadlineNanos());
        deadline = arrival == null ? deadline : Math.min(deadline, arrival.nextDeadlineNanos());
        tools.timers().schedule(timer, deadline);
    }

    /** An application wants a key frame of what this client sends; nothing is asked before its media is up. */
    public void requestKeyFrame(long nowNanos) {
        if (media != null) {
            media.requestKeyFrame(nowNanos);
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
    boolean leave(long nowNanos) {
        if (dataChannels == null || frozen || arrival != null || end.isLeaving() || !dataChannels.leave(nowNanos)) {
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
        return before == MediaStats.EMPTY ? here : here.after(before);
    }

    /** What the client gets of whom, and why no more. */
    public List<ReceivedVideo> videos() {
        return media == null ? List.of() : media.videos();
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
        tools.timers().end(timer);
        if (arrival != null) {
            arrival.close();
        }
        if (dataChannels != null) {
            dataChannels.close();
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
}

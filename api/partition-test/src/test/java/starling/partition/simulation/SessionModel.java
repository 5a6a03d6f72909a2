package starling.partition.simulation;

import static starling.partition.simulation.EventQueue.MILLI;
import static starling.partition.simulation.EventQueue.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import starling.core.buffer.PacketBuffer;
import starling.core.datachannel.DataChannelsState;
import starling.core.dtls.DtlsState;
import starling.core.id.ConnectionId;
import starling.core.media.MediaKind;
import starling.core.media.NegotiatedMedia;
import starling.core.media.SendTrack;
import starling.core.media.TrackKey;
import starling.core.media.TransportKind;
import starling.core.media.WantedEncodings;
import starling.core.rights.Sending;
import starling.core.rtp.RtpHeader;
import starling.core.sctp.ReceivingState;
import starling.core.sctp.SctpState;
import starling.core.sctp.SendingState;
import starling.core.srtp.SrtpMasterKeys;
import starling.core.srtp.SrtpProfile;
import starling.media.engine.ExpectedMedia;
import starling.media.engine.MediaCloseReason;
import starling.media.engine.MediaEvents;
import starling.media.engine.MediaState;
import starling.media.engine.MediaStats;
import starling.media.engine.MediaTap;
import starling.media.engine.Tapping;

/** A model of one media session: ICE with its default timers, the fence of a takeover, and what the actors allow it to forward. */
final class SessionModel {
    private static final long SETUP = 30 * SECOND;
    private static final long CLOSING = 3 * SECOND;
    private static final long CHECKING = 3_600 * MILLI;
    private static final long DISCONNECTED = CHECKING + 4 * SECOND;
    static final long FAILED = DISCONNECTED + 10 * SECOND;
    private static final SrtpMasterKeys KEYS = SrtpMasterKeys.fromExporter(SrtpProfile.AEAD_AES_128_GCM,
            new byte[SrtpMasterKeys.exportedLength(SrtpProfile.AEAD_AES_128_GCM)]);
    private static final DtlsState.Direction FIRST = new DtlsState.Direction(new byte[16], new byte[4], 0);
    private static final DataChannelsState CHANNELS = new DataChannelsState(new SctpState(1, 0,
            new SctpState.Peer(1, 1, 1, 1, 0, true), List.of(),
            new SendingState(0, 1, 0, new SendingState.Window(1, 1, 0), new SendingState.RoundTrip(1, 1), List.of(),
                    List.of()),
            new ReceivingState(0, List.of(), List.of(), List.of(), List.of()),
            new SctpState.Resets(List.of(), List.of(), 0, 0, 0),
            new SctpState.Counted(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0)), List.of(), 0, DataChannelsState.Exchange.NONE);

    enum Phase {
        OFFERED, ANSWERED, STANDBY, EXPECTED, LIVE, FROZEN, CLOSING, CLOSED
    }

    final MediaModel node;
    final ConnectionId id;
    final MediaEvents events;
    Phase phase;
    ExpectedMedia expected;
    NegotiatedMedia tracks = new NegotiatedMedia(List.of(), List.of());
    Set<TrackKey> blocked = Set.of();
    Sending sending = Sending.ALL;
    final IndexModel indices;
    /** False from a takeover until its tracks are negotiated or resume early. */
    boolean forwards = true;
    boolean early;
    boolean promoted;
    private final EventQueue queue;
    private final Host host;
    private final ClientModel client;
    private final List<MediaTap> taps = new ArrayList<>();
    private DtlsState dtls = new DtlsState(FIRST, FIRST, 1200, KEYS);
    private CompletableFuture<TransportKind> reached;
    private String ice = "connected";
    private boolean checked;
    /** Counted only while the process runs. */
    private long silentNanos;
    private long sinceNanos;
    private long closeNanos;
    private long turnedNanos = Long.MIN_VALUE;

    SessionModel(MediaModel node, ConnectionId id, MediaEvents events, Phase phase) {
        this.node = node;
        this.id = id;
        this.events = events;
        this.phase = phase;
        this.host = node.process.host;
        this.queue = host.queue;
        this.sinceNanos = queue.now;
        this.client = node.process.cluster.client(id);
        this.indices = new IndexModel(this, client);
        client.sessions.add(this);
    }

    int number() {
        return node.process.number;
    }

    int generation() {
        return dtls.generation();
    }

    boolean isRunning() {
        return phase != Phase.CLOSED && host.isRunning();
    }

    void connect(ExpectedMedia answered) {
        if (phase == Phase.OFFERED) {
            expected = answered;
            phase = Phase.ANSWERED;
            client.wake();
        }
    }

    void negotiate(NegotiatedMedia media) {
        tracks = media;
        forwards = true;
    }

    void promote(ExpectedMedia transport) {
        expected = transport;
        promoted = true;
        phase = Phase.EXPECTED;
        sinceNanos = queue.now;
    }

    void reach(CompletableFuture<TransportKind> reply) {
        reached = reply;
        client.wake();
    }

    /** Takes the steps that need the client. */
    void exchange() {
        boolean path = client.answers(this);
        if (path && !checked && phase != Phase.OFFERED) {
            checked = true;
            events.reached();
        }
        if (phase == Phase.ANSWERED && path) {
            phase = Phase.LIVE;
            events.connected(TransportKind.DIRECT_UDP, queue.now - sinceNanos);
            if (!expected.channels().isEmpty()) {
                events.dataChannelsOpened();
            }
        } else if (phase == Phase.EXPECTED && path && reached != null) {
            reached.complete(TransportKind.DIRECT_UDP);
        } else if (phase == Phase.STANDBY && path && client.isSilent() && queue.now >= turnedNanos) {
            turnedNanos = queue.now + SECOND;
            events.clientTurned();
        }
        if (phase == Phase.LIVE && path) {
            client.follow(this);
            if (early && client.hears(this)) {
                early = false;
                forwards = true;
                events.resumedEarly();
            }
        }
    }

    void tick(long elapsedNanos) {
        if (phase == Phase.LIVE && forwards) {
            indices.send(tracks, elapsedNanos);
        }
        if (phase == Phase.LIVE || phase == Phase.FROZEN) {
            silentNanos = client.answers(this) ? 0 : silentNanos + elapsedNanos;
            String now = silentNanos >= DISCONNECTED
                    ? "disconnected"
                    : silentNanos >= CHECKING ? "checking" : "connected";
            if (!now.equals(ice) && client.usesIce()) {
                events.iceStateChanged(ice, now);
                if (now.equals("checking")) {
                    events.pathLost();
                }
            }
            ice = now;
            if (silentNanos >= FAILED) {
                close(MediaCloseReason.ICE_FAILED);
            }
        } else if (phase == Phase.CLOSING) {
            finishClosing();
        } else if (phase != Phase.STANDBY && queue.now - sinceNanos >= SETUP) {
            close(MediaCloseReason.SETUP_TIMEOUT);
        }
    }

    void send(byte[] message) {
        if (phase == Phase.LIVE) {
            client.enqueue(this, message);
        }
    }

    /** Whether it would send this sender's audio on, if that arrived. */
    boolean subscribes(ConnectionId sender) {
        for (SendTrack track : tracks.sends()) {
            if (track.source().connection().equals(sender) && !blocked.contains(track.source())) {
                return forwards && (phase == Phase.LIVE || phase == Phase.FROZEN);
            }
        }
        return false;
    }

    boolean takesAudio() {
        return host.isRunning() && forwards && (phase == Phase.LIVE || phase == Phase.FROZEN)
                && !tracks.receives().isEmpty();
    }

    Tapping tap(MediaTap tap) {
        taps.add(tap);
        return new Tapping() {
            @Override
            public void requestKeyFrame() {}

            @Override
            public void close() {
                taps.remove(tap);
            }
        };
    }

    /** Returns whether anything has recorded the packet. */
    boolean record(int sequence) {
        if (taps.isEmpty()) {
            return false;
        }
        PacketBuffer packet = new PacketBuffer();
        packet.reset();
        packet.length = RtpHeader.FIXED_SIZE + 2;
        RtpHeader.writeFixed(packet.bytes, packet.offset, 111, false, sequence, queue.now * 48 / MILLI, 1);
        packet.sequence = sequence;
        packet.arrivalNanos = node.process.clocks().nanos();
        taps.forEach(tap -> tap.onPacket(MediaKind.AUDIO, packet));
        return true;
    }

    Optional<ExpectedMedia> announce() {
        return Optional.ofNullable(expected).filter(any -> phase == Phase.LIVE && ice.equals("connected"));
    }

    <T> void ifLive(CompletableFuture<T> reply, Supplier<T> answer) {
        if (phase == Phase.LIVE || phase == Phase.FROZEN) {
            reply.complete(answer.get());
        } else {
            reply.completeExceptionally(new NoSuchElementException("its media is not up"));
        }
    }

    MediaState state() {
        return new MediaState(dtls, indices.state(), CHANNELS,
                new MediaState.Orders(tracks, blocked, WantedEncodings.BEST, 0, sending), MediaState.Tracks.NONE,
                Map.of());
    }

    void thaw() {
        if (phase == Phase.FROZEN) {
            phase = Phase.LIVE;
            client.wake();
        }
    }

    void resume(ExpectedMedia transport, MediaState state) {
        expected = transport;
        dtls = state.dtls();
        indices.resume(state.srtp());
        tracks = state.orders().tracks();
        blocked = state.orders().blocked();
        sending = state.orders().sending();
        phase = Phase.LIVE;
        client.wake();
    }

    /** Media ends at once. The data channels first deliver what they have. */
    void leave(long delayNanos) {
        if (phase == Phase.LIVE && !expected.channels().isEmpty()) {
            phase = Phase.CLOSING;
            sinceNanos = queue.now;
            closeNanos = queue.now + delayNanos;
            client.wake();
        } else if (phase != Phase.CLOSING) {
            close(MediaCloseReason.CLOSED);
        }
    }

    void finishClosing() {
        if ((client.hears(this) && queue.now >= closeNanos) || queue.now - sinceNanos >= CLOSING) {
            close(MediaCloseReason.CLOSED);
        }
    }

    void close(MediaCloseReason reason) {
        if (phase == Phase.CLOSED) {
            return;
        }
        if (phase == Phase.CLOSING && client.hears(this)) {
            client.onDtlsClosed();
        }
        phase = Phase.CLOSED;
        node.closed(this);
        if (reached != null) {
            reached.completeExceptionally(new NoSuchElementException("the session has ended"));
        }
        events.closed(reason, MediaStats.EMPTY);
    }
}

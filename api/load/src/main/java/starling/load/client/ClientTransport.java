package starling.load.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import starling.core.dtls.DtlsAssociation;
import starling.core.dtls.DtlsHandshake;
import starling.load.media.ClientMedia;
import starling.load.media.Downlink;
import starling.load.media.SendingTrack;
import starling.load.media.TrackPlan;

/**
 * One client's DTLS and media, over whichever of its {@link ClientPaths} is in use. Created anywhere, then touched by its media loop's
 * thread alone.
 */
final class ClientTransport implements ClientLoop.ClientSocket {
    private static final int HANDSHAKE_TIMEOUT_MILLIS = 20_000;
    /** Cameras do not begin all at once. */
    private static final int FRAME_NANOS = 33_000_000;

    /** What its owner hears, on the loop's thread. */
    interface Events extends SignalingChannels.Messages {
        /** ICE and DTLS are complete. */
        void secured(long nowNanos);

        /** A media packet came in. */
        void media(long nowNanos);

        /** @param elsewhere whether the path that it sends on from now on leads to another node */
        void followed(boolean elsewhere, long nowNanos);

        void takenOver();

        void failed(String why);
    }

    private final TransportPlan plan;
    private final ClientLoop loop;
    private final Executor handshakes;
    private final SecureRandom random;
    private final Events events;
    /** Null: the line carries whatever comes. */
    private final @Nullable Downlink downlink;
    private final boolean limited;
    private final HandshakeLink link = new HandshakeLink(this::sendFromDtls);
    private ClientPaths paths;
    private DtlsAssociation association;
    private ClientMedia media;
    private SignalingChannels channels;
    /** Before this time, {@link #sendDue} has nothing to do. Asking every part of every client would be most of an idle loop's work. */
    private long dueNanos = Long.MIN_VALUE;
    private boolean closed;

    /** @param handshakes bounded pool; a handshake blocks one of its threads */
    @SuppressWarnings("NullAway.Init") // paths begin on the loop's thread, the rest with the end of the handshake
    ClientTransport(TransportPlan plan, ClientLoop loop, Executor handshakes, SecureRandom random, Events events) {
        this.plan = plan;
        this.loop = loop;
        this.handshakes = handshakes;
        this.random = random;
        this.events = events;
        this.downlink = plan.line() == null ? null : new Downlink(plan.line());
        this.limited = plan.line() != null && plan.line().kbps() > 0;
    }

    /** Null until it is secured. */
    ClientMedia media() {
        return media;
    }

    InetSocketAddress server() {
        return paths.server();
    }

    /** Opens the socket and begins. */
    void start() {
        ClientPath.Means means = new ClientPath.Means((to, receiver) -> new LoopSocket(loop, to, receiver), random,
                loop.frame());
        try {
            paths = new ClientPaths(plan.path(), means, limited ? downlink : null,
                    new PathEvents(), System.nanoTime());
        } catch (IOException e) {
            fail("socket: " + e.getMessage());
            return;
        }
        loop.add(this);
    }

    /** ICE begins anew; DTLS, SRTP and SCTP stay as they are. */
    void restart(List<ClientPath.Plan> next) {
        if (closed) {
            return;
        }
        try {
            paths.restart(next, System.nanoTime());
        } catch (IOException e) {
            fail("socket: " + e.getMessage());
        }
    }

    void standBy(ClientPath.Plan standby) {
        if (closed) {
            return;
        }
        try {
            paths.standBy(standby, System.nanoTime());
        } catch (IOException e) {
            fail("socket: " + e.getMessage());
        }
    }

    void renegotiate(Downlink.Line line) {
        if (downlink != null) {
            downlink.renegotiate(line);
        }
    }

    /** Also takes what is through a thin line. */
    @Override
    public long sendDue(int window, long nowNanos) {
        long next = closed || !limited ? Long.MAX_VALUE : paths.receiveDue(nowNanos);
        if (nowNanos >= dueNanos) {
            dueNanos = channels == null || closed ? Long.MAX_VALUE : channels.sendDue();
            dueNanos = media == null || closed ? dueNanos : Math.min(dueNanos, media.sendDue(window, nowNanos));
        }
        return Math.min(next, dueNanos);
    }

    /** Answers by data channel. */
    void reAnswer(String sdp) {
        if (!closed) {
            channels.reAnswer(sdp);
            dueNanos = Long.MIN_VALUE;
        }
    }

    @Override
    public void onTick(long nowNanos) {
        if (closed) {
            return;
        }
        paths.onTick(nowNanos);
        String failure = paths.failure();
        if (failure != null) {
            fail(failure);
        } else if (media != null) {
            media.onTick(nowNanos);
        }
    }

    /**
     * Says goodbye to the server and closes the socket. No close_notify: it could overtake the goodbye that goes by WebSocket, and the
     * server would take it for a fault.
     */
    void close() {
        if (!closed && channels != null) {
            channels.disconnect();
        }
        if (!closed && paths != null) {
            paths.release(System.nanoTime());
        }
        abort();
    }

    /** The same without a goodbye. */
    void abort() {
        closeSocket();
        loop.remove(this);
    }

    @Override
    public void closeSocket() {
        closed = true;
        if (paths != null) {
            paths.close();
        }
    }

    private void onDtls(byte[] b, int off, int len) {
        dueNanos = Long.MIN_VALUE;
        if (association == null) {
            link.offer(b, off, len);
        } else if (!association.handle(b, off, len)) {
            fail("DTLS: closed by the server");
        }
    }

    private void beginHandshake() {
        handshakes.execute(() -> {
            try {
                TransportPlan.Dtls dtls = plan.dtls();
                DtlsAssociation done = DtlsHandshake.connect(dtls.certificate(), dtls.peer(), dtls.srtp(), link, random,
                        HANDSHAKE_TIMEOUT_MILLIS);
                loop.post(() -> onSecured(done));
            } catch (IOException e) {
                loop.post(() -> fail("DTLS: " + e.getMessage()));
            }
        });
    }

    private void onSecured(DtlsAssociation done) {
        long now = System.nanoTime();
        association = done;
        dueNanos = Long.MIN_VALUE;
        List<SendingTrack> tracks = new ArrayList<>();
        long firstFrame = now + random.nextInt(FRAME_NANOS);
        for (TrackPlan track : plan.tracks()) {
            SendingTrack sending = new SendingTrack(track, plan.client().number(), firstFrame, random);
            sending.speak(plan.client().voice());
            tracks.add(sending);
        }
        media = new ClientMedia(done.srtpKeys(), tracks, loop.stats(), plan.client().url(), downlink,
                paths::send, now);
        if (plan.dtls().sctpPort() > 0) {
            channels = new SignalingChannels(done::send, plan.dtls().sctpPort(), random, System::nanoTime,
                    events, this::fail, plan.client().messages());
            done.onApplicationData(channels::onPacket);
            channels.connect();
        }
        events.secured(now);
    }

    /** Once there is an association, on the loop's thread: a goodbye must leave before the socket is closed. */
    private void sendFromDtls(byte[] datagram) {
        if (association != null) {
            paths.send(datagram, 0, datagram.length);
        } else {
            loop.post(() -> paths.send(datagram, 0, datagram.length));
        }
    }

    private void fail(String why) {
        if (!closed) {
            abort();
            events.failed(why);
        }
    }

    private final class PathEvents implements ClientPaths.Events {
        @Override
        public void connected() {
            beginHandshake();
        }

        @Override
        public void takenOver() {
            if (media != null) {
                media.onNominated();
            }
            events.takenOver();
        }

        @Override
        public void followed(boolean elsewhere, long nowNanos) {
            events.followed(elsewhere, nowNanos);
        }

        /** RFC 7983: the first byte tells the protocol. */
        @Override
        public void received(byte[] b, int off, int len, long nowNanos) {
            int first = b[off] & 0xFF;
            if (first >= 20 && first < 64) {
                onDtls(b, off, len);
            } else if (first >= 128 && first < 192 && media != null
                    && media.onPacket(b, off, len, loop.isCountingGaps(), loop.countWindow(), nowNanos)) {
                events.media(nowNanos);
            }
        }

        @Override
        public boolean isMeasuring() {
            return loop.countWindow() != 0;
        }
    }
}

package starling.load.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import starling.core.ice.ClientIceAgent;
import starling.core.ice.IceCredentials;
import starling.core.ice.IcePath;
import starling.core.ice.IceState;
import starling.core.ice.IceTimers;
import starling.core.turn.TurnClient;

/**
 * One socket's way to one candidate of the server, straight or through its TURN server, with ICE under one pair of credentials. Belongs to
 * one media loop.
 */
final class ClientPath implements IcePath {
    /** Room for a TURN header. */
    private static final int FRAME_OFFSET = 64;

    /** @param turn the server to go through; empty = straight to the candidate */
    record Plan(InetSocketAddress candidate, Optional<TurnAccess> turn, IceCredentials local,
            IceCredentials remote) {}

    /** @param frame scratch of the thread for packets that get a TURN header */
    record Means(ClientSockets sockets, RandomGenerator random, byte[] frame) {}

    /** What its owner hears. */
    interface Events {
        /** A datagram is at the socket, and goes to {@link ClientPath#onDatagram} now or later. */
        void arrived(ClientPath path, byte[] b, int len, long nowNanos);

        /** The first check is answered. */
        void works(ClientPath path, long nowNanos);

        /** Whatever is neither TURN nor ICE. */
        void received(byte[] b, int off, int len, long nowNanos);
    }

    private final InetSocketAddress candidate;
    private final byte[] frame;
    private final Events events;
    private final ClientSockets.Socket socket;
    private final ClientIceAgent ice;
    private final @Nullable TurnClient turn;
    private boolean relayed;
    private boolean works;

    /** Opens the socket and begins. */
    ClientPath(Plan plan, Means means, IceTimers timers, Events events, long nowNanos) throws IOException {
        this.candidate = plan.candidate();
        this.frame = means.frame();
        this.events = events;
        socket = means.sockets().open(plan.turn().map(TurnAccess::server).orElse(candidate),
                (b, len, now) -> events.arrived(this, b, len, now));
        ice = new ClientIceAgent(plan.local(), plan.remote(), timers, means.random(),
                (path, b, off, len) -> send(b, off, len), nowNanos);
        turn = plan.turn().map(access -> new TurnClient(access.username(), access.password(), candidate,
                means.random(), socket::send, this::onPayload)).orElse(null);
        if (turn == null) {
            ice.addPath(this, candidate, nowNanos);
        } else {
            turn.start(nowNanos);
        }
    }

    InetSocketAddress candidate() {
        return candidate;
    }

    boolean isNominated() {
        return ice.isNominated();
    }

    boolean isConnected() {
        return ice.state() == IceState.CONNECTED || ice.state() == IceState.CHECKING;
    }

    /** Why nothing goes this way any more; null while something may. */
    @Nullable
    String failure() {
        if (turn != null && turn.state() == TurnClient.State.FAILED) {
            return "TURN: " + (turn.errorCode() == 0 ? "no answer" : "refused with " + turn.errorCode());
        }
        return ice.state() == IceState.FAILED ? "ICE: the server no longer answers" : null;
    }

    void onTick(long nowNanos) {
        if (turn != null && nowNanos >= turn.nextDeadlineNanos()) {
            turn.onDeadline(nowNanos);
        }
        if (nowNanos >= ice.nextDeadlineNanos()) {
            ice.onDeadline(nowNanos);
        }
    }

    void onDatagram(byte[] b, int len, long nowNanos) {
        if (turn == null) {
            onPayload(b, 0, len, nowNanos);
            return;
        }
        turn.handle(b, 0, len, nowNanos);
        if (!relayed && turn.state() == TurnClient.State.READY) {
            relayed = true;
            ice.addPath(this, candidate, nowNanos);
        }
    }

    /** RFC 7983: the first byte tells the protocol. */
    private void onPayload(byte[] b, int off, int len, long nowNanos) {
        if (len < 1) {
            return;
        }
        if ((b[off] & 0xFF) >= 4) {
            events.received(b, off, len, nowNanos);
            return;
        }
        ice.handle(this, candidate, b, off, len, nowNanos);
        if (!works && ice.selected() != null) {
            works = true;
            events.works(this, nowNanos);
        }
    }

    /** To the server's media port, framed for TURN where it goes through that. */
    void send(byte[] b, int off, int len) {
        if (turn == null) {
            socket.send(b, off, len);
        } else if (relayed && len > 0) {
            System.arraycopy(b, off, frame, FRAME_OFFSET, len);
            int header = turn.frame(frame, FRAME_OFFSET, len);
            socket.send(frame, FRAME_OFFSET - header, header + len);
        }
    }

    /** Gives back what it has of the TURN server. */
    void release(long nowNanos) {
        if (turn != null) {
            turn.close(nowNanos);
        }
    }

    /** Without a word to the server. */
    void close() {
        socket.close();
    }
}

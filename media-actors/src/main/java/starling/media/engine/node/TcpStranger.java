package starling.media.engine.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import starling.core.buffer.PacketBuffer;
import starling.core.ice.IceFraming;
import starling.core.stun.StunAttribute;
import starling.core.stun.StunHeader;
import starling.core.stun.StunReader;
import starling.core.turn.TurnFraming;
import starling.core.turn.TurnLane;
import starling.core.turn.TurnServerCore;
import starling.media.tls.TlsBytes;

/** Who has connected over TCP and not said yet for which session, by a TURN request or an ICE check. Gets a nonce, and nothing else. */
final class TcpStranger extends TurnLane implements TcpArrival {
    /** What may be said before a name. */
    static final int MOST_BYTES = 4_096;
    private static final int MOST_NAME_BYTES = 512;

    /** What became of it by what it said. */
    enum Fate {
        STAYS, NAMED, LEAVES
    }

    private final SocketChannel socket;
    /** What it says and gets, decrypted. */
    final ByteChannel bytes;
    private final long deadlineNanos;
    private final ByteBuffer said = ByteBuffer.allocate(MOST_BYTES);
    private final StunReader reader = new StunReader();
    private String username;
    private @Nullable String ufrag;
    private boolean invalid;
    private boolean failed;
    private boolean hasBeenRead;
    private int answered;

    TcpStranger(SocketChannel socket, ByteChannel bytes, InetSocketAddress client, long deadlineNanos) {
        super(client);
        this.socket = socket;
        this.bytes = bytes;
        this.deadlineNanos = deadlineNanos;
    }

    /** Reads what it says, and lets the TURN server answer until a name is in it. */
    Fate read(TurnServerCore turn, long nowNanos) {
        hasBeenRead = true;
        try {
            // Until nothing comes: TLS may hold what no selector tells of.
            int length;
            do {
                length = said.hasRemaining() ? bytes.read(said) : -1;
                Fate fate = length < 0 ? Fate.LEAVES : hear(turn, nowNanos);
                if (fate != Fate.STAYS) {
                    return fate;
                }
            } while (length > 0);
            return Fate.STAYS;
        } catch (SSLException e) {
            invalid = true;
            return Fate.LEAVES;
        } catch (IOException e) {
            return Fate.LEAVES;
        }
    }

    private Fate hear(TurnServerCore turn, long nowNanos) {
        if (IceFraming.beginsWithCheck(said.array(), 0, said.position())) {
            return hearCheck();
        }
        while (said.position() > answered) {
            int length = TurnFraming.length(said.array(), answered, said.position() - answered,
                    PacketBuffer.MAX_DATAGRAM);
            if (length == TurnFraming.MORE) {
                return Fate.STAYS;
            }
            if (length == TurnFraming.INVALID || !reader.read(said.array(), answered, length)) {
                invalid = true;
                return Fate.LEAVES;
            }
            username = reader.text(StunAttribute.USERNAME, MOST_NAME_BYTES);
            if (username != null) {
                return Fate.NAMED;
            }
            PacketBuffer packet = new PacketBuffer();
            System.arraycopy(said.array(), answered, packet.bytes, packet.offset, length);
            packet.length = length;
            answered += length;
            turn.handleStun(this, packet, nowNanos);
            if (failed) {
                return Fate.LEAVES;
            }
        }
        return Fate.STAYS;
    }

    private Fate hearCheck() {
        int length = IceFraming.length(said.array(), 0, said.position(), PacketBuffer.MAX_DATAGRAM);
        if (length == TurnFraming.MORE) {
            return Fate.STAYS;
        }
        if (length != TurnFraming.INVALID) {
            ufrag = StunHeader.localUfrag(said.array(), IceFraming.HEADER, length - IceFraming.HEADER);
        }
        // No candidate stands for the port with TLS.
        invalid = ufrag == null || bytes instanceof TlsBytes;
        return invalid ? Fate.LEAVES : Fate.NAMED;
    }

    @Override
    protected void send(byte[] b, int off, int len) {
        try {
            // Nothing was sent before: a client whose socket does not take this is none.
            failed = bytes.write(ByteBuffer.wrap(b, off, len)) < len;
        } catch (IOException e) {
            failed = true;
        }
    }

    /** What its first check calls the session; null: it has sent none. */
    @Nullable
    String ufrag() {
        return ufrag;
    }

    boolean hasBeenRead() {
        return hasBeenRead;
    }

    String username() {
        return username;
    }

    @Override
    public SocketChannel socket() {
        return socket;
    }

    @Override
    public long deadlineNanos() {
        return deadlineNanos;
    }

    @Override
    public boolean isInvalid() {
        return invalid;
    }

    /** What its session's loop has to hear. */
    byte[] unanswered() {
        return Arrays.copyOfRange(said.array(), answered, said.position());
    }
}

package starling.core.sctp;

import java.util.random.RandomGenerator;
import starling.core.buffer.BigEndian;

/**
 * Four packets until data may flow (RFC 9260 section 5). Either side may begin, and both. The cookie carries what the peer said of
 * itself, so that nothing is remembered before it comes back; as DTLS has told who the peer is, it needs no signature.
 */
final class AssociationSetup {
    private static final long RETRY_NANOS = 1_000_000_000L;
    /** Own tag, the peer's introduction, and whether it knows FORWARD TSN. */
    private static final int COOKIE_BYTES = 4 + Introduction.FIXED_BYTES + 4;

    private enum State {
        CLOSED, COOKIE_WAIT, COOKIE_ECHOED, ESTABLISHED
    }

    private final PacketWriter writer;
    private final RetryTimer timer = new RetryTimer();
    private Introduction own;
    private State state = State.CLOSED;
    private Introduction peer;
    /** Of the peer, until it has acknowledged it. */
    private byte[] cookie;
    private boolean restarted;

    AssociationSetup(RandomGenerator random, PacketWriter writer) {
        int tag = random.nextInt();
        this.own = Introduction.own(tag == 0 ? 1 : tag, random.nextInt());
        this.writer = writer;
    }

    Introduction own() {
        return own;
    }

    /** Null before {@link #isEstablished}. */
    Introduction peer() {
        return peer;
    }

    boolean isEstablished() {
        return state == State.ESTABLISHED;
    }

    /** Whether the peer has begun another association since. */
    boolean isRestarted() {
        return restarted;
    }

    /** Whether nothing has been said or taken for true. */
    boolean isUnused() {
        return state == State.CLOSED;
    }

    /** The four packets were exchanged elsewhere. */
    void resume(SctpState was) {
        own = Introduction.own(was.tag(), was.initialTsn());
        peer = Introduction.of(was.peer());
        establish();
    }

    /** Sends INIT. */
    void begin(long nowNanos) {
        if (state == State.CLOSED) {
            state = State.COOKIE_WAIT;
            timer.start(nowNanos, RETRY_NANOS);
            send();
        }
    }

    /** INIT, INIT ACK, COOKIE ECHO or COOKIE ACK. @return false: it makes no sense */
    boolean onChunk(PacketReader chunk, long nowNanos) {
        return switch (chunk.type()) {
            case ChunkType.INIT -> onInit(chunk);
            case ChunkType.INIT_ACK -> onInitAck(chunk, nowNanos);
            case ChunkType.COOKIE_ECHO -> onCookieEcho(chunk.bytes(), chunk.at(), chunk.length());
            default -> onCookieAck();
        };
    }

    /** Answered the same way however often it comes. */
    private boolean onInit(PacketReader chunk) {
        Introduction said = Introduction.read(chunk.bytes(), chunk.at(), chunk.length());
        if (said == null || !chunk.isLast()) {
            return false;
        }
        if (state == State.ESTABLISHED) {
            restarted = said.tag() != peer.tag();
            return true;
        }
        writer.flush();
        int at = own.write(writer, ChunkType.INIT_ACK, COOKIE_BYTES);
        byte[] b = writer.bytes();
        BigEndian.put32(b, at, own.tag());
        said.write(b, at + 4);
        BigEndian.put32(b, at + 4 + Introduction.FIXED_BYTES, said.forwardTsn() ? 1 : 0);
        writer.flush(said.tag());
        return true;
    }

    private boolean onInitAck(PacketReader chunk, long nowNanos) {
        Introduction said = Introduction.read(chunk.bytes(), chunk.at(), chunk.length());
        byte[] found = said == null ? null : Introduction.cookie(chunk.bytes(), chunk.at(), chunk.length());
        if (found == null || found.length > PacketWriter.CHUNK_BYTES - PacketReader.CHUNK_HEADER_BYTES) {
            return false;
        }
        if (state == State.COOKIE_WAIT) {
            state = State.COOKIE_ECHOED;
            peer = said;
            cookie = found;
            timer.start(nowNanos, RETRY_NANOS);
            writer.tag(said.tag());
            send();
        }
        return true;
    }

    private boolean onCookieEcho(byte[] b, int at, int length) {
        if (length != COOKIE_BYTES || BigEndian.i32(b, at) != own.tag()) {
            return false;
        }
        boolean forwardTsn = BigEndian.i32(b, at + 4 + Introduction.FIXED_BYTES) != 0;
        Introduction said = Introduction.read(b, at + 4, forwardTsn);
        if (state != State.ESTABLISHED) {
            peer = said;
            establish();
        } else if (said.tag() != peer.tag()) {
            return false;
        }
        writer.chunk(ChunkType.COOKIE_ACK, 0, 0);
        return true;
    }

    private boolean onCookieAck() {
        if (state == State.COOKIE_ECHOED) {
            establish();
        }
        return true;
    }

    private void establish() {
        state = State.ESTABLISHED;
        cookie = null;
        timer.stop();
        writer.tag(peer.tag());
    }

    /** @return false: the peer has not answered for too long */
    boolean onDeadline(long nowNanos) {
        if (!timer.isDue(nowNanos)) {
            return true;
        }
        if (!timer.again(nowNanos, RETRY_NANOS)) {
            return false;
        }
        send();
        return true;
    }

    long deadlineNanos() {
        return timer.deadlineNanos();
    }

    private void send() {
        writer.flush();
        if (state == State.COOKIE_WAIT) {
            own.write(writer, ChunkType.INIT, 0);
            writer.flush(0);
        } else {
            writer.chunk(ChunkType.COOKIE_ECHO, 0, cookie, 0, cookie.length);
            writer.flush();
        }
    }
}

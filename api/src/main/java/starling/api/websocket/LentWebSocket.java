package starling.api.websocket;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.core.agent.AgentLink;
import starling.media.port.SignalingInput;

/**
 * An agent's WebSocket while its media loop reads and writes it. The {@link WebSocketStage} serves it before and after, so admission and
 * the closing handshake are those of every client. Used by the loop's thread alone, except for {@link #open}.
 */
@NullMarked
final class LentWebSocket implements AgentLink, FrameDecoder.Events {
    private static final int BUFFER_BYTES = 4_096;
    private static final int MAX_UNSENT_BYTES = 1 << 20;
    /** What one {@link #receive} takes, so that a flood cannot hold the loop up: about 20 s of speech. */
    private static final int BUDGET_BYTES = 128 << 10;
    /** After a burst that fills the audio queue, each {@link #receive} earns only so much: 6.5 Mbit/s. */
    private static final int BURST_BYTES = 2 << 20;
    private static final int REFILL_BYTES = 8 << 10;
    /** What a message costs besides its bytes. */
    private static final int MESSAGE_COST = 48;
    /** Texts and pings of one {@link #receive}, which gives them the rate of any other WebSocket. */
    private static final int MAX_TEXTS = 2;

    /** The stage, from any thread. */
    interface Lender {
        /** Calls {@link LentWebSocket#open}, unless the WebSocket is closing. */
        void lend(LentWebSocket to);

        /** @param last the event that has ended the loan, for the stage to handle */
        void takeBack(ByteBuffer unread, byte[] unsent, Consumer<FrameDecoder.Events> last);
    }

    /** What belongs to the loop during the loan. */
    record Parts(ByteChannel channel, BooleanSupplier hasUnsent, FrameDecoder decoder, SignalingInput input) {}

    private final WebSocketPeer peer;
    private final Lender lender;
    private final ByteBuffer in = ByteBuffer.allocate(BUFFER_BYTES).flip();
    private ByteBuffer out = ByteBuffer.allocate(BUFFER_BYTES);
    private volatile @Nullable Parts parts;
    private @Nullable Listener listener;
    private @Nullable Consumer<FrameDecoder.Events> last;
    private int budget = BURST_BYTES;
    private int texts;
    private int reportedBytes;
    /** Signaling's first text is {@code connected}. Binary messages must not overtake it. */
    private boolean greeted;
    /** A short read has emptied the socket, so another system call would find nothing. TLS may still hold records. */
    private boolean drained;
    private boolean overflowed;
    private boolean released;

    LentWebSocket(WebSocketPeer peer, Lender lender) {
        this.peer = peer;
        this.lender = lender;
    }

    @Override
    public void acquire() {
        lender.lend(this);
    }

    void open(Parts lent) {
        parts = lent;
    }

    @Override
    public boolean isOpen() {
        return parts != null && !released;
    }

    @Override
    public void receive(Listener to) {
        Parts lent = parts;
        if (lent == null || released) {
            return;
        }
        listener = to;
        texts = 0;
        drained = false;
        budget = Math.min(BURST_BYTES, budget + REFILL_BYTES);
        int floor = Math.max(0, budget - BUDGET_BYTES);
        while (budget > floor && texts < MAX_TEXTS && !released
                && (in.hasRemaining() || (!drained && read(lent.channel())))) {
            lent.decoder().decode(in, this);
            budget -= MESSAGE_COST;
            if (last != null) {
                release();
            }
        }
    }

    private boolean read(ByteChannel channel) {
        int length;
        try {
            length = channel.read(in.clear());
        } catch (IOException e) {
            length = -1;
        }
        in.flip();
        budget -= in.remaining();
        drained = length < BUFFER_BYTES && channel instanceof SocketChannel;
        if (length < 0) {
            lose();
        }
        return length > 0;
    }

    private void lose() {
        close(CloseCode.NONE, "");
        release();
    }

    @Override
    public void send(byte[] header, int headerLength, byte[] payload, int offset, int length) {
        if (!greeted) {
            takeText();
        }
        if (greeted && reserve(Frames.MAX_HEADER_BYTES + headerLength + length)) {
            Frames.header(out, Frames.BINARY, headerLength + length).put(header, 0, headerLength).put(payload, offset,
                    length);
        }
    }

    @Override
    public void ping() {
        if (reserve(Frames.MAX_HEADER_BYTES)) {
            Frames.header(out, Frames.PING, 0);
        }
    }

    private void put(byte[] frame) {
        if (reserve(frame.length)) {
            out.put(frame);
        }
    }

    private boolean reserve(int bytes) {
        overflowed |= out.position() > MAX_UNSENT_BYTES;
        if (overflowed || released) {
            return false;
        }
        if (out.remaining() < bytes) {
            out = ByteBuffer.allocate(2 * out.position() + bytes).put(out.flip());
        }
        return true;
    }

    private void takeText() {
        for (byte[] frame = isOpen() ? peer.pollFrame() : null; frame != null; frame = peer.pollFrame()) {
            greeted = true;
            put(frame);
        }
    }

    @Override
    public boolean flush(int heldBytes) {
        Parts lent = parts;
        if (lent == null || released) {
            return true;
        }
        takeText();
        int held = heldBytes + out.capacity() + lent.decoder().heldBytes();
        if (held != reportedBytes) {
            reportedBytes = held;
            peer.held().reading(held);
        }
        boolean unsent = out.position() > 0 || lent.hasUnsent().getAsBoolean();
        if (unsent && !write(lent.channel())) {
            lose();
        } else if (peer.isToEnd()) {
            release();
        }
        return !overflowed;
    }

    /** In pieces, because the JDK copies all that it is offered, even if the socket takes nothing. */
    private boolean write(ByteChannel channel) {
        int end = out.flip().limit();
        try {
            do {
                channel.write(out.limit(Math.min(end, out.position() + 4 * BUFFER_BYTES)));
            } while (!out.hasRemaining() && out.limit() < end);
            return true;
        } catch (IOException e) {
            return false;
        } finally {
            if (out.position() == 0) {
                out.clear().position(end);
            } else if (out.position() == end && out.capacity() > 16 * BUFFER_BYTES) {
                out = ByteBuffer.allocate(BUFFER_BYTES);
            } else {
                out.limit(end).compact();
            }
        }
    }

    @Override
    public void release() {
        if (!released) {
            released = true;
            lender.takeBack(in, Arrays.copyOf(out.array(), out.position()), last == null ? stage -> {} : last);
        }
    }

    @Override
    public void text(String message) {
        Parts lent = parts;
        if (lent != null) {
            texts++;
            peer.held().queued(message.length());
            lent.input().text(message);
        }
    }

    @Override
    public void binary() {
        // The decoder keeps binary messages during the loan.
    }

    @Override
    public void binary(byte[] message, int length) {
        if (listener != null) {
            listener.onBinary(message, length);
        }
    }

    @Override
    public void ping(byte[] payload) {
        texts++;
        put(Frames.pong(payload));
    }

    @Override
    public void pong() {
        if (listener != null) {
            listener.onPong();
        }
    }

    @Override
    public void oversized() {
        last = FrameDecoder.Events::oversized;
    }

    @Override
    public void close(int code, String reason) {
        last = stage -> stage.close(code, reason);
    }

    @Override
    public void violation(int code, String reason) {
        last = stage -> stage.violation(code, reason);
    }
}

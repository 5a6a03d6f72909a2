package starling.api.http;

import akka.util.ByteString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import org.jspecify.annotations.Nullable;

/** The network as TLS sees it: what has come and was not read, what was written and has not gone. */
final class EncryptedBytes implements ByteChannel {
    private ByteBuffer received = ByteBuffer.allocate(0);
    private ByteString written = ByteString.emptyByteString();
    private boolean ended;
    private @Nullable ByteChannel direct;
    private boolean paused;

    /** Reads and writes go straight to this socket from now on; null: through the stage again. */
    void bypass(@Nullable ByteChannel socket) {
        direct = socket;
    }

    /** Only after the last ones were read. */
    void received(ByteString bytes) {
        received = bytes.asByteBuffer();
    }

    /** Nothing more will come. */
    void ended() {
        ended = true;
    }

    int available() {
        return received.remaining();
    }

    boolean hasUnsent() {
        return !written.isEmpty();
    }

    ByteString take() {
        ByteString taken = written;
        written = ByteString.emptyByteString();
        return taken;
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        if (direct != null && !received.hasRemaining()) {
            // TLS reads until it has plaintext, so a stream of empty records would hold the media loop: pause after each read.
            int length = paused ? 0 : direct.read(into);
            paused = length > 0;
            return length;
        }
        int length = Math.min(received.remaining(), into.remaining());
        if (length == 0) {
            return ended ? -1 : 0;
        }
        into.put(into.position(), received, received.position(), length);
        into.position(into.position() + length);
        received.position(received.position() + length);
        return length;
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        if (direct != null) {
            return direct.write(from);
        }
        int length = from.remaining();
        written = written.concat(ByteString.fromByteBuffer(from));
        return length;
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void close() {
        // The socket's owner closes the connection.
    }
}

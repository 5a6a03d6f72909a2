package starling.load.client;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;

/** A UDP socket that a loop reads. */
final class LoopSocket implements ClientSockets.Socket, ClientLoop.Reader {
    private static final int RECEIVE_BUFFER = 1 << 20;
    private static final int READS_AT_ONCE = 64;
    /** A loop that sends only on ticks leaves a closed port alone for this long: each datagram would cost an ICMP message and an exception. */
    private static final long REFUSED_NANOS = 1_000_000_000L;

    private final ClientLoop loop;
    private final ClientSockets.Receiver receiver;
    private final DatagramChannel channel;
    private boolean refused;
    private long refusedNanos;

    LoopSocket(ClientLoop loop, InetSocketAddress to, ClientSockets.Receiver receiver) throws IOException {
        this.loop = loop;
        this.receiver = receiver;
        channel = DatagramChannel.open();
        try {
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER);
            channel.connect(to);
            channel.register(loop.selector(), SelectionKey.OP_READ, this);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    @Override
    public void onReadable(byte[] b, ByteBuffer buffer) {
        try {
            for (int i = 0; i < READS_AT_ONCE && channel.isOpen(); i++) {
                buffer.clear();
                int length = channel.read(buffer);
                if (length <= 0) {
                    return;
                }
                receiver.received(b, length, System.nanoTime());
            }
        } catch (IOException e) {
            onRefused();
        }
    }

    @Override
    public void send(byte[] b, int off, int len) {
        if (!channel.isOpen() || len <= 0) {
            return;
        }
        refused = refused && System.nanoTime() - refusedNanos < REFUSED_NANOS;
        if (refused) {
            loop.stats().unsent++;
            return;
        }
        ByteBuffer buffer = loop.outgoing();
        buffer.clear().put(b, off, len).flip();
        try {
            if (channel.write(buffer) == 0) {
                loop.stats().unsent++;
            }
        } catch (IOException e) {
            onRefused();
        }
    }

    /** ICMP port unreachable: the server's socket is closed. ICE notices that it is gone. */
    private void onRefused() {
        loop.stats().unsent++;
        refused = loop.isSendingOnTicks();
        refusedNanos = System.nanoTime();
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package starling.media.engine.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.Base64;
import java.util.List;
import starling.core.media.SourceKey;
import starling.core.relay.RelayBody;
import starling.core.relay.RelayHeader;
import starling.core.relay.RelayKeys;
import starling.core.relay.RelaySender;
import starling.media.engine.RelayEndpoint;

/** What one node sees of another that fetches from it: a relay port that says what it wants and counts what comes. */
final class RelaySocket implements AutoCloseable {
    private static final int HANDLE = 1 << 16;

    private final DatagramChannel socket;
    private final RelayEndpoint endpoint;
    private final RelaySender sender;
    private final InetSocketAddress from;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(2_048);
    private final byte[] out = new byte[200];
    private long received;

    /** @param from the node to fetch from */
    RelaySocket(int nodeKey, RelayEndpoint from) throws IOException {
        InetAddress address = InetAddress.getByName("127.0.78." + nodeKey);
        this.socket = DatagramChannel.open().bind(new InetSocketAddress(address, 0));
        socket.configureBlocking(false);
        int port = ((InetSocketAddress) socket.getLocalAddress()).getPort();
        this.endpoint = new RelayEndpoint("node-" + nodeKey, nodeKey, nodeKey, address, List.of(port),
                Base64.getEncoder().encodeToString(new byte[RelayKeys.SECRET_SIZE]), "");
        this.from = new InetSocketAddress(from.address(), from.ports().get(0));
        this.sender = new RelaySender(RelayKeys.derive(Base64.getDecoder().decode(from.secret()), nodeKey, nodeKey, 0,
                0), true, nodeKey, 0, 0);
    }

    RelayEndpoint endpoint() {
        return endpoint;
    }

    long received() {
        return received;
    }

    void subscribe(SourceKey source) throws IOException {
        int length = RelayBody.writeSubscribe(out, RelayHeader.SIZE, HANDLE, source);
        socket.send(ByteBuffer.wrap(out, 0, sender.seal(out, 0, RelayBody.SUBSCRIBE, 0, 0, length)), from);
    }

    /** Takes what has come. */
    void drain() throws IOException {
        while (socket.receive(buffer.clear()) != null) {
            received++;
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

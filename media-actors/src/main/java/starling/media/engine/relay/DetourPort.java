package starling.media.engine.relay;

import java.net.InetSocketAddress;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.core.buffer.PacketBuffer;
import starling.core.relay.RelayBody;
import starling.core.relay.RelayHeader;
import starling.media.engine.LoopCounter;
import starling.media.engine.wire.DatagramPort;
import starling.media.engine.wire.Target;

/**
 * Sends datagrams to one loop of a node by way of a third node. It replaces a link's port, so that direct links pay nothing for detours.
 *
 * @param via the link to the third node
 */
@NullMarked
record DetourPort(RelayHost host, RelayLink via, int node, int loop) implements DatagramPort {
    private static final int OVERHEAD = RelayHeader.SIZE + RelayBody.DETOUR_SIZE + RelayHeader.TAG_SIZE;

    @Override
    public void send(Target target, byte[] bytes, int offset, int length) {
        if (length > PacketBuffer.MAX_DATAGRAM - OVERHEAD) {
            host.tools().counters().increment(LoopCounter.RELAY_REFUSED);
            return;
        }
        byte[] out = host.tools().scratch();
        System.arraycopy(bytes, offset, out, RelayLink.BODY_AT + RelayBody.DETOUR_SIZE, length);
        via.sendBy(host.port(), RelayBody.DETOUR, 0,
                RelayBody.writeDetour(out, RelayLink.BODY_AT, node, loop) + length);
    }

    @Override
    public InetSocketAddress local() {
        return host.port().local();
    }

    @Override
    public @Nullable InetSocketAddress receive(PacketBuffer packet) {
        return null;
    }

    @Override
    public void flush() {
        host.port().flush();
    }

    @Override
    public void close() {
        // The loop owns the socket.
    }
}

package starling.media.engine.relay;

import starling.core.buffer.PacketBuffer;
import starling.core.relay.RelayBody;
import starling.core.relay.RelayHeader;
import starling.core.relay.RelayReceiver;
import starling.core.relay.RelaySender;
import starling.media.engine.LoopCounter;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.wire.DatagramPort;
import starling.media.engine.wire.Target;

/** The way between this loop and one loop of another node, both directions. Used by the loop's thread alone. */
final class RelayLink {
    /** Where the body of an outgoing datagram stands in the loop's scratch packet. */
    static final int BODY_AT = PacketBuffer.HEADROOM + RelayHeader.SIZE;
    private static final int OVERHEAD = RelayHeader.SIZE + RelayBody.MEDIA_SIZE + RelayHeader.TAG_SIZE;

    private final LoopTools tools;
    private DatagramPort port;
    private final Target target;
    private final RelaySender sender;
    final RelayReceiver receiver;
    final RelayTraffic traffic;

    RelayLink(RelayHost host, Target target, RelaySender sender, RelayReceiver receiver, RelayTraffic traffic) {
        this.tools = host.tools();
        this.port = host.port();
        this.target = target;
        this.sender = sender;
        this.receiver = receiver;
        this.traffic = traffic;
    }

    /** Sends a packet in its forward form. */
    void sendMedia(int handle, PacketBuffer packet, int flags) {
        int length = packet.length;
        if (length > PacketBuffer.MAX_DATAGRAM - OVERHEAD) {
            tools.counters().increment(LoopCounter.RELAY_REFUSED);
            return;
        }
        byte[] out = tools.scratch();
        RelayBody.writeMedia(out, BODY_AT, handle, packet.sequence);
        System.arraycopy(packet.bytes, packet.offset, out, BODY_AT + RelayBody.MEDIA_SIZE, length);
        traffic.sentPackets++;
        traffic.sentBytes += length + OVERHEAD;
        tools.counters().increment(LoopCounter.RELAY_SENT);
        send(RelayBody.MEDIA, flags, packet.generation, RelayBody.MEDIA_SIZE + length);
    }

    /** Protects and sends the body that stands at {@link #BODY_AT} in the loop's scratch packet. */
    void send(int kind, int flags, int generation, int bodyLength) {
        byte[] out = tools.scratch();
        port.send(target, out, PacketBuffer.HEADROOM,
                sender.seal(out, PacketBuffer.HEADROOM, kind, flags, generation, bodyLength));
    }

    /** As {@link #send}, whichever port is in use. */
    void sendBy(DatagramPort other, int kind, int flags, int bodyLength) {
        byte[] out = tools.scratch();
        sendSealed(other, out, PacketBuffer.HEADROOM,
                sender.seal(out, PacketBuffer.HEADROOM, kind, flags, 0, bodyLength));
    }

    void sendSealed(DatagramPort other, byte[] datagram, int offset, int length) {
        other.send(target, datagram, offset, length);
    }

    /** Sends by this port from now on: the loop's own, or a detour. */
    void use(DatagramPort next) {
        port = next;
    }

    /** That was all for the moment. */
    void flush() {
        port.flush();
    }
}

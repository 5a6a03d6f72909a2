package starling.media.engine.way;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import starling.core.buffer.PacketBuffer;
import starling.core.ice.IceFraming;
import starling.core.stun.StunHeader;
import starling.media.engine.LoopCounter;
import starling.media.engine.loop.LoopCounters;

/**
 * Clients that have connected to the node's passive TCP candidate (RFC 6544), without TURN. A connection is one path of one session, from
 * the first authentic check on it; either ends with the other, except after a migration.
 */
final class DirectStreams {
    private final Map<String, MediaPath.Owner> byUfrag;
    private final LoopCounters counters;

    DirectStreams(Map<String, MediaPath.Owner> byUfrag, LoopCounters counters) {
        this.byUfrag = byUfrag;
        this.counters = counters;
    }

    /** Handles one frame; true if somebody keeps the buffer. */
    boolean onFrame(TcpLane from, PacketBuffer packet, long nowNanos) {
        packet.offset += IceFraming.HEADER;
        packet.length -= IceFraming.HEADER;
        if (packet.isEmpty()) {
            return false; // the null packet of RFC 4571
        }
        MediaPath.Streamed path = (MediaPath.Streamed) from.direct;
        if (Protocol.of(packet) == Protocol.STUN) {
            if (!onStun(from, path, packet, nowNanos)) {
                counters.increment(LoopCounter.STUN_REFUSED);
            }
            return false;
        }
        if (path == null) {
            counters.increment(LoopCounter.UNKNOWN_FLOW);
            return false;
        }
        return path.owner.onPacket(path, packet, nowNanos);
    }

    private boolean onStun(TcpLane from, MediaPath.@Nullable Streamed known, PacketBuffer packet, long nowNanos) {
        if (known != null) {
            return StunHeader.isStun(packet.bytes, packet.offset, packet.length)
                    && known.owner.onStun(known, packet, nowNanos);
        }
        String ufrag = StunHeader.localUfrag(packet.bytes, packet.offset, packet.length);
        MediaPath.Owner session = ufrag == null ? null : byUfrag.get(ufrag);
        return session != null && session.onStun(new MediaPath.Streamed(session, null, from), packet, nowNanos);
    }
}

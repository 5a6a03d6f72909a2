package starling.api.websocket;

import java.net.InetAddress;
import java.util.Optional;
import java.util.function.Function;
import starling.core.limit.SharedBudget;
import starling.media.port.JoinQueue;

/**
 * Who opens a WebSocket.
 *
 * @param address where he is, as far as can be told
 * @param forwardedFor what a proxy that is believed says of his way here; empty: nothing
 * @param socketBytes what his socket counts for until he is authorized
 * @param share opens his share of the memory that the node keeps for clients; the callback is told when it is taken away
 */
public record Visitor(InetAddress address, Optional<String> forwardedFor, int socketBytes,
        Function<Runnable, SharedBudget.Share> share, JoinQueue.Ticket ticket) {}

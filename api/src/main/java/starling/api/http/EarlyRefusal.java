package starling.api.http;

import akka.NotUsed;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;
import starling.core.member.CloseReason;
import starling.media.port.JoinQueue;

/**
 * Refuses a joining client by the first bytes of its request while the {@link JoinQueue} is full. Starting Akka HTTP and a WebSocket for each
 * refusal would use up the CPU that the other set-ups need. The answer is 503 and not a WebSocket that closes: an SDK with several
 * signaling URLs takes the first that opens, and a proxy can try its next server.
 */
final class EarlyRefusal {
    private static final List<ByteString> JOINS = Stream
            .of("GET /signaling ", "GET /signaling?", "POST /whip/", "POST /whep/").map(ByteString::fromString)
            .toList();
    private static final String REASON = CloseReason.NODE_OVERLOADED.text();
    private static final ByteString RESPONSE = ByteString.fromString(String.join("\r\n",
            "HTTP/1.1 503 Service Unavailable", "Retry-After: 5", "Access-Control-Allow-Origin: *", "Connection: close",
            "Content-Type: text/plain; charset=UTF-8", "Content-Length: " + REASON.length(), "", REASON));
    /** Reads on until the client closes: closing with an unread body would reset the connection and could destroy the response. */
    private static final Flow<ByteString, ByteString, NotUsed> REFUSE = Flow.of(ByteString.class).filter(rest -> false)
            .prepend(Source.single(RESPONSE));

    private EarlyRefusal() {}

    /** Returns {@code http} itself while the queue has room. Pages, and requests about existing connections, always reach it. */
    static Flow<ByteString, ByteString, NotUsed> before(Flow<ByteString, ByteString, NotUsed> http, JoinQueue joins,
            InetAddress peer) {
        if (!joins.isFullFor(peer)) {
            return http;
        }
        return Flow.of(ByteString.class).flatMapPrefix(1, prefix -> {
            for (ByteString first : prefix) {
                if (JOINS.stream().anyMatch(join -> first.take(join.size()).equals(join)) && joins.isFullFor(peer)) {
                    joins.countRefusal();
                    return REFUSE;
                }
            }
            return Flow.of(ByteString.class).prepend(Source.from(prefix)).via(http);
        });
    }
}

package starling.api.websocket;

import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.RawHeader;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.StreamSupport;
import starling.api.internals.AkkaInternals;
import starling.media.port.SignalingInput;
import starling.media.port.SignalingSocket;

/**
 * Turns an HTTP request into a WebSocket whose frames this package reads and writes itself, because Akka HTTP's own
 * WebSocket API cannot send a Close frame with a code and a reason (docs/adr/0030).
 */
public final class WebSocketUpgrade {
    private static final String ACCEPT_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private static final String AGENT_PROTOCOL = "starling-agent";
    private static final HttpHeader UPGRADE = HttpHeader.parse("Upgrade", "websocket");
    private static final HttpHeader CONNECTION = HttpHeader.parse("Connection", "upgrade");

    private WebSocketUpgrade() {}

    /**
     * The 101 answer, or empty if the request is no valid WebSocket handshake (checked by Akka HTTP).
     *
     * @param visitor who sends the request
     */
    public static Optional<HttpResponse> answer(HttpRequest request, Visitor visitor, WebSocketLimits limits,
            Function<SignalingSocket, SignalingInput> acceptor) {
        var upgrade = request.getAttribute(AttributeKeys.webSocketUpgrade);
        if (upgrade.isEmpty()) {
            return Optional.empty();
        }
        boolean agent = StreamSupport.stream(upgrade.get().getRequestedProtocols().spliterator(), false)
                .anyMatch(AGENT_PROTOCOL::equals);
        Optional<SocketLoan> loan = agent ? request.getAttribute(SocketLoan.ATTRIBUTE) : Optional.empty();
        return request.getHeader("Sec-WebSocket-Key").map(key -> {
            HttpHeader frames = AkkaInternals.upgradeTo(new WebSocketStage(visitor, limits, acceptor, loan));
            HttpResponse response = HttpResponse.create().withStatus(StatusCodes.SWITCHING_PROTOCOLS)
                    .withHeaders(List.of(UPGRADE,
                            CONNECTION,
                            RawHeader.create("Sec-WebSocket-Accept", accept(key.value())), frames));
            return agent ? response.addHeader(RawHeader.create("Sec-WebSocket-Protocol", AGENT_PROTOCOL)) : response;
        });
    }

    /** RFC 6455 section 4.2.2: what proves that the handshake was understood. */
    static String accept(String key) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-1")
                    .digest((key + ACCEPT_SUFFIX).getBytes(StandardCharsets.US_ASCII));
            return Base64.getEncoder().encodeToString(hash);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-1 is missing from the JDK", e);
        }
    }
}

package starling.api.http;

import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.RemoteAddress;
import akka.http.javadsl.model.headers.RawHeader;
import java.net.InetAddress;
import java.util.function.Function;
import starling.api.websocket.Visitor;
import starling.api.websocket.WebSocketLimits;
import starling.api.websocket.WebSocketUpgrade;
import starling.media.port.SignalingInput;
import starling.media.port.SignalingSocket;

/** What is served on {@code signaling_port}: the WebSocket and, if switched on, the pages for people and for engineers. */
final class SignalingRoute {
    /** Not a WebSocket that closes: this is cheaper, and an SDK with several signaling URLs takes the first that opens. */
    private static final HttpResponse OVERLOADED = plain(503, Acceptor.REASON)
            .addHeader(RawHeader.create("Retry-After", Acceptor.RETRY_SECONDS));
    private static final HttpResponse NO_HANDSHAKE = plain(426, "This is a WebSocket endpoint.\n")
            .addHeader(RawHeader.create("Upgrade", "websocket"));

    private final Function<SignalingSocket, SignalingInput> acceptor;
    private final Entrance entrance;
    private final ClientPages pages;

    SignalingRoute(Function<SignalingSocket, SignalingInput> acceptor, Entrance entrance,
            ClientPages pages) {
        this.acceptor = acceptor;
        this.entrance = entrance;
        this.pages = pages;
    }

    HttpResponse answer(HttpRequest request) {
        if (isPing(request)) {
            return HttpResponse.create();
        }
        if (request.getUri().path().equals("/signaling")) {
            // The upgrade does not wait for the turn, because the JavaScript SDK gives each of several URLs only 3 s.
            Visitor visitor = enqueue(request);
            return visitor.ticket().isRefused()
                    ? OVERLOADED
                    : WebSocketUpgrade.answer(request, visitor, WebSocketLimits.SIGNALING, acceptor)
                            .orElse(NO_HANDSHAKE);
        }
        return isRead(request) ? pages.answer(request.getUri()).orElseGet(SignalingRoute::notFound) : notFound();
    }

    /** Puts the sender into the join queue, unless the acceptor has done so. */
    Visitor enqueue(HttpRequest request) {
        InetAddress peer = request.getAttribute(AttributeKeys.remoteAddress).flatMap(RemoteAddress::getAddress)
                .orElseThrow(() -> new IllegalStateException("request without the address of its connection"));
        return request.getAttribute(Exchange.ATTRIBUTE).orElseThrow()
                .joining(() -> entrance.enqueue(peer, RequestHeaders.values(request, "x-forwarded-for")));
    }

    private static boolean isRead(HttpRequest request) {
        return request.method().equals(HttpMethods.GET) || request.method().equals(HttpMethods.HEAD);
    }

    /**
     * Whether somebody only asks whether a server is there (RFC 9110 section 9.3.7), as HAProxy does unless it is told better. The asterisk of
     * {@code OPTIONS *} is no path to Akka.
     */
    static boolean isPing(HttpRequest request) {
        String path = request.getUri().path();
        return request.method().equals(HttpMethods.OPTIONS) && (path.equals("/") || path.isEmpty());
    }

    static HttpResponse notFound() {
        return plain(404, "Not found.\n");
    }

    private static HttpResponse plain(int status, String text) {
        return HttpResponse.create().withStatus(status).withEntity(text);
    }
}

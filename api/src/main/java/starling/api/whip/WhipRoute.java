package starling.api.whip;

import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.stream.Materializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import starling.api.websocket.Visitor;
import starling.core.id.ChannelId;
import starling.core.member.ConnectRules;
import starling.media.port.ResourceAnswer;
import starling.media.port.ResourceRequest;
import starling.media.port.SignalingInput;
import starling.media.port.SignalingSocket;

/**
 * WHIP (RFC 9725) and WHEP (draft-ietf-wish-whep): makes {@code connect} of an offer that is posted, so that its sender comes in like
 * every other client, and a resource of the connection. Any thread may call.
 */
public final class WhipRoute {
    /** Browsers with every codec there is offer 15 KiB. */
    static final int MAX_BODY_BYTES = 64 * 1024;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Function<SignalingSocket, SignalingInput> acceptor;
    private final Materializer materializer;
    private final ResourceRoute connections;

    /** @param connections asks a client's connection, on whichever node it is */
    public WhipRoute(Function<SignalingSocket, SignalingInput> acceptor,
            Function<ResourceRequest, CompletionStage<ResourceAnswer>> connections, Materializer materializer) {
        this.acceptor = acceptor;
        this.connections = new ResourceRoute(connections, materializer);
        this.materializer = materializer;
    }

    /** Whether a request is for this route, and clients may come in this way. */
    public static boolean serves(HttpRequest request, ConnectRules rules) {
        List<String> path = path(request);
        return path.size() == 2 && Purpose.of(path.get(0)).filter(purpose -> purpose.isServed(rules)).isPresent()
                || path.size() == 3 && Purpose.isResource(path.get(0));
    }

    private static List<String> path(HttpRequest request) {
        List<String> segments = new ArrayList<>();
        request.getUri().pathSegments().forEach(segments::add);
        return segments;
    }

    /**
     * @param enqueue puts the sender of the request into the join queue
     * @param left completes when nobody waits for the response any more
     */
    public CompletionStage<HttpResponse> answer(HttpRequest request, Supplier<Visitor> enqueue,
            CompletionStage<Void> left) {
        List<String> path = path(request);
        Optional<Purpose> purpose = Purpose.of(path.get(0));
        CompletionStage<HttpResponse> response;
        if (purpose.isEmpty() && !request.method().equals(HttpMethods.OPTIONS)) {
            response = connections.answer(request, path.get(2), token(request));
        } else if (request.method().equals(HttpMethods.POST)) {
            response = connect(request, purpose.get(), path.get(1), enqueue, left);
        } else {
            request.discardEntityBytes(materializer);
            response = done(WhipResponses.ofMethod(request.method(), purpose.filter(Purpose.PLAY::equals).isPresent()));
        }
        return response.thenApply(WhipResponses::forPages);
    }

    private CompletionStage<HttpResponse> connect(HttpRequest request, Purpose purpose, String channel,
            Supplier<Visitor> enqueue, CompletionStage<Void> left) {
        boolean sdp = SdpBody.isOfType(request, "application/sdp");
        if (!sdp || !ChannelId.isValid(channel)) {
            request.discardEntityBytes(materializer);
            return done(WhipResponses.of(sdp ? 400 : 415));
        }
        Visitor visitor = enqueue.get();
        if (visitor.ticket().isRefused()) {
            request.discardEntityBytes(materializer);
            return done(WhipResponses.OVERLOADED);
        }
        Optional<String> token = token(request).or(() -> PageToken.of(request));
        WhipResource resource = new WhipResource(visitor, purpose, channel, token);
        return SdpBody.read(request, MAX_BODY_BYTES, resource::holds, materializer).thenCompose(offer -> {
            if (offer.size() > MAX_BODY_BYTES) {
                resource.end();
                return done(WhipResponses.of(413));
            }
            CompletionStage<HttpResponse> response = resource.begin(acceptor,
                    connect(request, purpose, channel, token, offer.utf8String()));
            left.thenRun(resource::abandon);
            return response.thenApply(answer -> PageToken.carry(request, token, answer));
        }).exceptionally(slow -> {
            resource.end();
            return WhipResponses.of(408);
        });
    }

    /** What a client with a WebSocket says itself. */
    private static String connect(HttpRequest request, Purpose purpose, String channel, Optional<String> token,
            String sdp) {
        ObjectNode connect = JSON.createObjectNode().put("type", "connect").put("role", purpose.role().text())
                .put("channel_id", channel);
        token.ifPresent(text -> connect.putObject("metadata").put("access_token", text));
        request.getHeader("User-Agent").ifPresent(agent -> connect.put("environment", agent.value()));
        connect.put("redirect", request.getUri().query().get("redirect").isPresent());
        return connect.put("sdp", sdp).toString();
    }

    /** RFC 6750 section 2.1. */
    private static Optional<String> token(HttpRequest request) {
        return request.getHeader("Authorization").map(HttpHeader::value)
                .filter(value -> value.regionMatches(true, 0, "Bearer ", 0, 7))
                .map(value -> value.substring(7).strip());
    }

    private static CompletionStage<HttpResponse> done(HttpResponse response) {
        return CompletableFuture.completedStage(response);
    }
}

package starling.api.http;

import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.RemoteAddress;
import akka.stream.Materializer;
import akka.stream.StreamLimitReachedException;
import akka.stream.javadsl.Sink;
import akka.util.ByteString;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import starling.api.operation.ApiAnswer;
import starling.api.operation.TargetDispatcher;
import starling.media.port.Threads;

/**
 * What is served on {@code api_port}: the operations at {@code /} and at {@link OperationPaths}, and what can be read ({@link ReadRoute}). Any thread may call.
 */
final class ApiRoute {
    /** A larger body is refused, as Sora does. */
    static final long MAX_BODY_BYTES = 8_000_000;

    private static final long MAX_DRAINED_BYTES = 8 * MAX_BODY_BYTES;

    private final TargetDispatcher dispatcher;
    private final PassedCalls passed;
    private final ReadRoute reading;
    private final WebPages pages;
    private final CrossOrigin crossOrigin;
    private final ApiToken token;
    private final Duration bodyTimeout;
    private final Materializer materializer;

    ApiRoute(PassedCalls passed, ReadRoute reading, WebPages pages, CrossOrigin crossOrigin, ApiToken token,
            Duration bodyTimeout, Materializer materializer) {
        this.dispatcher = passed.dispatcher();
        this.passed = passed;
        this.reading = reading;
        this.pages = pages;
        this.crossOrigin = crossOrigin;
        this.token = token;
        this.bodyTimeout = bodyTimeout;
        this.materializer = materializer;
    }

    CompletionStage<HttpResponse> answer(HttpRequest request) {
        Optional<String> inPath = OperationPaths.target(request);
        if (inPath.isPresent()) {
            return answerByPath(request, inPath.get());
        }
        boolean ping = SignalingRoute.isPing(request);
        if (!request.getUri().path().equals("/") && !isOfPage(request) && !ping || isForPeople(request)) {
            discard(request);
            return reading.answer(request);
        }
        if (!pages.mayAsk(request)) {
            discard(request);
            return done(JsonResponse.of(ApiAnswer.foreignOrigin()));
        }
        if (ping) {
            discard(request);
            return done(crossOrigin.allow(request, HttpResponse.create()));
        }
        return operation(request).thenApply(response -> crossOrigin.allow(request, response));
    }

    /**
     * Without {@code x-sora-target} a page can send its call without asking first (Fetch standard, CORS protocol), so one that only
     * looks like this node's is not enough.
     */
    private CompletionStage<HttpResponse> answerByPath(HttpRequest request, String target) {
        if (!pages.isAllowedOrNone(request)) {
            discard(request);
            return done(JsonResponse.of(ApiAnswer.foreignOrigin()));
        }
        HttpRequest atRoot = OperationPaths.atRoot(request, target);
        return (SignalingRoute.isPing(atRoot)
                ? answer(atRoot)
                : operation(atRoot).thenApply(response -> crossOrigin.allow(request, response)))
                .thenApply(response -> OperationPaths.withPath(response, target));
    }

    /** Whether somebody has opened the address in a browser; programs get what they always got. */
    private static boolean isForPeople(HttpRequest request) {
        String accepted = request.getHeader("accept").map(HttpHeader::value).orElse("");
        return request.method().equals(HttpMethods.GET) && accepted.contains("text/html")
                && !accepted.contains("application/json");
    }

    private CompletionStage<HttpResponse> operation(HttpRequest request) {
        if (!token.admits(request)) {
            discard(request);
            return done(JsonResponse.unauthorized());
        }
        Optional<String> target = target(request);
        Optional<ApiAnswer> refused = dispatcher.refuse(request.method().value(), target);
        if (refused.isPresent()) {
            discard(request);
            return done(JsonResponse.of(refused.get()));
        }
        if (request.entity().isKnownEmpty()) {
            return call(request, target.get(), Optional.empty());
        }
        if (request.entity().getContentLengthOption().orElse(0) > MAX_BODY_BYTES) {
            discard(request);
            return done(JsonResponse.of(ApiAnswer.bodyTooLarge()));
        }
        return read(request).thenCompose(body -> body.refusal != null
                ? done(JsonResponse.of(body.refusal))
                : call(request, target.get(), Optional.of(body.bytes.toByteArray())));
    }

    private CompletionStage<HttpResponse> call(HttpRequest request, String target, Optional<byte[]> body) {
        return isOfPage(request)
                ? passed.call(request, target, body, caller(request))
                : dispatcher.call(target, body, caller(request)).thenApply(JsonResponse::of);
    }

    private static boolean isOfPage(HttpRequest request) {
        return request.getUri().path().equals(PassedCalls.PATH);
    }

    /** The address that the connection has come from, which may be a proxy's. */
    private static String caller(HttpRequest request) {
        return request.getAttribute(AttributeKeys.remoteAddress).flatMap(RemoteAddress::getAddress)
                .map(InetAddress::getHostAddress).orElse("an unknown address");
    }

    /** Several headers are one with commas (RFC 9110 5.3), which names no operation: nobody on the way saw another one. */
    private static Optional<String> target(HttpRequest request) {
        List<String> targets = RequestHeaders.values(request, "x-sora-target");
        return targets.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", targets));
    }

    /** A body as it comes in, or why it was not read; filled by one thread at a time. */
    private static final class Body {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private ApiAnswer refusal;

        /** Goes on counting and forgetting after the limit, so that the client is still there for the answer. */
        Body add(ByteString piece) {
            if (refusal != null) {
                return this;
            }
            if (bytes.size() + piece.size() > MAX_BODY_BYTES) {
                return refuse(ApiAnswer.bodyTooLarge());
            }
            bytes.writeBytes(piece.toArray());
            return this;
        }

        Body refuse(ApiAnswer answer) {
            refusal = answer;
            bytes.reset();
            return this;
        }
    }

    private CompletionStage<Body> read(HttpRequest request) {
        Body body = new Body();
        return request.entity().withoutSizeLimit().getDataBytes().limitWeighted(MAX_DRAINED_BYTES, b -> (long) b.size())
                .completionTimeout(bodyTimeout).runFold(body, Body::add, materializer).exceptionally(failure -> {
                    Throwable cause = Threads.unwrap(failure);
                    if (cause instanceof StreamLimitReachedException) {
                        return body.refuse(ApiAnswer.bodyTooLarge());
                    }
                    if (cause instanceof TimeoutException) {
                        return body.refuse(ApiAnswer.bodyTooSlow());
                    }
                    throw new CompletionException(cause);
                });
    }

    /** Reads a body that nobody wants, up to a bound, so that the client is still there for the answer. */
    private void discard(HttpRequest request) {
        request.entity().withoutSizeLimit().getDataBytes().limitWeighted(MAX_DRAINED_BYTES, b -> (long) b.size())
                .runWith(Sink.ignore(), materializer);
    }

    private static CompletionStage<HttpResponse> done(HttpResponse response) {
        return CompletableFuture.completedStage(response);
    }
}

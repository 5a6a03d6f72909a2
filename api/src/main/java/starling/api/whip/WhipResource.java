package starling.api.whip;

import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import starling.api.websocket.Visitor;
import starling.core.limit.SharedBudget;
import starling.media.port.JoinQueue;
import starling.media.port.ResourceAnswer;
import starling.media.port.ResourceRequest;
import starling.media.port.SignalingInput;
import starling.media.port.SignalingSocket;

/**
 * What a client without a WebSocket has instead: the response to its offer, and then a resource by which it ends the connection. It is there
 * as long as the connection is.
 */
final class WhipResource implements SignalingSocket {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int SECRET_BYTES = 16;

    private final Visitor visitor;
    private final Purpose purpose;
    private final String channel;
    private final Optional<String> token;
    private final SharedBudget.Share held;
    private final CompletableFuture<HttpResponse> response = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final String secret = secret();
    /** What the client has told of ICE and is not answered yet, in that order. */
    private final Queue<CompletableFuture<ResourceAnswer>> told = new ArrayDeque<>();
    private volatile SignalingInput input;
    /** Of ICE, which the client may begin anew (RFC 9725 section 4.3.1). */
    private volatile int version = 1;

    /** @param token that the client has shown, and has to show again */
    WhipResource(Visitor visitor, Purpose purpose, String channel, Optional<String> token) {
        this.visitor = visitor;
        this.purpose = purpose;
        this.channel = channel;
        this.token = token;
        this.held = visitor.share().apply(this::evicted);
    }

    /** Of the offer, so much is kept for the client. */
    void holds(int bytes) {
        held.hold(bytes);
    }

    private void evicted() {
        response.complete(WhipResponses.of(503));
        SignalingInput begun = input;
        if (begun != null) {
            begun.closed();
        }
    }

    /** Lets the client in, if it may and was not refused already. */
    CompletionStage<HttpResponse> begin(Function<SignalingSocket, SignalingInput> acceptor, String connect) {
        if (response.isDone()) {
            return response;
        }
        input = acceptor.apply(this);
        input.text(connect);
        return response;
    }

    /** The client has closed its connection; once it is answered that means nothing. */
    void abandon() {
        if (!response.isDone()) {
            input.closed();
        }
    }

    /** There is nothing more to wait for. */
    void end() {
        held.close();
        ended.complete(null);
        synchronized (told) {
            told.forEach(waiting -> waiting.complete(ResourceAnswer.NOT_FOUND));
            told.clear();
        }
    }

    @Override
    public CompletionStage<ResourceAnswer> ask(ResourceRequest request) {
        if (ended.isDone() || !isEqual(secret, request.secret())) {
            return done(ResourceAnswer.NOT_FOUND);
        }
        if (request.method().equals("GET") || request.method().equals("HEAD")) {
            return done(ResourceAnswer.of(204));
        }
        if (!isEqual(token.orElse(""), request.token().orElse(""))) {
            return done(ResourceAnswer.of(request.token().isEmpty() ? 401 : 403));
        }
        return request.method().equals("DELETE") ? leave() : tell(request);
    }

    /** Whoever guesses learns nothing from the time that it takes. */
    private static boolean isEqual(String expected, String shown) {
        return MessageDigest.isEqual(expected.getBytes(StandardCharsets.UTF_8), shown.getBytes(StandardCharsets.UTF_8));
    }

    /** The answer comes when the client is gone. */
    private CompletionStage<ResourceAnswer> leave() {
        input.text("{\"type\":\"disconnect\"}");
        return ended.thenApply(gone -> ResourceAnswer.of(200));
    }

    private CompletionStage<ResourceAnswer> tell(ResourceRequest request) {
        if (request.ifMatch().isEmpty()) {
            return done(ResourceAnswer.of(428));
        }
        List<String> tags = List.of(request.ifMatch().get().split("\\s*,\\s*"));
        // RFC 9725 has quotes around the asterisk in its examples, RFC 9110 has none.
        if (!tags.contains("*") && !tags.contains("\"*\"") && !tags.contains(etag())) {
            return done(ResourceAnswer.of(412));
        }
        CompletableFuture<ResourceAnswer> answer = new CompletableFuture<>();
        synchronized (told) {
            if (ended.isDone()) {
                return done(ResourceAnswer.NOT_FOUND);
            }
            told.add(answer);
            input.text(JSON.createObjectNode().put("type", "ice").put("sdp", request.body()).toString());
        }
        return answer;
    }

    private String etag() {
        return "\"" + version + "\"";
    }

    private static CompletionStage<ResourceAnswer> done(ResourceAnswer answer) {
        return CompletableFuture.completedStage(answer);
    }

    @Override
    public InetAddress client() {
        return visitor.address();
    }

    @Override
    public Optional<JoinQueue.Ticket> ticket() {
        return Optional.of(visitor.ticket());
    }

    @Override
    public Optional<String> forwardedFor() {
        return visitor.forwardedFor();
    }

    @Override
    public boolean offers() {
        return true;
    }

    @Override
    public boolean send(String text) {
        JsonNode message = read(text);
        if (message.path("type").textValue().equals("ice")) {
            heard(message.path("status").intValue(), message.path("sdp").textValue());
            return true;
        }
        response.complete(switch (message.path("type").textValue()) {
            case "answer" -> answered(message);
            case "redirect" -> WhipResponses.redirect(message.path("location").textValue(), purpose, channel);
            default -> WhipResponses.refused(message.path("status").intValue(), message.path("reason").textValue(),
                    token.isPresent());
        });
        return true;
    }

    /** The oldest of what the client has told of ICE is dealt with. */
    private void heard(int status, String sdp) {
        boolean anew = status == 200;
        version += anew ? 1 : 0;
        synchronized (told) {
            told.remove().complete(new ResourceAnswer(status, anew ? etag() : "", sdp));
        }
    }

    private HttpResponse answered(JsonNode answer) {
        held.close(); // what it has said is not kept any more
        return WhipResponses.created(answer, purpose, channel, answer.path("connection_id").textValue() + secret,
                etag());
    }

    private static String secret() {
        byte[] secret = new byte[SECRET_BYTES];
        RANDOM.nextBytes(secret);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    }

    private static JsonNode read(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("no JSON: " + text, e);
        }
    }

    @Override
    public void handled(String text) {
        // what is kept for the client counts until it is answered
    }

    @Override
    public void authorize() {
        held.authorize();
    }

    @Override
    public void close(int code, String reason) {
        response.complete(WhipResponses.of(503));
        end();
    }
}

package starling.api.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.api.log.LogFiles;
import starling.api.request.ApiTarget;
import starling.api.request.DispatchError;
import starling.api.request.RequestBody;
import starling.api.upload.UploadQueue;
import starling.api.webhook.WebhookCounters;
import starling.cluster.ChannelOperations;
import starling.cluster.ClusterOperations;
import starling.cluster.NodeControl;
import starling.cluster.members.AllMembers;
import starling.cluster.node.ClusterException;
import starling.core.json.Json;
import starling.core.member.Member;
import starling.media.port.Threads;

/**
 * Finds and calls the operation that a request names. Knows no HTTP server: in come the method, the header and the body, out go
 * status and JSON. Any thread may call.
 */
public final class TargetDispatcher {
    private static final Logger CALLS = LoggerFactory.getLogger(LogFiles.CALLS);
    private static final Logger LOG = LoggerFactory.getLogger(TargetDispatcher.class);
    private static final int LOGGED_BODY = 4096;

    private final Map<ApiTarget, Operation> operations;
    private final List<Operation> catalogue;
    /** Built on first use: it takes longer than all the rest. */
    private @Nullable JsonNode description;

    TargetDispatcher(List<Operation> operations) {
        this.catalogue = operations;
        this.operations = operations.stream()
                .collect(Collectors.toUnmodifiableMap(o -> ApiTarget.parse(o.target()).orElseThrow(),
                        Function.identity()));
    }

    /** Every operation there is. */
    public static TargetDispatcher create(ClusterOperations cluster, ChannelOperations channels, NodeControl node,
            WebhookCounters webhooks, UploadQueue uploads) {
        return new TargetDispatcher(catalogue(cluster, channels, node, webhooks, uploads));
    }

    static List<Operation> catalogue(ClusterOperations cluster, ChannelOperations channels, NodeControl node,
            WebhookCounters webhooks, UploadQueue uploads) {
        Owner owner = new Owner(channels, node);
        AllMembers members = channels.members();
        InstantSource clock = node.clocks().ofDay();
        ModerationCalls moderation = new ModerationCalls(channels);
        return Stream.of(new ClusterCalls(cluster, node).all(), new DrainCalls(node, webhooks, uploads).all(),
                new ConnectionCalls(owner, members).all(), new SessionCalls(owner, members).all(),
                new PictureCalls(owner, channels, node).all(),
                new SpotlightCalls(owner, channels).all(), new ChoiceCalls(owner, members).all(),
                new FilterCalls(owner, channels).all(), new MetadataCalls(owner, members, node).all(),
                new RecordingCalls(owner, members, channels, clock, node.random()).all(moderation),
                new ForwardingCalls(owner, node.forwarding()).all(), new CaptureCalls(members, node.random()).all(),
                new AudioStreamingCalls(owner, channels, node.streams()).all(),
                new StatisticsCalls(owner, members, node, clock).all(), new RtcStatsCalls(owner, members, node).all(),
                new JobCalls(channels, node).all(),
                new DiagnosisCalls(members, clock).all(), moderation.all(), new ChannelStateCalls(channels).all(),
                new WaitingRoomCalls(channels).all(),
                List.of(new MoveCalls(channels).operation(), new StatsReport(cluster, node, webhooks).operation()))
                .flatMap(List::stream).toList();
    }

    /** Whether a request for this target tells something and changes nothing. */
    public boolean reads(String header) {
        return ApiTarget.parse(header).map(operations::get).filter(Operation::reads).isPresent();
    }

    /** The OpenAPI extensions by which a client decides on retries and timeouts for an existing target. */
    public ObjectNode extensions(String target) {
        Operation operation = operation(target);
        return Json.object().put("x-read-only", operation.reads()).put("x-per-node", operation.isPerNode())
                .put("x-slow", operation.isSlow());
    }

    /** What is wrong with a request as far as it can be told without its body; such a body need not be read. */
    public Optional<ApiAnswer> refuse(String method, Optional<String> header) {
        if (!method.equals("POST")) {
            return Optional.of(ApiAnswer.error(DispatchError.UNEXPECTED_METHOD));
        }
        if (header.isEmpty()) {
            return Optional.of(ApiAnswer.error(DispatchError.MISSING_HEADER_NAME));
        }
        Optional<ApiTarget> target = ApiTarget.parse(header.get());
        if (target.isEmpty()) {
            return Optional.of(ApiAnswer.error(DispatchError.MISSING_SERVICE));
        }
        boolean served = operations.keySet().stream().anyMatch(t -> t.service().equals(target.get().service()));
        return served ? Optional.empty() : Optional.of(ApiAnswer.error(DispatchError.INVALID_TARGET));
    }

    /** All operations, as an OpenAPI document; not to be changed. */
    public synchronized JsonNode description() {
        if (description == null) {
            description = OpenApiDocument.of(catalogue);
        }
        return description;
    }

    /** The same for somebody of whom nothing is known. */
    public CompletionStage<ApiAnswer> call(String header, Optional<byte[]> body) {
        return call(header, body, "");
    }

    /**
     * Runs a request that {@link #refuse} let through; never completes exceptionally.
     *
     * @param body empty: none was sent
     * @param caller where it has come from, in words
     */
    public CompletionStage<ApiAnswer> call(String header, Optional<byte[]> body, String caller) {
        ApiTarget target = ApiTarget.parse(header).orElseThrow();
        Operation operation = operations.get(target);
        logCall(target, body);
        if (operation == null) {
            return done(body.isEmpty()
                    ? ApiAnswer.error(DispatchError.MISSING_TARGET)
                    : ApiAnswer.error(DispatchError.SCHEMA_NOT_FOUND, reason(target)));
        }
        if (body.isEmpty() ? operation.parameters().needsBody() : operation.parameters().equals(Parameters.NONE)) {
            return done(ApiAnswer.error(DispatchError.MISSING_TARGET_FUNCTION, reason(target)));
        }
        if (body.isEmpty()) {
            return run(operation, JsonNodeFactory.instance.objectNode(), caller);
        }
        Optional<JsonNode> json = RequestBody.parse(body.get())
                // Generated clients, such as Go's, write absent parameters as null.
                .map(given -> given.isNull() ? Json.object() : Json.emptyArrayAsObject(given));
        if (json.isEmpty()) {
            return done(ApiAnswer.error(DispatchError.INVALID_JSON, JsonNodeFactory.instance.arrayNode()
                    .add(JsonNodeFactory.instance.objectNode().put("invalid", "parse").put("message",
                            RequestBody.problem(body.get())))));
        }
        if (json.get() instanceof ObjectNode call) {
            operation.parameters().settle(call);
        }
        Optional<JsonNode> violation = operation.parameters().violation(json.get());
        return violation.isPresent()
                ? done(ApiAnswer.error(DispatchError.INVALID_JSON, violation.get()))
                : run(operation, (ObjectNode) json.get(), caller);
    }

    /** @param target of one that there is */
    Operation operation(String target) {
        return operations.get(ApiTarget.parse(target).orElseThrow());
    }

    /** Never completes exceptionally. */
    static CompletionStage<ApiAnswer> run(Operation operation, ObjectNode parameters) {
        return run(operation, parameters, "");
    }

    /** The same for a client. */
    static CompletionStage<ApiAnswer> run(Operation operation, ObjectNode parameters, Member client) {
        return run(operation, () -> operation.call().answer(parameters, client));
    }

    private static CompletionStage<ApiAnswer> run(Operation operation, ObjectNode parameters, String caller) {
        return run(operation, () -> operation.call().answer(parameters, caller));
    }

    private static CompletionStage<ApiAnswer> run(Operation operation, Supplier<CompletionStage<JsonNode>> call) {
        CompletionStage<JsonNode> result;
        try {
            result = call.get();
        } catch (RuntimeException e) {
            result = CompletableFuture.failedFuture(e);
        }
        return result.handle((json, failure) -> failure == null ? ApiAnswer.ok(json) : failed(operation, failure));
    }

    private static ApiAnswer failed(Operation operation, Throwable failure) {
        Throwable cause = Threads.unwrap(failure);
        if (cause instanceof ClusterException refused) {
            return ApiAnswer.refused(refused.error().text(), refused.getMessage());
        }
        if (cause instanceof RedirectException elsewhere) {
            return ApiAnswer.redirect(elsewhere.location());
        }
        if (cause instanceof OperationException refused) {
            return ApiAnswer.refused(refused.error().text(), refused.getMessage());
        }
        LOG.error("API-OPERATION-FAILED | operation={}", operation.target(), cause);
        return ApiAnswer.error(DispatchError.HANDLER_EXCEPTION);
    }

    private static void logCall(ApiTarget target, Optional<byte[]> body) {
        if (CALLS.isInfoEnabled()) {
            Object json = body.filter(b -> b.length <= LOGGED_BODY).flatMap(RequestBody::parse).orElse(null);
            CALLS.atInfo().addKeyValue("operation", target.toString()).addKeyValue("json", json).log("");
        }
    }

    private static JsonNode reason(ApiTarget target) {
        return JsonNodeFactory.instance.objectNode()
                .put("service", target.service())
                .put("version", target.version())
                .put("operation", target.operation());
    }

    private static CompletionStage<ApiAnswer> done(ApiAnswer answer) {
        return CompletableFuture.completedStage(answer);
    }
}

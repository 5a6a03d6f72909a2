package starling.core.signaling;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import starling.core.json.Json;
import starling.core.stream.ReceiveLimit;
import starling.core.terms.RpcMethod;

/** One client's calls to the server: JSON-RPC 2.0, one object a message, no batches ({@code docs/signaling.md}, "Calls"). */
final class RpcCalls {
    static final int MAX_UNANSWERED = 16;
    /** In the long run; a call may tell the whole channel something. */
    static final int PER_SECOND = 10;
    /** Of an id that is text, characters. */
    private static final int MAX_ID = 255;

    private final List<String> allowed;
    private final ReceiveLimit rate;
    private int unanswered;

    /** @param allowed names of methods */
    RpcCalls(List<String> allowed, long nowNanos) {
        this.allowed = allowed;
        this.rate = ReceiveLimit.ofPackets(PER_SECOND, nowNanos);
    }

    List<String> allowed() {
        return allowed;
    }

    /** What a message from the client leads to: the call, an answer at once, or nothing. */
    List<Effect> read(String text, long nowNanos) {
        Optional<JsonNode> json = Json.readValue(text);
        if (json.isEmpty()) {
            return refuse(NullNode.getInstance(), RpcError.PARSE_ERROR, "no JSON");
        }
        if (!(json.get() instanceof ObjectNode request)) {
            return refuse(NullNode.getInstance(), RpcError.INVALID_REQUEST, "one object a message is expected");
        }
        JsonNode id = request.get("id");
        boolean wrongId = id != null && !id.isIntegralNumber() && !id.isNull()
                && !(id.isTextual() && id.textValue().length() <= MAX_ID);
        JsonNode params = request.path("params");
        if (wrongId || !request.path("jsonrpc").asText().equals("2.0") || !request.path("method").isTextual()) {
            return refuse(wrongId || id == null ? NullNode.getInstance() : id, RpcError.INVALID_REQUEST,
                    "jsonrpc \"2.0\", a method, and an id that is a number or a text are expected");
        }
        String name = request.get("method").textValue();
        Optional<RpcMethod> method = RpcMethod.of(name);
        if (method.isEmpty()) {
            return answer(id, RpcError.METHOD_NOT_FOUND, "no such method");
        }
        if (!method.get().isOpen()
                && allowed.stream().flatMap(each -> RpcMethod.of(each).stream()).noneMatch(method.get()::equals)) {
            return answer(id, RpcError.NOT_ALLOWED, "rpc_methods of the auth webhook's answer does not name it");
        }
        if (!params.isMissingNode() && !params.isNull() && !Json.countsAsObject(params)) {
            return answer(id, RpcError.INVALID_PARAMS, "params: an object is expected");
        }
        if (unanswered == MAX_UNANSWERED || !rate.admits(nowNanos)) {
            return answer(id, RpcError.TOO_MANY_CALLS,
                    "more than " + PER_SECOND + " calls a second, or " + MAX_UNANSWERED + " unanswered");
        }
        rate.onPacket(0, nowNanos);
        unanswered++;
        return List.of(new Effect.Call(method.get(), params.isObject() ? (ObjectNode) params : Json.object(),
                Optional.ofNullable(id)));
    }

    /** The answer to {@link Effect.Call}; a notification gets none. */
    List<Effect> called(Effect.Call call, RpcResult result) {
        unanswered--;
        if (result instanceof RpcResult.Failed failed) {
            return answer(call.id().orElse(null), failed.error(), failed.message());
        }
        return call.id().map(id -> {
            ObjectNode reply = reply(id);
            reply.set("result", ((RpcResult.Done) result).value());
            return send(reply);
        }).orElse(List.of());
    }

    /** @param id null: a notification */
    private static List<Effect> answer(JsonNode id, RpcError error, String message) {
        return id == null ? List.of() : refuse(id, error, message);
    }

    private static List<Effect> refuse(JsonNode id, RpcError error, String message) {
        ObjectNode reply = reply(id);
        reply.putObject("error").put("code", error.code()).put("message", message);
        return send(reply);
    }

    private static ObjectNode reply(JsonNode id) {
        ObjectNode reply = Json.object().put("jsonrpc", "2.0");
        reply.set("id", id);
        return reply;
    }

    private static List<Effect> send(ObjectNode reply) {
        return List.of(new Effect.Send(Label.RPC, Json.writeText(reply)));
    }
}

package starling.api.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import starling.api.log.ClientCalls;
import starling.core.member.Member;
import starling.core.signaling.RpcError;
import starling.core.signaling.RpcResult;
import starling.core.terms.RpcMethod;
import starling.media.port.RpcPort;

/** Does what clients call for by data channel, each in its own name: it reaches no connection but its own. Any thread may call. */
public final class RpcDispatcher implements RpcPort {
    /** Parameters that name an encoding. */
    private static final List<String> RIDS = List.of(PictureCalls.RID, SpotlightCalls.FOCUS_RID,
            SpotlightCalls.UNFOCUS_RID);

    private final TargetDispatcher operations;
    private final ClientCalls log = new ClientCalls(System::nanoTime);

    public RpcDispatcher(TargetDispatcher operations) {
        this.operations = operations;
    }

    @Override
    public CompletionStage<RpcResult> call(Member caller, RpcMethod method, ObjectNode params) {
        Operation operation = operations.operation(method.target());
        ObjectNode own = params.deepCopy();
        own.put(Ids.CHANNEL_ID, caller.channelId().value());
        own.put(method.caller(), caller.connectionId().value());
        operation.parameters().settle(own);
        log.called(caller.connectionId(), method.target(), own);
        Optional<RpcResult> refusal = operation.parameters().violation(own)
                .<RpcResult>map(reasons -> new RpcResult.Failed(RpcError.INVALID_PARAMS, Parameters.explain(reasons)))
                .or(() -> refusal(caller, operation.parameters().echo(own)));
        if (refusal.isPresent()) {
            return CompletableFuture.completedStage(refusal.get());
        }
        return TargetDispatcher.run(operation, own, caller).thenApply(RpcDispatcher::result);
    }

    /** What an application may ask for is not always open to its clients. */
    private static Optional<RpcResult> refusal(Member caller, ObjectNode params) {
        return RIDS.stream().filter(params::has)
                .filter(name -> !caller.simulcast().allows(params.get(name).textValue())).findFirst()
                .map(name -> new RpcResult.Failed(RpcError.REFUSED, name + ": " + params.get(name).textValue()
                        + " (expected: one of " + caller.simulcast().rpcRids() + ")"));
    }

    private static RpcResult result(ApiAnswer answer) {
        if (answer.status() == ApiAnswer.OK) {
            return new RpcResult.Done(answer.body());
        }
        if (answer.location().isPresent()) {
            return new RpcResult.Failed(RpcError.REFUSED,
                    "the connection has moved to another node just now; call again");
        }
        JsonNode why = answer.body().path("error_reason").path("message");
        return why.isTextual()
                ? new RpcResult.Failed(RpcError.REFUSED, why.textValue())
                : new RpcResult.Failed(RpcError.INTERNAL_ERROR, "a fault of the server");
    }
}

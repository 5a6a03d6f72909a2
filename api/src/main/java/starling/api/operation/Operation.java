package starling.api.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import starling.core.member.Member;

/**
 * One operation of the HTTP API.
 *
 * @param target service, date and name, as in {@code x-sora-target}
 * @param reads whether it tells something and changes nothing: then {@code api_read_networks} may call it without a token
 * @param parameters what the body must hold. {@link Parameters#NONE}: it is called without a body. If no member is required, it may be
 *            called with or without one
 * @param call what it does
 * @param isPerNode whether it concerns the called node, unless its parameter {@code local} is false. A client must not fail over
 * @param isSlow whether a healthy node can take 40 s to answer
 */
record Operation(String target, boolean reads, Parameters parameters, Call call, boolean isPerNode, boolean isSlow) {

    Operation(String target, boolean reads, Parameters parameters, Call call) {
        this(target, reads, parameters, call, false, false);
    }

    /** Makes the body of the answer. On an HTTP thread: it must not block. Its exception, thrown or later, becomes an error by {@link TargetDispatcher}. */
    interface Call {
        /**
         * @param parameters a body that was checked against the parameters, empty if there was none
         * @param caller where the call has come from, in words
         */
        CompletionStage<JsonNode> answer(ObjectNode parameters, String caller);

        /** The same for a client that calls by data channel. */
        default CompletionStage<JsonNode> answer(ObjectNode parameters, Member client) {
            return answer(parameters, "");
        }
    }

    static Operation reading(String target, Parameters parameters,
            Function<ObjectNode, CompletionStage<JsonNode>> call) {
        return new Operation(target, true, parameters, (body, caller) -> call.apply(body));
    }

    static Operation changing(String target, Parameters parameters,
            Function<ObjectNode, CompletionStage<JsonNode>> call) {
        return new Operation(target, false, parameters, (body, caller) -> call.apply(body));
    }

    Operation perNode() {
        return new Operation(target, reads, parameters, call, true, isSlow);
    }

    Operation slow() {
        return new Operation(target, reads, parameters, call, isPerNode, true);
    }

    /** An answer that needs nobody else. */
    static CompletionStage<JsonNode> now(JsonNode answer) {
        return CompletableFuture.completedStage(answer);
    }
}

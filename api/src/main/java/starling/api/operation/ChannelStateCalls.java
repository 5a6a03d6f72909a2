package starling.api.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import starling.cluster.ChannelOperations;
import starling.core.id.ChannelId;
import starling.core.json.JsonText;
import starling.core.member.Member;
import starling.core.rights.ModerationChange;
import starling.media.features.state.ChangeState;
import starling.media.features.state.ChannelState;

/** Sets and reads the state that the application defines for a channel ({@code docs/channel-state.md}). Any node answers. */
record ChannelStateCalls(ChannelOperations channels) {

    private static final String STATE = "state";
    private static final String IF_VERSION = "if_version";

    List<Operation> all() {
        Parameters set = Parameters.of(Ids.CHANNEL, new Parameters.Parameter(STATE, Parameters.Type.OBJECT),
                Parameters.Parameter.optional(IF_VERSION, Parameters.Type.INTEGER));
        return List.of(new Operation("Starling_20261227.SetChannelState", false, set, new Operation.Call() {
            @Override
            public CompletionStage<JsonNode> answer(ObjectNode body, String caller) {
                return set(body, Optional.empty());
            }

            @Override
            public CompletionStage<JsonNode> answer(ObjectNode body, Member client) {
                return set(body, Optional.of(new ModerationChange.Caller(client.clientId(), client.rights())));
            }
        }), Operation.reading("Starling_20261227.GetChannelState", Ids.OF_CHANNEL,
                body -> ask(body, new ChangeState(Optional.empty(), Optional.empty(), Optional.empty()))));
    }

    private CompletionStage<JsonNode> set(ObjectNode body, Optional<ModerationChange.Caller> by) {
        JsonText state = JsonText.of(body.get(STATE));
        if (state.bytes() > ChannelState.MAX_BYTES) {
            throw new OperationException(OperationError.CHANNEL_STATE_TOO_LARGE,
                    STATE + ": " + state.bytes() + " bytes (expected: <= "
                            + ChannelState.MAX_BYTES
                            + " as JSON without white space; keep large data in the application and put its id here)");
        }
        if (JsonText.parse(state.toString()).isEmpty()) {
            throw new OperationException(OperationError.CHANNEL_STATE_TOO_LARGE,
                    STATE + ": a number is too long when it is written out (expected: <= 100 digits; send it as a string)");
        }
        return ask(body, new ChangeState(Optional.of(state.toString()),
                Optional.ofNullable(body.get(IF_VERSION)).map(JsonNode::longValue), by));
    }

    private CompletionStage<JsonNode> ask(ObjectNode body, ChangeState request) {
        ChannelId channel = Ids.channel(body);
        return channels.ask(channel, request).thenApply(found -> {
            ChangeState.Outcome outcome = found.orElseThrow(() -> Ids.noChannel(channel.value()));
            outcome.problem().ifPresent(problem -> {
                throw switch (problem) {
                    case NO_MODERATOR -> ModerationCalls.refusal(ModerationChange.Problem.NO_MODERATOR);
                    case VERSION_MISMATCH -> new OperationException(OperationError.CHANNEL_STATE_VERSION_MISMATCH,
                            IF_VERSION + ": " + body.get(IF_VERSION)
                                    + " (expected: " + outcome.version()
                                    + "; apply your change to the current state and call again)");
                };
            });
            ObjectNode json = Ids.OF_CHANNEL.echo(body).put("version", outcome.version());
            JsonText.parse(outcome.state()).orElseThrow().putInto(json, STATE);
            return json;
        });
    }
}

package starling.api.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import starling.cluster.members.AllMembers;
import starling.core.json.Fields;
import starling.core.media.Choice;
import starling.core.member.Member;
import starling.core.member.SimulcastTerms;
import starling.core.terms.ChoiceJson;
import starling.media.members.ChoiceCall;

/** Whose sound and picture a receiver takes ({@code docs/choice.md}). Both calls answer with the choice that is in force. */
record ChoiceCalls(Owner owner, AllMembers members) {
    private static final Parameters CHOICE = Parameters.of(Ids.CHANNEL, Ids.CONNECTION,
            Parameters.Parameter.optional(ChoiceJson.OTHERS, Parameters.Type.OBJECT),
            Parameters.Parameter.optional(ChoiceJson.SENDERS, Parameters.Type.ARRAY));

    List<Operation> all() {
        return List.of(new Operation("Starling_20261226.Choose", false, CHOICE, new Operation.Call() {
            @Override
            public CompletionStage<JsonNode> answer(ObjectNode body, String caller) {
                return call(body, Optional.of(read(body)));
            }

            @Override
            public CompletionStage<JsonNode> answer(ObjectNode body, Member client) {
                return call(body, Optional.of(within(client.simulcast(), read(body))));
            }
        }), Operation.reading("Starling_20261226.GetChoice", Ids.OF_CONNECTION, body -> call(body, Optional.empty())));
    }

    private static Choice read(ObjectNode body) {
        Fields fields = new Fields(body);
        Choice choice = ChoiceJson.read(fields);
        fields.problem().ifPresent(problem -> {
            throw new OperationException(OperationError.INVALID_CHOICE, problem);
        });
        return choice;
    }

    private static Choice within(SimulcastTerms terms, Choice choice) {
        choice.all().flatMap(taken -> taken.encoding().stream()).map(SimulcastTerms::text)
                .filter(rid -> !terms.allows(rid)).findFirst().ifPresent(rid -> {
                    throw new OperationException(OperationError.NOT_PERMITTED,
                            "rid: " + rid + " (expected: one of this client's simulcast_rpc_rids, " + terms.rpcRids()
                                    + ")");
                });
        return choice;
    }

    private CompletionStage<JsonNode> call(ObjectNode body, Optional<Choice> choice) {
        ChoiceCall call = new ChoiceCall(Ids.channel(body), Ids.connection(body), choice);
        return owner.check(call.receiver()).thenCompose(here -> members.choose(call)).thenApply(outcome -> {
            Choice now = outcome.choice().orElseThrow(() -> Ids.noConnection(body));
            if (!outcome.missing().isEmpty()) {
                throw new OperationException(OperationError.SENDER_NOT_FOUND, ChoiceJson.SENDERS + ": "
                        + outcome.missing() + " (expected: connections that send to this receiver, or did"
                        + " lately. Nothing has changed: call again without them)");
            }
            return Ids.OF_CONNECTION.echo(body).setAll(ChoiceJson.write(now));
        });
    }
}

package starling.api.operation;

import starling.media.features.spotlight.ChangeSpotlight;
import static starling.api.operation.Operation.changing;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import starling.cluster.ChannelOperations;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.member.SimulcastTerms;
import starling.core.member.SpotlightTerms;
import starling.core.spotlight.SpotlightChange;
import starling.media.members.SpotlightWish;

/** Who has the focus in a channel with spotlight, and what others get of them; all answer with what they were called with. */
record SpotlightCalls(Owner owner, ChannelOperations channels) {
    static final String FOCUS_RID = "spotlight_focus_rid";
    static final String UNFOCUS_RID = "spotlight_unfocus_rid";
    private static final String NUMBER = "spotlight_number";

    List<Operation> all() {
        Operation anywhere = wish(true, receiver -> CompletableFuture.completedStage(null));
        return List.of(focus("Sora_20200807.FocusSpotlight", SpotlightChange.Kind.FOCUS),
                focus("Sora_20200807.FocusSpotlightFixed", SpotlightChange.Kind.FOCUS_FIXED),
                focus("Sora_20200807.UnfocusSpotlight", SpotlightChange.Kind.UNFOCUS),
                focus("Sora_20200807.ChangeSpotlightNumber", SpotlightChange.Kind.NUMBER),
                wish(true, owner::check), wish(false, owner::check), new SpotlightBatch(owner, anywhere).operation());
    }

    /** Gives somebody the focus, takes it back, or changes how many may have it. */
    private Operation focus(String target, SpotlightChange.Kind kind) {
        boolean number = kind == SpotlightChange.Kind.NUMBER;
        Parameters parameters = Parameters.of(Ids.CHANNEL,
                number ? new Parameters.Parameter(NUMBER, Parameters.Type.INTEGER) : Ids.CONNECTION);
        return changing(target, parameters, body -> {
            ChannelId channel = Ids.channel(body);
            SpotlightChange change = number
                    ? SpotlightChange.number(number(body))
                    : SpotlightChange.of(kind, Ids.connection(body));
            return owner.check(channel).thenCompose(here -> channels.ask(channel, new ChangeSpotlight(change)))
                    .thenApply(outcome -> switch (outcome.orElse(SpotlightChange.Outcome.NO_CHANNEL)) {
                        case DONE -> parameters.echo(body);
                        case NO_CHANNEL -> throw Ids.noChannel(channel.value());
                        case NO_SPOTLIGHT -> throw Ids.noSpotlight(body);
                        case NO_SENDER -> throw Ids.noSender(Ids.CONNECTION_ID, body);
                    });
        });
    }

    private static int number(ObjectNode parameters) {
        long number = parameters.get(NUMBER).longValue();
        if (number < 1 || number > SpotlightTerms.MAX_NUMBER) {
            throw new OperationException(OperationError.INVALID_SPOTLIGHT,
                    NUMBER + ": " + number + " (expected: 1 to " + SpotlightTerms.MAX_NUMBER + ")");
        }
        return (int) number;
    }

    /**
     * Has a receiver get other pictures of those who have the focus, and of those who have not: of one sender or of all.
     *
     * @param requests else the receiver gets again what it began with
     * @param check sends the caller to the receiver's node, if it has to be called
     */
    private Operation wish(boolean requests, Function<ConnectionId, CompletionStage<Void>> check) {
        List<Parameters.Parameter> all = new ArrayList<>(List.of(Ids.CHANNEL, Ids.parameter(PictureCalls.RECEIVER)));
        if (requests) {
            all.add(Parameters.Parameter.oneOf(FOCUS_RID, SimulcastTerms.ALL_RIDS));
            all.add(Parameters.Parameter.oneOf(UNFOCUS_RID, SimulcastTerms.ALL_RIDS));
        }
        all.add(Parameters.Parameter.optional(PictureCalls.SENDER, Parameters.Type.STRING));
        Parameters parameters = new Parameters(all);
        return changing("Sora_20211215." + (requests ? "Request" : "Reset") + "SpotlightRid", parameters, body -> {
            Optional<ConnectionId> sender = Ids.optionalConnection(PictureCalls.SENDER, body);
            SpotlightWish wish = new SpotlightWish(Ids.channel(body), Ids.connection(PictureCalls.RECEIVER, body),
                    sender,
                    requests ? Optional.of(pictures(body)) : Optional.empty());
            return check.apply(wish.receiver()).thenCompose(here -> channels.members().wish(wish))
                    .thenApply(outcome -> switch (outcome) {
                        case DONE -> parameters.echo(body);
                        case NO_RECEIVER -> throw Ids.noConnection(PictureCalls.RECEIVER, body);
                        case NO_SENDER -> throw Ids.noSender(PictureCalls.SENDER, body);
                        case NO_SPOTLIGHT -> throw Ids.noSpotlight(body);
                    });
        });
    }

    private static SpotlightWish.Pictures pictures(ObjectNode parameters) {
        return new SpotlightWish.Pictures(SimulcastTerms.wanted(parameters.get(FOCUS_RID).textValue()),
                SimulcastTerms.wanted(parameters.get(UNFOCUS_RID).textValue()));
    }
}

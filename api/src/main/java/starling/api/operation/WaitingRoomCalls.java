package starling.api.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import starling.cluster.ChannelOperations;
import starling.cluster.members.MembersActor;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.json.Json;
import starling.core.member.Member;
import starling.core.rights.ModerationChange;
import starling.core.rights.Transfer;
import starling.media.features.moderation.ChangeModeration;
import starling.media.features.waiting.ChangeWaitingRoom.Kind;
import starling.media.features.waiting.ChangeWaitingRoom;
import starling.media.members.MemberSelection;
import starling.media.members.ModerationOrder;

/** The waiting room and transfers, for the backend and for moderators ({@code docs/waiting-room.md}). Any node answers. */
@NullMarked
record WaitingRoomCalls(ChannelOperations channels) {

    private static final String ALL = "all";
    private static final String TARGET = "target_channel_id";
    private static final Parameters.Parameter ENABLED = Parameters.Parameter.optional("enabled",
            Parameters.Type.BOOLEAN);

    private interface Handler {
        CompletionStage<JsonNode> answer(ObjectNode body, Optional<ModerationChange.Caller> by);
    }

    List<Operation> all() {
        Parameters guests = Parameters.of(Ids.CHANNEL,
                Parameters.Parameter.optional(Ids.CLIENT_ID, Parameters.Type.STRING),
                Parameters.Parameter.optional(ALL, Parameters.Type.BOOLEAN));
        return List.of(
                operation("SetWaitingRoom", false, Parameters.of(Ids.CHANNEL, ENABLED),
                        (body, by) -> room(ModerationParameters.flag(ENABLED, body) ? Kind.ENABLE : Kind.DISABLE, body,
                                by)),
                operation("GetWaitingRoom", true, Ids.OF_CHANNEL, (body, by) -> room(Kind.READ, body, by)),
                operation("AdmitGuests", false, guests, (body, by) -> decide(Kind.ADMIT, body, by)),
                operation("RefuseGuests", false, guests, (body, by) -> decide(Kind.REFUSE, body, by)),
                operation("TransferClient", false, Parameters.of(Ids.CHANNEL, Ids.CLIENT, Ids.parameter(TARGET)),
                        this::transfer));
    }

    private static Operation operation(String name, boolean reads, Parameters parameters, Handler handler) {
        return new Operation("Starling_20261227." + name, reads, parameters, new Operation.Call() {
            @Override
            public CompletionStage<JsonNode> answer(ObjectNode body, String caller) {
                return handler.answer(parameters.echo(body), Optional.empty());
            }

            @Override
            public CompletionStage<JsonNode> answer(ObjectNode body, Member client) {
                return handler.answer(parameters.echo(body), ModerationCalls.caller(client));
            }
        });
    }

    private CompletionStage<JsonNode> room(Kind kind, ObjectNode body, Optional<ModerationChange.Caller> by) {
        return ask(Ids.channel(body), new ChangeWaitingRoom(kind, Optional.empty(), by))
                .thenApply(result -> Ids.OF_CHANNEL.echo(body).setAll(Json.readObject(result.room()).orElseThrow()));
    }

    /** A {@code client_id} that a failed lookup has left out must not admit everybody. */
    private CompletionStage<JsonNode> decide(Kind kind, ObjectNode body, Optional<ModerationChange.Caller> by) {
        ChannelId channel = Ids.channel(body);
        Optional<ClientId> client = body.has(Ids.CLIENT_ID) ? Optional.of(Ids.client(body)) : Optional.empty();
        boolean all = body.path(ALL).booleanValue();
        if (all == client.isPresent()) {
            throw new OperationException(OperationError.INVALID_MODERATION,
                    (all ? "both client_id and all" : "no guest is named")
                            + " (expected: either client_id or all: true)");
        }
        return ask(channel, new ChangeWaitingRoom(kind, client, by))
                .thenApply(result -> {
                    ObjectNode json = Ids.OF_CHANNEL.echo(body);
                    result.decided().stream().map(ClientId::value).forEach(json.putArray("client_ids")::add);
                    return json;
                });
    }

    private CompletionStage<ChangeWaitingRoom.Result> ask(ChannelId channel, ChangeWaitingRoom request) {
        return channels.ask(channel, request).thenCompose(found -> {
            ChangeWaitingRoom.Result result = found.orElseThrow(() -> Ids.noChannel(channel.value()));
            ChangeModeration.Decision decision = result.decision();
            decision.problem().ifPresent(problem -> {
                throw ModerationCalls.refusal(problem);
            });
            return channels.members()
                    .moderate(
                            new ModerationOrder(channel, decision.session(), decision.moderated(), Optional.empty(),
                                    Optional.empty()),
                            decision.nodes())
                    .thenApply(removed -> result);
        });
    }

    private CompletionStage<JsonNode> transfer(ObjectNode body, Optional<ModerationChange.Caller> by) {
        ChannelId channel = Ids.channel(body);
        MemberSelection selection = MemberSelection.of(channel, Ids.client(body));
        Transfer transfer = new Transfer(target(body, channel, by.isPresent()), by.isPresent());
        // Reading checks the caller's permission, and that no node is too old.
        return ask(channel, new ChangeWaitingRoom(Kind.READ, Optional.empty(), by))
                .thenCompose(
                        permitted -> channels.members().reach(to -> new MembersActor.Send(selection, transfer, to)))
                .thenCompose(told -> told.members() > 0
                        ? Operation.now(body.put("connections", told.members()))
                        : channels.members().reach(to -> new MembersActor.Count(selection, to)).thenApply(present -> {
                            throw present.members() == 0 && by.isEmpty() // a moderator must not find hidden clients
                                    ? Ids.noClient(body.path(Ids.CLIENT_ID).asText(), body)
                                    : new OperationException(OperationError.CLIENT_NOT_MOVABLE, Ids.CLIENT_ID + ": "
                                            + Ids.shown(body.path(Ids.CLIENT_ID).asText())
                                            + " is not movable (expected: a connected client that sent starling_resume.transfer; give it a link to the other channel)");
                        }));
    }

    private static ChannelId target(ObjectNode body, ChannelId from, boolean byModerator) {
        String name = body.path(TARGET).asText();
        if (!ChannelId.isValid(name)) {
            throw new OperationException(OperationError.CHANNEL_NOT_FOUND,
                    TARGET + ": " + Ids.shown(name) + " (expected: 1 to 255 bytes)");
        }
        if (name.equals(from.value())) {
            throw new OperationException(OperationError.INVALID_MODERATION,
                    TARGET + ": " + Ids.shown(name) + " (expected: another channel)");
        }
        ChannelId target = new ChannelId(name);
        if (byModerator && !Transfer.main(target).equals(Transfer.main(from))) {
            String main = Ids.shown(Transfer.main(from));
            throw new OperationException(OperationError.NOT_PERMITTED,
                    TARGET + ": " + Ids.shown(name) + " (expected: " + main + " or " + main + Transfer.BREAKOUT
                            + "NAME; only the API may name other channels)");
        }
        return target;
    }
}

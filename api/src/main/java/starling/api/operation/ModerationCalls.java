package starling.api.operation;

import starling.cluster.ChannelOperations;
import starling.media.features.moderation.ChangeModeration;
import static starling.api.operation.ModerationParameters.KIND;
import static starling.api.operation.ModerationParameters.LOCKED;
import static starling.api.operation.ModerationParameters.MAY_RETURN;
import static starling.api.operation.ModerationParameters.MAY_UNMUTE;
import static starling.api.operation.ModerationParameters.REASON;
import static starling.api.operation.ModerationParameters.RIGHTS;
import static starling.api.operation.ModerationParameters.flag;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.member.Member;
import starling.core.rights.Moderation;
import starling.core.rights.ModerationChange;
import starling.core.rights.ModerationChange.Kind;
import starling.core.rights.Ruling;
import starling.media.members.ModerationOrder;

/** Mutes, rights, removals and the lock, for the application and for moderators ({@code docs/rights.md}). Any node answers. */
record ModerationCalls(ChannelOperations channels) {
    private static final String SERVICE = "Starling_20261226.";

    /** @param removal the reason, if the client is sent away */
    private record Wanted(Kind kind, Ruling ruling, Optional<String> removal) {
        Wanted(Kind kind, Ruling ruling) {
            this(kind, ruling, Optional.empty());
        }
    }

    List<Operation> all() {
        return List.of(
                operation("Mute", Parameters.of(Ids.CHANNEL, Ids.CLIENT, KIND, MAY_UNMUTE),
                        body -> new Wanted(Kind.RULE, ModerationParameters.mute(body))),
                operation("Unmute", Parameters.of(Ids.CHANNEL, Ids.CLIENT, KIND),
                        body -> new Wanted(Kind.UNMUTE, ModerationParameters.mute(body))),
                operation("SetRights", Parameters.of(Ids.CHANNEL, Ids.CLIENT, RIGHTS),
                        body -> new Wanted(Kind.RULE, ModerationParameters.rights(body))),
                operation("ResetRights", Parameters.of(Ids.CHANNEL, Ids.CLIENT),
                        body -> new Wanted(Kind.RESET, Ruling.NONE)),
                operation("RemoveClient", Parameters.of(Ids.CHANNEL, Ids.CLIENT, REASON, MAY_RETURN),
                        ModerationCalls::removal),
                operation("LockChannel", Parameters.of(Ids.CHANNEL, LOCKED),
                        body -> new Wanted(flag(LOCKED, body) ? Kind.LOCK : Kind.UNLOCK, Ruling.NONE)),
                new Operation(SERVICE + "GetModeration", true, Ids.OF_CHANNEL,
                        call(Ids.OF_CHANNEL, body -> new Wanted(Kind.READ, Ruling.NONE))));
    }

    private static Wanted removal(ObjectNode body) {
        String reason = ModerationParameters.reason(body);
        return new Wanted(Kind.RULE, flag(MAY_RETURN, body) ? Ruling.NONE : Ruling.bar(reason), Optional.of(reason));
    }

    private Operation operation(String name, Parameters parameters, Function<ObjectNode, Wanted> read) {
        return new Operation(SERVICE + name, false, parameters, call(parameters, read));
    }

    private Operation.Call call(Parameters parameters, Function<ObjectNode, Wanted> read) {
        return new Operation.Call() {
            @Override
            public CompletionStage<JsonNode> answer(ObjectNode body, String caller) {
                return change(parameters.echo(body), read, Optional.empty());
            }

            @Override
            public CompletionStage<JsonNode> answer(ObjectNode body, Member client) {
                return change(parameters.echo(body), read, caller(client));
            }
        };
    }

    /** Answers with what it was called with; who reads, with all that was decided. */
    private CompletionStage<JsonNode> change(ObjectNode body, Function<ObjectNode, Wanted> read,
            Optional<ModerationChange.Caller> by) {
        ChannelId channel = Ids.channel(body);
        Optional<ClientId> client = body.has(Ids.CLIENT_ID) ? Optional.of(Ids.client(body)) : Optional.empty();
        Wanted wanted = read.apply(body);
        Optional<ModerationOrder.Removal> removal = wanted.removal()
                .map(reason -> new ModerationOrder.Removal(client.orElseThrow(), reason, by.isPresent()));
        return channels
                .ask(channel, new ChangeModeration(new ModerationChange(wanted.kind(), client, wanted.ruling(), by)))
                .thenCompose(found -> {
                    ChangeModeration.Decision decision = found.orElseThrow(() -> Ids.noChannel(channel.value()));
                    decision.problem().ifPresent(problem -> {
                        throw refusal(problem);
                    });
                    if (wanted.kind() == Kind.READ) {
                        return Operation.now(body
                                .setAll(Moderation.parse(decision.moderated().text()).orElse(Moderation.NONE).json()));
                    }
                    // The coordinator has sent it too, but the caller must know that it is in force even if the coordinator dies now.
                    return channels.members()
                            .moderate(
                                    new ModerationOrder(channel, decision.session(), decision.moderated(), removal,
                                            client),
                                    decision.nodes())
                            .thenApply(removed -> {
                                if (removal.isPresent() && removed == 0 && !wanted.ruling().bars()) {
                                    throw Ids.noClient(client.orElseThrow().value(), body);
                                }
                                return body;
                            });
                });
    }

    /**
     * An operation of the application that moderators may call, too. They name nothing but their channel, and are told nothing of the
     * node.
     */
    Operation alsoForModerators(Operation operation) {
        return new Operation(operation.target(), operation.reads(), operation.parameters(), new Operation.Call() {
            @Override
            public CompletionStage<JsonNode> answer(ObjectNode body, String caller) {
                return operation.call().answer(body, caller);
            }

            @Override
            public CompletionStage<JsonNode> answer(ObjectNode body, Member client) {
                ObjectNode channel = Ids.OF_CHANNEL.echo(body);
                // Only moderators may read what was decided, and only the bookkeeping knows who is one now.
                return change(channel.deepCopy(), any -> new Wanted(Kind.READ, Ruling.NONE), caller(client))
                        .thenCompose(permitted -> operation.call().answer(channel.deepCopy(), ""))
                        .thenApply(done -> channel);
            }
        }, operation.isPerNode(), operation.isSlow());
    }

    static Optional<ModerationChange.Caller> caller(Member client) {
        return Optional.of(new ModerationChange.Caller(client.clientId(), client.rights()));
    }

    static OperationException refusal(ModerationChange.Problem problem) {
        return switch (problem) {
            case NO_MODERATOR -> new OperationException(OperationError.NOT_PERMITTED,
                    "this client is no moderator (expected: the right moderate, from its application or a moderator)");
            case NOT_HIMSELF -> new OperationException(OperationError.NOT_PERMITTED,
                    "client_id: another one that is muted (expected: the caller's own; Mute with may_unmute lets another one unmute itself)");
            case MAY_NOT_UNMUTE -> new OperationException(OperationError.NOT_PERMITTED,
                    "this client is muted for good (expected: a mute with may_unmute; ask a moderator)");
            case TOO_LARGE -> new OperationException(OperationError.MODERATION_TOO_LARGE,
                    "all that was decided in this session (expected: <= " + Moderation.MAX_BYTES
                            + " bytes as JSON; ResetRights of clients that have gone makes room)");
        };
    }
}

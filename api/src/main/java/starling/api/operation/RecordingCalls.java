package starling.api.operation;

import java.util.random.RandomGenerator;
import starling.cluster.ChannelOperations;
import starling.core.member.ComposeLayout;
import starling.media.features.recording.ChangeRecording;
import static starling.api.operation.Operation.changing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import starling.cluster.members.AllMembers;
import starling.core.id.ChannelId;
import starling.core.id.RecordingId;
import starling.core.id.SessionId;
import starling.core.media.Codec;
import starling.core.member.RecordingChange;
import starling.core.member.RecordingFormat;
import starling.core.member.RecordingOrder;
import starling.core.member.RecordingTerms;
import starling.media.members.ListedConnection;
import starling.media.members.ListedSession;

/**
 * Begins and ends the recording of a channel; answers with the recording ({@code docs/recording.md}). Of the operations of 2016, which
 * recorded channels without anybody in them, only what takes their place is said.
 */
record RecordingCalls(Owner owner, AllMembers members, ChannelOperations channels, InstantSource clock,
        RandomGenerator random) {
    private static final String TODAY = "Sora_20231220.";
    private static final String LEGACY = "Sora_20161101.";
    private static final String START = "StartRecording";
    private static final String STOP = "StopRecording";
    private static final int MOST_NAMED = 10;

    List<Operation> all(ModerationCalls moderation) {
        Parameters start = Parameters.of(Ids.CHANNEL,
                Parameters.Parameter.optional("expire_time", Parameters.Type.INTEGER),
                Parameters.Parameter.optional("split_duration", Parameters.Type.INTEGER),
                Parameters.Parameter.optional("split_only", Parameters.Type.BOOLEAN),
                Parameters.Parameter.optional("metadata", Parameters.Type.ANY),
                Parameters.Parameter.oneOfOrNone("format", RecordingFormat.texts()),
                Parameters.Parameter.oneOfOrNone("compose", ComposeLayout.texts()));
        return List.of(moderation.alsoForModerators(changing(TODAY + START, start, this::start)),
                moderation.alsoForModerators(changing(TODAY + STOP, Ids.OF_CHANNEL, this::stop)),
                legacy(START, start), legacy(STOP, Ids.OF_CHANNEL));
    }

    private Operation legacy(String name, Parameters parameters) {
        return changing(LEGACY + name, parameters, body -> owner.check(Ids.channel(body)).thenApply(here -> {
            throw new OperationException(OperationError.LEGACY_RECORDING,
                    LEGACY + name + ": is no more (expected: " + TODAY
                            + name + ", for a channel with somebody in it)");
        }));
    }

    private CompletionStage<JsonNode> stop(ObjectNode parameters) {
        ChannelId channel = Ids.channel(parameters);
        long now = clock.millis();
        return owner.check(channel).thenCompose(here -> change(channel, new RecordingChange("", now)))
                .thenApply(before -> json(channel, before));
    }

    private CompletionStage<JsonNode> start(ObjectNode parameters) {
        ChannelId channel = Ids.channel(parameters);
        Instant now = clock.instant();
        return owner.check(channel).thenCompose(here -> {
            RecordingTerms terms = terms(parameters);
            CompletionStage<Optional<String>> warning = warning(channel, terms.format());
            return members.sessions(Optional.of(channel)).thenCompose(sessions -> {
                SessionId session = sessions.stream().map(ListedSession::session).findFirst()
                        .orElseThrow(() -> Ids.noChannel(channel.value()));
                RecordingOrder order = new RecordingOrder(RecordingId.random(random), session, now, terms);
                return change(channel, new RecordingChange(order.text(), now.toEpochMilli()))
                        .thenCombine(warning, (before, text) -> {
                            ObjectNode json = json(channel, order.text());
                            text.ifPresent(each -> json.put("warning", each));
                            return json;
                        });
            });
        });
    }

    /** Of those who are there now and send what the format does not hold. The recording begins even if they cannot be listed. */
    private CompletionStage<Optional<String>> warning(ChannelId channel, RecordingFormat format) {
        if (Arrays.stream(Codec.values()).allMatch(format::holds)) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        return members.connections(Optional.of(channel)).exceptionally(failure -> List.of()).thenApply(all -> {
            List<ListedConnection> senders = all.stream()
                    .filter(each -> each.media().videoCodec().filter(codec -> !format.holds(codec)).isPresent())
                    .toList();
            String named = senders.stream().limit(MOST_NAMED).map(each -> each.connection().value())
                    .collect(Collectors.joining(", "));
            String more = senders.size() > MOST_NAMED ? " and " + (senders.size() - MOST_NAMED) + " more" : "";
            return senders.stream().findFirst().flatMap(first -> first.media().videoCodec())
                    .map(codec -> "connection_id " + named + more + ": " + format.warning(codec));
        });
    }

    private RecordingTerms terms(ObjectNode parameters) {
        RecordingTerms.Reading reading = RecordingTerms.read(parameters, "", channels.recording().limits());
        reading.problem().ifPresent(problem -> {
            throw new OperationException(OperationError.INVALID_RECORDING, problem);
        });
        return reading.terms();
    }

    /** @return the recording there was before */
    private CompletionStage<String> change(ChannelId channel, RecordingChange change) {
        return channels.ask(channel, new ChangeRecording(change)).thenApply(outcome -> {
            RecordingChange.Outcome done = outcome.orElseThrow(() -> Ids.noChannel(channel.value()));
            done.problem().ifPresent(problem -> {
                throw refusal(problem, channel);
            });
            return done.before();
        });
    }

    private static OperationException refusal(RecordingChange.Problem problem, ChannelId channel) {
        return switch (problem) {
            case ALREADY_RECORDED -> new OperationException(OperationError.RECORDING_ALREADY_STARTED, "channel_id: "
                    + channel + " is recorded (expected: one that is not, or StopRecording first)");
            case NOT_RECORDED -> new OperationException(OperationError.RECORDING_NOT_FOUND, "channel_id: " + channel
                    + " is not recorded (expected: one for which StartRecording was called)");
        };
    }

    /** With the directory of the files on this node: who calls may be a person who looks for them. */
    private ObjectNode json(ChannelId channel, String order) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put(Ids.CHANNEL_ID, channel.value());
        RecordingOrder.parse(order).ifPresent(recording -> {
            recording.putInto(json);
            recording.terms().metadata().putInto(json, "metadata");
            json.put("directory", channels.recordingDirectory().resolve(recording.id().value()).toString());
        });
        return json;
    }
}

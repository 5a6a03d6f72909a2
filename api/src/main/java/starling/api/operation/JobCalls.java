package starling.api.operation;

import static starling.api.operation.Parameters.Parameter.oneOf;
import static starling.api.operation.Parameters.Parameter.oneOfOrNone;
import static starling.api.operation.Parameters.Parameter.optional;
import static starling.api.operation.Parameters.Type.BOOLEAN;
import static starling.api.operation.Parameters.Type.INTEGER;
import static starling.api.operation.Parameters.Type.STRING;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.api.jobs.ClusterJobs;
import starling.api.jobs.Job;
import starling.api.jobs.JobException;
import starling.cluster.ChannelOperations;
import starling.cluster.NodeControl;
import starling.core.id.ChannelId;
import starling.core.id.RecordingId;
import starling.core.member.ComposeLayout;
import starling.core.member.Member;
import starling.core.rights.ModerationChange;
import starling.core.rights.Ruling;
import starling.media.features.moderation.ChangeModeration;
import starling.media.port.Threads;

/** Starts, lists, cancels and repeats jobs ({@code docs/jobs.md}). Any node answers. */
@NullMarked
record JobCalls(ChannelOperations channels, NodeControl node) {
    private static final String SERVICE = "Starling_20270101.";
    private static final int MAX_CHARS = 20_000;
    private static final int MAX_ID_CHARS = 255;
    private static final Parameters.Parameter ID = new Parameters.Parameter("job_id", STRING);
    private static final Parameters.Parameter NODE = optional("node_name", STRING);
    private static final Parameters START = Parameters.of(oneOf("type", Job.TYPES), Ids.CHANNEL, NODE,
            optional("recording_id", STRING),
            oneOfOrNone("layout", List.of(ComposeLayout.GRID.text(), ComposeLayout.AUDIO.text())),
            optional("connection_id", STRING), optional("stream_url", STRING), optional("file", STRING),
            optional("resolution", STRING), optional("bit_rate", INTEGER), optional("copy", BOOLEAN),
            optional("live_only", BOOLEAN), optional("loop", BOOLEAN), optional("retry", BOOLEAN),
            optional("listen", BOOLEAN), optional("tls_verify", BOOLEAN), optional("access_token", STRING));
    private static final Parameters LIST = Parameters.of(optional(Ids.CHANNEL_ID, STRING),
            optional("recording_id", STRING),
            oneOfOrNone("state", Stream.of(Job.State.values()).map(Job.State::text).toList()));

    List<Operation> all() {
        return List.of(Operation.changing(SERVICE + "StartJob", START, this::start),
                Operation.reading(SERVICE + "ListJobs", LIST, body -> answer(jobs().list(bounded(LIST.echo(body))))),
                Operation.reading(SERVICE + "GetJob", Parameters.of(ID), body -> answer(jobs().get(id(body)))),
                Operation.changing(SERVICE + "CancelJob", Parameters.of(ID), body -> answer(jobs().cancel(id(body)))),
                Operation.changing(SERVICE + "RetryJob", Parameters.of(ID, NODE),
                        body -> answer(jobs().retry(id(body), nodeName(body)))),
                // Not named Get or List, which api_read_networks may call: its links open the videos.
                new Operation(SERVICE + "CreateVideoLinks", false, Ids.OF_CHANNEL, new Operation.Call() {
                    @Override
                    public CompletionStage<JsonNode> answer(ObjectNode body, String caller) {
                        return videos(Ids.channel(body), Optional.empty());
                    }

                    @Override
                    public CompletionStage<JsonNode> answer(ObjectNode body, Member client) {
                        return videos(Ids.channel(body),
                                Optional.of(new ModerationChange.Caller(client.clientId(), client.rights())));
                    }
                }));
    }

    private ClusterJobs jobs() {
        return new ClusterJobs(node.calls());
    }

    private CompletionStage<JsonNode> start(ObjectNode body) {
        ObjectNode parameters = bounded(START.echo(body)).put(Ids.CHANNEL_ID, Ids.channel(body).value());
        return answer(jobs().start(RecordingId.random(node.random()).value(), parameters, nodeName(body),
                node.clocks().instant()));
    }

    /** Only the coordinator knows the current session, and who moderates it now. */
    private CompletionStage<JsonNode> videos(ChannelId channel, Optional<ModerationChange.Caller> by) {
        return channels.ask(channel,
                new ChangeModeration(
                        new ModerationChange(ModerationChange.Kind.READ, Optional.empty(), Ruling.NONE, by)))
                .thenCompose(found -> {
                    ChangeModeration.Decision decision = found.orElseThrow(() -> Ids.noChannel(channel.value()));
                    decision.problem().ifPresent(problem -> {
                        throw ModerationCalls.refusal(problem);
                    });
                    return jobs().videos(channel.value(), decision.session().value());
                });
    }

    private static String id(ObjectNode body) {
        return bounded(body).path(ID.name()).asText();
    }

    private static Optional<String> nodeName(ObjectNode body) {
        return Optional.ofNullable(body.path(NODE.name()).textValue());
    }

    /** They go to other nodes, and into the journal. As in other operations, a text that cannot be an id is not found. */
    private static ObjectNode bounded(ObjectNode parameters) {
        if (parameters.has(Ids.CHANNEL_ID)) {
            Ids.channel(parameters);
        }
        Ids.optionalConnection(Ids.CONNECTION_ID, parameters);
        for (String name : List.of(ID.name(), "recording_id")) {
            if (parameters.path(name).asText().length() > MAX_ID_CHARS) {
                throw new OperationException(OperationError.JOB_NOT_FOUND,
                        name + ": too long (expected: 26 characters)");
            }
        }
        if (parameters.toString().length() > MAX_CHARS) {
            throw new OperationException(OperationError.INVALID_JOB,
                    "the parameters are too long (expected: " + MAX_CHARS + " characters at most)");
        }
        return parameters;
    }

    private static CompletionStage<JsonNode> answer(CompletionStage<ObjectNode> result) {
        return result.handle((json, failure) -> {
            if (failure == null) {
                return json;
            }
            if (Threads.unwrap(failure) instanceof JobException refused) {
                throw new OperationException(switch (refused.reason()) {
                    case INVALID -> OperationError.INVALID_JOB;
                    case NOT_FOUND -> OperationError.JOB_NOT_FOUND;
                    case UNAVAILABLE -> OperationError.JOBS_UNAVAILABLE;
                }, String.valueOf(refused.getMessage()));
            }
            throw new CompletionException(failure);
        });
    }
}

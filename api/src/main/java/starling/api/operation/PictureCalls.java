package starling.api.operation;

import java.util.OptionalInt;
import starling.cluster.ChannelOperations;
import starling.core.media.Rid;
import starling.media.features.filters.FilterRequest;
import starling.media.features.filters.LocalFilters;
import static starling.api.operation.Operation.changing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import starling.cluster.NodeControl;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.member.SimulcastTerms;
import starling.media.members.EncodingWish;

/** Which of a sender's pictures a receiver gets, if any. */
record PictureCalls(Owner owner, ChannelOperations channels, NodeControl node) {
    static final String RID = "rid";
    static final String RECEIVER = "recv_connection_id";
    static final String SENDER = "send_connection_id";
    /** Those that there is a picture of. */
    private static final List<String> RIDS = SimulcastTerms.ALL_RIDS.stream()
            .filter(rid -> !rid.equals(SimulcastTerms.NO_VIDEO)).toList();

    List<Operation> all() {
        return List.of(
                wish("Sora_20251217.RequestSimulcastRid", "receiver_connection_id", "sender_connection_id",
                        SimulcastTerms.WISHES),
                wish("Sora_20201005.RequestRtpStream", RECEIVER, SENDER, RIDS),
                wish("Sora_20201005.ResetRtpStream", RECEIVER, SENDER, List.of()),
                pause("Sora_20200401.PauseRtpStream", true),
                pause("Sora_20200401.ResumeRtpStream", false),
                changing("Sora_20241218.RequestKeyFrame",
                        Parameters.of(Ids.CHANNEL, Ids.CONNECTION, Parameters.Parameter.oneOfOrNone(RID, RIDS)),
                        this::requestKeyFrame));
    }

    /**
     * Has a receiver get another simulcast encoding, of one sender or of all; answers with what it was called with.
     *
     * @param rids empty: the receiver gets again what it began with
     */
    private Operation wish(String target, String receiver, String sender, List<String> rids) {
        List<Parameters.Parameter> all = new ArrayList<>(List.of(Ids.CHANNEL, Ids.parameter(receiver)));
        if (!rids.isEmpty()) {
            all.add(Parameters.Parameter.oneOf(RID, rids));
        }
        all.add(Parameters.Parameter.optional(sender, Parameters.Type.STRING));
        Parameters parameters = new Parameters(all);
        return changing(target, parameters, body -> {
            Optional<Integer> encoding = rids.isEmpty()
                    ? Optional.empty()
                    : Optional.of(SimulcastTerms.wanted(body.get(RID).textValue()));
            Optional<ConnectionId> ofSender = Ids.optionalConnection(sender, body);
            EncodingWish wish = new EncodingWish(Ids.channel(body), Ids.connection(receiver, body), ofSender, encoding);
            return owner.check(wish.receiver()).thenCompose(here -> channels.members().wish(wish))
                    .thenApply(outcome -> {
                        if (outcome != EncodingWish.Outcome.DONE) {
                            throw Ids.noConnection(outcome == EncodingWish.Outcome.NO_RECEIVER ? receiver : sender,
                                    body);
                        }
                        return parameters.echo(body);
                    });
        });
    }

    /** Keeps back the video of one sender from one receiver, or no longer; answers with the ids. */
    private Operation pause(String target, boolean pauses) {
        Parameters parameters = Parameters.of(Ids.CHANNEL, Ids.parameter(RECEIVER), Ids.parameter(SENDER));
        return changing(target, parameters, body -> {
            ChannelId channel = Ids.channel(body);
            ConnectionId receiver = Ids.connection(RECEIVER, body);
            ConnectionId sender = Ids.connection(SENDER, body);
            return owner.check(receiver)
                    .thenCompose(here -> channels.askHere(channel, new FilterRequest.Pause(receiver, sender, pauses)))
                    .thenApply(done -> {
                        if (done != LocalFilters.Paused.DONE) {
                            throw Ids.noConnection(done == LocalFilters.Paused.NO_RECEIVER ? RECEIVER : SENDER, body);
                        }
                        return parameters.echo(body);
                    });
        });
    }

    /** Asks a sender for a key frame of one encoding, or of all; answers with the two ids. */
    private CompletionStage<JsonNode> requestKeyFrame(ObjectNode parameters) {
        ChannelId channel = Ids.channel(parameters);
        ConnectionId connection = Ids.connection(parameters);
        OptionalInt encoding = Rid.encoding(parameters.path(RID).asText());
        return owner.check(connection).thenApply(here -> {
            if (!node.requestKeyFrame(channel, connection, encoding)) {
                throw Ids.noConnection(parameters);
            }
            return Ids.OF_CONNECTION.echo(parameters);
        });
    }
}

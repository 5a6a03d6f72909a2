package starling.api.operation;

import static starling.api.operation.Operation.changing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.concurrent.CompletionStage;
import starling.core.forwarding.ForwardingTarget;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.media.port.RtpForwardingPort;
import starling.media.port.RtpForwardingPort.Begun;
import starling.media.port.RtpForwardingPort.Refused;

/**
 * Sends what a connection sends to another program, or no longer; answers with the SDP for that program, or with the ids
 * ({@code docs/streams.md}).
 */
record ForwardingCalls(Owner owner, RtpForwardingPort forwarding) {
    private static final String ADDRESS = "ip_address";
    private static final String AUDIO_PORT = "audio_port";
    private static final String VIDEO_PORT = "video_port";

    List<Operation> all() {
        return List.of(
                changing("Sora_20170814.StartForwardingRtp",
                        Parameters.of(Ids.CHANNEL, Ids.CONNECTION, Ids.parameter(ADDRESS),
                                new Parameters.Parameter(AUDIO_PORT, Parameters.Type.INTEGER),
                                new Parameters.Parameter(VIDEO_PORT, Parameters.Type.INTEGER)),
                        this::start),
                changing("Sora_20170814.StopForwardingRtp", Ids.OF_CONNECTION, this::stop));
    }

    private CompletionStage<JsonNode> start(ObjectNode parameters) {
        ChannelId channel = Ids.channel(parameters);
        ConnectionId connection = Ids.connection(parameters);
        return owner.check(connection).thenCompose(here -> start(channel, connection, parameters));
    }

    private CompletionStage<JsonNode> start(ChannelId channel, ConnectionId connection, ObjectNode parameters) {
        ForwardingTarget.Reading reading = ForwardingTarget.read(parameters.get(ADDRESS).textValue(),
                parameters.get(AUDIO_PORT).longValue(), parameters.get(VIDEO_PORT).longValue(), forwarding.addresses());
        ForwardingTarget target = reading.target().orElseThrow(
                () -> new OperationException(OperationError.INVALID_RTP_FORWARDING, reading.problem()));
        RtpForwardingPort.Outcome outcome = forwarding.start(channel, connection, target);
        if (outcome instanceof Refused refused) {
            throw refusal(refused, parameters);
        }
        return ((Begun) outcome).sdp().thenApply(sdp -> JsonNodeFactory.instance.objectNode().put("sdp", sdp));
    }

    private static OperationException refusal(Refused refused, ObjectNode parameters) {
        String connection = Ids.CONNECTION_ID + ": " + parameters.get(Ids.CONNECTION_ID).textValue();
        return switch (refused.refusal()) {
            case NO_CONNECTION -> Ids.noConnection(parameters);
            case NOTHING_SENT -> new OperationException(OperationError.INVALID_RTP_FORWARDING,
                    connection + " (expected: one that sends audio or video)");
            case ENCRYPTED -> new OperationException(OperationError.INVALID_RTP_FORWARDING,
                    connection + " is end-to-end encrypted (expected: one whose media the node can read)");
            case FORWARDED -> new OperationException(OperationError.RTP_FORWARDING_ALREADY_STARTED,
                    connection + " is forwarded (expected: one that is not, or StopForwardingRtp first); it goes to "
                            + refused.cause());
            case NO_WAY -> new OperationException(OperationError.INVALID_RTP_FORWARDING,
                    ADDRESS + ": " + parameters.get(ADDRESS).textValue() + ": " + refused.cause()
                            + " (expected: an address that this node can send to)");
        };
    }

    private CompletionStage<JsonNode> stop(ObjectNode parameters) {
        ChannelId channel = Ids.channel(parameters);
        ConnectionId connection = Ids.connection(parameters);
        return owner.check(connection).thenApply(here -> {
            if (!forwarding.stop(channel, connection)) {
                throw new OperationException(OperationError.RTP_FORWARDING_NOT_FOUND,
                        Ids.CONNECTION_ID + ": " + connection
                                + " is not forwarded (expected: one for which StartForwardingRtp was called)");
            }
            return Ids.OF_CONNECTION.echo(parameters);
        });
    }
}

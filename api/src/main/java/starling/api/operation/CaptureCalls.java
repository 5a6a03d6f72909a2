package starling.api.operation;

import static starling.api.operation.Operation.changing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import starling.cluster.members.AllMembers;
import starling.cluster.members.MembersActor;
import starling.core.id.ConnectionId;
import starling.media.members.CaptureOrder;
import starling.media.members.CapturedPart;

/**
 * Tells what a connection sends and gets, whichever node it is on: {@code scripts/starling capture} makes a file of the parts. They change nothing, but
 * count as if they did, so that nobody sees that without the token.
 */
record CaptureCalls(AllMembers members, RandomGenerator random) {
    private static final String CAPTURE_ID = "capture_id";
    private static final String SECONDS = "seconds";
    private static final String DECRYPTED = "decrypted";
    private static final String USER = "user";
    private static final int STANDARD_SECONDS = 10;

    List<Operation> all() {
        Parameters capture = Parameters.of(Ids.CONNECTION, Ids.parameter(CAPTURE_ID));
        return List.of(
                new Operation("Starling_20261222.StartCapture", false,
                        Parameters.of(Ids.CONNECTION,
                                Parameters.Parameter.optional(SECONDS, Parameters.Type.INTEGER),
                                Parameters.Parameter.optional(DECRYPTED, Parameters.Type.BOOLEAN),
                                Parameters.Parameter.optional(USER, Parameters.Type.STRING)),
                        this::start),
                changing("Starling_20261222.TakeCapture", capture, body -> next(body, false)),
                changing("Starling_20261222.StopCapture", capture, body -> next(body, true)));
    }

    private CompletionStage<JsonNode> start(ObjectNode parameters, String address) {
        ConnectionId connection = connection(parameters);
        long seconds = parameters.path(SECONDS).asLong(STANDARD_SECONDS);
        if (seconds < 1 || seconds > CaptureOrder.MAX_SECONDS) {
            throw new OperationException(OperationError.INVALID_CAPTURE,
                    SECONDS + ": " + seconds + " (expected: 1 to " + CaptureOrder.MAX_SECONDS + ")");
        }
        byte[] id = new byte[8];
        random.nextBytes(id);
        String capture = HexFormat.of().formatHex(id);
        CaptureOrder order = new CaptureOrder(connection, capture, (int) seconds,
                parameters.path(DECRYPTED).asBoolean(), caller(parameters, address));
        return members
                .ask(MembersActor.Captured.class, connection, to -> new MembersActor.StartCapture(order, to),
                        answer -> answer.part().state() == CapturedPart.State.NO_CONNECTION)
                .thenApply(answer -> json(connection, capture, answer.part()));
    }

    /** What a program says of its user is only told beside where it is. */
    private static String caller(ObjectNode parameters, String address) {
        String user = Ids.shown(parameters.path(USER).asText("")).replaceAll("[^\\p{Graph}]", "?");
        return user.isEmpty() ? address : user + " at " + address;
    }

    private CompletionStage<JsonNode> next(ObjectNode parameters, boolean stop) {
        ConnectionId connection = connection(parameters);
        String capture = Ids.shown(parameters.get(CAPTURE_ID).textValue());
        return members.takeCapture(connection, capture, stop).thenApply(part -> json(connection, capture, part));
    }

    private static ConnectionId connection(ObjectNode parameters) {
        String text = parameters.get(Ids.CONNECTION_ID).textValue();
        if (!ConnectionId.isValid(text)) {
            throw noConnection(text);
        }
        return new ConnectionId(text);
    }

    private static OperationException noConnection(String text) {
        return new OperationException(OperationError.CONNECTION_NOT_FOUND, Ids.CONNECTION_ID + ": " + Ids.shown(text)
                + " (expected: that of an established connection, as ListConnections tells it)");
    }

    private static JsonNode json(ConnectionId connection, String capture, CapturedPart part) {
        if (part.state().isRefusal()) {
            throw refusal(connection, capture, part.state());
        }
        return JsonNodeFactory.instance.objectNode().put(Ids.CONNECTION_ID, connection.value())
                .put(CAPTURE_ID, capture).put("state", part.state().name().toLowerCase(Locale.ROOT))
                .put("port", part.port()).put("packets", part.packets()).put("dropped", part.dropped())
                .put("pcapng", part.pcapng());
    }

    private static OperationException refusal(ConnectionId connection, String capture, CapturedPart.State why) {
        return switch (why) {
            case ENCRYPTED_ONLY -> new OperationException(OperationError.CAPTURE_DECRYPTED_DISABLED,
                    DECRYPTED
                            + ": true (expected: false, or capture_decrypted = true in sora.conf of the connection's node)");
            case CAPTURED -> new OperationException(OperationError.CAPTURE_ALREADY_STARTED, Ids.CONNECTION_ID + ": "
                    + connection + " is captured by somebody else (expected: one that is not; it takes "
                    + CaptureOrder.MAX_SECONDS + " s at most)");
            case TOO_MANY -> new OperationException(OperationError.TOO_MANY_CAPTURES, Ids.CONNECTION_ID + ": "
                    + connection
                    + " is on a node that captures as much as it can (expected: fewer at once; try again when"
                    + " others have ended)");
            case NO_CAPTURE -> new OperationException(OperationError.CAPTURE_NOT_FOUND, CAPTURE_ID + ": " + capture
                    + " (expected: one that runs; it ends when nobody takes its parts for 10 s)");
            default -> noConnection(connection.value());
        };
    }
}

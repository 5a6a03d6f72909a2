package starling.api.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import starling.api.log.LogFiles;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.json.JsonText;
import starling.core.media.Codec;
import starling.core.member.Capabilities;
import starling.core.member.ForwardingFilters;
import starling.core.member.MediaTerms;
import starling.core.member.Member;
import starling.core.member.Role;
import starling.core.member.SimulcastTerms;
import starling.core.member.VideoParameters;
import starling.core.sdp.OpusParameters;
import starling.core.signaling.RpcError;
import starling.core.signaling.RpcResult;
import starling.core.terms.RpcMethod;

/** What a client calls by data channel. */
class RpcDispatcherTest {
    private static final RpcMethod METHOD = RpcMethod.PUT_SIGNALING_NOTIFY_METADATA;
    private static final Member CALLER = new Member(
            new Member.Ids(new ConnectionId("00000000000000000000000000"), new ClientId("alice"),
                    new BundleId("bundle"), new ChannelId("room")),
            Role.SENDONLY, true, false, List.of(), Member.Metadata.NONE, "", Optional.empty());

    private final RpcDispatcher dispatcher = new RpcDispatcher(new TargetDispatcher(List.of(Operation
            .changing(METHOD.target(), Parameters.of(new Parameters.Parameter("metadata", Parameters.Type.ANY)),
                    RpcDispatcherTest::echo))));

    @Test
    void shouldBeLoggedAsACallOfTheApiWithTheCaller() {
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        Logger calls = (Logger) LoggerFactory.getLogger(LogFiles.CALLS);
        calls.addAppender(log);
        RpcResult result;
        try {
            result = dispatcher.call(CALLER, METHOD, JsonNodeFactory.instance.objectNode().put("metadata", 1))
                    .toCompletableFuture().join();
        } finally {
            calls.detachAppender(log);
        }

        String json = "{\"metadata\":1,\"channel_id\":\"room\",\"connection_id\":\"" + CALLER.connectionId() + "\"}";
        assertEquals(json, ((RpcResult.Done) result).value().toString());
        assertEquals(
                List.of(Map.of("operation", METHOD.target(), "json", json, "connection_id",
                        CALLER.connectionId().value())),
                log.list.stream().map(line -> line.getKeyValuePairs().stream()
                        .collect(Collectors.toMap(pair -> pair.key, pair -> pair.value.toString()))).toList());
    }

    private RpcResult call(ObjectNode params) {
        return dispatcher.call(CALLER, METHOD, params).toCompletableFuture().join();
    }

    @Test
    void shouldSayWhatIsWrongWithTheParameters() {
        assertEquals(new RpcResult.Failed(RpcError.INVALID_PARAMS, "missing_required_property: [\"metadata\"]"),
                call(JsonNodeFactory.instance.objectNode()));
    }

    @Test
    void shouldTellAFaultFromARefusal() {
        assertEquals(new RpcResult.Failed(RpcError.INTERNAL_ERROR, "a fault of the server"),
                call(JsonNodeFactory.instance.objectNode().put("metadata", "fault")));
        assertEquals(new RpcResult.Failed(RpcError.REFUSED, "not now"),
                call(JsonNodeFactory.instance.objectNode().put("metadata", "refusal")));
    }

    /** The application may ask for more than its clients. */
    @Test
    void shouldAskOnlyForEncodingsOpenToClients() {
        Catalogue catalogue = new Catalogue();
        RpcDispatcher calls = new RpcDispatcher(new TargetDispatcher(catalogue.operations));
        Member caller = receiver(List.of("r0", "r1"));

        assertEquals("Done[value={\"channel_id\":\"room\",\"receiver_connection_id\":\"" + CALLER.connectionId()
                + "\",\"rid\":\"r1\"}]", ask(calls, caller, "r1"));
        assertEquals("Failed[error=REFUSED, message=rid: r2 (expected: one of [r0, r1])]", ask(calls, caller, "r2"));
        assertEquals("Failed[error=REFUSED, message=rid: auto (expected: one of [r0, r1])]",
                ask(calls, caller, "auto"));
        assertEquals("Failed[error=INVALID_PARAMS, message=not_in_enum: [\"rid\"] "
                + "(expected: one of [\"none\",\"r0\",\"r1\",\"r2\",\"auto\"])]", ask(calls, caller, "r3"));
        assertEquals(List.of("wish all 1"), catalogue.channels.calls);
    }

    /** Whomever it names as the receiver. */
    @Test
    void shouldChangeTheCallersOwnPicturesOfTheFocusAlone() {
        Catalogue catalogue = new Catalogue();
        RpcDispatcher calls = new RpcDispatcher(new TargetDispatcher(catalogue.operations));
        ObjectNode params = JsonNodeFactory.instance.objectNode().put("recv_connection_id", "somebody else");

        assertEquals("Done[value={\"channel_id\":\"room\",\"recv_connection_id\":\"" + CALLER.connectionId() + "\"}]",
                calls.call(CALLER, RpcMethod.RESET_SPOTLIGHT_RID, params).toCompletableFuture().join().toString());
        params.put("spotlight_focus_rid", "r2").put("spotlight_unfocus_rid", "none");
        assertEquals(
                "Done[value={\"channel_id\":\"room\",\"recv_connection_id\":\"" + CALLER.connectionId()
                        + "\",\"spotlight_focus_rid\":\"r2\",\"spotlight_unfocus_rid\":\"none\"}]",
                calls.call(CALLER, RpcMethod.REQUEST_SPOTLIGHT_RID, params).toCompletableFuture().join().toString());
        Member bounded = receiver(List.of("r0", "r1"));
        assertEquals("Failed[error=REFUSED, message=spotlight_focus_rid: r2 (expected: one of [r0, r1])]",
                calls.call(bounded, RpcMethod.REQUEST_SPOTLIGHT_RID, params).toCompletableFuture().join().toString());
        assertEquals(
                List.of("spotlight wish all standard", "spotlight wish all Pictures[focused=2, unfocused=-1]"),
                catalogue.channels.calls);
    }

    @Test
    void shouldChooseForTheCallerAloneAndWithinItsEncodings() {
        RpcDispatcher calls = new RpcDispatcher(new TargetDispatcher(new Catalogue().operations));
        ObjectNode params = JsonNodeFactory.instance.objectNode().put("connection_id", "somebody else");
        params.putArray("senders").addObject().put("connection_id", "0000000000000000000000000R").put("rid", "r2");

        assertEquals(
                new RpcResult.Failed(RpcError.REFUSED,
                        "rid: r2 (expected: one of this client's simulcast_rpc_rids, [r0])"),
                calls.call(receiver(List.of("r0")), RpcMethod.CHOOSE, params).toCompletableFuture().join());
        RpcResult done = calls.call(receiver(List.of("r2")), RpcMethod.CHOOSE, params).toCompletableFuture().join();
        assertEquals(CALLER.connectionId().value(), ((RpcResult.Done) done).value().path("connection_id").asText());
    }

    /** @param rids open to it */
    private static Member receiver(List<String> rids) {
        MediaTerms media = new MediaTerms(false, OpusParameters.STANDARD, true, Codec.VP8, VideoParameters.NONE, 0);
        return new Member(CALLER.ids(), Role.RECVONLY, false, true, List.of(), Member.Metadata.NONE, "",
                Optional.of(new Member.Details(media, Capabilities.NONE, new SimulcastTerms(0, rids), JsonText.NONE,
                        Optional.empty(), ForwardingFilters.NONE)));
    }

    private static String ask(RpcDispatcher calls, Member caller, String rid) {
        ObjectNode params = JsonNodeFactory.instance.objectNode().put("rid", rid);
        return calls.call(caller, RpcMethod.REQUEST_SIMULCAST_RID, params).toCompletableFuture().join().toString();
    }

    private static CompletionStage<JsonNode> echo(ObjectNode parameters) {
        return switch (parameters.path("metadata").asText()) {
            case "fault" -> throw new IllegalStateException("planted");
            case "refusal" -> throw new OperationException(OperationError.NOTIFY_METADATA_TOO_LARGE, "not now");
            default -> CompletableFuture.completedStage(parameters);
        };
    }
}

package starling.core.signaling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.IntNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.terms.RpcMethod;

class RpcCallsTest {
    private static final String NAME = "2025.2.0/PutSignalingNotifyMetadataItem";
    private static final String OLDER_NAME = "Sora_20201124.PutSignalingNotifyMetadataItem";
    private static final long SECOND = 1_000_000_000L;

    private final RpcCalls calls = new RpcCalls(List.of(NAME), 0);

    private static String request(String method, String rest) {
        return "{\"jsonrpc\":\"2.0\",\"method\":\"" + method + "\",\"params\":{\"key\":\"k\"}" + rest + "}";
    }

    private static String reply(List<Effect> effects) {
        return effects.isEmpty() ? "" : ((Effect.Send) effects.get(0)).json();
    }

    @ParameterizedTest
    @ValueSource(strings = {NAME, OLDER_NAME})
    void shouldCallTheMethodByEitherName(String name) {
        Effect.Call call = (Effect.Call) calls.read(request(name, ",\"id\":7"), 0).get(0);

        assertEquals(RpcMethod.PUT_SIGNALING_NOTIFY_METADATA_ITEM, call.method());
        assertEquals("{\"key\":\"k\"}", call.params().toString());
        assertEquals("{\"jsonrpc\":\"2.0\",\"id\":7,\"result\":1}",
                reply(calls.called(call, new RpcResult.Done(IntNode.valueOf(1)))));
    }

    @Test
    void shouldTakeNullForNoParams() {
        Effect.Call call = (Effect.Call) calls.read(request(NAME, "").replace("{\"key\":\"k\"}", "null"), 0).get(0);

        assertEquals("{}", call.params().toString());
    }

    @Test
    void shouldAllowAMethodThatTheWebhookNamesByItsOlderName() {
        assertEquals(Effect.Call.class,
                new RpcCalls(List.of(OLDER_NAME), 0).read(request(NAME, ""), 0).get(0).getClass());
    }

    @Test
    void shouldTellWhatWentWrong() {
        Effect.Call call = (Effect.Call) calls.read(request(NAME, ",\"id\":\"x\""), 0).get(0);

        assertEquals("{\"jsonrpc\":\"2.0\",\"id\":\"x\",\"error\":{\"code\":-32602,\"message\":\"value: missing\"}}",
                reply(calls.called(call, new RpcResult.Failed(RpcError.INVALID_PARAMS, "value: missing"))));
    }

    @Test
    void shouldAnswerNoNotification() {
        Effect.Call call = (Effect.Call) calls.read(request(NAME, ""), 0).get(0);

        assertEquals(List.of(), calls.called(call, new RpcResult.Done(IntNode.valueOf(1))));
        assertEquals(List.of(), calls.read(request("2025.2.0/None", ""), 0));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{ | -32700 | null", "'' | -32700 | null", "[] | -32600 | null",
            "5 | -32600 | null", "{\"id\":1} | -32600 | 1",
            "{\"jsonrpc\":\"1.0\",\"method\":\"2025.2.0/PutSignalingNotifyMetadata\",\"id\":1} | -32600 | 1",
            "{\"jsonrpc\":\"2.0\",\"method\":5,\"id\":1} | -32600 | 1",
            "{\"jsonrpc\":\"2.0\",\"method\":\"x\",\"id\":{}} | -32600 | null",
            "{\"jsonrpc\":\"2.0\",\"method\":\"x\",\"id\":1.5} | -32600 | null",
            "{\"jsonrpc\":\"2.0\",\"method\":\"x\",\"id\":1} | -32601 | 1",
            "{\"jsonrpc\":\"2.0\",\"method\":\"2025.2.0/PutSignalingNotifyMetadata\",\"id\":1} | -32000 | 1",
            "{\"jsonrpc\":\"2.0\",\"method\":\"2025.2.0/PutSignalingNotifyMetadataItem\",\"id\":1,\"params\":[1]} | -32602 | 1"})
    void shouldSayWhatIsWrongWithACall(String text, int code, String id) {
        String reply = reply(calls.read(text == null ? "" : text, 0));

        assertEquals("{\"jsonrpc\":\"2.0\",\"id\":" + id + ",\"error\":{\"code\":" + code + ",",
                reply.substring(0, reply.indexOf("\"message\"")));
    }

    @Test
    void shouldReadEmptyArrayParamsAsNone() {
        String call = "{\"jsonrpc\":\"2.0\",\"method\":\"" + NAME + "\",\"params\":";

        assertEquals(calls.read(call + "{}}", 0), calls.read(call + "[]}", SECOND));
    }

    @Test
    void shouldBoundWhatIsUnanswered() {
        Effect.Call call = null;
        for (int i = 0; i < RpcCalls.MAX_UNANSWERED; i++) {
            call = (Effect.Call) calls.read(request(NAME, ",\"id\":1"), i * SECOND).get(0);
        }

        assertTrue(reply(calls.read(request(NAME, ",\"id\":2"), 100 * SECOND)).contains("\"code\":-32001"));
        calls.called(call, new RpcResult.Done(IntNode.valueOf(1)));
        assertEquals(Effect.Call.class, calls.read(request(NAME, ",\"id\":3"), 100 * SECOND).get(0).getClass());
    }

    /** A call may tell the whole channel something. */
    @Test
    void shouldBoundHowOftenAClientCalls() {
        int done = 0;
        for (int i = 0; i < 1_000; i++) {
            List<Effect> effects = calls.read(request(NAME, ",\"id\":1"), i * SECOND / 100);
            if (effects.get(0) instanceof Effect.Call call) {
                calls.called(call, new RpcResult.Done(IntNode.valueOf(1)));
                done++;
            }
        }

        assertEquals(11 * RpcCalls.PER_SECOND, done, 2);
    }
}

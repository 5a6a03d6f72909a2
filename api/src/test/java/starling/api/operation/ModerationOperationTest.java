package starling.api.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.api.FakeChannels;
import starling.api.FakeControl;
import starling.core.id.BundleId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.json.Json;
import starling.core.member.Member;
import starling.core.member.MemberNames;
import starling.core.member.Role;
import starling.core.rights.Rights;
import starling.core.signaling.RpcResult;
import starling.core.terms.RpcMethod;

/** What the application and clients are answered; what becomes of it in a channel is for {@code WhoHearsWhomTest}. */
class ModerationOperationTest {
    private final TargetDispatcher api = new TargetDispatcher(new Catalogue().operations);

    private ApiAnswer call(String operation, String more) {
        String body = ("{'channel_id':'room'" + more + "}").replace('\'', '"');
        return Catalogue.validated(api, "Starling_20261226." + operation,
                Optional.of(body.getBytes(StandardCharsets.UTF_8)));
    }

    private String decided() {
        return call("GetModeration", "").body().toString().replace('"', '\'');
    }

    private RpcResult callAs(Rights rights, RpcMethod method, ObjectNode params) {
        ConnectionId id = FakeControl.KNOWN;
        Member caller = new Member(new Member.Ids(id, new ClientId("bob"), new BundleId("b"), FakeChannels.ROOM),
                Role.RECVONLY,
                true, true, List.of(), Member.Metadata.NONE, "", Optional.empty(), MemberNames.USUAL,
                Optional.of(rights));
        return new RpcDispatcher(api).call(caller, method, params).toCompletableFuture().join();
    }

    @Test
    void shouldTellAllThatWasDecided() {
        call("Mute", ",'client_id':'bob'");
        call("Mute", ",'client_id':'bob','kind':'video','may_unmute':false");
        call("SetRights", ",'client_id':'bob','rights':{'send_messages':false}");
        call("RemoveClient", ",'client_id':'eve','reason':'spam','may_return':false");
        call("LockChannel", "");

        assertEquals("{'channel_id':'room','locked':true,'clients':[{'client_id':'alice','rights':{'enter':true}},"
                + "{'client_id':'bob','rights':{'send_messages':false},'muted':{'audio':{'may_unmute':true},'video':{'may_unmute':false}}},"
                + "{'client_id':'eve','rights':{'enter':false},'reason':'spam'}]}", decided());

        call("LockChannel", ",'locked':false");
        call("ResetRights", ",'client_id':'eve'");
        call("Unmute", ",'client_id':'bob','kind':'video'");
        assertEquals(
                "{'channel_id':'room','locked':false,'clients':[{'client_id':'bob','rights':{'send_messages':false},"
                        + "'muted':{'audio':{'may_unmute':true}}}]}",
                decided());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "SetRights | ,'client_id':'bob','rights':{'hidden':true} | InvalidModeration | rights.hidden: true (expected: true or false for any of send_audio",
            "SetRights | ,'client_id':'bob','rights':{'moderate':1} | InvalidModeration | rights.moderate: 1",
            "RemoveClient | ,'client_id':'bob' | ClientNotFound | client_id: bob",
            "RemoveClient | ,'client_id':'alice','reason':'ああああああああああああああああああああああああああああああああああ' | ReasonTooLarge | reason: 102 bytes"})
    void shouldSayWhatIsWrong(String operation, String more, String error, String message) {
        String before = decided();

        JsonNode answer = call(operation, more).body();

        assertEquals(error, answer.path("error_type").asText());
        assertTrue(answer.at("/error_reason/message").asText().startsWith(message), answer::toString);
        assertEquals(before, decided());
    }

    @Test
    void shouldLetAClientDoWhatItsRightsAllowInItsOwnChannel() {
        ObjectNode alice = Json.object().put("client_id", "alice").put("channel_id", "elsewhere");
        String before = decided();

        RpcResult refused = callAs(Rights.USUAL, RpcMethod.MUTE, alice);
        assertTrue(refused.toString().contains("no moderator"), refused::toString);
        assertEquals(before, decided());

        callAs(new Rights(true, true, true, true, false), RpcMethod.MUTE, alice);
        assertTrue(decided().contains("{'client_id':'alice','muted':{'audio'"), this::decided);
    }

    @Test
    void shouldLetOnlyModeratorsRecordAndOnlyAsTheNodeDoesIt() {
        Rights moderator = new Rights(true, true, true, true, false);
        ObjectNode wishes = Json.object().put("split_duration", 1).put("channel_id", "elsewhere");
        RpcResult done = new RpcResult.Done(Json.object().put("channel_id", "room"));

        assertTrue(callAs(Rights.USUAL, RpcMethod.START_RECORDING, wishes).toString().contains("no moderator"));
        assertEquals(done, callAs(moderator, RpcMethod.START_RECORDING, wishes));
        assertTrue(callAs(Rights.USUAL, RpcMethod.STOP_RECORDING, wishes).toString().contains("no moderator"));
        JsonNode recording = api.call("Sora_20231220.StopRecording",
                Optional.of("{\"channel_id\":\"room\"}".getBytes(StandardCharsets.UTF_8))).toCompletableFuture().join()
                .body();
        assertTrue(recording.has("recording_id") && !recording.has("split_duration"), recording::toString);

        callAs(moderator, RpcMethod.START_RECORDING, wishes);
        assertEquals(done, callAs(moderator, RpcMethod.STOP_RECORDING, wishes));
        call("SetRights", ",'client_id':'bob','rights':{'moderate':false}");
        assertTrue(callAs(moderator, RpcMethod.START_RECORDING, wishes).toString().contains("no moderator"));
    }
}

package starling.core.terms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.rights.Rights;

class GivenRightsTest {
    private static AuthAnswer read(String rights) {
        return AuthAnswer.read("{\"allowed\":true,\"starling_rights\":" + rights + "}");
    }

    private static Overrides given(String rights) {
        return ((AuthVerdict.Allowed) read(rights).verdict()).overrides();
    }

    @Test
    void shouldTakeWhatIsSaidAndTheUsualForTheRest() {
        assertEquals(Optional.of(new Rights(true, false, true, true, false)),
                given("{\"send_video\":false,\"moderate\":true}").rights());
        assertEquals(Optional.of(new Rights(false, false, false, false, true)), given("{\"hidden\":true}").rights());
        assertEquals(List.of(), read("{}").ignored());
    }

    @Test
    void shouldOpenOurOwnCallsOnlyToWhoIsGivenRights() {
        assertTrue(given("{}").dataChannels().rpcMethods().contains("starling/Unmute"));
        assertFalse(given("{}").dataChannels().rpcMethods().contains("2025.2.0/PutSignalingNotifyMetadata"));
        assertEquals(Overrides.NONE, given("null"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"send_vidio\":false}", "{\"send_video\":\"no\"}", "[\"moderate\"]", "true"})
    void shouldLetNobodyInWhoseRightsCannotBeRead(String rights) {
        assertEquals(new AuthVerdict.Failed(), read(rights).verdict());
        assertTrue(read(rights).problem().startsWith("starling_rights"), read(rights).problem());
    }
}

package starling.api.webhook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import starling.api.invite.Invitations;
import starling.api.invite.Tokens;
import starling.api.log.ClientLines;
import starling.core.rights.Rights;
import starling.core.settings.InvitationSettings;
import starling.core.settings.WebhookTlsSettings;
import starling.core.terms.AuthVerdict;
import starling.core.terms.Overrides;

/** Invitations before an auth webhook. */
class InvitedQuestionsTest {
    private static final String ADA = Tokens.signed("{'channel_id':'room','exp':9999999999,'sub':'ada','name':'Ada',"
            + "'plan':'gold','rights':{'send_video':false,'send_audio':false}}");
    private static final String OLD = Tokens.signed("{'channel_id':'room','exp':1}");

    private final List<JsonNode> errors = new CopyOnWriteArrayList<>();
    private WebhookReceiver receiver;
    private WebhookClient client;
    private AuthWebhook webhook;
    private Path keys;

    @BeforeEach
    void start(@TempDir Path dir) throws Exception {
        keys = Files.writeString(dir.resolve("keys"), "a HS256 " + Tokens.SECRET);
        receiver = new WebhookReceiver();
        client = new WebhookClient(WebhookClientTest.settings(Duration.ofSeconds(20), WebhookTlsSettings.SYSTEM));
        webhook = new AuthWebhook(Optional.of(receiver.url()), client, new WebhookSource("", "", ""),
                InstantSource.system(),
                new AuthLog(line -> true, errors::add, Optional.empty(), InstantSource.system()),
                new ClientLines("lines", 1, System::nanoTime, new Random(1)), false);
    }

    @AfterEach
    void stop() {
        client.close();
        receiver.close();
    }

    @Test
    void shouldTellTheClaimsAndPutTheAnswerOverThem() throws Exception {
        receiver.answers(200, "{\"allowed\":true,\"client_id\":\"lovelace\",\"signaling_notify_metadata\":{\"n\":1.10},"
                + "\"starling_rights\":{\"send_audio\":true,\"moderate\":true,\"send_video\":null}}");

        Overrides terms = assertInstanceOf(AuthVerdict.Allowed.class, verdict(ADA, true)).overrides();

        JsonNode asked = receiver.poll().json();
        assertEquals("ada gold", asked.get("client_id").asText() + " " + asked.at("/invitation/plan").asText());
        assertEquals("lovelace", terms.clientId().orElseThrow().value());
        assertEquals("{\"n\":1.10,\"name\":\"Ada\"}", terms.metadata().notified().toString());
        assertEquals(Optional.of(new Rights(true, false, true, true, false)), terms.rights());
    }

    @Test
    void shouldKeepTheBansOfTheTokenWhenTheAnswerHasEmptyArrays() throws Exception {
        receiver.answers(200, "{\"allowed\":true,\"signaling_notify_metadata\":[],\"starling_rights\":[]}");

        Overrides terms = assertInstanceOf(AuthVerdict.Allowed.class, verdict(ADA, true)).overrides();

        assertFalse(terms.rights().orElseThrow().sendVideo());
        assertEquals("{\"name\":\"Ada\"}", terms.metadata().notified().toString());
    }

    @Test
    void shouldLetNobodyInWhomTheWebhookDoesNot() throws Exception {
        receiver.answers(200, "{\"allowed\":false,\"reason\":\"banned\"}");
        assertEquals(new AuthVerdict.Refused("banned"), verdict(ADA, true));

        for (String answer : List.of("{}", "no JSON")) {
            receiver.answers(200, answer);
            assertEquals(new AuthVerdict.Failed(), verdict(ADA, true));
        }
    }

    @Test
    void shouldLeaveOnlyTokensOfOthersToTheWebhookWhenNoneIsRequired() throws Exception {
        assertEquals(new AuthVerdict.Allowed(Overrides.NONE), verdict(ADA + "A", false));
        assertFalse(receiver.poll().json().has("invitation"));

        assertInstanceOf(AuthVerdict.Refused.class, verdict(OLD, false));
        assertNull(receiver.poll());
        assertEquals(List.of("INVITATION-EXPIRED ask for a new invitation"),
                errors.stream().map(line -> line.get("error").asText()).toList());
    }

    @Test
    void shouldBeNothingButTheWebhookWithoutKeys() throws Exception {
        assertSame(webhook, Invitations.before(webhook, InvitationSettings.NONE));
    }

    private AuthVerdict verdict(String token, boolean required) throws Exception {
        return Invitations.before(webhook, new InvitationSettings(Optional.of(keys.toString()), required))
                .authorize(Tokens.question(token), InetAddress.getLoopbackAddress()).toCompletableFuture().join();
    }
}

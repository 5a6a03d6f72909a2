package starling.api.invite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.api.invite.Tokens.RSA;
import static starling.api.invite.Tokens.SECRET;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.api.webhook.WebhookReceiver;
import starling.core.conf.SettingsReader;
import starling.core.settings.InvitationSettings;
import starling.core.terms.AuthAnswer;
import starling.core.terms.AuthQuestion;
import starling.core.terms.AuthVerdict;
import starling.media.port.AuthPort;

/** Tokens of identity services, with a mock that serves their JWK set. The client asks for sendrecv in the channel "room". */
class IdentityTokensTest {
    private static final KeyPair EC = Tokens.pair("secp256r1");
    private static final String SCOPE = "invitation_issuer = https://id.example/\ninvitation_audience = app, other\n";
    private static final String USER = "{'iss':'https://id.example/','sub':'auth0|1','exp':9999999999,";
    private static final String GOOD = USER + "'aud':'app','channel_id':'room'}";

    private final AtomicLong clock = new AtomicLong();
    private WebhookReceiver service;
    private AuthPort auth;
    @TempDir
    Path dir;

    /** Admits the invited, and says what it was shown of the others. */
    private static final class Webhook implements AfterInvitation {
        @Override
        public CompletionStage<AuthVerdict> authorize(AuthQuestion question, InetAddress client) {
            return CompletableFuture
                    .completedStage(new AuthVerdict.Refused("asked" + question.fields().path("invitation")));
        }

        @Override
        public CompletionStage<AuthVerdict> authorize(AuthQuestion question, InetAddress client,
                UnaryOperator<String> completed) {
            return CompletableFuture.completedStage(AuthAnswer.read(completed.apply("{\"allowed\":true}")).verdict());
        }

        @Override
        public void refused(AuthQuestion question, InetAddress client, String reason) {
            assertTrue(reason.getBytes(StandardCharsets.UTF_8).length <= AuthAnswer.MAX_REASON_BYTES, reason);
        }
    }

    @BeforeEach
    void start() throws Exception {
        service = new WebhookReceiver();
        publish(Tokens.jwk("a", RSA));
    }

    @AfterEach
    void stop() {
        service.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"| 'aud':['x','other'],'channel_id':'room' | allowed",
            "| 'client_id':'app','channel_id':'room' | allowed",
            "| 'aud':'x','client_id':'app','channel_id':'room' | OTHER-AUDIENCE",
            "| 'channel_id':'room' | OTHER-AUDIENCE",
            "| 'aud':'app' | INVALID channel_id", "| 'aud':'app','channel_id':'room','role':'authenticated' | allowed",
            "channels = lobby, ro* | 'aud':'app','role':'authenticated' | allowed",
            "channels = lobby, roo | 'aud':'app' | OTHER-CHANNEL",
            "channels = * | 'aud':'app','role':'anon' | INVALID role",
            "channels = * | 'aud':'app','channel_id':'lobby' | OTHER-CHANNEL",
            "channels = * | 'aud':'app','channel_id':null | INVALID channel_id",
            "claim_prefix = custom: | 'aud':'app','custom:channel_id':'room','role':'admin','rights':[1] | allowed",
            "claim_prefix = custom: | 'aud':'app','channel_id':'room','role':'recvonly' | OTHER-ROLE",
            "claim_prefix = https://a.example/ | 'aud':'app','https://a.example/channel_id':'room' | allowed",
            "claim_prefix = app_metadata.s_ | 'aud':'app','app_metadata':{'s_channel_id':'room','s_role':'recvonly'} | OTHER-ROLE"})
    void shouldOpenOnlyWhatTheSettingsAllow(String setting, String claims, String expected) throws Exception {
        auth = Invitations.before(new Webhook(),
                settings(SCOPE + "invitation_jwks_url = " + service.url()
                        + (setting == null ? "" : "\ninvitation_" + setting)));

        assertResult(expected, Tokens.rs256("a", USER + claims + "}"));
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '"', value = {"custom:, 'custom:channel_id':null",
            "app.s_, 'app':{'s_channel_id':null}"})
    void shouldNotOpenTheCommonChannelsForAPrefixedChannelThatIsNull(String prefix, String claim) throws Exception {
        auth = Invitations.before(new Webhook(), settings(keysFile("b HS256 " + SECRET) + SCOPE
                + "invitation_channels = *\ninvitation_claim_prefix = " + prefix));

        assertResult("INVALID channel_id", Tokens.signed(USER + "'aud':'app'," + claim + "}"));
    }

    @Test
    void shouldRequireTheSettingsForAnIssuerOrAudienceExceptWithOlderKeyLines() throws Exception {
        String file = keysFile("a RS256 " + Tokens.pem(RSA) + "b HS256 " + SECRET);
        auth = Invitations.before(new Webhook(), settings(file));
        assertResult("allowed", Tokens.signed(GOOD));
        assertResult("allowed", Tokens.rs256("a", "{'channel_id':'room','exp':9999999999}"));
        assertResult("OTHER-ISSUER", Tokens.rs256("a", GOOD));
        assertResult("OTHER-AUDIENCE", Tokens.rs256("a", GOOD.replace("'iss'", "'x'")));

        auth = Invitations.before(new Webhook(), settings(file + SCOPE));
        assertResult("allowed", Tokens.rs256("a", GOOD));
        assertResult("OTHER-ISSUER", Tokens.rs256("a", GOOD.replace("example/", "example")));
        assertResult("OTHER-AUDIENCE", Tokens.signed(GOOD.replace("app", "shop")));

        auth = Invitations.before(new Webhook(),
                settings(file + SCOPE + "invitation_optional = true\nauth_webhook_url = " + service.url()));
        assertEquals(new AuthVerdict.Refused("asked"), verdict(Tokens.signed(GOOD.replace("app", "shop"))).join());
    }

    @Test
    void shouldBindPublishedKeysToOneAlgorithmAndSkipUnsafeOnes() throws Exception {
        publish(Tokens.jwk("a", RSA), Tokens.jwk("enc", RSA).replace("{", "{'use':'enc',"),
                "{'kty':'RSA','kid':'broken'}",
                Tokens.jwk("pss", RSA).replace("{", "{'alg':'PS256',"), "{'kty':'OKP','crv':'Ed25519'}",
                "{'kty':'oct','k':'" + Tokens.encoded(SECRET.getBytes(StandardCharsets.UTF_8)) + "'}");
        startWithClock();

        assertResult("allowed", Tokens.rs256("a", GOOD));
        assertResult("UNKNOWN-KEY", Tokens.rs256("enc", GOOD));
        assertResult("UNKNOWN-KEY", Tokens.rs256("pss", GOOD));
        assertResult("UNKNOWN-KEY", Tokens.signed(GOOD));
        assertResult("UNKNOWN-KEY", Tokens.hs256("{'alg':'HS256','kid':'a'}", GOOD, Tokens.pem(RSA)));
    }

    @Test
    void shouldFollowARotationWithOneDownloadInTenSeconds() throws Exception {
        startWithClock();
        assertResult("allowed", Tokens.rs256("a", GOOD));
        publish(Tokens.jwk("b", RSA), Tokens.jwk("c", EC));
        assertResult("UNKNOWN-KEY", Tokens.rs256("b", GOOD));

        clock.addAndGet(JwksCache.PAUSE_NANOS);
        assertResult("allowed", Tokens.es256("{'alg':'ES256','kid':'c'}", GOOD, EC));
        assertResult("UNKNOWN-KEY", Tokens.rs256("a", GOOD));
        service.next();
        service.next();
        assertNull(service.poll());

        publish();
        clock.addAndGet(2 * JwksCache.REFRESH_NANOS);
        assertResult("MALFORMED the server has no key for alg RS256", Tokens.rs256("b", GOOD));
    }

    @ParameterizedTest
    @CsvSource({"503, 0", "404, 0", "302, 0", "200, 0", "200, 300000"})
    void shouldKeepKeysForADayWhileTheServiceFails(int status, int padding) throws Exception {
        startWithClock();
        assertResult("allowed", Tokens.rs256("a", GOOD));

        service.answers(status, padding == 0 ? "<html>" : "{\"keys\":[]}" + " ".repeat(padding));
        clock.addAndGet(JwksCache.OUTAGE_NANOS - 1);
        assertResult("allowed", Tokens.rs256("a", GOOD));
        assertResult("BUSY", Tokens.rs256("b", GOOD));
        clock.addAndGet(1);
        assertResult("BUSY", Tokens.rs256("a", GOOD));

        publish(Tokens.jwk("a", RSA));
        clock.addAndGet(JwksCache.PAUSE_NANOS);
        assertResult("allowed", Tokens.rs256("a", GOOD));
    }

    @Test
    void shouldCheckOtherTokensWhileADownloadIsRunning() throws Exception {
        startWithClock();
        assertResult("allowed", Tokens.rs256("a", GOOD));
        CompletableFuture<String> answer = service.waits();
        clock.addAndGet(JwksCache.REFRESH_NANOS);
        String known = Tokens.rs256("a", GOOD);

        CompletableFuture<AuthVerdict> waiting = verdict(Tokens.rs256("b", GOOD));
        assertResult("allowed", known);
        assertFalse(waiting.isDone());

        answer.complete(set(Tokens.jwk("b", RSA)));
        assertTrue(waiting.get(20, TimeUnit.SECONDS) instanceof AuthVerdict.Allowed);
    }

    private void startWithClock() throws Exception {
        JwksCache jwks = new JwksCache(service.url(),
                new JwksClient(service.url(), Optional.empty(), Optional.empty())::download,
                clock::get);
        auth = new Invitations(() -> InvitationKeys.NONE, jwks,
                settings(SCOPE + "invitation_jwks_url = " + service.url()),
                new Webhook(), new CheckQueue(CheckQueue.PLACES), InstantSource.fixed(Instant.EPOCH));
    }

    private void publish(String... keys) {
        service.answers(200, set(keys));
    }

    private static String set(String... keys) {
        return ("{'keys':[" + String.join(",", keys) + "]}").replace('\'', '"');
    }

    private String keysFile(String text) throws Exception {
        return "invitation_keys_file = " + Files.writeString(dir.resolve("keys"), text) + "\n";
    }

    private static InvitationSettings settings(String text) throws Exception {
        return SettingsReader.read(text, "2026.1.0").settings().invitations();
    }

    private void assertResult(String expected, String token) throws Exception {
        AuthVerdict verdict = verdict(token).get(20, TimeUnit.SECONDS);
        assertTrue(verdict instanceof AuthVerdict.Refused refused
                ? refused.reason().startsWith("INVITATION-" + expected)
                : verdict instanceof AuthVerdict.Allowed && expected.equals("allowed"), verdict::toString);
    }

    private CompletableFuture<AuthVerdict> verdict(String token) {
        return auth.authorize(Tokens.question(token), InetAddress.getLoopbackAddress()).toCompletableFuture();
    }
}

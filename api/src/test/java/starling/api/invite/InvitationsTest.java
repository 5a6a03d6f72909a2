package starling.api.invite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import static starling.api.invite.Tokens.ES256;
import static starling.api.invite.Tokens.HS256;
import static starling.api.invite.Tokens.SECRET;
import static starling.api.invite.Tokens.es256;
import static starling.api.invite.Tokens.hs256;
import static starling.api.invite.Tokens.signed;
import static starling.api.invite.Tokens.unsigned;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.conf.SettingsReader;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.json.JsonText;
import starling.core.media.PlayoutDelay;
import starling.core.rights.Identity;
import starling.core.rights.Rights;
import starling.core.settings.InvitationSettings;
import starling.core.terms.AuthAnswer;
import starling.core.terms.AuthQuestion;
import starling.core.terms.AuthVerdict;
import starling.core.terms.Overrides;
import starling.media.port.AuthPort;

/** Good and bad tokens, a thousand seconds after 1970 began. */
class InvitationsTest {
    private static final KeyPair PAIR = Tokens.pair("secp256r1");
    private static final String OTHER_SECRET = "ABCDEFGHIJKLMNOPQRSTUVWXYZ012345";
    private static final String GOOD = "{'channel_id':'room','exp':1001}";

    private final List<String> logged = new ArrayList<>();
    private int asked;
    private Path file;
    private Invitations invitations;

    private final class Nobody implements AfterInvitation {
        @Override
        public CompletionStage<AuthVerdict> authorize(AuthQuestion question, InetAddress client) {
            throw new AssertionError("passed on without an invitation");
        }

        @Override
        public CompletionStage<AuthVerdict> authorize(AuthQuestion question, InetAddress client,
                UnaryOperator<String> completed) {
            asked++;
            return CompletableFuture.completedStage(AuthAnswer.read(completed.apply("{\"allowed\":true}")).verdict());
        }

        @Override
        public void refused(AuthQuestion question, InetAddress client, String reason) {
            logged.add(reason);
        }
    }

    @BeforeEach
    void start(@TempDir Path dir) throws Exception {
        file = Files.writeString(dir.resolve("keys"),
                "# ours\nold HS256 " + SECRET + "\nbackend ES256 " + Tokens.pem(PAIR) + "new hs256 " + OTHER_SECRET);
        invitations = new Invitations(new KeysFile(file, () -> 0)::keys, null, InvitationSettings.NONE, new Nobody(),
                new CheckQueue(1), InstantSource.fixed(Instant.ofEpochSecond(1000)));
    }

    static Stream<String> goodTokens() throws Exception {
        return Stream.of(signed(GOOD), hs256(HS256, GOOD, OTHER_SECRET), es256(ES256, GOOD, PAIR),
                hs256("{'alg':'HS256','kid':'new','typ':'JWT'}", GOOD, OTHER_SECRET), signed(GOOD) + "\n",
                es256("{'alg':'ES256','kid':'backend'}", GOOD, PAIR), with("'nbf':1060"), with("'role':'sendrecv'"),
                with("'role':['recvonly','sendrecv']"), with("'iat':1,'jti':'a','sub':null,'rights':null"),
                signed("{'channel_id':'room','exp':1000.5}"), with("'rights':[]"));
    }

    @ParameterizedTest
    @MethodSource("goodTokens")
    void shouldLetInWithUsualRightsAndNoNameOfHisOwnChoice(String token) {
        Overrides terms = allowed(token);

        assertEquals(Optional.of(Rights.USUAL), terms.rights());
        assertTrue(terms.dataChannels().rpcMethods().contains("starling/Mute"));
        assertEquals(Tokens.question(token).connectionId().value(), terms.clientId().orElseThrow().value());
        assertEquals(new AuthPort.Counts(0, 0, 0, 1, 0), invitations.counts());
    }

    @Test
    void shouldGiveWhatTheClaimsSayAndNoOtherItems() {
        Overrides terms = allowed(with(
                "'sub':'ada','name':'Ada Ö','connection_lifetime':60,'bundle_id':'b','playout_delay_min_delay':400,"
                        + "'rights':{'send_video':false,'moderate':true}"));

        assertEquals("ada", terms.clientId().orElseThrow().value());
        assertEquals("{\"name\":\"Ada Ö\"}", terms.metadata().notified().toString());
        assertEquals(Optional.of(60), terms.service().lifetimeSeconds());
        assertEquals(Optional.of(new Rights(true, false, true, true, false)), terms.rights());
        assertEquals(Optional.empty(), terms.bundleId());
        assertEquals(Optional.of(new PlayoutDelay(400, 10_000)), terms.playoutDelay());
    }

    @Test
    void shouldLiftOnlyTheExpiryForATicket() {
        AuthPort.Ticket valid = token -> CompletableFuture
                .completedStage(Optional.of(new Identity.Ticket(new ClientId("first"), () -> true)));
        Overrides terms = ((AuthVerdict.Allowed) redeem(valid, "'exp':900,'connection_lifetime':160")).overrides();
        assertEquals(Optional.of(new ClientId("first")), terms.clientId());
        assertEquals(Optional.of(60), terms.service().lifetimeSeconds());

        AuthPort.Ticket unchecked = token -> CompletableFuture.failedStage(new IllegalStateException());
        assertTrue(redeem(unchecked, "'exp':1001,'sub':'ada'") instanceof AuthVerdict.Allowed);
        redeem(unchecked, "'exp':1001");
        redeem(unchecked, "'exp':900,'sub':'ada'");
        redeem(AuthPort.Ticket.NONE, "'exp':900");
        redeem(valid, "'exp':900,'connection_lifetime':100");
        redeem(valid, "'exp':900,'role':'recvonly'");
        assertEquals(
                List.of("INVITATION-BUSY", "INVITATION-BUSY", "INVITATION-EXPIRED", "INVITATION-EXPIRED",
                        "INVITATION-OTHER-ROLE"),
                logged.stream().map(reason -> reason.substring(0, reason.indexOf(' '))).toList());
    }

    /** The client connects to the channel that is given, with an invitation to {@code room}. */
    @ParameterizedTest
    @CsvSource({"room, BREAKOUT_ROOMS, true, Optional[true]", "room/breakout/1, BREAKOUT_ROOMS, true, Optional.empty",
            "room/breakout/1, BREAKOUT_ROOMS, false, OTHER-CHANNEL",
            "board, BREAKOUT_ROOMS, true, OTHER-CHANNEL", "board/breakout/1, BREAKOUT_ROOMS, true, OTHER-CHANNEL",
            "board, ANY, true, Optional.empty", "board, ANY, false, OTHER-CHANNEL"})
    void shouldOpenAnotherChannelOnlyAsFarAsTheTicketReaches(String channel, Identity.Reach reach, boolean valid,
            String expected) {
        AuthQuestion invited = Tokens.question(with("'rights':{'waiting_room':true}"));

        AuthVerdict verdict = invitations
                .authorizeWithTicket(
                        new AuthQuestion(invited.connectionId(), new ChannelId(channel), invited.fields(),
                                invited.counts()),
                        InetAddress.getLoopbackAddress(),
                        token -> CompletableFuture.completedStage(
                                Optional.of(new Identity.Ticket(new ClientId("first"), () -> valid, reach))))
                .toCompletableFuture().join();

        String result = verdict instanceof AuthVerdict.Allowed allowed
                ? allowed.overrides().waitingRoom().toString()
                : verdict.toString();
        assertTrue(result.contains(expected), result);
    }

    @Test
    void shouldAskToRetryIfOnlyAnUncheckedTicketCouldOpenTheChannel() {
        AuthQuestion invited = Tokens.question(with("'sub':'ada'"));

        AuthVerdict verdict = invitations.authorizeWithTicket(
                new AuthQuestion(invited.connectionId(), new ChannelId("room/breakout/1"), invited.fields(),
                        invited.counts()),
                InetAddress.getLoopbackAddress(), token -> CompletableFuture.failedStage(new IllegalStateException()))
                .toCompletableFuture().join();

        assertTrue(verdict.toString().contains("INVITATION-BUSY"), verdict::toString);
    }

    @Test
    void shouldKeepOnlyTheIdentityIfTicketsMayNotLiftTheExpiry() throws Exception {
        configure("invitation_ticket_connections = 0");
        ClientId first = new ClientId("first");
        AuthPort.Ticket valid = token -> CompletableFuture
                .completedStage(Optional.of(new Identity.Ticket(first, () -> true)));

        assertEquals(Optional.of(first), ((AuthVerdict.Allowed) redeem(valid, "'exp':1001")).overrides().clientId());
        assertEquals(new AuthVerdict.Refused("INVITATION-EXPIRED ask for a new invitation"),
                redeem(valid, "'exp':1000"));
    }

    @Test
    void shouldReplaceTheBundleThatTheClientHasChosen() {
        AuthQuestion question = Tokens.question(with("'starling_bundle_id':'eve'"));
        question.fields().put("bundle_id", "moderator");

        assertEquals("eve", ((AuthVerdict.Allowed) verdict(question)).overrides().bundleId().orElseThrow().value());
        assertEquals("eve", question.fields().path("bundle_id").textValue());
        assertEquals(Optional.empty(), allowed(signed(GOOD)).bundleId());
        assertTrue(verdict(Tokens.question(with("'starling_bundle_id':''"))).toString()
                .contains("INVALID starling_bundle_id"));
    }

    private void configure(String line) throws Exception {
        invitations = Tokens.invitations(SettingsReader.read("invitation_keys_file = " + file + "\n" + line, "2026.1.0")
                .settings().invitations(), new Nobody(), InstantSource.fixed(Instant.ofEpochSecond(1000)));
    }

    private AuthVerdict redeem(AuthPort.Ticket ticket, String claims) {
        return invitations.authorizeWithTicket(Tokens.question(signed("{'channel_id':'room'," + claims + "}")),
                InetAddress.getLoopbackAddress(), ticket).toCompletableFuture().join();
    }

    @Test
    void shouldGiveTheScalabilityModeAsTheAuthWebhookDoes() {
        AuthAnswer webhook = AuthAnswer.read("{\"allowed\":true,\"starling_scalability_mode\":\"L1T3\"}");

        assertEquals((Object) ((AuthVerdict.Allowed) webhook.verdict()).overrides().media(),
                allowed(with("'scalability_mode':'L1T3'")).media());
    }

    @Test
    void shouldRestrictTheRegions() {
        assertEquals(List.of("eu", "us"), allowed(with("'starling_regions':['eu','us']")).service().regions());
    }

    static Stream<Arguments> badTokens() throws Exception {
        String signature = signed(GOOD).substring(signed(GOOD).lastIndexOf('.'));
        return Stream.of(arguments("MISSING", ""), arguments("MALFORMED", "sesame"),
                arguments("MALFORMED", unsigned("{'alg':'none'}", GOOD) + "."),
                arguments("MALFORMED", hs256("{'alg':'none'}", GOOD, SECRET)),
                arguments("MALFORMED", hs256("{}", GOOD, SECRET)), arguments("MALFORMED", hs256("null", GOOD, SECRET)),
                arguments("MALFORMED", hs256("{'alg':'RS256'}", GOOD, SECRET)),
                arguments("MALFORMED", hs256("{'alg':'HS256','a':" + "[".repeat(2800), GOOD, SECRET)),
                arguments("MALFORMED", unsigned(HS256, GOOD) + "."), arguments("MALFORMED", signed(GOOD) + "!"),
                arguments("SIGNATURE", unsigned(HS256, "{'channel_id':'room','exp':9999}") + signature),
                arguments("SIGNATURE", hs256(HS256, GOOD, "guessed")),
                arguments("SIGNATURE", hs256(HS256, GOOD, Tokens.pem(PAIR))),
                arguments("SIGNATURE", hs256("{'alg':'HS256','kid':'new'}", GOOD, SECRET)),
                arguments("SIGNATURE", hs256("{'alg':'HS256','crit':['a'],'a':1}", GOOD, SECRET)),
                arguments("SIGNATURE", es256(ES256, GOOD, Tokens.pair("secp256r1"))),
                arguments("SIGNATURE", unsigned(ES256, GOOD) + "." + Tokens.encoded(new byte[64])),
                arguments("UNKNOWN-KEY", hs256("{'alg':'HS256','kid':'backend'}", GOOD, Tokens.pem(PAIR))),
                arguments("UNKNOWN-KEY", hs256("{'alg':'HS256','kid':'gone'}", GOOD, SECRET)),
                arguments("TOO-LONG", with(rights(1000))), arguments("INVALID rights", with(rights(100))),
                arguments("INVALID rights", with("'rights':{'send_video':'no'}")),
                arguments("INVALID rights", with("'rights':['moderate']")),
                arguments("INVALID starling_rights", with("'starling_rights':{}")),
                arguments("INVALID claims", signed("[]")), arguments("INVALID claims", with("'exp':2000")),
                arguments("INVALID channel_id", signed("{'exp':1001}")),
                arguments("INVALID exp", signed("{'channel_id':'room'}")),
                arguments("INVALID exp", signed("{'channel_id':'room','exp':1798000000000}")),
                arguments("INVALID nbf", with("'nbf':'soon'")), arguments("INVALID sub", with("'sub':7")),
                arguments("INVALID name", with("'name':{}")), arguments("INVALID role", with("'role':[]")),
                arguments("INVALID role", with("'role':'admin'")),
                arguments("INVALID connection_lifetime", with("'connection_lifetime':0")),
                arguments("INVALID starling_regions", with("'starling_regions':null")),
                arguments("INVALID scalability_mode", with("'scalability_mode':'L4T1'")),
                arguments("EXPIRED", signed("{'channel_id':'room','exp':1000}")),
                arguments("NOT-YET-VALID come back at 1970-01-01T00:17:41Z", with("'nbf':1061")),
                arguments("OTHER-CHANNEL", signed("{'channel_id':'Room','exp':1001}")),
                arguments("OTHER-ROLE connect as recvonly or sendonly", with("'role':['recvonly','sendonly']")));
    }

    @ParameterizedTest(name = "{index} {0}")
    @MethodSource("badTokens")
    void shouldRefuseCountAndLogWithoutAsking(String why, String token) {
        String reason = assertInstanceOf(AuthVerdict.Refused.class, verdict(Tokens.question(token))).reason();

        assertTrue(reason.startsWith("INVITATION-" + why), reason);
        assertTrue(reason.getBytes(StandardCharsets.UTF_8).length <= AuthAnswer.MAX_REASON_BYTES, reason);
        assertEquals(List.of(reason), logged);
        assertEquals(0, asked);
        assertEquals(new AuthPort.Counts(0, 0, 0, 0, 1), invitations.counts());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "\"text\"", "[1]", "{}", "{\"access_token\":{}}"})
    void shouldSayWhereTheTokenBelongs(String metadata) {
        AuthQuestion question = Tokens.question("");
        question.fields().remove("metadata");
        JsonText.parse(metadata).ifPresent(json -> json.putInto(question.fields(), "metadata"));

        assertTrue(verdict(question).toString().contains("MISSING give one as metadata.access_token"));
    }

    @Test
    void shouldRefuseDamagedHeaders() {
        SplittableRandom random = new SplittableRandom(40);
        String letters = "{}[]':,0-e.nul\\ ";
        for (int i = 0; i < 2000; i++) {
            char[] header = "{'alg':'HS256','kid':'old','crit':['b64'],'b64':true,'x5c':[],'jwk':{'kty':'EC'}}"
                    .toCharArray();
            header[random.nextInt(header.length)] = letters.charAt(random.nextInt(letters.length()));

            assertInstanceOf(AuthVerdict.Refused.class,
                    verdict(Tokens.question(hs256(new String(header), GOOD, "guessed"))), new String(header));
        }
    }

    private static String with(String claims) {
        return signed(GOOD.replace("}", "," + claims + "}"));
    }

    private static String rights(int count) {
        return IntStream.range(0, count).mapToObj(i -> "'r" + i + "':true")
                .collect(Collectors.joining(",", "'rights':{", "}"));
    }

    private Overrides allowed(String token) {
        return assertInstanceOf(AuthVerdict.Allowed.class, verdict(Tokens.question(token)), logged::toString)
                .overrides();
    }

    private AuthVerdict verdict(AuthQuestion question) {
        return invitations.authorize(question, InetAddress.getLoopbackAddress()).toCompletableFuture().join();
    }
}

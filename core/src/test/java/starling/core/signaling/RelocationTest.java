package starling.core.signaling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.core.signaling.Conversation.track;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.ice.IceCredentials;
import starling.core.media.Codec;
import starling.core.media.LocalTransport;
import starling.core.media.MediaOptions;
import starling.core.media.TransportKind;
import starling.core.member.CloseReason;
import starling.core.member.ConnectRules;
import starling.core.member.MemberNames;
import starling.core.member.RemoteTrack;
import starling.core.member.SpotlightSettings;
import starling.core.sdp.Sdps;
import starling.core.terms.AuthAnswer;
import starling.core.terms.AuthVerdict;
import starling.core.terms.ClientDefaults;
import starling.core.terms.KeepAliveSettings;
import starling.core.terms.ScalabilityMode;
import starling.core.terms.SignalingLimits;
import starling.core.terms.SignalingSettings;

/** A client is led to another node by an offer, and the conversation goes on there, or here after all. */
class RelocationTest {
    private static final String CONNECT = "{\"type\":\"connect\",\"role\":\"sendrecv\",\"channel_id\":\"sora\","
            + "\"data_channel_signaling\":true,\"ignore_disconnect_websocket\":true}";
    private static final LocalTransport THERE = new LocalTransport("there", "thePasswordOfTheOtherNode",
            "BB" + ":EE".repeat(31), List.of(new InetSocketAddress("192.0.2.99", 41000)), List.of(), "user", "secret");
    private static final IceCredentials ANEW = new IceCredentials("anew", "clientpassword0123456789");
    private static final RemoteTrack ALICE = track(Sdps.ALICE, Codec.VP8);
    private static final RemoteTrack BOB = track(Sdps.BOB, Codec.VP9);

    static SignalingSettings settings(boolean moves) {
        return new SignalingSettings("2026.1.0", ClientDefaults.STANDARD, ConnectRules.STANDARD, true,
                SignalingSettings.NOTIFY_AUDIENCE, false, true, true, moves, false, KeepAliveSettings.STANDARD,
                SignalingLimits.STANDARD, MemberNames.USUAL);
    }

    /** @param terms more items of the auth webhook's answer */
    private static Conversation connected(SignalingSettings settings, String connect, String terms) {
        AuthVerdict.Allowed allowed = (AuthVerdict.Allowed) AuthAnswer.read("{\"allowed\":true" + terms + "}")
                .verdict();
        Conversation client = new Conversation(settings).says(connect).enters(allowed.overrides());
        client.note(client.session.onOpened(Sdps.transport(), Conversation.SESSION, client.now));
        client.answers();
        client.note(client.session.onMediaConnected(TransportKind.TURN_UDP, client.now));
        return client;
    }

    static Conversation switched(String terms) {
        Conversation client = connected(settings(true), CONNECT, terms);
        client.note(client.session.onDataChannelsOpened(client.now));
        return client;
    }

    static Conversation switchedAs(String soraClient) {
        Conversation client = connected(settings(true),
                CONNECT.replace("}", ",\"sora_client\":\"" + soraClient + "\"}"), "");
        client.note(client.session.onDataChannelsOpened(client.now));
        return client;
    }

    private static Conversation led(Conversation client) {
        assertTrue(client.session.leadTo(THERE, client.now));
        return client.waits(20);
    }

    private static String sdp(Conversation client) {
        return client.last().get("sdp").textValue();
    }

    private static List<String> lines(String sdp, String beginning) {
        return sdp.lines().filter(line -> line.startsWith(beginning)).distinct().toList();
    }

    private static Conversation says(Conversation client, String answer) {
        return client.says(Conversation.message("re-answer", answer));
    }

    /** Answers as one who begins ICE anew. */
    private static Conversation follows(Conversation client) {
        return says(client, Sdps.answer(sdp(client)).replace("a=ice-ufrag:clie", "a=ice-ufrag:anew"));
    }

    private static Conversation stays(Conversation client) {
        client.note(client.session.stay(client.now));
        return client;
    }

    private static long offers(Conversation client) {
        return client.sentTypes().stream().filter("re-offer"::equals).count();
    }

    /** On the next node, whose clock is another. */
    private static Conversation arrives(Conversation client) {
        long now = 777_000_000_000L;
        return new Conversation(SignalingSession.resume(settings(true), client.only(Effect.Open.class).member(),
                client.session.state(client.now), THERE, 0, new Random(2), now), now);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"true | true | '' | READY | all", "false | true | '' | SWITCHED_OFF | relay",
            "true | false | '' | NEEDS_WEBSOCKET | relay", "true | true | ,\"turn_tcp_only\":true | NEEDS_TURN | relay",
            "true | true | ,\"turn_tls_only\":true | NEEDS_TURN | relay",
            "true | true | ,\"data_channel_signaling\":false | NEEDS_WEBSOCKET | relay"})
    void shouldLetGoAnyWayOnlyWhoCanMove(boolean moves, String ignores, String terms, Mobility mobility,
            String policy) {
        Conversation client = connected(settings(moves), CONNECT.replace("true}", ignores + "}"), terms);
        client.note(client.session.onDataChannelsOpened(client.now));

        assertEquals(policy, client.last().at("/config/iceTransportPolicy").textValue());
        assertEquals(mobility, client.session.mobility());
        assertEquals(mobility == Mobility.NEEDS_TURN, client.effects.contains(new Effect.RequireTurn()));
        assertEquals(mobility == Mobility.READY, client.session.leadTo(THERE, client.now));
    }

    @ParameterizedTest
    @CsvSource({"WebRTC Native Client Momo 2025.1.0 (abc1234), true, NO_ICE_RESTART, 0",
            "WebRTC Native Client Momo 2025.1.0 (abc1234), false, NEEDS_WEBSOCKET, 1",
            "Sora C++ SDK 2025.1.0, true, READY, 1", "'', true, READY, 1"})
    void shouldRestartIceOnlyForClientsThatSurviveIt(String name, boolean leavesWebSocket, Mobility mobility,
            int restarts) {
        Conversation client = connected(settings(true),
                CONNECT.replace("true}", leavesWebSocket + ",\"sora_client\":\"" + name + "\"}"), "");
        client.note(client.session.onDataChannelsOpened(client.now));

        for (Conversation each : leavesWebSocket ? List.of(client, arrives(client)) : List.of(client)) {
            assertEquals(mobility, each.session.mobility());
            assertEquals(leavesWebSocket, each.session.mobility().allowsStandby());
            each.plans(OfferPlan::withIceRestart);
            assertEquals(restarts, offers(each.waits(20)));
        }
    }

    @ParameterizedTest
    @CsvSource({"true, sendrecv, true, false, 2", "true, sendrecv, false, true, 2", "false, sendrecv, true, false, 1",
            "true, recvonly, true, false, 1", "true, sendrecv, false, false, 0", "true, sendonly, true, false, 0"})
    void shouldOfferBothKindsToSendrecvByTheSettingOfItsFirstNode(boolean setting, String role, boolean audio,
            boolean video, int tracks) {
        ClientDefaults defaults = new ClientDefaults(0, Codec.VP9, 500, 600, false, false, 2, true,
                SpotlightSettings.STANDARD, MediaOptions.STANDARD, true, ScalabilityMode.L1T1, setting,
                Optional.empty(), Optional.empty());
        Conversation client = connected(
                new SignalingSettings("2026.1.0", defaults, ConnectRules.STANDARD, true, false, true, true,
                        KeepAliveSettings.STANDARD, SignalingLimits.STANDARD),
                CONNECT.replace("sendrecv", role).replace("}", ",\"audio\":" + audio + ",\"video\":" + video + "}"),
                "");

        for (Conversation each : List.of(client, arrives(client))) {
            each.sees(ALICE, track(Sdps.ALICE, Codec.OPUS)).waits(20);
            assertEquals(tracks, offers(each) == 0 ? 0 : lines(sdp(each), "a=msid:").size());
        }
    }

    @Test
    void shouldEndAPauseForTheMoveAndRenewItIfTheClientStays() {
        Conversation client = switched("");
        client.plans(plan -> plan.withPaused(client.only(Effect.Negotiate.class).media().receives()));
        client.waits(20).answers();

        assertEquals("a=recvonly a=recvonly", PauseTest.directions(led(client)));
        assertEquals("a=inactive a=inactive", PauseTest.directions(stays(follows(client)).waits(20)));
    }

    @Test
    void shouldNotLeadAwayBeforeTheSwitchOrWhileIceBeginsAnew() {
        Conversation client = connected(settings(true), CONNECT, "");
        assertEquals(Mobility.NOT_YET, client.session.mobility());
        client.note(client.session.onDataChannelsOpened(client.now));

        client.plans(OfferPlan::withIceRestart);
        assertFalse(client.session.leadTo(THERE, client.now));
        assertFalse(client.waits(20).session.leadTo(THERE, client.now));

        assertTrue(follows(client).session.leadTo(THERE, client.now));
        assertFalse(client.session.leadTo(THERE, client.now), "to two nodes at once");
    }

    @Test
    void shouldOfferTheOtherNodesCredentialsWithTheCandidatesOfBoth() {
        Conversation client = switched("");
        String before = sdp(client);

        String offer = sdp(led(client));

        assertEquals(List.of("a=ice-ufrag:there"), lines(offer, "a=ice-ufrag"));
        assertEquals(THERE.ice(), client.only(Effect.OfferRestart.class).own());
        assertEquals(lines(before, "a=fingerprint"), lines(offer, "a=fingerprint"));
        assertEquals(Sdps.outline(before), Sdps.outline(offer));
        assertEquals(lines(before, "a=candidate").size() + 1, lines(offer, "a=candidate").size());
        assertTrue(lines(offer, "a=candidate").get(0).contains("192.0.2.99 41000"), offer);
        assertEquals(ANEW, follows(client).only(Effect.Follows.class).client());
        assertEquals(List.of(), client.all(Effect.Restart.class));
    }

    @Test
    void shouldWaitForTheAnswerToAnOfferThatIsOut() {
        Conversation client = led(switched("").sees(ALICE).waits(20));
        assertEquals(1, offers(client));

        assertEquals(List.of(), client.answers().all(Effect.Follows.class));

        assertEquals(ANEW, follows(client.waits(20)).only(Effect.Follows.class).client());
    }

    @Test
    void shouldOfferNothingElseUntilTheClientStays() {
        Conversation client = follows(led(switched(""))).sees(ALICE).waits(1_000);
        assertEquals(1, offers(client));

        stays(client).waits(20);

        assertEquals(new Effect.Restart(THERE.ice(), ANEW), client.only(Effect.Restart.class));
        assertEquals(2, offers(client));
        assertEquals(List.of("a=ice-ufrag:there"), lines(sdp(client), "a=ice-ufrag"), "ICE begins anew once");
        assertFalse(sdp(client).contains("192.0.2.99"));
    }

    @Test
    void shouldOfferNothingIfItStaysBeforeItWasTold() {
        Conversation client = switched("");
        assertTrue(client.session.leadTo(THERE, client.now));

        assertEquals(0, offers(stays(client).waits(1_000)));
        assertEquals(Mobility.READY, client.session.mobility());
    }

    @Test
    void shouldNotKeepAProbeThatTheMigrationOfferHasServed() {
        Conversation client = stays(follows(led(switched("").plans(OfferPlan::withProbe))));

        assertEquals(1, offers(client.sees(ALICE).sees().waits(20)));
    }

    @Test
    void shouldEndAProbedClientThatDoesNotAnswerTheMigrationOffer() {
        Conversation client = stays(led(switched("").plans(OfferPlan::withProbe)).waits(5_000)).waits(30_000);

        assertEquals(1, client.all(Effect.Close.class).size());
    }

    @Test
    void shouldTakeTheChecksOfAClientThatAnswersLate() {
        Conversation client = stays(led(switched("")).waits(5_000)).waits(60_000);
        assertEquals(List.of(), client.all(Effect.Close.class));
        assertEquals(Mobility.NOT_YET, client.session.mobility());

        follows(client);

        assertEquals(new Effect.Restart(THERE.ice(), ANEW), client.only(Effect.Restart.class));
        assertEquals(List.of(), client.all(Effect.Follows.class));
        assertEquals(Mobility.READY, client.session.mobility());
    }

    @Test
    void shouldEndWhoNeverAnswersOnceHeMissesSomebody() {
        Conversation client = stays(led(switched("")).waits(5_000)).sees(ALICE).waits(30_000);

        assertEquals(CloseReason.SIGNALING_TIMEOUT, client.only(Effect.Close.class).cause());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldPutAnswersToOlderOffersAside(int times) {
        Conversation client = switched("");
        String older = Sdps.answer(sdp(client));
        led(client.sees(ALICE));

        for (int i = 0; i < times; i++) {
            says(client, older);
        }
        assertEquals(List.of(), client.all(Effect.Close.class));
        assertEquals(List.of(), client.all(Effect.Follows.class));

        assertEquals(ANEW, follows(client).only(Effect.Follows.class).client());
        assertEquals(new Effect.Restart(THERE.ice(), ANEW), stays(client).only(Effect.Restart.class));
    }

    /** With other sections it cannot even be taken for the true one. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepWhoAnswersAnOlderOfferAndThenLate(boolean otherSections) {
        Conversation client = switched("");
        String older = Sdps.answer(sdp(client));
        stays(says(led(otherSections ? client.sees(ALICE) : client), older).waits(5_000));
        assertEquals(List.of(), client.all(Effect.Close.class));

        List<Effect.Restart> restarts = follows(client).all(Effect.Restart.class);

        assertEquals(new Effect.Restart(THERE.ice(), ANEW), restarts.get(restarts.size() - 1));
        assertEquals(List.of(), client.all(Effect.TellRefused.class));
        assertEquals(Mobility.READY, client.session.mobility());
    }

    @Test
    void shouldNotTakeTracksForRefusedByAnOlderAnswerThatComesAfterTheMove() {
        Conversation client = switched("");
        String older = Sdps.answer(sdp(client));

        follows(says(stays(led(client.sees(ALICE)).waits(5_000)), older));

        assertEquals(List.of(), client.all(Effect.TellRefused.class));
        assertEquals(new Effect.Restart(THERE.ice(), ANEW), client.only(Effect.Restart.class));
    }

    @Test
    void shouldGoOnWithAClientThatCannotBeginIceAnew() {
        Conversation client = stays(led(switched("")).answers().waits(5_000));

        assertEquals("clie", client.only(Effect.Restart.class).client().ufrag());
        assertEquals(2, offers(client.sees(ALICE).waits(20)));
        assertEquals(1, client.answers().all(Effect.Restart.class).size());
    }

    @Test
    void shouldLookForAPathThatWasLostMeanwhileIfTheClientStays() {
        Conversation client = follows(led(switched("")));
        client.plans(OfferPlan::withIceRestart);
        assertEquals(1, offers(client.waits(1_000)));

        assertEquals(2, offers(stays(client).waits(20)));
        assertNotEquals(List.of("a=ice-ufrag:there"), lines(sdp(client), "a=ice-ufrag"));
    }

    @Test
    void shouldCallNobodyBackWhoHasEnded() {
        Conversation client = follows(led(switched(""))).says("{\"type\":\"disconnect\"}");

        assertEquals(List.of(), client.session.stay(client.now));
    }

    @Test
    void shouldOfferOnTheNextNodeWhatTheFirstWouldHave() {
        Conversation client = follows(led(switched("").sees(ALICE).waits(20).answers()));
        Conversation there = arrives(client).waits(1_000);
        assertEquals(List.of(), there.effects);
        assertEquals(Mobility.READY, there.session.mobility());

        there.sees(BOB, track(Sdps.CAROL, Codec.OPUS)).waits(20);
        stays(client).sees(BOB, track(Sdps.CAROL, Codec.OPUS)).waits(20);

        Function<Conversation, List<String>> offered = one -> sdp(one).lines()
                .filter(line -> !line.startsWith("a=candidate")).toList();
        assertEquals(offered.apply(client), offered.apply(there));
        assertEquals(Label.SIGNALING, there.only(Effect.Send.class).label());
        assertEquals(2, follows(there).only(Effect.Negotiate.class).media().sends().size());
        assertEquals(List.of(), there.all(Effect.Connect.class));
    }

    @Test
    void shouldTellOnTheNextNodeThatTheLastSenderHasGoneMeanwhile() {
        Conversation client = follows(led(switched("").sees(ALICE).waits(20).answers())).sees();

        Conversation there = arrives(client).sees().waits(20);

        assertEquals(1, offers(there));
        assertEquals(List.of(), follows(there).only(Effect.Negotiate.class).media().sends());
    }

    @Test
    void shouldEndOnTheNextNodeWhenTheLifetimeIsOver() {
        Conversation there = arrives(follows(led(switched(",\"connection_lifetime\":600").waits(99_980))));

        assertEquals(List.of(), there.waits(499_999).all(Effect.Close.class));
        assertEquals(CloseReason.LIFETIME_EXPIRED, there.waits(1).only(Effect.Close.class).cause());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepToTheAuthWebhooksTermsOnTheNextNode(boolean on) {
        String method = "2025.2.0/PutSignalingNotifyMetadata";
        Conversation there = arrives(follows(led(switched(",\"signaling_notify\":" + on + ",\"rtc_stats\":" + on
                + ",\"signaling_notify_ice_connection_state\":" + on + ",\"rpc_methods\":["
                + (on ? "\"" + method + "\"" : "") + "]")))).waits(20);

        assertEquals(on, !there.session.onNotify("{}", there.now).isEmpty());
        assertEquals(on, !there.session.onIceStateNotify("{}", there.now).isEmpty());
        assertEquals(on, there.session.onDataChannelText(Label.RPC,
                "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"" + method + "\"}", there.now)
                .get(0) instanceof Effect.Call);
        assertEquals(on ? Set.of("req-stats") : Set.of(), Set.copyOf(there.waits(600_000).sentTypes()));
    }

    @Test
    void shouldNameNoPasswordInWhatMayBeLogged() {
        Conversation client = follows(led(switched("")));

        String told = THERE + " " + client.session.state(client.now) + stays(client).only(Effect.Restart.class);

        for (String secret : List.of(THERE.icePassword(), THERE.turnPassword(), ANEW.password())) {
            assertFalse(told.contains(secret), told);
        }
    }
}

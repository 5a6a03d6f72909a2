package starling.core.signaling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.core.signaling.Conversation.CONNECT;
import static starling.core.signaling.Conversation.ID;
import static starling.core.signaling.Conversation.SESSION;
import static starling.core.signaling.Conversation.answered;
import static starling.core.signaling.Conversation.connected;
import static starling.core.signaling.Conversation.message;
import static starling.core.signaling.Conversation.offered;
import static starling.core.signaling.Conversation.placed;
import static starling.core.signaling.Conversation.track;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.id.ChannelId;
import starling.core.media.Codec;
import starling.core.media.LocalTransport;
import starling.core.media.MediaKind;
import starling.core.media.SendTrack;
import starling.core.media.TransportKind;
import starling.core.member.CloseReason;
import starling.core.member.Member;
import starling.core.member.RemoteTrack;
import starling.core.sdp.Sdps;
import starling.core.terms.AuthAnswer;
import starling.core.terms.AuthVerdict;
import starling.core.terms.Overrides;
import starling.core.terms.SignalingSettings;

class SignalingSessionTest {
    private static final String RECVONLY = "{\"type\":\"connect\",\"role\":\"recvonly\",\"channel_id\":\"sora\"}";

    /** Chromium refuses an offer in which one payload type has two sets of parameters. */
    @Test
    void shouldLetTheClientsOwnVideoBeginWithABitRate() {
        String sdp = offered("{\"type\":\"connect\",\"role\":\"sendrecv\",\"channel_id\":\"sora\","
                + "\"video\":{\"codec_type\":\"VP8\",\"bit_rate\":500}}").last().get("sdp").textValue();

        assertTrue(sdp.contains("a=fmtp:120 x-google-start-bitrate=500\r\n"), sdp);
    }

    /** Old versions of the SDK fail without, if they were started with simulcast. */
    @ParameterizedTest
    @CsvSource({"Sora JavaScript SDK 2021.2.3, sendrecv, true", "Sora JavaScript SDK 2021.2.3, recvonly, false",
            "Sora C++ SDK 2025.1.0, sendrecv, false"})
    void shouldOfferAnEncodingToSendersWithTheJavaScriptSdk(String client, String role, boolean expected) {
        JsonNode offer = offered("{\"type\":\"connect\",\"channel_id\":\"sora\",\"role\":\"" + role
                + "\",\"sora_client\":\"" + client + "\"}").last();

        assertEquals(expected ? "[{\"active\":true}]" : "", offer.path("encodings").toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"sendrecv | true | true", "sendonly | true | {\"rid\":\"r0\"}",
            "recvonly | false | true", "sendonly | false | true,\"video\":false"})
    void shouldOfferThreeEncodingsToSimulcastSenders(String role, boolean sends, String simulcast) {
        Conversation client = answered("{\"type\":\"connect\",\"channel_id\":\"sora\",\"role\":\"" + role
                + "\",\"simulcast\":" + simulcast + "}");

        JsonNode offer = client.last();
        assertTrue(offer.get("simulcast").booleanValue());
        assertEquals(sends
                ? "[{\"rid\":\"r0\",\"active\":true,\"scaleResolutionDownBy\":4.0,\"scalabilityMode\":\"L1T1\"},"
                        + "{\"rid\":\"r1\",\"active\":true,\"scaleResolutionDownBy\":2.0,\"scalabilityMode\":\"L1T1\"},"
                        + "{\"rid\":\"r2\",\"active\":true,\"scaleResolutionDownBy\":1.0,\"scalabilityMode\":\"L1T1\"}]"
                : "", offer.path("encodings").toString());
        assertEquals(sends, offer.get("sdp").textValue().contains("a=simulcast:recv r0;r1;r2\r\n"));
        assertEquals(sends ? List.of("r0", "r1", "r2") : List.of(),
                client.only(Effect.Negotiate.class).media().receives().stream()
                        .flatMap(track -> track.rids().stream()).toList());
    }

    @Test
    void shouldAskWhereTheChannelIs() {
        Conversation client = new Conversation().says(CONNECT);

        assertEquals(List.of(new Effect.Find(new ChannelId("sora"), false)), client.effects);
    }

    @Test
    void shouldSayWhenTheClientWasRedirectedHere() {
        Conversation client = new Conversation().says(CONNECT.replace("}", ",\"redirect\":true}"));

        assertTrue(client.only(Effect.Find.class).redirected());
    }

    @Test
    void shouldRedirectAndClose() {
        Conversation client = new Conversation().says(CONNECT);

        client.note(client.session.onPlaced(new Placement.RedirectTo("wss://b.example/signaling"), client.now));

        assertEquals("{\"type\":\"redirect\",\"location\":\"wss://b.example/signaling\"}",
                client.only(Effect.Send.class).json());
        assertEquals("1000 REDIRECTED", client.end());
    }

    @ParameterizedTest
    @EnumSource(value = CloseReason.class, names = {"BLOCKED_NEW_SESSION", "BLOCKED_NEW_CONNECTION",
            "CLUSTER_NO_MAJORITY", "CHANNEL_UNAVAILABLE", "CONNECTION_LIMIT"})
    void shouldCloseWhenRefused(CloseReason reason) {
        Conversation client = new Conversation().says(CONNECT);

        client.note(client.session.onPlaced(new Placement.Refused(reason), client.now));

        assertEquals("4490 " + reason.name().replace('_', '-'), client.end());
    }

    @Test
    void shouldAdmitTheMemberBeforeAnythingIsSent() {
        Conversation client = placed(CONNECT);

        Member member = client.only(Effect.Open.class).member();
        assertEquals(ID, member.connectionId());
        assertEquals(ID.value(), member.clientId().value());
        assertEquals(ID.value(), member.bundleId().value());
        assertEquals(List.of(), client.sent());
    }

    @Test
    void shouldOfferWithTheFieldsTheSdksNeed() {
        ObjectNode offer = offered(CONNECT).last();

        assertEquals("offer", offer.get("type").textValue());
        assertEquals("2026.1.0", offer.get("version").textValue());
        assertEquals("sora", offer.get("channel_id").textValue());
        assertEquals(SESSION.value(), offer.get("session_id").textValue());
        for (String key : List.of("client_id", "bundle_id", "connection_id")) {
            assertEquals(ID.value(), offer.get(key).textValue());
        }
        assertEquals("{\"audio\":\"audio_0\",\"video\":\"video_1\"}", offer.get("mid").toString());
        assertEquals("OPUS", offer.get("audio_codec_type").textValue());
        assertEquals("VP9", offer.get("video_codec_type").textValue());
        assertEquals(500, offer.get("video_bit_rate").intValue());
        for (String key : List.of("audio", "video")) {
            assertTrue(offer.get(key).booleanValue());
        }
        for (String key : List.of("simulcast", "simulcast_multicodec", "spotlight", "data_channel_signaling",
                "ignore_disconnect_websocket")) {
            assertTrue(offer.get(key).isBoolean() && !offer.get(key).booleanValue(), key);
        }
        assertEquals("[]", offer.get("data_channels").toString());
        assertFalse(offer.has("encodings"));
        assertFalse(offer.has("metadata"));
    }

    @Test
    void shouldOfferOnlyTheRelay() {
        JsonNode config = offered(CONNECT).last().get("config");

        assertEquals(
                "{\"iceServers\":[{\"urls\":[\"turn:127.0.0.1:40000?transport=udp\"],\"username\":\"user\","
                        + "\"credential\":\"secret\"}],\"iceTransportPolicy\":\"relay\"}",
                config.toString());
    }

    @Test
    void shouldNameAPolicyWithoutARelay() {
        LocalTransport relayed = Sdps.transport();
        Conversation client = placed(CONNECT);
        client.note(client.session.onOpened(new LocalTransport(relayed.iceUfrag(), relayed.icePassword(),
                relayed.fingerprint(), relayed.candidates(), List.of(), "", ""), SESSION, client.now));

        assertEquals("{\"iceServers\":[],\"iceTransportPolicy\":\"all\"}", client.last().get("config").toString());
    }

    @Test
    void shouldOfferAReceiverNoMid() {
        assertEquals("{}", offered(RECVONLY).last().get("mid").toString());
    }

    @Test
    void shouldHandTheAnswerToTheMediaSession() {
        Conversation client = offered(CONNECT);
        client.effects.removeIf(effect -> !(effect instanceof Effect.Send));

        client.answers();

        assertEquals(List.of(Effect.Send.class, Effect.Connect.class, Effect.Negotiate.class),
                client.effects.stream().map(Object::getClass).toList());
        assertEquals("clie", client.only(Effect.Connect.class).remote().iceUfrag());
        assertEquals(2, client.only(Effect.Negotiate.class).media().receives().size());
    }

    @Test
    void shouldAnnounceTheMemberWhenItsMediaIsUp() {
        Conversation client = answered(CONNECT);

        client.note(client.session.onMediaConnected(TransportKind.TURN_UDP, client.now));
        client.note(client.session.onMediaConnected(TransportKind.TURN_UDP, client.now));

        Effect.Connected connected = client.only(Effect.Connected.class);
        assertEquals(SESSION, connected.session());
        assertEquals(TransportKind.TURN_UDP, connected.transport());
    }

    /** A hundred people come within ten seconds. */
    @Test
    void shouldNotOfferForEachWhoComesIntoALargeRoom() {
        Conversation client = connected();
        List<RemoteTrack> tracks = new ArrayList<>();
        int answered = 0;
        for (int person = 100; person < 200; person++) {
            tracks.add(track(Sdps.connection(person), Codec.OPUS));
            tracks.add(track(Sdps.connection(person), Codec.VP8));
            client.sees(tracks.toArray(RemoteTrack[]::new)).waits(100);
            if (client.sentTypes().size() > answered) {
                client.answers();
                answered = client.sentTypes().size();
            }
        }
        client.waits(2_000);

        assertTrue(answered <= 22, answered + " re-offers");
        String last = client.last().get("sdp").textValue();
        assertEquals(100, last.split("m=video").length - 2, "pictures of others in the last one");
    }

    @Test
    void shouldGatherChangesIntoOneReOffer() {
        Conversation client = connected();

        client.sees(track(Sdps.ALICE, Codec.OPUS)).waits(2)
                .sees(track(Sdps.ALICE, Codec.OPUS), track(Sdps.BOB, Codec.VP8)).waits(4);

        assertEquals(List.of("re-offer"), client.sentTypes());
        assertEquals(4, client.last().get("sdp").textValue().split("m=").length - 1);
    }

    @Test
    void shouldKeepOneOfferOutstanding() {
        Conversation client = connected();
        client.sees(track(Sdps.ALICE, Codec.VP8)).waits(10);

        client.sees(track(Sdps.ALICE, Codec.VP8), track(Sdps.BOB, Codec.VP8)).waits(1000);
        assertEquals(List.of("re-offer"), client.sentTypes());

        client.answers().waits(10);
        assertEquals(List.of("re-offer", "re-offer"), client.sentTypes());
    }

    @Test
    void shouldNegotiateTheRemoteTracksThatWereAnswered() {
        Conversation client = connected();
        client.sees(track(Sdps.ALICE, Codec.OPUS), track(Sdps.ALICE, Codec.H264)).waits(10).answers();

        List<SendTrack> sends = client.only(Effect.Negotiate.class).media().sends();

        assertEquals(List.of(Codec.OPUS, Codec.H264), sends.stream().map(SendTrack::codec).toList());
        assertEquals(List.of(), client.all(Effect.Connect.class));
    }

    /** Who takes part in video alone, and whose browser lacks the codec of whoever came first. */
    @Test
    void shouldKeepAViewerWhoCannotPlayEverybody() {
        Conversation client = answered(CONNECT.replace("sendrecv", "recvonly").replace("}", ",\"audio\":false}"));
        client.sees(track(Sdps.ALICE, Codec.H265)).waits(10).answersWithout(Codec.H265);
        client.sees(track(Sdps.ALICE, Codec.H265), track(Sdps.BOB, Codec.VP8)).waits(10);
        client.effects.removeIf(Effect.Negotiate.class::isInstance);

        client.answersWithout(Codec.H265);

        assertEquals(List.of(Sdps.BOB), client.only(Effect.Negotiate.class).media().sends().stream()
                .map(track -> track.source().connection()).toList());
        assertEquals(new Effect.TellRefused(Sdps.ALICE, Codec.H265), client.only(Effect.TellRefused.class));
        assertEquals(List.of(), client.all(Effect.Close.class));
    }

    @Test
    void shouldOfferTracksKnownEarlyRightAfterTheFirstAnswer() {
        Conversation client = placed(CONNECT);
        client.sees(track(Sdps.ALICE, Codec.VP8));
        client.note(client.session.onOpened(Sdps.transport(), SESSION, client.now));
        assertFalse(client.last().get("sdp").textValue().contains(Sdps.ALICE.value()));

        client.waits(100).answers().waits(10);

        assertEquals(List.of("offer", "re-offer"), client.sentTypes());
        assertTrue(client.last().get("sdp").textValue().contains(Sdps.ALICE.value()));
    }

    @Test
    void shouldNotOfferForWhatCameAndWent() {
        Conversation client = connected();

        client.sees(track(Sdps.ALICE, Codec.VP8)).waits(2).sees().waits(100);

        assertEquals(List.of(), client.sentTypes());
    }

    @Test
    void shouldNotOfferTheClientItsOwnTracksNorKindsItDoesNotWant() {
        Conversation client = answered(CONNECT.replace("}", ",\"video\":false}"));
        client.effects.clear();

        client.sees(track(ID, Codec.OPUS), track(Sdps.ALICE, Codec.VP8)).waits(100);

        assertEquals(List.of(), client.sentTypes());
    }

    @Test
    void shouldOfferNothingToASender() {
        Conversation client = answered(CONNECT.replace("sendrecv", "sendonly"));
        client.effects.clear();

        client.sees(track(Sdps.ALICE, Codec.VP8)).waits(100);

        assertEquals(List.of(), client.sentTypes());
    }

    @Test
    void shouldSendNotifyAtOnce() {
        Conversation client = connected();

        client.note(client.session.onNotify("{\"type\":\"notify\"}", client.now));

        assertEquals(List.of("notify"), client.sentTypes());
    }

    @Test
    void shouldSendPushAfterAReOfferThatIsDue() {
        Conversation client = connected();

        client.note(client.session.onPush("{\"type\":\"push\"}", client.now));
        client.sees(track(Sdps.ALICE, Codec.VP8));
        client.note(client.session.onPush("{\"type\":\"push\"}", client.now));
        client.waits(10);

        assertEquals(List.of("push", "re-offer", "push"), client.sentTypes());
    }

    @Test
    void shouldSendNoPushBeforeTheOffer() {
        Conversation client = placed(CONNECT);

        client.note(client.session.onPush("{\"type\":\"push\"}", client.now));
        client.waits(10_000);

        assertEquals(List.of(), client.sentTypes());
    }

    @Test
    void shouldSendNotifyAfterTheReOfferItBelongsTo() {
        Conversation client = connected();
        client.sees(track(Sdps.ALICE, Codec.VP8));

        client.note(client.session.onNotify("{\"type\":\"notify\"}", client.now));
        client.waits(10);

        assertEquals(List.of("re-offer", "notify"), client.sentTypes());
    }

    @Test
    void shouldNotHoldNotifyBackUntilAReAnswer() {
        Conversation client = connected();
        client.sees(track(Sdps.ALICE, Codec.VP8)).waits(10);

        client.note(client.session.onNotify("{\"type\":\"notify\"}", client.now));

        assertEquals(List.of("re-offer", "notify"), client.sentTypes());
    }

    @Test
    void shouldSendNothingBeforeTheOffer() {
        Conversation client = placed(CONNECT);

        client.note(client.session.onNotify("{\"type\":\"notify\"}", client.now));
        client.waits(10_000);

        assertEquals(List.of(), client.sentTypes());
    }

    @Test
    void shouldPingEveryFiveSecondsAndAskForStatsEveryMinute() {
        Conversation client = connected();
        for (int i = 0; i < 120; i++) {
            client.waits(1000).says("{\"type\":\"pong\"}");
        }

        List<Boolean> stats = client.sent().stream().map(ping -> ping.get("stats").booleanValue()).toList();
        assertEquals(24, stats.size());
        assertEquals(List.of(11, 23),
                IntStream.range(0, 24).filter(stats::get).boxed().toList());
    }

    @Test
    void shouldPassOnOneReportForEachTimeItHasAsked() {
        String report = "{\"type\":\"pong\",\"stats\":[{\"id\":\"%s\",\"type\":\"codec\"}]}";
        Conversation client = connected().says(report.formatted("early"));
        assertEquals(List.of(), client.effects);
        for (int i = 0; i < 61; i++) {
            client.waits(1000).says("{\"type\":\"pong\"}");
        }

        client.says(report.formatted("a")).says(report.formatted("again"));

        assertEquals("[{\"id\":\"a\",\"type\":\"codec\"}]", client.only(Effect.Stats.class).reports().toString());
    }

    /** Who looks for the cause of a frozen picture cannot wait for the next minute; the application is told as often as always. */
    @Test
    void shouldAskAtOnceWhenSomebodyWantsToKnow() {
        Conversation client = connected();

        assertTrue(client.session.askForStats(client.now));
        client.waits(0).says("{\"type\":\"pong\",\"stats\":[{\"id\":\"a\"}]}");

        assertTrue(client.sent().get(0).get("stats").booleanValue());
        assertFalse(client.only(Effect.Stats.class).due());
        for (int i = 0; i < 60; i++) {
            client.waits(1000).says("{\"type\":\"pong\",\"stats\":[{\"id\":\"b\"}]}");
        }
        assertEquals(List.of(false, true), client.all(Effect.Stats.class).stream().map(Effect.Stats::due).toList());
    }

    /** The item {@code rtc_stats} of the auth webhook. */
    @Test
    void shouldNotAskWhoseStatisticsTheApplicationDoesNotWant() {
        Conversation client = new Conversation().says(CONNECT);
        client.enters(((AuthVerdict.Allowed) AuthAnswer.read("{\"allowed\":true,\"rtc_stats\":false}").verdict())
                .overrides());
        client.note(client.session.onOpened(Sdps.transport(), SESSION, client.now));
        client.answers().note(client.session.onMediaConnected(TransportKind.TURN_UDP, client.now));
        client.effects.clear();
        for (int i = 0; i < 130; i++) {
            client.waits(1000).says("{\"type\":\"pong\",\"stats\":[{\"id\":\"a\",\"type\":\"codec\"}]}");
        }

        assertEquals(26, client.sent().size());
        assertFalse(client.session.askForStats(client.now));
        assertTrue(client.sent().stream().noneMatch(ping -> ping.get("stats").booleanValue()));
        assertEquals(List.of(), client.all(Effect.Stats.class));
    }

    @Test
    void shouldTakeAPongWithoutStats() {
        Conversation client = connected().says("{\"type\":\"pong\"}").says("{\"type\":\"pong\",\"stats\":[]}");

        assertEquals(List.of(), client.effects);
    }

    @Test
    void shouldCloseAfterAMinuteWithoutPong() {
        Conversation client = connected().waits(59_900);
        assertEquals(List.of(), client.all(Effect.Close.class));

        assertEquals("4490 SIGNALING-TIMEOUT", client.waits(200).end());
    }

    @Test
    void shouldCloseWhenTheClientDoesNotConnectInTime() {
        assertEquals("4490 SIGNALING-TIMEOUT", new Conversation().waits(30_000).end());
    }

    @Test
    void shouldCloseWhenNobodyPlacesTheChannelInTime() {
        assertEquals("4490 CHANNEL-UNAVAILABLE", new Conversation().says(CONNECT).waits(25_000).end());
    }

    @Test
    void shouldCloseWhenTheMediaSessionDoesNotOpenInTime() {
        assertEquals("4490 CHANNEL-UNAVAILABLE", placed(CONNECT).waits(70_000).end());
    }

    @Test
    void shouldCloseWhenTheOfferIsNotAnswered() {
        assertEquals("4490 SIGNALING-TIMEOUT", offered(CONNECT).waits(30_000).end());
    }

    @Test
    void shouldCloseWhenTheMediaDoesNotComeUp() {
        Conversation client = offered(CONNECT);
        client.note(client.session.onMediaReached(client.now));
        client.answers();

        assertEquals("4490 SIGNALING-TIMEOUT", client.waits(30_000).end());
        assertEquals(List.of(), client.all(Effect.TellSilence.class));
    }

    @Test
    void shouldNameThePortsThatTheClientHasNotReached() {
        Conversation client = placed(CONNECT);
        LocalTransport node = Sdps.transport();
        client.note(client.session.onOpened(new LocalTransport(node.iceUfrag(), node.icePassword(), node.fingerprint(),
                node.candidates(), List.of("turn:127.0.0.1:40000?transport=udp", "turn:[::1]:3478?transport=tcp",
                        "turns:a.example.com:443?transport=tcp"),
                "user", "secret"), SESSION, client.now));
        client.answers().waits(9_000);
        assertEquals(List.of(), client.all(Effect.TellSilence.class));

        client.waits(2_000);

        assertEquals(List.of("udp 127.0.0.1:40000", "tcp [::1]:3478", "tls a.example.com:443"),
                client.only(Effect.TellSilence.class).ports());
        assertEquals("4490 MEDIA-NOT-REACHED udp 127.0.0.1:40000, tcp [::1]:3478, tls a.example.com:443",
                client.waits(19_000).end());
        client.only(Effect.TellSilence.class);
    }

    @Test
    void shouldCloseWhenAReOfferIsNotAnswered() {
        Conversation client = connected().sees(track(Sdps.ALICE, Codec.VP8));
        for (int i = 0; i < 29; i++) {
            client.waits(1000).says("{\"type\":\"pong\"}");
        }
        assertEquals(List.of(), client.all(Effect.Close.class));

        assertEquals("4490 SIGNALING-TIMEOUT", client.waits(2000).end());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"type\":\"disconnect\",\"reason\":\"NO-ERROR\"}", "{\"type\":\"disconnect\"}"})
    void shouldCloseOnDisconnect(String disconnect) {
        assertEquals("1000 TYPE-DISCONNECT", connected().says(disconnect).says(disconnect).end());
        assertEquals("1000 TYPE-DISCONNECT", offered(CONNECT).says(disconnect).end());
    }

    @Test
    void shouldSpeakByWebSocketToBeginWith() {
        Conversation client = connected();

        client.note(client.session.onNotify("{}", client.now));
        client.note(client.session.onPush("{}", client.now));
        client.waits(5000);

        assertEquals(List.of(Label.WEBSOCKET, Label.WEBSOCKET, Label.WEBSOCKET),
                client.all(Effect.Send.class).stream().map(Effect.Send::label).toList());
    }

    @Test
    void shouldEndOnceWhateverComesAfterwards() {
        Conversation client = connected().says("{\"type\":\"disconnect\"}");

        client.note(client.session.onEnded(CloseReason.SERVER_SHUTDOWN, client.now));
        client.note(client.session.onSignalingClosed(client.now));
        client.note(client.session.onEnded(CloseReason.ICE_CONNECTION_STATE_FAILED, client.now));
        client.note(client.session.onProtocolError(client.now));
        client.note(client.session.onNotify("{}", client.now));
        client.note(client.session.onEnded(CloseReason.DISCONNECTED_API, "x", client.now));
        client.sees(track(Sdps.ALICE, Codec.VP8)).says(CONNECT).says("nonsense").waits(100_000);

        assertEquals("1000 TYPE-DISCONNECT", client.end());
        assertEquals(Long.MAX_VALUE, client.session.nextDeadlineNanos());
    }

    @Test
    void shouldCloseOnShutdown() {
        Conversation client = connected();
        client.note(client.session.onEnded(CloseReason.SERVER_SHUTDOWN, client.now));

        assertEquals("1000 SERVER-SHUTDOWN", client.end());
    }

    @Test
    void shouldCloseWhenTheMediaPathDies() {
        Conversation client = connected();
        client.note(client.session.onEnded(CloseReason.ICE_CONNECTION_STATE_FAILED, client.now));

        assertEquals("4490 ICE-CONNECTION-STATE-FAILED", client.end());
    }

    @Test
    void shouldTellTheReasonOfARequestedDisconnect() {
        Conversation client = connected();
        client.note(client.session.onEnded(CloseReason.DISCONNECTED_API, "x".repeat(200), client.now));

        assertEquals("1000 " + "x".repeat(123), client.end());
    }

    @Test
    void shouldCutAReasonBetweenCharacters() {
        Conversation client = connected();
        client.note(client.session.onEnded(CloseReason.DISCONNECTED_API, "\uD83D\uDE00".repeat(50), client.now));

        assertEquals("1000 " + "\uD83D\uDE00".repeat(30), client.end());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"hello | 4490 INVALID-JSON", "[] | 4490 INVALID-JSON",
            "'' | 4490 INVALID-JSON", "{} | 4490 INVALID-JSON type", "{\"type\":5} | 4490 INVALID-JSON type",
            "{\"type\":null} | 4490 INVALID-JSON type",
            "{\"type\":\"connect\",\"type\":\"connect\"} | 4490 INVALID-JSON",
            "{\"type\":\"connect\"}{} | 4490 INVALID-JSON", "{\"type\":\"answer\"} | 4490 INVALID-CONNECT type",
            "{\"type\":\"nonsense\"} | 4490 INVALID-CONNECT type",
            "{\"type\":\"connect\"} | 4490 INVALID-CONNECT role"})
    void shouldRefuseABadFirstMessage(String frame, String end) {
        assertEquals(end, new Conversation().says(frame).end());
    }

    @Test
    void shouldRefuseDeepNesting() {
        String deep = CONNECT.replace("}", ",\"metadata\":" + "[".repeat(5000) + "]".repeat(5000) + "}");

        assertEquals("4490 INVALID-JSON", new Conversation().says(deep).end());
    }

    @Test
    void shouldRefuseAFrameThatIsTooLarge() {
        String large = CONNECT.replace("}", ",\"metadata\":\"" + "x".repeat(SignalingSession.MAX_FRAME_BYTES) + "\"}");

        assertEquals("4490 INVALID-JSON", new Conversation().says(large).end());
    }

    @Test
    void shouldRefuseABinaryFrame() {
        Conversation client = connected();
        client.note(client.session.onProtocolError(client.now));

        assertEquals("4490 INVALID-JSON", client.end());
    }

    @Test
    void shouldRefuseASecondConnect() {
        assertEquals("4490 INVALID-CONNECT type", connected().says(CONNECT).end());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{\"type\":\"answer\"}", "{\"type\":\"answer\",\"sdp\":5}",
            "{\"type\":\"answer\",\"sdp\":\"v=0\"}", "{\"type\":\"answer\",\"sdp\":\"\"}"})
    void shouldRefuseAnAnswerThatIsNone(String frame) {
        assertEquals("4490 INVALID-JSON sdp", offered(CONNECT).says(frame).end());
    }

    @Test
    void shouldIgnoreAnAnswerNobodyWaitsFor() {
        Conversation client = connected();

        client.says(message("re-answer", "v=0")).says(message("answer", "v=0"));

        assertEquals(List.of(), client.effects);
    }

    @Test
    void shouldRefuseStatsThatAreNoArray() {
        assertEquals("4490 INVALID-JSON stats", connected().says("{\"type\":\"pong\",\"stats\":{}}").end());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"type\":\"candidate\",\"candidate\":\"candidate:1 1 udp 1 1.2.3.4 5 typ host\"}",
            "{\"type\":\"candidate\"}", "{\"type\":\"update\",\"sdp\":\"x\"}", "{\"type\":\"e2ee\"}",
            "{\"type\":\"stats\",\"reports\":[]}"})
    void shouldIgnoreWhatItDoesNotNeed(String frame) {
        assertEquals(List.of(), connected().says(frame).effects);
    }

    @Test
    void shouldIgnoreAnswersOfItsOwnerThatComeTooLate() {
        Conversation client = connected();

        client.note(client.session.onPlaced(new Placement.Here(), client.now));
        client.note(client.session.onOpened(Sdps.transport(), SESSION, client.now));

        assertEquals(List.of(), client.effects);
    }

    @Test
    void shouldNotSendNotifyWhereItIsOff() {
        SignalingSettings off = Conversation.settings(Conversation.settings().connect(), false);
        Conversation client = new Conversation(off).says(CONNECT).enters(Overrides.NONE);
        client.note(client.session.onOpened(Sdps.transport(), SESSION, client.now));
        client.answers().effects.clear();

        client.note(client.session.onNotify("{}", client.now));

        assertEquals(List.of(), client.effects);
    }

    @Test
    void shouldOfferAllTracksOfAMember() {
        Member member = placed(CONNECT).only(Effect.Open.class).member();

        assertEquals(List.of(MediaKind.AUDIO, MediaKind.VIDEO),
                member.tracks().stream().map(track -> track.source().kind()).toList());
        assertEquals(List.of(), placed(RECVONLY).only(Effect.Open.class).member().tracks());
    }
}

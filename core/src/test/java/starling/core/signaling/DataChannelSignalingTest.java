package starling.core.signaling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.core.signaling.Conversation.answered;
import static starling.core.signaling.Conversation.message;
import static starling.core.signaling.Conversation.offered;
import static starling.core.signaling.Conversation.track;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.media.Codec;
import starling.core.media.TransportKind;
import starling.core.member.CloseReason;
import starling.core.sdp.Sdps;
import starling.core.terms.AuthAnswerTest;

class DataChannelSignalingTest {
    private static final String KEEPING = connect("\"data_channel_signaling\":true");
    private static final String IGNORING = connect(
            "\"data_channel_signaling\":true,\"ignore_disconnect_websocket\":true");
    private static final String CHANNELS = "signaling sendrecv, notify recvonly, push recvonly, stats sendrecv, rpc sendrecv";

    private static String connect(String more) {
        return "{\"type\":\"connect\",\"role\":\"sendrecv\",\"channel_id\":\"sora\"," + more + "}";
    }

    /** Media is up, every data channel is open, and nothing is left from before. */
    private static Conversation switched(String connect) {
        Conversation client = answered(connect);
        client.note(client.session.onMediaConnected(TransportKind.TURN_UDP, client.now));
        client.note(client.session.onDataChannelsOpened(client.now));
        client.effects.clear();
        return client;
    }

    /** A re-offer went by WebSocket shortly before. */
    private static Conversation movedWithAnOfferUnanswered() {
        Conversation client = answered(IGNORING);
        client.note(client.session.onMediaConnected(TransportKind.TURN_UDP, client.now));
        client.effects.clear();
        client.sees(track(Sdps.ALICE, Codec.VP8)).waits(10);
        client.note(client.session.onDataChannelsOpened(client.now));
        return client;
    }

    private static List<String> ways(Conversation client) {
        return client.all(Effect.Send.class).stream().map(send -> send.label() + " " + Conversation.type(send))
                .toList();
    }

    @Test
    void shouldOfferEveryChannelWithADirection() {
        ObjectNode offer = offered(IGNORING).last();

        assertTrue(offer.get("data_channel_signaling").booleanValue());
        assertTrue(offer.get("ignore_disconnect_websocket").booleanValue());
        StringBuilder channels = new StringBuilder();
        offer.get("data_channels").forEach(channel -> {
            channels.append(channels.isEmpty() ? "" : ", ").append(channel.get("label").textValue()).append(' ')
                    .append(channel.get("direction").textValue());
            assertTrue(channel.get("compress").booleanValue());
        });
        assertEquals(CHANNELS, channels.toString());
        assertEquals("[]", offer.get("rpc_methods").toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"'' | false | false", "\"data_channel_signaling\":true | true | false",
            "\"ignore_disconnect_websocket\":true | false | false"})
    void shouldNotOutliveTheWebSocketWithoutDataChannels(String more, boolean signaling, boolean ignores) {
        ObjectNode offer = offered(connect(more.isEmpty() ? "\"audio\":true" : more)).last();

        assertEquals(signaling, offer.get("data_channel_signaling").booleanValue());
        assertEquals(ignores, offer.get("ignore_disconnect_websocket").booleanValue());
    }

    /** Own sections stay the first of their kind, and others' come behind. */
    @Test
    void shouldOfferASectionForDataChannelsBehindTheClientsOwn() {
        String sdp = offered(KEEPING).last().get("sdp").textValue();

        assertEquals(List.of("audio 9 recvonly audio_0", "video 9 recvonly video_1", "application 9 - 2"),
                Sdps.outline(sdp));
        assertTrue(sdp.contains("a=sctp-port:5000\r\na=max-message-size:262144\r\n"), sdp);
    }

    @Test
    void shouldTakeAClientThatOnlyWantsDataChannels() {
        Conversation client = answered(connect("\"data_channel_signaling\":true,\"audio\":false,\"video\":false"));

        Effect.Connect connect = client.only(Effect.Connect.class);
        assertEquals(5000, connect.remote().sctpPort());
        assertEquals(5, connect.dataChannels().size());
    }

    @Test
    void shouldOpenNoChannelForAClientThatDidNotAsk() {
        Effect.Connect connect = answered(connect("\"audio\":true")).only(Effect.Connect.class);

        assertEquals(0, connect.remote().sctpPort());
        assertEquals(List.of(), connect.dataChannels());
    }

    @Test
    void shouldSwitchOnceEveryChannelIsOpen() {
        Conversation client = answered(IGNORING);
        client.effects.clear();
        client.note(client.session.onDataChannelsOpened(client.now));
        client.note(client.session.onDataChannelsOpened(client.now));

        assertEquals("{\"type\":\"switched\",\"ignore_disconnect_websocket\":true}",
                client.only(Effect.Send.class).json());
        assertEquals(Label.WEBSOCKET, client.only(Effect.Send.class).label());
    }

    @Test
    void shouldSpeakByDataChannelFromThenOn() {
        Conversation client = switched(KEEPING);

        client.note(client.session.onNotify("{\"type\":\"notify\"}", client.now));
        client.note(client.session.onPush("{\"type\":\"push\"}", client.now));
        client.sees(track(Sdps.ALICE, Codec.VP8)).waits(10);

        assertEquals(List.of("NOTIFY notify", "PUSH push", "SIGNALING re-offer"), ways(client));
    }

    /** Whose WebSocket is kept hears there what is too large for a data channel, but neither calls nor questions for statistics. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldLeaveTheOtherWayToAWebSocketThatIsKept(boolean kept) {
        Conversation client = switched(kept ? KEEPING : IGNORING);

        client.note(client.session.onNotify("{\"type\":\"notify\"}", client.now));
        client.note(client.session.onPush("{\"type\":\"push\"}", client.now));
        client.sees(track(Sdps.ALICE, Codec.VP8)).waits(10);
        client.note(client.session.onDataChannelText(Label.RPC, "[]", client.now));

        assertEquals(List.of(kept, kept, kept, false),
                client.all(Effect.Send.class).stream().map(Effect.Send::orByWebSocket).toList());
    }

    /** A client closes its WebSocket when it hears that signaling has moved: what waited would be lost there. */
    @Test
    void shouldSendWhatWaitedForAReOfferByTheWayOfTheMoment() {
        Conversation client = answered(IGNORING);
        client.effects.clear();
        client.sees(track(Sdps.ALICE, Codec.VP8));
        client.note(client.session.onNotify("{\"type\":\"notify\"}", client.now));

        client.note(client.session.onDataChannelsOpened(client.now));
        client.waits(10);

        assertEquals(List.of("WEBSOCKET switched", "SIGNALING re-offer", "NOTIFY notify"), ways(client));
    }

    /** SDKs lose an answer that is ready while their channels are there and not yet open. */
    @Test
    void shouldRepeatAnOfferThatIsStillUnansweredAfterTheMove() {
        Conversation client = movedWithAnOfferUnanswered();

        client.waits(25_000);
        assertEquals(List.of("WEBSOCKET re-offer", "WEBSOCKET switched", "SIGNALING re-offer"), ways(client));

        client.answers();
        assertEquals(1, client.only(Effect.Negotiate.class).media().sends().size());
    }

    @Test
    void shouldNotRepeatAnOfferThatIsAnsweredAfterTheMove() {
        Conversation client = movedWithAnOfferUnanswered();

        client.waits(1000).answers().waits(25_000);

        assertEquals(List.of("WEBSOCKET re-offer", "WEBSOCKET switched"), ways(client));
    }

    /** Taken for one to the next offer it would say that the newcomer is not wanted. */
    @Test
    void shouldIgnoreTheSecondAnswerOfAClientThatWasOnlySlow() {
        Conversation client = movedWithAnOfferUnanswered().waits(4000);
        String answer = message("re-answer", Sdps.answer(client.last().get("sdp").textValue()));

        client.says(answer).sees(track(Sdps.ALICE, Codec.VP8), track(Sdps.BOB, Codec.VP8)).waits(500);
        client.says(answer).waits(1000).answers();

        assertEquals(List.of(1, 2), client.all(Effect.Negotiate.class).stream()
                .map(negotiated -> negotiated.media().sends().size()).toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldTakeAReAnswerByEitherWay(boolean byDataChannel) {
        Conversation client = switched(KEEPING).sees(track(Sdps.ALICE, Codec.VP8)).waits(10);
        String answer = message("re-answer", Sdps.answer(client.last().get("sdp").textValue()));

        client.note(byDataChannel
                ? client.session.onDataChannelText(Label.SIGNALING, answer, client.now)
                : client.session.onText(answer, client.now));

        assertEquals(1, client.only(Effect.Negotiate.class).media().sends().size());
    }

    @Test
    void shouldGoOnWithoutItsWebSocketIfToldSo() {
        Conversation client = switched(IGNORING);

        client.note(client.session.onSignalingClosed(client.now));
        client.waits(600_000);

        assertEquals(List.of(), client.all(Effect.Close.class));
        assertTrue(ways(client).stream().allMatch("STATS req-stats"::equals), ways(client).toString());
    }

    @Test
    void shouldEndWithItsWebSocketOtherwise() {
        Conversation client = switched(KEEPING);

        client.note(client.session.onSignalingClosed(client.now));

        assertEquals("1000 WEBSOCKET-CLOSED", client.end());
    }

    @Test
    void shouldEndWithItsWebSocketBeforeSignalingHasMoved() {
        Conversation client = answered(IGNORING);

        client.note(client.session.onSignalingClosed(client.now));

        assertEquals("1000 WEBSOCKET-CLOSED", client.end());
    }

    @Test
    void shouldPingRarelyAndAskForStatisticsByDataChannel() {
        Conversation client = switched(KEEPING);
        for (int i = 0; i < 4; i++) {
            client.waits(30_000).says("{\"type\":\"pong\"}");
        }

        assertEquals(List.of("WEBSOCKET ping", "WEBSOCKET ping", "STATS req-stats", "WEBSOCKET ping", "WEBSOCKET ping",
                "STATS req-stats"), ways(client));
        assertTrue(client.sent().stream().noneMatch(message -> message.path("stats").booleanValue()));
    }

    @Test
    void shouldEndWhenAWebSocketThatIsNeededSaysNothing() {
        assertEquals("4490 SIGNALING-TIMEOUT", switched(KEEPING).waits(61_000).end());
    }

    @Test
    void shouldTakeStatisticsThatItAskedFor() {
        Conversation client = switched(IGNORING).waits(60_000);
        String stats = "{\"type\":\"stats\",\"reports\":[{\"id\":\"a\"}]}";

        client.note(client.session.onDataChannelText(Label.STATS, stats, client.now));
        client.note(client.session.onDataChannelText(Label.STATS, stats, client.now));

        assertEquals("[{\"id\":\"a\"}]", client.only(Effect.Stats.class).reports().toString());
    }

    @Test
    void shouldAskAtOnceWhenSomebodyWantsToKnow() {
        Conversation client = switched(IGNORING);

        assertTrue(client.session.askForStats(client.now));

        assertEquals(List.of("STATS req-stats"), ways(client.waits(0)));
    }

    @ParameterizedTest
    @EnumSource(value = Label.class, names = {"SIGNALING", "STATS"})
    void shouldEndWithAClientThatSendsNoJson(Label label) {
        Conversation client = switched(IGNORING);

        client.note(client.session.onDataChannelText(label, "{", client.now));

        assertEquals("4490 INVALID-JSON", client.end());
    }

    @ParameterizedTest
    @EnumSource(value = Label.class, names = {"NOTIFY", "PUSH"})
    void shouldNotListenWhereOnlyTheServerSpeaks(Label label) {
        Conversation client = switched(IGNORING);

        client.note(client.session.onDataChannelText(label, "{\"type\":\"disconnect\"}", client.now));

        assertEquals(List.of(), client.effects);
    }

    /** Without a word first, SDKs take the end of their data channels for a fault. */
    @Test
    void shouldSayWhyItEndsBeforeItDoes() {
        Conversation client = switched(IGNORING);

        client.note(client.session.onEnded(CloseReason.DISCONNECTED_API, "DISCONNECTED-API", client.now));

        assertEquals("{\"type\":\"close\",\"code\":1000,\"reason\":\"DISCONNECTED-API\"}",
                client.only(Effect.Send.class).json());
        assertEquals(Label.SIGNALING, client.only(Effect.Send.class).label());
        assertEquals("1000 DISCONNECTED-API", client.end());
    }

    @Test
    void shouldSayNothingToAClientThatLeavesByItself() {
        Conversation client = switched(IGNORING);
        String disconnect = "{\"type\":\"disconnect\",\"reason\":\"NO-ERROR\"}";

        client.note(client.session.onDataChannelText(Label.SIGNALING, disconnect, client.now));
        client.note(client.session.onText(disconnect, client.now));

        assertEquals(List.of(), client.all(Effect.Send.class));
        assertEquals("1000 TYPE-DISCONNECT", client.end());
        assertEquals("\"NO-ERROR\"", client.session.disconnectReason().toString());
    }

    @Test
    void shouldEndWhenTheClientClosesItsChannels() {
        Conversation client = switched(IGNORING);

        client.note(client.session.onDataChannelsClosed(true, client.now));

        assertEquals("1000 DATA-CHANNEL-CLOSED", client.end());
    }

    /** Whoever made up the label: it is the client's own, or the application's. */
    @Test
    void shouldNameTheLabelThatTheClientDoesNotRead() {
        Conversation client = switched(IGNORING);

        client.note(client.session.onMessagesUnread("#chat", client.now));

        assertEquals("{\"type\":\"close\",\"code\":4490,\"reason\":\"DATA-CHANNEL-UNREAD #chat\"}",
                client.only(Effect.Send.class).json());
        assertEquals("4490 DATA-CHANNEL-UNREAD #chat", client.end());
    }

    /** Messages come as soon as their channel is open, the others may not be yet. */
    @Test
    void shouldEndWithWhoDoesNotReadBeforeAllChannelsAreOpen() {
        Conversation client = answered(IGNORING);

        client.note(client.session.onMessagesUnread("#" + "x".repeat(254), client.now));

        assertEquals("4490 DATA-CHANNEL-UNREAD #" + "x".repeat(102), client.end());
    }

    @Test
    void shouldGoOnByWebSocketWithAClientThatNeverOpenedThem() {
        Conversation client = answered(IGNORING);
        client.effects.clear();

        client.note(client.session.onDataChannelsClosed(true, client.now));
        client.note(client.session.onPush("{\"type\":\"push\"}", client.now));

        assertEquals(List.of("WEBSOCKET push"), ways(client));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldTellOfTheStateOfIceOnlyWhoIsToHear(boolean asked) {
        Conversation client = new Conversation().says(IGNORING)
                .enters(AuthAnswerTest.allowed("\"signaling_notify_ice_connection_state\":" + asked));
        client.note(client.session.onOpened(Sdps.transport(), Conversation.SESSION, client.now));
        client.effects.clear();

        client.note(client.session.onIceStateNotify("{\"type\":\"notify\"}", client.now));

        assertEquals(asked ? 1 : 0, client.all(Effect.Send.class).size());
    }
}

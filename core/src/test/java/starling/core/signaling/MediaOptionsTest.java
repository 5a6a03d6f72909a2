package starling.core.signaling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.client.ClientQuirks;
import starling.core.conf.SettingsReader;
import starling.core.datachannel.DataChannels;
import starling.core.media.Codec;
import starling.core.media.HeaderExtension;
import starling.core.media.MediaKind;
import starling.core.media.MediaOptions;
import starling.core.media.MediaOptions.SenderRed;
import starling.core.media.NegotiatedMedia;
import starling.core.media.PlayoutDelay;
import starling.core.media.SendTrack;
import starling.core.media.TrackKey;
import starling.core.sdp.ClientOffer;
import starling.core.sdp.CodecFormat;
import starling.core.sdp.Negotiation;
import starling.core.sdp.OpusParameters;
import starling.core.sdp.OwnMedia;
import starling.core.sdp.PlayerAnswer;
import starling.core.sdp.Sdps;
import starling.core.terms.AuthAnswer;
import starling.core.terms.AuthAnswerTest;

/** How audio repair, the playout delay and the capture time are negotiated. */
class MediaOptionsTest {
    private static final Map<TrackKey, CodecFormat> ALICE = Map.of(new TrackKey(Sdps.ALICE, MediaKind.AUDIO),
            CodecFormat.standard(Codec.OPUS));

    private static Negotiation negotiation(MediaOptions options) {
        OwnMedia own = new OwnMedia(List.of(OpusParameters.STANDARD.withBitRate(32).format()), true, true, 500, false,
                List.of(), options, false);
        Negotiation negotiation = new Negotiation(Sdps.transport(), own, ClientQuirks.UNKNOWN, new Random(1));
        negotiation.update(ALICE);
        return negotiation;
    }

    private static List<String> audioFormats(String sdp) {
        return sdp.lines().filter(line -> line.startsWith("m=audio")).map(line -> line.replaceFirst(".*SAVPF ", ""))
                .toList();
    }

    private static String sdp(Conversation client) {
        return client.last().get("sdp").textValue();
    }

    /** Chromium leaves the NACK out of its answer. */
    @Test
    void shouldOfferRedBehindEachOpusAndNackWhateverTheAnswerSays() {
        Negotiation negotiation = negotiation(MediaOptions.STANDARD);
        String offer = negotiation.offer();
        assertEquals(List.of("109 63", "98 62"), audioFormats(offer));
        assertTrue(offer.contains("a=rtcp-fb:98 nack\r\na=rtpmap:62 red/48000/2\r\na=fmtp:62 98/98\r\n"), offer);

        NegotiatedMedia media = negotiation.answer(Sdps.answer(offer).replaceAll("a=rtcp-fb:\\d+ nack\r\n", ""))
                .orElseThrow().media();

        assertEquals(List.of(63, 62),
                List.of(media.receives().get(0).redPayloadType(), media.sends().get(0).redPayloadType()));
        assertTrue(media.receives().get(0).feedback().nack() && media.sends().get(0).nack());
    }

    @Test
    void shouldKeepPlainOpusForAClientWithoutRed() {
        Negotiation negotiation = negotiation(MediaOptions.STANDARD);

        NegotiatedMedia media = negotiation.answer(Sdps.answer(negotiation.offer()).replaceAll("a=.*:6[23] .*\r\n", ""))
                .orElseThrow().media();

        assertEquals(0, media.receives().get(0).redPayloadType() + media.sends().get(0).redPayloadType());
        assertFalse(negotiation.protectAudio(true), "a re-offer would change nothing");
    }

    @Test
    void shouldOfferNothingThatIsTurnedOff() throws Exception {
        MediaOptions off = SettingsReader.read("""
                audio_nack = false
                audio_red_to_receivers = false
                audio_red_from_senders = never
                rtp_hdrext_abs_capture_time = false
                """, "1").settings().signaling().defaults().options();

        assertEquals(List.of(), negotiation(off).offer().lines()
                .filter(line -> line.matches(".*(nack|red/|capture|playout).*")).toList());
    }

    @ParameterizedTest
    @CsvSource({"149, true", "199, false"})
    void shouldKeepTheLargestOffersWithinADataChannelMessage(int senders, boolean withOptions) {
        Negotiation negotiation = negotiation(MediaOptions.STANDARD.with(Optional.of(new PlayoutDelay(0, 0))));
        Map<TrackKey, CodecFormat> tracks = new HashMap<>();
        for (int i = 0; i < senders; i++) {
            tracks.put(new TrackKey(Sdps.connection(i), MediaKind.AUDIO), CodecFormat.standard(Codec.OPUS));
            tracks.put(new TrackKey(Sdps.connection(i), MediaKind.VIDEO), CodecFormat.standard(Codec.H264));
        }
        negotiation.update(tracks);

        String message = ServerMessages.reOffer(negotiation.offer());

        assertTrue(message.length() <= DataChannels.MAX_MESSAGE_BYTES, message.length() + " bytes");
        assertEquals(withOptions, message.contains("red/48000"));
    }

    @Test
    void shouldTurnRedOffForAMoveAndOnAgainAfterIt() {
        Negotiation here = negotiation(new MediaOptions(true, true, SenderRed.ALWAYS, true, Optional.empty()));
        assertEquals("63 109", audioFormats(here.offer()).get(0));

        String towards = here.offerTowards(Sdps.transport());
        assertEquals("109 63", audioFormats(towards).get(0));
        here.answer(Sdps.answer(towards));

        Negotiation there = new Negotiation(Sdps.transport(), here.state(), ClientQuirks.UNKNOWN);
        assertTrue(there.protectAudio(false));
        assertEquals("63 109", audioFormats(there.offer()).get(0));
    }

    @ParameterizedTest
    @CsvSource({"false, 109", "true, 63 109"})
    void shouldWithdrawEncryptedRedForGoodUnlessTheClientIsMarked(boolean marked, String formats) {
        MediaOptions always = new MediaOptions(true, true, SenderRed.ALWAYS, true, Optional.empty());
        Negotiation here = new Negotiation(Sdps.transport(), new OwnMedia(List.of(OpusParameters.STANDARD.format()),
                false, false, 500, false, List.of(), always, false, marked, true), ClientQuirks.UNKNOWN, new Random(1));
        assertEquals(marked, here.answer(Sdps.answer(here.offer())).orElseThrow().media().encrypted());

        here.onEncryptedRed();

        assertEquals(!marked, here.protectAudio(true));
        Negotiation there = new Negotiation(Sdps.transport(), here.state(), ClientQuirks.UNKNOWN);
        there.protectAudio(true);
        assertEquals(List.of(formats), audioFormats(there.offer()));
    }

    @Test
    void shouldReOfferWithoutRedThatTheClientEncrypts() {
        Conversation client = Conversation.answered(Conversation.CONNECT);
        client.plans(plan -> plan.withLossyUplink(true));

        client.waits(20).plans(OfferPlan::withEncryptedRed); // media may overtake the answer

        assertEquals("109", audioFormats(sdp(client.answers().waits(20))).get(0));
    }

    @ParameterizedTest
    @CsvSource({"sendrecv, '', true", "sendonly, Sora JavaScript SDK 2026.1.0, true",
            "sendonly, Sora C SDK 2024.1.0, false"})
    void shouldAskALossySenderForRedIfItKnowsReOffers(String role, String sdk, boolean asked) {
        Conversation client = Conversation.answered(
                Conversation.CONNECT.replace("sendrecv", role).replace("}", ",\"sora_client\":\"" + sdk + "\"}"));

        client.plans(plan -> plan.withLossyUplink(true));
        assertEquals(asked, client.waits(20).sentTypes().contains("re-offer"));

        if (asked) {
            assertEquals(List.of("63 109"), audioFormats(sdp(client)));
            client.answers().plans(plan -> plan.withLossyUplink(false));
            assertEquals(List.of("109 63"), audioFormats(sdp(client.waits(20))));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "playout_delay_min_delay":0,"playout_delay_max_delay":0       | 0   | 0
            "playout_delay_min_delay":400                                 | 400 | 10000
            "playout_delay_max_delay":40950                               | 0   | 40950
            """)
    void shouldSetThePlayoutDelayOfReceivedVideo(String items, int min, int max) {
        Conversation client = new Conversation().says(Conversation.CONNECT).enters(AuthAnswerTest.allowed(items));
        client.note(client.session.onOpened(Sdps.transport(), Conversation.SESSION, client.now));

        client.answers().sees(Conversation.track(Sdps.ALICE, Codec.OPUS), Conversation.track(Sdps.ALICE, Codec.VP8))
                .waits(20).answers();

        List<Effect.Negotiate> negotiated = client.all(Effect.Negotiate.class);
        assertEquals(List.of(Optional.empty(), Optional.of(new PlayoutDelay(min, max))),
                negotiated.get(negotiated.size() - 1).media().sends().stream().map(SendTrack::playoutDelay).toList());
        assertEquals(List.of(), AuthAnswer.read("{\"allowed\":true," + items + "}").ignored());
    }

    @ParameterizedTest
    @CsvSource({"-1, 100", "200, 100", "0, 40960", "0.5, 100", "true, 100"})
    void shouldLetInAndNameAPlayoutDelayThatIsNoRange(String min, String max) {
        AuthAnswer answer = AuthAnswer.read(
                "{\"allowed\":true,\"playout_delay_min_delay\":" + min + ",\"playout_delay_max_delay\":" + max + "}");

        assertEquals("", answer.problem());
        assertEquals(List.of("playout_delay_min_delay", "playout_delay_max_delay"), answer.ignored());
    }

    @Test
    void shouldAnswerAWhepPlayerWithItsOwnRedAndPlayoutDelay() {
        OwnMedia own = new OwnMedia(List.of(), true, true, 0, false, List.of(),
                MediaOptions.STANDARD.with(Optional.of(new PlayoutDelay(400, 400))), false);

        String offer = Sdps.player(Codec.OPUS, Codec.VP8) + "a=extmap:12 " + HeaderExtension.PLAYOUT_DELAY.uri()
                + "\r\n";

        PlayerAnswer answer = ClientOffer.parse(offer).orElseThrow().play(own, Sdps.transport(), Sdps.ALICE)
                .orElseThrow();

        assertEquals(List.of("111 63"), audioFormats(answer.sdp()));
        assertEquals(63, answer.tracks().get(0).redPayloadType());
        assertEquals(own.options().playoutDelay(), answer.tracks().get(1).playoutDelay());
    }
}

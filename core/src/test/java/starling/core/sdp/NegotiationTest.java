package starling.core.sdp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.core.sdp.Sdps.ALICE;
import static starling.core.sdp.Sdps.BOB;
import static starling.core.sdp.Sdps.CAROL;
import static starling.core.sdp.Sdps.answer;
import static starling.core.sdp.Sdps.answerWithout;
import static starling.core.sdp.Sdps.negotiation;
import static starling.core.sdp.Sdps.outline;
import static starling.core.sdp.Sdps.receiver;
import static starling.core.sdp.Sdps.sender;
import static starling.core.sdp.Sdps.tracks;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import starling.core.client.ClientQuirks;
import starling.core.id.ConnectionId;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.RemoteTransport;
import starling.core.media.SendTrack;
import starling.core.media.TrackKey;

class NegotiationTest {
    /** Of video alone. */
    private static final OwnMedia VIEWER = new OwnMedia(List.of(), false, true, 500);

    private static String round(Negotiation negotiation) {
        String offer = negotiation.offer();
        assertTrue(negotiation.answer(answer(offer)).isPresent());
        return offer;
    }

    private static String round(Negotiation negotiation, Map<TrackKey, CodecFormat> wanted) {
        assertTrue(negotiation.update(wanted));
        return round(negotiation);
    }

    @Test
    void shouldOfferOnlyTheOwnSectionsFirst() {
        Negotiation negotiation = negotiation(sender(Codec.OPUS, Codec.VP9));

        assertEquals(List.of("audio 9 recvonly audio_0", "video 9 recvonly video_1"), outline(negotiation.offer()));
        assertEquals(Optional.of("audio_0"), negotiation.ownMid(MediaKind.AUDIO));
        assertEquals(Optional.of("video_1"), negotiation.ownMid(MediaKind.VIDEO));
    }

    @Test
    void shouldOfferAReceiverOneInactiveSectionPerWantedKind() {
        Negotiation negotiation = negotiation(receiver());

        assertEquals(List.of("audio 9 inactive 0", "video 9 inactive 1"), outline(negotiation.offer()));
        assertEquals(Optional.empty(), negotiation.ownMid(MediaKind.AUDIO));
    }

    /** It carries the transport, and no browser refuses audio for its codec. */
    @Test
    void shouldBeginWithAudioWhetherOrNotTheClientWantsAny() {
        OwnMedia camera = new OwnMedia(List.of(CodecFormat.standard(Codec.H265)), false, false, 500);

        assertEquals(List.of("audio 9 inactive 0", "video 9 inactive 1"), outline(negotiation(VIEWER).offer()));
        assertEquals(List.of("audio 9 inactive 0", "video 9 recvonly video_1"), outline(negotiation(camera).offer()));
        assertEquals(List.of("audio 9 inactive 0"),
                outline(negotiation(new OwnMedia(List.of(), true, false, 500)).offer()));
        assertEquals(List.of("application 9 - 0"),
                outline(negotiation(new OwnMedia(List.of(), false, false, 0, true, List.of())).offer()));
    }

    @Test
    void shouldShowAViewerOfVideoAloneWhomItsBrowserCanPlay() {
        Negotiation negotiation = negotiation(VIEWER);
        round(negotiation);
        assertTrue(negotiation.update(tracks(ALICE, Codec.H265)));
        Answer alone = negotiation.answer(answerWithout(negotiation.offer(), Codec.H265)).orElseThrow();
        assertTrue(negotiation.update(tracks(ALICE, Codec.H265, BOB, Codec.VP8)));

        Answer both = negotiation.answer(answerWithout(negotiation.offer(), Codec.H265)).orElseThrow();

        assertEquals(List.of(new RefusedTrack(Optional.of(ALICE), Codec.H265)), alone.refused());
        assertEquals(List.of(), both.refused());
        assertEquals(List.of(BOB), senders(both));
    }

    @Test
    void shouldShowARefusedSenderWhoChangesTheCodec() {
        Negotiation negotiation = negotiation(VIEWER);
        round(negotiation);
        negotiation.update(tracks(ALICE, Codec.H265, BOB, Codec.AV1));
        assertEquals(List.of(),
                senders(negotiation.answer(answerWithout(negotiation.offer(), Codec.H265, Codec.AV1)).orElseThrow()));
        assertTrue(negotiation.update(tracks(ALICE, Codec.VP9, BOB, Codec.AV1)));

        Answer answer = negotiation.answer(answerWithout(negotiation.offer(), Codec.H265, Codec.AV1)).orElseThrow();

        assertEquals(List.of(ALICE), senders(answer));
    }

    @Test
    void shouldKeepASenderWhoseBrowserLacksItsOwnCodec() {
        Negotiation negotiation = negotiation(
                new OwnMedia(List.of(CodecFormat.standard(Codec.H265)), false, true, 500));
        Answer first = negotiation.answer(answerWithout(negotiation.offer(), Codec.H265)).orElseThrow();
        assertTrue(negotiation.update(tracks(BOB, Codec.VP8)));

        Answer second = negotiation.answer(answerWithout(negotiation.offer(), Codec.H265)).orElseThrow();

        assertEquals(List.of(new RefusedTrack(Optional.empty(), Codec.H265)), first.refused());
        assertEquals(List.of(), second.refused());
        assertEquals(List.of(BOB), senders(second));
    }

    @Test
    void shouldNotCallATrackRefusedThatThePageHasPaused() {
        Negotiation negotiation = negotiation(VIEWER);
        round(negotiation);
        negotiation.update(tracks(ALICE, Codec.VP8));

        Answer paused = negotiation.answer(answer(negotiation.offer()).replace("a=recvonly", "a=inactive"))
                .orElseThrow();

        assertEquals(List.of(), paused.media().sends());
        assertEquals(List.of(), paused.refused());
    }

    /** Its transport is up, and ICE tells whether it stays so. */
    @Test
    void shouldTakeARefusalOfEverythingOnceTheTransportIsKnown() {
        Negotiation negotiation = negotiation(VIEWER);
        String nothing = answer(negotiation.offer()).replace(" 9 UDP", " 0 UDP");
        assertTrue(negotiation.answer(nothing).isEmpty());
        RemoteTransport transport = negotiation.answer(answer(negotiation.offer())).orElseThrow().transport();
        negotiation.update(tracks(ALICE, Codec.VP8));

        Answer refusal = negotiation.answer(answer(negotiation.offer()).replace(" 9 UDP", " 0 UDP")).orElseThrow();

        assertEquals(transport, refusal.transport());
        assertEquals(List.of(), refusal.media().sends());
        assertTrue(negotiation.answer("v=0\r\n").isEmpty());
    }

    private static List<ConnectionId> senders(Answer answer) {
        return answer.media().sends().stream().map(track -> track.source().connection()).toList();
    }

    @Test
    void shouldAddOneSectionPerRemoteTrackBehindTheOwnOnes() {
        Negotiation negotiation = negotiation(sender(Codec.OPUS, Codec.VP9));
        round(negotiation);

        String offer = round(negotiation, tracks(ALICE, Codec.OPUS, ALICE, Codec.VP8));

        assertEquals(
                List.of("audio 9 recvonly audio_0", "video 9 recvonly video_1", "audio 9 sendonly 2",
                        "video 9 sendonly 3"),
                outline(offer));
        assertTrue(offer.contains("\r\na=msid:" + ALICE + " " + ALICE + "-audio\r\n"), offer);
        assertTrue(offer.contains("\r\na=msid:" + ALICE + " " + ALICE + "-video\r\n"), offer);
    }

    @Test
    void shouldGiveEachTrackOfAViewerANewMid() {
        Negotiation negotiation = negotiation(receiver());
        round(negotiation);

        assertEquals(List.of("audio 9 inactive 0", "video 9 inactive 1", "audio 9 sendonly 2", "video 9 sendonly 3"),
                outline(round(negotiation, tracks(ALICE, Codec.OPUS, ALICE, Codec.VP8))));
        round(negotiation, Map.of());
        assertEquals(List.of("audio 9 inactive 0", "video 9 inactive 1", "audio 9 sendonly 4", "video 0 inactive 3"),
                outline(round(negotiation, tracks(BOB, Codec.OPUS))));
    }

    @Test
    void shouldKeepFirefoxsEndedSectionsInTheBundleAlsoAfterAMigration() {
        Negotiation here = negotiation(sender(Codec.OPUS));
        here.answer(answer(here.offer()).replace("o=- ", "o=mozilla...THIS_IS_SDPARTA-99.0 "));
        round(here, tracks(ALICE, Codec.VP8));
        assertEquals(4000, here.state().standbys(), "how released nodes mark Firefox");
        Negotiation there = new Negotiation(Sdps.transport(), here.state(), ClientQuirks.UNKNOWN);

        for (Negotiation negotiation : List.of(here, there)) {
            String offer = round(negotiation, Map.of());
            assertEquals(List.of("audio 9 recvonly audio_0", "video 9 inactive 1"), outline(offer));
            assertTrue(offer.contains("a=group:BUNDLE audio_0 1"), offer);
            assertEquals(Optional.empty(), negotiation.standbyCredentials());
        }
    }

    @Test
    void shouldStopTheSectionOfATrackThatHasGone() {
        Negotiation negotiation = negotiation(sender(Codec.OPUS));
        round(negotiation);
        round(negotiation, tracks(ALICE, Codec.VP8));

        String offer = round(negotiation, Map.of());

        assertEquals(List.of("audio 9 recvonly audio_0", "video 0 inactive 1"), outline(offer));
        assertTrue(offer.contains("\r\na=group:BUNDLE audio_0\r\n"), offer);
    }

    @Test
    void shouldUseAStoppedSectionAgainUnderANewMid() {
        Negotiation negotiation = negotiation(sender(Codec.OPUS));
        round(negotiation);
        round(negotiation, tracks(ALICE, Codec.VP8));
        round(negotiation, Map.of());

        String offer = round(negotiation, tracks(BOB, Codec.H264));

        assertEquals(List.of("audio 9 recvonly audio_0", "video 9 sendonly 2"), outline(offer));
        assertTrue(offer.contains("\r\na=group:BUNDLE audio_0 2\r\n"), offer);
    }

    @Test
    void shouldNotUseASectionForAnotherTrackInTheSameOffer() {
        Negotiation negotiation = negotiation(sender(Codec.OPUS));
        round(negotiation);
        round(negotiation, tracks(ALICE, Codec.VP8));

        String offer = round(negotiation, tracks(BOB, Codec.VP8));

        assertEquals(List.of("audio 9 recvonly audio_0", "video 0 inactive 1", "video 9 sendonly 2"), outline(offer));
    }

    @Test
    void shouldNotGrowWhilePeopleComeAndGo() {
        Negotiation negotiation = negotiation(sender(Codec.OPUS, Codec.VP9));
        round(negotiation);
        for (int i = 0; i < 50; i++) {
            round(negotiation, tracks(ALICE, Codec.OPUS, ALICE, Codec.VP8, BOB, Codec.OPUS, BOB, Codec.AV1));
            round(negotiation, tracks(BOB, Codec.OPUS, BOB, Codec.AV1));
            round(negotiation, tracks(CAROL, Codec.VP9));
            round(negotiation, Map.of());
        }

        String offer = round(negotiation, tracks(ALICE, Codec.OPUS));

        assertTrue(outline(offer).size() <= 7, outline(offer).toString());
        assertTrue(offer.length() < 6000, offer);
    }

    @Test
    void shouldKeepTheMidOfASectionThatTheClientWillNotStop() {
        Negotiation negotiation = negotiation(sender(Codec.OPUS));
        round(negotiation);
        round(negotiation, tracks(ALICE, Codec.VP8));
        negotiation.update(Map.of());
        String firefox = answer(negotiation.offer().replace("m=video 0 ", "m=video 9 "));
        assertTrue(negotiation.answer(firefox).isPresent());

        String offer = round(negotiation, tracks(BOB, Codec.VP8));

        assertEquals(List.of("audio 9 recvonly audio_0", "video 9 sendonly 1"), outline(offer));
    }

    @Test
    void shouldNotOfferAgainWhatTheClientRefused() {
        Negotiation negotiation = negotiation(sender(Codec.OPUS));
        round(negotiation);
        Map<TrackKey, CodecFormat> wanted = tracks(ALICE, Codec.H265);
        negotiation.update(wanted);
        String refusal = answer(negotiation.offer()).replace("m=video 9 ", "m=video 0 ");

        assertEquals(List.of(), negotiation.answer(refusal).orElseThrow().media().sends());
        assertFalse(negotiation.update(wanted));
    }

    @Test
    void shouldOfferARefusedTrackInAnotherFormat() {
        Negotiation negotiation = negotiation(sender(Codec.OPUS));
        round(negotiation);
        negotiation.update(tracks(ALICE, Codec.H265));
        negotiation.answer(answer(negotiation.offer()).replace("m=video 9 ", "m=video 0 "));

        String offer = round(negotiation, tracks(ALICE, Codec.VP8));

        assertEquals(List.of("audio 9 recvonly audio_0", "video 9 sendonly 2"), outline(offer));
    }

    @Test
    void shouldNotOfferWhenNothingChanges() {
        Negotiation negotiation = negotiation(sender(Codec.OPUS));
        round(negotiation);
        round(negotiation, tracks(ALICE, Codec.VP8));

        assertFalse(negotiation.update(tracks(ALICE, Codec.VP8)));
    }

    @Test
    void shouldGiveEveryTrackItsOwnSsrcsForEver() {
        Negotiation negotiation = negotiation(receiver());
        round(negotiation);
        negotiation.update(tracks(ALICE, Codec.VP8));
        SendTrack first = send(negotiation);
        negotiation.update(Map.of());
        round(negotiation);
        negotiation.update(tracks(ALICE, Codec.VP8));

        SendTrack second = send(negotiation);

        assertNotEquals(first.mid(), second.mid());
        assertNotEquals(first.media().ssrc(), second.media().ssrc());
        assertNotEquals(first.rtx().ssrc(), second.rtx().ssrc());
    }

    private static SendTrack send(Negotiation negotiation) {
        return negotiation.answer(answer(negotiation.offer())).orElseThrow().media().sends().get(0);
    }

    @Test
    void shouldCountItsOffersInTheOriginLine() {
        Negotiation negotiation = negotiation(sender(Codec.OPUS));
        String first = round(negotiation).split("\r\n")[1];
        String second = round(negotiation, tracks(ALICE, Codec.VP8)).split("\r\n")[1];

        assertTrue(first.matches("o=- [0-9]+ 0 IN IP4 127\\.0\\.0\\.1"), first);
        assertEquals(first.replace(" 0 IN", " 1 IN"), second);
    }

    @Test
    void shouldBoundTheSectionsOfOneClient() {
        Negotiation negotiation = negotiation(receiver());
        round(negotiation);
        Map<TrackKey, CodecFormat> wanted = new LinkedHashMap<>();
        for (int i = 0; i < 2 * SectionPlan.MAX_SECTIONS; i++) {
            wanted.putAll(tracks(Sdps.connection(100 + i), Codec.VP8));
        }

        String offer = round(negotiation, wanted);

        assertEquals(SectionPlan.MAX_SECTIONS, outline(offer).size());
    }

    @Test
    void shouldMarkOnlyFirefoxsTransportAsSendingChecksOnce() {
        for (String user : List.of("-", "mozilla...THIS_IS_SDPARTA-99.0")) {
            Negotiation any = Sdps.negotiation(Sdps.receiver());
            Answer read = any.answer(answer(any.offer()).replace("o=-", "o=" + user)).orElseThrow();

            assertEquals(!user.equals("-"), read.transport().sendsChecksOnce());
        }
    }
}

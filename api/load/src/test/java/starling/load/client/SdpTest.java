package starling.load.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import starling.core.cert.Fingerprint;
import starling.core.ice.IceCredentials;
import starling.core.media.Codec;
import starling.core.media.HeaderExtension;
import starling.core.media.MediaKind;
import starling.load.media.Downlink;
import starling.load.media.TrackPlan;

class SdpTest {
    private static final String OFFER = """
            v=0
            o=- 1 1 IN IP4 127.0.0.1
            s=-
            t=0 0
            a=group:BUNDLE audio-a video-a 2 3
            m=audio 9 UDP/TLS/RTP/SAVPF 109
            c=IN IP4 0.0.0.0
            a=ice-ufrag:abcd
            a=ice-pwd:0123456789012345678901
            a=fingerprint:sha-256 AA:BB
            a=setup:actpass
            a=mid:audio-a
            a=extmap:1 urn:ietf:params:rtp-hdrext:sdes:mid
            a=extmap:4 urn:ietf:params:rtp-hdrext:ssrc-audio-level
            a=recvonly
            a=rtcp-mux
            a=rtpmap:109 opus/48000/2
            a=fmtp:109 minptime=10;useinbandfec=1
            a=candidate:1 1 udp 2130706431 127.0.0.1 40000 typ host
            m=video 9 UDP/TLS/RTP/SAVPF 120 121
            a=mid:video-a
            a=recvonly
            a=rtpmap:120 VP8/90000
            a=rtcp-fb:120 nack
            a=rtcp-fb:120 nack pli
            a=rtpmap:121 rtx/90000
            a=fmtp:121 apt=120
            m=video 0 UDP/TLS/RTP/SAVPF 120
            a=mid:2
            a=inactive
            a=rtpmap:120 VP8/90000
            m=audio 9 UDP/TLS/RTP/SAVPF 109
            a=mid:3
            a=sendonly
            a=rtpmap:109 opus/48000/2
            a=ssrc:77 cname:x
            """;
    private static final IceCredentials OWN = new IceCredentials("mine", "own-password");

    @Test
    void shouldKeepAStandbysCandidatesApart() {
        OfferSdp offer = OfferSdp.parse(OFFER.replace("a=candidate:1",
                "a=candidate:standby1x0 1 udp 2130708479 127.0.0.2 40000 typ host\na=candidate:1"));

        assertEquals(OfferSdp.parse(OFFER).candidates(), offer.candidates());
        assertEquals(new OfferSdp.Standby("standby1x0", new InetSocketAddress("127.0.0.2", 40_000)),
                offer.standby().orElseThrow());
    }

    @Test
    void shouldReadWhatAClientNeeds() {
        OfferSdp offer = OfferSdp.parse(OFFER);

        assertEquals(new IceCredentials("abcd", "0123456789012345678901"), offer.ice());
        assertEquals(new Fingerprint("sha-256", "AA:BB"), offer.fingerprint());
        assertEquals(List.of(new InetSocketAddress("127.0.0.1", 40_000)), offer.candidates());
        assertEquals(List.of("audio-a", "video-a", "2", "3"),
                offer.sections().stream().map(OfferSdp.Section::mid).toList());
        assertEquals(Map.of(HeaderExtension.MID, 1, HeaderExtension.AUDIO_LEVEL, 4),
                offer.sections().get(0).extensions());
        assertTrue(offer.sections().get(2).unused());
    }

    @Test
    void shouldCheckTheCandidatesOfBothNodesInOneAddressFamily() {
        OfferSdp offer = OfferSdp.parse(OFFER.replaceAll("a=candidate.*\\R", "").replaceFirst("a=mid:audio-a", """
                a=candidate:1 1 udp 3 127.0.0.2 2 typ host
                a=candidate:2 1 udp 2 ::1 2 typ host
                a=candidate:3 1 udp 1 127.0.0.1 1 typ host
                a=mid:audio-a"""));

        assertEquals(List.of(new InetSocketAddress("127.0.0.2", 2), new InetSocketAddress("127.0.0.1", 1)),
                offer.candidatesLikeFirst());
    }

    @Test
    void shouldSendOnTheFirstSectionsOfferedForThat() {
        AnswerSdp answers = new AnswerSdp(OWN, new Fingerprint("sha-256", "CC"),
                Map.of(MediaKind.AUDIO, 10L, MediaKind.VIDEO, 11L), false);

        String answer = answers.answer(OfferSdp.parse(OFFER));

        String[] sections = answer.split("(?m)^m=");
        assertEquals(5, sections.length);
        assertTrue(sections[0].contains("a=group:BUNDLE audio-a video-a 3\r\n"), sections[0]);
        assertTrue(sections[1].contains("a=sendonly\r\n") && sections[1].contains("a=ssrc:10 cname:"), sections[1]);
        assertTrue(sections[1].contains("a=setup:active\r\n") && sections[1].contains("a=ice-ufrag:mine\r\n"));
        assertTrue(sections[2].contains("a=sendonly\r\n") && sections[2].contains("a=ssrc:11 cname:"), sections[2]);
        assertTrue(sections[2].contains("a=rtcp-fb:120 nack pli\r\n") && !sections[2].contains("rtx"), sections[2]);
        assertTrue(sections[3].startsWith("video 0 "), sections[3]);
        assertTrue(sections[4].contains("a=recvonly\r\n") && !sections[4].contains("a=ssrc:"), sections[4]);
        assertEquals("video-a", answers.own().get(MediaKind.VIDEO).mid());
        assertEquals(120, answers.own().get(MediaKind.VIDEO).payloadType());
    }

    @Test
    void shouldAcceptRedAndRtxLikeABrowser() {
        AnswerSdp answers = new AnswerSdp(OWN, new Fingerprint("sha-256", "CC"), Map.of(MediaKind.VIDEO, 11L), false);
        answers.acceptAll();
        OfferSdp offer = OfferSdp.parse(OFFER.replace("SAVPF 109\na=mid:3",
                "SAVPF 109 63\na=rtpmap:63 red/48000/2\na=mid:3")
                + "m=video 9 UDP/TLS/RTP/SAVPF 98 99\na=mid:4\na=sendonly\na=rtpmap:98 VP8/90000\na=fmtp:99 apt=98\n");

        String[] sections = answers.answer(offer).split("(?m)^m=");

        assertTrue(sections[2].contains("a=fmtp:121 apt=120\r\n") && sections[2].contains("a=ssrc-group:FID 11 14\r\n"),
                sections[2]);
        assertTrue(sections[4].contains("SAVPF 109 63\r\n") && sections[4].contains("a=rtpmap:63 red/"), sections[4]);
        assertEquals(99, TransportPlan.line(0, offer).repairPayloadType());
    }

    @Test
    void shouldSendEachTrackOnce() {
        AnswerSdp answers = new AnswerSdp(OWN, new Fingerprint("sha-256", "CC"), Map.of(MediaKind.AUDIO, 10L),
                false);

        String answer = answers.answer(OfferSdp.parse(OFFER.replace("a=sendonly", "a=recvonly")));

        assertEquals(2, answer.split("a=sendonly").length, answer);
        assertEquals("audio-a", answers.own().get(MediaKind.AUDIO).mid());
    }

    @Test
    void shouldSendTheEncodingsThatTheServerTakes() {
        AnswerSdp answers = new AnswerSdp(OWN, new Fingerprint("sha-256", "CC"), Map.of(MediaKind.VIDEO, 11L),
                false);

        String answer = answers.answer(OfferSdp.parse(OFFER.replace("a=rtcp-fb:120 nack pli\n", """
                a=rtcp-fb:120 nack pli
                a=extmap:7 urn:ietf:params:rtp-hdrext:sdes:rtp-stream-id
                a=rid:r0 recv
                a=rid:r1 recv
                a=rid:r2 recv
                a=simulcast:recv r0;r1;~r2
                """)));

        String section = answer.split("(?m)^m=")[2];
        assertTrue(section.startsWith("video 9 UDP/TLS/RTP/SAVPF 120 121\r\n"), section);
        assertTrue(section.contains("a=rtpmap:121 rtx/90000\r\na=fmtp:121 apt=120\r\n"), section);
        assertTrue(
                section.contains("a=rid:r0 send\r\na=rid:r1 send\r\na=rid:r2 send\r\na=simulcast:send r0;r1;~r2\r\n"),
                section);
        assertFalse(section.contains("a=ssrc:"), section);
        List<TrackPlan> tracks = TransportPlan.tracks(
                new ClientOptions.Sent(1_600, 30, Codec.VP8, 3, false), answers.own());
        assertEquals(List.of("0 100 11", "1 400 12"),
                tracks.stream().map(t -> t.encoding() + " " + t.kbps() + " " + t.ssrc()).toList(), "the third pauses");
    }

    /** A server sends repeats to find out what a line carries, and numbers packets for those who report about them. */
    @Test
    void shouldTakeRepeatsOnAThinLine() {
        OfferSdp offer = OfferSdp.parse("""
                v=0
                a=ice-ufrag:abcd
                a=ice-pwd:0123456789012345678901
                a=fingerprint:sha-256 AA:BB
                m=video 9 UDP/TLS/RTP/SAVPF 120 121
                a=mid:2
                a=extmap:3 http://www.ietf.org/id/draft-holmer-rmcat-transport-wide-cc-extensions-01
                a=sendonly
                a=rtpmap:120 VP8/90000
                a=rtcp-fb:120 transport-cc
                a=rtpmap:121 rtx/90000
                a=fmtp:121 apt=120
                """);

        String answer = new AnswerSdp(OWN, new Fingerprint("sha-256", "CC"), Map.of(), true).answer(offer);

        assertTrue(answer.contains("m=video 9 UDP/TLS/RTP/SAVPF 120 121\r\n"), answer);
        assertTrue(answer.contains("a=rtcp-fb:120 transport-cc\r\na=rtpmap:121 rtx/90000\r\na=fmtp:121 apt=120\r\n"),
                answer);
        assertEquals(new Downlink.Line(400, 3, 121), TransportPlan.line(400, offer));
    }

    @Test
    void shouldSendNothingWithoutTracks() {
        AnswerSdp answers = new AnswerSdp(OWN, new Fingerprint("sha-256", "CC"), Map.of(), false);

        String answer = answers.answer(OfferSdp.parse(OFFER));

        assertFalse(answer.contains("a=sendonly"), answer);
        assertTrue(answers.own().isEmpty());
    }

    @Test
    void shouldTakeDataChannels() {
        OfferSdp offer = OfferSdp.parse(OFFER + """
                m=application 9 UDP/DTLS/SCTP webrtc-datachannel
                a=mid:4
                a=sctp-port:6000
                """);
        AnswerSdp answers = new AnswerSdp(OWN, new Fingerprint("sha-256", "CC"), Map.of(), false);

        String answer = answers.answer(offer);

        assertEquals(6000, offer.sctpPort());
        assertEquals(0, OfferSdp.parse(OFFER).sctpPort());
        String section = answer.substring(answer.indexOf("m=application"));
        assertTrue(section.startsWith("m=application 9 UDP/DTLS/SCTP webrtc-datachannel\r\n"), section);
        assertTrue(section.contains("a=mid:4\r\n")
                && section.contains("a=sctp-port:5000\r\na=max-message-size:262144\r\n"), section);
        assertTrue(answer.contains("a=group:BUNDLE audio-a video-a 3 4\r\n"), answer);
    }

    @Test
    void shouldNameWhatIsMissing() {
        IllegalArgumentException e = assertThrows(IllegalArgumentException.class,
                () -> OfferSdp.parse(OFFER.replace("a=ice-pwd", "a=x")));

        assertTrue(e.getMessage().contains("a=ice-pwd:"), e.getMessage());
    }
}

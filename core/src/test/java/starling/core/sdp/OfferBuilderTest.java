package starling.core.sdp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.core.sdp.Sdps.ALICE;
import static starling.core.sdp.Sdps.BOB;
import static starling.core.sdp.Sdps.answer;
import static starling.core.sdp.Sdps.negotiation;
import static starling.core.sdp.Sdps.receiver;
import static starling.core.sdp.Sdps.sections;
import static starling.core.sdp.Sdps.sender;
import static starling.core.sdp.Sdps.tracks;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import starling.core.client.ClientQuirks;
import starling.core.ice.IceCredentials;
import starling.core.media.Codec;
import starling.core.media.LocalTransport;
import starling.core.media.MediaKind;
import starling.core.media.TrackKey;

class OfferBuilderTest {
    private static final String DEPENDENCY_DESCRIPTOR = "dependency-descriptor-rtp-header-extension";

    @Test
    void shouldWriteTheTransportOnceForAllSections() {
        String offer = negotiation(sender(Codec.OPUS, Codec.VP9)).offer();

        for (String line : List.of("a=ice-ufrag:serv", "a=ice-pwd:serverpassword0123456789",
                "a=fingerprint:sha-256 " + Sdps.FINGERPRINT, "a=group:BUNDLE audio_0 video_1",
                "a=candidate:1 1 udp 2130706431 127.0.0.1 40000 typ host", "a=end-of-candidates")) {
            assertEquals(2, offer.split("\r\n" + line + "\r\n", -1).length, line);
        }
        assertFalse(offer.contains("ice-lite"));
        assertEquals(3, offer.split("a=rtcp-mux\r\n", -1).length);
    }

    /** GStreamer 1.22 refuses the whole offer if one lacks it. */
    @Test
    void shouldSayInEachSectionWhoMayBeginTheHandshake() {
        String offer = negotiation(new OwnMedia(List.of(), true, true, 500, true, List.of())).offer();

        for (String section : offer.split("(?m)^m=", -1)) {
            assertEquals(!section.startsWith("v="), section.contains("\r\na=setup:actpass\r\n"), section);
        }
    }

    @Test
    void shouldOfferPassiveTcpBehindUdp() {
        LocalTransport one = Sdps.transport();
        LocalTransport both = new LocalTransport("u", "p", one.fingerprint(), one.candidates(),
                List.of(new InetSocketAddress("127.0.0.1", 3478)), one.turnUrls(), one.turnUsername(),
                one.turnPassword()).named(new IceCredentials(one.iceUfrag(), one.icePassword()));

        String offer = new Negotiation(both, sender(Codec.OPUS), ClientQuirks.UNKNOWN, new Random(1)).offer();

        assertTrue(offer.contains("a=candidate:1 1 udp 2130706431 127.0.0.1 40000 typ host\r\n"
                + "a=candidate:2 1 tcp 1520435199 127.0.0.1 3478 typ host tcptype passive\r\na=end-of-candidates"),
                offer);
    }

    /** RFC 8421 section 4; an order of candidates that differs from their priorities is allowed. */
    @Test
    void shouldPreferIpv6ByLittle() throws Exception {
        LocalTransport one = Sdps.transport();
        LocalTransport both = new LocalTransport(one.iceUfrag(), one.icePassword(), one.fingerprint(),
                List.of(one.candidates().get(0), new InetSocketAddress(InetAddress.getByName("2001:db8::5"), 40_000)),
                one.turnUrls(), one.turnUsername(), one.turnPassword());

        String offer = new Negotiation(both, sender(Codec.OPUS), ClientQuirks.UNKNOWN, new Random(1)).offer();

        assertTrue(offer.contains("a=candidate:1 1 udp 2130706175 127.0.0.1 40000 typ host\r\n"
                + "a=candidate:2 1 udp 2130706431 2001:db8:0:0:0:0:0:5 40000 typ host\r\n"), offer);
    }

    @ParameterizedTest
    @CsvSource({"OPUS, 109 opus/48000/2", "VP8, 120 VP8/90000", "VP9, 122 VP9/90000", "AV1, 124 AV1/90000",
            "H264, 126 H264/90000", "H265, 96 H265/90000"})
    void shouldNameTheOwnCodecInTheFirstRtpmap(Codec codec, String rtpmap) {
        SdpSection own = sections(negotiation(sender(codec)).offer()).get(codec.kind().ordinal());

        assertEquals(rtpmap, own.attributes().first("rtpmap").orElseThrow());
    }

    @ParameterizedTest
    @EnumSource(value = Codec.class, names = "OPUS", mode = EnumSource.Mode.EXCLUDE)
    void shouldOfferRtxAndFeedbackForOwnVideo(Codec codec) {
        SdpSection own = sections(negotiation(sender(codec)).offer()).get(codec.kind().ordinal());
        String media = own.formats().get(0);
        String rtx = own.formats().get(1);

        assertEquals(2, own.formats().size());
        assertTrue(own.attributes().all("fmtp").contains(rtx + " apt=" + media));
        assertEquals(
                List.of(media + " transport-cc", media + " goog-remb", media + " ccm fir", media + " nack",
                        media + " nack pli"),
                own.attributes().all("rtcp-fb"));
    }

    @Test
    void shouldLetReceiversOfVideoReportWhenItArrives() {
        SdpSection remote = remoteSection(Codec.VP8);

        assertEquals(List.of("120 transport-cc", "120 goog-remb", "120 ccm fir", "120 nack", "120 nack pli"),
                remote.attributes().all("rtcp-fb"));
        assertTrue(remote.attributes().all("extmap").toString().contains("transport-wide-cc"));
    }

    @Test
    void shouldOfferTheDependencyDescriptorForAv1Only() {
        assertTrue(negotiation(sender(Codec.AV1)).offer().contains(DEPENDENCY_DESCRIPTOR));
        assertFalse(negotiation(sender(Codec.VP9)).offer().contains(DEPENDENCY_DESCRIPTOR));
        assertTrue(remoteSection(Codec.AV1).attributes().all("extmap").toString().contains(DEPENDENCY_DESCRIPTOR));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "OPUS | maxplaybackrate=48000;stereo=1;sprop-stereo=1;minptime=10;ptime=20;useinbandfec=1;usedtx=0",
            "VP9 | profile-id=0", "H264 | level-asymmetry-allowed=1;packetization-mode=1;profile-level-id=42e034",
            "H265 | level-id=153;profile-id=1;tier-flag=0;tx-mode=SRST"})
    void shouldWriteTheStandardParameters(Codec codec, String parameters) {
        SdpSection own = sections(negotiation(sender(codec)).offer()).get(codec.kind().ordinal());

        assertEquals(own.formats().get(0) + " " + parameters, own.attributes().first("fmtp").orElseThrow());
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "300, 262", "1000, 875", "15000, 13125", "50000, 43750"})
    void shouldCapTheOwnVideoBelowTheBitRateAskedFor(int asked, int told) {
        String offer = negotiation(
                new OwnMedia(List.of(CodecFormat.standard(Codec.OPUS), CodecFormat.standard(Codec.VP8)), true, true,
                        asked))
                .offer();

        assertTrue(offer.contains("\r\nb=AS:" + told + "\r\nb=TIAS:" + told + "000\r\n"), offer);
        assertEquals(2, offer.split("b=AS", -1).length, "only the video section is capped");
    }

    @Test
    void shouldWriteOpusParametersAsAskedFor() {
        CodecFormat mono = new OpusParameters(16_000, false, false, 20, 40, false, true, 64).format();

        assertEquals("maxplaybackrate=16000;stereo=0;sprop-stereo=0;minptime=20;ptime=40;useinbandfec=0;usedtx=1;"
                + "maxaveragebitrate=64000", mono.parameters());
    }

    @Test
    void shouldGroupTheSsrcsOfARemoteVideoWithItsRtx() {
        SdpSection remote = remoteSection(Codec.VP8);
        String[] group = remote.attributes().first("ssrc-group").orElseThrow().split(" ");

        assertEquals("FID", group[0]);
        assertEquals(List.of(group[1] + " cname:" + ALICE, group[2] + " cname:" + ALICE),
                remote.attributes().all("ssrc"));
    }

    @Test
    void shouldOfferAReceiverCodecsThatOneOfThemKnows() {
        SdpSection video = sections(negotiation(receiver()).offer()).get(1);

        assertEquals(List.of("120", "121", "122", "123", "126", "127", "124", "125", "96", "97"), video.formats());
    }

    /** Chromium refuses a BUNDLE in which one payload type means two things. */
    @Test
    void shouldNeverUseAPayloadTypeForTwoFormats() {
        CodecFormat oddOpus = new OpusParameters(16_000, false, false, 20, 40, false, true, 64).format();
        Negotiation negotiation = negotiation(
                new OwnMedia(List.of(oddOpus, CodecFormat.h264("640c1f")), true, true, 500));
        Map<String, String> meaning = new HashMap<>();
        check(negotiation.offer(), meaning);
        long seed = 3;
        Random random = new Random(seed);
        for (int i = 0; i < 60; i++) {
            negotiation.answer(answer(negotiation.offer()));
            Map<TrackKey, CodecFormat> wanted = new LinkedHashMap<>();
            for (int j = 0; j < 4; j++) {
                CodecFormat format = random.nextBoolean()
                        ? CodecFormat.standard(Codec.values()[random.nextInt(Codec.values().length)])
                        : CodecFormat.h264(String.format("%06x", random.nextInt(0x1000000)));
                wanted.put(new TrackKey(Sdps.connection(j), format.codec().kind()), format);
            }
            negotiation.update(wanted);
            check(negotiation.offer(), meaning);
        }
    }

    private static void check(String offer, Map<String, String> meaning) {
        for (SdpSection section : sections(offer)) {
            for (String format : section.formats()) {
                String text = section.attributes().all("rtpmap").stream().filter(map -> map.startsWith(format + " "))
                        .findFirst().orElseThrow() + ";"
                        + section.attributes().all("fmtp").stream().filter(line -> line.startsWith(format + " "))
                                .findFirst().orElse("");
                String before = meaning.putIfAbsent(format, text);
                assertTrue(before == null || before.equals(text), format + ": " + before + " and " + text);
            }
        }
    }

    @Test
    void shouldOfferStandardFormatsAlthoughOddOnesUsedTheNumbersUp() {
        Negotiation negotiation = negotiation(receiver());
        negotiation.answer(answer(negotiation.offer()));
        for (int i = 0; i < 100; i++) {
            negotiation
                    .update(Map.of(new TrackKey(ALICE, MediaKind.VIDEO), CodecFormat.h264(String.format("%06x", i))));
            negotiation.answer(answer(negotiation.offer()));
        }

        negotiation.update(tracks(BOB, Codec.H264));

        assertTrue(negotiation.offer().contains("a=msid:" + BOB));
    }

    @Test
    void shouldOfferASimulcastSenderItsEncodingsInEveryOffer() {
        Negotiation negotiation = negotiation(Sdps.simulcast(Codec.VP8, true, true, false));
        String first = negotiation.offer();
        negotiation.answer(answer(first));
        negotiation.update(tracks(ALICE, Codec.VP8));
        String second = negotiation.offer();

        for (String offer : List.of(first, second)) {
            SdpSection own = sections(offer).get(1);
            assertEquals(List.of("r0 recv", "r1 recv", "r2 recv"), own.attributes().all("rid"));
            assertEquals(List.of("recv r0;r1;~r2"), own.attributes().all("simulcast"));
            assertTrue(own.attributes().all("extmap")
                    .containsAll(List.of("1 urn:ietf:params:rtp-hdrext:sdes:mid",
                            "7 urn:ietf:params:rtp-hdrext:sdes:rtp-stream-id",
                            "8 urn:ietf:params:rtp-hdrext:sdes:repaired-rtp-stream-id")));
        }
        assertEquals(2, second.split("a=simulcast", -1).length, "in the own video section only");
        assertEquals(2, second.split("sdes:rtp-stream-id", -1).length, "in the own video section only");
    }

    @Test
    void shouldOfferTheDependencyDescriptorToASimulcastSenderOfSpatialLayersOnly() {
        OwnMedia plain = Sdps.simulcast(Codec.AV1, true, true, true);
        OwnMedia layers = new OwnMedia(plain.formats(), true, true, 500, false,
                List.of(new OfferedEncoding("r0", true, false), new OfferedEncoding("r1", true, true)));

        assertFalse(negotiation(plain).offer().contains(DEPENDENCY_DESCRIPTOR));
        assertTrue(negotiation(layers).offer().contains(DEPENDENCY_DESCRIPTOR));
    }

    private static SdpSection remoteSection(Codec codec) {
        Negotiation negotiation = negotiation(sender(Codec.OPUS));
        negotiation.answer(answer(negotiation.offer()));
        negotiation.update(tracks(ALICE, codec));
        return sections(negotiation.offer()).get(1);
    }
}

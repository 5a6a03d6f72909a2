package starling.load.media;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.buffer.BigEndian;
import starling.core.media.Codec;
import starling.core.media.HeaderExtension;
import starling.core.media.MediaKind;
import starling.core.rtcp.RtcpKind;
import starling.core.rtcp.RtcpReader;
import starling.core.rtcp.RtcpWriter;
import starling.core.rtp.RtpHeader;
import starling.core.rtp.TransportNumber;
import starling.core.srtp.SrtpMasterKeys;
import starling.core.srtp.SrtpProfile;
import starling.core.srtp.SrtpReceiver;
import starling.core.srtp.SrtpSender;
import starling.load.speech.Conversation;
import starling.load.speech.Voice;
import starling.load.stats.EncodingStats;
import starling.load.stats.LoopStats;

class ClientMediaTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long SSRC = 1234;

    private final SrtpMasterKeys keys = keys();
    private final SrtpReceiver server = new SrtpReceiver(keys.profile(), keys.clientKey(), keys.clientSalt());
    private final SrtpSender serverSender = new SrtpSender(keys.profile(), keys.serverKey(), keys.serverSalt());
    private final LoopStats stats = new LoopStats(1);
    private final List<byte[]> sent = new ArrayList<>();
    private long now = SECOND;

    @Test
    void shouldCountWhatItsPeerSentInTheWindowOnce() {
        ClientMedia from = media(true);
        ClientMedia to = media(false);
        List<byte[]> packets = sendFor(from, SECOND, 1);

        for (byte[] packet : packets) {
            forward(to, packet, now);
        }
        sent.clear();
        for (byte[] packet : sendFor(from, SECOND / 10, 0)) {
            forward(to, packet, now);
        }

        assertEquals(packets.size(), stats.windowPackets);
        assertEquals(packets.size(), stats.urls[0].windowPackets);
        assertEquals(packets.size(), stats.urls[0].delay.count());
        assertEquals(from.sending().get(0).packetsIn(1), stats.windowPackets);
        assertEquals(1, to.receivedTracks());
        assertEquals(0, stats.notAuthentic + stats.unknownPackets + stats.duplicates);
    }

    @Test
    void shouldCountAReplayAsADuplicate() {
        ClientMedia from = media(true);
        ClientMedia to = media(false);
        byte[] packet = protect(plain(sendFor(from, SECOND / 30, 1).get(0)));

        to.onPacket(packet.clone(), 0, packet.length, true, 1, now);
        to.onPacket(packet.clone(), 0, packet.length, true, 1, now);

        assertEquals(1, stats.windowPackets);
        assertEquals(1, stats.duplicates);
    }

    @Test
    void shouldSendAKeyFrameWhenAskedByPli() {
        ClientMedia media = media(true);
        byte[] pli = new byte[100];
        int length = serverSender.protectRtcp(pli, 0, RtcpWriter.pli(pli, 0, 1, SSRC));

        media.onPacket(pli, 0, length, false, 0, now);

        assertEquals(1, media.sending().get(0).keyFrameRequests());
    }

    /** libwebrtc makes key frames of all encodings, whichever was meant. */
    @Test
    void shouldBeginAllEncodingsAnewWhenAskedForOne() {
        ClientMedia media = simulcast();
        sendFor(media, SECOND, 0);
        sent.clear();
        byte[] pli = new byte[100];
        int length = serverSender.protectRtcp(pli, 0, RtcpWriter.pli(pli, 0, 1, SSRC + 1));

        media.onPacket(pli, 0, length, false, 0, now);

        Map<Integer, Boolean> keyFrames = new TreeMap<>();
        for (byte[] packet : sendFor(media, SECOND / 20, 0)) {
            byte[] plain = plain(packet);
            int stamp = plain.length - PayloadStamp.LENGTH;
            keyFrames.putIfAbsent(PayloadStamp.encoding(plain, stamp), PayloadStamp.isKeyFrame(plain, stamp));
        }
        assertEquals(Map.of(0, true, 1, true, 2, true), keyFrames);
    }

    @Test
    void shouldRepeatWhatIsAskedForByNack() {
        ClientMedia media = simulcast();
        List<byte[]> packets = sendFor(media, SECOND / 10, 0).stream().map(this::plain)
                .filter(packet -> RtpHeader.ssrc(packet, 0) == SSRC + 2).toList();
        sent.clear();
        byte[] nack = new byte[100];
        int first = RtpHeader.sequenceNumber(packets.get(1), 0);
        int length = serverSender.protectRtcp(nack, 0,
                RtcpWriter.nack(nack, 0, 100, 1, SSRC + 2, new long[]{first, first + 2}, 0, 2));

        media.onPacket(nack, 0, length, false, 0, now);

        List<Integer> repeated = sent.stream().map(this::plain)
                .map(packet -> BigEndian.u16(packet, RtpHeader.payloadOffset(packet, 0))).toList();
        assertEquals(List.of(first, first + 2), repeated);
    }

    @Test
    void shouldAskForAKeyFrameUntilItSawOne() {
        ClientMedia from = media(true);
        ClientMedia to = media(false);
        List<byte[]> packets = sendFor(from, SECOND, 0);
        sent.clear();

        forward(to, packets.get(packets.size() - 2), now);
        forward(to, packets.get(packets.size() - 1), now + SECOND / 10);

        assertEquals(List.of(RtcpKind.PLI), kinds());
    }

    @Test
    void shouldCountGapsOverAHundredMilliseconds() {
        ClientMedia from = media(true);
        ClientMedia to = media(false);
        List<byte[]> packets = sendFor(from, SECOND, 1);

        forward(to, packets.get(0), now);
        forward(to, packets.get(1), now + 90_000_000);
        forward(to, packets.get(2), now + 200_000_000);

        assertEquals(1, stats.gaps);
        assertEquals(110_000_000, stats.longestGapNanos);
    }

    @Test
    void shouldNotCountTheSendersOwnPauseAsAGap() {
        ClientMedia from = media(true);
        ClientMedia to = media(false);
        List<byte[]> packets = sendFor(from, SECOND, 1);

        arrive(to, stamped(packets.get(0), now), now);
        arrive(to, stamped(packets.get(1), now + 150_000_000), now + 160_000_000);
        assertEquals(50_000_000, stats.longestGapNanos);

        arrive(to, stamped(packets.get(3), now + 300_000_000), now + 310_000_000);
        assertEquals(150_000_000, stats.longestGapNanos, "a packet is missing in between");
    }

    /** With spotlight, what somebody does not say need not come; a sound that is always the same has to. */
    @ParameterizedTest
    @CsvSource({"true, 0", "false, 1"})
    void shouldNotMissTheSoundOfWhoDoesNotSpeak(boolean talks, int gaps) {
        TrackPlan.Section section = new TrackPlan.Section("a", SSRC, 109, -1, Map.of(), List.of());
        SendingTrack sound = new SendingTrack(new TrackPlan(Codec.OPUS, 0, 0, 0, section), 9, now,
                new Random(1));
        sound.speak(talks ? new Voice(new Conversation(2, 1), 0, () -> 0, 1) : null);
        ClientMedia to = media(false);
        List<byte[]> packets = sendFor(media(List.of(sound)), SECOND, 1);

        forward(to, packets.get(0), now);
        forward(to, packets.get(40), now + 40 * SECOND / 50);

        assertEquals(gaps, stats.gaps);
        assertEquals(2, stats.speech.packets);
        assertEquals(0, to.receivedPictures());
    }

    @Test
    void shouldReportOnceASecond() {
        ClientMedia media = media(true);
        sendFor(media, SECOND / 30, 0);
        sent.clear();

        for (int i = 0; i < 100; i++) {
            media.onTick(now + i * SECOND / 50);
        }

        assertEquals(List.of(RtcpKind.SENDER_REPORT, RtcpKind.SDES, RtcpKind.SENDER_REPORT, RtcpKind.SDES), kinds());
    }

    @Test
    void shouldReportWhatComesThroughAThinLineAndCountNoRepeats() {
        ClientMedia from = simulcast();
        Downlink line = new Downlink(new Downlink.Line(1_000, HeaderExtension.TRANSPORT_CC.id(), 121));
        ClientMedia to = media(List.of(), line);
        List<byte[]> packets = sendFor(from, SECOND / 10, 1);
        sent.clear();

        for (int i = 0; i < packets.size(); i++) {
            byte[] plain = numbered(plain(packets.get(i)), i);
            arrive(to, plain, now);
            RtpHeader.setPayloadType(plain, 0, 121);
            RtpHeader.setSsrc(plain, 0, RtpHeader.ssrc(plain, 0) + 10);
            arrive(to, plain, now);
        }
        to.onTick(now + SECOND / 10);

        assertEquals(packets.size(), stats.windowPackets);
        assertEquals(0, stats.duplicates);
        assertEquals(3, to.receivedTracks());
        assertTrue(line.stats().repeatedBytes > 0);
        assertEquals(List.of(RtcpKind.RECEIVER_REPORT, RtcpKind.SDES, RtcpKind.TRANSPORT_CC), kinds());
    }

    /** @param skipped by the standby: none after a promotion, thousands after a takeover */
    @ParameterizedTest
    @CsvSource({"0, true", "16384, false", "32000, false"})
    void shouldFollowAStandbyThatKeepsTheSsrc(int skipped, boolean continuous) {
        ClientMedia from = media(true);
        ClientMedia to = media(List.of(), new Downlink(new Downlink.Line(0, HeaderExtension.TRANSPORT_CC.id(), 121)));
        List<byte[]> before = sendFor(from, SECOND, 1).stream().map(this::plain).toList();
        sent.clear();
        from.sending().get(0).requestKeyFrame(now);
        List<byte[]> after = sendFor(from, SECOND, 1).stream().map(this::plain).toList();
        int number = 60_000;
        for (byte[] packet : before) {
            arrive(to, numbered(packet, number++), now);
        }
        to.onTick(now + SECOND / 10);
        sent.clear();

        to.onNominated();
        List<Boolean> continued = new ArrayList<>();
        for (byte[] packet : after) {
            BigEndian.put16(packet, 2, RtpHeader.sequenceNumber(packet, 0) + skipped);
            int pictureId = RtpHeader.payloadOffset(packet, 0) + 2;
            BigEndian.put16(packet, pictureId, 0x8000 | BigEndian.u16(packet, pictureId) + skipped);
            arrive(to, numbered(packet, number++ + skipped & 0xFFFF), now);
            continued.add(to.isContinuous());
        }
        to.onTick(now + SECOND / 2);

        assertEquals(List.of(continuous, true), continued.subList(0, 2));
        assertEquals(before.size() + after.size(), stats.windowPackets);
        assertEquals(1, to.playing(MediaKind.VIDEO, now));
        EncodingStats video = stats.encodings;
        assertEquals(List.of(0L, 0L, 0L, 0L),
                List.of(video.missing, video.numberBreaks, video.pictureBreaks, video.keyFrameBreaks));
        assertEquals(List.of(RtcpKind.TRANSPORT_CC), kinds(), "no NACK, no PLI, no report of the skipped numbers");
    }

    @Test
    void shouldCountAJumpWithoutANominationAsABreak() {
        ClientMedia to = media(false);
        List<byte[]> packets = sendFor(media(true), SECOND, 1);
        forward(to, packets.get(0), now);
        byte[] next = plain(packets.get(1));
        BigEndian.put16(next, 2, RtpHeader.sequenceNumber(next, 0) + 16_384);

        arrive(to, next, now);

        assertEquals(1, stats.encodings.numberBreaks);
    }

    @Test
    void shouldSendSilenceWithDtxEvery400Milliseconds() {
        TrackPlan.Section section = new TrackPlan.Section("a", SSRC, 109, -1, Map.of(), List.of());
        SendingTrack audio = new SendingTrack(new TrackPlan(Codec.OPUS, 0, 0, 0, section), 9, now, new Random(1));
        audio.silence();

        List<byte[]> packets = sendFor(media(List.of(audio)), 2 * SECOND, 0);

        assertEquals(5, packets.size());
        assertEquals(19_200, (int) (RtpHeader.timestamp(packets.get(4), 0) - RtpHeader.timestamp(packets.get(3), 0)));
    }

    /** As a server numbers its packets. */
    private static byte[] numbered(byte[] plain, int number) {
        byte[] longer = new byte[TransportNumber.SIZE + plain.length];
        System.arraycopy(plain, 0, longer, TransportNumber.SIZE, plain.length);
        TransportNumber.insert(longer, TransportNumber.SIZE, number);
        return longer;
    }

    private ClientMedia media(boolean sends) {
        TrackPlan.Section section = new TrackPlan.Section("v", SSRC, 120, -1, Map.of(), List.of());
        return media(sends ? List.of(track(section, 0)) : List.of());
    }

    @Test
    void shouldRelayAPacketWithAReportAndRetransmitOnlyWhatItHas() {
        ClientMedia media = media(List.of());
        byte[] rtp = new byte[100];
        RtpHeader.writeFixed(rtp, 0, 96, true, 7, 9_000, 1);
        media.relayed(new TrackPlan.Section("v", SSRC, 120, -1, Map.of(), List.of())).send(rtp, 1, now);
        byte[] first = sent.remove(0);
        RtpHeader.writeFixed(rtp, 0, 120, true, 7, 9_000, SSRC);
        assertArrayEquals(rtp, plain(first));
        assertEquals(List.of(RtcpKind.SENDER_REPORT), kinds());
        sent.clear();

        byte[] nack = new byte[200];
        int length = RtcpWriter.nack(nack, 0, 100, 1, SSRC, new long[]{6, 7, 7 + 1_024}, 0, 3);
        media.onPacket(nack, 0, serverSender.protectRtcp(nack, 0, length), false, 0, now);

        assertArrayEquals(new byte[][]{first}, sent.toArray());
    }

    private ClientMedia simulcast() {
        TrackPlan.Section section = new TrackPlan.Section("v", SSRC, 120, 121, Map.of(), List.of("r0", "r1", "r2"));
        return media(List.of(track(section, 0), track(section, 1), track(section, 2)));
    }

    private SendingTrack track(TrackPlan.Section section, int encoding) {
        return new SendingTrack(new TrackPlan(Codec.VP8, 500, 30, encoding, section), 9,
                now, new Random(1));
    }

    private ClientMedia media(List<SendingTrack> tracks) {
        return media(tracks, null);
    }

    private ClientMedia media(List<SendingTrack> tracks, Downlink downlink) {
        return new ClientMedia(keys, tracks, stats, 0, downlink,
                (b, off, len) -> sent.add(Arrays.copyOfRange(b, off, off + len)),
                now);
    }

    private List<byte[]> sendFor(ClientMedia media, long nanos, int window) {
        long end = now + nanos;
        while (now < end) {
            media.sendDue(window, now);
            now += 1_000_000;
        }
        return List.copyOf(sent);
    }

    private void forward(ClientMedia to, byte[] packet, long arrivalNanos) {
        arrive(to, plain(packet), arrivalNanos);
    }

    private void arrive(ClientMedia to, byte[] plain, long arrivalNanos) {
        byte[] forwarded = protect(plain);
        to.onPacket(forwarded, 0, forwarded.length, true, 1, arrivalNanos);
    }

    /** As if it had been sent at this time; not encrypted. */
    private byte[] stamped(byte[] packet, long sendNanos) {
        byte[] plain = plain(packet);
        BigEndian.put64(plain, plain.length - Long.BYTES, sendNanos);
        return plain;
    }

    private byte[] plain(byte[] packet) {
        byte[] copy = packet.clone();
        return Arrays.copyOf(copy, server.unprotectRtp(copy, 0, copy.length));
    }

    private byte[] protect(byte[] plain) {
        byte[] packet = Arrays.copyOf(plain, plain.length + 32);
        return Arrays.copyOf(packet,
                serverSender.context((int) RtpHeader.ssrc(plain, 0)).protect(packet, 0, plain.length));
    }

    private List<RtcpKind> kinds() {
        List<RtcpKind> kinds = new ArrayList<>();
        for (byte[] packet : sent) {
            byte[] copy = packet.clone();
            RtcpReader reader = new RtcpReader().reset(copy, 0, server.unprotectRtcp(copy, 0, copy.length));
            while (reader.next()) {
                kinds.add(reader.kind());
            }
        }
        return kinds;
    }

    private static SrtpMasterKeys keys() {
        SrtpProfile profile = SrtpProfile.AEAD_AES_128_GCM;
        byte[] material = new byte[SrtpMasterKeys.exportedLength(profile)];
        new Random(2).nextBytes(material);
        return SrtpMasterKeys.fromExporter(profile, material);
    }
}

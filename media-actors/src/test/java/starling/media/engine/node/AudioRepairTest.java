package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.media.engine.node.LossyAudio.NO_LOSS;
import static starling.media.engine.node.LossyAudio.loss;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.MediaOptions;
import starling.core.media.ReceiveTrack;
import starling.core.media.SendTrack;
import starling.core.media.TrackKey;
import starling.core.rights.Sending;
import starling.core.rtp.RtpHeader;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.node.LossyAudio.Listener;
import starling.media.engine.node.LossyAudio.Speaker;

/** Audio over lossy links, in virtual time. Each listener also checks the content of every block, and that retransmissions are identical. */
@Tag("slow")
class AudioRepairTest extends MovingRoom {
    private static final int PLAIN_BYTES = 12 + LossyAudio.FRAME_BYTES;
    private static final Sending MUTED = new Sending(false, true, true);

    private Speaker speaker;

    @BeforeEach
    void speak() throws IOException {
        open(true);
        replaceSpeaker(a.node.join(false));
    }

    private void replaceSpeaker(SimulatedClient client, ReceiveTrack... otherTracks) {
        habits.clear();
        speaker = new Speaker(client, otherTracks);
        habits.add(speaker::onMillisecond);
    }

    private Listener listener(SimulatedClient client, boolean takesRed) {
        Listener listener = new Listener(client, speaker, takesRed, MediaOptions.STANDARD);
        listener.sendsNacks = takesRed; // Firefox does neither
        habits.add(listener::onMillisecond);
        return listener;
    }

    private double concealedPercent(Listener listener, int seconds) {
        int from = speaker.frames;
        run(seconds * 1_000);
        return listener.concealedPercent(from, speaker.frames - 30);
    }

    private static long counted(SimulatedClient client, ConnectionCounter counter) {
        return client.session().stats().value(counter);
    }

    @ParameterizedTest
    @CsvSource({"10, 1, 1", "20, 3, 3"})
    void shouldAddRedundancyOnlyForALossyReceiverAndOnlyWhileItLoses(int percent, int burst, double concealedLimit) {
        Listener lossy = listener(b.node.join(false), true);
        Listener clean = listener(b.node.join(false), true);
        lossy.rttMillis = 200; // retransmissions come too late
        lossy.decodesFec = true;
        lossy.loses = loss(percent, burst, 1);
        run(6_000);

        lossy.bytes = 0;
        double concealed = concealedPercent(lossy, 20);
        assertTrue(concealed < concealedLimit, concealed + " % with seed 1");
        assertTrue(lossy.bytes <= 2.2 * 20 * 50 * PLAIN_BYTES, lossy.bytes + " bytes");
        assertEquals(1, counted(lossy.client, ConnectionCounter.AUDIO_DOWNLINK_RED_DEPTH));
        assertEquals(percent, 100.0 * counted(lossy.client, ConnectionCounter.AUDIO_DOWNLINK_LOST) / speaker.frames, 4);

        lossy.loses = NO_LOSS;
        run(11_000);
        assertEquals(0, speaker.reportedLossPercent);
        assertEquals(PLAIN_BYTES, lossy.latestBytes);
        assertEquals(0, clean.redPackets);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 30, true, false", "2, 1, 30, false, true", "2, 1, 8, true, true", "1, 4, 8, true, true"})
    void shouldTakeBandwidthFromVideoOnlyAtHeavyLoss(int videos, int speakers, int losesOneIn, boolean red,
            boolean fec) {
        Listener listener = listener(a.node.join(false), true);
        List<SendTrack> tracks = new ArrayList<>();
        tracks.add(Tracks.received(speaker.client.id, Codec.OPUS, SimulatedClient.FIRST_SSRC)
                .with(MediaOptions.STANDARD, LossyAudio.RED_PT));
        for (int i = 1; i <= videos; i++) { // each has 400 kbit/s, and the estimate stays at 600
            tracks.add(Tracks.received(camera(a.node.join(false)).client.id, Codec.VP8,
                    SimulatedClient.FIRST_SSRC + 2L * i));
        }
        for (int i = 1; i < speakers; i++) { // these lose nothing, and the estimate does not include their audio
            Speaker other = new Speaker(a.node.join(false));
            habits.add(other::onMillisecond);
            tracks.add(Tracks.received(other.client.id, Codec.OPUS, SimulatedClient.FIRST_SSRC + 2L * (videos + i)));
        }
        listener.client.negotiate(List.of(), tracks);
        int[] packets = {0};
        listener.loses = () -> ++packets[0] % losesOneIn == 0;

        assertEquals(0, concealedPercent(listener, 6));
        assertEquals(red, listener.redPackets > 0);
        assertEquals(red ? 1 : 0, counted(listener.client, ConnectionCounter.AUDIO_DOWNLINK_RED_DEPTH));
        assertEquals(fec, speaker.reportedLossPercent > 0);
    }

    /** Lost uplink packets and padding make the blocks differ from packet to packet, and late ones would change them afterwards. */
    @Test
    void shouldRetransmitEachPacketAsItWasSentFirst() {
        Listener listener = listener(a.node.join(false), true);
        listener.loses = loss(15, 5, 2);
        speaker.loses = loss(10, 1, 3);
        speaker.paddingPackets = 1;
        speaker.rttMillis = 20;

        run(15_000);

        assertTrue(listener.redPackets > 400 && listener.retransmissions > 50,
                listener.redPackets + " " + listener.retransmissions);
        assertEquals(listener.retransmissions,
                counted(listener.client, ConnectionCounter.AUDIO_DOWNLINK_RETRANSMITTED));
        assertEquals(15, 100.0 * counted(listener.client, ConnectionCounter.AUDIO_DOWNLINK_LOST) / speaker.frames, 5,
                "retransmissions do not hide the loss");
    }

    /** A sender's RED and retransmissions reach back into the mute, and so would the node's. */
    @Test
    void shouldNeverRepeatAudioFromAMute() {
        replaceSpeaker(marked(a.node.join(false))); // too little audio between the mutes to recognize Opus
        Listener listener = listener(marked(a.node.join(false)), true);
        listener.loses = loss(20, 1, 4);
        speaker.sendsRed = true;
        speaker.loses = loss(20, 1, 5);
        run(4_000);

        for (int round = 0; round < 15; round++) {
            speaker.loses = loss(20, round % 3 == 0 ? 1 : 3, round); // bursts alone would end RED
            speaker.client.session().orders().restrict(MUTED);
            int first = speaker.frames;
            run(300 + 7 * round);
            int end = speaker.frames;
            speaker.client.session().orders().restrict(Sending.ALL);
            run(1_200);
            // Only around the mute: requests for all packets would count as congestion, and end RED.
            IntStream.range(54, 100).forEach(back -> nack(listener.client, listener.newestSequence - back));
            run(20);

            assertEquals(Set.of(), listener.heardAt.subMap(first, end).keySet(), "round " + round);
        }
        assertTrue(listener.redPackets > 300, listener.redPackets + " packets with RED");
        assertEquals(List.of(true), speaker.client.lossyUplink, "no re-offers for a mute");
    }

    @Test
    void shouldNeverRepeatAudioThatWasBlockedForTheReceiver() {
        listener(a.node.join(false), true); // keeps the source's store filled
        Listener listener = listener(a.node.join(false), true);
        listener.loses = loss(20, 1, 4);
        speaker.loses = loss(10, 3, 7);
        run(7_000);
        assertTrue(counted(speaker.client, ConnectionCounter.AUDIO_UPLINK_DELAY_MS) > 0);

        for (int round = 0; round < 4; round++) {
            listener.client.session().orders().block(Set.of(new TrackKey(speaker.client.id, MediaKind.AUDIO)),
                    a.node.nowNanos());
            int first = speaker.frames;
            run(250);
            int end = speaker.frames;
            speaker.loses = NO_LOSS;
            run(100); // for the retransmissions: to the node they are as new as any packet
            listener.client.session().orders().block(Set.of(), a.node.nowNanos());
            speaker.loses = loss(10, 3, round);
            run(1_200);
            IntStream.range(0, 100).forEach(back -> nack(listener.client, listener.newestSequence - back));
            run(20);

            assertEquals(Set.of(), listener.heardAt.subMap(first, end).keySet(), "round " + round);
        }
    }

    private static SimulatedClient marked(SimulatedClient client) {
        client.marked = true;
        return client;
    }

    @Test
    void shouldUseNackAndFecInsteadOfRedForUndeclaredCiphertext() {
        speaker.encrypts = true;
        speaker.loses = loss(5, 1, 1);
        Traveller traveller = traveller(b);
        Listener listener = listener(traveller.client, true);
        listener.loses = loss(30, 1, 2);
        run(4_000);
        move(traveller, a);
        run(7_000);

        assertEquals(0, listener.redPackets);
        assertEquals(0, counted(listener.client, ConnectionCounter.AUDIO_DOWNLINK_RED_DEPTH));
        assertEquals(List.of(), speaker.client.lossyUplink);
        assertEquals(20, speaker.reportedLossPercent);
        assertTrue(listener.retransmissions > 0);
    }

    @Test
    void shouldKeepRedOnlyForAMarkedReceiverWhenEncryptionStarts() {
        Listener unmarked = listener(a.node.join(false), true);
        Traveller traveller = traveller(b);
        Listener marked = listener(marked(traveller.client), true);
        unmarked.loses = loss(20, 3, 1);
        marked.loses = loss(20, 3, 2);
        run(3_000);
        assertTrue(unmarked.redPackets > 0);

        speaker.encrypts = true;
        move(traveller, c);
        run(2_000);
        unmarked.redPackets = 0;
        marked.redPackets = 0;
        run(2_000);

        assertEquals(0, unmarked.redPackets);
        assertTrue(marked.redPackets > 0);
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "1, 1", "10, 1", "1000, 0"})
    void shouldReportEncryptedRedOnce(int clearBytes, int reports) {
        speaker.sendsRed = true;
        speaker.clearRedBytes = clearBytes;
        speaker.paddingPackets = 3;
        run(110);
        assertEquals(reports, speaker.client.encryptedRedReports);

        speaker.loses = loss(30, 1, 1);
        run(1_000);
        assertEquals(reports, speaker.client.encryptedRedReports);
    }

    @ParameterizedTest
    @CsvSource({"true, 0, 1, 0", "true, 2, 1, 0", "true, 0, 3, 150", "false, 0, 3, 150"})
    void shouldForwardWholePlainOpusFromALossySender(boolean takesRed, int padding, int burst, int leastDelayMillis) {
        replaceSpeaker(marked(a.node.join(false)));
        speaker.encrypts = true; // repair must not rely on the payload
        Listener listener = listener(b.node.join(false), false);
        speaker.loses = loss(10, burst, 6);
        speaker.paddingPackets = padding;
        speaker.rttMillis = 90;
        run(3_000);
        assertEquals(burst == 1 ? List.of(true) : List.of(), speaker.client.lossyUplink);
        speaker.sendsRed = takesRed;
        run(9_000);

        double concealed = concealedPercent(listener, 15);

        assertTrue(concealed < (takesRed ? 1.5 : 2), concealed + " % with seed 6");
        assertEquals(0, listener.redPackets);
        assertEquals(listener.primaries.size(), Set.copyOf(listener.primaries).size(), "no frame comes twice");
        long delay = counted(speaker.client, ConnectionCounter.AUDIO_UPLINK_DELAY_MS);
        assertTrue(leastDelayMillis == 0 ? delay == 0 : delay >= leastDelayMillis, delay + " ms");
        long byRed = counted(speaker.client, ConnectionCounter.AUDIO_UPLINK_RECOVERED_BY_RED);
        long lost = counted(speaker.client, ConnectionCounter.AUDIO_UPLINK_LOST);
        assertEquals(takesRed, byRed > 0);
        assertEquals(lost, byRed + counted(speaker.client, ConnectionCounter.AUDIO_UPLINK_RECOVERED_BY_NACK),
                0.1 * lost);
    }

    @ParameterizedTest
    @CsvSource({"20, 3, 60, 180", "60, 5, 160, 225", "300, 3, 0, 0"})
    void shouldDelayEvenlyWithinTheBudgetAndStopSoonAfterTheLoss(int rttMillis, int burst, int least, int most) {
        Listener listener = listener(a.node.join(false), false);
        speaker.rttMillis = rttMillis;
        speaker.loses = loss(15, burst, 7);
        run(15_000);
        long delay = counted(speaker.client, ConnectionCounter.AUDIO_UPLINK_DELAY_MS);
        assertTrue(delay >= least && delay <= most, delay + " ms with seed 7");
        assertEquals(most == 0 ? List.of(true) : List.of(), speaker.client.lossyUplink, "RED only if waiting fails");

        speaker.loses = NO_LOSS;
        run(7_000);

        assertEquals(0, listener.delayMillis(listener.heardAt.lastKey()), 2);
        assertTrue(listener.maxJitterMillis() < 60, listener.maxJitterMillis() + " ms of jitter");
    }

    @Test
    void shouldAskASenderOfVideoForRedAndAddNoDelayAtRandomLoss() {
        replaceSpeaker(a.node.join(false), Tracks.sent(Codec.VP8));
        listener(a.node.join(false), false);
        speaker.client.sendMedia(Tracks.packet(Codec.VP8, 1, true, Tracks.SSRC + 10, 100));
        speaker.loses = loss(7, 1, 1);

        run(9_000);

        assertEquals(0, counted(speaker.client, ConnectionCounter.AUDIO_UPLINK_DELAY_MS), "seed 1");
        assertEquals(List.of(true), speaker.client.lossyUplink);
    }

    @Test
    void shouldNotAskForRedAfterAnOutage() {
        listener(a.node.join(false), false);
        run(3_000);
        speaker.loses = () -> true;
        run(1_000);
        speaker.loses = NO_LOSS;
        run(4_000);

        assertEquals(List.of(), speaker.client.lossyUplink);
    }

    @Test
    void shouldAskOnceForRedOnAFlappingUplinkAndEndItAfterwards() {
        listener(a.node.join(false), false);
        for (int round = 0; round < 4; round++) {
            speaker.loses = loss(15, 1, round);
            run(2_000);
            speaker.loses = NO_LOSS;
            run(4_000);
        }
        assertEquals(List.of(true), speaker.client.lossyUplink);

        run(16_000);

        assertEquals(List.of(true, false), speaker.client.lossyUplink);
    }

    @Test
    void shouldRecoverNoMorePacketsThanOpusMakes() {
        Listener listener = listener(a.node.join(false), false);
        habits.clear();
        run(10);

        for (int i = 0; i < 100; i++) {
            ByteBuffer red = ByteBuffer.allocate(12 + 16 * 4 + 1 + 17).position(12);
            IntStream.range(0, 16)
                    .forEach(block -> red.putInt((0x80 | Tracks.AUDIO_PT) << 24 | (16 - block) * 960 << 10 | 1));
            red.put((byte) Tracks.AUDIO_PT);
            RtpHeader.writeFixed(red.array(), 0, LossyAudio.RED_PT, false, 17 * i, 17 * 960L * i, Tracks.SSRC);
            speaker.client.sendMedia(red.array());
        }
        run(1);

        assertEquals(100 + 100, listener.client.numbers().size());
    }

    /** The receiver's 16-bit number comes round to one that SRTP has used. */
    @Test
    void shouldNotRetransmitUnderAUsedIndexAfterASendersNumbersJump() {
        Listener listener = listener(a.node.join(false), false);
        habits.clear();
        run(10);

        for (int sequence : new int[]{100, 30_100, 60_100, 100 + 65_536 + 2}) {
            boolean padding = sequence > 100 && sequence < 65_536;
            speaker.client.sendMedia(Tracks.packet(Codec.OPUS, sequence, false, Tracks.SSRC, padding ? 12 : 84));
            run(1);
        }
        nack(listener.client, RtpHeader.sequenceNumber(listener.client.media.getFirst(), 0));
        run(1);

        assertEquals(0, listener.retransmissions);
    }

    @Test
    void shouldAskForCappedFecOnlyWhileFewReceive() {
        Listener firefox = listener(b.node.join(false), false);
        firefox.loses = loss(30, 1, 8);
        run(7_000);
        assertEquals(20, speaker.reportedLossPercent);
        assertEquals(0, firefox.redPackets);

        List<Listener> audience = IntStream.range(0, 9).mapToObj(i -> listener(c.node.join(false), true)).toList();
        run(2_000);
        assertEquals(0, speaker.reportedLossPercent);

        audience.get(0).client.negotiate(List.of(), List.of());
        run(2_000);
        assertEquals(20, speaker.reportedLossPercent);

        firefox.loses = NO_LOSS;
        run(21_000);
        assertEquals(0, speaker.reportedLossPercent);
    }

    @Test
    void shouldBoundTheAnswersToAFloodOfNacks() {
        Listener listener = listener(a.node.join(false), true);
        Listener turnedOff = new Listener(a.node.join(false), speaker, true, MediaOptions.NONE);
        habits.add(turnedOff::onMillisecond);
        run(1_000);

        for (int round = 0; round < 100; round++) {
            IntStream.range(-10, 60).forEach(back -> nack(listener.client, listener.newestSequence - back & 0xFFFF));
            nack(turnedOff.client, turnedOff.newestSequence);
            run(20);
        }

        assertTrue(listener.retransmissions > 0 && listener.retransmissions <= 512 + 100,
                listener.retransmissions + " answers");
        assertEquals(0, turnedOff.retransmissions);
    }

    @Test
    void shouldRepairAgainAfterTheReceiverHasMoved() {
        Traveller traveller = traveller(b);
        Listener listener = listener(traveller.client, true);
        listener.loses = loss(10, 3, 9);
        run(5_000);

        move(traveller, c);
        run(4_000);

        assertTrue(concealedPercent(listener, 5) < 2, "seed 9");
        assertTrue(counted(listener.client, ConnectionCounter.AUDIO_DOWNLINK_RED_DEPTH) > 0);
    }
}

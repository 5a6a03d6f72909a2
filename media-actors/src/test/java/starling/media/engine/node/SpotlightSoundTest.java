package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.core.id.ChannelId;
import starling.core.media.Codec;
import starling.core.media.HeaderExtension;
import starling.core.rtp.RtpExtensions;
import starling.core.rtp.RtpHeader;
import starling.core.spotlight.HeardSpeaker;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.LoopCounter;
import starling.media.engine.MediaStats;
import starling.media.engine.SpeechOrder;

/** Who is heard in a channel with spotlight, and what receivers see of it. The second node stands for another loop of the first. */
class SpotlightSoundTest {
    private static final ChannelId ROOM = new ChannelId("room");

    private SimulatedNode node;
    private SimulatedNode otherLoop;
    private SpeechLog told = new SpeechLog();

    @BeforeEach
    void open() throws IOException {
        node = new SimulatedNode();
        otherLoop = new SimulatedNode();
        otherLoop.fetchFrom(node);
    }

    @AfterEach
    void close() throws IOException {
        node.close();
        otherLoop.close();
    }

    private void order(int number, HeardSpeaker... heard) {
        SpeechOrder order = new SpeechOrder(number, List.of(heard), Set.of(), told);
        node.loop().sessions().speech().order(ROOM, Optional.of(order));
        otherLoop.loop().sessions().speech().order(ROOM, Optional.of(order));
    }

    private void withdraw() {
        node.loop().sessions().speech().order(ROOM, Optional.empty());
        otherLoop.loop().sessions().speech().order(ROOM, Optional.empty());
    }

    private SimulatedClient receiver(SimulatedNode at, Talker of) {
        SimulatedClient receiver = at.join(false).receives(of.client, Codec.OPUS);
        pass(1);
        receiver.media.clear();
        return receiver;
    }

    private void pass(int packets) {
        node.run(packets * Talker.PACKET_MILLIS);
        otherLoop.run(packets * Talker.PACKET_MILLIS);
    }

    private void breathe(Talker talker, int packets) {
        for (int i = 0; i < packets; i++) {
            talker.breathe();
            pass(1);
        }
    }

    private void speak(Talker talker, int packets) {
        for (int i = 0; i < packets; i++) {
            talker.speak();
            pass(1);
        }
    }

    /** What came since it was asked last, as the sender's numbers, by which timestamps are made. */
    private static List<Integer> got(SimulatedClient receiver) {
        List<Integer> got = sound(receiver).stream().map(packet -> (int) (RtpHeader.timestamp(packet, 0) / 960))
                .toList();
        receiver.media.clear();
        return got;
    }

    private static List<byte[]> sound(SimulatedClient receiver) {
        return receiver.media.stream().filter(packet -> RtpHeader.payloadType(packet, 0) == Tracks.AUDIO_PT).toList();
    }

    private static List<Integer> numbers(int from, int to) {
        List<Integer> numbers = new ArrayList<>();
        for (int number = from; number < to; number++) {
            numbers.add(number);
        }
        return numbers;
    }

    @Test
    void shouldGiveSilenceToNobody() {
        order(3);
        Talker talker = new Talker(node);
        SimulatedClient here = receiver(node, talker);
        SimulatedClient there = receiver(otherLoop, talker);

        breathe(talker, 50);

        assertEquals(List.of(), got(here));
        assertEquals(List.of(), got(there));
        assertEquals(50, node.counters().get(LoopCounter.SOUND_UNHEARD));
        assertEquals(0, node.counters().get(LoopCounter.CROSS_LOOP_PACKETS));
    }

    @Test
    void shouldLetHearSpeechFromItsFirstPacketOn() {
        Talker talker = new Talker(node);
        SimulatedClient here = receiver(node, talker);
        SimulatedClient there = receiver(otherLoop, talker);
        order(3);
        breathe(talker, 50);

        int first = talker.sequence;
        speak(talker, 10);

        assertEquals(SimulatedClient.upTo(10), here.numbers());
        assertEquals(SimulatedClient.upTo(10), there.numbers());
        List<byte[]> packets = sound(there);
        assertTrue(RtpHeader.marker(packets.get(0), 0));
        assertEquals(1, packets.stream().filter(packet -> RtpHeader.marker(packet, 0)).count());
        byte[] sent = Tracks.opus(first, 20);
        packets.forEach(
                packet -> assertEquals(HeaderExtension.AUDIO_LEVEL.bit(), RtpExtensions.presentBits(packet, 0)));
        assertEquals(sent[sent.length - 1], packets.get(0)[packets.get(0).length - 1]);
        assertEquals(numbers(first, first + 10), got(here));
        assertEquals(numbers(first, first + 10), got(there));
    }

    @Test
    void shouldShowReceiversNoLossInSilenceAndEveryLossInSpeech() {
        order(3);
        Talker talker = new Talker(node);
        SimulatedClient here = receiver(node, talker);
        SimulatedClient there = receiver(otherLoop, talker);
        breathe(talker, 20);

        speak(talker, 20);
        breathe(talker, 200);
        long forwarded = sound(here).size();
        speak(talker, 10);
        talker.sequence++;
        speak(talker, 10);

        List<Integer> expected = new ArrayList<>(SimulatedClient.upTo((int) forwarded + 21));
        expected.remove((int) forwarded + 10);
        assertTrue(forwarded < 120, forwarded + " packets"); // what is heard ends soon after its last sound
        assertEquals(expected, here.numbers());
        assertEquals(expected, there.numbers());
    }

    @Test
    void shouldForwardWhatComesLateOnlyIfItBelongsToSpeech() {
        order(3);
        Talker talker = new Talker(node);
        SimulatedClient receiver = receiver(node, talker);
        breathe(talker, 20);
        byte[] silence = talker.silence();
        int first = talker.sequence;
        speak(talker, 5);
        byte[] speech = talker.speech();
        speak(talker, 5);

        talker.client.sendMedia(silence);
        talker.client.sendMedia(speech);
        pass(1);

        assertEquals(SimulatedClient.upTo(11), receiver.numbers());
        assertEquals(numbers(first, first + 11), got(receiver).stream().sorted().toList());
    }

    @Test
    void shouldNotTakeAStragglerForTheBeginOfSpeech() {
        order(3);
        Talker talker = new Talker(node);
        SimulatedClient receiver = receiver(node, talker);
        speak(talker, 5);
        byte[] straggler = talker.speech();
        speak(talker, 5);
        breathe(talker, 200);
        int before = sound(receiver).size();

        talker.client.sendMedia(straggler);
        speak(talker, 5);

        List<Integer> expected = new ArrayList<>(SimulatedClient.upTo(before + 6));
        expected.remove(5);
        assertEquals(expected, receiver.numbers());
    }

    @Test
    void shouldTellTheClockOfASenderOnceItIsHeard() {
        order(3);
        Talker talker = new Talker(node);
        SimulatedClient receiver = receiver(node, talker);
        breathe(talker, 20);

        talker.client.sendMedia(senderReport());
        breathe(talker, 100);
        assertEquals(0, senderReports(receiver));

        speak(talker, 60);
        assertTrue(senderReports(receiver) > 0);
    }

    /** Without a clock from the sender the node sends none itself. */
    private static long senderReports(SimulatedClient receiver) {
        return receiver.media.stream().filter(packet -> (packet[1] & 0xFF) == 200).count();
    }

    private static byte[] senderReport() {
        return ByteBuffer.allocate(28).putInt(0x80C80006).putInt((int) Tracks.SSRC).putLong(1L << 40).putInt(96_000)
                .array();
    }

    @Test
    void shouldLetHearNoMoreThanTheNumberAtOnce() {
        order(1);
        Talker first = new Talker(node);
        Talker second = new Talker(node);
        SimulatedClient ofFirst = receiver(node, first);
        SimulatedClient ofSecond = receiver(node, second);
        breathe(first, 20);
        breathe(second, 20);

        speak(first, 5);
        for (int i = 0; i < 20; i++) {
            second.speak();
            speak(first, 1);
        }

        assertEquals(25, got(ofFirst).size());
        assertEquals(List.of(), got(ofSecond));

        breathe(first, 15);
        speak(second, 5);

        assertEquals(numbers(second.sequence - 5, second.sequence), got(ofSecond));
    }

    /** Somebody leaves out numbers while heard, and fills them afterwards. */
    @Test
    void shouldLetNobodySpeakWithoutAPlaceByOldNumbers() {
        order(1);
        Talker first = new Talker(node);
        Talker second = new Talker(node);
        SimulatedClient ofFirst = receiver(node, first);
        breathe(first, 20);
        breathe(second, 20);
        speak(first, 5);
        int leftOut = first.sequence;
        first.sequence += 100;
        speak(first, 5);
        pass(15);
        speak(second, 5);
        got(ofFirst);

        first.sequence = leftOut;
        speak(first, 50);

        assertEquals(List.of(), got(ofFirst));
    }

    @Test
    void shouldHeedWhoIsHeardElsewhere() {
        order(1);
        Talker talker = new Talker(node);
        SimulatedClient receiver = receiver(node, talker);
        breathe(talker, 20);
        HeardSpeaker elsewhere = new HeardSpeaker(otherLoop.newId(), true, 1);

        order(1, elsewhere);
        speak(talker, 10);
        assertEquals(List.of(), got(receiver));

        order(2, elsewhere);
        speak(talker, 10);
        assertTrue(got(receiver).size() >= 10);
    }

    @Test
    void shouldLetHearEverybodyAgainWithoutAnOrder() {
        order(1);
        Talker talker = new Talker(node);
        SimulatedClient receiver = receiver(node, talker);
        speak(talker, 10);
        breathe(talker, 200);
        int before = sound(receiver).size();

        withdraw();
        breathe(talker, 50);

        assertEquals(SimulatedClient.upTo(before + 50), receiver.numbers());
        order(1);
        receiver.media.clear();
        breathe(talker, 10);
        assertEquals(List.of(), got(receiver));
    }

    /** Two branches of a channel may follow each other so closely that the first one ends last. */
    @Test
    void shouldWithdrawNoOrderOfSomebodyElse() {
        SpeechLog before = told;
        order(1);
        told = new SpeechLog();
        order(1);

        node.loop().sessions().speech().end(ROOM, before);
        assertEquals(1, node.loop().sessions().speech().size());

        node.loop().sessions().speech().end(ROOM, told);
        assertEquals(0, node.loop().sessions().speech().size());
        node.loop().sessions().speech().end(ROOM, told);
    }

    @Test
    void shouldKeepNothingOfChannelsThatHaveEnded() {
        order(1);
        Talker talker = new Talker(node);
        breathe(talker, 10);
        assertEquals(1, node.loop().sessions().speech().size());

        talker.client.negotiate(List.of(), List.of());
        assertEquals(1, node.loop().sessions().speech().size());
        withdraw();
        assertEquals(0, node.loop().sessions().speech().size());

        talker.client.sends(Codec.OPUS);
        order(1);
        breathe(talker, 10);
        withdraw();
        assertEquals(1, node.loop().sessions().speech().size());
        talker.client.negotiate(List.of(), List.of());
        assertEquals(0, node.loop().sessions().speech().size());
    }

    @Test
    void shouldLetHearASenderThatGoesOnWithAnotherNumbering() {
        order(1);
        Talker talker = new Talker(node);
        SimulatedClient here = receiver(node, talker);
        SimulatedClient there = receiver(otherLoop, talker);
        breathe(talker, 20);
        int firstStretch = talker.sequence;
        speak(talker, 10);
        breathe(talker, 200);
        speak(talker, 10);
        int before = sound(here).size();
        pass(100);

        talker.ssrc = 77;
        talker.sequence = firstStretch + 120;
        breathe(talker, 20);
        speak(talker, 10);

        assertEquals(SimulatedClient.upTo(before + 10), here.numbers());
        assertEquals(SimulatedClient.upTo(before + 10), there.numbers());
    }

    @Test
    void shouldTellWhoIsHeardAndWhoSpeaks() {
        order(2);
        Talker talker = new Talker(node);
        breathe(talker, 100);
        assertEquals(List.of(), told.heard);
        assertEquals(0, told.candidates);

        speak(talker, 50);
        assertEquals(List.of(talker.client.id), told.heard.get(0));
        assertEquals(3, told.candidates);

        talker.client.negotiate(List.of(), List.of());
        pass(1);
        assertEquals(List.of(), told.heard.get(told.heard.size() - 1));
    }

    @Test
    void shouldCountWhatBecameOfTheSound() {
        order(1);
        Talker talker = new Talker(node);
        Talker other = new Talker(node);
        breathe(talker, 20);
        speak(talker, 50);
        node.loop().sessions().speech().order(ROOM,
                Optional.of(new SpeechOrder(1, List.of(), Set.of(talker.client.id), told)));
        for (int i = 0; i < 20; i++) {
            other.speak();
            speak(talker, 1);
        }
        breathe(talker, 100);

        MediaStats stats = talker.client.session().stats();
        assertEquals(1, stats.value(ConnectionCounter.SPOTLIGHT_FOCUS_SUCCEEDED));
        assertEquals(0, stats.value(ConnectionCounter.SPOTLIGHT_FOCUS_FAILED));
        assertEquals(50, stats.value(ConnectionCounter.SPOTLIGHT_UNFOCUS_AUDIO_PUBLISH));
        assertEquals(960_000, stats.value(ConnectionCounter.SPOTLIGHT_AUDIBLE_TO_FOCUS_DELAY_US), 20_000);
        assertTrue(stats.value(ConnectionCounter.SPOTLIGHT_UNFOCUS_AUDIO_OUT_PACKET) >= 20);
        assertEquals(18, other.client.session().stats().value(ConnectionCounter.SPOTLIGHT_UNFOCUS_AUDIO_NO_ROOM));
    }

    @Test
    void shouldTellEverythingToWhoIsNewToIt() {
        order(2);
        Talker talker = new Talker(node);
        breathe(talker, 20);
        speak(talker, 10);

        told = new SpeechLog();
        order(2);
        pass(1);

        assertEquals(List.of(List.of(talker.client.id)), told.heard.stream().filter(list -> !list.isEmpty()).toList());
    }

    @Test
    void shouldGoOnWhenNobodyCanBeTold() {
        told.fails = true;
        order(2);
        Talker talker = new Talker(node);
        SimulatedClient receiver = receiver(node, talker);
        breathe(talker, 20);

        speak(talker, 50);

        assertEquals(50, got(receiver).size());
        assertEquals(told.heard.size() + told.candidates, node.counters().get(LoopCounter.HANDLER_FAILED));
        assertTrue(told.candidates > 1 && told.candidates < 5, told.candidates + " times");
    }

    @Test
    void shouldDetectSpeechWithoutSpotlightOnlyWhileSampledAndForwardEverything() {
        Talker talker = new Talker(node);
        SimulatedClient receiver = receiver(node, talker);
        List<Boolean> samples = new ArrayList<>();

        // Not sampled before; speech; a pause between words; silence; not sampled for 6 s.
        for (int[] packets : new int[][]{{10, 10}, {10, 10}, {20, 0}, {30, 0}, {300, 10}}) {
            breathe(talker, packets[0]);
            speak(talker, packets[1]);
            samples.add(talker.client.session().activity().speaking());
        }

        assertEquals(List.of(false, true, true, false, false), samples);
        assertEquals(400, got(receiver).size());
    }
}

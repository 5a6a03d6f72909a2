package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.media.engine.node.SimulatedRelayNetwork.traffic;
import static starling.media.engine.node.SimulcastSender.seen;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.SourceKey;
import starling.core.media.TrackKey;
import starling.core.media.WantedEncodings;
import starling.media.engine.LoopCounter;

/** Who gets which encoding, on one node and between nodes. */
class SimulcastTest extends SimulcastRoom {
    private static final int CROWD = 1_000;

    @Test
    void shouldGiveEachReceiverTheEncodingItWants() {
        List<SimulatedClient> receivers = new ArrayList<>();
        for (SimulatedNode at : List.of(node, other)) {
            for (int wanted = WantedEncodings.NONE; wanted < 3; wanted++) {
                receivers.add(receiver(at, wanted));
            }
        }
        send(200);
        receivers.forEach(SimulcastSender::seen);

        send(3);

        assertEquals(List.of("", "000", "111", "222", "", "000", "111", "222"),
                receivers.stream().map(SimulcastSender::seen).toList());
    }

    /** Each encoding is kept since its latest key frame. */
    @Test
    void shouldShowAtOnceWhatASenderSendsThatMakesNoKeyFramesWhenAsked() {
        sender.deaf = true;
        TrackKey track = new TrackKey(sender.client.id, MediaKind.VIDEO);
        for (int encoding = 0; encoding < 3; encoding++) {
            node.loop().sources().subscribe(new SourceKey(track, encoding)).keepPictures();
        }
        send(60);
        SimulatedClient here = receiver(node, 2);
        SimulatedClient there = receiver(other, 2);

        send(35);
        List<String> atOnce = List.of(seen(here), seen(there));
        send(200);

        assertEquals(List.of("2".repeat(95), "2".repeat(95)), atOnce);
        assertEquals(List.of("2".repeat(200), "2".repeat(200)), List.of(seen(here), seen(there)));
    }

    /** A whiteboard: no key frame comes before the next stroke. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void shouldShowAPictureThatStandsStill(int wanted) {
        send(20);
        network.run(60_000);

        List<String> seen = new ArrayList<>();
        for (SimulatedNode at : List.of(node, other, other)) {
            SimulatedClient late = receiver(at, wanted);
            network.run(2_000);
            seen.add(seen(late));
        }

        assertEquals(Collections.nCopies(3, Integer.toString(wanted).repeat(20)), seen);
    }

    @Test
    void shouldNotAskForeverWhilePicturesStandStill() {
        send(20);
        network.run(20_000);
        long asked = node.counters().get(LoopCounter.PLI_SENT);

        network.run(60_000);

        assertEquals(asked, node.counters().get(LoopCounter.PLI_SENT));
    }

    @Test
    void shouldAskOnlyForTheEncodingThatAnApplicationNames() {
        send(20);
        sender.askedSsrcs.clear();

        sender.client.session().requestKeyFrame(OptionalInt.of(1), node.nowNanos());
        send(100);
        sender.client.session().requestKeyFrame(OptionalInt.empty(), node.nowNanos());
        send(100);

        assertEquals(List.of(11L, 10L, 11L, 12L), sender.askedSsrcs);
    }

    @Test
    void shouldRepeatAnApplicationsRequestAlthoughAnotherEncodingIsNamedLater() {
        sender.deaf = true; // its next key frame is the hundredth
        send(2);

        sender.client.session().requestKeyFrame(OptionalInt.of(0), node.nowNanos());
        send(2);
        sender.client.session().requestKeyFrame(OptionalInt.of(2), node.nowNanos());
        send(40);

        assertEquals(List.of(10L, 12L, 10L, 12L), sender.askedSsrcs);
    }

    @Test
    void shouldSwitchAtAKeyFrameAndGoOn() {
        SimulatedClient receiver = receiver(other, 2);
        send(60);
        receiver.media.clear();

        want(receiver, 0);
        send(10);

        List<Integer> numbers = receiver.numbers();
        assertEquals(SimulatedClient.upTo(numbers.size()), numbers);
        String seen = seen(receiver);
        assertTrue(seen.matches("2{1,3}0{7,9}"), seen);
        assertEquals("2 > 0 by receiver", receiver.switches.get(receiver.switches.size() - 1));
    }

    @Test
    void shouldShowTheNextSmallerOneWhileTheWantedOneIsNotSent() {
        SimulatedClient here = receiver(node, 2);
        SimulatedClient there = receiver(other, 2);
        send(200);

        sender.sends = 0b011;
        send(60);
        String seenHere = seen(here);
        String seenThere = seen(there);
        sender.sends = 0b111;
        send(30);

        assertTrue(seenHere.endsWith("1".repeat(30)), seenHere);
        assertTrue(seenThere.endsWith("1".repeat(30)), seenThere);
        assertTrue(seen(here).matches("1?2{29,30}"));
        assertTrue(seen(there).matches("1?2{29,30}"));
        assertEquals(List.of("2 > 1 by sender", "1 > 2 by sender"), last(here.switches, 2));
        assertEquals(List.of("2 > 1 by sender", "1 > 2 by sender"), last(there.switches, 2));
    }

    @Test
    void shouldNameTheSenderWhoBeginsWhatTheReceiverHasLongWaitedFor() {
        SimulatedClient receiver = receiver(node, 0);
        sender.sends = 0b001;
        send(60);
        want(receiver, 2);
        send(60);
        receiver.switches.clear();

        sender.sends = 0b101;
        send(60);

        assertEquals(List.of("0 > 2 by sender"), receiver.switches);
    }

    private static List<String> last(List<String> list, int count) {
        return list.subList(Math.max(0, list.size() - count), list.size());
    }

    @Test
    void shouldFetchNothingThatNobodyWatches() {
        SimulatedClient receiver = receiver(other, 1);
        send(60);
        assertEquals(1, traffic(node, 200).sent().streams());
        long before = traffic(node, 200).sent().packets();
        send(10);
        assertEquals(10, traffic(node, 200).sent().packets() - before);

        want(receiver, WantedEncodings.NONE);
        network.run(100);

        assertEquals(0, traffic(node, 200).sent().streams());
    }

    @Test
    void shouldStopWhatNobodyWatchesUntilSomebodyDoes() {
        sender.heedsLimits = true;
        SimulatedClient receiver = receiver(other, 1);
        send(100);
        assertEquals(0b111, sender.sends);
        send(100);
        assertEquals(0b011, sender.sends);

        want(receiver, 2);
        send(5);
        receiver.media.clear();
        send(30);

        assertEquals(0b111, sender.sends);
        assertEquals("2".repeat(30), seen(receiver));
    }

    @Test
    void shouldHaveSentWithAKeyFrameWhatWillBeWantedSoon() {
        sender.heedsLimits = true;
        SimulatedClient receiver = receiver(node, 0);
        send(250);
        assertEquals(0b011, sender.sends);

        sender.client.session().orders().prepare(2, node.nowNanos());
        send(30);
        assertEquals(0b111, sender.sends);
        receiver.media.clear();
        sender.asked = 0;
        sender.client.session().orders().prepare(2, node.nowNanos());
        send(2);

        assertEquals(1, sender.asked);
        assertEquals("00", seen(receiver));
        send(300);
        assertEquals(0b011, sender.sends);
    }

    @Test
    void shouldPrepareNothingForSendersOfOneEncoding() {
        SimulatedClient simple = node.join(false).sends(Codec.VP8);
        simple.sendMedia(Tracks.vp8(1, true));
        node.run(6_000); // it is asked as its picture stands still
        long asked = node.counters().get(LoopCounter.PLI_SENT);

        simple.session().orders().prepare(2, node.nowNanos());
        receiver(node, 0).session().orders().prepare(2, node.nowNanos());
        node.run(1_000);

        assertEquals(asked, node.counters().get(LoopCounter.PLI_SENT));
    }

    @Test
    void shouldAskTheSenderFewTimesForAHundredReceiversOfAllEncodings() {
        receiver(node, 0);
        send(60);
        sender.asked = 0;

        for (int i = 0; i < 100; i++) {
            receiver(i % 2 == 0 ? node : other, i % 3);
            if (i % 4 == 0) {
                send(1);
            }
        }

        send(30);
        assertTrue(sender.asked <= 100 * 52 / 550 + 3, sender.asked + " times");
    }

    @Test
    void shouldAskTheSenderThreeTimesWhenAThousandComeWithinASecond() {
        List<SimulatedClient> crowd = new ArrayList<>();
        for (int i = 0; i < CROWD; i++) {
            crowd.add((i % 2 == 0 ? node : other).join(false));
        }
        receiver(node, 0);
        send(60);
        sender.asked = 0;

        for (int i = 0; i < CROWD; i++) {
            want(crowd.get(i), i % 3);
            crowd.get(i).receives(sender.client, Codec.VP8);
            if (i % (CROWD / 30) == 0) {
                send(1);
            }
        }
        send(30);

        assertTrue(sender.asked <= 3, sender.asked + " times");
        for (int i = 0; i < CROWD; i++) {
            String seen = seen(crowd.get(i));
            assertTrue(seen.endsWith(Integer.toString(i % 3)), i + " sees " + seen);
        }
    }
}

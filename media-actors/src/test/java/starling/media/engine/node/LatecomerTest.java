package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import starling.core.limit.SharedBudget;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.SourceKey;
import starling.core.media.TrackKey;
import starling.core.rtp.RtpHeader;
import starling.media.engine.LoopCounter;
import starling.media.engine.node.DeafSender.Seen;
import starling.media.engine.node.Places.Place;
import starling.media.engine.route.Source;

/** Who watches a sender that makes no key frame when asked, and comes between two. */
@Tag("slow")
class LatecomerTest {
    private static final int MILLI = 1_000_000;

    private Places places;
    private SimulatedNode node;
    private DeafSender sender;
    private int millis;

    @BeforeEach
    void open() throws IOException {
        places = new Places();
        node = places.node;
        sender = new DeafSender(node);
    }

    @AfterEach
    void close() throws IOException {
        places.close();
    }

    private Source source() {
        return node.loop().sources().subscribe(SourceKey.of(new TrackKey(sender.client.id, MediaKind.VIDEO)));
    }

    /** Sends, and tells what the receiver got meanwhile. */
    private List<Seen> run(int forMillis, SimulatedClient receiver) {
        List<Seen> seen = new ArrayList<>();
        for (int i = 0; i < forMillis; i++) {
            if (millis++ % DeafSender.PICTURE_MILLIS == 0) {
                sender.picture();
            }
            places.run(1);
            seen.addAll(DeafSender.seen(receiver, millis));
        }
        return seen;
    }

    /** Somebody has asked the sender for a key frame, and waits for the next one. */
    private void learn(SimulatedNode at) {
        SimulatedClient first = at.join(false);
        run(1_000, first);
        watch(first);
        run(7_000, first);
    }

    private void watch(SimulatedClient client) {
        client.media.clear();
        client.receives(sender.client, Codec.VP8);
    }

    /** Every packet once and in order, without a gap, up to what is sent now. */
    private void assertWhole(List<Seen> seen) {
        Seen first = seen.get(0);
        int picture = first.picture();
        int index = 0;
        for (int i = 0; i < seen.size(); i++) {
            Seen now = seen.get(i);
            if (index > 0 && now.index() == 0) {
                picture++;
                index = 0;
            }
            assertEquals(first.sequence() + i & 0xFFFF, now.sequence(), now::toString);
            assertEquals(picture, now.picture(), now::toString);
            assertEquals(index++, now.index(), now::toString);
        }
        assertEquals(sender.pictures - 1, picture);
    }

    /** The clock of the packets runs like that of the receiver. */
    private static void assertEven(List<Seen> seen) {
        Seen first = seen.get(0);
        for (Seen now : seen) {
            int made = (int) (now.timestamp() - first.timestamp()) / 90;
            assertEquals(now.millis() - first.millis(), made, 40, now::toString);
        }
    }

    /** It began with the key frame, at once, and has got to what is sent now in a third of the time since then. */
    private void assertCaughtUp(List<Seen> seen, int begin, int keyFrame) {
        assertTrue(seen.get(0).millis() - begin <= 5, seen.get(0).toString());
        assertEquals(keyFrame, seen.get(0).picture());
        assertWhole(seen);
        assertEven(seen);
        int behind = begin - keyFrame * DeafSender.PICTURE_MILLIS;
        Seen through = seen.stream()
                .filter(now -> now.picture() * DeafSender.PICTURE_MILLIS >= now.millis() - DeafSender.PICTURE_MILLIS)
                .findFirst().orElseThrow();
        assertEquals(behind / 3, through.millis() - begin, 2 * DeafSender.PICTURE_MILLIS, through.toString());
    }

    @ParameterizedTest
    @EnumSource
    void shouldShowAPictureAtOnceOnceTheSenderIsKnown(Place place) {
        SimulatedClient late = places.at(place).join(false);
        learn(places.at(place));
        long asked = node.counters().get(LoopCounter.PLI_SENT);

        watch(late);
        int begin = millis;
        List<Seen> seen = run(3_000, late);

        assertCaughtUp(seen, begin, 200);
        assertEquals(asked, node.counters().get(LoopCounter.PLI_SENT));
        assertEquals(1, places.at(place).counters().get(LoopCounter.LATECOMERS));
    }

    /** Signaling knows that it is such a one. */
    @ParameterizedTest
    @EnumSource
    void shouldShowAPictureAtOnceToTheFirstOneAnywhere(Place place) {
        source().keepPictures();
        SimulatedClient late = places.at(place).join(false);
        SimulatedClient later = places.at(place).join(false);
        run(2_500, late);

        watch(late);
        int begin = millis;
        List<Seen> seen = run(300, late);
        watch(later);
        int next = millis;
        List<Seen> seenLater = run(3_000, later);

        assertTrue(seen.get(0).millis() - begin <= 5, seen.get(0).toString());
        assertEquals(0, seen.get(0).picture());
        assertEven(seen);
        assertTrue(seenLater.get(0).millis() - next <= 5, seenLater.get(0).toString());
        assertWhole(seenLater);
        assertEven(seenLater);
    }

    @Test
    void shouldRepeatWhatGotLostOnTheWay() {
        learn(node);
        SimulatedClient late = node.join(false);
        watch(late);
        Seen lost = run(200, late).get(120);

        late.sendMedia(ByteBuffer.allocate(16).putInt(0x81CD0003).putInt(1)
                .putInt((int) SimulatedClient.FIRST_SSRC).putInt(lost.sequence() << 16).array());
        node.turn();

        byte[] repeated = late.media.stream().filter(packet -> RtpHeader.payloadType(packet, 0) == Tracks.RTX_PT)
                .findFirst().orElseThrow();
        assertEquals(lost.timestamp(), RtpHeader.timestamp(repeated, 0));
        assertEquals(lost.sequence(), ByteBuffer.wrap(repeated).getShort(12) & 0xFFFF);
        assertEquals(lost.index(), repeated[18]);
    }

    @Test
    void shouldCatchUpWithASenderWhoseClockHasJumped() {
        SimulatedClient late = node.join(false);
        learn(node);
        sender.clock = 3_600 * 90_000;
        run(200, late);

        watch(late);

        assertWhole(run(700, late));
    }

    @Test
    void shouldAskASenderThatAnswers() {
        sender.answers = true;
        SimulatedClient late = node.join(false);
        learn(node);

        watch(late);
        List<Seen> seen = run(500, late);

        assertWhole(seen);
        assertTrue(seen.get(0).picture() > 260, seen.get(0).toString());
        assertEquals(0, node.counters().get(LoopCounter.LATECOMERS));
    }

    /** It did not answer once, perhaps as nothing got through. */
    @Test
    void shouldTrustASenderAgainThatMakesKeyFramesOnlyWhenAsked() {
        SimulatedClient late = node.join(false);
        learn(node);
        sender.lastKeyFrame = sender.pictures;
        sender.answers = true;
        run(11_000, late);
        assertTrue(source().keepsPictures());

        watch(late);
        List<Seen> seen = run(500, late);

        assertWhole(seen);
        assertFalse(source().keepsPictures());
        assertEquals(1, node.counters().get(LoopCounter.PICTURES_FORGOTTEN));
    }

    /** Its line takes less than the pictures since the key frame would need. */
    @Test
    void shouldGoOnWithTheNextKeyFrameOnAThinLine() {
        learn(node);
        SimulatedClient late = node.join(false);
        new ThinLine(node, late, 1_500, 100_000);
        late.media.clear();
        late.negotiate(List.of(), List.of(Tracks.numbered(sender.client.id, Codec.VP8, SimulatedClient.FIRST_SSRC)));

        run(10_000, late);
        List<Seen> seen = run(500, late);

        long behind = millis - (long) seen.get(seen.size() - 1).picture() * DeafSender.PICTURE_MILLIS;
        assertTrue(behind < 1_000, behind + " ms behind at " + node.nowNanos() / MILLI);
    }

    /** Its memory is needed for others. */
    @Test
    void shouldWaitForTheNextKeyFrameWhenTheRestIsForgotten() {
        learn(node);
        SimulatedClient late = node.join(false);
        watch(late);
        List<Seen> before = run(100, late);

        SharedBudget.Share others = node.sentPackets().open("others", () -> {});
        others.authorize();
        others.hold(1 << 30);
        others.close();
        List<Seen> seen = run(4_000, late);

        assertTrue(before.size() > 100, before.size() + " packets");
        assertEquals(300, seen.get(0).picture());
        assertEquals(before.get(before.size() - 1).sequence() + 1 & 0xFFFF, seen.get(0).sequence());
        assertWhole(seen);
    }
}

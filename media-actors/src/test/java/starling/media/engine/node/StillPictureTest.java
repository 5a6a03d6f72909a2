package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import starling.core.buffer.PacketBuffer;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.media.engine.LoopCounter;
import starling.media.engine.MediaTap;
import starling.media.engine.node.DeafSender.Seen;
import starling.media.engine.node.Places.Place;

/** A whiteboard: its sender makes a key frame when asked, but not before the picture changes. */
@Tag("slow")
class StillPictureTest {
    private static final long MILLI = 1_000_000;

    private Places places;
    private SimulatedNode node;
    private DeafSender sender;

    @BeforeEach
    void open() throws IOException {
        places = new Places();
        node = places.node;
        sender = new DeafSender(node);
        sender.answers = true;
        sender.lastKeyFrame = 0;
    }

    @AfterEach
    void close() throws IOException {
        places.close();
    }

    private SimulatedClient viewer(Place place) {
        return places.at(place).join(false);
    }

    private void run(int millis) {
        places.run(millis);
    }

    private void pass(int seconds) {
        for (int i = 0; i < 10 * seconds; i++) {
            passTenth();
        }
    }

    private void passTenth() {
        List.of(node, places.otherNode, places.otherLoop).forEach(each -> each.pass(99 * MILLI));
        run(1);
    }

    private void draw(int pictures) {
        for (int i = 0; i < pictures; i++) {
            picture();
            run(DeafSender.PICTURE_MILLIS);
        }
    }

    private void picture() {
        sender.clock = 90 * (node.nowNanos() / MILLI - (long) DeafSender.PICTURE_MILLIS * sender.pictures);
        sender.picture();
    }

    /** Ten pictures a second. */
    private void film(int seconds) {
        for (int i = 0; i < 10 * seconds; i++) {
            picture();
            passTenth();
        }
    }

    /** Somebody who comes sees the picture as it is, and how it goes on. */
    private void assertSeen(SimulatedClient late, int millis) {
        late.media.clear();
        late.receives(sender.client, Codec.VP8);
        run(millis);
        List<Seen> seen = new ArrayList<>(DeafSender.seen(late, 0));

        assertTrue(seen.size() >= DeafSender.KEY_FRAME_PACKETS, seen.size() + " packets");
        assertEquals(sender.pictures - 1, seen.get(seen.size() - 1).picture());
        draw(2);
        seen.addAll(DeafSender.seen(late, 0));

        assertEquals(sender.pictures - 1, seen.get(seen.size() - 1).picture());
        for (int i = 1; i < seen.size(); i++) {
            Seen before = seen.get(i - 1);
            Seen now = seen.get(i);
            assertEquals(before.sequence() + 1 & 0xFFFF, now.sequence(), now::toString);
            assertEquals(before.picture() != now.picture(), (int) (now.timestamp() - before.timestamp()) > 0,
                    now::toString);
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void shouldBeSeenAfterAnHour(Place place) {
        draw(12);
        pass(3_600);

        assertSeen(viewer(place), 300);
    }

    @ParameterizedTest
    @EnumSource
    void shouldBeSeenWithEveryStrokeSinceTheKeyFrame(Place place) {
        for (int stroke = 0; stroke < 4; stroke++) {
            draw(20);
            pass(20);
        }

        assertSeen(viewer(place), 1_000);
    }

    /** Nobody knows yet that it stands still. */
    @ParameterizedTest
    @EnumSource
    void shouldBeSeenByWhoComesRightAfterAStroke(Place place) {
        SimulatedClient late = viewer(place);
        draw(5);

        assertSeen(late, 2_500);
    }

    /** A camera behind a line that was cut: it makes key frames when asked, so nobody gets old pictures. */
    @ParameterizedTest
    @EnumSource
    void shouldAskAgainWhoWasSilentForAMoment(Place place) {
        SimulatedClient late = viewer(place);
        draw(10);
        run(2_000);
        draw(100);
        int before = sender.pictures;
        late.media.clear();
        late.receives(sender.client, Codec.VP8);

        draw(10);

        Seen first = DeafSender.seen(late, 0).get(0);
        assertTrue(first.picture() >= before, first + " is older than " + before);
    }

    /** Somebody has asked it for a key frame in vain meanwhile. */
    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void shouldShowACameraAsItIsAMinuteAfterItWasSilent(Place place) {
        viewer(place).receives(sender.client, Codec.VP8);
        film(20);
        pass(2);
        viewer(place).receives(sender.client, Codec.VP8);
        pass(5);
        film(60);
        viewer(place).receives(sender.client, Codec.VP8);
        film(3);
        int before = sender.pictures;
        SimulatedClient late = viewer(place);
        late.media.clear();
        late.receives(sender.client, Codec.VP8);

        film(1);

        Seen first = DeafSender.seen(late, 0).get(0);
        assertTrue(first.picture() >= before, first + " is older than " + before);
    }

    /** It was on for a while, and somebody takes it away for the first time. */
    @ParameterizedTest
    @EnumSource
    void shouldNotShowACameraThatWasTakenAway(Place place) {
        draw(200);
        pass(60);
        SimulatedClient late = viewer(place);
        late.media.clear();
        late.receives(sender.client, Codec.VP8);

        run(3_000);

        assertEquals(List.of(), DeafSender.seen(late, 0));
    }

    /** Nobody knows yet what it carries. */
    @Test
    void shouldNotOverloadTheLineOfWhoComes() {
        draw(1);
        pass(11);
        draw(60);
        pass(60);
        SimulatedClient late = viewer(Place.SAME_LOOP);
        new ThinLine(node, late, 8_000, 100);
        late.media.clear();
        late.receives(sender.client, Codec.VP8);

        run(1_000);

        assertEquals(DeafSender.KEY_FRAME_PACKETS + 59 * DeafSender.PACKETS, DeafSender.seen(late, 0).size());
    }

    @Test
    void shouldNotOverloadTheLineOfWhoComesSoonAfterAKeyFrame() {
        draw(1);
        pass(3);
        SimulatedClient late = viewer(Place.SAME_LOOP);
        new ThinLine(node, late, 7_000, 100);
        late.media.clear();
        late.receives(sender.client, Codec.VP8);

        run(1_000);

        assertEquals(DeafSender.KEY_FRAME_PACKETS, DeafSender.seen(late, 0).size());
    }

    /** More than is kept: it is asked for a key frame while it can make one. */
    @Test
    void shouldBeSeenAfterALongStroke() {
        draw(1);
        pass(10);
        draw(700);
        pass(60);

        assertSeen(viewer(Place.SAME_LOOP), 3_000);
    }

    @Test
    void shouldBeRecorded() {
        draw(3);
        pass(60);
        List<Boolean> taken = new ArrayList<>();
        node.tap(sender.client.session().id(), new MediaTap() {
            @Override
            public void onPacket(MediaKind kind, PacketBuffer packet) {
                assertEquals(node.nowNanos(), packet.arrivalNanos);
                taken.add(packet.keyFrame);
            }

            @Override
            public void onClock(MediaKind kind, long ntp, long rtp, long arrivalNanos) {
                // the sender tells none
            }

            @Override
            public long onTime(long nowNanos) {
                return Long.MAX_VALUE;
            }

            @Override
            public void onClosed(long nowNanos) {
                // ends with the test
            }
        });
        run(300);

        assertEquals(DeafSender.KEY_FRAME_PACKETS + 2 * DeafSender.PACKETS, taken.size());
        assertTrue(taken.get(0));
    }

    /** Browsers repeat the picture of a shared screen once a second, and make a key frame of it when asked. */
    @Test
    void shouldNotAskASharedScreenAtEachPause() {
        draw(10);

        for (int i = 0; i < 15; i++) {
            run(1_500);
            draw(2);
        }

        assertEquals(1, node.counters().get(LoopCounter.PLI_SENT));
    }

    @Test
    void shouldNotAskASenderThatGoesOn() {
        draw(1_000);

        assertEquals(0, node.counters().get(LoopCounter.PLI_SENT));
    }
}

package starling.core.frame;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.media.MediaKind;
import starling.core.rtcp.NtpTime;

/** A frame every 20 ms, a report every second. Times are in milliseconds. */
class TrackClockTest {
    private static final long MILLIS = 1_000_000L;
    /** On its way to the server. */
    private static final long DELAY = 30;

    private final SenderTime sender = new SenderTime();
    private final TrackClock clock = new TrackClock(sender, 48_000);
    /** By the sender's clock, at the server's time 0. */
    private long senderTime = 5_000_000;
    private long rtpAhead;

    @Test
    void shouldMoveFramesByAMillisecondAtMost() {
        assertEquals(500, place(0, 500), 0.01);
        report(1_000, 1_000 + DELAY);
        double before = place(1_020, 1_020 + DELAY);
        for (long captured = 1_040; captured < 50_000; captured += 20) {
            double time = place(captured, captured + DELAY);
            assertTrue(time - before >= 18.99 && time - before < 20.01, captured + ": " + (time - before));
            before = time;
        }
        assertEquals(49_980 + DELAY, before, 0.01);
    }

    @Test
    void shouldCorrectMoreWherePicturesAreRare() {
        place(0, 300);
        report(1_000, 1_000 + DELAY);

        assertEquals(5_300 - 100, place(5_000, 5_000 + DELAY), 0.01);
    }

    @Test
    void shouldNotCareWhenTheSenderSetsItsClock() {
        report(0, DELAY);
        assertEquals(DELAY, place(0, DELAY), 0.01);
        senderTime -= 600_000;
        report(1_000, 1_000 + DELAY);

        assertEquals(1_020 + DELAY, place(1_020, 1_020 + DELAY), 0.01);
    }

    @Test
    void shouldFollowDriftButNotReportsThatAreHeldUp() {
        report(0, DELAY);
        for (int second = 1; second < 60; second++) {
            report(1_000 * second, 1_000 * second + DELAY + 200);
        }

        assertEquals(60_000 + DELAY, place(60_000, 60_000 + DELAY), 30);
    }

    @Test
    void shouldIgnoreAReportThatWasOvertaken() {
        report(1_000, 1_000 + DELAY);
        rtpAhead = 500_000;
        report(2_000, 2_000 + DELAY);
        rtpAhead = 0;
        report(1_900, 2_001 + DELAY);
        rtpAhead = 500_000;

        assertEquals(2_020 + DELAY, place(2_020, 2_020 + DELAY), 0.01);
    }

    @Test
    void shouldGoByArrivalWhereReportsMakeNoSense() {
        new TrackClock(sender, 90_000).onReport(NtpTime.plusNanos(0, 777 * MILLIS), 0, DELAY * MILLIS);
        report(0, DELAY);

        assertEquals(100, place(40, 100), 0.01);
        assertEquals(120, place(60, 150), 0.01);
    }

    /** As browsers send it. */
    @Test
    void shouldWaitForAFirstReportThatComesLate() {
        Frame frame = frame(0, 150);
        assertFalse(clock.knows(frame, 3_800 * MILLIS));
        report(3_800, 3_800 + DELAY);
        assertTrue(clock.knows(frame, (3_800 + DELAY) * MILLIS));
        clock.place(frame);

        assertEquals(DELAY, frame.timeNanos / 1e6, 0.01);
    }

    @Test
    void shouldWaitForAReportWhenTheTrackWasReplaced() {
        report(0, DELAY);
        place(0, DELAY);
        rtpAhead = -3_000;
        Frame frame = frame(3_100, 3_100 + DELAY);
        assertFalse(clock.knows(frame, (3_100 + DELAY) * MILLIS));
        report(3_500, 3_500 + DELAY);

        assertTrue(clock.knows(frame, (3_500 + DELAY) * MILLIS));
        clock.place(frame);
        assertEquals(3_100 + DELAY, frame.timeNanos / 1e6, 0.01);
    }

    /** Too small to count as a replaced track. A negative jump is also a mute during which RTP time stood still. */
    @ParameterizedTest
    @ValueSource(longs = {-800, -200, 200, 800})
    void shouldFollowATimestampJumpAtTheNextReport(long jumpMs) {
        report(0, DELAY);
        place(0, DELAY);
        rtpAhead = jumpMs;
        place(2_000, 2_000 + DELAY);
        report(2_010, 2_010 + DELAY);

        assertEquals(2_020 + DELAY, place(2_020, 2_020 + DELAY), 2);
    }

    @Test
    void shouldNotMistakeAStandstillForAReplacedTrack() {
        report(0, DELAY);
        place(0, DELAY);
        Frame heldUp = frame(20, 3_000);
        assertFalse(clock.knows(heldUp, 3_000 * MILLIS));
        frame(2_990, 3_020);

        assertTrue(clock.knows(heldUp, 3_020 * MILLIS));
        clock.place(heldUp);
        assertEquals(20 + DELAY, heldUp.timeNanos / 1e6, 0.01);
    }

    /** As over TCP after a stall of 4 s. Moving these frames to their arrival would make the later ones overlap, and drop their audio. */
    @Test
    void shouldKeepTheTimeOfABacklogThatDrainsSlowly() {
        report(0, DELAY);
        place(0, DELAY);
        Frame heldUp = frame(20, 4_000);
        frame(2_420, 6_000);

        clock.place(heldUp);

        assertEquals(20 + DELAY, heldUp.timeNanos / 1e6, 0.01);
    }

    private Frame frame(long captured, long arrival) {
        Frame frame = new Frame(MediaKind.AUDIO);
        clock.onFrame(frame, rtp(captured), arrival * MILLIS);
        return frame;
    }

    private double place(long captured, long arrival) {
        Frame frame = frame(captured, arrival);
        clock.place(frame);
        return frame.timeNanos / 1e6;
    }

    private void report(long sent, long arrival) {
        clock.onReport(NtpTime.plusNanos(0, (senderTime + sent) * MILLIS), rtp(sent), arrival * MILLIS);
    }

    private long rtp(long time) {
        return 48 * (time + rtpAhead) & 0xFFFF_FFFFL;
    }
}

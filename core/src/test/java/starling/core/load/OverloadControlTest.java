package starling.core.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Meter, control and shedding around a model of a loop, in virtual time. Every 20 ms a portion of packets arrives for 200 receivers. */
class OverloadControlTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;
    private static final long PORTION = 20 * MILLI;
    private static final long THROTTLE_PERIOD = 100 * MILLI;
    private static final int PORTIONS_PER_TURN = 3;

    private final LoopMeter meter = new LoopMeter(0);
    private final ShedControl control = new ShedControl();
    private final List<FakeTrack> tracks = Stream.generate(() -> new FakeTrack(0, 0, 0)).limit(200).toList();
    private final List<Long> cutSeconds = new ArrayList<>();
    private VideoShedding.Shed shed = VideoShedding.Shed.NOTHING;
    private int audioPercent = 15;
    /** Of the core, if nothing is shed. */
    private int videoPercent;
    private int quotaPercent = 100;
    private int datagramsPerPortion = 1_000;
    private long now;
    private long arrival;
    private long datagrams;
    private long longestWait;
    private long usedInPeriod;
    private long period;

    private void video(int percent) {
        videoPercent = percent;
    }

    private void run(int seconds) {
        for (long end = now + seconds * SECOND; now < end;) {
            if (arrival > now) {
                meter.sleepsUntil(arrival);
                now = arrival;
            }
            turn(0);
        }
    }

    private void turn(long extraNanos) {
        long began = now;
        for (int i = 0; i < PORTIONS_PER_TURN && arrival <= began; i++, arrival += PORTION) {

            work(PORTION * audioPercent / 100
                    + PORTION * videoPercent * (tracks.size() - shed.paused()) / tracks.size() / 100);
            longestWait = Math.max(longestWait, now - arrival);
            datagrams += datagramsPerPortion;
        }
        now += extraNanos;
        if (meter.onTurn(began, now, arrival > began, datagrams)) {
            int percent = control.onWindow(meter.warmOverloadedWindows(), meter.second().busyPercent(), shed.any(),
                    now);
            if (percent != ShedControl.NO_CHANGE) {
                shed(percent);
            }
        }
    }

    private void shed(int percent) {
        VideoShedding shedding = new VideoShedding();
        tracks.forEach(track -> shedding.add(List.of(track)));
        shed = shedding.apply(percent);
        if (percent < 100 && meter.warmOverloadedWindows() == ShedControl.OVERLOAD_WINDOWS) {
            cutSeconds.add(now / SECOND);
        }
    }

    /** As Linux throttles a container: when the quota of a period is used up, it stands still until the next. */
    private void work(long nanos) {
        for (long left = nanos; left > 0;) {
            usedInPeriod = now / THROTTLE_PERIOD == period ? usedInPeriod : 0;
            period = now / THROTTLE_PERIOD;
            long end = (period + 1) * THROTTLE_PERIOD;
            long slice = Math.min(Math.min(left, end - now), THROTTLE_PERIOD * quotaPercent / 100 - usedInPeriod);
            usedInPeriod += slice;
            left -= slice;
            now = slice == 0 ? end : now + slice;
        }
    }

    @Test
    void shouldMeasureTheBusyShareAndTheDelay() {
        video(25);
        run(3);

        assertEquals(40, meter.second().busyPercent(), 1);
        assertEquals(8 * MILLI, meter.second().lateNanos());
    }

    @Test
    void shouldCountALateWakeUpAsBusy() {
        video(10);
        run(2);
        meter.sleepsUntil(arrival);
        now = arrival + SECOND;
        turn(0);

        assertTrue(meter.second().busyPercent() > 50 && meter.second().lateNanos() >= SECOND, meter.second()::toString);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "10, true"})
    void shouldRideOutASlowSecondOnlyWhileTheLoopIsCold(int warmSeconds, boolean cut) {
        datagramsPerPortion = 100;
        run(warmSeconds);
        video(150);
        run(1);
        video(20);
        run(5);

        assertEquals(cut, !cutSeconds.isEmpty());
    }

    @Test
    void shouldLeaveAFullLoopAloneThatKeepsUp() {
        video(84);
        run(60);

        assertEquals(List.of(), cutSeconds);
    }

    @ParameterizedTest
    @CsvSource({"25,400", "55,100", "10,1000"})
    void shouldNotShedForAPauseOrAKeyFrame(int percent, int millis) {
        video(percent);
        datagramsPerPortion = 10_000;
        for (int i = 0; i < 10; i++) {
            run(5);
            turn(millis * MILLI);
        }

        assertEquals(List.of(), cutSeconds);
    }

    @Test
    void shouldNotShedWhereThereIsHardlyAnyMedia() {
        video(200);
        datagramsPerPortion = 10;
        run(10);

        assertEquals(List.of(), cutSeconds);
    }

    @ParameterizedTest
    @CsvSource({"100,700", "185,1200", "400,3500"})
    void shouldSettleWithoutOscillationAndRecover(int percent, int longestWaitMillis) {
        video(40);
        run(5);
        video(percent);
        run(300);

        assertEquals(1, cutSeconds.size(), cutSeconds::toString);
        assertTrue(longestWait < longestWaitMillis * MILLI, () -> longestWait / MILLI + " ms");
        assertTrue(meter.second().busyPercent() >= 85, () -> "room is left unused: " + meter.second());

        video(40);
        run(30);
        assertEquals(List.of(false, 1), List.of(shed.any(), cutSeconds.size()));
    }

    @Test
    void shouldRecoverFromNoVideoAtAll() {
        video(60);
        audioPercent = 105;
        run(20);
        assertEquals(tracks.size(), shed.paused());

        audioPercent = 15;
        run(30);
        assertFalse(shed.any());
    }

    /** Below its quota a throttled loop looks half idle, so only trying tells how much it can take. */
    @Test
    void shouldTryEverMoreRarelyUnderACpuQuota() {
        quotaPercent = 50;
        video(85);
        run(600);

        assertTrue(cutSeconds.stream().filter(second -> second > 300).count() <= 3, cutSeconds::toString);
        assertTrue(shed.paused() < 160, shed::toString);

        video(10);
        run(30);
        assertFalse(shed.any());
    }
}

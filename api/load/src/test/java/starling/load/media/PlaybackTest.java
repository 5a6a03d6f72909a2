package starling.load.media;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;

class PlaybackTest {
    private static final long MILLI = 1_000_000L;

    private final Playback playback = new Playback();

    @Test
    void shouldTellTheLongestPauseSinceTheWatchBegan() {
        playback.onSound(0);
        playback.onSound(900 * MILLI);
        playback.watch(910 * MILLI);
        playback.onSound(1_000 * MILLI);
        playback.onSound(1_020 * MILLI);

        assertEquals(100 * MILLI, playback.longestPauseNanos(1_030 * MILLI));
        assertEquals(2_000 * MILLI, playback.longestPauseNanos(3_020 * MILLI));
        assertFalse(playback.isPlaying(3_020 * MILLI));
    }

    @Test
    void shouldLeaveOutATrackWhoseSenderWasGoneBefore() {
        playback.onSound(0);
        playback.watch(5_000 * MILLI);

        assertEquals(-1, playback.longestPauseNanos(8_000 * MILLI));
    }

    @Test
    void shouldHaveAPictureStandFromAMissingPacketToTheNextKeyFrame() {
        playback.onPicture(0, true, 0);
        playback.onPicture(1, false, 30 * MILLI);
        playback.onPicture(3, false, 90 * MILLI);
        playback.onPicture(4, false, 120 * MILLI);
        playback.onPicture(5, true, 150 * MILLI);
        playback.onPicture(2, false, 160 * MILLI);
        playback.onPicture(6, false, 180 * MILLI);

        assertEquals(120 * MILLI, playback.longestPauseNanos(180 * MILLI));
        assertEquals(0, playback.pausedNanos(180 * MILLI));
    }

    @Test
    void shouldGoOnWhenTheMissingPacketComesLate() {
        playback.onPicture(0, true, 0);
        playback.onPicture(2, false, 60 * MILLI);
        playback.onPicture(1, false, 70 * MILLI);
        playback.onPicture(3, false, 90 * MILLI);

        assertEquals(70 * MILLI, playback.longestPauseNanos(100 * MILLI));
    }

    @Test
    void shouldShowNothingBeforeTheFirstKeyFrame() {
        playback.onPicture(7, false, 0);

        assertFalse(playback.isPlaying(0));
    }
}

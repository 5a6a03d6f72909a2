package starling.core.allocation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import starling.core.media.SentEncodings;

class LineAllocationTest {
    private static final long SECOND = 1_000_000_000L;
    private static final SentEncodings ALL = new SentEncodings(3, 0b111);

    private LineAllocation line = new LineAllocation(false);
    private final List<TrackShare> tracks = new ArrayList<>();

    private TrackShare track(int wanted) {
        TrackShare track = new TrackShare();
        track.want(wanted, ALL);
        track.measured(0, 150);
        track.measured(1, 500);
        track.measured(2, 2_500);
        tracks.add(track);
        return track;
    }

    private List<Integer> given(long targetKbps, boolean congested, long seconds) {
        line.allocate(tracks, targetKbps, 50, congested, seconds * SECOND);
        return tracks.stream().map(TrackShare::given).toList();
    }

    /** "size/temporal layer" of a simulcast track with temporal layers after an allocation. */
    private static String layered(TrackShare share, int targetKbps, boolean congested, int second) {
        share.layers(false, 3, 2);
        share.want(2, new SentEncodings(3, 0b111));
        new LineAllocation(false).allocate(List.of(share), targetKbps, 0, congested, second * 1_000_000_000L);
        return share.given() + "/" + share.givenTemporal();
    }

    /** The sizes take 150, 500 and 1500 kbit/s, and their lower temporal layers 50 and 70 % of that. */
    @Test
    void shouldLowerTheFrameRateBeforeTheSizeButNotGrowForTheBaseLayerAlone() {
        TrackShare share = new TrackShare();

        assertEquals("1/2", layered(share, 700, false, 0));
        assertEquals("1/1", layered(share, 400, true, 20));
        assertEquals("1/0", layered(share, 300, true, 40));
        assertEquals("0/2", layered(share, 200, true, 60));
        assertEquals("0/0", layered(share, 50, true, 80));
        assertEquals("0/2", layered(share, 300, false, 100));
        assertEquals("1/1", layered(share, 420, false, 120));
    }

    @Test
    void shouldGiveWhatFitsAndNoMoreThanIsWanted() {
        track(2);

        assertEquals(List.of(0), given(600, false, 10));
        assertEquals(List.of(1), given(640, false, 20));
        assertEquals(List.of(1), given(2_900, false, 30));
        assertEquals(List.of(2), given(3_000, false, 40));
        tracks.get(0).want(1, ALL);
        assertEquals(List.of(1), given(3_000, false, 41));
        assertEquals(550, line.takenKbps());
        assertEquals(550, line.wantedKbps());
    }

    @Test
    void shouldRestoreAShedSizeOnlyAsFarAsItFits() {
        TrackShare share = track(0);
        assertEquals(List.of(0), given(700, false, 10));

        share.want(2, ALL);
        share.awaitEstimate();

        assertEquals(List.of(1), given(700, false, 20));
    }

    @Test
    void shouldGiveEverybodyOneStepBeforeAnybodyGetsTwo() {
        track(2);
        track(2);
        track(-1);

        assertEquals(List.of(1, 1, -1), given(1_300, false, 10));
        assertEquals(List.of(2, 1, -1), given(3_600, false, 20));
        assertEquals(3_050, line.takenKbps());
        assertEquals(5_050, line.nextKbps());
    }

    @Test
    void shouldGiveTheHigherPriorityAllBeforeTheLowerGetsMoreThanTheLeast() {
        track(2).priority(1);
        track(2);

        assertEquals(List.of(2, 0), given(3_200, false, 10));
        assertEquals(List.of(1, 0), given(1_000, true, 20));
    }

    @Test
    void shouldMakeRoomForWhoGetsAHigherPriorityOnlyIfThatHelps() {
        TrackShare first = track(2);
        track(2);
        track(2);
        assertEquals(List.of(1, 1, 1), given(1_800, false, 10));
        first.priority(1);

        assertEquals(List.of(1, 1, 1), given(1_500, false, 20));
        assertEquals(List.of(2, 0, 0), given(3_300, false, 30));
        assertEquals(2_850, line.takenKbps());
    }

    @Test
    void shouldPauseTheLowerPriorityForTheHigher() {
        line = new LineAllocation(true);
        single(400);
        single(400);
        single(400);
        assertEquals(List.of(0, 0, -1), thin(1_000, 10, 15));

        tracks.get(0).priority(2);
        tracks.get(2).priority(1);
        tracks.add(tracks.remove(1));

        assertEquals(List.of(0, 0, -1), given(1_000, false, 30));
    }

    @Test
    void shouldNotWaitWithTheFirstChoice() {
        track(2);

        assertEquals(List.of(1), given(640, false, 0));
        assertEquals(List.of(2), given(3_000, false, 0));
    }

    /** An estimate follows what arrives as long as nobody tries more. */
    @Test
    void shouldKeepWhatFlowsAtATargetThatIsHardlyMore() {
        track(2);
        given(3_000, false, 10);

        assertEquals(List.of(2), given(2_560, false, 20));
        assertEquals(List.of(2), given(2_400, false, 30));
    }

    @Test
    void shouldKeepWhatFlowsAtAShortDip() {
        track(2);
        given(3_000, false, 10);

        assertEquals(List.of(2), given(2_000, false, 13));
        assertEquals(List.of(2), given(2_000, false, 14));
        assertEquals(List.of(1), given(2_000, false, 15));
    }

    @Test
    void shouldFallAtOnceWhenPacketsQueue() {
        track(2);
        given(3_000, false, 10);

        assertEquals(List.of(0), given(400, true, 11));
    }

    @Test
    void shouldNotTryAgainAtOnceWhatHasFailed() {
        track(2);
        given(700, false, 10);
        given(3_000, false, 13);
        given(900, true, 15);

        assertEquals(List.of(1), given(3_000, false, 20));
        assertEquals(List.of(2), given(3_000, false, 26));
    }

    @Test
    void shouldTryAtOnceWhatTheReceiverAsksFor() {
        TrackShare track = track(0);
        given(600, false, 10);

        track.want(2, ALL);
        assertEquals(List.of(2), given(600, false, 11));

        assertEquals(List.of(0), given(300, true, 12));
        track.want(1, ALL);
        track.want(2, ALL);
        assertEquals(List.of(0), given(300, false, 13));
    }

    @Test
    void shouldNotHoldItAgainstAReceiverThatItWantedLess() {
        TrackShare track = track(2);
        given(700, false, 10);
        given(3_000, false, 13);

        track.want(0, ALL);
        assertEquals(List.of(0), given(3_000, false, 14));
        track.want(2, ALL);

        assertEquals(List.of(2), given(3_000, false, 15));
    }

    /** Of a sender without simulcast. */
    private TrackShare single(int kbps) {
        TrackShare track = new TrackShare();
        track.want(2, SentEncodings.SINGLE);
        track.measured(0, kbps);
        tracks.add(track);
        return track;
    }

    /** What is given at last on a line that is looked at every second. */
    private List<Integer> thin(long targetKbps, long first, long last) {
        for (long second = first; second < last; second++) {
            given(targetKbps, true, second);
        }
        return given(targetKbps, true, last);
    }

    @Test
    void shouldShowEverybodyUnlessPausesAreAllowed() {
        single(400);
        single(400);

        assertEquals(List.of(0, 0), thin(500, 10, 20));
    }

    @Test
    void shouldPauseWhatDoesNotFitUntilThereIsRoom() {
        line = new LineAllocation(true);
        single(400);
        single(400);
        single(400);

        assertEquals(List.of(0, 0, 0), thin(900, 10, 14));
        assertEquals(List.of(0, 0, -1), thin(900, 15, 15));
        assertEquals(1_250, line.nextKbps());
        assertEquals(List.of(0, 0, -1), given(1_400, false, 20));
        assertEquals(List.of(0, 0, 0), given(1_500, false, 21));
    }

    @Test
    void shouldPauseNeitherTheFirstNorASmallestPicture() {
        line = new LineAllocation(true);
        single(800);
        track(2);
        single(100);

        assertEquals(List.of(0, 0, -1), thin(400, 10, 15));
        tracks.remove(0);
        tracks.remove(0);
        assertEquals(List.of(0), given(30, true, 16));
    }

    @Test
    void shouldShowEverybodyAgainBeforeAnybodyGetsMore() {
        line = new LineAllocation(true);
        track(2);
        single(300);
        assertEquals(List.of(0, -1), thin(300, 10, 15));

        assertEquals(List.of(0, 0), given(700, false, 20));
    }

    @Test
    void shouldNotPauseWhoCanBeToldToSendLess() {
        line = new LineAllocation(true);
        TrackShare one = single(800);
        TrackShare other = single(800);
        thin(900, 10, 13);
        one.measured(0, 460);
        other.measured(0, 460);

        assertEquals(List.of(0, 0), thin(900, 14, 30));
    }

    @Test
    void shouldLetNewcomersWaitWhileOthersDo() {
        line = new LineAllocation(true);
        single(400);
        single(400);
        thin(500, 10, 15);

        single(400);
        track(2);

        assertEquals(List.of(0, -1, -1, 0), given(500, false, 16));
    }

    @Test
    void shouldNotResumeAtOnceWhatHadToBePausedAgain() {
        line = new LineAllocation(true);
        single(400);
        single(400);
        thin(500, 10, 15);
        assertEquals(List.of(0, 0), given(1_000, false, 20));
        assertEquals(List.of(0, -1), thin(500, 21, 25));

        assertEquals(List.of(0, -1), given(1_000, false, 34));
        assertEquals(List.of(0, 0), given(1_000, false, 36));
    }

    @Test
    void shouldNeverTakeTheSmallestAway() {
        track(2);
        track(0);

        assertEquals(List.of(0, 0), given(30, true, 10));
    }

    @Test
    void shouldLeaveATrackTheEncodingThatItHadOnAnotherNode() {
        TrackShare moved = new TrackShare();
        moved.want(2, new SentEncodings(3, 0b111));

        moved.resume(1, 0);

        assertEquals(1, moved.given());
    }

    @Test
    void shouldRetryAFailedStepEarlyOnlyIfTheEstimateHasDoubled() {
        track(1);
        given(300, false, 10);
        assertEquals(List.of(1), given(700, false, 20));
        assertEquals(List.of(0), given(300, true, 21));

        assertEquals(List.of(0), given(1_300, false, 24));
        assertEquals(List.of(1), given(1_500, false, 25));
    }
}

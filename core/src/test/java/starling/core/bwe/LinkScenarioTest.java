package starling.core.bwe;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.core.bwe.VirtualTime.SECONDS;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.bwe.Measurements.Sample;

/**
 * The estimator on lines as people have them, with three encodings of 150, 500 and 2,500 kbit/s to choose from.
 */
@Tag("slow")
class LinkScenarioTest {
    private static final int SEEDS = Integer.getInteger("starling.bwe.seeds", 100);
    private static final long MBIT = 1_000_000;
    private static final Predicate<Sample> TOP = s -> s.encoding() == Encodings.TOP;

    @Test
    void shouldFillASteadyLineWithoutFillingItsQueue() {
        List<Viewer> viewers = each(seed -> play(line(seed, MBIT), new ElasticVideo(), seed, 40));

        assertWithin(700, 980, 0, viewers, v -> v.measurements.sentKbps(10 * SECONDS, 40 * SECONDS));
        assertWithin(700, 980, 1, viewers, v -> v.measurements.sentKbps(10 * SECONDS, 40 * SECONDS));
        assertWithin(0, 30, 1, viewers, v -> v.measurements.queueMillis(0.5, 10 * SECONDS));
        assertWithin(0, 120, 1, viewers, v -> v.measurements.queueMillis(0.95, 10 * SECONDS));
    }

    @Test
    void shouldShowTheTopEncodingWithinTwoSeconds() {
        List<Viewer> viewers = each(seed -> play(line(seed, 5 * MBIT), new Encodings(Encodings.TOP), seed, 10));

        assertWithin(0, 2, 0.5, viewers, v -> v.measurements.until(0, TOP) / 1e9);
        assertWithin(0, 3, 0.95, viewers, v -> v.measurements.until(0, TOP) / 1e9);
    }

    @Test
    void shouldNotTakeJitterForAThinLine() {
        List<Viewer> viewers = each(
                seed -> play(line(seed, 5 * MBIT).delay(60, 15), new Encodings(Encodings.TOP), seed, 30));

        assertWithin(0, 2, 0.5, viewers, v -> v.measurements.until(0, TOP) / 1e9);
        assertWithin(0, 3, 0.95, viewers, v -> v.measurements.until(0, TOP) / 1e9);
        assertWithin(0.9, 1, 0.05, viewers, v -> v.measurements.share(3 * SECONDS, 30 * SECONDS, TOP));
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 45})
    void shouldFollowALineThatGetsWorseAndBetter(int worse) {
        long better = (worse + 15) * SECONDS;
        List<Viewer> viewers = each(seed -> play(new LinkEmulator(seed, 15 * SECONDS, 3 * MBIT, MBIT),
                new Encodings(Encodings.TOP), seed, worse + 30));

        assertWithin(0, 0.61, 0.95, viewers,
                v -> v.measurements.until(worse * SECONDS, s -> s.targetBps() < MBIT) / 1e9);
        assertWithin(0, 3, 0.5, viewers, v -> v.measurements.until(better, TOP) / 1e9);
        assertWithin(0, 5, 0.95, viewers, v -> v.measurements.until(better, TOP) / 1e9);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void shouldNotTakeRandomLossForAFullLine(int inARow) {
        List<Viewer> viewers = each(seed -> play(line(seed, 5 * MBIT).loss(0.03, inARow),
                new Encodings(Encodings.TOP), seed, 60));

        assertWithin(0.9, 1, 0.05, viewers, v -> v.measurements.share(0, 60 * SECONDS, TOP));
    }

    @Test
    void shouldNotBlameAReceiverForItsSender() {
        List<Double> ratios = new ArrayList<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            Viewer plain = play(line(seed, MBIT), new ElasticVideo(), seed, 40);
            VirtualTime time = new VirtualTime();
            Viewer lossy = new Viewer(time, line(seed, MBIT), new ElasticVideo(), seed, 0).senderLoses(0.1);
            time.runUntil(40 * SECONDS);
            ratios.add(lossy.measurements.targetKbps(10 * SECONDS) / plain.measurements.targetKbps(10 * SECONDS));
        }

        double mean = ratios.stream().mapToDouble(r -> r).average().orElseThrow();
        assertTrue(mean > 0.95 && mean < 1.05, () -> "on average " + mean);
        assertTrue(ratios.stream().allMatch(r -> r > 0.95), () -> "by seed: " + ratios);
    }

    @ParameterizedTest
    @ValueSource(longs = {700_000, 1_500_000, 2_600_000})
    void shouldNotFlapBetweenTwoEncodings(long bps) {
        List<Viewer> viewers = each(seed -> play(line(seed, bps), new Encodings(Encodings.TOP), seed, 60));

        assertWithin(0, 4, 1, viewers, v -> ((Encodings) v.video).switches());
        assertWithin(0.9, 1, 0, viewers, v -> v.measurements.share(0, 60 * SECONDS, s -> s.encoding() == 1));
    }

    @Test
    void shouldShowTheBestThatFitsNearlyAlways() {
        List<Viewer> viewers = each(seed -> {
            Random random = new Random(31 * seed);
            long[] rates = random.doubles(3).mapToLong(r -> (long) (300_000 * Math.pow(25, r))).toArray();
            return play(new LinkEmulator(seed, 20 * SECONDS, rates), new Encodings(Encodings.TOP), seed, 120);
        });

        assertWithin(0.9, 1, 0.05, viewers, v -> v.measurements.share(SECONDS, 120 * SECONDS, v::showsBest));
        double mean = viewers.stream().mapToDouble(v -> v.measurements.share(SECONDS, 120 * SECONDS, v::showsBest))
                .average().orElseThrow();
        assertTrue(mean >= 0.95, () -> "share of the time: " + mean);
    }

    /** A short probe says nothing about such a line, and a long one leaves a queue that is no reason to send less. */
    @ParameterizedTest
    @ValueSource(longs = {600_000, 1_000_000})
    void shouldNotBeMisledByALineThatLetsBurstsPass(long bps) {
        List<Viewer> viewers = each(
                seed -> play(line(seed, bps).bucket(10_000), new Encodings(Encodings.TOP), seed, 40));

        assertWithin(0.97, 1, 0, viewers, v -> v.measurements.share(SECONDS, 40 * SECONDS, s -> s.encoding() == 1));
    }

    /**
     * The largest encoding takes more than the line carries, but a bucket of so many bytes lets probes promise enough. Known limit: it is tried
     * in vain again and again.
     */
    @ParameterizedTest
    @CsvSource({"10000, 1300, 3", "10000, 1500, 3", "30000, 1300, 4", "30000, 1500, 4"})
    void shouldNotTakeATokenBucketForAWideLine(long bytes, int topKbps, int inVain) {
        List<Viewer> viewers = each(
                seed -> play(line(seed, 900_000).bucket(bytes), new Encodings(Encodings.TOP, topKbps), seed, 40));

        assertWithin(0, 2 * inVain, 1, viewers, v -> ((Encodings) v.video).switches());
    }

    /** Known limit: it takes long, since what was tried in vain is barred. */
    @ParameterizedTest
    @ValueSource(longs = {10_000, 30_000})
    void shouldNoticeThatALineWithATokenBucketGetsWider(long bytes) {
        List<Viewer> viewers = each(seed -> play(new LinkEmulator(seed, 20 * SECONDS, 900_000, 3 * MBIT).bucket(bytes),
                new Encodings(Encodings.TOP, 1_400), seed, 39));

        assertWithin(0, 14, 0.5, viewers, v -> v.measurements.until(20 * SECONDS, TOP) / 1e9);
    }

    @Test
    void shouldShareALineFairly() {
        List<Double> fairness = new ArrayList<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            VirtualTime time = new VirtualTime();
            LinkEmulator link = line(seed, 3 * MBIT);
            Viewer first = new Viewer(time, link, new Encodings(Encodings.TOP), seed, 0);
            Viewer second = new Viewer(time, link, new Encodings(Encodings.TOP), -seed, seed % 3 * 5 * SECONDS);
            time.runUntil(60 * SECONDS);
            double a = first.measurements.sentKbps(20 * SECONDS, 60 * SECONDS);
            double b = second.measurements.sentKbps(20 * SECONDS, 60 * SECONDS);
            fairness.add((a + b) * (a + b) / (2 * (a * a + b * b)));
        }

        assertTrue(fairness.stream().allMatch(jain -> jain >= 0.9), () -> "by seed: " + fairness);
    }

    @Test
    void shouldKeepTheSmallestEncodingAliveBesideADownload() {
        List<Viewer> viewers = each(seed -> {
            VirtualTime time = new VirtualTime();
            LinkEmulator link = line(seed, 3 * MBIT);
            Viewer viewer = new Viewer(time, link, new Encodings(Encodings.TOP), seed, 0);
            new TcpFlow(time, link, 10 * SECONDS);
            time.runUntil(60 * SECONDS);
            return viewer;
        });

        assertWithin(190, 3_000, 0, viewers, v -> v.measurements.sentKbps(20 * SECONDS, 60 * SECONDS));
        assertWithin(0, 0.02, 0.95, viewers, v -> v.measurements.lost(20 * SECONDS));
    }

    @Test
    void shouldFulfilALateWishWithinTwoSeconds() {
        List<Viewer> viewers = each(seed -> {
            VirtualTime time = new VirtualTime();
            Encodings encodings = new Encodings(0);
            Viewer viewer = new Viewer(time, line(seed, 5 * MBIT), encodings, seed, 0);
            time.at(60 * SECONDS, now -> encodings.wish(Encodings.TOP, now));
            time.runUntil(70 * SECONDS);
            return viewer;
        });

        assertWithin(0, 2, 1, viewers, v -> v.measurements.until(60 * SECONDS, TOP) / 1e9);
    }

    @Test
    void shouldStandLostRepeatedAndSplitReports() {
        double plain = sentWithReports(0, false, Integer.MAX_VALUE);

        assertRatio(plain, sentWithReports(0.3, false, Integer.MAX_VALUE), "lost");
        assertRatio(plain, sentWithReports(0, true, Integer.MAX_VALUE), "repeated");
        assertRatio(plain, sentWithReports(0, false, 7), "split");
    }

    private static void assertRatio(double plain, double changed, String what) {
        assertTrue(changed > 0.9 * plain && changed < 1.1 * plain, () -> what + ": " + changed + " for " + plain);
    }

    /** Mean over all seeds, kbit/s. */
    private static double sentWithReports(double loss, boolean twice, int packets) {
        return each(seed -> {
            VirtualTime time = new VirtualTime();
            LinkEmulator link = new LinkEmulator(seed, 15 * SECONDS, 3 * MBIT, MBIT);
            Viewer viewer = new Viewer(time, link, new Encodings(Encodings.TOP), seed, 0).reports(loss, twice)
                    .reportsOf(packets);
            time.runUntil(60 * SECONDS);
            return viewer;
        }).stream().mapToDouble(v -> v.measurements.sentKbps(0, 60 * SECONDS)).average().orElseThrow();
    }

    private static LinkEmulator line(long seed, long bps) {
        return new LinkEmulator(seed, SECONDS, bps);
    }

    private static Viewer play(LinkEmulator link, VideoSource video, long seed, long seconds) {
        VirtualTime time = new VirtualTime();
        Viewer viewer = new Viewer(time, link, video, seed, 0);
        time.runUntil(seconds * SECONDS);
        return viewer;
    }

    private static List<Viewer> each(LongFunction<Viewer> scenario) {
        List<Viewer> viewers = new ArrayList<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            viewers.add(scenario.apply(seed));
        }
        return viewers;
    }

    private interface Value {
        double of(Viewer viewer);
    }

    private static void assertWithin(double least, double most, double percentile, List<Viewer> viewers, Value what) {
        List<Double> values = viewers.stream().map(what::of).toList();
        double value = Measurements.percentile(values, percentile);
        assertTrue(value >= least && value <= most, () -> value + " of " + values + " by seed");
    }
}

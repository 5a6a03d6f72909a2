package starling.core.spotlight;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.core.bwe.VirtualTime.MILLIS;
import static starling.core.bwe.VirtualTime.SECONDS;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.spotlight.FocusChange.Step;
import starling.core.spotlight.Schedule.Kind;

/** Meetings in virtual time, with 1 % loss and 15 ms of jitter, and their figures. {@code -Dstarling.spotlight.seeds=1000} for more. */
@Tag("slow")
class SpotlightSimulationTest {
    private static final int SEEDS = Integer.getInteger("starling.spotlight.seeds", 100);
    private static final int VOICES = 4;
    /** From somebody's first forwarded packet until everybody knows: a report and the published list. */
    private static final long MERGE_DELAY = 2 * Meeting.MOST_DELAY_MILLIS * MILLIS;

    private long end = 60 * SECONDS;
    private int packetMillis = 20;
    private final List<Long> waited = new ArrayList<>();
    private long voiced;
    private long lost;
    private long turns;
    private long focused;
    private long crowded;
    private long mostHeard;
    private long reports;
    private int meetings;

    @ParameterizedTest
    @CsvSource({"1, 3", "3, 3"})
    void shouldHearADiscussionFromItsFirstSyllables(int nodes, int number) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            play(seed, new Meeting(random, nodes, number), Schedule.discussion(random, VOICES, end), VOICES, random);
        }

        print("Four voices, " + number + " places, nodes: " + nodes);
        assertHeard();
    }

    /** Clients may choose how much sound is in a packet. */
    @ParameterizedTest
    @ValueSource(ints = {20, 40, 60, 120})
    void shouldHearADiscussionInPacketsOfAnyLength(int millis) {
        packetMillis = millis;
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            play(seed, new Meeting(random, 3, 3), Schedule.discussion(random, VOICES, end), VOICES, random);
        }

        print("Four voices in packets of " + millis + " ms");
        assertTrue(waitedMillis(0.99) < 3 * millis + 30, "99 % after " + waitedMillis(0.99) + " ms");
        assertTrue(lost < voiced / 1_000, lost + " of " + voiced + " packets lost");
    }

    /** Each kind of them is on each node. */
    @Test
    void shouldHearADiscussionAmongNoise() {
        end = 20 * SECONDS;
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            Meeting meeting = new Meeting(random, 3, 3);
            for (int i = 0; i < 3; i++) {
                meeting.join(now -> 0);
                meeting.join(now -> 127);
                meeting.join(now -> -1);
                meeting.join(now -> 36 + random.nextInt(8));
                meeting.join(new Muted(random));
            }
            play(seed, meeting, Schedule.discussion(random, VOICES, end), VOICES, random);
        }

        print("Four voices among 15 microphones with noise, wrong levels or none");
        assertHeard();
    }

    @Test
    void shouldHearNoMoreThanMayBeWhenAllTalkAtOnce() {
        for (int seed = 0; seed < SEEDS / 5; seed++) {
            Random random = new Random(seed);
            Schedule schedule = new Schedule();
            for (int i = 0; i < 20; i++) {
                schedule.add(i, Kind.TURN, SECONDS, end);
            }
            play(seed, new Meeting(random, 5, 3), schedule, 20, random);
        }

        print("Twenty voices at once, 3 places, nodes: 5");
        assertTrue(crowded <= MERGE_DELAY, "too many for " + crowded + " ns");
        assertTrue(focused < 10 * end / (60 * SECONDS) * meetings, focused + " changes of focus");
    }

    @Test
    void shouldHearEverybodyWithoutLevelsInTurnOnAllNodes() {
        for (int seed = 0; seed < SEEDS / 5; seed++) {
            Meeting meeting = new Meeting(new Random(seed), 3, 2);
            List<Unleveled> people = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                people.add(new Unleveled());
                meeting.join(people.get(i));
            }

            meeting.runUntil(180 * SECONDS);

            String told = "seed " + seed + ": " + people.stream().map(each -> each.heard).toList();
            assertTrue(people.stream().allMatch(each -> each.heard > 1_000), told);
            assertTrue(meeting.crowdedNanos <= MERGE_DELAY, "too many for " + meeting.crowdedNanos + " ns");
        }
    }

    @Test
    void shouldNotShowWhoCoughs() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            Schedule schedule = new Schedule();
            for (long at = SECONDS; at < end; at += (500 + random.nextInt(2_500)) * MILLIS) {
                schedule.add(random.nextInt(VOICES), Kind.COUGH, at, at + (60 + random.nextInt(240)) * MILLIS);
            }
            play(seed, new Meeting(random, 3, 3), schedule, VOICES, random);
        }

        assertEquals(0, focused);
    }

    private void play(int seed, Meeting meeting, Schedule schedule, int voices, Random random) {
        List<Talker> talkers = new ArrayList<>();
        for (int i = 0; i < voices; i++) {
            talkers.add(new Talker(schedule, i, packetMillis, random));
            meeting.join(talkers.get(i));
        }
        meeting.runUntil(end);
        for (Talker talker : talkers) {
            waited.addAll(talker.waitedNanos);
            voiced += talker.voiced;
            lost += talker.lost;
        }
        long changes = meeting.changes.stream().filter(change -> change.step() == Step.FOCUSED).count();
        long taken = schedule.parts().stream().filter(part -> part.kind() == Kind.TURN).count();
        assertTrue(changes <= taken, "seed " + seed + ": " + changes + " changes of focus in " + taken + " turns");
        focused += changes;
        turns += taken;
        crowded = Math.max(crowded, meeting.crowdedNanos);
        mostHeard = Math.max(mostHeard, meeting.mostHeard);
        reports += meeting.reports;
        meetings++;
    }

    private void assertHeard() {
        assertTrue(waitedMillis(0.99) < 80, "99 % after " + waitedMillis(0.99) + " ms");
        assertTrue(lost < voiced / 10_000, lost + " of " + voiced + " packets lost");
        assertTrue(crowded <= MERGE_DELAY, "too many for " + crowded + " ns");
    }

    private void print(String what) {
        System.out.printf("%s: first packet forwarded after %d ms (median), %d ms (99 %%), %d ms (all) of %d times;"
                + " %.4f %% of speech lost; %d turns, %d changes of focus; at most %d heard, too many for %d ms at most;"
                + " %.1f reports a second%n", what, waitedMillis(0.5), waitedMillis(0.99), waitedMillis(1),
                waited.size(),
                100.0 * lost / voiced, turns, focused, mostHeard, crowded / MILLIS,
                (double) reports * SECONDS / end / meetings);
    }

    private long waitedMillis(double share) {
        List<Long> sorted = waited.stream().sorted().toList();
        return sorted.isEmpty() ? 0 : sorted.get((int) Math.min(sorted.size() - 1, share * sorted.size())) / MILLIS;
    }

    /** Counts the packets that others hear. */
    private static final class Unleveled implements Meeting.Sound {
        int heard;

        @Override
        public int level(long nowNanos) {
            return -1;
        }

        @Override
        public void arrived(int level, int before, long nowNanos) {
            heard += before >= 0 ? 1 : 0;
        }
    }

    /** Tells the levels of its microphone although it is muted. */
    private static final class Muted implements Meeting.Sound {
        private final Microphone microphone;

        Muted(Random random) {
            microphone = new Microphone(random);
        }

        @Override
        public int level(long nowNanos) {
            return microphone.level(true, nowNanos);
        }

        @Override
        public int payloadLength() {
            return 3;
        }
    }
}

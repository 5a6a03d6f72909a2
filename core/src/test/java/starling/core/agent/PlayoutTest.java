package starling.core.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.buffer.PacketBuffer;
import starling.core.rtp.RtpHeader;

class PlayoutTest {
    private static final int LOUD = 20;
    private static final int LIVE_LOUD = 0x80 | LOUD;
    private static final int LIVE_QUIET = 0x80 | 70;

    private final RecordedLink link = new RecordedLink();
    private final Playout playout = new Playout(new AgentFrames(link), 0);
    private int millis;

    @Test
    void shouldPaceABurstAndReportItsMarkWhenItHasEnded() {
        say(LOUD, 1, 3);
        mark(7);
        assertEquals("1@0 2@20", play(40));
        assertEquals("3@40", play(20));
        assertEquals(List.of(), link.sent);
        play(10);
        assertEquals(List.of("030000000701"), link.sent);
    }

    @Test
    void shouldFallSilentWithTheNextPacketAfterClear() {
        say(LOUD, 1, 11);
        mark(7);
        play(10);
        playout.clear();
        assertEquals("silence@20 silence@40", play(40));
        assertEquals(List.of("030000000700", "02000000c8"), link.sent);
    }

    @Test
    void shouldKeepTheTimestampsOfLateAudioButFollowTheClockOverAPause() {
        say(LOUD, 1, 1);
        assertEquals("1@0", play(80));
        say(LOUD, 2, 3);
        assertEquals("2@20 3@40", play(10));
        assertEquals("silence@190", play(110));
        say(LOUD, 4, 4);
        assertEquals("4@210", play(20));
    }

    /** Each chunk arrives over several ticks, as fast as a library encodes it. */
    @ParameterizedTest
    @ValueSource(ints = {100, 300, 500, 1_000, 5_000})
    void shouldPlayAllOfLiveAudioThatComesInChunks(int chunkMillis) {
        List<String> played = new ArrayList<>();
        for (int packet = 0; millis < 15_000;) {
            for (int i = 0; i < 10 && 20 * packet < (millis / chunkMillis + 1) * chunkMillis; i++, packet++) {
                say(packet % 7 < 3 ? LIVE_QUIET : LIVE_LOUD, packet, packet);
            }
            played.addAll(List.of(play(10).split(" ", -1)));
        }
        played.removeIf(String::isEmpty);
        assertEquals(IntStream.range(0, 750).mapToObj(i -> i % 100 + "@" + 20 * i).toList(), played);
        mark(7);
        play(10);
        assertEquals(List.of("030000000701"), link.sent);
    }

    @Test
    void shouldSkipALastingBacklogOnlyOfLiveAudioAndReportSkippedSpeech() {
        assertEquals("20 ms, played 1", afterStall(LIVE_QUIET));
        assertEquals("220 ms, played 0", afterStall(LIVE_LOUD));
        assertEquals("1000 ms, played 1", afterStall(127));
    }

    /** A second of audio comes at once, and then 1.1 s in real time. Returns the remaining delay, and the mark's result. */
    private String afterStall(int level) {
        say(level, 1, 50);
        for (int i = 0; i < 55; i++) {
            say(level, i, i);
            play(20);
        }
        mark(7);
        int markedMillis = millis;
        while (link.sent.isEmpty()) {
            play(10);
        }
        String result = (millis - 10 - markedMillis) + " ms, played " + link.sent.remove(0).substring(11);
        play(1_000);
        return result;
    }

    @Test
    void shouldHoldTwoMinutesInOrderAndThenFreeTheMemory() {
        say(LOUD, 0, 5_999);
        assertFalse(playout.add(audio(LOUD, 0), 4));
        for (int i = 0; i < 20_000; i++) {
            assertEquals(i % 100 + "@" + 20 * i, play(20));
            say(LOUD, i, i);
        }
        play(121_000);
        assertEquals(4_096, playout.heldBytes());
    }

    @Test
    void shouldLimitMarksToo() {
        assertEquals(6_000, IntStream.range(0, 7_000).filter(this::mark).count());
        play(10);
        assertTrue(mark(1));
    }

    private void say(int level, int first, int last) {
        IntStream.rangeClosed(first, last).forEach(tag -> assertTrue(playout.add(audio(level, tag), 4)));
    }

    private static byte[] audio(int level, int tag) {
        return new byte[]{1, (byte) level, (byte) 0xF8, (byte) (tag % 100)};
    }

    private boolean mark(int id) {
        return playout.add(new byte[]{3, 0, 0, 0, (byte) id}, 5);
    }

    /** The packets of that time, each with its timestamp in milliseconds. */
    private String play(int forMillis) {
        List<String> played = new ArrayList<>();
        PacketBuffer packet = new PacketBuffer();
        for (int end = millis + forMillis; millis < end; millis += 10) {
            while (playout.poll(packet, true, millis * 1_000_000L)) {
                int tag = packet.bytes[packet.offset + packet.length - 1];
                played.add((tag < 0 ? "silence" : tag) + "@" + RtpHeader.timestamp(packet.bytes, packet.offset) / 48);
            }
        }
        return String.join(" ", played);
    }
}

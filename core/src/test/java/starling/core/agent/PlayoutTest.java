package starling.core.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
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

    @Test
    void shouldSkipABacklogOnlyOfLiveAudioAndQuietPacketsFirst() {
        say(LIVE_QUIET, 1, 8);
        say(LIVE_LOUD, 9, 11);
        assertEquals("9@0 10@20 11@40", play(60));
        say(LIVE_LOUD, 1, 50);
        assertEquals("39@60 40@80 41@100", play(10));
        playout.clear();
        say(127, 1, 50);
        assertEquals("1@120", play(60));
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

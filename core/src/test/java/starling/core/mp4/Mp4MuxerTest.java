package starling.core.mp4;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.Mutations;
import starling.core.media.MediaKind;
import starling.core.recording.FinishedFile;
import starling.core.recording.MemoryFile;

class Mp4MuxerTest {
    private final MemoryFile file = new MemoryFile();
    private final Call call = new Call(file, 1);

    private Mp4File finish(int durationMs) throws IOException {
        FinishedFile finished = call.muxer.finish(durationMs).orElseThrow();
        Mp4File read = StrictMp4Reader.read(file.toBytes());
        assertEquals(new FinishedFile(file.size(), read.durationMs()), finished);
        return read;
    }

    private static void assertInTime(List<Mp4File.Sample> samples, int toleranceMs) {
        samples.forEach(sample -> assertEquals(Call.sentMs(sample), sample.timeMs(), toleranceMs));
    }

    @ParameterizedTest
    @CsvSource({"5000, true", "60000, false"})
    void shouldHaveEveryFrameAtItsTimeAndTheMoovInFrontIfItFits(int ms, boolean inFront) throws IOException {
        call.talk(0, ms);

        Mp4File read = finish(ms);

        assertEquals(List.of(ms / 20, ms / 100, ms),
                List.of(read.audio().size(), read.video().size(), (int) read.durationMs()));
        assertInTime(read.audio(), 0);
        assertInTime(read.video(), 0);
        read.video().forEach(picture -> assertEquals(picture.timeMs() % 1_000 == 0, picture.keyFrame()));
        assertEquals(inFront, read.moovInFront());
        assertEquals("000200000000bb80000000", read.audio().get(0).entry().configuration());
    }

    /** Packets are lost, left out in silence, and made by a clock that is wrong by a percent. */
    @ParameterizedTest
    @ValueSource(doubles = {19.8, 20, 20.2})
    void shouldKeepSoundAtItsTime(double packetMs) throws IOException {
        Random random = new Random(39);
        int sent = 0;
        for (double t = 3_333; t < 200_000; t += packetMs * (random.nextInt(200) == 0 ? 2 + random.nextInt(400) : 1)) {
            call.sound((int) t);
            sent++;
        }

        Mp4File read = finish(200_000);

        assertInTime(read.sound(), 16);
        assertEquals(sent, read.sound().size(), packetMs < 20 ? sent / 90.0 : 0);
        assertEquals(200_000, read.durationMs(), 20);
        assertEquals(List.of(), read.video());
    }

    @Test
    void shouldShowALatePictureFromTheBeginningAndTheLastUntilTheEnd() throws IOException {
        call.picture(6_900, false);
        call.picture(7_000, true);
        call.picture(7_100, false);

        Mp4File read = finish(9_000);

        assertEquals(List.of(7_100.0, 1_900.0), read.video().stream().map(Mp4File.Sample::durationMs).toList());
        assertEquals(450, read.audio().size());
    }

    @Test
    void shouldHaveAnEntryForEachSizeButNoMoreThanReadersTake() throws IOException {
        int[] widths = {64, 32, 64, 16};
        for (int t = 0; t < 2_000; t++) {
            call.width = t < widths.length ? widths[t] : 100 + t;
            call.picture(t, true);
        }

        List<Mp4File.Entry> entries = finish(2_000).video().stream().map(Mp4File.Sample::entry).toList();

        assertEquals(List.of("1: 64", "2: 32", "1: 64", "3: 16"),
                entries.stream().limit(4).map(entry -> entry.number() + ": " + entry.width()).toList());
        assertEquals(SampleEntries.MAX_ENTRIES, entries.get(1_999).number());
    }

    @ParameterizedTest
    @CsvSource({"'', 0", "ff, 0", "ff00, 0", "ff07, 0", "fd01, 0", "fe, 0", "18, 60", "e0, 2.5", "fd0102, 40",
            "ff06, 120"})
    void shouldTakeOpusByItsOwnLengthAndNothingElse(String packet, double ms) throws IOException {
        byte[] b = HexFormat.of().parseHex(packet);
        call.muxer.write(MediaKind.AUDIO, 0, true, b, 0, b.length);
        call.sound(200);

        List<Mp4File.Sample> sound = finish(220).sound();

        assertEquals(ms, sound.size() == 1 ? 0 : sound.get(0).durationMs());
        assertEquals(200, sound.get(sound.size() - 1).timeMs(), 12);
    }

    @Test
    void shouldWriteNothingWithoutAFrame() throws IOException {
        call.picture(0, false);

        assertEquals(Optional.empty(), call.muxer.finish(5_000));
        assertEquals(0, file.size());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3_000})
    void shouldGoOnInTimeAfterTheDiskWasFull(int fullAtMs) throws IOException {
        call.talk(0, fullAtMs);
        file.limit((int) file.size() + 100);
        call.width = 32;
        assertThrows(IOException.class, () -> call.talk(fullAtMs, 6_000));
        file.limit(Integer.MAX_VALUE);
        call.talk(6_000, 8_000);

        Mp4File read = finish(8_000);

        assertInTime(read.sound(), 0);
        assertInTime(read.video().subList(1, read.video().size()), 0);
        assertEquals(32, read.video().get(read.video().size() - 1).entry().width());
        assertEquals(100 + fullAtMs / 20, read.sound().size(), 50);
    }

    @Test
    void shouldTakeNoMoreMemoryForAnHourThanForAMinute() throws IOException {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        int held = call.talk(0, 60_000).muxer.heldBytes();
        assertEquals(held, call.talk(60_000, 3_600_000).muxer.heldBytes());
        long size = call.muxer.finish(3_600_000).orElseThrow().sizeBytes();
        Mp4Repair.repair(file); // loads its classes
        file.truncate(size - 1);

        long before = threads.getCurrentThreadAllocatedBytes();
        FinishedFile again = Mp4Repair.repair(file).orElseThrow();
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;

        assertEquals(size, again.sizeBytes());
        assertTrue(allocated < 300_000, allocated + " bytes for a moov of a megabyte");
        assertFalse(StrictMp4Reader.read(file.toBytes()).moovInFront());
    }

    @Test
    void shouldMakeAGoodFileOfFramesThatMakeNoSense() throws IOException {
        for (byte[] seed : Mp4Fuzz.seeds()) {
            Mp4File read = Mp4Fuzz.record(seed).orElseThrow();
            assertEquals(2, read.video().size() + read.sound().size());
        }
        Mutations.forEach(Mp4Fuzz.seeds(), 5_000, 39, Mp4Fuzz::fuzzerTestOneInput);
    }
}

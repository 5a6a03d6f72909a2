package starling.core.mp4;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.recording.FinishedFile;
import starling.core.recording.MemoryFile;

class Mp4RepairTest {
    private final MemoryFile file = new MemoryFile();

    private byte[] growing(int ms) throws IOException {
        new Call(file, 1).talk(0, ms).muxer.flush();
        return file.toBytes();
    }

    /** How many packets of sound are left, each at its time; 0 if the file is of no use, and unchanged. */
    private static int repaired(byte[] left) throws IOException {
        MemoryFile torn = MemoryFile.of(left);
        if (Mp4Repair.repair(torn).isEmpty()) {
            assertArrayEquals(left, torn.toBytes());
            return 0;
        }
        return StrictMp4Reader.read(torn.toBytes()).audio().size();
    }

    @Test
    void shouldKeepEveryWholeFragmentWhereverAFileIsTorn() throws IOException {
        byte[] whole = growing(3_000);

        TreeSet<Integer> packets = new TreeSet<>(List.of(0));
        for (int size = 0; size <= whole.length; size++) {
            int kept = repaired(Arrays.copyOf(whole, size));
            assertTrue(kept >= packets.last(), size + " bytes");
            packets.add(kept);
        }

        assertEquals(List.of(0, 51, 101, 150), List.copyOf(packets));
    }

    @Test
    void shouldEndBeforeAFragmentWhoseHeadIsDamaged() throws IOException {
        byte[] whole = growing(2_000);

        TreeSet<Integer> packets = new TreeSet<>();
        for (int at = (int) FileHead.firstFragment(file); at < whole.length; at++) {
            byte[] damaged = whole.clone();
            damaged[at] ^= 0x40;
            MemoryFile left = MemoryFile.of(damaged);
            packets.add((int) Mp4Repair.repair(left).map(FinishedFile::durationMs).orElse(0L).longValue() / 20);
        }

        assertEquals(List.of(0, 51, 100), List.copyOf(packets));
    }

    @ParameterizedTest
    @ValueSource(ints = {3_000, 60_000})
    void shouldComeToTheSameFileWhereverFinishingWasInterrupted(int ms) throws IOException {
        List<byte[]> steps = new ArrayList<>();
        MemoryFile watched = MemoryFile.of(growing(ms));
        watched.afterEachChange(() -> steps.add(watched.toBytes()));
        Optional<FinishedFile> finished = Mp4Repair.repair(watched);

        for (byte[] step : steps) {
            MemoryFile left = MemoryFile.of(step);
            assertEquals(finished, Mp4Repair.repair(left));
            assertArrayEquals(watched.toBytes(), left.toBytes());
        }
        assertTrue(steps.size() > 10, steps.size() + " steps");
        assertEquals(ms / 20, repaired(watched.toBytes()));
    }

    @Test
    void shouldLoseNothingIfTheDiskIsFullWhileItFinishes() throws IOException {
        Mp4Muxer muxer = new Call(file, 1).talk(0, 60_000).muxer;
        muxer.flush();
        byte[] before = file.toBytes();
        file.limit(before.length + 1_000);

        assertThrows(IOException.class, () -> muxer.finish(60_000));

        assertArrayEquals(before, file.toBytes());
        assertEquals(3_000, repaired(before));
    }

    @Test
    void shouldFinishAShortFileOnADiskThatIsFull() throws IOException {
        Call call = new Call(file, 1).talk(0, 2_000);
        call.muxer.flush();
        file.limit((int) file.size());
        assertThrows(IOException.class, () -> call.talk(2_000, 4_000));

        assertTrue(call.muxer.finish(4_000).isPresent());

        assertEquals(100, repaired(file.toBytes()));
    }

    @Test
    void shouldSayThatItIsPlainOnlyWhenAllElseIsOnTheDisk() throws IOException {
        List<byte[]> synced = new ArrayList<>();
        file.afterEachSync(() -> synced.add(file.toBytes()));
        new Call(file, 1).talk(0, 2_000).muxer.finish(2_000);
        MemoryFile left = MemoryFile.of(synced.get(0));

        assertFalse(FileHead.isPlain(left));
        FileHead.makePlain(left);
        assertArrayEquals(file.toBytes(), left.toBytes());
    }

    @Test
    void shouldLeaveAFinishedFileAsItIs() throws IOException {
        Optional<FinishedFile> finished = new Call(file, 1).talk(0, 2_000).muxer.finish(9_000);
        file.afterEachChange(() -> {
            throw new AssertionError("it was changed");
        });

        assertEquals(finished, Mp4Repair.repair(file));
    }
}

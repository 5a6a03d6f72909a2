package starling.core.webm;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.Mutations;
import starling.core.media.MediaKind;
import starling.core.recording.MemoryFile;
import starling.core.recording.FinishedFile;

class WebmRepairTest {
    @Test
    void shouldKeepEveryWholeClusterWhereverTheFileEnds() throws Exception {
        byte[] unfinished = unfinished(Footage.small());
        List<WebmFile.Cluster> all = StrictWebmReader.read(repaired(unfinished)).clusters();
        assertEquals(3, all.size());

        for (int length = 0; length <= unfinished.length; length++) {
            MemoryFile file = MemoryFile.of(Arrays.copyOf(unfinished, length));

            Optional<FinishedFile> repaired = WebmRepair.repair(file);

            int end = length;
            long whole = all.stream().filter(cluster -> end(cluster, all, unfinished) <= end).count();
            assertEquals(whole > 0, repaired.isPresent(), length + " bytes");
            if (whole > 0) {
                WebmFile read = StrictWebmReader.read(file.toBytes());
                assertEquals(whole, read.clusters().size(), length + " bytes");
                assertEquals(new FinishedFile(file.size(), read.durationMs()), repaired.get());
            } else {
                assertArrayEquals(Arrays.copyOf(unfinished, length), file.toBytes());
            }
        }
    }

    /** The process may die while it finishes the file, too. */
    @Test
    void shouldFinishWhatWasHalfFinished() throws Exception {
        Footage footage = Footage.small();
        byte[] unfinished = unfinished(footage);
        MemoryFile finished = MemoryFile.of(unfinished);
        WebmRepair.repair(finished);
        byte[] end = finished.toBytes();

        for (int length = unfinished.length; length <= end.length; length++) {
            byte[] half = Arrays.copyOf(end, length);
            System.arraycopy(unfinished, 0, half, 0, FileHeader.LENGTH);

            assertArrayEquals(end, repaired(half), length + " bytes");
        }
    }

    @Test
    void shouldLeaveAFinishedFileAlone() throws Exception {
        Footage footage = Footage.small();
        MemoryFile file = new MemoryFile();
        WebmMuxer muxer = footage.begin(file);
        footage.to(muxer);
        muxer.finish(12_345);
        byte[] before = file.toBytes();

        Optional<FinishedFile> repaired = WebmRepair.repair(file);

        assertEquals(Optional.of(new FinishedFile(before.length, 12_345)), repaired);
        assertArrayEquals(before, file.toBytes());
    }

    @ParameterizedTest
    @EnumSource
    void shouldRepairAFileWithOneTrack(MediaKind kind) throws Exception {
        Footage footage = Footage.random(new Random(7), 20_000).only(kind);

        WebmFile read = StrictWebmReader.read(repaired(unfinished(footage)));

        List<String> frames = read.frames(TrackEntries.number(kind)).stream().map(Footage::text).toList();
        assertEquals(footage.texts(kind), frames);
    }

    /** After a power failure the file may have its length and not its content. */
    @ParameterizedTest
    @ValueSource(ints = {1, 10, 20, 100})
    void shouldNotBelieveAClusterWithAHole(int zeros) throws Exception {
        byte[] unfinished = unfinished(Footage.small());
        int last = StrictWebmReader.read(repaired(unfinished)).clusters().get(2).at();
        int from = last + HeldBlocks.CLUSTER_HEAD;
        Arrays.fill(unfinished, from, Math.min(unfinished.length, from + zeros), (byte) 0);

        WebmFile read = StrictWebmReader.read(repaired(unfinished));

        assertEquals(2, read.clusters().size());
    }

    @Test
    void shouldSurviveGarbage() throws Exception {
        byte[] unfinished = unfinished(Footage.small());

        Mutations.forEach(List.of(unfinished, repaired(unfinished)), 20_000, 5, input -> {
            MemoryFile file = MemoryFile.of(input);
            try {
                Optional<FinishedFile> first = WebmRepair.repair(file);
                byte[] once = file.toBytes();

                assertEquals(first, WebmRepair.repair(file));
                assertArrayEquals(once, file.toBytes());
            } catch (java.io.IOException e) {
                throw new AssertionError(e);
            }
        });
    }

    @Test
    void shouldPassManyTinyBlocksInLinearTime() throws Exception {
        Footage footage = Footage.small();
        MemoryFile file = new MemoryFile();
        WebmMuxer muxer = footage.begin(file);
        muxer.write(MediaKind.AUDIO, 20_000_000, false, new byte[]{(byte) 0xFC}, 0, 1); // after a million packets of silence
        muxer.flush();

        Optional<FinishedFile> repaired = WebmRepair.repair(file);

        assertTrue(repaired.isPresent());
        assertEquals(20_000_020, repaired.get().durationMs());
    }

    private static long end(WebmFile.Cluster cluster, List<WebmFile.Cluster> all, byte[] unfinished) {
        int next = all.indexOf(cluster) + 1;
        return next < all.size() ? all.get(next).at() : unfinished.length;
    }

    private static byte[] unfinished(Footage footage) throws Exception {
        MemoryFile file = new MemoryFile();
        WebmMuxer muxer = footage.begin(file);
        footage.to(muxer);
        muxer.flush();
        return file.toBytes();
    }

    private static byte[] repaired(byte[] unfinished) throws Exception {
        MemoryFile file = MemoryFile.of(unfinished);
        assertTrue(WebmRepair.repair(file).isPresent());
        return file.toBytes();
    }
}

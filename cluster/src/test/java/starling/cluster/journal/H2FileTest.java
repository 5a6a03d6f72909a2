package starling.cluster.journal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static starling.cluster.journal.StoreProcess.IN_FILE;
import static starling.cluster.journal.StoreProcess.NODE;

import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import starling.cluster.node.NodeStartException;

/** The short form of {@link StoreRestartsTest}: files from which H2 alone opens an older state. */
class H2FileTest {
    private static final List<String> FILES = List.of("journal/sessions.mv.db", "journal/outbox.mv.db");
    private static final int BLOCK_BYTES = 4096;
    private static final int HEADER_BYTES = 2 * BLOCK_BYTES;

    @TempDir
    private Path dir;

    /** Events 492 to 501 were waiting when this file was closed. H2 alone finds 474 to 483 in it. */
    @Test
    void shouldOpenTheWholeOutboxThatWasCompactedAtACleanStop() throws Exception {
        copyCompactedOutbox();

        try (OutboxStore outbox = OutboxStore.open(IN_FILE, dir, NODE)) {
            List<Long> ids = new ArrayList<>();
            outbox.scan((id, lane, bytes) -> ids.add(id));
            assertEquals(LongStream.rangeClosed(492, 501).boxed().toList(), ids);
        }
    }

    @Test
    void shouldNotChangeAFileThatIsInUse() throws Exception {
        Path file = copyCompactedOutbox();
        byte[] before = Files.readAllBytes(file);

        try (FileChannel owner = FileChannel.open(file, StandardOpenOption.WRITE)) {
            owner.lock();
            assertThrows(NodeStartException.class, () -> OutboxStore.open(IN_FILE, dir, NODE));
        }

        assertArrayEquals(before, Files.readAllBytes(file));
    }

    private Path copyCompactedOutbox() throws Exception {
        Path file = Files.createDirectories(dir.resolve("journal")).resolve("outbox.mv.db");
        try (InputStream in = new GZIPInputStream(getClass().getResourceAsStream("compacted-outbox.mv.db.gz"))) {
            Files.copy(in, file);
        }
        return file;
    }

    /** H2 writes a commit's chunk first and the header after it. */
    @Test
    void shouldKeepEveryCommitWhenKilledInsideAWrite() throws Exception {
        Path running = dir.resolve("running");
        try (StoreProcess stores = new StoreProcess(running, 0)) {
            for (int acknowledged = 0; acknowledged < 12; acknowledged++) {
                byte[][] before = {read(running, 0), read(running, 1)};
                assertEquals(acknowledged + 1, stores.write());
                Path killed = dir.resolve("killed-" + acknowledged);
                Files.createDirectories(killed.resolve("journal"));
                new JournalMarker(NODE.value(), acknowledged).write(killed.resolve("journal/identity.json"));
                for (int i = 0; i < FILES.size(); i++) {
                    Files.write(killed.resolve(FILES.get(i)),
                            cutOff(before[i], read(running, i), acknowledged % 2 == 0));
                }

                new StoreProcess(killed, acknowledged).close();

                assertFalse(Files.exists(killed.resolve("journal/damaged")));
            }
        }
    }

    private static byte[] read(Path dataDir, int file) throws Exception {
        return Files.readAllBytes(dataDir.resolve(FILES.get(file)));
    }

    /** The file with the old header, and with either all new chunks or only the first block that changed. */
    private static byte[] cutOff(byte[] before, byte[] after, boolean wholeChunks) {
        int changed = HEADER_BYTES
                + Arrays.mismatch(before, HEADER_BYTES, before.length, after, HEADER_BYTES, after.length);
        int end = wholeChunks ? after.length : Math.min(after.length, (changed / BLOCK_BYTES + 1) * BLOCK_BYTES);
        byte[] file = Arrays.copyOf(before, Math.max(before.length, end));
        System.arraycopy(after, HEADER_BYTES, file, HEADER_BYTES, end - HEADER_BYTES);
        return file;
    }
}

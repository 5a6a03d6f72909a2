package starling.cluster.journal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.h2.mvstore.DataUtils;
import org.jspecify.annotations.Nullable;

/**
 * Corrects the header of an H2 file (MVStore format 3) before H2 reads it.
 *
 * <p>
 * Each commit is a chunk, and the header points to a recent one. H2 2.3.232 silently opens an older state in two cases: a killed
 * process had overwritten that chunk but not yet the header, or a file marked as clean lists an unused chunk that is gone. The
 * second case can also fail with "Double mark". The commits are still in the file. With a header that names the newest chunk and
 * has no clean mark, H2 verifies that chunk's state and skips the unused chunks.
 */
final class H2Header {
    private static final int BLOCK_BYTES = 4096;
    private static final int HEADER_BLOCKS = 2;
    private static final int CHUNK_HEADER_BYTES = 256;
    private static final int CHUNK_FOOTER_BYTES = 128;
    private static final Pattern FILE_HEADER = Pattern
            .compile("(H:2,.*,created:(\\w+),format:3(?:,version:\\w+)?),fletcher:(\\w+)\n");
    private static final Pattern CHUNK_HEADER = Pattern.compile("chunk:(\\p{XDigit}{1,8}),len:(\\p{XDigit}{1,8}),"
            + ".*,time:(\\p{XDigit}{1,15}),version:(\\p{XDigit}{1,15})[\\w:, ]*\n");
    /** Time comes first: a file that once fell back to an older state may still hold higher versions from before. */
    private static final Comparator<Chunk> WRITE_ORDER = Comparator.comparingLong(Chunk::timeMillis)
            .thenComparingLong(Chunk::version);

    private record Chunk(long block, long id, long blocks, long timeMillis, long version) {}

    private H2Header() {}

    /** Requires the file's lock. Leaves a file that is new, damaged or of another format to H2. */
    static void pointToNewestChunk(FileChannel file) throws IOException {
        Matcher old = FILE_HEADER.matcher(read(file, 0, BLOCK_BYTES));
        if (!old.lookingAt() || !old.group(3).equals(checksum(old.group(1)))) {
            return;
        }
        Chunk newest = newestChunk(file);
        if (newest == null) {
            return;
        }
        String fields = "H:2,block:" + Long.toHexString(newest.block()) + ",blockSize:1000,chunk:"
                + Long.toHexString(newest.id()) + ",created:" + old.group(2) + ",format:3,version:"
                + Long.toHexString(newest.version());
        byte[] line = (fields + ",fletcher:" + checksum(fields) + "\n").getBytes(ISO_8859_1);
        ByteBuffer header = ByteBuffer.allocate(HEADER_BLOCKS * BLOCK_BYTES).put(0, line).put(BLOCK_BYTES, line);
        while (header.hasRemaining()) {
            file.write(header, header.position());
        }
    }

    private static @Nullable Chunk newestChunk(FileChannel file) throws IOException {
        Chunk newest = null;
        long end = file.size() / BLOCK_BYTES;
        long block = HEADER_BLOCKS;
        while (block < end) {
            Chunk chunk = completeChunk(file, block);
            if (chunk != null && (newest == null || WRITE_ORDER.compare(chunk, newest) > 0)) {
                newest = chunk;
            }
            block += chunk == null ? 1 : chunk.blocks();
        }
        return newest;
    }

    /** A chunk whose write was cut off has no matching footer. */
    private static @Nullable Chunk completeChunk(FileChannel file, long block) throws IOException {
        Matcher header = CHUNK_HEADER.matcher(read(file, block * BLOCK_BYTES, CHUNK_HEADER_BYTES));
        if (!header.lookingAt()) {
            return null;
        }
        Chunk chunk = new Chunk(block, hex(header, 1), hex(header, 2), hex(header, 3), hex(header, 4));
        String footer = read(file, (block + chunk.blocks()) * BLOCK_BYTES - CHUNK_FOOTER_BYTES, CHUNK_FOOTER_BYTES);
        String fields = "chunk:" + header.group(1) + ",len:" + header.group(2) + ",version:" + header.group(4);
        return chunk.blocks() > 0 && footer.startsWith(fields + ",fletcher:" + checksum(fields)) ? chunk : null;
    }

    private static long hex(Matcher matcher, int group) {
        return Long.parseLong(matcher.group(group), 16);
    }

    private static String checksum(String fields) {
        return Integer.toHexString(DataUtils.getFletcher32(fields.getBytes(ISO_8859_1), 0, fields.length()));
    }

    /** Returns less at the end of the file. */
    private static String read(FileChannel file, long position, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        int count = 0;
        while (bytes.hasRemaining() && count >= 0) {
            count = file.read(bytes, position + bytes.position());
        }
        return new String(bytes.array(), 0, bytes.position(), ISO_8859_1);
    }
}

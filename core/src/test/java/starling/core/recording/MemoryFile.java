package starling.core.recording;

import java.io.IOException;
import java.util.Arrays;

/** A file in memory, on a disk that may be full. */
public final class MemoryFile implements UnfinishedFile {
    private byte[] b = new byte[1 << 12];
    private Runnable synced = () -> {};
    private int size;
    private int room = Integer.MAX_VALUE;
    private Runnable changed = () -> {};

    public static MemoryFile of(byte[] content) {
        MemoryFile file = new MemoryFile();
        file.b = content.clone();
        file.size = content.length;
        return file;
    }

    /** From now on the file can grow to this size only. */
    public void limit(int room) {
        this.room = room;
    }

    public void afterEachChange(Runnable watcher) {
        changed = watcher;
    }

    public void afterEachSync(Runnable watcher) {
        synced = watcher;
    }

    @Override
    public void sync() {
        synced.run();
    }

    public byte[] toBytes() {
        return Arrays.copyOf(b, size);
    }

    @Override
    public void write(byte[] from, int off, int len) throws IOException {
        int written = Math.max(0, Math.min(len, room - size));
        if (size + written > b.length) {
            b = Arrays.copyOf(b, Math.max(2 * b.length, size + written));
        }
        System.arraycopy(from, off, b, size, written);
        size += written;
        changed.run();
        if (written < len) {
            throw new IOException("disk full at " + size + " bytes");
        }
    }

    @Override
    public void overwrite(long position, byte[] from, int off, int len) {
        if (position < 0 || position + len > size) {
            throw new IllegalArgumentException(position + ", " + len + " bytes (expected: within " + size + ")");
        }
        System.arraycopy(from, off, b, (int) position, len);
        changed.run();
    }

    @Override
    public void truncate(long newSize) {
        size = (int) Math.min(size, newSize);
        changed.run();
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public int read(long position, byte[] to, int off, int len) {
        int read = (int) Math.max(0, Math.min(len, size - position));
        if (read > 0) {
            System.arraycopy(b, (int) position, to, off, read);
        }
        return read;
    }
}

package starling.core.mp4;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import starling.core.buffer.BigEndian;
import starling.core.recording.MediaFile;

/** Writes boxes (ISO/IEC 14496-12 4.2), one in the other. What is too large for memory is a hole, which somebody else fills in the file. */
final class Boxes {
    static final int HEAD = 8;

    /** A place in the array, and the same in what is written, which has the holes. */
    private record Place(int index, long position) {}

    private final Deque<Place> open = new ArrayDeque<>();
    /** Where each run of bytes between holes begins. */
    private final List<Place> runs = new ArrayList<>(List.of(new Place(0, 0)));
    private byte[] b = new byte[256];
    private int length;
    private long holeBytes;

    static int type(String name) {
        return BigEndian.i32(name.getBytes(StandardCharsets.US_ASCII), 0);
    }

    Boxes open(String type) {
        open.push(new Place(length, size()));
        return u32(0).text(type);
    }

    /** A full box. */
    Boxes open(String type, int version, int flags) {
        return open(type).u32(version << 24 | flags);
    }

    Boxes close() {
        Place box = open.pop();
        BigEndian.put32(b, box.index(), size() - box.position());
        return this;
    }

    Boxes u16(int value) {
        return bytes((byte) (value >> 8), (byte) value);
    }

    Boxes u32(long value) {
        return u16((int) (value >> 16)).u16((int) value);
    }

    Boxes u64(long value) {
        return u32(value >> 32).u32(value);
    }

    Boxes text(String ascii) {
        return bytes(ascii.getBytes(StandardCharsets.US_ASCII));
    }

    Boxes zeros(int count) {
        return bytes(new byte[count]);
    }

    Boxes bytes(byte... more) {
        if (length + more.length > b.length) {
            b = Arrays.copyOf(b, 2 * (length + more.length));
        }
        System.arraycopy(more, 0, b, length, more.length);
        length += more.length;
        return this;
    }

    Boxes hole(long bytes) {
        holeBytes += bytes;
        runs.add(new Place(length, size()));
        return this;
    }

    /** With the holes. */
    long size() {
        return length + holeBytes;
    }

    /** Without the holes. */
    byte[] toBytes() {
        return Arrays.copyOf(b, length);
    }

    /** Into room that the file has. */
    void overwrite(MediaFile file, long position) throws IOException {
        for (int i = 0; i < runs.size(); i++) {
            Place run = runs.get(i);
            int end = i + 1 < runs.size() ? runs.get(i + 1).index() : length;
            file.overwrite(position + run.position(), b, run.index(), end - run.index());
        }
    }
}

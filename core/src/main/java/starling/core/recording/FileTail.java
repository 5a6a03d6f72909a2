package starling.core.recording;

import java.io.IOException;

/** The end of a growing file. It grows by pieces that are whole or not there: what a failed write has left is cut off before the next. */
public final class FileTail {
    private final MediaFile file;
    private long size;
    private long begun;
    private boolean torn;

    public FileTail(MediaFile file) {
        this.file = file;
    }

    /** Behind the last whole piece. */
    public long size() {
        return size;
    }

    /** Adds to the piece; after an exception a new one begins. */
    public void write(byte[] b, int off, int len) throws IOException {
        if (torn) {
            begun = 0;
            file.truncate(size);
        }
        torn = true;
        file.write(b, off, len);
        torn = false;
        begun += len;
    }

    /** The piece is whole. */
    public void complete() {
        size += begun;
        begun = 0;
    }
}

package starling.core.recording;

import java.io.IOException;

/** A file whose writer died before it was finished. */
public interface UnfinishedFile extends MediaFile {
    long size() throws IOException;

    /** Returns when what was written outlasts a power failure. */
    void sync() throws IOException;

    /** @return how many bytes were read: {@code len}, or fewer if the file ends there */
    int read(long position, byte[] b, int off, int len) throws IOException;
}

package starling.api.upload;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** Some bytes of a file that somebody else has opened, and closes. */
final class FileSlice extends InputStream {
    private final FileChannel file;
    private final long end;
    private long position;

    FileSlice(FileChannel file, long position, long length) {
        this.file = file;
        this.position = position;
        this.end = position + length;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] b, int off, int len) throws IOException {
        if (position == end) {
            return -1;
        }
        int read = file.read(ByteBuffer.wrap(b, off, (int) Math.min(len, end - position)), position);
        if (read < 0) {
            throw new EOFException("the file has become shorter");
        }
        position += read;
        return read;
    }
}

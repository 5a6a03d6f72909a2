package starling.media.recording;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import starling.core.recording.FinishedFile;
import starling.core.recording.UnfinishedFile;

/** A media file in the place where it is written: programs that wait for recordings take what is in the other place for whole. */
class WorkFile implements UnfinishedFile {
    private final Path path;
    private final FileChannel channel;

    WorkFile(Path path, StandardOpenOption how) throws IOException {
        this.path = path;
        this.channel = FileChannel.open(path, how, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    /** Opens files; tests have disks that are full, or stand still. */
    interface Disk {
        /** @param how besides for reading and writing */
        WorkFile open(Path path, StandardOpenOption how) throws IOException;
    }

    /** Writes what a file lacks at its end; empty if there is nothing in it. */
    interface Ending {
        Optional<FinishedFile> write() throws IOException;
    }

    @Override
    public void write(byte[] b, int off, int len) throws IOException {
        writeAt(channel.size(), b, off, len);
    }

    @Override
    public void overwrite(long position, byte[] b, int off, int len) throws IOException {
        writeAt(position, b, off, len);
    }

    private void writeAt(long position, byte[] b, int off, int len) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(b, off, len);
        long at = position;
        while (bytes.hasRemaining()) {
            at += channel.write(bytes, at);
        }
    }

    @Override
    public void truncate(long size) throws IOException {
        channel.truncate(size);
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public int read(long position, byte[] b, int off, int len) throws IOException {
        ByteBuffer into = ByteBuffer.wrap(b, off, len);
        while (into.hasRemaining() && channel.read(into, position + into.position() - off) >= 0) {
            // until there is nothing more
        }
        return into.position() - off;
    }

    /** Nothing more comes: it is whole and moved, or empty and deleted; if that fails, a later process finds it. */
    Optional<FinishedFile> finish(Ending ending, Path target) throws IOException {
        Optional<FinishedFile> finished;
        try {
            finished = ending.write();
        } catch (IOException e) {
            leave();
            throw e;
        }
        if (finished.isPresent()) {
            moveTo(target);
        } else {
            delete();
        }
        return finished;
    }

    /** It is whole: moves it, with everything in it or not at all. */
    void moveTo(Path target) throws IOException {
        sync();
        channel.close();
        Files.createDirectories(target.getParent());
        Files.move(path, target, StandardCopyOption.ATOMIC_MOVE);
    }

    /** What has its final name is to be whole even if the power fails. */
    @Override
    public void sync() throws IOException {
        channel.force(true);
    }

    /** There is nothing in it that anybody could use. */
    private void delete() throws IOException {
        channel.close();
        Files.deleteIfExists(path);
    }

    /** Leaves it as it is, for a later process. */
    void leave() throws IOException {
        channel.close();
    }
}

package starling.api.cli;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The output directory of one run of {@code hls}. A run locks a file in it and deletes that file when it has finished. So a file that
 * nobody has locked marks the stream of a killed run, which the next run continues.
 */
final class HlsDirectory implements AutoCloseable {
    static final String END_TAG = "#EXT-X-ENDLIST";

    private static final String LOCK = ".unfinished";
    private static final String EXPECTED = " (expected: a new or empty directory, by --output)";
    private static final Pattern TARGET_DURATION = Pattern.compile("#EXT-X-TARGETDURATION:([0-9]{1,4})");

    private final Path directory;
    private final Path playlist;
    private final FileChannel lock;

    private HlsDirectory(Path directory, FileChannel lock) {
        this.directory = directory;
        this.playlist = directory.resolve(HlsEncoder.PLAYLIST);
        this.lock = lock;
    }

    static HlsDirectory open(Path directory) throws CommandException {
        try (Stream<Path> files = Files.list(Files.createDirectories(directory))) {
            if (files.findAny().isPresent() && !Files.exists(directory.resolve(LOCK))) {
                throw new CommandException(CommandException.FAILED, directory + " has files" + EXPECTED);
            }
            FileChannel lock = FileChannel.open(directory.resolve(LOCK), StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE);
            if (lock.tryLock() == null) {
                lock.close();
                throw new CommandException(CommandException.FAILED,
                        directory + " is in use by another starling hls" + EXPECTED);
            }
            return new HlsDirectory(directory, lock);
        } catch (IOException e) {
            throw new CommandException(CommandException.FAILED, directory + " cannot be made: " + e + EXPECTED);
        }
    }

    /** Removes the end tag, at which players would stop. Returns whether there is a playlist to continue. */
    boolean resume() throws CommandException {
        return setEndTag("");
    }

    /** Adds the end tag, which is missing if FFmpeg has crashed or was killed. */
    void finish() throws CommandException {
        setEndTag(END_TAG + "\n");
        try {
            Files.deleteIfExists(directory.resolve(LOCK));
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    private boolean setEndTag(String tag) throws CommandException {
        if (!Files.exists(playlist)) {
            return false;
        }
        try {
            String before = Files.readString(playlist);
            String after = before.replace(END_TAG + "\n", "") + tag;
            if (!after.equals(before)) {
                Path next = Files.writeString(directory.resolve(HlsEncoder.PLAYLIST + ".tmp"), after);
                Files.move(next, playlist, StandardCopyOption.ATOMIC_MOVE);
            }
            return true;
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    private CommandException unwritable(IOException e) {
        return new CommandException(CommandException.FAILED,
                playlist + ": " + e + " (expected: a writable directory, room on the disk)");
    }

    /** How long a player waits between two requests; zero if there is no playlist to read. */
    Duration targetDuration() {
        try {
            Matcher tag = TARGET_DURATION.matcher(Files.readString(playlist));
            return Duration.ofSeconds(tag.find() ? Integer.parseInt(tag.group(1)) : 0);
        } catch (IOException e) {
            return Duration.ZERO;
        }
    }

    @Override
    public void close() throws CommandException {
        try {
            lock.close();
        } catch (IOException e) {
            throw unwritable(e);
        }
    }
}

package starling.api.log;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The former files of one log, beside it, with the time of their last line behind its name:
 * {@code api.jsonl.20261220T094139.123Z}. So they sort by age, and whoever takes {@code *.jsonl}, logrotate for example, does not
 * take them for logs. For one thread.
 */
final class OldFiles {
    private static final Logger LOG = LoggerFactory.getLogger(OldFiles.class);
    /** An operator may have compressed them. */
    private static final Pattern SUFFIX = Pattern.compile("\\.(\\d{8}T\\d{6}\\.\\d{3}Z)(?:\\.(?:gz|bz2|xz|zst))?");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final long TRY_AGAIN_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Path log;
    private final int max;
    private boolean refused;
    private long refusedNanos;

    /** @param max that stay */
    OldFiles(Path log, int max) {
        this.log = log;
        this.max = max;
    }

    /** Makes the current file an old one, in one step of the file system. False: that is not possible, for a minute at least. */
    boolean add(long nowNanos) {
        if (refused && nowNanos - refusedNanos < TRY_AGAIN_NANOS) {
            return false;
        }
        try {
            Path file = log.toRealPath(); // a link stays, and so does the disk it leads to
            Files.move(file, file.resolveSibling(file.getFileName() + "." + TIME.format(nameOf(file))),
                    StandardCopyOption.ATOMIC_MOVE);
            refused = false;
        } catch (IOException e) {
            refused = true;
            refusedNanos = nowNanos;
            LOG.error(
                    "LOG-FILE-NOT-RENAMED | file={} is long enough but goes on growing: let the node's user rename files"
                            + " in its directory: {}",
                    log, e.toString());
        }
        return !refused;
    }

    /** Later than all others, also when the clock was put back or two follow each other at once. */
    private static Instant nameOf(Path file) throws IOException {
        Instant lastLine = Files.getLastModifiedTime(file).toInstant().truncatedTo(ChronoUnit.MILLIS);
        TreeMap<Instant, List<Path>> others = all(file);
        return others.isEmpty() || lastLine.isAfter(others.lastKey()) ? lastLine : others.lastKey().plusMillis(1);
    }

    /** Deletes the oldest of too many. The current file is there. */
    void trim() {
        if (max == Integer.MAX_VALUE) {
            return;
        }
        try {
            TreeMap<Instant, List<Path>> all = all(log.toRealPath());
            while (all.size() > max) {
                for (Path oldest : all.pollFirstEntry().getValue()) {
                    Files.deleteIfExists(oldest);
                }
            }
        } catch (IOException e) {
            LOG.error("LOG-FILE-NOT-DELETED | old files of {} fill the disk: let the node's user delete files in its"
                    + " directory: {}", log, e.toString());
        }
    }

    /** All files of a log with lines of that time or later, the oldest first; a whole one, not one that is being compressed. */
    static List<Path> since(Path log, Instant time) throws IOException {
        List<Path> found = new ArrayList<>();
        boolean isThere = Files.exists(log); // it may just have been renamed
        Path file = isThere ? log.toRealPath() : log;
        all(file).tailMap(time, true).values().forEach(same -> found.add(Collections.min(same)));
        if (isThere) {
            found.add(file);
        }
        return found;
    }

    /** By age; one that is being compressed is there twice. */
    private static TreeMap<Instant, List<Path>> all(Path file) throws IOException {
        String name = file.getFileName().toString();
        TreeMap<Instant, List<Path>> found = new TreeMap<>();
        try (DirectoryStream<Path> siblings = Files.newDirectoryStream(file.getParent(),
                sibling -> sibling.getFileName().toString().startsWith(name))) {
            for (Path sibling : siblings) {
                timeIn(sibling.getFileName().toString().substring(name.length()))
                        .ifPresent(time -> found.computeIfAbsent(time, at -> new ArrayList<>()).add(sibling));
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return found;
    }

    private static Optional<Instant> timeIn(String suffix) {
        Matcher matcher = SUFFIX.matcher(suffix);
        try {
            return matcher.matches() ? Optional.of(TIME.parse(matcher.group(1), Instant::from)) : Optional.empty();
        } catch (DateTimeParseException e) { // not a name of ours: there is no such day
            return Optional.empty();
        }
    }
}

package starling.api.compose;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.api.child.ChildProcess;

/**
 * Runs the programs of FFmpeg.
 *
 * @param prefix comes before each command, such as {@code nice}
 * @param canceled once true, the running program is killed and an {@link InterruptedIOException} is thrown
 */
@NullMarked
public record Ffmpeg(List<String> prefix, BooleanSupplier canceled) {
    private static final Pattern FACT = Pattern.compile("(packet|format),(\\w+|-?[0-9.]+),(-?[0-9.]+).*");
    private static final Pattern PROGRESS = Pattern.compile("out_time_us=([0-9]+)");
    private static final Pattern PROGRESS_FIELD = Pattern.compile("\\w+=.*");
    /** FFmpeg 5 exits with 0 after these. */
    private static final Pattern UNWRITTEN = Pattern.compile("No space left|Error writing trailer|Error closing file");

    /** FFmpeg also complains about a file's index or trailing bytes. Without a gap of this length, no media is lost. */
    private static final double LOSS_SECONDS = 0.2;

    /** The file is at fault, not the machine. */
    static final class UnplayableException extends IOException {
        private static final long serialVersionUID = 1L;

        UnplayableException(String message) {
            super(message);
        }
    }

    /** Fails with the remedy if FFmpeg is not installed. */
    public void check() throws IOException {
        try {
            run(List.of("ffmpeg", "-version"), Path.of(""), line -> {});
        } catch (IOException e) {
            throw new IOException(e.getMessage() + " (expected: FFmpeg; on Debian: apt install ffmpeg)", e);
        }
    }

    /** Reads all packets of a file, without decoding them. */
    MediaFacts look(Path file) throws IOException {
        List<MediaFacts.Span> video = new ArrayList<>();
        List<MediaFacts.Span> audio = new ArrayList<>();
        double[] times = new double[2];
        List<MediaFacts.Span> any = new ArrayList<>();
        AtomicBoolean complained = new AtomicBoolean();
        run(List.of("ffprobe", "-v", "error", "-show_entries", "packet=codec_type,pts_time:format=start_time,duration",
                "-of", "csv", "file:" + file.toAbsolutePath()), Path.of(""), line -> {
                    Matcher fact = FACT.matcher(line);
                    if (!fact.matches()) {
                        complained.compareAndSet(false, line.contains("[matroska") || line.contains("[mov"));
                    } else if (fact.group(1).equals("format")) {
                        times[0] = Double.parseDouble(fact.group(2));
                        times[1] = Double.parseDouble(fact.group(3));
                    } else {
                        double seconds = Double.parseDouble(fact.group(3));
                        MediaFacts.addPacket(any, seconds, LOSS_SECONDS);
                        if (fact.group(2).equals("video")) {
                            MediaFacts.addPacket(video, seconds, MediaFacts.VIDEO_GAP_SECONDS);
                        } else {
                            MediaFacts.addPacket(audio, seconds, MediaFacts.AUDIO_GAP_SECONDS);
                        }
                    }
                }, UnplayableException::new);
        if (times[1] == 0 || any.isEmpty()) {
            throw new UnplayableException("it has no length (expected: a file that was written to its end)");
        }
        boolean hasGap = any.size() > 1 || any.get(0).from() > LOSS_SECONDS
                || times[1] - any.get(0).to() > LOSS_SECONDS;
        return new MediaFacts(times[0], times[1], video, audio, complained.get() && hasGap);
    }

    /** @param progress takes how many seconds are written, on another thread */
    void write(List<String> arguments, Path directory, DoubleConsumer progress) throws IOException {
        List<String> command = new ArrayList<>(List.of("ffmpeg", "-y", "-nostdin", "-hide_banner", "-loglevel", "error",
                "-nostats", "-max_error_rate", "1", "-progress", "pipe:1"));
        command.addAll(arguments);
        run(command, directory, line -> {
            Matcher written = PROGRESS.matcher(line);
            if (written.matches()) {
                progress.accept(Long.parseLong(written.group(1)) / 1e6);
            }
        });
    }

    void run(List<String> command, Path directory, Consumer<String> lines) throws IOException {
        run(command, directory, lines, IOException::new);
    }

    /** @param refusal makes the exception for exit code 1; other codes mean that the program was killed or not started */
    private void run(List<String> command, Path directory, Consumer<String> lines,
            Function<String, IOException> refusal) throws IOException {
        AtomicReference<String> last = new AtomicReference<>("");
        AtomicReference<String> unwritten = new AtomicReference<>("");
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(prefix.stream(), command.stream()).toList())
                .directory(directory.toAbsolutePath().toFile());
        try (ChildProcess child = new ChildProcess(builder, line -> {
            lines.accept(line);
            if (!line.startsWith("packet,") && !PROGRESS_FIELD.matcher(line).matches()) {
                (UNWRITTEN.matcher(line).find() ? unwritten : last).set(line);
            }
        })) {
            while (!child.hasEnded(ChildProcess.POLL_MILLIS)) {
                if (canceled.getAsBoolean()) {
                    child.kill();
                }
            }
            if (canceled.getAsBoolean()) {
                throw new InterruptedIOException("canceled");
            }
            String writeError = String.valueOf(unwritten.get());
            if (child.hasFailed() || !writeError.isEmpty()) {
                String message = command.get(0) + " has failed with exit code " + child.exitCode() + ": "
                        + (writeError.isEmpty() ? last.get() : writeError);
                throw child.exitCode() == 1 ? refusal.apply(message) : new IOException(message);
            }
        }
    }
}

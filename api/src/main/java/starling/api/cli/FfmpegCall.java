package starling.api.cli;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.api.child.ChildProcess;

/** Builds and starts the FFmpeg command line of {@code hls}, {@code ingest} or {@code restream}. */
@NullMarked
final class FfmpegCall {
    /** Without B-frames. */
    static final String H264 = "-c:v libx264 -preset veryfast -tune zerolatency -pix_fmt yuv420p";
    /**
     * Players stall where audio is missing, as while somebody is silent. A single lost packet is filled with silence, too: by default audio
     * runs up to 100 ms ahead first.
     */
    static final String AAC = "-c:a aac -af aresample=async=1000:min_hard_comp=0.015";
    static final String IO_TIMEOUT = "-rw_timeout 15000000";
    private static final long QUERY_MILLIS = 30_000;

    private final ProcessBuilder builder = new ProcessBuilder("ffmpeg", "-hide_banner", "-nostdin", "-loglevel",
            "error");
    private String input = "";
    private String orphaned = "kill -9 \"$0\"";

    /** A filter for a constant size. FFmpeg would keep the first size, which is small while a sender estimates its bandwidth. */
    static String padTo(String size) {
        return String.format(Locale.ROOT,
                "scale=%1$s:force_original_aspect_ratio=decrease:force_divisible_by=2,pad=%1$s:-1:-1,setsar=1",
                size.replace('x', ':'));
    }

    static String videoBitRate(int kbps) {
        return String.format(Locale.ROOT, "-b:v %1$dk -maxrate %1$dk -bufsize %1$dk", kbps);
    }

    /** FFmpeg 5.1 added {@code -fps_mode}, and FFmpeg 9 removed {@code -vsync}. */
    static String variableFrameRate() throws CommandException {
        return hasOption("long", "-fps_mode") ? "-fps_mode vfr" : "-vsync vfr";
    }

    /** Whether the installed FFmpeg lists the option in this topic of its help. */
    static boolean hasOption(String topic, String option) throws CommandException {
        return new FfmpegCall().options("-h", topic).countLines(" *" + option + "\\b.*") > 0;
    }

    FfmpegCall reading(String sdp, InetAddress here) throws CommandException {
        input = sdp;
        if (hasOption("demuxer=sdp", "-localaddr")) {
            options("-localaddr", here.getHostAddress());
        } else {
            System.err.println("starling: warning: this FFmpeg accepts RTP at all addresses (expected: only at "
                    + here.getHostAddress() + "); use FFmpeg 5 or newer, or a firewall for UDP 5004 to 10000");
        }
        // By default FFmpeg waits only 100 ms for a retransmission.
        return options("-protocol_whitelist pipe,udp,rtp -buffer_size 4M -max_delay 400000 -f sdp -i pipe:0");
    }

    /** Adds texts that are split at spaces. */
    FfmpegCall options(String... texts) {
        Stream.of(texts).flatMap(text -> Stream.of(text.split(" "))).filter(word -> !word.isEmpty())
                .forEach(this::argument);
        return this;
    }

    FfmpegCall argument(String whole) {
        builder.command().add(whole);
        return this;
    }

    /** @param cleanUp a shell command that runs there if this process is killed */
    FfmpegCall in(Path directory, String cleanUp) {
        builder.directory(directory.toFile());
        orphaned += " && " + cleanUp;
        return this;
    }

    /** Runs a short query, and counts the matching lines of its output. */
    int countLines(String regex) throws CommandException {
        AtomicInteger count = new AtomicInteger();
        try (ChildProcess query = start(line -> count.addAndGet(line.matches(regex) ? 1 : 0))) {
            query.hasEnded(QUERY_MILLIS);
        }
        return count.get();
    }

    ChildProcess start(Consumer<String> lines) throws CommandException {
        try {
            return new ChildProcess(builder, input, orphaned, lines);
        } catch (IOException e) {
            throw new CommandException(CommandException.FAILED,
                    "ffmpeg does not start: " + e.getMessage() + " (expected: FFmpeg; on Debian: apt install ffmpeg)")
                    .permanent();
        }
    }
}

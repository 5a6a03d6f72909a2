package starling.api.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** FFmpeg, which makes HLS of forwarded RTP. What it complains of goes to this process's standard error. */
final class HlsEncoder implements AutoCloseable {
    static final String PLAYLIST = "live.m3u8";

    /** Below the ports that the kernel hands out by itself. */
    private static final int FIRST_PORT = 5_004;
    private static final int LAST_PORT = 10_000;
    /** RTP and RTCP, of sound and picture. */
    private static final int PORTS = 4;
    private static final int FINISH_SECONDS = 5;
    /**
     * Waits for the end of its input, which comes when this process is killed. FFmpeg would then run on, hold the ports and write into
     * the directory of the next run.
     */
    private static final String GUARD = "read -r _; kill -9 \"$0\" && [ -f " + PLAYLIST + " ] && echo '"
            + HlsDirectory.END_TAG + "' >>"
            + PLAYLIST;

    private final Process process;

    /**
     * @param here where the packets arrive
     * @param resumes whether the directory has a playlist to continue
     */
    HlsEncoder(String sdp, InetAddress here, HlsOptions options, Path directory, boolean resumes)
            throws CommandException {
        try {
            process = new ProcessBuilder(command(sdp, here, options, resumes)).directory(directory.toFile())
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            Process guard = new ProcessBuilder("sh", "-c", GUARD, Long.toString(process.pid()))
                    .directory(directory.toFile()).start();
            var unused = process.onExit().thenRun(guard::destroyForcibly); // its process id may be given to another process
            try (OutputStream input = process.getOutputStream()) {
                input.write(sdp.getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new CommandException(CommandException.FAILED,
                    "ffmpeg does not start: " + e.getMessage() + " (expected: FFmpeg; on Debian: apt install ffmpeg)");
        }
    }

    private static List<String> command(String sdp, InetAddress here, HlsOptions options, boolean resumes) {
        // FFmpeg would keep the first size, which is small while a sender finds out what its line takes.
        String scaled = String.format(Locale.ROOT,
                "scale=%1$s:force_original_aspect_ratio=decrease:force_divisible_by=2,pad=%1$s:-1:-1,setsar=1",
                options.size().replace('x', ':'));
        // Players take H.264; it is cut where the sender makes key frames, anything else where the encoder is told to.
        String picture = sdp.contains(" H264/")
                ? "-c:v copy"
                : "-c:v libx264 -preset veryfast -tune zerolatency -pix_fmt yuv420p -vsync vfr"
                        + " -vf " + scaled + " -force_key_frames expr:gte(t,n_forced*2)";
        return List.of(String.join(" ", "ffmpeg -hide_banner -nostdin -loglevel error",
                "-protocol_whitelist pipe,udp,rtp -buffer_size 4M -localaddr", here.getHostAddress(),
                "-f sdp -i pipe:0", picture,
                // Players stall where sound is missing, as while somebody is silent.
                // A single lost packet is filled with silence, too: by default audio runs up to 100 ms ahead first.
                "-c:a aac -af aresample=async=1000:min_hard_comp=0.015 -f hls -hls_time 2",
                options.liveOnly() ? "-hls_list_size 10" : "-hls_playlist_type event",
                "-hls_flags " + (options.liveOnly() ? "+" : "-") + "delete_segments" + (resumes ? "+append_list" : ""),
                PLAYLIST)
                .split(" "));
    }

    /** The first of as many free ports as it takes. */
    static int freePorts(InetAddress here, int chance) throws CommandException {
        int places = (LAST_PORT - FIRST_PORT) / PORTS;
        for (int i = 0; i < places; i++) {
            int first = FIRST_PORT + Math.floorMod(chance + i, places) * PORTS;
            if (areFree(here, first)) {
                return first;
            }
        }
        throw new CommandException(CommandException.FAILED, here.getHostAddress() + " has no free UDP ports from "
                + FIRST_PORT + " to " + LAST_PORT + " (expected: an address of this machine, by --address)");
    }

    private static boolean areFree(InetAddress here, int first) {
        try {
            for (int port = first; port < first + PORTS; port++) {
                new DatagramSocket(port, here).close();
            }
            return true;
        } catch (SocketException e) {
            return false;
        }
    }

    /** Waits so long at most. */
    boolean hasEnded(long millis) {
        try {
            return process.waitFor(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    boolean hasFailed() {
        return !process.isAlive() && process.exitValue() != 0;
    }

    /** It finishes its files when the forwarding ends; else when it is asked to. */
    @Override
    public void close() {
        if (!hasEnded(TimeUnit.SECONDS.toMillis(FINISH_SECONDS))) {
            process.destroy();
        }
        if (!hasEnded(TimeUnit.SECONDS.toMillis(FINISH_SECONDS))) {
            process.destroyForcibly();
            hasEnded(TimeUnit.SECONDS.toMillis(FINISH_SECONDS));
        }
    }
}

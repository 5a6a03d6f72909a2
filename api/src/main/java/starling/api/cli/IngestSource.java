package starling.api.cli;

import static starling.api.cli.CommandException.expect;

import java.io.File;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.api.child.StreamUrl;
import starling.core.media.MediaKind;

/** The file or URL that {@code ingest} reads, and how FFmpeg converts it to what browsers play. */
@NullMarked
final class IngestSource {
    /** Repeats the scaled frame, since {@code -stream_loop} cannot rewind a picture. */
    private static final String REPEAT_FRAME = ",format=yuv420p,loop=-1:1,settb=1/10,setpts=N,fps=10,realtime";

    private final StreamOptions options;
    private final String name;
    /** Null for a file. */
    private final @Nullable StreamUrl url;
    private final TlsPolicy tls;
    private final boolean loopsPicture;

    IngestSource(String name, StreamOptions options) throws CommandException {
        this.options = options;
        this.name = name;
        url = StreamUrl.isMeant(name) ? StreamUrl.parse(name, StreamUrl.SOURCES, CommandException::usage) : null;
        expect(url == null || !options.has("--loop"), "--loop: only for a file (expected: --retry for a URL)");
        expect(!options.has("--listen") || name.matches("(rtmp|rtsp|srt)://.*"),
                "--listen: not possible for this source (expected: an rtmp://, rtsp:// or srt:// URL of this machine)");
        // It may be a URL without its scheme.
        expect(url != null || (new File(name).canRead() && !new File(name).isDirectory()),
                name.replaceAll(".*@|\\?.*", "***")
                        + ": cannot be read (expected: a file, or an rtsp://, rtmp:// or srt:// URL)");
        expect(!options.has("--check-key") || !keyPath().isEmpty(),
                "--check-key: no key to check (expected: --listen at rtmp://HOST/APP/KEY or rtsp://HOST/KEY)");
        tls = new TlsPolicy(url, options);
        loopsPicture = options.has("--loop") && !options.has("--copy") && isRegularFile()
                && new FfmpegCall().options("-i").argument("file:" + name)
                        .options(map(MediaKind.VIDEO), map(MediaKind.AUDIO), "-c copy -frames 2 -f framecrc -")
                        .countLines("\\d, .*") == 1;
    }

    TlsPolicy tls() {
        return tls;
    }

    /** See {@link StreamUrl#keyPath}. */
    String keyPath() {
        return url != null && listens() ? url.keyPath() : "";
    }

    /** Unlike a stream or a pipe it cannot stall, so no timeout applies. */
    boolean isRegularFile() {
        return isFile() && new File(name).isFile();
    }

    boolean isFile() {
        return url == null;
    }

    boolean listens() {
        return options.has("--listen") || name.matches("srt://.*[?&]mode=listener.*");
    }

    /**
     * @param port where the publisher accepts RTSP on loopback
     * @param omitted a track that is not sent, but only watched for its first frame
     */
    FfmpegCall call(int port, @Nullable MediaKind omitted) throws CommandException {
        FfmpegCall call = tls.apply(new FfmpegCall()).options(IngestLog.OPTIONS, inputOptions(), "-i")
                .argument(isFile() ? "file:" + name : name);
        if (omitted != null) {
            boolean audio = omitted == MediaKind.AUDIO;
            call.options(map(omitted), audio ? "-af" : "-vf", IngestLog.firstFrameFilter(omitted), "-f null -",
                    audio ? "-an" : "-vn");
        }
        call.options(map(MediaKind.VIDEO), map(MediaKind.AUDIO));
        if (options.has("--copy")) {
            call.options("-c:v copy -bsf:v h264_mp4toannexb,dump_extra");
        } else {
            // FFmpeg makes no key frame on request, so receivers recover from a loss only at the next regular one.
            call.options(FfmpegCall.H264, FfmpegCall.videoBitRate(options.videoKbps()),
                    FfmpegCall.variableFrameRate(), "-profile:v baseline -bsf:v dump_extra",
                    "-force_key_frames expr:isnan(prev_forced_t)+gte(t,prev_forced_t+1) -vf",
                    // Browsers take all pixels to be square.
                    "scale=iw*sar:ih," + options.size().replaceFirst("(.*)x(.*)", "scale='min(iw,$1)':'min(ih,$2)'")
                            + ":force_original_aspect_ratio=decrease:force_divisible_by=2,setsar=1"
                            + (loopsPicture ? REPEAT_FRAME : ""));
        }
        return call.options("-c:a libopus -b:a 96k -ac 2 -ar 48000 -af",
                IngestLog.firstFrameFilter(MediaKind.AUDIO) + ",aresample=async=1000",
                // By default a track that pauses or ends holds the other one back for 10 s. Pacing a file needs its packets in order.
                "-max_interleave_delta", isFile() ? "1000000" : "100000",
                "-f rtsp -rtsp_transport tcp -pkt_size 1180 rtsp://127.0.0.1:" + port);
    }

    private static String map(MediaKind kind) {
        return kind == MediaKind.AUDIO ? "-map 0:a:0?" : "-map 0:V:0?"; // the capital leaves cover art out
    }

    private String inputOptions() {
        if (url == null) {
            return options.has("--loop") && !loopsPicture ? "-re -stream_loop -1" : "-re";
        }
        if (url.is("rtsp")) {
            return listens() ? "-rtsp_flags listen" : "-rtsp_flags prefer_tcp";
        }
        if (!listens()) {
            return "";
        }
        return url.is("srt") ? "-mode listener" : "-listen 1 " + FfmpegCall.IO_TIMEOUT;
    }

    String redact(String line) {
        return url == null ? line : url.redact(line);
    }

    @Override
    public String toString() {
        return url == null ? name : url.toString();
    }
}

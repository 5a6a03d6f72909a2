package starling.browser;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A recorded file of somebody who flashes and beeps ({@link Participant.Join#flash}), as FFmpeg and a browser read it. */
final class RecordedFile {
    private static final Path FFMPEG = Path.of("/usr/bin/ffmpeg");
    private static final Pattern LINE = Pattern.compile("pts_time:([0-9.]+)|=(-?[0-9.]+|-inf)");
    private static final double BRIGHT = 140;
    private static final double LOUD_DECIBELS = -25;
    private static final String PLAYED = """
            async ({ file, type }) => {
              const bytes = Uint8Array.from(atob(file), (c) => c.charCodeAt(0));
              const video = document.createElement('video');
              const seen = (event) => new Promise((resolve, reject) => {
                video.addEventListener(event, resolve, { once: true });
                video.addEventListener('error', () => reject(new Error(video.error.message)), { once: true });
              });
              video.src = URL.createObjectURL(new Blob([bytes], { type }));
              await seen('loadeddata');
              // Until a picture is shown it is the size that the file names last.
              let width = video.videoWidth;
              video.addEventListener('resize', () => { width = Math.max(width, video.videoWidth); });
              const { duration } = video;
              const at = 0.8 * duration;
              video.currentTime = at;
              await seen('seeked');
              const off = Math.abs(video.currentTime - at);
              Object.assign(video, { muted: true, playbackRate: 8, currentTime: 0 });
              await Promise.all([seen('ended'), video.play()]);
              video.currentTime = duration - 0.1;
              await seen('seeked');
              return { duration, width, off, lastWidth: video.videoWidth };
            }""";

    private final Path file;

    RecordedFile(Path file) {
        this.file = file;
    }

    static boolean canBeRead() {
        return Files.isExecutable(FFMPEG);
    }

    /** Its length, its largest and last size, and how exactly it can be entered at 80 %. Fails unless it plays to its end. */
    JsonNode playedBy(Page page) throws IOException {
        return page.call(PLAYED,
                Driver.parameters().put("type", "video/" + file.toString().replaceAll(".*\\.", ""))
                        .put("file", Base64.getEncoder().encodeToString(Files.readAllBytes(file))));
    }

    /** The width of each frame that FFmpeg shows, and its complaints. */
    List<String> frameWidths() throws IOException {
        Process probe = new ProcessBuilder("ffprobe", "-v", "error", "-select_streams", "v", "-show_entries",
                "frame=width", "-of",
                "default=nw=1:nk=1", file.toString()).redirectErrorStream(true).start();
        return new String(probe.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }

    /** By how many seconds each beep is later than its flash, for flashes that are in the file. */
    List<Double> beepsBehindFlashes() throws IOException, InterruptedException {
        List<Double> flashes = rises(BRIGHT, "-vf",
                "scale=8:8,signalstats,metadata=print:key=lavfi.signalstats.YAVG:file=-", "-an");
        List<Double> beeps = rises(LOUD_DECIBELS, "-af", "asetnsamples=240,astats=metadata=1:reset=1,"
                + "ametadata=print:key=lavfi.astats.Overall.RMS_level:file=-", "-vn");
        List<Double> behind = new ArrayList<>();
        for (double flash : flashes) {
            beeps.stream().map(beep -> beep - flash).filter(difference -> Math.abs(difference) < 0.5).findFirst()
                    .ifPresent(behind::add);
        }
        return behind;
    }

    /** When the measured value begins to be above the limit. */
    private List<Double> rises(double limit, String... filter) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(FFMPEG.toString(), "-v", "error", "-i", file.toString()));
        command.addAll(List.of(filter));
        command.addAll(List.of("-f", "null", "-"));
        Process ffmpeg = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(ffmpeg.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (ffmpeg.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + ": " + output);
        }
        List<Double> rises = new ArrayList<>();
        double time = 0;
        boolean above = true; // what begins above has begun earlier
        Matcher line = LINE.matcher(output);
        while (line.find()) {
            if (line.group(1) != null) {
                time = Double.parseDouble(line.group(1));
                continue;
            }
            boolean now = !line.group(2).equals("-inf") && Double.parseDouble(line.group(2)) > limit;
            if (now && !above) {
                rises.add(time);
            }
            above = now;
        }
        return rises;
    }
}

package starling.api.compose;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.api.archive.RecordingDirectory;
import starling.core.text.TerminalText;

/** Makes one video of a recording's files: renders each {@link Scene}, then joins them without encoding the video again. Blocks. */
@NullMarked
public final class Composition {
    /** By the result's suffix. */
    static final Map<String, Format> FORMATS = Map.of("mp4",
            new Format("-c:v libx264 -preset veryfast -crf 23", "-c:a aac -b:a 128k -movflags +faststart"), "webm",
            new Format("-c:v libvpx-vp9 -deadline realtime -cpu-used 8 -row-mt 1 -crf 33 -b:v 0",
                    "-c:a libopus -b:a 96k"));
    /** More tiles at once get 1080p. */
    private static final int FEW_TILES = 9;
    /** The rest is for joining the scenes. */
    private static final int SCENES_PERCENT = 95;

    private final Ffmpeg ffmpeg;
    private final Consumer<String> problems;
    private final List<Clip> clips = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    record Format(String video, String audio) {}

    /**
     * Examines the files.
     *
     * @param named whether those lines may have people's names
     * @param problems takes a line for each input that is missing or damaged
     */
    public Composition(Path directory, Ffmpeg ffmpeg, boolean named, Consumer<String> problems) throws IOException {
        this.ffmpeg = ffmpeg;
        this.problems = problem -> problems.accept(TerminalText.line(problem));
        List<ObjectNode> files = RecordingDirectory.at(directory).playable(named, this.problems);
        if (files.isEmpty()) {
            throw new IOException(
                    directory + ": no recording (expected: a directory with archive-*.webm or .mp4 and their .json)");
        }
        TimeLine line = new TimeLine();
        for (ObjectNode file : files) {
            add(directory.toAbsolutePath(), file, line.beginSeconds(file));
        }
        if (clips.isEmpty()) {
            throw new IOException(directory + ": nothing in it can be played");
        }
    }

    private void add(Path directory, ObjectNode file, double beginSeconds) throws IOException {
        String name = file.path("filename").asText();
        String connection = file.path("connection_id").asText();
        try {
            MediaFacts facts = ffmpeg.look(directory.resolve(name));
            if (facts.damaged()) {
                problems.accept(name + " is damaged, and is used as far as it can be read");
            }
            clips.add(new Clip(directory.resolve(name), file.path("client_id").asText(connection), connection,
                    file.path("name").asText(), file.path("screen").asBoolean(), beginSeconds, facts));
        } catch (Ffmpeg.UnplayableException e) {
            problems.accept(name + " is left out: " + e.getMessage());
        }
    }

    int files() {
        return clips.size();
    }

    /** What {@link #render} could not show although no input is missing, such as names without a font. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** How much media the inputs have together, up to the last readable packet of each. */
    public long inputMillis() {
        return clips.stream().map(Clip::facts)
                .flatMap(facts -> Stream.concat(facts.audio().stream(), facts.video().stream()))
                .mapToLong(span -> Math.round(1000 * (span.to() - span.from()))).sum();
    }

    public double seconds() {
        return clips.stream().mapToDouble(Clip::endSeconds).max().orElseThrow();
    }

    /**
     * Returns the finished file, which the caller moves to its final name.
     *
     * @param work an empty directory, which needs room for twice the result and for lossless audio
     * @param percent takes the progress, on any thread
     */
    public Path render(Path work, String suffix, boolean withVideo, IntConsumer percent) throws IOException {
        Format format = FORMATS.get(suffix);
        if (format == null) {
            throw new IllegalArgumentException("suffix: " + suffix + " (expected: mp4 or webm)");
        }
        List<Scene> scenes = Scene.of(clips, withVideo ? Source.of(clips) : List.of());
        int most = scenes.stream().mapToInt(scene -> scene.sources().size()).max().orElse(0);
        if (most > Scene.MAX_TILES) {
            warnings.add(most + " senders were present at once; only " + Scene.MAX_TILES + " have a tile");
        }
        int height = most > FEW_TILES ? 1080 : 720;
        Labels labels = new Labels(ffmpeg, work);
        StringBuilder list = new StringBuilder();
        for (Scene scene : scenes) {
            SceneGraph graph = new SceneGraph(scene);
            String outputs = "-map [audio] -sample_fmt s16 -compression_level 0 " + scene.from() + ".flac";
            graph.addAudio(clips);
            if (withVideo) {
                graph.addVideo(height * 16 / 9, height, labels);
                outputs += " -map [video] -r " + Frames.PER_SECOND + " " + format.video() + " " + scene.from()
                        + "." + suffix;
            }
            List<String> arguments = new ArrayList<>(graph.inputs());
            arguments.addAll(List.of("-filter_complex_threads", "1", "-filter_complex", graph.filters()));
            arguments.addAll(List.of(outputs.split(" ")));
            ffmpeg.write(arguments, work, done -> percent
                    .accept((int) (SCENES_PERCENT * Math.min(1, (Frames.seconds(scene.from()) + done) / seconds()))));
            list.append("file ").append(scene.from()).append(".SUFFIX\nduration ")
                    .append(SceneGraph.number(Frames.seconds(scene.frames()))).append('\n');
        }
        warnings.addAll(labels.problems());
        Files.writeString(work.resolve("audio.txt"), list.toString().replace("SUFFIX", "flac"));
        Files.writeString(work.resolve("video.txt"), list.toString().replace("SUFFIX", suffix));
        String join = "-f concat -i audio.txt " + (withVideo ? "-f concat -i video.txt -c:v copy " : "")
                + "-af asetpts=N/SR/TB,alimiter=level_in=4:level=0 " + format.audio() + " result." + suffix;
        ffmpeg.write(List.of(join.split(" ")), work, done -> {});
        Path result = work.resolve("result." + suffix);
        try (FileChannel file = FileChannel.open(result, StandardOpenOption.WRITE)) {
            file.force(true);
        }
        return result;
    }
}

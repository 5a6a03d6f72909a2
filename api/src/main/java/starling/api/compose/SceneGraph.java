package starling.api.compose;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/**
 * FFmpeg's inputs and filters for one scene, with the outputs {@code [video]} and {@code [audio]}. A file is opened once for its video and
 * once for its audio, so that neither waits in memory for the other.
 */
@NullMarked
final class SceneGraph {
    private static final int SAMPLES_PER_FRAME = 48_000 / Frames.PER_SECOND;
    private static final String FPS = "fps=" + Frames.PER_SECOND;
    private static final String BACKGROUND = "0x202020";
    /** The last packet of a span lasts at most this long. */
    private static final double PACKET_SECONDS = 0.12;

    private final List<String> inputs = new ArrayList<>();
    private final List<String> filters = new ArrayList<>();
    private final Scene scene;
    private int opened;

    SceneGraph(Scene scene) {
        this.scene = scene;
    }

    List<String> inputs() {
        return inputs;
    }

    String filters() {
        return String.join(";", filters);
    }

    void addVideo(int width, int height, Labels labels) throws IOException {
        List<Scene.Tile> tiles = scene.tiles(width, height);
        if (tiles.isEmpty()) {
            filters.add(blank("black", width, height, scene.frames()) + "[video]");
            return;
        }
        List<String> pads = new ArrayList<>();
        for (Scene.Tile tile : tiles) {
            pads.add(add(tile(tile) + labels.filter(tile)));
        }
        String layout = String.join("|", tiles.stream().map(tile -> tile.x() + "_" + tile.y()).toList());
        filters.add(String.join("", pads)
                + (tiles.size() == 1 ? "" : "xstack=inputs=" + tiles.size() + ":fill=black:layout=" + layout + ",")
                + "pad=" + width + ":" + height + "[video]");
    }

    /** Exactly the scene's number of frames: the source's shots, and background between them. */
    private String tile(Scene.Tile tile) {
        List<Source.Shot> shots = tile.source().shots().stream()
                .filter(shot -> shot.from() < scene.to() && shot.to() > scene.from()).toList();
        List<String> pads = new ArrayList<>();
        int first = shots.isEmpty() ? scene.to() : shots.get(0).from();
        if (first > scene.from()) {
            pads.add(add(blank(tile, first - scene.from())));
        }
        for (int i = 0; i < shots.size(); i++) {
            Source.Shot shot = shots.get(i);
            int from = Math.max(shot.from(), scene.from());
            int frames = (i + 1 < shots.size() ? shots.get(i + 1).from() : scene.to()) - from;
            // The background also replaces video that cannot be decoded.
            pads.add(add(add(video(tile, shot.clip(), from, Math.min(frames, shot.to() - from)))
                    + add(blank(tile, frames)) + "concat,trim=end_frame=" + frames));
        }
        return String.join("", pads) + "concat=n=" + pads.size() + ",settb=1/" + Frames.PER_SECOND + ",setpts=N";
    }

    /** Frames from before the seek point are kept, because the last of them may be all that a still screen has. */
    private String video(Scene.Tile tile, Clip clip, int from, int frames) {
        String size = tile.width() + ":" + tile.height();
        // The video may change its size at any time, which must not restart the filters.
        return open(clip, Frames.seconds(from), "-noaccurate_seek", "-reinit_filter", "0", "-threads", "1", "-an")
                + "scale=" + size + ":force_original_aspect_ratio=decrease:force_divisible_by=2,format=yuv420p,pad="
                + size + ":-1:-1:eval=frame,setsar=1," + FPS + ":eof_action=pass,tpad=stop=-1:stop_mode=clone," + FPS
                + ":start_time=0,trim=end_frame=" + frames;
    }

    private static String blank(Scene.Tile tile, int frames) {
        return blank(BACKGROUND, tile.width(), tile.height(), frames);
    }

    private static String blank(String color, int width, int height, int frames) {
        return "color=" + color + ":s=" + width + "x" + height + ":r=" + Frames.PER_SECOND
                + ",format=yuv420p,trim=end_frame=" + frames;
    }

    /** Exactly the scene's number of samples, so that audio cannot drift. It is 12 dB down: the limiter comes after the scenes are joined. */
    void addAudio(List<Clip> clips) {
        List<String> pads = new ArrayList<>(List.of(add("anullsrc=r=48000:cl=stereo")));
        double start = Frames.seconds(scene.from());
        for (Clip clip : clips) {
            for (MediaFacts.Span span : clip.facts().audio()) {
                double from = Math.max(start, clip.beginSeconds() + span.from());
                double to = Math.min(Frames.seconds(scene.to()), clip.beginSeconds() + span.to() + PACKET_SECONDS);
                if (from < to) {
                    // Older WebM files have gaps in their audio. By default FFmpeg lets these add up to 100 ms before it fills them.
                    pads.add(add(open(clip, from, "-t", number(to - from), "-vn")
                            + "aresample=48000:async=1:min_hard_comp=0.015:first_pts=0,aformat=channel_layouts=stereo,adelay="
                            + Math.round(1000 * (from - start)) + ":all=1"));
                }
            }
        }
        filters.add(String.join("", pads) + "amix=inputs=" + pads.size()
                + ":normalize=0:dropout_transition=0,volume=0.25,asetpts=N/SR/TB,atrim=end_sample="
                + (long) scene.frames() * SAMPLES_PER_FRAME + "[audio]");
    }

    /** @param seconds of the recording, which become the input's time 0 */
    private String open(Clip clip, double seconds, String... options) {
        inputs.addAll(List.of(options));
        inputs.addAll(List.of("-ss", number(Math.max(0, seconds - clip.firstSeconds())), "-i", "file:" + clip.file()));
        return "[" + opened++ + "]";
    }

    /** Returns the name of the chain's output. */
    private String add(String chain) {
        String pad = "[p" + filters.size() + "]";
        filters.add(chain + pad);
        return pad;
    }

    static String number(double seconds) {
        return String.format(Locale.ROOT, "%.3f", seconds);
    }
}

package starling.api.compose;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What FFmpeg is asked for: one picture with everybody in it, and all they say. Each file is opened once for its pictures and once for each
 * stretch of its sound, so that none of them waits in memory for the other.
 */
final class Composition {
    private static final int FRAMES_PER_SECOND = 25;
    private static final double HAND_OVER_SECONDS = 0.5;

    private final List<String> inputs = new ArrayList<>();
    private final List<String> filters = new ArrayList<>();
    private final List<String> sounds = new ArrayList<>();
    private final Grid grid;
    private final double endSeconds;
    private String picture = "[empty]";
    private int opened;

    private Composition(List<Clip> clips) {
        List<Clip> inOrder = clips.stream().sorted(Comparator.comparingDouble(Clip::beginSeconds)).toList();
        grid = Grid.of(inOrder);
        endSeconds = clips.stream().mapToDouble(Clip::endSeconds).max().orElse(0);
        filters.add("color=black:s=" + grid.width() + "x" + grid.height() + ":r=" + FRAMES_PER_SECOND + ":d="
                + number(endSeconds) + picture);
        for (int i = 0; i < inOrder.size(); i++) {
            Clip clip = inOrder.get(i);
            show(clip, inOrder.subList(i + 1, inOrder.size()).stream()
                    .filter(later -> later.connection().equals(clip.connection())).findFirst());
            clip.facts().sounds().forEach(sound -> mix(clip, sound));
        }
        if (!sounds.isEmpty()) {
            filters.add(String.join("", sounds) + "amix=inputs=" + sounds.size()
                    + ":normalize=0:dropout_transition=0,alimiter=level=0[sound]");
        }
    }

    /** Of at least one file. */
    static Composition of(List<Clip> clips) {
        return new Composition(clips);
    }

    double endSeconds() {
        return endSeconds;
    }

    /** The arguments up to those that say how the result is stored. */
    List<String> arguments() {
        List<String> all = new ArrayList<>(inputs);
        all.addAll(List.of("-filter_complex", String.join(";", filters), "-map", picture));
        if (!sounds.isEmpty()) {
            all.addAll(List.of("-map", "[sound]"));
        }
        all.addAll(List.of("-t", number(endSeconds)));
        return all;
    }

    /** Who sends no pictures is shown by the sound. Pictures may change their size at any time, which must not begin all anew. */
    private void show(Clip clip, Optional<Clip> next) {
        boolean seen = clip.facts().hasVideo();
        if (!seen && clip.facts().sounds().isEmpty()) {
            return;
        }
        Grid.Tile tile = grid.tile(clip.connection());
        String size = tile.width() + ":" + tile.height();
        String input = open(clip, "-itsoffset", number(clip.beginSeconds() + clip.facts().firstSeconds()),
                "-reinit_filter", "0", "-threads", "1", seen ? "-an" : "-vn");
        String shown = "[picture" + opened + "]";
        filters.add(seen
                ? input + "scale=" + size + ":force_original_aspect_ratio=decrease,pad=" + size
                        + ":-1:-1:eval=frame,setsar=1" + shown
                : input + "aformat=channel_layouts=mono,showwaves=s=" + tile.width() + "x" + tile.height() + ":r="
                        + FRAMES_PER_SECOND + ":mode=cline:colors=white,format=yuv420p,setsar=1" + shown);
        String with = "[with" + opened + "]";
        filters.add(picture + shown + "overlay=" + tile.x() + ":" + tile.y() + ending(next) + with);
        picture = with;
    }

    /** Between two files of a connection its last picture stays, else there would be nothing for a moment. */
    private static String ending(Optional<Clip> next) {
        return next.map(clip -> clip.beginSeconds() + clip.facts().firstSeconds() + HAND_OVER_SECONDS)
                .map(until -> ":eof_action=repeat:enable='lt(t," + number(until) + ")'").orElse(":eof_action=pass");
    }

    private void mix(Clip clip, MediaFacts.Span sound) {
        double from = Math.max(0, sound.from() - clip.facts().firstSeconds());
        String input = open(clip, "-ss", number(from), "-t", number(sound.to() - sound.from() + 1), "-vn");
        String mixed = "[sound" + opened + "]";
        long delayMillis = Math.round(1000 * (clip.beginSeconds() + clip.facts().firstSeconds() + from));
        // Older WebM files have gaps in their audio. By default FFmpeg lets these add up to 100 ms before it fills them.
        filters.add(input + "aresample=48000:async=1:min_hard_comp=0.015:first_pts=0,adelay=" + delayMillis + ":all=1"
                + mixed);
        sounds.add(mixed);
    }

    private String open(Clip clip, String... options) {
        inputs.addAll(List.of(options));
        inputs.addAll(List.of("-i", "file:" + clip.file()));
        return "[" + opened++ + "]";
    }

    private static String number(double seconds) {
        return String.format(Locale.ROOT, "%.3f", seconds);
    }
}

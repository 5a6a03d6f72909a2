package starling.api.compose;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * A stretch of the result with one layout, which one FFmpeg process renders. It opens a bounded number of files, so memory depends neither
 * on the recording's length nor on its reconnections.
 *
 * @param from the first frame
 * @param to the frame after the last one
 * @param sources who is present
 */
@NullMarked
record Scene(int from, int to, List<Source> sources) {
    static final int MAX_TILES = 49;
    /** Each cut costs up to 20 s of decoding per tile, back to its last key frame. So a new file alone is no reason for one. */
    private static final int MAX_STARTS = 12;
    private static final int STRIP_TILES = 5;
    /** So little of a second earns no tile in it. */
    private static final double SLACK_SECONDS = 0.1;

    record Tile(Source source, int x, int y, int width, int height) {}

    /** Covers the time from the recording's start to the end of its last clip. */
    static List<Scene> of(List<Clip> clips, List<Source> sources) {
        int end = Frames.at(clips.stream().mapToDouble(Clip::endSeconds).max().orElseThrow());
        TreeSet<Integer> cuts = new TreeSet<>(List.of(0, end));
        sources.forEach(source -> cuts.addAll(List.of(enters(source), leaves(source, end))));
        int[] starts = IntStream.concat(
                sources.stream().flatMap(source -> source.shots().stream()).mapToInt(Source.Shot::from),
                clips.stream().flatMapToInt(clip -> clip.facts().audio().stream()
                        .mapToInt(span -> Frames.at(clip.beginSeconds() + span.from()))))
                .filter(start -> start > 0 && start < end).sorted().toArray();
        for (int i = MAX_STARTS; i < starts.length; i++) {
            if (starts[i - MAX_STARTS] > cuts.floor(starts[i])) {
                cuts.add(starts[i]);
            }
        }
        return cuts.subSet(0, end).stream().map(from -> new Scene(from, cuts.higher(from),
                sources.stream().filter(source -> enters(source) <= from && from < leaves(source, end)).toList()))
                .toList();
    }

    /** The layout changes at whole seconds, so that it does not flicker when several people come or go together. */
    private static int enters(Source source) {
        return Frames.at(Math.floor(Math.max(0, source.fromSeconds() + SLACK_SECONDS)));
    }

    private static int leaves(Source source, int end) {
        int frame = Frames.at(Math.ceil(Math.max(0, source.toSeconds() - SLACK_SECONDS)));
        return frame + Frames.PER_SECOND > end ? end : frame;
    }

    int frames() {
        return to - from;
    }

    /** The newest screen share is large, with the others in a strip beside it. Without one, all tiles are equal. */
    List<Tile> tiles(int width, int height) {
        List<Tile> tiles = new ArrayList<>();
        List<Source> small = new ArrayList<>(sources);
        sources.stream().filter(Source::isScreen).max(Comparator.comparingDouble(Source::fromSeconds))
                .ifPresent(screen -> {
                    small.remove(screen);
                    tiles.add(new Tile(screen, 0, 0, small.isEmpty() ? width : width - width / STRIP_TILES, height));
                });
        int count = Math.min(small.size(), MAX_TILES - tiles.size());
        int left = tiles.isEmpty() ? 0 : tiles.get(0).width();
        int parts = tiles.isEmpty() ? 1 : STRIP_TILES;
        int columns = (int) Math.ceil(Math.sqrt((double) count / parts));
        for (int i = 0; i < count; i++) {
            int tileWidth = even(width / parts / columns);
            int tileHeight = even(height / parts / columns);
            int rows = (count + columns - 1) / columns;
            int inRow = Math.min(columns, count - i / columns * columns);
            tiles.add(new Tile(small.get(i),
                    left + even((width - left - inRow * tileWidth) / 2) + i % columns * tileWidth,
                    even((height - rows * tileHeight) / 2) + i / columns * tileHeight, tileWidth, tileHeight));
        }
        return tiles;
    }

    /** Chroma is stored for 2x2 pixels. */
    private static int even(int pixels) {
        return pixels & -2;
    }
}

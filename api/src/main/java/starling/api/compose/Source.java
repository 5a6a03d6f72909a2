package starling.api.compose;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * What one tile shows: a participant's camera or screen, through its reconnections, migrations and takeovers.
 *
 * @param clips by their beginning
 */
@NullMarked
record Source(List<Clip> clips) {
    /** A tile stays through an absence of this length. */
    private static final double RECONNECT_SECONDS = 15;
    /** Connections of one client that overlap for longer are separate cameras. */
    private static final double OVERLAP_SECONDS = 3;
    /** The last frame stays this long. Without the rest of its second, a tile would go dark before it is removed. */
    private static final double HOLD_SECONDS = 2;

    /** A clip's video, from one frame of the result to before another. */
    record Shot(Clip clip, int from, int to) {}

    /** In the order of their first appearance. A participant that is back after a long absence has a new source in its old place. */
    static List<Source> of(List<Clip> clips) {
        List<Source> sources = new ArrayList<>();
        for (Clip clip : clips.stream().sorted(Comparator.comparingDouble(Clip::firstSeconds)).toList()) {
            List<Source> own = sources.stream().filter(source -> source.last().client().equals(clip.client())
                    && source.isScreen() == clip.screen()).toList();
            own.stream().filter(source -> source.isContinuedBy(clip))
                    .max(Comparator.comparing(source -> source.last().connection().equals(clip.connection())))
                    .ifPresentOrElse(source -> source.clips.add(clip),
                            () -> sources.add(
                                    own.isEmpty() ? sources.size() : sources.indexOf(own.get(own.size() - 1)) + 1,
                                    new Source(new ArrayList<>(List.of(clip)))));
        }
        sources.removeIf(source -> source.isScreen() && source.shots().isEmpty());
        return sources;
    }

    private boolean isContinuedBy(Clip clip) {
        double gap = clip.firstSeconds() - last().endSeconds();
        return last().connection().equals(clip.connection()) || (gap >= -OVERLAP_SECONDS && gap <= RECONNECT_SECONDS);
    }

    private Clip last() {
        return clips.get(clips.size() - 1);
    }

    boolean isScreen() {
        return last().screen();
    }

    String name() {
        return last().name();
    }

    double fromSeconds() {
        return clips.get(0).firstSeconds();
    }

    double toSeconds() {
        return clips.stream().mapToDouble(Clip::endSeconds).max().orElseThrow();
    }

    /** In order and without overlaps. A screen that does not change sends no frames, so its last frame always stays. */
    List<Shot> shots() {
        List<Shot> shots = new ArrayList<>();
        int next = Integer.MAX_VALUE;
        for (int i = clips.size() - 1; i >= 0; i--) {
            Clip clip = clips.get(i);
            List<MediaFacts.Span> spans = clip.facts().video();
            for (int j = spans.size() - 1; j >= 0; j--) {
                int from = Frames.at(clip.beginSeconds() + spans.get(j).from());
                double last = clip.beginSeconds() + spans.get(j).to();
                boolean stays = isScreen() || next <= Frames.at(last + MediaFacts.VIDEO_GAP_SECONDS);
                if (from < next) {
                    shots.add(0, new Shot(clip, from, stays ? next : Frames.at(last + HOLD_SECONDS)));
                    next = from;
                }
            }
        }
        return shots;
    }
}

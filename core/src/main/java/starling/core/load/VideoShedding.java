package starling.core.load;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Decides which video tracks of a loop are reduced. All layers go before any track is paused. Each receiver loses its tracks of low
 * priority first and its first track last, and the receivers that joined last lose first. Priorities count only within one receiver,
 * as clients set them. Tracks are weighed by usual bit rates, since that of a paused track cannot be measured.
 */
public final class VideoShedding {
    /** Every raise gives back at least this share of all video, so that recovery from nothing does not take long. */
    private static final int LEAST_RAISE_PERCENT = 3;

    private static final VideoLimit[] LIMITS = VideoLimit.values();
    private static final Comparator<Step> ORDER = Comparator.comparing((Step step) -> step.limit == VideoLimit.PAUSED)
            .thenComparingInt(step -> -step.rank).thenComparing(Step::limit).thenComparingInt(step -> -step.track);

    /** A video track that a receiver wants. Size and temporal layer are what it gets without a limit. */
    public interface Track {
        int priority();

        int size();

        int temporalLayer();

        /** Whether the sender has several simulcast encodings or spatial layers. */
        boolean hasSizes();

        VideoLimit limit();

        void limit(VideoLimit limit);
    }

    /** How many tracks have fewer layers, and how many are paused. */
    public record Shed(int reduced, int paused) {
        public static final Shed NOTHING = new Shed(0, 0);

        public boolean any() {
            return reduced + paused > 0;
        }
    }

    private record Step(int track, int rank, VideoLimit limit, int savedKbps) {}

    private final List<Track> tracks = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private long fullKbps;
    private long presentKbps;

    /** Adds the tracks of one receiver. Receivers come in the order in which they joined. */
    public void add(List<? extends Track> ofReceiver) {
        List<Track> sorted = new ArrayList<>(ofReceiver);
        sorted.sort(Comparator.comparingInt(track -> -track.priority()));
        int outranked = 0;
        for (int i = 0; i < sorted.size(); i++) {
            outranked = sorted.get(i).priority() == sorted.get(outranked).priority() ? outranked : i;
            add(sorted.get(i), outranked, i);
        }
    }

    private void add(Track track, int outranked, int position) {
        int full = VideoLimit.NONE.kbps(track.hasSizes(), track.size(), track.temporalLayer());
        int before = full;
        for (VideoLimit limit : LIMITS) {
            int left = limit.kbps(track.hasSizes(), track.size(), track.temporalLayer());
            if (left < before) {
                steps.add(new Step(tracks.size(), limit == VideoLimit.PAUSED ? position : outranked, limit,
                        before - left));
            }
            presentKbps += limit == track.limit() ? left : 0;
            before = left;
        }
        fullKbps += full;
        tracks.add(track);
    }

    /** Sets the limits of all tracks so that this much of the present video remains. A raise takes back one step at least. */
    public Shed apply(int percent) {
        long target = presentKbps * percent / 100;
        if (percent > 100) {
            target = Math.max(target, presentKbps + fullKbps * LEAST_RAISE_PERCENT / 100);
        }
        steps.sort(ORDER);
        VideoLimit[] limits = new VideoLimit[tracks.size()];
        long kbps = fullKbps;
        for (Step step : steps) {
            if (kbps <= target || percent > 100 && kbps - step.savedKbps <= presentKbps) {
                break;
            }
            kbps -= step.savedKbps;
            limits[step.track] = step.limit;
        }
        int reduced = 0;
        int paused = 0;
        for (int i = 0; i < limits.length; i++) {
            tracks.get(i).limit(limits[i] == null ? VideoLimit.NONE : limits[i]);
            paused += limits[i] == VideoLimit.PAUSED ? 1 : 0;
            reduced += limits[i] != null && limits[i] != VideoLimit.PAUSED ? 1 : 0;
        }
        return new Shed(reduced, paused);
    }
}

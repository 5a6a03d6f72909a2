package starling.core.allocation;

import java.util.List;

/**
 * Shares a receiver's line among the tracks it gets: everybody the smallest picture first, then one step more for each in turn, as long as it
 * fits. What flows already needs less room than what would be new, and is taken back only when the line is really too thin. Everybody gets the
 * smallest picture in any case, unless pauses are allowed: then who has one size only gets none if it does not fit, but for the first. Steps
 * are taken priority by priority, and the lower give way to the higher. Belongs to one event loop.
 */
public final class LineAllocation {
    /** Of the target, what flows already may take; percent. */
    private static final int KEEP_PERCENT = 95;
    /** More than this is too much if it goes on; a target just below what flows only tells that nobody tried more. Percent. */
    private static final int TOO_MUCH_PERCENT = 110;
    /** Of what it would take in all, a step up needs so much room; percent. */
    private static final int RISE_PERCENT = 115;
    /** A target that is too low for so long counts, whether packets queue or not. */
    static final long TOO_MUCH_NANOS = 2_000_000_000L;
    /** Senders who can be told to send less need no pause: they have done so by then, and are at the target. */
    static final long PAUSE_NANOS = 4_000_000_000L;

    private final boolean pauses;
    private long tooMuchSinceNanos = Long.MAX_VALUE;
    private long takenKbps;
    private long nextKbps;
    private long wantedKbps;
    private long wantedVideoKbps;

    /** @param pauses whether tracks of one size may get nothing */
    public LineAllocation(boolean pauses) {
        this.pauses = pauses;
    }

    /**
     * @param tracks the most important first, and so by their priorities
     * @param targetKbps what the line carries
     * @param otherKbps what else goes over it: sound
     * @param congested packets queue or get lost already
     */
    public void allocate(List<TrackShare> tracks, long targetKbps, long otherKbps, boolean congested, long nowNanos) {
        long now = otherKbps;
        boolean paused = false;
        for (TrackShare track : tracks) {
            now += track.kbps(track.givenStep());
            paused |= track.isPaused();
            track.onEstimate(targetKbps);
        }
        boolean tooMuch = 100 * now > TOO_MUCH_PERCENT * targetKbps;
        tooMuchSinceNanos = tooMuch ? Math.min(tooMuchSinceNanos, nowNanos) : Long.MAX_VALUE;
        long tooMuchNanos = tooMuch ? nowNanos - tooMuchSinceNanos : 0;
        boolean mayFall = congested || tooMuchNanos >= TOO_MUCH_NANOS;
        boolean mayPause = pauses && tooMuchNanos >= PAUSE_NANOS;

        long total = otherKbps;
        int[] chosen = new int[tracks.size()];
        for (int i = 0; i < chosen.length; i++) {
            TrackShare track = tracks.get(i);
            boolean waits = i > 0 && track.isSingleEncoding() && (mayPause || paused && track.givenStep() < 0);
            int least = waits ? -1 : track.least();
            chosen[i] = mayFall ? least : Math.max(least, Math.min(track.givenStep(), track.wanted()));
            total += track.kbps(chosen[i]);
        }
        for (int from = 0, to = 0; from < chosen.length; from = to) {
            while (to < chosen.length && tracks.get(to).priority() == tracks.get(from).priority()) {
                to++;
            }
            long spare = spareKbps(tracks, chosen, to, paused);
            for (int step = -1; step < TrackShare.STEPS; step++) {
                for (int i = from; i < to; i++) {
                    TrackShare track = tracks.get(i);
                    if (chosen[i] != step || !track.wantsMoreThan(step)) {
                        continue;
                    }
                    long more = total + track.stepKbps(step);
                    boolean tried = !congested && track.isTried(nowNanos);
                    if (tried || fits(track, track.above(step), more, targetKbps, nowNanos)) {
                        chosen[i] = track.above(step);
                        total = more;
                    } else if (spare > 0 && fits(track, track.above(step), more - spare, targetKbps, nowNanos)) {
                        giveWay(tracks, chosen, to, paused);
                        chosen[i] = track.above(step);
                        total = more - spare;
                        spare = 0;
                    }
                }
            }
        }
        sum(tracks, chosen, total, otherKbps);
        for (int i = 0; i < chosen.length; i++) {
            tracks.get(i).give(chosen[i], nowNanos);
        }
    }

    /** What the tracks from this one on take beyond the least. */
    private static long spareKbps(List<TrackShare> tracks, int[] chosen, int from, boolean paused) {
        long spare = 0;
        for (int i = from; i < chosen.length; i++) {
            TrackShare track = tracks.get(i);
            spare += track.kbps(chosen[i]) - track.kbps(Math.min(chosen[i], least(track, paused)));
        }
        return spare;
    }

    /** They get back in their turn what still fits. */
    private static void giveWay(List<TrackShare> tracks, int[] chosen, int from, boolean paused) {
        for (int i = from; i < chosen.length; i++) {
            chosen[i] = Math.min(chosen[i], least(tracks.get(i), paused));
        }
    }

    private static int least(TrackShare track, boolean paused) {
        return paused && track.isSingleEncoding() ? -1 : track.least();
    }

    private static boolean fits(TrackShare track, int step, long total, long targetKbps, long nowNanos) {
        return track.keeps(step)
                ? 100 * total <= KEEP_PERCENT * targetKbps
                : RISE_PERCENT * total <= 100 * targetKbps && track.mayRise(nowNanos);
    }

    private void sum(List<TrackShare> tracks, int[] chosen, long total, long otherKbps) {
        takenKbps = total;
        nextKbps = total;
        wantedKbps = otherKbps;
        for (int i = 0; i < chosen.length; i++) {
            TrackShare track = tracks.get(i);
            wantedKbps += track.kbps(track.wanted());
            if (track.wantsMoreThan(chosen[i])) {
                long next = total + track.stepKbps(chosen[i]);
                nextKbps = nextKbps == total ? next : Math.min(nextKbps, next);
            }
        }
        wantedVideoKbps = wantedKbps - otherKbps;
    }

    /** What all tracks take now with what else goes over the line, kbit/s. */
    public long takenKbps() {
        return takenKbps;
    }

    /** What the cheapest step up would take in all; the same as now if there is none. */
    public long nextKbps() {
        return nextKbps;
    }

    /** What everything would take that the receiver wants. */
    public long wantedKbps() {
        return wantedKbps;
    }

    /** The same without audio. */
    public long wantedVideoKbps() {
        return wantedVideoKbps;
    }
}

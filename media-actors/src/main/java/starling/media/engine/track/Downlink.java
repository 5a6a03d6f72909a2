package starling.media.engine.track;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import starling.core.allocation.LineAllocation;
import starling.core.allocation.TrackShare;
import starling.core.bwe.BandwidthEstimator;
import starling.core.bwe.VideoSuspension;
import starling.core.pacing.Pacer;
import starling.media.engine.MediaState;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.way.Outbound;
import starling.media.engine.way.SessionTools;

/**
 * The line to one receiver: what it carries, by the receiver's reports, and which encoding of each track fits. Without video it sleeps. Used by
 * the loop's thread alone.
 */
final class Downlink {
    private static final long REVIEW_NANOS = 1_000_000_000L;
    private static final long SOONEST_NANOS = 100_000_000L;
    /** Of what was decided by: less or more than that is looked at before its time. */
    private static final int LESS_PERCENT = 95;
    private static final int MORE_PERCENT = 110;
    /** A limit is needed as long as so much of the line is used. */
    private static final int USED_PERCENT = 60;
    private static final long UNUSED_NANOS = 5_000_000_000L;
    /** Of what a line carries, what senders are told; less while pictures wait, so that they catch up. */
    private static final int USABLE_PERCENT = 92;
    private static final int CATCH_UP_PERCENT = 75;
    private static final int LEAST_KBPS = 50;
    /** What a limited sender would like to have next, of what it has. */
    private static final int MORE_STEP_PERCENT = 130;
    /** Repeats in one burst of a probe: more would wait in the socket. */
    private static final int PROBE_PACKETS = 20;
    private static final int MAX_PADDING_BYTES = 255;
    /** Of what a thin line carries, so fast pictures may leave, and so much at once: more would wait in front of the sound. */
    private static final int PACE_PERCENT = 100;
    private static final long BURST_NANOS = 20_000_000L;
    private static final int REPEAT_PERCENT = 25;
    private static final long REPEAT_BURST_NANOS = 1_000_000_000L;

    private static final long NEVER = Long.MAX_VALUE;
    private static final Comparator<TrackShare> BY_PRIORITY = Comparator.comparingInt(share -> -share.priority());
    /**
     * Longer than after a key frame: the picture is too large. What waits here does not queue in front of the line, where the estimator would
     * see it.
     */
    private static final long TOO_LARGE_NANOS = 1_000_000_000L;
    /** While the client's socket takes nothing more, it is looked at so often. */
    private static final long BLOCKED_NANOS = 5_000_000L;

    private final OutgoingTracks tracks;
    private final Outbound out;
    private final LoopTools tools;
    private final BandwidthEstimator estimator;
    private final LineAllocation allocation;
    private final List<TrackShare> shares = new ArrayList<>();
    private final Pacer pacer = new Pacer(PACE_PERCENT, BURST_NANOS);
    private final Pacer repeats = new Pacer(REPEAT_PERCENT, REPEAT_BURST_NANOS);
    /** Whether pictures wait, and until when at least. */
    private boolean holds;
    private long heldUntilNanos;
    /** Since when some waited all the time; {@link #NEVER}: none does. */
    private long heldSinceNanos = NEVER;
    /** Whether a track has layers. Dropping them needs no key frame, so it does not wait until congestion is certain. */
    private boolean layered;
    private long reviewNanos;
    private long reviewedNanos;
    private long reviewedBps;
    /** Whether senders are told what it carries, and when it was needed last. */
    private boolean limited;
    private long usedNanos;
    private boolean everLimited;
    /** What the tracks took before they were limited. */
    private long freeKbps;
    /** The suspension as of the last review. A change is applied without delay. */
    private boolean suspended;
    private boolean keyFramesBlocked;

    Downlink(SessionTools session, OutgoingTracks tracks) {
        this.allocation = new LineAllocation(session.limits().pausable());
        this.tracks = tracks;
        this.out = session.out();
        this.tools = session.loop();
        this.estimator = new BandwidthEstimator(tools.nowNanos());
        this.reviewNanos = tools.nowNanos();
    }

    BandwidthEstimator estimator() {
        return estimator;
    }

    MediaState.Line state() {
        return new MediaState.Line(estimator.state(), limited);
    }

    /** Before the first packet. */
    void resume(MediaState.Line state, long nowNanos) {
        estimator.resume(state.estimate());
        limited = state.thin();
        usedNanos = nowNanos;
        pacer.rate(limited ? estimator.targetBps() : 0, nowNanos);
    }

    /** Whether pictures wait while it is busy. */
    boolean isPaced() {
        return limited || out.isStream();
    }

    /** Of all pictures, once the line was too thin. */
    Pacer pacer() {
        return pacer;
    }

    /** Whether a picture may leave at once. */
    boolean admits(long nowNanos) {
        return pacer.admits(nowNanos) && !out.isBlocked();
    }

    /** Of what is sent again. */
    Pacer repeats() {
        return repeats;
    }

    /** A track has begun to hold pictures back. */
    void onHeld(long nowNanos) {
        holds = true;
        heldUntilNanos = nextNanos(nowNanos);
    }

    /** When a picture may leave next. */
    private long nextNanos(long nowNanos) {
        return out.isBlocked() ? nowNanos + BLOCKED_NANOS : pacer.nextNanos();
    }

    LineAllocation allocation() {
        return allocation;
    }

    /** Whether it was too thin lately; an estimate that is low without that has only not grown yet. */
    boolean isThin() {
        return limited;
    }

    boolean wasEverThin() {
        return everLimited;
    }

    /** Tracks, wishes or what is sent of them have changed. */
    void onChanged(long nowNanos) {
        reviewNanos = Math.min(reviewNanos, Math.max(nowNanos, reviewedNanos + SOONEST_NANOS));
    }

    /** The receiver has reported. */
    void onReport(long nowNanos) {
        if (estimator.pollLongOutage()) {
            // No NACK may come: libwebrtc answers a large gap with one PLI, which it drops while its ICE is not yet writable.
            for (OutgoingTrack track : tracks.all()) {
                if (track.isVideo()) {
                    track.sender().onUnrepairable(nowNanos);
                }
            }
        }
        long target = estimator.targetBps();
        VideoSuspension suspension = estimator.suspension();
        if ((suspended && !suspension.isActive()) || keyFramesBlocked != suspension.blocksKeyFrames()) {
            reviewNanos = nowNanos;
        } else if (100 * target < LESS_PERCENT * reviewedBps || 100 * target > MORE_PERCENT * reviewedBps
                || estimator.isCongested(nowNanos)) {
            onChanged(nowNanos);
        }
    }

    void onTimer(long nowNanos) {
        if (nowNanos >= estimator.nextDeadlineNanos()) {
            estimator.onTimer(nowNanos);
            onReport(nowNanos);
        }
        if (nowNanos >= reviewNanos) {
            review(nowNanos);
        }
        probe(nowNanos);
        while (holds && admits(nowNanos)) {
            sendHeld(nowNanos);
        }
        heldUntilNanos = nextNanos(nowNanos);
        heldSinceNanos = holds ? Math.min(heldSinceNanos, nowNanos) : NEVER;
        if (!shares.isEmpty() && isTooMuch(nowNanos)) {
            onChanged(nowNanos);
        }
    }

    private boolean isTooMuch(long nowNanos) {
        return isCongested(nowNanos) || heldSinceNanos != NEVER && nowNanos - heldSinceNanos >= TOO_LARGE_NANOS;
    }

    private boolean isCongested(long nowNanos) {
        return estimator.isCongested(nowNanos) || layered && estimator.isQueueing(nowNanos);
    }

    /** One packet of each track, so that none waits for another. */
    private void sendHeld(long nowNanos) {
        holds = false;
        for (OutgoingTrack track : tracks.all()) {
            holds |= track.sender().sendHeld(nowNanos);
        }
    }

    private void review(long nowNanos) {
        shares.clear();
        layered = false;
        boolean stalled = false;
        for (OutgoingTrack track : tracks.all()) {
            if (track.share() != null && track.isWanted()) {
                track.measure();
                shares.add(track.share());
                layered |= track.share().hasLayers();
                stalled |= track.sender().isStalled(nowNanos);
            }
        }
        shares.sort(BY_PRIORITY);
        reviewSuspension(stalled, nowNanos);
        reviewedBps = estimator.targetBps();
        reviewedNanos = nowNanos;
        reviewNanos = shares.isEmpty() ? Long.MAX_VALUE : nowNanos + REVIEW_NANOS;
        allocation.allocate(shares, reviewedBps / 1_000, tracks.redundancyKbps(), isTooMuch(nowNanos), nowNanos);
        limit(nowNanos);
        pacer.rate(limited ? reviewedBps : 0, nowNanos);
        repeats.rate(limited ? reviewedBps : 0, nowNanos);
        boolean paced = isPaced();
        out.rate(reviewedBps, nowNanos);
        for (OutgoingTrack track : tracks.all()) {
            if (track.share() != null) {
                track.sender().pace(paced);
                track.review(nowNanos);
            }
        }
        if (layered && limited) {
            estimator.probeOnlyWhenCalm();
        }
        long taken = allocation.takenKbps();
        long next = allocation.nextKbps();
        long all = allocation.wantedKbps();
        if (limited && taken > 0 && next == taken) {
            next = taken * MORE_STEP_PERCENT / 100;
            all = Math.max(freeKbps, next);
        }
        estimator.onWishes(1_000 * taken, 1_000 * next, 1_000 * all, nowNanos);
    }

    /** A suspension counts as congestion, so this runs every 100 ms while it lasts. */
    private void reviewSuspension(boolean stalled, long nowNanos) {
        estimator.checkCollapse(stalled, out.sentBytes(), nowNanos);
        VideoSuspension suspension = estimator.suspension();
        if (suspension.isActive() && (shares.isEmpty() || !pad(1, 0, nowNanos))) {
            suspension.end(); // nothing would find the recovery
        }
        suspended = suspension.isActive();
        keyFramesBlocked = suspension.blocksKeyFrames();
    }

    /**
     * Tells what the line carries of each track, once it was too thin: who sends to this receiver alone can send less. It ends when the
     * senders leave much of it unused.
     */
    private void limit(long nowNanos) {
        long taken = Math.max(1, allocation.takenKbps());
        long target = reviewedBps / 1_000;
        boolean thin = isCongested(nowNanos) || limited && USED_PERCENT * target < 100 * taken;
        usedNanos = thin ? nowNanos : usedNanos;
        freeKbps = thin && !limited ? taken : freeKbps;
        limited = thin || limited && nowNanos - usedNanos < UNUSED_NANOS;
        everLimited |= limited;
        long usable = target * (holds ? CATCH_UP_PERCENT : USABLE_PERCENT) / 100;
        for (TrackShare share : shares) {
            share.limit(
                    limited ? (int) Math.max(LEAST_KBPS, share.givenKbps() * usable / taken) : 0);
        }
    }

    /** Sends what waits, or else repeats of what went out lately, which a receiver that misses some of it can use. */
    private void probe(long nowNanos) {
        for (int i = 0; i < PROBE_PACKETS && estimator.probe() != 0 && !out.isBlocked(); i++) {
            int id = estimator.probe();
            boolean sent = false;
            for (OutgoingTrack track : tracks.all()) {
                sent = sent || track.sender().sendHeld(nowNanos) || track.sender().probe(i, id, nowNanos);
            }
            if (!sent && !(limited && pad(MAX_PADDING_BYTES, id, nowNanos))) {
                return;
            }
        }
    }

    private boolean pad(int bytes, int probe, long nowNanos) {
        for (OutgoingTrack track : tracks.all()) {
            if (track.isLive() && track.sender().pad(bytes, probe, nowNanos)) {
                return true;
            }
        }
        return false;
    }

    long nextDeadlineNanos() {
        long deadline = Math.min(reviewNanos, estimator.nextDeadlineNanos());
        return holds ? Math.min(deadline, heldUntilNanos) : deadline;
    }
}

package starling.core.bwe;

/**
 * Decides when video resumes on a downlink whose bandwidth has collapsed. Small probes look for the recovery several times a second. They
 * wait for an empty queue, so they take only what the audio leaves. In kbit/s and microseconds.
 */
public final class VideoSuspension {
    /** Below this rate, a key frame is stale before it has arrived. */
    private static final double SUSPEND_KBPS = 100;
    /** What a probe must find beside the audio. */
    private static final double RESUME_KBPS = DelayRate.MIN_KBPS;
    /** The estimate must reach this between two suspensions. */
    private static final double HEALTHY_KBPS = 300;
    /** So long without overload between two suspensions. On a flapping link, each return to the full rate would overflow the queue. */
    private static final long STABLE = 20_000_000;
    /** A longer collapse is the normal state of the network, and a few frames are better than none. */
    private static final long MAX_DURATION = 20_000_000;
    private static final long MIN_INTERVAL = 200_000;
    /** The queue may never seem empty, as beside a download. */
    private static final long MAX_INTERVAL = 3_000_000;
    private static final long LOOK_PROBE = 15_000;
    /** A token bucket may pass a short probe. */
    private static final long CONFIRM_PROBE = 40_000;
    private static final long AUDIO_WINDOW = 1_000_000;

    private enum Stage {
        OFF, WAITING, LOOK, CONFIRM
    }

    private final Probe probe;
    private Stage stage = Stage.OFF;
    private boolean allowed = true;
    /** Whether a confirming probe has failed in this suspension. */
    private boolean misled;
    private double audioKbps;
    private long audioBytesBefore;
    private long audioMeasured;
    private long overloadedAt;
    private long began;
    private long probed;

    VideoSuspension(Probe probe) {
        this.probe = probe;
    }

    /** While it is active, the caller sends a small packet about every 100 ms, so that reports continue. */
    public boolean isActive() {
        return stage != Stage.OFF;
    }

    /** Key frames are requested during the confirming probe, which saves a round trip. That is in vain at most once. */
    public boolean blocksKeyFrames() {
        return isActive() && (stage != Stage.CONFIRM || misled);
    }

    /** Takes the total so far. */
    void onAudioBytes(long bytes, long now) {
        if (now - audioMeasured >= AUDIO_WINDOW) {
            audioKbps = Math.max(0, bytes - audioBytesBefore) * 8e3 / (now - audioMeasured);
            audioBytesBefore = bytes;
            audioMeasured = now;
        }
    }

    public void end() {
        stage = Stage.OFF;
    }

    /** The downlink is overloaded. Returns whether video is suspended at this estimate. */
    boolean begin(double kbps, long now) {
        overloadedAt = now;
        if (!allowed || kbps >= SUSPEND_KBPS) {
            return false;
        }
        allowed = false;
        misled = false;
        stage = Stage.WAITING;
        began = now;
        probed = now;
        return true;
    }

    void onEstimate(double kbps, long now) {
        allowed |= kbps >= HEALTHY_KBPS && now - overloadedAt >= STABLE;
        if (now - began >= MAX_DURATION) {
            end();
        }
    }

    /**
     * Requires {@link #isActive}.
     *
     * @param number the newest packet that was reported
     * @return the rate at which video resumes now, or 0
     */
    double onReport(long number, QueueDelay queue, long now) {
        if (stage == Stage.WAITING) {
            if (queue.hasDrainedSuddenly() && !misled) {
                probe(Stage.CONFIRM, CONFIRM_PROBE, now);
            } else if (now - probed >= (queue.isEmpty() ? MIN_INTERVAL : MAX_INTERVAL)) {
                probe(Stage.LOOK, LOOK_PROBE, now);
            }
        } else if (probe.isReported(number)) {
            double spare = spareKbps();
            if (spare < RESUME_KBPS) {
                misled |= stage == Stage.CONFIRM;
                stage = Stage.WAITING;
            } else if (stage == Stage.LOOK) {
                probe(Stage.CONFIRM, CONFIRM_PROBE, now);
            } else {
                end();
                return spare;
            }
        }
        return 0;
    }

    /** A full queue slows the probe and the audio alike. What the probe has taken from the audio is not spare. */
    private double spareKbps() {
        double result = probe.result();
        return result - audioKbps * Math.max(0, 1 - result / probe.kbps());
    }

    private void probe(Stage next, long duration, long now) {
        stage = next;
        probed = now;
        probe.begin(probe.nextId(), DelayRate.START_KBPS + audioKbps, duration, now);
    }
}

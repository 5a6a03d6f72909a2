package starling.load.publish;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.core.media.MediaKind;
import starling.core.rtcp.NtpTime;

/** Detects a track of a live source that stops while the other one continues, or whose timestamps jump or stand still. */
@NullMarked
public final class TrackWatchdog {
    private static final int LIMIT_SECONDS = 10;
    private static final long LIMIT_NANOS = LIMIT_SECONDS * 1_000_000_000L;
    /** A clock may be a tenth too fast or too slow. */
    private static final int DRIFT_DIVISOR = 10;

    private final Track[] tracks;

    public TrackWatchdog(List<MediaKind> kinds, long nowNanos) {
        tracks = kinds.stream().map(kind -> new Track(kind, nowNanos)).toArray(Track[]::new);
    }

    /** Returns a problem once, when it is detected, and otherwise null. */
    public @Nullable String onPacket(MediaKind kind, long ntpTime, long nowNanos) {
        String problem = null;
        for (Track track : tracks) {
            if (track.kind == kind) {
                if (!track.advance(ntpTime, nowNanos)) {
                    problem = "the " + kind.text() + " timestamps are more than " + LIMIT_SECONDS + " s off real time";
                }
            } else if (!track.stalled && nowNanos - track.lastNanos > LIMIT_NANOS) {
                track.stalled = true;
                problem = "no " + track.kind.text() + " for " + LIMIT_SECONDS + " s";
            }
        }
        return problem;
    }

    private static final class Track {
        private final MediaKind kind;
        private long lastNanos;
        private long lastNtpTime;
        private long skewNanos;
        private boolean started;
        private boolean stalled;

        Track(MediaKind kind, long nowNanos) {
            this.kind = kind;
            lastNanos = nowNanos;
        }

        /** Returns whether the timestamps follow real time. */
        boolean advance(long ntpTime, long nowNanos) {
            if (started) {
                long elapsedNanos = nowNanos - lastNanos;
                skewNanos += NtpTime.toClock(ntpTime - lastNtpTime, 1_000_000) * 1_000 - elapsedNanos;
                skewNanos -= Long.signum(skewNanos) * Math.min(Math.abs(skewNanos), elapsedNanos / DRIFT_DIVISOR);
            }
            started = true;
            stalled = false;
            lastNanos = nowNanos;
            lastNtpTime = ntpTime;
            if (Math.abs(skewNanos) <= LIMIT_NANOS) {
                return true;
            }
            skewNanos = 0;
            return false;
        }
    }
}

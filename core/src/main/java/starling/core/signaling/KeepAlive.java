package starling.core.signaling;

import java.time.Duration;
import starling.core.limit.SharedTicks;
import starling.core.terms.KeepAliveSettings;

/** When to ping, when to ask for statistics, and when silence has lasted too long. */
final class KeepAlive {
    /** A WebSocket that is kept beside data channels needs only to be kept open. */
    private static final long SWITCHED_PING_NANOS = Duration.ofSeconds(30).toNanos();

    private final long dataChannelStatsNanos;
    private long timeoutNanos;
    private long pingNanos;
    private long statsNanos;
    private long pingAt = Long.MAX_VALUE;
    private long statsAt = Long.MAX_VALUE;
    private long deadAt = Long.MAX_VALUE;
    private boolean switched;
    private boolean statsOutstanding;
    /** Whether those outstanding are the ones that all clients are asked for again and again. */
    private boolean statsDue;
    /** Somebody cannot wait for the next ones. */
    private boolean statsWanted;

    KeepAlive(KeepAliveSettings settings) {
        pingNanos = settings.pingInterval().toNanos();
        statsNanos = settings.statsInterval().toNanos();
        dataChannelStatsNanos = settings.dataChannelStatsInterval().toNanos();
        timeoutNanos = settings.pongTimeout().toNanos();
    }

    /** @param stats whether this client is asked for statistics at all */
    void start(boolean stats, long nowNanos) {
        pingAt = nowNanos + pingNanos;
        statsAt = stats ? nowNanos + statsNanos : Long.MAX_VALUE;
        deadAt = nowNanos + timeoutNanos;
    }

    /** Pings keep the WebSocket of a waiting client open through proxies. */
    void hold(boolean watched, long nowNanos) {
        pingAt = nowNanos + pingNanos;
        deadAt = watched ? nowNanos + timeoutNanos : Long.MAX_VALUE;
    }

    /**
     * Signaling has moved to data channels: pings are rarer, and none asks for statistics, since some clients would answer by data
     * channel and not with a pong.
     *
     * @param watched whether the connection still ends with its WebSocket
     */
    void switchOver(boolean watched, long nowNanos) {
        switched = true;
        pingNanos = Math.max(pingNanos, SWITCHED_PING_NANOS);
        pingAt = nowNanos + pingNanos;
        timeoutNanos = Math.max(timeoutNanos, 2 * pingNanos);
        deadAt = watched ? nowNanos + timeoutNanos : Long.MAX_VALUE;
        statsNanos = dataChannelStatsNanos;
        statsAt = statsAt == Long.MAX_VALUE ? Long.MAX_VALUE : nowNanos + statsNanos;
        statsOutstanding = false;
    }

    /** The connection goes on without its WebSocket: ICE watches over it. */
    void closeWebSocket() {
        pingAt = Long.MAX_VALUE;
        deadAt = Long.MAX_VALUE;
    }

    /** Something came by the WebSocket: as good a sign of life as a pong, which not every SDK sends always. */
    void heard(long nowNanos) {
        if (deadAt != Long.MAX_VALUE) {
            deadAt = nowNanos + timeoutNanos;
        }
    }

    boolean isDead(long nowNanos) {
        return nowNanos >= deadAt;
    }

    boolean isPingDue(long nowNanos) {
        return nowNanos >= pingAt;
    }

    /** Notes that a ping goes out now; true if it should ask for statistics. */
    boolean ping(long nowNanos) {
        pingAt = SharedTicks.next(nowNanos, pingNanos);
        // A ping on a shared tick can be a little early for statistics that are due after a whole number of pings.
        statsAt = !switched && statsAt < nowNanos + pingNanos / 10 ? nowNanos : statsAt;
        return !switched && askForStats(nowNanos);
    }

    /** Whether statistics are to be asked for by data channel now; notes that they are. */
    boolean requestsStats(long nowNanos) {
        return switched && askForStats(nowNanos);
    }

    private boolean askForStats(long nowNanos) {
        boolean due = nowNanos >= statsAt;
        boolean ask = due || statsWanted;
        if (due) {
            statsAt = nowNanos + statsNanos;
        }
        if (ask) {
            statsDue = due || statsOutstanding && statsDue;
            statsOutstanding = true;
            statsWanted = false;
        }
        return ask;
    }

    /** They are asked for at the next opportunity, which is now; false: this client is not asked at all. */
    boolean wantStats(long nowNanos) {
        statsWanted = statsAt != Long.MAX_VALUE;
        if (statsWanted && !switched) {
            pingAt = nowNanos;
        }
        return statsWanted;
    }

    boolean wereStatsDue() {
        return statsDue;
    }

    /** Whether statistics that come now are those asked for; no client gives more than one report for each question. */
    boolean takesStats() {
        boolean asked = statsOutstanding;
        statsOutstanding = false;
        return asked;
    }

    long nextDeadlineNanos() {
        long askAt = statsWanted ? Long.MIN_VALUE : statsAt;
        return Math.min(Math.min(pingAt, deadAt), switched ? askAt : Long.MAX_VALUE);
    }
}

package starling.core.ice;

import starling.core.limit.SharedTicks;

/** The {@link IceState} and when it changes; begins with the first success. */
final class IceMonitor {
    /** RFC 7675 5.1: nobody is sent media for longer who has not said again that he wants it. */
    static final long CONSENT_NANOS = 30_000_000_000L;
    private static final long MIN_GRACE_NANOS = 500_000_000L;

    private final IceTimers timers;
    private final IceCounters counters;
    private IceState state = IceState.NEW;
    private long enteredNanos;
    private long lastSuccessNanos;
    private long graceNanos = MIN_GRACE_NANOS;
    private long nextCheckNanos = Long.MAX_VALUE;
    private long silentAtNanos = Long.MAX_VALUE;
    private long consentEndsNanos = Long.MAX_VALUE;

    /** Whether a disconnected peer is checked only as often as a checking one. */
    boolean slow;

    IceMonitor(IceTimers timers, IceCounters counters) {
        this.timers = timers;
        this.counters = counters;
    }

    IceState state() {
        return state;
    }

    void onCheckSent(long nowNanos) {
        switch (state) {
            case CONNECTED -> {
                counters.connectedReq++;
                nextCheckNanos = SharedTicks.next(nowNanos, timers.connectedIntervalNanos());
            }
            case CHECKING -> {
                counters.checkingReq++;
                nextCheckNanos = nowNanos + timers.checkingIntervalNanos();
            }
            case DISCONNECTED -> {
                counters.disconnectedReq++;
                nextCheckNanos = nowNanos
                        + (slow ? timers.checkingIntervalNanos() : timers.disconnectedIntervalNanos());
            }
            case NEW, FAILED -> {
            }
        }
    }

    /** A check on the selected path was answered. */
    void onSuccess(long roundTripNanos, long nowNanos) {
        switch (state) {
            case CONNECTED -> counters.connectedAck++;
            case CHECKING -> counters.checkingAck++;
            case DISCONNECTED -> counters.disconnectedAck++;
            case NEW -> {
            }
            case FAILED -> {
                return;
            }
        }
        lastSuccessNanos = nowNanos;
        consentEndsNanos = nowNanos + CONSENT_NANOS;
        graceNanos = Math.min(Math.max(MIN_GRACE_NANOS, 2 * roundTripNanos), timers.connectedIntervalNanos());
        if (state != IceState.CONNECTED) {
            enter(IceState.CONNECTED, nowNanos);
            nextCheckNanos = nowNanos + timers.connectedIntervalNanos();
        }
        silentAtNanos = nowNanos + timers.connectedIntervalNanos() + graceNanos;
    }

    /** The peer has sent media at that time, which nobody else could have: as good as an answer, but for the round trip. */
    void onMedia(long heardNanos) {
        if (state == IceState.NEW || state == IceState.FAILED || heardNanos <= lastSuccessNanos) {
            return;
        }
        lastSuccessNanos = heardNanos;
        consentEndsNanos = heardNanos + CONSENT_NANOS;
        silentAtNanos = heardNanos + timers.connectedIntervalNanos() + graceNanos;
        if (state != IceState.CONNECTED) {
            enter(IceState.CONNECTED, heardNanos);
        }
    }

    /** Media goes another way, over which the last answer came at that time. */
    void onPathChanged(long answeredNanos) {
        if (state != IceState.FAILED) {
            consentEndsNanos = answeredNanos + CONSENT_NANOS;
        }
    }

    /** Moves on if the silence lasted; whether a check on the selected path is due. */
    boolean onDeadline(long nowNanos) {
        if (nowNanos >= consentEndsNanos) {
            fail(nowNanos);
            return false;
        }
        if (nowNanos >= silentAtNanos) {
            switch (state) {
                case CONNECTED -> {
                    enter(IceState.CHECKING, nowNanos);
                    silentAtNanos = nowNanos + timers.disconnectedTimeoutNanos();
                    nextCheckNanos = nowNanos;
                }
                case CHECKING -> {
                    enter(IceState.DISCONNECTED, nowNanos);
                    silentAtNanos = nowNanos + timers.failedTimeoutNanos();
                    nextCheckNanos = nowNanos;
                }
                case DISCONNECTED -> fail(nowNanos);
                case NEW, FAILED -> {
                }
            }
        }
        return nowNanos >= nextCheckNanos;
    }

    /** Puts a check that cannot be sent off to the next interval. */
    void skipCheck(long nowNanos) {
        nextCheckNanos = nowNanos + timers.checkingIntervalNanos();
    }

    long nextDeadlineNanos() {
        return Math.min(nextCheckNanos, Math.min(silentAtNanos, consentEndsNanos));
    }

    long lastSuccessNanos() {
        return lastSuccessNanos;
    }

    /** Completed stays and the present one. */
    long durationNanos(IceState asked, long nowNanos) {
        long present = state == asked ? nowNanos - enteredNanos : 0;
        return present + switch (asked) {
            case CHECKING -> counters.checkingDurationNanos;
            case DISCONNECTED -> counters.disconnectedDurationNanos;
            case NEW, CONNECTED, FAILED -> throw new IllegalArgumentException(asked + " is not timed");
        };
    }

    private void fail(long nowNanos) {
        enter(IceState.FAILED, nowNanos);
        silentAtNanos = Long.MAX_VALUE;
        nextCheckNanos = Long.MAX_VALUE;
        consentEndsNanos = Long.MAX_VALUE;
    }

    private void enter(IceState next, long nowNanos) {
        if (state == IceState.CHECKING) {
            counters.checkingDurationNanos += nowNanos - enteredNanos;
        } else if (state == IceState.DISCONNECTED) {
            counters.disconnectedDurationNanos += nowNanos - enteredNanos;
        }
        state = next;
        enteredNanos = nowNanos;
    }
}

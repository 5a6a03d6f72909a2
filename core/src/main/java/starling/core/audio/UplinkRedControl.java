package starling.core.audio;

import org.jspecify.annotations.NullMarked;

/** Decides whether a client should send RED. Each change costs a re-offer, so changes are rare. Not thread safe. */
@NullMarked
public final class UplinkRedControl {
    private static final int HOLD_SECONDS = 10;
    /** Longer than one slow RTT sample lasts. */
    private static final int CONGESTED_SECONDS = 4;
    /** After congestion, which RED itself may have caused. */
    private static final int PAUSE_SECONDS = 30;

    private int remainingSeconds;
    private int congestedSeconds;
    private int pauseSeconds;

    /** Returns whether {@link #isOn} has changed. */
    public boolean onSecond(boolean needed, boolean congested) {
        boolean before = isOn();
        congestedSeconds = before && congested ? congestedSeconds + 1 : 0;
        pauseSeconds = congestedSeconds == CONGESTED_SECONDS ? PAUSE_SECONDS : Math.max(0, pauseSeconds - 1);
        if (pauseSeconds > 0) {
            remainingSeconds = 0;
        } else {
            remainingSeconds = needed ? HOLD_SECONDS : Math.max(0, remainingSeconds - 1);
        }
        return isOn() != before;
    }

    public boolean isOn() {
        return remainingSeconds > 0;
    }
}

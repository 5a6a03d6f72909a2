package starling.media.engine.track;

import java.util.function.IntConsumer;
import starling.core.media.SentEncodings;
import starling.core.stream.KeyframeGate;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.loop.TimerWheel;

/**
 * The gate before one sender of several encodings: it makes key frames of all of them whichever it is asked for, so wishes for different
 * ones are one question. Used by the loop's thread alone.
 */
final class SimulcastKeyFrames implements TimerWheel.Expiry {
    private final IntConsumer ask;
    private final LoopTools tools;
    private final KeyframeGate gate = new KeyframeGate();
    private final TimerWheel.Timer timer = new TimerWheel.Timer(this);
    /** Encodings of which somebody waits for one, a bit for each. */
    private int wanted;

    /** @param ask asks the sender for key frames of these encodings, a bit for each */
    SimulcastKeyFrames(IntConsumer ask, LoopTools tools) {
        this.ask = ask;
        this.tools = tools;
    }

    void request(int encoding, long nowNanos) {
        wanted |= 1 << encoding;
        gate.request(nowNanos);
        onTimer(nowNanos);
    }

    /** An outage hits all encodings: the next request names them together, before each has noticed its own gap. */
    void onOutage(SentEncodings encodings, long nowNanos) {
        if (gate.onOutage(nowNanos)) {
            wanted |= encodings.sent();
        }
    }

    /** One begins, or nobody waits for it any longer. */
    void onNotWanted(int encoding, long nowNanos) {
        keep(~(1 << encoding), nowNanos);
    }

    /**
     * Only these are sent: the others begin with a key frame when they come back.
     *
     * @return whether nobody waits for any
     */
    boolean onSent(SentEncodings encodings, long nowNanos) {
        keep(encodings.sent(), nowNanos);
        return wanted == 0;
    }

    private void keep(int encodings, long nowNanos) {
        wanted &= encodings;
        if (wanted == 0) {
            gate.onKeyFrame(nowNanos);
        }
    }

    @Override
    public void onTimer(long nowNanos) {
        if (gate.poll(nowNanos)) {
            ask.accept(wanted);
        }
        tools.timers().schedule(timer, gate.nextDeadlineNanos());
    }

    void close() {
        tools.timers().end(timer);
    }
}

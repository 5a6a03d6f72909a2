package starling.media.engine.route;

import java.util.Arrays;
import starling.media.engine.loop.LoopTools;

/**
 * The sources that collected packets in this duty cycle of the loop and send them at its end: to other loops and nodes first, so that
 * these work while this one does.
 */
final class DutyCycle {
    private final LoopTools tools;
    private PacketBatch[] pending = new PacketBatch[64];
    private int count;

    DutyCycle(LoopTools tools) {
        this.tools = tools;
    }

    void add(PacketBatch batch) {
        if (count == pending.length) {
            pending = Arrays.copyOf(pending, count * 2);
        }
        pending[count++] = batch;
    }

    void flush(long nowNanos) {
        for (int i = 0; i < count; i++) {
            pending[i].passOn();
        }
        for (int i = 0; i < count; i++) {
            pending[i].flushSinks();
        }
        for (int i = 0; i < count; i++) {
            PacketBatch batch = pending[i];
            pending[i] = null;
            try {
                batch.flush(nowNanos);
            } catch (RuntimeException | Error e) {
                tools.onDefect(e);
            }
        }
        count = 0;
    }
}

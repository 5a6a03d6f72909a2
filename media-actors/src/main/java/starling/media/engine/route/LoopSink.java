package starling.media.engine.route;

import java.lang.invoke.VarHandle;
import starling.core.buffer.PacketBuffer;
import starling.core.media.SentEncodings;
import starling.core.media.SourceKey;
import starling.media.engine.LoopCounter;
import starling.media.engine.loop.LoopTools;

/** One source on its way to another loop: once, however many receivers it has there. Used by the source's loop. */
final class LoopSink extends Sink {
    private final SourceKey key;
    private final LoopExchange from;
    private final LoopExchange to;
    private final LoopUpstream there;
    private final LoopTools tools;
    private Source source;
    private LoopRing ring;

    /** @param there what takes the packets on the other loop */
    LoopSink(SourceKey key, LoopExchange from, LoopExchange to, LoopUpstream there) {
        this.key = key;
        this.from = from;
        this.to = to;
        this.there = there;
        this.tools = from.tools();
    }

    /** @param after the newest packet that the other loop has got by another way; -1: none */
    void open(long after) {
        source = from.sources().subscribeAfter(key, after);
        ring = from.rings().join(to.rings());
        source.addAfter(this, after);
    }

    void close() {
        source.remove(this);
        from.rings().leave(to.rings());
        from.sources().unsubscribe(source);
    }

    void requestKeyFrame() {
        source.requestKeyFrame(tools.nowNanos());
    }

    @Override
    protected void forward(PacketBuffer packet) {
        tools.counters().increment(
                ring.offer(there, packet) ? LoopCounter.CROSS_LOOP_PACKETS : LoopCounter.CROSS_LOOP_OVERFLOW);
    }

    @Override
    protected void flush() {
        // The ring is written before it is asked whether the other loop sleeps, which looks into the ring before it does.
        VarHandle.fullFence();
        to.commands().wakeUp();
    }

    @Override
    protected void onClock(SenderClock clock) {
        int generation = source.generation();
        to.commands().tell(() -> there.onClock(generation, clock));
    }

    @Override
    protected void onEncodings(SentEncodings encodings) {
        to.commands().tell(() -> there.onEncodings(encodings));
    }

    @Override
    protected void onPicturesKept() {
        to.commands().tell(there::onPicturesKept);
    }

    void onFeedback(int combined) {
        source.onFeedback(this, combined);
    }

    @Override
    protected void onRates(int[] kbps) {
        int[] copy = kbps.clone();
        to.commands().tell(() -> there.onRates(copy));
    }
}

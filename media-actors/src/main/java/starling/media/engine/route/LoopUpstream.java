package starling.media.engine.route;

import starling.core.buffer.PacketBuffer;
import starling.core.media.SentEncodings;
import starling.media.engine.loop.LoopTools;

/**
 * One source fetched from another loop of this node. Its packets come through a ring and its clock by a command, so either may
 * overtake the other: the generation tells what belongs together. Used by the receivers' loop.
 */
final class LoopUpstream implements Upstream, LoopRing.Addressee {
    private final Source source;
    private final LoopExchange owner;
    private final LoopTools tools;
    private final LoopSink sink;
    private int generation = -1;
    private boolean begun;
    private boolean ended;

    /** @param owner the loop that has the source */
    LoopUpstream(Source source, LoopExchange owner, LoopExchange here) {
        this.source = source;
        this.owner = owner;
        this.tools = here.tools();
        this.sink = new LoopSink(source.key(), owner, here, this);
    }

    void start() {
        long after = source.resumeAfter();
        owner.commands().tell(() -> sink.open(after));
    }

    @Override
    public void onPacket(PacketBuffer packet, long nowNanos) {
        if (ended || !isCurrent(packet.generation, nowNanos)) {
            tools.packets().give(packet);
            return;
        }
        if (!begun) {
            begun = true;
            source.goesOnWith(packet.sequence, nowNanos);
        }
        source.accept(packet, nowNanos);
    }

    void onClock(int of, SenderClock clock) {
        if (!ended && isCurrent(of, tools.nowNanos())) {
            source.onClock(clock);
        }
    }

    void onEncodings(SentEncodings encodings) {
        if (!ended) {
            source.news().onEncodings(encodings, tools.nowNanos());
        }
    }

    void onRates(int[] kbps) {
        if (!ended) {
            source.news().onRates(kbps);
        }
    }

    void onPicturesKept() {
        if (!ended) {
            source.keepPictures();
        }
    }

    /** Whether it is about the latest start of the sender that this loop knows of; a newer one begins with it. */
    private boolean isCurrent(int other, long nowNanos) {
        if (other == generation) {
            return true;
        }
        if (generation >= 0) {
            if ((short) (other - generation) < 0) {
                return false;
            }
            source.restart(nowNanos);
        }
        generation = other;
        return true;
    }

    @Override
    public void requestKeyFrame(long nowNanos) {
        owner.commands().tell(sink::requestKeyFrame);
    }

    @Override
    public void onFeedback(int combined, long nowNanos) {
        owner.commands().tell(() -> sink.onFeedback(combined));
    }

    @Override
    public boolean abandon() {
        ended = true;
        owner.commands().tell(sink::close);
        return true;
    }
}

package starling.media.engine.relay;

import org.jspecify.annotations.Nullable;
import starling.core.buffer.PacketBuffer;
import starling.core.media.SentEncodings;
import starling.core.media.SourceKey;
import starling.core.relay.RelayBody;
import starling.core.relay.TreeRequest;
import starling.core.rtcp.RtcpKind;
import starling.core.rtcp.RtcpReader;
import starling.media.engine.LoopCounter;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.route.SenderClock;
import starling.media.engine.route.Sink;
import starling.media.engine.route.Source;
import starling.media.engine.route.SourceTable;

/** One source on its way to one other node: once, however many receivers it has there. Used by the loop's thread alone. */
final class RelaySink extends Sink {
    private final SourceTable sources;
    private final LoopTools tools;
    private final RelayLink link;
    private final int handle;
    private final SourceKey key;
    private final Runnable unsubscribe;
    /** The latest request of a child for which this node is a relay; null at the origin. */
    private @Nullable TreeRequest child;
    private Source source;
    private int sweepsSinceRefresh;

    RelaySink(RelayHost host, RelayLink link, int handle, SourceKey key, Runnable unsubscribe) {
        this.sources = host.sources();
        this.tools = host.tools();
        this.link = link;
        this.handle = handle;
        this.key = key;
        this.unsubscribe = unsubscribe;
    }

    int handle() {
        return handle;
    }

    SourceKey key() {
        return key;
    }

    /** Counts a sweep, and returns how many there were since the last {@link #refresh}. */
    int onSweep() {
        return ++sweepsSinceRefresh;
    }

    /**
     * Somebody there wants it still; a source that has no sender yet is looked for again.
     *
     * @param after the newest packet that the other node has got by another way; -1: none
     */
    void refresh(long after, long nowNanos) {
        sweepsSinceRefresh = 0;
        if (source == null || !source.isFed()) {
            Source found = sources.subscribeAfter(key, after);
            if (source == null) {
                source = found;
                source.addAfter(this, after);
                if (after < 0) {
                    source.requestKeyFrame(nowNanos);
                }
            }
        }
        tellState();
    }

    @Nullable
    TreeRequest child() {
        return child;
    }

    void forwardTo(TreeRequest request) {
        link.traffic.streamsForwarded += child == null ? 1 : 0;
        child = request;
    }

    void unsubscribe() {
        unsubscribe.run();
    }

    /** The hot path. */
    @Override
    protected void forward(PacketBuffer packet) {
        link.sendMedia(handle, packet, flags(packet));
    }

    @Override
    protected void flush() {
        link.flush();
    }

    /** One loss on the way there is many receivers'. */
    @Override
    protected boolean asksAgain() {
        return true;
    }

    @Override
    protected void onClock(SenderClock clock) {
        tellState();
    }

    @Override
    protected void onEncodings(SentEncodings encodings) {
        tellState();
    }

    @Override
    protected void onPicturesKept() {
        tellState();
    }

    void onFeedback(int combined) {
        source.onFeedback(this, combined);
    }

    @Override
    protected void onRates(int[] kbps) {
        int length = RelayBody.writeRates(tools.scratch(), RelayLink.BODY_AT, handle, kbps);
        link.send(RelayBody.RATES, 0, source.generation(), length);
    }

    private static int flags(PacketBuffer packet) {
        if (packet.isEmpty()) {
            return RelayBody.SKIPPED;
        }
        return packet.keyFrame ? RelayBody.BEGINS_KEY_FRAME : 0;
    }

    void onKeyFrameWanted(long nowNanos) {
        source.requestKeyFrame(nowNanos);
    }

    /** Sends again what the other node misses. */
    void onNack(RtcpReader nacks) {
        while (nacks.next()) {
            if (nacks.kind() != RtcpKind.NACK) {
                continue;
            }
            for (int i = 0; i < nacks.nackCount(); i++) {
                int first = nacks.nackSequence(i);
                sendAgain(first);
                for (int mask = nacks.nackBitmask(i), next = 1; mask != 0; mask >>>= 1, next++) {
                    if ((mask & 1) != 0) {
                        sendAgain(first + next);
                    }
                }
            }
        }
    }

    private void sendAgain(int sequence16) {
        long highest = source.highestSequence();
        long sequence = highest - (highest - sequence16 & 0xFFFF);
        PacketBuffer stored = source.stored(sequence);
        if (stored != null) {
            restore(stored);
            link.traffic.retransmitted++;
            tools.counters().increment(LoopCounter.RELAY_RETRANSMITTED);
            link.sendMedia(handle, stored, RelayBody.AGAIN | flags(stored));
        }
    }

    /** How far the source is, and its clock if it is known. */
    private void tellState() {
        byte[] out = tools.scratch();
        long highest = highestSequence(source.highestSequence());
        SenderClock clock = source.clock();
        int length = clock == null
                ? RelayBody.writeState(out, RelayLink.BODY_AT, handle, highest)
                : RelayBody.writeState(out, RelayLink.BODY_AT, handle, highest, clock.ntp(), clock.rtp(),
                        tools.nowNanos() - clock.arrivalNanos());
        int flags = RelayBody.flags(source.encodings()) | (clock == null ? 0 : RelayBody.REPORT)
                | (source.keepsPictures() ? RelayBody.PICTURES_KEPT : 0);
        link.send(RelayBody.STATE, flags, source.generation(), length);
    }

    void close() {
        link.traffic.streamsForwarded -= child == null ? 0 : 1;
        source.remove(this);
        sources.unsubscribe(source);
    }
}

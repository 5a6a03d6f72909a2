package starling.media.engine.tap;

import starling.core.buffer.PacketBuffer;
import starling.core.media.SentEncodings;
import starling.core.media.SourceKey;
import starling.core.media.TrackKey;
import starling.media.engine.MediaTap;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.route.SenderClock;
import starling.media.engine.route.Sink;
import starling.media.engine.route.Source;
import starling.media.engine.route.SourceTable;

/**
 * One track on its way to a tap. Of several encodings it takes the largest that flows. The largest of all is received in any case: what
 * nobody receives is not sent.
 */
final class TrackTap {
    private final SourceTable sources;
    private final LoopTools tools;
    private final TrackKey key;
    private final MediaTap tap;
    private final EncodingSink[] sinks = new EncodingSink[SourceKey.ENCODINGS];
    /** What the tap gets; -1: nothing yet. */
    private int current;
    /** The tap has got something. */
    private boolean begun;
    /** What it gets from the next key frame on. */
    private int next;
    /** The best there is, sent or not. */
    private int largest;

    TrackTap(SourceTable sources, LoopTools tools, TrackKey key, MediaTap tap) {
        this.sources = sources;
        this.tools = tools;
        this.key = key;
        this.tap = tap;
    }

    void open() {
        open(0);
        requestKeyFrame();
    }

    private void open(int encoding) {
        if (sinks[encoding] == null) {
            Source source = sources.subscribe(new SourceKey(key, encoding));
            sinks[encoding] = new EncodingSink(source, encoding);
            source.add(sinks[encoding]);
        }
    }

    void requestKeyFrame() {
        sinks[next].source.requestKeyFrame(tools.nowNanos());
    }

    private void onEncodings(SentEncodings told) {
        largest = told.within(SourceKey.ENCODINGS - 1);
        int best = told.best(largest);
        boolean changed = best != next;
        next = best;
        if (!begun) {
            current = best == 0 ? 0 : -1; // not with a small picture for a moment
        }
        open(largest);
        open(best);
        if (changed) {
            requestKeyFrame();
        }
        closeOthers();
    }

    private void closeOthers() {
        for (int i = 0; i < sinks.length; i++) {
            if (i != largest && i != current && i != next) {
                close(i);
            }
        }
    }

    private void onPacket(int encoding, PacketBuffer packet) {
        if (encoding == next && next != current && packet.keyFrame) {
            current = next;
            SenderClock clock = sinks[current].source.clock();
            if (clock != null) {
                onClock(current, clock);
            }
            closeOthers();
        }
        if (encoding == current) {
            begun = true;
            tap.onPacket(key.kind(), packet);
        }
    }

    private void onClock(int encoding, SenderClock clock) {
        if (encoding == current) {
            tap.onClock(key.kind(), clock.ntp(), clock.rtp(), clock.arrivalNanos());
        }
    }

    void close() {
        for (int i = 0; i < sinks.length; i++) {
            close(i);
        }
    }

    private void close(int encoding) {
        EncodingSink sink = sinks[encoding];
        if (sink != null) {
            sinks[encoding] = null;
            sink.source.remove(sink);
            sources.unsubscribe(sink.source);
        }
    }

    private final class EncodingSink extends Sink {
        private final Source source;
        private final int encoding;

        private EncodingSink(Source source, int encoding) {
            this.source = source;
            this.encoding = encoding;
        }

        @Override
        protected void forward(PacketBuffer packet) {
            TrackTap.this.onPacket(encoding, packet);
        }

        @Override
        protected boolean isTap() {
            return true;
        }

        @Override
        protected void flush() {
            // The tap has its copies.
        }

        @Override
        protected void onClock(SenderClock clock) {
            TrackTap.this.onClock(encoding, clock);
        }

        @Override
        protected void onEncodings(SentEncodings encodings) {
            TrackTap.this.onEncodings(encodings);
        }

        /** A recording takes what is there: a viewer beside it is as alone as before. */
        @Override
        protected boolean hasLine() {
            return false;
        }

        /** A still picture is not made again; of one that moves the next key frame will do. */
        @Override
        protected boolean goesBack() {
            return source.isStill();
        }

        @Override
        protected void onRates(int[] kbps) {
            // Not of interest: what flows counts.
        }
    }
}

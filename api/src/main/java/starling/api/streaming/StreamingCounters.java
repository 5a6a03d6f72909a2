package starling.api.streaming;

import java.util.concurrent.atomic.LongAdder;
import starling.media.streaming.StreamingCounts;

/** What all streams of a node count; any thread. */
record StreamingCounters(LongAdder sent, LongAdder dropped, LongAdder results, LongAdder failures) {
    StreamingCounters() {
        this(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
    }

    StreamingCounts counts(int streams, int broken) {
        return new StreamingCounts(streams, broken, sent.sum(), dropped.sum(), results.sum(), failures.sum());
    }
}

package starling.media.engine.track;

import java.util.Arrays;
import java.util.OptionalInt;
import starling.core.media.SourceKey;
import starling.media.engine.route.KeyFrameRequest;

/**
 * The key frames that an application has requested from one sender. Each simulcast encoding has its own repetitions. A request for all of
 * them ends with a key frame of any, since some may be stopped. Used by the loop's thread alone.
 */
final class ApiKeyFrames {
    private static final int ALL = SourceKey.ENCODINGS;

    private final IncomingTracks incoming;
    /** By encoding, then {@link #ALL}. */
    private final KeyFrameRequest[] requests = new KeyFrameRequest[ALL + 1];

    ApiKeyFrames(IncomingTracks incoming) {
        this.incoming = incoming;
        Arrays.setAll(requests, i -> new KeyFrameRequest());
    }

    /** @param encoding empty: all */
    void request(OptionalInt encoding, long nowNanos) {
        int index = encoding.orElse(ALL);
        requests[index].start(keyFrames(index), nowNanos);
        onTimer(nowNanos);
    }

    void onTimer(long nowNanos) {
        int wanted = 0;
        for (int i = 0; i < requests.length; i++) {
            if (nowNanos >= requests[i].nextDeadlineNanos() && requests[i].poll(keyFrames(i), nowNanos)) {
                wanted |= bits(i);
            }
        }
        for (IncomingTrack in : incoming.all()) {
            if (wanted != 0 && in.isVideo()) {
                in.requestKeyFrames(wanted);
            }
        }
    }

    long nextDeadlineNanos() {
        long deadline = Long.MAX_VALUE;
        for (KeyFrameRequest request : requests) {
            deadline = Math.min(deadline, request.nextDeadlineNanos());
        }
        return deadline;
    }

    private long keyFrames(int index) {
        long sum = 0;
        for (IncomingTrack in : incoming.all()) {
            sum += in.keyFrames(bits(index));
        }
        return sum;
    }

    private static int bits(int index) {
        return index == ALL ? -1 : 1 << index;
    }
}

package starling.media.engine.route;

import java.util.ArrayList;
import java.util.List;
import starling.core.media.SentEncodings;
import starling.core.media.SourceKey;

/**
 * What a loop knows of a track as a whole, for the sources of all its encodings: whichever hears it first, all receivers are told, and nobody
 * who moves from one source to another meets older news. Used by its loop's thread alone.
 */
public final class TrackNews {
    private final List<Source> sources = new ArrayList<>(1);
    private SentEncodings encodings = SentEncodings.UNKNOWN;
    /** What each encoding takes, kbit/s, as long as it is sent or was last; 0 = unknown. */
    private final int[] kbps = new int[SourceKey.ENCODINGS];

    void add(Source source) {
        sources.add(source);
    }

    /** True: that was the last one. */
    boolean remove(Source source) {
        sources.remove(source);
        return sources.isEmpty();
    }

    SentEncodings encodings() {
        return encodings;
    }

    /** What an encoding takes, or took when it was sent last, kbit/s; 0 = unknown. */
    public int kbps(int encoding) {
        return kbps[encoding];
    }

    int[] kbps() {
        return kbps;
    }

    /** The sender, wherever it is, sends these encodings from now on. */
    public void onEncodings(SentEncodings told, long nowNanos) {
        if (told.equals(encodings)) {
            return;
        }
        encodings = told;
        for (Source source : List.copyOf(sources)) {
            source.tellEncodings(nowNanos);
        }
    }

    /** The sender spends so much on each encoding; reported about once a second. */
    public void onRates(int[] told) {
        System.arraycopy(told, 0, kbps, 0, told.length);
        for (Source source : sources) {
            source.tellRates();
        }
    }
}

package starling.media.engine.route;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import starling.core.media.SentEncodings;
import starling.media.engine.loop.LoopTools;

/**
 * The receivers and sinks of one source, and the notifications that all of them get. The arrays are replaced on each change, so a
 * subscriber may leave while they are walked. Used by the loop's thread alone.
 */
final class Subscribers {
    private static final Receiver[] NO_RECEIVERS = {};
    private static final Sink[] NO_SINKS = {};

    private final int encoding;
    private final TrackNews news;
    private @Nullable SenderClock clock;
    private Receiver[] receivers = NO_RECEIVERS;
    private Sink[] sinks = NO_SINKS;

    Subscribers(int encoding, TrackNews news) {
        this.encoding = encoding;
        this.news = news;
    }

    /** Null if it is not known yet. */
    @Nullable
    SenderClock clock() {
        return clock;
    }

    /** Notifies a new receiver of what the others know. */
    void bringUpToDate(Receiver receiver, long nowNanos) {
        if (clock != null) {
            receiver.onClock(encoding, clock);
        }
        if (news.encodings().count() > 0) {
            receiver.onEncodings(news.encodings(), nowNanos);
        }
    }

    void bringUpToDate(Sink sink) {
        if (clock != null) {
            sink.onClock(clock);
        }
        if (news.encodings().count() > 0) {
            sink.onEncodings(news.encodings());
            sink.onRates(news.kbps());
        }
    }

    Receiver[] receivers() {
        return receivers;
    }

    Sink[] sinks() {
        return sinks;
    }

    boolean isEmpty() {
        return receivers.length == 0 && sinks.length == 0;
    }

    void add(Receiver receiver) {
        receivers = Arrays.copyOf(receivers, receivers.length + 1);
        receivers[receivers.length - 1] = receiver;
    }

    void remove(Receiver receiver) {
        receivers = Arrays.stream(receivers).filter(r -> r != receiver).toArray(Receiver[]::new);
    }

    void add(Sink sink) {
        sinks = Arrays.copyOf(sinks, sinks.length + 1);
        sinks[sinks.length - 1] = sink;
    }

    void remove(Sink sink) {
        sinks = Arrays.stream(sinks).filter(s -> s != sink).toArray(Sink[]::new);
    }

    /** Whether a sink may ask for packets again. */
    boolean asksAgain() {
        return Arrays.stream(sinks).anyMatch(Sink::asksAgain);
    }

    void onClock(SenderClock reported) {
        clock = reported;
        for (Receiver receiver : receivers) {
            receiver.onClock(encoding, reported);
        }
        for (Sink sink : sinks) {
            sink.onClock(reported);
        }
    }

    void onEncodings(long nowNanos) {
        SentEncodings encodings = news.encodings();
        for (Receiver receiver : receivers) {
            receiver.onEncodings(encodings, nowNanos);
        }
        for (Sink sink : sinks) {
            sink.onEncodings(encodings);
        }
    }

    void onRates() {
        for (Sink sink : sinks) {
            sink.onRates(news.kbps());
        }
    }

    /** Sinks are not notified: they get all layers, and the source behind them measures for itself. */
    void onLayers(long nowNanos) {
        for (Receiver receiver : receivers) {
            receiver.onLayers(nowNanos);
        }
    }

    void onKeepsPictures() {
        for (Sink sink : sinks) {
            sink.onPicturesKept();
        }
    }

    /** The store has a key frame now, from which those start who have got nothing yet. */
    void onKeyFrameStored(SentPackets store, long highestSequence, LoopTools tools, long nowNanos) {
        for (Receiver receiver : receivers) {
            receiver.onPicturesKept(nowNanos);
        }
        for (Sink sink : sinks) {
            if (sink.goesBack() && sink.hasNothingOf(highestSequence)) {
                sink.goBack(store, highestSequence, tools);
            }
        }
    }

    void onRestarted() {
        clock = null;
        for (Sink sink : sinks) {
            sink.comesAfter(-1);
        }
        for (Receiver receiver : receivers) {
            receiver.onRestarted(encoding);
        }
    }
}

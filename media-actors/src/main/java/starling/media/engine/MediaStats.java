package starling.media.engine;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What one connection's media has come to; a snapshot. Immutable. */
public final class MediaStats {
    /** Nothing was counted. */
    public static final MediaStats EMPTY = new MediaStats(new long[ConnectionCounter.values().length]);

    private final long[] values;
    private final List<ReceivedVideo> videos;

    /** @param values by ordinal; belong to this object from now on */
    public MediaStats(long[] values) {
        this(values, List.of());
    }

    private MediaStats(long[] values, List<ReceivedVideo> videos) {
        this.values = values;
        this.videos = videos;
    }

    /** The same, and what the client gets of whom. */
    public MediaStats with(List<ReceivedVideo> received) {
        return new MediaStats(values, List.copyOf(received));
    }

    /** With what other nodes have counted before. Data channels bring their own counters along. */
    public MediaStats after(MediaStats before) {
        long[] sums = values.clone();
        for (ConnectionCounter counter : ConnectionCounter.values()) {
            boolean brought = counter.group() == ConnectionCounter.Group.SCTP
                    || counter.group() == ConnectionCounter.Group.DATA_CHANNEL;
            if (counter.member().startsWith("total_") && !brought) {
                sums[counter.ordinal()] += before.value(counter);
            }
        }
        return new MediaStats(sums, videos);
    }

    /** The inverse of {@link #counted}; what has no name here is left out. */
    public static MediaStats of(Map<String, Long> counted) {
        long[] values = new long[ConnectionCounter.values().length];
        counted.forEach(
                (id, value) -> ConnectionCounter.of(id).ifPresent(counter -> values[counter.ordinal()] = value));
        return new MediaStats(values);
    }

    public long value(ConnectionCounter counter) {
        return values[counter.ordinal()];
    }

    /** Only of a connection that was asked about by itself: in a large channel there are thousands. */
    public List<ReceivedVideo> videos() {
        return videos;
    }

    /** Every value but 0, by {@link ConnectionCounter#id}: what a message between nodes carries. */
    public Map<String, Long> counted() {
        Map<String, Long> counted = new TreeMap<>();
        for (ConnectionCounter counter : ConnectionCounter.values()) {
            if (value(counter) != 0) {
                counted.put(counter.id(), value(counter));
            }
        }
        return counted;
    }

    /** Bytes of SRTP packets received. */
    public long receivedBytes() {
        return value(ConnectionCounter.RECEIVED_BYTES);
    }

    /** Bytes of SRTP packets sent. */
    public long sentBytes() {
        return value(ConnectionCounter.SENT_BYTES);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof MediaStats stats && Arrays.equals(values, stats.values)
                && videos.equals(stats.videos);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(values) + videos.hashCode();
    }

    @Override
    public String toString() {
        return counted() + " " + videos;
    }
}

package starling.media.actor;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.id.ConnectionId;
import starling.media.members.ConnectionRtcStats;
import starling.media.members.ListedConnection;
import starling.media.members.PackedText;
import starling.media.members.RtcStatsPage;

/**
 * The latest of each client's own statistics, while its connection lasts. Bounded: what would be too much altogether, or too
 * long to cross nodes, is not kept, and neither is what it would have replaced. Thread safe.
 */
final class RtcStatsTable {
    /** Packed; so much crosses nodes in one message. */
    static final int MAX_ITEM_BYTES = 192 << 10;
    /** Packed; those of some dozen tracks. */
    static final int MAX_MOVED_BYTES = 32 << 10;
    private static final Logger LOG = LoggerFactory.getLogger(RtcStatsTable.class);
    private static final long MAX_BYTES = 64L << 20;

    record Entry(Instant at, PackedText stats) {}

    private final Map<ConnectionId, Entry> entries = new ConcurrentHashMap<>();
    private final AtomicLong bytes = new AtomicLong();
    private final long maxBytes;

    RtcStatsTable() {
        this(MAX_BYTES);
    }

    RtcStatsTable(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    void put(ConnectionId connection, Instant at, String json) {
        put(connection, at, PackedText.of(json));
    }

    /** For the node that the connection moves to; empty: there are none, or the client would have to wait for them to cross. */
    Optional<String> pack(ConnectionId connection) {
        return get(connection).filter(entry -> entry.stats().packed().length <= MAX_MOVED_BYTES)
                .map(entry -> entry.at() + " " + entry.stats().length() + " "
                        + Base64.getEncoder().encodeToString(entry.stats().packed()));
    }

    /** What {@link #pack} has made on another node. */
    void unpack(ConnectionId connection, String luggage) {
        String[] words = luggage.split(" ", -1);
        try {
            put(connection, Instant.parse(words[0]),
                    new PackedText(Base64.getDecoder().decode(words[2]), Integer.parseInt(words[1])));
        } catch (DateTimeException | IllegalArgumentException | IndexOutOfBoundsException e) {
            remove(connection); // the client tells them again within a minute
        }
    }

    private void put(ConnectionId connection, Instant at, PackedText stats) {
        int size = stats.packed().length;
        remove(connection);
        if (size > MAX_ITEM_BYTES || bytes.addAndGet(size) > maxBytes) {
            bytes.addAndGet(size > MAX_ITEM_BYTES ? 0 : -size);
            LOG.warn("RTC-STATS-NOT-KEPT | connection_id={} bytes={} kept_bytes={}", connection, size, bytes);
            return;
        }
        entries.put(connection, new Entry(at, stats));
    }

    Optional<Entry> get(ConnectionId connection) {
        return Optional.ofNullable(entries.get(connection));
    }

    Optional<ConnectionRtcStats> of(ListedConnection connection) {
        return get(connection.connection())
                .map(entry -> new ConnectionRtcStats(connection, entry.at(), entry.stats()));
    }

    /** Of as many of these as fit, in their order, and of the first that has any. */
    RtcStatsPage page(List<ListedConnection> connections, long maxPageBytes) {
        List<ConnectionRtcStats> page = new ArrayList<>();
        long size = 0;
        for (ListedConnection connection : connections) {
            Optional<ConnectionRtcStats> told = of(connection);
            size += told.map(stats -> stats.stats().packed().length).orElse(0);
            if (size > maxPageBytes && !page.isEmpty()) {
                return new RtcStatsPage(page, false);
            }
            told.ifPresent(page::add);
        }
        return new RtcStatsPage(page, true);
    }

    void remove(ConnectionId connection) {
        Entry gone = entries.remove(connection);
        if (gone != null) {
            bytes.addAndGet(-gone.stats().packed().length);
        }
    }
}

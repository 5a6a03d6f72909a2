package starling.media.port;

import static java.util.Objects.requireNonNull;

import java.net.InetAddress;
import java.time.InstantSource;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * How many connections this node has, against its limit; the one place where both are known exactly. A connection holds its
 * place from its placement on, also while a webhook is asked about it. So that nobody can take all places by asking, or by
 * offers that he does not answer, whose media is not up may lose his again. Thread safe.
 */
public final class ConnectionLimit {
    /**
     * @param inProgress set-ups between the placement and connected media
     * @param waiting clients whose set-up has not begun
     * @param refused clients that the queue had no room for, since the node's start
     */
    public record JoinCounts(int inProgress, int waiting, long refused) {}

    private final JoinQueue joins;
    private final int max;
    private final FairPlaces places;
    private final Optional<YearMonth> lastMonth;
    private final InstantSource clock;

    /** A limit without an end. */
    public ConnectionLimit(int max) {
        this(max, Optional.empty(), Clocks.SYSTEM);
    }

    /** @param lastMonth in which connections are taken, in UTC; empty: they always are */
    public ConnectionLimit(int max, Optional<YearMonth> lastMonth, Clocks clocks) {
        this.joins = new JoinQueue(clocks.monotonic());
        this.max = max;
        this.places = new FairPlaces(max);
        this.lastMonth = requireNonNull(lastMonth, "lastMonth");
        this.clock = clocks.ofDay();
    }

    /** Whether the time is over in which connections are taken. Those who are in stay in. */
    public boolean expired() {
        return lastMonth
                .filter(month -> YearMonth.from(clock.instant().atOffset(ZoneOffset.UTC)).isAfter(month)).isPresent();
    }

    /** The last month in which connections are taken, in UTC; empty: there is none. */
    public Optional<YearMonth> lastMonth() {
        return lastMonth;
    }

    /** Sets what is taken for the time being; {@link #max} stays what it is. Those who are in stay in. */
    public void allow(int connections) {
        places.allow(connections);
    }

    /**
     * Takes a place for a client of whom it is not known yet whether he may enter.
     *
     * @param displaced told if the place is lost to another client; must not block
     */
    public Optional<FairPlaces.Place> take(InetAddress client, Runnable displaced) {
        return places.take(client, displaced);
    }

    public int count() {
        return places.count();
    }

    /** How many of {@link #count} may be lost to clients of other addresses: while there are such, the node is not full. */
    public int displaceable() {
        return places.displaceable();
    }

    /**
     * Whether joining clients queue up at this node. It is only a preference for another node that has room: if there is none, leave
     * the client to this node, which queues or refuses it.
     */
    public boolean joinsBacklogged() {
        return joins.isBacklogged();
    }

    /** Where clients wait before they ask for a place. */
    public JoinQueue joins() {
        return joins;
    }

    public JoinCounts joinCounts() {
        return new JoinCounts(places.pending(), joins.waiting(), joins.refused());
    }

    /** The node's own limit. */
    public int max() {
        return max;
    }
}

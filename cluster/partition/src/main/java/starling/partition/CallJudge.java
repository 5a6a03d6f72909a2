package starling.partition;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** As the {@link Judge}, of calls that were moved meanwhile. */
public final class CallJudge {
    private static final long SECOND = 1_000_000_000L;
    /** So long after a failure its clients, and the nodes that wait for them, have given up (RFC 7675 section 5.1). */
    private static final long AFTERMATH_NANOS = 30 * SECOND;
    /** Far more than a move takes: the machine may be busy. */
    private static final long SILENCE_NANOS = 5 * SECOND;
    /** A node that cannot learn whether the other one has taken a connection gives it up within so long. */
    private static final long DOUBT_NANOS = 15 * SECOND;
    private static final int MAX_PER_PROMISE = 3;

    private final Truth truth;
    private final CallLog log;
    private final List<Stay> stays;
    private final Map<String, Whereabouts> whereabouts = new HashMap<>();

    public CallJudge(Truth truth, CallLog log) {
        this.truth = truth;
        this.log = log;
        this.stays = Stay.of(log.listings());
    }

    /** Everything that was broken; a few examples of each kind. */
    public List<Violation> judge() {
        return Stream.of(twoPlaces(), ends(), silences()).flatMap(found -> found.stream().limit(MAX_PER_PROMISE))
                .toList();
    }

    private List<Violation> twoPlaces() {
        List<Violation> found = new ArrayList<>();
        for (Stay one : stays) {
            for (Stay other : stays) {
                long from = Math.max(one.first().toNanos(), other.first().toNanos());
                long to = Math.min(one.last().fromNanos(), other.last().fromNanos());
                if (one.node() < other.node() && one.connection().equals(other.connection())
                        && to - from > handOverNanos(one.node(), other.node(), from, to)) {
                    found.add(new Violation(Violation.Promise.ONE_PLACE, "nodes " + one.node() + " and " + other.node()
                            + " both had " + one.connection() + " from " + seconds(from) + " to " + seconds(to)));
                }
            }
        }
        return found;
    }

    private long handOverNanos(int one, int other, long fromNanos, long toNanos) {
        long since = fromNanos - Whereabouts.HAND_OVER_NANOS;
        return truth.wasLeftAlone(one, since, toNanos) && truth.wasLeftAlone(other, since, toNanos)
                ? Whereabouts.HAND_OVER_NANOS
                : DOUBT_NANOS;
    }

    private List<Violation> ends() {
        List<Violation> found = new ArrayList<>();
        for (CallLog.Seen seen : log.looks()) {
            for (CallsUnderTest.Ended ended : seen.look().ended()) {
                if (!of(ended.channel(), ended.connection()).mayEnd(seen.nanos() - AFTERMATH_NANOS, seen.nanos())) {
                    found.add(new Violation(Violation.Promise.CALLS_GO_ON,
                            ended.connection() + " of " + ended.channel() + " ended at " + seconds(seen.nanos()) + " ("
                                    + ended.why() + ") although no node failed that had it or was taking it"));
                }
            }
        }
        return found;
    }

    private List<Violation> silences() {
        Map<String, Violation> found = new HashMap<>();
        Map<String, Long> silentSince = new HashMap<>();
        for (CallLog.Seen seen : log.looks()) {
            for (CallsUnderTest.Client client : seen.look().clients()) {
                if (client.receives() || isExcused(client.channel(), seen)) {
                    silentSince.remove(client.connection());
                    continue;
                }
                long since = silentSince.computeIfAbsent(client.connection(), connection -> seen.nanos());
                if (seen.nanos() - since >= SILENCE_NANOS) {
                    found.put(client.connection(), new Violation(Violation.Promise.NEVER_NOWHERE,
                            client.connection() + " of " + client.channel() + " lacked sound or picture from "
                                    + seconds(since) + " to " + seconds(seen.nanos())
                                    + " although the nodes of both people were left alone"));
                }
            }
        }
        return List.copyOf(found.values());
    }

    /** The other one is not there, or a node of either was disturbed. */
    private boolean isExcused(String channel, CallLog.Seen seen) {
        List<CallsUnderTest.Client> both = seen.look().clients().stream()
                .filter(client -> client.channel().equals(channel)).toList();
        return both.size() < 2 || both.stream().anyMatch(
                client -> of(channel, client.connection()).mayPause(seen.nanos() - AFTERMATH_NANOS, seen.nanos()));
    }

    private Whereabouts of(String channel, String connection) {
        return whereabouts.computeIfAbsent(connection,
                id -> new Whereabouts(truth, stays.stream().filter(stay -> stay.connection().equals(id)).toList(),
                        log.moves().stream().filter(asked -> asked.move().channel().equals(channel)).toList()));
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }
}

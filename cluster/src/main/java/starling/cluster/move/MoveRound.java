package starling.cluster.move;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import starling.cluster.placement.NodeLoad;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.media.move.MoveOutcome;
import starling.media.move.MovePort;
import starling.media.move.MoveTarget;

/**
 * Moves some connections of this node to others: those of a channel to the same node and at the same time, as they share key frames, and
 * several channels side by side. Does something only in {@link #step}; not thread safe.
 */
public final class MoveRound {
    /** From one {@link #step} to the next. */
    public static final Duration TICK = Duration.ofMillis(50);
    /** Why nobody moves, if the other nodes could take them in principle. */
    public static final String NO_ROOM = "no other node takes connections: they are full, block new ones, or cannot be reached";

    /** A larger channel goes in portions. */
    static final int PORTION = 128;
    /** A move that takes longer waits for its client, which costs nothing: it keeps no other one back. */
    static final long OVERDUE_NANOS = Duration.ofSeconds(2).toNanos();
    static final long AGAIN_NANOS = Duration.ofMillis(500).toNanos();
    /**
     * Attempts for a client that does not follow a drain, and for a target that does not answer an ordered move. Either may only have been
     * slow, as a node is with its first calls.
     */
    static final int ATTEMPTS = 3;
    /** For a connection that is busy. */
    static final long PATIENCE_NANOS = Duration.ofSeconds(10).toNanos();

    /** Is told once of each connection. */
    public interface Results {
        void moved(ConnectionId connection);

        /** It has ended meanwhile. */
        void gone(ConnectionId connection);

        /** It cannot move, to whichever node. */
        void stays(ConnectionId connection, String why);

        /** It can move once its standby is released; a later round should try again. */
        default void postponed(ConnectionId connection, String why) {
            stays(connection, why);
        }

        /** No node takes it at the moment. */
        void unplaced(ConnectionId connection, String why);
    }

    /** What is left to do for a channel. */
    private static final class Group {
        private final ChannelId channel;
        private final Deque<ConnectionId> waiting;
        private final Map<ConnectionId, Long> busySinceNanos = new HashMap<>();
        private final Map<ConnectionId, Integer> notFollowed = new HashMap<>();
        private final Map<String, String> refusals = new TreeMap<>();
        /** Regions that these connections may not use. */
        private final Set<String> forbidden = new HashSet<>();
        /** By region, those that may not follow the rest there. */
        private final Map<String, Group> splitOff = new HashMap<>();
        private String noRoom = NO_ROOM;
        private @Nullable CompletableFuture<Map<String, Integer>> company;
        /** Where the first have gone; empty before. */
        private String node = "";
        private long notBeforeNanos;
        /** How often the node has not answered; moves that were under way together count once. */
        private int silences;

        Group(Party party, long nowNanos) {
            channel = party.channel();
            waiting = new ArrayDeque<>(party.connections());
            notBeforeNanos = nowNanos;
        }

        /** Standbys count as company. Where it has gone counts for more than any. */
        Map<String, Integer> preferences(Map<String, Integer> members, List<String> standbys) {
            Map<String, Integer> all = new HashMap<>(members);
            standbys.forEach(standby -> all.merge(standby, waiting.size(), Integer::sum));
            if (!node.isEmpty()) {
                all.put(node, Integer.MAX_VALUE);
            }
            return all;
        }
    }

    /** @param silences of its group before it */
    private record Attempt(ConnectionId connection, Group group, String node, long sinceNanos, int silences,
            CompletableFuture<MoveOutcome> outcome) {}

    private final MovePort port;
    private final Destinations destinations;
    private final Optional<String> wanted;
    private final Results results;
    private final TargetChoice choice = new TargetChoice();
    private final MovePace pace = new MovePace();
    private final Set<Group> groups = new LinkedHashSet<>();
    private final List<Attempt> underWay = new ArrayList<>();

    /** @param wanted the only node to move to; empty in a drain: the best for each channel */
    public MoveRound(MovePort port, Destinations destinations, Optional<String> wanted, List<Party> parties,
            Results results, long nowNanos) {
        this.port = port;
        this.destinations = destinations;
        this.wanted = wanted;
        this.results = results;
        parties.forEach(party -> groups.add(new Group(party, nowNanos)));
    }

    /** Looks what has become of the moves under way, and begins no others; false: none is under way. */
    public boolean collect(long nowNanos) {
        for (Iterator<Attempt> each = underWay.iterator(); each.hasNext();) {
            Attempt attempt = each.next();
            if (attempt.outcome().isDone()) {
                each.remove();
                ended(attempt, attempt.outcome().join(), nowNanos);
            }
        }
        return !underWay.isEmpty();
    }

    /** The same, and begins others; false: all is told. */
    public boolean step(long nowNanos) {
        collect(nowNanos);
        long active = underWay.stream().filter(attempt -> nowNanos - attempt.sinceNanos() < OVERDUE_NANOS).count();
        for (Iterator<Group> each = groups.iterator(); each.hasNext() && active < pace.sideBySide();) {
            Group group = each.next();
            if (nowNanos - group.notBeforeNanos >= 0) {
                active += advance(group, nowNanos);
            }
            if (group.waiting.isEmpty()) {
                each.remove();
            }
        }
        return !groups.isEmpty() || !underWay.isEmpty();
    }

    /** Connections that have not set out yet. */
    int waiting() {
        return groups.stream().mapToInt(group -> group.waiting.size()).sum();
    }

    int underWay() {
        return underWay.size();
    }

    /** Returns how many have set out, or are about to. */
    private int advance(Group group, long nowNanos) {
        Optional<String> obstacle = destinations.obstacle();
        if (obstacle.isPresent()) {
            return giveUp(group, obstacle.get());
        }
        if (wanted.isPresent()) {
            return group.refusals.isEmpty()
                    ? send(group, wanted.get(), PORTION, nowNanos)
                    : giveUp(group, refusals(group));
        }
        if (group.company == null) {
            group.company = destinations.company(group.channel).toCompletableFuture();
        }
        if (!group.company.isDone()) {
            return Math.min(PORTION, group.waiting.size());
        }
        List<NodeLoad> nodes = destinations.others().stream().filter(node -> !group.refusals.containsKey(node.node()))
                .filter(node -> !group.forbidden.contains(node.region()))
                .toList();
        return choice
                .choose(nodes, destinations.region(),
                        group.preferences(group.company.join(), port.standbyNodes(group.channel)), group.waiting.size(),
                        nowNanos)
                .map(chosen -> send(group, chosen.node(), Math.min(PORTION, chosen.room()), nowNanos))
                .orElseGet(() -> giveUp(group, group.refusals.isEmpty() ? group.noRoom : refusals(group)));
    }

    private int send(Group group, String node, int most, long nowNanos) {
        MoveTarget target = destinations.target(node);
        int count = Math.min(most, group.waiting.size());
        for (int i = 0; i < count; i++) {
            ConnectionId connection = group.waiting.remove();
            underWay.add(new Attempt(connection, group, node, nowNanos, group.silences,
                    destinations.move(port, connection, target, wanted.isEmpty())
                            .exceptionally(fault -> new MoveOutcome(MoveOutcome.Kind.REFUSED, fault.toString()))
                            .toCompletableFuture()));
        }
        group.node = node;
        choice.sent(node, count);
        return count;
    }

    private int giveUp(Group group, String why) {
        group.waiting.forEach(connection -> results.unplaced(connection, why));
        group.waiting.clear();
        return 0;
    }

    private static String refusals(Group group) {
        return group.refusals.entrySet().stream()
                .map(refusal -> refusal.getValue().contains(refusal.getKey())
                        ? refusal.getValue()
                        : refusal.getKey() + ": " + refusal.getValue())
                .collect(Collectors.joining("; "));
    }

    private void ended(Attempt attempt, MoveOutcome outcome, long nowNanos) {
        ConnectionId connection = attempt.connection();
        Group group = attempt.group();
        if (outcome.kind() != MoveOutcome.Kind.MOVED) {
            choice.sent(attempt.node(), -1);
        }
        switch (outcome.kind()) {
            case MOVED -> {
                pace.moved(nowNanos - attempt.sinceNanos());
                results.moved(connection);
            }
            case GONE -> results.gone(connection);
            case IMMOVABLE -> results.stays(connection, outcome.why());
            case NOT_FOLLOWED -> {
                if (wanted.isPresent() || group.notFollowed.merge(connection, 1, Integer::sum) >= ATTEMPTS) {
                    results.stays(connection, outcome.why());
                } else {
                    anew(group, connection);
                }
            }
            case REFUSED -> refused(attempt, outcome.why(), nowNanos);
            case REGION_FORBIDDEN -> {
                if (wanted.isPresent()) {
                    results.stays(connection, outcome.why());
                } else {
                    splitOff(attempt, outcome.why(), nowNanos);
                }
            }
            case UNANSWERED -> {
                group.silences = Math.max(group.silences, attempt.silences() + 1);
                if (wanted.isPresent() && group.silences < ATTEMPTS) {
                    anew(group, connection);
                } else {
                    refused(attempt, outcome.why(), nowNanos);
                }
            }
            case BUSY, AWAITS_RELEASE -> {
                if (outcome.kind() == MoveOutcome.Kind.AWAITS_RELEASE && wanted.isEmpty()) {
                    results.postponed(connection, outcome.why());
                } else if (nowNanos
                        - group.busySinceNanos.computeIfAbsent(connection, first -> nowNanos) >= PATIENCE_NANOS) {
                    results.stays(connection, outcome.why());
                } else {
                    if (group.waiting.isEmpty()) { // a crowd does not wait for one
                        group.notBeforeNanos = nowNanos + AGAIN_NANOS;
                    }
                    again(group, connection);
                }
            }
        }
    }

    /** The connection looks for another region, and does not keep the rest of its channel from this one. */
    private void splitOff(Attempt attempt, String why, long nowNanos) {
        Group rest = attempt.group();
        String region = destinations.target(attempt.node()).region();
        Group apart = rest.splitOff.computeIfAbsent(region,
                any -> new Group(new Party(rest.channel, List.of()), nowNanos));
        apart.forbidden.addAll(rest.forbidden);
        apart.forbidden.add(region);
        apart.noRoom = why + ", where " + NO_ROOM;
        again(apart, attempt.connection());
    }

    /** Its channel is not sent to that node again. */
    private void refused(Attempt attempt, String why, long nowNanos) {
        choice.refused(attempt.node(), nowNanos);
        attempt.group().refusals.put(attempt.node(), why);
        again(attempt.group(), attempt.connection());
    }

    /** A client that was called back is busy for a while, whatever it was before. */
    private void anew(Group group, ConnectionId connection) {
        group.busySinceNanos.remove(connection);
        again(group, connection);
    }

    private void again(Group group, ConnectionId connection) {
        group.waiting.add(connection);
        groups.add(group);
    }
}

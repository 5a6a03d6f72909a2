package starling.media.actor.roster;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.core.id.ConnectionId;
import starling.core.member.MemberFacts;
import starling.media.actor.command.MemberMove;
import starling.media.channel.NodeLife;

/**
 * Where each participant of a channel is, as one node knows it. It has one entry for each connection, except for viewers that other nodes only count.
 * Four rules decide (ADR 76):
 *
 * <ol>
 * <li>The higher epoch wins. A connection's epoch is the number of its migrations and takeovers.
 * <li>A node's report of an end counts only while that node has the participant.
 * <li>A participant that is merely absent becomes a suspect, and leaves at a {@link Deadline}.
 * <li>One that has left may join again, because its node may return.
 * </ol>
 *
 * An input that does not apply to the entry's state changes nothing. Pure; not thread safe.
 */
@NullMarked
public final class Roster {

    /** Beyond this the oldest ended entries are dropped, and a stale listing could revive them. */
    static final int MAX_ENDED = 4_096;

    /** docs/architecture.md has the diagram. */
    public enum State {
        /** On this node, in the waiting room. It is no participant yet, and gets nothing. */
        WAITING,
        /** On this node; its media is not connected yet. */
        JOINING,
        /** On this node, and announced to the others. */
        LOCAL,
        /** On this node; its state has been copied for a migration. */
        FROZEN,
        /** Handed to another node. This one lists it until that one does, so that no third node sees a gap. */
        LEAVING,
        /** Another node lists it. */
        REMOTE,
        /** Suspect: the coordinator did not name its node, but may not have found that node yet. */
        UNCONFIRMED,
        /** Suspect: its node no longer has it, but other nodes' listings are still to come. */
        MISSING,
        /** Suspect: its node was removed, and a standby may take it over. */
        ORPHANED,
        /** Suspect: no node lists it, but its packets still arrive. Its node may be about to rejoin. */
        SENDING,
        /** On no node that lists it. The entry remains only for its epoch. */
        ENDED;

        boolean isUnannounced() {
            return this == WAITING || this == JOINING;
        }

        boolean isListed() {
            return this == REMOTE || this == UNCONFIRMED;
        }
    }

    /** A participant's node and its epoch there. */
    public record Location(NodeLife node, int epoch) {}

    /** A migration or takeover to this node. It is no state, because the participant stays where it is meanwhile, and may leave there. */
    private record Arrival(MemberMove.Expect request, boolean accepted, long deadlineNanos) {
        /** A standby has a deadline of its own. */
        boolean hasDeadline() {
            return !accepted && request.takeover().isEmpty();
        }
    }

    private static final class Entry {
        final ConnectionId id;
        State state = State.ENDED;
        int epoch;
        /** Null while it is on this node, or was last. */
        @Nullable
        NodeLife node;
        /** Meaningful while it is in {@link Roster#timed}. */
        long deadlineNanos;
        /**
         * Whether this node has a connection for it. In the states from {@code REMOTE} on, that is an old copy which has not noticed its
         * {@link Roster#successor}. Effects are then held back until {@link Roster#depart}.
         */
        boolean here;
        /** Whether the cluster has removed its node. Any other node that lists it is right then, whatever the epoch. */
        boolean nodeRemoved;
        /** Whether an API call has ended it, or may have. Its packets do not keep it then. */
        boolean ordered;
        /** Whether a former node lists it too. */
        boolean listedTwice;

        Entry(ConnectionId id) {
            this.id = id;
        }

        boolean isListedBy(String name) {
            return state.isListed() && requireNonNull(node).node().equals(name);
        }
    }

    private final LongSupplier clock;
    private final Predicate<ConnectionId> isSending;
    private final Consumer<Effect> effects;
    private final Map<ConnectionId, Entry> entries = new LinkedHashMap<>();
    /** Those in a state with a deadline. Timers then need not scan a broadcast's viewers. */
    private final Set<Entry> timed = new LinkedHashSet<>(0);
    /** Bounded by the node's limit of connections. */
    private final Map<ConnectionId, Arrival> arrivals = new LinkedHashMap<>(0);
    private final Set<Entry> ended = new LinkedHashSet<>(0);
    private final int[] counts = new int[State.values().length];
    /** All orphans share a deadline, because their takeovers wait for each other. */
    private long orphansDeadlineNanos;
    private OptionalLong wakeNanos = OptionalLong.empty();

    /**
     * @param clock monotonic, in nanoseconds
     * @param isSending whether a connection's packets arrive from another node
     * @param effects called during each input
     */
    public Roster(LongSupplier clock, Predicate<ConnectionId> isSending, Consumer<Effect> effects) {
        this.clock = clock;
        this.isSending = isSending;
        this.effects = effects;
    }

    // Inputs from this node's connections.

    public void hold(ConnectionId id) {
        takeHere(entry(id), State.WAITING, 0);
    }

    public void join(ConnectionId id) {
        takeHere(entry(id), State.JOINING, 0);
    }

    /** Its media is connected. Returns whether that is news. */
    public boolean connect(ConnectionId id) {
        return change(id, State.JOINING, entry -> set(entry, State.LOCAL));
    }

    public void freeze(ConnectionId id) {
        stay(id);
        change(id, State.LOCAL, entry -> set(entry, State.FROZEN, Deadline.FREEZE));
    }

    public void stay(ConnectionId id) {
        change(id, State.FROZEN, entry -> set(entry, State.LOCAL));
    }

    /** Its connection has ended here. If it has a {@link #successor}, call {@link #depart} instead. */
    public void leave(ConnectionId id) {
        Entry entry = entries.get(id);
        if (entry != null && entry.here && entry.node == null) {
            entry.here = false;
            retire(entry);
        }
    }

    /** Its connection has been handed to another node. */
    public void depart(ConnectionId id, Location target, Deadline deadline) {
        Entry entry = entries.get(id);
        if (entry == null || !entry.here || entry.state.isUnannounced()) {
            return;
        }
        entry.here = false;
        if (entry.node == null) {
            locate(entry, target.node(), target.epoch());
            set(entry, State.LEAVING, deadline);
            return;
        }
        if (entry.state == State.ENDED) {
            end(entry);
        }
        effects.accept(new Effect.Released(id));
    }

    /** A connection of another node is about to arrive. Replaces an earlier attempt. */
    public void expectArrival(MemberMove.Expect request) {
        Arrival arrival = new Arrival(request, false, clock.getAsLong() + Deadline.ARRIVAL.nanos());
        arrivals.put(request.id(), arrival);
        if (arrival.hasDeadline()) {
            wakeAt(arrival.deadlineNanos);
        }
    }

    /** The channel is ready for this expected connection. */
    public void acceptArrival(ConnectionId id) {
        arrivals.computeIfPresent(id, (any, arrival) -> new Arrival(arrival.request, true, 0));
    }

    /** It does not arrive. Returns whether it was expected. */
    public boolean cancelArrival(ConnectionId id) {
        return arrivals.remove(id) != null;
    }

    /** Applies only if it {@link #mayArrive}. */
    public void arrive(ConnectionId id, int epoch) {
        if (mayArrive(id) && cancelArrival(id)) {
            takeHere(entry(id), State.LOCAL, epoch);
        }
    }

    // Inputs from the coordinator.

    /** A node lists the participant. Returns true if it has done so before, when only the metadata can be new. */
    public boolean listed(NodeLife node, MemberFacts participant) {
        Entry entry = entry(participant.connectionId());
        int epoch = participant.moves(); // the name on the wire
        if (isStale(entry, epoch)) {
            entry.listedTwice = true;
            return false;
        }
        entry.listedTwice |= entry.state.isListed() && !entry.isListedBy(node.node());
        boolean known = entry.state.isListed() && node.equals(entry.node) && epoch == entry.epoch;
        if (!known && !entry.here) {
            effects.accept(new Effect.Located(participant, node));
        }
        locate(entry, node, epoch);
        set(entry, State.REMOTE);
        return known;
    }

    /** A node reports the end of a participant, or releases one that has migrated. */
    public void unlisted(NodeLife node, ConnectionId id) {
        Entry entry = entries.get(id);
        if (entry != null && entry.isListedBy(node.node())) {
            end(entry);
        } else if (entry != null) {
            entry.listedTwice = false;
        }
    }

    /** A node has listed all its participants. Those that it has left out may be on a node that is not known yet. */
    public void listedAll(NodeLife node, Set<ConnectionId> ids, boolean knowsAllNodes) {
        for (Entry entry : select(each -> each.isListedBy(node.node()) && !ids.contains(each.id))) {
            if (knowsAllNodes) {
                end(entry);
            } else {
                set(entry, State.MISSING, Deadline.LISTING);
            }
        }
    }

    /** A viewer of this node has arrived on another, which only counts it. */
    public void counted(NodeLife node, ConnectionId id, int epoch) {
        Entry entry = entries.get(id);
        if (entry != null && (entry.node == null ? entry.here : entry.state == State.LEAVING)
                && !isStale(entry, epoch)) {
            locate(entry, node, epoch);
            retire(entry);
        }
    }

    /** The coordinator names the nodes that have the channel, or may have it. A node must be left out twice in a row to count as gone. */
    public void named(Set<String> nodes) {
        for (Entry entry : select(each -> each.state.isListed())) {
            if (nodes.contains(requireNonNull(entry.node).node())) {
                set(entry, State.REMOTE);
            } else if (entry.state == State.REMOTE) {
                set(entry, State.UNCONFIRMED, Deadline.CONFIRMATION);
            } else {
                giveUp(entry);
            }
        }
    }

    /** The listings of all nodes are here, so a missing participant is on none. */
    public void allNodesKnown() {
        timedIn(State.MISSING).forEach(this::giveUp);
    }

    /** These are all the takeovers that are pending on any node. */
    public void pendingTakeovers(Set<ConnectionId> pending) {
        orphansDeadlineNanos = clock.getAsLong() + Deadline.TAKEOVER.nanos();
        timedIn(State.ORPHANED).stream().filter(entry -> !pending.contains(entry.id)).forEach(this::giveUp);
    }

    // Inputs from the cluster and the clock.

    /** Adds a participant from a standby's copy of a removed node's channel, so that its takeover causes no event. {@link #nodeRemoved} follows. */
    public void restore(NodeLife node, MemberFacts participant) {
        Entry entry = entry(participant.connectionId());
        if (entry.state == State.ENDED && !entry.here && !isStale(entry, participant.moves())) {
            listed(node, participant);
            entry.ordered = true; // earlier API calls have not found it here
        }
    }

    /**
     * Returns whether the other nodes' listings are needed again: a client that never followed its takeover is still on its former node, whose listing
     * was stale until now.
     *
     * @param standbys whether the cluster has them
     */
    public boolean nodeRemoved(NodeLife node, boolean standbys) {
        orphansDeadlineNanos = clock.getAsLong() + Deadline.TAKEOVER.nanos();
        List<Entry> lost = select(
                each -> node.equals(each.node) && (each.state.isListed() || each.state == State.LEAVING));
        for (Entry entry : lost) {
            entry.nodeRemoved = true;
            if (entry.state == State.LEAVING) {
                end(entry);
            } else if (standbys) {
                set(entry, State.ORPHANED, Deadline.TAKEOVER);
            } else {
                set(entry, State.MISSING, Deadline.LISTING);
            }
        }
        return lost.stream().anyMatch(entry -> entry.state == State.ORPHANED && entry.listedTwice);
    }

    /** An API call has ended a participant of another node. That node reports the end, unless it is out of the cluster and has missed the call. */
    public void ordered(ConnectionId id, boolean nodeRemoved) {
        Entry entry = entries.get(id);
        if (entry != null && !entry.here && entry.state != State.ENDED) {
            entry.ordered = true;
            if (nodeRemoved || entry.state == State.SENDING) {
                end(entry);
            }
        }
    }

    /** Applies the deadlines that have passed. Orphans stay if their takeover is pending on this node. */
    public void expire(Set<ConnectionId> pendingHere) {
        long now = clock.getAsLong();
        wakeNanos = OptionalLong.empty();
        if (has(State.ORPHANED) && now - orphansDeadlineNanos >= 0) {
            pendingTakeovers(pendingHere);
        }
        if (timedIn(State.UNCONFIRMED).stream().anyMatch(entry -> now - entry.deadlineNanos >= 0)) {
            effects.accept(new Effect.Attach());
        }
        for (Entry entry : List.copyOf(timed)) {
            long deadline = entry.state == State.ORPHANED ? orphansDeadlineNanos : entry.deadlineNanos;
            if (now - deadline < 0) {
                wakeAt(deadline);
            } else {
                onDeadline(entry);
            }
        }
        for (Arrival arrival : arrivals.values().stream().filter(Arrival::hasDeadline).toList()) {
            if (now - arrival.deadlineNanos < 0) {
                wakeAt(arrival.deadlineNanos);
            } else {
                cancelArrival(arrival.request.id());
                effects.accept(new Effect.Refused(arrival.request));
            }
        }
    }

    private void onDeadline(Entry entry) {
        switch (entry.state) {
            case FROZEN -> {
                set(entry, State.LOCAL);
                effects.accept(new Effect.Stayed(entry.id));
            }
            case UNCONFIRMED -> set(entry, State.UNCONFIRMED, Deadline.CONFIRMATION);
            case LEAVING -> end(entry);
            default -> giveUp(entry);
        }
    }

    // Questions.

    public State state(ConnectionId id) {
        Entry entry = entries.get(id);
        return entry == null ? State.ENDED : entry.state;
    }

    public boolean has(State state) {
        return counts[state.ordinal()] > 0;
    }

    /** Those in a state that has a deadline. */
    public Stream<ConnectionId> waitingIn(State state) {
        return timedIn(state).stream().map(entry -> entry.id);
    }

    /** The names of the nodes that list participants. */
    public Stream<String> nodes() {
        return select(entry -> entry.state.isListed()).stream().map(entry -> requireNonNull(entry.node).node());
    }

    public boolean isListedBy(NodeLife node, ConnectionId id) {
        Entry entry = entries.get(id);
        return entry != null && entry.isListedBy(node.node());
    }

    /** Where a connection of this node has continued, before that connection has noticed. */
    public Optional<Location> successor(ConnectionId id) {
        Entry entry = entries.get(id);
        return entry == null || !entry.here || entry.node == null
                ? Optional.empty()
                : Optional.of(new Location(entry.node, entry.epoch));
    }

    public Stream<MemberMove.Expect> expected() {
        return arrivals.values().stream().map(Arrival::request);
    }

    public List<MemberMove.Expect> unaccepted() {
        return arrivals.values().stream().filter(arrival -> !arrival.accepted).map(Arrival::request).toList();
    }

    public boolean mayArrive(ConnectionId id) {
        Entry entry = entries.get(id);
        return arrivals.containsKey(id) && arrivals.get(id).accepted && (entry == null || !entry.here);
    }

    /** Whether somebody is on the way to this node or from it. */
    public boolean hasMigrations() {
        return !arrivals.isEmpty() || has(State.LEAVING);
    }

    // Transitions.

    private static boolean isStale(Entry entry, int epoch) {
        return entry.here && entry.node == null
                ? epoch <= entry.epoch || entry.state.isUnannounced()
                : epoch < entry.epoch && !entry.nodeRemoved;
    }

    private void takeHere(Entry entry, State state, int epoch) {
        locate(entry, null, epoch);
        entry.here = true;
        set(entry, state);
    }

    private void locate(Entry entry, @Nullable NodeLife node, int epoch) {
        if (entry.state == State.ORPHANED) {
            orphansDeadlineNanos = clock.getAsLong() + Deadline.TAKEOVER.nanos();
        }
        ended.remove(entry);
        entry.node = node;
        entry.epoch = epoch;
        entry.nodeRemoved = false;
    }

    /** A suspect has not turned up. It stays for as long as its packets arrive. */
    private void giveUp(Entry entry) {
        if (entry.here || entry.ordered || !isSending.test(entry.id)) {
            end(entry);
        } else {
            reportIfLost(entry);
            set(entry, State.SENDING, Deadline.MEDIA);
        }
    }

    private void end(Entry entry) {
        reportIfLost(entry);
        if (!entry.here) {
            effects.accept(new Effect.Left(entry.id));
        }
        retire(entry);
    }

    private void reportIfLost(Entry entry) {
        if (entry.nodeRemoved && entry.state != State.SENDING && entry.state != State.ENDED) {
            effects.accept(new Effect.Lost(entry.id, requireNonNull(entry.node)));
        }
    }

    /** Keeps the entry only if a stale listing with a lower epoch is possible, or it is still in use. */
    private void retire(Entry entry) {
        set(entry, State.ENDED);
        entry.ordered = false;
        if (entry.epoch == 0 || entry.nodeRemoved) {
            drop(entry);
        } else if (ended.add(entry) && ended.size() > MAX_ENDED) {
            drop(ended.iterator().next());
        }
    }

    private void drop(Entry entry) {
        ended.remove(entry);
        if (entry.state == State.ENDED && !entry.here) {
            entries.remove(entry.id, entry);
        }
    }

    private void set(Entry entry, State state, Deadline deadline) {
        set(entry, state);
        entry.deadlineNanos = clock.getAsLong() + deadline.nanos();
        timed.add(entry);
        wakeAt(entry.deadlineNanos);
    }

    private void set(Entry entry, State state) {
        State before = entry.state;
        entry.state = state;
        counts[before.ordinal()]--;
        counts[state.ordinal()]++;
        timed.remove(entry);
        if (before == State.LEAVING) {
            effects.accept(new Effect.Released(entry.id));
        }
    }

    private void wakeAt(long deadlineNanos) {
        if (wakeNanos.isEmpty() || deadlineNanos - wakeNanos.getAsLong() < 0) {
            wakeNanos = OptionalLong.of(deadlineNanos);
            effects.accept(new Effect.Wake(Duration.ofNanos(deadlineNanos - clock.getAsLong())));
        }
    }

    private boolean change(ConnectionId id, State from, Consumer<Entry> transition) {
        boolean applies = state(id) == from;
        if (applies) {
            transition.accept(entry(id));
        }
        return applies;
    }

    private Entry entry(ConnectionId id) {
        return entries.computeIfAbsent(id, Entry::new);
    }

    private List<Entry> timedIn(State state) {
        return has(state) ? timed.stream().filter(entry -> entry.state == state).toList() : List.of();
    }

    private List<Entry> select(Predicate<Entry> filter) {
        return entries.values().stream().filter(filter).toList();
    }
}

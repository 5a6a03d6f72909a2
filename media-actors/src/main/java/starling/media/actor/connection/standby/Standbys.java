package starling.media.actor.connection.standby;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRef;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.ControlQueue;
import starling.media.actor.command.MemberMove;
import starling.media.actor.command.NodeCommand;
import starling.media.actor.command.Takeovers;
import starling.media.actor.connection.standby.StandbyChannel.Entry;
import starling.media.channel.NodeLife;
import starling.media.members.EndLog;
import starling.media.members.EndOrder;
import starling.media.members.ModerationOrder;
import starling.media.move.MoveAnswer;
import starling.media.move.MoveForm;
import starling.media.move.MoveRequest;
import starling.media.move.Rules;
import starling.media.move.StandbyPort;
import starling.media.move.StandbyRequest;
import starling.media.port.Clocks;
import starling.media.port.ClusterPort;
import starling.media.port.ConnectionLimit;

/**
 * The table of this node's {@link StandbyActor}s, with their checkpoints. Bounded by the node's limit of connections. Thread safe.
 */
@NullMarked
public final class Standbys implements StandbyPort, Takeovers {
    /** Beyond this the oldest arrivals are forgotten, and a former owner that returns reports their end a second time. */
    private static final int MAX_ARRIVALS = 100_000;
    /** Of an appointment, and no failure of the standby. Nodes of b07657a0 use the same words. */
    static final String BUSY = "it is taking over the calls of a dead node";

    private final Clocks clocks;
    private final ConnectionLimit limit;
    private final Consumer<NodeCommand> nodeActor;
    private final EndLog orders;
    private final Map<ConnectionId, Entry> entries = new HashMap<>();
    private final Map<ChannelId, StandbyChannel> channels = new HashMap<>();
    private final Map<ConnectionId, Integer> arrivals = new LinkedHashMap<>();
    private final ControlQueue queue;
    private long takenOver;

    public Standbys(Clocks clocks, ConnectionLimit limit, Consumer<NodeCommand> nodeActor, EndLog orders) {
        this.orders = orders;
        this.queue = new ControlQueue(clocks.timers());
        this.clocks = clocks;
        this.limit = limit;
        this.nodeActor = nodeActor;
    }

    @Override
    public CompletionStage<MoveAnswer> answer(StandbyRequest request) {
        try {
            return answer(request, request.step() == StandbyRequest.Step.COPY
                    ? new StoredCheckpoint(request.body(), clocks.nanos())
                    : null);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.completedStage(MoveAnswer.refused(String.valueOf(e.getMessage())));
        }
    }

    private synchronized CompletionStage<MoveAnswer> answer(StandbyRequest request,
            @Nullable StoredCheckpoint checkpoint) {
        NodeCommand.StandBy asked = new NodeCommand.StandBy(request, new CompletableFuture<>());
        Entry entry = entries.get(request.connection());
        if (request.step() == StandbyRequest.Step.OPEN) {
            nodeActor.accept(asked);
        } else if (entry == null || entry.appointment != request.appointment()) {
            asked.reply().complete(MoveAnswer.refused("it is not the standby of this connection"));
        } else if (checkpoint != null && entry.orphaned) {
            // A confirmation would let the owner use the SRTP indices of the checkpoint that is being taken over.
            asked.reply().complete(MoveAnswer.refused("the cluster has removed the owner"));
        } else {
            if (checkpoint != null) {
                requireNonNull(channels.get(entry.channel())).store(entry, checkpoint);
                learn(entry.channel(), checkpoint.rules);
            }
            entry.actor.tell(asked);
            return request.step() == StandbyRequest.Step.RELEASE ? entry.released : asked.reply();
        }
        return asked.reply();
    }

    /** Called by the node's actor, which {@code start} needs. */
    public synchronized void open(NodeCommand.StandBy asked, ClusterPort cluster,
            Function<StandbyRequest.Opening, ActorRef<ConnectionCommand>> start) {
        StandbyRequest request = asked.request();
        Optional<String> refusal = refusal(request.connection()).or(cluster::refusesMoves);
        if (refusal.isPresent()) {
            asked.reply().complete(MoveAnswer.refused(refusal.get()));
            return;
        }
        StandbyRequest.Opening opening = MoveForm.OPENING.read(request.body());
        Entry entry = new Entry(request, opening, start.apply(opening), clocks.nanos());
        channels.computeIfAbsent(entry.channel(), any -> new StandbyChannel()).entries.add(entry);
        entries.put(request.connection(), entry);
        entry.actor.tell(asked);
    }

    private Optional<String> refusal(ConnectionId id) {
        if (entries.containsKey(id)) {
            return Optional.of("it still is the standby by an earlier appointment");
        }
        if (limit.expired() || limit.count() + entries.size() >= limit.max()) {
            return Optional.of("it has no room within its max_connections of " + limit.max());
        }
        return hasBacklog() ? Optional.of(BUSY) : Optional.empty();
    }

    /**
     * The cluster has removed a node: its connections are pending from now on. Returns the task that starts their takeovers, channel by channel and
     * senders first.
     *
     * @param isOpen whether this node has a local channel of that id
     */
    public synchronized Runnable orphan(NodeLife gone, Predicate<ChannelId> isOpen) {
        Map<ActorRef<ConnectionCommand>, ConnectionCommand> messages = new LinkedHashMap<>();
        channels.forEach((id, channel) -> {
            Supplier<MemberMove.Takeover> takeover = channel.takeover(gone, orders);
            boolean alone = channel.wasAlone(gone) && !isOpen.test(id);
            channel.entries.stream().filter(entry -> !entry.orphaned && entry.opening.owner().equals(gone))
                    .sorted(Comparator.comparing(entry -> entry.checkpoint == null || !entry.checkpoint.isSender()))
                    .forEach(entry -> messages.put(entry.actor,
                            orphan(entry, takeover, alone && channel.isCurrent(entry))));
        });
        return () -> messages.forEach(ActorRef::tell);
    }

    private ConnectionCommand orphan(Entry entry, Supplier<MemberMove.Takeover> takeover, boolean rulesKnown) {
        entry.orphaned = true;
        StoredCheckpoint own = entry.checkpoint;
        if (own == null) {
            return new ConnectionCommand.ShutDown();
        }
        List<EndOrder> missed = orders.ordersSince(entry.channel(), entry.openedNanos);
        // A terminated session must not be restored. The actor checks the other orders, because that needs its checkpoint.
        entry.pending = missed.stream()
                .noneMatch(order -> order.session().equals(Optional.of(entry.opening.connection().session())));
        // Counted before any actor runs. Otherwise the first takeovers would keep the dispatcher from the last ones' media.
        return new StandbyActor.Orphaned(own, takeover, missed, rulesKnown && own.hasTracks
                ? Optional.of(queue.add(ControlQueue.Kind.EARLY_MEDIA, () -> {}))
                : Optional.empty());
    }

    private synchronized List<Entry> pendingEntries(ChannelId id) {
        return Stream.ofNullable(channels.get(id)).flatMap(StandbyChannel::pending).toList();
    }

    @Override
    public Set<ConnectionId> pending(ChannelId id) {
        return pendingEntries(id).stream().map(entry -> entry.id).collect(Collectors.toSet());
    }

    @Override
    public Optional<MemberMove.Takeover> takeover(ChannelId id) {
        Optional<Supplier<MemberMove.Takeover>> found;
        synchronized (this) {
            found = Optional.ofNullable(channels.get(id)).flatMap(channel -> channel.pending().findFirst()
                    .map(entry -> channel.takeover(entry.opening.owner(), orders)));
        }
        return found.map(Supplier::get);
    }

    /** Whether an owner is missing from these memberships, but this node has not seen its removal. */
    public synchronized boolean awaitsRemoval(ChannelId id, Set<Long> memberships) {
        return !memberships.isEmpty()
                && Stream.ofNullable(channels.get(id)).flatMap(channel -> channel.entries.stream())
                        .anyMatch(entry -> !entry.orphaned && entry.checkpoint != null
                                && !memberships.contains(entry.opening.owner().incarnation()));
    }

    /** Ends the pending connections that the order selects; returns their number. */
    public int end(EndOrder order) {
        List<Entry> selected = pendingEntries(order.selection().channel()).stream()
                .filter(entry -> order.selection().connection().orElse(entry.id).equals(entry.id))
                .filter(entry -> entry.checkpoint != null && entry.checkpoint.isSelectedBy(order)).toList();
        selected.forEach(entry -> entry.actor.tell(ConnectionCommand.of(order)));
        return selected.size();
    }

    public synchronized void moderate(ModerationOrder order) {
        Optional.ofNullable(channels.get(order.channel())).ifPresent(channel -> channel.moderate(order));
        learn(order.channel(), new Rules(0, order.moderated().revision()));
    }

    @Override
    public synchronized void enforce(ChannelId channel, Rules rules) {
        learn(channel, rules);
    }

    private void learn(ChannelId id, Rules rules) {
        StandbyChannel channel = channels.get(id);
        if (channel != null && channel.learn(rules)) {
            channel.pending().filter(entry -> !channel.isCurrent(entry))
                    .forEach(entry -> entry.actor.tell(new StandbyActor.RulesChanged()));
        }
    }

    public boolean hasPending(ChannelId channel) {
        return !pendingEntries(channel).isEmpty();
    }

    /** Somebody needs the channel, so its first takeovers leave the queue. Completes when those have succeeded or failed. */
    public CompletionStage<Void> expedite(ChannelId channel) {
        List<Entry> first = pendingEntries(channel).stream().limit(ControlQueue.WINDOW).toList();
        first.forEach(entry -> entry.actor.tell(new StandbyActor.Needed()));
        return CompletableFuture.allOf(first.stream().map(entry -> entry.released).toArray(CompletableFuture[]::new));
    }

    @Override
    public synchronized void expedite(ConnectionId connection) {
        Entry entry = entries.get(connection);
        if (entry != null && entry.pending) {
            entry.actor.tell(new StandbyActor.Needed());
        }
    }

    /** Gives up the standby whose appointment has the number of this migration, and returns its actor, which is to receive the connection. */
    public synchronized Optional<ActorRef<ConnectionCommand>> promote(MoveRequest prepare) {
        Optional<Entry> promoted = Optional.ofNullable(entries.get(prepare.connection()))
                .filter(entry -> entry.appointment == prepare.move() && !entry.orphaned);
        promoted.ifPresent(entry -> remove(entry.id, entry.actor));
        return promoted.map(entry -> entry.actor);
    }

    /** This node was out of the cluster, so the owners have given it up. */
    public synchronized void rejoined() {
        List.copyOf(entries.values()).forEach(entry -> entry.actor.tell(new StandbyActor.Dismissed()));
    }

    /** Follows the connections that come and go, by a takeover or a migration. */
    public synchronized void moved(MemberMove step) {
        if (step instanceof MemberMove.Depart depart) {
            arrivals.remove(depart.moved().member().connectionId());
        } else if (step instanceof MemberMove.Arrive arrive) {
            ConnectionId id = arrive.moved().member().connectionId();
            arrivals.put(id, arrive.moved().belonging().moves());
            if (arrivals.size() > MAX_ARRIVALS) {
                arrivals.remove(arrivals.keySet().iterator().next());
            }
            if (remove(id, arrive.connection())) {
                takenOver++;
            }
        }
    }

    /** The actor is no standby any more; returns whether it was one. */
    public synchronized boolean remove(ConnectionId id, ActorRef<?> actor) {
        Entry entry = entries.get(id);
        if (entry == null || !entry.actor.equals(actor)) {
            return false;
        }
        entries.remove(id);
        channels.computeIfPresent(entry.channel(),
                (any, channel) -> channel.remove(entry) ? null : channel);
        entry.released.complete(arrivals.containsKey(id) ? MoveAnswer.refused("it has taken over") : MoveAnswer.DONE);
        return true;
    }

    @Override
    public synchronized Optional<Integer> arrivedEpoch(ConnectionId connection) {
        return Optional.ofNullable(arrivals.get(connection));
    }

    @Override
    public synchronized boolean isOrphaned(ConnectionId connection) {
        Entry entry = entries.get(connection);
        return entry != null && entry.orphaned;
    }

    @Override
    public synchronized Counts counts() {
        return new Counts((int) entries.values().stream().filter(entry -> entry.checkpoint != null).count(),
                takenOver);
    }

    @Override
    public boolean hasBacklog() {
        return queue.hasTakeoverBacklog();
    }

    @Override
    public ControlQueue queue() {
        return queue;
    }
}

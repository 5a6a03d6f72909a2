package starling.cluster.members;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ExtensibleBehavior;
import akka.actor.typed.Signal;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import starling.cluster.node.ProtocolLevel;
import starling.cluster.node.TaggedMessage;
import starling.core.id.ConnectionId;

/**
 * The sharded actor that answers where one connection is, and grants its migrations, one at a time (ADR 60). Nodes report its join,
 * arrivals and end. It stores nothing: the connection carries its epoch, so an entity that has missed a report recovers from the nodes.
 */
public final class ConnectionEntity extends ExtensibleBehavior<Object> {
    static final EntityTypeKey<Object> KEY = EntityTypeKey.create(Object.class, "connection");
    /** A grant that is not renewed ends. Shorter than a drain waits for a busy connection, so a lost {@link EndMove} closes no call. */
    static final Duration GRANT = Duration.ofSeconds(5);
    /** Idle time after which the entity checks that its connection still exists. Without a connection it stops after {@link #GRANT}. */
    static final Duration IDLE = Duration.ofMinutes(5);

    /**
     * Where a connection lives.
     *
     * @param epoch the number of its migrations; of two locations, the one with the higher epoch is current
     */
    public record Location(String node, int epoch) {}

    /** Asks for the connection's location. */
    public record Locate(ActorRef<Located> replyTo) implements TaggedMessage {}

    /**
     * @param location just confirmed by that node; empty if the connection was not found or a node did not answer
     * @param pending whether it has no node, but a standby may still take it over
     * @param gone whether all nodes have answered that they do not have it
     */
    public record Located(Optional<Location> location,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean pending,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean gone) implements TaggedMessage {
        static final Located NOWHERE = new Located(Optional.empty(), false, false);
        static final Located GONE = new Located(Optional.empty(), false, true);

        /** Combines the answers of two nodes. */
        Located merge(Located other) {
            Optional<Location> latest = Stream.concat(location.stream(), other.location.stream())
                    .max(Comparator.comparingInt(Location::epoch));
            return new Located(latest, latest.isEmpty() && (pending || other.pending), false);
        }
    }

    /** Nobody waits for one. */
    sealed interface Report extends TaggedMessage {
        @Override
        default ProtocolLevel needs() {
            return ProtocolLevel.TAKEOVERS;
        }
    }

    /** The connection has joined, migrated or been taken over. */
    public record Arrived(Location location) implements Report {}

    /** The connection has ended on that node. */
    public record Ended(String node) implements Report {}

    /**
     * Asks to migrate the connection if {@code from} is its current location. Sent again, it renews the grant.
     *
     * @param move identifies the attempt
     */
    public record BeginMove(long move, Location from, ActorRef<Decision> replyTo) implements TaggedMessage {}

    /** The answer to {@link BeginMove}. */
    public record Decision(Verdict verdict) implements TaggedMessage {}

    public enum Verdict {
        GRANTED,
        /** Another migration has the grant. */
        BUSY,
        /** The connection has left that location, or has ended. */
        STALE,
        /** The location cannot be recovered, because a node does not answer. */
        UNKNOWN
    }

    /** @param arrived the new location; empty if the migration failed */
    public record EndMove(long move, Optional<Location> arrived) implements TaggedMessage {}

    /** Asks the nodes for the connection. */
    interface Search {
        /**
         * @param expected asked first; all nodes are asked only if it does not have the connection
         * @return the location with the highest epoch, if any; fails if a node does not answer
         */
        CompletionStage<Located> find(ConnectionId connection, Optional<Location> expected);
    }

    private record Searched(Optional<Location> found, Runnable then) {}

    /** From the shard. Akka's default stop message needs an interceptor for each entity. */
    record Stop() {}

    private record GrantExpired(int renewal) {}

    private enum Timeout {
        IDLE
    }

    private final ActorContext<Object> context;
    private final ConnectionId id;
    private final Search search;
    private final Consumer<MembersActor.Command> members;
    private final ActorRef<ClusterSharding.ShardCommand> shard;
    /** Empty until recovered. */
    private Optional<Location> location = Optional.empty();
    private boolean ended;
    private int renewals;
    private OptionalLong granted = OptionalLong.empty();
    /** Attempts that wait for the recovery. One that ends meanwhile must get no grant, which would block its retry. */
    private final Collection<Long> undecided = new ArrayList<>();

    private ConnectionEntity(ActorContext<Object> context, ConnectionId id, Search search,
            Consumer<MembersActor.Command> members, ActorRef<ClusterSharding.ShardCommand> shard) {
        this.context = context;
        this.id = id;
        this.search = search;
        this.members = members;
        this.shard = shard;
        context.setReceiveTimeout(GRANT, Timeout.IDLE);
    }

    /** @param members the {@link MembersActor} of the entity's node */
    static Behavior<Object> create(ConnectionId id, Search search, Consumer<MembersActor.Command> members,
            ActorRef<ClusterSharding.ShardCommand> shard) {
        return Behaviors.setup(context -> new ConnectionEntity(context, id, search, members, shard));
    }

    /** A receive builder would allocate a list of handlers for each connection. */
    @Override
    public Behavior<Object> receive(TypedActorContext<Object> unused, Object message) {
        if (message instanceof Arrived arrived) {
            return onArrived(arrived.location());
        } else if (message instanceof Ended end) {
            return onEnded(end);
        } else if (message instanceof Locate locate) {
            return confirm(locate.replyTo()::tell);
        } else if (message instanceof BeginMove begin) {
            return onBeginMove(begin);
        } else if (message instanceof EndMove end) {
            return onEndMove(end);
        } else if (message instanceof Searched searched) {
            return onSearched(searched);
        } else if (message instanceof GrantExpired expired) {
            return expired.renewal() == renewals ? release() : this;
        } else if (message instanceof MembersActor.Command question) {
            return onLegacyQuestion(question);
        } else if (message instanceof Stop) {
            return Behaviors.stopped();
        }
        return message == Timeout.IDLE ? onIdle() : Behaviors.unhandled();
    }

    @Override
    public Behavior<Object> receiveSignal(TypedActorContext<Object> unused, Signal signal) {
        return Behaviors.unhandled();
    }

    private Behavior<Object> onArrived(Location there) {
        advance(there);
        if (ended && location.equals(Optional.of(there))) { // the end was that of an older copy on the same node
            markEnded(false);
        }
        return this;
    }

    /** A former owner may end its copy of a connection that continues elsewhere. */
    private Behavior<Object> onEnded(Ended end) {
        if (location.filter(known -> known.node().equals(end.node())).isPresent()) {
            markEnded(true);
        }
        return this;
    }

    private void markEnded(boolean hasEnded) {
        ended = hasEnded;
        context.setReceiveTimeout(ended ? GRANT : IDLE, Timeout.IDLE);
    }

    /** The report of an end can be lost, and a node that dies sends none. */
    private Behavior<Object> onIdle() {
        return location.isEmpty() || ended ? passivate() : confirm(answer -> {
            if (answer.location().isEmpty() && !answer.pending()) {
                passivate();
            }
        });
    }

    /** Confirms even a known location, because reports are delayed. A reported end proves nothing: it may be that of a former node's copy. */
    private Behavior<Object> confirm(Consumer<Located> answer) {
        if (ended) {
            answer.accept(Located.NOWHERE);
            return this;
        }
        context.pipeToSelf(search.find(id, location), (found, silence) -> {
            Located confirmed = silence == null ? found : Located.NOWHERE;
            return new Searched(confirmed.location(), () -> answer
                    .accept(confirmed.location().isEmpty() || confirmed.location().equals(location)
                            ? confirmed
                            : Located.NOWHERE));
        });
        return this;
    }

    private Behavior<Object> onBeginMove(BeginMove begin) {
        if (location.isPresent()) {
            decide(begin);
        } else {
            if (!undecided.contains(begin.move())) {
                undecided.add(begin.move());
            }
            context.pipeToSelf(search.find(id, Optional.empty()),
                    (found, silence) -> new Searched(silence == null ? found.location() : Optional.empty(), () -> {
                        if (undecided.remove(begin.move()) && silence == null) {
                            decide(begin);
                        } else {
                            begin.replyTo().tell(new Decision(Verdict.UNKNOWN));
                        }
                    }));
        }
        return this;
    }

    private void decide(BeginMove begin) {
        advance(begin.from());
        Verdict verdict;
        if (ended || !location.equals(Optional.of(begin.from()))) {
            verdict = Verdict.STALE;
        } else if (granted.orElse(begin.move()) != begin.move()) {
            verdict = Verdict.BUSY;
        } else {
            verdict = Verdict.GRANTED;
            granted = OptionalLong.of(begin.move());
            context.scheduleOnce(GRANT, context.getSelf(), new GrantExpired(++renewals));
        }
        begin.replyTo().tell(new Decision(verdict));
    }

    private Behavior<Object> onEndMove(EndMove end) {
        undecided.remove(end.move());
        // An entity that has not recovered cannot tell whether the connection has migrated again since.
        end.arrived().filter(any -> location.isPresent()).ifPresent(this::advance);
        return granted.equals(OptionalLong.of(end.move())) ? release() : this;
    }

    private Behavior<Object> onSearched(Searched searched) {
        searched.found().ifPresent(this::advance);
        searched.then().run();
        return this;
    }

    /** The only place that changes the location. A higher epoch proves that the granted migration is over. */
    private void advance(Location next) {
        if (location.filter(known -> known.epoch() >= next.epoch()).isEmpty()) {
            location = Optional.of(next);
            release();
            markEnded(false);
        }
    }

    private Behavior<Object> release() {
        granted = OptionalLong.empty();
        return this;
    }

    /** Nodes of the previous release reach a connection's first node through its entity. */
    private Behavior<Object> onLegacyQuestion(MembersActor.Command question) {
        members.accept(question);
        return location.isEmpty() ? passivate() : this;
    }

    private Behavior<Object> passivate() {
        shard.tell(new ClusterSharding.Passivate<>(context.getSelf()));
        return this;
    }
}

package starling.cluster.members;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import starling.cluster.node.TaggedMessage;

/**
 * The sharded actor that owns one connection's {@link Location} and grants its migrations, one at a time (ADR 60). It starts on demand and stores
 * nothing: the connection carries its epoch, so a new entity recovers the location from the nodes.
 */
public final class ConnectionEntity extends AbstractBehavior<Object> {
    static final EntityTypeKey<Object> KEY = EntityTypeKey.create(Object.class, "connection");
    /** A grant that is not renewed ends. Shorter than a drain waits for a busy connection, so a lost {@link EndMove} closes no call. */
    static final Duration GRANT = Duration.ofSeconds(5);
    /** Idle time after which the entity of a migrated connection stops. Any other stops after {@link #GRANT}. */
    static final Duration IDLE = Duration.ofMinutes(5);

    /**
     * Where a connection lives.
     *
     * @param epoch the number of its migrations; of two locations, the one with the higher epoch is current
     */
    public record Location(String node, int epoch) {}

    /** Asks for the connection's location. */
    public record Locate(ActorRef<Located> replyTo) implements TaggedMessage {}

    /** @param location just confirmed by that node; empty if the connection was not found or a node did not answer */
    public record Located(Optional<Location> location) implements TaggedMessage {}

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
        /** The connection has left that location. */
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
        CompletionStage<Optional<Location>> find(Optional<Location> expected);
    }

    private record Searched(Optional<Location> found, Runnable then) {}

    private enum Timeout {
        GRANT, IDLE
    }

    private final TimerScheduler<Object> timers;
    private final Search search;
    private final Consumer<MembersActor.Command> members;
    private final ActorRef<ClusterSharding.ShardCommand> shard;
    /** Empty until recovered. */
    private Optional<Location> location = Optional.empty();
    private OptionalLong granted = OptionalLong.empty();
    /** Attempts that wait for the recovery. One that ends meanwhile must get no grant, which would block its retry. */
    private final Set<Long> undecided = new HashSet<>();

    private ConnectionEntity(ActorContext<Object> context, TimerScheduler<Object> timers, Search search,
            Consumer<MembersActor.Command> members, ActorRef<ClusterSharding.ShardCommand> shard) {
        super(context);
        this.timers = timers;
        this.search = search;
        this.members = members;
        this.shard = shard;
        context.setReceiveTimeout(GRANT, Timeout.IDLE);
    }

    /** @param members the {@link MembersActor} of the entity's node */
    static Behavior<Object> create(Search search, Consumer<MembersActor.Command> members,
            ActorRef<ClusterSharding.ShardCommand> shard) {
        return Behaviors.setup(context -> Behaviors
                .withTimers(timers -> new ConnectionEntity(context, timers, search, members, shard)));
    }

    @Override
    public Receive<Object> createReceive() {
        return newReceiveBuilder()
                .onMessage(Locate.class, this::onLocate)
                .onMessage(BeginMove.class, this::onBeginMove)
                .onMessage(EndMove.class, this::onEndMove)
                .onMessage(Searched.class, this::onSearched)
                .onMessage(MembersActor.Command.class, this::onLegacyQuestion)
                .onMessageEquals(Timeout.GRANT, this::release)
                .onMessageEquals(Timeout.IDLE, this::passivate)
                .build();
    }

    /** Confirms even a known location: nobody reports a connection's end, nor a migration that could not reach the entity. */
    private Behavior<Object> onLocate(Locate locate) {
        getContext().pipeToSelf(search.find(location), (found, silence) -> {
            Optional<Location> confirmed = silence == null ? found : Optional.empty();
            return new Searched(confirmed,
                    () -> locate.replyTo().tell(new Located(confirmed.equals(location) ? location : Optional.empty())));
        });
        return this;
    }

    private Behavior<Object> onBeginMove(BeginMove begin) {
        if (location.isPresent()) {
            decide(begin);
        } else {
            undecided.add(begin.move());
            getContext().pipeToSelf(search.find(Optional.empty()),
                    (found, silence) -> new Searched(silence == null ? found : Optional.empty(), () -> {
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
        if (!location.equals(Optional.of(begin.from()))) {
            verdict = Verdict.STALE;
        } else if (granted.orElse(begin.move()) != begin.move()) {
            verdict = Verdict.BUSY;
        } else {
            verdict = Verdict.GRANTED;
            granted = OptionalLong.of(begin.move());
            timers.startSingleTimer(Timeout.GRANT, GRANT);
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
            getContext().setReceiveTimeout(next.epoch() > 0 ? IDLE : GRANT, Timeout.IDLE);
        }
    }

    private Behavior<Object> release() {
        granted = OptionalLong.empty();
        timers.cancel(Timeout.GRANT);
        return this;
    }

    /** Nodes of the previous release reach a connection's first node through its entity. */
    private Behavior<Object> onLegacyQuestion(MembersActor.Command question) {
        members.accept(question);
        return location.isEmpty() ? passivate() : this;
    }

    private Behavior<Object> passivate() {
        shard.tell(new ClusterSharding.Passivate<>(getContext().getSelf()));
        return this;
    }
}

package starling.media.actor.connection.standby;

import akka.actor.typed.ActorRef;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.MemberMove;
import starling.media.channel.FeatureState;
import starling.media.channel.NodeLife;
import starling.media.channel.StateMessages;
import starling.media.members.EndLog;
import starling.media.members.ModerationOrder;
import starling.media.move.ChannelCopy;
import starling.media.move.MoveAnswer;
import starling.media.move.Rules;
import starling.media.move.StandbyRequest;

/** The standbys that this node holds in one channel. Guarded by {@link Standbys}. */
@NullMarked
final class StandbyChannel {
    /** One standby. It is <em>pending</em> from its owner's removal until it takes over or ends. */
    static final class Entry {
        final ConnectionId id;
        final long appointment;
        final StandbyRequest.Opening opening;
        final ActorRef<ConnectionCommand> actor;
        final long openedNanos;
        final CompletableFuture<MoveAnswer> released = new CompletableFuture<>();
        @Nullable
        StoredCheckpoint checkpoint;
        boolean orphaned;
        boolean pending;

        Entry(StandbyRequest request, StandbyRequest.Opening opening, ActorRef<ConnectionCommand> actor,
                long nowNanos) {
            this.id = request.connection();
            this.appointment = request.appointment();
            this.opening = opening;
            this.actor = actor;
            this.openedNanos = nowNanos;
        }

        ChannelId channel() {
            return opening.connection().channel();
        }
    }

    /**
     * The checkpoints that restore the channel of one owner. They outlast their connections, because the others may be older.
     *
     * @param carrier the newest with the whole copy; the owner refreshes those at every change of the channel
     */
    private record Copies(StoredCheckpoint newest, StoredCheckpoint carrier) {
        Copies with(StoredCheckpoint next) {
            return new Copies(next, next.isCarrier || !carrier.isCarrier ? next : carrier);
        }

        /** A change can reach the standby with another checkpoint first, but that one may also be late. */
        ChannelCopy read() {
            ChannelCopy copy = carrier.read().channel();
            for (FeatureState state : newest.read().channel().states()) {
                copy = copy.with(state);
            }
            return copy;
        }
    }

    final Set<Entry> entries = new LinkedHashSet<>(2);
    private final Map<NodeLife, Copies> copies = new HashMap<>(2);
    /** Confirmed to the caller, so it must hold even if the owner dies before its next checkpoint. */
    private Optional<ModerationOrder> moderation = Optional.empty();
    /** The newest that any checkpoint, order or local channel has shown. */
    private Rules rules = Rules.NONE;

    void store(Entry entry, StoredCheckpoint checkpoint) {
        entry.checkpoint = checkpoint;
        copies.merge(entry.opening.owner(), new Copies(checkpoint, checkpoint), (known, any) -> known.with(checkpoint));
    }

    /** Returns whether it was the last one. */
    boolean remove(Entry entry) {
        entries.remove(entry);
        NodeLife owner = entry.opening.owner();
        if (entries.stream().noneMatch(other -> other.opening.owner().equals(owner))) {
            copies.remove(owner);
        }
        return entries.isEmpty();
    }

    /** Returns whether they are news. */
    boolean learn(Rules seen) {
        Rules before = rules;
        rules = rules.max(seen);
        return !rules.equals(before);
    }

    boolean isCurrent(Entry entry) {
        return entry.checkpoint != null && entry.checkpoint.rules.equals(rules);
    }

    /** Whether that owner had all of the channel, so that no other node can have changed its rules. */
    boolean wasAlone(NodeLife owner) {
        return Optional.ofNullable(copies.get(owner)).filter(known -> known.newest().alone && known.carrier().alone)
                .isPresent();
    }

    void moderate(ModerationOrder order) {
        if (moderation.filter(known -> known.session().equals(order.session())
                && known.moderated().revision() > order.moderated().revision()).isEmpty()) {
            moderation = Optional.of(order);
        }
    }

    Stream<Entry> pending() {
        return entries.stream().filter(entry -> entry.pending);
    }

    /** The channel as that owner had it. The supplier parses it, so call that outside the lock. */
    Supplier<MemberMove.Takeover> takeover(NodeLife owner, EndLog orders) {
        Optional<ModerationOrder> confirmed = moderation;
        Optional<Copies> known = Optional.ofNullable(copies.get(owner));
        return () -> {
            ChannelCopy copy = known.orElseThrow().read();
            StoredCheckpoint carrier = known.orElseThrow().carrier();
            return new MemberMove.Takeover(owner, confirmed.filter(order -> order.session().equals(copy.session()))
                    .map(order -> copy.with(StateMessages.state(order.moderated()))).orElse(copy),
                    orders.ordersSince(carrier.read().connection().member().channelId(),
                            carrier.receivedNanos));
        };
    }
}

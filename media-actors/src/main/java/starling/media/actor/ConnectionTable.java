package starling.media.actor;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.media.TransportKind;
import starling.core.member.Member;
import starling.core.member.NotifyMetadata;
import starling.media.actor.branch.ChannelTable;
import starling.media.actor.branch.SessionTally;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.MemberMove;
import starling.media.actor.roster.Deadline;
import starling.media.members.MemberSelection;
import starling.media.move.Belonging;
import starling.media.move.MoveAnswer;
import starling.media.move.MoveRequest;
import starling.media.port.Clocks;
import starling.media.port.MovedConnection;
import starling.media.port.NodeEvents;
import starling.media.port.RtcReport;
import starling.media.port.SignalingSocket;

/**
 * The connections of this node, one entry for each, bounded by its limit of connections. {@link NodeActor} adds and removes them, and any thread may read:
 * API calls do not wait for a local channel.
 */
@NullMarked
final class ConnectionTable implements NodeEvents {

    /** Operations wait this long for a frozen participant. Only a silent node makes a handover take longer. */
    private static final Duration HANDOVER_WAIT = Duration.ofSeconds(3);
    /** Keys of the migration state. */
    private static final String CREATED = "registry.created";
    private static final String RTC_STATS = "registry.rtc-stats";

    /**
     * A connection that has entered its channel.
     *
     * @param created when its media was connected; empty before
     */
    record Row(Member member, String name, Instant joined, Optional<Instant> created, int epoch) {
        Row(Member member, Instant joined, Optional<Instant> created, int epoch) {
            this(member, member.name(), joined, created, epoch);
        }
    }

    /** A change now would not migrate with the participant. */
    private record Freeze(Instant until, CompletableFuture<Boolean> over) {}

    private record Waiting(ConnectionCommand.MoveStep step, Supplier<ActorRef<ConnectionCommand>> start) {}

    private static final class Entry {
        final ActorRef<ConnectionCommand> actor;
        /** Of a WHIP or WHEP client. */
        final @Nullable SignalingSocket resource;
        /** That it is in, or expected in. */
        @Nullable
        ChannelId channel;
        /** Changed under the entry's lock. */
        volatile @Nullable Row row;
        volatile @Nullable Freeze freeze;
        /** It has ended, and reports that when its standby is released. */
        volatile boolean unlisted;
        /** The migration by which it is about to arrive. */
        OptionalLong attempt = OptionalLong.empty();
        /** The first step of a later migration. It waits for this entry's end, because media loops and channels know a connection by its id alone. */
        @Nullable
        Waiting next;

        Entry(ActorRef<ConnectionCommand> actor, @Nullable SignalingSocket resource) {
            this.actor = actor;
            this.resource = resource;
        }
    }

    final RtcStatsTable rtcStats = new RtcStatsTable();
    private final Clocks clocks;
    private final ChannelTable channels;
    private final Map<ConnectionId, Entry> entries = new ConcurrentHashMap<>();
    private final Map<ChannelId, Map<ConnectionId, Entry>> byChannel = new ConcurrentHashMap<>();

    ConnectionTable(Clocks clocks, ChannelTable channels) {
        this.clocks = clocks;
        this.channels = channels;
    }

    void opened(ConnectionId id, ActorRef<ConnectionCommand> actor, SignalingSocket socket) {
        entries.put(id, new Entry(actor, socket.offers() ? socket : null));
    }

    /** Takes {@code PREPARE} or {@code CANCEL}. An attempt whose cancellation was lost makes way for the next one. */
    void prepare(ConnectionCommand.MoveStep step, Supplier<ActorRef<ConnectionCommand>> start) {
        ConnectionId id = step.request().connection();
        long move = step.request().move();
        Entry entry = entries.get(id);
        if (step.request().step() == MoveRequest.Step.CANCEL) {
            if (entry != null && entry.next != null && entry.next.step.request().move() == move) {
                replaceNext(entry, null);
            } else if (entry != null && entry.attempt.equals(OptionalLong.of(move))) {
                cancelAttempt(id, entry);
            }
            step.reply().complete(MoveAnswer.DONE);
        } else if (entry != null && entry.row != null && entry.freeze == null) {
            step.reply().complete(MoveAnswer.refused("it has the connection already"));
        } else if (entry != null && (entry.attempt.isPresent() || entry.channel != null)) {
            replaceNext(entry, new Waiting(step, start));
            cancelAttempt(id, entry);
        } else {
            entry = entryOf(id, start.get());
            entry.attempt = OptionalLong.of(move);
            entry.actor.tell(step);
        }
    }

    private static void cancelAttempt(ConnectionId id, Entry entry) {
        entry.attempt.ifPresent(move -> entry.actor.tell(new ConnectionCommand.MoveStep(
                new MoveRequest(id, move, MoveRequest.Step.CANCEL, 0, new byte[0]), new CompletableFuture<>())));
    }

    private static void replaceNext(Entry entry, @Nullable Waiting next) {
        if (entry.next != null) {
            entry.next.step.reply().complete(MoveAnswer.refused("it does not expect the connection by this move"));
        }
        entry.next = next;
    }

    void expected(MemberMove.Expect expect) {
        index(expect.id(), entryOf(expect.id(), expect.connection()), expect.channel());
    }

    /** Ignored if the connection has ended meanwhile. */
    void joined(Member member) {
        Entry entry = entries.get(member.connectionId());
        if (entry != null) {
            entry.row = new Row(member, clocks.instant(), Optional.empty(), 0);
            index(member.connectionId(), entry, member.channelId());
        }
    }

    @Override
    public void connectionCreated(Member member, SessionId session, TransportKind transport, long setupNanos) {
        Entry entry = entries.get(member.connectionId());
        if (entry == null) {
            return;
        }
        synchronized (entry) {
            Row row = entry.row;
            if (row != null && row.created().isEmpty()) {
                entry.row = new Row(row.member(), row.name(), row.joined(), Optional.of(clocks.instant()), 0);
                tally(member.channelId(), SessionTally::connected);
            }
        }
    }

    void arrived(MemberMove.Arrive arrive) {
        Member member = arrive.moved().member();
        Belonging state = arrive.moved().belonging();
        Instant created = Optional.ofNullable(state.luggage().get(CREATED)).map(Instant::parse)
                .orElseGet(() -> clocks.instant().minusMillis(state.ageMillis()));
        Entry entry = entryOf(member.connectionId(), arrive.connection());
        entry.attempt = OptionalLong.empty();
        replaceNext(entry, null);
        entry.row = new Row(member, created, Optional.of(created), state.moves());
        index(member.connectionId(), entry, member.channelId());
        Optional.ofNullable(state.luggage().get(RTC_STATS))
                .ifPresent(packed -> rtcStats.unpack(member.connectionId(), packed));
        tally(member.channelId(), tally -> tally.arrived(state.ties().share()));
    }

    void freeze(ConnectionId id) {
        Entry entry = entries.get(id);
        if (entry != null) {
            synchronized (entry) { // an edit that is under way reaches the local channel first
                entry.freeze = new Freeze(clocks.instant().plus(Deadline.FREEZE.duration()),
                        clocks.timers().completeOnTimeout(new CompletableFuture<>(), false, HANDOVER_WAIT));
            }
        }
    }

    void stayed(ConnectionId id) {
        Entry entry = entries.get(id);
        Freeze freeze = entry == null ? null : entry.freeze;
        if (entry != null && freeze != null) {
            entry.freeze = null;
            replaceNext(entry, null);
            freeze.over().complete(true);
        }
    }

    /** Its actor remains until the other nodes know where it is. */
    void departed(MovedConnection moved) {
        vacate(moved.member().connectionId(), tally -> tally.departed(moved.belonging().ties().share()))
                .ifPresent(next -> prepare(next.step, next.start));
    }

    void unlist(ConnectionId id) {
        Optional.ofNullable(entries.get(id)).ifPresent(entry -> entry.unlisted = true);
    }

    /** Returns the channel that it was in, or expected in. Changes nothing if the connection has come back with another actor. */
    Optional<ChannelId> ended(ConnectionId id, ActorRef<?> actor) {
        Entry entry = entries.get(id);
        if (entry == null || !entry.actor.equals(actor)) {
            return Optional.empty();
        }
        Optional<ChannelId> channel = Optional.ofNullable(entry.channel);
        Optional<Waiting> next = vacate(id, SessionTally::left);
        entries.remove(id);
        next.ifPresent(waiting -> prepare(waiting.step, waiting.start));
        return channel;
    }

    /** Takes it out of its channel. Returns the migration that has waited for that. */
    private Optional<Waiting> vacate(ConnectionId id, Consumer<SessionTally> count) {
        Entry entry = entries.get(id);
        if (entry == null) {
            return Optional.empty();
        }
        Optional<Waiting> next = Optional.ofNullable(entry.next);
        entry.next = null;
        synchronized (entry) {
            Optional.ofNullable(entry.row).filter(row -> row.created().isPresent())
                    .ifPresent(row -> tally(row.member().channelId(), count));
            entry.row = null;
        }
        if (entry.channel != null) {
            byChannel.computeIfPresent(entry.channel,
                    (any, others) -> others.remove(id) != null && others.isEmpty() ? null : others);
            entry.channel = null;
        }
        rtcStats.remove(id);
        stayed(id);
        return next;
    }

    private Entry entryOf(ConnectionId id, ActorRef<ConnectionCommand> actor) {
        Entry entry = entries.get(id);
        if (entry == null || !entry.actor.equals(actor)) {
            entry = new Entry(actor, null);
            entry.next = vacate(id, SessionTally::left).orElse(null);
            entries.put(id, entry);
        }
        return entry;
    }

    private void index(ConnectionId id, Entry entry, ChannelId channel) {
        entry.channel = channel;
        byChannel.computeIfAbsent(channel, any -> new ConcurrentHashMap<>()).put(id, entry);
    }

    private void tally(ChannelId channel, Consumer<SessionTally> change) {
        channels.row(channel).ifPresent(row -> change.accept(row.tally()));
    }

    /** Changes the notify metadata of a connected participant. The local channel gets the changes in their order. */
    NotifyMetadata.Outcome editMetadata(ChannelId channel, ConnectionId id, NotifyMetadata.Edit edit) {
        Entry entry = in(channel).get(id);
        if (entry == null) {
            return new NotifyMetadata.NoConnection();
        }
        synchronized (entry) {
            Row row = entry.row;
            Freeze freeze = entry.freeze;
            if (row == null || row.created().isEmpty()
                    || (freeze != null && clocks.instant().isBefore(freeze.until()))) {
                return new NotifyMetadata.NoConnection();
            }
            NotifyMetadata.Outcome outcome = NotifyMetadata.apply(row.member().notifyMetadata(), edit);
            if (outcome instanceof NotifyMetadata.Done done) {
                channels.tell(channel, new BranchCommand.MetadataChanged(id, done.metadata()));
                entry.row = new Row(row.member().withNotifyMetadata(done.metadata()), row.joined(), row.created(),
                        row.epoch());
            }
            return outcome;
        }
    }

    /** Called by the connection's own actor, so not after its end. */
    @Override
    public void rtcReported(RtcReport report) {
        rtcStats.put(report.member().connectionId(), report.at(), report.stats());
    }

    @Override
    public Map<String, String> luggage(ConnectionId id) {
        Map<String, String> state = new HashMap<>();
        row(id).flatMap(Row::created).ifPresent(created -> state.put(CREATED, created.toString()));
        rtcStats.pack(id).ifPresent(packed -> state.put(RTC_STATS, packed));
        return state;
    }

    /** Completes when a frozen participant has stayed or gone. Callers that had to wait do not continue on the node actor's thread. */
    CompletionStage<?> afterMove(ConnectionId id) {
        return Optional.ofNullable(entries.get(id)).map(entry -> entry.freeze).map(Freeze::over)
                .filter(over -> !over.isDone())
                .map(over -> over.thenApplyAsync(inTime -> inTime, clocks.timers().background()))
                .orElseGet(() -> CompletableFuture.completedFuture(true));
    }

    Optional<ActorRef<ConnectionCommand>> actor(ConnectionId id) {
        return Optional.ofNullable(entries.get(id)).map(entry -> entry.actor);
    }

    /** The actors of all connections, including those that have not sent {@code connect} yet. */
    List<ActorRef<ConnectionCommand>> actors() {
        return entries.values().stream().map(entry -> entry.actor).toList();
    }

    /** The connections that are in the channel or expected there. */
    Set<ConnectionId> occupants(ChannelId channel) {
        return in(channel).keySet();
    }

    /** Returns false if the connection is not here. */
    boolean tell(ConnectionId id, ConnectionCommand message) {
        Optional<ActorRef<ConnectionCommand>> actor = actor(id);
        actor.ifPresent(found -> found.tell(message));
        return actor.isPresent();
    }

    Optional<SignalingSocket> resource(ConnectionId id) {
        return Optional.ofNullable(entries.get(id)).map(entry -> entry.resource);
    }

    Optional<Row> row(ConnectionId id) {
        return Optional.ofNullable(entries.get(id)).map(entry -> entry.row);
    }

    /** Of one channel, or of all. */
    Stream<Row> rows(Optional<ChannelId> channel) {
        return channel.map(this::in).orElse(entries).values().stream().flatMap(entry -> Stream.ofNullable(entry.row));
    }

    Stream<ConnectionId> selected(MemberSelection selection) {
        return rows(Optional.of(selection.channel())).map(Row::member).filter(selection::selects)
                .map(Member::connectionId);
    }

    boolean isUnlisted(ConnectionId id) {
        return Optional.ofNullable(entries.get(id)).filter(entry -> entry.unlisted).isPresent();
    }

    private Map<ConnectionId, Entry> in(ChannelId channel) {
        return byChannel.getOrDefault(channel, Map.of());
    }
}

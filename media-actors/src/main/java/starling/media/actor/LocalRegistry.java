package starling.media.actor;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import starling.core.health.RelayLoss;
import starling.core.health.Review;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.json.JsonText;
import starling.core.media.TransportKind;
import starling.core.member.CloseReason;
import starling.core.member.Member;
import starling.core.member.NotifyMetadata;
import starling.media.actor.branch.BranchRegister;
import starling.media.actor.branch.LostParticipants;
import starling.media.actor.branch.SessionTally;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.MemberMove;
import starling.media.actor.command.NodeCommand;
import starling.media.actor.command.StreamChange;
import starling.media.actor.connection.standby.Standbys;
import starling.media.channel.HubNews;
import starling.media.channel.NodeLife;
import starling.media.engine.MediaNode;
import starling.media.members.ChoiceCall;
import starling.media.members.ConnectionHistory;
import starling.media.members.ConnectionRtcStats;
import starling.media.members.ConnectionStats;
import starling.media.members.EncodingWish;
import starling.media.members.Examined;
import starling.media.members.ExaminedChannel;
import starling.media.members.ListedChannel;
import starling.media.members.ListedConnection;
import starling.media.members.ListedSession;
import starling.media.members.LocalRequest;
import starling.media.members.MemberMetadata;
import starling.media.members.MemberPort;
import starling.media.members.MemberSelection;
import starling.media.members.PastCalls;
import starling.media.members.PictureWish;
import starling.media.members.RtcStatsPage;
import starling.media.move.Belonging;
import starling.media.move.MovePort;
import starling.media.port.Branch;
import starling.media.port.BranchPort;
import starling.media.port.Clocks;
import starling.media.port.NodeEvents;
import starling.media.port.ResourceAnswer;
import starling.media.port.ResourceRequest;
import starling.media.port.RtcReport;
import starling.media.port.SignalingSocket;
import starling.media.port.Timers;

/** Which connections and branches live on this node; written by their actors, read from any thread. */
public final class LocalRegistry implements BranchPort, MemberPort, BranchRegister, NodeEvents {
    /** Copies of ten thousand histories at once would outlive a collection, and fill the heap minute by minute. */
    private static final int REVIEWED_AT_ONCE = 100;

    /** An actor answers at once; one that has just ended does not. */
    private static final Duration ENDED = Duration.ofSeconds(3);

    /** In the luggage of a member that moves. */
    private static final String CREATED = "registry.created";
    private static final String RTC_STATS = "registry.rtc-stats";

    private final InstantSource clock;
    private final Timers timers;
    private final Map<ConnectionId, ActorRef<ConnectionCommand>> connections = new ConcurrentHashMap<>();
    /** Of clients without a WebSocket. */
    private final Map<ConnectionId, SignalingSocket> resources = new ConcurrentHashMap<>();
    private final MemberTable members = new MemberTable();
    private final RtcStatsTable rtcStats = new RtcStatsTable();
    private final Map<ChannelId, Local> branches = new ConcurrentHashMap<>();
    private final MoveWaits waits;
    private volatile Optional<ActorRef<NodeCommand>> node = Optional.empty();
    private final LocalMoves moves;
    private volatile MediaNode media;
    private final Map<Class<?>, Object> services = new ConcurrentHashMap<>();
    private final Set<ConnectionId> unlisted = ConcurrentHashMap.newKeySet();
    private final LostParticipants lost = new LostParticipants();
    private volatile PastCalls past = PastCalls.NONE;

    private record Local(Branch branch, ActorRef<BranchCommand> actor, SessionTally tally) {}

    public LocalRegistry(Clocks clocks) {
        clock = clocks.ofDay();
        timers = clocks.timers();
        waits = new MoveWaits(timers);
        moves = new LocalMoves(id -> Optional.ofNullable(connections.get(id)), members, this::receive, timers);
    }

    void nodeStarted(ActorRef<NodeCommand> actor, MediaNode mediaOfNode) {
        node = Optional.of(actor);
        media = mediaOfNode;
    }

    /** Makes a service of this node available to operations, under the type of its port. */
    public <S> void provide(Class<S> port, S service) {
        services.put(port, service);
    }

    @Override
    public <S> Optional<S> service(Class<S> port) {
        return Optional.ofNullable(port.cast(services.get(port)));
    }

    void connectionStarted(ConnectionId id, ActorRef<ConnectionCommand> actor, SignalingSocket socket) {
        connections.put(id, actor);
        if (socket.offers()) {
            resources.put(id, socket);
        }
    }

    /** One that is to come from another node; it may have been here, and its actor of then not have ended. */
    void connectionExpected(ConnectionId id, ActorRef<ConnectionCommand> actor) {
        if (members.channelOf(id).isEmpty()) {
            connections.put(id, actor);
        }
    }

    /** As {@link #connectionGone(ConnectionId)}, unless the connection has another actor by now. */
    Optional<ChannelId> connectionGone(ConnectionId id, ActorRef<?> actor) {
        Optional<ChannelId> channel = actor.equals(connections.get(id)) ? connectionGone(id) : Optional.empty();
        moves.gone(actor);
        return channel;
    }

    /** The branch has been told of a step, too: operations that have waited for it come behind it there. */
    void passedOn(MemberMove step) {
        if (step instanceof MemberMove.Stay stay) {
            waits.end(stay.id());
        } else if (step instanceof MemberMove.Depart depart) {
            waits.end(depart.moved().member().connectionId());
        }
    }

    @Override
    public CompletionStage<?> afterMove(ConnectionId connection) {
        return waits.over(connection);
    }

    /** What a step of a move changes here; told by the parent of all connections before the branch hears of it. */
    void moved(MemberMove step) {
        Optional<SessionTally> tally = tally(step.channel());
        if (step instanceof MemberMove.Describe describe) {
            members.described(describe.id(), clock.instant().plus(MemberMove.DESCRIBED));
            waits.begin(describe.id());
        } else if (step instanceof MemberMove.Stay stay) {
            members.stays(stay.id());
        } else if (step instanceof MemberMove.Arrive arrive) {
            Member member = arrive.moved().member();
            Belonging belonging = arrive.moved().belonging();
            connections.put(member.connectionId(), arrive.connection());
            members.arrived(member, belonging.moves(),
                    Optional.ofNullable(belonging.luggage().get(CREATED)).map(Instant::parse)
                            .orElseGet(() -> clock.instant().minusMillis(belonging.ageMillis())));
            Optional.ofNullable(belonging.luggage().get(RTC_STATS))
                    .ifPresent(luggage -> rtcStats.unpack(member.connectionId(), luggage));
            tally.ifPresent(here -> here.arrived(belonging.ties().share()));
        } else if (step instanceof MemberMove.Depart depart) {
            ConnectionId id = depart.moved().member().connectionId();
            rtcStats.remove(id);
            if (members.left(id).flatMap(MemberTable.Row::created).isPresent()) {
                tally.ifPresent(here -> here.departed(depart.moved().belonging().ties().share()));
            }
        }
    }

    @Override
    public Map<String, String> luggage(ConnectionId connection) {
        Map<String, String> luggage = new HashMap<>();
        members.row(connection).flatMap(MemberTable.Row::created)
                .ifPresent(created -> luggage.put(CREATED, created.toString()));
        rtcStats.pack(connection).ifPresent(packed -> luggage.put(RTC_STATS, packed));
        return luggage;
    }

    /** Leaves a connection out of listings until it is gone. Orders still find it. */
    void unlist(ConnectionId id) {
        members.channelOf(id).ifPresent(channel -> unlisted.add(id));
    }

    /** The channel it was in, if any. */
    Optional<ChannelId> connectionGone(ConnectionId id) {
        connections.remove(id);
        resources.remove(id);
        unlisted.remove(id);
        rtcStats.remove(id);
        Optional<MemberTable.Row> gone = members.left(id);
        waits.end(id);
        gone.filter(row -> row.created().isPresent()).map(row -> branches.get(row.member().channelId()))
                .ifPresent(local -> local.tally().left());
        return gone.map(row -> row.member().channelId());
    }

    /** Told by the parent of all connections, as is their end: not when it has ended before. */
    void connectionJoined(Member member) {
        if (connections.containsKey(member.connectionId())) {
            members.joined(member, clock.instant());
        }
    }

    @Override
    public void connectionCreated(Member member, SessionId session, TransportKind transport, long setupNanos) {
        if (members.connected(member.connectionId(), clock.instant())) {
            Optional.ofNullable(branches.get(member.channelId())).ifPresent(local -> local.tally().connected());
        }
    }

    /** Called by the connection's own actor, so not after its end. */
    @Override
    public void rtcReported(RtcReport report) {
        rtcStats.put(report.member().connectionId(), report.at(), report.stats());
    }

    @Override
    public void branchStarted(Branch branch, ActorRef<BranchCommand> actor, SessionTally tally) {
        branches.put(branch.channel(), new Local(branch, actor, tally));
    }

    @Override
    public void branchChanged(Branch branch, ActorRef<BranchCommand> actor) {
        branches.computeIfPresent(branch.channel(),
                (id, local) -> local.actor().equals(actor) ? new Local(branch, actor, local.tally()) : local);
    }

    @Override
    public void branchEnded(ChannelId channel, ActorRef<BranchCommand> actor) {
        branches.computeIfPresent(channel, (id, local) -> local.actor().equals(actor) ? null : local);
    }

    @Override
    public Optional<Branch> branch(ChannelId channel) {
        return Optional.ofNullable(branches.get(channel)).map(Local::branch);
    }

    @Override
    public List<Branch> branches() {
        return branches.values().stream().map(Local::branch).toList();
    }

    /** Channels that have, or had until just now, somebody here. */
    public List<ListedChannel> channels() {
        return branches.values().stream().map(local -> local.tally().channel(local.branch())).toList();
    }

    @Override
    public boolean attach(ChannelId channel) {
        return tell(channel, new BranchCommand.Attach());
    }

    @Override
    public void drainChanged() {
        membershipChanged(standbys -> {});
    }

    @Override
    public void attachAll() {
        branches.values().forEach(local -> local.actor().tell(new BranchCommand.Attach()));
        membershipChanged(Standbys::rejoined);
    }

    private void membershipChanged(Consumer<Standbys> event) {
        service(Standbys.class).ifPresent(standbys -> {
            event.accept(standbys);
            connections.values().forEach(actor -> actor.tell(new ConnectionCommand.MembershipChanged()));
        });
    }

    @Override
    public void tell(ChannelId channel, HubNews news) {
        tell(channel, new BranchCommand.HubSaid(news));
    }

    @Override
    public void nodeGone(NodeLife gone) {
        // In this order, a local channel knows its pending participants when it sees the removal, and sees that before they arrive.
        Runnable takeOver = service(Standbys.class).map(standbys -> standbys.orphan(gone)).orElse(() -> {});
        branches.values().forEach(local -> local.actor().tell(new BranchCommand.NodeGone(gone)));
        membershipChanged(standbys -> takeOver.run());
    }

    @Override
    public boolean awaitsRestore(ChannelId channel, Set<Long> memberships) {
        return service(Standbys.class).filter(standbys -> standbys.awaitsRemoval(channel, memberships)
                || (!hasBranch(channel) && !standbys.pending(channel).isEmpty())).isPresent();
    }

    @Override
    public Set<ConnectionId> pending(ChannelId channel) {
        return service(Standbys.class).map(standbys -> standbys.pending(channel)).orElse(Set.of());
    }

    @Override
    public Optional<MemberMove.Takeover> takeover(ChannelId channel) {
        return service(Standbys.class).flatMap(standbys -> standbys.takeover(channel));
    }

    @Override
    public boolean hasTakeoverBacklog() {
        return MemberPort.super.hasTakeoverBacklog();
    }

    @Override
    public LostParticipants lostParticipants() {
        return lost;
    }

    Optional<SessionTally> tally(ChannelId channel) {
        return Optional.ofNullable(branches.get(channel)).map(Local::tally);
    }

    Stream<Member> olderThan(ChannelId channel, Duration age) {
        Instant then = clock.instant().minus(age);
        return members.rows(Optional.of(channel)).filter(row -> row.joined().isBefore(then))
                .map(MemberTable.Row::member);
    }

    boolean tell(ChannelId channel, BranchCommand message) {
        Local local = branches.get(channel);
        if (local != null) {
            local.actor().tell(message);
        }
        return local != null;
    }

    boolean tell(ConnectionId connection, ConnectionCommand message) {
        ActorRef<ConnectionCommand> actor = connections.get(connection);
        if (actor != null) {
            actor.tell(message);
        }
        return actor != null;
    }

    /** The node ends a connection by itself; false if it is gone. */
    public boolean end(ConnectionId connection, CloseReason reason) {
        return tell(connection, new ConnectionCommand.Ended(reason));
    }

    @Override
    public CompletionStage<EncodingWish.Outcome> wish(PictureWish wish) {
        CompletableFuture<EncodingWish.Outcome> reply = new CompletableFuture<>();
        boolean here = members.channelOf(wish.receiver()).filter(wish.channel()::equals).isPresent()
                && tell(wish.receiver(), new StreamChange.Wished(wish, reply));
        return here
                ? timers.completeOnTimeout(reply, EncodingWish.Outcome.NO_RECEIVER, ENDED)
                : CompletableFuture.completedFuture(EncodingWish.Outcome.NO_RECEIVER);
    }

    @Override
    public CompletionStage<ChoiceCall.Outcome> choose(ChoiceCall call) {
        CompletableFuture<ChoiceCall.Outcome> reply = new CompletableFuture<>();
        if (members.channelOf(call.receiver()).filter(call.channel()::equals).isEmpty()
                || !tell(call.receiver(), new StreamChange.Chosen(call.choice(), reply))) {
            reply.complete(ChoiceCall.Outcome.NO_RECEIVER);
        }
        return timers.completeOnTimeout(reply, ChoiceCall.Outcome.NO_RECEIVER, ENDED);
    }

    @Override
    public CompletionStage<ResourceAnswer> ask(ResourceRequest request) {
        SignalingSocket socket = resources.get(request.connection());
        return socket == null ? CompletableFuture.completedStage(ResourceAnswer.NOT_FOUND) : socket.ask(request);
    }

    @Override
    public MovePort moves() {
        return moves;
    }

    private boolean receive(ConnectionCommand.MoveStep step) {
        node.ifPresent(actor -> actor.tell(new NodeCommand.Receive(step)));
        return node.isPresent();
    }

    @Override
    public <R> CompletionStage<R> ask(ChannelId channel, LocalRequest<?, R> request) {
        CompletableFuture<R> reply = new CompletableFuture<>();
        return tell(channel, new BranchCommand.Ask<>(request, reply))
                ? timers.orTimeout(reply, ENDED)
                : CompletableFuture.completedFuture(request.absent());
    }

    @Override
    public boolean hasBranch(ChannelId channel) {
        return branches.containsKey(channel);
    }

    @Override
    public int count(MemberSelection selection) {
        return (int) members.selected(selection).count();
    }

    @Override
    public int disconnect(MemberSelection selection, String reason) {
        return tell(selection, new ConnectionCommand.Disconnect(apiReason(reason)));
    }

    private static JsonText apiReason(String json) {
        return json.isEmpty()
                ? JsonText.NONE
                : JsonText.parse(json).orElseThrow(() -> new IllegalArgumentException(
                        "reason: not JSON, although another node has read it"));
    }

    @Override
    public int push(MemberSelection selection, String json) {
        return tell(selection, new ConnectionCommand.Pushed(json));
    }

    /** Sends a complete {@code push} message to one connection, without searching its channel. */
    public void pushTo(ConnectionId connection, String json) {
        tell(connection, new ConnectionCommand.Pushed(json));
    }

    private int tell(MemberSelection selection, ConnectionCommand message) {
        return (int) members.selected(selection).filter(connection -> tell(connection, message)).count();
    }

    @Override
    public boolean endSession(ChannelId channel, SessionId session) {
        boolean here = branch(channel).filter(branch -> branch.session().equals(session)).isPresent();
        if (here) {
            node.orElseThrow().tell(new NodeCommand.EndSession(channel, session));
        }
        return here;
    }

    @Override
    public List<ListedConnection> connections(Optional<ChannelId> channel, Optional<ConnectionId> after, int limit) {
        return members.rows(channel)
                .filter(row -> row.created().isPresent() && !unlisted.contains(row.member().connectionId()))
                .filter(row -> after.isEmpty()
                        || row.member().connectionId().value().compareTo(after.get().value()) > 0)
                .sorted(Comparator.comparing(row -> row.member().connectionId().value()))
                .flatMap(this::listed).limit(limit).toList();
    }

    @Override
    public CompletionStage<List<ConnectionStats>> statistics(Optional<ChannelId> channel, Optional<ClientId> client,
            Optional<ConnectionId> after, int limit) {
        List<ListedConnection> listed = connections(channel, after, Integer.MAX_VALUE).stream()
                .filter(connection -> client.filter(id -> !id.equals(connection.client())).isEmpty()).limit(limit)
                .toList();
        if (listed.isEmpty()) {
            return CompletableFuture.completedStage(List.of());
        }
        return media.stats(listed.stream().map(ListedConnection::connection).toList())
                .thenApply(stats -> listed.stream().filter(item -> stats.containsKey(item.connection()))
                        .map(item -> new ConnectionStats(item, stats.get(item.connection()))).toList());
    }

    @Override
    public CompletionStage<ExaminedChannel> examine(ChannelId channel, int secondsAgo) {
        Instant now = clock.instant();
        Instant then = now.minusSeconds(secondsAgo);
        List<MemberTable.Row> rows = members.rows(Optional.of(channel))
                .filter(row -> secondsAgo == 0 || row.joined().isBefore(then)).toList();
        Optional<Branch> branch = branch(channel);
        CompletionStage<List<Examined>> present = rows.isEmpty() || branch.isEmpty()
                ? CompletableFuture.completedStage(List.of())
                : new Examiner(media, new ClientSurvey(this::tell, timers), this::tell, now).examine(rows, branch.get(),
                        secondsAgo);
        CompletionStage<List<Examined>> written = secondsAgo == 0
                ? CompletableFuture.completedStage(List.of())
                : past.at(channel, then);
        return present.thenCombine(written, Examined::together).thenApply(all -> ExaminedChannel.of(all,
                all.isEmpty() ? List.of() : RelayLoss.of(media.relayed().before(secondsAgo), then)));
    }

    /** From now on that is asked for what is not remembered here any more. */
    public void follow(PastCalls written) {
        past = written;
    }

    /** What was wrong with the established connections here in the last so many seconds; who had no trouble is left out. */
    public CompletionStage<List<Examined>> review(int seconds) {
        List<ListedConnection> all = connections(Optional.empty(), Optional.empty(), Integer.MAX_VALUE);
        List<Examined> found = new ArrayList<>();
        CompletionStage<Void> reviewed = CompletableFuture.completedStage(null);
        for (int from = 0; from < all.size(); from += REVIEWED_AT_ONCE) {
            List<ListedConnection> some = all.subList(from, Math.min(all.size(), from + REVIEWED_AT_ONCE));
            reviewed = reviewed.thenCompose(done -> review(some, seconds)).thenAccept(found::addAll);
        }
        return reviewed.thenApply(done -> List.copyOf(found));
    }

    private CompletionStage<List<Examined>> review(List<ListedConnection> some, int seconds) {
        Instant now = clock.instant();
        return media.flows(some.stream().map(ListedConnection::connection).toList())
                .thenApplyAsync(flows -> some.stream()
                        .flatMap(one -> Stream.ofNullable(flows.get(one.connection()))
                                .map(flowed -> new Examined(one,
                                        Review.of(one.connection(), flowed.get(), seconds, now))))
                        .filter(examined -> !examined.findings().isEmpty()).toList(), timers.background());
    }

    @Override
    public CompletionStage<ConnectionHistory> history(ConnectionId connection) {
        return media.flows(List.of(connection)).thenApplyAsync(flows -> Optional.ofNullable(flows.get(connection))
                .map(made -> ConnectionHistory.of(made.get())).orElse(ConnectionHistory.NONE), timers.background());
    }

    @Override
    public RtcStatsPage rtcStats(Optional<ChannelId> channel, Optional<ConnectionId> after, long maxBytes) {
        return rtcStats.page(connections(channel, after, Integer.MAX_VALUE), maxBytes);
    }

    /** What the client of an established connection here has told of itself; empty: nothing yet. */
    public Optional<ConnectionRtcStats> rtcStats(ListedConnection connection) {
        return rtcStats.of(connection);
    }

    @Override
    public List<MemberMetadata> metadata(ChannelId channel, Optional<ConnectionId> after, int limit) {
        return members.rows(Optional.of(channel)).filter(row -> row.created().isPresent()).map(MemberTable.Row::member)
                .filter(member -> after.isEmpty()
                        || member.connectionId().value().compareTo(after.get().value()) > 0)
                .sorted(Comparator.comparing(member -> member.connectionId().value())).limit(limit)
                .map(MemberMetadata::of).toList();
    }

    /** What notify events tell as {@code metadata} of an established connection here, whatever its length. */
    public Optional<JsonText> metadata(ChannelId channel, ConnectionId connection) {
        return members.row(connection).filter(row -> row.created().isPresent()).map(MemberTable.Row::member)
                .filter(member -> member.channelId().equals(channel)).map(Member::notifyMetadata);
    }

    /** Whether other clients are not to know of this one. */
    public boolean isHidden(ConnectionId connection) {
        return members.row(connection).filter(row -> row.member().rights().hidden()).isPresent();
    }

    /** Changes that; the channel is told before the next change. */
    public NotifyMetadata.Outcome editMetadata(ChannelId channel, ConnectionId connection, NotifyMetadata.Edit edit) {
        if (members.channelOf(connection).filter(channel::equals).isEmpty()) {
            return new NotifyMetadata.NoConnection();
        }
        return members.edit(connection, edit, clock.instant(),
                metadata -> tell(channel, new BranchCommand.MetadataChanged(connection, metadata)));
    }

    /** An established connection here. */
    public Optional<ListedConnection> connection(ConnectionId id) {
        return members.row(id).filter(row -> row.created().isPresent()).stream().flatMap(this::listed).findFirst();
    }

    /** What people call a connection that has entered its channel here; empty if it has no name. */
    public String name(ConnectionId id) {
        return members.row(id).map(MemberTable.Row::name).orElse("");
    }

    /** Nobody is listed who is in no session any more. */
    private Stream<ListedConnection> listed(MemberTable.Row row) {
        return branch(row.member().channelId())
                .map(branch -> ListedConnection.of(row.member(), row.name(), branch.session(),
                        row.created().orElseThrow()))
                .stream();
    }

    @Override
    public List<ListedSession> sessions(Optional<ChannelId> channel, Optional<ChannelId> after, int limit) {
        Stream<Local> all = channel.map(id -> Stream.ofNullable(branches.get(id)))
                .orElseGet(() -> branches.values().stream());
        return all.map(local -> local.tally().of(local.branch()))
                .filter(session -> after.isEmpty() || session.channel().value().compareTo(after.get().value()) > 0)
                .sorted(Comparator.comparing(session -> session.channel().value())).limit(limit).toList();
    }

    @Override
    public Optional<ChannelId> channelOf(ConnectionId connection) {
        return members.channelOf(connection);
    }

    boolean hasMembers(ChannelId channel) {
        return members.hasMembers(channel);
    }

    /** Connections that have entered a channel. */
    public List<ConnectionId> joined() {
        return members.all().toList();
    }

    /** Sockets open now, those that have not said {@code connect} yet included. */
    public int sockets() {
        return connections.size();
    }
}

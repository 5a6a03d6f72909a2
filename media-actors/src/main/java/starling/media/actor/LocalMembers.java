package starling.media.actor;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.core.health.RelayLoss;
import starling.core.health.Review;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.json.JsonText;
import starling.core.member.CloseReason;
import starling.core.member.Member;
import starling.core.member.NotifyMetadata;
import starling.core.rights.Transfer;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.StreamChange;
import starling.media.members.CapturePort;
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
import starling.media.members.OrderPort;
import starling.media.members.PastCalls;
import starling.media.members.PictureWish;
import starling.media.members.RtcStatsPage;
import starling.media.move.MovePort;
import starling.media.move.StandbyPort;
import starling.media.port.Branch;
import starling.media.port.NodeContext;
import starling.media.port.RecorderPort;
import starling.media.port.ResourceAnswer;
import starling.media.port.ResourceRequest;
import starling.media.port.Timers;
import starling.media.streaming.AudioStreamingPort;

/** Answers API calls about the connections and sessions of this node. Thread safe. */
@NullMarked
public final class LocalMembers implements MemberPort {

    /** Copies of ten thousand histories at once would outlive a collection, and fill the heap minute by minute. */
    private static final int REVIEWED_AT_ONCE = 100;
    /** An actor answers at once; one that has just ended does not. */
    private static final Duration ENDED = Duration.ofSeconds(3);
    /** For takeovers that an API call has taken out of the queue. */
    private static final Duration RESTORED = Duration.ofSeconds(2);

    private final NodeContext node;
    private final NodeTables tables;
    private final ConnectionTable table;
    private final CapturePort captures;
    private final Timers timers;
    private volatile PastCalls past = PastCalls.NONE;

    public LocalMembers(NodeContext node, NodeTables tables, CapturePort captures) {
        this.node = node;
        this.tables = tables;
        this.table = tables.connections;
        this.captures = captures;
        this.timers = node.clocks().timers();
    }

    @Override
    public OrderPort orders() {
        return new LocalOrders(node, tables);
    }

    @Override
    public Optional<StandbyPort> standbys() {
        return tables.hasStandbys ? Optional.of(tables.standbys) : Optional.empty();
    }

    @Override
    public MovePort moves() {
        return tables.moves;
    }

    @Override
    public RecorderPort recorder() {
        return node.recorder();
    }

    @Override
    public CapturePort captures() {
        return captures;
    }

    @Override
    public AudioStreamingPort streams() {
        return node.streams();
    }

    @Override
    public boolean hasBranch(ChannelId channel) {
        return tables.channels.row(channel).isPresent() || tables.standbys.hasPending(channel);
    }

    @Override
    public void expediteRestore(ChannelId channel) {
        tables.expediteRestore(channel);
    }

    @Override
    public CompletionStage<Boolean> restore(ChannelId channel) {
        if (tables.channels.row(channel).isPresent()) {
            return CompletableFuture.completedStage(true);
        }
        // Not on the thread that completes a takeover, which holds the lock of the standbys.
        return timers
                .completeOnTimeout(tables.standbys.expedite(channel).thenApply(done -> true).toCompletableFuture(),
                        false, RESTORED)
                .thenApplyAsync(done -> done || tables.channels.row(channel).isPresent(), timers.background());
    }

    @Override
    public Optional<ChannelId> channelOf(ConnectionId connection) {
        return table.row(connection).map(row -> row.member().channelId());
    }

    @Override
    public CompletionStage<?> afterMove(ConnectionId connection) {
        return table.afterMove(connection);
    }

    /** The node ends a connection by itself; false if it is gone. */
    public boolean end(ConnectionId connection, CloseReason reason) {
        return table.tell(connection, new ConnectionCommand.Ended(reason));
    }

    @Override
    public CompletionStage<EncodingWish.Outcome> wish(PictureWish wish) {
        return ask(wish.channel(), wish.receiver(), reply -> new StreamChange.Wished(wish, reply),
                EncodingWish.Outcome.NO_RECEIVER);
    }

    @Override
    public CompletionStage<ChoiceCall.Outcome> choose(ChoiceCall call) {
        return ask(call.channel(), call.receiver(), reply -> new StreamChange.Chosen(call.choice(), reply),
                ChoiceCall.Outcome.NO_RECEIVER);
    }

    private <R> CompletionStage<R> ask(ChannelId channel, ConnectionId connection,
            Function<CompletableFuture<R>, ConnectionCommand> request, R absent) {
        CompletableFuture<R> reply = new CompletableFuture<>();
        if (!channelOf(connection).equals(Optional.of(channel)) || !table.tell(connection, request.apply(reply))) {
            reply.complete(absent);
        }
        return timers.completeOnTimeout(reply, absent, ENDED);
    }

    @Override
    public CompletionStage<ResourceAnswer> ask(ResourceRequest request) {
        return table.resource(request.connection()).map(socket -> socket.ask(request))
                .orElseGet(() -> CompletableFuture.completedStage(ResourceAnswer.NOT_FOUND));
    }

    @Override
    public <R> CompletionStage<R> ask(ChannelId channel, LocalRequest<?, R> request) {
        CompletableFuture<R> reply = new CompletableFuture<>();
        return tables.channels.tell(channel, new BranchCommand.Ask<>(request, reply))
                ? timers.orTimeout(reply, ENDED)
                : CompletableFuture.completedFuture(request.absent());
    }

    @Override
    public int count(MemberSelection selection) {
        return (int) table.selected(selection).count();
    }

    @Override
    public int disconnect(MemberSelection selection, String reason) {
        return tell(selection, new ConnectionCommand.Disconnect(reason.isEmpty()
                ? JsonText.NONE
                : JsonText.parse(reason).orElseThrow(
                        () -> new IllegalArgumentException("reason: not JSON, although another node has read it"))));
    }

    @Override
    public int push(MemberSelection selection, String json) {
        return tell(selection, new ConnectionCommand.Pushed(json));
    }

    @Override
    public CompletionStage<Integer> transfer(MemberSelection selection, Transfer transfer) {
        return established(Optional.of(selection.channel()), Optional.empty()).map(ConnectionTable.Row::member)
                .filter(member -> selection.selects(member) && !(transfer.byModerator() && member.rights().hidden()))
                .map(member -> node.approval().auth().transfer(member, transfer).thenApply(told -> told ? 1 : 0))
                .reduce(CompletableFuture.completedStage(0), (sum, one) -> sum.thenCombine(one, Integer::sum));
    }

    private int tell(MemberSelection selection, ConnectionCommand message) {
        return (int) table.selected(selection).filter(connection -> table.tell(connection, message)).count();
    }

    @Override
    public boolean endSession(ChannelId channel, SessionId session) {
        boolean here = tables.endSession(channel, session);
        if (here) { // for clients whose ticket was checked before the session ended
            tables.ends.revoke(MemberSelection.all(channel), node.cluster().serves());
        }
        return here;
    }

    /** Those whose media is connected, ordered by id. */
    private Stream<ConnectionTable.Row> established(Optional<ChannelId> channel, Optional<ConnectionId> after) {
        String first = after.map(ConnectionId::value).orElse("");
        return table.rows(channel)
                .filter(row -> row.created().isPresent() && row.member().connectionId().value().compareTo(first) > 0)
                .sorted(Comparator.comparing(row -> row.member().connectionId().value()));
    }

    @Override
    public List<ListedConnection> connections(Optional<ChannelId> channel, Optional<ConnectionId> after, int limit) {
        return established(channel, after).filter(row -> !table.isUnlisted(row.member().connectionId()))
                .flatMap(row -> tables.listed(row).stream()).limit(limit).toList();
    }

    @Override
    public List<MemberMetadata> metadata(ChannelId channel, Optional<ConnectionId> after, int limit) {
        return established(Optional.of(channel), after).limit(limit).map(row -> MemberMetadata.of(row.member()))
                .toList();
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
        return node.media().stats(listed.stream().map(ListedConnection::connection).toList())
                .thenApply(stats -> listed.stream().flatMap(item -> Stream.ofNullable(stats.get(item.connection()))
                        .map(media -> new ConnectionStats(item, media))).toList());
    }

    @Override
    public CompletionStage<ExaminedChannel> examine(ChannelId channel, int secondsAgo) {
        Instant now = node.clocks().instant();
        Instant then = now.minusSeconds(secondsAgo);
        List<ConnectionTable.Row> rows = table.rows(Optional.of(channel))
                .filter(row -> secondsAgo == 0 || row.joined().isBefore(then)).toList();
        Optional<Branch> branch = tables.branch(channel);
        CompletionStage<List<Examined>> present = rows.isEmpty() || branch.isEmpty()
                ? CompletableFuture.completedStage(List.of())
                : new Examiner(node.media(), new ClientSurvey(table::tell, timers), tables.channels::tell, now).examine(
                        rows, branch.get(),
                        secondsAgo);
        CompletionStage<List<Examined>> written = secondsAgo == 0
                ? CompletableFuture.completedStage(List.of())
                : past.at(channel, then);
        return present.thenCombine(written, Examined::together).thenApply(all -> ExaminedChannel.of(all,
                all.isEmpty() ? List.of() : RelayLoss.of(node.media().relayed().before(secondsAgo), then)));
    }

    /** Sets the log that is asked about times that the media loops no longer remember. */
    public void follow(PastCalls written) {
        past = written;
    }

    /** The findings of the last seconds. Connections without any are left out. */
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
        Instant now = node.clocks().instant();
        return node.media().flows(some.stream().map(ListedConnection::connection).toList())
                .thenApplyAsync(flows -> some.stream()
                        .flatMap(one -> Stream.ofNullable(flows.get(one.connection()))
                                .map(flowed -> new Examined(one,
                                        Review.of(one.connection(), flowed.get(), seconds, now))))
                        .filter(examined -> !examined.findings().isEmpty()).toList(), timers.background());
    }

    @Override
    public CompletionStage<ConnectionHistory> history(ConnectionId connection) {
        return node.media().flows(List.of(connection))
                .thenApplyAsync(flows -> Optional.ofNullable(flows.get(connection))
                        .map(made -> ConnectionHistory.of(made.get())).orElse(ConnectionHistory.NONE),
                        timers.background());
    }

    @Override
    public RtcStatsPage rtcStats(Optional<ChannelId> channel, Optional<ConnectionId> after, long maxBytes) {
        return table.rtcStats.page(connections(channel, after, Integer.MAX_VALUE), maxBytes);
    }

    /** The latest statistics of its client; empty if that has sent none. */
    public Optional<ConnectionRtcStats> rtcStats(ListedConnection connection) {
        return table.rtcStats.of(connection);
    }

    /** The {@code metadata} in notifications about an established connection, whatever its length. */
    public Optional<JsonText> metadata(ChannelId channel, ConnectionId connection) {
        return table.row(connection).filter(row -> row.created().isPresent()).map(ConnectionTable.Row::member)
                .filter(member -> member.channelId().equals(channel)).map(Member::notifyMetadata);
    }

    public NotifyMetadata.Outcome editMetadata(ChannelId channel, ConnectionId connection, NotifyMetadata.Edit edit) {
        return table.editMetadata(channel, connection, edit);
    }

    /** Whether other clients are not to know of this one. */
    public boolean isHidden(ConnectionId connection) {
        return table.row(connection).filter(row -> row.member().rights().hidden()).isPresent();
    }

    /** An established connection here. */
    public Optional<ListedConnection> connection(ConnectionId id) {
        return tables.connection(id);
    }

    /** Its display name; empty if it has none. */
    public String name(ConnectionId id) {
        return table.row(id).map(ConnectionTable.Row::name).orElse("");
    }

    /** The connections that have entered a channel. */
    public List<ConnectionId> joined() {
        return table.rows(Optional.empty()).map(row -> row.member().connectionId()).toList();
    }

    @Override
    public List<ListedSession> sessions(Optional<ChannelId> channel, Optional<ChannelId> after, int limit) {
        return channel.map(id -> tables.channels.row(id).stream()).orElseGet(tables.channels::rows)
                .map(row -> row.tally().of(row.branch()))
                .filter(session -> after.isEmpty() || session.channel().value().compareTo(after.get().value()) > 0)
                .sorted(Comparator.comparing(session -> session.channel().value())).limit(limit).toList();
    }

    /** The channels that have a participant here, or have had one until just now. */
    public List<ListedChannel> channels() {
        return tables.channels.rows().map(row -> row.tally().channel(row.branch())).toList();
    }

    public List<Branch> branches() {
        return tables.branches();
    }
}

package starling.cluster.members;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import starling.cluster.node.ClusterMessage;
import starling.cluster.node.ProtocolLevel;
import starling.cluster.node.TaggedMessage;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.RecordingId;
import starling.core.id.SessionId;
import starling.core.rights.Transfer;
import starling.media.channel.RecordingPart;
import starling.media.engine.MediaStats;
import starling.media.features.filters.FilterPage;
import starling.media.features.filters.FilterRequest;
import starling.media.features.moderation.LocalModeration;
import starling.media.members.CaptureOrder;
import starling.media.members.CapturedPart;
import starling.media.members.ChoiceCall;
import starling.media.members.ConnectionHistory;
import starling.media.members.ConnectionRtcStats;
import starling.media.members.ConnectionStats;
import starling.media.members.EncodingWish;
import starling.media.members.EndLog;
import starling.media.members.EndOrder;
import starling.media.members.ExaminedChannel;
import starling.media.members.ListedConnection;
import starling.media.members.ListedSession;
import starling.media.members.MemberMetadata;
import starling.media.members.MemberPort;
import starling.media.members.MemberSelection;
import starling.media.members.ModerationOrder;
import starling.media.members.OrderPort;
import starling.media.members.RtcStatsPage;
import starling.media.members.SpotlightWish;
import starling.media.port.ResourceAnswer;
import starling.media.port.ResourceRequest;
import starling.media.streaming.AudioStreamingPort.Subscription;

/**
 * Answers what other nodes ask about the members of this one. Each question is a message that says itself how it is answered; {@link AllMembers}
 * asks it, here or there.
 */
public final class MembersActor {
    /** Where this actor is found on every node. */
    public static final String PATH = "/system/members";
    /** One item of a list takes about a kilobyte at most, and a message between nodes 256 of them. */
    public static final int PAGE = 100;
    /** An item of metadata takes 48 kilobytes at most. */
    public static final int METADATA_PAGE = 5;
    /** An item of statistics takes about five kilobytes at most. */
    public static final int STATISTICS_PAGE = 25;
    /** Packed; with one item more of clients' own statistics it still is a message between nodes. */
    static final int RTC_STATS_PAGE_BYTES = 32 << 10;

    /** Of a text that crosses nodes: their messages end at 256 KiB, and a character may take three bytes. */
    public static final int MAX_TEXT_CHARS = 65_536;

    /** Everything this actor understands. */
    public sealed interface Command extends ClusterMessage {
        void answerBy(MemberPort here);
    }

    /** @param <A> the answer */
    public sealed interface Question<A> extends Command {
        ActorRef<A> replyTo();

        /** @param here the node's members */
        CompletionStage<A> answer(MemberPort here);

        /** A failure is not told: who has asked runs out of time. */
        @Override
        default void answerBy(MemberPort here) {
            answer(here).thenAccept(replyTo()::tell);
        }
    }

    /** A question about the selected members, those on their way in included. */
    public sealed interface ToSelected extends Question<Reached> {
        MemberSelection selection();
    }

    /**
     * A part of a list.
     *
     * @param <K> what the list is ordered by
     */
    public sealed interface Page<I, K> extends ClusterMessage {
        List<I> listed();

        /** The key of the last item; empty: there are no more behind it. */
        Optional<K> next();
    }

    /** A page that is nothing but its items; a short one is the last. */
    public sealed interface Items<I, K> extends Page<I, K> {
        List<I> items();

        @Override
        default List<I> listed() {
            return items();
        }
    }

    /** How many members does the channel have on that node? */
    public record Count(MemberSelection selection, ActorRef<Reached> replyTo) implements ToSelected {
        @Override
        public CompletionStage<Reached> answer(MemberPort here) {
            return done(reach(here, selection, here::count));
        }
    }

    /** Is the connection on that node? Older nodes ask this instead of {@link AskEpoch}. */
    public record Locate(ConnectionId connection, ActorRef<Reached> replyTo) implements Question<Reached> {
        @Override
        public ProtocolLevel needs() {
            return ProtocolLevel.MIGRATION;
        }

        @Override
        public CompletionStage<Reached> answer(MemberPort here) {
            boolean found = here.channelOf(connection).isPresent();
            return done(new Reached(found, found ? 1 : 0));
        }
    }

    /** Asks for the epoch of a connection on that node. */
    public record AskEpoch(ConnectionId connection, ActorRef<Epoch> replyTo) implements Question<Epoch>, TaggedMessage {
        @Override
        public CompletionStage<Epoch> answer(MemberPort here) {
            return done(Epoch.readAndExpedite(here, connection));
        }
    }

    /**
     * @param epoch empty if the connection is not on that node
     * @param pending whether that node may still take it over
     */
    public record Epoch(Optional<Integer> epoch,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean pending) implements TaggedMessage {
        /** The caller waits for the connection, so a queued takeover starts now. */
        static Epoch readAndExpedite(MemberPort here, ConnectionId connection) {
            // In this order, so that no takeover falls between both.
            boolean orphaned = here.standbys().filter(standbys -> standbys.isOrphaned(connection))
                    .isPresent();
            Optional<Integer> epoch = here.moves().epoch(connection);
            here.standbys().ifPresent(standbys -> standbys.expedite(connection));
            return new Epoch(epoch, orphaned && epoch.isEmpty());
        }
    }

    /** Reports connections that the sending node has ended on purpose. It has no answer. */
    public record Dismissed(List<Dismissal> dismissals) implements Command, TaggedMessage {
        public Dismissed {
            dismissals = List.copyOf(dismissals);
        }

        @Override
        public ProtocolLevel needs() {
            return ProtocolLevel.TAKEOVERS;
        }

        @Override
        public void answerBy(MemberPort here) {
            dismissals.forEach(each -> here.orders().log().add(each.end()));
        }
    }

    /** {@code atMillis} is wall clock time on the connection's node. */
    public record Dismissal(ChannelId channel, ClientId client, ConnectionId connection, String reason, long atMillis) {
        public EndLog.End end() {
            return new EndLog.End(
                    new MemberSelection(channel, Optional.of(client), Optional.of(connection), Optional.empty()),
                    reason, atMillis);
        }
    }

    /** Ends the selected connections of that node; {@code reason} is JSON text or empty. */
    public record Disconnect(MemberSelection selection, String reason,
            ActorRef<Reached> replyTo) implements ToSelected {
        @Override
        public CompletionStage<Reached> answer(MemberPort here) {
            Reached pending = recorded(here, new EndOrder(selection, Optional.empty(), reason, false));
            return done(
                    pending.plus(reach(here, selection, selected -> here.disconnect(selected, reason))));
        }
    }

    /** Sends the selected members of that node a message, complete JSON. */
    public record Push(MemberSelection selection, String json, ActorRef<Reached> replyTo) implements ToSelected {
        @Override
        public CompletionStage<Reached> answer(MemberPort here) {
            return done(reach(here, selection, selected -> here.push(selected, json)));
        }
    }

    /** Tells the selected clients to go to another channel. The answer counts those that can follow. */
    public record Send(MemberSelection selection, Transfer transfer,
            ActorRef<Reached> replyTo) implements ToSelected, TaggedMessage {
        @Override
        public CompletionStage<Reached> answer(MemberPort here) {
            return here.transfer(selection, transfer)
                    .thenApply(told -> new Reached(here.hasBranch(selection.channel()), told));
        }

        @Override
        public ProtocolLevel needs() {
            return ProtocolLevel.PROMOTION;
        }
    }

    /** Ends a session on that node. */
    public record EndSession(ChannelId channel, SessionId session, ActorRef<Reached> replyTo) implements ToSelected {
        @Override
        public MemberSelection selection() {
            return MemberSelection.all(channel);
        }

        @Override
        public CompletionStage<Reached> answer(MemberPort here) {
            Reached pending = recorded(here, new EndOrder(selection(), Optional.of(session), "", false));
            int count = here.count(selection());
            return done(pending.plus(new Reached(here.endSession(channel, session), count)));
        }
    }

    /** Puts what was decided about a session's clients in force on that node; the members of the answer are those who were sent away. */
    public record Moderate(ModerationOrder order, ActorRef<Reached> replyTo) implements Question<Reached> {
        @Override
        public CompletionStage<Reached> answer(MemberPort here) {
            OrderPort.Recorded kept = here.orders().record(order);
            return here.ask(order.channel(), new LocalModeration.Enforce(order))
                    .thenApply(removed -> new Reached(true, kept.pending() + removed,
                            Optional.of(here.orders().standbyNodes(order.channel())), kept.removedNodes()));
        }
    }

    /** Has a receiver of that node get another simulcast encoding. */
    public record Wish(EncodingWish wish, ActorRef<Wished> replyTo) implements Question<Wished> {
        @Override
        public CompletionStage<Wished> answer(MemberPort here) {
            return here.wish(wish).thenApply(Wished::new);
        }
    }

    /** Has a receiver of that node get other encodings of those who have the focus, and of the others. */
    public record WishSpotlight(SpotlightWish wish, ActorRef<Wished> replyTo) implements Question<Wished> {
        @Override
        public CompletionStage<Wished> answer(MemberPort here) {
            return here.wish(wish).thenApply(Wished::new);
        }
    }

    /** The answer to {@link Wish} and {@link WishSpotlight}. */
    public record Wished(EncodingWish.Outcome outcome) implements ClusterMessage {}

    /** Changes or tells what a receiver of that node takes. */
    public record Choose(ChoiceCall call, ActorRef<Chosen> replyTo) implements Question<Chosen> {
        @Override
        public CompletionStage<Chosen> answer(MemberPort here) {
            return here.choose(call).thenApply(Chosen::new);
        }
    }

    /** The answer to {@link Choose}. */
    public record Chosen(ChoiceCall.Outcome outcome) implements ClusterMessage {}

    /** A client without a WebSocket asks something of its connection on that node. */
    public record Ask(ResourceRequest request, ActorRef<Asked> replyTo) implements Question<Asked> {
        @Override
        public CompletionStage<Asked> answer(MemberPort here) {
            return here.ask(request).thenApply(Asked::new);
        }
    }

    /** The answer to {@link Ask}. */
    public record Asked(ResourceAnswer answer) implements ClusterMessage {}

    /** Asks for the {@value #PAGE} established connections behind {@code after}. */
    public record ListConnections(Optional<ChannelId> channel, Optional<ConnectionId> after,
            ActorRef<Connections> replyTo) implements Question<Connections> {
        @Override
        public CompletionStage<Connections> answer(MemberPort here) {
            return done(new Connections(here.connections(channel, after, PAGE)));
        }
    }

    /** Asks for the sessions of the {@value #PAGE} channels behind {@code after}. */
    public record ListSessions(Optional<ChannelId> channel, Optional<ChannelId> after,
            ActorRef<Sessions> replyTo) implements Question<Sessions> {
        @Override
        public CompletionStage<Sessions> answer(MemberPort here) {
            return done(new Sessions(here.sessions(channel, after, PAGE)));
        }
    }

    /** Asks for what notify events tell of the {@value #METADATA_PAGE} established connections behind {@code after}. */
    public record ListMetadata(ChannelId channel, Optional<ConnectionId> after,
            ActorRef<Metadata> replyTo) implements Question<Metadata> {
        @Override
        public CompletionStage<Metadata> answer(MemberPort here) {
            return done(new Metadata(here.metadata(channel, after, METADATA_PAGE)));
        }
    }

    /** Asks for the statistics of the {@value #STATISTICS_PAGE} established connections behind {@code after}. */
    public record ListStatistics(Optional<ChannelId> channel, Optional<ClientId> client, Optional<ConnectionId> after,
            ActorRef<Statistics> replyTo) implements Question<Statistics> {
        @Override
        public CompletionStage<Statistics> answer(MemberPort here) {
            return here.statistics(channel, client, after, STATISTICS_PAGE)
                    .thenApply(items -> new Statistics(items.stream().map(Counted::of).toList()));
        }
    }

    /** Asks for what is in force on that node, for the receivers behind {@code after}. */
    public record ListFilters(ChannelId channel, boolean blocked, Optional<ConnectionId> after,
            ActorRef<Filters> replyTo) implements Question<Filters> {
        @Override
        public CompletionStage<Filters> answer(MemberPort here) {
            return here.ask(channel, new FilterRequest.Listing(blocked, after)).thenApply(Filters::new);
        }
    }

    /** The answer to {@link ListFilters}. */
    public record Filters(FilterPage page) implements Page<FilterPage.Receiver, ConnectionId> {
        @Override
        public List<FilterPage.Receiver> listed() {
            return page.receivers();
        }

        @Override
        public Optional<ConnectionId> next() {
            return page.last() ? Optional.empty() : behind(page.receivers(), 1, FilterPage.Receiver::connection);
        }
    }

    /** Asks who of the {@value #PAGE} established connections behind {@code after} wants the results of audio streaming. */
    public record ListSubscriptions(ChannelId channel, Optional<ConnectionId> after,
            ActorRef<Subscriptions> replyTo) implements Question<Subscriptions> {
        @Override
        public CompletionStage<Subscriptions> answer(MemberPort here) {
            return done(new Subscriptions(here.streams().subscriptions(channel, after, PAGE)));
        }
    }

    public record Subscriptions(List<Subscription> items) implements Items<Subscription, ConnectionId> {
        @Override
        public Optional<ConnectionId> next() {
            return behind(items, PAGE, Subscription::connection);
        }
    }

    /** Asks what that node has to say for the report of a recording that is over, from an entry on. */
    public record AskRecorder(RecordingId recording, int from,
            ActorRef<Recorded> replyTo) implements Question<Recorded> {
        @Override
        public CompletionStage<Recorded> answer(MemberPort here) {
            return here.recorder().part(recording, from).thenApply(Recorded::new);
        }
    }

    /** Tells of files of a recording that are done, ahead of its report; answered with {@link RecordingPart#NONE}. */
    public record TellRecorder(RecordingId recording, RecordingPart part,
            ActorRef<Recorded> replyTo) implements Question<Recorded> {
        @Override
        public CompletionStage<Recorded> answer(MemberPort here) {
            here.recorder().heard(recording, part);
            return done(new Recorded(RecordingPart.NONE));
        }
    }

    /** The answer to {@link AskRecorder}. */
    public record Recorded(RecordingPart part) implements ClusterMessage {}

    /**
     * @param found whether there is such a channel, session or connection on the node
     * @param members to whom it was done
     * @param nodes further nodes that have to confirm the order; empty if the node does not know
     * @param removedNodes see {@link OrderPort.Recorded}
     */
    public record Reached(boolean found, int members,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<List<String>> nodes,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> removedNodes) implements ClusterMessage {
        public Reached {
            nodes = nodes == null ? Optional.empty() : nodes;
            removedNodes = removedNodes == null ? List.of() : List.copyOf(removedNodes);
        }

        public Reached(boolean found, int members) {
            this(found, members, Optional.empty(), List.of());
        }

        Reached plus(Reached other) {
            return new Reached(found || other.found, members + other.members, nodes, removedNodes);
        }
    }

    /** Asks for the orders that a rejoining node may have missed. */
    public record AskOrders(List<ChannelId> channels,
            ActorRef<Orders> replyTo) implements Question<Orders>, TaggedMessage {
        @Override
        public ProtocolLevel needs() {
            return ProtocolLevel.TAKEOVERS;
        }

        @Override
        public CompletionStage<Orders> answer(MemberPort here) {
            return done(new Orders(here.orders().log().recentOrders(channels)));
        }
    }

    /** The answer to {@link AskOrders}. */
    public record Orders(List<EndOrder.Aged> orders) implements TaggedMessage {}

    /** Asks for the page of that node's log of ends after the last end of the previous page. */
    public record AskEnds(Optional<EndLog.End> after, ActorRef<Ends> replyTo) implements Question<Ends>, TaggedMessage {
        @Override
        public ProtocolLevel needs() {
            return ProtocolLevel.END_LOG;
        }

        @Override
        public CompletionStage<Ends> answer(MemberPort here) {
            return done(new Ends(here.orders().log().page(after)));
        }
    }

    /** The answer to {@link AskEnds}. */
    public record Ends(EndLog.Page page) implements TaggedMessage {}

    public record Connections(List<ListedConnection> items) implements Items<ListedConnection, ConnectionId> {
        @Override
        public Optional<ConnectionId> next() {
            return behind(items, PAGE, ListedConnection::connection);
        }
    }

    public record Sessions(List<ListedSession> items) implements Items<ListedSession, ChannelId> {
        @Override
        public Optional<ChannelId> next() {
            return behind(items, PAGE, ListedSession::channel);
        }
    }

    public record Metadata(List<MemberMetadata> items) implements Items<MemberMetadata, ConnectionId> {
        @Override
        public Optional<ConnectionId> next() {
            return behind(items, METADATA_PAGE, MemberMetadata::connection);
        }
    }

    /** A page; a short one is the last. */
    public record Statistics(List<Counted> items) implements Page<ConnectionStats, ConnectionId> {
        public Statistics {
            items = List.copyOf(items);
        }

        @Override
        public List<ConnectionStats> listed() {
            return items.stream().map(Counted::stats).toList();
        }

        @Override
        public Optional<ConnectionId> next() {
            return behind(items, STATISTICS_PAGE, item -> item.connection().connection());
        }
    }

    /**
     * A connection's statistics on their way.
     *
     * @param counted as {@link MediaStats#counted} tells it
     */
    public record Counted(ListedConnection connection, Map<String, Long> counted) {
        public Counted {
            counted = Map.copyOf(counted);
        }

        static Counted of(ConnectionStats stats) {
            return new Counted(stats.connection(), stats.media().counted());
        }

        /** As far as this version knows the names. */
        public ConnectionStats stats() {
            return new ConnectionStats(connection, MediaStats.of(counted));
        }
    }

    /** Asks for what the clients of established connections behind {@code after} have told of themselves. */
    public record ListRtcStats(Optional<ChannelId> channel, Optional<ConnectionId> after,
            ActorRef<RtcStats> replyTo) implements Question<RtcStats> {
        @Override
        public CompletionStage<RtcStats> answer(MemberPort here) {
            return done(new RtcStats(here.rtcStats(channel, after, RTC_STATS_PAGE_BYTES)));
        }
    }

    /** The answer to {@link ListRtcStats}. */
    public record RtcStats(RtcStatsPage page) implements Page<ConnectionRtcStats, ConnectionId> {
        @Override
        public List<ConnectionRtcStats> listed() {
            return page.items();
        }

        @Override
        public Optional<ConnectionId> next() {
            return page.last() ? Optional.empty() : behind(page.items(), 1, item -> item.connection().connection());
        }
    }

    /** How do the members of the channel fare on that node, or how did they so many seconds ago? */
    public record Examine(ChannelId channel, int secondsAgo,
            ActorRef<Health> replyTo) implements Question<Health> {
        @Override
        public CompletionStage<Health> answer(MemberPort here) {
            return here.examine(channel, secondsAgo).thenApply(Health::new);
        }
    }

    /** The answer to {@link Examine}. */
    public record Health(ExaminedChannel channel) implements ClusterMessage {}

    /** What flowed over the line of a connection of that node lately? */
    public record AskHistory(ConnectionId connection, ActorRef<History> replyTo) implements Question<History> {
        @Override
        public CompletionStage<History> answer(MemberPort here) {
            return here.history(connection).thenApply(History::new);
        }
    }

    /** The answer to {@link AskHistory}. */
    public record History(ConnectionHistory history) implements ClusterMessage {}

    /** Begins to capture a connection of that node. */
    public record StartCapture(CaptureOrder order, ActorRef<Captured> replyTo) implements Question<Captured> {
        @Override
        public CompletionStage<Captured> answer(MemberPort here) {
            return done(new Captured(here.captures().start(order)));
        }
    }

    /** Asks for the next part of a capture, and ends it if {@code stop}. */
    public record TakeCapture(ConnectionId connection, String capture, boolean stop,
            ActorRef<Captured> replyTo) implements Question<Captured> {
        @Override
        public CompletionStage<Captured> answer(MemberPort here) {
            return done(new Captured(here.captures().next(connection, capture, stop)));
        }
    }

    /** The answer to {@link StartCapture} and {@link TakeCapture}. */
    public record Captured(CapturedPart part) implements ClusterMessage {}

    private MembersActor() {}

    public static Behavior<Command> create(MemberPort members) {
        return Behaviors.supervise(Behaviors.<Command>receiveMessage(question -> {
            question.answerBy(members);
            return Behaviors.same();
        })).onFailure(SupervisorStrategy.resume());
    }

    /** @param action returns how many members it has reached */
    private static Reached reach(MemberPort here, MemberSelection selection, ToIntFunction<MemberSelection> action) {
        boolean found = here.hasBranch(selection.channel());
        here.expediteRestore(selection.channel());
        return new Reached(found, action.applyAsInt(selection));
    }

    private static Reached recorded(MemberPort here, EndOrder order) {
        OrderPort.Recorded kept = here.orders().record(order);
        return new Reached(kept.pending() > 0, kept.pending(), here.orders().otherNodes(order.selection()),
                kept.removedNodes());
    }

    /** @param full as many items as a page has unless it is the last */
    private static <I, K> Optional<K> behind(List<I> items, int full, Function<I, K> key) {
        return items.isEmpty() || items.size() < full
                ? Optional.empty()
                : Optional.of(key.apply(items.get(items.size() - 1)));
    }

    private static <T> CompletionStage<T> done(T answer) {
        return CompletableFuture.completedStage(answer);
    }
}

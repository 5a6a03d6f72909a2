package starling.cluster.members;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.cluster.membership.MemberNode;
import starling.cluster.node.ClusterError;
import starling.cluster.node.ClusterException;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.media.features.filters.FilterPage;
import starling.media.members.CapturedPart;
import starling.media.members.ChoiceCall;
import starling.media.members.ConnectionRtcStats;
import starling.media.members.ConnectionStats;
import starling.media.members.EncodingWish;
import starling.media.members.ExaminedChannel;
import starling.media.members.ListedConnection;
import starling.media.members.ListedSession;
import starling.media.members.MemberMetadata;
import starling.media.members.MemberPort;
import starling.media.members.MemberSelection;
import starling.media.members.ModerationOrder;
import starling.media.members.SpotlightWish;
import starling.media.port.ResourceAnswer;
import starling.media.port.ResourceRequest;
import starling.media.streaming.AudioStreamingPort.Subscription;

/**
 * The way to the members of channels, wherever in the cluster they are: each question is answered by the nodes that they are connected to.
 * Any thread may ask; nothing blocks; an answer takes a few seconds at most, a list a little longer if it is long. Members on a node that
 * cannot be reached are not reached, and no error as long as there are others; nobody found while a node does not answer is a
 * {@link ClusterException}.
 */
public final class AllMembers {
    private static final Logger LOG = LoggerFactory.getLogger(AllMembers.class);

    /** Clients are asked on the way, twice. */
    private static final Duration EXAMINATION = Duration.ofSeconds(5);
    private static final Comparator<ListedConnection> BY_CHANNEL = Comparator
            .comparing((ListedConnection item) -> item.channel().value())
            .thenComparing(item -> item.connection().value());

    private final String self;
    private final MemberPort here;
    private final Supplier<Optional<Locator>> locator;
    private final Supplier<Optional<MemberCalls>> cluster;
    private final ActorRef<Object> nobody;
    private final Consumer<MembersActor.EndSession> unconfirmed;

    /**
     * @param self this node's name
     * @param locator empty while this node is in no cluster
     * @param nobody stands as {@code replyTo} in questions that this node answers itself
     * @param unconfirmed gets each termination whose outcome is unknown
     */
    public AllMembers(String self, MemberPort here, Supplier<Optional<Locator>> locator, ActorRef<Object> nobody,
            Consumer<MembersActor.EndSession> unconfirmed) {
        this.unconfirmed = unconfirmed;
        this.self = self;
        this.here = here;
        this.locator = locator;
        this.cluster = () -> locator.get().map(Locator::calls);
        this.nobody = nobody;
    }

    /**
     * Has something done to the selected members, those on their way in included.
     *
     * @param question called once for each node, to make the message to it
     */
    public CompletionStage<MembersActor.Reached> reach(
            Function<ActorRef<MembersActor.Reached>, MembersActor.ToSelected> question) {
        MembersActor.ToSelected own = question.apply(nobody.narrow());
        MemberSelection selection = own.selection();
        if (selection.connection().isPresent()) {
            boolean branch = here.hasBranch(selection.channel());
            here.expediteRestore(selection.channel());
            return ask(MembersActor.Reached.class, selection.connection().get(), question,
                    answer -> answer.members() == 0)
                    .thenApply(there -> there.plus(new MembersActor.Reached(branch, 0)));
        }
        return own.answer(here).thenCompose(reached -> others(question).thenApply(answers -> {
            boolean found = reached.found() || answers.stream().anyMatch(AllMembers::found);
            refuseIfUnknown(found, answers);
            return new MembersActor.Reached(found, reached.members() + answers.stream().filter(AllMembers::found)
                    .mapToInt(answer -> answer.value().orElseThrow().members()).sum());
        }));
    }

    /**
     * Has an order put in force on the nodes of these names, as far as they are in the cluster.
     *
     * @return how many connections it has sent away; a {@link ClusterException} unless all have answered
     */
    public CompletionStage<Integer> moderate(ModerationOrder order, List<String> nodes) {
        boolean doubtful = order.removal().isPresent() && isRemoving();
        return nodes.isEmpty() && order.removal().isEmpty()
                ? done(0)
                : deliver(to -> new MembersActor.Moderate(order, to)).enforced(withDownedNodes(order.channel(), nodes))
                        .thenApply(reached -> (doubtful ? requireSomebody(reached) : reached).members());
    }

    /** The coordinator can see a removal before this node does, and then no longer names a node that may still run. */
    private List<String> withDownedNodes(ChannelId channel, List<String> nodes) {
        List<String> members = cluster.get().stream().flatMap(calls -> calls.others().stream())
                .map(node -> node.name().value()).toList();
        List<String> known = here.orders().otherNodes(MemberSelection.all(channel)).orElse(List.of());
        return Stream.concat(nodes.stream(), known.stream().filter(node -> !members.contains(node))).toList();
    }

    /** Ends the selected connections, also those whose takeover is pending. Fails with a {@link ClusterException} if the outcome is unknown. */
    public CompletionStage<MembersActor.Reached> end(
            Function<ActorRef<MembersActor.Reached>, MembersActor.ToSelected> order) {
        return isRemoving() ? endEverywhere(order).thenApply(AllMembers::requireSomebody) : endEverywhere(order);
    }

    /** Ends a session as {@link #end} does. If the outcome is unknown, this node goes on trying. */
    public CompletionStage<MembersActor.Reached> terminate(ChannelId channel, SessionId session) {
        return end(to -> new MembersActor.EndSession(channel, session, to)).whenComplete((reached, failure) -> {
            if (failure != null) {
                unconfirmed.accept(new MembersActor.EndSession(channel, session, nobody.narrow()));
            }
        });
    }

    /** Whether a standby may not know yet that its connections are pending. */
    private boolean isRemoving() {
        return here.standbys().isPresent()
                && cluster.get().filter(MemberCalls::isRemoving).isPresent();
    }

    private static MembersActor.Reached requireSomebody(MembersActor.Reached reached) {
        if (reached.members() == 0) {
            throw new ClusterException(ClusterError.NODE_UNREACHABLE,
                    "nobody was found, but a node is being removed (expected: standbys that have seen that; call again)");
        }
        return reached;
    }

    private CompletionStage<MembersActor.Reached> endEverywhere(
            Function<ActorRef<MembersActor.Reached>, MembersActor.ToSelected> order) {
        if (order.apply(nobody.narrow()).selection().connection().isEmpty()) {
            return deliver(order).ended(Optional.empty());
        }
        // One connection: its node comes first. All nodes get the order only if it was not found there, or a standby must know.
        CompletionStage<MembersActor.Reached> served = reach(order).thenCompose(owner -> {
            if (owner.members() > 0 && here.standbys().isEmpty()) {
                return done(owner);
            }
            return deliver(order).ended(Optional.of(owner.nodes().orElse(List.of())))
                    .thenApply(all -> owner.members() == 0 && all.members() > 0 ? all : owner);
        });
        return TakeoverPendingException.recover(served,
                () -> deliver(order).ended(Optional.of(List.of())).thenApply(AllMembers::requireSomebody));
    }

    private OrderDelivery deliver(
            Function<ActorRef<MembersActor.Reached>, ? extends MembersActor.Question<MembersActor.Reached>> order) {
        Optional<MemberCalls> others = cluster.get();
        OrderDelivery delivery = new OrderDelivery(self,
                others.filter(calls -> !calls.isRemoving()).isPresent(),
                here.orders().mayBeReplaced());
        delivery.expect(self, order.apply(nobody.narrow()).answer(here));
        others.ifPresent(calls -> calls.others().forEach(
                node -> delivery.expect(node.name().value(), calls.ask(node, MembersActor.Reached.class, order))));
        return delivery;
    }

    /**
     * Asks the node that a connection is on.
     *
     * @param missed whether this is the answer of a node that does not have it, and has done nothing
     */
    public <A> CompletionStage<A> ask(Class<A> type, ConnectionId connection,
            Function<ActorRef<A>, ? extends MembersActor.Question<A>> question, Predicate<A> missed) {
        Supplier<CompletionStage<A>> own = () -> question.apply(nobody.narrow()).answer(here);
        return router(connection).map(router -> router.ask(type, question, missed, own)).orElseGet(own);
    }

    private Optional<ConnectionRouter> router(ConnectionId connection) {
        return locator.get().map(found -> new ConnectionRouter(found, connection));
    }

    /** The other node that a call about a connection is sent to, which has it or knows further; empty: it is here, or nowhere. */
    public CompletionStage<Optional<MemberNode>> owner(ConnectionId connection) {
        return here.afterMove(connection).thenCompose(
                over -> locator.get().map(found -> found.next(connection)).orElseGet(() -> done(Optional.empty())));
    }

    /** The next part of a capture, from the node where that was begun: the connection may have ended since, or moved on. */
    public CompletionStage<CapturedPart> takeCapture(ConnectionId connection, String capture, boolean stop) {
        Function<ActorRef<MembersActor.Captured>, MembersActor.TakeCapture> question = to -> new MembersActor.TakeCapture(
                connection, capture, stop, to);
        Predicate<MembersActor.Captured> missed = answer -> answer.part().state() == CapturedPart.State.NO_CAPTURE;
        MembersActor.Captured own = new MembersActor.Captured(here.captures().next(connection, capture, stop));
        return router(connection).filter(router -> missed.test(own))
                .map(router -> router.anywhere(MembersActor.Captured.class, question, missed)
                        .thenApply(found -> found.orElse(own)))
                .orElseGet(() -> done(own)).thenApply(MembersActor.Captured::part);
    }

    /** Has a receiver get another simulcast encoding. */
    public CompletionStage<EncodingWish.Outcome> wish(EncodingWish wish) {
        return ask(MembersActor.Wished.class, wish.receiver(), to -> new MembersActor.Wish(wish, to),
                AllMembers::missed)
                .thenApply(MembersActor.Wished::outcome);
    }

    /** Has a receiver get other encodings of those who have the focus, and of the others. */
    public CompletionStage<EncodingWish.Outcome> wish(SpotlightWish wish) {
        return ask(MembersActor.Wished.class, wish.receiver(), to -> new MembersActor.WishSpotlight(wish, to),
                AllMembers::missed)
                .thenApply(MembersActor.Wished::outcome);
    }

    private static boolean missed(MembersActor.Wished answer) {
        return answer.outcome() == EncodingWish.Outcome.NO_RECEIVER;
    }

    /** Changes or tells what a receiver takes. */
    public CompletionStage<ChoiceCall.Outcome> choose(ChoiceCall call) {
        return ask(MembersActor.Chosen.class, call.receiver(), to -> new MembersActor.Choose(call, to),
                answer -> answer.outcome().choice().isEmpty()).thenApply(MembersActor.Chosen::outcome);
    }

    /** Passes on what a client without a WebSocket asks of its connection. These never move, and a stranger cannot have all nodes asked. */
    public CompletionStage<ResourceAnswer> ask(ResourceRequest request) {
        return router(request.connection())
                .map(router -> router.askOrigin(MembersActor.Asked.class, to -> new MembersActor.Ask(request, to)))
                .orElseGet(() -> done(Optional.empty()))
                .thenCompose(there -> there.map(asked -> done(asked.answer())).orElseGet(() -> here.ask(request)));
    }

    /** The other node that has most members of a channel; empty: this one has some, or is the only one. */
    public CompletionStage<Optional<MemberNode>> owner(ChannelId channel) {
        if (here.hasBranch(channel)) {
            return here.restore(channel).thenApply(restored -> {
                if (!restored) {
                    throw new TakeoverPendingException(channel);
                }
                return Optional.empty();
            });
        }
        return others(to -> new MembersActor.Count(MemberSelection.all(channel), to)).thenApply(answers -> {
            Optional<MemberNode> owner = answers.stream().filter(AllMembers::found)
                    .max(Comparator.comparingInt(answer -> answer.value().orElseThrow().members()))
                    .map(MemberCalls.Answer::node);
            refuseIfUnknown(owner.isPresent(), answers);
            return owner;
        });
    }

    private CompletionStage<List<MemberCalls.Answer<MembersActor.Reached>>> others(
            Function<ActorRef<MembersActor.Reached>, MembersActor.ToSelected> question) {
        return cluster.get().map(calls -> calls.askAll(MembersActor.Reached.class, question))
                .orElseGet(() -> CompletableFuture.completedStage(List.of()));
    }

    private static boolean found(MemberCalls.Answer<MembersActor.Reached> answer) {
        return answer.value().filter(MembersActor.Reached::found).isPresent();
    }

    /** Nobody may be told that there is no such channel by a node that has not heard all others. */
    private static void refuseIfUnknown(boolean found, List<? extends MemberCalls.Answer<?>> answers) {
        List<String> silent = answers.stream().filter(answer -> answer.value().isEmpty())
                .map(answer -> answer.node().name().value()).toList();
        if (!silent.isEmpty() && !found) {
            throw new ClusterException(ClusterError.NODE_UNREACHABLE, silent + " did not answer");
        }
        if (!silent.isEmpty()) {
            LOG.warn("API-CALL-INCOMPLETE | silent={}", silent);
        }
    }

    /** Established connections of one channel or of all, ordered by channel and connection. */
    public CompletionStage<List<ListedConnection>> connections(Optional<ChannelId> channel) {
        return list(done(here.connections(channel, Optional.empty(), Integer.MAX_VALUE)),
                MembersActor.Connections.class,
                (after, to) -> new MembersActor.ListConnections(channel, after, to), ListedConnection::connection)
                .thenApply(all -> all.stream().sorted(BY_CHANNEL).toList());
    }

    /** Their statistics in the same order, of one client or of all. */
    public CompletionStage<List<ConnectionStats>> statistics(Optional<ChannelId> channel, Optional<ClientId> client) {
        return list(here.statistics(channel, client, Optional.empty(), Integer.MAX_VALUE),
                MembersActor.Statistics.class,
                (after, to) -> new MembersActor.ListStatistics(channel, client, after, to),
                item -> item.connection().connection()).thenApply(
                        all -> all.stream().sorted(Comparator.comparing(ConnectionStats::connection, BY_CHANNEL))
                                .toList());
    }

    /** What their clients have told of themselves last, in the same order; those that have told nothing are left out. */
    public CompletionStage<List<ConnectionRtcStats>> rtcStats(Optional<ChannelId> channel) {
        return list(done(here.rtcStats(channel, Optional.empty(), Long.MAX_VALUE).items()), MembersActor.RtcStats.class,
                (after, to) -> new MembersActor.ListRtcStats(channel, after, to),
                item -> item.connection().connection()).thenApply(
                        all -> all.stream()
                                .sorted(Comparator.comparing(ConnectionRtcStats::connection, BY_CHANNEL)).toList());
    }

    /** What notify events tell of a channel's established connections, in no order. */
    public CompletionStage<List<MemberMetadata>> metadata(ChannelId channel) {
        return list(done(here.metadata(channel, Optional.empty(), Integer.MAX_VALUE)), MembersActor.Metadata.class,
                (after, to) -> new MembersActor.ListMetadata(channel, after, to), MemberMetadata::connection);
    }

    /** The forwarding filters of a channel and of its receivers; with {@code blocked}, also the senders that each receiver does not get. */
    public CompletionStage<FilterPage> filters(ChannelId channel, boolean blocked) {
        return pages(MembersActor.Filters.class,
                (after, to) -> new MembersActor.ListFilters(channel, blocked, after, to))
                .thenApply(pages -> FilterPage.join(pages.stream().map(MembersActor.Filters::page).toList()));
    }

    /** Who of a channel's established connections wants the results of audio streaming, in no order. */
    public CompletionStage<List<Subscription>> subscriptions(ChannelId channel) {
        return list(done(here.streams().subscriptions(channel, Optional.empty(), Integer.MAX_VALUE)),
                MembersActor.Subscriptions.class, (after, to) -> new MembersActor.ListSubscriptions(channel, after, to),
                Subscription::connection);
    }

    /**
     * How the members of a channel fare, or how they did.
     *
     * @return by the names of nodes; empty: that one did not answer
     */
    public CompletionStage<Map<String, Optional<ExaminedChannel>>> examine(ChannelId channel, int secondsAgo) {
        CompletionStage<List<MemberCalls.Answer<MembersActor.Health>>> others = cluster.get()
                .map(calls -> calls.askAll(MembersActor.Health.class, EXAMINATION,
                        to -> new MembersActor.Examine(channel, secondsAgo, to)))
                .orElseGet(() -> done(List.of()));
        CompletionStage<Optional<ExaminedChannel>> mine = here.examine(channel, secondsAgo).thenApply(Optional::of)
                .exceptionally(failure -> {
                    LOG.warn("NOT-EXAMINED | channel={}: {}", channel, failure.toString());
                    return Optional.empty();
                });
        return mine.thenCombine(others, (own, answers) -> {
            Map<String, Optional<ExaminedChannel>> all = new TreeMap<>();
            all.put(self, own);
            answers.forEach(answer -> all.put(answer.node().name().value(),
                    answer.value().map(MembersActor.Health::channel)));
            return all;
        });
    }

    /** The sessions of one channel or of all, ordered by channel. */
    public CompletionStage<List<ListedSession>> sessions(Optional<ChannelId> channel) {
        return list(done(here.sessions(channel, Optional.empty(), Integer.MAX_VALUE)), MembersActor.Sessions.class,
                (after, to) -> new MembersActor.ListSessions(channel, after, to)).thenApply(AllMembers::merged);
    }

    /** Nodes that have not agreed on one session of a channel yet are listed with one each. */
    private static List<ListedSession> merged(List<ListedSession> parts) {
        Map<SessionId, ListedSession> sessions = new LinkedHashMap<>();
        parts.forEach(part -> sessions.merge(part.session(), part, ListedSession::with));
        return sessions.values().stream().sorted(Comparator.comparing(session -> session.channel().value())).toList();
    }

    /** A connection that moves meanwhile is on two nodes, and is listed once. */
    private <I, P extends MembersActor.Page<I, ConnectionId>> CompletionStage<List<I>> list(
            CompletionStage<List<I>> own,
            Class<P> type, BiFunction<Optional<ConnectionId>, ActorRef<P>, MembersActor.Question<P>> question,
            Function<I, ConnectionId> id) {
        return list(own, type, question).thenApply(all -> once(all, id));
    }

    /** Of the items of one connection the first. */
    public static <I> List<I> once(List<I> items, Function<I, ConnectionId> id) {
        Set<ConnectionId> seen = new HashSet<>();
        return items.stream().filter(item -> seen.add(id.apply(item))).toList();
    }

    /** @param own what this node has, which need not be cut into pages */
    private <I, K, P extends MembersActor.Page<I, K>> CompletionStage<List<I>> list(CompletionStage<List<I>> own,
            Class<P> type, BiFunction<Optional<K>, ActorRef<P>, MembersActor.Question<P>> question) {
        return own.thenCombine(joined(othersPages(type, question)), (here, others) -> Stream
                .concat(here.stream(), others.stream().flatMap(page -> page.listed().stream())).toList());
    }

    /** The pages of a list, those of this node first. A node that falls silent is left out from there on. */
    private <I, K, P extends MembersActor.Page<I, K>> CompletionStage<List<P>> pages(Class<P> type,
            BiFunction<Optional<K>, ActorRef<P>, MembersActor.Question<P>> question) {
        List<CompletableFuture<List<P>>> parts = new ArrayList<>();
        parts.add(pages("this node", after -> question.apply(after, nobody.narrow()).answer(here)));
        parts.addAll(othersPages(type, question));
        return joined(parts);
    }

    private <I, K, P extends MembersActor.Page<I, K>> List<CompletableFuture<List<P>>> othersPages(Class<P> type,
            BiFunction<Optional<K>, ActorRef<P>, MembersActor.Question<P>> question) {
        return cluster.get().stream().flatMap(calls -> calls.others().stream().map(node -> pages(node.name().value(),
                (Optional<K> after) -> calls.ask(node, type, to -> question.apply(after, to))))).toList();
    }

    private static <P> CompletionStage<List<P>> joined(List<CompletableFuture<List<P>>> parts) {
        return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
                .thenApply(done -> parts.stream().flatMap(part -> part.join().stream()).toList());
    }

    private static <I, K, P extends MembersActor.Page<I, K>> CompletableFuture<List<P>> pages(String node,
            Function<Optional<K>, CompletionStage<P>> ask) {
        return pages(node, ask, Optional.empty(), new ArrayList<>()).toCompletableFuture();
    }

    private static <I, K, P extends MembersActor.Page<I, K>> CompletionStage<List<P>> pages(String node,
            Function<Optional<K>, CompletionStage<P>> ask, Optional<K> after, List<P> soFar) {
        return ask.apply(after).handle((page, silent) -> {
            if (silent != null) {
                LOG.warn("API-LIST-INCOMPLETE | silent={}", node);
                return CompletableFuture.completedStage(soFar);
            }
            soFar.add(page);
            Optional<K> next = page.next();
            return next.isEmpty() ? CompletableFuture.completedStage(soFar) : pages(node, ask, next, soFar);
        }).thenCompose(rest -> rest);
    }

    private static <T> CompletionStage<T> done(T answer) {
        return CompletableFuture.completedStage(answer);
    }
}

package starling.cluster;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.javadsl.Entity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import starling.cluster.channel.BranchesActor;
import starling.cluster.channel.ChannelActor;
import starling.cluster.channel.ChannelSlots;
import starling.cluster.channel.ChannelsHere;
import starling.cluster.channel.PinnedAllocation;
import starling.cluster.channel.RequestMessages;
import starling.cluster.channel.SlotGuide;
import starling.cluster.journal.PurgeReportActor;
import starling.cluster.journal.StoredArrivals;
import starling.cluster.journal.VanishedSessions;
import starling.cluster.members.EndLogSync;
import starling.cluster.members.Locator;
import starling.cluster.members.MemberCalls;
import starling.cluster.members.NodeCalls;
import starling.cluster.membership.ClusterContext;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.Gossip;
import starling.cluster.membership.LocalNode;
import starling.cluster.membership.MembershipActor;
import starling.cluster.membership.NodeNames;
import starling.cluster.membership.NodeRef;
import starling.cluster.move.ClusterMoves;
import starling.cluster.node.AkkaTransport;
import starling.cluster.node.NodeName;
import starling.cluster.node.NodeTransport;
import starling.cluster.node.ProtocolLevel;
import starling.cluster.overview.NodeOverview;
import starling.cluster.overview.OverviewActor;
import starling.core.id.ChannelId;
import starling.media.channel.BranchNews;
import starling.media.feature.CoordinatorRequest;
import starling.media.members.MemberPort;
import starling.media.port.Branch;

/**
 * One life of the clustered half of a node, the actor system {@value #NAME}: from its start to its leaving the cluster or
 * being thrown out of it. Thread safe.
 */
final class ClusterSystem {
    static final String NAME = "sfu-cluster";
    /** For what keeps nodes in touch; what works for clients has the default dispatcher. */
    private static final Props CONTACT = DispatcherSelector.fromConfig("akka.actor.internal-dispatcher");
    private static final Duration OVERVIEW_LIMIT = Duration.ofSeconds(2);
    private static final Duration DELIVERY_LIMIT = Duration.ofSeconds(5);
    private static final Duration DOWN_LIMIT = Duration.ofSeconds(3);

    private final Gossip gossip;
    private final NodeTransport transport;
    private final ClusterContext context;
    private final ClusterView view;
    private final ChannelsHere here;
    private final LongSupplier nanoClock;
    private final ActorRef<MembershipActor.Command> membership;
    private final ActorRef<ShardingEnvelope<ChannelActor.Command>> channels;
    private volatile ActorRef<OverviewActor.Command> overview;
    private volatile ActorRef<PurgeReportActor.Command> purgeReport;
    private volatile MemberCalls memberCalls;
    private volatile @Nullable Locator locator;
    private volatile @Nullable EndLogSync ends;
    private volatile Optional<ClusterMoves> moves = Optional.empty();

    /** Starts the actors in a system that is in no cluster yet. */
    ClusterSystem(Gossip gossip, LocalNode local, ChannelsHere here, long epoch, NodePlatform platform) {
        this.gossip = gossip;
        this.transport = gossip.transport();
        this.here = here;
        this.nanoClock = platform.clocks().monotonic();
        this.view = new ClusterView(local, new NodeRef(local.name().value(), gossip.self().longUid()), epoch,
                nanoClock);
        this.context = new ClusterContext(view, transport, platform.clocks(), platform.random());
        try {
            transport.start(BranchesActor.create(view.self(), here.branches()), BranchesActor.PATH, Props.empty());
            membership = transport.start(MembershipActor.create(view, gossip, here, platform.clocks().ofDay()),
                    MembershipActor.PATH, CONTACT);
            channels = initChannels();
        } catch (RuntimeException e) {
            transport.terminate();
            throw e;
        }
    }

    private ActorRef<ShardingEnvelope<ChannelActor.Command>> initChannels() {
        CompletableFuture<ActorRef<ShardingEnvelope<ChannelActor.Command>>> region = new CompletableFuture<>();
        Consumer<ChannelActor.Find> toCoordinator = question -> {
            var unused = region
                    .thenAccept(started -> started.tell(new ShardingEnvelope<>(question.channel().value(), question)));
        };
        region.complete(transport.startRegion(Entity
                .of(ChannelActor.KEY,
                        entity -> ChannelSlots.isGuide(entity.getEntityId())
                                ? SlotGuide.create(view, here, toCoordinator, nanoClock)
                                : ChannelActor.create(new ChannelId(entity.getEntityId()), context, here,
                                        entity.getShard()))
                .withMessageExtractor(new ChannelSlots<>()).withAllocationStrategy(new PinnedAllocation())
                .withStopMessage(new ChannelActor.Stop())));
        return region.join();
    }

    /** For tests that act as Akka's resolver would. */
    ActorSystem<?> system() {
        return ((AkkaTransport) transport).system();
    }

    ClusterView view() {
        return view;
    }

    void tell(MembershipActor.Command command) {
        membership.tell(command);
    }

    /** Answers other nodes what this one tells about itself. */
    void describeBy(Supplier<NodeOverview> own) {
        overview = transport.start(OverviewActor.create(context, own), OverviewActor.PATH, Props.empty());
    }

    /** Lets operations called on other nodes reach this node's members. */
    void serveMembers(MemberPort members, Optional<StoredArrivals> arrivals) {
        memberCalls = new MemberCalls(context, members);
        locator = new Locator(context, memberCalls, members);
        ends = new EndLogSync(memberCalls, members.orders(), context.clocks());
        here.whenJoined(() -> ends().fetch(here.branches().branches().stream().map(Branch::channel).toList()));
        moves = Optional.of(ClusterMoves.start(context, memberCalls, locator().directory(), members, arrivals));
    }

    void serve(NodeCalls calls) {
        transport.start(calls.behavior(), NodeCalls.PATH, Props.empty());
    }

    Locator locator() {
        return requireNonNull(locator, "members are not served");
    }

    EndLogSync ends() {
        return requireNonNull(ends, "members are not served");
    }

    /** The way for connections to other nodes; empty until members are served. */
    Optional<ClusterMoves> moves() {
        return moves;
    }

    /** The way to the other nodes' members. */
    MemberCalls memberCalls() {
        return memberCalls;
    }

    /** Tells, when this node purges another, what that had open. */
    void reportPurgesTo(VanishedSessions vanished) {
        purgeReport = transport.start(PurgeReportActor.create(context, here.lost(), vanished),
                PurgeReportActor.PATH, Props.empty());
    }

    /** This node has purged another one. */
    void purged(NodeName node) {
        purgeReport.tell(new PurgeReportActor.Purged(node));
    }

    /** What all reachable members tell about themselves. */
    CompletionStage<List<NodeOverview>> overview() {
        return transport.<OverviewActor.Command, OverviewActor.Seen>ask(overview, OverviewActor.Look::new,
                OVERVIEW_LIMIT).thenApply(OverviewActor.Seen::nodes);
    }

    /** @param serves whether this node still takes newcomers; else the question fails */
    CompletionStage<ChannelActor.PlaceReply> place(ChannelId channel, boolean redirected, boolean gathered,
            List<String> regions, BooleanSupplier serves) {
        return new RestrictedPlacement(view, regions,
                (contacted, stays) -> PlaceRequest.send(transport, channels, view,
                        replyTo -> new ShardingEnvelope<>(channel.value(),
                                new ChannelActor.Place(contacted, stays, gathered, replyTo)),
                        serves, nanoClock))
                .place(redirected);
    }

    /** Where a stranger would be placed; {@code serves} as for {@link #place}. */
    CompletionStage<ChannelActor.PlaceReply> find(ChannelId channel, boolean redirected, BooleanSupplier serves) {
        return PlaceRequest.send(transport, channels, view, replyTo -> new ShardingEnvelope<>(
                ChannelSlots.guideOf(channel), new ChannelActor.Find(channel, view.self(), redirected, replyTo)),
                serves, nanoClock);
    }

    /** The names of the nodes whose version does not know this request. */
    List<String> nodesWithout(CoordinatorRequest<?> request) {
        return RequestMessages.typeOf(request, here).map(type -> nodesWithout(type.tag())).orElse(List.of());
    }

    List<String> nodesWithout(String requestTag) {
        return NodeNames.without(NodeNames.requestRole(requestTag), gossip.members());
    }

    /** Asks a channel's coordinator; fails if it does not answer. */
    <R> CompletionStage<Optional<R>> ask(ChannelId channel, CoordinatorRequest<R> request) {
        return RequestMessages.ask(channel, request, view.self(), here, new RequestMessages.Sender() {
            @Override
            public <A> CompletionStage<A> ask(Function<ActorRef<A>, ChannelActor.Command> message) {
                // The timeout of an ask never fires if this actor system ends first.
                return context.clocks().timers().orTimeout(transport.ask(channels,
                        (ActorRef<A> replyTo) -> new ShardingEnvelope<>(channel.value(), message.apply(replyTo)),
                        DELIVERY_LIMIT).toCompletableFuture(), DELIVERY_LIMIT.plusSeconds(1));
            }
        });
    }

    /** For the bookkeeping of the branch's channel. */
    void tell(BranchNews news) {
        BranchNews sent = news instanceof BranchNews.Summary summary && !view.allSpeak(ProtocolLevel.EPOCHS)
                ? summary.behind(summary.moderated(), Map.of()) // it must not announce states that will not follow
                : news;
        ChannelActor.BranchSays message = new ChannelActor.BranchSays(view.self(), sent,
                news instanceof BranchNews.Summary
                        && here.branches().awaitsRestore(news.channel(), view.servingMemberships()));
        if (view.allSpeak(message.needs())) {
            channels.tell(new ShardingEnvelope<>(news.channel().value(), message));
        }
    }

    /** Completes when the system has ended, for whatever reason. */
    CompletionStage<?> terminated() {
        return transport.terminated();
    }

    /** Ends without the agreement of the others, who may be out of reach; they are told, if they are not. */
    void leaveAtOnce() {
        membership.tell(new MembershipActor.DownSelf());
        transport.after(DOWN_LIMIT, transport::terminate);
    }

    /** Leaves the cluster and ends. */
    void terminate() {
        transport.terminate();
    }
}

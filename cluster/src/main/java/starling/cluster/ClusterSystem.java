package starling.cluster;

import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.UniqueAddress;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.typed.Cluster;
import com.typesafe.config.Config;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import starling.cluster.channel.BranchesActor;
import starling.cluster.channel.ChannelActor;
import starling.cluster.channel.ChannelSlots;
import starling.cluster.channel.ChannelsHere;
import starling.cluster.channel.PinnedAllocation;
import starling.cluster.channel.RequestMessages;
import starling.cluster.channel.SlotGuide;
import starling.cluster.journal.PurgeReportActor;
import starling.cluster.journal.VanishedSessions;
import starling.cluster.members.MemberCalls;
import starling.cluster.members.MissedOrders;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.LocalNode;
import starling.cluster.membership.MemberNode;
import starling.cluster.membership.MembershipActor;
import starling.cluster.membership.NodeNames;
import starling.cluster.membership.NodeRef;
import starling.cluster.move.ClusterMoves;
import starling.cluster.node.NodeName;
import starling.cluster.overview.NodeOverview;
import starling.cluster.overview.OverviewActor;
import starling.cluster.trust.ClusterTrust;
import starling.cluster.trust.RemotingTrust;
import starling.core.id.ChannelId;
import starling.media.channel.BranchNews;
import starling.media.feature.CoordinatorRequest;
import starling.media.members.MemberPort;
import starling.media.members.OrderPort;
import starling.media.port.Branch;
import starling.media.port.Clocks;

/**
 * One life of the clustered half of a node, the actor system {@value #NAME}: from its start to its leaving the cluster or
 * being thrown out of it. Thread safe.
 */
final class ClusterSystem {
    static final String NAME = "sfu-cluster";
    /** For what keeps nodes in touch; what works for clients has the default dispatcher. */
    private static final Props CONTACT = DispatcherSelector.fromConfig("akka.actor.internal-dispatcher");
    private static final Duration START_LIMIT = Duration.ofSeconds(60);
    private static final Duration OVERVIEW_LIMIT = Duration.ofSeconds(2);
    private static final Duration DELIVERY_LIMIT = Duration.ofSeconds(5);
    private static final Duration DOWN_LIMIT = Duration.ofSeconds(3);

    private final ActorSystem<Void> system;
    private final ClusterView view;
    private final ChannelsHere here;
    private final LongSupplier nanoClock;
    private final ActorRef<MembershipActor.Command> membership;
    private final ActorRef<ShardingEnvelope<ChannelActor.Command>> channels;
    private volatile ActorRef<OverviewActor.Command> overview;
    private volatile ActorRef<PurgeReportActor.Command> purgeReport;
    private volatile MemberCalls memberCalls;
    private volatile Optional<ClusterMoves> moves = Optional.empty();

    private record Started(ClusterView view, ActorRef<MembershipActor.Command> membership) {}

    /**
     * Starts the system; it is in no cluster then.
     *
     * @throws RuntimeException if the port cannot be bound
     */
    ClusterSystem(Config config, ClusterTrust trust, LocalNode local, ChannelsHere here, long epoch,
            Clocks clocks) {
        this.here = here;
        this.nanoClock = clocks.monotonic();
        CompletableFuture<Started> started = new CompletableFuture<>();
        Behavior<Void> guardian = Behaviors.setup(context -> {
            UniqueAddress self = Cluster.get(context.getSystem()).selfMember().uniqueAddress();
            ClusterView created = new ClusterView(local, new NodeRef(local.name().value(), self.longUid()), epoch,
                    nanoClock);
            context.spawn(BranchesActor.create(created.self(), here.branches()), BranchesActor.NAME);
            started.complete(new Started(created, context.spawn(
                    MembershipActor.create(created, here, clocks.ofDay()), MembershipActor.NAME, CONTACT)));
            return Behaviors.empty();
        });
        system = ActorSystem.create(guardian, NAME,
                ActorSystemSetup.create(BootstrapSetup.create(config), RemotingTrust.setup(trust)));
        RemotingTrust.closeSocketsAtEnd(system);
        Started parts = started.orTimeout(START_LIMIT.toSeconds(), TimeUnit.SECONDS).join();
        view = parts.view();
        membership = parts.membership();
        try {
            channels = initChannels();
        } catch (RuntimeException e) {
            system.terminate();
            throw e;
        }
    }

    private ActorRef<ShardingEnvelope<ChannelActor.Command>> initChannels() {
        return ClusterSharding.get(system).init(Entity
                .of(ChannelActor.KEY,
                        entity -> ChannelSlots.isGuide(entity.getEntityId())
                                ? SlotGuide.create(view, here, this::askBookkeeping, nanoClock)
                                : ChannelActor.create(new ChannelId(entity.getEntityId()), view, here,
                                        entity.getShard(), nanoClock))
                .withMessageExtractor(new ChannelSlots<>()).withAllocationStrategy(new PinnedAllocation())
                .withStopMessage(new ChannelActor.Stop()));
    }

    private void askBookkeeping(ChannelActor.Find question) {
        ClusterSharding.get(system).entityRefFor(ChannelActor.KEY, question.channel().value()).tell(question);
    }

    /** For tests that act as Akka's resolver would. */
    ActorSystem<?> system() {
        return system;
    }

    ClusterView view() {
        return view;
    }

    void tell(MembershipActor.Command command) {
        membership.tell(command);
    }

    /** Answers other nodes what this one tells about itself. */
    void describeBy(Supplier<NodeOverview> own) {
        overview = system.systemActorOf(OverviewActor.create(view, own), OverviewActor.NAME, Props.empty());
    }

    /** Lets operations called on other nodes reach this node's members. */
    void serveMembers(MemberPort members) {
        memberCalls = MemberCalls.start(system, view, members);
        here.whenJoined(() -> members.service(OrderPort.class)
                .ifPresent(orders -> new MissedOrders(memberCalls, orders, nanoClock)
                        .fetch(here.branches().branches().stream().map(Branch::channel).toList())));
        moves = Optional.of(ClusterMoves.start(system, view, memberCalls, members, nanoClock));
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
        purgeReport = system.systemActorOf(PurgeReportActor.create(view, here.lost(), vanished),
                PurgeReportActor.NAME, Props.empty());
    }

    /** This node has purged another one. */
    void purged(NodeName node) {
        purgeReport.tell(new PurgeReportActor.Purged(node));
    }

    /** What all reachable members tell about themselves. */
    CompletionStage<List<NodeOverview>> overview() {
        return AskPattern.<OverviewActor.Command, OverviewActor.Seen>ask(overview, OverviewActor.Look::new,
                OVERVIEW_LIMIT, system.scheduler()).thenApply(OverviewActor.Seen::nodes);
    }

    /** @param serves whether this node still takes newcomers; else the question fails */
    CompletionStage<ChannelActor.PlaceReply> place(ChannelId channel, boolean redirected, boolean gathered,
            List<String> regions, BooleanSupplier serves) {
        return new RestrictedPlacement(view, regions,
                (contacted, stays) -> PlaceRequest.send(system, channels, view,
                        replyTo -> new ShardingEnvelope<>(channel.value(),
                                new ChannelActor.Place(contacted, stays, gathered, replyTo)),
                        serves, nanoClock))
                .place(redirected);
    }

    /** Where a stranger would be placed; {@code serves} as for {@link #place}. */
    CompletionStage<ChannelActor.PlaceReply> find(ChannelId channel, boolean redirected, BooleanSupplier serves) {
        return PlaceRequest.send(system, channels, view, replyTo -> new ShardingEnvelope<>(
                ChannelSlots.guideOf(channel), new ChannelActor.Find(channel, view.self(), redirected, replyTo)),
                serves, nanoClock);
    }

    /** The names of the nodes whose version does not know this request. */
    List<String> nodesWithout(CoordinatorRequest<?> request) {
        return RequestMessages.typeOf(request, here)
                .map(type -> NodeNames.without(NodeNames.requestRole(type.tag()),
                        Cluster.get(system).state().getMembers()))
                .orElse(List.of());
    }

    /** Asks a channel's coordinator; fails if it does not answer. */
    <R> CompletionStage<Optional<R>> ask(ChannelId channel, CoordinatorRequest<R> request) {
        return RequestMessages.ask(channel, request, view.self(), here, new RequestMessages.Sender() {
            @Override
            public <A> CompletionStage<A> ask(Function<ActorRef<A>, ChannelActor.Command> message) {
                return AskPattern.ask(channels,
                        (ActorRef<A> replyTo) -> new ShardingEnvelope<>(channel.value(), message.apply(replyTo)),
                        DELIVERY_LIMIT, system.scheduler());
            }
        });
    }

    /** For the bookkeeping of the branch's channel. */
    void tell(BranchNews news) {
        if (news instanceof BranchNews.Activity && !view.table().nodes().stream().allMatch(view::knowsActivity)) {
            return; // the coordinator may be on the older node
        }
        boolean aboutState = news instanceof BranchNews.State || news instanceof BranchNews.Summary;
        if (!aboutState || view.table().nodes().stream().noneMatch(MemberNode::isFirstRelease)) {
            send(news);
        } else if (news instanceof BranchNews.Summary summary) {
            // The coordinator may be on that node, so newer states are neither sent nor announced.
            send(summary.behind(summary.moderated(), Map.of()));
        }
    }

    private void send(BranchNews news) {
        channels.tell(new ShardingEnvelope<>(news.channel().value(), new ChannelActor.BranchSays(view.self(), news)));
    }

    /** Completes when the system has ended, for whatever reason. */
    CompletionStage<?> terminated() {
        return system.getWhenTerminated();
    }

    /** Ends without the agreement of the others, who may be out of reach; they are told, if they are not. */
    void leaveAtOnce() {
        membership.tell(new MembershipActor.DownSelf());
        system.scheduler().scheduleOnce(DOWN_LIMIT, system::terminate, system.executionContext());
    }

    /** Leaves the cluster and ends. */
    void terminate() {
        system.terminate();
    }
}

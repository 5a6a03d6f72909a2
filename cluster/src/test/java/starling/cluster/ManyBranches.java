package starling.cluster;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;
import starling.cluster.channel.BranchesActor;
import starling.cluster.channel.ChannelActor;
import starling.cluster.channel.ChannelsHere;
import starling.cluster.membership.NodeRef;
import starling.cluster.membership.PlannedView;
import starling.cluster.node.NodeMode;
import starling.cluster.placement.PlacementRule;
import starling.core.id.ChannelId;
import starling.core.member.ConnectRules;
import starling.core.signaling.Placement;
import starling.core.terms.ClientDefaults;
import starling.core.terms.KeepAliveSettings;
import starling.core.terms.SignalingLimits;
import starling.core.terms.SignalingSettings;
import starling.media.actor.branch.BranchActor;
import starling.media.actor.branch.ChannelTable;
import starling.media.actor.branch.LostParticipants;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.NodeCommand;
import starling.media.actor.connection.standby.Standbys;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.channel.NodeLife;
import starling.media.features.Features;
import starling.media.members.EndLog;
import starling.media.port.Approval;
import starling.media.port.Clocks;
import starling.media.port.ClusterPort;
import starling.media.port.ConnectionLimit;
import starling.media.port.NodeContext;
import starling.media.port.NodeEvents;
import starling.media.port.ReportIntervals;
import starling.testing.VirtualTime;

/**
 * One channel on many nodes of one process, without clients, media and network: its bookkeeping and its branches are the real ones, on
 * one thread and in virtual time, with {@link CountedLinks} between them.
 */
final class ManyBranches {
    static final ChannelId ROOM = new ChannelId("broadcast");

    private final ActorTestKit kit;
    private final VirtualTime time;
    private final RandomGenerator random = RandomGenerator.of("L64X128MixRandom");
    private final List<ActorRef<BranchCommand>> branches = new ArrayList<>();
    /** By the number of a branch's life, and by that of what the bookkeeping tells it. */
    private final Map<Long, Integer> nodeOf = new HashMap<>();
    private final PlannedView cluster;
    private final BiFunction<Integer, BranchNews, BranchNews> onTheWay;
    final CountedLinks links;
    private ActorRef<ChannelActor.Command> hub;
    private int hubNode;
    private long askedNanos = -1;

    /**
     * @param kit with the settings of {@link VirtualTime#CONFIG}
     * @param onTheWay what becomes of what a node's branch tells
     */
    ManyBranches(ActorTestKit kit, int nodes, BiFunction<Integer, BranchNews, BranchNews> onTheWay) {
        this.kit = kit;
        this.onTheWay = onTheWay;
        this.time = VirtualTime.of(kit.system());
        Serialization serialization = SerializationExtension.get(kit.system());
        this.links = new CountedLinks(nodes, time,
                message -> serialization.serialize(message).get().length);
        this.cluster = new PlannedView(Adapter.toClassic(kit.system()).provider().rootPath().address(), node(0),
                PlacementRule.ANY_NODE, time::nanos);
        for (int node = 0; node < nodes; node++) {
            cluster.node(node(node), 0, NodeMode.NORMAL, true);
        }
        spawn(Behaviors.receiveMessage((BranchesActor.Command letter) -> {
            deliver(letter);
            return Behaviors.same();
        }), "branches");
        startHub(0);
        for (int node = 0; node < nodes; node++) {
            branches.add(branch(node));
        }
        links.pass(Duration.ofSeconds(2));
    }

    static NodeRef node(int number) {
        return new NodeRef("node-%03d@127.0.0.1".formatted(number), 1 + number);
    }

    long nanos() {
        return time.nanos();
    }

    RandomGenerator random() {
        return random;
    }

    <T> ActorRef<T> spawn(Behavior<T> behavior, String name) {
        return kit.spawn(behavior, name, DispatcherSelector.fromConfig("akka.test.calling-thread-dispatcher"));
    }

    void tell(int node, BranchCommand command) {
        branches.get(node).tell(command);
    }

    /** Whether the bookkeeping is there. */
    boolean keeps(int node) {
        return node == hubNode;
    }

    /** The other nodes hear that this one was removed. The bookkeeping, if it was there, begins anew on the next one. */
    void remove(int gone) {
        links.cut(gone);
        cluster.remove(node(gone));
        if (hubNode == gone) {
            kit.stop(hub);
            startHub(gone + 1);
        }
        NodeLife life = new NodeLife(node(gone).name(), node(gone).incarnation());
        for (int node = 0; node < branches.size(); node++) {
            if (node != gone) {
                tell(node, new BranchCommand.NodeGone(life));
            }
        }
    }

    private void startHub(int node) {
        hubNode = node;
        ActorRef<ClusterSharding.ShardCommand> shard = spawn(Behaviors.ignore(), "shard-" + node);
        hub = spawn(ChannelActor.create(ROOM, cluster.context(kit.system(), time::nanos),
                new ChannelsHere(EmptyNode.tables(), Features.ALL, ClientDefaults.STANDARD), shard),
                "hub-" + node);
    }

    private ActorRef<BranchCommand> branch(int number) {
        SignalingSettings signaling = new SignalingSettings("2026.1.0", ClientDefaults.STANDARD,
                new ConnectRules(true, 16_384, false, false, false, false), true, false, true, true,
                KeepAliveSettings.STANDARD, SignalingLimits.STANDARD);
        NodeContext context = new NodeContext(
                new NodeContext.Settings(number, signaling, Duration.ofHours(1), ReportIntervals.STANDARD),
                new Clocks(time::nanos, () -> Instant.EPOCH.plusNanos(time.nanos())), random, new ScriptedMediaNode(),
                port(number), new ConnectionLimit(100_000), NodeEvents.all(), Approval.OPEN,
                (caller, method, params) -> new CompletableFuture<>(), EmptyNode.RECORDER);
        ActorRef<NodeCommand> parent = spawn(Behaviors.ignore(), "node-" + number);
        return spawn(
                BranchActor.create(new BranchActor.Parent(context, parent, Features.ALL, new ChannelTable(),
                        new Standbys(context.clocks(), context.limit(), message -> {}, new EndLog(context.clocks())),
                        new LostParticipants()), ROOM,
                        Optional.empty()),
                "branch-" + number);
    }

    private ClusterPort port(int number) {
        return new ClusterPort() {
            @Override
            public CompletionStage<Placement> find(ChannelId channel, boolean redirected) {
                return new CompletableFuture<>();
            }

            @Override
            public CompletionStage<Placement> place(ChannelId channel, boolean redirected, boolean gathered,
                    List<String> regions) {
                return new CompletableFuture<>();
            }

            @Override
            public boolean serves() {
                return true;
            }

            @Override
            public void tell(BranchNews news) {
                nodeOf.put(news.life(), number);
                ChannelActor.BranchSays says = new ChannelActor.BranchSays(node(number), onTheWay.apply(number, news));
                links.send(number, hubNode, says, () -> hub.tell(says));
            }
        };
    }

    private void deliver(BranchesActor.Command letter) {
        if (letter instanceof BranchesActor.ToBranch news) {
            int node = addressee(news.news());
            links.send(hubNode, node, news, () -> tell(node, new BranchCommand.HubSaid(news.news())));
        } else if (askedNanos != time.nanos()) { // all members are asked at once, by messages that do not name them
            askedNanos = time.nanos();
            for (int number = 0; number < branches.size(); number++) {
                int node = number;
                links.send(hubNode, node, letter, () -> tell(node, new BranchCommand.Attach()));
            }
        }
    }

    private int addressee(HubNews news) {
        if (news instanceof HubNews.Attached attached) {
            nodeOf.put(attached.stream(), nodeOf.get(attached.life()));
        }
        return nodeOf.get(life(news));
    }

    /** The number of the branch's life, or of its stream: letters do not name the node that they are for. */
    static long life(HubNews news) {
        if (news instanceof HubNews.OfSession of) {
            return of.life();
        }
        if (news instanceof HubNews.OfSpotlight of) {
            return of.life();
        }
        if (news instanceof HubNews.Attached attached) {
            return attached.life();
        }
        if (news instanceof HubNews.AttachAgain again) {
            return again.life();
        }
        if (news instanceof HubNews.State state) {
            return state.life();
        }
        if (news instanceof HubNews.Filters filters) {
            return filters.life();
        }
        if (news instanceof HubNews.Moderation moderation) {
            return moderation.life();
        }
        if (news instanceof HubNews.Activity activity) {
            return activity.life();
        }
        if (news instanceof HubNews.Sparing sparing) {
            return sparing.life();
        }
        if (news instanceof HubNews.Recording recording) {
            return recording.life();
        }
        if (news instanceof HubNews.Listing listing) {
            return listing.stream();
        }
        if (news instanceof HubNews.Change change) {
            return change.stream();
        }
        return news instanceof HubNews.Metadata metadata ? metadata.stream() : ((HubNews.Checked) news).stream();
    }
}

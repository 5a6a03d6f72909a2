package starling.cluster;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import starling.cluster.channel.BranchesActor;
import starling.cluster.channel.ChannelActor;
import starling.cluster.channel.ChannelsHere;
import starling.cluster.channel.ModerationChanged;
import starling.cluster.members.MembersActor;
import starling.cluster.membership.NodeRef;
import starling.cluster.membership.PlannedView;
import starling.cluster.node.NodeMode;
import starling.cluster.placement.PlacementRule;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.NodeKey;
import starling.core.id.SessionId;
import starling.core.member.ConnectRules;
import starling.core.member.MemberNames;
import starling.core.member.SessionTerms;
import starling.core.rights.ModerationChange;
import starling.core.signaling.Placement;
import starling.core.terms.AuthAnswer;
import starling.core.terms.AuthQuestion;
import starling.core.terms.AuthVerdict;
import starling.core.terms.ClientDefaults;
import starling.core.terms.KeepAliveSettings;
import starling.core.terms.SignalingLimits;
import starling.core.terms.SignalingSettings;
import starling.media.actor.LocalMembers;
import starling.media.actor.NodeActor;
import starling.media.actor.NodeTables;
import starling.media.actor.command.NodeCommand;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.channel.NodeLife;
import starling.media.features.Features;
import starling.media.features.moderation.LocalModeration;
import starling.media.members.ModerationOrder;
import starling.media.port.Approval;
import starling.media.port.ChannelReport;
import starling.media.port.Clocks;
import starling.media.port.ClusterPort;
import starling.media.port.ConnectionLimit;
import starling.media.port.NodeContext;
import starling.media.port.NodeEvents;
import starling.media.port.ReportIntervals;
import starling.media.port.SessionFacts;
import starling.media.port.SessionPort;
import starling.testing.VirtualTime;

/**
 * One channel on a few nodes of one process, which stop and start again: each node's actor, its registry, the branches and the bookkeeping are the
 * real ones, on one thread and in virtual time. Messages take a random time, and keep their order between two nodes.
 */
final class MovingNodes implements AutoCloseable {
    static final ChannelId ROOM = new ChannelId("room");
    static final int NODES = 4;
    static final Duration SESSION_IDLE = Duration.ofSeconds(10);
    /** For an actor system of which all is done when a call returns. */
    static final Config CONFIG = VirtualTime.SYNCHRONOUS.withFallback(ConfigFactory.parseString("""
            akka.actor.provider = local
            akka.logger-startup-timeout = 60s
            akka.log-dead-letters = off
            """)).withFallback(ConfigFactory.parseResources("starling-cluster.conf"))
            .withFallback(ConfigFactory.load());

    private record Letter(long dueNanos, long number, Runnable delivery) {}

    /** One life of a node. */
    final class Node implements ClusterPort, NodeEvents {
        final int number;
        NodeRef ref;
        final NodeTables tables;
        final LocalMembers registry;
        final ScriptedMediaNode media = new ScriptedMediaNode();
        final ActorRef<NodeCommand> actor;
        private boolean cut;
        /** What the next client that connects is answered. */
        CompletableFuture<Placement> placement = new CompletableFuture<>();

        private Node(int number) {
            this.number = number;
            this.ref = new NodeRef("node-" + number + "@127.0.0.1", ++lives);
            ConnectionLimit limit = new ConnectionLimit(1000);
            // Pacing measures real time, which a simulation must not depend on.
            limit.joins().disablePacing();
            Clocks clocks = new Clocks(time::nanos, MovingNodes.this::now);
            tables = new NodeTables(clocks, limit, false);
            NodeContext context = new NodeContext(
                    new NodeContext.Settings(key(), signaling, SESSION_IDLE, ReportIntervals.STANDARD),
                    clocks, random, media, this, limit,
                    NodeEvents.all(tables.events(), this), new Approval(MovingNodes::authorize, application),
                    (caller, method, params) -> new CompletableFuture<>(), EmptyNode.RECORDER);
            registry = new LocalMembers(context, tables, null);
            actor = kit.spawn(NodeActor.create(context, tables)).unsafeUpcast();
            cluster.node(ref, 0, NodeMode.NORMAL, true);
        }

        int key() {
            return NodeKey.of(ref.name());
        }

        @Override
        public String nodeName() {
            return ref.name();
        }

        @Override
        public CompletionStage<Placement> find(ChannelId channel, boolean redirected) {
            return placement;
        }

        @Override
        public CompletionStage<Placement> place(ChannelId channel, boolean redirected, boolean gathered,
                List<String> regions) {
            return placement;
        }

        @Override
        public boolean serves() {
            return true;
        }

        @Override
        public void tell(BranchNews news) {
            addressees.put(news.life(), this);
            if (!losing.test(news)) {
                toHub(this, new ChannelActor.BranchSays(ref, news));
            }
        }

        @Override
        public void lost(NodeLife gone, ChannelId channel, SessionId session, List<ConnectionId> connections) {
            lost.addAll(connections);
        }

        @Override
        public void reported(ChannelReport report) {
            if (!cut) {
                reports.add(report);
            }
        }
    }

    final Random random;
    /** What webhooks would tell, of all nodes. */
    final List<ChannelReport> reports = new ArrayList<>();
    /** Of whose end a purge would tell. */
    final Set<ConnectionId> lost = new HashSet<>();
    /** The share of the messages between branches and bookkeeping that get lost. */
    double loss;
    /** And what always does. */
    Predicate<BranchNews> losing = news -> false;
    Predicate<HubNews> losingOfHub = news -> false;
    private final ActorTestKit kit;
    private final VirtualTime time;
    private final SignalingSettings signaling;
    private final SessionPort application;
    private final PlannedView cluster;
    private final Node[] nodes = new Node[NODES];
    private final Map<Long, Node> addressees = new HashMap<>();
    private final Queue<Letter> letters = new PriorityQueue<>(
            Comparator.comparingLong(Letter::dueNanos).thenComparingLong(Letter::number));
    private final long[][] lastDueNanos = new long[NODES][NODES];
    /** Answers for all nodes when the coordinator asks whether its state has arrived. */
    private final ActorRef<?> members;
    private final List<ActorRef<?>> others = new ArrayList<>();
    private ActorRef<ChannelActor.Command> hub;
    private Node hubNode;
    private long lives;
    private long sent;
    private long askedNanos = -1;

    /** @param mostListed see {@link SignalingSettings#notifyAudience}; 0: there are no notify events */
    MovingNodes(ActorTestKit kit, long seed, int mostListed, SessionTerms terms) {
        this.kit = kit;
        this.random = new Random(seed * 0x9E3779B97F4A7C15L);
        this.time = VirtualTime.of(kit.system());
        this.signaling = new SignalingSettings("2026.1.0", ClientDefaults.STANDARD,
                new ConnectRules(true, 16_384, false, false, false, false), mostListed > 0, Math.max(1, mostListed),
                true, true, true, true, false, KeepAliveSettings.STANDARD, SignalingLimits.STANDARD, MemberNames.USUAL);
        this.application = new SessionPort() {
            @Override
            public boolean asks() {
                return true;
            }

            @Override
            public CompletionStage<Optional<SessionTerms>> created(SessionFacts facts) {
                return CompletableFuture.completedStage(Optional.of(terms));
            }
        };
        this.cluster = new PlannedView(Adapter.toClassic(kit.system()).provider().rootPath().address(),
                new NodeRef("view@127.0.0.1", 0), PlacementRule.GATHER, time::nanos);
        others.add(kit.spawn(Behaviors.receiveMessage((BranchesActor.Command letter) -> {
            fromHub(letter);
            return Behaviors.same();
        }), "branches"));
        members = kit.system().systemActorOf(Behaviors.receiveMessage((MembersActor.Count probe) -> {
            probe.replyTo().tell(new MembersActor.Reached(true, 1));
            return Behaviors.same();
        }), "members", Props.empty());
        for (int number = 0; number < NODES; number++) {
            nodes[number] = new Node(number);
        }
        startHub(node(random.nextInt(NODES)));
        pass(Duration.ofSeconds(1));
    }

    /** A client's {@code metadata} is the application's answer. */
    private static CompletionStage<AuthVerdict> authorize(AuthQuestion question, InetAddress client) {
        return CompletableFuture
                .completedStage(AuthAnswer.read(question.fields().path("metadata").toString()).verdict());
    }

    /** As an operation does it, asked at that node. Completes when all nodes have it, with how many were sent away; fails if it is refused. */
    CompletableFuture<Integer> moderate(Node asked, ModerationChange change,
            Optional<ModerationOrder.Removal> removal) {
        ModerationChanged changed = ask(reply -> new ChannelActor.ChangeModeration(change, reply));
        if (changed.problem().isPresent()) {
            return CompletableFuture.failedFuture(new IllegalStateException(changed.problem().toString()));
        }
        ModerationOrder order = new ModerationOrder(ROOM, changed.session().orElseThrow(), changed.moderated(),
                removal);
        CompletableFuture<Integer> removed = CompletableFuture.completedFuture(0);
        for (Node node : Stream.of(nodes).filter(each -> changed.nodes().contains(each.ref.name())).toList()) {
            CompletableFuture<Integer> there = new CompletableFuture<>();
            send(asked, node,
                    () -> node.registry.ask(ROOM, new LocalModeration.Enforce(order)).thenAccept(there::complete));
            removed = removed.thenCombine(there, Integer::sum);
        }
        return removed;
    }

    Node node(int number) {
        return nodes[number];
    }

    /** The node of the local channel with this life. */
    Node addressee(long life) {
        return addressees.get(life);
    }

    /** The coordinator takes that node for one of an older release. */
    void downgrade(int number) {
        cluster.older(nodes[number].ref);
    }

    Node keeper() {
        return hubNode;
    }

    Instant now() {
        return Instant.EPOCH.plusNanos(time.nanos());
    }

    <T> ActorRef<T> spawn(Consumer<T> hears) {
        ActorRef<T> actor = kit.spawn(Behaviors.receiveMessage(message -> {
            hears.accept(message);
            return Behaviors.same();
        }));
        others.add(actor);
        return actor;
    }

    /** The coordinator's answer, for which no virtual time passes. */
    <T> T ask(Function<ActorRef<T>, ChannelActor.Command> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        ActorRef<T> caller = spawn(answer::complete);
        hub.tell(question.apply(caller));
        // Akka completes the coordinator's question to a node on a pooled thread.
        return answer.orTimeout(10, TimeUnit.SECONDS).join();
    }

    /** Arrives after 1 to 8 ms, unless one of the nodes is gone. */
    void send(Node from, Node to, Runnable delivery) {
        if (from.cut) {
            return;
        }
        long due = Math.max(lastDueNanos[from.number][to.number], time.nanos() + (1 + random.nextInt(8)) * 1_000_000L);
        lastDueNanos[from.number][to.number] = due;
        letters.add(new Letter(due, sent++, () -> {
            if (!to.cut) {
                delivery.run();
            }
        }));
    }

    void pass(Duration duration) {
        for (long end = time.nanos() + duration.toNanos(); end - time.nanos() > 0;) {
            time.step();
            while (!letters.isEmpty() && letters.peek().dueNanos() - time.nanos() <= 0) {
                letters.remove().delivery().run();
            }
        }
    }

    /** What the bookkeeping knew is lost, and so is what is on its way to it. */
    void replaceHub() {
        kit.stop(hub);
        startHub(node(random.nextInt(NODES)));
    }

    /**
     * A node ends, of which the others hear after a moment, and begins another life.
     *
     * @param dies false: it tells webhooks what it has to, but reaches no other node any more
     */
    void restart(int number, boolean dies) {
        Node gone = node(number);
        gone.cut = dies;
        double before = loss;
        loss = 1;
        kit.stop(gone.actor);
        loss = before;
        gone.cut = true;
        pass(Duration.ofMillis(20));
        cluster.remove(gone.ref);
        for (Node other : nodes) {
            other.tables.nodeGone(new NodeLife(gone.ref.name(), gone.ref.incarnation()));
        }
        if (hubNode == gone) {
            kit.stop(hub);
            startHub(node((number + 1) % NODES));
        }
        pass(Duration.ofMillis(200));
        nodes[number] = new Node(number);
    }

    /** The cluster removes a node, which keeps its clients. It must not have the coordinator. */
    void cutOff(int number) {
        Node node = node(number);
        node.cut = true;
        cluster.remove(node.ref);
        Stream.of(nodes).filter(other -> other != node)
                .forEach(other -> other.tables.nodeGone(new NodeLife(node.ref.name(), node.ref.incarnation())));
        pass(Duration.ofSeconds(2));
    }

    void rejoin(int number) {
        Node node = node(number);
        node.cut = false;
        node.ref = new NodeRef(node.ref.name(), ++lives);
        cluster.node(node.ref, 0, NodeMode.NORMAL, true);
        node.tables.attachAll();
        pass(Duration.ofSeconds(2));
    }

    @Override
    public void close() {
        kit.system().classicSystem().stop(Adapter.toClassic(members));
        for (Node node : nodes) {
            node.cut = true;
            kit.stop(node.actor);
        }
        kit.stop(hub);
        others.forEach(kit::stop);
    }

    private void startHub(Node on) {
        hubNode = on;
        askedNanos = -1;
        hub = kit.spawn(ChannelActor.create(ROOM, cluster.context(kit.system(), time::nanos),
                new ChannelsHere(on.tables, Features.ALL, ClientDefaults.STANDARD),
                spawn(command -> {})));
    }

    private void toHub(Node from, ChannelActor.Command message) {
        ActorRef<ChannelActor.Command> then = hub;
        if (random.nextDouble() >= loss) {
            send(from, hubNode, () -> then.tell(message));
        }
    }

    private void fromHub(BranchesActor.Command letter) {
        if (letter instanceof BranchesActor.ToBranch told) {
            if (told.news() instanceof HubNews.Attached attached) {
                addressees.put(attached.stream(), addressees.get(attached.life()));
            }
            Node to = addressees.get(ManyBranches.life(told.news()));
            if (random.nextDouble() >= loss && !losingOfHub.test(told.news())) {
                send(hubNode, to, () -> to.tables.tell(ROOM, told.news()));
            }
        } else if (askedNanos != time.nanos()) { // all are asked at once, by messages that do not name them
            askedNanos = time.nanos();
            for (Node node : nodes) {
                send(hubNode, node, () -> {
                    if (!node.tables.attach(ROOM)) {
                        toHub(node, new ChannelActor.NoBranch(node.ref));
                    }
                });
            }
        }
    }
}

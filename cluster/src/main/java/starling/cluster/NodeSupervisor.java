package starling.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import starling.cluster.channel.ChannelActor;
import starling.cluster.channel.ChannelsHere;
import starling.cluster.formation.FormationTimes;
import starling.cluster.formation.MembershipKeeper;
import starling.cluster.formation.MinorityWatch;
import starling.cluster.formation.Seeds;
import starling.cluster.journal.LostSession;
import starling.cluster.journal.StoredArrivals;
import starling.cluster.journal.VanishedSessions;
import starling.cluster.ledger.Ledger;
import starling.cluster.ledger.LedgerStatus;
import starling.cluster.link.NodeLink;
import starling.cluster.members.NodeCalls;
import starling.cluster.membership.LocalNode;
import starling.cluster.move.ClusterStandbys;
import starling.cluster.node.ClusterError;
import starling.cluster.node.ClusterException;
import starling.cluster.node.NodeMode;
import starling.cluster.node.NodeName;
import starling.cluster.node.NodeStartException;
import starling.cluster.node.NodeStatus;
import starling.cluster.node.ProtocolLevel;
import starling.cluster.overview.LocalOverview;
import starling.cluster.overview.NodeOverview;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.CloseReason;
import starling.core.settings.NodeSettings;
import starling.core.signaling.Placement;
import starling.media.channel.BranchNews;
import starling.media.channel.NodeLife;
import starling.media.features.Features;
import starling.media.members.MemberPort;
import starling.media.move.StandbyNodes;
import starling.media.port.BranchPort;
import starling.media.port.Clocks;
import starling.media.port.ClusterPort;
import starling.media.port.Threads;

/**
 * The clustered half of a node as its local half and its operator see it, through all of its lives: while it comes and goes,
 * sockets, connections and media of the local half go on. Plain Java; may be called from any thread.
 */
final class NodeSupervisor implements ClusterPort, ClusterOperations {
    /** How long established connections outlive a lost majority: the ledger may be electing its leader. */
    private static final Duration MINORITY_PATIENCE = Duration.ofSeconds(3);
    private static final Duration EXIT_ANSWER_LIFETIME = Duration.ofSeconds(10);
    private static final long LOOK_MILLIS = 50;
    private static final long ALONE_LOOK_MILLIS = 1000;
    private static final long MINORITY_LOOK_MILLIS = 200;

    private final boolean clustered;
    private final boolean open;
    private final boolean keepsTotal;
    private final LocalNode local;
    private final ChannelsHere here;
    private final FormationTimes times;
    private final Seeds seeds;
    private final Clocks clocks;
    private final RandomGenerator random;
    private final ClusterLives lives;
    private final Newcomers newcomers;
    private final NodeListing listing;
    private final NodeCalls calls;
    /** All local channels ask about a removed node at once, and share one probe. */
    private final Map<NodeLife, CompletionStage<Boolean>> exits = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer;

    private volatile Optional<LocalOverview> overview = Optional.empty();
    private volatile Optional<MemberPort> members = Optional.empty();
    private volatile Optional<StoredArrivals> arrivals = Optional.empty();
    private volatile VanishedSessions vanished = new VanishedSessions();
    private volatile Runnable whenPurged = () -> {};
    private volatile Ledger ledger;
    private volatile MembershipKeeper keeper;
    private volatile boolean stopping;

    NodeSupervisor(NodeSettings settings, FormationTimes times, LocalNode local, BranchPort branches,
            NodePlatform platform) {
        this.clustered = settings.cluster().enabled();
        this.open = settings.cluster().open();
        this.keepsTotal = clustered && settings.cluster().failure().keepTotal();
        this.times = times;
        this.local = local;
        this.here = new ChannelsHere(branches,
                Features.ALL, settings.signaling().defaults());
        this.seeds = Seeds.of(settings.cluster().seedNodes(), platform.path(settings.dataDir()));
        this.clocks = platform.clocks();
        this.random = platform.random();
        this.timer = clocks.timers().thread(Threads.daemon("cluster-supervisor"));
        this.lives = new ClusterLives(settings, times, local, here, platform, this::equip);
        this.calls = new NodeCalls(local.name().value(),
                () -> lives.current().filter(life -> life.view().member()).map(ClusterSystem::memberCalls));
        this.listing = new NodeListing(() -> lives.current().map(ClusterSystem::view));
        this.newcomers = new Newcomers(new Self(), times.gap().patienceNanos(), clocks.monotonic(), this::lookLater);
    }

    /**
     * Starts a node with a cluster: from now on it does by itself what is needed to be a member.
     *
     * @param openLedger of this node; it and the link stay the caller's and outlive this
     * @throws NodeStartException if that is not possible
     */
    void start(NodeLink link, Ledger openLedger) {
        if (local.temporary() && openLedger.clusterId().isPresent()) {
            throw new NodeStartException("cluster_temporary_node: true (expected: false, this node is registered; purge"
                    + " it and move data_dir/ledger away first)", null);
        }
        ledger = openLedger;
        MembershipKeeper created = new MembershipKeeper(local.name(), local.temporary(), seeds, link, openLedger, lives,
                times, clocks, random);
        created.whenForgotten(whenPurged);
        created.start();
        keeper = created;
    }

    /**
     * Starts a node without a cluster, which forms its own, and waits until it has.
     *
     * @throws NodeStartException if that is not possible; nothing is left running then
     * @throws IllegalStateException if it takes too long, which another start may not; nothing is left running then
     */
    void startAlone() {
        OwnCluster own = new OwnCluster(lives);
        try {
            own.form();
        } catch (RuntimeException e) {
            stop();
            throw e;
        }
        timer.scheduleWithFixedDelay(own::keep, ALONE_LOOK_MILLIS, ALONE_LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Before {@link #start}: what is done, again and again, while this node is without the majority. */
    void closeInMinority(Runnable close) {
        MinorityWatch watch = new MinorityWatch(MINORITY_PATIENCE.toNanos());
        timer.scheduleWithFixedDelay(() -> {
            boolean fine = keeper == null || !keeper.isInCluster() || keeper.hasMajority();
            if (watch.due(fine, clocks.nanos())) {
                close.run();
            }
        }, MINORITY_LOOK_MILLIS, MINORITY_LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Leaves the cluster and ends the clustered half for good. */
    CompletionStage<Void> stop() {
        stopping = true;
        timer.shutdownNow();
        newcomers.look();
        Optional.ofNullable(ledger).ifPresent(Ledger::handOver);
        Optional<MembershipKeeper> last = Optional.ofNullable(keeper);
        last.ifPresent(MembershipKeeper::retire);
        return lives.stop().whenComplete((done, failure) -> last.ifPresent(MembershipKeeper::close));
    }

    NodeStatus.State state() {
        if (stopping) {
            return NodeStatus.State.STOPPING;
        }
        if (!clustered) {
            return lives.state().member() ? NodeStatus.State.READY : NodeStatus.State.STARTING;
        }
        return Optional.ofNullable(keeper).map(MembershipKeeper::standing).orElse(NodeStatus.State.STARTING);
    }

    Optional<String> advice() {
        return Optional.ofNullable(keeper).filter(running -> !stopping).flatMap(MembershipKeeper::advice);
    }

    @Override
    public boolean serves() {
        return state() == NodeStatus.State.READY;
    }

    @Override
    public boolean hasHung() {
        return Optional.ofNullable(keeper).filter(MembershipKeeper::hasHung).isPresent();
    }

    @Override
    public boolean isDraining() {
        return local.chosenMode() == NodeMode.BLOCK_NEW_CONNECTION;
    }

    @Override
    public boolean allKnow(String requestTag) {
        return lives.current().map(life -> life.nodesWithout(requestTag).isEmpty()).orElse(true);
    }

    @Override
    public Optional<String> refusesMoves() {
        return switch (state()) {
            case READY -> local.mode() == NodeMode.BLOCK_NEW_CONNECTION
                    ? Optional.of("it is being drained, or blocks new connections")
                    : Optional.empty();
            case NO_MAJORITY -> Optional.of("it has no majority");
            case STOPPING -> Optional.of("it is stopping");
            case STARTING, JOINING, NOT_INITIALIZED -> Optional.of("it is no member of the cluster at the moment");
        };
    }

    @Override
    public CompletionStage<Placement> place(ChannelId channel, boolean redirected, boolean gathered,
            List<String> regions) {
        return ask(system -> system.place(channel, redirected, gathered, regions, this::serves));
    }

    @Override
    public CompletionStage<Placement> find(ChannelId channel, boolean redirected) {
        return ask(system -> system.find(channel, redirected, this::serves));
    }

    private CompletionStage<Placement> ask(Function<ClusterSystem, CompletionStage<ChannelActor.PlaceReply>> question) {
        return newcomers.place(() -> lives.current()
                .map(system -> question.apply(system)
                        .thenApply(reply -> unlessOverloaded(
                                PlaceRequest.placement(reply, system.view().self(), local.mode(), local.region()))))
                .orElseGet(() -> CompletableFuture
                        .failedFuture(new IllegalStateException("the clustered half has ended"))));
    }

    private Placement unlessOverloaded(Placement placement) {
        return placement instanceof Placement.Here && local.isOverloaded()
                ? new Placement.Refused(CloseReason.NODE_OVERLOADED)
                : placement;
    }

    private void lookLater(Runnable look) {
        try {
            timer.schedule(look, LOOK_MILLIS, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            look.run(); // the node ends: nobody waits any more
        }
    }

    /** What decides about newcomers. */
    private final class Self implements Newcomers.Node {
        @Override
        public boolean serves() {
            return NodeSupervisor.this.serves();
        }

        @Override
        public boolean returns() {
            MembershipKeeper now = keeper;
            return !stopping && (!clustered || now != null && now.returnsWithin(times.gap().gapNanos()));
        }

        @Override
        public CloseReason refusal() {
            return stopping ? CloseReason.SERVER_SHUTDOWN : CloseReason.CLUSTER_NO_MAJORITY;
        }
    }

    @Override
    public void lost(NodeLife gone, ChannelId channel, SessionId session, List<ConnectionId> connections) {
        here.lost().add(gone.node(), new LostSession(channel, session, connections.size(), connections));
    }

    @Override
    public Optional<StandbyNodes> standbys() {
        return lives.current().filter(life -> life.view().member())
                .map(life -> new ClusterStandbys(life.view(), life.memberCalls()));
    }

    @Override
    public boolean carriesAttributes() {
        return lives.current().map(life -> life.view().table().nodes().stream()
                .allMatch(node -> node.mayUnderstand(ProtocolLevel.PROMOTION))).orElse(true);
    }

    @Override
    public CompletionStage<Boolean> hasExited(NodeLife gone) {
        return exits.computeIfAbsent(gone, any -> {
            clocks.timers().after(EXIT_ANSWER_LIFETIME, () -> exits.remove(gone));
            return keeper.hasExited(new NodeName(gone.node()), gone.incarnation());
        });
    }

    @Override
    public String nodeName() {
        return local.name().value();
    }

    @Override
    public void tell(BranchNews news) {
        lives.current().ifPresent(system -> system.tell(news));
    }

    @Override
    public CompletionStage<Void> initCluster(List<String> nodeNames) {
        List<String> names = List.copyOf(nodeNames);
        return operate(membership -> membership.initCluster(names));
    }

    @Override
    public CompletionStage<Void> registerNode(String contactNodeName) {
        return operate(membership -> membership.registerNode(contactNodeName));
    }

    @Override
    public CompletionStage<List<String>> purgeNode(String nodeName, boolean force) {
        return operate(membership -> membership.purgeNode(nodeName, force)).thenApply(remaining -> {
            lives.current().ifPresent(system -> system.purged(new NodeName(nodeName)));
            return remaining;
        });
    }

    @Override
    public boolean open() {
        return open;
    }

    @Override
    public LedgerStatus ledger() {
        Ledger open = ledger;
        return open == null ? LedgerStatus.NONE : open.status();
    }

    @Override
    public void changeMode(NodeMode mode) {
        local.changeMode(mode);
    }

    @Override
    public NodeMode mode() {
        return local.mode();
    }

    @Override
    public List<ClusterNode> listNodes() {
        return listing.nodes(registered());
    }

    private <T> CompletionStage<T> operate(Function<MembershipKeeper, CompletionStage<T>> operation) {
        MembershipKeeper now = keeper;
        if (!clustered) {
            return CompletableFuture.failedFuture(new ClusterException(ClusterError.CLUSTER_DISABLED,
                    "cluster: false (expected: true, on a node that takes part in a cluster)"));
        }
        return now == null || stopping
                ? CompletableFuture.failedFuture(
                        new ClusterException(ClusterError.NODE_NOT_READY, local.name()
                                + " is starting or stopping. Repeat the call when it has started"))
                : operation.apply(now);
    }

    /**
     * Before a start: where to tell what was lost with a node purged here, and who is told that this node was purged itself.
     */
    void reportTo(VanishedSessions purgedHere, Runnable selfPurged) {
        vanished = purgedHere;
        whenPurged = selfPurged;
    }

    /** Before a start: tells what is to be seen of this node. */
    void describeBy(LocalOverview own) {
        overview = Optional.of(own);
    }

    /** Before a start: whom operations called on other nodes reach here. */
    void serveMembers(MemberPort own, Optional<StoredArrivals> stored) {
        arrivals = stored;
        members = Optional.of(own);
    }

    NodeCalls calls() {
        return calls;
    }

    private void equip(ClusterSystem system) {
        members.ifPresent(own -> system.serveMembers(own, arrivals));
        overview.ifPresent(own -> system.describeBy(() -> own.describe(state(), ledger())));
        system.reportPurgesTo(vanished);
        system.serve(calls);
        if (keepsTotal) {
            system.view().keepTotal(() -> registered().orElse(List.of()));
        }
    }

    /** The names of the registered nodes; empty on a node without a cluster. */
    private Optional<List<String>> registered() {
        return Optional.ofNullable(keeper).map(now -> now.state().names());
    }

    private List<NodeOverview> ownOverview() {
        return overview.map(own -> own.describe(state(), ledger())).stream().toList();
    }

    /** What the members tell about themselves; without a clustered half, this node alone. */
    CompletionStage<List<NodeOverview>> overview() {
        return lives.current().map(system -> system.overview().exceptionally(late -> ownOverview()))
                .orElseGet(() -> CompletableFuture.completedFuture(ownOverview()));
    }

    /** What is on this node of the cluster's channels. */
    ChannelsHere channelsHere() {
        return here;
    }

    /** The present life of the clustered half, if there is one. */
    Optional<ClusterSystem> current() {
        return lives.current();
    }
}

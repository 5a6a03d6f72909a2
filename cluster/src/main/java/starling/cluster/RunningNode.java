package starling.cluster;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import starling.cluster.drain.LoadBalancing;
import starling.cluster.drain.MoveLog;
import starling.cluster.drain.NodeDrain;
import starling.cluster.formation.FormationTimes;
import starling.cluster.journal.JournalStorage;
import starling.cluster.journal.SessionsJournal;
import starling.cluster.journal.StoredArrivals;
import starling.cluster.journal.Survivors;
import starling.cluster.members.AllMembers;
import starling.cluster.members.ConnectionReports;
import starling.cluster.members.MemberCalls;
import starling.cluster.members.UnconfirmedTerminations;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.LocalNode;
import starling.cluster.membership.MemberNode;
import starling.cluster.membership.NodeFacts;
import starling.cluster.membership.SharedSettings;
import starling.cluster.move.ClusterMoves;
import starling.cluster.move.Destinations;
import starling.cluster.node.NodeName;
import starling.cluster.node.NodeStartException;
import starling.cluster.node.NodeStatus;
import starling.cluster.node.NodeUrls;
import starling.cluster.node.RandomIds;
import starling.cluster.overview.LocalOverview;
import starling.cluster.overview.ThisNode;
import starling.cluster.placement.PlacementRule;
import starling.core.id.ChannelId;
import starling.core.member.CloseReason;
import starling.core.settings.MinorityConnections;
import starling.core.settings.NodeSettings;
import starling.core.settings.RecordingSettings;
import starling.media.actor.LocalMembers;
import starling.media.actor.NodeActor;
import starling.media.actor.NodeTables;
import starling.media.capture.PacketCaptures;
import starling.media.engine.MediaAddresses;
import starling.media.engine.MediaNode;
import starling.media.features.tickets.GetTicketKey;
import starling.media.forwarding.RtpForwardings;
import starling.media.move.StandbyPort;
import starling.media.port.Approval;
import starling.media.port.Clocks;
import starling.media.port.ConnectionLimit;
import starling.media.port.JoinQueue;
import starling.media.port.NodeContext;
import starling.media.port.NodeCounters;
import starling.media.port.NodeEvents;
import starling.media.port.ReportIntervals;
import starling.media.port.RpcDesk;
import starling.media.port.RpcPort;
import starling.media.port.SignalingInput;
import starling.media.port.SignalingSocket;
import starling.media.port.Threads;
import starling.media.port.Timers;
import starling.media.recording.Recorder;
import starling.media.tls.TlsBytes;

/** The two actor systems and the media half of one node, put together. */
final class RunningNode implements StarlingNode {
    private static final Duration SHUT_DOWN_LIMIT = Duration.ofSeconds(5);
    private static final Duration HAND_OVER_LIMIT = Duration.ofSeconds(2);
    private static final Duration CLOSING_PER_CONNECTION = Duration.ofMillis(2);
    private static final Duration CLOSING_LIMIT = Duration.ofSeconds(2);
    /** Who comes back to another node within this time finds out at once where the channel goes on; later ones wait for a successor. */
    private static final Duration RETURN = Duration.ofSeconds(2);

    private final NodePlatform.LocalActors actors;
    private final Timers timers;
    private final NodeSupervisor supervisor;
    private final Optional<Backbone> backbone;
    private final ThisNode node;
    private final RelayExchange relay;
    private final LocalControl control;
    private final RpcDesk rpc;
    private final ChannelOperations channels;
    private final SessionsJournal journal;
    private final Recorder recorder;
    private final RtpForwardings forwardings;
    private CompletableFuture<Void> stopped;

    private RunningNode(NodePlatform.LocalActors actors, NodeSupervisor supervisor,
            Optional<Backbone> backbone, ThisNode node, RelayExchange relay, LocalControl control,
            RpcDesk rpc, SessionsJournal journal, Recorder recorder, RtpForwardings forwardings,
            RecordingSettings recording) {
        this.actors = actors;
        this.timers = control.clocks().timers();
        this.supervisor = supervisor;
        this.backbone = backbone;
        this.node = node;
        this.relay = relay;
        this.control = control;
        this.rpc = rpc;
        Supplier<Optional<ClusterSystem>> cluster = () -> supervisor.current().filter(life -> life.view().member());
        Supplier<Optional<MemberCalls>> others = () -> cluster.get().map(ClusterSystem::memberCalls);
        AllMembers members = new AllMembers(node.facts().name().value(), node.registry(),
                () -> cluster.get().map(ClusterSystem::locator),
                actors.system().ignoreRef(),
                new UnconfirmedTerminations(() -> others.get().filter(any -> supervisor.serves()), timers)::add);
        this.channels = new ClusterChannels(members, node.registry(), recording, cluster);
        this.journal = journal;
        this.recorder = recorder;
        RecordingParts parts = new RecordingParts(others, timers);
        recorder.collectFrom(parts);
        recorder.handOverTo(parts::handOver);
        this.forwardings = forwardings;
        relay.start();
    }

    static RunningNode start(NodeSettings settings, MediaNode media, NodeListeners listeners,
            Supplier<NodePlatform> platform) {
        try {
            return launch(settings, media, listeners, platform.get());
        } catch (RuntimeException | Error e) {
            listeners.streams().close();
            media.close();
            throw e;
        }
    }

    private static RunningNode launch(NodeSettings settings, MediaNode media, NodeListeners listeners,
            NodePlatform platform) {
        NodeName name = NodeName.parse(settings.nodeName()).orElseThrow(
                () -> new NodeStartException("node_name: " + settings.nodeName() + " (expected: name@address)", null));
        JournalStorage store = platform.openJournal(name);
        try {
            SessionsJournal journal = new SessionsJournal(name, store, platform.clocks().ofDay(), platform.random());
            journal.vanished().subscribe(listeners.vanished());
            return launch(settings, media, name, journal, listeners, platform);
        } catch (RuntimeException | Error e) {
            store.close();
            throw e;
        }
    }

    private static RunningNode launch(NodeSettings settings, MediaNode media, NodeName name, SessionsJournal journal,
            NodeListeners listeners, NodePlatform platform) {
        RandomGenerator random = platform.random();
        Clocks clocks = platform.clocks();
        Timers timers = clocks.timers();
        ConnectionLimit limit = new ConnectionLimit(settings.maxConnections(), settings.sessions().expiredAt(), clocks);
        if (!settings.media().overloadProtection()) {
            limit.joins().disablePacing();
        }
        LocalNode local = new LocalNode(name,
                new NodeUrls(settings.cluster().signalingUrl(), settings.cluster().apiUrl()),
                settings.signaling().version(), limit, RelayExchange.facts(media), settings.cluster().temporaryNode(),
                settings.cluster().region(),
                SharedSettings.of(PlacementRule.of(settings.cluster().relay()), settings.cluster().shared(), random));

        NodeTables tables = new NodeTables(clocks, limit, settings.signaling().standby());
        NodeCounters counters = new NodeCounters();
        NodeSupervisor supervisor = new NodeSupervisor(settings, FormationTimes.of(settings.cluster().failure()), local,
                tables, platform);
        supervisor.reportTo(journal.vanished(), journal::purged);
        Optional<StoredArrivals> arrivals = Optional.empty();
        if (settings.cluster().enabled() && settings.signaling().standby()) {
            arrivals = Optional.of(journal.storeArrivals());
            journal.vanished().spareSurvivors(new Survivors(supervisor::standbys, () -> allServe(supervisor),
                    timers.delayed(Duration.ofSeconds(2)), clocks.monotonic()));
        }
        local.measureBy(media::load);
        Supplier<Optional<Destinations>> others = () -> supervisor.current().filter(life -> life.view().member())
                .flatMap(ClusterSystem::moves).map(ClusterMoves::destinations);
        RpcDesk rpc = new RpcDesk();
        RtpForwardings forwardings = new RtpForwardings(media, tables::connection, settings.forwarding());
        PacketCaptures captures = new PacketCaptures(media, tables::connection,
                new PacketCaptures.Node(name.value(), local.version(), settings.capture().decrypted()),
                clocks, timers.delayed(Duration.ofSeconds(1)));
        Reconnections reconnections = new Reconnections(listeners.auth(), tables.ends(),
                dismissal -> supervisor.current().ifPresent(life -> life.ends().push(dismissal)),
                channel -> ticketSecret(supervisor, channel, random), tables::push, clocks);
        ConnectionReports entities = new ConnectionReports(() -> supervisor.current()
                .filter(life -> settings.cluster().enabled() && life.view().member())
                .map(life -> life.locator().directory()));
        NodeEvents events = NodeEvents.all(tables.events(), counters, journal.events(), forwardings, captures,
                new MoveLog(),
                entities, reconnections, listeners.events());
        Recorder recorder = Recorder.start(platform.path(settings.recording().directory()), settings.webhooks().label(),
                name.value(), media, events, clocks, journal.vanished().survivors(),
                new LostRecordings(
                        () -> supervisor.current().filter(life -> allServe(supervisor)).map(ClusterSystem::memberCalls),
                        timers),
                settings.recording().splitVideoWait());
        NodeContext context = new NodeContext(forActors(settings, name), clocks, random, media, supervisor,
                limit, events, new Approval(reconnections, listeners.sessions()), rpc, recorder,
                listeners.streams());
        LocalMembers registry = new LocalMembers(context, tables, captures);
        supervisor.serveMembers(registry, arrivals);
        Supplier<StandbyPort.Counts> standbys = () -> registry.standbys().map(StandbyPort::counts)
                .orElse(new StandbyPort.Counts(0, 0));
        NodeDrain drain = new NodeDrain(local, registry, () -> standbys.get().held(), others, clocks.monotonic(),
                timers::after);
        ThisNode node = new ThisNode(local, registry, media, drain);
        supervisor.describeBy(new LocalOverview(node));
        // What the parent of all connections knows must outlive a fault in handling one message.
        Behavior<NodeActor.Command> guardian = Behaviors.supervise(NodeActor.create(context, tables))
                .onFailure(SupervisorStrategy.resume());
        NodePlatform.LocalActors actors = platform.startActors(guardian, journal.config());
        try {
            Optional<Backbone> backbone = join(settings, supervisor, registry,
                    () -> platform.openBackbone(name, actors.system()));
            actors.transport().every(Reconnections.RENEWAL, reconnections::renew);
            boolean alone = !settings.cluster().enabled() || settings.cluster().temporaryNode();
            journal.start(actors.transport(), () -> alone || supervisor.state() == NodeStatus.State.READY,
                    local::journalFailing);
            if (settings.cluster().enabled()) {
                LoadBalancing balancing = new LoadBalancing(local, registry, media, others, clocks);
                balancing.start();
                actors.transport().terminated().thenRun(balancing::close);
            }
            RelayExchange relay = new RelayExchange(media, name.value(), () -> members(supervisor), clocks);
            LocalControl control = new LocalControl(node,
                    () -> new NodeStatistics(local.version(), limit.count(), counters.counts(), media.totals(),
                            listeners.auth().counts(), recorder.counts(), listeners.streams().counts(),
                            limit.joinCounts(),
                            standbys.get(),
                            local.lookupBroadcasts()),
                    supervisor::overview, settings.signaling().notifyMetadataExt(), forwardings, clocks, random,
                    supervisor.calls());
            return new RunningNode(actors, supervisor, backbone, node, relay, control, rpc, journal, recorder,
                    forwardings, settings.recording());
        } catch (RuntimeException e) {
            supervisor.stop();
            actors.transport().terminate();
            throw e;
        }
    }

    /** Empty while any node has a version without tickets: it would not report its dismissals. Never throws. */
    private static CompletionStage<Optional<String>> ticketSecret(NodeSupervisor supervisor, ChannelId channel,
            RandomGenerator random) {
        GetTicketKey request = new GetTicketKey(RandomIds.uuid(random));
        return CompletableFuture.completedStage(supervisor.current()).thenApply(Optional::orElseThrow)
                .thenCompose(life -> life.nodesWithout(request).isEmpty()
                        ? life.ask(channel, request).thenApply(key -> key.map(GetTicketKey.Key::secret))
                        : CompletableFuture.completedStage(Optional.empty()));
    }

    private static NodeContext.Settings forActors(NodeSettings settings, NodeName name) {
        return new NodeContext.Settings(name.key(), settings.signaling(), settings.sessions().idleLifetime(),
                new ReportIntervals(settings.eventWebhook().connectionUpdated(),
                        settings.eventWebhook().sessionUpdated()));
    }

    private static Optional<Backbone> join(NodeSettings settings, NodeSupervisor supervisor, LocalMembers registry,
            Supplier<Backbone> open) {
        if (!settings.cluster().enabled()) {
            supervisor.startAlone();
            return Optional.empty();
        }
        if (settings.cluster().failure().minorityConnections() == MinorityConnections.CLOSE) {
            supervisor.closeInMinority(() -> registry.joined()
                    .forEach(connection -> registry.end(connection, CloseReason.CLUSTER_NO_MAJORITY)));
        }
        Backbone backbone = open.get();
        try {
            supervisor.start(backbone.link(), backbone.ledger());
            return Optional.of(backbone);
        } catch (RuntimeException e) {
            backbone.close();
            throw e;
        }
    }

    private static boolean allServe(NodeSupervisor supervisor) {
        return supervisor.serves() && supervisor.current().filter(life -> supervisor.listNodes().stream()
                .allMatch(node -> life.view().table().byName(node.nodeName()).filter(MemberNode::serving).isPresent()))
                .isPresent();
    }

    /** What the serving members have reported; empty while this node is no member. */
    private static Collection<NodeFacts> members(NodeSupervisor supervisor) {
        Optional<ClusterView> member = supervisor.current().map(ClusterSystem::view).filter(ClusterView::member);
        if (member.isEmpty()) {
            return List.of();
        }
        ClusterView view = member.get();
        return view.table().nodes().stream().filter(MemberNode::serving).map(view::facts).flatMap(Optional::stream)
                .toList();
    }

    @Override
    public ActorSystem<?> system() {
        return actors.system();
    }

    @Override
    public JoinQueue joins() {
        return node.facts().connections().joins();
    }

    @Override
    public SignalingInput accept(SignalingSocket socket) {
        return NodeActor.accept(actors.node(), socket);
    }

    @Override
    public ClusterOperations cluster() {
        return supervisor;
    }

    @Override
    public void answerCalls(RpcPort by) {
        rpc.answer(by);
    }

    @Override
    public ChannelOperations channels() {
        return channels;
    }

    @Override
    public NodeStatus status() {
        LocalNode local = node.facts();
        return new NodeStatus(local.name().value(), supervisor.state(), local.mode(), local.connections().count(),
                local.connections().max(), node.registry().branches().size(), node.media().fault(),
                supervisor.advice());
    }

    @Override
    public CompletionStage<String> failed() {
        return node.media().failed();
    }

    @Override
    public NodeControl control() {
        return control;
    }

    @Override
    public void acceptTurn(SocketChannel socket, TlsBytes bytes, InetSocketAddress client) {
        node.media().acceptTurn(socket, bytes, client);
    }

    @Override
    public MediaAddresses mediaAddresses() {
        return node.media().addresses();
    }

    @Override
    public synchronized CompletionStage<Void> stop() {
        if (stopped == null) {
            stopped = sayGoodbye()
                    .thenCompose(told -> actors.transport().<NodeActor.Command, NodeActor.Done>ask(actors.node(),
                            NodeActor.ShutDown::new, SHUT_DOWN_LIMIT))
                    .handle((done, late) -> journal.end()).thenCompose(written -> written)
                    .thenCompose(written -> timers.completeOnTimeout(recorder.handedOver().toCompletableFuture(), false,
                            HAND_OVER_LIMIT))
                    .thenCompose(told -> {
                        relay.close();
                        return supervisor.stop();
                    })
                    .thenRunAsync(this::closeRest, this::onOwnThread).toCompletableFuture();
        }
        return stopped;
    }

    /** Closing blocks for seconds. */
    private void onOwnThread(Runnable task) {
        ExecutorService thread = timers.thread(Threads.daemon("node-stop"));
        thread.execute(task);
        thread.shutdown();
    }

    private void closeRest() {
        backbone.ifPresent(Backbone::close);
        recorder.close();
        forwardings.close();
        node.registry().streams().close();
        node.media().close();
    }

    /**
     * With other nodes to go to, clients are let go one after the other, and this one stays a little longer than they.
     */
    private CompletionStage<Void> sayGoodbye() {
        boolean alone = supervisor.listNodes().stream()
                .noneMatch(other -> other.connected() && !other.nodeName().equals(node.facts().name().value()));
        int connections = node.facts().connections().count();
        if (alone || connections == 0) {
            return CompletableFuture.completedFuture(null);
        }
        Duration over = CLOSING_PER_CONNECTION.multipliedBy(connections);
        return node.drain().close(over.compareTo(CLOSING_LIMIT) > 0 ? CLOSING_LIMIT : over)
                .thenRunAsync(() -> {}, timers.delayed(RETURN));
    }

    @Override
    public CompletionStage<Void> terminate() {
        return stop().handle((done, failure) -> {
            actors.transport().terminate();
            return actors.transport().terminated();
        }).thenCompose(ended -> ended).thenAccept(done -> journal.close());
    }
}

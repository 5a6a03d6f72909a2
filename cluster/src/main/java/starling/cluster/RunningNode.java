package starling.cluster;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import starling.cluster.drain.LoadBalancing;
import starling.cluster.drain.MoveLog;
import starling.cluster.drain.NodeDrain;
import starling.cluster.formation.FormationTimes;
import starling.cluster.journal.JournalStore;
import starling.cluster.journal.SessionsJournal;
import starling.cluster.journal.StoredArrivals;
import starling.cluster.journal.Survivors;
import starling.cluster.members.AllMembers;
import starling.cluster.members.ConnectionReports;
import starling.cluster.members.Dismissals;
import starling.cluster.members.MemberCalls;
import starling.cluster.members.MembersActor;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.LocalNode;
import starling.cluster.membership.MemberNode;
import starling.cluster.membership.NodeFacts;
import starling.cluster.membership.SharedSettings;
import starling.cluster.move.ClusterMoves;
import starling.cluster.move.Destinations;
import starling.cluster.move.Later;
import starling.cluster.node.NodeName;
import starling.cluster.node.NodeStartException;
import starling.cluster.node.NodeStatus;
import starling.cluster.node.NodeUrls;
import starling.cluster.overview.LocalOverview;
import starling.cluster.overview.ThisNode;
import starling.cluster.placement.PlacementRule;
import starling.cluster.trust.ClusterTrust;
import starling.core.id.ChannelId;
import starling.core.member.CloseReason;
import starling.core.settings.MinorityConnections;
import starling.core.settings.NodeSettings;
import starling.core.settings.RecordingSettings;
import starling.media.actor.LocalRegistry;
import starling.media.actor.NodeActor;
import starling.media.capture.PacketCaptures;
import starling.media.engine.MediaAddresses;
import starling.media.engine.MediaNode;
import starling.media.features.tickets.GetTicketKey;
import starling.media.forwarding.RtpForwardings;
import starling.media.members.CapturePort;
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
import starling.media.recording.Recorder;
import starling.media.streaming.AudioStreamingPort;
import starling.media.tls.TlsBytes;

/** The two actor systems and the media half of one node, put together. */
final class RunningNode implements StarlingNode {
    private static final String NODE_SYSTEM = "sfu-node";
    private static final Duration SHUT_DOWN_LIMIT = Duration.ofSeconds(5);
    private static final Duration HAND_OVER_LIMIT = Duration.ofSeconds(2);
    private static final Duration CLOSING_PER_CONNECTION = Duration.ofMillis(2);
    private static final Duration CLOSING_LIMIT = Duration.ofSeconds(2);
    /** Who comes back to another node within this time finds out at once where the channel goes on; later ones wait for a successor. */
    private static final Duration RETURN = Duration.ofSeconds(2);

    private final ActorSystem<NodeActor.Command> system;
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

    private RunningNode(ActorSystem<NodeActor.Command> system, NodeSupervisor supervisor,
            Optional<Backbone> backbone, ThisNode node, RelayExchange relay, LocalControl control,
            RpcDesk rpc, SessionsJournal journal, Recorder recorder, RtpForwardings forwardings,
            RecordingSettings recording) {
        this.system = system;
        this.supervisor = supervisor;
        this.backbone = backbone;
        this.node = node;
        this.relay = relay;
        this.control = control;
        this.rpc = rpc;
        Supplier<Optional<ClusterSystem>> cluster = () -> supervisor.current().filter(life -> life.view().member());
        Supplier<Optional<MemberCalls>> others = () -> cluster.get().map(ClusterSystem::memberCalls);
        AllMembers members = new AllMembers(node.facts().name().value(), node.registry(), others, system.ignoreRef());
        this.channels = new ClusterChannels(members, node.registry(), recording, cluster);
        this.journal = journal;
        this.recorder = recorder;
        RecordingParts parts = new RecordingParts(others);
        recorder.collectFrom(parts);
        recorder.handOverTo(parts::handOver);
        this.forwardings = forwardings;
        relay.start();
    }

    static RunningNode start(NodeSettings settings, MediaNode media, NodeListeners listeners) {
        try {
            return launch(settings, media, listeners);
        } catch (RuntimeException | Error e) {
            listeners.streams().close();
            media.close();
            throw e;
        }
    }

    private static RunningNode launch(NodeSettings settings, MediaNode media, NodeListeners listeners) {
        NodeName name = NodeName.parse(settings.nodeName()).orElseThrow(
                () -> new NodeStartException("node_name: " + settings.nodeName() + " (expected: name@address)", null));
        JournalStore store = JournalStore.open(settings.journal(), Path.of(settings.dataDir()), name);
        try {
            SessionsJournal journal = new SessionsJournal(name, store, InstantSource.system());
            journal.vanished().subscribe(listeners.vanished());
            return launch(settings, media, name, journal, listeners);
        } catch (RuntimeException | Error e) {
            store.close();
            throw e;
        }
    }

    private static RunningNode launch(NodeSettings settings, MediaNode media, NodeName name, SessionsJournal journal,
            NodeListeners listeners) {
        SecureRandom random = new SecureRandom();
        LocalRegistry registry = new LocalRegistry();
        ConnectionLimit limit = new ConnectionLimit(settings.maxConnections(), settings.sessions().expiredAt(),
                InstantSource.system());
        if (!settings.media().overloadProtection()) {
            limit.joins().disablePacing();
        }
        LocalNode local = new LocalNode(name,
                new NodeUrls(settings.cluster().signalingUrl(), settings.cluster().apiUrl()),
                settings.signaling().version(), limit, RelayExchange.facts(media), settings.cluster().temporaryNode(),
                settings.cluster().region(),
                SharedSettings.of(PlacementRule.of(settings.cluster().relay()), settings.cluster().shared(), random));

        NodeCounters counters = new NodeCounters();
        ClusterTrust trust = ClusterTrust.of(settings.cluster(), random);
        NodeSupervisor supervisor = new NodeSupervisor(settings, FormationTimes.of(settings.cluster().failure()), trust,
                local, registry, Clocks.SYSTEM, random);
        supervisor.reportTo(journal.vanished(), journal::purged);
        supervisor.serveMembers(registry);
        if (settings.cluster().enabled() && settings.signaling().standby()) {
            registry.provide(StoredArrivals.class, journal.storeArrivals());
            journal.vanished().spareSurvivors(new Survivors(supervisor::standbys, () -> allServe(supervisor),
                    CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS), System::nanoTime));
        }
        local.measureBy(media::load);
        Supplier<Optional<Destinations>> others = () -> supervisor.current().filter(life -> life.view().member())
                .flatMap(ClusterSystem::moves).map(ClusterMoves::destinations);
        NodeDrain drain = new NodeDrain(local, registry, others, System::nanoTime, Later.SYSTEM);
        ThisNode node = new ThisNode(local, registry, media, drain);
        supervisor.describeBy(new LocalOverview(node));
        RpcDesk rpc = new RpcDesk();
        RtpForwardings forwardings = new RtpForwardings(media, registry::connection, settings.forwarding());
        PacketCaptures captures = new PacketCaptures(media, registry::connection,
                new PacketCaptures.Node(name.value(), local.version(), settings.capture().decrypted()),
                Clocks.SYSTEM, CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
        registry.provide(CapturePort.class, captures);
        registry.provide(AudioStreamingPort.class, listeners.streams());
        Reconnections reconnections = reconnections(listeners, supervisor, registry);
        ConnectionReports entities = new ConnectionReports(() -> supervisor.current()
                .filter(life -> settings.cluster().enabled() && life.view().member())
                .map(life -> life.memberCalls().directory()));
        NodeEvents events = NodeEvents.all(registry, counters, journal.events(), forwardings, captures, new MoveLog(),
                entities, reconnections, listeners.events());
        Recorder recorder = Recorder.start(Path.of(settings.recording().directory()), settings.webhooks().label(),
                name.value(), media, events, Clocks.SYSTEM, journal.vanished().survivors(),
                settings.recording().splitVideoWait());
        NodeContext context = new NodeContext(forActors(settings, name), Clocks.SYSTEM, random, media, supervisor,
                limit, events, new Approval(reconnections, listeners.sessions()), rpc, recorder,
                listeners.streams());
        // What the parent of all connections knows must outlive a fault in handling one message.
        Behavior<NodeActor.Command> guardian = Behaviors.supervise(NodeActor.create(context, registry))
                .onFailure(SupervisorStrategy.resume());
        ActorSystem<NodeActor.Command> system = start(guardian, journal.config().withFallback(ClusterConfig.node()));
        try {
            Optional<Backbone> backbone = join(settings, trust, name, supervisor, registry, system, random);
            system.scheduler().scheduleWithFixedDelay(Reconnections.RENEWAL, Reconnections.RENEWAL,
                    reconnections::renew, system.executionContext());
            boolean alone = !settings.cluster().enabled() || settings.cluster().temporaryNode();
            journal.start(system, () -> alone || supervisor.state() == NodeStatus.State.READY,
                    local::journalFailing);
            if (settings.cluster().enabled()) {
                LoadBalancing balancing = new LoadBalancing(local, registry, media, others);
                balancing.start();
                system.getWhenTerminated().thenRun(balancing::close);
            }
            RelayExchange relay = new RelayExchange(media, name.value(), () -> members(supervisor), System::nanoTime);
            LocalControl control = new LocalControl(node,
                    () -> new NodeStatistics(local.version(), limit.count(), counters.counts(), media.totals(),
                            listeners.auth().counts(), recorder.counts(), listeners.streams().counts(),
                            limit.joinCounts(),
                            registry.service(StandbyPort.class).map(StandbyPort::counts)
                                    .orElse(new StandbyPort.Counts(0, 0))),
                    supervisor::overview, settings.signaling().notifyMetadataExt(), forwardings);
            return new RunningNode(system, supervisor, backbone, node, relay, control, rpc, journal, recorder,
                    forwardings, settings.recording());
        } catch (RuntimeException e) {
            supervisor.stop();
            system.terminate();
            throw e;
        }
    }

    private static Reconnections reconnections(NodeListeners listeners, NodeSupervisor supervisor,
            LocalRegistry registry) {
        Dismissals dismissals = new Dismissals(
                batch -> supervisor.current()
                        .ifPresent(life -> life.memberCalls().sendToAll(new MembersActor.Dismissed(batch))),
                CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS), InstantSource.system());
        registry.provide(Dismissals.class, dismissals);
        return new Reconnections(listeners.auth(), dismissals, channel -> ticketSecret(supervisor, channel),
                registry::pushTo, InstantSource.system());
    }

    /** Empty while any node has a version without tickets: it would not report its dismissals. Never throws. */
    private static CompletionStage<Optional<String>> ticketSecret(NodeSupervisor supervisor, ChannelId channel) {
        GetTicketKey request = new GetTicketKey(UUID.randomUUID().toString());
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

    private static ActorSystem<NodeActor.Command> start(Behavior<NodeActor.Command> guardian, Config config) {
        try {
            return ActorSystem.create(guardian, NODE_SYSTEM, config);
        } catch (Exception e) { // Akka's start throws checked exceptions that it does not declare
            throw new NodeStartException("the local half of the node could not be started: " + e, e);
        }
    }

    private static Optional<Backbone> join(NodeSettings settings, ClusterTrust trust, NodeName name,
            NodeSupervisor supervisor, LocalRegistry registry, ActorSystem<?> system, SecureRandom random) {
        if (!settings.cluster().enabled()) {
            supervisor.startAlone();
            return Optional.empty();
        }
        if (settings.cluster().failure().minorityConnections() == MinorityConnections.CLOSE) {
            supervisor.closeInMinority(() -> registry.joined()
                    .forEach(connection -> registry.end(connection, CloseReason.CLUSTER_NO_MAJORITY)));
        }
        Backbone backbone = Backbone.open(settings, trust, name, system, random);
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
        return system;
    }

    @Override
    public JoinQueue joins() {
        return node.facts().connections().joins();
    }

    @Override
    public SignalingInput accept(SignalingSocket socket) {
        return NodeActor.accept(system, socket);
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
            stopped = sayGoodbye().thenCompose(told -> AskPattern.<NodeActor.Command, NodeActor.Done>ask(system,
                    NodeActor.ShutDown::new, SHUT_DOWN_LIMIT, system.scheduler()))
                    .handle((done, late) -> journal.end()).thenCompose(written -> written)
                    .thenCompose(written -> recorder.handedOver().toCompletableFuture().completeOnTimeout(false,
                            HAND_OVER_LIMIT.toMillis(), TimeUnit.MILLISECONDS))
                    .thenCompose(told -> {
                        relay.close();
                        return supervisor.stop();
                    })
                    .thenRunAsync(this::closeRest, task -> new Thread(task, "node-stop").start()).toCompletableFuture();
        }
        return stopped;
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
                .thenRunAsync(() -> {}, CompletableFuture.delayedExecutor(RETURN.toMillis(), TimeUnit.MILLISECONDS));
    }

    @Override
    public CompletionStage<Void> terminate() {
        return stop().handle((done, failure) -> {
            system.terminate();
            return system.getWhenTerminated();
        }).thenCompose(ended -> ended).thenAccept(done -> journal.close());
    }
}

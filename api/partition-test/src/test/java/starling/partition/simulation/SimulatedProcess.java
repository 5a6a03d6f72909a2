package starling.partition.simulation;

import static starling.partition.simulation.EventQueue.MILLI;
import static starling.partition.simulation.EventQueue.SECOND;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.persistence.PersistentRepr;
import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.Config;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import starling.api.operation.ApiAnswer;
import starling.api.operation.RpcDispatcher;
import starling.api.operation.TargetDispatcher;
import starling.api.webhook.SimulatedWebhooks;
import starling.api.webhook.WebhookAnswer;
import starling.api.webhook.WebhookCounters;
import starling.cluster.Backbone;
import starling.cluster.NodePlatform;
import starling.cluster.NodeStatistics;
import starling.cluster.StarlingNode;
import starling.cluster.formation.FormationTimes;
import starling.cluster.journal.JournalStorage;
import starling.cluster.membership.Gossip;
import starling.cluster.node.NodeName;
import starling.core.settings.NodeSettings;
import starling.media.actor.NodeActor;
import starling.media.port.Clocks;
import starling.partition.system.Testbed;

/** One process of a node: the real {@link StarlingNode} with its API operations and webhook queues, on a simulated platform. */
final class SimulatedProcess implements NodePlatform {
    private static final List<Long> CPU_DELAYS = List.of(MILLI / 20, MILLI / 2, 3 * MILLI);

    final SimulatedCluster cluster;
    final int number;
    final Host host;
    final RaftModel raft;
    final LinkModel link;
    final MediaModel media;
    StarlingNode node;
    /** Of the latest clustered actor system; null before the first. */
    GossipModel gossip;
    private final Disk disk;
    private final Clocks clocks;
    private final RandomGenerator random;
    private final WebhookCounters counters = new WebhookCounters();
    private TargetDispatcher api;

    SimulatedProcess(SimulatedCluster cluster, int number, Disk disk) {
        EventQueue queue = cluster.queue;
        this.cluster = cluster;
        this.number = number;
        this.disk = disk;
        this.host = new Host(queue, null, "node " + number);
        this.random = new SplittableRandom(queue.random.nextLong() + number);
        host.cpuDelayNanos = CPU_DELAYS.get(random.nextInt(CPU_DELAYS.size()));
        long uptime = queue.between(0, 10_000_000 * SECOND);
        Instant start = SimulatedCluster.START.plus(cluster.clockOffset(number));
        this.clocks = new Clocks(() -> uptime + queue.now, () -> start.plusNanos(queue.now), host);
        this.raft = new RaftModel(this, disk.ledger);
        this.link = new LinkModel(this);
        this.media = new MediaModel(this);
    }

    void start(NodeSettings settings) {
        List<PersistentRepr> journal = cluster.actors.journals.of("sessions|" + settings.nodeName());
        journal.clear();
        journal.addAll(disk.journal);
        host.atEnd(() -> disk.journal = List.copyOf(journal));
        Host caller = cluster.queue.current;
        cluster.queue.current = host;
        try {
            Path data = Files.createDirectories(path(settings.dataDir()));
            if (disk.ledger.clusterId.isPresent()) {
                Files.write(data.resolve("joined"), new byte[0]);
            }
            node = StarlingNode.start(settings, media,
                    SimulatedWebhooks.start(settings, this::post, disk, counters, clocks, random), this);
            node.answerCalls((member, method, params) -> new RpcDispatcher(api()).call(member, method, params));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            cluster.queue.current = caller;
        }
    }

    private CompletionStage<WebhookAnswer> post(JsonNode body) {
        CompletableFuture<WebhookAnswer> response = new CompletableFuture<>();
        if (host.isAlive()) {
            cluster.queue.world.post(cluster.backendDelayNanos + cluster.queue.between(MILLI, 20 * MILLI), () -> {
                Testbed.Answer answer = cluster.backend.apply(Testbed.json(body.toString()));
                host.post(cluster.queue.between(MILLI, 20 * MILLI), () -> response
                        .complete(new WebhookAnswer(answer.status(), answer.body().getBytes(StandardCharsets.UTF_8))));
            });
        }
        return response;
    }

    private TargetDispatcher api() {
        if (api == null) {
            api = TargetDispatcher.create(node.cluster(), node.channels(), node.control(), counters, () -> null);
        }
        return api;
    }

    CompletionStage<ApiAnswer> call(String target, String body) {
        return api().call(target,
                Optional.of(body).filter(text -> !text.isEmpty()).map(text -> text.getBytes(StandardCharsets.UTF_8)));
    }

    /** By the names of the metrics. */
    Map<String, Integer> gauges() {
        NodeStatistics statistics = node.control().statistics();
        return Map.of("connections", statistics.ongoing(), "channels", node.status().channels(), "standby_connections",
                statistics.standbys().held(), "event_webhook_outbox", disk.storedWebhooks(), "media_sessions",
                media.sessions.size());
    }

    @Override
    public Clocks clocks() {
        return clocks;
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public Path path(String name) {
        return cluster.files.getPath(name);
    }

    @Override
    public JournalStorage openJournal(NodeName name) {
        return disk;
    }

    @Override
    public LocalActors startActors(Behavior<NodeActor.Command> guardian, Config journal) {
        SimulatedTransport local = new SimulatedTransport(this, null);
        return new LocalActors(cluster.actors.system, local, local.start(guardian, "/user", Props.empty()));
    }

    @Override
    public Backbone openBackbone(NodeName name, ActorSystem<?> local) {
        return new Backbone(link, raft);
    }

    @Override
    public Gossip startCluster(long formation, FormationTimes times) {
        gossip = new GossipModel(this, formation, times.removal().detectionNanos());
        return gossip;
    }
}

package starling.partition.simulation;

import static starling.partition.simulation.EventQueue.MILLI;
import static starling.partition.simulation.EventQueue.SECOND;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import starling.cluster.link.LinkException;
import starling.cluster.link.LinkHandler;
import starling.cluster.link.LinkService;
import starling.cluster.link.NodeLink;
import starling.cluster.node.NodeName;
import starling.partition.system.Testbed;

/** A model of the TCP links that carry a node's leases. The kernel accepts connections for a paused process, and refuses them for a dead one. */
final class LinkModel implements NodeLink {
    private final SimulatedProcess process;
    private final SimulatedCluster cluster;
    private final NodeName self;
    private final long incarnation;
    private final Map<NodeName, Long> silentSince = new HashMap<>();
    private LinkHandler membership;
    private BiConsumer<NodeName, Long> deaths = (node, number) -> {};

    LinkModel(SimulatedProcess process) {
        this.process = process;
        this.cluster = process.cluster;
        this.self = new NodeName(cluster.name(process.number));
        this.incarnation = cluster.nextSerial();
        process.host.atEnd(() -> cluster.nodes()
                .forEach(node -> cluster.process(node).ifPresent(other -> other.link.onDeath(this))));
    }

    /** A machine that is cut off closes its connections late, and perhaps unnoticed. */
    private void onDeath(LinkModel dead) {
        boolean open = cluster.network.hasTcp(process.number, dead.process.number);
        process.host.post(cluster.queue.between(MILLI, open ? 100 * MILLI : 20 * SECOND), () -> {
            if (cluster.network.hasTcp(process.number, dead.process.number)) {
                deaths.accept(dead.self, dead.incarnation);
            }
        });
    }

    @Override
    public CompletionStage<byte[]> ask(NodeName name, LinkService service, byte[] request, Duration timeout) {
        int node = Testbed.numberOf(name.value());
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        process.host.post(timeout.toNanos(), () -> fail(name, answer, LinkException.Reason.TIMEOUT));
        cluster.process(node).ifPresentOrElse(
                there -> cluster.network.sendOnce(process.number, node, there.host,
                        () -> there.link.handle(this, request)
                                .thenAccept(
                                        bytes -> cluster.network.sendOnce(node, process.number, process.host, () -> {
                                            if (!answer.isDone()) {
                                                silentSince.remove(name);
                                                answer.complete(bytes);
                                            }
                                        }))),
                () -> cluster.network.sendOnce(node, process.number, process.host,
                        () -> fail(name, answer, LinkException.Reason.UNREACHABLE)));
        return answer;
    }

    /** On a real link, a request never arrives after the close that proves its sender dead. */
    private CompletionStage<byte[]> handle(LinkModel sender, byte[] request) {
        return sender.process.host.isAlive() ? membership.handle(sender.self, request) : new CompletableFuture<>();
    }

    private void fail(NodeName name, CompletableFuture<byte[]> answer, LinkException.Reason reason) {
        if (!answer.isDone()) {
            silentSince.putIfAbsent(name, cluster.queue.now);
            answer.completeExceptionally(new LinkException(reason, name + " does not answer"));
        }
    }

    @Override
    public CompletionStage<Boolean> reaches(NodeName name) {
        return probe(name, true);
    }

    @Override
    public CompletionStage<Boolean> refuses(NodeName name) {
        return probe(name, false);
    }

    private CompletionStage<Boolean> probe(NodeName name, boolean listening) {
        int node = Testbed.numberOf(name.value());
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        cluster.network.sendOnce(node, process.number, process.host,
                () -> answer.complete(cluster.process(node).isPresent() == listening));
        return process.host.completeOnTimeout(answer, false, Duration.ofSeconds(1));
    }

    @Override
    public long silentNanos(NodeName name) {
        return cluster.queue.now - silentSince.getOrDefault(name, cluster.queue.now);
    }

    @Override
    public void serve(LinkService service, LinkHandler handler) {
        membership = handler;
    }

    @Override
    public long incarnation() {
        return incarnation;
    }

    @Override
    public void whenDead(BiConsumer<NodeName, Long> listener) {
        deaths = listener;
    }

    @Override
    public void close() {
        throw new UnsupportedOperationException("simulated nodes only crash");
    }
}

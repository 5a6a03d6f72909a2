package starling.partition.process;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.load.media.PayloadStamp;
import starling.partition.Action;
import starling.partition.system.Client;
import starling.partition.system.History;
import starling.partition.system.Testbed;

/** Real nodes and clients for one run. It observes the nodes as an operator can: by the API, metrics, logs and recorded files. */
@NullMarked
final class ProcessTestbed implements Testbed, AutoCloseable {
    static final InetSocketAddress BACKEND = new InetSocketAddress(NodeFiles.NETWORK + 254, 8080);
    /** The API does not show the removal of a member, but Akka logs it. */
    private static final Pattern REMOVAL = Pattern.compile("\"timestamp\":\"([^\"]+)\".*"
            + "(?:Member removed|Previous oldest removed|is removing \\w+ node) \\[[^@]+@([\\d.]+):");

    private final NamespaceCluster cluster;
    private final History history = new History();
    private final Callers callers;
    private final long[] logOffsets;
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
    private final List<Future<?>> timers = new ArrayList<>();

    ProcessTestbed(NamespaceCluster cluster, HttpClient http) throws IOException {
        this.cluster = cluster;
        this.callers = new Callers(history, http);
        this.logOffsets = nodes().mapToLong(node -> log(node).toFile().length()).toArray();
        timers.add(threads.scheduleAtFixedRate(callers::speak, 0, Caller.PACKET_MILLIS, TimeUnit.MILLISECONDS));
        every(25, this::readRemovals);
    }

    @Override
    public History history() {
        return history;
    }

    @Override
    public int size() {
        return cluster.nodes();
    }

    @Override
    public String name(int node) {
        return cluster.file(node).name();
    }

    @Override
    public String region(int node) {
        return cluster.file(node).settings().getOrDefault("region", "");
    }

    @Override
    public void sleep(long millis) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(millis);
    }

    @Override
    public <T> T await(CompletableFuture<T> future) {
        return future.join();
    }

    @Override
    public CompletableFuture<?> delay(long millis) {
        return CompletableFuture.runAsync(() -> {}, CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS));
    }

    @Override
    public void every(long millis, Runnable task) {
        timers.add(threads.scheduleWithFixedDelay(task, millis, millis, TimeUnit.MILLISECONDS));
    }

    @Override
    public CompletableFuture<Answer> call(int node, String target, String body) {
        CompletionStage<HttpResponse<String>> response = cluster.api(node, target, body);
        for (int hop = 0; hop < 3; hop++) {
            response = response.thenCompose(last -> last.headers().firstValue("location")
                    .map(url -> cluster.api(NodeFiles.numberOf(URI.create(url).getHost()), target, body))
                    .orElseGet(() -> CompletableFuture.completedStage(last)));
        }
        return answer(response);
    }

    private static CompletableFuture<Answer> answer(CompletionStage<HttpResponse<String>> response) {
        return response.thenApply(got -> new Answer(got.statusCode(), got.body())).toCompletableFuture()
                .orTimeout(API_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .exceptionally(failure -> new Answer(0, failure.toString()));
    }

    @Override
    public boolean isHealthy(int node) {
        return answer(cluster.get(node, "health")).join().status() == 200;
    }

    @Override
    public boolean isReady(int node) {
        return answer(cluster.get(node, "ready")).join().status() == 200;
    }

    @Override
    public Map<String, Integer> gauges(int node, String names) {
        Answer metrics = answer(cluster.get(node, "metrics")).join();
        if (metrics.status() != 200) {
            return Map.of(metrics.body(), 0);
        }
        return Pattern.compile("\nstarling_((?:" + names + ")(?:\\{.*})?) ([1-9]\\d*)").matcher(metrics.body())
                .results()
                .collect(Collectors.toMap(gauge -> gauge.group(1), gauge -> Integer.parseInt(gauge.group(2))));
    }

    @Override
    public CompletableFuture<Set<String>> connections(int node) {
        return cluster.api(node, "Sora_20171101.GetStatsAllConnections", "")
                .thenApply(answer -> Set.copyOf(Testbed.json(answer.body()).findValuesAsText("connection_id")))
                .toCompletableFuture();
    }

    @Override
    public CompletableFuture<Boolean> join(Client client, int node) {
        return callers.join(client, cluster.file(node));
    }

    @Override
    public void leave(Predicate<Client> which) {
        callers.leave(which);
    }

    @Override
    public Repair kill(int node) throws IOException, InterruptedException {
        cluster.perform(new Action.Kill(node));
        return () -> cluster.perform(new Action.Start(node));
    }

    @Override
    public Repair pause(int node) throws IOException, InterruptedException {
        cluster.perform(new Action.Pause(node));
        return () -> cluster.perform(new Action.Resume(node));
    }

    @Override
    public Repair cut(int node, Set<Integer> peers, Cut cut) throws IOException, InterruptedException {
        return cut(node, peers.stream().map(peer -> cluster.file(peer).host()).collect(Collectors.joining(",")), cut);
    }

    @Override
    public Repair cutClients(int node) throws IOException, InterruptedException {
        return cut(node, BACKEND.getHostString(), Cut.UDP);
    }

    private Repair cut(int node, String hosts, Cut cut) throws IOException, InterruptedException {
        drop("-A", node, hosts, cut);
        return () -> drop("-D", node, hosts, cut);
    }

    private void drop(String command, int node, String hosts, Cut cut) throws IOException, InterruptedException {
        String protocol = cut == Cut.UDP ? "udp" : "all";
        cluster.iptables(node, command, "INPUT", "-s", hosts, "-p", protocol, "-j", "DROP");
        if (cut != Cut.INBOUND) {
            cluster.iptables(node, command, "OUTPUT", "-d", hosts, "-p", protocol, "-j", "DROP");
        }
    }

    /** Throws if a timer has failed: without its observations the run proves nothing. */
    @Override
    public void close() throws IOException, InterruptedException, ExecutionException {
        List<Future<?>> failed = timers.stream().filter(Future::isDone).toList();
        threads.shutdownNow();
        callers.close();
        for (Future<?> timer : failed) {
            timer.get();
        }
    }

    /** Records the first removal of each node. A node that leaves also logs the others as removed, so only some logs count. */
    private void readRemovals() {
        nodes().filter(history::isSpared).forEach(node -> {
            Matcher line = REMOVAL.matcher(newLines(node));
            while (line.find() && !history.wasRemoved(node, History.NEVER)) {
                History.Removal removal = new History.Removal(NodeFiles.numberOf(line.group(2)),
                        history.at(Instant.parse(line.group(1))));
                if (!history.wasRemoved(removal.node(), History.NEVER)) {
                    history.removals.add(removal);
                    history.note(removal.at(), "", "node " + node + " logs the removal of node " + removal.node());
                }
            }
        });
    }

    private String newLines(int node) {
        try (RandomAccessFile file = new RandomAccessFile(log(node).toFile(), "r")) {
            byte[] added = new byte[(int) Math.max(0, file.length() - logOffsets[node - 1])];
            file.seek(logOffsets[node - 1]);
            file.readFully(added);
            String text = new String(added, StandardCharsets.ISO_8859_1);
            logOffsets[node - 1] += text.lastIndexOf('\n') + 1;
            return text;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path log(int node) {
        return cluster.file(node).directory().resolve("log/internal.jsonl");
    }

    @Override
    public void readRecordings() throws IOException {
        for (int node : nodes().toArray()) {
            Path archive = Files.createDirectories(cluster.file(node).directory().resolve("archive"));
            try (Stream<Path> files = Files.walk(archive)) {
                for (Path file : files.filter(path -> path.toString().endsWith(".webm")).toList()) {
                    readRecording(archive.relativize(file).getName(0).toString(), file);
                }
            }
        }
    }

    private void readRecording(String recordingId, Path file) throws IOException {
        String name = file.toFile().getName();
        for (Client sender : history.clients) {
            if (!sender.connectionId.isEmpty() && name.contains(sender.connectionId)) {
                history.archives.add(new History.Archive(sender, recordingId, name));
                byte[] bytes = Files.readAllBytes(file);
                IntStream.rangeClosed(0, bytes.length).filter(end -> PayloadStamp.isAt(bytes, 0, end))
                        .mapToLong(end -> history.at(PayloadStamp.sendNanos(bytes, end - PayloadStamp.LENGTH)))
                        .forEach(sent -> history.packets.add(new History.Packet(sender, sender, sent, sent)));
            }
        }
    }
}

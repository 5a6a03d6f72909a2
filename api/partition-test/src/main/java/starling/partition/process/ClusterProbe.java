package starling.partition.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.load.media.PayloadStamp;
import starling.partition.system.Client;
import starling.partition.system.History;

/** Observes the nodes as an operator can: by the API, metrics, logs and recorded files. */
@NullMarked
final class ClusterProbe {
    static final ObjectMapper JSON = new ObjectMapper();
    /** The API does not show the removal of a member, but Akka logs it. */
    private static final Pattern REMOVAL = Pattern.compile("\"timestamp\":\"([^\"]+)\".*"
            + "(?:Member removed|Previous oldest removed|is removing \\w+ node) \\[[^@]+@([\\d.]+):");
    private static final long ANSWER_SECONDS = 20;

    /** A response of the API; the status is 0 if none came. */
    record Answer(int status, String body) {}

    private final NamespaceCluster cluster;
    private final History history;
    private final long[] logOffsets;

    ClusterProbe(NamespaceCluster cluster, History history) {
        this.cluster = cluster;
        this.history = history;
        this.logOffsets = nodes().mapToLong(node -> log(node).toFile().length()).toArray();
    }

    static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            return MissingNode.getInstance();
        }
    }

    IntStream nodes() {
        return IntStream.rangeClosed(1, cluster.nodes());
    }

    /** Calls the API, and follows its redirects. */
    Answer call(int node, String target, String body) {
        CompletionStage<HttpResponse<String>> response = cluster.api(node, target, body);
        for (int hop = 0; hop < 3; hop++) {
            response = response.thenCompose(last -> last.headers().firstValue("location")
                    .map(url -> cluster.api(NodeFiles.numberOf(URI.create(url).getHost()), target, body))
                    .orElseGet(() -> CompletableFuture.completedStage(last)));
        }
        return await(response);
    }

    private static Answer await(CompletionStage<HttpResponse<String>> response) {
        return response.thenApply(got -> new Answer(got.statusCode(), got.body())).toCompletableFuture()
                .orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS).exceptionally(failure -> new Answer(0, failure.toString()))
                .join();
    }

    /** The connected nodes, as one node lists them. */
    List<JsonNode> members(int node) {
        return json(call(node, "Sora_20211215.ListClusterNodes", "").body()).findParents("connected").stream()
                .filter(member -> member.path("connected").asBoolean()).toList();
    }

    boolean answers(int node, String path) {
        return await(cluster.get(node, path)).status() == 200;
    }

    boolean isWhole() {
        return nodes().allMatch(node -> answers(node, "ready"))
                && nodes().allMatch(node -> members(node).size() == cluster.nodes());
    }

    /** The gauges above zero whose names, without {@code starling_}, match a pattern; or the error. */
    Map<String, Integer> gauges(int node, String names) {
        Answer metrics = await(cluster.get(node, "metrics"));
        if (metrics.status() != 200) {
            return Map.of(metrics.body(), 0);
        }
        return Pattern.compile("\nstarling_((?:" + names + ")(?:\\{.*})?) ([1-9]\\d*)").matcher(metrics.body())
                .results()
                .collect(Collectors.toMap(gauge -> gauge.group(1), gauge -> Integer.parseInt(gauge.group(2))));
    }

    /** Asks the running nodes for their connections, without waiting. */
    void list(IntPredicate running) {
        long asked = history.now();
        nodes().filter(running).forEach(node -> cluster.api(node, "Sora_20171101.GetStatsAllConnections", "")
                .thenAccept(answer -> history.listings.add(new History.Listing(node, asked,
                        Set.copyOf(json(answer.body()).findValuesAsText("connection_id"))))));
    }

    /** Records the first removal of each node. A node that leaves also logs the others as removed, so only some logs count. */
    void readRemovals(IntPredicate witnesses) {
        nodes().filter(witnesses).forEach(node -> {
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

    /** Adds the files of this run's recordings to the history, with the packets in them. */
    void readRecordings() throws IOException {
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

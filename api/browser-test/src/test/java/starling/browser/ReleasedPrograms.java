package starling.browser;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import starling.partition.FreePorts;

/**
 * Programs that were written for a release, with nodes of some version: people come by the release's load tool, each operation and page that
 * it documents is asked for, its commands are run. Of all that the nodes say to anybody the forms are kept.
 */
final class ReleasedPrograms implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int PEOPLE = 3;
    private static final String CALL = "call-0";
    private static final Pattern PAGE = Pattern.compile("`(/[a-z][\\w./]*)`");
    private static final Pattern SETTING = Pattern.compile("(?m)^(?:# )?([a-z]\\w+) = (.+)$");
    private static final Pattern METRIC = Pattern.compile("(?m)^([a-z]\\w+(?:\\{.*})?) ");
    /** One that is no word of the node's, but a number, a name or a place. */
    private static final String OTHER_VALUE = "\"[a-z_]*[^a-z_\"][^\"]*\"";
    private static final Pattern LINE = Pattern.compile("(?m)^([a-z_]+): ");

    private final Path release;
    private final Forms forms = new Forms();
    private final Backend application = new Backend(body -> body.has("type") ? "" : "{\"allowed\":true}");
    private final List<Process> people = new ArrayList<>();
    private final List<NodeProcess> nodes = new ArrayList<>();
    private SignalingRelay line;

    private ReleasedPrograms(Path release) throws IOException {
        this.release = release;
    }

    /** @param program the source tree of the version that the nodes run, built */
    static Forms run(Path release, Path program) throws Exception {
        try (ReleasedPrograms programs = new ReleasedPrograms(release)) {
            programs.startNodes(program);
            programs.startPeople();
            new ReleasedOperations(release).callAll(CALL, "meeting-0", programs::known,
                    (target, body) -> programs.call(programs.node(), target, body));
            programs.readPages();
            programs.readMetrics();
            programs.runCommands("the release's", release);
            programs.runCommands("the node's", program);
            programs.stop();
            programs.readWhatWasTold();
            return programs.forms;
        }
    }

    /** Who serves everybody. */
    private NodeProcess node() {
        return nodes.get(0);
    }

    /** The second one is there to be called by its name. */
    private void startNodes(Path program) throws Exception {
        Path state = Directories.module().resolve("target/programs-" + program.getFileName());
        Cluster.delete(state);
        int clusterPort = FreePorts.freePorts(Cluster.PORTS, "127.0.46.1", "127.0.46.2");
        for (int number = 1; number <= 2; number++) {
            String host = "127.0.46." + number;
            nodes.add(NodeProcess.start(new NodeAddress(number, host, FreePorts.freePorts(1, host),
                    FreePorts.freePorts(1, host), clusterPort, FreePorts.freePorts(NodeAddress.MEDIA_LOOPS, host),
                    settings()), state.resolve("node-0" + number), program));
        }
        for (NodeProcess node : nodes) {
            node.awaitStarted();
        }
        String name = node().address().name();
        call(node(), "Sora_20221221.InitCluster", "{\"node_name_list\": [\"" + name + "\"]}");
        call(nodes.get(1), "Sora_20211215.RegisterClusterNode", "{\"contact_node_name\": \"" + name + "\"}");
        call(nodes.get(1), "Sora_20211215.ChangeMode", "{\"mode\": \"block_new_connection\"}");
        node().awaitConnected(nodes.size());
        node().awaitReady();
    }

    /** Every key that the release documents with a value, but for those that {@link NodeAddress} has. */
    private String settings() throws IOException {
        Map<String, String> keys = new TreeMap<>();
        all(SETTING, Files.readString(release.resolve("config/sora.conf.sample")))
                .forEach(key -> keys.put(key.group(1), key.group(2)));
        Stream.of("auth", "session", "event", "stats")
                .forEach(kind -> keys.put(kind + "_webhook_url", application.url()));
        keys.putAll(Map.of("stats_webhook_log", "true", "event_webhook_outbox", "true", "webhook_response_timeout",
                "60 s", "connection_updated_webhook_interval", "1 s", "session_updated_webhook_interval", "1 s",
                "signaling_notify_metadata_ext", "true", "data_channel_messaging", "true", "cluster_secret",
                "known-to-these-two-nodes-and-nobody-else"));
        all(SETTING, new NodeAddress(1, "none", 0, 0, 0, 0, "").settings(Path.of("")))
                .forEach(key -> keys.remove(key.group(1)));
        return keys.entrySet().stream().map(key -> key.getKey() + " = " + key.getValue() + "\n")
                .collect(Collectors.joining());
    }

    private void startPeople() throws IOException {
        line = SignalingRelay.before(node().address().signalingUrl());
        load("stay", "--channels=1", "--people=" + PEOPLE, "--channel-prefix=call");
        load("--spotlight", "--participants=" + PEOPLE, "--channel-prefix=meeting", "--join-timeout=120",
                "--seconds=3600");
    }

    private void load(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(release.resolve("scripts/load").toString()));
        command.addAll(List.of(arguments));
        command.add("--url=" + line.url());
        people.add(new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(node().directory().resolve("load-" + people.size() + ".log").toFile()).start());
    }

    /** What calls may name: the nodes and, once everybody is there, who is in the channel. */
    private ObjectNode known(String channel) throws Exception {
        ObjectNode known = JSON.createObjectNode().put("node_name", nodes.get(1).address().name())
                .put("contact_node_name", node().address().name()).put("ip_address", "127.0.0.1")
                .put("spotlight_number", 2);
        known.put("locked", false); // a locked channel would keep out the people whom later calls disconnect
        known.putArray("node_name_list").add(node().address().name());
        if (channel.isEmpty()) {
            return known;
        }
        JsonNode people = people(channel);
        String one = people.at("/0/connection_id").asText();
        String other = people.at("/1/connection_id").asText();
        known.put("channel_id", channel).put("connection_id", one).put("recv_connection_id", one)
                .put("receiver_connection_id", one).put("send_connection_id", other).put("sender_connection_id", other)
                .put("client_id", people.at("/0/client_id").asText())
                .put("session_id", people.at("/0/session_id").asText());
        known.putArray("rules").addArray().addObject().put("field", "kind").put("operator", "is_in").putArray("values")
                .add("audio");
        known.putArray("item_list").addObject().put("recv_connection_id", one).put("spotlight_focus_rid", "r1")
                .put("spotlight_unfocus_rid", "r0");
        return known;
    }

    private JsonNode people(String channel) throws Exception {
        AtomicReference<JsonNode> there = new AtomicReference<>();
        node().await("have " + PEOPLE + " people in " + channel, () -> {
            there.set(node().operation("Sora_20201013.ListChannelConnections",
                    "{\"channel_id\": \"" + channel + "\"}"));
            return there.get().size() == PEOPLE;
        });
        return there.get();
    }

    private void call(NodeProcess node, String target, String body) throws Exception {
        HttpResponse<String> answer = node.post(target, body);
        JsonNode json = answer.body().isEmpty() ? JSON.nullNode() : JSON.readTree(answer.body());
        forms.add(String.join(" ", target, "" + answer.statusCode(), json.path("error_type").asText()), json);
    }

    private void readPages() throws Exception {
        Set<String> pages = new TreeSet<>();
        try (Stream<Path> documents = Files.list(release.resolve("docs"))) {
            for (Path document : documents.filter(file -> file.toString().endsWith(".md")).toList()) {
                all(PAGE, Files.readString(document)).forEach(page -> pages.add(page.group(1)));
            }
        }
        String signaling = node().address().devtoolsUrl().replace("/devtools/", "");
        for (String page : pages) {
            for (String url : List.of(node().address().apiUrl().replaceFirst("/$", ""), signaling)) {
                HttpResponse<String> answer = NodeProcess.get(url + page);
                String type = answer.headers().firstValue("content-type").orElse("").replaceAll(";.*", "");
                if (answer.statusCode() != 404) {
                    forms.add(String.join(" ", "GET", page, "" + answer.statusCode(), type),
                            type.endsWith("json") ? JSON.readTree(answer.body()) : JSON.nullNode());
                }
            }
        }
    }

    private void readMetrics() throws Exception {
        all(METRIC, NodeProcess.get(node().address().apiUrl() + "metrics").body()).forEach(
                metric -> forms.add("metric " + metric.group(1).replaceAll(OTHER_VALUE, "..."), JSON.nullNode()));
    }

    /** @param program whose commands they are */
    private void runCommands(String whose, Path program) throws Exception {
        String conf = node().directory().resolve("sora.conf").toString();
        for (String command : List.of("drain --cancel --config " + conf, "status --config " + conf,
                "status --process --config " + conf,
                "cluster list --config " + conf, "cluster mode normal --api " + node().address().apiUrl(),
                "drain --deadline 1 --config " + conf, "drain --cancel --config " + conf,
                "record " + CALL + " --expire-time 600 --split-duration 60 --split-only --metadata {} --config " + conf,
                "record " + CALL + " --stop --config " + conf, "check-config --strict " + conf,
                "check-address " + node().address().signalingUrl())) {
            if (!command.startsWith("drain --cancel")) {
                people(CALL); // some were sent away by what was before
            }
            List<String> words = new ArrayList<>(List.of(program.resolve("scripts/starling").toString()));
            words.addAll(List.of(command.split(" ")));
            Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
            String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            ObjectNode lines = JSON.createObjectNode();
            all(LINE, printed).forEach(line -> lines.putNull(line.group(1)));
            forms.add(whose + " " + command.replaceAll("\\S*/\\S*", "...") + " ends with " + process.waitFor(), lines);
        }
    }

    private void stop() throws Exception {
        for (Process process : people) {
            process.destroy();
            process.waitFor(30, TimeUnit.SECONDS);
        }
        for (NodeProcess node : nodes) {
            node.stop();
            node.awaitStopped();
        }
    }

    private void readWhatWasTold() throws IOException {
        for (JsonNode body : application.told()) {
            forms.add("webhook " + body.path("type").asText("auth"), body);
        }
        for (String message : line.heard()) {
            JsonNode json = JSON.readTree(message);
            forms.add("message " + json.path("type").asText() + " " + json.path("event_type").asText(), json);
        }
        try (Stream<Path> logs = Files.list(node().directory().resolve("log"))) {
            // Whether a call has quality problems depends on the machine's load. That log's fields are compared in the docs.
            for (Path log : logs.filter(file -> file.toString().endsWith(".jsonl") && !file.endsWith("quality.jsonl"))
                    .toList()) {
                for (String written : Files.readAllLines(log)) {
                    JsonNode json = JSON.readTree(written);
                    forms.add(String.join(" ", log.getFileName().toString(), json.path("type").asText(),
                            json.at("/req/type").asText(), json.path("operation").asText()), json);
                }
            }
        }
    }

    private static Stream<MatchResult> all(Pattern pattern, String text) {
        return pattern.matcher(text).results();
    }

    @Override
    public void close() throws Exception {
        people.forEach(Process::destroyForcibly);
        nodes.forEach(NodeProcess::kill);
        application.close();
        if (line != null) {
            line.close();
        }
    }
}

package starling.partition.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The files of one node of the test, and the addresses they give it. */
record NodeFiles(int number, Path directory) {
    static final String NETWORK = "10.77.0.";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int SIGNALING_PORT = 5000;
    private static final int API_PORT = 3000;

    String host() {
        return NETWORK + number;
    }

    String name() {
        return "node-0" + number + "@" + host();
    }

    /** The node with this name. */
    static int numberOf(String name) {
        return Integer.parseInt(name.substring(name.lastIndexOf('.') + 1));
    }

    String signalingUrl() {
        return "ws://" + host() + ":" + SIGNALING_PORT + "/signaling";
    }

    String apiUrl() {
        return "http://" + host() + ":" + API_PORT + "/";
    }

    Path configuration() {
        return directory.resolve("sora.conf");
    }

    /** The last events of its cluster, each with its time. */
    List<String> told(int most) throws IOException {
        List<String> told = new ArrayList<>();
        for (String line : Files.readAllLines(directory.resolve("log").resolve("cluster.jsonl"))) {
            JsonNode event = JSON.readTree(line);
            told.add("  node " + number + " " + event.path("timestamp").asText() + " " + event.path("msg").asText());
        }
        return told.subList(Math.max(0, told.size() - most), told.size());
    }

    /** @param secret whether nodes let in only each other; without it they speak by certificates that prove nothing */
    void write(boolean relay, boolean standby, boolean regions, boolean secret) throws IOException {
        Files.createDirectories(directory);
        Files.writeString(configuration(), String.join("\n", "node_name = " + name(), "listen_address = " + host(),
                "signaling_port = " + SIGNALING_PORT, "api_port = " + API_PORT, "log_dir = " + directory.resolve("log"),
                "data_dir = " + directory.resolve("data"), "api_loopback_address_only = false", "media_loops = 1",
                "cluster = true",
                secret ? "cluster_secret = the-secret-of-the-schedules" : "",
                "cluster_relay = " + relay, "cluster_standby = " + standby,
                regions ? "region = " + List.of("eu", "asia", "us").get((number - 1) % 3) : "",
                "cluster_signaling_url = " + signalingUrl(),
                "cluster_api_url = " + apiUrl(), ""));
    }
}

package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What a browser says reaches {@code scripts/speech-gateway}, and its answer somebody on another node, as in {@code docs/speech.md}. */
@Tag("slow")
@ExtendWith(Stage.Extension.class)
class SpeechTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String API = "Sora_20221221.";

    @TempDir
    Path heard;

    @Test
    @Timeout(600)
    void shouldBeHeardThroughAKilledGatewayAndAMove(Stage stage) throws Exception {
        int port = stage.gatewayPort();
        Process gateway = gateway(stage, port);
        Cluster cluster = stage.spread();
        String channel = stage.channel();
        String room = "{\"channel_id\":\"" + channel + "\"";
        Participant listener = stage.participant()
                .join(Participant.options("sendrecv", channel, cluster.signalingUrl(2)));
        cluster.node(2).operation(API + "StartAudioStreaming", room + "}");
        Participant.Join speaking = Participant.options("sendrecv", channel, cluster.signalingUrl(1))
                .dataChannels(true);
        speaking.options().put("language", "en-US");
        Participant speaker = stage.participant().join(speaking);
        String ids = room + ",\"connection_id\":\"" + speaker.connectionId() + "\"";

        assertEquals("{\"type\":\"audio_streaming_result\",\"connection_id\":\"" + speaker.connectionId()
                + "\",\"result\":{\"type\":\"heard\",\"message\":\"1 s of sound\",\"language_code\":\"en-US\"}}",
                listener.untilHeard("r.pushes.length >= 3", LIMIT).at("/pushes/0/data").toString());
        speaker.untilHeard("r.pushes.length >= 1", LIMIT);

        gateway.destroyForcibly().waitFor();
        listener.untilHeard("r.notifications.some((n) => n.failed_connection_id === '" + speaker.connectionId() + "')",
                LIMIT);
        assertOneFileWithSound();
        gateway(stage, port);
        untilRequests(listener, 2);

        cluster.node(1).operation(API + "UnsubscribeAudioStreamingResultPush", ids + "}");
        cluster.node(3).takeOver(
                Driver.parameters().put("channel_id", channel).put("connection_id", speaker.connectionId()));
        untilRequests(listener, 3);
        Map<String, Boolean> subscribed = new HashMap<>();
        cluster.node(2).operation("Sora_20230628.ListAudioStreamingResultPushState", room + "}")
                .forEach(each -> subscribed.put(each.path("connection_id").asText(),
                        each.path("subscribe").asBoolean()));
        assertEquals(Map.of(speaker.connectionId(), false, listener.connectionId(), true), subscribed);

        assertTrue(cluster.node(3).post(API + "StartAudioStreaming", room + "}").body()
                .contains("AudioStreamingAlreadyStarted"));
        cluster.node(3).operation(API + "StopAudioStreaming", room + "}");
        cluster.node(2).await("the end", () -> !told(cluster.node(2), "session", "stopped").isEmpty());
        assertEquals(1, told(cluster.node(2), "session", "started").size());
        String failed = told(cluster.node(1), "event", "failed").get(0);
        assertTrue(failed.contains(speaker.connectionId()) && failed.contains("\"retrying\":true"), failed);
    }

    /** Webhooks, as the node has logged them. */
    private static List<String> told(NodeProcess node, String webhook, String event) throws IOException {
        return Files.readAllLines(node.directory().resolve("log/" + webhook + "_webhook.jsonl")).stream()
                .filter(line -> line.contains("audio-streaming." + event)).toList();
    }

    private Process gateway(Stage stage, int port) throws IOException {
        Process process = new ProcessBuilder(Directories.root().resolve("scripts/speech-gateway").toString(),
                "--port=" + port,
                "--dir=" + heard).redirectErrorStream(true).start();
        stage.closeAfterTest(() -> process.destroyForcibly().waitFor());
        assertEquals("audio_streaming_url = http://127.0.0.1:" + port + "/speech",
                process.inputReader(StandardCharsets.UTF_8).readLine());
        return process;
    }

    /** The gateway counts each request's seconds anew. */
    private static void untilRequests(Participant listener, int requests) {
        listener.untilHeard("r.pushes.filter((p) => p.data.result.message === '1 s of sound').length >= " + requests,
                LIMIT);
    }

    /** The listener has no language. What the file holds only FFmpeg can say. */
    private void assertOneFileWithSound() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(heard)) {
            files = all.toList();
        }
        assertEquals(1, files.size(), files.toString());
        if (Files.isExecutable(Path.of("/usr/bin/ffmpeg"))) {
            Process ffmpeg = new ProcessBuilder("ffmpeg", "-nostdin", "-i", files.get(0).toString(), "-af",
                    "volumedetect", "-f", "null", "-")
                    .redirectErrorStream(true).start();
            String printed = new String(ffmpeg.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            Matcher volume = Pattern.compile("mean_volume: (-[0-9.]+) dB").matcher(printed);
            assertTrue(volume.find() && Double.parseDouble(volume.group(1)) > -45, printed);
        }
    }
}

package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** What one browser sends, another one watches in its player, by {@code scripts/starling hls}. */
@Tag("slow")
@ExtendWith(Stage.Extension.class)
@Timeout(600)
class HlsTest {
    private static final String WATCHED = """
            async () => {
              const video = document.querySelector('video');
              await video.play();
              await new Promise((resolve, reject) => {
                video.ontimeupdate = () => video.getVideoPlaybackQuality().totalVideoFrames > 15 && resolve();
                video.onerror = () => reject(new Error(video.error.message));
              });
              return { width: video.videoWidth, sound: video.webkitAudioDecodedByteCount };
            }""";

    @Test
    @Tag("trial")
    @Tag("recording")
    void shouldBeWatchedLiveAndEndWithTheSender(Stage stage) throws Exception {
        watch("H264", 1, false, "the sender", 0, stage);
    }

    @Test
    @Tag("trial")
    @Tag("recording")
    void shouldTranscodeRestartAfterAKillAndEndOnASignal(Stage stage) throws Exception {
        watch("VP9", 2, true, "a signal", 143, stage);
    }

    private static void watch(String codec, int asked, boolean restarted, String endedBy, int exitCode, Stage stage)
            throws Exception {
        assumeTrue(RecordedFile.canBeRead(), "FFmpeg is not installed");
        Path directory = Directories.module().resolve("target/hls-" + codec);
        Cluster.delete(directory);
        Participant sender = stage.participant();
        String channel = stage.channel();
        sender.join(Participant.options("sendonly", channel, stage.cluster().signalingUrl(1)).codec(codec));
        stage.cluster().nodeOf(sender.served()).awaitListed(channel);

        NodeProcess node = stage.cluster().node(asked);
        Path printed = node.directory().resolve("hls.log");
        Path playlist = directory.resolve("live.m3u8");
        String[] arguments = {channel, "--output", directory.toString(), "--size", "400x300"};
        if (restarted) {
            Process killed = node.command("hls", arguments);
            stage.closeAfterTest(killed::destroy);
            node.await("begin HLS", () -> !killed.isAlive() || Files.exists(playlist));
            List<ProcessHandle> children = killed.descendants().toList();
            killed.destroyForcibly().waitFor();
            node.await("end FFmpeg", () -> children.stream().allMatch(child -> child.info().command().isEmpty()));
        }
        Process command = node.command("hls", arguments);
        stage.closeAfterTest(command::destroy);
        // Players begin when there are three pieces.
        node.await("make HLS", () -> !command.isAlive() || Files.readString(printed).contains("Watch at")
                && Files.readString(playlist).contains("live2.ts"));
        assertTrue(command.isAlive(), Files.readString(printed));
        String url = Files.readString(printed).replaceAll("(?s).*Watch at (\\S+).*", "$1");
        JsonNode watched = stage.page(url).call(WATCHED);
        assertEquals(restarted, fetch(url).contains("#EXT-X-DISCONTINUITY"), "it continues a killed run's playlist");
        for (String operation : List.of("Mute", "Unmute")) {
            node.operation("Starling_20261226." + operation, Driver.parameters().put("channel_id", channel)
                    .put("client_id", sender.connectionId()).put("kind", "video").toString());
            int before = fetch(url).split("#EXTINF").length;
            node.await("write segments after " + operation, () -> fetch(url).split("#EXTINF").length >= before + 3);
        }
        if (endedBy.equals("the sender")) {
            sender.leave();
        } else {
            command.destroy();
        }

        node.await("serve the end tag", () -> fetch(url).endsWith("#EXT-X-ENDLIST\n"));
        assertTrue(watched.get("width").intValue() > 0 && watched.get("sound").intValue() > 0, watched::toString);
        assertTrue(command.waitFor(60, TimeUnit.SECONDS), "it ends by itself");
        assertEquals(exitCode, command.exitValue(), Files.readString(printed));
        String list = Files.readString(playlist);
        assertTrue(list.contains("live0.ts") && list.endsWith("#EXT-X-ENDLIST\n"), list);
    }

    private static String fetch(String url) throws IOException {
        try (InputStream in = URI.create(url).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}

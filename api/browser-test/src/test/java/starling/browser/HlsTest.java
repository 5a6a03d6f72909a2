package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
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
    void shouldBeWatchedLiveAndEndWithTheSender(Stage stage) throws Exception {
        watch("H264", 1, "the sender", 0, stage);
    }

    @Test
    @Tag("trial")
    @Tag("recording")
    void shouldTranscodeAndEndOnASignal(Stage stage) throws Exception {
        watch("VP9", 2, "a signal", 143, stage);
    }

    private static void watch(String codec, int asked, String endedBy, int exitCode, Stage stage) throws Exception {
        assumeTrue(RecordedFile.canBeRead(), "FFmpeg is not installed");
        Path directory = Directories.module().resolve("target/hls-" + codec);
        Cluster.delete(directory);
        Participant sender = stage.participant();
        String channel = stage.channel();
        sender.join(Participant.options("sendonly", channel, stage.cluster().signalingUrl(1)).codec(codec));
        stage.cluster().nodeOf(sender.served()).awaitListed(channel);

        NodeProcess node = stage.cluster().node(asked);
        Process command = node.command("hls", channel, "--output", directory.toString(), "--size", "400x300");
        stage.closeAfterTest(command::destroy);
        Path printed = node.directory().resolve("hls.log");
        Path playlist = directory.resolve("live.m3u8");
        // Players begin when there are three pieces.
        node.await("make HLS", () -> !command.isAlive() || Files.readString(printed).contains("Watch at")
                && Files.readString(playlist).contains("live2.ts"));
        assertTrue(command.isAlive(), Files.readString(printed));
        JsonNode watched = stage.page(Files.readString(printed).replaceAll("(?s).*Watch at (\\S+).*", "$1"))
                .call(WATCHED);
        if (endedBy.equals("the sender")) {
            sender.leave();
        } else {
            command.destroy();
        }

        assertTrue(watched.get("width").intValue() > 0 && watched.get("sound").intValue() > 0, watched::toString);
        assertTrue(command.waitFor(60, TimeUnit.SECONDS), "it ends by itself");
        assertEquals(exitCode, command.exitValue(), Files.readString(printed));
        String list = Files.readString(playlist);
        assertTrue(list.contains("live0.ts") && list.endsWith("#EXT-X-ENDLIST\n"), list);
    }
}

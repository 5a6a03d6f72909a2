package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.partition.FreePorts;
import starling.testing.Timing;

/** What a browser sends becomes a file, by the commands in {@code docs/streams.md}. */
@Tag("slow")
@Tag("recording")
@ExtendWith(Stage.Extension.class)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // reading what FFmpeg prints cannot be interrupted
class RtpForwardingTest {
    private static final Path FFMPEG = Path.of("/usr/bin/ffmpeg");
    /** Five seconds, more than from one key frame to the next. */
    private static final int FRAMES = 75;
    private static final Map<String, List<String>> OUTPUT = Map.of(
            "H264", List.of("-c:v", "copy", "-c:a", "aac", "-f", "hls", "-hls_playlist_type", "event", "out.m3u8"),
            "VP8", List.of("-c", "copy", "out.webm"),
            "VP9", List.of("-c", "copy", "-copyinkf", "out.webm"));

    @Test
    void shouldBeWrittenByFfmpegUntilTheSenderLeaves(Stage stage) throws Exception {
        forward("VP9", "the sender", stage);
    }

    @ParameterizedTest
    @ValueSource(strings = {"H264", "VP8"})
    @Tag("trial")
    @Tag("recording")
    void shouldBeWrittenByFfmpegUntilTheApiStopsIt(String codec, Stage stage) throws Exception {
        forward(codec, "the call", stage);
    }

    private static void forward(String codec, String endedBy, Stage stage) throws Exception {
        assumeTrue(Files.isExecutable(FFMPEG), "FFmpeg is not installed");
        Path directory = Directories.module().resolve("target/forwarded-" + codec);
        Cluster.delete(directory);
        Files.createDirectories(directory);
        Participant sender = stage.participant();
        String channel = stage.channel();
        sender.join(Participant.options("sendonly", channel, stage.cluster().signalingUrl(1)).codec(codec));
        NodeProcess node = stage.cluster().nodeOf(sender.served());
        node.awaitListed(channel);
        String ids = "{\"channel_id\":\"" + channel + "\",\"connection_id\":\"" + sender.connectionId() + "\"";
        int port = FreePorts.freePorts(4, "127.0.0.1");

        Files.writeString(directory.resolve("forward.sdp"), node.operation("Sora_20170814.StartForwardingRtp", ids
                + ",\"ip_address\":\"127.0.0.1\",\"audio_port\":" + port + ",\"video_port\":" + (port + 2) + "}")
                .get("sdp").textValue());
        Process ffmpeg = stage.closeAfterTest(new Ffmpeg(directory, OUTPUT.get(codec))).process;
        awaitWritten(ffmpeg, directory);
        if (endedBy.equals("the call")) {
            node.operation("Sora_20170814.StopForwardingRtp", ids + "}");
        } else {
            sender.leave();
        }

        assertTrue(ffmpeg.waitFor(60, TimeUnit.SECONDS), "FFmpeg ends by itself");
        assertEquals(0, ffmpeg.exitValue());
        assertWhole(codec, probe(directory, OUTPUT.get(codec).get(OUTPUT.get(codec).size() - 1)));
    }

    private record Ffmpeg(Process process) implements AutoCloseable {
        Ffmpeg(Path directory, List<String> output) throws IOException {
            this(new ProcessBuilder(command(output)).directory(directory.toFile())
                    .redirectError(directory.resolve("ffmpeg.log").toFile()).start());
        }

        private static List<String> command(List<String> output) {
            List<String> command = new ArrayList<>(List.of(FFMPEG.toString(), "-nostdin", "-progress", "pipe:1",
                    "-protocol_whitelist", "file,udp,rtp", "-i", "forward.sdp"));
            command.addAll(output);
            return command;
        }

        @Override
        public void close() {
            process.destroyForcibly();
        }
    }

    private static void awaitWritten(Process ffmpeg, Path directory) throws IOException {
        BufferedReader progress = new BufferedReader(
                new InputStreamReader(ffmpeg.getInputStream(), StandardCharsets.UTF_8));
        String line = progress.readLine();
        while (line != null
                && !(line.startsWith("frame=") && Integer.parseInt(line.substring("frame=".length())) >= FRAMES)) {
            line = progress.readLine();
        }
        assertTrue(line != null, "FFmpeg has ended: " + Files.readString(directory.resolve("ffmpeg.log")));
    }

    private static JsonNode probe(Path directory, String file) throws IOException {
        Process probe = new ProcessBuilder("ffprobe", "-v", "error", "-count_packets", "-count_frames", "-show_streams",
                "-of", "json",
                file).directory(directory.toFile()).redirectError(directory.resolve("ffprobe.log").toFile()).start();
        return new JsonMapper().readTree(probe.getInputStream()).get("streams");
    }

    private static void assertWhole(String codec, JsonNode streams) {
        assertEquals(2, streams.size(), streams.toString());
        JsonNode video = streams.get(streams.get(0).get("codec_type").textValue().equals("video") ? 0 : 1);
        JsonNode audio = streams.get(video == streams.get(0) ? 1 : 0);
        assertEquals(codec.toLowerCase(Locale.ROOT), video.get("codec_name").textValue());
        assertEquals(320, video.get("width").intValue());
        Timing.judge(Math.abs(audio.get("start_time").asDouble() - video.get("start_time").asDouble()) <= 0.1,
                streams.toString());
        assertTrue(video.get("nb_read_frames").asInt() >= FRAMES, "decoded: " + streams);
        assertTrue(audio.get("nb_read_packets").asInt() > 100, streams.toString());
    }
}

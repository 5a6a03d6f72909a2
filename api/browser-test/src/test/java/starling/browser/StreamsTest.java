package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.partition.FreePorts;

/** {@code starling ingest} and {@code starling restream} with the installed FFmpeg, which also plays the encoders and servers. */
@Tag("slow")
@ExtendWith(Stage.Extension.class)
@Timeout(600)
class StreamsTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String SECRET = "sesame-sesame";
    private static final String RTMP = "rtmp://127.0.0.1:PORT/live/" + SECRET;
    private static final String SRT = "srt://127.0.0.1:PORT?passphrase=" + SECRET;
    private static final String SEES = "r.inbound.some((s) => s.frameWidth === 160 && s.framesDecoded > 15)";
    private static final String HEARS = "r.inbound.some((s) => s.totalAudioEnergy > 0)";

    @TempDir
    private Path directory;
    private Stage stage;
    private NodeProcess node;
    private String channel;
    private String token = "";
    private int port;

    /** The film has B-frames and AAC, which WebRTC lacks, and a flash with a beep in each second. */
    @BeforeEach
    void makeFilm(Stage given) throws Exception {
        assumeTrue(RecordedFile.canBeRead(), "FFmpeg is not installed");
        stage = given;
        node = stage.cluster().node(1);
        channel = stage.channel();
        port = FreePorts.freePorts(1, "127.0.0.1");
        ffmpeg("-f lavfi -i color=s=160x90:r=25,negate=enable='lt(mod(t,1),0.2)'"
                + " -f lavfi -i aevalsrc='sin(3000*t)*lt(mod(t,1),0.2)' -t 4 -g 25 -bf 2 -c:a aac film.mp4").ends(0);
    }

    @Test
    void shouldPlayAFileInChromiumAndLeaveOnASignal() throws Exception {
        Participant viewer = viewer();
        Run ingest = starling("ingest film.mp4 CHANNEL --loop");
        ingest.prints("Sending video and audio");
        viewer.until(SEES + " && " + HEARS, LIMIT);

        ingest.stop(Process::destroy, 143);
        viewer.until("notified(r, 'connection.destroyed', '" + ingest.connection() + "')", LIMIT);
    }

    @ParameterizedTest
    @CsvSource({RTMP + ", -c copy -f flv, '', video and audio", SRT + ", -vn -f mpegts, '', audio",
            "rtsp://127.0.0.1:PORT/" + SECRET
                    + ", -an -bf 0 -g 25 -c:v libx264 -f rtsp -rtsp_transport tcp, --copy, video"})
    @Tag("trial")
    @Tag("recording")
    void shouldListenServeALateJoinerAndListenAgain(String url, String format, String option, String kinds)
            throws Exception {
        Run ingest = starling("ingest " + url + " CHANNEL --listen " + option);
        ingest.listens();
        Run encoder = ffmpeg("-re -stream_loop -1 -i film.mp4 " + format + " " + url);
        ingest.prints("Sending " + kinds + " as");
        viewer().until(kinds.replace("audio", HEARS).replace("video", SEES).replace(" and ", " && "), LIMIT);

        encoder.process.destroy();
        ingest.prints("Sending.*Listening at");
        ingest.listens();
        ingest.stop(Process::destroyForcibly, 137);
    }

    @ParameterizedTest
    @CsvSource({RTMP + ", -f flv -listen 1", SRT + ", -f mpegts -mode listener"})
    @Tag("trial")
    @Tag("recording")
    void shouldPullFollowARedirectAndFailWhenTheSourceStalls(String url, String format) throws Exception {
        Participant viewer = viewer();
        String other = Stream.of(stage.cluster().signalingUrls()).filter(each -> !each.equals(viewer.served()))
                .findFirst().orElseThrow();
        Run server = ffmpeg("-re -stream_loop -1 -i film.mp4 -c copy " + format + " " + url);
        server.listens();
        Run ingest = starling("ingest " + url + " CHANNEL --url " + other);
        ingest.prints("Sending");
        viewer.until(SEES + " && " + HEARS, LIMIT);

        new Run(List.of("sh", "-c", "kill -STOP " + server.process.pid()), "kill").ends(0);
        ingest.ends(1);
        ingest.prints("no media for 10 s|has ended");
    }

    @ParameterizedTest
    @CsvSource({RTMP + ", -listen 1, --size 160x90", SRT + ", -mode listener, --copy"})
    @Tag("trial")
    @Tag("recording")
    void shouldRestreamInSyncAfterARefusalAndEndWithTheSender(String url, String listen, String option)
            throws Exception {
        Run ingest = starling("ingest film.mp4 CHANNEL --loop");
        ingest.prints("Sending");
        Run refused = starling("restream CHANNEL " + url + " " + option);
        refused.ends(1);
        refused.prints("did not start");

        Run server = ffmpeg(listen + " -i " + url + " -c copy -progress pipe:1 received.mkv");
        server.listens();
        Run restream = starling("restream CHANNEL " + url + " " + option);
        restream.prints("Sending to");
        server.prints("out_time=00:00:(0[5-9]|[1-5])");
        ingest.stop(Process::destroy, 143);
        restream.ends(0);
        server.process.waitFor();

        List<Double> offsets = new RecordedFile(directory.resolve("received.mkv")).beepsBehindFlashes();
        System.out.println("audio behind video, in s: " + offsets);
        assertTrue(offsets.size() >= 3 && offsets.stream().allMatch(offset -> Math.abs(offset) < 0.08),
                offsets::toString);
    }

    @Test
    @Tag("trial")
    @Tag("recording")
    void shouldRestreamABrowserAndStopTheForwardingOnASignal() throws Exception {
        Participant sender = stage.participant()
                .join(Participant.options("sendonly", channel, stage.cluster().signalingUrl(1)).codec("VP8"));
        node = stage.cluster().nodeOf(sender.served());
        node.awaitListed(channel);
        Run server = ffmpeg("-listen 1 -i " + RTMP + " -map 0:v -map 0:a -progress pipe:1 -f null -");
        server.listens();
        Run restream = starling("restream CHANNEL " + RTMP + " --size 160x90");
        restream.prints("Sending to");
        server.prints("frame=\\d\\d");

        restream.stop(Process::destroy, 143);
        String refusal = assertThrows(IOException.class, () -> node.operation("Sora_20170814.StopForwardingRtp",
                Driver.parameters().put("channel_id", channel).put("connection_id", restream.connection()).toString()))
                .getMessage();
        assertTrue(refusal.contains("RtpForwardingNotFound"), refusal);
    }

    @Test
    @Tag("trial")
    @Tag("recording")
    void shouldMigrateToAnotherNode() throws Exception {
        Run ingest = starling("ingest film.mp4 CHANNEL --loop --url " + node.address().signalingUrl());
        ingest.prints("Sending");
        for (int target = 2; target <= 3; target++) {
            stage.cluster().node(target).takeOver(Driver.parameters().put("channel_id", channel));
        }
        viewer().until(SEES + " && " + HEARS, LIMIT);
    }

    @Test
    @Tag("trial")
    @Tag("recording")
    void shouldNeedATokenAndEndWithTheFile() throws Exception {
        Path keys = Files.writeString(directory.resolve("keys"), "one HS256 Zq3vX8mK1pLr7TfB2nWc9YhD4sGj6AeU0oIx\n");
        node = stage.node("streams", "127.0.0.1", "invitation_keys_file = " + keys + "\n");
        Run refused = starling("ingest film.mp4 CHANNEL --retry");
        refused.ends(1);
        refused.prints("STARLING_ACCESS_TOKEN");

        Run invite = starling("invite CHANNEL");
        invite.ends(0);
        token = invite.printed().lines().filter(line -> line.startsWith("ey")).findFirst().orElseThrow();
        Run ingest = starling("ingest film.mp4 CHANNEL");
        ingest.ends(0);
        ingest.prints("Sending.*Ended");
    }

    @Test
    @Tag("trial")
    @Tag("recording")
    void shouldNotRetryAnUnusableFileOrAWrongPassword() throws Exception {
        Files.writeString(directory.resolve("text.mp4"), "no film");
        starling("ingest text.mp4 CHANNEL --retry").ends(1);

        try (ServerSocket camera = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            camera.setSoTimeout((int) LIMIT.toMillis());
            Run ingest = starling("ingest rtsp://127.0.0.1:PORT/main CHANNEL --retry");
            try (Socket client = camera.accept()) {
                client.getOutputStream()
                        .write("RTSP/1.0 401 Unauthorized\r\nCSeq: 1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                ingest.ends(1);
            }
        }
    }

    @Test
    @Tag("trial")
    @Tag("recording")
    void shouldIngestACameraWithoutItsAudioUntilThatBegins() throws Exception {
        RtspCamera camera = camera();
        camera.sendsAudio = false;
        Run ingest = starling("ingest rtsp://127.0.0.1:PORT/main CHANNEL");
        ingest.prints("Sending video as");
        viewer().until(SEES, LIMIT);

        camera.sendsAudio = true;
        ingest.prints("Sending video and audio");
    }

    @Test
    @Tag("trial")
    @Tag("recording")
    void shouldReopenACameraWhoseVideoStopsOrJumps() throws Exception {
        RtspCamera camera = camera();
        Run ingest = starling("ingest rtsp://127.0.0.1:PORT/main CHANNEL --retry");
        ingest.prints("Sending");
        camera.sendsVideo = false;
        ingest.prints("no video for 10 s");
        camera.sendsVideo = true;
        ingest.prints("no video.*Sending video and audio");
        viewer().until(SEES + " && " + HEARS, LIMIT);

        camera.videoShiftSeconds = 600;
        ingest.prints("video timestamps.*Sending video and audio");
    }

    @Test
    @Tag("trial")
    @Tag("recording")
    void shouldPlayAFileWithALongGapToItsEnd() throws Exception {
        ffmpeg("-i film.mp4 -an -vf setpts=PTS+gte(T\\,3)*14/TB screen.mkv").ends(0);
        starling("ingest screen.mkv CHANNEL").ends(0);
    }

    @ParameterizedTest
    @CsvSource({"logo.png", "logo.jpg"})
    @Tag("trial")
    @Tag("recording")
    void shouldLoopAPicture(String file) throws Exception {
        ffmpeg("-i film.mp4 -frames:v 1 " + file).ends(0);
        starling("ingest " + file + " CHANNEL --loop").prints("Sending video as");
        viewer().until(SEES, LIMIT);
    }

    @ParameterizedTest
    @CsvSource({RTMP + ", -f flv", "rtsp://127.0.0.1:PORT/" + SECRET + ", -f rtsp -rtsp_transport tcp"})
    @Tag("trial")
    @Tag("recording")
    void shouldDisconnectAWrongKeyAndListenAgain(String url, String format) throws Exception {
        Run ingest = starling("ingest " + url + " CHANNEL --listen --check-key");
        ingest.listens();
        String encoder = "-re -stream_loop -1 -i film.mp4 -c copy " + format + " ";
        ffmpeg(encoder + url.replace(SECRET, "other"));
        ingest.prints("wrong stream key.*Listening|Sending");
        assertFalse(ingest.printed().contains("Sending"), ingest.printed());

        ingest.listens();
        ffmpeg(encoder + url);
        ingest.prints("Sending");
        ingest.stop(Process::destroy, 143);
    }

    @Test
    @Tag("trial")
    @Tag("recording")
    void shouldAcceptAWrongKeyWithAWarningByDefault() throws Exception {
        Run ingest = starling("ingest " + RTMP + " CHANNEL --listen");
        ingest.listens();
        ffmpeg("-re -stream_loop -1 -i film.mp4 -c copy -f flv " + RTMP.replace(SECRET, "other"));
        ingest.prints("wrong stream key.*--check-key");
        ingest.prints("Sending");
        ingest.stop(Process::destroy, 143);
    }

    @Test
    @Tag("trial")
    @Tag("recording")
    void shouldRestreamWhileTracksAreMutedAndStayInSync() throws Exception {
        Run ingest = starling("ingest film.mp4 CHANNEL --loop");
        ingest.prints("Sending");
        Run server = ffmpeg("-listen 1 -i " + RTMP + " -c copy received.mkv"
                + " -map 0:a -c copy -flush_packets 1 -f framecrc -");
        server.listens();
        Run restream = starling("restream CHANNEL " + RTMP + " --size 160x90");
        server.printsMoreLines(100);

        String track = "{\"channel_id\": \"" + channel + "\", \"client_id\": \"" + ingest.connection()
                + "\", \"kind\": ";
        for (String operation : List.of("Starling_20261226.Mute", "Starling_20261226.Unmute")) {
            for (String kind : List.of("\"audio\"}", "\"video\"}")) {
                node.operation(operation, track + kind);
                long startNanos = System.nanoTime();
                server.printsMoreLines(280); // 6 s of AAC
                assertTrue(System.nanoTime() - startNanos < TimeUnit.SECONDS.toNanos(9), operation + kind);
            }
        }
        ingest.stop(Process::destroy, 143);
        restream.ends(0);
        server.process.waitFor();
        List<Double> offsets = new RecordedFile(directory.resolve("received.mkv")).beepsBehindFlashes();
        assertEquals(0, offsets.get(offsets.size() - 2), 0.08, offsets::toString);
    }

    @Test
    @Tag("trial")
    @Tag("recording")
    void shouldRestreamASenderThatIsMutedFromTheBeginning() throws Exception {
        Run ingest = starling("ingest film.mp4 CHANNEL --loop");
        ingest.prints("Sending");
        node.operation("Starling_20261226.Mute",
                Driver.parameters().put("channel_id", channel).put("client_id", ingest.connection()).toString());
        Run server = ffmpeg("-listen 1 -i " + RTMP + " -c copy -flush_packets 1 -f framecrc -");
        server.listens();
        starling("restream CHANNEL " + RTMP + " --size 160x90");
        server.printsMoreLines(600);
    }

    private RtspCamera camera() throws IOException {
        String rtp = " -rtpflags skip_rtcp -f rtp rtp://127.0.0.1:PORT";
        RtspCamera camera = stage.closeAfterTest(new RtspCamera(port));
        ffmpeg("-re -stream_loop -1 -i film.mp4 -an -c:v libx264 -tune zerolatency -g 25" + rtp
                + " -vn -c:a pcm_mulaw -ar 8000" + rtp);
        return camera;
    }

    private Participant viewer() {
        return stage.participant().join(Participant.options("recvonly", channel, stage.cluster().signalingUrl(1)));
    }

    private Run ffmpeg(String arguments) throws IOException {
        return new Run(words("ffmpeg -nostdin -v error " + arguments), "ffmpeg");
    }

    private Run starling(String arguments) throws IOException {
        List<String> command = new ArrayList<>(words(arguments));
        command.add(0, Directories.root().resolve("scripts/starling").toString());
        command.addAll(List.of("--config", node.directory().resolve("sora.conf").toString()));
        return new Run(command, "starling");
    }

    private List<String> words(String line) {
        return List.of(line.replace("CHANNEL", channel).replace("PORT", Integer.toString(port)).split(" "));
    }

    /** A process in the test's directory, killed after the test. */
    private final class Run {
        private final Path log;
        private final Process process;

        Run(List<String> command, String name) throws IOException {
            log = Files.createTempFile(directory, name, ".log");
            ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
            builder.environment().put("STARLING_ACCESS_TOKEN", token);
            process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
            stage.closeAfterTest(process::destroyForcibly);
        }

        String printed() throws IOException {
            return Files.readString(log);
        }

        String connection() throws IOException {
            return printed().replaceAll("(?s).* ([0-9A-Z]{26})\\b.*", "$1");
        }

        void prints(String regex) throws Exception {
            Pattern pattern = Pattern.compile(regex, Pattern.DOTALL);
            node.await("see " + regex, () -> !process.isAlive() || pattern.matcher(printed()).find());
            assertTrue(pattern.matcher(printed()).find(), printed());
        }

        void printsMoreLines(int count) throws Exception {
            long total = printed().lines().count() + count;
            node.await("see " + count + " more lines", () -> printed().lines().count() >= total);
        }

        /** Asks the kernel, since FFmpeg accepts only one connection. */
        void listens() throws Exception {
            String socket = String.format(Locale.ROOT, "0100007F:%04X 00000000:0000", port);
            node.await("see a listener", () -> !process.isAlive()
                    || (Files.readString(Path.of("/proc/net/tcp")) + Files.readString(Path.of("/proc/net/udp")))
                            .contains(socket));
            assertTrue(process.isAlive(), printed());
        }

        void ends(int exitCode) throws Exception {
            assertTrue(process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS), printed());
            assertEquals(exitCode, process.exitValue(), printed());
            assertFalse(printed().contains(SECRET), printed());
        }

        void stop(Consumer<Process> signal, int exitCode) throws Exception {
            List<ProcessHandle> children = process.descendants().toList();
            signal.accept(process);
            ends(exitCode);
            node.await("see all children end",
                    () -> children.stream().allMatch(child -> child.info().command().isEmpty()));
        }
    }
}

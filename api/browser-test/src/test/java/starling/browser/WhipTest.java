package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients without an SDK, as {@code docs/whip.md} has them, and clients with it see each other, on different nodes. */
@Tag("slow")
@ExtendWith(Stage.Extension.class)
@Timeout(600)
class WhipTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Pattern PAGE = Pattern.compile("```html\n(.+?)```", Pattern.DOTALL);
    private static final String SEES = "r.inbound.some((s) => s.kind === 'video' && s.framesDecoded > 0)";
    private static final String HEARS = "r.inbound.some((s) => s.kind === 'audio' && s.totalAudioEnergy > 0)";
    private static final String PLAYS = """
            async ({ milliseconds }) => {
              const end = performance.now() + milliseconds;
              const video = document.querySelector('video');
              const tracks = () => (video.srcObject?.getTracks() ?? []).filter((track) => !track.muted).length;
              while (video.currentTime < 1 || video.videoWidth === 0 || tracks() !== 2) {
                if (performance.now() > end) {
                  throw new Error(`${video.currentTime} s, ${video.videoWidth} pixels, ${tracks()} tracks`);
                }
                await new Promise((resolve) => setTimeout(resolve, 100));
              }
            }""";

    private static String url(String signalingUrl, String path, String channel) {
        return signalingUrl.replaceFirst("^ws", "http").replaceFirst("signaling$", path + "/" + channel);
    }

    /** Where the channel of somebody is not at home. */
    private static List<String> others(Stage stage, Participant somebody, String path, String channel) {
        return Stream.of(stage.cluster().signalingUrls()).filter(url -> !url.equals(somebody.served()))
                .map(url -> url(url, path, channel)).toList();
    }

    /** That node serves the client itself, as it does if another one has sent it there. */
    private static String staying(String url) {
        return url + "?redirect=true";
    }

    private static Participant viewer(Stage stage, String channel) {
        return stage.participant().join(Participant.options("recvonly", channel, stage.cluster().signalingUrl(1)));
    }

    @Test
    void shouldShowWhatFfmpegPublishes(Stage stage) throws Exception {
        assumeTrue(Ffmpeg.isForThisMachine(), "there is an FFmpeg 8 for this machine");
        String channel = stage.channel();
        Participant viewer = viewer(stage, channel);
        NodeProcess node = stage.cluster().nodeOf(viewer.served());

        Process ffmpeg = Ffmpeg.start("-re", "-f", "lavfi", "-i", "testsrc2=s=320x180:r=30", "-f", "lavfi", "-i",
                "sine=r=48000", "-c:v", "libx264", "-preset", "ultrafast", "-profile:v", "baseline", "-pix_fmt",
                "yuv420p", "-bf", "0", "-g", "30", "-c:a", "libopus", "-ac", "2", "-ar", "48000", "-f", "whip",
                "-handshake_timeout", "60000", "-authorization", "sesame", url(viewer.served(), "whip", channel));
        stage.closeAfterTest(ffmpeg::destroyForcibly);
        viewer.until("r.inbound.some((s) => s.kind === 'video' && s.framesDecoded > 60)", LIMIT);

        JsonNode publisher = publisher(node, channel);
        assertEquals("H264", publisher.get("video_codec_type").textValue());
        viewer.until("hears(r, '" + publisher.get("connection_id").textValue() + "')", LIMIT);
        ffmpeg.getOutputStream().write('q');
        ffmpeg.getOutputStream().flush();
        assertTrue(ffmpeg.waitFor(60, TimeUnit.SECONDS), "FFmpeg ends by itself");
        viewer.until("notified(r, 'connection.destroyed', '" + publisher.get("connection_id").textValue() + "')",
                LIMIT);
    }

    private static JsonNode publisher(NodeProcess node, String channel) throws Exception {
        for (JsonNode connection : node.operation("Sora_20201013.ListConnections", "")) {
            if (connection.get("channel_id").textValue().equals(channel)
                    && connection.get("role").textValue().equals("sendonly")) {
                return connection;
            }
        }
        throw new AssertionError("nobody publishes in " + channel);
    }

    /** By the page in {@code docs/whip.md} as it stands there: before somebody publishes, on another node, and by way of another node. */
    @Test
    void shouldPlayOnAPageWithoutALibrary(Stage stage) throws Exception {
        String channel = stage.channel();
        Page early = player(stage, url(stage.cluster().signalingUrl(2), "whep", channel));
        Participant publisher = stage.participant()
                .join(Participant.options("sendonly", channel, stage.cluster().signalingUrl(1)).codec("VP8"));
        List<String> others = others(stage, publisher, "whep", channel);

        Page distant = player(stage, staying(others.get(0)));
        Page redirected = player(stage, others.get(1));

        for (Page page : List.of(early, distant, redirected)) {
            page.call(PLAYS, Driver.parameters().put("milliseconds", LIMIT.toMillis()));
        }
    }

    private static Page player(Stage stage, String url) throws Exception {
        Matcher page = PAGE.matcher(Files.readString(Directories.root().resolve("docs/whip.md")));
        assertTrue(page.find(), "docs/whip.md has a page");
        return stage.page(stage.pages().add("player.html",
                page.group(1).replace("https://sfu.example.com/whep/lobby", url)));
    }

    /** On another node than who watches, or sent on by that one, which browsers do without the token. */
    @ParameterizedTest
    @CsvSource({"whip-whep, CHROMIUM, true", "whip-whep, FIREFOX, true", "@eyevinn/whip-web-client, CHROMIUM, false"})
    @Tag("trial")
    @Tag("signaling")
    void shouldShowWhatAPagePublishesWithALibrary(String library, Browser.Kind kind, boolean stays, Stage stage) {
        assumeTrue(Files.isExecutable(kind.executable()), kind + " is not installed");
        String channel = stage.channel();
        Participant viewer = viewer(stage, channel);
        Page page = stage.launch(kind, "whip").open(stage.pages().url() + "whip.html");
        String url = others(stage, viewer, "whip", channel).get(0);

        page.call("(o) => publish(o)", Driver.parameters().put("library", library).put("token", "sesame").put("url",
                stays ? staying(url) : url));

        viewer.until(SEES + " && " + HEARS, LIMIT);
        String goodbye = page.call("() => leave()").textValue();
        assertTrue(goodbye.matches("DELETE (200|404)"), goodbye); // one of them has closed its connection before
        viewer.untilHeard("r.notifications.some((n) => n.event_type === 'connection.destroyed')", LIMIT);
    }

    /** The only client here whose ICE, DTLS and SRTP are in TypeScript; it plays one channel and sends that to another one. */
    @Test
    @Tag("trial")
    @Tag("signaling")
    void shouldShowWhatWeriftPassesOn(Stage stage) throws Exception {
        String from = stage.channel();
        String to = stage.channel();
        Participant viewer = viewer(stage, to);
        NodeAddress node = stage.cluster().nodeOf(viewer.served()).address();
        Participant publisher = stage.participant()
                .join(Participant.options("sendonly", from, node.signalingUrl()).codec("VP8"));
        Path module = Directories.module();

        Process relay = new ProcessBuilder("node", module.resolve("src/test/node/relay.mjs").toString(),
                module.resolve("target/npm").toString(), url(publisher.served(), "whep", from),
                url(viewer.served(), "whip", to), "stun:" + node.host() + ":" + node.mediaPort())
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        stage.closeAfterTest(relay::destroyForcibly);

        viewer.until(SEES + " && " + HEARS, LIMIT);
    }

    /** OBS makes none when asked, and the next one is seconds away. */
    @Test
    @Tag("trial")
    @Tag("signaling")
    void shouldShowWhatObsPublishesBetweenTwoKeyFrames(Stage stage) throws Exception {
        assumeTrue(Ffmpeg.isForThisMachine(), "there is an FFmpeg 8 for this machine");
        String channel = stage.channel();
        Participant first = viewer(stage, channel);
        Obs obs = stage.closeAfterTest(
                Obs.publish(staying(others(stage, first, "whip", channel).get(0)), "320x180"));
        first.until(SEES + " && " + HEARS, LIMIT);

        boolean waited = true;
        for (int attempt = 0; waited && attempt < 3; attempt++) { // a busy machine may take longer than from one to the next
            obs.awaitKeyFrame();
            viewer(stage, channel).until(SEES, LIMIT);
            waited = obs.hasMadeKeyFrame();
        }

        assertTrue(!waited, "who comes sees nothing before the next key frame");
    }

    /** It gives its largest picture the smallest number. */
    @Test
    @Tag("trial")
    @Tag("signaling")
    void shouldShowEachSizeThatObsPublishes(Stage stage) throws Exception {
        assumeTrue(Ffmpeg.isForThisMachine(), "there is an FFmpeg 8 for this machine");
        String channel = stage.channel();
        Participant large = viewer(stage, channel);
        Participant small = stage.participant()
                .join(Participant.options("recvonly", channel, stage.cluster().signalingUrl(1)).rid("r0"));

        stage.closeAfterTest(
                Obs.publish(others(stage, large, "whip", channel).get(0), "640x360", "320x180", "160x90"));

        large.until("r.inbound.some((s) => s.frameWidth === 640 && s.framesDecoded > 30)", LIMIT);
        small.until("r.inbound.some((s) => s.frameWidth === 160 && s.framesDecoded > 30)", LIMIT);
    }
}

package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * H.264 in 4K at 60 frames a second goes from a WHIP sender through a node that has just started to Chromium. Two cores can neither encode nor decode that live, so the
 * sender loops a file, and Chromium hashes each frame and decodes only the key frames.
 */
@Tag("trial")
@Tag("media")
@Isolated
@ExtendWith(Stage.Extension.class)
class UltraHdTest {
    private static final int FPS = 60;
    private static final int FILM_SECONDS = 2;
    private static final int FRAMES = 10 * FPS;
    private static final double MAX_PAUSE_MILLIS = 200;
    /** Sorts, because a frame that needed a retransmission completes after later ones. */
    private static final String FROM_KEY_FRAME = """
            () => {
              received.sort((a, b) => (a.timestamp - b.timestamp) | 0);
              return received.slice(received.findIndex(({ type }) => type === 'key'));
            }""";
    private static final String LONGEST_PAUSE = """
            () => {
              const times = received.map(({ millis }) => millis).sort((a, b) => a - b);
              return Math.max(...times.slice(1).map((time, i) => time - times[i]));
            }""";
    private static final String PLAY = """
            async ({ url }) => {
              window.received = [];
              window.connection = new RTCPeerConnection({ encodedInsertableStreams: true });
              const { receiver } = connection.addTransceiver('video', { direction: 'recvonly' });
              window.video = Object.assign(document.createElement('video'), { autoplay: true, srcObject: new MediaStream([receiver.track]) });
              const { readable, writable } = receiver.createEncodedStreams();
              readable.pipeThrough(new TransformStream({
                async transform(frame, decoder) {
                  // Only the slice, since Chromium rewrites start codes and the SPS.
                  const bytes = new Uint8Array(frame.data);
                  const slice = bytes.findIndex((b, i) => [1, 5].includes(b & 31) && bytes[i - 1] === 1 && bytes[i - 2] === 0 && bytes[i - 3] === 0);
                  const hash = btoa(String.fromCharCode(...new Uint8Array(await crypto.subtle.digest('SHA-256', bytes.subarray(slice)))));
                  received.push({ hash, type: frame.type, timestamp: frame.timestamp, millis: performance.now() });
                  if (frame.type === 'key') {
                    decoder.enqueue(frame);
                  }
                },
              })).pipeTo(writable);
              await connection.setLocalDescription();
              const answer = await fetch(url, { method: 'POST', headers: { 'Content-Type': 'application/sdp' }, body: connection.localDescription.sdp });
              await connection.setRemoteDescription({ type: 'answer', sdp: await answer.text() });
            }""";

    @Test
    void shouldDeliverEveryFrameUnchanged(Stage stage) throws Exception {
        assumeTrue(Ffmpeg.isForThisMachine(), "there is an FFmpeg 8 for this machine");
        // Still noise makes the key frame large, as the detail of a real scene does.
        Path film = Obs.encode("3840x2160", "testsrc2=s=3840x2160:r=" + FPS + ":d=" + FILM_SECONDS + ",noise=c0s=15",
                "-qp", "34");
        List<byte[]> slices = slices(film);
        double mbps = Files.size(film) * 8e-6 / FILM_SECONDS;
        assertEquals(FILM_SECONDS * FPS, slices.size());
        assertTrue(mbps > 25 && slices.get(0).length > 500_000, mbps + " Mbit/s, key frame " + slices.get(0).length);
        // With the JVM flags of production: those of other test nodes leave out the compiler that uses the CPU's AES instructions.
        NodeProcess node = stage.node("ultra-hd", "127.0.0.177", "", List.of("env", "STARLING_JAVA_OPTS="));
        String url = node.address().signalingUrl().replaceFirst("^ws", "http").replace("signaling",
                "%s/" + stage.channel());
        Reader viewer = new Reader(stage.page(stage.pages().url()));
        viewer.page().call(PLAY, Driver.parameters().put("url", url.formatted("whep")));
        stage.closeAfterTest(() -> viewer.page().call("() => connection.close()"));
        viewer.until("connection.connectionState === 'connected'");

        stage.closeAfterTest(Obs.publish(url.formatted("whip"), FPS, List.of(film)));

        viewer.until("received.length > " + (slices.size() + FRAMES + FPS));
        JsonNode frames = viewer.page().call(FROM_KEY_FRAME);
        for (int i = 0; i <= FRAMES; i++) {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(slices.get(i % slices.size()));
            assertEquals(Base64.getEncoder().encodeToString(hash), frames.get(i).get("hash").textValue(), "frame " + i);
        }
        double fps = 1e3 * FRAMES
                / (frames.get(FRAMES).get("millis").asDouble() - frames.get(0).get("millis").asDouble());
        double pause = viewer.page().call(LONGEST_PAUSE).asDouble();
        System.out.printf(Locale.ROOT,
                "4K: %.1f frames/s, %.1f Mbit/s, key frames of %d bytes, longest pause %.0f ms%n", fps, mbps,
                slices.get(0).length, pause);
        assertTrue(pause <= MAX_PAUSE_MILLIS, "longest pause: " + pause + " ms");
        assertEquals(FPS, fps, 0.1 * FPS);
        assertEquals("3840x2160", viewer.page().call("() => `${video.videoWidth}x${video.videoHeight}`").textValue());
    }

    /** The NAL units of types 1 and 5, one for each frame. */
    private static List<byte[]> slices(Path film) throws Exception {
        List<byte[]> slices = new ArrayList<>();
        for (String unit : Files.readString(film, StandardCharsets.ISO_8859_1).split("\0?\0\0\1", -1)) {
            if (!unit.isEmpty() && List.of(1, 5).contains(unit.charAt(0) & 31)) {
                slices.add(unit.getBytes(StandardCharsets.ISO_8859_1));
            }
        }
        return slices;
    }
}

package starling.api.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.signaling.Label;
import starling.media.port.SignalingFrame;

/** What strangers and guests can make a node write. */
@Timeout(60)
class SignalingLogTest {
    private static final String STRANGER = "192.0.2.66";
    private static final String GUEST = "192.0.2.1";

    @TempDir
    Path dir;

    private final LogWriter writer = new LogWriter();
    private long nanos;
    private final ClientLines strangers = new ClientLines("strangers", 1, () -> nanos, new Random(1));
    private final ClientLines members = new ClientLines("members", 1, () -> nanos, new Random(1));

    private final ConnectionNames names = new ConnectionNames();

    private SignalingLog log() {
        return new SignalingLog(new JsonLines(writer, new JsonlFile(dir.resolve("signaling.jsonl"), Rotation.NEVER)),
                strangers,
                members, names, InstantSource.system());
    }

    private static void say(SignalingLog log, String client, boolean admitted, String type, String more)
            throws IOException {
        log.signaled(new SignalingFrame(type, new ConnectionId("00000000000000000000000000"),
                Optional.of(new ChannelId(client)), admitted ? Label.SIGNALING : Label.WEBSOCKET,
                "{\"type\":\"" + type + "\"" + more + "}", 0,
                InetAddress.getByName(client), admitted));
    }

    private List<String> written() throws IOException {
        writer.close();
        return Files.readAllLines(dir.resolve("signaling.jsonl"));
    }

    private static long of(String client, List<String> lines) {
        return lines.stream().filter(line -> line.contains("\"channel_id\":\"" + client + "\"")).count();
    }

    /** What the client itself calls so is no name that the application gave. */
    @Test
    void shouldNameTheClientAsTheNodeKnowsIt() throws Exception {
        SignalingLog log = log();
        say(log, GUEST, true, "offer", ",\"name\":\"Zoe\"");
        names.knownBy(id -> "Anna");
        say(log, GUEST, true, "answer", ",\"name\":\"Zoe\"");
        names.knownBy(id -> "");

        List<String> lines = written();
        assertFalse(lines.get(0).contains("name"), lines.get(0));
        assertTrue(lines.get(1).contains("\"name\":\"Anna\"") && !lines.get(1).contains("Zoe"), lines.get(1));
    }

    @Test
    void shouldCutWhatAStrangerSaysAndKeepWhatIsShort() throws Exception {
        SignalingLog log = log();
        say(log, STRANGER, false, "connect", ",\"role\":\"sendrecv\",\"metadata\":{\"user\":\"a\"},\"sdp\":\""
                + "x".repeat(20_000) + "\",\"audio\":[1,2]");
        StringBuilder many = new StringBuilder();
        for (int i = 0; i < 3000; i++) {
            many.append(",\"").append(i).append("\":0");
        }
        say(log, STRANGER, false, "connect", many.toString());

        List<String> lines = written();
        JsonNode first = new ObjectMapper().readTree(lines.get(0));
        assertEquals("sendrecv a 20002 bytes [1,2]",
                first.path("role").asText() + " " + first.at("/metadata/user").asText()
                        + " " + first.path("sdp").asText() + " " + first.path("audio"));
        for (String line : lines) {
            assertTrue(line.getBytes(StandardCharsets.UTF_8).length <= SignalingLog.MAX_STRANGER_BYTES, line);
        }
        assertTrue(lines.get(1).contains("\"message\":\""), lines.get(1));
    }

    @Test
    void shouldTellByWhichWayAMessageWentWhateverItSays() throws Exception {
        SignalingLog log = log();
        say(log, GUEST, false, "connect", "");
        say(log, GUEST, true, "re-answer", ",\"transport\":\"pigeon\"");

        List<String> transports = new ArrayList<>();
        for (String line : written()) {
            transports.add(new ObjectMapper().readTree(line).path("transport").textValue());
        }
        assertEquals(List.of("websocket", "datachannel"), transports);
    }

    /** One address makes noise as fast as it can; then others join. */
    @Test
    void shouldWriteOfOthersWhenOneHasSaidTooMuch() throws Exception {
        SignalingLog log = log();
        for (int i = 0; i < 5000; i++) {
            say(log, STRANGER, false, "connect", ",\"x\":\"" + "x".repeat(5000) + "\"");
            say(log, STRANGER, true, "offer", ",\"x\":\"" + "x".repeat(5000) + "\"");
            waitForTheDisk();
        }
        say(log, GUEST, false, "connect", "");
        say(log, GUEST, true, "offer", "");

        List<String> lines = written();
        assertEquals(2, of(GUEST, lines));
        long bytes = lines.stream().mapToLong(String::length).sum();
        assertTrue(bytes > 400_000 && bytes <= 1 << 20, bytes + " bytes written");
        assertEquals(10_000 - of(STRANGER, lines), strangers.suppressed() + members.suppressed());
    }

    @Test
    void shouldBeginAnewWithTheNextMinute() throws Exception {
        SignalingLog log = log();
        for (int minute = 0; minute < 2; minute++) {
            nanos = TimeUnit.MINUTES.toNanos(minute);
            for (int i = 0; i < 1000; i++) {
                say(log, STRANGER, false, "connect", ",\"minute\":" + minute);
                waitForTheDisk();
            }
        }

        List<String> lines = new ArrayList<>(written());
        assertEquals(1024, lines.size());
        assertEquals(512, lines.stream().filter(line -> line.endsWith("\"minute\":1}")).count());
    }

    /** What the disk does not take in time is another limit's business. */
    private void waitForTheDisk() {
        while (writer.waiting() > 1000) {
            Thread.onSpinWait();
        }
    }
}

package starling.api.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.cluster.drain.MoveLog;
import starling.cluster.journal.SessionVanished;
import starling.cluster.journal.VanishedSessions;
import starling.cluster.node.NodeName;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.media.Codec;
import starling.core.media.TransportKind;
import starling.core.member.Member;
import starling.core.member.Role;
import starling.core.sdp.CodecFormat;
import starling.core.settings.LogSettings;
import starling.media.move.Belonging;
import starling.media.port.MovedConnection;

class LogFilesTest {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    @TempDir
    Path dir;

    @Test
    void shouldWriteTheMembersOfTheReference() throws IOException {
        log(() -> LoggerFactory.getLogger("starling.api.Main").atInfo().addKeyValue("connection_id", "C")
                .addKeyValue("count", 3).log("STARTED | port={}", 5000));

        JsonNode line = beginning("STARTED | port=5000", "sora.jsonl").get(0);
        assertEquals("info", line.get("level").textValue());
        assertEquals("[\"sora\"]", line.get("domain").toString());
        assertEquals("2026.1.0", line.get("sora_version").textValue());
        assertEquals("node-01@127.0.0.1", line.get("node").textValue());
        assertEquals("C", line.get("connection_id").textValue());
        assertEquals(3, line.get("count").intValue());
        assertTrue(ConnectionId.isValid(line.get("id").textValue()));
        assertTrue(line.get("timestamp").textValue().matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{6}Z"));
    }

    @Test
    void shouldLetOthersLogWhileAnArgumentWaitsForThem() throws IOException {
        Logger raft = LoggerFactory.getLogger("org.apache.ratis.server.RaftServer");
        Object waitsForALock = new Object() {
            @Override
            public String toString() {
                return CompletableFuture.runAsync(() -> raft.info("holds the lock")).thenApply(done -> "free")
                        .completeOnTimeout("deadlocked", 5, TimeUnit.SECONDS).join();
            }
        };
        log(() -> raft.info("state: {}", waitsForALock));

        assertEquals("state: free", beginning("state: ", "internal.jsonl").get(0).get("msg").textValue());
    }

    @Test
    void shouldKeepMembershipApartAndProblemsInBoth() throws IOException {
        log(() -> {
            LoggerFactory.getLogger("akka.cluster.Cluster").info("node-77: joined");
            LoggerFactory.getLogger("starling.cluster.NodeSupervisor").warn("node-77: unreachable");
            LoggerFactory.getLogger("akka.actor.Something").info("node-77: chatter");
            LoggerFactory.getLogger("akka.actor.CoordinatedShutdown").warn("node-77: the others end, too");
        });

        assertEquals(
                List.of("node-77: joined", "node-77: unreachable", "node-77: chatter", "node-77: the others end, too"),
                messages("internal.jsonl"));
        assertEquals(List.of("node-77: joined", "node-77: unreachable"), messages("cluster.jsonl"));
        assertEquals(List.of("node-77: unreachable"), messages("sora.jsonl"));
    }

    @Test
    void shouldWarnOfALostMajorityButNotOfWhatBelongsToANewLeaderOrAStop() throws IOException {
        Logger ledger = LoggerFactory.getLogger("org.apache.ratis.server.RaftServer$Division");
        try (LogFiles files = LogFiles.start(dir, LogSettings.STANDARD, "node-01@127.0.0.1", "2026.1.0")) {
            ledger.warn("node-77: Lost leadership on term: 1");
            ledger.warn("{}: Failed to recognize {} as leader for {} since peerTerm = {} < currentTerm = {}", "node-77",
                    "node-78", "APPEND_ENTRIES", 1, 2);
            files.stopping();
            ledger.warn("node-77: Lost leadership on term: 3");
            LoggerFactory.getLogger("org.apache.ratis.server.impl.TransferLeadership")
                    .warn("node-77: Failed to startLeaderElection for node-78");
        }

        assertEquals(List.of("node-77: Lost leadership on term: 1"), messages("sora.jsonl"));
        assertEquals(4, messages("internal.jsonl").size());
    }

    @Test
    void shouldLeaveNoReportOut() throws IOException {
        RandomGenerator random = RandomGenerator.of("L64X128MixRandom");
        VanishedSessions vanished = new VanishedSessions();
        log(() -> {
            for (int i = 0; i < 50; i++) {
                vanished.publish(new SessionVanished(new NodeName("node-01@127.0.0.1"), new ChannelId("room " + i),
                        SessionId.random(random), Instant.EPOCH, 3, List.of(), SessionVanished.Source.PURGE));
            }
        });

        List<JsonNode> lines = lines("cluster.jsonl").stream()
                .filter(line -> line.path("channel_id").asText().startsWith("room ")).toList();
        assertEquals(50, lines.size());
        assertEquals("session.vanished", lines.get(49).get("event").textValue());
        assertEquals("room 49", lines.get(49).get("channel_id").textValue());
        assertEquals(3, lines.get(49).get("connections").intValue());
        assertEquals("purge", lines.get(49).get("source").textValue());
    }

    @Test
    void shouldWriteOneLinePerApiCall() throws IOException {
        log(() -> LoggerFactory.getLogger("starling.api.calls").atInfo().addKeyValue("operation", "Sora_20990101.Test")
                .addKeyValue("json", MAPPER.createObjectNode().put("a", 1)).log(""));

        JsonNode line = lines("api.jsonl").get(0);
        assertEquals("Sora_20990101.Test", line.get("operation").textValue());
        assertEquals("{\"a\":1}", line.get("json").toString());
        assertFalse(Files.exists(dir.resolve("sora.jsonl"))
                && Files.readString(dir.resolve("sora.jsonl")).contains("Sora_20990101.Test"));
    }

    @Test
    void shouldWriteWhatClientsCallUpToALimit() throws IOException {
        ConnectionId caller = new ConnectionId("00000000000000000000000000");
        long[] nanos = {0};
        ClientCalls calls = new ClientCalls(() -> nanos[0]);
        log(() -> {
            for (int i = 0; i < ClientCalls.MAX_LINES + 5; i++) {
                calls.called(caller, "Sora_20990101.Test", MAPPER.createObjectNode().put("token", "t"));
            }
            nanos[0] = 10_000_000_000L;
            calls.called(caller, "Sora_20990101.Test",
                    MAPPER.createObjectNode().put("a", "x".repeat(ClientCalls.MAX_CHARS)));
        });

        List<JsonNode> lines = lines("api.jsonl");
        assertEquals(ClientCalls.MAX_LINES + 1, lines.size());
        assertEquals(caller.value(), lines.get(0).get("connection_id").textValue());
        assertEquals("{\"token\":\"***\"}", lines.get(0).get("json").toString());
        JsonNode last = lines.get(ClientCalls.MAX_LINES);
        assertEquals(5, last.get("suppressed").intValue());
        assertFalse(last.has("json"));
    }

    /** The node renames a log, an operator compresses it, and somebody looks for its lines. */
    @Test
    void shouldFindTheFilesOfATime() throws IOException {
        String old = "quality.jsonl.20261222T120000.000Z";
        for (String name : List.of("quality.jsonl.20261221T120000.000Z", old + ".gz", old)) {
            Files.createFile(dir.resolve(name));
        }

        assertEquals(List.of(dir.resolve(old)),
                OldFiles.since(dir.resolve("quality.jsonl"), Instant.parse("2026-12-22T11:00:00Z")),
                "it is not created anew yet");
        Files.createFile(dir.resolve("quality.jsonl"));
        assertEquals(List.of(old, "quality.jsonl"),
                OldFiles.since(dir.resolve("quality.jsonl"), Instant.parse("2026-12-22T11:00:00Z")).stream()
                        .map(file -> file.getFileName().toString()).toList());
    }

    @Test
    void shouldNameWhomALineIsAbout() throws IOException {
        ConnectionId anna = new ConnectionId("00000000000000000000000000");
        Logger logger = LoggerFactory.getLogger("starling.media.Test");
        try (LogFiles files = LogFiles.start(dir, LogSettings.STANDARD, "node-01@127.0.0.1", "2026.1.0")) {
            logger.warn("node-77: {} before there is a node", anna);
            files.namesKnownBy(id -> id.equals(anna) ? "Anna" : "");
            logger.warn("node-77: connection_id={} sends too much", anna);
            logger.atWarn().addKeyValue("connection_id", anna.value()).log("node-77: silent");
            logger.atWarn().addKeyValue("connection_id", anna.value()).addKeyValue("name", "Zoe").log("node-77: known");
            logger.atWarn().addKeyValue("connection_id", "no id").log("node-77: nobody");
            new ClientCalls(() -> 0).called(anna, "Sora_20990101.Test", MAPPER.createObjectNode());
        }

        assertEquals(List.of("", "Anna", "Anna", "Zoe", ""), beginning("node-77: ", "sora.jsonl").stream()
                .map(line -> line.path("name").asText()).toList());
        assertEquals("Anna", lines("api.jsonl").get(0).path("name").textValue());
    }

    @Test
    void shouldLimitOneKindAndSayHowMuchWasLeftOut() {
        RateLimit limit = new RateLimit(2);
        long seconds = 1_000_000_000L;

        assertEquals(0, limit.pass("a", 0));
        assertEquals(0, limit.pass("a", 1 * seconds));
        assertEquals(RateLimit.SUPPRESS, limit.pass("a", 2 * seconds));
        assertEquals(RateLimit.SUPPRESS, limit.pass("a", 9 * seconds));
        assertEquals(0, limit.pass("b", 9 * seconds));
        assertEquals(2, limit.pass("a", 10 * seconds));
        assertEquals(0, limit.pass("a", 11 * seconds));
    }

    /** A client's words may be quoted, and as often as it repeats them. */
    @Test
    void shouldWriteNoMoreThanSomeLinesOfBoundedLengthOfAKind() throws IOException {
        PrintStream standard = System.err;
        ByteArrayOutputStream console = new ByteArrayOutputStream();
        System.setErr(new PrintStream(console, true, StandardCharsets.UTF_8));
        try {
            log(() -> {
                for (int i = 0; i < 1000; i++) {
                    LoggerFactory.getLogger("starling.media.Test").warn("ODD | {}", "x".repeat(60_000));
                }
            });
        } finally {
            System.setErr(standard);
        }

        assertTrue(Files.size(dir.resolve("sora.jsonl")) < 20 * 2_500,
                Files.size(dir.resolve("sora.jsonl")) + " bytes");
        assertEquals(20, console.toString(StandardCharsets.UTF_8).lines().filter(line -> line.contains("ODD")).count());
        assertTrue(console.size() < 20 * 2_500, console.size() + " bytes");
    }

    @Test
    void shouldReplaceControlCharactersOnTheConsole() throws IOException {
        PrintStream standard = System.err;
        ByteArrayOutputStream console = new ByteArrayOutputStream();
        System.setErr(new PrintStream(console, true, StandardCharsets.UTF_8));
        try {
            log(() -> LoggerFactory.getLogger("starling.media.Test").warn("ODD | channel_id={}", "a\033[2J\nb"));
        } finally {
            System.setErr(standard);
        }

        String printed = console.toString(StandardCharsets.UTF_8);
        assertTrue(printed.contains("ODD | channel_id=a?[2J?b\n"), printed);
    }

    /** Akka HTTP tells the address of each request whose body it did not wait for. */
    @Test
    void shouldTakeALibrarysLinesForOneKindWhateverTheyQuote() throws IOException {
        log(() -> {
            for (int i = 0; i < 1000; i++) {
                LoggerFactory.getLogger("akka.actor.ActorSystemImpl")
                        .warn("Sending an 2xx 'early' response before end of request for http://x/?" + i);
            }
        });

        assertEquals(20, beginning("Sending an 2xx", "sora.jsonl").size());
    }

    @Test
    void shouldKeepSecretsOutOfEveryKindOfLine() throws IOException {
        try (LogFiles files = LogFiles.start(dir, LogSettings.STANDARD, "node-01@127.0.0.1", "2026.1.0")) {
            LoggerFactory.getLogger("starling.api.Main").atWarn().addKeyValue("password", "sesame")
                    .addKeyValue("url", "http://h/?token=sesame")
                    .log("asked Bearer sesame", new Exception("jwt=sesame"));
            LoggerFactory.getLogger("starling.api.calls").atInfo().addKeyValue("operation", "Sora_20990101.Test")
                    .addKeyValue("json", MAPPER.createObjectNode().put("api_key", "sesame")).log("");
            for (LogFile file : LogFile.values()) {
                files.lines(file).write(MAPPER.createObjectNode().put("metadata", "sesame"));
            }
        }

        for (LogFile file : LogFile.values()) {
            String text = Files.readString(dir.resolve(file.fileName()));
            assertTrue(text.contains("***") && !text.contains("sesame"), text);
        }
    }

    /** 3 MiB and a half in files of one, of which one old one stays where that is enough. */
    @Test
    void shouldRotateAsTheSettingsSay() throws IOException {
        String word = "x".repeat(60_000);
        try (LogFiles files = LogFiles.start(dir, new LogSettings(true, 1, false, 1), "node-01@127.0.0.1",
                "2026.1.0")) {
            for (int i = 0; i < 60; i++) {
                files.lines(LogFile.SIGNALING).write(MAPPER.createObjectNode().put("a", word));
                files.lines(LogFile.CONNECTION).write(MAPPER.createObjectNode().put("a", word));
            }
        }

        try (Stream<Path> files = Files.list(dir)) {
            assertEquals(Map.of("signaling", 2L, "connection", 4L), files.collect(Collectors
                    .groupingBy(file -> file.getFileName().toString().split("\\.")[0], Collectors.counting())));
        }
    }

    @Test
    void shouldGiveTheSameFileToEverybodyWhoAsks() {
        try (LogFiles files = LogFiles.start(dir, LogSettings.STANDARD, "node-01@127.0.0.1", "2026.1.0")) {
            assertSame(files.lines(LogFile.RTC_STATS), files.lines(LogFile.RTC_STATS));
        }
    }

    private void log(Runnable lines) {
        try (LogFiles files = LogFiles.start(dir, LogSettings.STANDARD, "node-01@127.0.0.1", "2026.1.0")) {
            lines.run();
        }
    }

    private List<String> messages(String file) throws IOException {
        return beginning("node-77: ", file).stream().map(line -> line.get("msg").textValue()).toList();
    }

    /** Without what threads of earlier tests say meanwhile: the files take what the whole process logs. */
    private List<JsonNode> beginning(String message, String file) throws IOException {
        return lines(file).stream().filter(line -> line.get("msg").textValue().startsWith(message)).toList();
    }

    private List<JsonNode> lines(String file) throws IOException {
        return Files.readAllLines(dir.resolve(file)).stream().map(line -> {
            try {
                return MAPPER.readTree(line);
            } catch (IOException e) {
                throw new AssertionError(line, e);
            }
        }).toList();
    }

    private static MovedConnection moved() {
        Member member = new Member(
                new Member.Ids(ConnectionId.random(new Random(1), 1), new ClientId("alice"), new BundleId("b"),
                        new ChannelId("room")),
                Role.SENDONLY, true, false, List.of(CodecFormat.standard(Codec.OPUS)), Member.Metadata.NONE, "",
                Optional.empty());
        return new MovedConnection(member,
                new Belonging("a@192.0.2.1", 1, new SessionId("0000000000000000000000002G"), 5_000, Map.of()),
                "b@192.0.2.2", TransportKind.TURN_UDP);
    }

    @Test
    void shouldLeaveNoMoveOut() throws IOException {
        MoveLog moves = new MoveLog();

        log(() -> {
            for (int i = 0; i < 200; i++) {
                moves.connectionMovedAway(moved());
            }
            moves.connectionMovedHere(moved());
        });

        List<JsonNode> lines = beginning("CONNECTION-MOVED", "cluster.jsonl");
        assertEquals(201, lines.size());
        assertEquals("connection.moved_away", lines.get(0).path("event").asText());
        assertEquals(
                List.of("connection.moved_here", "info", moved().member().connectionId().value(), "alice", "room",
                        "a@192.0.2.1", "b@192.0.2.2"),
                Stream.of("event", "level", "connection_id", "name", "channel_id", "from", "to")
                        .map(member -> lines.get(200).path(member).asText()).toList());
    }
}

package starling.api.cli;

import static starling.api.cli.CommandException.expect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import starling.cluster.node.ClusterError;
import starling.core.id.ConnectionId;
import starling.core.text.Written;
import starling.media.members.CaptureOrder;

/** {@code capture}: writes what a connection sends and gets into a file for Wireshark. */
final class CaptureCommand {
    static final String USAGE = """
            usage: starling capture CONNECTION [--seconds SECONDS] [--output FILE] [--decrypted] [--config FILE] [--api URL]

            Captures a connection's packets (RTP, RTCP, ICE, DTLS) in both directions, for Wireshark. CONNECTION is a
            connection_id on any node of the cluster. Ctrl-C stops early and leaves a valid file.

              --seconds SECONDS  duration, 1 to 600 (default: 10)
              --output FILE      a new file (default: CONNECTION-TIME.pcapng in this directory)
              --decrypted        decrypt RTP and RTCP, so anyone with the file can play the media. Needs
                                 capture_decrypted = true on the connection's node

            Exit codes: 0 done, 1 refused or failed, 2 wrong arguments, 130 after Ctrl-C.
            """;

    private static final String OPERATIONS = "Starling_20261222.";
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final int STANDARD_SECONDS = 10;
    private static final long POLL_MILLIS = 250;
    /** Of a part, from which on the next one is waiting already. */
    private static final int FULL_BYTES = 64 << 10;

    private final ApiClient api;
    private final PrintStream out;
    private final LongSupplier nanoClock;
    private final DrainCommand.Pause pause;
    private final EarlyEnd early;
    private final String user;

    private String connection = "";
    private int seconds = STANDARD_SECONDS;
    private String output = "";
    private boolean decrypted;
    private long toldSeconds;

    /** @param user who wants it, for the node's log */
    CaptureCommand(ApiClient api, PrintStream out, LongSupplier nanoClock, DrainCommand.Pause pause, EarlyEnd early,
            String user) {
        this.api = api;
        this.out = out;
        this.nanoClock = nanoClock;
        this.pause = pause;
        this.early = early;
        this.user = user;
    }

    void run(List<String> arguments) throws CommandException {
        parse(new ArrayDeque<>(arguments));
        Path path = Path.of(output.isEmpty() ? nameOf(connection) + ".pcapng" : output)
                .toAbsolutePath().normalize();
        try (CaptureFile file = CaptureFile.create(path)) {
            JsonNode first = start(file);
            early.await();
            out.println("Capturing " + connection + " for " + seconds + " s (Ctrl-C ends it)");
            conclude(fill(file, first), file);
        }
    }

    /** For what is written of it now. */
    static String nameOf(String connection) {
        return connection + "-" + TIME.format(Instant.now());
    }

    private JsonNode start(CaptureFile file) throws CommandException {
        ObjectNode body = ApiClient.body().put("connection_id", connection).put("seconds", seconds).put("user", user);
        try {
            return call("StartCapture", decrypted ? body.put("decrypted", true) : body);
        } catch (CommandException e) {
            file.delete();
            throw e;
        }
    }

    /** Returns the last part. */
    private JsonNode fill(CaptureFile file, JsonNode first) throws CommandException {
        ObjectNode next = ApiClient.body().put("connection_id", connection).set("capture_id", first.path("capture_id"));
        long beginNanos = nanoClock.getAsLong();
        JsonNode part = first;
        int length = write(file, part);
        while (part.path("state").asText().equals("running")) {
            if (length < FULL_BYTES && !early.isAsked()) {
                sleep();
            }
            part = next(file, next);
            length = write(file, part);
            tell((nanoClock.getAsLong() - beginNanos) / TimeUnit.SECONDS.toNanos(1), part, file);
        }
        return part;
    }

    private JsonNode next(CaptureFile file, ObjectNode body) throws CommandException {
        try {
            return call(early.isAsked() ? "StopCapture" : "TakeCapture", body);
        } catch (CommandException e) {
            throw new CommandException(CommandException.FAILED,
                    "broken off, " + file.path() + " has what came until then: " + e.getMessage());
        }
    }

    private static int write(CaptureFile file, JsonNode part) throws CommandException {
        try {
            byte[] bytes = part.path("pcapng").binaryValue();
            file.write(bytes);
            return bytes.length;
        } catch (IOException e) {
            throw new CommandException(CommandException.FAILED, "the node's answer is damaged: " + e.getMessage());
        }
    }

    /** Every second at first, then every ten. */
    private void tell(long passedSeconds, JsonNode part, CaptureFile file) {
        if (passedSeconds >= toldSeconds + (toldSeconds < 10 ? 1 : 10)) {
            toldSeconds = passedSeconds;
            out.println("  " + passedSeconds + " s: " + amount(part, file));
        }
    }

    private static String amount(JsonNode part, CaptureFile file) {
        long bytes = file.bytes();
        return part.path("packets").asLong() + " packets, "
                + (bytes < 1_000_000 ? bytes / 1_000 + " kB" : String.format(Locale.ROOT, "%.1f MB", bytes / 1e6));
    }

    private void conclude(JsonNode last, CaptureFile file) {
        String why = switch (last.path("state").asText()) {
            case "connection_ended" -> "; the connection has ended";
            case "connection_moved" -> "; the connection has moved to another node";
            case "stopped" -> "; ended early";
            default -> "";
        };
        out.println("Captured " + amount(last, file) + why + ": " + file.path());
        long dropped = last.path("dropped").asLong();
        if (dropped > 0) {
            out.println(dropped + " packets are missing, as they came faster than they were fetched");
        }
        int port = last.path("port").asInt();
        if (port > 0) {
            out.println("To see RTP: wireshark -d udp.port==" + port + ",rtp FILE, or there Analyze > Decode As...");
        }
    }

    private JsonNode call(String operation, ObjectNode body) throws CommandException {
        try {
            return api.call(OPERATIONS + operation, body);
        } catch (CommandException e) {
            throw e.error().equals(ClusterError.NODE_UNREACHABLE.text())
                    ? new CommandException(CommandException.FAILED, e.getMessage()
                            + " (expected: one that runs, of this version or a newer one; see starling cluster list)")
                    : e;
        }
    }

    private void sleep() throws CommandException {
        try {
            pause.sleep(POLL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException(CommandException.FAILED, "interrupted");
        }
    }

    private void parse(Deque<String> words) throws CommandException {
        while (!words.isEmpty()) {
            String word = words.remove();
            switch (word) {
                case "--decrypted" -> decrypted = true;
                case "--seconds" -> seconds = seconds(words.isEmpty() ? "" : words.remove());
                case "--output" -> {
                    output = words.isEmpty() ? "" : words.remove();
                    expect(!output.isEmpty(), "--output: no name (expected: that of a new file)");
                }
                default -> {
                    expect(!word.startsWith("-"),
                            word + ": unknown argument (expected: --seconds SECONDS, --output FILE, --decrypted)");
                    expect(connection.isEmpty(), word + ": a second connection (expected: one at a time)");
                    expect(ConnectionId.isValid(word),
                            word + ": not a connection (expected: its connection_id, as ListConnections tells it)");
                    connection = word;
                }
            }
        }
        expect(!connection.isEmpty(),
                "capture: no connection (expected: its connection_id, as ListConnections tells it)");
    }

    private static int seconds(String text) throws CommandException {
        long seconds = Written.whole(text).orElse(-1);
        expect(seconds >= 1 && seconds <= CaptureOrder.MAX_SECONDS,
                "--seconds " + text + ": not a time (expected: 1 to " + CaptureOrder.MAX_SECONDS + " seconds)");
        return (int) seconds;
    }
}

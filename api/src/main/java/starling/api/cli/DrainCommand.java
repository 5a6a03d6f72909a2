package starling.api.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import starling.core.text.TerminalText;
import starling.core.text.Written;

/** {@code drain}: blocks newcomers, moves or closes calls if asked to, and shows what is left, until nothing is or the time is over. */
final class DrainCommand {
    static final String USAGE = """
            usage: starling drain [--move] [--deadline SECONDS] [--close] [--calls-only] [--config FILE] [--api URL]
                   starling drain --cancel

            Blocks new connections and waits until the node is empty.

              --move              migrate calls to other nodes; clients that cannot migrate are asked to reconnect.
                                  No client is disconnected while no other node accepts calls
              --deadline SECONDS  stop waiting after this time; new connections stay blocked
              --close             close connections gradually until the deadline (default: 60 s). With --move, close
                                  only those that no node accepts or that remain at the deadline
              --calls-only        do not wait for uploads and webhooks; use it if the node will restart with its disk
              --cancel            cancel the drain and restore the previous mode

            After the calls it waits for uploads and webhooks. Without a deadline it gives up when these fail for 60 s.
            Exit codes: 0 drained, 3 not fully drained, 1 failed or cancelled, 2 wrong arguments.
            """;
    static final int AT_DEADLINE = 3;

    private static final long POLL_MILLIS = 500;
    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long SCAN_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int STANDARD_CLOSE_SECONDS = 60;
    private static final long MAX_SECONDS = 86_400;

    /** How this waits; tests have their own. */
    interface Pause {
        void sleep(long millis) throws InterruptedException;
    }

    private final ApiClient api;
    private final PrintStream out;
    private final LongSupplier nanoClock;
    private final Pause pause;
    private long deadlineSeconds = -1;
    private boolean close;
    private boolean move;
    private boolean cancel;
    private boolean callsOnly;
    private String printed = "";
    private String obstacle = "";

    DrainCommand(ApiClient api, PrintStream out, LongSupplier nanoClock, Pause pause) {
        this.api = api;
        this.out = out;
        this.nanoClock = nanoClock;
        this.pause = pause;
    }

    /** Returns the exit code. */
    int run(List<String> words) throws CommandException {
        parse(words);
        if (cancel) {
            cancel();
            return 0;
        }
        JsonNode status = api.call("Starling_20261123.StartDrain", start());
        // The node counts from now on, too: on a busy machine this process has needed some seconds to ask it.
        long end = nanoClock.getAsLong() + TimeUnit.SECONDS.toNanos(Math.max(0, deadlineSeconds));
        if (move && !status.has("moving")) {
            move = false;
            sayHindered("this node is of a version that cannot");
        }
        boolean hadCalls = status.path("connections").intValue() > 0;
        // The last one has left a moment before it is counted.
        while (status.path("connections").intValue() > 0 || status.path("moving").booleanValue()
                || status.has("standbys")) {
            show(status);
            if (deadlineSeconds >= 0 && nanoClock.getAsLong() - end >= 0) {
                return atDeadline(status);
            }
            sleep(deadlineSeconds < 0 ? Long.MAX_VALUE : end - nanoClock.getAsLong());
            status = poll();
        }
        showMoves(status);
        if (!callsOnly && !awaitBacklog(status, hadCalls, end)) {
            return AT_DEADLINE;
        }
        out.println("Drained: no connections left; the node takes no new ones");
        return 0;
    }

    private JsonNode poll() throws CommandException {
        JsonNode status = api.call("Starling_20261123.GetDrain");
        if (!status.path("draining").booleanValue()) {
            throw new CommandException(CommandException.FAILED,
                    "the draining was ended by somebody else: mode " + status.path("mode").asText());
        }
        return status;
    }

    /** Returns false, after printing what is left, at the deadline or when nothing advances. */
    private boolean awaitBacklog(JsonNode status, boolean hadCalls, long end) throws CommandException {
        if (!status.has("waiting")) {
            out.println(
                    "This node is of an older version: only the files and stored webhooks in its /metrics are waited for,"
                            + " not recordings that it has yet to finish");
        }
        if (hadCalls) {
            sleep(Long.MAX_VALUE); // the events of the last connection follow its end
        }
        DrainBacklog left = backlog(hadCalls ? poll() : status);
        long advanced = nanoClock.getAsLong();
        while (!left.isEmpty()) {
            long now = nanoClock.getAsLong();
            // The scan that StartDrain asks for is no reason to miss a short deadline.
            boolean late = deadlineSeconds >= 0 && now - end >= (left.scanning() ? SCAN_NANOS : 0);
            if (late || (deadlineSeconds < 0 && now - advanced >= STALL_NANOS)) {
                out.println((late ? "Not drained at the deadline: " : "Not drained, nothing finished for 60 s: ")
                        + left.text()
                        + "; the node goes on trying, and takes no new connections");
                left.advice().forEach(line -> out.println("  " + line));
                return false;
            }
            if (left.count() > 0 && !left.text().equals(printed)) {
                printed = left.text();
                out.println("Waiting: " + printed);
            }
            sleep(Long.MAX_VALUE);
            DrainBacklog before = left;
            left = backlog(poll());
            if (left.isWorking() || left.hasLessThan(before)) {
                advanced = nanoClock.getAsLong();
            }
        }
        return true;
    }

    private DrainBacklog backlog(JsonNode status) throws CommandException {
        if (status.has("waiting")) {
            return DrainBacklog.of(status.get("waiting"));
        }
        return DrainBacklog.ofMetrics(api.metrics().orElseThrow(() -> new CommandException(CommandException.FAILED,
                "no connections are left, but /metrics is refused, so uploads and webhooks may wait (expected: access to"
                        + " /metrics, or --calls-only)")));
    }

    private void cancel() throws CommandException {
        JsonNode before = api.call("Starling_20261123.GetDrain");
        JsonNode status = api.call("Starling_20261123.CancelDrain");
        String what = "Nothing to cancel, the node was not draining: mode ";
        if (before.path("draining").booleanValue()) {
            what = "Cancelled draining" + (before.path("moving").booleanValue() ? ", and moving calls" : "")
                    + (before.path("closing").booleanValue() ? ", and closing connections" : "") + ": again mode ";
        }
        out.println(what + status.path("mode").asText() + ", " + left(status));
    }

    private ObjectNode start() {
        ObjectNode body = ApiClient.body();
        if (move) {
            body.put("move", true);
        }
        if (close) {
            // Closing ends a little before the deadline, so that the last ones are gone by then.
            body.put("close_seconds", deadlineSeconds < 0 ? STANDARD_CLOSE_SECONDS : deadlineSeconds * 9 / 10);
        }
        return body;
    }

    private int atDeadline(JsonNode status) {
        showMoves(status);
        out.println("Not drained at the deadline: " + left(status) + "; the node goes on taking no new ones");
        status.path("largest_channels").forEach(channel -> out.println(
                "  " + TerminalText.line(channel.path("channel_id").asText()) + ": "
                        + channel.path("connections").asText()));
        return AT_DEADLINE;
    }

    private void show(JsonNode status) {
        String line = move ? left(status) + "; " + moves(status) : left(status);
        if (!line.equals(printed) && (status.path("connections").intValue() > 0 || status.has("standbys"))) {
            printed = line;
            out.println(line);
        }
        String now = status.path("obstacle").asText("");
        if (!now.isEmpty() && !now.equals(obstacle)) {
            sayHindered(now);
        }
        obstacle = now;
    }

    private void sayHindered(String why) {
        out.println("Calls cannot move: " + why
                + (close
                        ? ". They are closed instead, one after the other"
                        : ". Nobody is cut; --close would tell them to connect again"));
    }

    private void showMoves(JsonNode status) {
        if (move) {
            out.println(moves(status));
            MoveCommand.printReasons(status, out);
        }
    }

    private static String moves(JsonNode status) {
        return status.path("moved").intValue() + " moved, " + status.path("told_to_come_back").intValue()
                + " told to come back";
    }

    private static String left(JsonNode status) {
        return counted(status, "connections") + " in " + counted(status, "channels")
                + (status.has("standbys") ? " and " + counted(status, "standbys") : "") + " left";
    }

    private static String counted(JsonNode status, String things) {
        int count = status.path(things).intValue();
        return count + " " + (count == 1 ? things.substring(0, things.length() - 1) : things);
    }

    private void sleep(long atMostNanos) throws CommandException {
        try {
            pause.sleep(Math.max(1, Math.min(POLL_MILLIS, TimeUnit.NANOSECONDS.toMillis(atMostNanos))));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException(CommandException.FAILED, "interrupted");
        }
    }

    private void parse(List<String> words) throws CommandException {
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            switch (word) {
                case "--move" -> move = true;
                case "--close" -> close = true;
                case "--calls-only" -> callsOnly = true;
                case "--cancel" -> cancel = true;
                case "--deadline" -> {
                    i++;
                    deadlineSeconds = seconds(i < words.size() ? words.get(i) : "");
                }
                default -> throw new CommandException(CommandException.USAGE,
                        word + ": unknown argument (expected: --move, --deadline SECONDS, --close, --calls-only, --cancel)");
            }
        }
        if (cancel && (move || close || deadlineSeconds >= 0)) {
            throw new CommandException(CommandException.USAGE,
                    "--cancel: alone (not with --move, --close or --deadline)");
        }
    }

    private static long seconds(String text) throws CommandException {
        long seconds = Written.whole(text).orElse(-1);
        if (seconds < 0 || seconds > MAX_SECONDS) {
            throw new CommandException(CommandException.USAGE,
                    "--deadline " + text + ": not a time (expected: 0.." + MAX_SECONDS + " seconds)");
        }
        return seconds;
    }
}

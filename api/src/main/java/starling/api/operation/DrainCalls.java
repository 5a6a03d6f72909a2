package starling.api.operation;

import static starling.api.operation.Operation.changing;
import static starling.api.operation.Operation.now;
import static starling.api.operation.Operation.reading;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import starling.api.upload.UploadQueue;
import starling.api.webhook.WebhookCounters;
import starling.cluster.NodeControl;
import starling.cluster.drain.NodeDrain;
import starling.media.port.RecordingCounts;

/**
 * Takes this node out of service, for {@code scripts/starling drain}. Our own operations, so they are of our own service;
 * each answers with where the draining stands.
 */
record DrainCalls(NodeControl node, WebhookCounters webhooks, UploadQueue uploads) {
    /** Whether calls are handed to the other nodes. */
    static final Parameters.Parameter MOVE = Parameters.Parameter.optional("move", Parameters.Type.BOOLEAN);

    private static final String CLOSE_SECONDS = "close_seconds";
    private static final long MAX_CLOSE_SECONDS = 86_400;

    List<Operation> all() {
        return List.of(
                changing("Starling_20261123.StartDrain",
                        Parameters.of(Parameters.Parameter.optional(CLOSE_SECONDS, Parameters.Type.INTEGER), MOVE),
                        this::start).perNode(),
                reading("Starling_20261123.GetDrain", Parameters.NONE, body -> now(status())).perNode(),
                changing("Starling_20261123.CancelDrain", Parameters.NONE, body -> {
                    node.drain().cancel();
                    return now(status());
                }).perNode());
    }

    /** Without a time nothing is closed but what cannot move. */
    private CompletionStage<JsonNode> start(ObjectNode body) {
        Optional<Duration> close = Optional.ofNullable(body.get(CLOSE_SECONDS))
                .map(seconds -> Duration.ofSeconds(Math.min(MAX_CLOSE_SECONDS, Math.max(0, seconds.longValue()))));
        NodeDrain drain = node.drain();
        uploads.retryNow();
        if (body.path(MOVE.name()).booleanValue()) {
            drain.move(close);
        } else {
            close.ifPresentOrElse(drain::close, drain::start);
        }
        return now(status());
    }

    private ObjectNode status() {
        NodeDrain.Status status = node.drain().status();
        ObjectNode answer = JsonNodeFactory.instance.objectNode()
                .put("draining", status.draining())
                .put("closing", status.closing())
                .put("mode", status.mode().text())
                .put("connections", status.connections())
                .put("channels", status.channels());
        ArrayNode largest = answer.putArray("largest_channels");
        status.largest().forEach(branch -> largest.addObject().put(Ids.CHANNEL_ID, branch.channel().value())
                .put("connections", branch.connections()));
        if (status.standbys() > 0) {
            answer.put("standbys", status.standbys());
        }
        NodeDrain.Moves moves = status.moves();
        answer.put("moving", moves.moving()).put("moved", moves.tally().moved()).put("told_to_come_back",
                moves.tally().countUnmoved());
        MoveCalls.putReasons(moves.tally(), answer);
        putWaiting(answer.putObject("waiting"));
        return moves.obstacle().isEmpty() ? answer : answer.put("obstacle", moves.obstacle());
    }

    /** Each stage feeds the next, so reading them in this order misses nothing. Without a bucket, recordings stay here anyway. */
    private void putWaiting(ObjectNode waiting) {
        RecordingCounts recorded = uploads.pending().isPresent() ? node.statistics().recording() : RecordingCounts.NONE;
        UploadQueue.Pending pending = uploads.pending().orElse(new UploadQueue.Pending(0, true, ""));
        waiting.put("recordings", recorded.unfinished()).put("uploads", pending.files() + recorded.stranded())
                .put("scanning", !pending.scanned()).put("webhooks", webhooks.undelivered());
        if (!pending.failure().isEmpty()) {
            waiting.put("upload_failure", pending.failure());
        } else if (recorded.stranded() > 0 && pending.files() == 0) {
            waiting.put("upload_failure", "a recording could not be finished, see ARCHIVE-UNFINISHED in sora.jsonl"
                    + " (expected: a writable archive_dir with free space, then a restart)");
        }
    }
}

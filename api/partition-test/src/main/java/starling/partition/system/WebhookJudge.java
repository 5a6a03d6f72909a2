package starling.partition.system;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.partition.system.History.Webhook;

/** Checks the ledger of all webhooks, after all clients have left. It excuses the {@link WebhookLosses}. */
@NullMarked
public record WebhookJudge(History history) {
    /** What is still owed. The run waits until this is empty, or its time is up. */
    public List<Finding> missing() {
        List<Finding> found = new ArrayList<>();
        for (Client client : history.clients) {
            boolean began = !of(client, "connection.created").isEmpty()
                    || (client.joined != History.NEVER && of(client, "connection.failed").isEmpty());
            if (began && of(client, "connection.created").isEmpty() && !losses().mayLackStart(client)) {
                found.add(broken(client.channel, "no connection.created for " + client));
            }
            if (began && of(client, "connection.destroyed").isEmpty() && !losses().mayLackEnd(client)) {
                found.add(broken(client.channel, "no connection.destroyed for " + client));
            }
        }
        history.webhooks("session.created").forEach(created -> {
            String id = created.text("session_id");
            if (!losses().mayLackSessionEnd(created)
                    && Stream.of("session.destroyed", "session.vanished")
                            .allMatch(type -> history.webhooks(type, "session_id", id).isEmpty())) {
                found.add(broken(created.text("channel_id"), "no end of session " + id));
            }
        });
        history.webhooks("recording.started")
                .filter(started -> reports(started.text("recording_id")).isEmpty()
                        && !losses().mayLackReport(started.text("channel_id")))
                .forEach(started -> found.add(new Finding(Invariant.ONE_RECORDING_REPORT,
                        started.text("channel_id") + ": no report of recording " + started.text("recording_id"))));
        return found;
    }

    /** What was reported twice or too early. */
    public List<Finding> judge() {
        List<Finding> found = new ArrayList<>();
        once("connection.created", "connection_id", Invariant.WEBHOOK_LEDGER, found);
        once("connection.destroyed", "connection_id", Invariant.WEBHOOK_LEDGER, found);
        once("session.created", "session_id", Invariant.WEBHOOK_LEDGER, found);
        once("session.destroyed", "session_id", Invariant.WEBHOOK_LEDGER, found);
        once("recording.report", "recording_id", Invariant.ONE_RECORDING_REPORT, found);
        for (Client client : history.clients) {
            Stream<Webhook> sessionEnds = of(client, "connection.created").stream().flatMap(
                    created -> history.webhooks("session.destroyed", "session_id", created.text("session_id")).stream())
                    .filter(end -> !end.text("reason").equals("SESSION-MERGED") && !losses().mayBeRevived(end));
            Stream.concat(of(client, "connection.destroyed").stream(), sessionEnds)
                    .forEach(end -> history.mediaAfter(client, losses().effectiveAt(end) + History.GRACE_MILLIS)
                            .filter(packet -> !history.cannotKnow(client.nodeAt(packet.sent()), end.at(),
                                    packet.sent()))
                            .mapToLong(History.Packet::sent)
                            .max()
                            .ifPresent(last -> found.add(
                                    broken(client.channel,
                                            client + " has media until " + last + " ms, after " + end))));
        }
        return found;
    }

    /** The files that no report names yet. */
    public List<Finding> unreportedFiles() {
        List<Finding> found = new ArrayList<>();
        for (History.Archive file : history.archives) {
            List<Webhook> reports = reports(file.recordingId());
            reports.stream().limit(1)
                    .filter(first -> !losses().mayLackFile(first, file)
                            && reports.stream().noneMatch(report -> names(report.body().path("data"), file)))
                    .forEach(report -> found.add(new Finding(Invariant.ONE_RECORDING_REPORT,
                            file.sender().channel + ": " + report + " lacks " + file.filename())));
        }
        return found;
    }

    private static boolean names(JsonNode report, History.Archive file) {
        return report.path("archives").findValuesAsText("filename").contains(file.filename())
                || report.path("failed_archives").findValuesAsText("connection_id")
                        .contains(file.sender().connectionId);
    }

    private void once(String type, String field, Invariant invariant, List<Finding> found) {
        history.webhooks(type).collect(Collectors.groupingBy(webhook -> webhook.text(field))).forEach((id, all) -> {
            if (all.size() > 1 && !mayRepeat(type, id, all)) {
                found.add(new Finding(invariant,
                        all.get(0).text("channel_id") + ": " + field + " " + id + " has " + all));
            }
        });
    }

    private boolean mayRepeat(String type, String id, List<Webhook> all) {
        return type.equals("recording.report")
                ? losses().mayRepeatReport(all)
                : history.clients.stream()
                        .anyMatch(client -> client.connectionId.equals(id) && losses().mayRepeatEnd(client, all));
    }

    private WebhookLosses losses() {
        return new WebhookLosses(history);
    }

    private List<Webhook> of(Client client, String type) {
        return history.webhooks(type, "connection_id", client.connectionId);
    }

    private List<Webhook> reports(String recordingId) {
        return history.webhooks("recording.report", "recording_id", recordingId);
    }

    private static Finding broken(String channel, String what) {
        return new Finding(Invariant.WEBHOOK_LEDGER, channel + ": " + what);
    }
}

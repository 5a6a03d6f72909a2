package starling.partition.system;

import static starling.partition.system.History.UNSTORED_MILLIS;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.partition.system.History.Webhook;

/** Checks the ledger of all webhooks, after all clients have left. It excuses the losses that docs/webhooks.md names. */
@NullMarked
public record WebhookJudge(History history) {
    /** What is still owed. The run waits until this is empty, or its time is up. */
    public List<Finding> missing() {
        List<Finding> found = new ArrayList<>();
        for (Client client : history.clients) {
            boolean began = !of(client, "connection.created").isEmpty()
                    || (client.joined != History.NEVER && of(client, "connection.failed").isEmpty());
            if (began && !isUnknownAtPurge(client) && !lostItsSuccessor(client) && !crashedAfter(client, client.joined)
                    && client.places.stream().noneMatch(place -> !place.takeover() && crashedAfter(client, place.at()))
                    && !crashedAfter(client, Math.min(client.left, client.ended))) {
                Stream.of("connection.created", "connection.destroyed").filter(type -> of(client, type).isEmpty())
                        .forEach(type -> found.add(broken(client.channel, "no " + type + " for " + client)));
            }
        }
        history.webhooks("session.created").forEach(created -> {
            String id = created.text("session_id");
            if (!endedAroundCrash(created.text("channel_id"))
                    && !history.clients(created.text("channel_id")).allMatch(this::isUnknownAtPurge)
                    && Stream.of("session.destroyed", "session.vanished")
                            .allMatch(type -> history.webhooks(type, "session_id", id).isEmpty())) {
                found.add(broken(created.text("channel_id"), "no end of session " + id));
            }
        });
        history.webhooks("recording.started")
                .filter(started -> reports(started.text("recording_id")).isEmpty() && crashes() < 2
                        && !endedAroundCrash(started.text("channel_id")))
                .forEach(started -> found.add(new Finding(Invariant.ONE_RECORDING_REPORT,
                        started.text("channel_id") + ": no report of recording " + started.text("recording_id"))));
        return found;
    }

    /** What was reported twice, too early or incompletely. */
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
                    .filter(end -> !end.text("reason").equals("SESSION-MERGED"));
            Stream.concat(of(client, "connection.destroyed").stream(), sessionEnds)
                    .forEach(end -> history.mediaAfter(client, due(client, end) + History.GRACE_MILLIS)
                            .filter(packet -> !history.cannotKnow(client.nodeAt(packet.sent()), end.at(),
                                    packet.sent()))
                            .mapToLong(History.Packet::sent)
                            .max()
                            .ifPresent(last -> found.add(
                                    broken(client.channel,
                                            client + " has media until " + last + " ms, after " + end))));
        }
        for (History.Archive file : history.archives) {
            reports(file.recordingId()).stream().limit(1).filter(
                    report -> !names(report.body().path("data"), file) && !mayBeReportedTwice(file.sender().channel)
                            && !isCutOff(file, report))
                    .forEach(report -> found.add(new Finding(Invariant.ONE_RECORDING_REPORT,
                            file.sender().channel + ": " + report + " lacks " + file.filename())));
        }
        return found;
    }

    /** A termination that was not confirmed reaches the other nodes after the repair. */
    private long due(Client client, Webhook end) {
        boolean unconfirmed = end.text("type").equals("session.destroyed") && history.effective(client.channel)
                .anyMatch(command -> command.step() == Command.Step.TERMINATE && !command.isConfirmed());
        return unconfirmed ? Math.max(end.at(), history.rejoined) : end.at();
    }

    /** A restarted node reports a recording that it cannot know to have continued. */
    private boolean mayBeReportedTwice(String channel) {
        return (crashes() > 0 && history.outages.size() > 1) || history.effective(channel).anyMatch(history::mayBeLost);
    }

    /** Other nodes know only the listed participants of the channels that they have, and only until those channels end. */
    private boolean isUnknownAtPurge(Client client) {
        int node = client.nodeAt(History.NEVER);
        return history.outages.stream().anyMatch(outage -> outage.fault() == Scenario.Fault.PURGE
                && outage.nodes().contains(node)
                && client.joined < outage.from()
                && (client.isViewer() || history.mayBeEnded(client) || history.clients(client.channel)
                        .noneMatch(
                                other -> other.isConnectedAt(outage.from()) && other.nodeAt(outage.from()) != node)));
    }

    /** An owner that still runs cannot learn whether a standby that has crashed during its takeover has reported the end. */
    private boolean lostItsSuccessor(Client client) {
        return client.kind == Client.Kind.MOVABLE && crashes() > 0 && !history.outages.get(0).fault().kills()
                && history.outages.get(0).nodes().contains(client.nodeAt(history.firstFault()));
    }

    private boolean isCutOff(History.Archive file, Webhook report) {
        return report.at() < history.rejoined && history.outages.stream().anyMatch(outage -> !outage.fault().stops()
                && history.wasRemoved(file.sender().nodeAt(outage.from()), report.at()));
    }

    private static boolean names(JsonNode report, History.Archive file) {
        return report.path("archives").findValuesAsText("filename").contains(file.filename())
                || report.path("failed_archives").findValuesAsText("connection_id")
                        .contains(file.sender().connectionId);
    }

    private void once(String type, String field, Invariant invariant, List<Finding> found) {
        history.webhooks(type).collect(Collectors.groupingBy(webhook -> webhook.text(field))).forEach((id, all) -> {
            if (all.size() > 1 && !isRepeatedByCrash(id, all)
                    && !(type.equals("recording.report") && mayBeReportedTwice(all.get(0).text("channel_id")))) {
                found.add(new Finding(invariant,
                        all.get(0).text("channel_id") + ": " + field + " " + id + " has " + all));
            }
        });
    }

    /** NODE-DOWN can follow an end that the journal had not stored yet, or come from both owner and standby. */
    private boolean isRepeatedByCrash(String id, List<Webhook> ends) {
        Predicate<Webhook> nodeDown = end -> end.text("reason").equals("NODE-DOWN");
        Webhook first = ends.get(0);
        // A webhook that was in flight arrives after the crash, so the client's own end counts, too.
        boolean unstored = history.clients.stream().filter(client -> client.connectionId.equals(id))
                .anyMatch(client -> crashedAfter(client, first.at())
                        || (!nodeDown.test(first) && crashedAfter(client, Math.min(client.left, client.ended))));
        return history.clients.stream().anyMatch(client -> client.connectionId.equals(id) && lostItsSuccessor(client))
                || ends.stream().skip(1).allMatch(nodeDown)
                        && (unstored || history.wasKilled(Testbed.numberOf(first.text("node_name")), first.at(),
                                first.at() + UNSTORED_MILLIS) || (crashes() > 1 && nodeDown.test(first)));
    }

    /** A crash loses the events that are not stored yet. */
    private boolean crashedAfter(Client client, long at) {
        return history.wasKilled(client.nodeAt(at), at, at + UNSTORED_MILLIS);
    }

    /** Only one node reports these ends. They are lost if it has crashed unnoticed, or does so before it has sent them. */
    private boolean endedAroundCrash(String channel) {
        return history.effective(channel)
                .filter(command -> command.step() == Command.Step.TERMINATE
                        || command.step() == Command.Step.STOP_RECORDING)
                .anyMatch(command -> history.outages.stream().anyMatch(outage -> outage.fault().kills()
                        && outage.from() <= command.answered() + UNSTORED_MILLIS
                        && outage.nodes().stream()
                                .noneMatch(node -> history.wasRemoved(node, command.sent() - UNSTORED_MILLIS))));
    }

    private long crashes() {
        return history.outages.stream().filter(outage -> outage.fault().kills()).count();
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

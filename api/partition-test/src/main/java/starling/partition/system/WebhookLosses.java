package starling.partition.system;

import static starling.partition.system.History.UNSTORED_MILLIS;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.partition.system.Command.Step;
import starling.partition.system.History.Outage;
import starling.partition.system.History.Webhook;

/** The webhooks that may be missing, repeated or early, as docs/failures.md states. */
@NullMarked
record WebhookLosses(History history) {
    boolean mayLackStart(Client client) {
        return crashedAfter(client, client.joined) || crashedAfter(client, Math.min(client.left, client.ended))
                || isUnknownAtPurge(client);
    }

    boolean mayLackEnd(Client client) {
        return mayLackStart(client) || lostItsSuccessor(client) || arrivedJustBeforeCrash(client);
    }

    boolean mayLackSessionEnd(Webhook created) {
        String channel = created.text("channel_id");
        return endedAroundCrash(channel, Step.TERMINATE) || terminatedDuringMigration(channel)
                || (created.at() < history.firstFault() && history.clients(channel)
                        .filter(client -> client.joined < history.firstFault()).allMatch(this::isUnknownAtPurge));
    }

    /** No node reports the session while the one that its last participant has left hands that over. */
    private boolean terminatedDuringMigration(String channel) {
        return history.effective(channel).filter(command -> command.step() == Step.TERMINATE)
                .anyMatch(command -> history.clients(channel)
                        .flatMap(client -> client.places.stream().skip(1)).anyMatch(place -> !place.takeover()
                                && place.at() >= command.sent() - UNSTORED_MILLIS
                                && place.at() <= command.answered() + UNSTORED_MILLIS));
    }

    boolean mayLackReport(String channel) {
        return crashes().count() > 1 || endedAroundCrash(channel, Step.STOP_RECORDING) || otherNodeLeftAtCrash(channel);
    }

    /** The crashed node counted on another one, whose empty local channel ended before the removal. */
    private boolean otherNodeLeftAtCrash(String channel) {
        return crashes().anyMatch(
                crash -> history.clients(channel).anyMatch(client -> !crash.nodes().contains(client.nodeAt(client.left))
                        && Math.abs(client.left + Testbed.SESSION_IDLE_MILLIS - crash.from()) <= UNSTORED_MILLIS));
    }

    /** The report was written while the file's node was cut off, by a standby that had missed the stop, or after two crashes. */
    boolean mayLackFile(Webhook report, History.Archive file) {
        boolean missedStop = mayHaveMissedStop(file.sender().channel);
        return report.at() < history.rejoined
                && ((crashes().count() > 1 && history.wasKilled(nodeOf(report), 0, report.at()))
                        || history.outages.stream().anyMatch(outage -> (missedStop || !outage.fault().stops())
                                && history.wasRemoved(file.sender().nodeAt(outage.from()), report.at())));
    }

    /** A node that is removed, or restarts after a second fault, reports a recording that it cannot know to have continued. So does a revived session. */
    boolean mayRepeatReport(List<Webhook> reports) {
        String channel = reports.get(0).text("channel_id");
        return mayHaveMissedStop(channel)
                || history.webhooks("session.destroyed", "channel_id", channel).stream().anyMatch(this::mayBeRevived)
                || reports.stream().anyMatch(report -> history.wasKilled(nodeOf(report), 0, report.at())
                        ? history.outages.size() > 1
                        : history.cannotKnow(nodeOf(report), report.at(), report.at()));
    }

    /** A standby may have missed it, or only a removed node has carried it out. */
    private boolean mayHaveMissedStop(String channel) {
        return history.effective(channel).anyMatch(command -> command.step() == Step.STOP_RECORDING
                && (history.mayBeLost(command) || history.mayBeMissedByStandbys(command)
                        || history.runsApart(command.via(), command.sent())));
    }

    /** NODE-DOWN can follow an end that the journal had not stored yet, or come from both owner and standby. */
    boolean mayRepeatEnd(Client client, List<Webhook> ends) {
        Predicate<Webhook> nodeDown = end -> end.text("reason").equals("NODE-DOWN");
        Webhook first = ends.get(0);
        // A webhook that was in flight arrives after the crash, so the client's own end counts, too.
        boolean unstored = crashedAfter(client, first.at())
                || history.wasKilled(nodeOf(first), first.at(), first.at() + UNSTORED_MILLIS)
                || (!nodeDown.test(first) && crashedAfter(client, Math.min(client.left, client.ended)));
        return (ends.size() == 2 && lostItsSuccessor(client))
                || (ends.stream().skip(1).allMatch(nodeDown)
                        && (unstored || (crashes().count() > 1 && nodeDown.test(first))));
    }

    /** When a reported end takes effect. A termination that was not confirmed reaches the other nodes after the repair. */
    long effectiveAt(Webhook end) {
        boolean unconfirmed = end.text("type").equals("session.destroyed") && history.effective(end.text("channel_id"))
                .anyMatch(command -> command.step() == Step.TERMINATE && !command.isConfirmed());
        return unconfirmed ? Math.max(end.at(), history.rejoined) : end.at();
    }

    /** The majority ends a session whose participants it has lost together with their standbys, although their node may still run it. */
    boolean mayBeRevived(Webhook end) {
        return end.text("reason").equals("SESSION-IDLE") && end.at() < history.rejoined
                && history.clients(end.text("channel_id"))
                        .anyMatch(client -> history.wasRemoved(client.nodeAt(history.firstFault()), end.at())
                                && (!history.hasStandbys || history.wasRemoved(client.standbyAtFault, end.at())));
    }

    /** The client may not have followed the migration yet. */
    private boolean arrivedJustBeforeCrash(Client client) {
        return client.places.stream().anyMatch(place -> !place.takeover() && crashedAfter(client, place.at()))
                || (client.kind == Client.Kind.MOVABLE && history.effective(client.channel)
                        .anyMatch(command -> command.step() == Step.MOVE
                                && history.wasKilled(command.via(), command.sent(),
                                        command.answered() + UNSTORED_MILLIS)));
    }

    /** A crash loses the events that are not stored yet. */
    private boolean crashedAfter(Client client, long at) {
        return history.wasKilled(client.nodeAt(at), at, at + UNSTORED_MILLIS);
    }

    /** Other nodes know only the listed participants of the channels that they have, and only until those channels end. */
    private boolean isUnknownAtPurge(Client client) {
        int node = client.nodeAt(History.NEVER);
        return crashes().anyMatch(crash -> crash.fault() == Scenario.Fault.PURGE && crash.nodes().contains(node)
                && client.joined < crash.from()
                && (client.isViewer() || history.mayBeEnded(client) || history.clients(client.channel)
                        .noneMatch(other -> other.isConnectedAt(crash.from()) && other.nodeAt(crash.from()) != node)));
    }

    /** An owner that still runs cannot learn whether its standby has reported the end before it crashed. */
    private boolean lostItsSuccessor(Client client) {
        return history.wasKilled(client.standbyAtFault, history.firstFault(), History.NEVER)
                && history.outages.stream()
                        .anyMatch(outage -> !outage.fault().kills() && outage.from() == history.firstFault()
                                && outage.nodes().contains(client.nodeAt(outage.from())));
    }

    /** One of the channel's nodes reports such an end. That is lost if the node has crashed unnoticed, or does so before it has sent it. */
    private boolean endedAroundCrash(String channel, Step end) {
        return history.effective(channel).filter(command -> command.step() == end)
                .anyMatch(command -> crashes().filter(crash -> crash.from() <= command.answered() + UNSTORED_MILLIS)
                        .anyMatch(crash -> history.clients(channel).map(client -> client.nodeAt(crash.from()))
                                .anyMatch(node -> crash.nodes().contains(node)
                                        && !history.wasRemoved(node, command.sent() - UNSTORED_MILLIS))));
    }

    private Stream<Outage> crashes() {
        return history.outages.stream().filter(outage -> outage.fault().kills());
    }

    private static int nodeOf(Webhook webhook) {
        return Testbed.numberOf(webhook.text("node_name"));
    }
}

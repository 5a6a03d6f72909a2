package starling.partition.system;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.partition.system.Command.Step;

/** Checks that what the API answered stays true: ends, forbidden media, state and the session's limit. */
@NullMarked
public record CommandJudge(History history) {
    /** The steps whose effect the API can show. */
    public static final Set<Step> STATEFUL = Set.of(Step.MUTE, Step.BAN, Step.LOCK, Step.FILTER, Step.SET_STATE);

    /** The longest delay between two regions. A crash loses what is still on its way. */
    private static final long IN_FLIGHT_MILLIS = 100;
    /** The coordinator repeats state that was lost within this time. */
    private static final long RESEND_MILLIS = 25_000;

    public List<Finding> judge() {
        List<Finding> found = new ArrayList<>();
        for (Command command : history.commands) {
            if (command.isConfirmed()) {
                history.clients.stream().filter(client -> command.ends(client) && client.joined < command.sent())
                        .forEach(client -> survival(command, client).ifPresent(found::add));
                forbiddenMedia(command).filter(any -> !history.mayBeLost(command)).ifPresent(found::add);
            } else if (command.answer().contains("NotFound")
                    && (command.step() != Step.MOVE || history.outages.stream().skip(1)
                            .noneMatch(outage -> outage.fault() == Scenario.Fault.PAUSE))) {
                overlooked(command).ifPresent(found::add);
            }
        }
        return found;
    }

    private Optional<Finding> survival(Command command, Client client) {
        long due = command.answered() + History.GRACE_MILLIS;
        Stream<String> media = history.mediaAfter(client, due)
                .filter(packet -> !history.cannotKnow(packet, command.answered()))
                .map(packet -> "has media on node " + client.nodeAt(packet.sent()) + " at " + packet.sent());
        Stream<String> listed = history.listings.stream()
                .filter(listing -> listing.asked() > due && listing.connectionIds().contains(client.connectionId)
                        && !history.cannotKnow(listing.node(), command.answered(), listing.asked()))
                .filter(listing -> listing.node() == client.nodeAt(listing.asked()))
                .map(listing -> "is listed by node " + listing.node() + " at " + listing.asked());
        Stream<String> inChannel = history.effective(client.channel)
                .filter(list -> list.step() == Step.LIST && list.sent() > due && !waitedForAPause(list)
                        && list.answer().contains(client.connectionId)
                        && client.places.stream()
                                .noneMatch(place -> history.cannotKnow(place.node(), command.answered(), list.sent())))
                .map(list -> "is listed in its channel at " + list.sent());
        boolean removed = history.wasRemoved(client.nodeAt(History.NEVER), command.answered());
        return Stream.concat(Stream.concat(inChannel, listed), media).reduce((first, last) -> last)
                .map(what -> new Finding(Invariant.ENDED_STAYS_ENDED, client.channel + ": " + client + " " + what
                        + " ms, after " + command + (removed ? "; that node had been removed" : "")));
    }

    /** A node that wakes may answer before its connections have finished closing. */
    private boolean waitedForAPause(Command command) {
        return history.outages.stream()
                .anyMatch(outage -> outage.fault() == Scenario.Fault.PAUSE && outage.nodes().contains(command.via())
                        && command.sent() > outage.from() && command.sent() < history.repaired);
    }

    /** State ends with its session, so one end of a forbidden packet must have been there before the command. */
    private Optional<Finding> forbiddenMedia(Command command) {
        long lifted = history.effective(command.channel())
                .filter(later -> command.step() == Step.MUTE && later.step() == Step.UNMUTE)
                .mapToLong(Command::sent).min().orElse(History.NEVER);
        // A filter does not wait for nodes that are cut off.
        boolean unreached = command.step() == Step.FILTER && command.sent() < history.rejoined
                && history.outages.stream().anyMatch(outage -> !outage.fault().kills());
        long due = history.rejoined
                + (history.mayHaveLostMessages()
                        ? RESEND_MILLIS
                        : History.GRACE_MILLIS);
        List<History.Packet> forbidden = history.packets.stream()
                .filter(packet -> !unreached || packet.sent() > due)
                .filter(packet -> command.blocks(packet.sender(), packet.receiver()) && packet.received() < lifted)
                .filter(packet -> packet.sent() > command.answered() + History.GRACE_MILLIS
                        || Math.max(packet.sender().started, packet.receiver().started) >= command.answered())
                .filter(packet -> Math.min(packet.sender().joined, packet.receiver().joined) < command.sent()
                        && !history.cannotKnow(packet, command.answered()))
                .toList();
        return forbidden.stream().findFirst().map(first -> new Finding(Invariant.NO_FORBIDDEN_MEDIA,
                command.channel() + ": " + forbidden.size() + " packets passed " + command + ", the first from "
                        + first.sender() + " to "
                        + (first.sender() == first.receiver() ? "a recording" : first.receiver())
                        + ", sent at " + first.sent() + " ms and received at " + first.received() + " ms"));
    }

    /** "Not found" is a wrong answer about a participant that then arrives on its standby. */
    private Optional<Finding> overlooked(Command command) {
        return history.clients(command.channel())
                .filter(client -> client.name.equals(Command.SUBJECT) && client.isTakenOverAfter(command.sent())
                        && client.isConnectedAt(command.sent()) && history.isServed(client, history.rejoined))
                .findFirst()
                .map(client -> new Finding(command.ends(client) ? Invariant.ENDED_STAYS_ENDED : Invariant.STATE_HOLDS,
                        client.channel + ": " + command + " found nothing, but " + client
                                + " continued on its standby"));
    }

    /**
     * Checks one of the {@link #STATEFUL} steps after the repair, if a participant from before the fault is still there.
     *
     * @param answers each node's: "true" if the step is in effect, "false", or an error
     */
    public Optional<Finding> state(String channel, Step step, List<String> answers, long now) {
        Set<String> allowed = new TreeSet<>(Set.of("false"));
        for (Command command : history.effective(channel).toList()) {
            if (command.step() == step || (step == Step.MUTE && command.step() == Step.UNMUTE)) {
                if (command.isConfirmed() && !history.mayBeLost(command) && !mayHaveEnded(command)) {
                    allowed.clear();
                }
                allowed.add(Boolean.toString(command.step() == step));
            }
        }
        boolean lives = history.clients(channel)
                .anyMatch(client -> client.joined < history.firstFault() && history.isServed(client, now));
        return !lives || (allowed.containsAll(answers) && Set.copyOf(answers).size() == 1)
                ? Optional.empty()
                : Optional.of(new Finding(Invariant.STATE_HOLDS, channel + ": " + step + " is in effect by node: "
                        + answers + " at " + now + " ms (expected: the same everywhere, one of " + allowed + ")"));
    }

    /** State ends on the nodes that have it when their last participants leave, even if a node that is cut off still has others, or with a crash. */
    private boolean mayHaveEnded(Command command) {
        boolean revived = history.webhooks("session.destroyed", "channel_id", command.channel()).stream()
                .anyMatch(new WebhookLosses(history)::mayBeRevived);
        boolean unsent = history.outages.stream().anyMatch(outage -> outage.fault().kills()
                && command.sent() <= outage.from() && command.answered() >= outage.from() - IN_FLIGHT_MILLIS);
        boolean deserted = history.outages.stream()
                .anyMatch(outage -> !outage.peers().isEmpty() && outage.from() <= command.answered())
                && history.commands.stream().anyMatch(other -> other.channel().equals(command.channel())
                        && other.step() == Step.OTHERS_LEAVE
                        && command.sent() - other.sent() <= History.UNSTORED_MILLIS);
        return (command.step() == Step.SET_STATE || command.step() == Step.FILTER) && command.sent() < history.rejoined
                && (revived || unsent || deserted);
    }

    /** Checks a limited session. Clients that a removed node brings back may exceed the limit. */
    public Optional<Finding> limit(String channel, long now) {
        List<Client> seated = history.clients(channel).filter(client -> history.isServed(client, now))
                .filter(client -> client.joined > history.rejoined || !history.wasRemoved(client.nodeAt(now), now))
                .toList();
        return seated.size() <= Scenario.FIRST_CLIENTS
                ? Optional.empty()
                : Optional.of(new Finding(Invariant.LIMIT_HOLDS, channel + ": " + seated + " are connected at " + now
                        + " ms (expected: at most " + Scenario.FIRST_CLIENTS + ")"));
    }
}

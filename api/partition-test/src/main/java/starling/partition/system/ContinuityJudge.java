package starling.partition.system;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.partition.system.Command.Step;
import starling.partition.system.Scenario.Fault;

/**
 * Checks that calls and their media continue.
 *
 * @param slack multiplies the allowed pauses
 */
@NullMarked
public record ContinuityJudge(History history, int slack) {
    private static final long PAUSE_MILLIS = 5_000;
    private static final long TAKEOVER_MILLIS = 20_000;

    private record Pair(Client sender, Client receiver) {}

    /** The pairs of clients that should have media now and have none. */
    public List<Finding> silent(long now) {
        Set<Pair> heard = history.packets.stream().filter(packet -> packet.received() > now - 1_000)
                .map(packet -> new Pair(packet.sender(), packet.receiver())).collect(Collectors.toSet());
        return pairs(now).filter(pair -> !heard.contains(pair))
                .map(pair -> new Finding(Invariant.MEDIA_FLOWS, pair.sender.channel + ": no media from " + pair.sender
                        + " to " + pair.receiver + " at " + now + " ms, although nothing is broken"))
                .toList();
    }

    /** Judges the time up to {@code end}, when the clients began to leave. */
    public List<Finding> judge(long end) {
        List<Finding> found = new ArrayList<>();
        for (Client client : history.clients) {
            if (client.joined < history.firstFault() && client.left > end && mustSurvive(client)
                    && !history.isServed(client, end)) {
                found.add(new Finding(lostNode(client) ? Invariant.STANDBY_TAKES_OVER : Invariant.MEDIA_FLOWS,
                        client.channel + ": " + client + " lost its call"));
            }
        }
        pairs(end).filter(pair -> mustSurvive(pair.sender) && mustSurvive(pair.receiver) && !isSeparated(pair))
                .forEach(pair -> pause(pair, end).ifPresent(found::add));
        return found;
    }

    private Stream<Pair> pairs(long at) {
        List<Client> served = history.clients.stream()
                .filter(client -> history.isServed(client, at) && !history.mayBeEnded(client)).toList();
        return served.stream().filter(sender -> !sender.isViewer()).flatMap(sender -> served.stream()
                .filter(receiver -> receiver != sender && receiver.channel.equals(sender.channel)
                        && receiver.kind != Client.Kind.WHIP)
                .map(receiver -> new Pair(sender, receiver))).filter(pair -> !mayBeBlocked(pair, at));
    }

    private boolean mayBeBlocked(Pair pair, long at) {
        boolean unmuted = history.effective(pair.sender.channel)
                .anyMatch(command -> command.step() == Step.UNMUTE && command.isConfirmed() && command.answered() < at);
        return history.effective(pair.sender.channel).anyMatch(
                command -> command.blocks(pair.sender, pair.receiver) && !(unmuted && command.step() == Step.MUTE));
    }

    /** A call may end if a node fails around its migration, before it has a standby, or together with its standby. */
    private boolean mustSurvive(Client client) {
        if (history.mayBeEnded(client)) {
            return false;
        }
        if (client.kind != Client.Kind.MOVABLE) {
            return !wasOn(client, fault -> fault.stops() || fault == Fault.DRAIN);
        }
        return history.effective(client.channel)
                .noneMatch(command -> command.step() == Step.MOVE && command.sent() < history.rejoined)
                && (!lostNode(client) || (history.outages.size() == 1 && !client.name.equals(Command.LATE_JOINER)));
    }

    private boolean lostNode(Client client) {
        return wasOn(client, Fault::stops);
    }

    private boolean wasOn(Client client, Predicate<Fault> faults) {
        return history.outages.stream()
                .anyMatch(
                        outage -> faults.test(outage.fault()) && outage.nodes().contains(client.nodeAt(outage.from())));
    }

    private boolean isSeparated(Pair pair) {
        List<Integer> ends = Stream.of(pair.sender, pair.receiver).flatMap(client -> client.places.stream())
                .map(Client.Place::node).toList();
        return history.outages.stream()
                .anyMatch(outage -> !outage.fault().stops() && !Collections.disjoint(ends, outage.nodes())
                        && (outage.fault() == Fault.CUT_CLIENTS || !Collections.disjoint(ends, outage.peers())));
    }

    private Optional<Finding> pause(Pair pair, long end) {
        long last = history.firstFault();
        long[] arrivals = LongStream.concat(LongStream.of(end), history.packets.stream()
                .filter(packet -> packet.sender() == pair.sender && packet.receiver() == pair.receiver)
                .mapToLong(History.Packet::received)).sorted().toArray();
        if (arrivals[0] > last || mayBeBlocked(pair, last - History.GRACE_MILLIS)) {
            return Optional.empty();
        }
        boolean takeover = lostNode(pair.sender) || lostNode(pair.receiver);
        long limit = slack * (takeover ? TAKEOVER_MILLIS : PAUSE_MILLIS);
        for (long arrival : arrivals) {
            if (arrival - last > limit) {
                return Optional.of(new Finding(takeover ? Invariant.STANDBY_TAKES_OVER : Invariant.MEDIA_FLOWS,
                        pair.sender.channel + ": no media from " + pair.sender + " to " + pair.receiver + " from "
                                + last
                                + " to " + arrival + " ms (expected: a pause of at most " + limit + " ms)"));
            }
            last = Math.max(last, arrival);
        }
        return Optional.empty();
    }
}

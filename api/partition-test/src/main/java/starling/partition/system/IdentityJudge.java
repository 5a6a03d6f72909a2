package starling.partition.system;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Checks that a connection keeps its identity through migrations and takeovers, and has one owner in its regions. */
@NullMarked
public record IdentityJudge(History history, int slack) {
    /** Listings, a second apart, in which a migrating connection may be on both nodes. */
    private static final int SHARED_LISTINGS = 3;
    /** The source waits 2 s for each of three attempts to have the handover confirmed. */
    private static final int SHARED_LISTINGS_WITH_LOSS = 7;

    /** The connections that two nodes have in their latest listings. */
    public List<Finding> twoOwners() {
        Map<Integer, Set<String>> latest = new TreeMap<>();
        history.listings.forEach(listing -> latest.put(listing.node(), listing.connectionIds()));
        return history.clients.stream()
                .filter(client -> latest.values().stream().filter(ids -> ids.contains(client.connectionId)).count() > 1)
                .map(client -> broken(client, "stays on two nodes after the repair")).toList();
    }

    /** Judges the time up to {@code end}, when the clients began to leave. */
    public List<Finding> judge(long end) {
        return history.clients.stream().flatMap(client -> Stream.concat(misplaced(client, end), changed(client, end))
                .limit(1).map(what -> broken(client, what))).toList();
    }

    private Stream<String> misplaced(Client client, long end) {
        List<Long> shared = history.listings.stream()
                .filter(listing -> listing.connectionIds().contains(client.connectionId)
                        && !history.wasRemoved(listing.node(), end))
                .collect(Collectors.groupingBy(History.Listing::asked)).values().stream()
                .filter(owners -> owners.size() > 1).map(owners -> owners.get(0).asked()).sorted().toList();
        boolean lossy = history.outages.stream().anyMatch(outage -> outage.fault() == Scenario.Fault.LOSE_MESSAGES);
        return shared.size() > (lossy ? SHARED_LISTINGS_WITH_LOSS : SHARED_LISTINGS) * slack
                ? Stream.of("is listed by two nodes at " + shared + " ms")
                : client.places.stream().filter(place -> client.forbiddenNodes.contains(place.node()))
                        .map(place -> "is on node " + place.node() + ", outside its regions");
    }

    /** Across a partition, which two faults or a node that returns with the client can also cause, clients do see each other leave and join. */
    private Stream<String> changed(Client client, long end) {
        boolean partitioned = history.outages.size() > 1 || stayedOnARemovedNode(client, end)
                || history.outages.stream().anyMatch(outage -> !outage.fault().stops() && !outage.peers().isEmpty());
        if (partitioned || client.places.size() < 2 || client.name.equals(Command.LATE_JOINER)
                || !history.isServed(client, end) || history.mayBeEnded(client)) {
            return Stream.empty();
        }
        List<String> sessions = Stream.of("connection.created", "connection.destroyed")
                .flatMap(type -> history.webhooks(type, "connection_id", client.connectionId).stream())
                .map(webhook -> webhook.text("session_id")).distinct().toList();
        if (sessions.size() > 1) {
            return Stream.of("changed its session: " + sessions);
        }
        return history.clients(client.channel).flatMap(other -> other.notices.stream()
                .filter(notice -> notice.connectionId().equals(client.connectionId)
                        && notice.at() > history.firstFault()
                        && !isFirstNotice(notice, client, other) && !movedDuringTakeover(notice, client, other)
                        && notice.at() < end && !history.wasRemoved(other.nodeAt(notice.at()), end))
                .map(notice -> "caused " + notice.type() + " at " + other + " at " + notice.at() + " ms"));
    }

    /** Viewers are announced late, and a client that joins during a takeover may learn of a participant only when that arrives. */
    private boolean isFirstNotice(Client.Notice notice, Client client, Client other) {
        return notice.type().equals("connection.created") && (client.isViewer() || other.joined > history.firstFault())
                && other.notices.stream().filter(each -> each.connectionId().equals(client.connectionId)).findFirst()
                        .equals(Optional.of(notice));
    }

    private boolean stayedOnARemovedNode(Client client, long end) {
        return history.removals.stream().anyMatch(removal -> removal.node() == client.nodeAt(end)
                && history.runsApart(removal.node(), removal.at())
                && client.places.stream().allMatch(place -> place.at() < history.rejoined && !place.takeover()));
    }

    /** The target of a migration may not know a participant whose takeover is pending, and announces it again. */
    private boolean movedDuringTakeover(Client.Notice notice, Client client, Client other) {
        return notice.type().equals("connection.created") && other.places.stream().skip(1).anyMatch(
                place -> !place.takeover() && place.at() > history.firstFault()
                        && client.isTakenOverAfter(notice.at() - History.GRACE_MILLIS)
                        && client.isTakenOverAfter(place.at() - History.GRACE_MILLIS));
    }

    private static Finding broken(Client client, String what) {
        return new Finding(Invariant.IDENTITY_KEPT, client.channel + ": " + client + " " + what);
    }
}

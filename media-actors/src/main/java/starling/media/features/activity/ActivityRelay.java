package starling.media.features.activity;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.feature.Coordinator;
import starling.media.feature.CoordinatorPart;

/** Asks all nodes for activity while one has observers, and passes their reports to the nodes with observers. */
@NullMarked
final class ActivityRelay implements CoordinatorPart {

    /** How often a node with observers renews its request. The full reports that follow repair lost messages. */
    static final long RENEWAL_NANOS = 5_000_000_000L;
    /** How long a request or a report counts. It outlasts a takeover and the loss of the coordinator. */
    static final long LEASE_NANOS = 25_000_000_000L;
    /** The renewals of many nodes cause one request in this time. */
    private static final long REQUEST_NANOS = 4_000_000_000L;

    private final Coordinator coordinator;
    /** When each last said so. */
    private final Map<Coordinator.Local, Long> observing = new HashMap<>();
    private long requestedNanos;

    ActivityRelay(Coordinator coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public void received(Coordinator.Local from, BranchNews news) {
        if (!(news instanceof BranchNews.Activity report) || !coordinator.locals().contains(from)) {
            return;
        }
        expire();
        long now = coordinator.nanos();
        if (report.observing() && (observing.put(from, now) == null || now - requestedNanos >= REQUEST_NANOS)) {
            requestedNanos = now;
            coordinator.locals().forEach(this::request);
        }
        if (!report.connections().isEmpty()) {
            coordinator.locals().stream().filter(to -> !to.equals(from) && observing.containsKey(to))
                    .forEach(to -> coordinator.send(to, new HubNews.Activity(to.life(), false, report.connections())));
        }
    }

    @Override
    public void resend(Coordinator.Local to) {
        expire();
        if (!observing.isEmpty()) {
            request(to);
        }
    }

    private void request(Coordinator.Local to) {
        coordinator.send(to, new HubNews.Activity(to.life(), true, List.of()));
    }

    private void expire() {
        observing.values().removeIf(nanos -> coordinator.nanos() - nanos >= LEASE_NANOS);
    }
}

package starling.cluster.formation;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.cluster.ledger.Ledger;
import starling.cluster.node.ClusterError;
import starling.cluster.node.ClusterException;

/**
 * Detects that this node is registered although it has no ledger. Its empty disk looks like a first start, but the members still send
 * it Raft requests. A node that was just purged gets some too, so the sender's list of nodes decides. Runs on the keeper's thread.
 */
@NullMarked
final class MissingLedger {
    private static final Logger LOG = LoggerFactory.getLogger(MissingLedger.class);
    private static final long POLL_NANOS = Duration.ofSeconds(1).toNanos();

    private final String self;
    private final Ledger ledger;
    private final Asking asking;
    private final BooleanSupplier free;
    private final BooleanSupplier registersItself;
    /** The member that last listed this node; empty if none does. */
    private String member = "";
    private int registeredNodes;
    private boolean busy;
    private long nextPollNanos;

    /** @param free whether this node is in no cluster, and no operation is adding it to one */
    MissingLedger(String self, Ledger ledger, Asking asking, BooleanSupplier free, BooleanSupplier registersItself,
            long nowNanos) {
        this.self = self;
        this.ledger = ledger;
        this.asking = asking;
        this.free = free;
        this.registersItself = registersItself;
        this.nextPollNanos = nowNanos;
    }

    void tick(long nowNanos) {
        if (ledger.state().contains(self)) {
            member = "";
        }
        if (busy || !free.getAsBoolean() || nowNanos - nextPollNanos < 0) {
            return;
        }
        String asked = ledger.takeUnansweredCaller().orElse(member);
        if (asked.isEmpty()) {
            return;
        }
        busy = true;
        nextPollNanos = nowNanos + POLL_NANOS;
        asking.ask(asked, new Request.Look("missing-ledger"), Duration.ZERO).whenComplete((answer, failure) -> {
            busy = false;
            if (failure == null) {
                listed(asked, answer.names());
            } else if (failure instanceof ClusterException refusal && refusal.error() == ClusterError.NOT_INITIALIZED) {
                member = "";
            }
        });
    }

    private void listed(String by, List<String> names) {
        boolean known = !member.isEmpty();
        member = names.contains(self) && free.getAsBoolean() ? by : "";
        registeredNodes = names.size();
        if (!known) {
            advice().ifPresent(text -> LOG.warn("LEDGER-MISSING | {}", text));
        }
    }

    /** Empty unless a member lists this node. */
    Optional<String> advice() {
        if (member.isEmpty()) {
            return Optional.empty();
        }
        String cause = self + " is registered, but its data_dir lacks the cluster's ledger. Start it with its own"
                + " data_dir. If that is lost, ";
        if (registeredNodes <= 2) {
            return Optional.of(cause + member + " has no majority to purge it: see " + Remedies.LOST_MAJORITY);
        }
        return Optional.of(cause + "purge it, then register it. On " + member + ", run: starling cluster purge " + self
                + (registersItself.getAsBoolean()
                        ? " (this node then registers itself)"
                        : " and then on this node: starling cluster register " + member));
    }
}

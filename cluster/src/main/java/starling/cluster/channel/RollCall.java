package starling.cluster.channel;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.MemberNode;
import starling.cluster.membership.NodeFacts;
import starling.cluster.membership.NodeRef;
import starling.cluster.node.ProtocolLevel;

/** Which members have said whether they have a branch of a channel. Part of {@link ChannelActor}. */
final class RollCall {
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration MAX_REPEAT_INTERVAL = Duration.ofSeconds(2);

    private final ClusterView view;
    private final Set<NodeRef> answered = new HashSet<>();
    private boolean open = true;
    /** Whether all have answered, but a session report that follows a summary may still be missing. */
    private boolean awaitsReports;
    private long reportsDueNanos;
    private long openedNanos;
    private long repeatNanos;

    RollCall(ClusterView view, long nowNanos) {
        this.view = view;
        openedNanos = repeatNanos = nowNanos;
    }

    /** Whether somebody has not answered since the bookkeeping began; members that come later do not open it again. */
    boolean isOpen() {
        return open;
    }

    /** A node was lost. Its participants may be pending on any other node, so all have to answer again. Returns false if there are no standbys. */
    boolean reopen(long nowNanos) {
        if (!hasStandbys()) {
            return false;
        }
        answered.clear();
        open = true;
        openedNanos = repeatNanos = nowNanos;
        return true;
    }

    /** Whether to ask the missing members again now. It backs off, because a late node gets the questions of all new coordinators. */
    boolean pollRepeat(long nowNanos) {
        if (nowNanos - repeatNanos < 0) {
            return false;
        }
        repeatNanos = nowNanos + Math.min((nowNanos - openedNanos) / 2, MAX_REPEAT_INTERVAL.toNanos());
        return true;
    }

    /** Whether every pending takeover has been reported. */
    boolean knowsTakeovers() {
        return !open && hasStandbys()
                && view.table().nodes().stream().allMatch(node -> node.mayUnderstand(ProtocolLevel.TAKEOVERS));
    }

    private boolean hasStandbys() {
        return view.table().nodes().stream().flatMap(node -> view.facts(node).stream())
                .anyMatch(NodeFacts::hasStandbys);
    }

    void answered(NodeRef node) {
        answered.add(node);
    }

    /** Members that have not answered. */
    Stream<MemberNode> missing() {
        return view.table().nodes().stream().filter(node -> node.serving() && !answered.contains(node.ref()));
    }

    /** Whose branches may turn up; empty when it is closed. */
    Set<String> pending() {
        return open ? missing().map(node -> node.ref().name()).collect(Collectors.toSet()) : Set.of();
    }

    /** Closes it if nobody is missing; true if that is so now and was not before. */
    boolean close(long nowNanos) {
        if (!open || missing().findAny().isPresent()) {
            return false;
        }
        open = false;
        awaitsReports = true;
        reportsDueNanos = nowNanos + REPORT_TIMEOUT.toNanos();
        return true;
    }

    /** Without all session reports, a session could be opened twice, and a recording could stop while no node is chosen to report it. */
    boolean isSettled() {
        return !open && !awaitsReports;
    }

    /** Returns whether the wait for the session reports ends now. */
    boolean settle(BooleanSupplier hasReports, long nowNanos) {
        boolean ends = awaitsReports && !open && (hasReports.getAsBoolean() || nowNanos - reportsDueNanos >= 0);
        awaitsReports &= !ends;
        return ends;
    }
}

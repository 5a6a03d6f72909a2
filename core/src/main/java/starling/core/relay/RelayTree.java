package starling.core.relay;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The relay tree of one stream, planned by the sender's node (the origin) among the nodes that subscribe to it (ADR 65).
 *
 * <p>
 * Each region's members form a heap in the order of their ranks. Its root is the origin in the origin's region, and a child of the origin
 * elsewhere. A member that fails gets a new, highest rank, which makes it a leaf. Not thread safe.
 */
@NullMarked
public final class RelayTree {
    /** Children of a node within its region: half of 16, which leaves room for other regions and for children that are about to leave. */
    public static final int FAN_OUT = 8;
    /** Less than a subscription lasts, so that the children of a member have moved before its stream ends. */
    private static final long EXPIRY_NANOS = 1_800_000_000L;
    /** How long the origin itself serves a member that does not reach its neighbors. */
    private static final long DIRECT_NANOS = 10_000_000_000L;

    /** What the tree needs of the origin. */
    public interface Output {
        /** Positive and higher than all before, also those of earlier trees of the stream. */
        long nextRank();

        void sendRoute(int node, int handle, long rank, int parent);
    }

    private static final class Member {
        final int node;
        final int handle;
        final String region;
        long rank;
        /** -1: to be planned. */
        int parent = -1;
        long heardNanos;
        boolean hearsOrigin;
        long reportedUntilNanos = Long.MIN_VALUE;
        long directUntilNanos = Long.MIN_VALUE;

        Member(int node, int handle, String region) {
            this.node = node;
            this.handle = handle;
            this.region = region;
        }
    }

    private final int origin;
    private final String originRegion;
    private final Output output;
    /** By node, in the order of their ranks. */
    private final Map<Integer, Member> members = new LinkedHashMap<>();

    public RelayTree(int origin, String originRegion, Output output) {
        this.origin = origin;
        this.originRegion = originRegion;
        this.output = output;
    }

    /**
     * Answers a subscription with a route, and sends new routes to the members whose parents change by it.
     *
     * @param fed whether the origin is sending the stream to that node
     * @return whether the origin is the node's parent
     */
    public boolean onRequest(int node, String region, int handle, TreeRequest request, boolean fed, long nowNanos) {
        Member member = members.get(node);
        if (request.has(TreeRequest.LEAVING)) {
            if (member != null && member.handle == handle) {
                members.remove(node);
                plan(nowNanos);
            }
            return false;
        }
        boolean changed = false;
        if (member == null || member.handle != handle) {
            member = new Member(node, handle, region);
            rankLast(member);
            changed = true;
        } else if (request.has(TreeRequest.ORIGIN_SILENT)) {
            changed = onOriginSilent(member);
        } else if (request.has(TreeRequest.PARENT_SILENT) && request.rank() == member.rank
                && request.parent() == member.parent) {
            onParentSilent(member, fed, nowNanos);
            changed = true;
        }
        member.heardNanos = nowNanos;
        member.hearsOrigin = !request.has(TreeRequest.ORIGIN_SILENT);
        if (changed) {
            member.parent = -1;
            plan(nowNanos);
        } else {
            sendRoute(member);
        }
        return member.parent == origin;
    }

    /** The member cannot follow new routes, so those that can go first. Returns whether there are any. */
    private boolean onOriginSilent(Member member) {
        boolean replaced = members.values().stream()
                .anyMatch(other -> other.hearsOrigin && other.rank > member.rank && other.region.equals(member.region));
        if (replaced) {
            rankLast(member);
        }
        return replaced;
    }

    /** The fault may be the member's own. It must not displace one parent after the other, so only its first report does that. */
    private void onParentSilent(Member member, boolean fed, long nowNanos) {
        Member parent = members.get(member.parent);
        if (parent == null || fed || nowNanos < member.reportedUntilNanos) {
            member.directUntilNanos = nowNanos + DIRECT_NANOS;
            rankLast(member);
        } else {
            member.reportedUntilNanos = nowNanos + DIRECT_NANOS;
            rankLast(parent);
        }
    }

    private void rankLast(Member member) {
        members.remove(member.node);
        members.put(member.node, member);
        member.rank = output.nextRank();
        member.parent = -1;
    }

    /** Call about once a second. Returns whether the tree is empty. */
    public boolean expire(long nowNanos) {
        members.values().removeIf(member -> nowNanos - member.heardNanos > EXPIRY_NANOS);
        plan(nowNanos);
        return members.isEmpty();
    }

    /** Whether any member gets the stream from another one. */
    public boolean hasRelays() {
        return members.values().stream().anyMatch(member -> member.parent != origin);
    }

    private void plan(long nowNanos) {
        Map<String, List<Integer>> heaps = new HashMap<>();
        heaps.put(originRegion, new ArrayList<>(List.of(origin)));
        for (Member member : members.values()) {
            int parent = origin;
            if (!member.region.isEmpty() && nowNanos >= member.directUntilNanos) {
                List<Integer> heap = heaps.computeIfAbsent(member.region, region -> new ArrayList<>());
                parent = heap.isEmpty() ? origin : heap.get((heap.size() - 1) / FAN_OUT);
                heap.add(member.node);
            }
            if (parent != member.parent) {
                member.parent = parent;
                sendRoute(member);
            }
        }
    }

    private void sendRoute(Member member) {
        output.sendRoute(member.node, member.handle, member.rank, member.parent);
    }
}

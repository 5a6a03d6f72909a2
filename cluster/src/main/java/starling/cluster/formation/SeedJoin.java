package starling.cluster.formation;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.cluster.node.ClusterError;
import starling.cluster.node.ClusterException;
import starling.media.port.Threads;

/**
 * Calls InitCluster or RegisterClusterNode in place of an operator (ADR 64). A node in no cluster polls its seeds, and registers if
 * one of them is a member. The first seed founds the cluster only if every seed consents. Runs on the keeper's thread.
 */
@NullMarked
final class SeedJoin {
    private static final Logger LOG = LoggerFactory.getLogger(SeedJoin.class);
    private static final long POLL_NANOS = Duration.ofSeconds(1).toNanos();
    /** Lets a change with an unknown outcome take effect, and leaves the node free for an operator's call. */
    private static final long RETRY_NANOS = Duration.ofSeconds(5).toNanos();
    private static final int MAX_LOGGED = 1000;
    private static final CompletionStage<Void> NOTHING = CompletableFuture.completedStage(null);

    private final String self;
    private final String formerMember;
    private final Seeds seeds;
    private final Asking asking;
    private final OperatorCalls calls;
    private final Enrolment enrolment;
    private final BooleanSupplier inCluster;
    private final Executor blocking;
    private final LongSupplier nanoClock;
    private final Set<String> logged = new HashSet<>();
    private String waitingFor = "";
    private boolean joinedBefore;
    private boolean busy;
    private long nextPollNanos;
    private int attempts;

    SeedJoin(String self, Seeds seeds, Asking asking, OperatorCalls calls, Enrolment enrolment,
            BooleanSupplier inCluster, Executor blocking, LongSupplier nanoClock) {
        this.self = self;
        this.formerMember = self + " was purged, or its ledger was removed, so it does not join by itself. To use it"
                + " again, run on it: starling cluster register MEMBER";
        this.seeds = seeds;
        this.asking = asking;
        this.calls = calls;
        this.enrolment = enrolment;
        this.inCluster = inCluster;
        this.blocking = blocking;
        this.nanoClock = nanoClock;
        this.joinedBefore = seeds.joinedBefore();
        this.nextPollNanos = nanoClock.getAsLong();
    }

    void tick(long nowNanos) {
        if (!joinedBefore && enrolment.registered()) { // also without seeds, as the node may get some after a purge
            joinedBefore = true;
            blocking.execute(seeds.recordJoin());
        }
        if (seeds.names().isEmpty()) {
            return;
        }
        enrolment.abandonStalledInit(nowNanos);
        if (busy || !isFree() || nowNanos - nextPollNanos < 0) {
            return;
        }
        if (joinedBefore) {
            waiting(formerMember);
            return;
        }
        busy = true;
        poll().whenComplete((done, failure) -> {
            busy = false;
            nextPollNanos = nanoClock.getAsLong() + (failure == null ? POLL_NANOS : RETRY_NANOS);
            if (failure != null) {
                waiting(String.valueOf(Threads.unwrap(failure).getMessage()));
            }
        });
    }

    /** Whether this node, which is in no cluster, consents to founding one of these seeds. */
    RequestAnswer consent(List<String> proposed) {
        if (joinedBefore) {
            return RequestAnswer.refused(ClusterError.ALREADY_INITIALIZED, formerMember);
        }
        return proposed.equals(seeds.names())
                ? RequestAnswer.done()
                : RequestAnswer.refused(ClusterError.NODE_NOT_LISTED,
                        self + " has cluster_seed_nodes = " + seeds.names()
                                + " (expected: " + proposed + "): give all nodes the same list");
    }

    /** Whether this node registers without an operator, as soon as the cluster accepts it. */
    boolean registersItself() {
        return !seeds.names().isEmpty() && !joinedBefore;
    }

    /** What keeps this node out of a cluster, or how it gets into one. */
    String advice() {
        if (seeds.names().isEmpty()) {
            return self + " is in no cluster. To add it to one, run on it: starling cluster register MEMBER. To form"
                    + " a new one, run: starling cluster init NODE...";
        }
        return waitingFor.isEmpty() ? "waiting for the seeds " + seeds.names() : waitingFor;
    }

    boolean isFree() {
        return !inCluster.getAsBoolean() && !enrolment.reserved();
    }

    private CompletionStage<Void> poll() {
        Map<String, RequestAnswer> members = new TreeMap<>();
        Map<String, String> obstacles = new TreeMap<>();
        Request look = new Request.Look("seeds", seeds.names());
        return CompletableFuture.allOf(seeds.names().stream().filter(seed -> !seed.equals(self))
                .map(seed -> asking.ask(seed, look, Duration.ZERO).handle((answer, failure) -> {
                    if (failure != null) {
                        obstacles.put(seed, obstacle(seed, Threads.unwrap(failure)));
                    } else if (!answer.names().isEmpty()) {
                        members.put(seed, answer);
                    } else if (!answer.clusterId().isEmpty()) {
                        obstacles.put(seed, seed + " is still starting its ledger");
                    }
                    return seed;
                }).toCompletableFuture()).toArray(CompletableFuture[]::new)).thenCompose(polled -> {
                    waitingFor = "";
                    if (!isFree() || joinedBefore) { // another node's call came in between
                        return NOTHING;
                    }
                    return members.isEmpty() ? found(obstacles) : register(members);
                });
    }

    private CompletionStage<Void> found(Map<String, String> obstacles) {
        if (!obstacles.isEmpty()) {
            obstacles.values().forEach(why -> waiting("found no cluster, and a new one needs every seed: " + why));
        } else if (seeds.names().size() == 1) {
            waiting("a single seed founds no cluster, because it cannot tell a first start from a lost disk. List more"
                    + " seeds or, if there is no cluster yet, run on the seed: starling cluster init "
                    + seeds.names().get(0));
        } else if (seeds.names().get(0).equals(self)) {
            announce("SEEDS-FOUNDING | nodes=" + seeds.names());
            return calls.init(seeds.names());
        }
        return NOTHING;
    }

    private CompletionStage<Void> register(Map<String, RequestAnswer> members) {
        if (members.values().stream().map(RequestAnswer::clusterId).distinct().count() > 1) {
            waiting("the seeds " + members.keySet() + " are in different clusters (expected: one): compare starling"
                    + " cluster list on them, and correct cluster_seed_nodes");
            return NOTHING;
        }
        if (members.values().stream().allMatch(member -> member.names().contains(self))) {
            waiting(self
                    + " is registered, but its data_dir lacks the cluster's ledger. Start it with its own data_dir."
                    + " If that is lost, this node registers itself after you run on another node: starling cluster"
                    + " purge " + self);
            return NOTHING;
        }
        // In turn, because a member may be cut off from its leader.
        String contact = List.copyOf(members.keySet()).get(Math.floorMod(attempts++, members.size()));
        announce("SEEDS-REGISTERING | contact=" + contact);
        return calls.register(contact, false);
    }

    /** Only a node that ignores the seeds in the request answers NOT_INITIALIZED. */
    private static String obstacle(String seed, Throwable failure) {
        return failure instanceof ClusterException refusal && refusal.error() == ClusterError.NOT_INITIALIZED
                ? seed + " runs a version without cluster_seed_nodes: upgrade it, or run starling cluster init"
                : String.valueOf(failure.getMessage());
    }

    private void waiting(String why) {
        waitingFor = why;
        if (isNew(why)) {
            LOG.warn("SEEDS-WAITING | {}", why);
        }
    }

    private void announce(String line) {
        if (isNew(line)) {
            LOG.info(line);
        }
    }

    private boolean isNew(String line) {
        if (logged.size() >= MAX_LOGGED) {
            logged.clear();
        }
        return logged.add(line);
    }
}

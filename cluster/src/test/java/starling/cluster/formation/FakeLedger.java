package starling.cluster.formation;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import starling.cluster.ledger.Allegiance;
import starling.cluster.ledger.Formation;
import starling.cluster.ledger.Ledger;
import starling.cluster.ledger.LedgerState;
import starling.cluster.ledger.LedgerStatus;
import starling.cluster.ledger.RaftState;

/** A ledger that is what the test says; its entries cannot be changed through its methods. */
class FakeLedger implements Ledger {
    Optional<String> clusterId = Optional.of(Pings.CLUSTER);
    LedgerState state = LedgerState.EMPTY;
    boolean leads;
    long term = 1;
    long contactNanos = Long.MIN_VALUE;
    Optional<String> leader = Optional.empty();
    Optional<String> unansweredCaller = Optional.empty();
    /** As if nobody had led before it is noted. */
    Allegiance allegiance = new Allegiance(0);
    /** Of whose end it was told. */
    final BlockingQueue<String> dead = new LinkedBlockingQueue<>();
    /** One for each start that was asked for; it takes until the test completes it. */
    final Deque<CompletableFuture<Void>> starts = new ArrayDeque<>();

    @Override
    public Optional<String> clusterId() {
        return clusterId;
    }

    @Override
    public LedgerState state() {
        return state;
    }

    @Override
    public LedgerStatus status() {
        return new LedgerStatus(leads ? RaftState.LEADER : RaftState.FOLLOWER, term, 1, leader);
    }

    @Override
    public boolean isLeader() {
        return leads;
    }

    @Override
    public long majorityContactNanos() {
        return contactNanos;
    }

    @Override
    public CompletionStage<Void> create(String id, List<String> nodes) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Void> prepare(String id) {
        CompletableFuture<Void> start = new CompletableFuture<>();
        starts.add(start);
        return start.thenRun(() -> {
            if (clusterId.isPresent()) {
                throw new IllegalStateException("in a cluster already");
            }
            clusterId = Optional.of(id);
        });
    }

    @Override
    public CompletionStage<LedgerState> initialize(List<String> nodes, Instant at) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<LedgerState> register(String node, Instant at) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<LedgerState> purge(String node) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<LedgerState> form(Formation next) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long earlierLeaderNanos(long present) {
        return allegiance.earlierThanNanos(present);
    }

    @Override
    public void leaderDied(String node) {
        dead.add(node);
    }

    @Override
    public Optional<String> takeUnansweredCaller() {
        Optional<String> last = unansweredCaller;
        unansweredCaller = Optional.empty();
        return last;
    }

    @Override
    public void handOver() {
        leads = false;
    }

    @Override
    public void forget() {
        clusterId = Optional.empty();
    }

    @Override
    public void onChange(Consumer<LedgerState> listener) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void close() {
        // nothing runs
    }
}

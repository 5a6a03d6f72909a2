package starling.partition.simulation;

import static starling.partition.simulation.EventQueue.MILLI;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import starling.cluster.ledger.Allegiance;
import starling.cluster.ledger.Formation;
import starling.cluster.ledger.Ledger;
import starling.cluster.ledger.LedgerException;
import starling.cluster.ledger.LedgerState;
import starling.cluster.ledger.LedgerStatus;
import starling.cluster.ledger.LedgerTiming;
import starling.cluster.ledger.RaftState;
import starling.cluster.ledger.RegisteredNode;
import starling.partition.system.Testbed;

/** A model of the ledger on one node. Heartbeats cross the network; an election or a commit takes no time, and needs a majority in reach. */
final class RaftModel implements Ledger {
    private static final long ELECTION = LedgerTiming.STANDARD.electionMin().toNanos();
    private static final long TICK = 250 * MILLI;

    /** What outlives a process. */
    static final class Log {
        LedgerState state = LedgerState.EMPTY;
        Optional<String> clusterId = Optional.empty();
        long term;
    }

    private final SimulatedProcess process;
    private final SimulatedCluster cluster;
    private final Log log;
    private final String self;
    private final Allegiance allegiance;
    /** By follower, when the last heartbeat that it has answered was sent. */
    private final Map<Integer, Long> followed = new HashMap<>();
    private Optional<String> leader = Optional.empty();
    private boolean leads;
    private long electionNanos;
    private long leaderHeardNanos;
    private long ticks;

    RaftModel(SimulatedProcess process, Log log) {
        this.process = process;
        this.cluster = process.cluster;
        this.log = log;
        this.self = cluster.name(process.number);
        this.allegiance = new Allegiance(now());
        heardLeader();
        process.host.every(TICK, this::tick);
    }

    private long now() {
        return process.clocks().nanos();
    }

    private void heardLeader() {
        leaderHeardNanos = now();
        electionNanos = now() + cluster.queue.between(ELECTION, 2 * ELECTION);
    }

    private void tick() {
        if (leads && now() - majorityContactNanos() > 2 * ELECTION) {
            stepDown();
        } else if (leads && ticks++ % 2 == 0) {
            voters().filter(other -> other != this).forEach(this::heartbeat);
        } else if (!leads && now() >= electionNanos) {
            electionNanos = now() + cluster.queue.between(ELECTION, 2 * ELECTION);
            leader = Optional.empty();
            stand(ELECTION);
        }
    }

    private void stepDown() {
        leads = false;
        leader = Optional.empty();
        heardLeader();
    }

    /** The running ledgers of the registered nodes. */
    private Stream<RaftModel> voters() {
        return cluster.ledger.names().stream().flatMap(name -> cluster.process(Testbed.numberOf(name)).stream())
                .map(other -> other.raft).filter(other -> other.log.clusterId.isPresent());
    }

    private boolean reaches(RaftModel other) {
        return other.process.host.isRunning() && cluster.network.hasTcp(process.number, other.process.number);
    }

    private void heartbeat(RaftModel other) {
        long sent = now();
        long term = log.term;
        LedgerState state = log.state;
        allegiance.note(term, sent);
        cluster.network.sendOnce(process.number, other.process.number, other.process.host, () -> {
            long otherTerm = other.onHeartbeat(self, term, state);
            cluster.network.sendOnce(other.process.number, process.number, process.host, () -> {
                if (otherTerm > log.term) {
                    log.term = otherTerm;
                    stepDown();
                } else if (leads && otherTerm == term && log.term == term) {
                    followed.merge(other.process.number, sent, Math::max);
                }
            });
        });
    }

    private long onHeartbeat(String from, long term, LedgerState state) {
        if (term >= log.term && log.clusterId.isPresent()) {
            allegiance.note(term, now());
            log.term = term;
            log.state = state.revision() > log.state.revision() ? state : log.state;
            leads = false;
            leader = Optional.of(from);
            heardLeader();
        }
        return log.term;
    }

    /** @param silenceNanos a node votes only if it has not heard a leader for so long */
    private void stand(long silenceNanos) {
        List<RaftModel> votes = voters().filter(other -> other == this
                || (reaches(other) && !other.leads && other.now() - other.leaderHeardNanos >= silenceNanos)).toList();
        if (votes.contains(this) && votes.size() >= cluster.ledger.majority()) {
            long term = 1 + votes.stream().mapToLong(voter -> voter.log.term).max().orElseThrow();
            votes.forEach(voter -> voter.log.term = term);
            votes.forEach(RaftModel::heardLeader);
            leads = true;
            leader = Optional.of(self);
            log.state = cluster.ledger;
            followed.clear();
            votes.stream().filter(voter -> voter != this).forEach(voter -> followed.put(voter.process.number, now()));
            ticks = 0;
            tick();
        }
    }

    @Override
    public void leaderDied(String node) {
        process.host.post(cluster.queue.between(10 * MILLI, 200 * MILLI), () -> {
            if (leader.equals(Optional.of(node))) {
                stand(0);
            }
        });
    }

    @Override
    public long majorityContactNanos() {
        return !leads
                ? Long.MIN_VALUE
                : Stream.concat(Stream.of(now()), followed.values().stream()).sorted(Comparator.reverseOrder())
                        .skip(log.state.majority() - 1).findFirst().orElse(now() - 3 * ELECTION);
    }

    private CompletionStage<LedgerState> commit(Stream<String> names, Formation formation) {
        if (!leads || voters().filter(other -> reaches(other) && other.log.term <= log.term).count() < log.state
                .majority()) {
            return CompletableFuture
                    .failedFuture(new LedgerException(LedgerException.Reason.NO_MAJORITY, "no majority"));
        }
        cluster.ledger = new LedgerState(log.state.clusterId(), log.state.revision() + 1,
                names.map(name -> new RegisteredNode(name, Instant.EPOCH)).toList(), formation);
        log.state = cluster.ledger;
        followed.keySet().removeIf(node -> !log.state.contains(cluster.name(node)));
        voters().filter(other -> other != this).forEach(this::heartbeat);
        return CompletableFuture.completedFuture(log.state);
    }

    @Override
    public CompletionStage<LedgerState> form(Formation next) {
        return commit(log.state.names().stream(), next);
    }

    @Override
    public CompletionStage<LedgerState> register(String node, Instant at) {
        followed.put(Testbed.numberOf(node), now());
        return commit(Stream.concat(log.state.names().stream(), Stream.of(node)), log.state.formation());
    }

    @Override
    public CompletionStage<LedgerState> purge(String node) {
        return commit(log.state.names().stream().filter(name -> !name.equals(node)), log.state.formation());
    }

    @Override
    public CompletionStage<Void> prepare(String clusterId) {
        log.clusterId = Optional.of(clusterId);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void forget() {
        log.clusterId = Optional.empty();
        log.state = LedgerState.EMPTY;
        log.term = 0;
        stepDown();
    }

    @Override
    public Optional<String> clusterId() {
        return log.clusterId;
    }

    @Override
    public LedgerState state() {
        return log.state;
    }

    @Override
    public LedgerStatus status() {
        return log.clusterId.isEmpty()
                ? LedgerStatus.NONE
                : new LedgerStatus(leads ? RaftState.LEADER : RaftState.FOLLOWER, log.term, log.state.revision(),
                        leader);
    }

    @Override
    public boolean isLeader() {
        return leads;
    }

    @Override
    public long earlierLeaderNanos(long term) {
        return allegiance.earlierThanNanos(term);
    }

    @Override
    public Optional<String> takeUnansweredCaller() {
        return Optional.empty();
    }

    @Override
    public CompletionStage<Void> create(String clusterId, List<String> nodes) {
        throw new UnsupportedOperationException("the simulated cluster is initialized already");
    }

    @Override
    public CompletionStage<LedgerState> initialize(List<String> nodes, Instant at) {
        throw new UnsupportedOperationException("the simulated cluster is initialized already");
    }

    @Override
    public void onChange(Consumer<LedgerState> listener) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void handOver() {
        stepDown();
    }

    @Override
    public void close() {
        stepDown();
    }
}

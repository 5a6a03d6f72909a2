package starling.cluster.formation;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.cluster.ledger.Formation;
import starling.cluster.ledger.Ledger;
import starling.cluster.ledger.LedgerState;
import starling.cluster.link.ContactThreads;
import starling.cluster.link.LinkService;
import starling.cluster.link.NodeLink;
import starling.cluster.node.NodeName;
import starling.cluster.node.NodeStatus;
import starling.media.port.Clocks;

/**
 * Keeps one node a member of its cluster: puts {@link NodeDuty}, {@link LeaderDuty} and the operator's calls on a thread,
 * a link and a ledger. Everything happens on that thread; the public methods may be called from any.
 */
public final class MembershipKeeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipKeeper.class);
    private static final long FIRST_BACK_OFF_NANOS = Duration.ofMillis(500).toNanos();
    private static final long LAST_BACK_OFF_NANOS = Duration.ofSeconds(10).toNanos();

    private static final long HANG_NANOS = Duration.ofSeconds(2).toNanos();
    /** A process has read its backlog by then. */
    private static final long WAKING_NANOS = Duration.ofSeconds(10).toNanos();

    private final NodeName self;
    private final NodeLink link;
    private final Ledger ledger;
    private final ClusteredHalf half;
    private final FormationTimes times;
    private final Clocks clocks;
    private final RandomGenerator random;
    private final ScheduledExecutorService loop;
    private final ExecutorService blocking;
    private final NodeDuty node;
    private final LeaderDuty leader;
    private final Asking asking;
    private final Enrolment enrolment;
    private final Registrar registrar;
    private final OperatorCalls calls;
    private final RequestDesk desk;
    private final SeedJoin seedJoin;
    private final MissingLedger missingLedger;
    private final Company company;
    private final MembershipLog log = new MembershipLog();

    private volatile boolean enrolled;
    private volatile boolean joining;
    private volatile boolean retired;
    private volatile LedgerState state = LedgerState.EMPTY;
    private volatile Optional<String> joinAdvice = Optional.empty();
    private volatile long tickedNanos;
    private volatile long awakeNanos;
    private final long startedNanos;
    private long nextPingNanos;
    private long notBeforeNanos;
    private long backOffNanos = FIRST_BACK_OFF_NANOS;
    private List<Long> reportedDead = List.of();
    private boolean forming;
    private boolean forgetting;
    private Runnable forgotten = () -> {};

    /** @param ledger of this node, opened; stays the caller's */
    public MembershipKeeper(NodeName self, boolean temporary, Seeds seeds, NodeLink link, Ledger ledger,
            ClusteredHalf half, FormationTimes times, Clocks clocks, RandomGenerator random) {
        this.loop = clocks.timers().thread(ContactThreads.named("membership"));
        this.blocking = clocks.timers().thread(ContactThreads.named("membership-files"));
        this.self = self;
        this.link = link;
        this.ledger = ledger;
        this.half = half;
        this.times = times;
        this.clocks = clocks;
        this.random = random;
        RunningRequests requests = new RunningRequests(loop);
        node = new NodeDuty(self.value(), link.incarnation(), temporary, ledger, times);
        leader = new LeaderDuty(ledger, self, times);
        asking = new Asking(link, loop, clocks.monotonic());
        enrolment = new Enrolment(self, temporary, ledger, requests, blocking, clocks.ofDay(), now());
        registrar = new Registrar(ledger, leader, asking, requests, loop, clocks.ofDay());
        calls = new OperatorCalls(self, temporary, asking, enrolment, node, half, loop, clocks, random);
        desk = new RequestDesk(self, temporary, node, leader, registrar, enrolment, half, this::serves,
                clocks.monotonic());
        seedJoin = new SeedJoin(self.value(), seeds, asking, calls, enrolment, desk::isEnrolled, blocking,
                clocks.monotonic());
        missingLedger = new MissingLedger(self.value(), ledger, asking, seedJoin::isFree, seedJoin::registersItself,
                now());
        company = new Company(times.pings().answerNanos());
        startedNanos = now();
        tickedNanos = startedNanos;
        awakeNanos = startedNanos;
        notBeforeNanos = startedNanos;
        nextPingNanos = startedNanos;
    }

    /** Before {@link #start}: is called when this node learns that it was purged. */
    public void whenForgotten(Runnable listener) {
        forgotten = listener;
    }

    /** Begins. */
    public void start() {
        link.serve(LinkService.MEMBERSHIP, this::onRequest);
        link.whenDead((dead, process) -> run(() -> onDeath(dead.value(), process)));
        enrolled = desk.isEnrolled();
        loop.scheduleWithFixedDelay(this::tick, 0, times.pings().turnNanos(), TimeUnit.NANOSECONDS);
    }

    /** Whether this node is in contact with the majority of the registered nodes, at this moment. */
    public boolean hasMajority() {
        return node.majority().held(clocks.nanos());
    }

    /** Whether this process has just woken from a hang. Other threads may ask before this one has run again. */
    public boolean hasHung() {
        return now() - tickedNanos > HANG_NANOS || now() - awakeNanos < 0;
    }

    /** Whether this node may take newcomers, at this moment: it has the majority and counts as a member. */
    public boolean serves() {
        return node.serves(half.state(), clocks.nanos());
    }

    /**
     * Whether it will probably do so again soon: it did until a moment ago, and the nodes are there that this takes; or it has been a
     * member before and just started, as they may have.
     */
    public boolean returnsWithin(long nanos) {
        long now = clocks.nanos();
        return node.serving().heldWithin(nanos, now) && (hasMajority() || isInCompany())
                || enrolled && now - startedNanos < nanos;
    }

    /** Says nothing while the majority is there: who does not lead asks the leader alone, and does not learn that the others are back. */
    private boolean isInCompany() {
        LedgerState known = state;
        return company.suffices(known.names(), known.majority(), self.value(),
                name -> link.silentNanos(new NodeName(name)));
    }

    /** Whether the process that had this membership has ended. Another process may be at its address by now. */
    public CompletionStage<Boolean> hasExited(NodeName name, long membership) {
        CompletableFuture<Boolean> proved = new CompletableFuture<>();
        long deadlineNanos = now() + times.pings().freshNanos();
        run(() -> awaitProof(membership, deadlineNanos, proved));
        CompletionStage<Boolean> refused = link.refuses(name);
        refused.thenAccept(gone -> {
            if (gone) {
                proved.complete(true);
            }
        });
        return proved.thenCompose(gone -> gone ? proved : refused);
    }

    /** A removal can arrive by gossip before the leader's next answer brings the proof. */
    private void awaitProof(long membership, long deadlineNanos, CompletableFuture<Boolean> proved) {
        boolean dead = reportedDead.contains(membership) || !leader.dead(List.of(membership)).isEmpty();
        if (dead || now() - deadlineNanos >= 0) {
            proved.complete(dead);
        } else {
            var unused = loop.schedule(() -> awaitProof(membership, deadlineNanos, proved), times.pings().turnNanos(),
                    TimeUnit.NANOSECONDS);
        }
    }

    /** Whether this node belongs to a cluster. */
    public boolean isInCluster() {
        return enrolled;
    }

    /** The registered nodes and the formation, as far as this node knows; empty in no cluster. */
    public LedgerState state() {
        return enrolled ? state : LedgerState.EMPTY;
    }

    /** Where this node stands with its cluster while it runs. */
    public NodeStatus.State standing() {
        if (!enrolled) {
            return joining ? NodeStatus.State.JOINING : NodeStatus.State.NOT_INITIALIZED;
        }
        if (!hasMajority()) {
            return NodeStatus.State.NO_MAJORITY;
        }
        return serves() ? NodeStatus.State.READY : NodeStatus.State.JOINING;
    }

    /** What an operator can do about the {@link #standing}; empty if the node serves or is about to. */
    public Optional<String> advice() {
        return switch (standing()) {
            case NOT_INITIALIZED -> joinAdvice;
            case NO_MAJORITY -> Optional.of(Remedies.NO_MAJORITY);
            default -> Optional.empty();
        };
    }

    public CompletionStage<Void> initCluster(List<String> names) {
        return Remedies.append(onLoop(() -> calls.init(names)), Remedies::ofInit);
    }

    public CompletionStage<Void> registerNode(String contact) {
        return Remedies.append(onLoop(() -> calls.register(contact, desk.isEnrolled())),
                error -> Remedies.ofRegister(error, self.value(), contact, state().contains(contact)));
    }

    /** Completes with the registered nodes that remain. */
    public CompletionStage<List<String>> purgeNode(String name, boolean force) {
        return Remedies.append(onLoop(() -> calls.purge(name, force)), Remedies::ofPurge);
    }

    /** Changes nothing any more: this node is leaving. It still answers, and still tells how it is. */
    public void retire() {
        retired = true;
    }

    /** Ends; the link and the ledger stay. */
    @Override
    public void close() {
        loop.shutdownNow();
        blocking.shutdownNow();
    }

    private <T> CompletionStage<T> onLoop(Supplier<CompletionStage<T>> call) {
        return CompletableFuture.supplyAsync(call, loop).thenCompose(stage -> stage).thenApplyAsync(result -> {
            publish();
            return result;
        }, loop);
    }

    /** Makes the state visible to other threads: at each tick, and before an operator's call returns. */
    private void publish() {
        enrolled = desk.isEnrolled();
        joining = enrolment.reserved();
        state = node.state();
        joinAdvice = enrolled ? Optional.empty() : Optional.of(missingLedger.advice().orElseGet(seedJoin::advice));
    }

    /** On a thread of the link. */
    private CompletionStage<byte[]> onRequest(NodeName from, byte[] bytes) {
        MembershipMessage message = MembershipCodec.decode(bytes)
                .orElseThrow(() -> new IllegalArgumentException("not a message of this release"));
        try {
            return CompletableFuture.supplyAsync(() -> MembershipCodec.encode(answer(from, message)), loop);
        } catch (RejectedExecutionException e) { // closed before the link is: the others have not heard of it yet
            return CompletableFuture.failedFuture(e);
        }
    }

    private MembershipMessage answer(NodeName from, MembershipMessage message) {
        return message instanceof Request.Look look && !look.seeds().isEmpty() && !desk.isEnrolled()
                ? seedJoin.consent(look.seeds())
                : desk.answer(from, message);
    }

    private void tick() {
        try {
            long now = now();
            if (now - tickedNanos > HANG_NANOS) {
                awakeNanos = now + WAKING_NANOS;
            }
            tickedNanos = now;
            leader.look(now);
            leader.missing(now).forEach(this::askMachine);
            enrolment.tick(now);
            if (node.hasNews(half.state())) {
                nextPingNanos = now;
            }
            if (now - nextPingNanos >= 0 && node.clusterId().isPresent()) {
                nextPingNanos = now + node.pingNanos(half.state());
                ping();
            }
            if (!retired) {
                removeDead();
                seedJoin.tick(now);
                missingLedger.tick(now);
                form(leader.nextFormation(now));
                take(node.next(half.state(), now - notBeforeNanos >= 0, now));
            }
            publish();
            if (!retired) { // what a leaving node loses is no news
                log.note(enrolled, hasMajority(), serves(), state);
            }
        } catch (RuntimeException e) { // the next tick must come
            LOG.error("MEMBERSHIP-FAULT | please report", e);
        }
    }

    private void askMachine(String name) {
        link.reaches(new NodeName(name)).whenComplete(
                (taken, failure) -> run(() -> leader.machineAnswered(name, failure == null && taken)));
    }

    /** What waits for silence otherwise is done at once: the removal, and the election of another leader. */
    private void onDeath(String name, long process) {
        leader.died(process);
        removeDead();
        if (node.target().equals(Optional.of(name))) {
            node.onSilence(name);
        }
        ledger.leaderDied(name);
        nextPingNanos = now();
    }

    private void removeDead() {
        List<Long> dead = node.removable(half.state(), leader::dead, now());
        if (!dead.isEmpty()) {
            half.down(dead, dead);
        }
        log.removalDelayed(node.removalObstacle());
    }

    private void ping() {
        long asked = now();
        String target = node.target().orElse("");
        if (target.isEmpty()) {
            return;
        }
        Ping ping = node.ping(half.state(), asked);
        if (target.equals(self.value())) {
            onAnswer(target, leader.answer(ping, registrar::registers, asked), asked);
            return;
        }
        link.ask(new NodeName(target), LinkService.MEMBERSHIP, MembershipCodec.encode(ping),
                Duration.ofNanos(times.pings().answerNanos())).whenComplete((bytes, failure) -> run(() -> {
                    if (!node.clusterId().equals(Optional.of(ping.clusterId()))) {
                        return; // this node has left that cluster meanwhile
                    }
                    if (failure == null) {
                        MembershipCodec.decode(bytes, PingAnswer.class).ifPresentOrElse(
                                answer -> onAnswer(target, answer, asked), () -> node.onSilence(target));
                    } else {
                        node.onSilence(target);
                        log.silence(target, failure);
                    }
                }));
    }

    private void onAnswer(String target, PingAnswer answer, long asked) {
        long now = now();
        node.onAnswer(target, answer, half.state(), asked, now);
        log.verdict(target, answer.verdict());
        leader.follow(answer.by());
        reportedDead = answer.picture().dead();
        List<Long> down = answer.picture().down();
        // The successor of who has answered may have let the same member serve again.
        boolean isDeposed = answer.term() < ledger.status().term();
        if (!down.isEmpty() && !isDeposed && now - asked < times.contact().leaseNanos()) {
            half.down(down, leader.dead(down));
        }
    }

    private void form(OptionalLong number) {
        if (number.isEmpty() || forming) {
            return;
        }
        forming = true;
        ledger.form(new Formation(number.getAsLong(), self.value())).whenComplete((agreed, failure) -> run(() -> {
            forming = false;
            if (failure == null) {
                LOG.info("FORMATION | number={} founder={} nodes={}", number.getAsLong(), self, agreed.names());
                node.found(number.getAsLong());
                ping();
            } else {
                LOG.warn("FORMATION-FAILED | number={}: {}", number.getAsLong(), failure.getMessage());
            }
        }));
    }

    private void take(Step step) {
        if (step instanceof Step.Launch launch) {
            half.launch(launch.formation());
            notBeforeNanos = now() + backOffNanos + random.nextLong(backOffNanos / 2);
            backOffNanos = Math.min(2 * backOffNanos, LAST_BACK_OFF_NANOS);
        } else if (step instanceof Step.Found) {
            half.found();
        } else if (step instanceof Step.Join join) {
            half.join(join.nodes());
        } else if (step instanceof Step.Leave leave) {
            LOG.warn("REJOINING | {}: established connections go on, newcomers are refused", leave.reason());
            half.leave();
        } else if (step instanceof Step.Withdraw) {
            half.withdraw();
        } else if (step instanceof Step.Forget) {
            forget();
        }
        if (half.state().member()) {
            backOffNanos = FIRST_BACK_OFF_NANOS;
        }
    }

    private void forget() {
        if (forgetting || enrolment.reserved()) {
            return;
        }
        forgetting = true;
        LOG.warn("UNREGISTERED | the majority has no node {}: it was purged. Its ledger is moved aside; register it to"
                + " use it again", self);
        forgotten.run();
        half.leave();
        CompletableFuture.runAsync(ledger::forget, blocking).whenComplete((done, failure) -> run(() -> {
            forgetting = false;
            node.forget();
            enrolment.forget();
        }));
    }

    private void run(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug("an answer came after the end");
        }
    }

    private long now() {
        return clocks.nanos();
    }
}

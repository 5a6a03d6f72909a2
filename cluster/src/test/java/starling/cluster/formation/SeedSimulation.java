package starling.cluster.formation;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import starling.cluster.ledger.Formation;
import starling.cluster.ledger.LedgerState;
import starling.cluster.ledger.RegisteredNode;
import starling.cluster.link.LinkException;
import starling.cluster.link.LinkService;
import starling.cluster.node.NodeName;
import starling.media.port.Clocks;
import starling.media.port.Timers;

/** Real {@link MembershipKeeper}s in virtual time. The network and Raft are models, and there is no Akka cluster. */
final class SeedSimulation {
    private record Event(long millis, long order, Runnable task) {}

    final Random random;
    private final Queue<Event> events = new PriorityBlockingQueue<>(64,
            Comparator.comparingLong(Event::millis).thenComparingLong(Event::order));
    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final Map<String, Group> groups = new LinkedHashMap<>();
    private long millis;
    private long order;

    SeedSimulation(long seed) {
        random = new Random(seed);
        new Loop().scheduleWithFixedDelay(() -> groups.values().forEach(Group::replicate), 0, 200,
                TimeUnit.MILLISECONDS);
    }

    Node node(String name, List<String> seeds) {
        return nodes.computeIfAbsent(name, absent -> new Node(name, seeds));
    }

    /** The registered nodes of each cluster that was ever founded. */
    List<List<String>> clusters() {
        return groups.values().stream().map(group -> group.state.names()).filter(names -> !names.isEmpty()).toList();
    }

    void run(long forMillis) {
        long end = millis + forMillis;
        while (events.element().millis() <= end) {
            Event next = events.remove();
            millis = next.millis();
            next.task().run();
        }
        millis = end;
    }

    void after(long delayMillis, Runnable task) {
        events.add(new Event(millis + delayMillis, order++, task));
    }

    final class Node {
        final String name;
        List<String> seeds;
        boolean temporary;
        boolean cut;
        /** What this node makes of a request; null if it is lost. */
        UnaryOperator<MembershipMessage> receives = message -> message;
        MembershipKeeper keeper;
        private Disk disk = new Disk(this);
        private Loop loop = new Loop();
        private Link link;

        private Node(String name, List<String> seeds) {
            this.name = name;
            this.seeds = seeds;
        }

        /** Kills a running process first. */
        void start() {
            kill();
            loop = new Loop();
            link = new Link(this);
            keeper = new MembershipKeeper(new NodeName(name), temporary,
                    new Seeds(seeds, disk.joined, () -> disk.joined = true), link, disk,
                    new MembershipKeeperTest.NoHalf(), MembershipKeeperTest.TIMES,
                    new Clocks(() -> millis * 1_000_000, () -> Instant.EPOCH, loop), random);
            keeper.start();
        }

        void kill() {
            loop.shutdownNow();
            link = null;
            disk.leads = false;
        }

        void loseDisk() {
            disk = new Disk(this);
            start();
        }

        /** A Raft request of that node arrives, although no ledger runs here. */
        void calledBy(Node other) {
            disk.unansweredCaller = Optional.of(other.name);
        }

        boolean online() {
            return link != null && !cut;
        }
    }

    /** A Raft group: it has a leader while a majority is online, and followers apply its state some time later. */
    private final class Group {
        private final Set<Disk> voters = new HashSet<>();
        private LedgerState state = LedgerState.EMPTY;
        private int size;
        private Disk leader;

        void replicate() {
            List<Disk> online = nodes.values().stream().filter(Node::online).map(node -> node.disk)
                    .filter(voters::contains).toList();
            voters.forEach(voter -> voter.leads = false);
            if (!online.isEmpty()) { // as leader or as candidate, it calls all registered nodes
                state.names().stream().map(nodes::get).filter(node -> node.online() && node.disk.clusterId.isEmpty())
                        .forEach(node -> node.disk.unansweredCaller = Optional.of(online.get(0).node.name));
            }
            if (2 * online.size() > size) {
                leader = online.contains(leader) ? leader : online.get(random.nextInt(online.size()));
                leader.leads = true;
                leader.contactNanos = millis * 1_000_000;
                for (Disk voter : online) {
                    voter.leader = Optional.of(leader.node.name);
                    voter.state = voter.leads || random.nextBoolean() ? state : voter.state;
                }
            } else {
                online.forEach(voter -> voter.leader = Optional.empty());
            }
        }
    }

    private final class Disk extends FakeLedger {
        private final Node node;
        private Group group = new Group();
        private boolean joined;

        Disk(Node node) {
            this.node = node;
            clusterId = Optional.empty();
        }

        @Override
        public CompletionStage<Void> create(String id, List<String> names) {
            return prepare(id).thenRun(() -> {
                group.size = names.size();
                group.voters.add(this);
            });
        }

        @Override
        public CompletionStage<Void> prepare(String id) {
            clusterId = Optional.of(id);
            group = groups.computeIfAbsent(id, absent -> new Group());
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public CompletionStage<LedgerState> initialize(List<String> names, Instant at) {
            return commit(names.stream());
        }

        @Override
        public CompletionStage<LedgerState> register(String name, Instant at) {
            if (!nodes.get(name).disk.clusterId.equals(clusterId)) {
                return CompletableFuture.failedFuture(new IllegalStateException("not prepared"));
            }
            group.voters.add(nodes.get(name).disk);
            return commit(Stream.concat(group.state.names().stream(), Stream.of(name)));
        }

        @Override
        public CompletionStage<LedgerState> purge(String name) {
            group.voters.remove(nodes.get(name).disk);
            nodes.get(name).disk.leads = false;
            return commit(group.state.names().stream().filter(other -> !other.equals(name)));
        }

        private CompletionStage<LedgerState> commit(Stream<String> names) {
            state = new LedgerState(clusterId.orElseThrow(), group.state.revision() + 1,
                    names.distinct().map(name -> new RegisteredNode(name, Instant.EPOCH)).toList(), Formation.NONE);
            group.state = state;
            group.size = state.nodes().size();
            return CompletableFuture.completedFuture(state);
        }

        @Override
        public CompletionStage<LedgerState> form(Formation next) {
            return new CompletableFuture<>();
        }

        @Override
        public void forget() {
            super.forget();
            group.voters.remove(this);
            state = LedgerState.EMPTY;
            leader = Optional.empty();
            leads = false;
        }
    }

    private final class Link extends MembershipKeeperTest.SilentLink {
        private final Node from;

        Link(Node from) {
            this.from = from;
        }

        @Override
        public CompletionStage<byte[]> ask(NodeName name, LinkService service, byte[] request, Duration timeout) {
            Node to = nodes.get(name.value());
            CompletableFuture<byte[]> answer = new CompletableFuture<>();
            send(to, () -> MembershipCodec.decode(request).map(to.receives)
                    .ifPresent(
                            message -> to.link.handler.handle(new NodeName(from.name), MembershipCodec.encode(message))
                                    .thenAccept(bytes -> send(to, () -> answer.complete(bytes)))));
            after(timeout.toMillis(), () -> {
                if (!answer.isDone()) {
                    answer.completeExceptionally(new LinkException(LinkException.Reason.TIMEOUT, "timeout"));
                }
            });
            return answer;
        }

        private void send(Node peer, Runnable arrival) {
            after(random.nextInt(150), () -> {
                if (from.online() && peer.online()) {
                    arrival.run();
                }
            });
        }
    }

    /** Starts no thread. The keeper uses none of the futures. */
    private final class Loop extends ScheduledThreadPoolExecutor implements Timers {
        Loop() {
            super(0);
        }

        @Override
        public ScheduledThreadPoolExecutor thread(ThreadFactory factory) {
            return this;
        }

        @Override
        public Executor background() {
            return this;
        }

        @Override
        public Executor delayed(Duration delay, Executor executor) {
            return task -> schedule(() -> executor.execute(task), delay.toMillis(), TimeUnit.MILLISECONDS);
        }

        @Override
        public <T> CompletableFuture<T> orTimeout(CompletableFuture<T> future, Duration timeout) {
            after(timeout, () -> future.completeExceptionally(new TimeoutException()));
            return future;
        }

        @Override
        public <T> CompletableFuture<T> completeOnTimeout(CompletableFuture<T> future, T value, Duration timeout) {
            after(timeout, () -> future.complete(value));
            return future;
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            SeedSimulation.this.after(unit.toMillis(delay), () -> {
                if (!isShutdown()) {
                    task.run();
                }
            });
            return null;
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long first, long delay, TimeUnit unit) {
            return schedule(() -> {
                task.run();
                scheduleWithFixedDelay(task, delay, delay, unit);
            }, first, unit);
        }
    }
}

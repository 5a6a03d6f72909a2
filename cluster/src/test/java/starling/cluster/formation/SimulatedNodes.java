package starling.cluster.formation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import starling.cluster.ledger.Allegiance;
import starling.cluster.ledger.Formation;
import starling.cluster.ledger.LedgerState;
import starling.cluster.node.NodeName;
import starling.core.settings.ClusterFailureSettings;
import starling.core.settings.MinorityConnections;

/**
 * Nodes that keep their membership in virtual time: what decides about it is real, the ledger's consensus and the cluster of actor
 * systems are a few rules. Nodes are cut off, stand still, die and start again.
 */
final class SimulatedNodes {
    static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;
    static final FormationTimes TIMES = FormationTimes.of(new ClusterFailureSettings(Duration.ofSeconds(4),
            Duration.ofSeconds(3), MinorityConnections.KEEP, false));
    private static final long STEP = 25 * MILLI;
    private static final long TICK = TIMES.pings().pingNanos() / 4;
    private static final long HEARTBEAT = 500 * MILLI;
    private static final long LAUNCH = 1_000 * MILLI;
    private static final long ELECTION = 1_000 * MILLI;

    final Random random;
    final List<Node> nodes = new ArrayList<>();
    /** Pairs of numbers between which nothing gets through. */
    final Set<List<Integer>> cuts = new HashSet<>();
    /** Told of each removal: by whom, and which membership. From now on its channels may be somebody else's. */
    BiConsumer<Node, Long> removal = (by, incarnation) -> {};
    long now;
    /** Whose each membership is. */
    private final Map<Long, Node> owners = new HashMap<>();
    /** When the last message from one node to another arrives. */
    private final Map<List<Integer>, Long> arrivals = new HashMap<>();
    private long order;
    private long lastNumber = 100;
    private LedgerState agreed;
    private final PriorityQueue<Event> events = new PriorityQueue<>(
            Comparator.comparingLong(Event::atNanos).thenComparingLong(Event::order));

    private record Event(long atNanos, long order, Runnable task) {}

    /** One node, through all lives of its process. */
    final class Node {
        final int number;
        FakeLedger ledger;
        NodeDuty duty;
        LeaderDuty leader;
        boolean running;
        boolean paused;
        long process;
        long incarnation;
        private HalfState.Phase phase;
        private long formation;
        private final Set<Long> members = new HashSet<>();
        /** Down, as Akka calls it; removed when all members that are left have heard of it. */
        private final Set<Long> down = new HashSet<>();
        private final Set<Long> removed = new HashSet<>();
        private final List<Runnable> unread = new ArrayList<>();
        private final Map<Integer, Long> seen = new HashMap<>();
        private final Map<Integer, Long> followed = new HashMap<>();
        private long leaderHeard;
        private long patience;
        private long nextPing;
        private long nextTick;
        private long nextHeartbeat;

        Node(int number) {
            this.number = number;
        }

        String name() {
            return Pings.name(number);
        }

        boolean acts() {
            return running && !paused;
        }

        void start() {
            long term = ledger == null ? 0 : ledger.term;
            ledger = new FakeLedger();
            ledger.term = term;
            ledger.state = agreed;
            ledger.allegiance = new Allegiance(now);
            process = ++lastNumber;
            duty = new NodeDuty(name(), process, false, ledger, TIMES);
            leader = new LeaderDuty(ledger, new NodeName(name()), TIMES);
            running = true;
            paused = false;
            leaderHeard = now;
            patience = ELECTION + random.nextLong(ELECTION);
            nextPing = now;
            nextTick = now;
            seen.clear();
            unread.clear();
            followed.clear();
            end();
        }

        HalfState half() {
            List<ViewedMember> viewed = new ArrayList<>();
            for (Node other : nodes) {
                boolean reachable = now - seen.getOrDefault(other.number, now) < TIMES.removal().detectionNanos();
                members.stream().filter(each -> owners.get(each) == other && !down.contains(each)).sorted()
                        .forEach(each -> viewed.add(new ViewedMember(other.name(), each, true, reachable)));
            }
            return new HalfState(phase, formation, incarnation, viewed);
        }

        boolean serves() {
            return running && duty.serves(half(), now);
        }

        private void end() {
            phase = HalfState.Phase.NONE;
            formation = 0;
            incarnation = 0;
            members.clear();
            down.clear();
            removed.clear();
        }

        private void act() {
            List<Runnable> read = List.copyOf(unread);
            unread.clear();
            read.forEach(Runnable::run);
            consent();
            if (now - nextTick < 0) {
                return;
            }
            nextTick = now + TICK;
            nodes.stream().filter(other -> connected(this, other)).forEach(other -> {
                seen.put(other.number, now);
                if (sees(other) && other.sees(this)) {
                    gossip(other);
                }
            });
            converge();
            leader.look(now);
            leader.missing(now).forEach(this::askMachine);
            if (duty.hasNews(half()) || now - nextPing >= 0) {
                nextPing = now + duty.pingNanos(half());
                ping();
            }
            leader.nextFormation(now).ifPresent(next -> {
                agreed = new LedgerState(Pings.CLUSTER, agreed.revision() + 1, agreed.nodes(),
                        new Formation(next, name()));
                ledger.state = agreed;
                duty.found(next);
            });
            down.addAll(duty.removable(half(), leader::dead, now));
            take(duty.next(half(), true, now));
        }

        private void take(Step step) {
            if (step instanceof Step.Launch launch) {
                end();
                formation = launch.formation();
                phase = HalfState.Phase.STARTING;
                long starting = process;
                after(LAUNCH + random.nextLong(LAUNCH), () -> {
                    if (starting == process && phase == HalfState.Phase.STARTING) {
                        incarnation = ++lastNumber;
                        owners.put(incarnation, this);
                        phase = HalfState.Phase.OUTSIDE;
                    }
                });
            } else if (step instanceof Step.Found) {
                phase = HalfState.Phase.MEMBER;
                members.add(incarnation);
            } else if (step instanceof Step.Join join) {
                nodes.stream().filter(other -> join.nodes().contains(other.name()) && connected(this, other)
                        && other.phase == HalfState.Phase.MEMBER && other.formation == formation).findFirst()
                        .ifPresent(entrance -> {
                            phase = HalfState.Phase.MEMBER;
                            entrance.members.add(incarnation);
                            // It is a full member only when all know it.
                            nodes.stream().filter(other -> connected(entrance, other) && entrance.sees(other))
                                    .forEach(entrance::gossip);
                        });
            } else if (step instanceof Step.Leave || step instanceof Step.Withdraw) {
                end();
            }
        }

        private boolean sees(Node other) {
            return phase == HalfState.Phase.MEMBER && members.contains(other.incarnation)
                    && !down.contains(other.incarnation);
        }

        private void gossip(Node other) {
            members.addAll(other.members);
            down.addAll(other.down);
            other.members.addAll(members);
            other.down.addAll(down);
            List.of(this, other).forEach(Node::endIfDown);
        }

        private void endIfDown() {
            if (down.contains(incarnation)) {
                end();
            }
        }

        private void converge() {
            Set<Long> left = new HashSet<>(members);
            left.removeAll(down);
            boolean agreed = left.stream().map(owners::get)
                    .allMatch(other -> other == this || connected(this, other) && other.down.containsAll(down));
            if (agreed && !left.isEmpty()) {
                down.stream().filter(removed::add).forEach(each -> removal.accept(this, each));
            }
        }

        private void ping() {
            long asked = now;
            String target = duty.target().orElse("");
            Ping ping = duty.ping(half(), now);
            if (target.equals(name())) {
                answered(target, leader.answer(ping, name -> false, now), asked, process);
                return;
            }
            nodes.stream().filter(other -> other.name().equals(target)).findAny().ifPresent(other -> {
                long asking = process;
                send(this, other, () -> {
                    PingAnswer answer = other.leader.answer(ping, name -> false, now);
                    send(other, this, () -> answered(target, answer, asked, asking), () -> {});
                }, () -> after(TIMES.pings().answerNanos(), () -> {
                    if (acts()) {
                        duty.onSilence(target);
                    }
                }));
            });
        }

        private void askMachine(String name) {
            Node other = nodes.stream().filter(each -> each.name().equals(name)).findAny().orElseThrow();
            boolean taken = other.running && !isCut(this, other);
            long asking = process;
            after(taken ? MILLI : SECOND, () -> {
                if (asking == process) {
                    leader.machineAnswered(name, taken);
                }
            });
        }

        private void answered(String target, PingAnswer answer, long asked, long asking) {
            if (asking != process) {
                return;
            }
            duty.onAnswer(target, answer, half(), asked, now);
            leader.follow(answer.by());
            if (answer.term() >= ledger.term && now - asked < TIMES.contact().leaseNanos()
                    && phase == HalfState.Phase.MEMBER) {
                answer.picture().down().stream()
                        .filter(each -> each != incarnation && members.contains(each) && down.add(each))
                        .map(owners::get).filter(gone -> connected(this, gone)).forEach(gone -> {
                            gone.down.addAll(down);
                            gone.endIfDown();
                        });
            }
        }

        /** The process of a node that this one was linked to has ended. */
        void hear(Node dead, long ended) {
            leader.died(ended);
            down.addAll(duty.removable(half(), leader::dead, now));
            if (duty.target().equals(Optional.of(dead.name()))) {
                duty.onSilence(dead.name());
            }
            if (!ledger.leads && ledger.leader.equals(Optional.of(dead.name()))) {
                stand(0);
            }
            nextPing = now;
        }

        private void consent() {
            if (ledger.leads) {
                lead();
            } else if (now - leaderHeard > patience) {
                leaderHeard = now - ELECTION;
                patience = ELECTION + random.nextLong(ELECTION);
                stand(ELECTION);
            }
        }

        private void lead() {
            List<Long> times = new ArrayList<>(List.of(now));
            times.addAll(followed.values());
            times.sort(Comparator.reverseOrder());
            int needed = agreed.majority();
            ledger.contactNanos = times.size() < needed ? Long.MIN_VALUE : times.get(needed - 1);
            if (ledger.contactNanos != Long.MIN_VALUE && now - ledger.contactNanos > 2 * ELECTION) {
                ledger.leads = false;
                leaderHeard = now;
                return;
            }
            if (now - nextHeartbeat >= 0) {
                nextHeartbeat = now + HEARTBEAT;
                nodes.stream().filter(other -> other != this).forEach(this::heartbeat);
            }
        }

        private void heartbeat(Node other) {
            long sent = now;
            long term = ledger.term;
            ledger.allegiance.note(term, now);
            send(this, other, () -> {
                boolean follows = other.ledger.term <= term;
                if (follows) {
                    other.follow(this, term);
                }
                long newer = other.ledger.term;
                send(other, this, () -> {
                    if (!follows && newer > ledger.term) {
                        ledger.leads = false;
                        ledger.term = newer;
                        leaderHeard = now;
                    } else if (follows && ledger.leads && ledger.term == term) {
                        followed.merge(other.number, sent, Math::max);
                    }
                }, () -> {});
            }, () -> {});
        }

        private void follow(Node other, long term) {
            ledger.allegiance.note(term, now);
            ledger.term = term;
            ledger.leads = false;
            ledger.leader = Optional.of(other.name());
            ledger.state = agreed;
            leaderHeard = now;
        }

        /** @param silence for which whoever votes has not heard a leader */
        private void stand(long silence) {
            List<Node> voters = nodes.stream().filter(other -> other == this || connected(this, other)
                    && !other.ledger.leads && now - other.leaderHeard >= silence).toList();
            if (voters.size() < agreed.majority()) {
                return;
            }
            long term = 1 + voters.stream().mapToLong(voter -> voter.ledger.term).max().orElseThrow();
            voters.forEach(voter -> voter.ledger.term = term);
            ledger.leads = true;
            ledger.state = agreed;
            followed.clear();
            voters.stream().filter(voter -> voter != this).forEach(voter -> followed.put(voter.number, now));
            nextHeartbeat = now;
        }
    }

    SimulatedNodes(long seed, int count) {
        random = new Random(seed);
        now = random.nextLong();
        agreed = FormationPlanTest.state(0, count);
        for (int number = 1; number <= count; number++) {
            nodes.add(new Node(number));
        }
        nodes.forEach(Node::start);
    }

    Node owner(long incarnation) {
        return owners.get(incarnation);
    }

    boolean connected(Node one, Node other) {
        return one != other && one.acts() && other.acts() && !isCut(one, other);
    }

    private boolean isCut(Node one, Node other) {
        return cuts.contains(List.of(one.number, other.number)) || cuts.contains(List.of(other.number, one.number));
    }

    /** Ends the process. Its machine says so to each of the others: late to whom is cut off at first, and perhaps never. */
    void kill(Node node) {
        long ended = node.process;
        node.running = false;
        node.ledger.leads = false;
        for (Node other : nodes) {
            if (other != node) {
                long listening = other.process;
                long late = isCut(node, other) ? random.nextLong(20_000 * MILLI) : 0;
                after(late + random.nextLong(20 * MILLI), () -> {
                    if (other.acts() && other.process == listening && !isCut(node, other)) {
                        other.hear(node, ended);
                    }
                });
            }
        }
    }

    void after(long nanos, Runnable task) {
        events.add(new Event(now + nanos, order++, task));
    }

    /** By one connection: nothing overtakes what was sent before. */
    private void send(Node from, Node to, Runnable arrival, Runnable loss) {
        long delay = MILLI + random.nextLong(random.nextInt(20) == 0 ? 800 * MILLI : 5 * MILLI);
        long before = arrivals.getOrDefault(List.of(from.number, to.number), now);
        long at = Math.max(now + delay, before);
        arrivals.put(List.of(from.number, to.number), at);
        long process = to.process;
        after(at - now, () -> deliver(from, to, process, arrival, loss));
    }

    /** A process that stands still reads later what has come for it. */
    private void deliver(Node from, Node to, long process, Runnable arrival, Runnable loss) {
        if (isCut(from, to) || !to.running || to.process != process) {
            loss.run();
        } else if (to.paused || !to.unread.isEmpty()) {
            to.unread.add(() -> deliver(from, to, process, arrival, loss));
        } else {
            arrival.run();
        }
    }

    void run(long nanos) {
        long end = now + nanos;
        while (now - end < 0) {
            now += STEP;
            while (!events.isEmpty() && events.peek().atNanos() - now <= 0) {
                events.remove().task().run();
            }
            nodes.stream().filter(Node::acts).forEach(Node::act);
        }
    }

    boolean allServe() {
        return nodes.stream().allMatch(Node::serves);
    }
}

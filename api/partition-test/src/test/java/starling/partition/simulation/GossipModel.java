package starling.partition.simulation;

import static starling.partition.simulation.EventQueue.MILLI;
import static starling.partition.simulation.EventQueue.SECOND;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.cluster.ClusterEvent;
import akka.cluster.ClusterEvent.ClusterDomainEvent;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.UniqueAddress;
import akka.cluster.typed.ClusterCommand;
import akka.cluster.typed.Down;
import akka.cluster.typed.JoinSeedNodes;
import akka.remote.artery.ThisActorSystemQuarantinedEvent;
import akka.util.Version;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import scala.jdk.javaapi.CollectionConverters;
import starling.cluster.membership.Gossip;
import starling.cluster.membership.NodeNames;
import starling.cluster.node.NodeName;
import starling.media.features.Features;
import starling.partition.system.Testbed;

/**
 * A model of one member in Akka Cluster. Members gossip statuses and reachability, and the leader admits and removes members once all reachable ones
 * agree. A member that leaves on purpose downs itself, which skips Akka's handover.
 */
final class GossipModel implements Gossip, Comparable<GossipModel> {
    private static final long TICK = 200 * MILLI;
    private static final long JOIN_RETRY = 3 * SECOND;
    /** Akka's {@code quarantine-removed-node-after}. Until then, or until its address joins again, a removed member still gets answers. */
    private static final long QUARANTINE_DELAY = 5 * SECOND;
    private static final Version VERSION = new Version("0.0.0");

    /** A merge keeps the later one. */
    private enum Status {
        JOINING, UP, DOWN, REMOVED
    }

    private record Observation(int version, Set<GossipModel> unreachable) {}

    final long formation;
    /** When the oldest member last changed in this one's view. */
    long oldestSinceNanos;
    private final SimulatedCluster cluster;
    private final EventQueue queue;
    private final SimulatedTransport transport;
    private final UniqueAddress self;
    private final int node;
    private final long serial;
    private final long detectionNanos;
    private final scala.collection.immutable.Set<String> roles;
    private final Map<GossipModel, Status> statuses = new TreeMap<>();
    private final Map<GossipModel, Observation> observations = new TreeMap<>();
    private final Map<GossipModel, Long> heardNanos = new HashMap<>();
    private final Set<GossipModel> quarantined = new HashSet<>();
    private final Map<GossipModel, Status> published = new HashMap<>();
    private final Set<GossipModel> publishedUnreachable = new HashSet<>();
    private Optional<GossipModel> oldest = Optional.empty();
    private ActorRef<ClusterDomainEvent> changes;
    private ActorRef<ThisActorSystemQuarantinedEvent> quarantines;
    private List<Address> seeds = List.of();
    private long upNumber = Long.MAX_VALUE;
    private boolean stopping;
    private boolean terminated;

    GossipModel(SimulatedProcess process, long formation, long detectionNanos) {
        this.cluster = process.cluster;
        this.queue = cluster.queue;
        this.formation = formation;
        this.detectionNanos = detectionNanos;
        this.node = process.number;
        this.serial = cluster.nextSerial();
        this.transport = new SimulatedTransport(process, this);
        NodeName name = new NodeName(cluster.name(node));
        this.self = new UniqueAddress(new Address("akka", "sfu-cluster", name.address(), 49010), serial);
        this.roles = CollectionConverters.asScala(Stream.concat(Stream.of("dc-default", NodeNames.role(name)),
                Features.ALL.stream().filter(feature -> !cluster.released.test(node) || LastRelease.has(feature))
                        .flatMap(feature -> feature.requests().stream())
                        .map(type -> NodeNames.requestRole(type.tag())))
                .toList()).toSet();
        transport.host.every(TICK, this::tick);
    }

    int node() {
        return node;
    }

    @Override
    public SimulatedTransport transport() {
        return transport;
    }

    @Override
    public UniqueAddress self() {
        return self;
    }

    @Override
    public Iterable<Member> members() {
        return present().map(member -> member.as(statuses.get(member))).toList();
    }

    /** All that are not removed. */
    Stream<GossipModel> present() {
        return statuses.keySet().stream().filter(this::isPresent);
    }

    boolean isPresent(GossipModel member) {
        return statuses.getOrDefault(member, Status.REMOVED) != Status.REMOVED;
    }

    boolean isUp(GossipModel member) {
        return statuses.get(member) == Status.UP;
    }

    boolean isStopping() {
        return stopping;
    }

    /** It has the shard coordinators. */
    Optional<GossipModel> oldest() {
        return oldest;
    }

    boolean hasQuarantined(GossipModel other) {
        return quarantined.contains(other);
    }

    /** Whether a message would be answered now. */
    boolean reaches(GossipModel other) {
        return other.transport.host.isRunning() && !other.terminated && cluster.network.hasTcp(node, other.node)
                && !hasQuarantined(other) && !other.hasQuarantined(this);
    }

    @Override
    public void subscribe(ActorRef<ClusterDomainEvent> toChanges,
            ActorRef<ThisActorSystemQuarantinedEvent> toQuarantines) {
        changes = toChanges;
        quarantines = toQuarantines;
    }

    @Override
    public void manage(ClusterCommand command) {
        if (command instanceof Down down) {
            present().filter(member -> member.self.address().equals(down.address())).findFirst().ifPresent(this::down);
        } else if (command instanceof JoinSeedNodes join) {
            if (seeds.isEmpty()) {
                transport.host.post(queue.between(50 * MILLI, SECOND), this::join);
            }
            seeds = CollectionConverters.asJava(join.seedNodes());
        } else if (statuses.isEmpty()) {
            statuses.put(this, Status.JOINING);
            publish();
        }
    }

    private void down(GossipModel member) {
        statuses.put(member, Status.DOWN);
        publish();
        present().filter(other -> other != this && (member == this || other == member)).forEach(this::gossipTo);
    }

    private void join() {
        if (statuses.isEmpty()) {
            seeds.stream().flatMap(seed -> cluster.member(Testbed.numberOf(seed.host().get())).stream())
                    .filter(seed -> reaches(seed) && seed.isUp(seed)).findFirst()
                    .ifPresent(seed -> cluster.network.sendOnce(node, seed.node, seed.transport.host,
                            () -> seed.admit(this)));
            transport.host.post(JOIN_RETRY, this::join);
        }
    }

    /** An earlier member at the same address has to be removed first. */
    private void admit(GossipModel joining) {
        Optional<GossipModel> earlier = present().filter(member -> member.node == joining.node && member != joining)
                .findFirst();
        if (earlier.isPresent()) {
            quarantined.add(earlier.get());
            down(earlier.get());
        } else {
            statuses.putIfAbsent(joining, Status.JOINING);
            publish();
            gossipTo(joining);
        }
    }

    @Override
    public void quarantine(Address address, long incarnation) {
        statuses.keySet().stream().filter(member -> member.serial == incarnation).forEach(quarantined::add);
    }

    @Override
    public void dropConnections(Address address) {
        throw new UnsupportedOperationException("the nodes have no host names");
    }

    private void tick() {
        if (statuses.isEmpty() || terminated) {
            return;
        }
        observe();
        List<GossipModel> behind = new ArrayList<>();
        for (GossipModel other : statuses.keySet()) {
            if (other != this && isPresent(other) && !isUnreachableFrom(this, other)
                    && !(other.statuses.equals(statuses) && other.observations.equals(observations))) {
                behind.add(other);
            }
        }
        if (!behind.isEmpty()) {
            gossipTo(behind.get(queue.random.nextInt(behind.size())));
        }
        if (statuses.containsValue(Status.JOINING) || statuses.containsValue(Status.DOWN)) {
            lead();
        }
        if (statuses.get(this) == Status.DOWN) {
            shutDown();
        }
    }

    /** After a pause, the failure detector runs before the first heartbeats are answered. */
    private void observe() {
        Set<GossipModel> missing = new HashSet<>();
        for (GossipModel other : statuses.keySet()) {
            if (other == this || !isPresent(other)) {
                continue;
            }
            if (hasQuarantined(other)
                    || queue.now - heardNanos.computeIfAbsent(other, any -> queue.now) >= detectionNanos) {
                missing.add(other);
            }
            if (reaches(other)) {
                heardNanos.put(other, queue.now);
            } else if (other.hasQuarantined(this) && !other.terminated && other.transport.host.isRunning()
                    && cluster.network.hasTcp(node, other.node)
                    && statuses.get(this) != Status.DOWN) {
                quarantines.tell(new ThisActorSystemQuarantinedEvent(remote(), other.remote()));
            }
        }
        Observation before = observations.getOrDefault(this, new Observation(0, Set.of()));
        if (!before.unreachable.equals(missing)) {
            observations.put(this, new Observation(before.version + 1, missing));
            publish();
        }
    }

    private akka.remote.UniqueAddress remote() {
        return new akka.remote.UniqueAddress(self.address(), serial);
    }

    private boolean isUnreachableFrom(GossipModel observer, GossipModel member) {
        Observation seen = observations.get(observer);
        return seen != null && seen.unreachable.contains(member);
    }

    /** What downed members have observed does not count. */
    private boolean isUnreachable(GossipModel member) {
        return present()
                .anyMatch(observer -> statuses.get(observer) != Status.DOWN && isUnreachableFrom(observer, member));
    }

    private void lead() {
        List<GossipModel> staying = present().filter(member -> statuses.get(member) != Status.DOWN).toList();
        GossipModel leader = staying.stream()
                .min(Comparator.comparing((GossipModel member) -> !isUp(member)).thenComparing(GossipModel::node))
                .orElse(null);
        if (leader != this
                || staying.stream().anyMatch(member -> isUnreachable(member) || !member.statuses.equals(statuses))) {
            return;
        }
        for (GossipModel member : present().toList()) {
            if (statuses.get(member) == Status.JOINING) {
                statuses.put(member, Status.UP);
                member.upNumber = cluster.nextSerial();
            } else if (statuses.get(member) == Status.DOWN && isUnreachable(member)) {
                statuses.put(member, Status.REMOVED);
                cluster.removed(member);
            }
        }
        publish();
    }

    private void gossipTo(GossipModel other) {
        Map<GossipModel, Status> sentStatuses = new TreeMap<>(statuses);
        Map<GossipModel, Observation> sentObservations = new TreeMap<>(observations);
        cluster.network.sendOnce(node, other.node, other.transport.host, () -> {
            boolean accepted = other.statuses.isEmpty()
                    || (other.isPresent(this) && !other.isUnreachableFrom(other, this));
            if (accepted && !other.terminated && !other.hasQuarantined(this) && !hasQuarantined(other)) {
                sentStatuses.forEach((member, status) -> other.statuses.merge(member, status,
                        (own, sent) -> own.compareTo(sent) > 0 ? own : sent));
                sentObservations.forEach((observer, seen) -> other.observations.merge(observer, seen,
                        (own, sent) -> own.version > sent.version ? own : sent));
                other.publish();
            }
        });
    }

    private void publish() {
        statuses.forEach((member, status) -> {
            Status before = published.put(member, status);
            if (status == Status.REMOVED && before != status) {
                transport.host.post(QUARANTINE_DELAY, () -> quarantined.add(member));
            } else if (before == null) {
                statuses.keySet().stream().filter(earlier -> earlier.node == member.node && !isPresent(earlier))
                        .forEach(quarantined::add);
            }
            if (before != status && (before != null || status != Status.REMOVED)) {
                changes.tell(switch (status) {
                    case JOINING -> new ClusterEvent.MemberJoined(member.as(status));
                    case UP -> new ClusterEvent.MemberUp(member.as(status));
                    case DOWN -> new ClusterEvent.MemberDowned(member.as(status));
                    case REMOVED -> new ClusterEvent.MemberRemoved(member.as(status), MemberStatus.down());
                });
            }
        });
        present().filter(member -> member != this).forEach(member -> {
            boolean unreachable = present().anyMatch(observer -> isUnreachableFrom(observer, member));
            if (unreachable && publishedUnreachable.add(member)) {
                changes.tell(new ClusterEvent.UnreachableMember(member.as(statuses.get(member))));
            } else if (!unreachable && publishedUnreachable.remove(member)) {
                changes.tell(new ClusterEvent.ReachableMember(member.as(statuses.get(member))));
            }
        });
        Optional<GossipModel> first = present().filter(member -> statuses.get(member) != Status.JOINING)
                .min(Comparator.comparingLong(member -> member.upNumber));
        if (!first.equals(oldest)) {
            oldest = first;
            oldestSinceNanos = queue.now;
        }
    }

    private Member as(Status status) {
        return new Member(self, 0, switch (status) {
            case JOINING -> MemberStatus.joining();
            case UP -> MemberStatus.up();
            case DOWN -> MemberStatus.down();
            case REMOVED -> MemberStatus.removed();
        }, roles, VERSION);
    }

    /** Akka's coordinated shutdown. At its end, this member sees all members removed. */
    void shutDown() {
        if (stopping) {
            return;
        }
        stopping = true;
        if (isPresent(this)) {
            down(this);
        }
        transport.host.post(queue.between(50 * MILLI, 2 * SECOND), () -> {
            terminated = true;
            statuses.replaceAll((member, status) -> Status.REMOVED);
            publish();
            transport.process.host.post(queue.between(10 * MILLI, 200 * MILLI), transport::end);
        });
    }

    @Override
    public boolean isTerminated() {
        return terminated;
    }

    @Override
    public int compareTo(GossipModel other) {
        return Long.compare(serial, other.serial);
    }
}

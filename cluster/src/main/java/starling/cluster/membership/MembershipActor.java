package starling.cluster.membership;

import akka.actor.Address;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.ClusterEvent.ClusterDomainEvent;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.cluster.ClusterEvent.MemberRemoved;
import akka.cluster.ClusterEvent.ReachabilityEvent;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.UniqueAddress;
import akka.cluster.typed.Down;
import akka.cluster.typed.Join;
import akka.cluster.typed.JoinSeedNodes;
import akka.remote.artery.ThisActorSystemQuarantinedEvent;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import starling.cluster.node.ClusterMessage;
import starling.core.settings.IpLiteral;

/**
 * One node's part in the cluster of actor systems: keeps the {@link ClusterView} up to date, exchanges reports with the other
 * members, and tells Akka who joins and who is removed, as decided elsewhere.
 */
public final class MembershipActor extends AbstractBehavior<MembershipActor.Command> {
    /** Where this actor is found on every node. */
    public static final String PATH = "/user/membership";

    /** A report without news is repeated so often, for nodes that missed the last. */
    private static final Duration REPEAT = Duration.ofSeconds(2);

    /** Everything this actor understands. */
    public sealed interface Command {}

    /** A member's report. */
    public record Report(NodeFacts facts) implements Command, ClusterMessage {}

    /** Joins the cluster of these members, through any of them; local. */
    public record JoinMembers(List<Address> members) implements Command {
        public JoinMembers {
            members = List.copyOf(members);
        }
    }

    /**
     * Removes these memberships for good; local.
     *
     * @param dead those whose processes have ended for certain
     */
    public record DownMembers(Set<Long> incarnations, Set<Long> dead) implements Command {
        public DownMembers {
            incarnations = Set.copyOf(incarnations);
            dead = Set.copyOf(dead);
        }
    }

    /** Gives up this membership; local. */
    public record DownSelf() implements Command {}

    /** Forms a cluster of this node alone; local. */
    public record FormAlone() implements Command {}

    private record Quarantined(ThisActorSystemQuarantinedEvent event) implements Command {}

    private record MembersChanged(ClusterDomainEvent event) implements Command {}

    private record Tick() implements Command {}

    private final ClusterView view;
    private final MembershipEvents events;
    private final Members members;
    private final InstantSource clock;
    private final Gossip gossip;
    private final ReportPace pace;

    private MembershipActor(ActorContext<Command> context, TimerScheduler<Command> timers, ClusterView view,
            Gossip gossip, MembershipEvents events, InstantSource clock) {
        super(context);
        this.view = view;
        this.events = events;
        this.clock = clock;
        this.gossip = gossip;
        this.members = new Members();
        gossip.subscribe(context.messageAdapter(ClusterDomainEvent.class, MembersChanged::new),
                context.messageAdapter(ThisActorSystemQuarantinedEvent.class, Quarantined::new));
        Duration tick = context.getSystem().settings().config().getDuration("starling.self-look-interval");
        this.pace = new ReportPace(view.ownFacts(), REPEAT.dividedBy(tick));
        timers.startTimerWithFixedDelay(Tick.class, new Tick(), tick);
    }

    public static Behavior<Command> create(ClusterView view, Gossip gossip, MembershipEvents events,
            InstantSource clock) {
        return Behaviors.setup(context -> Behaviors
                .withTimers(timers -> new MembershipActor(context, timers, view, gossip, events, clock)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Report.class, this::onReport)
                .onMessage(JoinMembers.class, this::onJoinMembers)
                .onMessage(FormAlone.class, this::onFormAlone)
                .onMessage(DownMembers.class, this::onDownMembers)
                .onMessage(DownSelf.class, this::onDownSelf)
                .onMessage(Quarantined.class, this::onQuarantined)
                .onMessage(MembersChanged.class, this::onMembersChanged)
                .onMessage(Tick.class, this::onTick)
                .build();
    }

    private Behavior<Command> onReport(Report message) {
        boolean blocked = blocksConnections(message.facts().nodeName());
        members.reported(message.facts());
        view.reported(message.facts().nodeName());
        view.local().watch().heard(message.facts());
        view.publish(members.table());
        if (blocked != blocksConnections(message.facts().nodeName())) {
            events.drainChanged();
        }
        return this;
    }

    private boolean blocksConnections(String node) {
        return members.table().byName(node).filter(MemberNode::blocksConnections).isPresent();
    }

    private Behavior<Command> onJoinMembers(JoinMembers message) {
        gossip.manage(new JoinSeedNodes(message.members()));
        return this;
    }

    private Behavior<Command> onFormAlone(FormAlone message) {
        gossip.manage(Join.create(gossip.self().address()));
        return this;
    }

    private Behavior<Command> onDownMembers(DownMembers message) {
        for (long incarnation : new TreeSet<>(message.incarnations())) {
            members.addressOf(incarnation).filter(address -> !address.equals(gossip.self().address()))
                    .ifPresent(address -> {
                        getContext().getLog().warn("DOWN | node={} incarnation={}", address.host().get(), incarnation);
                        gossip.manage(new Down(address));
                        if (message.dead().contains(incarnation)) {
                            // Akka removes no member that its heartbeats have reached lately, unless it is quarantined.
                            gossip.quarantine(address, incarnation);
                        }
                    });
        }
        return this;
    }

    private Behavior<Command> onDownSelf(DownSelf message) {
        if (members.table().nodes().isEmpty()) {
            gossip.transport().terminate();
        } else {
            gossip.manage(new Down(gossip.self().address()));
        }
        return this;
    }

    /** Another member has broken with this one for good: Akka's remoting never speaks to it again. */
    private Behavior<Command> onQuarantined(Quarantined message) {
        getContext().getLog().warn("QUARANTINED | by={}", message.event().remoteAddress());
        return onDownSelf(new DownSelf());
    }

    private Behavior<Command> onMembersChanged(MembersChanged message) {
        boolean wasMember = view.member();
        members.apply(message.event());
        if (message.event() instanceof MemberRemoved removed) {
            view.removed();
            view.publish(members.table(), members.viewed()); // listeners look at the table
            // At its own end this half sees everybody leave, although they are well.
            if (!gossip.isTerminated()) {
                fence(removed);
                NodeNames.of(removed.member()).ifPresent(name -> events.gone(
                        new NodeRef(name.value(), removed.member().uniqueAddress().longUid())));
                followName(removed);
            }
        }

        if (!wasMember && members.table().byRef(view.self()).filter(MemberNode::serving).isPresent()) {
            view.publish(members.table(), members.viewed());
            view.becameMember(clock.instant());
            events.joined();
        }
        view.publish(members.table(), members.viewed());
        greet(message.event());
        return this;
    }

    /** Akka would deliver a downed member's messages for five more seconds, in which its coordinators would contradict their successors. */
    private void fence(MemberRemoved removed) {
        UniqueAddress member = removed.member().uniqueAddress();
        if (!removed.previousStatus().equals(MemberStatus.exiting())
                && !member.address().equals(gossip.self().address())) {
            gossip.quarantine(member.address(), member.longUid());
        }
    }

    /** A downed member with a host name may return at another address. If it is back already, its connections are in use. */
    private void followName(MemberRemoved removed) {
        Address address = removed.member().address();
        if (getContext().getSystem().settings().config().getBoolean("starling.follow-host-names")
                && !removed.previousStatus().equals(MemberStatus.exiting())
                && IpLiteral.parseHost(address.host().get()).isEmpty()
                && !address.equals(gossip.self().address()) && members.table().byAddress(address).isEmpty()) {
            gossip.dropConnections(address);
        }
    }

    private Behavior<Command> onTick(Tick message) {
        view.local().connections().allow(view.ownLimit());
        if (pace.tick(view.ownFacts(), members.table().nodes().size())) {
            sendReport();
        }
        return this;
    }

    /** Whom this is about may not know of this node; of this node itself nobody may. All others have heard before. */
    private void greet(ClusterDomainEvent event) {
        Member member = event instanceof MemberEvent change ? change.member() : ((ReachabilityEvent) event).member();
        if (member.uniqueAddress().equals(gossip.self())) {
            sendReport();
        } else {
            members.table().byAddress(member.address()).ifPresent(node -> tell(node, new Report(view.ownFacts())));
        }
    }

    private void sendReport() {
        NodeFacts own = view.ownFacts();
        pace.told(own);
        view.ownReported(own);
        Report report = new Report(own);
        members.table().nodes().stream().filter(node -> !node.ref().equals(view.self()))
                .forEach(node -> tell(node, report));
    }

    private void tell(MemberNode node, Report report) {
        gossip.transport().tell(node.address(), PATH, report);
    }
}

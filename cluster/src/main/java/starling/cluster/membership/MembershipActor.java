package starling.cluster.membership;

import akka.actor.ActorSelection;
import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.ClusterEvent.ClusterDomainEvent;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.cluster.ClusterEvent.MemberRemoved;
import akka.cluster.ClusterEvent.ReachabilityEvent;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Down;
import akka.cluster.typed.Join;
import akka.cluster.typed.JoinSeedNodes;
import akka.cluster.typed.Subscribe;
import akka.remote.RemoteActorRefProvider;
import akka.remote.artery.ThisActorSystemQuarantinedEvent;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import scala.Option;
import starling.cluster.node.ClusterMessage;
import starling.core.settings.IpLiteral;

/**
 * One node's part in the cluster of actor systems: keeps the {@link ClusterView} up to date, exchanges reports with the other
 * members, and tells Akka who joins and who is removed, as decided elsewhere.
 */
public final class MembershipActor extends AbstractBehavior<MembershipActor.Command> {
    /** Where this actor is found on every node. */
    public static final String NAME = "membership";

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
    private final Cluster cluster;
    private final ReportPace pace;

    private MembershipActor(ActorContext<Command> context, TimerScheduler<Command> timers, ClusterView view,
            MembershipEvents events, InstantSource clock) {
        super(context);
        this.view = view;
        this.events = events;
        this.clock = clock;
        this.cluster = Cluster.get(context.getSystem());
        this.members = new Members();
        cluster.subscriptions().tell(
                Subscribe.create(context.messageAdapter(MemberEvent.class, MembersChanged::new), MemberEvent.class));
        cluster.subscriptions().tell(Subscribe.create(
                context.messageAdapter(ReachabilityEvent.class, MembersChanged::new), ReachabilityEvent.class));
        Adapter.toClassic(context.getSystem()).eventStream()
                .subscribe(Adapter.toClassic(context.messageAdapter(ThisActorSystemQuarantinedEvent.class,
                        Quarantined::new)), ThisActorSystemQuarantinedEvent.class);
        Duration tick = context.getSystem().settings().config().getDuration("starling.self-look-interval");
        this.pace = new ReportPace(view.ownFacts(), REPEAT.dividedBy(tick));
        timers.startTimerWithFixedDelay(Tick.class, new Tick(), tick);
    }

    public static Behavior<Command> create(ClusterView view, MembershipEvents events, InstantSource clock) {
        return Behaviors.setup(context -> Behaviors
                .withTimers(timers -> new MembershipActor(context, timers, view, events, clock)));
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
        cluster.manager().tell(new JoinSeedNodes(message.members()));
        return this;
    }

    private Behavior<Command> onFormAlone(FormAlone message) {
        cluster.manager().tell(Join.create(cluster.selfMember().address()));
        return this;
    }

    private Behavior<Command> onDownMembers(DownMembers message) {
        for (long incarnation : message.incarnations()) {
            members.addressOf(incarnation).filter(address -> !address.equals(cluster.selfMember().address()))
                    .ifPresent(address -> {
                        getContext().getLog().warn("DOWN | node={} incarnation={}", address.host().get(), incarnation);
                        cluster.manager().tell(new Down(address));
                        if (message.dead().contains(incarnation)) {
                            breakWith(address, incarnation);
                        }
                    });
        }
        return this;
    }

    /** Akka removes nobody whom its heartbeats still reach, but for those with whom a member has broken for good. */
    private void breakWith(Address address, long incarnation) {
        ExtendedActorSystem system = (ExtendedActorSystem) Adapter.toClassic(getContext().getSystem());
        ((RemoteActorRefProvider) system.provider()).quarantine(address, Option.apply(incarnation),
                "its process has ended");
    }

    private Behavior<Command> onDownSelf(DownSelf message) {
        if (members.table().nodes().isEmpty()) {
            getContext().getSystem().terminate();
        } else {
            cluster.manager().tell(new Down(cluster.selfMember().address()));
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
            if (!cluster.isTerminated()) {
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

    /** A downed member with a host name may return at another address. If it is back already, its connections are in use. */
    private void followName(MemberRemoved removed) {
        Address address = removed.member().address();
        if (getContext().getSystem().settings().config().getBoolean("starling.follow-host-names")
                && !removed.previousStatus().equals(MemberStatus.exiting())
                && IpLiteral.parseHost(address.host().get()).isEmpty()
                && !address.equals(cluster.selfMember().address()) && members.table().byAddress(address).isEmpty()) {
            RemotingConnections.drop(Adapter.toClassic(getContext().getSystem()), address);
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
        if (member.uniqueAddress().equals(cluster.selfMember().uniqueAddress())) {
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
        selection(node.address()).tell(report, akka.actor.ActorRef.noSender());
    }

    private ActorSelection selection(Address address) {
        return Adapter.toClassic(getContext().getSystem()).actorSelection(NodeAddresses.membershipPath(address));
    }
}

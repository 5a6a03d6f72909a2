package starling.cluster.membership;

import akka.actor.Address;
import akka.actor.BootstrapSetup;
import akka.actor.ExtendedActorSystem;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.SpawnProtocol;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.ClusterEvent.ClusterDomainEvent;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.cluster.ClusterEvent.ReachabilityEvent;
import akka.cluster.Member;
import akka.cluster.UniqueAddress;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.ClusterCommand;
import akka.cluster.typed.Subscribe;
import akka.remote.RemoteActorRefProvider;
import akka.remote.artery.ThisActorSystemQuarantinedEvent;
import com.typesafe.config.Config;
import org.jspecify.annotations.NullMarked;
import scala.Option;
import starling.cluster.node.AkkaTransport;
import starling.cluster.trust.ClusterTrust;
import starling.cluster.trust.RemotingTrust;

/** Akka Cluster in a real actor system. */
@NullMarked
public record AkkaGossip(AkkaTransport transport, Cluster cluster) implements Gossip {
    /** Starts an actor system that is in no cluster yet. Throws, also checked exceptions, if its port cannot be bound. */
    public static AkkaGossip start(String name, Config config, ClusterTrust trust) {
        ActorSystem<?> system = ActorSystem.create(SpawnProtocol.create(), name,
                ActorSystemSetup.create(BootstrapSetup.create(config), RemotingTrust.setup(trust)));
        RemotingTrust.closeSocketsAtEnd(system);
        return new AkkaGossip(new AkkaTransport(system), Cluster.get(system));
    }

    @Override
    public UniqueAddress self() {
        return cluster.selfMember().uniqueAddress();
    }

    @Override
    public Iterable<Member> members() {
        return cluster.state().getMembers();
    }

    @Override
    public void subscribe(ActorRef<ClusterDomainEvent> changes,
            ActorRef<ThisActorSystemQuarantinedEvent> quarantines) {
        cluster.subscriptions().tell(Subscribe.create(changes.narrow(), MemberEvent.class));
        cluster.subscriptions().tell(Subscribe.create(changes.narrow(), ReachabilityEvent.class));
        classic().eventStream().subscribe(Adapter.toClassic(quarantines), ThisActorSystemQuarantinedEvent.class);
    }

    @Override
    public void manage(ClusterCommand command) {
        cluster.manager().tell(command);
    }

    @Override
    public void quarantine(Address address, long incarnation) {
        ((RemoteActorRefProvider) classic().provider()).quarantine(address, Option.apply(incarnation),
                "it is down");
    }

    @Override
    public void dropConnections(Address address) {
        RemotingConnections.drop(classic(), address);
    }

    @Override
    public boolean isTerminated() {
        return cluster.isTerminated();
    }

    private ExtendedActorSystem classic() {
        return (ExtendedActorSystem) Adapter.toClassic(transport.system());
    }
}

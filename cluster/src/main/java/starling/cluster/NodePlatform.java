package starling.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import com.typesafe.config.Config;
import java.nio.file.Path;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;
import starling.cluster.formation.FormationTimes;
import starling.cluster.journal.JournalStorage;
import starling.cluster.membership.Gossip;
import starling.cluster.node.NodeName;
import starling.cluster.node.NodeTransport;
import starling.media.actor.NodeActor;
import starling.media.port.Clocks;

/** All that a node's control plane takes from its machine: time, randomness, disk, threads and network. A simulation replaces it (ADR 75). */
@NullMarked
public interface NodePlatform {
    /** The actor system of the connections and local channels. */
    record LocalActors(ActorSystem<?> system, NodeTransport transport, ActorRef<NodeActor.Command> node) {}

    Clocks clocks();

    /** Thread safe, and good enough for secrets. */
    RandomGenerator random();

    /** Resolves a path from the settings. */
    Path path(String name);

    JournalStorage openJournal(NodeName name);

    /** @param journal configures Akka Persistence */
    LocalActors startActors(Behavior<NodeActor.Command> guardian, Config journal);

    Backbone openBackbone(NodeName name, ActorSystem<?> local);

    /** Starts a clustered actor system that is in no cluster yet. */
    Gossip startCluster(long formation, FormationTimes times);
}

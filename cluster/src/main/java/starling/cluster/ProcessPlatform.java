package starling.cluster;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import com.typesafe.config.Config;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.jspecify.annotations.NullMarked;
import starling.cluster.formation.FormationTimes;
import starling.cluster.journal.JournalStorage;
import starling.cluster.journal.JournalStore;
import starling.cluster.membership.AkkaGossip;
import starling.cluster.membership.Gossip;
import starling.cluster.node.AkkaTransport;
import starling.cluster.node.NodeName;
import starling.cluster.node.NodeStartException;
import starling.cluster.trust.ClusterTrust;
import starling.core.settings.NodeSettings;
import starling.media.actor.NodeActor;
import starling.media.port.Clocks;

/** The real machine. */
@NullMarked
record ProcessPlatform(NodeSettings settings, Clocks clocks, SecureRandom random,
        ClusterTrust trust) implements NodePlatform {
    static ProcessPlatform of(NodeSettings settings) {
        SecureRandom random = new SecureRandom();
        return new ProcessPlatform(settings, Clocks.SYSTEM, random, ClusterTrust.of(settings.cluster(), random));
    }

    @Override
    public Path path(String name) {
        return Path.of(name);
    }

    @Override
    public JournalStorage openJournal(NodeName name) {
        return JournalStore.open(settings.journal(), Path.of(settings.dataDir()), name);
    }

    @Override
    public LocalActors startActors(Behavior<NodeActor.Command> guardian, Config journal) {
        Config config = journal.withFallback(ClusterConfig.node());
        try {
            ActorSystem<NodeActor.Command> system = ActorSystem.create(guardian, "sfu-node", config);
            return new LocalActors(system, new AkkaTransport(system), system);
        } catch (Exception e) { // Akka's start throws checked exceptions that it does not declare
            throw new NodeStartException("the local half of the node could not be started: " + e, e);
        }
    }

    @Override
    public Backbone openBackbone(NodeName name, ActorSystem<?> local) {
        return Backbone.open(settings, trust, name, local, random);
    }

    @Override
    public Gossip startCluster(long formation, FormationTimes times) {
        return AkkaGossip.start(ClusterSystem.NAME, ClusterConfig.cluster(settings, formation, times), trust);
    }
}

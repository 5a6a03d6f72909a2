package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.typesafe.config.ConfigFactory;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import starling.cluster.members.MemberCalls;
import starling.cluster.membership.ClusterContext;
import starling.cluster.membership.NodeRef;
import starling.cluster.membership.PlannedView;
import starling.cluster.node.AkkaTransport;
import starling.cluster.node.NodeMode;
import starling.cluster.placement.PlacementRule;
import starling.core.id.RecordingId;
import starling.media.actor.LocalMembers;
import starling.media.channel.NodeLife;
import starling.media.channel.OtherParts;
import starling.media.members.MemberPort;
import starling.media.port.Clocks;

class RecordingPartsTest {
    /** The report names a node's senders as failed, unless that node has answered for them. */
    @Test
    void shouldNotTakeTheAnswerOfARestartedNodeForThatOfItsFormerProcess() {
        ActorTestKit kit = ActorTestKit.create(ConfigFactory
                .parseString("akka.remote.artery { transport = tcp, canonical { hostname = 127.0.0.1, port = 0 } }")
                .withFallback(ConfigFactory.parseResources("starling-cluster.conf"))
                .withFallback(ConfigFactory.load()));
        try {
            NodeRef alive = new NodeRef("alive@127.0.0.1", 1);
            NodeRef crashed = new NodeRef("crashed@127.0.0.1", 1);
            PlannedView cluster = new PlannedView(kit.system().address(), new NodeRef("self@127.0.0.1", 1),
                    PlacementRule.GATHER, () -> 0).node(alive, NodeMode.NORMAL, true, Map.of())
                    .node(crashed, NodeMode.NORMAL, true, Map.of());
            LocalMembers empty = EmptyNode.members();
            MemberPort answering = (MemberPort) Proxy.newProxyInstance(getClass().getClassLoader(),
                    new Class<?>[]{MemberPort.class}, (proxy, method, arguments) -> {
                        if (method.getName().equals("recorder")) {
                            cluster.remove(crashed);
                        }
                        return method.invoke(empty, arguments);
                    });
            MemberCalls calls = new MemberCalls(
                    new ClusterContext(cluster.view(), new AkkaTransport(kit.system()), Clocks.SYSTEM, new Random()),
                    answering);

            OtherParts parts = new RecordingParts(() -> Optional.of(calls), Clocks.SYSTEM.timers())
                    .apply(new RecordingId("0000000000000000000000002G")).toCompletableFuture().join();

            assertEquals(2, parts.parts().size());
            assertEquals(Set.of(new NodeLife(alive.name(), 1)), parts.nodes());
        } finally {
            kit.shutdownTestKit();
        }
    }
}

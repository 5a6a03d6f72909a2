package starling.cluster.move;

import static org.junit.jupiter.api.Assertions.assertEquals;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import starling.cluster.EmptyNode;
import starling.cluster.members.MemberCalls;
import starling.cluster.membership.ClusterContext;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.NodeRef;
import starling.cluster.membership.PlannedView;
import starling.cluster.node.AkkaTransport;
import starling.cluster.node.CpuLoad;
import starling.cluster.node.NodeMode;
import starling.cluster.placement.PlacementRule;
import starling.core.id.ChannelId;
import starling.core.load.LoadLevel;
import starling.media.actor.LocalMembers;
import starling.media.channel.NodeLife;
import starling.media.move.StandbyNodes;
import starling.media.port.Clocks;

class ClusterStandbysTest {
    private static final Map<String, String> ON = Map.of("cluster_standby", "true");

    private static NodeRef node(String name) {
        return new NodeRef(name + "@127.0.0.1", 1);
    }

    @Test
    void shouldProposeOnlyAvailableNodesThatReportTheSetting() {
        ActorTestKit kit = ActorTestKit.create(ConfigFactory
                .parseString("akka.remote.artery { transport = tcp, canonical { hostname = 127.0.0.1, port = 0 } }")
                .withFallback(ConfigFactory.parseResources("starling-cluster.conf"))
                .withFallback(ConfigFactory.load()));
        try {
            PlannedView cluster = new PlannedView(kit.system().address(), node("self"), PlacementRule.GATHER, () -> 0)
                    .node(node("self"), NodeMode.NORMAL, true, ON)
                    .node(node("ready"), NodeMode.NORMAL, true, ON)
                    .node(node("previous-release"), NodeMode.NORMAL, true, Map.of())
                    .node(node("off"), NodeMode.NORMAL, true, Map.of("cluster_standby", "false"))
                    .node(node("unreachable"), NodeMode.NORMAL, false, ON)
                    .node(node("blocked"), NodeMode.BLOCK_NEW_CONNECTION, true, ON)
                    .node(node("us_1"), NodeMode.NORMAL, true, ON);
            ClusterView view = cluster.view();
            LocalMembers here = EmptyNode.members();
            StandbyNodes nodes = new ClusterStandbys(view,
                    new MemberCalls(
                            new ClusterContext(view, new AkkaTransport(kit.system()), Clocks.SYSTEM, new Random()),
                            here));

            ChannelId room = new ChannelId("room");
            assertEquals(List.of(new NodeLife("ready@127.0.0.1", 1)), nodes.candidates(room, List.of()));
            cluster.node(node("busy"), NodeMode.NORMAL, true, ON).load(node("busy"), new CpuLoad(LoadLevel.BUSY, 80));
            for (int i = 0; i < 20; i++) {
                assertEquals(List.of("ready@127.0.0.1", "busy@127.0.0.1"),
                        nodes.candidates(new ChannelId("room" + i), List.of()).stream().map(NodeLife::node).toList());
            }
            cluster.remove(node("busy"));
            cluster.remove(node("ready"));
            assertEquals(List.of(new NodeLife("us_1@127.0.0.1", 1)), nodes.candidates(room, List.of()));
            assertEquals(List.of(), nodes.candidates(room, List.of("eu")));
        } finally {
            kit.shutdownTestKit();
        }
    }
}

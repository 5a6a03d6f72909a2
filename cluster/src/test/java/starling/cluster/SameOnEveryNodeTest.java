package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import akka.actor.Address;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import org.junit.jupiter.api.Test;
import starling.cluster.channel.BranchesActor;
import starling.cluster.channel.ChannelActor;
import starling.cluster.channel.ChannelSlots;
import starling.cluster.journal.PurgeReportActor;
import starling.cluster.members.MembersActor;
import starling.cluster.membership.MembershipActor;
import starling.cluster.membership.NodeAddresses;
import starling.cluster.membership.NodeNames;
import starling.cluster.node.NodeName;
import starling.cluster.overview.OverviewActor;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.media.channel.MembersHash;

/** What each node works out for itself, and must find as nodes of the releases before and after do. */
class SameOnEveryNodeTest {
    private static final NodeName NODE = new NodeName("node-01@10.0.0.1");

    @Test
    void shouldLookForTheOthersActorsWhereTheyAre() {
        Address there = new NodeAddresses(ClusterSystem.NAME, 49010).of(NODE);

        assertEquals("akka://sfu-cluster@10.0.0.1:49010/user/membership", there + MembershipActor.PATH);
        assertEquals(
                List.of("/user/branches", "/system/members", "/system/overview", "/system/purge-report", "channel"),
                List.of(BranchesActor.PATH, MembersActor.PATH, OverviewActor.PATH, PurgeReportActor.PATH,
                        ChannelActor.KEY.name()));
    }

    @Test
    void shouldMakeTheSameOfNamesAndIds() {
        assertEquals(List.of("name:node-01@10.0.0.1", "formation:7"),
                List.of(NodeNames.role(NODE), NodeNames.formationRole(7)));
        assertEquals(256, ChannelSlots.COUNT);
        assertEquals(201, ChannelSlots.of("sora"));
        assertEquals("-".repeat(256) + 201, ChannelSlots.guideOf(new ChannelId("sora")));
        assertEquals(27_489, NODE.key());
        assertEquals(8_859_124_497_816_372_476L, MembersHash.of(new ConnectionId("QCP001TB394ZH9P58P80242Z2W")));
    }

    /** Akka lets no node in that has others. */
    @Test
    void shouldKeepTheSettingsThatMembersCompare() {
        Config settings = ConfigFactory.parseResources("starling-cluster.conf").getConfig("akka.cluster");

        assertEquals("ddata", settings.getString("sharding.state-store-mode"));
        assertEquals("", settings.getString("downing-provider-class"));
    }
}

package starling.partition.simulation;

import starling.cluster.channel.ChannelActor;
import starling.cluster.members.ConnectionEntity;
import starling.cluster.membership.MembershipActor;
import starling.cluster.membership.NodeFacts;
import starling.cluster.node.ClusterMessage;
import starling.cluster.node.ProtocolLevel;

/**
 * Makes a node of this build speak as one of b07657a0 does. That release has no seam for a simulation, so only its protocol is modelled: the level that it
 * reports, and the fields that it neither writes nor reads. The upgrade test runs its real code.
 */
final class LastRelease {

    static final ProtocolLevel LEVEL = ProtocolLevel.TAKEOVERS;

    private LastRelease() {}

    static boolean knows(Object message) {
        return !(message instanceof ClusterMessage known) || LEVEL.includes(known.needs());
    }

    /** A message from or to such a node. */
    static Object strip(Object message, boolean from) {
        if (message instanceof MembershipActor.Report report && from) {
            NodeFacts facts = report.facts();
            NodeFacts.Sharing sharing = facts.sharing();
            return new MembershipActor.Report(new NodeFacts(facts.nodeName(), facts.membership(), facts.mode(),
                    facts.places(), facts.urls(), facts.version(),
                    new NodeFacts.Sharing(sharing.relay(), sharing.rule(), sharing.hosts(), LEVEL), facts.settings()));
        } else if (message instanceof ConnectionEntity.Located located) {
            return new ConnectionEntity.Located(located.location(), located.pending(), false);
        } else if (message instanceof ChannelActor.BranchSays says) {
            return new ChannelActor.BranchSays(says.node(), says.news());
        }
        return message;
    }
}

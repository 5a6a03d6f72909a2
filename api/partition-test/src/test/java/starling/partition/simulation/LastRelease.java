package starling.partition.simulation;

import java.util.List;
import java.util.Map;
import starling.cluster.channel.ChannelActor;
import starling.cluster.members.ConnectionEntity;
import starling.cluster.membership.MembershipActor;
import starling.cluster.membership.NodeFacts;
import starling.cluster.move.MovesActor;
import starling.cluster.node.ClusterMessage;
import starling.cluster.node.ProtocolLevel;
import starling.core.media.NegotiatedMedia;
import starling.core.srtp.SrtpState;
import starling.media.engine.MediaState;
import starling.media.feature.ChannelFeature;
import starling.media.features.waiting.WaitingRoom;
import starling.media.move.Handover;
import starling.media.move.MoveForm;
import starling.media.move.StandbyRequest;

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

    static boolean has(ChannelFeature feature) {
        return !feature.equals(WaitingRoom.FEATURE);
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
        } else if (message instanceof MovesActor.StandBy asked && asked.request().step() == StandbyRequest.Step.COPY) {
            StandbyRequest copy = asked.request();
            return new MovesActor.StandBy(new StandbyRequest(copy.connection(), copy.appointment(), copy.step(),
                    withoutReservations(copy.body())), asked.replyTo());
        }
        return message;
    }

    /** As an owner it reserves no SRTP indices, and as a standby it replaces all SSRCs and waits for the client's answer. */
    private static byte[] withoutReservations(byte[] compressed) {
        StandbyRequest.Checkpoint checkpoint = MoveForm.CHECKPOINT.decompress(compressed);
        Handover all = checkpoint.connection();
        MediaState media = all.media();
        SrtpState srtp = media.srtp();
        MediaState.Orders orders = media.orders();
        MediaState stripped = new MediaState(media.dtls(),
                new SrtpState(Map.of(), srtp.nextRtcp(), srtp.receivedRtp(), srtp.receivedRtcp(), Map.of()),
                media.dataChannels(), new MediaState.Orders(new NegotiatedMedia(List.of(), List.of()), orders.blocked(),
                        orders.wanted(), orders.videoKbps(), orders.sending()),
                new MediaState.Tracks(media.tracks().incoming(), List.of(), media.tracks().line()), media.counted());
        return MoveForm.CHECKPOINT.compress(new StandbyRequest.Checkpoint(new Handover(all.member(), all.belonging(),
                all.to(), all.signaling(), stripped, all.wishes(), all.heard(), all.ice()), checkpoint.channel()));
    }
}

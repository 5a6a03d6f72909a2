package starling.media.actor.command;

import akka.actor.typed.ActorRef;
import java.util.concurrent.CompletableFuture;
import starling.core.id.ConnectionId;
import starling.core.json.JsonText;
import starling.core.media.Choice;
import starling.core.media.TransportKind;
import starling.core.member.Member;
import starling.core.rights.Identity;
import starling.core.terms.ClientPreferences;
import starling.media.channel.HubNews;
import starling.media.channel.NodeLife;
import starling.media.members.EndOrder;
import starling.media.members.LocalRequest;
import starling.media.move.Belonging;
import starling.media.move.ChannelCopy;
import starling.media.port.ConnectionEnd;
import starling.media.port.MediaMeter;

/** A message to a local channel. It does not cross nodes. */
public interface BranchCommand {

    /** A member enters; answered with {@link ConnectionCommand.Joined}, and from then on told what to receive. */
    record Join(Member member, ActorRef<ConnectionCommand> connection, MediaMeter meter,
            Identity identity) implements BranchCommand {
        public Join(Member member, ActorRef<ConnectionCommand> connection, MediaMeter meter) {
            this(member, connection, meter, Identity.UNINVITED);
        }
    }

    /** A member's media is up: the others are told, and receive what it sends. */
    record Connected(ConnectionId connection, TransportKind transport) implements BranchCommand {}

    /** A member is gone, whatever the cause. */
    record Leave(ConnectionId connection, ConnectionEnd end) implements BranchCommand {}

    /** The application has put other metadata, {@link Member#notifyMetadata()}, for a connected member. */
    record MetadataChanged(ConnectionId connection, JsonText metadata) implements BranchCommand {}

    /** The bookkeeping wants the branch's summary. */
    record Attach() implements BranchCommand {}

    /** The bookkeeping has told something of the other branches. */
    record HubSaid(HubNews news) implements BranchCommand {}

    /** A node is no longer in the cluster. */
    record NodeGone(NodeLife node) implements BranchCommand {}

    /** An API call has ended connections, on any node. */
    record Ordered(EndOrder.Aged order) implements BranchCommand {}

    /** A request to the part of a feature. */
    record Ask<P, R>(LocalRequest<P, R> request, CompletableFuture<R> reply) implements BranchCommand {}

    /** A message that the channel only passes on to all its features. */
    interface ToFeatures extends BranchCommand {}

    /** A member here takes this from now on, or has brought it along. */
    record Chosen(ConnectionId receiver, Choice choice) implements ToFeatures {}

    /** A client here has changed its preferences, or has migrated here with them. */
    record Preferred(ConnectionId connection, ClientPreferences preferences) implements ToFeatures {}

    /** What are the members here to get? */
    record Explain(CompletableFuture<ExpectedTracks> reply) implements ToFeatures {}

    /** The session is over. */
    record Stop() implements BranchCommand {}

    /**
     * Asks for the channel's part of a connection's checkpoint; fails if the connection is not announced.
     *
     * @param shared whether the standby takes the participants from another connection's checkpoint
     */
    record Checkpoint(ConnectionId connection, String standby, boolean shared,
            CompletableFuture<Copied> reply) implements BranchCommand {}

    /** The answer to {@link Checkpoint}. */
    record Copied(Member member, Belonging belonging, ChannelCopy channel) {}

    /** The connection sends no more checkpoints. */
    record StandbyReleased(ConnectionId connection) implements BranchCommand {}
}

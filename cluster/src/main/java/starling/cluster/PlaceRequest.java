package starling.cluster;

import akka.actor.typed.ActorRef;
import akka.cluster.sharding.typed.ShardingEnvelope;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import starling.cluster.channel.ChannelActor;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.NodeRef;
import starling.cluster.node.NodeMode;
import starling.cluster.node.NodeTransport;
import starling.core.member.CloseReason;
import starling.core.signaling.Placement;

/**
 * One question where a channel is. What was sent to a node that has died is lost, and nobody says so: while members are being
 * removed it is asked again. The first answer counts. It fails once this node serves nobody any more, or the actor system has
 * ended: whoever asked has to ask anew.
 */
final class PlaceRequest {
    /** Longer than the bookkeeping makes anybody wait. */
    static final Duration LIMIT = Duration.ofSeconds(12);
    private static final Duration LOOK = Duration.ofMillis(500);
    /** The regions learn of a removal a little later than this node's view, or earlier. */
    private static final long UNSETTLED_NANOS = Duration.ofSeconds(3).toNanos();

    private final NodeTransport transport;
    private final ActorRef<ShardingEnvelope<ChannelActor.Command>> channels;
    private final ClusterView view;
    private final BooleanSupplier serves;
    private final LongSupplier nanoClock;
    private final long deadlineNanos;
    private final CompletableFuture<ChannelActor.PlaceReply> reply = new CompletableFuture<>();
    /** Repeated as it is, so that the coordinator can tell a repetition from another client. */
    private final CompletableFuture<ShardingEnvelope<ChannelActor.Command>> sent = new CompletableFuture<>();

    private PlaceRequest(NodeTransport transport, ActorRef<ShardingEnvelope<ChannelActor.Command>> channels,
            ClusterView view, BooleanSupplier serves, LongSupplier nanoClock) {
        this.transport = transport;
        this.channels = channels;
        this.view = view;
        this.serves = serves;
        this.nanoClock = nanoClock;
        this.deadlineNanos = nanoClock.getAsLong() + LIMIT.toNanos();
    }

    /**
     * Fails with a {@link TimeoutException} if there is no answer within {@link #LIMIT}.
     *
     * @param serves whether this node still takes newcomers; if not, the answer would be of no use, and may never come
     * @throws IllegalStateException if the actor system has ended
     */
    static CompletionStage<ChannelActor.PlaceReply> send(NodeTransport transport,
            ActorRef<ShardingEnvelope<ChannelActor.Command>> channels, ClusterView view,
            Function<ActorRef<ChannelActor.PlaceReply>, ShardingEnvelope<ChannelActor.Command>> question,
            BooleanSupplier serves, LongSupplier nanoClock) {
        PlaceRequest request = new PlaceRequest(transport, channels, view, serves, nanoClock);
        request.ask(question);
        request.lookLater();
        return request.reply;
    }

    /**
     * What an answer means for a client that is connected to this node.
     *
     * @throws IllegalStateException if who answered has not heard yet that this node takes nobody: asked again, it knows another
     */
    static Placement placement(ChannelActor.PlaceReply reply, NodeRef self, NodeMode mode, String region) {
        if (reply instanceof ChannelActor.Placed placed) {
            boolean here = placed.node().equals(self);
            if (here && mode == NodeMode.BLOCK_NEW_CONNECTION) {
                throw new IllegalStateException("this node takes nobody, and the others do not know it yet");
            }
            return here
                    ? new Placement.Here(placed.session(), placed.counts(), region)
                    : new Placement.RedirectTo(placed.signalingUrl());
        }
        return new Placement.Refused(
                reply instanceof ChannelActor.Refused refused ? refused.reason() : CloseReason.CHANNEL_UNAVAILABLE);
    }

    private void ask(Function<ActorRef<ChannelActor.PlaceReply>, ShardingEnvelope<ChannelActor.Command>> question) {
        transport.ask(channels, question.andThen(request -> {
            sent.complete(request);
            return request;
        }), LIMIT).thenAccept(reply::complete);
    }

    /** Also when the actor system ends: its timer forgets everything else. */
    private void lookLater() {
        transport.after(LOOK, this::look);
    }

    private void look() {
        if (reply.isDone()) {
            return;
        }
        if (!serves.getAsBoolean()) {
            reply.completeExceptionally(new IllegalStateException("this node serves nobody any more"));
            return;
        }
        if (nanoClock.getAsLong() - deadlineNanos >= 0) {
            reply.completeExceptionally(new TimeoutException("no answer within " + LIMIT));
            return;
        }
        try {
            if (view.removedWithin(UNSETTLED_NANOS)) {
                channels.tell(sent.join());
            }
            lookLater();
        } catch (IllegalStateException e) { // the actor system has ended
            reply.completeExceptionally(e);
        }
    }
}

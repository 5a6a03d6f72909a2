package starling.media.actor.connection;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import starling.core.agent.AgentFault;
import starling.core.agent.AgentLink;
import starling.core.datachannel.DataChannels;
import starling.core.health.FlowHistory;
import starling.core.ice.IceCredentials;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.media.LocalTransport;
import starling.core.media.NegotiatedMedia;
import starling.core.media.ReceiveTrack;
import starling.core.media.RemoteTransport;
import starling.core.media.RtpLoss;
import starling.core.media.Sparing;
import starling.core.media.TrackKey;
import starling.core.media.TransportKind;
import starling.core.media.WantedEncodings;
import starling.core.member.CloseReason;
import starling.core.messaging.MessagingTerms;
import starling.core.rights.Sending;
import starling.core.signaling.ClientProtocol;
import starling.core.signaling.Effect;
import starling.core.signaling.Label;
import starling.core.signaling.OfferPlan;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.StreamChange;
import starling.media.actor.connection.audio.AudioRepair;
import starling.media.actor.connection.path.IceClock;
import starling.media.actor.connection.path.PathRecovery;
import starling.media.engine.EncodingSwitch;
import starling.media.engine.ExpectedMedia;
import starling.media.engine.MediaCheckpoint;
import starling.media.engine.MediaCloseReason;
import starling.media.engine.MediaEvents;
import starling.media.engine.MediaMoves;
import starling.media.engine.MediaNode;
import starling.media.engine.MediaState;
import starling.media.engine.MediaStats;
import starling.media.move.Handover;
import starling.media.move.StandbyRequest;
import starling.media.port.Clocks;
import starling.media.port.MediaMeter;

/**
 * One connection's commands to the media node: keeps those that found the loop's queue full, in their order, the latest
 * tracks only. Commands come from the connection's actor alone; what the loop reports becomes messages to it.
 */
public final class ConnectionMedia implements MediaEvents, MediaMeter, AudioRepair, PathRecovery {
    /** A loop that takes no command for so long is not going to serve this connection. */
    static final long BLOCKED_LIMIT_NANOS = Duration.ofSeconds(5).toNanos();

    /** While the loop takes no commands, which ends the connection after a while. */
    private static final int MAX_MESSAGES = 1000;

    /** For a data channel. */
    private record Message(Label label, byte[] bytes) {}

    public record Reached() implements ConnectionCommand.UntilClosing {}

    /** See {@link MediaEvents#clientTurned}. */
    public record ClientTurned() implements ConnectionCommand.BeforeArrival {}

    /** See {@link MediaEvents#resumedEarly}. */
    public record ResumedEarly() implements ConnectionCommand.BeforeArrival {}

    record Connected(TransportKind transport) implements ConnectionCommand.UntilClosing {}

    record IceStateChanged(String previous, String current) implements ConnectionCommand.UntilClosing {}

    /** What others say there comes faster than the client reads it. */
    record MessagesUnread(String label) implements ConnectionCommand.UntilClosing {}

    public record Ended(MediaCloseReason reason) implements ConnectionCommand.Always {}

    private final MediaNode media;
    private final ConnectionId id;
    private final ActorRef<ConnectionCommand> owner;
    private final ConnectionInput input;
    private final Clocks clocks;
    private final IceClock ice = new IceClock();
    private volatile Optional<CompletionStage<MediaStats>> last = Optional.empty();
    private volatile Optional<CompletionStage<Optional<FlowHistory<TrackKey>>>> lastFlows = Optional.empty();

    private boolean open;
    /** Whether a standby has continued the session from a checkpoint. */
    private boolean takenOver;
    /** The command that begins media; false if the loop did not take it. */
    private @Nullable BooleanSupplier connect;
    private int maxMessageBytes;
    private final Queue<Message> messages = new ArrayDeque<>(1);
    private Effect.@Nullable Restart restart;
    private @Nullable IceCredentials offerRestart;
    private boolean requireTurn;
    private @Nullable RtpLoss lose;
    private @Nullable Set<TrackKey> block;
    private @Nullable WantedEncodings want;
    private @Nullable Integer limitVideo;
    private @Nullable Sending restrict;
    private @Nullable Sparing spare;
    private @Nullable NegotiatedMedia negotiate;
    private @Nullable List<TrackKey> probe;
    private boolean close;
    private Duration channelDelay = Duration.ZERO;
    private long blockedSinceNanos = Long.MAX_VALUE;

    public ConnectionMedia(MediaNode media, ConnectionId id, ActorRef<ConnectionCommand> owner, ConnectionInput input,
            Clocks clocks) {
        this.media = media;
        this.id = id;
        this.owner = owner;
        this.input = input;
        this.clocks = clocks;
    }

    LocalTransport open(ChannelId channel) {
        LocalTransport transport = media.open(id, channel, this);
        open = true;
        return transport;
    }

    void connect(Effect.Connect answered) {
        connect = () -> media.connect(id, answered.remote(), answered.dataChannels(), answered.messaging());
        takes(answered.remote());
    }

    void attach(AgentLink link, Optional<MessagingTerms> messaging) {
        connect = () -> media.attach(id, link, messaging);
    }

    private void takes(RemoteTransport client) {
        maxMessageBytes = Math.min(client.maxMessageBytes(), DataChannels.MAX_MESSAGE_BYTES);
    }

    /** In place of {@link #open} and {@link #connect}, for a client that is about to come from another node. */
    public LocalTransport expect(ChannelId channel, ExpectedMedia expected) {
        LocalTransport transport = moves().expect(id, channel, expected, this);
        open = true;
        takes(expected.remote());
        return transport;
    }

    /** The same for a standby. */
    public LocalTransport standBy(StandbyRequest.Opening opening) {
        ExpectedMedia expected = opening.connection().media();
        LocalTransport transport = moves().standBy(id, opening.connection().channel(), expected.turnPort(),
                expected.network(),
                opening.server(), opening.client(), this);
        open = true;
        takes(expected.remote());
        return transport;
    }

    /** The standby continues the session from a checkpoint of this age; only the first call counts. */
    public void takeOver(StandbyRequest.Opening opening, MediaState checkpoint, long ageNanos) {
        if (!takenOver) {
            takenOver = true;
            moves().takeOver(id, new MediaCheckpoint(opening.connection().media(), checkpoint), opening.client(),
                    ageNanos);
        }
    }

    /** The standby is not needed. */
    public void dismiss() {
        if (open) {
            moves().dismiss(id);
        }
    }

    /** Only where clients can move. */
    public MediaMoves moves() {
        return media.moves().orElseThrow(() -> new IllegalStateException("it exchanges no media with other nodes"));
    }

    public IceClock ice() {
        return ice;
    }

    /** The client that was expected has come. */
    void resume(Handover handover) {
        if (!takenOver) {
            moves().resume(id, handover.media());
        }
        ice.resume(handover.ice(), clocks.nanos());
        RtpLoss loss = handover.signaling().service().loss();
        if (!loss.equals(RtpLoss.NONE)) {
            lose(loss);
        }
    }

    /** It goes on on the node with this key. */
    void leave(int nodeKey) {
        moves().leave(id, nodeKey);
        ended();
    }

    /** The latest counts: the client is told so. */
    void restart(Effect.Restart asked) {
        restart = asked;
    }

    void offerRestart(IceCredentials own) {
        offerRestart = own;
    }

    void requireTurn() {
        requireTurn = true;
    }

    /** {@link #close} keeps the data channels open for this long. */
    void delayChannelClose(Duration delay) {
        channelDelay = delay;
    }

    /** So many of its packets are dropped. */
    void lose(RtpLoss loss) {
        lose = loss;
    }

    /** The largest message that can go by data channel. */
    int maxMessageBytes() {
        return maxMessageBytes;
    }

    /** By the data channel of this label; false if too many wait. */
    boolean send(Label label, byte[] message) {
        return messages.size() < MAX_MESSAGES && messages.add(new Message(label, message));
    }

    void negotiate(NegotiatedMedia tracks) {
        negotiate = tracks;
    }

    /** See {@link MediaNode#probe}. */
    void probe(List<TrackKey> sources) {
        probe = sources;
    }

    /** The client gets nothing of these sources from now on, also if its media is not open yet. */
    void block(Set<TrackKey> sources) {
        block = sources;
    }

    /** Likewise: which simulcast encodings the client gets. */
    void want(WantedEncodings encodings) {
        want = encodings;
    }

    /** What the client may send as video, kbit/s; 0 = no limit but its own. */
    void limitVideo(int kbps) {
        limitVideo = kbps;
    }

    /** What of all that the client sends goes on, also if its media is not open yet. */
    void restrict(Sending sending) {
        restrict = sending;
    }

    /** See {@link MediaNode#spareUntaken}. */
    void spareUntaken(Sparing sparing) {
        spare = sparing;
    }

    public void close() {
        if (open && last.isEmpty()) {
            last = Optional.of(now());
            lastFlows = Optional.of(flowsNow());
        }
        forget();
        close = open;
    }

    /** The session has ended by itself: there is nothing left to command. */
    void ended() {
        open = false;
        forget();
        messages.clear();
        close = false;
    }

    private void forget() {
        connect = null;
        restart = null;
        offerRestart = null;
        requireTurn = false;
        lose = null;
        block = null;
        want = null;
        limitVideo = null;
        restrict = null;
        spare = null;
        negotiate = null;
        probe = null;
    }

    /** Hands over what waits; false if some of it still does. */
    public boolean flush(long nowNanos) {
        if (open) {
            requireTurn = requireTurn && !media.requireTurn(id);
            restrict = restrict != null && media.restrict(id, restrict) ? null : restrict;
            connect = restrict == null && connect != null && connect.getAsBoolean() ? null : connect;
            restart = restart != null && media.restart(id, restart.own(), restart.client()) ? null : restart;
            offerRestart = restart == null && offerRestart != null && media.offerRestart(id, offerRestart)
                    ? null
                    : offerRestart;
            lose = lose != null && media.lose(id, lose) ? null : lose;
            block = block != null && media.block(id, block) ? null : block;
            want = want != null && media.want(id, want) ? null : want;
            limitVideo = limitVideo != null && media.limitVideo(id, limitVideo) ? null : limitVideo;
            spare = spare != null && media.spareUntaken(id, spare) ? null : spare;
            boolean prepared = connect == null && block == null && want == null;
            negotiate = prepared && negotiate != null && media.negotiate(id, negotiate) ? null : negotiate;
            probe = probe != null && media.probe(id, probe) ? null : probe;
            while (!messages.isEmpty() && send(messages.peek())) {
                messages.remove();
            }
            if (close && messages.isEmpty() && media.close(id, channelDelay)) {
                ended();
            }
        }
        if (!open || isHandedOver()) {
            blockedSinceNanos = Long.MAX_VALUE;
            return true;
        }
        blockedSinceNanos = Math.min(blockedSinceNanos, nowNanos);
        return false;
    }

    private boolean isHandedOver() {
        return connect == null && restart == null && lose == null && block == null && want == null && limitVideo == null
                && restrict == null && spare == null && negotiate == null && probe == null && messages.isEmpty()
                && offerRestart == null && !requireTurn && !close;
    }

    private boolean send(Message message) {
        return media.send(id, message.label().channel(), false, message.bytes());
    }

    boolean blockedTooLong(long nowNanos) {
        return blockedSinceNanos != Long.MAX_VALUE && nowNanos - blockedSinceNanos > BLOCKED_LIMIT_NANOS;
    }

    private void tell(ConnectionEvent event) {
        owner.tell(event);
    }

    @Override
    public void editPlan(UnaryOperator<OfferPlan> edit) {
        tell((protocol, now) -> {
            protocol.editPlan(edit, now);
            return List.of();
        });
    }

    @Override
    public void reached() {
        owner.tell(new Reached());
    }

    @Override
    public void connected(TransportKind transport, long setupNanos) {
        owner.tell(new Connected(transport));
    }

    @Override
    public void iceStateChanged(String previous, String current) {
        ice.enter(current, clocks.nanos());
        owner.tell(new IceStateChanged(previous, current));
    }

    @Override
    public void checkpointDue() {
        owner.tell(new ConnectionCommand.CheckpointDue());
    }

    @Override
    public void indicesRunOut() {
        editPlan(OfferPlan::withNewSsrcs);
    }

    @Override
    public void resumedEarly() {
        owner.tell(new ResumedEarly());
    }

    @Override
    public void clientTurned() {
        owner.tell(new ClientTurned());
    }

    @Override
    public void dataChannelsOpened() {
        tell(ClientProtocol::onDataChannelsOpened);
    }

    @Override
    public void dataChannelMessage(int channel, byte[] message) {
        Label.ofChannel(channel).filter(Label::isHeard).ifPresent(label -> input.message(label, message));
    }

    @Override
    public void dataChannelsClosed(boolean byClient) {
        tell((protocol, now) -> protocol.onDataChannelsClosed(byClient, now));
    }

    @Override
    public void messagesUnread(String label) {
        owner.tell(new MessagesUnread(label));
    }

    @Override
    public void encodingSwitched(EncodingSwitch what) {
        owner.tell(new StreamChange.Switched(what));
    }

    @Override
    public void untaken(List<ReceiveTrack> tracks) {
        editPlan(plan -> plan.withPaused(tracks));
    }

    @Override
    public void agentFailed(AgentFault fault) {
        // With a cause that older nodes know.
        tell((protocol, now) -> protocol.onEnded(CloseReason.DATA_CHANNEL_FAILED, fault.closeReason(), now));
    }

    @Override
    public void senderStalled(ConnectionId sender) {
        owner.tell(new StreamChange.SenderActivity(sender, false));
    }

    @Override
    public void senderActive(ConnectionId sender) {
        owner.tell(new StreamChange.SenderActivity(sender, true));
    }

    @Override
    public void networkChanged(int unstableLevel) {
        owner.tell(new StreamChange.NetworkChanged(unstableLevel));
    }

    @Override
    public void flowed(Supplier<FlowHistory<TrackKey>> history) {
        if (lastFlows.isEmpty()) {
            lastFlows = Optional
                    .of(CompletableFuture.supplyAsync(history, clocks.timers().background()).thenApply(Optional::of));
        }
    }

    @Override
    public CompletionStage<Optional<FlowHistory<TrackKey>>> flows() {
        return lastFlows.orElseGet(this::flowsNow);
    }

    private CompletionStage<Optional<FlowHistory<TrackKey>>> flowsNow() {
        return media.flows(List.of(id))
                .thenApplyAsync(flows -> Optional.ofNullable(flows.get(id)).map(Supplier::get),
                        clocks.timers().background());
    }

    @Override
    public void closed(MediaCloseReason reason, MediaStats stats) {
        if (last.isEmpty()) {
            last = Optional.of(CompletableFuture.completedFuture(stats));
        }
        ice.enter("closed", clocks.nanos());
        owner.tell(new Ended(reason));
    }

    @Override
    public CompletionStage<MediaStats> stats() {
        return last.orElseGet(this::now);
    }

    @Override
    public IceTroubles iceTroubles() {
        return ice.troubles(clocks.nanos());
    }

    private CompletionStage<MediaStats> now() {
        return media.stats(id).exceptionally(gone -> MediaStats.EMPTY);
    }
}

package starling.core.signaling;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import starling.core.datachannel.ChannelOffer;
import starling.core.media.RemoteTransport;
import starling.core.member.Capabilities;
import starling.core.member.CloseReason;
import starling.core.messaging.MessagingTerms;

/**
 * By which way a client is spoken with: its WebSocket, and data channels once all of them are open ({@code docs/signaling.md}, "Signaling
 * over data channels").
 */
final class SignalingWay {
    /** Ends of which the client knows, or cannot hear any more. */
    private static final Set<CloseReason> UNTOLD = Set.of(CloseReason.TYPE_DISCONNECT, CloseReason.DATA_CHANNEL_CLOSED,
            CloseReason.ICE_CONNECTION_STATE_FAILED);

    /** Messages of notify and push kept back for the few milliseconds until a re-offer has gone out. */
    private static final int MAX_HELD = 1000;

    /** The same for all clients. */
    private static final List<ChannelOffer> DATA_CHANNELS = Label.dataChannels().stream()
            .map(label -> ChannelOffer.reliable(label.text())).toList();

    private final boolean moves;
    private final boolean ignoresWebSocket;
    private final boolean tellsEnd;
    private final Optional<MessagingTerms> messaging;
    private boolean switched;
    /** Label and text; the way is chosen when they go. */
    private final List<Effect.Send> held = new ArrayList<>();

    /** @param messaging for which the client has data channels beside those of signaling */
    SignalingWay(Capabilities capabilities, boolean tellsEnd, Optional<MessagingTerms> messaging) {
        this.moves = capabilities.dataChannelSignaling();
        this.ignoresWebSocket = capabilities.ignoreDisconnectWebSocket();
        this.tellsEnd = tellsEnd;
        this.messaging = messaging;
    }

    /** A message by the way that its label has at the moment. */
    Effect.Send send(Label label, String json) {
        return switched ? new Effect.Send(label, json, !ignoresWebSocket) : new Effect.Send(Label.WEBSOCKET, json);
    }

    /** Keeps a message back until {@link #release}; false if too many wait. */
    boolean hold(Label label, String json) {
        return held.size() < MAX_HELD && held.add(new Effect.Send(label, json));
    }

    /** What was kept back, in order. */
    List<Effect> release() {
        if (held.isEmpty()) {
            return List.of();
        }
        List<Effect> released = held.stream().<Effect>map(each -> send(each.label(), each.json())).toList();
        held.clear();
        return released;
    }

    /** Every data channel is open: true if signaling moves there now. */
    boolean open() {
        boolean now = moves && !switched;
        switched |= now;
        return now;
    }

    /** To a client that has answered, with the data channels that it is to be opened: {@link Label} counts on the first places. */
    Effect.Connect connect(RemoteTransport remote) {
        List<ChannelOffer> channels = new ArrayList<>();
        if (moves) {
            channels.addAll(DATA_CHANNELS);
        }
        messaging.ifPresent(terms -> terms.channels().forEach(channel -> channels.add(channel.offer())));
        return new Effect.Connect(remote, channels, messaging);
    }

    boolean isSwitched() {
        return switched;
    }

    /** Whether the connection outlives its WebSocket from now on. */
    boolean ignoresWebSocket() {
        return switched && ignoresWebSocket;
    }

    /** Whether the client is told by data channel why the connection ends: else it takes the end for a fault. */
    boolean tells(CloseReason end) {
        return switched && tellsEnd && !UNTOLD.contains(end);
    }
}

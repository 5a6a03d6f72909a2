package starling.core.signaling;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import starling.core.datachannel.ChannelOffer;
import starling.core.ice.IceCredentials;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.json.JsonText;
import starling.core.media.Codec;
import starling.core.media.NegotiatedMedia;
import starling.core.media.RemoteTransport;
import starling.core.media.RtpLoss;
import starling.core.media.TrackKey;
import starling.core.media.TransportKind;
import starling.core.member.CloseReason;
import starling.core.member.Member;
import starling.core.messaging.MessagingTerms;
import starling.core.terms.AuthQuestion;
import starling.core.terms.CloseText;
import starling.core.terms.RpcMethod;

/** What a {@link ClientProtocol} wants done; its owner executes the effects in the order given. */
public sealed interface Effect {
    /**
     * Find the channel's node for a client that nobody has let in yet, and answer with {@link ClientProtocol#onPlaced}.
     *
     * @param redirected as in {@link Place}
     */
    record Find(ChannelId channel, boolean redirected) implements Effect {}

    /**
     * Find the channel's node for a client that may enter, and answer with {@link ClientProtocol#onPlaced}.
     *
     * @param redirected the client was sent here by another node, so do not bounce it again
     * @param gathered the client goes where the channel's clients gather, even if any node may serve it
     * @param regions those that it may use; empty if all
     */
    record Place(ChannelId channel, boolean redirected, boolean gathered, List<String> regions) implements Effect {}

    /** Ask whether the client may enter; answer with {@link ClientProtocol#onAuthorized}. */
    record Authorize(AuthQuestion question) implements Effect {}

    /** Admit the member to its channel and open its media session; answer with {@link ClientProtocol#onOpened}. */
    record Open(Member member) implements Effect {}

    /**
     * Hand the client's transport parameters to the media session; happens once.
     *
     * @param dataChannels that are to be opened, in this order
     * @param messaging what the last of them are for; empty if all are for signaling
     */
    record Connect(RemoteTransport remote, List<ChannelOffer> dataChannels,
            Optional<MessagingTerms> messaging) implements Effect {
        public Connect {
            dataChannels = List.copyOf(dataChannels);
        }
    }

    /** In place of {@link Connect}: hand the agent's WebSocket to the media session. */
    record AttachAgent(Optional<MessagingTerms> messaging) implements Effect {}

    /**
     * Let the client begin ICE anew.
     *
     * @param own what the node is called by then
     */
    record Restart(IceCredentials own, IceCredentials client) implements Effect {}

    /** The next offer restarts ICE: accept checks with these credentials of the server before the answer arrives. */
    record OfferRestart(IceCredentials own) implements Effect {}

    /** Refuse checks that do not come through TURN. The C++ SDK and Momo ignore {@code iceTransportPolicy}. */
    record RequireTurn() implements Effect {}

    /** The client has answered the offer of {@link Movable#leadTo}, and looks for the other node under this name. */
    record Follows(IceCredentials client) implements Effect {}

    /** Drop a share of the connection's packets from now on. */
    record Lose(RtpLoss loss) implements Effect {}

    /** Replace the media session's tracks as a whole. */
    record Negotiate(NegotiatedMedia media) implements Effect {}

    /** Watch these tracks in place of those before; call {@link ClientProtocol#onSenderActivity} when media of one arrives. */
    record Probe(List<TrackKey> tracks) implements Effect {}

    /**
     * Tell the client by {@link ClientProtocol#onNotify} that it has refused a track: whoever looks at it wonders why somebody is missing.
     *
     * @param sender may be the client itself, whom nobody sees or hears then
     */
    record TellRefused(ConnectionId sender, Codec codec) implements Effect {}

    /**
     * Tell the operator that a client has answered and nothing of it comes; happens once at most.
     *
     * @param ports where it should come, as {@code udp 192.0.2.5:20000}
     */
    record TellSilence(List<String> ports) implements Effect {
        public TellSilence {
            ports = List.copyOf(ports);
        }
    }

    /** The client is answered and its media path is up: announce it to the channel, itself included; happens once. */
    record Connected(Member member, SessionId session, TransportKind transport) implements Effect {}

    /**
     * A message for the client, by its WebSocket or data channel.
     *
     * @param orByWebSocket the client hears such messages there, too: for one that is larger than it takes by data channel
     */
    record Send(Label label, String json, boolean orByWebSocket) implements Effect {
        /** By this way alone. */
        public Send(Label label, String json) {
            this(label, json, false);
        }
    }

    /**
     * Do what the client calls for, and answer with {@link ClientProtocol#onCalled}.
     *
     * @param id as the client gave it; empty: it wants no answer
     */
    record Call(RpcMethod method, ObjectNode params, Optional<JsonNode> id) implements Effect {}

    /**
     * The client's {@code getStats()} report: an array of RTCStats objects as received.
     *
     * @param due whether it is one of those that all clients are asked for again and again; else somebody has wanted it
     */
    record Stats(JsonText reports, boolean due) implements Effect {}

    /**
     * The end: leave the channel, close the media session (its data channels first, so that what was sent there arrives), close the
     * WebSocket with this code and reason (nothing to do if it is closed already). Always the last effect of a session, and given exactly once.
     *
     * @param reason at most 123 bytes
     */
    record Close(CloseReason cause, int code, String reason) implements Effect {
        public static Close of(CloseReason cause) {
            return of(cause, "");
        }

        /** @param key the field to blame, of our own words, or a label; may be empty */
        static Close of(CloseReason cause, String key) {
            String text = key.isEmpty() ? cause.text() : cause.text() + " " + key;
            return new Close(cause, cause.code(), CloseText.cut(text));
        }
    }
}

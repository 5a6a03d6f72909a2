package starling.media.actor.command;

import akka.actor.typed.ActorRef;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import starling.core.id.SessionId;
import starling.core.json.Json;
import starling.core.json.JsonText;
import starling.core.member.CloseReason;
import starling.core.member.RemoteTrack;
import starling.media.members.EndOrder;
import starling.media.move.MoveAnswer;
import starling.media.move.MoveOutcome;
import starling.media.move.MoveRequest;
import starling.media.move.MoveTarget;

/** What a connection's actor hears of the other actors, as far as it is no {@link StreamChange}; local. */
public interface ConnectionCommand {

    /** If false, the message is {@linkplain #refuse refused}. */
    boolean isHandledIn(ConnectionState state);

    /** Answers a sender that waits; by default the message is dropped. */
    default void refuse() {}

    /** Must be answered or accounted for in every state. */
    interface Always extends ConnectionCommand {
        @Override
        default boolean isHandledIn(ConnectionState state) {
            return true;
        }
    }

    interface UntilClosing extends ConnectionCommand {
        @Override
        default boolean isHandledIn(ConnectionState state) {
            return switch (state) {
                case JOINING, CONNECTING, LIVE, DEPARTING, HANDING_OVER, HANDED_OVER -> true;
                case CLOSING -> false;
            };
        }
    }

    /** For an arrival or a standby, and obsolete once that has become the connection. */
    interface BeforeArrival extends ConnectionCommand {
        @Override
        default boolean isHandledIn(ConnectionState state) {
            return false;
        }
    }

    /** The channel has taken the member in. */
    record Joined(ActorRef<BranchCommand> channel, SessionId session) implements UntilClosing {}

    /** The connection is in its channel's waiting room, and its client gets this event. */
    record Held(String json) implements UntilClosing {}

    /** The complete list of tracks this client should receive, oldest first. */
    record PeersChanged(List<RemoteTrack> wanted) implements UntilClosing {}

    /** Notify events, oldest first, each written once for all who get it. */
    record Notified(List<String> events) implements UntilClosing {
        public Notified(String event) {
            this(List.of(event));
        }
    }

    /** A push, written once for all who get it. */
    record Pushed(String json) implements UntilClosing {}

    /** An API call ends the connection; {@code reason} is the call's, {@link JsonText#NONE} if it gave none. */
    record Disconnect(JsonText reason) implements UntilClosing {}

    /** The application or a moderator sends the client away, or has done so before; {@code reason} is for it, and may be empty. */
    record Removed(String reason) implements UntilClosing {
        private static final String KEY = "removed";

        /** The close reason that the client gets. */
        public String closeReason() {
            return ("REMOVED " + reason).strip();
        }

        /** As the {@code reason} of a {@link Disconnect}: for webhooks, and for the next node of one who moves. */
        public JsonText apiReason() {
            return JsonText.of(Json.object().put(KEY, reason));
        }

        /** What has ended a connection on the node before. */
        public static ConnectionCommand orDisconnect(JsonText apiReason) {
            JsonNode reason = apiReason.isMissing() ? Json.object() : apiReason.tree();
            return reason.size() == 1 && reason.path(KEY).isTextual()
                    ? new Removed(reason.path(KEY).textValue())
                    : new Disconnect(apiReason);
        }
    }

    /** The server ends the connection by itself, for example because the channel does not take the member in. */
    record Ended(CloseReason reason) implements UntilClosing {}

    /** The same with a close reason of its own. */
    record Refused(CloseReason cause, String reason) implements UntilClosing {}

    /** Somebody wants what the client's {@code getStats()} says now; empty: it is not asked such things. */
    record AskStats(CompletableFuture<Optional<String>> reply) implements Always {}

    /** The connection is to go on on another node. */
    record Move(MoveTarget to, CompletableFuture<MoveOutcome> reply) implements Always {}

    /** The node that it comes from says something. */
    record MoveStep(MoveRequest request, CompletableFuture<MoveAnswer> reply) implements Always {}

    /** State that the connection's standby needs has changed. */
    record CheckpointDue() implements UntilClosing {}

    /** A node has left the cluster, or this one has joined it again. */
    record MembershipChanged() implements UntilClosing {}

    /** The node stops. */
    record ShutDown() implements UntilClosing {}

    /** The {@link Disconnect} or {@link Removed} that the connection has missed. */
    static ConnectionCommand of(EndOrder order) {
        return Removed.orDisconnect(
                order.reason().isEmpty() ? JsonText.NONE : JsonText.parse(order.reason()).orElse(JsonText.NONE));
    }
}

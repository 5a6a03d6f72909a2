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

    /** The channel has taken the member in. */
    record Joined(ActorRef<BranchCommand> channel, SessionId session) implements ConnectionCommand {}

    /** The complete list of tracks this client should receive, oldest first. */
    record PeersChanged(List<RemoteTrack> wanted) implements ConnectionCommand {}

    /** Notify events, oldest first, each written once for all who get it. */
    record Notified(List<String> events) implements ConnectionCommand {
        public Notified(String event) {
            this(List.of(event));
        }
    }

    /** A push, written once for all who get it. */
    record Pushed(String json) implements ConnectionCommand {}

    /** An API call ends the connection; {@code reason} is the call's, {@link JsonText#NONE} if it gave none. */
    record Disconnect(JsonText reason) implements ConnectionCommand {}

    /** The application or a moderator sends the client away, or has done so before; {@code reason} is for it, and may be empty. */
    record Removed(String reason) implements ConnectionCommand {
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
    record Ended(CloseReason reason) implements ConnectionCommand {}

    /** Somebody wants what the client's {@code getStats()} says now; empty: it is not asked such things. */
    record AskStats(CompletableFuture<Optional<String>> reply) implements ConnectionCommand {}

    /** The connection is to go on on another node. */
    record Move(MoveTarget to, CompletableFuture<MoveOutcome> reply) implements ConnectionCommand {}

    /** The node that it comes from says something. */
    record MoveStep(MoveRequest request, CompletableFuture<MoveAnswer> reply) implements ConnectionCommand {}

    /** State that the connection's standby needs has changed. */
    record CheckpointDue() implements ConnectionCommand {}

    /** A node has left the cluster, or this one has joined it again. */
    record MembershipChanged() implements ConnectionCommand {}

    /** The node stops. */
    record ShutDown() implements ConnectionCommand {}

    /** The {@link Disconnect} or {@link Removed} that the connection has missed. */
    static ConnectionCommand of(EndOrder order) {
        return Removed.orDisconnect(
                order.reason().isEmpty() ? JsonText.NONE : JsonText.parse(order.reason()).orElse(JsonText.NONE));
    }
}

package starling.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import starling.cluster.channel.ChannelActor;
import starling.core.id.ConnectionId;
import starling.core.json.Json;
import starling.core.media.MediaKind;
import starling.core.media.TrackKey;
import starling.core.member.Role;
import starling.core.rights.Rights;
import starling.core.rights.Sending;
import starling.core.signaling.Placement;
import starling.media.actor.NodeActor;

/** A client of {@link MovingNodes} with a real connection: what it has entered with, and what it has been told. */
final class Attendee {
    final MovingNodes.Node node;
    final String name;
    final Role role;
    /** {@code starling_rights}; null: its application knows of none. */
    final Map<String, Boolean> given;
    final List<JsonNode> events = new ArrayList<>();
    /** Null until it has an offer. */
    ConnectionId id;
    /** Why it was closed; null while it is not. */
    String closed;
    private final SignalingClient client;

    Attendee(MovingNodes nodes, MovingNodes.Node node, String name, Role role, Map<String, Boolean> given) {
        this.node = node;
        this.name = name;
        this.role = role;
        this.given = given;
        ChannelActor.Placed placed = (ChannelActor.Placed) nodes.<ChannelActor.PlaceReply>ask(
                reply -> new ChannelActor.Place(node.ref, true, false, reply));
        node.placement = CompletableFuture.completedFuture(new Placement.Here(placed.session(), placed.counts()));
        client = new SignalingClient(socket -> NodeActor.accept(node.actor.narrow(), socket));
        ObjectNode connect = Json.object().put("type", "connect").put("role", role.text())
                .put("channel_id", MovingNodes.ROOM.value()).put("client_id", name);
        ObjectNode answer = connect.putObject("metadata").put("allowed", true);
        if (given != null) {
            given.forEach(answer.putObject(Rights.KEY)::put);
        }
        client.say(connect);
    }

    /** Reads what has come, and answers it. */
    void listen() {
        for (JsonNode message : client.take()) {
            switch (message.path("type").asText()) {
                case "offer" -> id = new ConnectionId(message.path("connection_id").asText());
                case "notify" -> events.add(message);
                case "closed" -> closed = message.path("reason").asText();
                default -> {
                    // nothing to remember
                }
            }
        }
    }

    void leave() {
        client.vanish();
    }

    boolean isHidden() {
        return given != null && given.getOrDefault("hidden", false);
    }

    /** What of it goes on, as its media was told. */
    Sending sending() {
        return node.media.restrictions.getOrDefault(id, Sending.ALL);
    }

    boolean isOffered(Attendee sender) {
        return node.media.offered(id).contains(new TrackKey(sender.id, MediaKind.AUDIO));
    }

    /** Whether packets of that one would reach it at this moment. */
    boolean gets(Attendee sender, MediaKind kind) {
        return id != null && sender.id != null && sender.sending().passes(kind)
                && isOffered(sender) && !node.media.blocked(id).contains(new TrackKey(sender.id, kind));
    }

    /** The latest event of this type about that one that is so. */
    Optional<JsonNode> latest(String type, Attendee about, Predicate<JsonNode> so) {
        return events.stream().filter(event -> event.path("event_type").asText().equals(type)
                && event.path("connection_id").asText().equals(about.id.value()) && so.test(event))
                .reduce((first, next) -> next);
    }

    @Override
    public String toString() {
        return name + "/" + id + " (" + role + ", " + given + ", node " + node.number + ")";
    }
}

package starling.core.terms;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.json.Json;
import starling.core.member.Capabilities;
import starling.core.member.ChannelCounts;
import starling.core.member.SimulcastTerms;
import starling.core.member.SpeechTerms;

/**
 * Whether a client may enter.
 *
 * @param fields what the client is and wants, as the auth webhook's body names it; the one who is
 *     asked may add to it
 * @param counts of the channel as it was when the client was placed, without the client
 */
public record AuthQuestion(ConnectionId connectionId, ChannelId channelId, ObjectNode fields, ChannelCounts counts,
        Optional<Resume> resume) {
    public AuthQuestion(ConnectionId connectionId, ChannelId channelId, ObjectNode fields, ChannelCounts counts) {
        this(connectionId, channelId, fields, counts, Optional.empty());
    }

    public static AuthQuestion of(ConnectRequest request, ConnectionId id, ChannelCounts counts,
            Optional<Resume> resume) {
        Capabilities capabilities = request.capabilities();
        ObjectNode fields = Json.object();
        fields.put("role", request.role().text());
        fields.put("channel_id", request.channelId().value());
        fields.put("client_id", request.clientId().value());
        fields.put("bundle_id", request.bundleId().value());
        fields.put("connection_id", id.value());
        capabilities.putInto(fields);
        if (capabilities.simulcast()) {
            String rid = SimulcastTerms.text(request.simulcast().wanted());
            fields.put("simulcast_rid", rid).put("simulcast_request_rid", rid);
        }
        if (capabilities.spotlight()) {
            request.spotlight().putInto(fields);
        }
        request.media().putInto(fields);
        capabilities.speech().ifPresent(speech -> fields.put(SpeechTerms.LANGUAGE, speech.language()));
        fields.put("data_channel_signaling", capabilities.dataChannelSignaling());
        fields.put("ignore_disconnect_websocket", capabilities.ignoreDisconnectWebSocket());
        if (!request.messaging().isEmpty()) {
            ArrayNode channels = fields.putArray(DeclaredChannels.KEY);
            request.messaging().forEach(channel -> channels.add(DeclaredChannels.json(channel)));
        }
        request.metadata().putInto(fields, "auth_metadata");
        request.metadata().putInto(fields, "metadata");
        request.signalingNotifyMetadata().putInto(fields, "signaling_notify_metadata");
        request.soraClient().putInto(fields);
        fields.put("channel_connections", counts.connections());
        fields.put("channel_sendrecv_connections", counts.sendrecv());
        fields.put("channel_sendonly_connections", counts.sendonly());
        fields.put("channel_recvonly_connections", counts.recvonly());
        fields.put("e2ee", capabilities.e2ee());
        return new AuthQuestion(id, request.channelId(), fields, counts, resume);
    }
}

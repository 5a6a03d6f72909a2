package starling.api.webhook;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.random.RandomGenerator;
import starling.cluster.journal.SessionVanished;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.json.JsonText;
import starling.core.member.Capabilities;
import starling.core.member.ChannelCounts;
import starling.core.member.Member;
import starling.core.member.Notify;
import starling.media.engine.MediaStats;
import starling.media.port.ChannelReport;
import starling.media.port.ConnectionEnd;
import starling.media.port.ConnectionFacts;
import starling.media.port.MediaMeter;

/** Bodies of the event webhook ({@code docs/webhooks.md}, "Event webhook"), but for {@code log_written}. Not thread safe. */
final class EventBodies {
    /** {@code reason} of a connection that was open on a node when that died. Our own word. */
    static final String NODE_DOWN = "NODE-DOWN";

    private final WebhookSource source;
    private final RandomGenerator random;

    EventBodies(WebhookSource source, RandomGenerator random) {
        this.random = random;
        this.source = source;
    }

    ObjectNode created(ConnectionFacts facts, MediaStats stats) {
        ObjectNode body = envelope("connection.created", facts);
        data(body, facts, stats);
        return body;
    }

    ObjectNode updated(ConnectionFacts facts, MediaStats stats) {
        ObjectNode body = envelope("connection.updated", facts);
        data(body, facts, stats);
        return body;
    }

    ObjectNode destroyed(ConnectionFacts facts, ConnectionEnd end, MediaStats stats) {
        ObjectNode body = envelope("connection.destroyed", facts);
        ObjectNode data = data(body, facts, stats);
        putEnd(data, facts.at(), end.cause().text());
        end.apiReason().putInto(data, "disconnect_api_reason");
        end.clientReason().putInto(data, "type_disconnect_reason");
        end.dataChannelReason().ifPresent(reason -> data.put("data_channel_exit_reason", reason));
        return body;
    }

    ObjectNode failed(ConnectionFacts facts, ConnectionEnd end, MediaStats stats) {
        ObjectNode body = envelope("connection.failed", facts);
        body.remove(List.of("session_id", "event_metadata"));
        ObjectNode data = body.putObject("data").put("message", end.reason());
        putCounts(data, facts.counts());
        putBytes(data, stats);
        return body;
    }

    /** The end of a connection that died with its node: of it only ids are left. Told again it has the same id. */
    ObjectNode lost(SessionVanished vanished, ConnectionId connection, Instant at) {
        ObjectNode body = start("connection.destroyed",
                VanishedIds.of(vanished, "connection.destroyed", connection.value()), at);
        body.put("channel_id", vanished.channel().value())
                .put("session_id", vanished.session().value())
                .put("connection_id", connection.value());
        Capabilities.NONE.putInto(body);
        putEnd(body.putObject("data"), at, NODE_DOWN);
        return body;
    }

    /** Of what happens to a recording and its files. */
    ObjectNode recorded(ChannelReport.Recorded report) {
        ObjectNode data = report.data().members();
        ObjectNode body = start(report.type(), SessionId.random(random).value(), report.at())
                .put("channel_id", report.channel().value());
        if (data.has("connection_id")) {
            for (String id : List.of("session_id", "client_id", "bundle_id", "connection_id")) {
                body.set(id, data.get(id));
            }
        }
        report.member().flatMap(Member::details)
                .ifPresent(details -> details.eventMetadata().putInto(body, "event_metadata"));
        body.set("data", report.data().node());
        return body;
    }

    /** @param members with {@code type} and {@code id}; there is no {@code data}, as in what the original's uploader tells */
    ObjectNode uploaded(ObjectNode members, Instant at) {
        return start(members.path("type").asText(), members.path("id").asText(), at).setAll(members);
    }

    /** Of audio streaming; those without a speaker are for the session webhook. */
    ObjectNode streamed(ChannelReport.Streamed report) {
        ObjectNode body = start(report.type(), SessionId.random(random).value(), report.at())
                .put("channel_id", report.channel().value()).put("session_id", report.session().value());
        report.speaker().ifPresent(member -> putClient(body, member, report.data()));
        return body;
    }

    ObjectNode waited(ChannelReport.Waited report) {
        ObjectNode body = start(report.type(), SessionId.random(random).value(), report.at())
                .put("channel_id", report.channel().value()).put("session_id", report.session().value());
        putClient(body, report.guest(), report.data());
        return body;
    }

    private static void putClient(ObjectNode body, Member member, JsonText data) {
        body.put("role", member.role().text()).put("client_id", member.clientId().value())
                .put("bundle_id", member.bundleId().value()).put("connection_id", member.connectionId().value());
        member.details().ifPresent(details -> details.eventMetadata().putInto(body, "event_metadata"));
        data.putInto(body, "data");
    }

    /** {@code spotlight.focused} and {@code spotlight.unfocused}. */
    ObjectNode focusChanged(ChannelReport.FocusChanged report) {
        ObjectNode body = envelope(report.focus().event(), report.facts());
        report.focus().putInto(body.putObject("data"));
        return body;
    }

    private ObjectNode envelope(String type, ConnectionFacts facts) {
        Member member = facts.member();
        ObjectNode body = start(type, SessionId.random(random).value(), facts.at())
                .put("channel_id", member.channelId().value())
                .put("role", member.role().text())
                .put("session_id", facts.session().value())
                .put("client_id", member.clientId().value())
                .put("bundle_id", member.bundleId().value())
                .put("connection_id", member.connectionId().value());
        member.capabilities().putInto(body);
        member.details().ifPresent(details -> details.eventMetadata().putInto(body, "event_metadata"));
        return body;
    }

    private ObjectNode start(String type, String id, Instant at) {
        return JsonNodeFactory.instance.objectNode()
                .put("type", type)
                .put("id", id)
                .put("timestamp", Notify.timestamp(at))
                .put("version", source.version())
                .put("label", source.label())
                .put("node_name", source.nodeName());
    }

    private static ObjectNode data(ObjectNode body, ConnectionFacts facts, MediaStats stats) {
        ObjectNode data = body.putObject("data").put("minutes", facts.minutes());
        MediaFields.put(data, facts.member());
        putCounts(data, facts.counts());
        facts.transport().ifPresent(transport -> data.put("turn_transport_type", transport.text()));
        data.put("created_time", facts.created().getEpochSecond()).put("created_timestamp",
                Notify.timestamp(facts.created()));
        MediaMeter.IceTroubles ice = facts.meter().iceTroubles();
        data.putObject("ice_connection_state").put("total_checking_duration_ms", ice.checkingMillis())
                .put("total_disconnected_duration_ms", ice.disconnectedMillis());
        putBytes(data, stats);
        return data;
    }

    private static void putEnd(ObjectNode data, Instant at, String reason) {
        data.put("destroyed_time", at.getEpochSecond())
                .put("destroyed_timestamp", Notify.timestamp(at))
                .put("reason", reason);
    }

    private static void putCounts(ObjectNode data, ChannelCounts counts) {
        data.put("channel_connections", counts.connections())
                .put("channel_sendrecv_connections", counts.sendrecv())
                .put("channel_sendonly_connections", counts.sendonly())
                .put("channel_recvonly_connections", counts.recvonly());
    }

    private static void putBytes(ObjectNode data, MediaStats stats) {
        data.put("total_received_bytes", stats.receivedBytes()).put("total_sent_bytes", stats.sentBytes());
    }
}

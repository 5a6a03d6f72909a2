package starling.core.member;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import starling.core.id.ConnectionId;
import starling.core.id.RecordingId;
import starling.core.id.SessionId;
import starling.core.json.Json;
import starling.core.media.Codec;
import starling.core.media.Rid;
import starling.core.media.TransportKind;

/** The notify events about connections as JSON text, so that a channel writes each one once and sends it to many. Thread safe. */
public final class Notify {

    public static final String ACTIVITY_CHANGED = "activity.changed";
    private static final DateTimeFormatter MICROSECONDS = DateTimeFormatter
            .ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private Notify() {}

    /** A moment as written in every message: RFC 3339, UTC, microseconds. */
    public static String timestamp(Instant now) {
        return MICROSECONDS.format(now);
    }

    /** {@code connection.created} for those who were there before; {@code counts} include the newcomer. */
    public static String created(Member newcomer, SessionId session, TransportKind transport, ChannelCounts counts,
            Instant now) {
        return Json.write(createdEvent(newcomer, session, transport, counts, now));
    }

    /**
     * {@code connection.created} for the newcomer itself: in addition it lists those who are there already.
     *
     * @param others oldest first; the newcomer's own bundle is left out here
     */
    public static String createdForNewcomer(Member newcomer, SessionId session, TransportKind transport,
            ChannelCounts counts, List<Member> others, Instant now) {
        ObjectNode event = createdEvent(newcomer, session, transport, counts, now);
        Attendance.putInto(event.putArray("data"), others.stream().filter(newcomer::knows).toList(),
                newcomer.capabilities().dataChannelSignaling()
                        ? Attendance.MAX_DATA_CHANNEL_BYTES
                        : Attendance.MAX_BYTES);
        return Json.write(event);
    }

    /** {@code connection.updated}, once a minute; {@code minutes} is the connection's age. */
    public static String updated(Member member, SessionId session, TransportKind transport, ChannelCounts counts,
            long minutes, Instant now) {
        return Json.write(event("connection.updated", member, session, transport, counts, minutes, now));
    }

    /** {@code connection.destroyed} for those who remain; {@code counts} no longer include the member. */
    public static String destroyed(Member member, SessionId session, TransportKind transport, ChannelCounts counts,
            long minutes, Instant now) {
        ObjectNode event = event("connection.destroyed", member, session, transport, counts, minutes, now);
        member.putMetadata(event);
        return Json.write(event);
    }

    /** For a client that wants to hear what the server thinks of its own connection; the event's name is our own. */
    public static String iceConnectionState(String previous, String current, Instant now) {
        return Json.write(event("ice-connection-state.changed", now).put("previous_state", previous)
                .put("current_state", current));
    }

    /** {@code recording.started} and {@code recording.stopped}. */
    public static String recording(String type, SessionId session, RecordingId recording, Instant now) {
        return Json.write(event(type, now).put("session_id", session.value())
                .put("recording_id", recording.value()));
    }

    /** {@code spotlight.focused} and {@code spotlight.unfocused}. */
    public static String focus(FocusedMember focus, SessionId session, Instant now) {
        ObjectNode event = event(focus.event(), now).put("session_id", session.value());
        focus.putInto(event);
        return Json.write(event);
    }

    /** {@code network.status}: how unstable the network of the client is that hears it, from 0, stable, to 3. */
    public static String networkStatus(int level, Instant now) {
        return Json.write(event("network.status", now).put("unstable_level", level));
    }

    /**
     * For a client that has refused a track, mostly because it does not know the codec. The event's name is our own; SDKs for phones hand on only
     * members that they know, as they do kind and source.
     */
    public static String trackRefused(ConnectionId sender, Codec codec, Instant now) {
        return Json.write(event("track.refused", now).put("source_connection_id", sender.value())
                .put("kind", codec.kind().text()).put("codec_type", codec.name()));
    }

    /**
     * {@code simulcast.switched}: a client gets another encoding of a sender than before; only for that client.
     *
     * @param wanted the largest that the client is to see of the sender
     * @param adapts whether the server chooses a smaller one where the client's line carries no more
     * @param byReceiver another one was asked for, or the line has changed; false: the sender has begun or stopped to send one
     */
    public static String simulcastSwitched(SimulcastTerms terms, ConnectionId sender, int previous, int current,
            int wanted, boolean adapts, boolean byReceiver, Instant now) {
        ObjectNode event = event("simulcast.switched", now);
        event.put("sender_connection_id", sender.value());
        event.put("priority", current > previous ? "higher" : "lower");
        event.put("trigger", byReceiver ? "receiver" : "sender");
        terms.rpcRids().forEach(event.putArray("rpc_rids")::add);
        ArrayNode own = event.putArray("auto_rids");
        for (int encoding = 0; adapts && encoding <= wanted; encoding++) {
            own.add(Rid.of(encoding));
        }
        event.put("request_rid", SimulcastTerms.text(wanted));
        event.put("current_rid", SimulcastTerms.text(current));
        event.put("previous_rid", SimulcastTerms.text(previous));
        return Json.write(event);
    }

    private static ObjectNode createdEvent(Member newcomer, SessionId session, TransportKind transport,
            ChannelCounts counts, Instant now) {
        ObjectNode event = event("connection.created", newcomer, session, transport, counts, 0, now);
        newcomer.putMetadata(event);
        return event;
    }

    private static ObjectNode event(String type, Member member, SessionId session, TransportKind transport,
            ChannelCounts counts, long minutes, Instant now) {
        ObjectNode event = event(type, now);
        event.put("role", member.role().text());
        event.put("session_id", session.value());
        member.ids().putInto(event);
        event.put("audio", member.audio());
        event.put("video", member.video());
        event.put("minutes", minutes);
        event.put("channel_connections", counts.connections());
        event.put("channel_sendrecv_connections", counts.sendrecv());
        event.put("channel_sendonly_connections", counts.sendonly());
        event.put("channel_recvonly_connections", counts.recvonly());
        event.put("turn_transport_type", transport.text());
        return event;
    }

    /** The fields that every notify event has. */
    public static ObjectNode event(String type, Instant now) {
        return Json.object().put("type", "notify").put("event_type", type).put("timestamp", timestamp(now));
    }
}

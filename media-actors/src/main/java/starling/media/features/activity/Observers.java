package starling.media.features.activity;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.core.id.ConnectionId;
import starling.core.json.Json;
import starling.core.media.Rid;
import starling.core.member.Notify;
import starling.media.actor.command.ConnectionCommand;
import starling.media.channel.ConnectionActivity;
import starling.media.engine.MediaActivity;
import starling.media.feature.LocalChannel;
import starling.media.feature.Participant;
import starling.media.features.filters.LocalFilters;

/** Sends {@code activity.changed} to the clients on this node that have asked for it: first the whole state, then its changes. */
@NullMarked
final class Observers {

    private static final int MAX_SPEAKERS = 10;
    /** Lengthens the interval in a large channel, so that the node sends 2,000 events a second for it at most. */
    private static final long NANOS_PER_OBSERVER = 500_000;

    /** A client and what it was sent last. */
    private static final class Observer {
        private final Participant.Local client;
        private boolean initial = true;
        private List<ConnectionId> speakers = List.of();
        private Map<ConnectionId, MediaActivity.Pause> paused = Map.of();
        private long attributesPosition;

        private Observer(Participant.Local client) {
            this.client = client;
        }
    }

    /** The content of an event; null for what has not changed. Most observers get the same, and share its text. */
    private record Event(boolean initial, @Nullable List<ConnectionId> speakers, List<ConnectionId> connections,
            @Nullable Map<ConnectionId, MediaActivity.Pause> paused, List<AttributeLog.Entry> attributes) {}

    private static final Event UNCHANGED = new Event(false, null, List.of(), null, List.of());

    private final LocalChannel channel;
    private final Map<ConnectionId, Observer> observers = new HashMap<>();
    /** In the order in which they began. */
    private final Set<ConnectionId> speakers = new LinkedHashSet<>();
    private Map<ConnectionId, ConnectionActivity.Status> statuses = Map.of();
    private final AttributeLog attributeLog = new AttributeLog();
    private long dueNanos;

    Observers(LocalChannel channel) {
        this.channel = channel;
        this.dueNanos = channel.node().clocks().nanos();
    }

    void add(Participant.Local client) {
        observers.computeIfAbsent(client.id(), id -> new Observer(client));
    }

    void remove(ConnectionId id) {
        observers.remove(id);
    }

    boolean isEmpty() {
        return observers.isEmpty();
    }

    Set<ConnectionId> ids() {
        return observers.keySet();
    }

    /** Whether the rate limit allows an {@link #update}. */
    boolean isDue() {
        return !isEmpty() && channel.node().clocks().nanos() - dueNanos >= 0;
    }

    void update(Map<ConnectionId, ConnectionActivity.Status> next, Set<ConnectionId> speaking,
            Map<ConnectionId, Map<String, String>> attributes,
            Map<ConnectionId, MediaActivity> samples) {
        dueNanos = channel.node().clocks().nanos() + NANOS_PER_OBSERVER * observers.size();
        List<ConnectionId> changed = Stream.concat(next.keySet().stream(), statuses.keySet().stream())
                .filter(id -> !Objects.equals(next.get(id), statuses.get(id))).distinct().toList();
        statuses = next;
        attributeLog.update(attributes);
        speakers.retainAll(speaking);
        speakers.addAll(speaking);
        Map<Event, String> texts = new HashMap<>();
        observers.forEach((id, observer) -> {
            Event event = channel.participants().announced(id) == null
                    ? UNCHANGED
                    : advance(observer, changed, samples.get(id));
            if (!event.equals(UNCHANGED)) {
                observer.client.send(new ConnectionCommand.Notified(texts.computeIfAbsent(event, this::write)));
            }
        });
    }

    /** Returns what the observer lacks, and notes it as sent. */
    private Event advance(Observer observer, List<ConnectionId> changed, @Nullable MediaActivity sample) {
        boolean initial = observer.initial;
        // Applications separate breakout rooms by filters.
        LocalFilters filters = channel.part(LocalFilters.class);
        ConnectionId own = observer.client.id();
        List<ConnectionId> speaking = knownTo(observer, speakers)
                .filter(other -> other.id().equals(own) || !filters.blocksAudio(own, other)).map(Participant::id)
                .limit(MAX_SPEAKERS).toList();
        Map<ConnectionId, MediaActivity.Pause> paused = sample == null ? observer.paused : sample.pausedVideo();
        List<AttributeLog.Entry> page = attributeLog.after(observer.attributesPosition);
        Event event = new Event(initial, initial || !speaking.equals(observer.speakers) ? speaking : null,
                knownTo(observer, initial ? statuses.keySet() : changed).map(Participant::id).toList(),
                initial || !paused.equals(observer.paused) ? paused : null,
                page.stream().filter(entry -> knownTo(observer, List.of(entry.connection())).findAny().isPresent())
                        .toList());
        if (!page.isEmpty()) {
            observer.attributesPosition = page.get(page.size() - 1).position();
        }
        observer.initial = false;
        observer.speakers = speaking;
        observer.paused = paused;
        return event;
    }

    private Stream<Participant> knownTo(Observer observer, Collection<ConnectionId> ids) {
        return ids.stream()
                .flatMap(id -> Optional.<Participant>ofNullable(channel.participants().announced(id)).stream())
                .filter(other -> other.id().equals(observer.client.id())
                        || observer.client.member().knows(other.member()));
    }

    private String write(Event event) {
        ObjectNode json = Notify.event(Notify.ACTIVITY_CHANGED, channel.node().clocks().instant());
        if (event.initial()) {
            json.put("initial", true);
        }
        if (event.speakers() != null) {
            event.speakers().stream().map(ConnectionId::value).forEach(json.putArray("speakers")::add);
        }
        if (event.initial() || !event.connections().isEmpty()) {
            ArrayNode list = json.putArray("connections");
            event.connections()
                    .forEach(id -> write(statuses.get(id), list.addObject().put("connection_id", id.value())));
        }
        if (event.paused() != null) {
            ArrayNode list = json.putArray("paused_video");
            event.paused().forEach((id, reason) -> list.addObject().put("connection_id", id.value()).put("reason",
                    reason.name().toLowerCase(Locale.ROOT)));
        }
        event.attributes().forEach(entry -> entry.json().putInto(
                json.withArrayProperty("attributes").addObject().put("connection_id", entry.connection().value()),
                "attributes"));
        return Json.write(json);
    }

    private static void write(ConnectionActivity.@Nullable Status status, ObjectNode json) {
        if (status == null) {
            return;
        }
        json.put("unstable_level", status.unstableLevel());
        status.muted().ifPresent(muted -> json.put("audio_muted", muted.audio()).put("video_muted", muted.video()));
        for (int encoding = 0; encoding < status.frameSizes().size(); encoding++) {
            int size = status.frameSizes().get(encoding);
            if (size > 0) {
                json.withArrayProperty("encodings").addObject().put("rid", Rid.of(encoding)).put("width", size >>> 16)
                        .put("height", size & 0xFFFF);
            }
        }
    }
}

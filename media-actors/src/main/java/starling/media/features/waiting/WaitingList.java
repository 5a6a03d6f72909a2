package starling.media.features.waiting;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.json.Json;
import starling.core.member.Notify;
import starling.media.channel.FeatureJson;
import starling.media.feature.StateKey;

/**
 * The guests that wait on all nodes of a channel. Crosses nodes.
 *
 * @param guests oldest first
 * @param verdicts the latest, for the guests' nodes. A guest whose verdict was dropped before its node saw it is listed again
 */
@NullMarked
record WaitingList(List<Guest> guests, List<Verdict> verdicts) {

    static final WaitingList EMPTY = new WaitingList(List.of(), List.of());
    /** Two sessions that merge need not combine it, because each node reports its guests again. */
    static final StateKey<WaitingList> STATE = new StateKey<>("waiting-list", EMPTY, FeatureJson::write,
            text -> FeatureJson.read(text, WaitingList.class));
    static final int MAX_GUESTS = 100;

    /** With the verdicts it fits into a message between nodes, however long the ids are. */
    private static final int MAX_BYTES = 64 << 10;

    /** @param life of the local channel that holds it */
    record Guest(ConnectionId connection, ClientId client, String name, String address, long sinceMillis, long life) {}

    record Verdict(ConnectionId connection, Outcome outcome) {}

    WaitingList {
        guests = List.copyOf(guests);
        verdicts = List.copyOf(verdicts.subList(Math.max(0, verdicts.size() - 2 * MAX_GUESTS), verdicts.size()));
    }

    Optional<Outcome> verdict(ConnectionId id) {
        return verdicts.stream().filter(each -> each.connection.equals(id)).map(Verdict::outcome).findAny();
    }

    List<Guest> heldBy(long life) {
        return guests.stream().filter(guest -> guest.life == life).toList();
    }

    WaitingList retain(Predicate<Guest> stays) {
        return new WaitingList(guests.stream().filter(stays).toList(), verdicts);
    }

    /** Replaces the guests of one local channel. */
    WaitingList update(long life, List<Guest> held) {
        WaitingList all = new WaitingList(Stream
                .concat(guests.stream().filter(guest -> guest.life != life || held.contains(guest)),
                        held.stream().filter(guest -> !guests.contains(guest) && verdict(guest.connection).isEmpty()))
                .toList(), verdicts);
        return all.decide(surplus(all.guests), Outcome.FULL);
    }

    WaitingList decide(List<Guest> decided, Outcome outcome) {
        return new WaitingList(guests.stream().filter(guest -> !decided.contains(guest)).toList(),
                Stream.concat(verdicts.stream(), decided.stream().map(guest -> new Verdict(guest.connection, outcome)))
                        .toList());
    }

    /** Those for whom there is no room: each time the newest of the address that has the most. */
    static List<Guest> surplus(List<Guest> guests) {
        List<Guest> staying = new ArrayList<>(guests);
        List<Guest> surplus = new ArrayList<>();
        while (staying.size() > MAX_GUESTS
                || FeatureJson.write(staying).getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            Map<String, Long> places = staying.stream()
                    .collect(Collectors.groupingBy(Guest::address, Collectors.counting()));
            Long most = Collections.max(places.values());
            Guest newest = staying.stream().filter(guest -> most.equals(places.get(guest.address)))
                    .reduce((older, newer) -> newer).orElseThrow();
            staying.remove(newest);
            surplus.add(newest);
        }
        return surplus;
    }

    /** What moderators and the backend see. */
    ObjectNode json(boolean enabled) {
        ObjectNode json = Json.object().put("enabled", enabled);
        ArrayNode list = json.putArray("guests");
        guests.forEach(guest -> list.addObject().put("client_id", guest.client.value())
                .put("connection_id", guest.connection.value())
                .put("name", guest.name).put("since", Notify.timestamp(Instant.ofEpochMilli(guest.sinceMillis))));
        return json;
    }
}

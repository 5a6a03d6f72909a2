package starling.core.rights;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ClientId;
import starling.core.json.Json;
import starling.core.json.JsonText;

/**
 * What a session has decided about its waiting room ({@code docs/waiting-room.md}). Part of {@link Moderation}.
 *
 * @param enabled empty until it is turned on or off. Until then, only clients that are told to wait do so
 * @param admitted oldest first
 */
@NullMarked
public record Admissions(Optional<Boolean> enabled, List<ClientId> admitted) {

    public static final Admissions NONE = new Admissions(Optional.empty(), List.of());

    /** A thousand guests. The oldest admissions make way for new ones. */
    private static final int MAX_BYTES = 32 << 10;

    public Admissions {
        admitted = List.copyOf(admitted);
    }

    public boolean isOn() {
        return enabled.orElse(false);
    }

    /** @param present they count as admitted when it is turned on; the most important first */
    public Admissions turn(boolean on, List<ClientId> present) {
        List<ClientId> entering = new ArrayList<>(on && !isOn() ? present : List.of());
        Collections.reverse(entering);
        return new Admissions(Optional.of(on), admitted).admit(entering);
    }

    public Admissions admit(List<ClientId> clients) {
        Set<ClientId> again = Set.copyOf(clients);
        List<ClientId> all = Stream
                .concat(admitted.stream().filter(each -> !again.contains(each)), clients.stream().distinct()).toList();
        int first = all.size();
        int room = MAX_BYTES;
        while (first > 0 && (room -= JsonText.of(TextNode.valueOf(all.get(first - 1).value())).bytes() + 1) >= 0) {
            first--;
        }
        return new Admissions(enabled, all.subList(first, all.size()));
    }

    Admissions without(List<ClientId> clients) {
        return new Admissions(enabled, admitted.stream().filter(each -> !clients.contains(each)).toList());
    }

    /** It is on if either session had it on. The guests of the ended session have to be admitted again. */
    Admissions combine(Admissions ended) {
        return new Admissions(ended.isOn() ? ended.enabled : enabled, admitted);
    }

    ObjectNode json() {
        ObjectNode json = Json.object();
        enabled.ifPresent(on -> json.put("enabled", on));
        admitted.stream().map(ClientId::value).forEach(json.putArray("admitted")::add);
        return json;
    }

    static Admissions read(JsonNode json) {
        List<String> ids = new ArrayList<>();
        json.path("admitted").forEach(id -> ids.add(id.asText()));
        return new Admissions(Optional.ofNullable(json.get("enabled")).map(JsonNode::booleanValue),
                ids.stream().filter(ClientId::isValid).map(ClientId::new).toList());
    }
}

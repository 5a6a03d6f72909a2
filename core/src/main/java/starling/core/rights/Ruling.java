package starling.core.rights;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import starling.core.media.MediaKind;

/**
 * What the application or moderators have decided about one client. Crosses nodes.
 *
 * @param rights in place of those that its connections enter with, by {@link Right#text}; and {@link #ENTER}
 * @param mutes of what is muted, whether the client may undo that
 * @param reason why it may not enter, for itself
 */
public record Ruling(Map<String, Boolean> rights, Map<MediaKind, Boolean> mutes, String reason) {
    /** True: also while the channel is locked. False: not even while it is open. */
    public static final String ENTER = "enter";
    public static final Ruling NONE = new Ruling(Map.of(), Map.of(), "");

    public Ruling {
        rights = Collections.unmodifiableMap(new TreeMap<>(rights));
        mutes = Collections.unmodifiableMap(new TreeMap<>(mutes));
        requireNonNull(reason, "reason");
    }

    public static Ruling of(Map<String, Boolean> rights) {
        return new Ruling(rights, Map.of(), "");
    }

    public static Ruling mute(MediaKind kind, boolean mayUnmute) {
        return new Ruling(Map.of(), Map.of(kind, mayUnmute), "");
    }

    public static Ruling bar(String reason) {
        return new Ruling(Map.of(ENTER, false), Map.of(), reason);
    }

    public boolean bars() {
        return !rights.getOrDefault(ENTER, true);
    }

    boolean invites() {
        return rights.getOrDefault(ENTER, false);
    }

    /** What the later one says counts. */
    Ruling then(Ruling later) {
        Map<String, Boolean> allRights = new HashMap<>(rights);
        allRights.putAll(later.rights);
        Map<MediaKind, Boolean> allMutes = new HashMap<>(mutes);
        allMutes.putAll(later.mutes);
        return new Ruling(allRights, allMutes, later.rights.containsKey(ENTER) ? later.reason : reason);
    }

    /** Everything that either says; where they disagree, what allows less. */
    Ruling stricter(Ruling other) {
        Map<String, Boolean> allRights = new HashMap<>(rights);
        other.rights.forEach((name, given) -> allRights.merge(name, given, Boolean::logicalAnd));
        Map<MediaKind, Boolean> allMutes = new HashMap<>(mutes);
        other.mutes.forEach((kind, mayUnmute) -> allMutes.merge(kind, mayUnmute, Boolean::logicalAnd));
        return new Ruling(allRights, allMutes, bars() ? reason : other.reason);
    }

    Ruling unmuted(Set<MediaKind> kinds) {
        Map<MediaKind, Boolean> rest = new HashMap<>(mutes);
        rest.keySet().removeAll(kinds);
        return new Ruling(rights, rest, reason);
    }

    Ruling uninvited() {
        Map<String, Boolean> rest = new HashMap<>(rights);
        rest.remove(ENTER, true);
        return new Ruling(rest, mutes, reason);
    }

    /** Adds as much as there is to say. */
    void putInto(ObjectNode json) {
        rights.forEach((name, given) -> json.withObjectProperty("rights").put(name, given));
        mutes.forEach((kind, may) -> json.withObjectProperty("muted").putObject(kind.text()).put("may_unmute", may));
        if (!reason.isEmpty()) {
            json.put("reason", reason);
        }
    }

    /** Of what {@link #putInto} has written. */
    static Ruling read(JsonNode json) {
        Map<String, Boolean> rights = new HashMap<>();
        json.path("rights").properties().forEach(each -> rights.put(each.getKey(), each.getValue().booleanValue()));
        Map<MediaKind, Boolean> mutes = Stream.of(MediaKind.values())
                .filter(kind -> json.path("muted").has(kind.text()))
                .collect(Collectors.toMap(kind -> kind,
                        kind -> json.path("muted").path(kind.text()).path("may_unmute").booleanValue()));
        return new Ruling(rights, mutes, json.path("reason").asText());
    }
}

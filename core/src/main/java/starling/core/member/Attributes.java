package starling.core.member;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import starling.core.json.Fields;
import starling.core.json.Json;
import starling.core.json.JsonText;

/** Checks the texts that a client sets about itself during a call ({@code docs/signaling.md}, "Attributes"). */
@NullMarked
public final class Attributes {
    /** As JSON in UTF-8. */
    public static final int MAX_BYTES = 1024;
    private static final String KEY = "attributes";

    private Attributes() {}

    /** The result is valid only if {@code params} has no problem afterwards. */
    public static Map<String, String> read(Fields params, Member client) {
        JsonNode given = params.any(KEY);
        if (!given.isObject()) {
            params.blame(KEY, "a wrong type (expected: an object with text values)");
            return Map.of();
        }
        int bytes = JsonText.of(given).bytes();
        if (bytes > MAX_BYTES) {
            params.blame(KEY, bytes + " bytes (expected: at most " + MAX_BYTES + " as JSON)");
            return Map.of();
        }
        Set<String> fixed = fixedKeys(client);
        Map<String, String> attributes = new TreeMap<>();
        given.fieldNames().forEachRemaining(key -> {
            if (!given.get(key).isTextual()) {
                params.blame(KEY, "the value of " + key + " has a wrong type (expected: text)");
            } else if (fixed.contains(key)) {
                params.blame(KEY, key + " is fixed by the token or the auth webhook (expected: another key)");
            } else {
                attributes.put(key, given.get(key).textValue());
            }
        });
        return attributes;
    }

    public static ObjectNode json(Map<String, String> attributes) {
        ObjectNode json = Json.object();
        attributes.forEach(json::put);
        return json;
    }

    /** The keys of the notify metadata that the server has assigned. A name under one key fixes it under all. */
    private static Set<String> fixedKeys(Member client) {
        Set<String> fixed = new HashSet<>();
        client.metadata().authz().members().fieldNames().forEachRemaining(fixed::add);
        ObjectNode own = client.metadata().signalingNotify().members();
        // An edit by the API copies the client's own items into the extension.
        client.metadata().ext().members().properties().stream()
                .filter(item -> !item.getValue().equals(own.get(item.getKey())))
                .forEach(item -> fixed.add(item.getKey()));
        if (MemberNames.USUAL.keys().stream().anyMatch(fixed::contains)) {
            fixed.addAll(MemberNames.USUAL.keys());
        }
        return fixed;
    }
}

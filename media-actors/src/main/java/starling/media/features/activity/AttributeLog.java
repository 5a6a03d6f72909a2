package starling.media.features.activity;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ConnectionId;
import starling.core.json.JsonText;
import starling.core.member.Attributes;

/** The participants' current attributes, in the order of their changes. An observer needs only its position in it, however far it is behind. */
@NullMarked
final class AttributeLog {
    /** Of one event. It limits what many participants can make an observer receive, and the rest follows in later events. */
    private static final int PAGE_BYTES = 32 << 10;
    private static final int BYTES_PER_ENTRY = 64;

    record Entry(long position, ConnectionId connection, Map<String, String> attributes, JsonText json) {}

    private final NavigableMap<Long, Entry> entries = new TreeMap<>();
    private final Map<ConnectionId, Entry> byConnection = new HashMap<>();
    private long position;

    void update(Map<ConnectionId, Map<String, String>> current) {
        byConnection.values().removeIf(entry -> !entry.attributes().equals(current.get(entry.connection())));
        entries.values().removeIf(entry -> !byConnection.containsKey(entry.connection()));
        current.forEach((id, attributes) -> byConnection.computeIfAbsent(id, any -> {
            Entry entry = new Entry(++position, id, attributes, JsonText.of(Attributes.json(attributes)));
            entries.put(position, entry);
            return entry;
        }));
    }

    /** @param known the position of the last entry that the observer has; 0 for none */
    List<Entry> after(long known) {
        List<Entry> page = new ArrayList<>();
        int bytes = 0;
        for (Entry entry : entries.tailMap(known, false).values()) {
            bytes += BYTES_PER_ENTRY + entry.json().bytes();
            if (bytes > PAGE_BYTES) {
                break;
            }
            page.add(entry);
        }
        return page;
    }
}

package starling.core.member;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import starling.core.json.Json;
import starling.core.media.MediaKind;
import starling.core.rights.Rights;
import starling.core.rights.Standing;

/** The notify events about rights, mutes and the lock ({@code docs/rights.md}), as JSON text. Each says how it is now. Thread safe. */
public final class ModerationNotify {
    /**
     * Repeats the state for the iOS and Android SDKs, which drop members that they do not know. They also keep {@code metadata}, but
     * applications take that for the connection's own.
     */
    private static final String STATE = "current_state";

    private ModerationNotify() {}

    /** {@code mute.changed} for each kind in which they differ. */
    public static List<String> mutes(Member member, Standing before, Standing now, Instant at) {
        return Stream.of(MediaKind.values())
                .filter(kind -> !Objects.equals(before.mutes().get(kind), now.mutes().get(kind)))
                .map(kind -> Json.write(about("mute.changed", member, at).put("kind", kind.text())
                        .put("muted", now.mutes().containsKey(kind))
                        .put("may_unmute", now.mutes().getOrDefault(kind, true))
                        .put(STATE, muteState(now.mutes().get(kind)))))
                .toList();
    }

    public static String rights(Member member, Rights now, Instant at) {
        ObjectNode rights = now.json();
        String held = rights.propertyStream().filter(right -> right.getValue().booleanValue()).map(Map.Entry::getKey)
                .collect(Collectors.joining(" "));
        return Json.write(about("rights.changed", member, at).<ObjectNode>set("rights", rights).put(STATE, held));
    }

    public static String lock(boolean locked, Instant at) {
        return Json.write(Notify.event("lock.changed", at).put("locked", locked)
                .put(STATE, locked ? "locked" : "unlocked"));
    }

    private static String muteState(@Nullable Boolean mayUnmute) {
        if (mayUnmute == null) {
            return "unmuted";
        }
        return mayUnmute ? "muted" : "force_muted";
    }

    private static ObjectNode about(String type, Member member, Instant at) {
        ObjectNode event = Notify.event(type, at);
        member.ids().putInto(event);
        return event;
    }
}

package starling.core.member;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import starling.core.json.Json;
import starling.core.media.MediaKind;
import starling.core.rights.Rights;
import starling.core.rights.Standing;

/** The notify events about rights, mutes and the lock ({@code docs/rights.md}), as JSON text. Each says how it is now. Thread safe. */
public final class ModerationNotify {
    private ModerationNotify() {}

    /** {@code mute.changed} for each kind in which they differ. */
    public static List<String> mutes(Member member, Standing before, Standing now, Instant at) {
        return Stream.of(MediaKind.values())
                .filter(kind -> !Objects.equals(before.mutes().get(kind), now.mutes().get(kind)))
                .map(kind -> Json.write(about("mute.changed", member, at).put("kind", kind.text())
                        .put("muted", now.mutes().containsKey(kind))
                        .put("may_unmute", now.mutes().getOrDefault(kind, true))))
                .toList();
    }

    public static String rights(Member member, Rights now, Instant at) {
        return Json.write(about("rights.changed", member, at).set("rights", now.json()));
    }

    public static String lock(boolean locked, Instant at) {
        return Json.write(Notify.event("lock.changed", at).put("locked", locked));
    }

    private static ObjectNode about(String type, Member member, Instant at) {
        ObjectNode event = Notify.event(type, at);
        member.ids().putInto(event);
        return event;
    }
}

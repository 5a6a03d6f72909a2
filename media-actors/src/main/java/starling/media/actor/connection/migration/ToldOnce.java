package starling.media.actor.connection.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import starling.core.json.Json;
import starling.core.member.Notify;
import starling.core.signaling.Label;

/**
 * While a client moves, two nodes tell it what happens in its channel: each until, or from, a moment that the other one does not know. What both
 * tell gets through once. For one thread; time is a parameter.
 */
final class ToldOnce {
    /** More than that is told twice rather than remembered. */
    static final int MAX_REMEMBERED = 1000;
    /** As long as the node before may pass something on, and as nodes may take to hear that somebody came or went, which happens once. */
    static final long ONCE_NANOS = 30_000_000_000L;
    /** All else that the node before has told may truly happen again here. */
    private static final long AGAIN_NANOS = 1_000_000_000L;

    private static final List<String> STATE = List.of("kind", "muted", "may_unmute", "rights", "locked", "version");

    private record Told(String what, boolean here, long untilNanos) {}

    private final List<Told> told = new ArrayList<>();

    /** @param heard what the other node has told before, as {@link #passage} names it */
    ToldOnce(List<String> heard, long nowNanos) {
        heard.forEach(what -> told.add(new Told(what, false, nowNanos + ONCE_NANOS)));
    }

    /** Who came or went, if that is what a notify event tells. */
    static Optional<String> passage(String event) {
        return Optional.of(name(event)).filter(ToldOnce::isPassage);
    }

    private static boolean isPassage(String name) {
        return name.startsWith("connection.created ") || name.startsWith("connection.destroyed ");
    }

    /** Times and counts in an event are each node's own; what it says of moderation, and its version, are not. */
    private static String name(String event) {
        return Json.readMembers(event, member -> false)
                .map(json -> json.path("event_type").asText() + " " + json.path("connection_id").asText()
                        + STATE.stream().map(member -> json.path(member).toString()).collect(Collectors.joining()))
                .orElse(event);
    }

    /** @param here whether this node tells it, or the one before */
    boolean isNew(Label label, String json, boolean here, long nowNanos) {
        String what = label == Label.NOTIFY ? name(json) : json;
        if (what.startsWith(Notify.ACTIVITY_CHANGED)) {
            return here; // this node starts with the whole state, which a late change would overwrite
        }
        told.removeIf(one -> nowNanos >= one.untilNanos);
        for (int i = 0; i < told.size(); i++) {
            if (told.get(i).here != here && told.get(i).what.equals(what)) {
                told.remove(i);
                return false;
            }
        }
        if (told.size() < MAX_REMEMBERED) {
            told.add(new Told(what, here, nowNanos + (here || isPassage(what) ? ONCE_NANOS : AGAIN_NANOS)));
        }
        return true;
    }
}

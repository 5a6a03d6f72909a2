package starling.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import starling.core.media.Choice;
import starling.core.media.MediaKind;
import starling.core.rights.Sending;

/** Who may hear whom, as {@code docs/rights.md} says it, in the plainest way and without the code that does it. */
final class HearingModel {
    /** By names, then by rights. */
    private final Map<String, Map<String, Boolean>> rights = new HashMap<>();
    /** Whether he may undo it. */
    final Map<Map.Entry<String, MediaKind>, Boolean> mutes = new HashMap<>();
    /** The name that nobody gets anything of by the channel's filter; empty: there is none. */
    String filtered = "";
    /** Likewise by receivers' own. */
    final Map<Attendee, String> filteredFor = new HashMap<>();
    final Map<Attendee, Choice> choices = new HashMap<>();
    boolean locked;

    Map<String, Boolean> rightsOf(String name) {
        return rights.computeIfAbsent(name, any -> new HashMap<>());
    }

    void reset(String name) {
        rights.remove(name);
        mutes.keySet().removeIf(mute -> mute.getKey().equals(name));
    }

    void lock(boolean now, List<Attendee> present) {
        if (now && !locked) {
            present.stream().filter(one -> !one.isHidden()).forEach(one -> rightsOf(one.name).put("enter", true));
        } else if (!now) {
            rights.values().forEach(all -> all.remove("enter", true));
        }
        locked = now;
    }

    boolean has(Attendee one, String right) {
        boolean usual = !right.equals("moderate") && !one.isHidden();
        return rightsOf(one.name).getOrDefault(right, one.given == null ? usual : one.given.getOrDefault(right, usual));
    }

    /** How the reason begins with which it is refused; empty: it enters. */
    String refusal(Attendee one) {
        Boolean enter = rightsOf(one.name).get("enter");
        if (enter != null) {
            return enter ? "" : "REMOVED";
        }
        return locked && !one.isHidden() && !has(one, "moderate") ? "CHANNEL-LOCKED" : "";
    }

    Sending sending(Attendee one) {
        Predicate<MediaKind> passes = kind -> has(one, "send_" + kind.text())
                && !mutes.containsKey(Map.entry(one.name, kind));
        return new Sending(passes.test(MediaKind.AUDIO), passes.test(MediaKind.VIDEO), has(one, "send_messages"));
    }

    boolean mayGet(Attendee receiver, Attendee sender, MediaKind kind) {
        Choice choice = choices.getOrDefault(receiver, Choice.ALL);
        Choice.Taken taken = sender.id == null
                ? choice.others()
                : choice.senders().getOrDefault(sender.id, choice.others());
        return (kind == MediaKind.AUDIO ? taken.audio() : taken.video()) && !receiver.equals(sender)
                && receiver.role.receives() && sender.role.sends()
                && sending(sender).passes(kind) && !filtered.equals(sender.name)
                && !sender.name.equals(filteredFor.get(receiver));
    }
}

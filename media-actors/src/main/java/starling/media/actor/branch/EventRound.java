package starling.media.actor.branch;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import starling.core.member.Member;
import starling.media.actor.command.ConnectionCommand;

/**
 * Events that members hear of together, in one message, which is the same for all who hear the same. In a crowd, its audience,
 * those who only receive, hears of itself now and then, by the latest event alone: that says how many there are. So what is told
 * grows with the audience, and not with its square. Not thread safe.
 */
final class EventRound {
    /** Of what happens in an audience at the same moment anybody hears so many events at most, the latest. */
    static final int MAX_OF_AUDIENCE = 500;

    enum Kind {
        /** Says how many members there are. */
        CONNECTION, MUTE,
        /** Only for those who were given rights. */
        RIGHTS
    }

    /** @param number of announcements when it happened: members who came later are not told */
    record Event(Member about, long number, String json, Kind kind) {
        boolean isOfAudience() {
            return !about.role().sends();
        }

        private boolean concerns(ChannelMembers.Entry entry) {
            return entry.number() <= number && entry.member.meets(about)
                    && (kind != Kind.RIGHTS || entry.member.given().isPresent());
        }
    }

    private final List<Event> events = new ArrayList<>();
    /** What the audience of a crowd has yet to hear of itself; null: nothing. */
    private @Nullable Event latest;
    private long nextLatestNanos;

    EventRound(long nowNanos) {
        nextLatestNanos = nowNanos;
    }

    void add(Event event) {
        events.add(event);
    }

    boolean isEmpty() {
        return events.isEmpty();
    }

    /** How long until the audience may hear of itself; {@link Long#MAX_VALUE}: there is nothing to hear. */
    long waitNanos(long nowNanos) {
        return latest == null ? Long.MAX_VALUE : Math.max(0, nextLatestNanos - nowNanos);
    }

    /** Tells one who hears no more after this what the others are still to hear, of a crowd's audience only if he sends. */
    void tellLast(ChannelMembers.Entry entry, boolean crowd) {
        boolean all = !crowd || entry.member.role().sends();
        new Told(bounded().stream().filter(event -> all || !event.isOfAudience()).toList()).to(entry);
    }

    /** Tells everybody everything. */
    void tell(Collection<ChannelMembers.Entry> members) {
        latest = null;
        Told all = new Told(bounded());
        members.forEach(all::to);
        events.clear();
    }

    /**
     * Tells a crowd.
     *
     * @param members oldest announcement first
     * @param distanceNanos between two events that the audience hears of itself
     */
    void tellCrowd(Collection<ChannelMembers.Entry> members, long distanceNanos, long nowNanos) {
        Told all = new Told(bounded());
        Told audience = new Told(forAudience(distanceNanos, nowNanos));
        members.forEach(entry -> (entry.member.role().sends() ? all : audience).to(entry));
        events.clear();
    }

    /** Thousands who leave at once would fill the queues of those who stay, which end then. */
    private List<Event> bounded() {
        long tooMany = events.stream().filter(Event::isOfAudience).count() - MAX_OF_AUDIENCE;
        List<Event> some = new ArrayList<>();
        for (Event event : events) {
            if (!event.isOfAudience() || --tooMany < 0) {
                some.add(event);
            }
        }
        return some;
    }

    private List<Event> forAudience(long distanceNanos, long nowNanos) {
        List<Event> few = new ArrayList<>();
        for (Event event : events) {
            if (event.isOfAudience()) {
                latest = event;
            } else {
                latest = event.kind() == Kind.CONNECTION ? null : latest; // this one has later counts
                few.add(event);
            }
        }
        if (latest != null && waitNanos(nowNanos) == 0) {
            few.add(latest);
            latest = null;
            nextLatestNanos = nowNanos + distanceNanos;
        }
        return few;
    }

    /** Some events, oldest first, and the message that most members get. */
    private static final class Told {
        private final List<Event> events;
        private final @Nullable ConnectionCommand shared;

        Told(List<Event> events) {
            this.events = List.copyOf(events);
            this.shared = message(this.events);
        }

        void to(ChannelMembers.Entry entry) {
            int concerned = 0;
            for (Event event : events) {
                concerned += event.concerns(entry) ? 1 : 0;
            }
            ConnectionCommand message = concerned == events.size()
                    ? shared
                    : message(events.stream().filter(event -> event.concerns(entry)).toList());
            if (message != null) {
                entry.actor.tell(message);
            }
        }

        private static @Nullable ConnectionCommand message(List<Event> events) {
            return events.isEmpty()
                    ? null
                    : new ConnectionCommand.Notified(events.stream().map(Event::json).toList());
        }
    }
}

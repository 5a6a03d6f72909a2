package starling.media.actor.branch;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import starling.core.member.ChannelCounts;
import starling.core.member.MemberFacts;
import starling.media.channel.Audience;

/** Announced members of this node of which other nodes know only how many there are. Pure; not thread safe. */
final class AudienceBook {
    private ChannelCounts counts = ChannelCounts.NONE;
    private long total;
    /** See {@link Audience#away}. */
    private Optional<ChannelCounts> away = Optional.empty();
    /** Who came or went last since somebody was told; null: nobody. */
    private ChannelMembers.@Nullable Entry latest;
    private boolean gone;
    private boolean changed;

    void add(ChannelMembers.Entry entry) {
        counts = counts.plus(ChannelCounts.one(entry.member.role()));
        entry.counted = true;
        total++;
        passed(entry, false);
    }

    void remove(ChannelMembers.Entry entry) {
        counts = counts.minus(ChannelCounts.one(entry.member.role()));
        passed(entry, true);
    }

    /** One has moved here, who stays in the total of the node where he began. */
    void arrived(ChannelMembers.Entry entry) {
        entry.counted = true;
        moved(ChannelCounts.one(entry.member.role()));
    }

    void departed(ChannelMembers.Entry entry) {
        moved(ChannelCounts.NONE.minus(ChannelCounts.one(entry.member.role())));
    }

    private void moved(ChannelCounts more) {
        counts = counts.plus(more);
        away = Optional.of(away.orElse(ChannelCounts.NONE).minus(more));
        changed = true;
    }

    Optional<ChannelCounts> away() {
        return away;
    }

    /** It is listed from now on. */
    void list(ChannelMembers.Entry entry) {
        entry.counted = false;
        counts = counts.minus(ChannelCounts.one(entry.member.role()));
        total--;
    }

    boolean isEmpty() {
        return counts.connections() == 0;
    }

    /** Whether it is not as it was told last. */
    boolean hasChanged() {
        return changed;
    }

    /** As it is told now. */
    Audience tell(long nowNanos) {
        Optional<Audience.Passage> passage = Optional.ofNullable(latest).map(entry -> new Audience.Passage(
                MemberFacts.of(entry.member, entry.transport(), entry.ageNanos(nowNanos)).brief(), gone));
        latest = null;
        changed = false;
        return new Audience(counts, total, passage, away);
    }

    private void passed(ChannelMembers.Entry entry, boolean isGone) {
        latest = entry;
        gone = isGone;
        changed = true;
    }
}

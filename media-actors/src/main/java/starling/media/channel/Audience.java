package starling.media.channel;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Optional;
import starling.core.member.ChannelCounts;
import starling.core.member.MemberFacts;

/**
 * Announced members that are in no list. Other nodes know of them how many there are, and who came or went last; crosses nodes.
 *
 * @param counts how many there are
 * @param total how many there have been, those that are gone included
 * @param latest empty: nobody since this was told last
 * @param away how many more have moved from a branch than to it; empty: none has done either. The bookkeeping says back what it has heard of that
 */
public record Audience(ChannelCounts counts, long total,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Passage> latest,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<ChannelCounts> away) {
    public static final Audience NONE = new Audience(ChannelCounts.NONE, 0, Optional.empty());

    public Audience {
        requireNonNull(counts, "counts");
        latest = latest == null ? Optional.empty() : latest;
        away = away == null ? Optional.empty() : away;
    }

    /** Of which nobody has moved. */
    public Audience(ChannelCounts counts, long total, Optional<Passage> latest) {
        this(counts, total, latest, Optional.empty());
    }

    /** Somebody came, or is {@code gone}. */
    public record Passage(MemberFacts member, boolean gone) {
        public Passage {
            requireNonNull(member, "member");
        }
    }

    /** Both together, without the latest. */
    public Audience plus(Audience others) {
        return new Audience(counts.plus(others.counts), total + others.total, Optional.empty());
    }

    /** What is left of the sum, without the latest. */
    public Audience minus(Audience others) {
        return new Audience(counts.minus(others.counts), total - others.total, Optional.empty());
    }

    public Audience withLatest(Optional<Passage> passage) {
        return new Audience(counts, total, passage, away);
    }

    public Audience withAway(Optional<ChannelCounts> moved) {
        return new Audience(counts, total, latest, moved);
    }

    public Audience withoutLatest() {
        return withLatest(Optional.empty());
    }

    /** Whether nobody is there, nor has been. */
    public boolean isEmpty() {
        return equals(NONE);
    }
}

package starling.media.actor.roster;

import java.util.Optional;
import starling.core.member.ChannelCounts;
import starling.media.channel.Audience;

/** How many there are on other nodes that are in no list, as the channel's bookkeeping tells it. Pure; not thread safe. */
public final class AudienceElsewhere {
    private Audience told = Audience.NONE;
    private Optional<Audience.Passage> latest = Optional.empty();
    /** So many had been there by the word of a bookkeeping that is no more, and not by that of the next one. */
    private long forgotten;
    /** Whether the next numbers are the first that are complete since the branch attached. */
    private boolean begins;
    /** See {@link Audience#away}: as it is here, and as the bookkeeping knew it when it counted. */
    private ChannelCounts away = ChannelCounts.NONE;
    private ChannelCounts awayHeard = ChannelCounts.NONE;
    private boolean saysBack = true;
    private boolean everHeard;

    /** @param complete whether all nodes have said how many they have: until then there are no fewer than before */
    void attached(Optional<Audience> now, boolean complete) {
        begins = now.isPresent();
        if (complete || now.isEmpty()) {
            count(now.orElse(Audience.NONE));
        } else if (now.get().counts().connections() >= told.counts().connections()) {
            told = new Audience(now.get().counts(), Math.max(told.total(), now.get().total()), Optional.empty());
            awayHeard = now.get().away().orElse(ChannelCounts.NONE);
        }
    }

    /** Who has moved away is elsewhere, and who has come is not, before the bookkeeping says so. */
    public void away(ChannelCounts now) {
        away = now;
    }

    void count(Audience now) {
        // It says back what it was told, unless it is of a version that knows no moves.
        saysBack = now.away().isPresent() || !everHeard;
        everHeard |= now.away().isPresent();
        awayHeard = now.away().orElse(ChannelCounts.NONE);
        forgotten += begins ? Math.max(0, told.total() - now.total()) : 0;
        begins = false;
        told = now.withoutLatest();
        latest = now.latest();
    }

    public long forgotten() {
        return forgotten;
    }

    /** A branch that is older than this one knows of so many. */
    public void forgotten(long total) {
        forgotten = Math.max(forgotten, total);
    }

    /** Without the latest. */
    public Audience audience() {
        return new Audience(saysBack ? told.counts().plus(away).minus(awayHeard) : told.counts(),
                told.total() + forgotten, Optional.empty());
    }

    /** Who came or went last; told once. */
    public Optional<Audience.Passage> takeLatest() {
        Optional<Audience.Passage> taken = latest;
        latest = Optional.empty();
        return taken;
    }
}

package starling.media.actor.branch;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.ChannelCounts;
import starling.core.member.MemberFacts;
import starling.core.member.MemberPages;
import starling.media.channel.Arrived;
import starling.media.channel.Audience;
import starling.media.channel.BranchNews;
import starling.media.channel.MembersHash;
import starling.media.channel.NewsPage;

/**
 * What a branch has told the channel's bookkeeping of its listed members, and what it has still to tell. Who came and went
 * between two reports is in neither. Pure; not thread safe.
 */
final class BranchBook {
    /** So many of the audience are listed at a time when the channel is small again. */
    private static final int PORTION = 100;
    /** In one message, beside a page of members. */
    private static final int MAX_ARRIVED = 300;

    private final ChannelId channel;
    private final long life;
    private final int mostListed;
    private final ChannelMembers members;
    private final Map<ConnectionId, ChannelMembers.Entry> told = new LinkedHashMap<>();
    private final Map<ConnectionId, ChannelMembers.Entry> joined = new LinkedHashMap<>();
    private final List<ConnectionId> left = new ArrayList<>();
    private final AudienceBook audience = new AudienceBook();
    private final Set<ConnectionId> metadataChanged = new LinkedHashSet<>();
    private final List<Arrived> arrived = new ArrayList<>();
    /** Whether somebody has moved, so that there are more or fewer here than was told. */
    private boolean moved;
    /** While members move, two branches have to agree on who is listed: the audience stays as it is. */
    private boolean steady;
    private long revision;
    private long hash;
    private boolean counted;

    /**
     * @param life random
     * @param mostListed members that send nothing are listed, too, while the whole channel has no more than that; 0: never
     */
    BranchBook(ChannelId channel, long life, int mostListed, ChannelMembers members) {
        this.members = members;
        this.channel = channel;
        this.life = life;
        this.mostListed = mostListed;
    }

    /** Whether the bookkeeping tells other branches of an audience that is in no list. Until that is known, it does not. */
    void counted(boolean isCounted) {
        counted = isCounted;
    }

    /** A member was announced. */
    void joined(ChannelMembers.Entry entry) {
        if (!entry.member.tracks().isEmpty() || lists(mostListed)) {
            joined.put(entry.member.connectionId(), entry);
        } else {
            audience.add(entry);
        }
    }

    /** One has moved here, and is listed if he was; the book may still have him from when he moved away. */
    void arrived(ChannelMembers.Entry entry, boolean isListed, String from) {
        ConnectionId id = entry.member.connectionId();
        if (told.remove(id) != null) {
            metadataChanged.remove(id);
            hash -= MembersHash.of(id);
        }
        if (isListed) {
            joined.put(id, entry);
        } else {
            audience.arrived(entry);
        }
        arrived.add(new Arrived(id, entry.moves(), from));
        moved = true;
    }

    /** One has moved away. If he is listed, he stays so until he has been {@link #unlist unlisted}. */
    void departed(ChannelMembers.Entry entry) {
        if (entry.counted) {
            audience.departed(entry);
            moved = true;
        }
    }

    /** Whether somebody has arrived of whom nobody was told yet. */
    boolean owesArrivals() {
        return !arrived.isEmpty();
    }

    /** See {@link Audience#away}. */
    Optional<ChannelCounts> away() {
        return audience.away();
    }

    /** Whether members are on their way. */
    void steady(boolean isSteady) {
        steady = isSteady;
    }

    private boolean lists(int most) {
        return mostListed > 0 && (!counted || members.announcedSize() <= most);
    }

    /** A member, announced or not, is gone. */
    void left(ChannelMembers.Entry entry) {
        if (entry.counted) {
            audience.remove(entry);
        } else {
            unlist(entry.id());
        }
    }

    /** One that has moved away is not to be listed any longer. */
    void unlist(ConnectionId id) {
        if (joined.remove(id) == null && told.remove(id) != null) {
            left.add(id);
            metadataChanged.remove(id);
            hash -= MembersHash.of(id);
        }
    }

    /** The application has put other metadata for a member. */
    void metadataChanged(ConnectionId id) {
        if (told.containsKey(id)) {
            metadataChanged.add(id);
        }
    }

    /** Whether the audience is not as it was told last, or is to be listed now that the channel is small again. */
    boolean owesAudience() {
        return counted && audience.hasChanged() || isToBeListed();
    }

    /** Half as many as before: not everybody who comes and goes is to change who is listed. */
    private boolean isToBeListed() {
        return !steady && !audience.isEmpty() && lists(mostListed / 2);
    }

    /** What has happened since the last changes or summary; empty if nothing that others must know at once. */
    List<BranchNews> takeChanges(long nowNanos) {
        if (isToBeListed()) {
            members.announcedHere().stream().filter(entry -> entry.counted).limit(PORTION).forEach(entry -> {
                audience.list(entry);
                joined.put(entry.id(), entry);
            });
        }
        List<BranchNews> changes = new ArrayList<>();
        for (ConnectionId id : metadataChanged) {
            changes.add(new BranchNews.Metadata(channel, life, ++revision, id,
                    requireNonNull(told.get(id)).member.metadata().ext().toString()));
        }
        metadataChanged.clear();
        if (joined.isEmpty() && left.isEmpty() && !moved) {
            return changes;
        }
        List<ConnectionId> gone = List.copyOf(left);
        Audience others = audience.tell(nowNanos);
        boolean first = true;
        for (List<MemberFacts> page : MemberPages.of(facts(joined, nowNanos))) {
            changes.add(new BranchNews.Change(channel, life, ++revision, members.size(), members.countsHere(), page,
                    first ? gone : List.of(), first ? others : others.withoutLatest(), List.of()));
            first = false;
        }
        changes.add(withArrivals((BranchNews.Change) changes.remove(changes.size() - 1)));
        settle();
        return changes;
    }

    /** For the last page: who hears of an arrival has heard of the member, too. */
    private BranchNews withArrivals(BranchNews.Change last) {
        List<Arrived> some = arrived.subList(0, Math.min(arrived.size(), MAX_ARRIVED));
        BranchNews change = new BranchNews.Change(channel, life, last.revision(), last.connections(), last.counts(),
                last.joined(), last.left(), last.audience(), some);
        some.clear();
        moved = !arrived.isEmpty();
        return change;
    }

    /** Everything, as of now. */
    List<BranchNews.Summary> summary(SessionId session, long nowNanos) {
        settle();
        revision++;
        List<List<MemberFacts>> pages = MemberPages.of(facts(told, nowNanos));
        Audience others = audience.tell(nowNanos);
        List<BranchNews.Summary> messages = new ArrayList<>();
        for (List<MemberFacts> page : pages) {
            messages.add(new BranchNews.Summary(channel, life, revision, session, members.size(), members.countsHere(),
                    new NewsPage(messages.size(), pages.size()), page, others.withoutLatest()));
        }
        return messages;
    }

    /** @param brief whether that is for the audience's sake only */
    BranchNews check(boolean brief, long nowNanos) {
        return new BranchNews.Check(channel, life, revision, members.size(), members.countsHere(), hash,
                audience.tell(nowNanos), brief);
    }

    BranchNews closed() {
        return new BranchNews.Closed(channel, life);
    }

    private void settle() {
        told.putAll(joined);
        joined.keySet().forEach(id -> hash += MembersHash.of(id));
        joined.clear();
        left.clear();
        metadataChanged.clear();
    }

    private static List<MemberFacts> facts(Map<ConnectionId, ChannelMembers.Entry> entries, long nowNanos) {
        return entries.values().stream()
                .map(entry -> MemberFacts.of(entry.member, entry.transport(), entry.ageNanos(nowNanos))
                        .moved(entry.moves()))
                .toList();
    }
}

package starling.media.actor.branch;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.media.Choice;
import starling.core.media.MediaKind;
import starling.core.media.TrackKey;
import starling.core.member.FilterChange;
import starling.core.member.FilterReader;
import starling.core.member.ForwardingFilters;
import starling.core.member.Member;
import starling.core.member.RemoteTrack;
import starling.media.actor.command.ExpectedTracks;
import starling.media.actor.command.FilterRequest;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.members.FilterPort;
import starling.media.move.ChannelTies;

/**
 * The forwarding filters of a channel as this node enforces them: those of the channel, which its bookkeeping keeps the same on
 * all nodes, and those of the receivers here, which live and end with these. Says who may not get what. Pure; not thread safe.
 */
final class ChannelFilters {
    /** A page of receivers is not longer, but for its last one. */
    private static final int PAGE_CHARS = 30_000;

    private static final class Own {
        private ForwardingFilters filters = ForwardingFilters.NONE;
        /** Senders whose pictures are kept back. */
        private final Set<ConnectionId> paused = new HashSet<>();
        /** Kept back on the node that it has come from, of senders that this one has not heard of yet. */
        private final Set<TrackKey> unknown = new HashSet<>();

        private boolean isNothing() {
            return filters.isEmpty() && paused.isEmpty() && unknown.isEmpty();
        }
    }

    private final ChannelMembers members;
    private final Map<ConnectionId, Own> receivers = new HashMap<>();
    /** What each receiver's media was told last; those without are told nothing. */
    private final Map<ConnectionId, Set<TrackKey>> told = new HashMap<>();
    /** Who has moved here, and is told also if there is nothing to tell. */
    private final Set<ConnectionId> arrived = new HashSet<>();
    /** Who is about to move away with what he has now. */
    private final Set<ConnectionId> described = new HashSet<>();
    private ForwardingFilters channel = ForwardingFilters.NONE;
    private long revision;
    /** What those without filters of their own were told last, and who of them may need to be told although that stays. */
    private Set<TrackKey> toldCommon = Set.of();
    private final Set<ConnectionId> unsettled = new HashSet<>();
    /** Kept back from everybody, as their senders are muted or may not send them. */
    private Set<TrackKey> withheld = Set.of();

    private final ChannelId id;
    private final long life;

    /** @param life of the branch */
    ChannelFilters(ChannelId id, long life, ChannelMembers members) {
        this.id = id;
        this.life = life;
        this.members = members;
    }

    /** A member has entered, with the filters it brings along. */
    void joined(Member member) {
        unsettled.add(member.connectionId());
        ForwardingFilters filters = member.details().map(Member.Details::filters).orElse(ForwardingFilters.NONE);
        if (!filters.isEmpty()) {
            own(member.connectionId()).filters = filters;
        }
    }

    /** A member has moved here. */
    void arrived(Member member, ChannelTies.Withheld there) {
        ConnectionId receiver = member.connectionId();
        adopt(new HubNews.Filters(life, there.revision(), there.channelFilters()));
        joined(member);
        own(receiver).paused.addAll(there.paused());
        own(receiver).unknown.addAll(there.blocked());
        own(receiver).unknown.removeIf(source -> members.announced(source.connection()) != null);
        dropIfNothing(receiver);
        arrived.add(receiver);
    }

    /** What a member does not get, but for its {@link #ownFilters}. Neither can be changed until it {@link #stays}. */
    ChannelTies.Withheld describe(ConnectionId receiver) {
        described.add(receiver);
        Own own = receivers.getOrDefault(receiver, new Own());
        Set<TrackKey> blocked = channel.isEmpty() && withheld.isEmpty() && own.isNothing() ? Set.of() : blocked(own);
        return new ChannelTies.Withheld(List.copyOf(own.paused), List.copyOf(blocked), revision, channel.text());
    }

    void stays(ConnectionId receiver) {
        described.remove(receiver);
    }

    /** A member of this node is gone. */
    void left(ConnectionId id) {
        unsettled.remove(id);
        arrived.remove(id);
        described.remove(id);
        receivers.remove(id);
        told.remove(id);
    }

    /** What the bookkeeping says of the channel's filters; older news changes nothing. */
    void adopt(HubNews.Filters news) {
        if (news.life() == life && news.revision() > revision) {
            FilterReader.parse(news.filters()).ifPresent(filters -> {
                revision = news.revision();
                channel = filters;
            });
        }
    }

    /** Nobody gets these from now on. */
    void withhold(Set<TrackKey> tracks) {
        withheld = tracks;
    }

    /** The session begins with these, on all nodes alike. */
    void begin(ForwardingFilters filters) {
        if (revision == 0 && !filters.isEmpty()) {
            revision = 1;
            channel = filters;
        }
    }

    /** What the bookkeeping may have to be told; empty while nothing was ever set. */
    Optional<BranchNews> news() {
        return revision == 0
                ? Optional.empty()
                : Optional.of(new BranchNews.Filters(id, life, revision, channel.text()));
    }

    void handle(FilterRequest request) {
        if (request instanceof FilterRequest.Change change) {
            change.reply().complete(change(change.receiver(), change.change()));
        } else if (request instanceof FilterRequest.Pause pause) {
            pause.reply().complete(pause(pause.receiver(), pause.sender(), pause.paused()));
        } else if (request instanceof FilterRequest.Tell tell) {
            tell.reply().complete(page(tell.blocked(), tell.after()));
        }
    }

    private Optional<FilterChange.Outcome> change(ConnectionId receiver, FilterChange change) {
        if (!isChangeable(receiver)) {
            return Optional.empty();
        }
        FilterChange.Outcome outcome = change.applyTo(ownFilters(receiver));
        own(receiver).filters = outcome.filters();
        dropIfNothing(receiver);
        return Optional.of(outcome);
    }

    private boolean isChangeable(ConnectionId receiver) {
        return members.here(receiver) != null && !described.contains(receiver);
    }

    private FilterPort.Paused pause(ConnectionId receiver, ConnectionId sender, boolean paused) {
        if (!isChangeable(receiver)) {
            return FilterPort.Paused.NO_RECEIVER;
        }
        if (members.announced(sender) == null) {
            return FilterPort.Paused.NO_SENDER;
        }
        if (paused) {
            own(receiver).paused.add(sender);
        } else {
            own(receiver).paused.remove(sender);
        }
        dropIfNothing(receiver);
        return FilterPort.Paused.DONE;
    }

    /** What each member here is to get, and what is kept back of it. */
    ExpectedTracks expected(Map<ConnectionId, Choice> choices, long nowNanos) {
        Map<ConnectionId, ExpectedTracks.Receiver> here = new HashMap<>();
        for (ChannelMembers.Entry entry : members.announcedHere()) {
            ConnectionId id = entry.member.connectionId();
            Own own = receivers.get(id);
            here.put(id, new ExpectedTracks.Receiver(members.wanted(entry), told.getOrDefault(id, Set.of()),
                    own == null ? Set.of() : Set.copyOf(own.paused)));
        }
        Map<ConnectionId, Integer> seconds = new HashMap<>();
        for (ChannelMembers.Known known : members.announced()) {
            seconds.put(known.member.connectionId(), (int) TimeUnit.NANOSECONDS.toSeconds(known.ageNanos(nowNanos)));
        }
        return new ExpectedTracks(here, seconds, withheld, choices);
    }

    /** Those whose media is to be told anew what it may not get, with all of that; marks them as told. */
    Map<ChannelMembers.Entry, Set<TrackKey>> takeChanged() {
        if (channel.isEmpty() && withheld.isEmpty() && receivers.isEmpty() && told.isEmpty() && arrived.isEmpty()) {
            unsettled.clear();
            toldCommon = Set.of();
            return Map.of();
        }
        Set<TrackKey> common = blocked(ForwardingFilters.NONE, Set.of());
        Map<ChannelMembers.Entry, Set<TrackKey>> changed = new HashMap<>();
        unsettled.addAll(receivers.keySet());
        // Each join in an audience of thousands comes here.
        Collection<ChannelMembers.Entry> concerned = common.equals(toldCommon)
                ? unsettled.stream().map(members::here).filter(Objects::nonNull).toList()
                : members.all();
        unsettled.clear();
        toldCommon = common;
        for (ChannelMembers.Entry entry : concerned) {
            ConnectionId id = entry.member.connectionId();
            Own own = receivers.get(id);
            Set<TrackKey> now = own == null ? common : blocked(own);
            Set<TrackKey> before = told.getOrDefault(id, Set.of());
            if (arrived.remove(id) || entry.member.role().receives() && !now.equals(before)) {
                changed.put(entry, now);
                told.put(id, now);
                told.remove(id, Set.of());
            }
        }
        return changed;
    }

    private Set<TrackKey> blocked(Own own) {
        own.unknown.removeIf(source -> members.announced(source.connection()) != null);
        own.paused.removeIf(sender -> members.announced(sender) == null
                && !own.unknown.contains(new TrackKey(sender, MediaKind.VIDEO)));
        Set<TrackKey> known = blocked(own.filters, own.paused);
        return own.unknown.isEmpty()
                ? known
                : Stream.concat(known.stream(), own.unknown.stream()).collect(Collectors.toUnmodifiableSet());
    }

    private Set<TrackKey> blocked(ForwardingFilters own, Set<ConnectionId> paused) {
        Set<TrackKey> blocked = new HashSet<>(withheld);
        for (ChannelMembers.Known sender : members.senders()) {
            for (RemoteTrack track : sender.member.tracks()) {
                TrackKey source = track.source();
                if (source.kind() == MediaKind.VIDEO && paused.contains(source.connection())
                        || ForwardingFilters.blocks(own, channel, sender.member.clientId(), source)) {
                    blocked.add(source);
                }
            }
        }
        return Set.copyOf(blocked);
    }

    private FilterPort.Page page(boolean withBlocked, Optional<ConnectionId> after) {
        List<ChannelMembers.Entry> entries = members.all().stream()
                .filter(entry -> after.isEmpty()
                        || entry.member.connectionId().value().compareTo(after.get().value()) > 0)
                .sorted(Comparator.comparing(entry -> entry.member.connectionId().value())).toList();
        List<FilterPort.ReceiverFilters> page = new ArrayList<>();
        int weight = 0;
        for (ChannelMembers.Entry entry : entries) {
            FilterPort.ReceiverFilters receiver = receiver(entry, withBlocked);
            boolean says = !receiver.filters().equals(ForwardingFilters.NONE.text())
                    || !receiver.blockedAudio().isEmpty() || !receiver.blockedVideo().isEmpty();
            if (says && weight > PAGE_CHARS) {
                return new FilterPort.Page(revision, channel.text(), page, false);
            }
            if (says) {
                page.add(receiver);
                weight += receiver.weight();
            }
        }
        return new FilterPort.Page(revision, channel.text(), page, true);
    }

    private FilterPort.ReceiverFilters receiver(ChannelMembers.Entry entry, boolean withBlocked) {
        ConnectionId id = entry.member.connectionId();
        return new FilterPort.ReceiverFilters(id, ownFilters(id).text(),
                withBlocked ? blocked(entry, MediaKind.AUDIO) : List.of(),
                withBlocked ? blocked(entry, MediaKind.VIDEO) : List.of());
    }

    /** Of what the member would get otherwise. */
    private List<ConnectionId> blocked(ChannelMembers.Entry entry, MediaKind kind) {
        Set<TrackKey> blocked = told.getOrDefault(entry.member.connectionId(), Set.of());
        return blocked.isEmpty()
                ? List.of()
                : members.wanted(entry).stream().map(RemoteTrack::source)
                        .filter(source -> source.kind() == kind && blocked.contains(source)
                                && !withheld.contains(source))
                        .map(TrackKey::connection).limit(FilterPort.ReceiverFilters.MAX_BLOCKED).toList();
    }

    ForwardingFilters ownFilters(ConnectionId receiver) {
        Own own = receivers.get(receiver);
        return own == null ? ForwardingFilters.NONE : own.filters;
    }

    private Own own(ConnectionId receiver) {
        return receivers.computeIfAbsent(receiver, id -> new Own());
    }

    private void dropIfNothing(ConnectionId receiver) {
        unsettled.add(receiver);
        receivers.computeIfPresent(receiver, (id, own) -> own.isNothing() ? null : own);
    }
}

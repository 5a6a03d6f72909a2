package starling.media.actor.branch;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRef;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import starling.core.id.BundleId;
import starling.core.id.ConnectionId;
import starling.core.json.JsonText;
import starling.core.media.MediaKind;
import starling.core.media.TransportKind;
import starling.core.member.ChannelCounts;
import starling.core.member.Member;
import starling.core.member.RemoteTrack;
import starling.core.member.Role;
import starling.media.actor.command.ConnectionCommand;
import starling.media.channel.NodeLife;
import starling.media.feature.Participant;
import starling.media.feature.Participants;
import starling.media.port.MediaMeter;

/**
 * The participants that the {@link Roster} has put into the channel, oldest first, indexed for notifications and for the tracks that each connection here
 * receives. It decides nothing about their presence. Pure.
 */
final class ChannelMembers implements Participants {

    /** A member on this node or, always announced, on another. */
    static class Known implements Participant {
        Member member;
        private final @Nullable NodeLife node;
        private @Nullable TransportKind transport;
        private long connectedNanos;
        private long number;
        private int moves;

        private Known(Member member, @Nullable NodeLife node) {
            this.member = member;
            this.node = node;
        }

        @Override
        public Member member() {
            return member;
        }

        @Override
        public @Nullable NodeLife node() {
            return node;
        }

        @Override
        public int moves() {
            return moves;
        }

        boolean announced() {
            return transport != null;
        }

        /** How this member is reached; it must be announced. */
        TransportKind transport() {
            return requireNonNull(transport);
        }

        /** The how-manieth announcement known here this member's was, from 1. */
        long number() {
            return number;
        }

        @Override
        public long ageNanos(long nowNanos) {
            return nowNanos - connectedNanos;
        }

        /** Whole minutes since it was announced. */
        long minutes(long nowNanos) {
            return ageNanos(nowNanos) / 60_000_000_000L;
        }
    }

    /** A member on this node; announced once its media is connected. */
    static final class Entry extends Known implements Participant.Local {
        final ActorRef<ConnectionCommand> actor;
        final MediaMeter meter;
        /** Whether other nodes know only that there is one more; the {@link BranchBook} decides that. */
        boolean counted;
        private List<RemoteTrack> wanted = List.of();
        /** The places of the senders in its list on the node that it has come from, as long as they are others here. */
        private Map<ConnectionId, Integer> order = Map.of();

        Entry(Member member, ActorRef<ConnectionCommand> actor, MediaMeter meter) {
            super(member, null);
            this.actor = actor;
            this.meter = meter;
        }

        @Override
        public void send(ConnectionCommand command) {
            actor.tell(command);
        }

        @Override
        public List<RemoteTrack> tracks() {
            return wanted;
        }
    }

    private final Map<ConnectionId, Entry> entries = new LinkedHashMap<>();
    /** Announced members of this node in the order of their announcements. */
    private final Map<ConnectionId, Entry> announcedHere = new LinkedHashMap<>();
    /** Those and the members elsewhere, in the same order. */
    private final Map<ConnectionId, Known> announced = new LinkedHashMap<>();
    /** Of those, who may send, whether or not they do. */
    private final Map<ConnectionId, Known> senders = new LinkedHashMap<>();
    /** Who has moved away, and is still told events. */
    private final Map<ConnectionId, Entry> departed = new LinkedHashMap<>();
    /** Who has not been told of any tracks yet. */
    private final Set<Entry> newcomers = new LinkedHashSet<>();
    /** How many announced senders each bundle has: who is alone in a bundle shares the list of all tracks. */
    private final Map<BundleId, Integer> sendersByBundle = new HashMap<>();
    private WantedTracks sent = new WantedTracks(List.of());
    /** For receivers that cannot decrypt. They would play noise, and a sender with a false mark could reach them without being recorded. */
    private WantedTracks unencrypted = sent;
    private final int[] roleCounts = new int[Role.values().length];
    private final int[] roleCountsHere = new int[Role.values().length];
    private long announcements;
    private boolean tracksChanged;
    /** On other nodes, and not known one by one. */
    private ChannelCounts audienceElsewhere = ChannelCounts.NONE;

    /** Whether nobody is on this node. */
    boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Members on this node. */
    int size() {
        return entries.size();
    }

    @Override
    public int announcedSize() {
        return announced.size() + audienceElsewhere.connections();
    }

    void add(Entry entry) {
        entries.put(entry.member.connectionId(), entry);
        newcomers.add(entry);
    }

    Entry announce(ConnectionId id, TransportKind transport, long nowNanos) {
        Entry entry = requireNonNull(entries.get(id));
        announcedHere.put(id, entry);
        announce(entry, transport, nowNanos);
        count(roleCountsHere, entry, 1);
        return entry;
    }

    Known addElsewhere(Member member, NodeLife node, TransportKind transport, long connectedNanos, int moves) {
        Known known = new Known(member, node);
        known.moves = moves;
        announce(known, transport, connectedNanos);
        return known;
    }

    /**
     * Takes in one who has moved here, in the place that he had as a member of another node. Earlier events he hears there.
     *
     * @param order of the senders, as he knows it
     * @return whether he was known
     */
    boolean arrive(Entry entry, TransportKind transport, long connectedNanos, int moves, List<ConnectionId> order) {
        ConnectionId id = entry.member.connectionId();
        Known before = announced.get(id);
        Known known = entry;
        known.moves = moves;
        if (before == null) {
            announce(known, transport, connectedNanos);
        } else { // every message on the way has made him seem younger
            known.number = ++announcements;
            replace(known, transport,
                    connectedNanos - before.connectedNanos < 0 ? connectedNanos : before.connectedNanos);
        }
        entry.order = new HashMap<>();
        order.forEach(sender -> entry.order.putIfAbsent(sender, entry.order.size()));
        add(entry);
        announcedHere.put(id, entry);
        count(roleCountsHere, entry, 1);
        return before != null;
    }

    /** A listed member, of this node or another one, is on that one now, and keeps its place. */
    Known moved(Known before, Member member, NodeLife node, TransportKind transport, int moves) {
        if (before instanceof Entry entry) {
            entries.remove(member.connectionId());
            announcedHere.remove(member.connectionId());
            newcomers.remove(entry);
            count(roleCountsHere, entry, -1);
        }
        Known known = new Known(member, node);
        known.moves = moves;
        known.number = before.number;
        replace(known, transport, before.connectedNanos);
        return known;
    }

    private void replace(Known known, TransportKind transport, long connectedNanos) {
        known.transport = transport;
        known.connectedNanos = connectedNanos;
        announced.replace(known.member.connectionId(), known);
        senders.replace(known.member.connectionId(), known);
    }

    /** One who has moved away is among the {@link #listeners} until he is {@link #released}. */
    void departed(Entry entry) {
        departed.put(entry.member.connectionId(), entry);
    }

    @Nullable
    Entry leaving(ConnectionId id) {
        return departed.get(id);
    }

    /** Whether it is announced, and not only counted. */
    boolean isListed(ConnectionId id) {
        Known known = announced.get(id);
        return known != null && !(known instanceof Entry entry && entry.counted);
    }

    /** Whether a sender has come or gone since {@link #takeChanged}. */
    boolean tracksChanged() {
        return tracksChanged;
    }

    void released(Entry entry) {
        departed.remove(entry.member.connectionId(), entry);
    }

    @Override
    public Collection<Entry> listeners() {
        return departed.isEmpty()
                ? announcedHere.values()
                : Stream.concat(announcedHere.values().stream(), departed.values().stream()).toList();
    }

    /** So many more there are on other nodes than those that are taken in one by one; whether that is another number than before. */
    boolean putAudienceElsewhere(ChannelCounts counts) {
        boolean changed = !counts.equals(audienceElsewhere);
        audienceElsewhere = counts;
        return changed;
    }

    /** One of those, as notify events tell of it. It is no member as far as this table knows. */
    static Known counted(Member member, TransportKind transport, long connectedNanos) {
        Known known = new Known(member, null);
        known.transport = transport;
        known.connectedNanos = connectedNanos;
        return known;
    }

    /** Takes a member of this node out; null if it is unknown. */
    @Nullable
    Entry remove(ConnectionId id) {
        Entry entry = entries.remove(id);
        newcomers.remove(entry);
        if (entry != null && announcedHere.remove(id) != null) {
            forget(entry);
            count(roleCountsHere, entry, -1);
        }
        return entry;
    }

    /** Takes a member of another node out; null if it is unknown. */
    @Nullable
    Known removeElsewhere(ConnectionId id) {
        Known known = announced.get(id);
        if (known != null) {
            forget(known);
        }
        return known;
    }

    /** Replaces what notify events tell of a member, wherever it is; nothing happens if it is unknown. */
    void putMetadata(ConnectionId id, JsonText metadata) {
        Known known = entries.containsKey(id) ? entries.get(id) : announced.get(id);
        if (known != null) {
            known.member = known.member.withNotifyMetadata(metadata);
        }
    }

    /** How many announcements there have been. */
    long announcements() {
        return announcements;
    }

    @Override
    public @Nullable Entry here(ConnectionId id) {
        return entries.get(id);
    }

    @Override
    public @Nullable Known announced(ConnectionId id) {
        return announced.get(id);
    }

    @Override
    public Collection<Entry> all() {
        return entries.values();
    }

    @Override
    public Collection<Entry> announcedHere() {
        return announcedHere.values();
    }

    @Override
    public Collection<Known> announced() {
        return announced.values();
    }

    @Override
    public Collection<Known> senders() {
        return senders.values();
    }

    /** Of the whole channel. */
    ChannelCounts counts() {
        return counts(roleCounts).plus(audienceElsewhere);
    }

    ChannelCounts countsHere() {
        return counts(roleCountsHere);
    }

    /** Those whose list of wanted tracks is not the one they were told last; marks them as told. */
    List<Entry> takeChanged() {
        if (tracksChanged) {
            sent = tracks(true);
            unencrypted = senders.values().stream().anyMatch(known -> known.member.encrypted()) ? tracks(false) : sent;
        }
        List<Entry> changed = new ArrayList<>();
        for (Entry entry : tracksChanged ? entries.values() : newcomers) {
            List<RemoteTrack> list = inItsOrder(wanted(entry.member.encrypted() ? sent : unencrypted, entry), entry);
            if (!list.equals(entry.wanted)) {
                entry.wanted = list;
                changed.add(entry);
            }
        }
        newcomers.clear();
        tracksChanged = false;
        return changed;
    }

    private WantedTracks tracks(boolean withEncrypted) {
        return new WantedTracks(senders.values().stream().filter(known -> withEncrypted || !known.member.encrypted())
                .flatMap(known -> known.member.tracks().stream()).toList());
    }

    /** Branches may have heard of the same senders in another order. */
    private static List<RemoteTrack> inItsOrder(List<RemoteTrack> tracks, Entry entry) {
        if (entry.order.isEmpty()) {
            return tracks;
        }
        List<RemoteTrack> sorted = tracks.stream().sorted(Comparator.comparingInt(
                track -> entry.order.getOrDefault(track.source().connection(), Integer.MAX_VALUE))).toList();
        if (sorted.equals(tracks)) {
            entry.order = Map.of();
            return tracks;
        }
        return sorted;
    }

    private List<RemoteTrack> wanted(WantedTracks tracks, Entry entry) {
        Member member = entry.member;
        if (!member.role().receives()) {
            return List.of();
        }
        List<RemoteTrack> all = tracks.of(member.receives(MediaKind.AUDIO), member.receives(MediaKind.VIDEO));
        if (!sendersByBundle.containsKey(member.bundleId())) {
            return all;
        }
        return all.stream()
                .filter(track -> member.meets(requireNonNull(announced.get(track.source().connection())).member))
                .toList();
    }

    private void announce(Known known, TransportKind transport, long connectedNanos) {
        known.transport = transport;
        known.connectedNanos = connectedNanos;
        known.number = ++announcements;
        announced.put(known.member.connectionId(), known);
        if (known.member.role().sends()) {
            senders.put(known.member.connectionId(), known);
        }
        countSender(known.member, 1);
        count(roleCounts, known, 1);
    }

    private void forget(Known known) {
        announced.remove(known.member.connectionId());
        senders.remove(known.member.connectionId());
        countSender(known.member, -1);
        count(roleCounts, known, -1);
    }

    private void countSender(Member member, int change) {
        if (!member.tracks().isEmpty()) {
            tracksChanged = true;
            sendersByBundle.merge(member.bundleId(), change, Integer::sum);
            sendersByBundle.remove(member.bundleId(), 0);
        }
    }

    private static void count(int[] counts, Known known, int change) {
        counts[known.member.role().ordinal()] += change;
    }

    private static ChannelCounts counts(int[] counts) {
        return new ChannelCounts(counts[Role.SENDRECV.ordinal()], counts[Role.SENDONLY.ordinal()],
                counts[Role.RECVONLY.ordinal()]);
    }
}

package starling.media.features.filters;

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
import starling.core.id.ConnectionId;
import starling.core.media.MediaKind;
import starling.core.media.TrackKey;
import starling.core.member.FilterChange;
import starling.core.member.FilterReader;
import starling.core.member.ForwardingFilters;
import starling.core.member.Member;
import starling.core.member.RemoteTrack;
import starling.core.member.SessionTerms;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.ExpectedTracks;
import starling.media.actor.command.StreamChange;
import starling.media.channel.FeatureState;
import starling.media.channel.StateMessages;
import starling.media.feature.ChannelFeature;
import starling.media.feature.LocalChannel;
import starling.media.feature.LocalPart;
import starling.media.feature.Participant;
import starling.media.feature.Participants;
import starling.media.feature.Replica;
import starling.media.feature.StateKey;
import starling.media.features.moderation.LocalModeration;
import starling.media.features.subscriptions.LocalSubscriptions;
import starling.media.move.ChannelTies;

/**
 * Works out which tracks each receiver on this node must not get. It combines the channel's forwarding filters, the receiver's own filters and pauses, and
 * what moderation withholds.
 */
public final class LocalFilters implements LocalPart {

    public static final StateKey<ForwardingFilters> STATE = new StateKey<>(StateMessages.FILTERS,
            ForwardingFilters.NONE, ForwardingFilters::text,
            FilterReader::parse, false);
    public static final ChannelFeature FEATURE = ChannelFeature.of(LocalFilters::new, STATE);

    /** A page ends with the first receiver that makes it longer than this. */
    private static final int PAGE_CHARS = 30_000;

    /** What applies to one receiver only. */
    private static final class Own {
        private ForwardingFilters filters = ForwardingFilters.NONE;
        /** Senders whose video is paused. */
        private final Set<ConnectionId> paused = new HashSet<>();
        /** Tracks that were blocked on the previous node, and whose senders are not known here yet. */
        private final Set<TrackKey> unknown = new HashSet<>();

        private boolean isEmpty() {
            return filters.isEmpty() && paused.isEmpty() && unknown.isEmpty();
        }
    }

    private final LocalChannel channel;
    private final Participants participants;
    private final boolean standby;
    private final Replica<ForwardingFilters> common;
    private final Map<ConnectionId, Own> receivers = new HashMap<>();
    /** The blocked tracks that each receiver's media was last sent, unless there were none. */
    private final Map<ConnectionId, Set<TrackKey>> sent = new HashMap<>();
    /** Receivers that have migrated here. They are sent their blocked tracks even if there are none. */
    private final Set<ConnectionId> arrived = new HashSet<>();
    /** Receivers that are migrating away. A change would not reach their next node. */
    private final Set<ConnectionId> exported = new HashSet<>();
    /** Receivers that may need an update even if {@link #sentCommon} stays the same. */
    private final Set<ConnectionId> unsettled = new HashSet<>();
    /** The blocked tracks of receivers without filters of their own. */
    private Set<TrackKey> sentCommon = Set.of();
    private Set<TrackKey> withheld = Set.of();

    private LocalFilters(LocalChannel channel) {
        this.channel = channel;
        this.participants = channel.participants();
        this.standby = channel.node().settings().signaling().standby();
        this.common = channel.state(STATE);
    }

    @Override
    public void terms(SessionTerms terms) {
        FilterReader.parse(terms.filters()).filter(filters -> !filters.isEmpty()).ifPresent(common::initialize);
    }

    @Override
    public void entered(Participant.Local participant) {
        unsettled.add(participant.id());
        participant.member().details().map(Member.Details::filters).filter(filters -> !filters.isEmpty())
                .ifPresent(filters -> own(participant.id()).filters = filters);
    }

    @Override
    public void left(ConnectionId id) {
        unsettled.remove(id);
        arrived.remove(id);
        exported.remove(id);
        receivers.remove(id);
        sent.remove(id);
    }

    @Override
    public Snapshot export(Snapshot snapshot) {
        ConnectionId id = snapshot.member().connectionId();
        exported.add(id);
        Own own = receivers.getOrDefault(id, new Own());
        Set<TrackKey> blocked = common.value().isEmpty() && withheld.isEmpty() && own.isEmpty()
                ? Set.of()
                : blocked(own);
        return new Snapshot(snapshot.member().withFilters(own.filters), snapshot.ties()
                .with(new ChannelTies.Withheld(List.copyOf(own.paused), List.copyOf(blocked), common.revision(),
                        common.snapshot().text())));
    }

    @Override
    public void stayed(ConnectionId id) {
        exported.remove(id);
    }

    @Override
    public void departed(ConnectionId id) {
        left(id);
    }

    @Override
    public void imported(Participant.Local participant, ChannelTies ties) {
        ChannelTies.Withheld there = ties.withheld();
        common.merge(new FeatureState(STATE.name(), there.revision(), there.channelFilters()));
        entered(participant);
        Own own = own(participant.id());
        own.paused.addAll(there.paused());
        own.unknown.addAll(there.blocked());
        own.unknown.removeIf(source -> participants.announced(source.connection()) != null);
        changed(participant.id());
        arrived.add(participant.id());
    }

    Optional<FilterChange.Outcome> change(ConnectionId receiver, FilterChange change) {
        if (!isChangeable(receiver)) {
            return Optional.empty();
        }
        FilterChange.Outcome outcome = change.applyTo(own(receiver).filters);
        own(receiver).filters = outcome.filters();
        // A filter may concern only senders that are still to come.
        Optional.ofNullable(participants.here(receiver)).filter(any -> standby)
                .ifPresent(each -> each.send(new ConnectionCommand.CheckpointDue()));
        changed(receiver);
        return Optional.of(outcome);
    }

    /** The result of pausing or resuming a sender's video for one receiver. */
    public enum Paused {
        DONE, NO_RECEIVER, NO_SENDER
    }

    Paused pause(ConnectionId receiver, ConnectionId sender, boolean paused) {
        if (!isChangeable(receiver)) {
            return Paused.NO_RECEIVER;
        }
        if (participants.announced(sender) == null) {
            return Paused.NO_SENDER;
        }
        if (paused) {
            own(receiver).paused.add(sender);
        } else {
            own(receiver).paused.remove(sender);
        }
        changed(receiver);
        return Paused.DONE;
    }

    /** Whether a forwarding filter keeps the sender's audio from this client. */
    public boolean blocksAudio(ConnectionId receiver, Participant sender) {
        Own own = receivers.get(receiver);
        return ForwardingFilters.blocks(own == null ? ForwardingFilters.NONE : own.filters, common.value(),
                sender.member().clientId(), new TrackKey(sender.id(), MediaKind.AUDIO));
    }

    private boolean isChangeable(ConnectionId receiver) {
        return participants.here(receiver) != null && !exported.contains(receiver);
    }

    @Override
    public void received(BranchCommand command) {
        if (command instanceof BranchCommand.Explain explain) {
            explain.reply().complete(expected());
        }
    }

    private ExpectedTracks expected() {
        Map<ConnectionId, ExpectedTracks.Receiver> here = new HashMap<>();
        for (Participant.Local receiver : participants.announcedHere()) {
            Own own = receivers.get(receiver.id());
            here.put(receiver.id(),
                    new ExpectedTracks.Receiver(receiver.tracks(), sent.getOrDefault(receiver.id(), Set.of()),
                            own == null ? Set.of() : Set.copyOf(own.paused)));
        }
        long now = channel.node().clocks().nanos();
        Map<ConnectionId, Integer> seconds = new HashMap<>();
        participants.announced()
                .forEach(each -> seconds.put(each.id(), (int) TimeUnit.NANOSECONDS.toSeconds(each.ageNanos(now))));
        return new ExpectedTracks(here, seconds, withheld, channel.part(LocalSubscriptions.class).all());
    }

    /** Blocks tracks before the receivers are offered them. */
    @Override
    public void beforeFlush(boolean tracksChanged) {
        withheld = channel.part(LocalModeration.class).withheld();
        if (common.value().isEmpty() && withheld.isEmpty() && receivers.isEmpty() && sent.isEmpty()
                && arrived.isEmpty()) {
            unsettled.clear();
            sentCommon = Set.of();
            return;
        }
        Set<TrackKey> forAll = blocked(ForwardingFilters.NONE, Set.of());
        unsettled.addAll(receivers.keySet());
        // Each join in an audience of thousands comes here.
        Collection<? extends Participant.Local> concerned = forAll.equals(sentCommon)
                ? unsettled.stream().map(participants::here).filter(Objects::nonNull).toList()
                : participants.all();
        unsettled.clear();
        sentCommon = forAll;
        for (Participant.Local receiver : concerned) {
            ConnectionId id = receiver.id();
            Own own = receivers.get(id);
            Set<TrackKey> now = own == null ? forAll : blocked(own);
            if (arrived.remove(id)
                    || receiver.member().role().receives() && !now.equals(sent.getOrDefault(id, Set.of()))) {
                receiver.send(new StreamChange.Blocked(now));
                sent.put(id, now);
                sent.remove(id, Set.of());
            }
        }
    }

    private Set<TrackKey> blocked(Own own) {
        own.unknown.removeIf(source -> participants.announced(source.connection()) != null);
        own.paused.removeIf(sender -> participants.announced(sender) == null
                && !own.unknown.contains(new TrackKey(sender, MediaKind.VIDEO)));
        Set<TrackKey> known = blocked(own.filters, own.paused);
        return own.unknown.isEmpty()
                ? known
                : Stream.concat(known.stream(), own.unknown.stream()).collect(Collectors.toUnmodifiableSet());
    }

    private Set<TrackKey> blocked(ForwardingFilters own, Set<ConnectionId> paused) {
        Set<TrackKey> blocked = new HashSet<>(withheld);
        for (Participant sender : participants.senders()) {
            for (RemoteTrack track : sender.member().tracks()) {
                TrackKey source = track.source();
                if (source.kind() == MediaKind.VIDEO && paused.contains(source.connection())
                        || ForwardingFilters.blocks(own, common.value(), sender.member().clientId(), source)) {
                    blocked.add(source);
                }
            }
        }
        return Set.copyOf(blocked);
    }

    FilterPage page(boolean withBlocked, Optional<ConnectionId> after) {
        List<? extends Participant.Local> sorted = participants.all().stream()
                .filter(each -> after.isEmpty() || each.id().value().compareTo(after.get().value()) > 0)
                .sorted(Comparator.comparing(each -> each.id().value())).toList();
        List<FilterPage.Receiver> page = new ArrayList<>();
        int chars = 0;
        for (Participant.Local each : sorted) {
            ForwardingFilters filters = receivers.getOrDefault(each.id(), new Own()).filters;
            FilterPage.Receiver receiver = new FilterPage.Receiver(each.id(), filters.text(),
                    withBlocked ? blocked(each, MediaKind.AUDIO) : List.of(),
                    withBlocked ? blocked(each, MediaKind.VIDEO) : List.of());
            if (filters.isEmpty() && receiver.blockedAudio().isEmpty() && receiver.blockedVideo().isEmpty()) {
                continue;
            }
            if (chars > PAGE_CHARS) {
                return new FilterPage(common.revision(), common.snapshot().text(), page, false);
            }
            page.add(receiver);
            chars += receiver.chars();
        }
        return new FilterPage(common.revision(), common.snapshot().text(), page, true);
    }

    /** The senders that the receiver would get without filters and pauses. */
    private List<ConnectionId> blocked(Participant.Local receiver, MediaKind kind) {
        Set<TrackKey> blocked = sent.getOrDefault(receiver.id(), Set.of());
        return blocked.isEmpty()
                ? List.of()
                : receiver.tracks().stream().map(RemoteTrack::source)
                        .filter(source -> source.kind() == kind && blocked.contains(source)
                                && !withheld.contains(source))
                        .map(TrackKey::connection).limit(FilterPage.Receiver.MAX_BLOCKED).toList();
    }

    private Own own(ConnectionId receiver) {
        return receivers.computeIfAbsent(receiver, id -> new Own());
    }

    private void changed(ConnectionId receiver) {
        unsettled.add(receiver);
        receivers.computeIfPresent(receiver, (id, own) -> own.isEmpty() ? null : own);
    }
}

package starling.media.features.spotlight;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import starling.core.id.ConnectionId;
import starling.core.member.FocusedMember;
import starling.core.member.Notify;
import starling.core.member.SessionSpotlight;
import starling.core.member.SessionTerms;
import starling.core.spotlight.FocusCandidate;
import starling.core.spotlight.FocusState;
import starling.core.spotlight.HeardSpeaker;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.StreamChange;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.engine.MediaNode;
import starling.media.engine.SpeechEvents;
import starling.media.engine.SpeechOrder;
import starling.media.feature.ChannelFeature;
import starling.media.feature.LocalChannel;
import starling.media.feature.LocalPart;
import starling.media.feature.Participant;
import starling.media.feature.Participants;
import starling.media.feature.Replica;
import starling.media.port.ChannelReport;
import starling.media.port.NodeContext;

/**
 * Applies the spotlight on this node. The media loops report who speaks, {@code SpotlightCoordinator} decides who is heard and who has the focus, and this
 * class passes that on to the loops and the clients.
 */
public final class LocalSpotlight implements LocalPart {

    public static final ChannelFeature FEATURE = ChannelFeature.of(LocalSpotlight::new, SpotlightCoordinator.STATE)
            .withCoordinator(SpotlightCoordinator::new);

    private record Notice(Participant.Local to, String json) {}

    private final LocalChannel channel;
    private final NodeContext node;
    private final Participants participants;
    private final Replica<FocusState> focus;
    private final SpeechEvents events = new Loops();
    /** The last report of each loop, for a new coordinator. */
    private final Map<Integer, BranchNews> heardHere = new TreeMap<>();
    /** Events about the focus wait until those about joins have been sent. */
    private final List<Notice> notices = new ArrayList<>();
    private Optional<SessionSpotlight> terms = Optional.empty();
    private boolean begun;
    private List<HeardSpeaker> heard = List.of();
    /** The focus as the clients here know it. */
    private Map<ConnectionId, FocusState.Place> notified = Map.of();

    private LocalSpotlight(LocalChannel channel) {
        this.channel = channel;
        this.node = channel.node();
        this.participants = channel.participants();
        this.focus = channel.state(SpotlightCoordinator.STATE).onChange(this::changed);
    }

    /** Called on a loop's thread. */
    private final class Loops implements SpeechEvents {

        @Override
        public void heard(int loop, List<HeardSpeaker> speakers) {
            BranchNews news = new BranchNews.Heard(channel.id(), channel.life(), loop, speakers);
            channel.execute(() -> {
                heardHere.put(loop, news);
                node.cluster().tell(news);
            });
        }

        @Override
        public void candidates(List<FocusCandidate> candidates) {
            BranchNews news = new BranchNews.Speaking(channel.id(), channel.life(), candidates);
            channel.execute(() -> node.cluster().tell(news));
        }
    }

    /** The first call updates the loops even without spotlight: they may still have an order of the previous session. */
    @Override
    public void terms(SessionTerms agreed) {
        if (!begun || !agreed.spotlight().equals(terms)) {
            begun = true;
            terms = agreed.spotlight();
            updateLoops();
        }
    }

    @Override
    public void attached() {
        heardHere.values().forEach(node.cluster()::tell);
    }

    @Override
    public void received(HubNews news) {
        if (news instanceof HubNews.Heard now && now.life() == channel.life() && !heard.equals(now.speakers())) {
            heard = now.speakers();
            updateLoops();
        } else if (news instanceof HubNews.FocusSoon soon && soon.life() == channel.life()
                && participants.here(soon.connection()) != null) {
            node.media().prepare(soon.connection(), node.settings().signaling().defaults().spotlight().focused());
        }
    }

    private void changed(FocusState before, FocusState now) {
        if (!focused(now).equals(focused(before))) {
            updateLoops();
            StreamChange.Focused change = new StreamChange.Focused(focused(now));
            participants.all().forEach(each -> each.send(change));
        }
        notifyChanges();
    }

    private void updateLoops() {
        Optional<SpeechOrder> order = terms
                .map(now -> new SpeechOrder(now.mostHeard(), heard, focused(focus.value()), events));
        if (!node.media().spotlight(channel.id(), order)) {
            channel.schedule(this, MediaNode.RETRY, this::updateLoops);
        }
    }

    @Override
    public void connected(Participant.Local participant) {
        if (!focus.value().places().isEmpty()) {
            participant.send(new StreamChange.Focused(focused(focus.value())));
            notified.values()
                    .forEach(place -> event(place, true).ifPresent(event -> notify(List.of(participant), event)));
        }
        notifyChanges();
    }

    /** The client has had the events, but its media may know an older focus. */
    @Override
    public void arrived(Participant.Local participant) {
        if (terms.isPresent()) {
            participant.send(new StreamChange.Focused(focused(focus.value())));
        }
        notifyChanges();
    }

    /** A speaker that is gone frees its place at once, because the coordinator may be gone with it. */
    @Override
    public void othersChanged() {
        List<HeardSpeaker> present = heard.stream().filter(each -> participants.announced(each.speaker()) != null)
                .toList();
        if (present.size() < heard.size()) {
            heard = present;
            updateLoops();
        }
        notifyChanges();
    }

    @Override
    public void afterFlush() {
        notices.forEach(notice -> notice.to().send(new ConnectionCommand.Notified(notice.json())));
        notices.clear();
    }

    @Override
    public void closed(boolean sessionEnds) {
        if (terms.isPresent()) {
            node.media().endSpotlight(channel.id(), events);
        }
    }

    private static Set<ConnectionId> focused(FocusState state) {
        return state.places().stream().map(FocusState.Place::connection).collect(Collectors.toSet());
    }

    /** An event waits until its participant is known here. There is none about a participant that has left. */
    private void notifyChanges() {
        Map<ConnectionId, FocusState.Place> now = focus.value().places().stream()
                .filter(place -> participants.announced(place.connection()) != null)
                .collect(Collectors.toMap(FocusState.Place::connection, Function.identity()));
        List<FocusedMember> changes = new ArrayList<>();
        notified.values().stream().filter(place -> !now.containsKey(place.connection()))
                .forEach(place -> event(place, false).ifPresent(changes::add));
        now.values().stream().filter(place -> !place.equals(notified.get(place.connection())))
                .forEach(place -> event(place, true).ifPresent(changes::add));
        notified = now;
        for (FocusedMember change : changes) {
            notify(participants.listeners(), change);
            Participant.Local here = participants.here(change.member().connectionId());
            if (here != null) {
                node.events().reported(new ChannelReport.FocusChanged(channel.facts(here), change));
            }
        }
    }

    private Optional<FocusedMember> event(FocusState.Place place, boolean focused) {
        return Optional.ofNullable(participants.announced(place.connection()))
                .map(known -> new FocusedMember(known.member(), focused, place.fixed(),
                        terms.map(SessionSpotlight::number).orElse(focus.value().number())));
    }

    private void notify(Collection<? extends Participant.Local> clients, FocusedMember change) {
        if (node.settings().signaling().notifies()) {
            String json = Notify.focus(change, channel.session(), node.clocks().instant());
            clients.stream().filter(
                    each -> each.member().meets(change.member()) || each.id().equals(change.member().connectionId()))
                    .forEach(each -> notices.add(new Notice(each, json)));
        }
    }
}

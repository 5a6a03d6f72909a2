package starling.media.actor.branch;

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
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.StreamChange;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.engine.MediaNode;
import starling.media.engine.SpeechEvents;
import starling.media.engine.SpeechOrder;

/**
 * The spotlight of a channel as its branch carries it out: has the loops let through who is heard, and tells the members here who has the
 * focus. The channel's bookkeeping decides; what the loops say of those who speak goes there. Part of {@link BranchActor}, whose timers it uses.
 */
final class BranchSpotlight {
    /** A media loop has told who speaks. */
    record Spoken(BranchNews.OfSpotlight news) implements BranchCommand {}

    record Retry() implements BranchCommand {}

    private final BranchContext branch;
    private final ChannelMembers members;
    private final ChannelReports reports;
    private final SpeechEvents events = new Loops();
    private final Map<Integer, BranchNews> heardHere = new TreeMap<>();
    private Optional<SessionSpotlight> terms = Optional.empty();
    private boolean begun;
    private List<HeardSpeaker> heard = List.of();
    private FocusState focus = new FocusState(0, List.of());
    private long revision;
    /** Who has the focus as the members here know it. */
    private Map<ConnectionId, FocusState.Place> told = Map.of();
    /** To be told when the events about who came have been. */
    private final List<Notice> notices = new ArrayList<>();

    private record Notice(ChannelMembers.Entry to, String json) {}

    BranchSpotlight(BranchContext branch, ChannelMembers members, ChannelReports reports) {
        this.branch = branch;
        this.members = members;
        this.reports = reports;
    }

    /** On a loop's thread. */
    private final class Loops implements SpeechEvents {
        @Override
        public void heard(int loop, List<HeardSpeaker> speakers) {
            tell(new BranchNews.Heard(branch.channel(), branch.life(), loop, speakers));
        }

        @Override
        public void candidates(List<FocusCandidate> candidates) {
            tell(new BranchNews.Speaking(branch.channel(), branch.life(), candidates));
        }

        private void tell(BranchNews.OfSpotlight news) {
            branch.self().tell(new Spoken(news));
        }
    }

    /** The session has begun on these, or goes on with them. At first without spotlight, too: an order may be left of the channel before. */
    void terms(SessionTerms agreed) {
        if (!begun || !agreed.spotlight().equals(terms)) {
            begun = true;
            terms = agreed.spotlight();
            tellLoops();
        }
    }

    /** A loop has told something. */
    void spoken(BranchNews.OfSpotlight news) {
        if (news instanceof BranchNews.Heard speakers) {
            heardHere.put(speakers.loop(), speakers);
        }
        branch.node().cluster().tell(news);
    }

    /** What the bookkeeping decides. */
    void adopt(HubNews.OfSpotlight news) {
        if (news.life() != branch.life()) {
            return;
        }
        if (news instanceof HubNews.Heard speakers) {
            boolean changed = !heard.equals(speakers.speakers());
            heard = speakers.speakers();
            if (changed) { // it is repeated from time to time
                tellLoops();
            }
        } else if (news instanceof HubNews.FocusSoon soon && members.here(soon.connection()) != null) {
            branch.node().media().prepare(soon.connection(),
                    branch.node().settings().signaling().defaults().spotlight().focused());
        } else if (news instanceof HubNews.Focus now && now.revision() > revision) {
            revision = now.revision();
            FocusState before = focus;
            focus = now.state();
            tellPictures(before);
            tellChanges();
        }
    }

    void tellLoops() {
        Optional<SpeechOrder> order = terms.map(now -> new SpeechOrder(now.mostHeard(), heard, focused(focus), events));
        if (!branch.node().media().spotlight(branch.channel(), order)) {
            branch.later(new Retry(), MediaNode.RETRY);
        }
    }

    /** What the bookkeeping may have to be told before it hears of the members here; empty while nobody ever had the focus. */
    Optional<BranchNews> news() {
        return revision == 0
                ? Optional.empty()
                : Optional.of(new BranchNews.Focus(branch.channel(), branch.life(), revision, focus));
    }

    /** And afterwards. */
    List<BranchNews> heardHere() {
        return List.copyOf(heardHere.values());
    }

    /** A member's media is up: it is told who has the focus. */
    void announced(ChannelMembers.Entry entry) {
        if (!focus.places().isEmpty()) {
            entry.actor.tell(new StreamChange.Focused(focused(focus)));
            told.values().forEach(place -> event(place, true).ifPresent(event -> tell(List.of(entry), event)));
        }
        tellChanges();
    }

    /** One has moved here, who has had the events: his media may know of another focus. */
    void arrived(ChannelMembers.Entry entry) {
        if (terms.isPresent()) {
            entry.actor.tell(new StreamChange.Focused(focused(focus)));
        }
        tellChanges();
    }

    /** Members of other nodes have come, or are gone, perhaps with the bookkeeping: who is not there any more takes nobody's place. */
    void othersChanged() {
        List<HeardSpeaker> present = heard.stream().filter(each -> members.announced(each.speaker()) != null).toList();
        if (present.size() < heard.size()) {
            heard = present;
            tellLoops();
        }
        tellChanges();
    }

    private static Set<ConnectionId> focused(FocusState state) {
        return state.places().stream().map(FocusState.Place::connection).collect(Collectors.toSet());
    }

    private void tellPictures(FocusState before) {
        Set<ConnectionId> have = focused(focus);
        if (!have.equals(focused(before))) {
            tellLoops();
            StreamChange.Focused change = new StreamChange.Focused(have);
            members.all().forEach(entry -> entry.actor.tell(change));
        }
    }

    /** The events about the focus wait for the members that they are about, which may be heard of later; of who has left there are none. */
    private void tellChanges() {
        Map<ConnectionId, FocusState.Place> now = focus.places().stream()
                .filter(place -> members.announced(place.connection()) != null)
                .collect(Collectors.toMap(FocusState.Place::connection, Function.identity()));
        List<FocusedMember> changes = new ArrayList<>();
        told.values().stream().filter(place -> !now.containsKey(place.connection()))
                .forEach(place -> event(place, false).ifPresent(changes::add));
        now.values().stream().filter(place -> !place.equals(told.get(place.connection())))
                .forEach(place -> event(place, true).ifPresent(changes::add));
        told = now;
        for (FocusedMember each : changes) {
            tell(members.listeners(), each);
            reports.focusChanged(each);
        }
    }

    private Optional<FocusedMember> event(FocusState.Place place, boolean focused) {
        return Optional.ofNullable(members.announced(place.connection()))
                .map(known -> new FocusedMember(known.member, focused, place.fixed(),
                        terms.map(SessionSpotlight::number).orElse(focus.number())));
    }

    private void tell(Collection<ChannelMembers.Entry> entries, FocusedMember change) {
        if (branch.node().settings().signaling().notifies()) {
            String json = Notify.focus(change, reports.sessionId(), branch.node().clocks().instant());
            entries.stream().filter(entry -> entry.member.meets(change.member())
                    || entry.member.connectionId().equals(change.member().connectionId()))
                    .forEach(entry -> notices.add(new Notice(entry, json)));
        }
    }

    void flush() {
        notices.forEach(notice -> notice.to().actor.tell(new ConnectionCommand.Notified(notice.json())));
        notices.clear();
    }

    /** The channel is no more here. */
    void end() {
        if (terms.isPresent()) {
            branch.node().media().endSpotlight(branch.channel(), events);
        }
    }
}

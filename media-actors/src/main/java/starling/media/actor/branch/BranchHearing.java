package starling.media.actor.branch;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import starling.core.id.ConnectionId;
import starling.core.member.ChannelCounts;
import starling.core.member.Member;
import starling.core.member.MemberFacts;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.elsewhere.MissingMembers;
import starling.media.actor.elsewhere.RemoteMembers;
import starling.media.channel.HubNews;
import starling.media.channel.NodeLife;

/**
 * What a branch hears of the channel's other branches, from the bookkeeping that {@link BranchVoice} speaks to, and what follows from
 * it here. Part of {@link BranchActor}, whose timers it uses.
 */
final class BranchHearing {
    /** How long a node that is not named any more is taken to have its members still. */
    static final Duration DOUBT = Duration.ofSeconds(3);
    /** How long the first members here wait to be announced until it is known who is elsewhere. */
    static final Duration HEARING_LIMIT = Duration.ofSeconds(1);

    /** For so many seconds a member that is no longer on its node may turn up on one that has not been heard of yet. */
    static final int SEARCH_SECONDS = 3;

    /** While the coordinator does not name the pending takeovers, the participants of a dead node stay until none has arrived for this long. */
    static final Duration TAKEOVER = Duration.ofSeconds(8);
    private static final Duration ORPHAN_CHECK = Duration.ofSeconds(1);

    record OrphansDue() implements BranchCommand {}

    /** One of them is over. */
    record Searched() implements BranchCommand {}

    /** The bookkeeping has not answered. */
    record NothingHeard() implements BranchCommand {}

    private final BranchContext branch;
    private final BranchSession session;
    private final BranchVoice voice;
    private final LocalFeatures features;
    private final PendingParticipants pending;
    private final LostParticipants lostParticipants;
    private final UnlistedSenders unlisted;
    private final RemoteArrivals arrivals;
    private final Consumer<RemoteArrivals.Change> changed;
    private final Consumer<BranchCommand.Connected> announce;
    private final RemoteMembers remote;
    private final MissingMembers missing = new MissingMembers();
    private final MissingMembers orphans = new MissingMembers();
    /** While nothing is known yet of a channel that others have: who is connected already. */
    private final Queue<BranchCommand.Connected> early = new ArrayDeque<>();
    private boolean waiting;
    private int searchedSeconds;
    private long orphansUntilNanos;

    /**
     * @param changed told what has changed for the members here
     * @param announce announces a member of this node
     */
    BranchHearing(BranchContext branch, BranchSession session, BranchVoice voice, LocalFeatures features,
            PendingParticipants pending, LostParticipants lostParticipants, UnlistedSenders unlisted,
            RemoteArrivals arrivals, Consumer<RemoteArrivals.Change> changed,
            Consumer<BranchCommand.Connected> announce) {
        this.branch = branch;
        this.session = session;
        this.voice = voice;
        this.features = features;
        this.pending = pending;
        this.lostParticipants = lostParticipants;
        this.unlisted = unlisted;
        this.arrivals = arrivals;
        this.changed = changed;
        this.announce = announce;
        this.remote = new RemoteMembers(branch.life());
        this.waiting = session.isShared();
    }

    void begin() {
        if (waiting) {
            awaitNews(HEARING_LIMIT);
        }
    }

    /** Whether this member is announced only when it is known who is elsewhere. */
    boolean holds(BranchCommand.Connected member) {
        return waiting && early.add(member);
    }

    /** Whether no other node has members. */
    boolean isAlone() {
        return remote.isEmpty();
    }

    /** What is known of the other nodes. */
    RemoteMembers remote() {
        return remote;
    }

    /** Of the audience here, others have moved than before; see {@link Audience#away}. */
    void away(Optional<ChannelCounts> away) {
        remote.away(away.orElse(ChannelCounts.NONE));
        arrivals.count(remote.audience());
    }

    /** Another branch knows of so many of a former audience that the bookkeeping does not. */
    void forgotten(long total) {
        remote.forgotten(total);
        arrivals.count(remote.audience());
    }

    /** A listed member has come here, or gone from here to another node, with so many moves. */
    void moved(ConnectionId id, int moves) {
        remote.moves().came(id, moves);
        found(id);
    }

    private void found(ConnectionId id) {
        missing.found(id);
        lostParticipants.found(branch.channel(), id);
        unlisted.listed(id);
        if (orphans.found(id)) {
            orphansUntilNanos = branch.now() + TAKEOVER.toNanos();
        }
    }

    boolean hasSeenEndOf(NodeLife node) {
        return remote.isGone(node);
    }

    /** Keeps the participants of a dead node, and adds those that a standby knows of, so that a takeover causes no event. */
    void awaitTakeover(NodeLife lost, List<MemberFacts> copied) {
        orphans.add(remote.nodeGone(lost), Optional.of(lost));
        List<MemberFacts> unknown = copied.stream().filter(each -> !arrivals.knows(each.connectionId())).toList();
        unlisted.exclude(unknown.stream().map(MemberFacts::connectionId).toList()); // earlier orders did not find them
        orphans.add(unknown.stream().map(MemberFacts::connectionId).toList(), Optional.of(lost));
        changed.accept(arrivals.apply(lost, new RemoteMembers.Difference(unknown, List.of(), Map.of()),
                session.session(), branch.now()));
        rememberLost(lost);
        orphansUntilNanos = branch.now() + TAKEOVER.toNanos();
        branch.later(new OrphansDue(), ORPHAN_CHECK);
    }

    private void rememberLost(NodeLife node) {
        List<Member> members = arrivals.membersOn(node);
        if (!members.isEmpty()) {
            lostParticipants.add(members, session.session(), node, branch.now());
            branch.node().cluster().hasExited(node).thenAccept(exited -> {
                if (exited) {
                    lostParticipants.exited(branch.channel(), node);
                }
            });
        }
    }

    /** Reports this node's pending takeovers if they have changed, or asks for those of the others. */
    void checkOrphans() {
        if (branch.now() - orphansUntilNanos >= 0) {
            keepOrphans(List.of());
        }
        Set<ConnectionId> here = pending.all();
        // The others may have continued on another standby node, which only the coordinator can find.
        if (pending.needsReport() || (voice.isDeferred() && orphans.hasOthersThan(here))) {
            voice.attach();
        } else if (orphans.hasOthersThan(here)) {
            voice.check(!remote.hasBranches());
        }
        if (!orphans.isEmpty() || !here.isEmpty()) {
            branch.later(new OrphansDue(), ORPHAN_CHECK);
        }
    }

    /** Orphans that are pending neither here nor on another node have left. */
    private void keepOrphans(List<ConnectionId> elsewhere) {
        Set<ConnectionId> awaited = pending.all();
        awaited.addAll(elsewhere);
        orphansUntilNanos = branch.now() + TAKEOVER.toNanos();
        remove(unlisted.keep(orphans.takeExcept(awaited, this::lost)));
    }

    void checkUnlisted() {
        remove(unlisted.check());
    }

    void ordered(BranchCommand.Ordered message) {
        remove(unlisted.apply(message.order(), session.session(), remote::isGone));
    }

    private void remove(List<ConnectionId> left) {
        changed.accept(arrivals.remove(left, session.session(), branch.now()));
    }

    /** A listed member that has gone from here with so many moves is nowhere. */
    void vanished(ConnectionId id, int moves) {
        remote.moves().left(id, moves);
        remove(List.of(id));
    }

    void heard(HubNews news) {
        if (news instanceof HubNews.Attached attached) {
            remote.attached(attached).ifPresent(difference -> attached(attached, difference));
        } else if (news instanceof HubNews.Listing listing) {
            apply(listing.node(), remote.listing(listing).map(this::searching));
            if (session.isStaying() && listing.members().isEmpty()) {
                idle();
            }
        } else if (news instanceof HubNews.Change change) {
            apply(change.node(), remote.changed(change));
            changed.accept(new RemoteArrivals.Change(arrivals.arrived(change.node(), change.arrived()), false));
        } else if (news instanceof HubNews.Metadata metadata) {
            apply(metadata.node(), remote.metadata(metadata));
        } else if (news instanceof HubNews.Checked checked) {
            if (remote.checked(checked)) {
                told(new RemoteArrivals.Change(false, false), arrivals.count(remote.audience()));
                checked.takeovers().filter(any -> remote.knowsAll()).ifPresent(this::keepOrphans);
            } else {
                voice.attach();
            }
        } else if (news instanceof HubNews.AttachAgain again && again.life() == branch.life()) {
            voice.attach();
        } else if (news instanceof HubNews.OfSession ofSession) {
            session.gate().heard(ofSession);
        }
        if (remote.knowsAll()) {
            endSearch();
        }
        if (remote.hasBranches()) {
            voice.notAlone();
        }
        session.onOtherNodes(remote);
        branch.tally().otherNodes(remote.nodeNames());
        features.each(part -> part.received(news));
        if (waiting && remote.isComplete()) {
            announceEarly();
        }
    }

    /** Nodes are listed one after the other: who is missing from one list may be in the next. */
    private RemoteMembers.Difference searching(RemoteMembers.Difference difference) {
        if (remote.knowsAll()) {
            return difference;
        }
        search(difference.left(), Optional.empty());
        return new RemoteMembers.Difference(difference.joined(), List.of(), difference.metadata());
    }

    private void search(List<ConnectionId> members, Optional<NodeLife> lostWith) {
        if (missing.isEmpty() && !members.isEmpty()) {
            searchedSeconds = 0;
            branch.later(new Searched(), Duration.ofSeconds(1));
        }
        missing.add(members, lostWith);
    }

    /** The rest of the lists may have been lost. */
    void searched() {
        if (++searchedSeconds == SEARCH_SECONDS) {
            endSearch();
            return;
        }
        branch.later(new Searched(), Duration.ofSeconds(1));
        if (!remote.isComplete()) {
            voice.attach();
        }
    }

    /** Who has not turned up is gone. */
    private void endSearch() {
        if (!missing.isEmpty()) {
            branch.timers().cancel(Searched.class);
            remove(unlisted.keep(missing.take(this::lost)));
        }
    }

    /** These members have ended with that node. */
    void lost(NodeLife node, List<ConnectionId> members) {
        branch.node().cluster().lost(node, branch.channel(), session.session(), members);
    }

    private void attached(HubNews.Attached attached, RemoteMembers.Difference difference) {
        voice.attached(attached.audience().isPresent());
        session.adopt(attached.session());
        boolean audience = arrivals.count(remote.audience());
        told(arrivals.remove(unlisted.keep(difference.left()), session.session(), branch.now()), audience);
        boolean others = !attached.others().isEmpty() || !attached.pending().isEmpty();
        // A coordinator that still lists a removed node may mean that one.
        session.heardOfOthers(others, attached.told() && attached.others().stream().noneMatch(remote::isGone));
        if (remote.isInDoubt()) {
            branch.later(new BranchContext.AttachDue(), DOUBT);
        }
    }

    /** The bookkeeping may have been on that node: the next one is to know of this branch soon. */
    void nodeGone(NodeLife life) {
        boolean alone = remote.isEmpty();
        if (remote.isFirstWithout(life, branch.node().cluster().nodeName())) {
            session.standIn();
        }
        if (branch.node().settings().signaling().standby()) {
            awaitTakeover(life, List.of());
        } else {
            search(remote.nodeGone(life), Optional.of(life));
            rememberLost(life);
        }
        if (remote.knowsAll()) {
            endSearch();
        }
        if (session.isStaying()) {
            idle();
        } else if (!alone) {
            voice.check(!remote.hasBranches());
        }
    }

    /** Nobody has been here for a while. Who else is there only the bookkeeping knows: it is asked by attaching again. */
    void idle() {
        if (!session.idle()) {
            return;
        }
        if (session.isShared()) {
            voice.attach();
            awaitNews(DOUBT);
        } else {
            session.decideEnd(false);
        }
    }

    /** The bookkeeping has not answered in time. */
    void unanswered() {
        announceEarly();
        if (session.asksAgain()) {
            voice.attach();
            awaitNews(DOUBT);
        } else {
            session.decideEnd(!remote.isEmpty());
        }
    }

    private void awaitNews(Duration limit) {
        branch.later(new NothingHeard(), limit);
    }

    /** Nobody waits to be announced any longer. */
    void announceEarly() {
        waiting = false;
        for (BranchCommand.Connected member = early.poll(); member != null; member = early.poll()) {
            announce.accept(member);
        }
    }

    /** @param difference empty: something was lost */
    private void apply(NodeLife node, Optional<RemoteMembers.Difference> difference) {
        difference.ifPresentOrElse(each -> {
            each.joined().forEach(member -> found(member.connectionId()));
            boolean audience = arrivals.count(remote.audience()); // first, for events tell how many there are
            told(arrivals.apply(node, each, session.session(), branch.now()), audience);
        }, voice::attach);
    }

    /** @param audience whether it has changed, too: no client is to wait for the next event to know that */
    private void told(RemoteArrivals.Change change, boolean audience) {
        boolean named = remote.takeLatest()
                .filter(passage -> arrivals.passed(passage, session.session(), branch.now())).isPresent();
        if (audience && !named && !change.somebody()) {
            arrivals.recounted(session.session(), branch.now());
        }
        changed.accept(change.or(audience || named));
    }
}

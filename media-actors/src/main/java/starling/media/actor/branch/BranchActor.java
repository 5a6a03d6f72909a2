package starling.media.actor.branch;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import starling.core.id.ChannelId;
import starling.core.id.SessionId;
import starling.core.member.CloseReason;
import starling.core.terms.SignalingSettings;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.FilterRequest;
import starling.media.actor.command.MemberMove;
import starling.media.actor.command.NodeCommand;
import starling.media.actor.command.StreamChange;
import starling.media.actor.elsewhere.Onward;
import starling.media.channel.HubNews;
import starling.media.port.ConnectionEnd;
import starling.media.port.NodeContext;
import starling.media.port.SessionEnd;

/**
 * One channel's members on this node, the channel's branch here: tells each what it should receive and each what happens to
 * the others, wherever they are. Lives from the first member here until nobody has been here for a while.
 *
 * <p>
 * Changes are handed out by a message to itself, so that what waits in the mailbox is merged: fifty joins in a burst are
 * one new list of tracks per member, and one message to the channel's bookkeeping. The list goes out before the notify
 * events of the same burst.
 */
public final class BranchActor extends AbstractBehavior<BranchCommand> {

    private record Flush() implements BranchCommand {}

    private record UpdateDue() implements BranchCommand {}

    private final BranchContext branch;
    private final ChannelMembers members = new ChannelMembers();
    private final ChannelEvents events;
    private final BranchBook book;
    private final BranchVoice voice;
    private final ChannelFilters filters;
    private final BranchModeration moderation;
    private final BranchSession session;
    private final BranchHearing hearing;
    private final SharedBitRate bitRate;
    private final BranchChoices choices;
    private final BranchRecording recording;
    private final BranchSpotlight spotlight;
    private final SenderPlaces places;
    private final BranchMoves moves;
    private boolean flushing;
    private boolean tracksChanged;
    private boolean stopped;

    private BranchActor(ActorContext<BranchCommand> context, TimerScheduler<BranchCommand> timers, NodeContext node,
            BranchRegister register, ActorRef<NodeCommand> parent, ChannelId id, Optional<SessionId> known) {
        super(context);
        this.branch = new BranchContext(node, id, node.random().nextLong(), new SessionTally(node.clocks().instant()),
                context.getSelf(), timers);
        this.events = new ChannelEvents(node, members);
        SignalingSettings signaling = node.settings().signaling();
        this.book = new BranchBook(id, branch.life(), signaling.notifies() ? signaling.notifyAudience() : 0);
        this.filters = new ChannelFilters(id, branch.life(), members);
        this.bitRate = new SharedBitRate(branch, members,
                node.settings().signaling().defaults().sharesVideoBitRate());
        this.moderation = new BranchModeration(branch, members, new ModerationEvents(node, members, events));
        this.session = new BranchSession(branch, register, parent, known, members, filters, moderation, this::enter);
        this.recording = session.recording();
        this.spotlight = session.spotlight();
        this.voice = new BranchVoice(branch, members, book, filters, session);
        this.choices = new BranchChoices(branch, members);
        this.places = new SenderPlaces(node);
        Onward onward = new Onward();
        this.hearing = new BranchHearing(branch, session, voice,
                new RemoteArrivals(id, node.settings().signaling().names(), members, events, session.reports(),
                        recording, places, onward, moderation),
                this::changed, this::announce);
        this.moves = new BranchMoves(branch,
                new BranchParts(members, book, filters, events, places, bitRate, session, voice, hearing), onward);
        session.begin();
        voice.summary();
        voice.armCheck(true);
        hearing.begin();
        armUpdates();
    }

    /**
     * @param parent told when the channel's session may end here
     * @param session the channel's session, if it has one on other nodes
     */
    public static Behavior<BranchCommand> create(NodeContext node, BranchRegister register,
            ActorRef<NodeCommand> parent, ChannelId id, Optional<SessionId> session) {
        return Behaviors.setup(context -> Behaviors
                .withTimers(timers -> new BranchActor(context, timers, node, register, parent, id, session)));
    }

    @Override
    public Receive<BranchCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(BranchCommand.Join.class, this::onJoin)
                .onMessage(BranchCommand.Connected.class, this::onConnected)
                .onMessage(BranchCommand.Leave.class, this::onLeave)
                .onMessage(MemberMove.class, this::onMove)
                .onMessage(BranchMoves.Look.class, this::onMovesLook)
                .onMessage(BranchHearing.Searched.class, this::onSearched)
                .onMessage(BranchCommand.MetadataChanged.class, this::onMetadataChanged)
                .onMessage(BranchCommand.Attach.class, this::onAttach)
                .onMessage(BranchCommand.HubSaid.class, this::onHubSaid)
                .onMessage(BranchCommand.NodeGone.class, this::onNodeGone)
                .onMessage(BranchCommand.Stop.class, this::onStop)
                .onMessage(FilterRequest.class, this::onFilterRequest)
                .onMessage(BranchCommand.Moderate.class, this::onModerate)
                .onMessage(BranchCommand.Chosen.class, this::onChosen)
                .onMessage(BranchChoices.Timer.class, this::onChoicesTimer)
                .onMessage(BranchCommand.Explain.class, this::onExplain)
                .onMessage(Flush.class, this::onFlush)
                .onMessage(UpdateDue.class, this::onUpdateDue)
                .onMessage(BranchSession.IdleElapsed.class, this::onIdleElapsed)
                .onMessage(BranchVoice.CheckDue.class, this::onCheckDue)
                .onMessage(BranchVoice.AudienceDue.class, this::onAudienceDue)
                .onMessage(BranchContext.AttachDue.class, this::onAttachDue)
                .onMessage(BranchHearing.NothingHeard.class, this::onNothingHeard)
                .onMessage(SessionGate.Answered.class, this::onSessionAnswered)
                .onMessage(SessionGate.Retry.class, this::onGateRetry)
                .onMessage(SharedBitRate.Due.class, this::onBitRateDue)
                .onMessage(BranchRecording.Expired.class, this::onRecordingExpired)
                .onMessage(BranchSpotlight.Spoken.class, this::onSpoken)
                .onMessage(BranchSpotlight.Retry.class, this::onSpotlightRetry)
                .onMessage(BranchStreaming.Result.class, this::onStreamResult)
                .onMessage(BranchStreaming.Failed.class, this::onStreamFailed)
                .onSignal(PostStop.class, this::onPostStop)
                .build();
    }

    private Behavior<BranchCommand> onJoin(BranchCommand.Join message) {
        session.join(message);
        return this;
    }

    private void enter(BranchCommand.Join message) {
        filters.joined(message.member());
        ChannelMembers.Entry entry = new ChannelMembers.Entry(message.member(), message.connection(), message.meter());
        members.add(entry);
        moderation.entered(entry);
        session.register();
        message.connection().tell(new ConnectionCommand.Joined(getContext().getSelf(), session.session()));
        flushLater();
    }

    private Behavior<BranchCommand> onConnected(BranchCommand.Connected message) {
        if (!hearing.holds(message)) {
            announce(message);
        }
        return this;
    }

    private void announce(BranchCommand.Connected message) {
        long now = branch.now();
        ChannelMembers.Entry entry = members.announce(message.connection(), message.transport(), now);
        if (entry == null) {
            return;
        }
        tracksChanged |= !entry.member.tracks().isEmpty();
        events.createdHere(entry, session.session(), now);
        moderation.announced(entry);
        session.reports().createdHere(entry, now);
        recording.announced(entry);
        spotlight.announced(entry);
        session.streaming().arrived(entry);
        book.joined(entry, members.announcedSize());
        flushLater();
    }

    private Behavior<BranchCommand> onLeave(BranchCommand.Leave message) {
        if (book.owesArrivals()) {
            voice.changes(); // others know who has just moved here, and hear of his end only from where they know him to be
        }
        if (moves.going().goesOnElsewhere(message.connection())) {
            flushLater();
            return this;
        }
        ChannelMembers.Entry entry = members.remove(message.connection());
        filters.left(message.connection());
        session.gate().left(message.connection());
        if (entry == null) {
            session.leftOutside();
            return this;
        }
        recording.left(message.connection());
        session.streaming().left(message.connection());
        places.forget(message.connection());
        hearing.remote().moves().left(message.connection(), entry.moves());
        book.left(message.connection());
        session.reports().left(entry, message.end(), branch.now());
        if (entry.announced()) {
            tracksChanged |= !entry.member.tracks().isEmpty();
            events.destroyed(entry, session.session(), branch.now());
            flushLater();
        }
        session.idleIfEmpty();
        session.register();
        return this;
    }

    private Behavior<BranchCommand> onMove(MemberMove step) {
        if (moves.take(step)) { // it may say so by changed(), too
            tracksChanged = true;
        }
        flushLater();
        return this;
    }

    private Behavior<BranchCommand> onMovesLook(BranchMoves.Look message) {
        moves.look();
        flushLater();
        return this;
    }

    private Behavior<BranchCommand> onSearched(BranchHearing.Searched message) {
        hearing.searched();
        return this;
    }

    private Behavior<BranchCommand> onMetadataChanged(BranchCommand.MetadataChanged message) {
        members.putMetadata(message.connection(), message.metadata());
        book.metadataChanged(message.connection());
        flushLater();
        return this;
    }

    private Behavior<BranchCommand> onAttach(BranchCommand.Attach message) {
        voice.attach();
        return this;
    }

    private Behavior<BranchCommand> onHubSaid(BranchCommand.HubSaid message) {
        if (message.news() instanceof HubNews.SessionOpen open
                && open.moderated() > moderation.moderated().revision()) {
            voice.attach(); // it was lost on the way, and may keep somebody out
            return this;
        }
        if (message.news() instanceof HubNews.Moderation now && now.life() == branch.life()) {
            moderation.adopt(now.moderated());
            flushLater();
        } else if (message.news() instanceof HubNews.Filters now) {
            filters.adopt(now);
            flushLater();
        } else if (message.news() instanceof HubNews.Recording now) {
            recording.adopt(now);
        } else if (message.news() instanceof HubNews.OfSpotlight now) {
            spotlight.adopt(now);
            flushLater();
        }
        session.streaming().heard(message.news());
        choices.heard(message.news());
        hearing.heard(message.news());
        moves.coming().answer();
        return this;
    }

    private Behavior<BranchCommand> onFilterRequest(FilterRequest request) {
        filters.handle(request);
        flushLater();
        return this;
    }

    private Behavior<BranchCommand> onModerate(BranchCommand.Moderate message) {
        if (message.order().session().equals(session.session())) {
            moderation.execute(message.order(), message.reply());
        } else {
            message.reply().complete(0);
        }
        flushLater();
        return this;
    }

    private Behavior<BranchCommand> onChosen(BranchCommand.Chosen message) {
        choices.chosen(message);
        return this;
    }

    private Behavior<BranchCommand> onChoicesTimer(BranchChoices.Timer message) {
        choices.onTimer(message);
        return this;
    }

    private Behavior<BranchCommand> onExplain(BranchCommand.Explain message) {
        message.reply().complete(filters.expected(choices.all(), branch.now()));
        return this;
    }

    private Behavior<BranchCommand> onNodeGone(BranchCommand.NodeGone message) {
        hearing.nodeGone(message.node());
        if (moves.going().isWaiting()) {
            moves.going().nodeGone(message.node());
            flushLater();
        }
        return this;
    }

    private Behavior<BranchCommand> onFlush(Flush message) {
        moves.going().settle();
        flushing = false;
        filters.withhold(moderation.withheld());
        filters.takeChanged()
                .forEach((entry, blocked) -> entry.actor.tell(new StreamChange.Blocked(blocked)));
        if (tracksChanged) {
            bitRate.sendersChanged();
        }
        members.takeChanged(tracksChanged)
                .forEach(entry -> entry.actor.tell(new ConnectionCommand.PeersChanged(members.wanted(entry))));
        tracksChanged = false;
        moves.coming().tracksTold();
        // First, for who hears of a connection by an event may ask the bookkeeping about it at once.
        voice.changes();
        events.flush(branch.now());
        spotlight.flush();
        choices.flush();
        moves.going().changesTold();
        moderation.confirm(moves.going()::underWay);
        armUpdates();
        return this;
    }

    private Behavior<BranchCommand> onIdleElapsed(BranchSession.IdleElapsed message) {
        hearing.idle();
        return this;
    }

    private Behavior<BranchCommand> onUpdateDue(UpdateDue message) {
        long now = branch.now();
        events.update(session.session(), now);
        session.reports().update(now);
        flushLater();
        return this;
    }

    private Behavior<BranchCommand> onCheckDue(BranchVoice.CheckDue message) {
        voice.check(hearing.isAlone());
        session.gate().check();
        return this;
    }

    private Behavior<BranchCommand> onAudienceDue(BranchVoice.AudienceDue message) {
        voice.changes();
        return this;
    }

    private Behavior<BranchCommand> onAttachDue(BranchContext.AttachDue message) {
        voice.summary();
        return this;
    }

    private Behavior<BranchCommand> onNothingHeard(BranchHearing.NothingHeard message) {
        hearing.unanswered();
        return this;
    }

    private Behavior<BranchCommand> onSessionAnswered(SessionGate.Answered message) {
        session.gate().answered(message.terms());
        return this;
    }

    private Behavior<BranchCommand> onGateRetry(SessionGate.Retry message) {
        session.gate().retry();
        return this;
    }

    private Behavior<BranchCommand> onBitRateDue(SharedBitRate.Due message) {
        bitRate.tell();
        return this;
    }

    private Behavior<BranchCommand> onRecordingExpired(BranchRecording.Expired message) {
        recording.expired();
        return this;
    }

    private Behavior<BranchCommand> onSpoken(BranchSpotlight.Spoken message) {
        spotlight.spoken(message.news());
        return this;
    }

    private Behavior<BranchCommand> onSpotlightRetry(BranchSpotlight.Retry message) {
        spotlight.tellLoops();
        return this;
    }

    private Behavior<BranchCommand> onStreamResult(BranchStreaming.Result message) {
        session.streaming().result(message, hearing.remote().hasBranches());
        return this;
    }

    private Behavior<BranchCommand> onStreamFailed(BranchStreaming.Failed message) {
        session.streaming().failed(message, hearing.remote().hasBranches());
        return this;
    }

    private Behavior<BranchCommand> onStop(BranchCommand.Stop message) {
        stopped = true;
        return Behaviors.stopped();
    }

    /** Also the end after a failure: nobody may stay in a channel that is gone. */
    private Behavior<BranchCommand> onPostStop(PostStop signal) {
        for (ChannelMembers.Entry entry : List.copyOf(members.all())) {
            entry.actor.tell(new ConnectionCommand.Ended(CloseReason.CHANNEL_UNAVAILABLE));
            session.streaming().left(entry.member.connectionId());
            members.remove(entry.member.connectionId());
            session.reports().left(entry, ConnectionEnd.of(CloseReason.CHANNEL_UNAVAILABLE), branch.now());
        }
        SessionEnd end = stopped ? SessionEnd.TERMINATED_API : SessionEnd.SERVER_SHUTDOWN;
        boolean alone = hearing.isAlone() && !moves.going().isWaiting();
        recording.end(session.endsWith(end, alone));
        session.streaming().end(session.endsWith(end, alone));
        places.end();
        moves.coming().end();
        moves.going().end();
        moderation.confirm(Stream::empty);
        spotlight.end();
        session.gate().stop(() -> session.reports().beganTooLate(end));
        branch.node().cluster().tell(book.closed());
        session.over(end, alone);
        return this;
    }

    private void changed(RemoteArrivals.Change change) {
        tracksChanged |= change.tracks();
        if (change.somebody()) {
            spotlight.othersChanged();
            flushLater();
        }
    }

    private void flushLater() {
        if (!flushing) {
            flushing = true;
            getContext().getSelf().tell(new Flush());
        }
    }

    private void armUpdates() {
        long wait = Math.min(events.waitNanos(branch.now()), session.reports().waitNanos(branch.now()));
        if (wait < Long.MAX_VALUE) {
            branch.later(new UpdateDue(), Duration.ofNanos(wait));
        }
    }
}

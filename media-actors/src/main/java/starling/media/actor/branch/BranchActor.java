package starling.media.actor.branch;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.CloseReason;
import starling.core.member.Member;
import starling.core.terms.SignalingSettings;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.MemberMove;
import starling.media.actor.command.NodeCommand;
import starling.media.actor.elsewhere.Onward;
import starling.media.channel.HubNews;
import starling.media.feature.ChannelFeature;
import starling.media.feature.LocalPart;
import starling.media.port.ConnectionEnd;
import starling.media.port.NodeContext;
import starling.media.port.SessionEnd;

/**
 * The local channel: the participants of one channel on this node. It tells each connection what to receive and notifies it about the other participants,
 * wherever they are. It lives from the first participant here until it has been empty for a while. Everything optional is a {@link ChannelFeature}.
 *
 * <p>
 * Changes are sent by a message to itself, so that everything waiting in the mailbox is merged: fifty joins in a burst make one new track list for each
 * connection and one message to the coordinator. The track list goes out before the notify events of the same burst.
 */
public final class BranchActor extends AbstractBehavior<BranchCommand> {

    private record Flush() implements BranchCommand {}

    private record UpdateDue() implements BranchCommand {}

    private final BranchContext branch;
    private final ChannelMembers members = new ChannelMembers();
    private final ChannelEvents events;
    private final ChannelReports reports;
    private final BranchBook book;
    private final LocalFeatures features;
    private final BranchSession session;
    private final BranchVoice voice;
    private final BranchHearing hearing;
    private final SenderPlaces places;
    private final BranchMoves moves;
    private boolean flushing;
    private boolean tracksChanged;
    private boolean stopped;

    private BranchActor(ActorContext<BranchCommand> context, BranchContext branch, List<ChannelFeature> registered,
            BranchRegister register,
            ActorRef<NodeCommand> parent, Optional<SessionId> known) {
        super(context);
        NodeContext node = branch.node();
        ChannelId id = branch.channel();
        SignalingSettings signaling = node.settings().signaling();
        this.branch = branch;
        this.events = new ChannelEvents(node, members);
        this.reports = new ChannelReports(node, id, known.orElseGet(() -> SessionId.random(node.random())), members);
        this.book = new BranchBook(id, branch.life(), signaling.notifies() ? signaling.notifyAudience() : 0);
        this.features = new LocalFeatures(registered, branch, members, events, reports,
                new LocalFeatures.Surroundings() {
                    @Override
                    public boolean hasOtherNodes() {
                        return hearing.remote().hasBranches();
                    }

                    @Override
                    public Stream<Member> migrating() {
                        return moves.going().underWay();
                    }
                });
        this.session = new BranchSession(branch, register, parent, known.isPresent(), members, reports, features,
                this::enter);
        PendingParticipants pending = new PendingParticipants(() -> register.pending(id), members);
        this.voice = new BranchVoice(branch, members, book, features, session, pending);
        this.places = new SenderPlaces(node);
        Onward onward = new Onward();
        this.hearing = new BranchHearing(branch, session, voice, features, pending, register.lostParticipants(),
                new UnlistedSenders(branch, members),
                new RemoteArrivals(id, signaling.names(), members, events, reports, features, places, onward),
                this::changed, this::announce);
        this.moves = new BranchMoves(branch,
                new BranchParts(members, book, features, events, places, session, voice, hearing, pending), onward);
        session.begin();
        // The first summary ends the coordinator's wait for this node, so it must already have the restored state.
        register.takeover(id).ifPresent(moves.copies()::restore);
        voice.armCheck(true);
        if (session.isProvisional() && register.hasTakeoverBacklog()) {
            voice.defer();
        } else {
            voice.summary();
        }
        hearing.begin();
        armUpdates();
    }

    /**
     * @param parent notified when the channel's session may end here
     * @param session the channel's session, if it has one on other nodes
     */
    public static Behavior<BranchCommand> create(NodeContext node, List<ChannelFeature> features,
            BranchRegister register, ActorRef<NodeCommand> parent,
            ChannelId id, Optional<SessionId> session) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new BranchActor(context,
                new BranchContext(node, id, node.random().nextLong(), new SessionTally(node.clocks().instant()),
                        context.getSelf(), timers),
                features, register,
                parent, session)));
    }

    @Override
    public Receive<BranchCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(BranchCommand.Join.class, run(session::join))
                .onMessage(BranchCommand.Connected.class, run(this::onConnected))
                .onMessage(BranchCommand.Leave.class, run(this::onLeave))
                .onMessage(BranchCommand.MetadataChanged.class, run(this::onMetadataChanged))
                .onMessage(BranchCommand.Attach.class, run(message -> voice.attach()))
                .onMessage(BranchCommand.HubSaid.class, run(message -> onCoordinatorMessage(message.news())))
                .onMessage(BranchCommand.NodeGone.class, run(this::onNodeGone))
                .onMessage(BranchCommand.Ask.class, run(this::onAsk))
                .onMessage(BranchCommand.Stop.class, this::onStop)
                .onMessage(MemberMove.class, run(this::onMove))
                .onMessage(BranchCommand.Checkpoint.class,
                        run(message -> moves.copies().checkpoint(message, moves.going())))
                .onMessage(BranchCommand.StandbyReleased.class,
                        run(message -> moves.copies().released(message)))
                .onMessage(BranchHearing.OrphansDue.class, run(message -> hearing.checkOrphans()))
                .onMessage(UnlistedSenders.CheckDue.class, run(message -> hearing.checkUnlisted()))
                .onMessage(BranchCommand.Ordered.class, run(hearing::ordered))
                .onMessage(Flush.class, run(message -> flush()))
                .onMessage(UpdateDue.class, run(message -> update()))
                .onMessage(LocalFeatures.Task.class, run(message -> message.task().run()))
                .onMessage(BranchMoves.Look.class, run(message -> checkMoves()))
                .onMessage(BranchHearing.Searched.class, run(message -> hearing.searched()))
                .onMessage(BranchHearing.NothingHeard.class, run(message -> hearing.unanswered()))
                .onMessage(BranchSession.IdleElapsed.class, run(message -> hearing.idle()))
                .onMessage(BranchVoice.CheckDue.class, run(message -> check()))
                .onMessage(BranchVoice.AudienceDue.class, run(message -> voice.changes()))
                .onMessage(BranchContext.AttachDue.class, run(message -> voice.summary()))
                .onMessage(SessionGate.Answered.class, run(message -> session.gate().answered(message.terms())))
                .onMessage(SessionGate.Retry.class, run(message -> session.gate().retry()))
                .onMessage(BranchCommand.ToFeatures.class,
                        run(message -> features.each(part -> part.received(message))))
                .onSignal(PostStop.class, this::onPostStop)
                .build();
    }

    private <M> akka.japi.function.Function<M, Behavior<BranchCommand>> run(Consumer<M> handler) {
        return message -> {
            handler.accept(message);
            return this;
        };
    }

    private void enter(BranchCommand.Join message) {
        ChannelMembers.Entry entry = new ChannelMembers.Entry(message.member(), message.connection(), message.meter());
        members.add(entry);
        features.each(part -> part.entered(entry));
        session.register();
        entry.send(new ConnectionCommand.Joined(getContext().getSelf(), session.session()));
        flushLater();
    }

    private void onConnected(BranchCommand.Connected message) {
        if (!hearing.holds(message)) {
            announce(message);
        }
    }

    private void announce(BranchCommand.Connected message) {
        long now = branch.now();
        ChannelMembers.Entry entry = members.announce(message.connection(), message.transport(), now);
        if (entry == null) {
            return;
        }
        tracksChanged |= !entry.member.tracks().isEmpty();
        events.createdHere(entry, session.session(), now);
        features.each(part -> part.announced(entry));
        reports.createdHere(entry, now);
        features.each(part -> part.connected(entry));
        book.joined(entry, members.announcedSize());
        flushLater();
    }

    private void onLeave(BranchCommand.Leave message) {
        ConnectionId id = message.connection();
        if (book.owesArrivals()) {
            voice.changes(); // other nodes accept the end of a migrated participant only from the node where they know it to be
        }
        if (moves.going().goesOnElsewhere(id)) {
            flushLater();
            return;
        }
        ChannelMembers.Entry entry = members.remove(id);
        session.gate().left(id);
        if (entry == null) {
            session.leftOutside();
            return;
        }
        features.each(part -> part.left(id));
        places.forget(id);
        hearing.remote().moves().left(id, entry.moves());
        book.left(id);
        reports.left(entry, message.end(), branch.now());
        if (entry.announced()) {
            tracksChanged |= !entry.member.tracks().isEmpty();
            events.destroyed(entry, session.session(), branch.now());
            flushLater();
        }
        session.idleIfEmpty();
        session.register();
    }

    private void onMove(MemberMove step) {
        if (moves.take(step)) { // not |=, because the step may set the flag through changed()
            tracksChanged = true;
        }
        flushLater();
    }

    private void checkMoves() {
        moves.look();
        flushLater();
    }

    private void onMetadataChanged(BranchCommand.MetadataChanged message) {
        members.putMetadata(message.connection(), message.metadata());
        book.metadataChanged(message.connection());
        moves.copies().changed(message.connection());
        flushLater();
    }

    private void onCoordinatorMessage(HubNews news) {
        if (news instanceof HubNews.SessionOpen open && open.moderated() > features.admissionRevision()) {
            voice.attach(); // a state that may keep a client out was lost
            return;
        }
        if (features.replicate(news) || news instanceof HubNews.Teller) { // checkpoints depend on both
            flushLater();
        }
        hearing.heard(news);
        moves.coming().answer();
    }

    private void onAsk(BranchCommand.Ask<?, ?> ask) {
        features.answer(ask);
        flushLater();
    }

    private void onNodeGone(BranchCommand.NodeGone message) {
        hearing.nodeGone(message.node());
        features.each(part -> part.received(message));
        if (moves.going().isWaiting()) {
            moves.going().nodeGone(message.node());
            flushLater();
        }
    }

    private void flush() {
        moves.going().settle();
        flushing = false;
        features.each(part -> part.beforeFlush(tracksChanged));
        members.takeChanged(tracksChanged)
                .forEach(entry -> entry.send(new ConnectionCommand.PeersChanged(entry.tracks())));
        tracksChanged = false;
        moves.coming().tracksTold();
        // The coordinator first: a client that learns of a connection by an event may ask about it at once.
        voice.changes();
        events.flush(branch.now());
        features.each(LocalPart::afterFlush);
        moves.going().changesTold();
        moves.copies().afterFlush();
        armUpdates();
    }

    private void update() {
        long now = branch.now();
        events.update(session.session(), now);
        reports.update(now);
        flushLater();
    }

    private void check() {
        voice.check(!hearing.remote().hasBranches());
        session.gate().check();
    }

    private Behavior<BranchCommand> onStop(BranchCommand.Stop message) {
        stopped = true;
        return Behaviors.stopped();
    }

    /** Also runs after a failure: no connection may stay in a channel that is gone. */
    private Behavior<BranchCommand> onPostStop(PostStop signal) {
        for (ChannelMembers.Entry entry : List.copyOf(members.all())) {
            entry.send(new ConnectionCommand.Ended(CloseReason.CHANNEL_UNAVAILABLE));
            members.remove(entry.id());
            reports.left(entry, ConnectionEnd.of(CloseReason.CHANNEL_UNAVAILABLE), branch.now());
        }
        SessionEnd end = stopped ? SessionEnd.TERMINATED_API : SessionEnd.SERVER_SHUTDOWN;
        boolean alone = hearing.isAlone() && !moves.going().isWaiting();
        features.each(part -> part.closed(session.endsWith(end, alone)));
        places.end();
        moves.coming().end();
        moves.going().end();
        session.gate().stop(() -> reports.beganTooLate(end));
        branch.node().cluster().tell(book.closed());
        session.over(end, alone);
        return this;
    }

    private void changed(RemoteArrivals.Change change) {
        tracksChanged |= change.tracks();
        if (change.somebody()) {
            features.each(LocalPart::othersChanged);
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
        long wait = Math.min(events.waitNanos(branch.now()), reports.waitNanos(branch.now()));
        if (wait < Long.MAX_VALUE) {
            branch.later(new UpdateDue(), Duration.ofNanos(wait));
        }
    }
}

package starling.media.actor.branch;

import static java.util.Objects.requireNonNull;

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
import starling.media.actor.command.Takeovers;
import starling.media.actor.roster.CoordinatorStream;
import starling.media.actor.roster.Effect;
import starling.media.actor.roster.Roster;
import starling.media.channel.HubNews;
import starling.media.feature.ChannelFeature;
import starling.media.feature.LocalPart;
import starling.media.port.ConnectionEnd;
import starling.media.port.NodeContext;
import starling.media.port.SessionEnd;

/**
 * The local channel: the participants of one channel on this node. It tells each connection what to receive and notifies it about the other participants,
 * wherever they are. The {@link Roster} decides who is where, and {@link #onEffect} carries that out. The actor lives from the first participant here until it
 * has been empty for a while. Everything optional is a {@link ChannelFeature}.
 *
 * <p>
 * Changes are sent by a message to itself, so that everything waiting in the mailbox is merged: fifty joins in a burst make one new track list for each
 * connection and one message to the coordinator. The track list goes out before the notify events of the same burst.
 */
public final class BranchActor extends AbstractBehavior<BranchCommand> {

    private record Flush() implements BranchCommand {}

    private record UpdateDue() implements BranchCommand {}

    private record RosterDue() implements BranchCommand {}

    private final BranchContext branch;
    private final Roster roster;
    private final CoordinatorStream stream = new CoordinatorStream();
    private final ChannelMembers members = new ChannelMembers();
    private final ChannelEvents events;
    private final ChannelReports reports;
    private final BranchBook book;
    private final LocalFeatures features;
    private final BranchSession session;
    private final CoordinatorLink link;
    private final Presence presence;
    private final ClusterUpdates updates;
    private final Migrations migrations;
    private final ChannelCopies copies;
    private boolean flushing;
    private boolean stopped;

    private BranchActor(ActorContext<BranchCommand> context, TimerScheduler<BranchCommand> timers, Parent parent,
            ChannelId id, Optional<SessionId> known) {
        super(context);
        NodeContext node = parent.node();
        SignalingSettings signaling = node.settings().signaling();
        branch = new BranchContext(node, id, node.random().nextLong(), new SessionTally(node.clocks().instant()),
                context.getSelf(), timers, parent.takeovers(), parent.lost(), this::flushLater);
        roster = new Roster(branch::now, node.media()::isArriving, this::onEffect);
        events = new ChannelEvents(node, members);
        reports = new ChannelReports(node, id, known.orElseGet(() -> SessionId.random(node.random())), members);
        book = new BranchBook(id, branch.life(), signaling.notifies() ? signaling.notifyAudience() : 0, members);
        features = new LocalFeatures(parent.features(), branch, members, events, reports, this::hasOtherNodes,
                this::migrating);
        session = new BranchSession(branch, parent.table(), parent.actor(), known.isPresent(), members, reports,
                features, roster, this::enter);
        link = new CoordinatorLink(branch, roster, stream, members, book, features, session);
        presence = new Presence(branch, roster, stream.audience(), members, book, events, reports, features,
                known.isPresent());
        updates = new ClusterUpdates(branch, roster, stream, members, session, link, presence);
        migrations = new Migrations(branch, roster, stream, members, book, events, features, session, link, presence);
        copies = new ChannelCopies(branch, members, features, session, link);
        start();
    }

    /**
     * What all local channels of a node share.
     *
     * @param actor notified when a channel's session may end here
     */
    public record Parent(NodeContext node, ActorRef<NodeCommand> actor, List<ChannelFeature> features,
            ChannelTable table, Takeovers takeovers, LostParticipants lost) {}

    /** @param session the channel's session, if it has one on other nodes */
    public static Behavior<BranchCommand> create(Parent parent, ChannelId id, Optional<SessionId> session) {
        return Behaviors
                .setup(context -> Behaviors
                        .withTimers(timers -> new BranchActor(context, timers, parent, id, session)));
    }

    private void start() {
        session.begin();
        // The first summary ends the coordinator's wait for this node, so it must already have the restored state.
        branch.takeovers().takeover(branch.channel()).ifPresent(takeover -> copies.restore(takeover, updates));
        presence.afterMessage();
        link.scheduleCheck(true);
        if (session.isProvisional() && branch.takeovers().queue().hasTakeoverBacklog()) {
            link.defer();
        } else {
            link.sendSummary();
        }
        if (session.isShared()) {
            branch.later(new CoordinatorLink.Unanswered(), Presence.FIRST_LISTINGS);
        }
        armUpdates();
    }

    @Override
    public Receive<BranchCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(BranchCommand.Join.class, run(session::join))
                .onMessage(BranchCommand.Connected.class, run(presence::announce))
                .onMessage(BranchCommand.Leave.class, run(this::onLeave))
                .onMessage(BranchCommand.MetadataChanged.class, run(this::onMetadataChanged))
                .onMessage(BranchCommand.Attach.class, run(message -> link.attach()))
                .onMessage(BranchCommand.HubSaid.class, run(message -> onCoordinatorMessage(message.news())))
                .onMessage(BranchCommand.NodeGone.class, run(this::onNodeGone))
                .onMessage(BranchCommand.Ask.class, run(this::onAsk))
                .onMessage(BranchCommand.Stop.class, this::onStop)
                .onMessage(MemberMove.class, run(this::onMove))
                .onMessage(BranchCommand.Checkpoint.class, run(this::onCheckpoint))
                .onMessage(BranchCommand.StandbyReleased.class, run(copies::released))
                .onMessage(BranchCommand.Ordered.class, run(message -> updates.onOrder(message.order())))
                .onMessage(Flush.class, run(message -> flush()))
                .onMessage(UpdateDue.class, run(message -> update()))
                .onMessage(RosterDue.class, run(message -> roster.expire(link.pendingHere())))
                .onMessage(LocalFeatures.Task.class, run(message -> message.task().run()))
                .onMessage(LocalFeatures.Reconsider.class, run(message -> session.gate().reconsider()))
                .onMessage(BranchSession.IdleElapsed.class, run(message -> link.askToEnd()))
                .onMessage(CoordinatorLink.Unanswered.class, run(message -> onUnanswered()))
                .onMessage(CoordinatorLink.PollDue.class, run(message -> poll()))
                .onMessage(CoordinatorLink.Turn.class, run(message -> link.onTurn()))
                .onMessage(CoordinatorLink.CheckDue.class, run(message -> check()))
                .onMessage(CoordinatorLink.AudienceDue.class, run(message -> link.sendChanges()))
                .onMessage(BranchContext.AttachDue.class, run(message -> link.sendSummary()))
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
            presence.afterMessage();
            return this;
        };
    }

    private void onEffect(Effect effect) {
        if (effect instanceof Effect.Located located) {
            presence.locatedElsewhere(located.participant(), located.node());
        } else if (effect instanceof Effect.Left left) {
            presence.leftElsewhere(left.id());
        } else if (effect instanceof Effect.Lost lost) {
            presence.lost(lost.id(), lost.node());
        } else if (effect instanceof Effect.Stayed stayed) {
            features.each(part -> part.stayed(stayed.id()));
            flushLater();
        } else if (effect instanceof Effect.Released released) {
            migrations.release(released.id());
            flushLater();
        } else if (effect instanceof Effect.Refused refused) {
            migrations.refuse(refused.arrival().connection());
        } else if (effect instanceof Effect.Attach) {
            link.attach();
        } else if (effect instanceof Effect.Wake wake) {
            branch.later(new RosterDue(), wake.delay());
        }
    }

    private void enter(BranchCommand.Join message) {
        ChannelMembers.Entry entry = new ChannelMembers.Entry(message.member(), message.connection(), message.meter());
        roster.join(entry.id());
        members.add(entry);
        features.each(part -> part.entered(entry));
        session.register();
        entry.send(new ConnectionCommand.Joined(getContext().getSelf(), session.session()));
        flushLater();
    }

    private void onLeave(BranchCommand.Leave message) {
        ConnectionId id = message.connection();
        if (book.owesArrivals()) {
            link.sendChanges(); // other nodes accept the end of a migrated participant only from the node where they know it to be
        }
        Optional<Roster.Location> successor = roster.successor(id);
        if (successor.isPresent()) { // that node reports the end
            migrations.depart(id, successor.get(), requireNonNull(members.here(id)).transport());
            return;
        }
        ChannelMembers.Entry entry = members.remove(id);
        session.gate().left(id);
        if (entry == null) {
            session.leftOutside();
            return;
        }
        presence.leftHere(entry, message.end());
        session.idleIfEmpty();
        session.register();
    }

    private void onMove(MemberMove step) {
        link.onMigrationStep();
        boolean restored = step instanceof MemberMove.Expect expect
                && expect.takeover().filter(takeover -> copies.restore(takeover, updates)).isPresent();
        migrations.onStep(step);
        if (restored) {
            roster.unaccepted().forEach(migrations::answer);
            link.sendSummary();
        }
        flushLater();
    }

    private void onCheckpoint(BranchCommand.Checkpoint message) {
        if (flushing) {
            flush(); // the connection's media must obey the rules that its checkpoint names
        }
        copies.checkpoint(message, migrations);
    }

    private void onUnanswered() {
        presence.announceHeld();
        link.onUnanswered();
    }

    private void poll() {
        roster.unaccepted().forEach(migrations::answer);
        link.poll();
        flushLater();
    }

    private void onMetadataChanged(BranchCommand.MetadataChanged message) {
        members.putMetadata(message.connection(), message.metadata());
        book.metadataChanged(message.connection());
        copies.changed(message.connection());
        flushLater();
    }

    private void onCoordinatorMessage(HubNews news) {
        if (news instanceof HubNews.SessionOpen open && open.moderated() > features.admissionRevision()) {
            link.attach(); // a state that may keep a client out was lost
            return;
        }
        if (features.replicate(news) || news instanceof HubNews.Teller) { // checkpoints depend on both
            flushLater();
        }
        updates.onMessage(news);
        presence.afterMessage();
        features.each(part -> part.received(news));
        if (stream.isComplete()) {
            presence.announceHeld();
        }
        roster.unaccepted().forEach(migrations::answer);
    }

    private void onAsk(BranchCommand.Ask<?, ?> ask) {
        features.answer(ask);
        flushLater();
    }

    private void onNodeGone(BranchCommand.NodeGone message) {
        updates.onNodeRemoved(message.node());
        presence.afterMessage();
        features.each(part -> part.received(message));
    }

    private void flush() {
        flushing = false;
        features.each(part -> part.beforeFlush(members.tracksChanged()));
        members.takeChanged()
                .forEach(entry -> entry.send(new ConnectionCommand.PeersChanged(entry.tracks())));
        migrations.afterTracks();
        // The coordinator first: a client that learns of a connection by an event may ask about it at once.
        link.sendChanges();
        events.flush(branch.now());
        features.each(LocalPart::afterFlush);
        migrations.afterChanges();
        copies.afterFlush();
        armUpdates();
    }

    private void update() {
        long now = branch.now();
        events.update(session.session(), now);
        reports.update(now);
        flushLater();
    }

    private void check() {
        link.sendCheck();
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
        boolean alone = link.isAlone() && !roster.has(Roster.State.LEAVING);
        features.each(part -> part.closed(session.endsWith(end, alone)));
        link.endJob();
        presence.close();
        migrations.close();
        session.gate().stop(() -> reports.beganTooLate(end));
        branch.node().cluster().tell(book.closed());
        session.over(end, alone);
        return this;
    }

    private boolean hasOtherNodes() {
        return link.hasOtherNodes();
    }

    private Stream<Member> migrating() {
        return migrations.underWay();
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

package starling.cluster.channel;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import starling.cluster.journal.LostSession;
import starling.cluster.membership.ClusterContext;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.NodeRef;
import starling.cluster.node.ClusterMessage;
import starling.cluster.node.ProtocolLevel;
import starling.cluster.node.TaggedMessage;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.ChannelCounts;
import starling.core.member.CloseReason;
import starling.core.member.FilterChange;
import starling.core.member.RecordingChange;
import starling.core.member.SessionTerms;
import starling.core.rights.ModerationChange;
import starling.core.spotlight.SpotlightChange;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;

/**
 * The bookkeeping of one channel in the cluster: which nodes have a part of it, a branch, and where the next client goes.
 * Hears from each branch who came and went there, and passes it on to the others. All of it is soft state: a new one, which
 * may follow one that died with its node, first lets every member say what it has.
 */
public final class ChannelActor extends AbstractBehavior<ChannelActor.Command> {
    public static final EntityTypeKey<Command> KEY = EntityTypeKey.create(Command.class, "channel");

    /** A branch that has said nothing for so long is asked whether it still is one: branches speak once a minute. */
    static final Duration VERIFICATION = Duration.ofSeconds(90);
    /** The same if there are several, which speak every 15 s. The others wait for its end, and it may not know of them. */
    private static final Duration SHARED_VERIFICATION = Duration.ofSeconds(20);
    private static final Duration TICK = Duration.ofMillis(250);
    /** So long it is new: a node that has just joined may not know of all others yet. */
    private static final Duration YOUTH = Duration.ofSeconds(10);
    /** So often a new one looks for members it did not know of when it began, and one on several nodes whether all are there. */
    private static final Duration YOUNG_LOOK = Duration.ofSeconds(1);
    private static final Duration LOOK = Duration.ofSeconds(5);

    /** Everything this actor understands. */
    public sealed interface Command {}

    /**
     * Which node serves the client?
     *
     * @param contacted the node the client is connected to
     * @param redirected whether another node sent the client there
     * @param gathered whether it goes where the channel's clients gather, even if any node may serve it
     */
    public record Place(NodeRef contacted, boolean redirected, boolean gathered,
            ActorRef<PlaceReply> replyTo) implements Command, ClusterMessage {}

    /**
     * Which node would serve the client, which is still a stranger? It is to leave nothing behind: a channel that is not in use
     * does not go on for it.
     */
    public record Find(ChannelId channel, NodeRef contacted, boolean redirected,
            ActorRef<PlaceReply> replyTo) implements Command, ClusterMessage {}

    /**
     * The branch on this node tells something.
     *
     * @param awaitsRemoval whether a summary may lack pending takeovers, because the node has not seen a removal yet. It then answers no roll call
     */
    public record BranchSays(NodeRef node, BranchNews news,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean awaitsRemoval) implements Command, ClusterMessage {
        public BranchSays(NodeRef node, BranchNews news) {
            this(node, news, false);
        }

        @Override
        public ProtocolLevel needs() {
            return news instanceof BranchNews.Activity
                    ? ProtocolLevel.TAKEOVERS
                    : news instanceof BranchNews.State ? ProtocolLevel.EPOCHS : ProtocolLevel.BASIC;
        }
    }

    /** The answer to {@link BranchesActor.FindBranch} of a node without one; a branch sends its summary instead. */
    public record NoBranch(NodeRef node) implements Command, ClusterMessage {}

    /** Carries a {@link CoordinatorRequest}. {@link RequestMessages} converts them. */
    sealed interface Change extends Command, ClusterMessage {}

    /** @param tag of its {@link ChannelFeature.RequestType} */
    public record Request(String tag, String json, ActorRef<Answer> replyTo) implements Change, TaggedMessage {}

    /** @param json empty if the channel does not exist */
    public record Answer(Optional<String> json) implements TaggedMessage {}

    /** This and the next four are the released forms of {@link Request}. Their class names are wire format. */
    public record ChangeFilters(NodeRef contacted, FilterChange change,
            ActorRef<FiltersChanged> replyTo) implements Change {}

    public record ChangeRecording(NodeRef contacted, RecordingChange change,
            ActorRef<RecordingChanged> replyTo) implements Change {}

    public record ChangeStreaming(NodeRef contacted, boolean on,
            ActorRef<StreamingChanged> replyTo) implements Change {}

    public record ChangeModeration(ModerationChange change, ActorRef<ModerationChanged> replyTo) implements Change {}

    public record ChangeSpotlight(NodeRef contacted, SpotlightChange change,
            ActorRef<SpotlightChanged> replyTo) implements Change {}

    /** Nothing more will come: sent by the shard when it is asked to let this entity go. */
    public record Stop() implements Command, ClusterMessage {}

    private record Tick() implements Command {}

    /** The branches are to hear of the audience of others. */
    private record AudienceDue() implements Command {}

    private record FeaturesDue() implements Command {}

    /** The answer to {@link Place}. */
    public sealed interface PlaceReply extends ClusterMessage {}

    /**
     * @param node that serves the client
     * @param signalingUrl its {@code cluster_signaling_url}
     * @param session the channel's, if it has one
     * @param counts its announced connections, as far as the branches have told
     */
    public record Placed(NodeRef node, String signalingUrl, Optional<SessionId> session,
            ChannelCounts counts) implements PlaceReply {}

    /** Nowhere at this moment. */
    public record Refused(CloseReason reason) implements PlaceReply {}

    private final TimerScheduler<Command> timers;
    private final ChannelId id;
    private final ClusterView view;
    private final ChannelsHere here;
    private final ActorRef<ClusterSharding.ShardCommand> shard;
    private final LongSupplier nanoClock;
    private final ChannelBook book = new ChannelBook();
    private final ChannelHome home;
    private final RollCall roll;
    private final PlaceQueue waiting;
    private final Changes<Change> changes = new Changes<>(this::change);
    private final PendingReplies replies;
    private final BranchMail mail;
    private final BranchStreams streams;
    private final AudienceDesk audience;
    private final SessionDesk desk;
    private final CoordinatorFeatures features;
    private final long youngUntilNanos;
    private long tickNanos;

    private ChannelActor(ActorContext<Command> context, TimerScheduler<Command> timers, ChannelId id,
            ClusterContext cluster, ChannelsHere here, ActorRef<ClusterSharding.ShardCommand> shard) {
        super(context);
        this.timers = timers;
        this.id = id;
        this.view = cluster.view();
        this.here = here;
        this.mail = new BranchMail(context.getSelf(), id, cluster);
        this.replies = new PendingReplies(id, book, cluster);
        this.shard = shard;
        this.nanoClock = cluster.clocks().monotonic();
        this.streams = new BranchStreams(book, mail::tell, view::relays, cluster.random());
        this.audience = new AudienceDesk(streams, book.moving(), nanoClock);
        this.desk = new SessionDesk(book, this::tellOfSession, view::relays, cluster.random());
        this.home = new ChannelHome(book, view, nanoClock, cluster.random());
        this.roll = new RollCall(view, nanoClock.getAsLong());
        this.features = new CoordinatorFeatures(here.features(), here.settings(),
                new CoordinatorFeatures.Context(book, desk, mail::tell, home::session, () -> !roll.isOpen(),
                        nanoClock));
        this.waiting = new PlaceQueue(nanoClock);
        this.youngUntilNanos = nanoClock.getAsLong() + YOUTH.toNanos();
        here.keeps(id, true);
        roll.missing().forEach(mail::ask);
        answerWaiting();
    }

    public static Behavior<Command> create(ChannelId id, ClusterContext cluster, ChannelsHere here,
            ActorRef<ClusterSharding.ShardCommand> shard) {
        return Behaviors.setup(context -> Behaviors
                .withTimers(timers -> new ChannelActor(context, timers, id, cluster, here, shard)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Place.class, this::onPlace)
                .onMessage(Find.class, this::onFind)
                .onMessage(BranchSays.class, this::onBranchSays)
                .onMessage(NoBranch.class, this::onNoBranch)
                .onMessage(Change.class, this::onChange)
                .onMessage(FeaturesDue.class, this::onFeaturesDue)
                .onMessage(AudienceDue.class, this::onAudienceDue)
                .onMessage(Tick.class, this::onTick)
                .onMessage(Stop.class, this::onStop)
                .onSignal(PostStop.class, this::onPostStop)
                .build();
    }

    private Behavior<Command> onPlace(Place message) {
        return place(message, false);
    }

    private Behavior<Command> onFind(Find message) {
        return place(new Place(message.contacted(), message.redirected(), false, message.replyTo()), true);
    }

    private Behavior<Command> place(Place request, boolean stranger) {
        if (waiting.add(request, stranger)) {
            answerWaiting();
        }
        return this;
    }

    private Behavior<Command> onBranchSays(BranchSays message) {
        NodeRef node = message.node();
        BranchNews news = message.news();
        long now = now();
        if (news instanceof BranchNews.Summary summary && !features.hasStatesOf(node, summary)) {
            mail.tell(node, new HubNews.AttachAgain(summary.life())); // what is decided next would count as older than what was
        } else if (news instanceof BranchNews.Summary summary) {
            Optional<NodeRef> predecessor = book.predecessor(node);
            switch (book.attach(node, summary, now)) {
                case COMPLETE -> {
                    predecessor.ifPresent(this::replaced);
                    attached(node, !message.awaitsRemoval(), now);
                    audience.changed(); // of the branch that was there before, perhaps
                    audience.heard(node, summary.audience());
                }
                case BROKEN -> mail.tell(node, new HubNews.AttachAgain(summary.life()));
                case PARTIAL -> {
                    // the rest is on its way
                }
            }
        } else if (news instanceof BranchNews.Change change) {
            if (book.change(node, change, now)) {
                streams.change(node, change);
                desk.arrived(node, change.arrived());
                home.changed(!change.arrived().isEmpty());
                audience.heard(node, change.audience());
            } else {
                mail.tell(node, new HubNews.AttachAgain(change.life()));
            }
        } else if (news instanceof BranchNews.Metadata metadata) {
            if (book.metadata(node, metadata, now)) {
                streams.metadata(node, metadata.connection(), metadata.metadata());
            } else {
                mail.tell(node, new HubNews.AttachAgain(metadata.life()));
            }
        } else if (news instanceof BranchNews.Check check) {
            if (book.check(node, check, now)) {
                audience.heard(node, check.audience());
                home.changed(false);
                if (!check.brief()) {
                    checked(node);
                }
            } else {
                mail.tell(node, new HubNews.AttachAgain(check.life()));
            }
        } else if (news instanceof BranchNews.Closed closed && book.close(node, closed.life()).isPresent()) {
            closed(node);
        } else if (news instanceof BranchNews.OfSession ofSession && book.branch(node)
                .filter(held -> held.life() == ofSession.life()).isPresent()) {
            home.session(desk.heard(node, ofSession, !roll.isOpen(), roll.isSettled(), home.session()));
            checkReports();
        }
        features.received(node, news);
        armFeatures();
        armAudience();
        return this;
    }

    /** What the branch knows agrees. It may have asked because a node is gone. */
    private void checked(NodeRef node) {
        removeGone(other -> !other.equals(node) && view.table().byRef(other).isEmpty());
        streams.checked(node, roll.knowsTakeovers());
        book.branch(node).ifPresent(features::resend);
        settle();
    }

    private Behavior<Command> onAudienceDue(AudienceDue message) {
        audience.tell();
        armAudience(); // a viewer that was taken over is missing from the count until its migration times out
        return this;
    }

    private void audienceChanged() {
        audience.changed();
        armAudience();
    }

    private void armAudience() {
        long wait = audience.waitNanos();
        if (wait < Long.MAX_VALUE && !timers.isTimerActive(AudienceDue.class)) {
            timers.startSingleTimer(AudienceDue.class, new AudienceDue(), Duration.ofNanos(wait));
        }
    }

    /** A local channel must admit nobody before it has the state that decides who may enter. */
    private void tellOfSession(NodeRef node, HubNews news) {
        mail.tell(node, news instanceof HubNews.SessionOpen open
                ? new HubNews.SessionOpen(open.life(), open.session(), open.terms(), features.admissionRevision())
                : news);
    }

    private void settle() {
        home.session(home.session().map(session -> desk.settle(roll.isSettled(), session)));
    }

    private Behavior<Command> onNoBranch(NoBranch message) {
        if (book.close(message.node()).isPresent()) {
            closed(message.node());
        }
        roll.answered(message.node());
        answerWaiting();
        return this;
    }

    private Behavior<Command> onChange(Change message) {
        removeGone();
        changes.add(message, roll.isSettled());
        armFeatures();
        return this;
    }

    private void checkReports() {
        if (roll.settle(desk::hasAllReports, now())) {
            settle();
            changes.settle();
            armFeatures();
        }
    }

    /** All branches are known. */
    private void change(Change message) {
        Optional<SessionTerms> before = desk.terms();
        long revisions = features.revisions();
        Runnable reply = RequestMessages.answer(message, features, here);
        boolean termsChanged = !desk.terms().equals(before);
        if (termsChanged) {
            settle();
        }
        // The caller delivers moderation itself, also to standbys, and needs the reply for that.
        if (message instanceof ChangeModeration) {
            reply.run();
        } else {
            replies.add(reply, termsChanged || features.revisions() != revisions);
        }
    }

    private Behavior<Command> onFeaturesDue(FeaturesDue message) {
        features.onTimer();
        armFeatures();
        return this;
    }

    private void armFeatures() {
        long wait = features.waitNanos();
        if (wait < Long.MAX_VALUE) {
            timers.startSingleTimer(FeaturesDue.class, new FeaturesDue(), Duration.ofNanos(wait));
        }
    }

    private Behavior<Command> onTick(Tick message) {
        long now = now();
        removeGone();
        if (roll.isSettled() && waiting.isEmpty() && book.isEmpty() && home.claimNanos() <= 0) {
            shard.tell(new ClusterSharding.Passivate<>(getContext().getSelf()));
            return this;
        }
        if (roll.isOpen() || young()) {
            if (!roll.isOpen() || roll.pollRepeat(now)) {
                roll.missing().forEach(mail::ask);
            }
        } else {
            // Branches that are not told of each other speak once a minute.
            boolean shared = book.branches().stream().filter(held -> view.relays(held.node())).count() > 1;
            book.branches().stream()
                    .filter(held -> now - held.heardNanos() >= (shared ? SHARED_VERIFICATION : VERIFICATION).toNanos())
                    .forEach(held -> view.table().byRef(held.node()).ifPresent(mail::ask));
        }
        answerWaiting();
        return this;
    }

    private Behavior<Command> onStop(Stop message) {
        waiting.refuseAll();
        return Behaviors.stopped();
    }

    private Behavior<Command> onPostStop(PostStop signal) {
        here.keeps(id, false);
        return this;
    }

    /** While somebody waits: soon; else when the claim ends, or a node may be gone. */
    private void armTick() {
        Duration delay = TICK;
        if (roll.isSettled() && waiting.isEmpty()) {
            delay = young()
                    ? YOUNG_LOOK
                    : book.isEmpty()
                            ? Duration.ofNanos(Math.max(0, home.claimNanos()))
                            : book.branches().size() > 1 ? LOOK : VERIFICATION;
        }
        long due = now() + delay.toNanos();
        if (!timers.isTimerActive(Tick.class) || due - tickNanos < 0) { // branches that attach again and again put off no look
            tickNanos = due;
            timers.startSingleTimer(Tick.class, new Tick(), delay);
        }
    }

    private boolean young() {
        return now() - youngUntilNanos < 0;
    }

    /** A branch is known as it is. */
    private void attached(NodeRef node, boolean answersRollCall, long now) {
        // Of this one more is known here than of the cluster.
        removeGone(other -> !other.equals(node) && view.table().byRef(other).isEmpty());
        ChannelBook.Held held = book.branch(node).orElseThrow();
        features.attached(held);
        replies.probe();
        Optional<SessionId> proposed = home.session();
        home.attached(held, roll.isOpen(), desk.isOpening())
                .ifPresent(apart -> getContext().getLog().warn("channel {} has members on {}"
                        + " although it lives on {}: they stay apart until they connect again", id, node.name(),
                        apart.name()));
        home.session().filter(session -> !proposed.equals(Optional.of(session))).ifPresent(desk::used);
        home.changed(held.knowsMoves());
        if (answersRollCall) {
            roll.answered(node);
        }
        streams.attach(held, home.sessionOf(held), roll.pending(), desk.toldBesides(node), now);
        streams.listing(held, now);
        answerWaiting();
    }

    /** The node restarted before the cluster noticed that its previous process had ended. */
    private void replaced(NodeRef predecessor) {
        awaitStandbys();
        streams.close(predecessor);
        desk.gone(predecessor);
        settle();
    }

    private void closed(NodeRef node) {
        streams.close(node);
        features.closed();
        streams.empty(node);
        desk.gone(node);
        home.closed(node);
        replies.closed();
        audienceChanged();
        settle();
        armTick();
    }

    private void dropStateIfLost() {
        if (features.closed()) {
            replies.drop();
        }
    }

    private void answerWaiting() {
        if (roll.close(now())) {
            streams.complete(true);
            audienceChanged();
            dropStateIfLost();
        }
        checkReports();
        waiting.answer(this::decide);
        armTick();
    }

    private Optional<PlaceReply> decide(Place request, boolean stranger) {
        if (!roll.isOpen()) {
            removeGone();
        }
        if (roll.isOpen()) {
            return Optional.empty();
        }
        return PlaceAnswer.of(
                home.choose(request.contacted(), request.redirected(), request.gathered(), stranger), view,
                (node, url) -> new Placed(node, url, home.claim(node, stranger), book.counts()));
    }

    private void removeGone() {
        removeGone(node -> view.table().byRef(node).isEmpty());
    }

    /** The branches hear of lost nodes by themselves. A node that is back already tells itself what it had. */
    private void removeGone(Predicate<NodeRef> isGone) {
        List<ChannelBook.Held> gone = book.removeGone(isGone);
        if (!gone.isEmpty()) {
            awaitStandbys();
        }
        for (ChannelBook.Held lost : gone) {
            streams.close(lost.node());
            dropStateIfLost();
            desk.gone(lost.node());
            List<ConnectionId> members = book.lostWith(lost);
            boolean vacated = home.hasSeenMoves() && !book.isEmpty() && lost.connections() == 0 && members.isEmpty();
            if (!vacated && view.table().byName(lost.node().name()).isEmpty()) {
                here.lost().add(lost.node().name(),
                        new LostSession(id, home.sessionOf(lost), lost.connections(), members));
            }
        }
        home.removeGone();
        if (!gone.isEmpty()) {
            audienceChanged();
            settle();
        }
    }

    /** Holds joins and commands until every node has reported its pending takeovers. */
    private void awaitStandbys() {
        if (roll.reopen(now())) {
            streams.complete(false);
            roll.missing().forEach(mail::ask);
            armTick();
        }
    }

    private long now() {
        return nanoClock.getAsLong();
    }
}

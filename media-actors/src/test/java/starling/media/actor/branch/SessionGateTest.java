package starling.media.actor.branch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.CloseReason;
import starling.core.member.Member;
import starling.core.member.Role;
import starling.core.member.SessionSpotlight;
import starling.core.member.SessionTerms;
import starling.core.rights.Identity;
import starling.media.actor.ActorFixture;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.NodeCommand;
import starling.media.channel.BranchNews;
import starling.media.channel.BranchNews.SessionPhase;
import starling.media.channel.HubNews;
import starling.media.port.ChannelReport;
import starling.media.port.ConnectionEnd;
import starling.media.port.MediaMeter;
import starling.media.port.SessionEnd;
import starling.media.port.SessionFacts;
import starling.media.port.SessionPort;

/** How members come into a session that somebody has to agree to. */
class SessionGateTest {
    private static final String ROOM = "room";
    private static final Duration A_WHILE = Duration.ofMillis(50);

    private static ActorTestKit kit;

    private final ActorFixture fixture = new ActorFixture(kit);
    private final TestProbe<NodeCommand> parent = kit.createTestProbe();
    private final SessionId session = SessionId.random(fixture.random);
    private final BlockingQueue<Asked> questions = new LinkedBlockingQueue<>();
    private ActorRef<BranchCommand> channel;

    private record Asked(SessionFacts facts, CompletableFuture<Optional<SessionTerms>> answer) {}

    /** A member with its connection's mailbox. */
    private final class Client {
        private final Member member;
        private final TestProbe<ConnectionCommand> inbox = kit.createTestProbe();

        Client() {
            this(fixture.member(ROOM, Role.RECVONLY, true, true, ""));
        }

        Client(Member member) {
            this.member = member;
        }

        Client joins() {
            channel.tell(new BranchCommand.Join(member, inbox.getRef(), MediaMeter.NONE));
            return this;
        }

        void leaves() {
            channel.tell(
                    new BranchCommand.Leave(member.connectionId(), ConnectionEnd.of(CloseReason.TYPE_DISCONNECT)));
        }

        SessionId entered() {
            return inbox.expectMessageClass(ConnectionCommand.Joined.class).session();
        }

        CloseReason refused() {
            return inbox.expectMessageClass(ConnectionCommand.Ended.class).reason();
        }

        ConnectionId id() {
            return member.connectionId();
        }
    }

    @BeforeAll
    static void startSystem() {
        kit = ActorFixture.startKit();
    }

    @AfterAll
    static void stopSystem() {
        kit.shutdownTestKit();
    }

    @BeforeEach
    void ask() {
        fixture.cluster.opensSessions = false;
        fixture.sessions = new SessionPort() {
            @Override
            public boolean asks() {
                return true;
            }

            @Override
            public CompletionStage<Optional<SessionTerms>> created(SessionFacts facts) {
                Asked asked = new Asked(facts, new CompletableFuture<>());
                questions.add(asked);
                return asked.answer();
            }
        };
    }

    @Test
    void shouldLetNobodyInBeforeTheAnswer() throws Exception {
        start(Optional.empty());
        Client first = new Client().joins();
        Client second = new Client().joins();
        Asked asked = asked();
        first.inbox.expectNoMessage(A_WHILE);
        assertEquals(0, fixture.counters.counts().sessionsCreated());

        asked.answer().complete(Optional.of(new SessionTerms(0, "{\"a\":1}")));

        assertEquals(asked.facts().session(), first.entered());
        assertEquals(asked.facts().session(), second.entered());
        SessionFacts begun = fixture.reports.expect(ChannelReport.SessionCreated.class).facts();
        assertEquals("{\"a\":1}", begun.metadata());
        assertEquals(1, fixture.counters.counts().sessionsCreated());
        new Client().joins().entered();
        assertTrue(questions.isEmpty());
        assertEquals("{\"a\":1}", fixture.registry.sessions(Optional.empty(), Optional.empty(), 1).get(0).metadata());
        kit.stop(channel);
        for (int i = 0; i < 3; i++) {
            fixture.reports.expect(ChannelReport.ConnectionFailed.class);
        }
        assertEquals("{\"a\":1}", fixture.reports.expect(ChannelReport.SessionDestroyed.class).facts().metadata());
    }

    @Test
    void shouldApplyTheTicketLimitToConnectionsThatWaitedTogether() throws Exception {
        start(Optional.empty());
        Client first = new Client();
        Member plain = new Client().member;
        Client second = new Client(
                new Member(
                        new Member.Ids(plain.connectionId(), first.member.clientId(), plain.bundleId(),
                                plain.channelId()),
                        plain.role(), true, true, plain.formats(), plain.metadata(), "", plain.details()));
        Identity expired = new Identity(true, Optional.empty(),
                Optional.of(new Identity.Ticket(first.member.clientId(), () -> true)), true, 1);
        for (Client each : List.of(first, second)) {
            channel.tell(new BranchCommand.Join(each.member, each.inbox.getRef(), MediaMeter.NONE, expired));
        }

        asked().answer().complete(Optional.of(SessionTerms.NONE));

        first.entered();
        assertEquals(CloseReason.CONNECTION_LIMIT,
                second.inbox.expectMessageClass(ConnectionCommand.Refused.class).cause());
    }

    @Test
    void shouldRefuseThoseWhoWaitedForASessionThatMayNotBeginAndAskAnewForTheNext() throws Exception {
        start(Optional.empty());
        Client first = new Client().joins();
        Client second = new Client().joins();
        Asked asked = asked();

        asked.answer().complete(Optional.empty());

        assertEquals(CloseReason.SESSION_WEBHOOK_ERROR, first.refused());
        assertEquals(CloseReason.SESSION_WEBHOOK_ERROR, second.refused());
        assertEquals(2, parent.expectMessageClass(NodeCommand.ChannelIdle.class).joins());
        Client third = new Client().joins();
        Asked again = asked();
        assertNotEquals(asked.facts().session(), again.facts().session());
        again.answer().completeExceptionally(new IllegalStateException("planned"));
        assertEquals(CloseReason.SESSION_WEBHOOK_ERROR, third.refused());
        kit.stop(channel);
        fixture.reports.expectNone();
        assertEquals(0, fixture.counters.counts().sessionsCreated());
    }

    @Test
    void shouldEndASessionWhoseFirstClientDidNotWait() throws Exception {
        start(Optional.empty());
        Client first = new Client().joins();
        Asked asked = asked();
        first.leaves();
        fixture.pass(ActorFixture.SESSION_IDLE);
        parent.expectNoMessage(A_WHILE);

        asked.answer().complete(Optional.of(SessionTerms.NONE));
        fixture.reports.expect(ChannelReport.SessionCreated.class);
        fixture.pass(ActorFixture.SESSION_IDLE);

        parent.expectMessageClass(NodeCommand.ChannelIdle.class);
        channel.tell(new BranchCommand.Stop());
        assertEquals(SessionEnd.IDLE, fixture.reports.expect(ChannelReport.SessionDestroyed.class).end());
        first.inbox.expectNoMessage(A_WHILE);
    }

    @Test
    void shouldEndASessionThatBeginsWhileTheNodeStops() throws Exception {
        start(Optional.empty());
        Client first = new Client().joins();
        Asked asked = asked();

        kit.stop(channel);
        assertEquals(CloseReason.CHANNEL_UNAVAILABLE, first.refused());
        fixture.reports.expectNone();
        asked.answer().complete(Optional.of(SessionTerms.NONE));

        fixture.reports.expect(ChannelReport.SessionCreated.class);
        assertEquals(SessionEnd.SERVER_SHUTDOWN, fixture.reports.expect(ChannelReport.SessionDestroyed.class).end());
    }

    @Test
    void shouldCountTheSeatsOfAChannelOnOneNode() throws Exception {
        start(Optional.empty());
        Client first = new Client().joins();
        Client second = new Client().joins();
        Client third = new Client().joins();
        asked().answer().complete(Optional.of(new SessionTerms(2, "")));
        first.entered();
        second.entered();
        assertEquals(CloseReason.CONNECTION_LIMIT, third.refused());

        first.leaves();

        new Client().joins().entered();
        assertEquals(CloseReason.CONNECTION_LIMIT, new Client().joins().refused());
        kit.stop(channel);
    }

    @Test
    void shouldAskOnlyIfTheBookkeepingSaysSo() throws Exception {
        start(Optional.of(session));
        Client first = new Client().joins();
        BranchNews.SessionState waiting = state(SessionPhase.WAITING);
        say(new HubNews.SessionOpening(waiting.life()));
        assertTrue(questions.isEmpty());
        SessionId other = SessionId.random(fixture.random);

        say(new HubNews.SessionOpen(waiting.life(), other, new SessionTerms(0, "7")));

        assertEquals(other, first.entered());
        assertEquals(new SessionTerms(0, "7"), state(SessionPhase.OPEN).standing().terms());
        fixture.reports.expectNone();
        kit.stop(channel);
        fixture.reports.expect(ChannelReport.ConnectionFailed.class);
        fixture.reports.expectNone();
    }

    @Test
    void shouldBeginTheSessionItIsToldTo() throws Exception {
        start(Optional.of(session));
        Client first = new Client().joins();
        long life = state(SessionPhase.WAITING).life();
        SessionId other = SessionId.random(fixture.random);

        say(new HubNews.OpenSession(life, other));
        say(new HubNews.OpenSession(life, other));
        Asked asked = asked();
        assertEquals(other, asked.facts().session());
        asked.answer().complete(Optional.of(SessionTerms.NONE));

        assertEquals(other, first.entered());
        assertTrue(state(SessionPhase.OPEN).standing().teller());
        assertTrue(questions.isEmpty());
        assertEquals(other, fixture.reports.expect(ChannelReport.SessionCreated.class).facts().session());
        kit.stop(channel);
    }

    @Test
    void shouldAskAgainUntilTheBookkeepingAnswersAndNotForEver() throws Exception {
        start(Optional.of(session));
        Client first = new Client().joins();
        state(SessionPhase.WAITING);

        fixture.pass(SessionGate.RETRY);
        state(SessionPhase.WAITING);
        ConnectionCommand.Ended refused = parent.awaitAssert(() -> {
            fixture.pass(SessionGate.RETRY);
            return first.inbox.expectMessageClass(ConnectionCommand.Ended.class, Duration.ofMillis(20));
        });

        assertEquals(CloseReason.CHANNEL_UNAVAILABLE, refused.reason());
        kit.stop(channel);
    }

    @Test
    void shouldTellTheBookkeepingThatASessionMayNotBegin() throws Exception {
        start(Optional.of(session));
        Client first = new Client().joins();
        long life = state(SessionPhase.WAITING).life();
        say(new HubNews.OpenSession(life, session));
        asked().answer().complete(Optional.empty());

        assertEquals(CloseReason.SESSION_WEBHOOK_ERROR, first.refused());
        heard(BranchNews.SessionFailed.class);
        Client next = new Client().joins();
        SessionId other = SessionId.random(fixture.random);
        say(new HubNews.SessionFailed(life, other));
        assertEquals(other, state(SessionPhase.WAITING).session());
        next.inbox.expectNoMessage(A_WHILE);
        say(new HubNews.SessionFailed(life, session));
        assertEquals(CloseReason.SESSION_WEBHOOK_ERROR, next.refused());
        kit.stop(channel);
    }

    @Test
    void shouldEnterASessionWithALimitOnlyBySeatsOfTheLatestReport() throws Exception {
        start(Optional.of(session));
        Client first = new Client().joins();
        Client second = new Client().joins();
        long life = state(SessionPhase.WAITING).life();
        say(new HubNews.SessionOpen(life, session, new SessionTerms(1, "")));
        BranchNews.SeatsWanted wanted = heard(BranchNews.SeatsWanted.class);
        assertEquals(Set.of(first.id(), second.id()), Set.copyOf(wanted.connections()));

        say(new HubNews.Seats(life, wanted.report() - 1, List.of(second.id()), List.of(first.id())));
        say(new HubNews.Seats(life, wanted.report(), List.of(first.id()), List.of(second.id())));

        first.entered();
        assertEquals(CloseReason.CONNECTION_LIMIT, second.refused());
        fixture.cluster.news.clear();
        channel.tell(new BranchCommand.Attach());
        fixture.pass(BranchContext.ATTACH_DISTANCE);
        assertEquals(List.of(first.id()), state(SessionPhase.OPEN).seats());
        first.leaves();
        assertEquals(first.id(), heard(BranchNews.SeatLeft.class).connection());
        kit.stop(channel);
    }

    @Test
    void shouldGiveBackASeatNobodyWantsAnyMore() throws Exception {
        start(Optional.of(session));
        Client first = new Client().joins();
        long life = state(SessionPhase.WAITING).life();
        say(new HubNews.SessionOpen(life, session, new SessionTerms(1, "")));
        BranchNews.SeatsWanted wanted = heard(BranchNews.SeatsWanted.class);
        first.leaves();
        assertEquals(first.id(), heard(BranchNews.SeatLeft.class).connection());

        say(new HubNews.Seats(life, wanted.report(), List.of(first.id()), List.of()));

        assertEquals(first.id(), heard(BranchNews.SeatLeft.class).connection());
        first.inbox.expectNoMessage(A_WHILE);
        kit.stop(channel);
    }

    @Test
    void shouldTakeOverAsTheTellerWhenItIsTold() throws Exception {
        start(Optional.of(session));
        Client first = new Client().joins();
        long life = state(SessionPhase.WAITING).life();
        say(new HubNews.SessionOpen(life, session, SessionTerms.NONE));
        first.entered();
        say(new HubNews.Teller(life, true));
        fixture.pass(Duration.ofSeconds(59));
        first.leaves();
        fixture.reports.expect(ChannelReport.ConnectionFailed.class);

        fixture.pass(Duration.ofSeconds(1));

        assertEquals(session, fixture.reports.expect(ChannelReport.SessionUpdated.class).facts().session());
        kit.stop(channel);
        assertEquals(SessionEnd.SERVER_SHUTDOWN, fixture.reports.expect(ChannelReport.SessionDestroyed.class).end());
    }

    @Test
    void shouldHaveTheSpotlightOfTheFirstMemberAndRefuseWhoDiffers() throws Exception {
        start(Optional.empty());
        Client first = spotlight(3).joins();
        Client other = new Client().joins();
        Asked asked = asked();
        assertTrue(asked.facts().spotlight());

        asked.answer().complete(Optional.of(SessionTerms.NONE));

        first.entered();
        assertEquals(CloseReason.SPOTLIGHT_CONFLICT, other.refused());
        assertEquals(CloseReason.SPOTLIGHT_CONFLICT, new Client().joins().refused());
        assertEquals(CloseReason.SPOTLIGHT_NUMBER_CONFLICT, spotlight(4).joins().refused());
        spotlight(0).joins().entered();
        assertTrue(fixture.reports.expect(ChannelReport.SessionCreated.class).facts().spotlight());
        assertTrue(fixture.registry.sessions(Optional.empty(), Optional.empty(), 1).get(0).spotlight());
        kit.stop(channel);
    }

    @Test
    void shouldHaveTheSpotlightThatTheSessionHasOnOtherNodes() throws Exception {
        start(Optional.of(session));
        Client first = new Client().joins();
        Client second = spotlight(5).joins();
        long life = state(SessionPhase.WAITING).life();

        say(new HubNews.SessionOpen(life, session, withSpotlight(5)));

        assertEquals(CloseReason.SPOTLIGHT_CONFLICT, first.refused());
        second.entered();
        kit.stop(channel);
    }

    @Test
    void shouldFollowTheNumberThatTheApplicationChanges() throws Exception {
        start(Optional.of(session));
        Client first = spotlight(5).joins();
        long life = state(SessionPhase.WAITING).life();
        say(new HubNews.SessionOpen(life, session, withSpotlight(5)));
        first.entered();
        state(SessionPhase.OPEN);
        SessionTerms changed = withSpotlight(5).withSpotlightNumber(2);

        say(new HubNews.SessionOpen(life, session, changed));

        assertEquals(changed, state(SessionPhase.OPEN).standing().terms());
        assertEquals(CloseReason.SPOTLIGHT_NUMBER_CONFLICT, spotlight(5).joins().refused());
        spotlight(2).joins().entered();
        assertEquals(1, fixture.counters.counts().sessionsCreated());
        first.inbox.expectNoMessage(A_WHILE);
        kit.stop(channel);
    }

    /** Who is refused keeps no branch alive, however late he came. */
    @Test
    void shouldEndWithoutMembersAlsoAfterSomebodyWasRefused() throws Exception {
        start(Optional.empty());
        Client first = new Client().joins();
        asked().answer().complete(Optional.of(SessionTerms.NONE));
        first.entered();
        first.leaves();
        Client refused = spotlight(0).joins();
        refused.refused();

        refused.leaves();
        fixture.pass(ActorFixture.SESSION_IDLE);

        parent.expectMessageClass(NodeCommand.ChannelIdle.class);
        kit.stop(channel);
    }

    /** Else clients that differ and try again for ever would keep those out who come later. */
    @Test
    void shouldEndOnTimeHoweverOftenSomebodyIsRefused() throws Exception {
        startAndLeave();

        for (int i = 0; i < 3; i++) {
            refuseOne();
            fixture.pass(ActorFixture.SESSION_IDLE.dividedBy(3));
        }
        fixture.pass(Duration.ofMillis(1));

        assertEquals(4, parent.expectMessageClass(NodeCommand.ChannelIdle.class).joins());
        kit.stop(channel);
    }

    /** The node does not end a channel that somebody is sent to at that moment. */
    @Test
    void shouldEndAtOnceIfOnlySomebodyWhoIsRefusedWasInTheWay() throws Exception {
        startAndLeave();
        refuseOne();
        fixture.pass(ActorFixture.SESSION_IDLE);
        assertEquals(2, parent.expectMessageClass(NodeCommand.ChannelIdle.class).joins());

        refuseOne();
        assertEquals(3, parent.expectMessageClass(NodeCommand.ChannelIdle.class).joins());
        List<Client> together = List.of(spotlight(0).joins(), spotlight(0).joins());
        together.forEach(Client::refused);
        together.forEach(Client::leaves);

        assertEquals(5, parent.expectMessageClass(NodeCommand.ChannelIdle.class).joins());
        parent.expectNoMessage(A_WHILE);
        kit.stop(channel);
    }

    /** The branch that tells of the session would wait for this one to end. */
    @Test
    void shouldEndAtOnceIfAllWereRefusedInASessionOfOthers() throws Exception {
        start(Optional.of(session));
        Client first = new Client().joins();
        Client second = new Client().joins();
        long life = state(SessionPhase.WAITING).life();
        say(new HubNews.SessionOpen(life, session, withSpotlight(5)));
        first.refused();
        second.refused();

        first.leaves();
        second.leaves();

        assertEquals(2, parent.expectMessageClass(NodeCommand.ChannelIdle.class).joins());
        parent.expectNoMessage(A_WHILE);
        kit.stop(channel);
        fixture.reports.expectNone();
    }

    @Test
    void shouldNotEndWhileSomebodyWaitsForASeat() throws Exception {
        start(Optional.of(session));
        Client first = new Client().joins();
        long life = state(SessionPhase.WAITING).life();
        say(new HubNews.SessionOpen(life, session, new SessionTerms(1, "")));
        say(new HubNews.Seats(life, heard(BranchNews.SeatsWanted.class).report(), List.of(first.id()), List.of()));
        first.entered();
        first.leaves();
        heard(BranchNews.SeatLeft.class);
        fixture.cluster.news.clear();
        fixture.pass(ActorFixture.SESSION_IDLE);
        heard(BranchNews.Summary.class);

        Client second = new Client().joins();
        long report = heard(BranchNews.SeatsWanted.class).report();
        say(new HubNews.Attached(1, life, session, List.of(), Set.of(), false));
        parent.expectNoMessage(A_WHILE);
        say(new HubNews.Seats(life, report, List.of(second.id()), List.of()));

        second.entered();
        fixture.pass(ActorFixture.SESSION_IDLE);
        parent.expectNoMessage(A_WHILE);
        kit.stop(channel);
    }

    @Test
    void shouldHaveTheSpotlightOfTheFirstWhoStillWaits() throws Exception {
        start(Optional.empty());
        Client first = spotlight(3).joins();
        Client second = new Client().joins();
        Asked asked = asked();
        first.leaves();

        asked.answer().complete(Optional.of(SessionTerms.NONE));

        second.entered();
        assertEquals(CloseReason.SPOTLIGHT_CONFLICT, spotlight(3).joins().refused());
        kit.stop(channel);
    }

    /** What it has to say of a channel on several nodes is not for a session that this one has begun alone. */
    @Test
    void shouldTellTheTermsOfASessionOnOneNodeAndTakeOnlyItsNumberFromTheBookkeeping() throws Exception {
        start(Optional.empty());
        Client first = spotlight(5).joins();
        asked().answer().complete(Optional.of(new SessionTerms(2, "")));
        SessionId own = first.entered();
        BranchNews.SessionState open = state(SessionPhase.OPEN);
        assertEquals(5, open.standing().terms().spotlight().orElseThrow().number());

        say(new HubNews.Teller(open.life(), false));
        say(new HubNews.SessionOpen(open.life(), session, SessionTerms.NONE));
        say(new HubNews.SessionOpen(open.life(), session, open.standing().terms().withSpotlightNumber(2)));

        BranchNews.SessionState changed = state(SessionPhase.OPEN);
        assertEquals(open.standing().terms().withSpotlightNumber(2), changed.standing().terms());
        assertEquals(own, changed.session());
        assertTrue(changed.standing().teller());
        assertEquals(own, spotlight(2).joins().entered());
        assertEquals(CloseReason.CONNECTION_LIMIT, spotlight(2).joins().refused());
        assertTrue(fixture.cluster.news.stream().noneMatch(BranchNews.SeatsWanted.class::isInstance));
        kit.stop(channel);
    }

    /** A channel on this node alone, in whose session nobody is any more. */
    private void startAndLeave() throws InterruptedException {
        start(Optional.empty());
        Client first = new Client().joins();
        asked().answer().complete(Optional.of(SessionTerms.NONE));
        first.entered();
        first.leaves();
    }

    private void refuseOne() {
        Client refused = spotlight(0).joins();
        assertEquals(CloseReason.SPOTLIGHT_CONFLICT, refused.refused());
        refused.leaves();
    }

    private static SessionTerms withSpotlight(int number) {
        return SessionTerms.NONE.begunWith(Optional.of(new SessionSpotlight(number, false, 0)));
    }

    /** @param number that the client names; 0: none */
    private Client spotlight(int number) {
        return new Client(fixture.spotlight(ROOM, Role.RECVONLY, number));
    }

    private void start(Optional<SessionId> known) {
        channel = kit.spawn(fixture.branch(parent.getRef(), new ChannelId(ROOM), known));
    }

    private Asked asked() throws InterruptedException {
        Asked asked = questions.poll(5, TimeUnit.SECONDS);
        assertNotNull(asked, "nobody was asked");
        return asked;
    }

    private void say(HubNews news) {
        channel.tell(new BranchCommand.HubSaid(news));
    }

    /** The next report that is of this phase. */
    private BranchNews.SessionState state(SessionPhase phase) throws InterruptedException {
        BranchNews.SessionState state = heard(BranchNews.SessionState.class);
        while (state.standing().phase() != phase) {
            state = heard(BranchNews.SessionState.class);
        }
        return state;
    }

    private <T extends BranchNews> T heard(Class<T> kind) throws InterruptedException {
        BranchNews news = fixture.cluster.news.poll(5, TimeUnit.SECONDS);
        while (news != null && !kind.isInstance(news)) {
            news = fixture.cluster.news.poll(5, TimeUnit.SECONDS);
        }
        assertNotNull(news, kind.getSimpleName());
        return kind.cast(news);
    }
}

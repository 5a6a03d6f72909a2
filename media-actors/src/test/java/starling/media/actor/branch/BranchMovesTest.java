package starling.media.actor.branch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Behaviors;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.RecordingId;
import starling.core.id.SessionId;
import starling.core.json.JsonText;
import starling.core.media.MediaKind;
import starling.core.media.TrackKey;
import starling.core.media.TransportKind;
import starling.core.member.CloseReason;
import starling.core.member.Member;
import starling.core.member.MemberFacts;
import starling.core.member.RecordingOrder;
import starling.core.member.RecordingTerms;
import starling.core.member.Role;
import starling.core.member.SessionTerms;
import starling.media.actor.ActorFixture;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.MemberMove;
import starling.media.actor.command.NodeCommand;
import starling.media.actor.command.StreamChange;
import starling.media.actor.roster.Deadline;
import starling.media.channel.Audience;
import starling.media.channel.BranchNews;
import starling.media.channel.FeatureState;
import starling.media.channel.HubNews;
import starling.media.channel.Moderated;
import starling.media.channel.NewsPage;
import starling.media.channel.NodeLife;
import starling.media.features.filters.FilterRequest;
import starling.media.features.filters.LocalFilters;
import starling.media.move.Belonging;
import starling.media.move.ChannelTies;
import starling.media.port.ChannelReport;
import starling.media.port.ConnectionEnd;
import starling.media.port.MediaMeter;
import starling.media.port.MovedConnection;

/** One branch while members move, with the test as its bookkeeping. Many branches together are in the cluster's {@code MovingMembersTest}. */
class BranchMovesTest {
    private static final ChannelId ROOM = new ChannelId(TestBranch.ROOM);
    private static final NodeLife A = new NodeLife("a@127.0.0.1", 1);
    private static final NodeLife B = new NodeLife("b@127.0.0.2", 2);

    private static ActorTestKit kit;

    private final ActorFixture fixture = new ActorFixture(kit);
    private final SessionId session = SessionId.random(fixture.random);
    private final Member alice = fixture.member(TestBranch.ROOM, Role.SENDRECV, true, true, "");
    private final Member bob = fixture.member(TestBranch.ROOM, Role.SENDRECV, true, true, "");
    private final Member carol = fixture.member(TestBranch.ROOM, Role.SENDRECV, true, true, "");
    private final TestProbe<NodeCommand> parent = kit.createTestProbe();
    private final List<ConnectionCommand> toAlice = new ArrayList<>();
    private final List<ConnectionCommand> toBob = new ArrayList<>();
    private ActorRef<BranchCommand> branch;
    private long life;
    private long stream;
    private long number;

    @BeforeAll
    static void startSystem() {
        kit = ActorFixture.startKit();
    }

    @BeforeEach
    void startBranch() throws InterruptedException {
        fixture.cluster.opensSessions = false;
        branch = spawn(fixture.branch(parent.getRef(), ROOM, Optional.of(session)));
        life = fixture.cluster.news.take().life();
    }

    @AfterEach
    void stopBranch() {
        kit.stop(branch);
    }

    @AfterAll
    static void stopSystem() {
        kit.shutdownTestKit();
    }

    @Test
    void shouldNeverBeginASessionForOneWhoIsExpected() {
        branch.tell(new MemberMove.Expect(ROOM, alice.connectionId(), session, actor(toAlice)));
        attach(List.of(), List.of());
        hears(new HubNews.OpenSession(life, session));
        pass(Deadline.ARRIVAL.duration().toSeconds());

        assertEquals(List.of(new ConnectionCommand.Ended(CloseReason.CHANNEL_UNAVAILABLE)), toAlice);
        fixture.reports.expectNone();
        parent.expectMessage(new NodeCommand.ChannelIdle(ROOM, 1));
    }

    @Test
    void shouldRefuseOneOfAnotherSession() {
        branch.tell(
                new MemberMove.Expect(ROOM, alice.connectionId(), SessionId.random(fixture.random), actor(toAlice)));
        open(List.of(), List.of());

        assertEquals(List.of(new ConnectionCommand.Ended(CloseReason.CHANNEL_UNAVAILABLE)), toAlice);
    }

    @Test
    void shouldStayForOneWhoIsExpectedUntilItIsForgotten() {
        branch.tell(new MemberMove.Expect(ROOM, alice.connectionId(), session, actor(toAlice)));
        open(List.of(facts(alice, 0)), List.of());
        pass(ActorFixture.SESSION_IDLE.toSeconds() + 1);
        attach(List.of(facts(alice, 0)), List.of());
        assertEquals(List.of(new MemberMove.Expected()), toAlice);
        parent.expectNoMessage(Duration.ZERO);

        branch.tell(new MemberMove.Forget(ROOM, alice.connectionId()));
        parent.expectMessage(new NodeCommand.ChannelIdle(ROOM, 1));
    }

    @Test
    void shouldTellWhoArrivesAlsoThatThereIsNothing() {
        arrive(List.of(), ChannelTies.NONE);

        assertEquals(List.of(new MemberMove.Expected(), new ConnectionCommand.Joined(branch, session),
                new StreamChange.Blocked(Set.of()), new ConnectionCommand.PeersChanged(List.of())),
                toAlice.stream().filter(told -> !(told instanceof StreamChange.Limited)).toList());
        fixture.reports.expectNone();
    }

    @Test
    void shouldKeepTheOrderOfItsTracks() {
        arrive(List.of(facts(bob, 0), facts(carol, 0)),
                ties(List.of(carol.connectionId(), bob.connectionId()), ChannelTies.NONE.withheld()));

        assertEquals(
                List.of(new ConnectionCommand.PeersChanged(
                        Stream.of(carol, bob).flatMap(each -> each.tracks().stream()).toList())),
                of(ConnectionCommand.PeersChanged.class, toAlice));
    }

    @Test
    void shouldKeepAPauseOfASenderWhoIsHeardOfLater() {
        TrackKey picture = new TrackKey(bob.connectionId(), MediaKind.VIDEO);
        arrive(List.of(),
                ties(List.of(), new ChannelTies.Withheld(List.of(bob.connectionId()), List.of(picture), 0, "")));
        change(A, List.of(facts(bob, 0)));

        assertEquals(List.of(new StreamChange.Blocked(Set.of(picture))), of(StreamChange.Blocked.class, toAlice));
    }

    @Test
    void shouldDescribeTheMetadataOfNowAndChangeNoFilterAfterwards() {
        enterBoth();
        JsonText metadata = JsonText.parse("{\"hand\":\"up\"}").orElseThrow();
        branch.tell(new BranchCommand.MetadataChanged(alice.connectionId(), metadata));

        assertEquals(metadata, describe().member().notifyMetadata());
        assertEquals(LocalFilters.Paused.NO_RECEIVER, pause());
        branch.tell(new MemberMove.Stay(ROOM, alice.connectionId()));
        assertEquals(LocalFilters.Paused.DONE, pause());
        describe();
        pass(Deadline.FREEZE.duration().toSeconds());
        assertEquals(LocalFilters.Paused.DONE, pause());
    }

    @Test
    void shouldListAndTellWhoHasDepartedUntilTheNextNodeHasIt() {
        enterBoth();
        branch.tell(new MemberMove.Depart(describe()));
        change(A, List.of(facts(carol, 0)));
        assertEquals(1, events("connection.created", toAlice));
        assertEquals(List.of(), unlisted());

        change(B, List.of(facts(alice, 1)));
        assertEquals(new MemberMove.Released(), toAlice.get(toAlice.size() - 1));
        assertEquals(List.of(alice.connectionId()), unlisted());
        assertEquals(0, events("connection.destroyed", toBob));
        fixture.reports.expect(ChannelReport.ConnectionMovedAway.class);
        fixture.reports.expectNone();
    }

    @Test
    void shouldGiveUpWhoNeverTurnsUp() {
        enterBoth();
        branch.tell(new MemberMove.Depart(describe()));
        pass(Deadline.HANDOVER.duration().toSeconds() - 1);
        assertEquals(0, events("connection.destroyed", toBob));

        pass(1);
        assertEquals(1, events("connection.destroyed", toBob));
        assertEquals(1, of(MemberMove.Released.class, toAlice).size());
        fixture.reports.expect(ChannelReport.ConnectionMovedAway.class);
        fixture.reports.expectNone();
    }

    @Test
    void shouldLoseWhoIsOnItsWayToANodeThatIsGone() {
        enterBoth();
        branch.tell(new MemberMove.Depart(describe()));
        branch.tell(new BranchCommand.NodeGone(B));

        assertEquals(1, events("connection.destroyed", toBob));
        assertEquals(1, of(MemberMove.Released.class, toAlice).size());
        assertEquals(List.of("lost " + B.node() + " room " + session + " [" + alice.connectionId() + "]"),
                List.copyOf(fixture.cluster.heard));
    }

    @Test
    void shouldTellTheEndOfOneWhoHasEndedOnTheNextNodeBeforeItDeparts() {
        enterBoth();
        MovedConnection moved = describe();
        change(B, List.of(facts(alice, 1)));
        hears(new HubNews.Change(stream, ++number, B, List.of(), List.of(alice.connectionId())));
        branch.tell(new MemberMove.Depart(moved));

        assertEquals(new ConnectionCommand.PeersChanged(List.of()), toBob.get(0));
        assertEquals(1, events("connection.destroyed", toBob));
        assertEquals(1, of(MemberMove.Released.class, toAlice).size());
        fixture.reports.expect(ChannelReport.ConnectionMovedAway.class);
        fixture.reports.expectNone();
    }

    @Test
    void shouldTellNoEndOfOneWhoIsKnownToGoOnElsewhere() {
        enterBoth();
        describe();
        change(B, List.of(facts(alice, 1)));
        branch.tell(new BranchCommand.Leave(alice.connectionId(), ConnectionEnd.of(CloseReason.CHANNEL_UNAVAILABLE)));

        assertEquals(List.of(), toBob);
        assertEquals(List.of(alice.connectionId()), unlisted());
        fixture.reports.expect(ChannelReport.ConnectionMovedAway.class);
        fixture.reports.expectNone();
    }

    @Test
    void shouldTellTheEndOfOneWhoEndsInPlaceOfDeparting() {
        enterBoth();
        describe();
        branch.tell(new BranchCommand.Leave(alice.connectionId(), ConnectionEnd.of(CloseReason.CHANNEL_UNAVAILABLE)));

        assertEquals(1, events("connection.destroyed", toBob));
        fixture.reports.expect(ChannelReport.ConnectionDestroyed.class);
    }

    @Test
    void shouldLookInAllListsForWhoIsMissingFromOne() {
        enterBoth();
        change(A, List.of(facts(carol, 0)));
        toBob.clear();

        attach(List.of(), List.of(facts(carol, 1)));
        assertEquals(List.of(), toBob);
        attach(List.of(), List.of());
        assertEquals(1, events("connection.destroyed", toBob));
    }

    @Test
    void shouldWaitOnlySoLongForANodeThatHasNotSaidWhomItHas() {
        enterBoth();
        change(A, List.of(facts(carol, 0)));
        hears(new HubNews.Attached(++stream, life, session, List.of(), Set.of(A.node(), B.node()), true,
                Optional.of(Audience.NONE)));
        branch.tell(new BranchCommand.NodeGone(A));
        pass(Deadline.LISTING.duration().toSeconds() - 1);
        assertEquals(0, events("connection.destroyed", toBob));

        pass(1);
        assertEquals(1, events("connection.destroyed", toBob));
        assertEquals(1, fixture.cluster.heard.size());
    }

    @Test
    void shouldMissNobodyForLongerUnderABookkeepingOfAnOlderVersion() {
        enterBoth();
        change(A, List.of(facts(carol, 0)));
        hears(new HubNews.Attached(++stream, life, session, List.of(), Set.of(A.node(), B.node()), true));

        branch.tell(new BranchCommand.NodeGone(A));
        pass(1);

        assertEquals(1, events("connection.destroyed", toBob));
    }

    @Test
    void shouldAttachAgainIfTheBeginningOfAStreamWasLost() {
        enterBoth();
        pass(1);
        fixture.cluster.news.clear();
        hears(new HubNews.Checked(stream + 1, 3, 0));

        assertEquals(1, of(BranchNews.Summary.class, fixture.cluster.news).size());
    }

    @Test
    void shouldRecordWhoArrivesWithoutTellingItAgain() throws InterruptedException {
        hears(new HubNews.Recording(life, 1,
                new RecordingOrder(RecordingId.random(fixture.random), session, Instant.EPOCH,
                        new RecordingTerms(0, 0, false, JsonText.NONE)).text()));
        arrive(List.of(), ChannelTies.NONE);
        branch.tell(new MemberMove.Depart(describe()));
        change(B, List.of(facts(alice, 2)));

        String id = alice.connectionId().value();
        for (String call : List.of("elsewhere " + id + " on " + A.node(), "begin " + id + " after 1", "moved " + id,
                "elsewhere " + id + " on " + B.node() + " after 2")) {
            assertEquals(call, fixture.recorder.next());
        }
        assertEquals(0, events("recording.started", toAlice));
    }

    @Test
    void shouldEndAndBeginRecordedFilesAtTheSameHandover() {
        hears(new HubNews.Recording(life, 1,
                new RecordingOrder(RecordingId.random(fixture.random), session, Instant.EPOCH,
                        new RecordingTerms(0, 0, false, JsonText.NONE)).text()));

        arrive(List.of(), ChannelTies.NONE.with(new FeatureState("recording-handover", 0, "1970-01-01T00:00:00.020Z")));
        assertEquals(Instant.ofEpochMilli(20), fixture.recorder.handover);

        CompletableFuture<BranchCommand.Copied> copy = new CompletableFuture<>();
        branch.tell(new BranchCommand.Checkpoint(alice.connectionId(), B.node(), true, copy));
        assertEquals(List.of(), copy.join().belonging().ties().states(), "a standby takes over at another time");

        fixture.setClock(Duration.ofSeconds(7));
        MovedConnection moved = describe();
        branch.tell(new BranchCommand.Checkpoint(alice.connectionId(), B.node(), true, new CompletableFuture<>()));
        branch.tell(new MemberMove.Depart(moved));
        assertEquals(fixture.node(1).clocks().instant().plusMillis(40), fixture.recorder.handover);
        assertEquals(String.valueOf(fixture.recorder.handover),
                moved.belonging().ties().state("recording-handover").orElseThrow().text());
    }

    @Test
    void shouldForgetTheHandoverOfAMigrationThatFailed() {
        hears(new HubNews.Recording(life, 1,
                new RecordingOrder(RecordingId.random(fixture.random), session, Instant.EPOCH,
                        new RecordingTerms(0, 0, false, JsonText.NONE)).text()));
        arrive(List.of(), ChannelTies.NONE.with(new FeatureState("recording-handover", 0, "1970-01-01T00:00:00.020Z")));
        MovedConnection moved = describe();

        branch.tell(new MemberMove.Stay(ROOM, alice.connectionId()));
        branch.tell(new MemberMove.Depart(moved));

        assertNull(fixture.recorder.handover);
    }

    /** Has done what it is told when that call returns. */
    private static <T> ActorRef<T> spawn(Behavior<T> behavior) {
        return kit.spawn(behavior, DispatcherSelector.fromConfig("akka.test.calling-thread-dispatcher"));
    }

    private static ActorRef<ConnectionCommand> actor(List<ConnectionCommand> told) {
        return spawn(Behaviors.receiveMessage(command -> {
            told.add(command);
            return Behaviors.same();
        }));
    }

    private void pass(long seconds) {
        for (long second = 0; second < seconds; second++) {
            fixture.pass(Duration.ofSeconds(1));
        }
    }

    private void hears(HubNews news) {
        branch.tell(new BranchCommand.HubSaid(news));
    }

    private void attach(List<MemberFacts> onA, List<MemberFacts> onB) {
        hears(new HubNews.Attached(++stream, life, session, List.of(A, B), Set.of(), true));
        hears(new HubNews.Listing(stream, 1, A, NewsPage.ONLY, onA));
        hears(new HubNews.Listing(stream, 2, B, NewsPage.ONLY, onB));
        number = 2;
    }

    private void open(List<MemberFacts> onA, List<MemberFacts> onB) {
        attach(onA, onB);
        hears(new HubNews.SessionOpen(life, session, SessionTerms.NONE));
    }

    private void change(NodeLife node, List<MemberFacts> joined) {
        hears(new HubNews.Change(stream, ++number, node, joined, List.of()));
    }

    private void enterBoth() {
        open(List.of(), List.of());
        for (Member member : List.of(alice, bob)) {
            branch.tell(new BranchCommand.Join(member, actor(member.equals(alice) ? toAlice : toBob), MediaMeter.NONE));
            branch.tell(new BranchCommand.Connected(member.connectionId(), TransportKind.TURN_UDP));
            fixture.reports.expect(ChannelReport.ConnectionCreated.class);
        }
        toAlice.clear();
        toBob.clear();
    }

    /** Alice comes from A. */
    private void arrive(List<MemberFacts> onB, ChannelTies ties) {
        ActorRef<ConnectionCommand> actor = actor(toAlice);
        branch.tell(new MemberMove.Expect(ROOM, alice.connectionId(), session, actor));
        open(List.of(facts(alice, 0)), onB);
        branch.tell(
                new MemberMove.Arrive(new MovedConnection(alice, new Belonging(A.node(), 1, session, 0, Map.of(), ties),
                        "here", TransportKind.DIRECT_UDP), actor, MediaMeter.NONE));
    }

    /** Alice is about to go to B. */
    private MovedConnection describe() {
        branch.tell(new MemberMove.Describe(ROOM, alice.connectionId()));
        List<MemberMove.Described> all = of(MemberMove.Described.class, toAlice);
        MemberMove.Described last = all.get(all.size() - 1);
        return new MovedConnection(last.member(), last.belonging(), B.node(), TransportKind.DIRECT_UDP);
    }

    private LocalFilters.Paused pause() {
        CompletableFuture<LocalFilters.Paused> reply = new CompletableFuture<>();
        branch.tell(new BranchCommand.Ask<>(new FilterRequest.Pause(alice.connectionId(), bob.connectionId(), true),
                reply));
        return reply.join();
    }

    private List<ConnectionId> unlisted() {
        return of(BranchNews.Change.class, fixture.cluster.news).stream().flatMap(change -> change.left().stream())
                .toList();
    }

    private static ChannelTies ties(List<ConnectionId> senders, ChannelTies.Withheld withheld) {
        return new ChannelTies(false, "", senders, withheld, ChannelTies.Share.ONE, 0, Optional.empty(),
                Moderated.NONE, List.of());
    }

    private static MemberFacts facts(Member member, int moves) {
        return MemberFacts.of(member, TransportKind.TURN_UDP, 0).moved(moves);
    }

    private static long events(String type, List<ConnectionCommand> told) {
        return of(ConnectionCommand.Notified.class, told).stream().flatMap(each -> each.events().stream())
                .filter(event -> event.contains(type)).count();
    }

    private static <T> List<T> of(Class<T> kind, Collection<?> all) {
        return all.stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}

package starling.media.actor.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.RecordingId;
import starling.core.id.SessionId;
import starling.core.json.JsonText;
import starling.core.media.TransportKind;
import starling.core.media.WantedEncodings;
import starling.core.member.ChannelCounts;
import starling.core.member.Member;
import starling.core.member.MemberFacts;
import starling.core.member.MemberNames;
import starling.core.member.RecordingOrder;
import starling.core.member.RecordingTerms;
import starling.core.member.SessionTerms;
import starling.core.rights.Identity;
import starling.core.rights.Moderation;
import starling.core.rights.Sending;
import starling.core.signaling.Label;
import starling.core.terms.AuthAnswer;
import starling.core.terms.AuthVerdict;
import starling.core.terms.Overrides;
import starling.media.actor.command.ControlQueue;
import starling.media.actor.command.Takeovers;
import starling.media.channel.Audience;
import starling.media.channel.BranchNews;
import starling.media.channel.FeatureState;
import starling.media.channel.HubNews;
import starling.media.channel.Moderated;
import starling.media.channel.NewsPage;
import starling.media.channel.NodeLife;
import starling.media.engine.MediaCloseReason;
import starling.media.engine.MediaEvents;
import starling.media.engine.MediaState;
import starling.media.engine.MediaStats;
import starling.media.members.EndOrder;
import starling.media.members.MemberSelection;
import starling.media.members.ModerationOrder;
import starling.media.members.OrderPort;
import starling.media.move.MoveOutcome;
import starling.media.move.StandbyNodes;
import starling.media.move.StandbyPort;
import starling.media.port.ChannelReport;
import starling.media.port.ConnectionLimit;

/** A call on node A has its standby on B, and C is the next candidate. Media and cluster are scripted. */
@Tag("slow")
class StandbyConnectionTest extends TwoNodesAndACall {
    private static final int STEP_MILLIS = 50;

    private final MovingNode c = node("nodeC", new ConnectionLimit(3), true, MemberNames.USUAL);
    private final List<MovingNode> all = List.of(a, b, c);
    private final ScriptedStandbys cluster = new ScriptedStandbys(all);
    private final Map<MovingNode, Integer> answered = new HashMap<>();
    private boolean answers = true;

    @Override
    boolean hasStandbys() {
        return true;
    }

    private void callWithStandby() throws InterruptedException {
        call("");
        a.tables.tell(MovingNode.ROOM, new HubNews.Teller(a.branchLife, true));
        run(2_000);
        assertStandby(b);
    }

    /** Meanwhile the coordinator and the client answer. */
    private void run(int millis) {
        for (int passed = 0; passed < millis; passed += STEP_MILLIS) {
            pass(STEP_MILLIS);
            all.forEach(MovingNode::keepBooks);
            all.stream().filter(node -> answers && node.media.events(id) != null).forEach(this::answer);
        }
    }

    private void answer(MovingNode owner) {
        List<String> offers = offers(owner);
        for (String offer : offers.subList(answered.getOrDefault(owner, 0), offers.size())) {
            say(owner, Label.SIGNALING, ClientText.answer(offer));
            if (offer.contains("a=candidate:standby")) {
                all.stream().filter(node -> node != owner && node.media.events(id) != null)
                        .forEach(node -> node.media.events(id).reached());
            }
        }
        answered.put(owner, offers.size());
    }

    private static List<String> offers(MovingNode node) {
        return node.sent(Label.SIGNALING, "re-offer");
    }

    private static List<String> find(String pattern, String offer) {
        return Pattern.compile(pattern).matcher(offer).results().map(MatchResult::group).toList();
    }

    /** It uses a WebSocket, so it gets no standby. */
    private ConnectionId sender() throws InterruptedException {
        return enter(a, new TestSocket(), ",\"data_channel_signaling\":false");
    }

    private void assertStandby(MovingNode... expected) {
        assertEquals(Stream.of(expected).map(MovingNode::node).toList(),
                all.stream().filter(node -> node.fixture.cluster.standbys.isPresent()
                        && ScriptedStandbys.port(node).counts().held() > 0).map(MovingNode::node).toList(),
                "members with a checkpoint");
    }

    private static long reports(MovingNode node, Class<? extends ChannelReport> type) {
        return node.reports.stream().filter(type::isInstance).count();
    }

    @Test
    void shouldReportTheEndOfAConnectionThatArrivesAsItsSessionIsTerminated() throws InterruptedException {
        callWithStandby();
        cluster.remove(a);
        run(1_000);

        b.whileBusy(() -> {
            b.registry.endSession(MovingNode.ROOM, MovingNode.SESSION);
            b.media.events(id).clientTurned();
        });
        run(1_000);

        assertEquals(1, reports(b, ChannelReport.ConnectionDestroyed.class));
        assertEquals(Optional.empty(), b.tables.branch(MovingNode.ROOM));
    }

    @Test
    void shouldSurviveTwoCrashesWithoutALeaveOrAJoin() throws InterruptedException {
        a.migrationState = Map.of("ticket", "digest");
        callWithStandby();
        cluster.kill(a);
        run(9_000);
        assertCallOn(b);
        assertStandby(c);
        cluster.kill(b);
        run(9_000);

        assertCallOn(c);
        assertTrue(c.wasTold("take over"));
        assertEquals(Optional.of(2), c.registry.moves().epoch(id));
        assertEquals(List.of("here"), c.events);
        assertEquals(a.migrationState, c.migrationState);
        assertEquals(List.of(), c.reports);
        assertEquals(List.of(), c.sent(Label.NOTIFY, "connection."));
    }

    @Test
    void shouldNotLeaveTheRecordingsReportToAStandbyThatMayFail() throws InterruptedException {
        callWithStandby();
        RecordingOrder order = new RecordingOrder(RecordingId.random(a.fixture.random), MovingNode.SESSION,
                Instant.EPOCH, new RecordingTerms(0, 0, false, JsonText.NONE));
        a.tables.tell(MovingNode.ROOM, new HubNews.Recording(a.branchLife, 1, order.text()));
        run(1_000);
        assertEquals(Set.of(id), a.fixture.recorder.continuable);
        assertEquals(false, a.fixture.recorder.shared);
    }

    @Test
    void shouldAppointAnotherStandbyWhenTheClientChangesItsNetwork() throws InterruptedException {
        callWithStandby();

        a.moves.network = 2;
        a.media.events(id).checkpointDue();
        run(4_000);

        assertStandby(c);
        assertEquals(2, c.moves.network);
    }

    @Test
    void shouldKeepTheParticipantForOthersUntilItIsTakenOver() throws InterruptedException {
        callWithStandby();
        TestSocket viewer = new TestSocket();
        enter(b, viewer, "");
        b.attaches = false;
        Member member = a.reports.stream().filter(ChannelReport.ConnectionCreated.class::isInstance)
                .map(ChannelReport.ConnectionCreated.class::cast).findAny().orElseThrow().facts().member();
        NodeLife owner = ScriptedStandbys.life(a);
        b.tables.tell(MovingNode.ROOM,
                new HubNews.Attached(++b.stream, b.branchLife, MovingNode.SESSION, List.of(owner), Set.of(), true));
        b.tables.tell(MovingNode.ROOM, new HubNews.Listing(b.stream, 1, owner, NewsPage.ONLY,
                List.of(MemberFacts.of(member, TransportKind.DIRECT_UDP, 0))));
        run(500);
        assertEquals(2, viewer.count("connection.created"));
        cluster.remove(a);
        run(4_000);
        b.media.events(id).clientTurned();
        run(9_000);

        assertTrue(b.registry.joined().contains(id));
        assertEquals(2, viewer.count("connection.created"));
        assertEquals(0, viewer.count("connection.destroyed"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldHoldAnOfferUntilItsCheckpointIsConfirmedOrHalfASecondHasPassed(boolean confirmed)
            throws InterruptedException {
        callWithStandby();
        cluster.silent.add(b);
        sender();
        run(450);
        push(a, "behind the offer");
        assertEquals(1, offers(a).size());
        assertEquals(List.of(), pushed(a));

        if (confirmed) {
            cluster.heal();
        } else {
            run(150);
        }
        assertEquals(2, offers(a).size());
        assertEquals(List.of("behind the offer"), pushed(a));
    }

    @Test
    void shouldRepeatAnUnansweredOfferWithNewSsrcsAfterACrash() throws InterruptedException {
        callWithStandby();
        answers = false;
        sender();
        run(100);
        String unanswered = offers(a).get(1);
        cluster.kill(a);
        run(100);
        String repeated = offers(b).get(0);
        assertEquals(find("a=mid:\\w+", unanswered), find("a=mid:\\w+", repeated));
        assertTrue(Collections.disjoint(find("a=ssrc:\\d+", unanswered), find("a=ssrc:\\d+", repeated)));
        say(b, Label.SIGNALING, ClientText.answer(offers(a).get(0)));
        assertNull(b.media.tracks.get(id), "media after the answer to an older offer");

        answer(b);
        run(2_000);
        assertEquals(2, b.media.tracks.get(id).sends().size());
        assertCallOn(b);
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 160_000})
    void shouldLeaveTheCallWithAnOwnerThatIsRemovedButHealthy(int millis) throws InterruptedException {
        callWithStandby();
        cluster.remove(a);
        run(millis);
        cluster.join(a);
        run(5_000);

        assertCallOn(a);
        assertEquals(List.of(), b.events);
        assertStandby(b);
    }

    @Test
    void shouldNotTakeOverFromAMember() throws InterruptedException {
        callWithStandby();
        b.media.events(id).clientTurned();
        run(1_000);
        assertEquals(List.of(), b.events);

        cluster.remove(a);
        run(1_500);
        assertCallOn(b);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldPassOverACandidateThatIsFullOrSilent(boolean full) throws InterruptedException {
        if (full) {
            for (int i = 0; i < b.limit.max(); i++) {
                guest(b);
            }
        } else {
            cluster.silent.add(b);
        }
        call("");
        run(15_000);

        assertCallOn(a);
        assertStandby(c);
    }

    @Test
    void shouldReplaceADrainingStandbyUnlessItIsTheLast() throws InterruptedException {
        callWithStandby();

        cluster.drain(b);
        run(2_000);
        assertStandby(c);

        cluster.drain(c);
        run(2_000);
        assertStandby(c);
        assertCallOn(a);
    }

    @Test
    void shouldReplaceADeadStandby() throws InterruptedException {
        callWithStandby();
        cluster.kill(b);
        run(2_000);

        assertCallOn(a);
        assertStandby(c);
    }

    @Test
    void shouldReplaceASilentStandbyOnlyAfterItHasExpired() throws InterruptedException {
        callWithStandby();
        cluster.silent.add(b);
        run(85_000);
        assertStandby(b);
        run(85_000);

        assertCallOn(a);
        assertStandby(c);
        assertNothingOn(b);
    }

    @Test
    void shouldKeepAClientThatIgnoresTheStandbysOffer() throws InterruptedException {
        answers = false;
        call("");
        run(60_000);

        assertCallOn(a);
        assertStandby();
    }

    @Test
    void shouldReleaseTheStandbyBeforeAMigration() throws InterruptedException {
        callWithStandby();
        cluster.silent.add(b);
        CompletableFuture<MoveOutcome> outcome = lead(a, c);
        assertEquals(List.of(), c.asked);
        cluster.heal();
        assertNothingOn(b);
        pass(20);
        follow(a);
        answered.put(a, offers(a).size());
        run(21_000);

        assertOutcome(MoveOutcome.Kind.MOVED, outcome);
        assertStandby(a);
        assertCallOn(c);
    }

    @Test
    void shouldNotMigrateWhileTheStandbyIsSilent() throws InterruptedException {
        callWithStandby();
        cluster.silent.add(b);
        CompletableFuture<MoveOutcome> outcome = lead(a, c);
        run(5_000);

        assertOutcome(MoveOutcome.Kind.AWAITS_RELEASE, outcome);
        assertCallOn(a);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldReportNoEndOnAFormerOwnerThatReturns(boolean iceFailed) throws InterruptedException {
        callWithStandby();
        cluster.remove(a);
        b.media.events(id).clientTurned();
        if (iceFailed) {
            failIce();
        }
        run(10_000);
        cluster.join(a);
        run(25_000);

        assertEquals(List.of("created", "away"), a.events);
        assertEquals(0, reports(a, ChannelReport.ConnectionDestroyed.class));
        assertNothingOn(a);
        assertCallOn(b);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFindTheSuccessorAfterAnUnnoticedRemoval(boolean duringTakeover) throws InterruptedException {
        callWithStandby();
        cluster.removeUnnoticed(a);
        run(1_000);
        if (duringTakeover) {
            b.whileBusy(() -> {
                b.media.events(id).clientTurned();
                failIce();
            });
        } else {
            b.media.events(id).clientTurned();
            run(5_000);
            a.media.events(id).checkpointDue();
        }
        run(3_000);
        cluster.remove(a);
        a.fixture.cluster.serves = true;
        cluster.join(a);
        run(2_000);

        assertEquals(List.of("created", "away"), a.events);
        assertEquals(0, reports(a, ChannelReport.ConnectionDestroyed.class));
        assertCallOn(b);
    }

    @Test
    void shouldReportAnEndWithoutALeaseIfTheStandbyConfirmsItsRelease() throws InterruptedException {
        callWithStandby();
        a.fixture.cluster.serves = false;

        failIce();

        assertEquals(1, reports(a, ChannelReport.ConnectionDestroyed.class));
    }

    @Test
    void shouldReportTheEndOfACallThatNoStandbyHasContinued() throws InterruptedException {
        callWithStandby();
        cluster.remove(a);
        failIce();
        cluster.join(a);
        run(2_000);

        assertEquals(1, reports(a, ChannelReport.ConnectionDestroyed.class));
        all.forEach(TwoNodesAndACall::assertNothingOn);
    }

    private void failIce() {
        MediaEvents events = a.media.events(id);
        a.media.forget(id);
        events.closed(MediaCloseReason.ICE_FAILED, MediaStats.EMPTY);
    }

    @Test
    void shouldRestoreAChannelThatWasOnlyOnTheDeadNode() throws InterruptedException {
        a.terms = new SessionTerms(0, "{\"topic\":1}");
        callWithStandby();
        FeatureState state = new FeatureState("channel-state", 3, "{\"slide\":7}");
        a.tables.tell(MovingNode.ROOM, new HubNews.State(a.branchLife, state));
        a.tables.tell(MovingNode.ROOM, new HubNews.Streaming(a.branchLife, 2, true));
        run(1_000);
        b.attaches = false; // the coordinator dies, too
        cluster.kill(a);
        run(1_500);

        assertCallOn(b);
        assertEquals(MovingNode.SESSION, b.tables.branch(MovingNode.ROOM).orElseThrow().session());
        assertEquals(0, reports(b, ChannelReport.SessionCreated.class));
        assertEquals(a.terms, lastNews(BranchNews.SessionState.class).standing().terms());
        assertEquals(state, lastNews(BranchNews.State.class).state());
        assertTrue(lastNews(BranchNews.Streaming.class).on());
    }

    private <T> T lastNews(Class<T> type) {
        return b.fixture.cluster.news.stream().filter(type::isInstance).map(type::cast).reduce((older, newer) -> newer)
                .orElseThrow();
    }

    @Test
    void shouldReportParticipantsWithoutAStandbyAsGoneAfterEightSeconds() throws InterruptedException {
        callWithStandby();
        ConnectionId lost = sender();
        run(1_000);
        cluster.kill(a);
        run(7_900);
        assertEquals(List.of(), b.sent(Label.NOTIFY, "connection."));
        assertEquals(2, b.media.tracks.get(id).sends().size());
        run(300);

        assertEquals(List.of(lost.value()), b.sent(Label.NOTIFY, "connection.destroyed").stream()
                .map(json -> ClientText.read(json).path("connection_id").asText()).toList());
        assertEquals(List.of(), b.media.tracks.get(id).sends());
    }

    @Test
    void shouldStopAnsweringAClientWhoseOwnerIsNeverRemoved() throws InterruptedException {
        callWithStandby();
        b.media.events(id).clientTurned();
        run(10_000);

        for (int seconds = 0; seconds <= 20; seconds += 5) {
            run(5_000);
            assertStandby(b);
            b.media.events(id).clientTurned();
        }
        run(50);

        assertNothingOn(b);
    }

    private static OrderPort orders(MovingNode node) {
        return node.registry.orders();
    }

    private static EndOrder disconnect(MemberSelection selection) {
        return new EndOrder(selection, Optional.empty(), "", false);
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void shouldNotContinueAConnectionThatWasDisconnected(boolean afterRemoval, boolean terminated)
            throws InterruptedException {
        callWithStandby();
        if (afterRemoval) {
            cluster.remove(a);
        }
        assertEquals(afterRemoval ? 1 : 0, orders(b).record(new EndOrder(MemberSelection.all(MovingNode.ROOM),
                Optional.of(MovingNode.SESSION).filter(any -> terminated), "", false)).pending());
        if (!afterRemoval) {
            cluster.kill(a);
        }
        run(100);

        assertNothingOn(b);
        assertChannelEndsOn(b);
        assertEquals(List.of(), b.reports);
    }

    @Test
    void shouldContinueDespiteEarlierOrdersAndOrdersForOthers() throws InterruptedException {
        orders(b).record(disconnect(MemberSelection.all(MovingNode.ROOM)));
        callWithStandby();
        orders(b).record(disconnect(MemberSelection.of(MovingNode.ROOM, new ClientId("other"))));
        cluster.kill(a);
        run(1_500);

        assertCallOn(b);
    }

    @Test
    void shouldHoldAnEndBackWhileTheMediaLoopIsBlocked() throws InterruptedException {
        callWithStandby();
        cluster.silent.add(b);
        a.media.full(true);

        a.registry.disconnect(MemberSelection.of(MovingNode.ROOM, id), "");
        run(7_000);
        assertFalse(a.events.contains("destroyed"));

        a.media.full(false);
        cluster.heal();
        run(7_000);
        assertNothingOn(a);
    }

    @Test
    void shouldNeedTheStandbysConfirmationUntilItIsReleased() throws InterruptedException {
        callWithStandby();
        cluster.silent.add(b);
        MemberSelection client = MemberSelection.of(MovingNode.ROOM, id);

        a.registry.disconnect(client, "");
        run(1_000);
        assertEquals(Optional.of(List.of(b.node())), orders(a).otherNodes(client));
        assertEquals(List.of(), a.registry.connections(Optional.empty(), Optional.empty(), 1));

        cluster.heal();
        assertEquals(List.of(), orders(a).standbyNodes(MovingNode.ROOM));
    }

    @Test
    void shouldKeepTheReasonOfAnEndThatWaitsForItsStandby() throws InterruptedException {
        callWithStandby();
        cluster.silent.add(b);

        a.registry.disconnect(MemberSelection.all(MovingNode.ROOM), "{\"first\":1}");
        a.registry.disconnect(MemberSelection.all(MovingNode.ROOM), "{\"second\":2}");
        cluster.heal();

        String end = a.reports.stream().filter(ChannelReport.ConnectionDestroyed.class::isInstance)
                .map(ChannelReport.ConnectionDestroyed.class::cast).findAny().orElseThrow().end().toString();
        assertTrue(end.contains("first"), end);
    }

    @Test
    void shouldReplayAMissedOrderOnlyToOlderConnections() throws InterruptedException {
        callWithStandby();
        EndOrder order = disconnect(MemberSelection.all(MovingNode.ROOM));

        orders(a).replay(new EndOrder.Aged(order, 3_600_000));
        assertCallOn(a);
        orders(a).replay(new EndOrder.Aged(order, 0));
        assertEquals(1, reports(a, ChannelReport.ConnectionDestroyed.class));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldReplayTheTerminationOfASessionThatHasMergedSince(boolean mergedSince) throws InterruptedException {
        callWithStandby();
        a.attaches = false;
        a.tables.tell(MovingNode.ROOM, new HubNews.Attached(++a.stream, a.branchLife,
                SessionId.random(a.fixture.random), List.of(), Set.of(), true));
        run(mergedSince ? 0 : 100);

        orders(a).replay(new EndOrder.Aged(
                new EndOrder(MemberSelection.all(MovingNode.ROOM), Optional.of(MovingNode.SESSION), "", false), 0));

        assertEquals(mergedSince ? 1 : 0, reports(a, ChannelReport.ConnectionDestroyed.class));
    }

    @Test
    void shouldReportPendingParticipantsAndConfirmedModerationInTheFirstSummary() throws InterruptedException {
        callWithStandby();
        Moderated locked = new Moderated(1, new Moderation(true, Map.of()).text());
        assertEquals(List.of(b.node()), orders(a).standbyNodes(MovingNode.ROOM));
        orders(b).record(new ModerationOrder(MovingNode.ROOM, MovingNode.SESSION, locked, Optional.empty()));
        Set<Long> withoutA = Set.of(ScriptedStandbys.life(b).incarnation());
        assertTrue(b.tables.awaitsRestore(MovingNode.ROOM, withoutA));
        b.attaches = false;

        cluster.remove(a);

        assertFalse(b.tables.awaitsRestore(MovingNode.ROOM, withoutA));
        assertEquals(1, b.fixture.cluster.news.stream().filter(BranchNews.Summary.class::isInstance).count());
        assertEquals(List.of(id), lastNews(BranchNews.Summary.class).takeovers().orElseThrow().connections());
        assertEquals(locked, lastNews(BranchNews.Moderation.class).moderated());
    }

    @Test
    void shouldRestoreBeforeTheFirstSummaryAlsoAfterAnEarlierTakeover() throws InterruptedException {
        callWithStandby();
        cluster.kill(a);
        run(5_000);
        Moderated locked = new Moderated(1, new Moderation(true, Map.of()).text());
        orders(c).record(new ModerationOrder(MovingNode.ROOM, MovingNode.SESSION, locked, Optional.empty()));
        c.attaches = false;

        cluster.remove(b);

        assertEquals(List.of(1L), c.fixture.cluster.news.stream().filter(BranchNews.Summary.class::isInstance)
                .map(summary -> ((BranchNews.Summary) summary).moderated()).toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldReportAPendingGuestToTheLockOnlyIfItGetsTickets(boolean tickets) throws InterruptedException {
        socket = new TestSocket();
        id = enter(a, socket,
                new AuthVerdict.Allowed(Overrides.NONE,
                        new Identity(true, Optional.empty(), Optional.empty(), false, 0)),
                ClientText.connect(MovingNode.ROOM.value(), "sendrecv").replace("}",
                        ",\"data_channel_signaling\":true,\"ignore_disconnect_websocket\":true"
                                + (tickets ? ",\"starling_resume\":{}}" : "}")));
        a.media.events(id).dataChannelsOpened();
        run(2_000);
        assertStandby(b);
        b.attaches = false;

        cluster.remove(a);

        assertEquals(tickets ? List.of(new ClientId(id.value())) : List.of(),
                lastNews(BranchNews.Summary.class).takeovers().orElseThrow().clients());
    }

    @Test
    void shouldReportNoEndOfASessionThatStaysWithItsRemovedOwner() throws InterruptedException {
        callWithStandby();
        cluster.remove(a);
        run(100);
        b.tables.tell(MovingNode.ROOM, new HubNews.Attached(++b.stream, b.branchLife, MovingNode.SESSION,
                List.of(ScriptedStandbys.life(c)), Set.of(), false)); // a second standby node
        run(21_000);

        assertChannelEndsOn(b);
        assertEquals(0, reports(b, ChannelReport.SessionDestroyed.class));
    }

    @Test
    void shouldAskTheCoordinatorFirstIfAnIdleNodeReportsTheSession() throws InterruptedException {
        callWithStandby();
        a.tables.tell(MovingNode.ROOM, new HubNews.Teller(a.branchLife, false));
        run(1_000);
        b.attaches = false;

        cluster.kill(a);
        run(500);

        assertFalse(b.wasTold("take over"));
    }

    @Test
    void shouldKeepExactlyThePendingParticipants() throws InterruptedException {
        callWithStandby();
        ConnectionId pendingElsewhere = sender();
        ConnectionId lost = sender();
        run(1_000);
        cluster.kill(a);
        run(1_000);

        for (int number = 1; number <= 3; number++) {
            b.tables.tell(MovingNode.ROOM,
                    new HubNews.Checked(b.stream, number, 0, Optional.empty(), Optional.of(List.of(pendingElsewhere))));
            run(5_000);
            assertEquals(List.of(lost.value()), b.sent(Label.NOTIFY, "connection.destroyed").stream()
                    .map(json -> ClientText.read(json).path("connection_id").asText()).toList());
        }
    }

    @Test
    void shouldWaitForASlowCoordinator() throws InterruptedException {
        callWithStandby();
        a.tables.tell(MovingNode.ROOM, new HubNews.Checked(a.stream, 1, 0,
                Optional.of(new Audience(new ChannelCounts(0, 0, 1), 1, Optional.empty()))));
        run(1_000);
        b.attaches = false;
        cluster.kill(a);
        run(40_000);
        assertEquals(List.of(), b.events);

        b.attaches = true;
        run(1_500);
        assertCallOn(b);
    }

    @Test
    void shouldHaveAStandbyAgainSoonAfterOwnerAndStandbyRejoin() throws InterruptedException {
        callWithStandby();
        cluster.remove(a);
        cluster.remove(b);
        run(5_000);
        cluster.join(b);
        cluster.join(a);
        run(5_000);

        assertCallOn(a);
        assertStandby(c);
    }

    @Test
    void shouldPassADisconnectFromAFormerOwnerToTheSuccessor() throws InterruptedException {
        callWithStandby();
        cluster.remove(a);
        b.media.events(id).clientTurned();
        run(1_500);

        a.registry.disconnect(MemberSelection.of(MovingNode.ROOM, id), "");
        cluster.join(a);
        run(2_000);

        assertEquals(0, reports(a, ChannelReport.ConnectionDestroyed.class));
        assertEquals(1, reports(b, ChannelReport.ConnectionDestroyed.class));
    }

    /** Returns the standby node, which had no room for {@code others} further participants. */
    private MovingNode largeFailover(int count, int others) throws InterruptedException {
        return largeFailover(count, others, 0);
    }

    /** @param ended the first connections, which the API disconnects just before the crash */
    private MovingNode largeFailover(int count, int others, int ended) throws InterruptedException {
        List<ConnectionId> ids = new ArrayList<>();
        MovingNode owner = node("nodeD", new ConnectionLimit(count + others), true, MemberNames.USUAL);
        MovingNode standby = node("nodeE", new ConnectionLimit(count), true, MemberNames.USUAL);
        ScriptedStandbys pair = new ScriptedStandbys(List.of(owner, standby));
        for (int i = 0; i < count + others; i++) {
            id = enter(owner, new TestSocket(), AuthAnswer.read(
                    "{\"allowed\":true,\"data_channel_signaling\":true,\"ignore_disconnect_websocket\":true}")
                    .verdict(),
                    ClientText.connect(MovingNode.ROOM.value(), i == count / 2 ? "sendonly" : "recvonly"));
            owner.media.events(id).dataChannelsOpened();
            ids.add(id);
        }
        owner.tables.tell(MovingNode.ROOM, new HubNews.Teller(owner.branchLife, true));
        pass(1_100);
        for (int window = 0; window <= count / ControlQueue.WINDOW; window++) {
            ids.stream().flatMap(each -> Stream.ofNullable(standby.media.events(each)))
                    .forEach(MediaEvents::reached);
        }

        ids.subList(0, ended)
                .forEach(each -> orders(standby).record(disconnect(MemberSelection.of(MovingNode.ROOM, each))));
        pair.kill(owner);
        run(4_000 * Math.max(1, count / ControlQueue.WINDOW)); // its clients do not answer
        assertEquals(count - ended, standby.registry.joined().size());
        return standby;
    }

    @Test
    void shouldReportALargeFailoverSoonIfParticipantsMayBeOnAnotherStandby() throws InterruptedException {
        assertTrue(largeFailover(ControlQueue.WINDOW + 1, 1).fixture.cluster.news.stream()
                .anyMatch(BranchNews.Summary.class::isInstance));
    }

    @Test
    void shouldAnnounceNobodyOfABroadcastAgain() throws InterruptedException {
        MovingNode standby = largeFailover(130, 0);

        assertEquals(List.of(), standby.sent(Label.NOTIFY, "notify"));
    }

    @Test
    void shouldKeepTheParticipantsWhenTheConnectionsThatCarriedThemHaveEnded() throws InterruptedException {
        MovingNode standby = largeFailover(10, 0, 2);

        assertEquals(List.of(), standby.sent(Label.NOTIFY, "notify").stream()
                .filter(message -> message.contains("connection.created")).toList());
    }

    /** Fills the node's queue for {@link ControlQueue#OVERDUE}, as a large failover does. */
    private static void occupy(MovingNode node) {
        ControlQueue queue = ((Takeovers) ScriptedStandbys.port(node)).queue();
        for (int i = 0; i <= ControlQueue.WINDOW; i++) {
            queue.add(i < ControlQueue.WINDOW ? ControlQueue.Kind.EARLY_MEDIA : ControlQueue.Kind.COMPLETION,
                    () -> {});
        }
    }

    /** Its checkpoint has its tracks, and its standby is busy. */
    private void crashAmongMany() throws InterruptedException {
        callWithEarlyMedia();
        occupy(b);
        cluster.kill(a);
    }

    private void callWithEarlyMedia() throws InterruptedException {
        call("");
        MediaState state = a.moves.checkpointed;
        a.moves.checkpointed = new MediaState(state.dtls(), state.srtp(), state.dataChannels(),
                new MediaState.Orders(a.media.tracks.get(id), Set.of(), WantedEncodings.BEST, 0, Sending.ALL),
                state.tracks(), state.counted());
        a.tables.tell(MovingNode.ROOM, new HubNews.Teller(a.branchLife, true));
        run(2_000);
    }

    private static ModerationOrder lock() {
        return new ModerationOrder(MovingNode.ROOM, MovingNode.SESSION,
                new Moderated(1, new Moderation(true, Map.of()).text()), Optional.empty());
    }

    @Test
    void shouldResumeMediaAtOnceAndTheRestInItsTurn() throws InterruptedException {
        crashAmongMany();
        assertTrue(b.wasTold("resume early"));
        run(2_000);
        assertEquals(List.of(List.of(), List.of()), List.of(b.registry.joined(), b.tables.branches()));

        run(3_000);
        assertEquals(1, b.media.calls().stream().filter("take over"::equals).count());
        assertCallOn(b);
    }

    @Test
    void shouldTakeOverAtOnceWhenTheCoordinatorAsks() throws InterruptedException {
        crashAmongMany();

        assertTrue(b.tables.awaitsRestore(MovingNode.ROOM, Set.of()));
        assertEquals(List.of(), b.registry.joined());
        b.tables.expediteRestore(MovingNode.ROOM);
        assertEquals(List.of(id), b.registry.joined());
        assertEquals(List.of(), List.copyOf(b.fixture.cluster.news), "the first summary waits for its turn");
        b.tables.attach(MovingNode.ROOM);
        assertEquals(1, b.fixture.cluster.news.stream().filter(BranchNews.Summary.class::isInstance).count());
    }

    @Test
    void shouldNotResumeEarlyUnderOlderModerationThanTheStandbyHasConfirmed() throws InterruptedException {
        callWithEarlyMedia();
        orders(b).record(lock());
        cluster.kill(a);
        run(2_000);

        assertFalse(b.wasTold("resume early"));
        assertCallOn(b);
    }

    @Test
    void shouldNotResumeEarlyWithoutItsLease() throws InterruptedException {
        callWithEarlyMedia();
        b.fixture.cluster.serves = false;
        cluster.kill(a);

        assertFalse(b.wasTold("resume early"));
    }

    @Test
    void shouldNotResumeEarlyAfterADisconnect() throws InterruptedException {
        callWithEarlyMedia();
        orders(b).record(disconnect(MemberSelection.of(MovingNode.ROOM, id)));
        cluster.kill(a);

        assertFalse(b.wasTold("resume early"));
        assertNothingOn(b);
    }

    @Test
    void shouldSuspendEarlyMediaWhenModerationChanges() throws InterruptedException {
        crashAmongMany();
        orders(b).record(lock());

        assertTrue(b.wasTold("suspend"));
        run(2_000);
        assertCallOn(b);
    }

    @Test
    void shouldEndEarlyMediaAtADisconnect() throws InterruptedException {
        crashAmongMany();

        assertEquals(1, orders(b).record(disconnect(MemberSelection.of(MovingNode.ROOM, id))).pending());
        assertNothingOn(b);
    }

    @Test
    void shouldReportAClientThatLeavesDuringEarlyMedia() throws InterruptedException {
        crashAmongMany();
        MediaEvents events = b.media.events(id);
        say(b, Label.SIGNALING, "{\"type\":\"disconnect\"}");
        events.closed(MediaCloseReason.DTLS_CLOSED, MediaStats.EMPTY);

        assertEquals(1, reports(b, ChannelReport.ConnectionDestroyed.class));
    }

    @Test
    void shouldTakeOverAtOnceWhenTheClientSendsAMessage() throws InterruptedException {
        crashAmongMany();

        say(b, Label.SIGNALING, "{\"type\":\"disconnect\"}");

        assertEquals(1, reports(b, ChannelReport.ConnectionDestroyed.class));
    }

    @Test
    void shouldRestoreTheChannelBeforeAnApiCallLooksAtIt() throws InterruptedException {
        crashAmongMany();
        assertTrue(b.registry.hasBranch(MovingNode.ROOM));
        assertEquals(List.of(), b.registry.joined());

        assertTrue(b.registry.restore(MovingNode.ROOM).toCompletableFuture().join());
        assertEquals(List.of(id), b.registry.joined());
    }

    @Test
    void shouldTakeOverAtOnceWhenTheConnectionIsLookedUp() throws InterruptedException {
        crashAmongMany();

        ScriptedStandbys.port(b).expedite(id);

        assertEquals(List.of(id), b.registry.joined());
    }

    @Test
    void shouldNotEndEarlyMediaWhoseTurnDoesNotCome() throws InterruptedException {
        crashAmongMany();

        for (int second = 0; second < 92; second++) {
            occupy(b);
            run(1_000);
        }

        assertCallOn(b);
    }

    @Test
    void shouldAskABusyStandbyAgainWithoutBackingOff() throws InterruptedException {
        cluster.remove(c);
        call("");
        for (int i = 0; i < 8; i++) {
            occupy(b);
            run(2_000);
        }
        assertEquals(0, ScriptedStandbys.port(b).counts().held());

        run(4_000);
        assertEquals(1, ScriptedStandbys.port(b).counts().held());
    }

    @Test
    void shouldKeepItsIndicesLimitedUntilTheClientHasAnsweredAProbe() throws InterruptedException {
        callWithStandby();
        answers = false;
        cluster.remove(a);
        cluster.join(a);
        run(10_000);
        assertTrue(a.moves.indicesLimited);
        assertStandby();

        answers = true;
        run(2_000);
        cluster.remove(ScriptedStandbys.port(b).counts().held() > 0 ? b : c);
        assertFalse(a.moves.indicesLimited);
    }

    @Test
    void shouldOfferNewSsrcsWhenTheIndicesRunOut() throws InterruptedException {
        callWithStandby();
        sender();
        run(1_000);
        List<String> before = find("a=ssrc:\\d+", offers(a).get(offers(a).size() - 1));

        a.media.events(id).indicesRunOut();
        run(1_000);

        List<String> after = find("a=ssrc:\\d+", offers(a).get(offers(a).size() - 1));
        assertEquals(before.size(), after.size());
        assertTrue(!after.isEmpty() && Collections.disjoint(before, after));
    }

    @Test
    void shouldPromoteTheStandbyWithoutAnOffer() throws InterruptedException {
        callWithStandby();
        int offered = offers(a).size();

        CompletableFuture<MoveOutcome> outcome = lead(a, b);
        run(500);

        assertTrue(b.wasTold("promote"));
        assertEquals(List.of(offered, 0), List.of(offers(a).size(), offers(b).size()));
        assertEquals(new StandbyPort.Counts(0, 0), ScriptedStandbys.port(b).counts());
        assertCallOn(b);
        run(20_000);
        assertOutcome(MoveOutcome.Kind.MOVED, outcome);
    }

    @Test
    void shouldRestartIceIfTheStandbyCannotReachTheClient() throws InterruptedException {
        callWithStandby();
        b.moves.reached = CompletableFuture.failedFuture(new NoSuchElementException());
        assertNotEquals(MoveOutcome.Kind.MOVED, lead(a, b).join().kind());
        assertCallOn(a);
        run(3_000);
        assertStandby(b);

        b.moves.reached = CompletableFuture.completedFuture(TransportKind.DIRECT_UDP);
        move(a, b);
        run(500);

        assertEquals(1, b.media.calls().stream().filter("promote"::equals).count());
        assertCallOn(b);
    }

    @Test
    void shouldNotPromoteAStandbyOfTheLastRelease() throws InterruptedException {
        cluster.promotes = false;
        callWithStandby();

        move(a, b);
        run(500);

        assertFalse(b.wasTold("promote"));
        assertCallOn(b);
    }

    @Test
    void shouldNotReplayAnOrderThatAnotherNodeOnlyGotLater() throws InterruptedException {
        EndOrder order = disconnect(MemberSelection.all(MovingNode.ROOM));
        orders(a).record(order);
        callWithStandby();

        orders(a).replay(new EndOrder.Aged(order, 0));

        assertCallOn(a);
    }

    @Test
    void shouldNotRestoreASenderThatWasDisconnectedAfterTheCheckpoint() throws InterruptedException {
        callWithStandby();
        ConnectionId kicked = sender();
        run(1_000);
        orders(b).record(disconnect(MemberSelection.of(MovingNode.ROOM, kicked)));

        cluster.kill(a);
        run(1_500);

        assertEquals(List.of(), b.media.tracks.get(id).sends());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldNameARemovedNodeThatMayStillServeASelectedParticipant(boolean exited) throws InterruptedException {
        callWithStandby();
        EndOrder order = disconnect(MemberSelection.of(MovingNode.ROOM, sender()));
        run(1_000);
        if (exited) {
            cluster.kill(a);
        } else {
            cluster.remove(a);
            b.media.events(id).clientTurned();
        }
        run(1_500);

        assertEquals(exited ? List.of() : List.of(a.node()), orders(b).record(order).removedNodes());
        ModerationOrder mute = new ModerationOrder(MovingNode.ROOM, MovingNode.SESSION, Moderated.NONE,
                Optional.empty(),
                order.selection().connection().map(sender -> new ClientId(sender.value())));
        assertEquals(exited ? List.of() : List.of(a.node()), orders(b).record(mute).removedNodes());
        b.registry.endSession(MovingNode.ROOM, MovingNode.SESSION);
        run(1_000);
        assertEquals(Optional.empty(), b.tables.branch(MovingNode.ROOM));
        assertEquals(exited ? List.of() : List.of(a.node()), orders(b).record(order).removedNodes());
        run(60_000);
        assertEquals(List.of(), orders(b).record(order).removedNodes());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldKeepAnEmptySessionWhileARemovedNodeMayBringItBack(boolean rejoins) throws InterruptedException {
        callWithStandby();
        sender();
        run(1_000);
        cluster.remove(a);
        b.media.events(id).clientTurned();
        run(1_500);
        b.registry.disconnect(MemberSelection.of(MovingNode.ROOM, id), "");

        run(25_000);
        assertEquals(0, reports(b, ChannelReport.SessionDestroyed.class));

        if (rejoins) {
            cluster.join(a);
        }
        run(rejoins ? 20_000 : 45_000);
        assertEquals(1, reports(b, ChannelReport.SessionDestroyed.class));
    }

    @Test
    void shouldNotTakeItsOwnRemovalForTheEndOfItsStandby() throws InterruptedException {
        callWithStandby();
        Optional<StandbyNodes> ending = a.fixture.cluster.standbys;
        cluster.remove(a);
        b.media.events(id).clientTurned();
        cluster.remove(b);
        a.fixture.cluster.standbys = ending;
        a.tables.drainChanged();
        run(2_000);

        cluster.join(b);
        cluster.join(a);
        run(2_000);

        assertEquals(List.of("created", "away"), a.events);
    }

    @Test
    void shouldReportADisconnectOnlyWhenTheStandbyIsReleased() throws InterruptedException {
        callWithStandby();
        MemberSelection selection = MemberSelection.of(MovingNode.ROOM, id);
        assertEquals(Optional.of(List.of(b.node())), orders(a).otherNodes(selection));
        cluster.silent.add(b);

        a.registry.disconnect(selection, "");
        assertEquals(0, a.media.open());
        assertEquals(0, reports(a, ChannelReport.ConnectionDestroyed.class));

        cluster.heal();
        assertEquals(1, reports(a, ChannelReport.ConnectionDestroyed.class));
    }

    @Test
    void shouldKeepPreferencesInATakeover() throws InterruptedException {
        callWithStandby();
        setPreferences();
        run(600);

        cluster.kill(a);
        run(9_000);

        assertPreferencesOn(b);
    }
}

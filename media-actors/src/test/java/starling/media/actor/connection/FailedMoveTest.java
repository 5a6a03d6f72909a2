package starling.media.actor.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.media.actor.connection.MovingNode.ROOM;
import static starling.media.move.MoveOutcome.Kind.BUSY;
import static starling.media.move.MoveOutcome.Kind.GONE;
import static starling.media.move.MoveOutcome.Kind.IMMOVABLE;
import static starling.media.move.MoveOutcome.Kind.MOVED;
import static starling.media.move.MoveOutcome.Kind.NOT_FOLLOWED;
import static starling.media.move.MoveOutcome.Kind.REFUSED;
import static starling.media.move.MoveOutcome.Kind.UNANSWERED;
import static starling.media.move.MoveRequest.Step.CANCEL;
import static starling.media.move.MoveRequest.Step.GO;
import static starling.media.move.MoveRequest.Step.HOLD;
import static starling.media.move.MoveRequest.Step.PREPARE;
import static starling.media.move.MoveRequest.Step.REACH;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.member.CloseReason;
import starling.core.member.MemberNames;
import starling.core.signaling.Label;
import starling.media.actor.NodeActor;
import starling.media.actor.connection.migration.ArrivalActor;
import starling.media.actor.connection.migration.Departure;
import starling.media.actor.roster.RosterTest;
import starling.media.channel.HubNews;
import starling.media.channel.NodeLife;
import starling.media.engine.MediaCloseReason;
import starling.media.engine.MediaEvents;
import starling.media.engine.MediaStats;
import starling.media.members.MemberSelection;
import starling.media.move.MoveOutcome;
import starling.media.move.MoveRequest;
import starling.media.move.RecordedMoves;
import starling.media.port.ChannelReport;
import starling.media.port.Clocks;
import starling.media.port.ConnectionLimit;

/** Whatever goes wrong in a move, the call is where it was or where it should be: never in two places, and never silently nowhere. */
class FailedMoveTest extends TwoNodesAndACall {
    private static final String CALLED_BACK = "restart nodeB anew1";

    enum End {
        CLIENT, API, LIFETIME, MEDIA, NODE
    }

    @BeforeEach
    void beInACall() throws InterruptedException {
        call(",\"connection_lifetime\":1000");
    }

    private void assertStayed(MoveOutcome.Kind kind, CompletableFuture<MoveOutcome> outcome, MovingNode other) {
        assertOutcome(kind, outcome);
        assertCallOn(a);
        assertNothingOn(other);
        assertFalse(other.wasTold("resume"));
        assertEquals(List.of(List.of("created"), List.of()), List.of(a.events, other.events));
    }

    private void assertMoved(CompletableFuture<MoveOutcome> outcome) {
        release();
        assertOutcome(MOVED, outcome);
        assertNothingOn(a);
        assertCallOn(b);
        assertEquals(List.of(List.of("created", "away"), List.of("here")), List.of(a.events, b.events));
    }

    private void stop(MovingNode node) {
        node.actor.tell(new NodeActor.ShutDown(node.fixture.kit.system().ignoreRef()));
    }

    private void end(End how) {
        switch (how) {
            case CLIENT -> say(a, Label.SIGNALING, "{\"type\":\"disconnect\"}");
            case API -> assertEquals(1, a.registry.disconnect(MemberSelection.of(ROOM, id), "{\"why\":1}"));
            case LIFETIME -> pass(1_000);
            case MEDIA -> {
                MediaEvents events = a.media.events(id);
                a.media.forget(id);
                events.closed(MediaCloseReason.DTLS_CLOSED, MediaStats.EMPTY);
            }
            case NODE -> stop(a);
        }
    }

    @Test
    void shouldStayIfTheOtherNodeTakesNobody() {
        b.fixture.cluster.serves = false;
        List<MovingNode> others = List.of(b, node("full", new ConnectionLimit(0), true, MemberNames.USUAL),
                node("off", new ConnectionLimit(1), false, MemberNames.USUAL),
                node("expired",
                        new ConnectionLimit(1, Optional.of(YearMonth.of(1969, 12)),
                                new Clocks(System::nanoTime, InstantSource.fixed(Instant.EPOCH))),
                        true, MemberNames.USUAL));

        others.forEach(other -> assertStayed(REFUSED, lead(a, other), other));

        assertEquals(List.of(), a.sent(Label.SIGNALING, "re-offer"));
    }

    @Test
    void shouldStayIfTheOtherNodesLoopDoesNotKeepUp() {
        b.media.full(true);
        assertStayed(REFUSED, move(a, b), b);

        b.media.full(false);
        b.moves.reached = CompletableFuture.failedFuture(new NoSuchElementException("its loop does not keep up"));
        assertStayed(REFUSED, move(a, b), b);
        assertChannelEndsOn(b);
    }

    @Test
    void shouldStayIfItsOwnMediaIsNotAtRest() {
        a.moves.frozen = CompletableFuture
                .failedFuture(new NoSuchElementException("its data channels are being closed"));
        assertStayed(BUSY, move(a, b), b);
        assertTrue(a.wasTold(CALLED_BACK));

        b.asked.clear();
        a.moves.announced = CompletableFuture.completedFuture(Optional.empty());
        assertStayed(BUSY, lead(a, b), b);
        assertEquals(List.of(), b.asked);
    }

    @Test
    void shouldSayWhoCannotMove() throws InterruptedException {
        assertOutcome(IMMOVABLE, a.registry.moves().move(guest(a), b).toCompletableFuture());
        assertOutcome(GONE, lead(b, a));
    }

    @ParameterizedTest
    @CsvSource({"PREPARE, UNANSWERED", "REACH, NOT_FOLLOWED", "HOLD, UNANSWERED"})
    void shouldStayIfTheOtherNodeFallsSilent(MoveRequest.Step step, MoveOutcome.Kind kind) {
        b.delayed.addAll(EnumSet.range(step, CANCEL));
        CompletableFuture<MoveOutcome> outcome = move(a, b);
        push(a, "meanwhile");

        pass(5_000);
        assertOutcome(kind, outcome);
        assertEquals(step != PREPARE, a.wasTold(CALLED_BACK));
        assertEquals(List.of("meanwhile"), pushed(a));

        pass(ArrivalActor.PATIENCE.toMillis());
        assertStayed(kind, outcome, b);
        assertChannelEndsOn(b);
    }

    @ParameterizedTest
    @EnumSource(names = {"PREPARE", "REACH", "HOLD", "GO"})
    void shouldStayIfTheOtherNodeStops(MoveRequest.Step step) {
        b.delayed.add(step);
        CompletableFuture<MoveOutcome> outcome = move(a, b);
        push(a, "meanwhile");

        stop(b);
        b.deliver();

        assertEquals(List.of("meanwhile"), pushed(a));
        assertEquals(step != PREPARE, a.wasTold(CALLED_BACK));
        assertStayed(REFUSED, outcome, b);
    }

    @Test
    void shouldTellWhatWaitedIfTheOtherNodeRefusesTheLastStep() {
        b.delayed.add(HOLD);
        CompletableFuture<MoveOutcome> outcome = move(a, b);
        push(a, "one");
        b.deliverUntil(GO);
        push(a, "two");

        stop(b);
        b.deliver();

        assertEquals(List.of("one", "two"), pushed(a));
        assertStayed(REFUSED, outcome, b);
    }

    @Test
    void shouldStayIfTheOtherNodeLosesItsMajorityMeanwhile() {
        CompletableFuture<MoveOutcome> outcome = lead(a, b);
        b.fixture.cluster.serves = false;

        follow(a);

        assertStayed(REFUSED, outcome, b);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "{}"})
    void shouldRefuseAStateThatMakesNoSense(String body) {
        b.delayed.add(HOLD);
        CompletableFuture<MoveOutcome> outcome = move(a, b);
        b.lose();

        b.ask(new MoveRequest(id, b.asked.get(0).move(), HOLD, 0, body.getBytes(StandardCharsets.UTF_8)),
                Duration.ZERO);

        assertNothingOn(b);
        assertTrue(b.answers.get(2).join().refuses());
        pass(2_000);
        assertStayed(UNANSWERED, outcome, b);
    }

    @Test
    void shouldStayWithAClientThatAnswersLate() {
        CompletableFuture<MoveOutcome> outcome = lead(a, b);
        pass(5_000);
        assertStayed(NOT_FOLLOWED, outcome, b);
        assertOutcome(BUSY, lead(a, b));

        follow(a);

        assertTrue(a.wasTold(CALLED_BACK));
        assertFalse(b.wasTold("reach anew1"));
    }

    @Test
    void shouldCallBackAClientThatChangesNetworksAndDoesNotGetThrough() {
        b.moves.reached = new CompletableFuture<>();
        CompletableFuture<MoveOutcome> outcome = move(a, b);
        a.media.events(id).pathLost();

        pass(3_000);
        pass(20);

        assertStayed(NOT_FOLLOWED, outcome, b);
        follow(a);
        assertEquals(List.of("anew1", "anew2"), a.media.calls().stream().filter(call -> call.startsWith("restart"))
                .map(call -> call.split(" ", -1)[2]).toList());
    }

    @Test
    void shouldNotLeadAwayAClientThatHasLostItsPathMeanwhile() {
        b.delayed.add(PREPARE);
        CompletableFuture<MoveOutcome> outcome = lead(a, b);
        a.media.events(id).pathLost();

        b.deliver();
        pass(20);

        assertStayed(BUSY, outcome, b);
    }

    @ParameterizedTest
    @EnumSource(names = {"PREPARE", "REACH", "HOLD", "GO"})
    void shouldMakeOneMoveAtATime(MoveRequest.Step step) {
        MovingNode third = node("third", new ConnectionLimit(1), true, MemberNames.USUAL);
        b.delayed.add(step);
        CompletableFuture<MoveOutcome> outcome = move(a, b);

        assertOutcome(BUSY, lead(a, third));
        b.deliver();
        if (step == PREPARE) {
            pass(20);
            follow(a);
        }

        assertOutcome(GONE, lead(a, third));
        assertEquals(List.of(), third.asked);
        assertMoved(outcome);
    }

    @Test
    void shouldNotMoveToWhereItIs() {
        assertOutcome(REFUSED, lead(a, a));

        assertEquals(1, a.fixture.sockets());
        assertCallOn(a);
    }

    static Stream<Arguments> endsBeforeTheLastStep() {
        return Stream.of(PREPARE, REACH, HOLD)
                .flatMap(step -> Stream.of(End.values()).map(end -> Arguments.of(step, end)));
    }

    @ParameterizedTest
    @MethodSource("endsBeforeTheLastStep")
    void shouldEndHereAndLeaveNothingThere(MoveRequest.Step step, End how) {
        pass(999_000);
        b.unanswered.add(step);
        CompletableFuture<MoveOutcome> outcome = move(a, b);

        end(how);

        assertOutcome(GONE, outcome);
        assertEquals(List.of(List.of("created", "destroyed"), List.of()), List.of(a.events, b.events));
        assertEquals(how == End.CLIENT || how == End.MEDIA ? 0 : 1, a.sent(Label.SIGNALING, "\"close\"").size());
        assertFalse(a.moves.silent);
        assertNothingOn(a);
        assertNothingOn(b);
    }

    @ParameterizedTest
    @CsvSource({"API, DISCONNECTED_API, '{\"why\":1}'", "LIFETIME, LIFETIME_EXPIRED, ''"})
    void shouldEndThereIfItsEndComesDuringTheLastStep(End how, CloseReason cause, String apiReason) {
        pass(999_000);
        b.delayed.add(GO);
        CompletableFuture<MoveOutcome> outcome = move(a, b);

        end(how);
        b.deliver();
        release();

        assertOutcome(MOVED, outcome);
        assertEquals(List.of(List.of("created", "away"), List.of("here", "destroyed")), List.of(a.events, b.events));
        assertEquals(List.of(cause + apiReason), b.reports.stream()
                .flatMap(report -> report instanceof ChannelReport.ConnectionDestroyed gone
                        ? Stream.of(gone.end())
                        : Stream.empty())
                .map(end -> end.cause().name() + end.apiReason()).toList());
        assertNothingOn(a);
        assertNothingOn(b);
    }

    @Test
    void shouldOutliveANodeThatStopsDuringTheLastStep() {
        b.delayed.add(GO);
        CompletableFuture<MoveOutcome> outcome = move(a, b);

        stop(a);
        b.deliver();
        a.tables.tell(ROOM, new HubNews.Change(a.stream, 1, new NodeLife(b.node(), 1),
                List.of(RosterTest.facts(id, 1)), List.of()));

        assertMoved(outcome);
        assertEquals(List.of(), a.sent(Label.SIGNALING, "\"close\""));
    }

    @Test
    void shouldEndHereIfItsEndHasWaitedForALastStepThatIsRefused() {
        b.delayed.add(GO);
        CompletableFuture<MoveOutcome> outcome = move(a, b);

        end(End.API);
        stop(b);
        b.deliver();

        assertTrue(outcome.isDone());
        assertEquals(List.of("created", "destroyed"), a.events);
        assertNothingOn(a);
    }

    @Test
    void shouldAskAgainIfTheAnswerToTheLastStepGetsLost() {
        b.delayed.add(HOLD);
        b.unanswered.add(GO);
        CompletableFuture<MoveOutcome> outcome = move(a, b);
        push(a, "before");
        b.deliver();
        push(a, "to all");
        push(b, "to all");

        b.unanswered.clear();
        pass(2_000);

        assertEquals(List.of("before", "to all"), pushed(b));
        assertMoved(outcome);
    }

    /** Every step comes at the last moment. */
    @Test
    void shouldBeWaitedForAsLongAsItMayTake() {
        b.attaches = false;
        CompletableFuture<MoveOutcome> outcome = lead(a, b);
        pass(4_900);
        b.attaches = true;
        b.keepBooks();
        pass(20);
        pass(4_900);
        b.delayed.add(REACH);
        follow(a);
        pass(2_900);
        a.moves.frozen = new CompletableFuture<>();
        b.deliverUntil(HOLD);
        pass(1_900);
        a.moves.frozen.complete(RecordedMoves.handover().media());
        pass(1_900);
        b.deliverUntil(GO);
        pass(2_000);
        b.lose();
        b.delayed.add(GO);
        pass(2_000);

        b.deliver();

        assertMoved(outcome);
    }

    @Test
    void shouldTellOfItsEndAndNeverSpeakAgainIfTheLastStepIsNotAnswered() {
        b.delayed.add(GO);
        CompletableFuture<MoveOutcome> outcome = move(a, b);
        push(a, "meanwhile");

        for (int i = 0; i < Departure.GO_ATTEMPTS; i++) {
            assertFalse(outcome.isDone());
            pass(2_000);
        }
        b.deliver();

        assertOutcome(GONE, outcome);
        assertTrue(a.moves.silent);
        assertEquals(List.of(), pushed(a));
        assertEquals(List.of(List.of("created", "destroyed"), List.of()), List.of(a.events, b.events));
        assertNothingOn(a);
        assertNothingOn(b);
    }

    /** The other node has used its keys. */
    @Test
    void shouldNotGoOnHereIfItHasEndedThereBeforeTheLastStepIsRepeated() {
        b.unanswered.add(GO);
        CompletableFuture<MoveOutcome> outcome = move(a, b);
        say(b, Label.SIGNALING, "{\"type\":\"disconnect\"}");

        b.unanswered.clear();
        pass(2_000);

        assertOutcome(GONE, outcome);
        assertTrue(a.moves.silent);
        assertNothingOn(a);
    }

    @Test
    void shouldGoOnThereIfNoAnswerEverGetsBack() {
        b.unanswered.add(GO);
        CompletableFuture<MoveOutcome> outcome = move(a, b);

        pass(6_000);

        assertOutcome(GONE, outcome);
        assertTrue(a.moves.silent);
        assertNothingOn(a);
        assertCallOn(b);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldMoveAlthoughTheEndOfAnAttemptBeforeHasNotGotThere(boolean comesAfterAll) {
        b.unanswered.add(HOLD);
        b.delayed.add(CANCEL);
        CompletableFuture<MoveOutcome> first = move(a, b);
        pass(2_000);
        assertOutcome(UNANSWERED, first);
        b.unanswered.clear();

        CompletableFuture<MoveOutcome> second = lead(a, b);
        if (comesAfterAll) {
            b.deliver();
        }
        follow(a);

        assertMoved(second);
        pass(ArrivalActor.PATIENCE.toMillis());
        assertCallOn(b);
    }

    @Test
    void shouldWaitUntilTheLoopThereHasClosedTheSessionOfAnAttemptBefore() {
        b.unanswered.add(PREPARE);
        CompletableFuture<MoveOutcome> first = lead(a, b);
        b.media.full(true); // stands for a close that waits in the loop's queue
        pass(5_000);
        assertOutcome(UNANSWERED, first);
        b.unanswered.clear();
        b.media.full(false);
        b.moves.vacated = new CompletableFuture<>();

        CompletableFuture<MoveOutcome> second = lead(a, b);
        b.media.forget(id);
        b.moves.vacated.complete(true);
        b.keepBooks();
        pass(20);
        follow(a);

        assertMoved(second);
    }

    @Test
    void shouldLeaveNothingThereIfItIsCancelledWhileTheLoopIsWaitedFor() {
        b.moves.vacated = new CompletableFuture<>();
        CompletableFuture<MoveOutcome> outcome = lead(a, b);
        pass(5_000);

        b.moves.vacated.complete(true);

        assertStayed(UNANSWERED, outcome, b);
        assertFalse(b.registry.hasBranch(ROOM));
    }

    /** As to a node that is short of processors, and begins its first channel. */
    @Test
    void shouldMoveAtTheSecondAttemptIfTheChannelWasNotReadyThereInTime() {
        b.attaches = false;
        CompletableFuture<MoveOutcome> first = lead(a, b);
        pass(5_000);
        assertOutcome(UNANSWERED, first);
        b.attaches = true;

        assertMoved(move(a, b));
    }

    @Test
    void shouldGiveBackWhatAStepHasTakenThatItsCancellationHasOvertaken() {
        b.delayed.add(PREPARE);
        CompletableFuture<MoveOutcome> outcome = lead(a, b);
        pass(5_000);

        b.deliver();
        pass(ArrivalActor.PATIENCE.toMillis());

        assertStayed(UNANSWERED, outcome, b);
    }

    @Test
    void shouldGiveBackAtOnceWhatIsCancelledRightBehindItsFirstStep() {
        b.delayed.addAll(List.of(PREPARE, CANCEL));
        lead(a, b);
        end(End.CLIENT);

        b.whileBusy(b::deliver);

        assertNothingOn(b);
        assertChannelEndsOn(b);
    }

    @Test
    void shouldSayAtOnceThatOneIsGoneWhoseActorHasJustEnded() {
        List<CompletableFuture<MoveOutcome>> outcome = new ArrayList<>();

        a.whileBusy(() -> {
            end(End.CLIENT);
            outcome.add(a.registry.moves().move(id, b).toCompletableFuture());
        });

        assertOutcome(GONE, outcome.get(0));
    }
}

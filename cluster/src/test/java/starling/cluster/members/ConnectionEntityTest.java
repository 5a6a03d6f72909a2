package starling.cluster.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static starling.cluster.members.ConnectionEntity.Verdict.BUSY;
import static starling.cluster.members.ConnectionEntity.Verdict.GRANTED;
import static starling.cluster.members.ConnectionEntity.Verdict.STALE;
import static starling.cluster.members.ConnectionEntity.Verdict.UNKNOWN;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import starling.cluster.members.ConnectionEntity.Location;
import starling.cluster.members.ConnectionEntity.Verdict;
import starling.core.id.ConnectionId;
import starling.testing.VirtualTime;

/** One entity in virtual time, with the nodes' answers set by the test. */
class ConnectionEntityTest {
    private static final Location A0 = new Location("a", 0);
    private static final Location B1 = new Location("b", 1);
    private static final Location A2 = new Location("a", 2);

    private static ActorTestKit kit;

    private final List<Optional<Location>> searches = new ArrayList<>();
    private final List<MembersActor.Command> forwarded = new ArrayList<>();
    private final List<ClusterSharding.ShardCommand> passivations = new ArrayList<>();
    private CompletableFuture<Optional<Location>> found = CompletableFuture.completedFuture(Optional.of(A0));
    private boolean pending;
    private final ActorRef<Object> entity = kit
            .spawn(ConnectionEntity.create(ConnectionId.random(new Random(1), 1), (id, expected) -> {
                searches.add(expected);
                return found.thenApply(location -> new ConnectionEntity.Located(location, pending, false));
            }, forwarded::add, collect(passivations)));

    @BeforeAll
    static void startSystem() {
        kit = ActorTestKit.create(VirtualTime.SYNCHRONOUS
                .withFallback(
                        ConfigFactory.parseString("akka.actor.provider = local, akka.logger-startup-timeout = 60s"))
                .withFallback(ConfigFactory.load()));
    }

    @AfterAll
    static void stopSystem() {
        kit.shutdownTestKit();
    }

    /** Nodes of the releases before and after look for it there. */
    @Test
    void shouldStayWhereItIs() {
        assertEquals("connection", ConnectionEntity.KEY.name());
        assertEquals("513", new ConnectionShards<>().shardId(ConnectionId.random(new Random(1), 513).value()));
    }

    @Test
    void shouldRefuseEveryEarlierLocationAfterAMoveThereAndBack() {
        assertEquals(GRANTED, begin(1, A0));
        end(1, B1);
        assertEquals(List.of(STALE, GRANTED), List.of(begin(2, A0), begin(3, B1)));
        end(3, A2);

        assertEquals(List.of(STALE, STALE, STALE, GRANTED),
                List.of(begin(4, A0), begin(5, B1), begin(6, new Location("b", 2)), begin(7, A2)));
        assertEquals(1, searches.size());
    }

    @Test
    void shouldGrantOneMoveAtATime() {
        assertEquals(List.of(GRANTED, BUSY), List.of(begin(1, A0), begin(2, A0)));
        entity.tell(new ConnectionEntity.EndMove(2, Optional.empty()));
        assertEquals(BUSY, begin(3, A0));

        entity.tell(new ConnectionEntity.EndMove(1, Optional.empty()));
        assertEquals(GRANTED, begin(4, A0));
    }

    @Test
    void shouldGrantOneOfTwoMovesThatWaitForTheRecovery() {
        found = new CompletableFuture<>();
        List<ConnectionEntity.Decision> decisions = new ArrayList<>();
        entity.tell(new ConnectionEntity.BeginMove(1, A0, collect(decisions)));
        entity.tell(new ConnectionEntity.BeginMove(2, A0, collect(decisions)));
        found.complete(Optional.of(A0));

        assertEquals(List.of(GRANTED, BUSY),
                decisions.stream().map(ConnectionEntity.Decision::verdict).sorted().toList());
    }

    @Test
    void shouldNotGrantAMoveThatEndedDuringTheRecovery() {
        found = new CompletableFuture<>();
        entity.tell(new ConnectionEntity.BeginMove(1, A0, kit.system().ignoreRef()));
        entity.tell(new ConnectionEntity.EndMove(1, Optional.empty()));
        found.complete(Optional.of(A0));

        assertEquals(GRANTED, begin(2, A0));
    }

    @Test
    void shouldEndAGrantThatIsNotRenewed() {
        begin(1, A0);
        for (int i = 0; i < 4; i++) {
            pass(ConnectionDirectory.RENEWAL);
            assertEquals(List.of(BUSY, GRANTED), List.of(begin(2, A0), begin(1, A0)));
        }
        pass(ConnectionEntity.GRANT.plusMillis(10));

        assertEquals(GRANTED, begin(2, A0));
    }

    @Test
    void shouldLetTheNextNodeMoveOnBeforeTheFirstHasReported() {
        begin(1, A0);
        assertEquals(GRANTED, begin(2, B1));
        end(1, B1);
        assertEquals(BUSY, begin(3, B1));

        end(2, A2);
        end(1, B1);
        assertEquals(STALE, begin(4, B1));
    }

    @Test
    void shouldRecoverTheEpochBeforeItDecides() {
        found = CompletableFuture.completedFuture(Optional.of(A2));
        end(1, B1);

        assertEquals(List.of(STALE, GRANTED), List.of(begin(2, B1), begin(3, A2)));
    }

    @Test
    void shouldNotGuessWhileANodeIsSilent() {
        found = CompletableFuture.failedFuture(new IllegalStateException("silent"));
        assertEquals(UNKNOWN, begin(1, A0));
        assertEquals(Optional.empty(), locate());

        found = CompletableFuture.completedFuture(Optional.of(B1));
        assertEquals(STALE, begin(2, A0));
    }

    @Test
    void shouldAnswerOnlyWithAConfirmedLocationThatIsNotOlder() {
        found = CompletableFuture.completedFuture(Optional.of(B1));
        assertEquals(Optional.of(B1), locate());
        found = CompletableFuture.completedFuture(Optional.of(A0));
        assertEquals(Optional.empty(), locate());
        found = CompletableFuture.completedFuture(Optional.of(A2));
        assertEquals(Optional.of(A2), locate());
        found = CompletableFuture.completedFuture(Optional.empty());
        assertEquals(Optional.empty(), locate());

        assertEquals(List.of(Optional.empty(), Optional.of(B1), Optional.of(B1), Optional.of(A2)), searches);
    }

    @Test
    void shouldFollowReportsWithoutAskingAnyNode() {
        entity.tell(new ConnectionEntity.Arrived(A0));
        assertEquals(GRANTED, begin(1, A0));

        entity.tell(new ConnectionEntity.Arrived(B1));
        entity.tell(new ConnectionEntity.Arrived(A0));
        entity.tell(new ConnectionEntity.Ended("a"));
        assertEquals(List.of(STALE, GRANTED), List.of(begin(2, A0), begin(3, B1)));

        entity.tell(new ConnectionEntity.Ended("b"));
        assertEquals(STALE, begin(3, B1));
        assertEquals(Optional.empty(), locate());
        pass(ConnectionEntity.GRANT.multipliedBy(2).plusMillis(100));
        assertFalse(passivations.isEmpty());
        assertEquals(List.of(), searches);
    }

    @Test
    void shouldContinueWhenATakeoverIsReportedAfterTheFormerOwnersEnd() {
        entity.tell(new ConnectionEntity.Arrived(A0));
        entity.tell(new ConnectionEntity.Ended("a"));
        entity.tell(new ConnectionEntity.Arrived(B1));

        assertEquals(GRANTED, begin(1, B1));
    }

    @Test
    void shouldStopSoonWithoutAConnection() {
        entity.tell(new ConnectionEntity.Ended("a"));
        pass(ConnectionEntity.GRANT.plusMillis(10));

        assertEquals(1, passivations.size());
    }

    @Test
    void shouldStayWhileTheConnectionIsLiveOrPendingAndStopAfterAnUnreportedEnd() {
        entity.tell(new ConnectionEntity.Arrived(A0));
        pass(ConnectionEntity.IDLE.plusSeconds(1));
        found = CompletableFuture.completedFuture(Optional.empty());
        pending = true;
        pass(ConnectionEntity.IDLE);
        assertEquals(List.of(), passivations);

        pending = false;
        pass(ConnectionEntity.IDLE);
        assertEquals(1, passivations.size());
    }

    @Test
    void shouldForwardQuestionsOfThePreviousReleaseAndKeepItsState() {
        MembersActor.Locate question = new MembersActor.Locate(ConnectionId.random(new Random(1), 1),
                kit.system().ignoreRef());
        entity.tell(question);
        assertEquals(1, passivations.size());

        begin(1, A0);
        entity.tell(question);
        assertEquals(1, passivations.size());
        assertEquals(List.of(question, question), forwarded);
    }

    private Verdict begin(long move, Location from) {
        List<ConnectionEntity.Decision> answers = new ArrayList<>();
        entity.tell(new ConnectionEntity.BeginMove(move, from, collect(answers)));
        return answers.get(0).verdict();
    }

    private void end(long move, Location arrived) {
        entity.tell(new ConnectionEntity.EndMove(move, Optional.of(arrived)));
    }

    private Optional<Location> locate() {
        List<ConnectionEntity.Located> answers = new ArrayList<>();
        entity.tell(new ConnectionEntity.Locate(collect(answers)));
        return answers.get(0).location();
    }

    private static void pass(Duration duration) {
        VirtualTime.of(kit.system()).pass(duration);
    }

    private static <T> ActorRef<T> collect(List<T> messages) {
        return kit.spawn(Behaviors.receiveMessage(message -> {
            messages.add(message);
            return Behaviors.same();
        }));
    }
}

package starling.cluster.formation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.cluster.ledger.Formation;
import starling.cluster.ledger.LedgerState;
import starling.cluster.ledger.RegisteredNode;
import starling.cluster.link.LinkHandler;
import starling.cluster.link.LinkService;
import starling.cluster.link.NodeLink;
import starling.cluster.node.NodeName;
import starling.core.settings.ClusterFailureSettings;
import starling.core.settings.MinorityConnections;
import starling.media.port.Clocks;

class MembershipKeeperTest {
    static final FormationTimes TIMES = FormationTimes.of(new ClusterFailureSettings(Duration.ofSeconds(4),
            Duration.ofSeconds(3), MinorityConnections.KEEP, false));

    /** Leaving in good order is no fault: others ask until they have heard of it. */
    @Test
    void shouldRefuseWhoAsksAfterTheEnd() {
        SilentLink link = new SilentLink();
        MembershipKeeper keeper = new MembershipKeeper(new NodeName("a@127.0.0.1"), false, Seeds.NONE, link,
                new FakeLedger(),
                new NoHalf(), TIMES, Clocks.SYSTEM, new Random(1));
        keeper.start();
        keeper.close();

        CompletionStage<byte[]> answer = link.handler.handle(new NodeName("b@127.0.0.2"),
                MembershipCodec.encode(new Request.Look("operation")));

        assertInstanceOf(RejectedExecutionException.class,
                assertThrows(CompletionException.class, answer.toCompletableFuture()::join).getCause());
    }

    @Test
    void shouldTellTheLedgerWhoHasDied() throws Exception {
        SilentLink link = new SilentLink();
        FakeLedger ledger = new FakeLedger();
        try (MembershipKeeper keeper = new MembershipKeeper(new NodeName("a@127.0.0.1"), false, Seeds.NONE, link,
                ledger,
                new NoHalf(), TIMES, Clocks.SYSTEM, new Random(1))) {
            keeper.start();

            link.dead.accept(new NodeName("b@127.0.0.2"), 7L);

            assertEquals("b@127.0.0.2", ledger.dead.poll(20, TimeUnit.SECONDS));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Timeout(60)
    void shouldRemoveDeadLeaderWithoutElection(boolean majorityAtDeath) throws Exception {
        CountDownLatch pinged = new CountDownLatch(1);
        SilentLink link = new SilentLink() {
            @Override
            public CompletionStage<byte[]> ask(NodeName node, LinkService service, byte[] ping, Duration timeout) {
                pinged.countDown();
                return CompletableFuture.completedFuture(MembershipCodec.encode(new PingAnswer(PingAnswer.Verdict.OK,
                        "", 1, 0, null, new PingAnswer.Picture(7, false, List.of(), List.of(102L), List.of()), -1,
                        new PingAnswer.Life(11, 101))));
            }
        };
        FakeLedger ledger = new FakeLedger();
        ledger.leader = Optional.of(Pings.name(1));
        ledger.state = FormationPlanTest.state(7, 3);
        BlockingQueue<Collection<Long>> removed = new LinkedBlockingQueue<>();
        NoHalf half = new NoHalf() {
            @Override
            public void down(Collection<Long> incarnations, Collection<Long> dead) {
                removed.add(dead);
                state = HalfState.NONE;
            }
        };
        half.state = secondOfThree(majorityAtDeath);
        NodeName leader = new NodeName(Pings.name(1));
        try (MembershipKeeper keeper = new MembershipKeeper(new NodeName(Pings.name(2)), false, Seeds.NONE, link,
                ledger, half,
                TIMES, new Clocks(() -> 0, InstantSource.system()), new Random(1))) {
            keeper.start();
            pinged.await();
            // An earlier process at the leader's address. Once that is handled, the ping's answer is queued.
            link.dead.accept(leader, 10L);
            ledger.dead.take();
            assertEquals(List.of(), List.copyOf(removed));

            link.dead.accept(leader, 11L);
            ledger.dead.take();

            assertEquals(majorityAtDeath ? List.of(List.of(101L)) : List.of(), List.copyOf(removed));

            half.state = secondOfThree(true);
            assertEquals(List.of(101L), removed.poll(20, TimeUnit.SECONDS));
            assertTrue(keeper.hasExited(leader, 101).toCompletableFuture().get(), "although its port is open again");
        }
    }

    private static HalfState secondOfThree(boolean thirdReachable) {
        return new HalfState(HalfState.Phase.MEMBER, 7, 102, Stream.of(1, 2, 3)
                .map(number -> new ViewedMember(Pings.name(number), 100L + number, true, number < 3 || thirdReachable))
                .toList());
    }

    @Test
    @Timeout(60)
    void shouldLearnFromTheLeaderWhichProcessHasExited() throws Exception {
        SilentLink link = new SilentLink();
        FakeLedger ledger = new FakeLedger();
        ledger.leader = Optional.of(Pings.name(1));
        AtomicLong nanos = new AtomicLong();
        try (MembershipKeeper keeper = new MembershipKeeper(new NodeName(Pings.name(2)), false, Seeds.NONE, link,
                ledger, new NoHalf(), TIMES, new Clocks(nanos::get, InstantSource.system()), new Random(1))) {
            keeper.start();
            CompletionStage<Boolean> crashed = keeper.hasExited(new NodeName(Pings.name(3)), 103);
            CompletionStage<Boolean> restarted = keeper.hasExited(new NodeName(Pings.name(3)), 203);

            link.answer.toCompletableFuture().complete(MembershipCodec.encode(new PingAnswer(PingAnswer.Verdict.OK, "",
                    1, 0, null, new PingAnswer.Picture(7, false, List.of(), List.of(), List.of(), List.of(103L)), -1,
                    PingAnswer.Life.UNKNOWN)));

            assertTrue(crashed.toCompletableFuture().get());
            nanos.set(TIMES.pings().freshNanos());
            assertFalse(restarted.toCompletableFuture().get());
        }
    }

    /** It was cut off; now it follows another leader, and asks nobody else. */
    @Test
    @Timeout(60)
    void shouldForgetTheSilenceOfOthersWithTheMajority() {
        SilentLink link = new SilentLink();
        link.answer = CompletableFuture.completedFuture(MembershipCodec.encode(new PingAnswer(PingAnswer.Verdict.OK, "",
                1, 0, null, new PingAnswer.Picture(1, false, List.of(), List.of(5L), List.of()), -1,
                PingAnswer.Life.UNKNOWN)));
        link.silent = Set.of("c@127.0.0.3", "d@127.0.0.4", "e@127.0.0.5");
        FakeLedger ledger = new FakeLedger();
        ledger.leader = Optional.of("b@127.0.0.2");
        ledger.state = new LedgerState(Pings.CLUSTER, 1,
                Stream.of("a@127.0.0.1", "b@127.0.0.2", "c@127.0.0.3", "d@127.0.0.4", "e@127.0.0.5")
                        .map(name -> new RegisteredNode(name, Instant.EPOCH)).toList(),
                new Formation(1, "b@127.0.0.2"));
        NoHalf half = new NoHalf();
        half.state = new HalfState(HalfState.Phase.MEMBER, 1, 5, List.of());
        try (MembershipKeeper keeper = new MembershipKeeper(new NodeName("a@127.0.0.1"), false, Seeds.NONE, link,
                ledger, half,
                TIMES, new Clocks(() -> 0, InstantSource.system()), new Random(1))) {
            keeper.start();
            while (!keeper.serves()) {
                Thread.onSpinWait();
            }

            assertTrue(keeper.returnsWithin(0));
        }
    }

    /** Its successor may have let the same member serve again. */
    @Test
    void shouldRemoveNobodyForALeaderOfAnEarlierTerm() throws Exception {
        Deque<PingAnswer> answers = new ConcurrentLinkedDeque<>(List.of(ordering(1, 101), ordering(2, 102)));
        BlockingQueue<Collection<Long>> removed = new LinkedBlockingQueue<>();
        SilentLink link = new SilentLink() {
            @Override
            public CompletionStage<byte[]> ask(NodeName node, LinkService service, byte[] ping, Duration timeout) {
                PingAnswer answer = answers.poll();
                return answer == null
                        ? new CompletableFuture<>()
                        : CompletableFuture.completedFuture(MembershipCodec.encode(answer));
            }
        };
        FakeLedger ledger = new FakeLedger();
        ledger.term = 2;
        ledger.leader = Optional.of("b@127.0.0.2");
        NoHalf half = new NoHalf() {
            @Override
            public void down(Collection<Long> incarnations, Collection<Long> dead) {
                removed.add(incarnations);
            }
        };
        try (MembershipKeeper keeper = new MembershipKeeper(new NodeName("a@127.0.0.1"), false, Seeds.NONE, link,
                ledger, half,
                TIMES, Clocks.SYSTEM, new Random(1))) {
            keeper.start();

            assertEquals(List.of(102L), removed.poll(20, TimeUnit.SECONDS));
        }
    }

    private static PingAnswer ordering(long term, long down) {
        return new PingAnswer(PingAnswer.Verdict.OK, "", term, 0, null,
                new PingAnswer.Picture(7, false, List.of(), List.of(), List.of(down)), 1, PingAnswer.Life.UNKNOWN);
    }

    static class SilentLink implements NodeLink {
        private CompletionStage<byte[]> answer = new CompletableFuture<>();
        private Set<String> silent = Set.of();
        LinkHandler handler;
        private BiConsumer<NodeName, Long> dead;

        @Override
        public CompletionStage<byte[]> ask(NodeName node, LinkService service, byte[] request, Duration timeout) {
            return answer;
        }

        @Override
        public void serve(LinkService service, LinkHandler asked) {
            handler = asked;
        }

        @Override
        public CompletionStage<Boolean> reaches(NodeName node) {
            return CompletableFuture.completedFuture(false);
        }

        @Override
        public long silentNanos(NodeName node) {
            return silent.contains(node.value()) ? Long.MAX_VALUE : 0;
        }

        @Override
        public long incarnation() {
            return 1;
        }

        @Override
        public void whenDead(BiConsumer<NodeName, Long> listener) {
            dead = listener;
        }

        @Override
        public void close() {
            // nothing is open
        }
    }

    static class NoHalf implements ClusteredHalf {
        volatile HalfState state = HalfState.NONE;

        @Override
        public HalfState state() {
            return state;
        }

        @Override
        public boolean complete(Collection<String> nodes) {
            return false;
        }

        @Override
        public void launch(long formation) {
            // stays as it is
        }

        @Override
        public void found() {
            // stays as it is
        }

        @Override
        public void join(List<String> nodes) {
            // stays as it is
        }

        @Override
        public void down(Collection<Long> incarnations, Collection<Long> dead) {
            // stays as it is
        }

        @Override
        public void withdraw() {
            // stays as it is
        }

        @Override
        public void leave() {
            // stays as it is
        }
    }
}

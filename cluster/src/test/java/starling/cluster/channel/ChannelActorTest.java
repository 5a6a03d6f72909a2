package starling.cluster.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.cluster.EmptyNode;
import starling.cluster.members.MembersActor;
import starling.cluster.membership.NodeRef;
import starling.cluster.membership.PlannedView;
import starling.cluster.node.NodeMode;
import starling.cluster.placement.PlacementRule;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.media.TransportKind;
import starling.core.member.ChannelCounts;
import starling.core.member.CloseReason;
import starling.core.member.FilterChange;
import starling.core.member.FilterReader;
import starling.core.member.MemberFacts;
import starling.core.member.Role;
import starling.core.member.SessionSpotlight;
import starling.core.member.SessionTerms;
import starling.core.rights.Moderation;
import starling.core.rights.ModerationChange;
import starling.core.rights.Ruling;
import starling.core.spotlight.SpotlightChange;
import starling.core.terms.ClientDefaults;
import starling.media.channel.Audience;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.channel.NewsPage;
import starling.media.channel.NodeLife;
import starling.media.channel.PendingTakeovers;
import starling.media.features.Features;
import starling.media.port.Branch;
import starling.testing.VirtualTime;

class ChannelActorTest {
    private static final ChannelId ROOM = new ChannelId("room");
    private static final NodeRef A = new NodeRef("a@127.0.0.1", 1);
    private static final NodeRef B = new NodeRef("b@127.0.0.2", 2);
    private static final NodeRef C = new NodeRef("c@127.0.0.3", 3);
    private static final Duration A_WHILE = Duration.ofMillis(50);

    private static ActorTestKit kit;
    private static VirtualTime time;
    private static final BlockingQueue<BranchesActor.Command> QUESTIONS = new LinkedBlockingQueue<>();

    /** The questions to other nodes that are not answered yet. */
    private static final BlockingQueue<MembersActor.Count> PROBES = new LinkedBlockingQueue<>();

    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - Duration.ofSeconds(1).toNanos());
    private final TestProbe<ChannelActor.PlaceReply> client = kit.createTestProbe();
    private final TestProbe<ClusterSharding.ShardCommand> shard = kit.createTestProbe();
    private final ChannelsHere here = new ChannelsHere(EmptyNode.tables(), Features.ALL,
            ClientDefaults.STANDARD);
    private PlannedView cluster;
    private ActorRef<ChannelActor.Command> channel;

    @BeforeAll
    static void startSystem() {
        kit = ActorTestKit.create(VirtualTime.SYNCHRONOUS
                .withFallback(ConfigFactory.parseString("akka.actor.provider = local"))
                .withFallback(ConfigFactory.load()));
        time = VirtualTime.of(kit.system());
        kit.spawn(Behaviors.receiveMessage((BranchesActor.Command question) -> {
            QUESTIONS.add(question);
            return Behaviors.same();
        }), "branches");
        kit.system().systemActorOf(Behaviors.receiveMessage((MembersActor.Count probe) -> {
            PROBES.add(probe);
            return Behaviors.same();
        }), "members", Props.empty());
    }

    @AfterAll
    static void stopSystem() {
        kit.shutdownTestKit();
    }

    @BeforeEach
    void planCluster() {
        planCluster(PlacementRule.ONE_NODE);
    }

    private void planCluster(PlacementRule rule) {
        cluster = new PlannedView(Adapter.toClassic(kit.system()).provider().rootPath().address(), A, rule, nanos::get)
                .node(A, 0, NodeMode.NORMAL, true).node(B, 0, NodeMode.NORMAL, true)
                .node(C, 0, NodeMode.NORMAL, true);
    }

    @AfterEach
    void stopChannel() {
        kit.stop(channel);
        QUESTIONS.clear();
        PROBES.clear();
    }

    private static void answerProbe() throws InterruptedException {
        PROBES.poll(10, TimeUnit.SECONDS).replyTo().tell(new MembersActor.Reached(true, 1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldConfirmAChangeOnlyWhenANodeOfTheChannelHasIt(boolean takeover) throws Exception {
        TestProbe<FiltersChanged> application = kit.createTestProbe();
        startWithStandbys();
        Branch branch = branch(1);
        opened(B, branch);
        FilterChange create = FilterChange.create(FilterReader.parse("[{}]").orElseThrow().filters().get(0));
        channel.tell(new ChannelActor.ChangeFilters(A, create, application.getRef()));
        PROBES.remove().replyTo().tell(new MembersActor.Reached(false, 0)); // a new process at the same address
        channel.tell(new ChannelActor.ChangeFilters(A, create, application.getRef()));
        application.expectNoMessage(A_WHILE);

        if (takeover) {
            PROBES.clear();
            cluster.remove(B);
            restored(C, branch, List.of());
        }
        answerProbe();
        if (!takeover) {
            answerProbe(); // the first call's question again
        }

        assertEquals(Set.of(Optional.empty(), Optional.of(FilterChange.Problem.ALREADY_EXISTS)),
                Set.copyOf(application.receiveSeveralMessages(2).stream().map(FiltersChanged::problem).toList()));
    }

    @Test
    void shouldBeginNoSessionWhileANodeWithParticipantsOwesItsReport() throws Exception {
        planCluster(PlacementRule.GATHER);
        startKnown();
        Branch live = branch(1);
        Branch joining = branch(0);
        opened(B, live);
        opened(C, joining);

        waits(C, joining);

        assertEquals(life(live), last(HubNews.AttachAgain.class).life());
        assertEquals(life(joining), last(HubNews.SessionOpening.class).life());
    }

    private void waits(NodeRef node, Branch branch) {
        channel.tell(new ChannelActor.BranchSays(node,
                new BranchNews.SessionState(ROOM, life(branch), 1, branch.session(),
                        new BranchNews.Standing(BranchNews.SessionPhase.WAITING, SessionTerms.NONE, false), List.of(),
                        NewsPage.ONLY)));
    }

    @Test
    void shouldReplyWhenTheChannelEndsBeforeItsNodeHasAnswered() throws Exception {
        TestProbe<FiltersChanged> application = kit.createTestProbe();
        startKnown();
        Branch branch = branch(1);
        opened(B, branch);
        channel.tell(new ChannelActor.ChangeFilters(A,
                FilterChange.create(FilterReader.parse("[{}]").orElseThrow().filters().get(0)), application.getRef()));
        application.expectNoMessage(A_WHILE);

        closed(B, branch);

        assertEquals(Optional.empty(), application.receiveMessage().problem());
        answerProbe(); // or it would be repeated during a later test
    }

    /** The previous coordinator gave the client this id, and died with the session's node. */
    @Test
    void shouldNotBeginASessionWithAnIdThatItHasNotProposed() throws Exception {
        planCluster(PlacementRule.GATHER);
        startKnown();
        Branch joining = branch(0);

        opened(B, joining);
        waits(B, joining);
        SessionId fresh = last(HubNews.OpenSession.class).session();
        opened(B, joining);

        assertNotEquals(joining.session(), fresh);
        assertEquals(fresh, last(HubNews.Attached.class).session(), "a late summary must not bring the old id back");
    }

    @Test
    void shouldAnswerNobodyBeforeAllMembersHave() throws Exception {
        start();
        place(B, false);
        found(A, Optional.empty());
        found(B, Optional.empty());
        client.expectNoMessage(A_WHILE);

        found(C, Optional.empty());

        expectHome(B);
    }

    @Test
    void shouldFindTheHomeOfAnEarlierLife() throws Exception {
        start();
        place(B, false);
        found(A, Optional.empty());
        found(C, Optional.of(branch(4)));
        found(B, Optional.empty());

        expectHome(C);
    }

    @Test
    void shouldKeepTheLargerOfTwoBranchesFoundByAnEarlierSplit() throws Exception {
        start();
        place(A, false);
        found(A, Optional.of(branch(1)));
        found(C, Optional.of(branch(4)));
        found(B, Optional.of(branch(2)));

        expectHome(C);
    }

    @Test
    void shouldNotWaitForAMemberThatIsRemoved() throws Exception {
        start();
        place(B, false);
        found(A, Optional.empty());
        found(B, Optional.empty());

        cluster.remove(C);

        expectHome(B);
    }

    @Test
    void shouldAskAMemberItHearsOfLater() throws Exception {
        NodeRef late = new NodeRef("late@127.0.0.4", 4);
        startKnown();
        place(B, false);
        expectHome(B);

        cluster.node(late, 0, NodeMode.NORMAL, true);
        client.awaitAssert(() -> {
            tick();
            assertEquals(ROOM, assertInstanceOf(BranchesActor.FindBranch.class,
                    QUESTIONS.poll(A_WHILE.toMillis(), TimeUnit.MILLISECONDS)).channel());
            return null;
        });
        opened(late, branch(4));
        place(A, false);
        expectHome(late);
    }

    @Test
    void shouldRefuseWhenAMemberCannotBeAsked() throws Exception {
        cluster.node(C, 0, NodeMode.NORMAL, false);
        start();
        found(A, Optional.empty());
        found(B, Optional.empty());
        place(B, false);
        client.expectNoMessage(A_WHILE);

        expectRefusalAfter(PlaceQueue.PATIENCE);
    }

    @Test
    void shouldSendEverybodyToTheFirstHome() throws Exception {
        startKnown();
        place(B, false);
        expectHome(B);
        cluster.node(B, 9, NodeMode.NORMAL, true);

        place(A, false);
        expectHome(B);
        place(B, true);
        expectHome(B);
    }

    @Test
    void shouldNotBounceWhoWasRedirected() throws Exception {
        startKnown();
        place(B, false);
        expectHome(B);

        place(C, true);

        expectRefusal(CloseReason.CHANNEL_UNAVAILABLE);
    }

    @Test
    void shouldRefuseAtAFullOrBlockedHome() throws Exception {
        startKnown();
        place(B, false);
        expectHome(B);

        cluster.node(B, 10, NodeMode.NORMAL, true);
        place(A, false);
        expectRefusal(CloseReason.CONNECTION_LIMIT);
        cluster.node(B, 1, NodeMode.BLOCK_NEW_SESSION, true);
        place(A, false);
        expectHome(B);
        cluster.node(B, 1, NodeMode.BLOCK_NEW_CONNECTION, true);
        place(A, false);
        expectRefusal(CloseReason.BLOCKED_NEW_CONNECTION);
    }

    @Test
    void shouldChooseAgainWhenTheHomeIsGone() throws Exception {
        startKnown();
        place(B, false);
        expectHome(B);
        opened(B, branch(1));

        cluster.remove(B);
        NodeRef restarted = new NodeRef(B.name(), 22);
        cluster.node(restarted, 0, NodeMode.NORMAL, true);
        place(C, false);

        expectHome(C);
    }

    @Test
    void shouldWaitForAHomeThatCannotBeReached() throws Exception {
        startKnown();
        place(B, false);
        expectHome(B);
        cluster.node(B, 0, NodeMode.NORMAL, false);

        place(A, false);
        pass(Duration.ofSeconds(9));
        client.expectNoMessage(A_WHILE);
        cluster.node(B, 0, NodeMode.NORMAL, true);
        expectHome(B);

        cluster.node(B, 0, NodeMode.NORMAL, false);
        place(A, false);
        expectRefusalAfter(PlaceQueue.PATIENCE);
    }

    /** All clients of a node that has died come back at once, as strangers; who is admitted waits beside them. */
    @Test
    @Tag("slow")
    void shouldLetAThousandStrangersWaitForTheHome() throws Exception {
        startKnown();
        place(B, false);
        expectHome(B);
        cluster.node(B, 0, NodeMode.NORMAL, false);

        for (int i = 0; i < 1000; i++) {
            channel.tell(new ChannelActor.Find(ROOM, A, false, kit.spawn(Behaviors.receiveMessage(reply -> {
                client.getRef().tell(reply);
                return Behaviors.stopped();
            }))));
        }
        client.expectNoMessage(A_WHILE);

        find(A);
        expectRefusal(CloseReason.CHANNEL_UNAVAILABLE);
        place(A, false);
        client.expectNoMessage(A_WHILE);
    }

    /** After a removal each client's request is repeated, because it may have gone to the dead node. */
    @Test
    void shouldQueueARepeatedRequestOnce() throws Exception {
        start();
        for (int i = 0; i <= PlaceQueue.MAX_WAITING; i++) {
            find(B);
        }

        List.of(A, B, C).forEach(node -> found(node, Optional.empty()));

        expectHome(B);
        client.expectNoMessage(A_WHILE);
    }

    /** Every new coordinator asks it, so a node that is late gets these questions for hundreds of channels. */
    @Test
    void shouldAskALateMemberLessAndLessOften() throws Exception {
        start();
        found(A, Optional.empty());
        found(B, Optional.empty());

        for (int i = 0; i < 40; i++) {
            nanos.addAndGet(Duration.ofMillis(250).toNanos());
            time.pass(Duration.ofMillis(250));
        }

        assertEquals(9, QUESTIONS.size());
    }

    /** Who was let in has a place there, and the node has told of it. */
    @Test
    void shouldLetTheClientWithTheLastPlaceBeginItsChannel() throws Exception {
        cluster.node(A, 10, NodeMode.NORMAL, true).node(B, 10, NodeMode.NORMAL, true);
        startKnown();

        place(B, true);

        expectHome(B);
    }

    @Test
    void shouldEndWhenNobodyArrives() throws Exception {
        startKnown();
        place(B, false);
        expectHome(B);

        pass(ChannelHome.CLAIM.minusMillis(1));
        shard.expectNoMessage(A_WHILE);
        pass(Duration.ofMillis(1));

        expectPassivation();
    }

    @Test
    void shouldKeepTheHomeUntilItsOwnSessionHasEnded() throws Exception {
        startKnown();
        place(B, false);
        expectHome(B);
        Branch open = branch(1);
        opened(B, open);
        closed(B, branch(0));
        closed(C, open);
        place(C, false);
        expectHome(B);
        pass(ChannelHome.CLAIM);
        shard.expectNoMessage(A_WHILE);

        closed(B, open);
        place(A, false);
        expectHome(B);
        pass(ChannelHome.CLAIM);

        expectPassivation();
    }

    @Test
    void shouldNoticeAnEndThatItWasNotTold() throws Exception {
        startKnown();
        place(B, false);
        expectHome(B);
        opened(B, branch(1));
        place(B, false);
        expectHome(B);

        QUESTIONS.clear();
        pass(ChannelActor.VERIFICATION);
        shard.awaitAssert(() -> {
            tick();
            assertFalse(QUESTIONS.isEmpty());
            return null;
        });
        expectQuestion();
        found(B, Optional.empty());

        expectPassivation();
    }

    @Test
    void shouldRefuseThoseWhoWaitWhenItIsStopped() throws Exception {
        start();
        place(B, false);

        channel.tell(new ChannelActor.Stop());

        expectRefusal(CloseReason.CHANNEL_UNAVAILABLE);
    }

    @Test
    void shouldServeEverybodyWhereTheyComeWithoutAffinity() throws Exception {
        planCluster(PlacementRule.ANY_NODE);
        startKnown();

        place(B, false);
        expectHome(B);
        place(C, false);
        expectHome(C);
        cluster.node(C, 10, NodeMode.NORMAL, true);
        place(C, false);
        expectHome(A);
        cluster.node(B, 0, NodeMode.BLOCK_NEW_CONNECTION, true);
        place(B, false);
        expectHome(A);
    }

    @Test
    void shouldGatherAChannelInEachRegion() throws Exception {
        NodeRef first = new NodeRef("us_1@127.0.0.4", 4);
        NodeRef second = new NodeRef("us_2@127.0.0.5", 5);
        planCluster(PlacementRule.GATHER);
        startKnown();
        cluster.node(first, 0, NodeMode.NORMAL, true).node(second, 0, NodeMode.NORMAL, true);
        place(B, false);
        expectHome(B);

        place(second, false);
        expectHome(second);
        place(first, false);
        expectHome(second);
        place(C, false);
        expectHome(B);
    }

    @Test
    void shouldGatherThoseWhoAreToBeGatheredWithoutAffinity() throws Exception {
        planCluster(PlacementRule.ANY_NODE);
        startKnown();
        place(B, false);
        expectHome(B);

        channel.tell(new ChannelActor.Place(C, false, true, client.getRef()));
        expectHome(B);
        place(C, false);
        expectHome(C);
    }

    @Test
    void shouldLetOnlyTheFirstAuthenticatedClientFixTheHomeWithoutRelay() throws Exception {
        startKnown();
        find(B);
        expectHome(B);

        place(C, true);
        expectHome(C);

        place(B, true);
        expectRefusal(CloseReason.CHANNEL_UNAVAILABLE);
    }

    /** Nobody has let them in yet. */
    @Test
    void shouldLetStrangersMeetButNotGoOnForThem() throws Exception {
        planCluster(PlacementRule.GATHER);
        startKnown();
        pass(ChannelHome.CLAIM.minusMillis(1));
        find(B);
        expectReply(new ChannelActor.Placed(B, PlannedView.url(B), Optional.empty(), ChannelCounts.NONE));
        find(C);
        expectReply(new ChannelActor.Placed(B, PlannedView.url(B), Optional.empty(), ChannelCounts.NONE));

        pass(Duration.ofMillis(1));

        expectPassivation();
    }

    @Test
    void shouldSendTheOverflowOfAFullHomeElsewhere() throws Exception {
        planCluster(PlacementRule.GATHER);
        startKnown();
        place(B, false);
        expectHome(B);
        place(A, false);
        expectHome(B);

        cluster.node(B, 10, NodeMode.NORMAL, true);
        place(B, false);
        expectHome(A);
        place(C, true);
        expectHome(C);
    }

    @Test
    void shouldGiveEveryBranchTheSessionOfTheFirst() throws Exception {
        planCluster(PlacementRule.ANY_NODE);
        startKnown();
        Branch first = branch(1);
        opened(B, first);
        opened(C, branch(1));

        place(A, false);

        client.awaitAssert(() -> {
            tick();
            assertEquals(new ChannelActor.Placed(A, PlannedView.url(A), Optional.of(first.session()),
                    counts(2)),
                    client.receiveMessage(A_WHILE));
            return null;
        });
        assertEquals(List.of(first.session(), first.session()),
                Stream.of(toBranch(HubNews.Attached.class), toBranch(HubNews.Attached.class))
                        .map(HubNews.Attached::session).toList());
    }

    @Test
    void shouldTellEachBranchOfTheOthers() throws Exception {
        planCluster(PlacementRule.ANY_NODE);
        startKnown();
        MemberFacts one = member();
        MemberFacts other = member();
        MemberFacts third = member();
        Branch atB = branch(1);

        channel.tell(new ChannelActor.BranchSays(B, summary(atB, one)));
        HubNews.Attached toB = toBranch(HubNews.Attached.class);
        assertEquals(List.of(), toB.others());
        channel.tell(new ChannelActor.BranchSays(C, summary(branch(1), other)));
        HubNews.Attached toC = toBranch(HubNews.Attached.class);
        assertEquals(List.of(new NodeLife(B.name(), B.incarnation())), toC.others());
        HubNews.Listing listing = toBranch(HubNews.Listing.class);
        assertEquals(toC.stream(), listing.stream());
        assertEquals(List.of(one.connectionId()), ids(listing.members()));
        listing = toBranch(HubNews.Listing.class);
        assertEquals(toB.stream(), listing.stream());
        assertEquals(List.of(other.connectionId()), ids(listing.members()));

        channel.tell(new ChannelActor.BranchSays(B, new BranchNews.Change(ROOM, life(atB), 2, 1, counts(1),
                List.of(third), List.of(one.connectionId()))));
        HubNews.Change change = toBranch(HubNews.Change.class);
        assertEquals(toC.stream(), change.stream());
        assertEquals(2, change.number());
        assertEquals(List.of(third.connectionId()), ids(change.joined()));
        assertEquals(List.of(one.connectionId()), change.left());

        closed(B, atB);
        listing = toBranch(HubNews.Listing.class);
        assertEquals(toC.stream(), listing.stream());
        assertEquals(List.of(), listing.members());
    }

    /** Its end was not heard of, and the next one has no audience yet. */
    @Test
    void shouldCountTheAudienceOfABranchThatBeginsAnewNoMore() throws Exception {
        planCluster(PlacementRule.ANY_NODE);
        startKnown();
        opened(C, branch(1));
        Branch before = branch(9);
        channel.tell(new ChannelActor.BranchSays(B,
                new BranchNews.Summary(ROOM, life(before), 1, before.session(), 9, counts(9), NewsPage.ONLY, List.of(),
                        new Audience(counts(9), 9, Optional.empty()))));
        expectAudience(9);

        opened(B, branch(1));

        expectAudience(0);
    }

    private void expectAudience(int viewers) {
        client.awaitAssert(() -> {
            pass(Duration.ofSeconds(1));
            BranchesActor.ToBranch message = assertInstanceOf(BranchesActor.ToBranch.class,
                    QUESTIONS.poll(A_WHILE.toMillis(), TimeUnit.MILLISECONDS));
            HubNews.Checked told = assertInstanceOf(HubNews.Checked.class, message.news());
            assertEquals(counts(viewers), told.audience().orElseThrow().counts());
            return null;
        });
    }

    @Test
    void shouldLetABranchAttachAgainWhenSomethingWasLost() throws Exception {
        planCluster(PlacementRule.ANY_NODE);
        startKnown();
        Branch atB = branch(1);
        opened(B, atB);
        toBranch(HubNews.Attached.class);

        channel.tell(new ChannelActor.BranchSays(B, new BranchNews.Change(ROOM, life(atB), 3, 1, counts(1),
                List.of(member()), List.of())));
        assertEquals(life(atB), toBranch(HubNews.AttachAgain.class).life());
        channel.tell(new ChannelActor.BranchSays(B, new BranchNews.Check(ROOM, life(atB), 1, 1, counts(1), 77)));
        assertEquals(life(atB), toBranch(HubNews.AttachAgain.class).life());
        channel.tell(new ChannelActor.BranchSays(B, new BranchNews.Check(ROOM, life(atB), 1, 1, counts(1), 0)));
        assertEquals(0, toBranch(HubNews.Checked.class).hash());
    }

    /** What they know comes first: here one has the filter already. */
    @Test
    void shouldChangeNothingBeforeAllBranchesAreKnown() throws Exception {
        TestProbe<FiltersChanged> application = kit.createTestProbe();
        FilterChange create = FilterChange.create(FilterReader.parse("[{}]").orElseThrow().filters().get(0));
        Branch atB = branch(1);
        start();
        found(A, Optional.empty());
        found(C, Optional.empty());
        for (int i = 0; i <= Changes.MAX_WAITING; i++) {
            channel.tell(new ChannelActor.ChangeFilters(A, create, application.getRef()));
        }
        channel.tell(new ChannelActor.BranchSays(B, new BranchNews.Filters(ROOM, life(atB), 7, "[{}]")));
        application.expectNoMessage(A_WHILE);

        opened(B, atB);
        reported(B, atB, SessionTerms.NONE, List.of());

        assertEquals(Optional.of(FilterChange.Problem.ALREADY_EXISTS), application.receiveMessage().problem());
        application.receiveSeveralMessages(Changes.MAX_WAITING - 1);
        application.expectNoMessage(A_WHILE);
    }

    /** Until they hear of it, they refuse whoever names the new number. */
    @Test
    void shouldTellTheBranchesAtOnceOfANumberThatWasChangedEarly() throws Exception {
        TestProbe<SpotlightChanged> application = kit.createTestProbe();
        Branch atB = branch(1);
        start();
        found(A, Optional.empty());
        opened(B, atB);
        reported(B, atB, new SessionTerms(0, "", "", "", Optional.of(new SessionSpotlight(1, false, 0))), List.of());
        channel.tell(new ChannelActor.ChangeSpotlight(A, SpotlightChange.number(3), application.getRef()));

        found(C, Optional.empty());
        answerProbe();

        assertEquals(SpotlightChange.Outcome.DONE, application.receiveMessage().outcome());
        toBranch(HubNews.Attached.class);
        assertEquals(3, toBranch(HubNews.SessionOpen.class).terms().spotlight().orElseThrow().number());
    }

    /** A branch tells its seats behind its summary, by which it has answered the roll call. */
    @Test
    void shouldNotGiveAwaySeatsThatABranchIsAboutToTellOf() throws Exception {
        SessionTerms two = new SessionTerms(2, "");
        Branch atB = startWithTeller(two, List.of(somebody()));
        Branch atC = branch(1);
        opened(C, atC);

        assertFalse(getsSeat(atB));

        reported(C, atC, two, List.of());
        assertTrue(getsSeat(atB));
    }

    /** Both those that it has told, and those that were kept for it until it would. */
    @Test
    void shouldFreeTheSeatsOfANodeThatIsBackBeforeItWasMissed() throws Exception {
        SessionTerms two = new SessionTerms(2, "");
        Branch atB = startWithTeller(two, List.of());
        Branch atC = branch(2);
        opened(C, atC);
        reported(C, atC, two, List.of(somebody(), somebody()));
        assertFalse(getsSeat(atB));

        opened(new NodeRef(C.name(), C.incarnation() + 1), branch(2));
        opened(new NodeRef(C.name(), C.incarnation() + 2), branch(0));

        assertTrue(getsSeat(atB));
        assertTrue(getsSeat(atB));
    }

    @Test
    void shouldNameAnotherTellerWhenHisNodeIsBackBeforeItWasMissed() throws Exception {
        startWithTeller(SessionTerms.NONE, List.of());
        Branch atC = branch(1);
        opened(C, atC);
        reported(C, atC, SessionTerms.NONE, List.of());

        opened(new NodeRef(B.name(), B.incarnation() + 1), branch(0));

        assertEquals(new HubNews.Teller(life(atC), true), nextToBranch(HubNews.Teller.class));
    }

    /** The branch on B, which tells of the session; C has not answered the roll call yet. */
    private Branch startWithTeller(SessionTerms terms, List<ConnectionId> seats) throws InterruptedException {
        Branch atB = branch(seats.size());
        start();
        found(A, Optional.empty());
        opened(B, atB);
        reported(B, atB, terms, seats);
        return atB;
    }

    private static ConnectionId somebody() {
        return member().connectionId();
    }

    private boolean getsSeat(Branch atB) throws InterruptedException {
        ConnectionId wanting = somebody();
        channel.tell(new ChannelActor.BranchSays(B, new BranchNews.SeatsWanted(ROOM, life(atB), 1, List.of(wanting))));
        return nextToBranch(HubNews.Seats.class).given().contains(wanting);
    }

    /** Passes over news of other kinds. */
    private static <T extends HubNews> T nextToBranch(Class<T> kind) throws InterruptedException {
        while (true) {
            HubNews news = toBranch(HubNews.class);
            if (kind.isInstance(news)) {
                return kind.cast(news);
            }
        }
    }

    /** Whatever the rule, a join is one message to each other node of the channel. */
    @Test
    void shouldPassOnAThousandViewersWithOneMessageEach() throws Exception {
        planCluster(PlacementRule.ANY_NODE);
        startKnown();
        Branch atB = branch(1);
        opened(B, atB);
        opened(C, branch(1));
        for (int i = 0; i < 4; i++) {
            assertInstanceOf(BranchesActor.ToBranch.class, QUESTIONS.poll(10, TimeUnit.SECONDS));
        }

        for (int i = 0; i < 1000; i++) {
            channel.tell(new ChannelActor.BranchSays(B, new BranchNews.Change(ROOM, life(atB), 2 + i, 2 + i,
                    counts(2 + i), List.of(member()), List.of())));
        }

        for (int i = 0; i < 1000; i++) {
            assertEquals(1, toBranch(HubNews.Change.class).joined().size());
        }
        channel.tell(new ChannelActor.BranchSays(B, new BranchNews.Check(ROOM, life(atB), 0, 1, counts(1), 0)));
        toBranch(HubNews.AttachAgain.class);
        assertTrue(QUESTIONS.isEmpty());
    }

    private static <T extends HubNews> T toBranch(Class<T> kind) throws InterruptedException {
        BranchesActor.Command message = QUESTIONS.poll(10, TimeUnit.SECONDS);
        return assertInstanceOf(kind, assertInstanceOf(BranchesActor.ToBranch.class, message).news());
    }

    private static List<ConnectionId> ids(List<MemberFacts> members) {
        return members.stream().map(MemberFacts::connectionId).toList();
    }

    private static ChannelCounts counts(int viewers) {
        return new ChannelCounts(0, 0, viewers);
    }

    private static MemberFacts member() {
        ConnectionId id = ConnectionId.random(RandomGenerator.of("L64X128MixRandom"), 7);
        return new MemberFacts(id, new ClientId(id.value()), new BundleId(id.value()), Role.RECVONLY, true, true,
                List.of(), "", "", "", TransportKind.TURN_UDP, 0);
    }

    private void start() throws InterruptedException {
        channel = kit.spawn(ChannelActor.create(ROOM, cluster.context(kit.system(), nanos::get), here, shard.getRef()));
        for (int i = 0; i < 3; i++) {
            expectQuestion();
        }
    }

    private void startWithStandbys() throws InterruptedException {
        planCluster(PlacementRule.GATHER);
        List.of(A, B, C).forEach(node -> cluster.node(node, NodeMode.NORMAL, true, Map.of("cluster_standby", "true")));
        startKnown();
    }

    private void restored(NodeRef standby, Branch branch, List<ConnectionId> pending) {
        channel.tell(new ChannelActor.BranchSays(standby,
                ((BranchNews.Summary) summary(new Branch(ROOM, branch.session(), 0)))
                        .with(Optional.of(new PendingTakeovers(pending, List.of(new ClientId("pending")))))));
    }

    private static <T> T last(Class<T> type) {
        return QUESTIONS.stream().filter(BranchesActor.ToBranch.class::isInstance)
                .map(sent -> ((BranchesActor.ToBranch) sent).news())
                .filter(type::isInstance).map(type::cast).reduce((older, newer) -> newer).orElseThrow();
    }

    @Test
    void shouldHoldJoinsAndCommandsUntilTheStandbysHaveReported() throws Exception {
        startWithStandbys();
        Branch branch = branch(1);
        opened(B, branch);
        cluster.remove(B);
        TestProbe<ModerationChanged> caller = kit.createTestProbe();

        place(A, false);
        channel.tell(new ChannelActor.ChangeModeration(
                new ModerationChange(ModerationChange.Kind.LOCK, Optional.empty(), Ruling.NONE,
                        Optional.empty()),
                caller.getRef()));
        found(A, Optional.empty());
        client.expectNoMessage(A_WHILE);
        restored(C, branch, List.of(ConnectionId.random(new Random(1), 1)));
        caller.expectNoMessage(A_WHILE);
        reported(C, branch, SessionTerms.NONE, List.of());

        assertEquals(Optional.of(branch.session()), client.expectMessageClass(ChannelActor.Placed.class).session());
        ModerationChanged locked = caller.receiveMessage();
        assertEquals(List.of(C.name()), locked.nodes());
        assertEquals(Set.of(new ClientId("pending")),
                Moderation.parse(locked.moderated().text()).orElseThrow().rulings().keySet());
    }

    @Test
    void shouldGoOnWaitingForANodeThatReportsBeforeItHasSeenARemoval() throws Exception {
        startWithStandbys();
        Branch branch = branch(0);
        opened(B, branch);
        cluster.remove(B);
        place(A, false);
        found(A, Optional.empty());

        channel.tell(new ChannelActor.BranchSays(C, summary(branch), true));
        assertEquals(Set.of(C.name()), last(HubNews.Attached.class).pending(), "C must not end the session");
        client.expectNoMessage(A_WHILE);

        opened(C, branch);
        client.expectMessageClass(ChannelActor.Placed.class);
    }

    @Test
    void shouldKeepTheSessionAndTheSeatsOfPendingParticipants() throws Exception {
        startWithStandbys();
        Random random = new Random(1);
        List<ConnectionId> ids = Stream.generate(() -> ConnectionId.random(random, 1)).limit(4).toList();
        SessionTerms two = new SessionTerms(2, "");
        Branch branch = branch(0);
        opened(B, branch);
        reported(B, branch, two, ids.subList(0, 2));
        cluster.remove(B);

        opened(A, branch);
        reported(A, branch, two, List.of());
        assertEquals(Set.of(C.name()), last(HubNews.Attached.class).pending(), "A must not end the session");
        restored(C, branch, ids.subList(0, 1));
        channel.tell(
                new ChannelActor.BranchSays(A, new BranchNews.SeatsWanted(ROOM, life(branch), 1, ids.subList(2, 4))));
        channel.tell(
                new ChannelActor.BranchSays(A, new BranchNews.Check(ROOM, life(branch), 1, 0, ChannelCounts.NONE, 0)));

        assertEquals(ids.subList(2, 3), last(HubNews.Seats.class).given());
        assertEquals(Optional.of(ids.subList(0, 1)), last(HubNews.Checked.class).takeovers());
    }

    private static void expectQuestion() throws InterruptedException {
        BranchesActor.Command question = QUESTIONS.poll(10, TimeUnit.SECONDS);
        assertEquals(ROOM, assertInstanceOf(BranchesActor.FindBranch.class, question).channel());
    }

    /** A channel that nobody has. */
    private void startKnown() throws InterruptedException {
        start();
        found(A, Optional.empty());
        found(B, Optional.empty());
        found(C, Optional.empty());
    }

    private void find(NodeRef contacted) {
        channel.tell(new ChannelActor.Find(ROOM, contacted, false, client.getRef()));
    }

    private void place(NodeRef contacted, boolean redirected) {
        channel.tell(new ChannelActor.Place(contacted, redirected, false, client.getRef()));
    }

    private void found(NodeRef node, Optional<Branch> branch) {
        if (branch.isPresent()) {
            opened(node, branch.get());
        } else {
            channel.tell(new ChannelActor.NoBranch(node));
        }
    }

    private void opened(NodeRef node, Branch branch) {
        channel.tell(new ChannelActor.BranchSays(node, summary(branch)));
    }

    private void reported(NodeRef node, Branch branch, SessionTerms terms, List<ConnectionId> seats) {
        channel.tell(new ChannelActor.BranchSays(node,
                new BranchNews.SessionState(ROOM, life(branch), 1, branch.session(),
                        new BranchNews.Standing(BranchNews.SessionPhase.OPEN, terms, node.equals(B)), seats,
                        NewsPage.ONLY)));
    }

    private void closed(NodeRef node, Branch branch) {
        channel.tell(new ChannelActor.BranchSays(node, new BranchNews.Closed(ROOM, life(branch))));
    }

    private static BranchNews summary(Branch branch, MemberFacts... members) {
        return new BranchNews.Summary(ROOM, life(branch), 1, branch.session(), branch.connections(),
                new ChannelCounts(0, 0, branch.connections()), NewsPage.ONLY, List.of(members));
    }

    private static long life(Branch branch) {
        return branch.session().value().hashCode();
    }

    private static Branch branch(int connections) {
        return new Branch(ROOM, SessionId.random(RandomGenerator.of("L64X128MixRandom")), connections);
    }

    private void expectHome(NodeRef home) {
        expectReply(home, PlannedView.url(home));
    }

    private void expectRefusal(CloseReason reason) {
        expectReply(new ChannelActor.Refused(reason));
    }

    /** The clock moves on, and every timer fires: what happens must depend on the clock alone. */
    private void pass(Duration duration) {
        nanos.addAndGet(duration.toNanos());
        tick();
    }

    private static void tick() {
        time.pass(Duration.ofMinutes(2));
    }

    /** Timers are set by messages that may still be under way: they fire until the reply is there. */
    private void expectReply(ChannelActor.PlaceReply expected) {
        client.awaitAssert(() -> {
            tick();
            assertEquals(expected, client.receiveMessage(A_WHILE));
            return null;
        });
    }

    private void expectReply(NodeRef home, String url) {
        client.awaitAssert(() -> {
            tick();
            ChannelActor.Placed placed = assertInstanceOf(ChannelActor.Placed.class, client.receiveMessage(A_WHILE));
            assertEquals(home, placed.node());
            assertEquals(url, placed.signalingUrl());
            return null;
        });
    }

    /** The request may still be on its way when time begins to pass: then it takes as much again. */
    private void expectRefusalAfter(Duration patience) {
        client.awaitAssert(() -> {
            pass(patience);
            assertEquals(new ChannelActor.Refused(CloseReason.CHANNEL_UNAVAILABLE), client.receiveMessage(A_WHILE));
            return null;
        });
    }

    private void expectPassivation() {
        shard.awaitAssert(() -> {
            tick();
            shard.receiveMessage(A_WHILE);
            return null;
        });
    }
}

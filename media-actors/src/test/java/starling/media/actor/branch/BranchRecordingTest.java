package starling.media.actor.branch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.core.id.ChannelId;
import starling.core.id.RecordingId;
import starling.core.id.SessionId;
import starling.core.json.JsonText;
import starling.core.media.TransportKind;
import starling.core.member.Member;
import starling.core.member.MemberFacts;
import starling.core.member.RecordingOrder;
import starling.core.member.RecordingTerms;
import starling.core.member.Role;
import starling.media.actor.ActorFixture;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.channel.NewsPage;
import starling.media.channel.NodeLife;
import starling.media.members.ListedChannel;

/** Who is recorded, as the order that the bookkeeping passes on says. */
class BranchRecordingTest {
    private static final NodeLife OTHER = new NodeLife("other@127.0.0.9", 1);
    private static ActorTestKit kit;

    private final ActorFixture fixture = new ActorFixture(kit);
    private TestBranch branch;

    @BeforeAll
    static void startSystem() {
        kit = ActorFixture.startKit();
    }

    @AfterAll
    static void stopSystem() {
        kit.shutdownTestKit();
    }

    @BeforeEach
    void startChannel() throws InterruptedException {
        branch = new TestBranch(fixture);
    }

    private Member enter(Role role) {
        return branch.enter(fixture.member(TestBranch.ROOM, role, true, true, ""));
    }

    private HubNews order(long revision, int expireSeconds) {
        RecordingOrder order = new RecordingOrder(RecordingId.random(fixture.random),
                SessionId.random(fixture.random), fixture.node(10).clocks().instant(),
                new RecordingTerms(expireSeconds, 0, false, JsonText.NONE));
        HubNews news = new HubNews.Recording(branch.life, revision, order.text());
        branch.hears(news);
        return news;
    }

    @Test
    void shouldRecordWhoSendsWhileTheOrderHolds() throws Exception {
        Member first = enter(Role.SENDRECV);
        enter(Role.RECVONLY);
        order(1, 0);
        assertEquals("begin " + first.connectionId(), fixture.recorder.next());

        Member second = enter(Role.SENDONLY);
        assertEquals("begin " + second.connectionId(), fixture.recorder.next());
        branch.leaves(first);
        assertEquals("end " + first.connectionId(), fixture.recorder.next());

        branch.hears(new HubNews.Recording(branch.life, 2, ""));
        assertEquals("close and report", fixture.recorder.next());
        enter(Role.SENDRECV);
        kit.stop(branch.actor);
        assertTrue(fixture.recorder.hasNothing());
    }

    @Test
    void shouldNotRecordAnEncryptedSender() throws Exception {
        order(1, 0);
        branch.enter(ActorFixture.encrypted(fixture.member(TestBranch.ROOM, Role.SENDONLY, true, true, "")));
        Member plain = enter(Role.SENDONLY);

        assertEquals("begin " + plain.connectionId(), fixture.recorder.next());
    }

    @Test
    void shouldEndByItself() throws Exception {
        Member member = enter(Role.SENDRECV);
        order(1, 60);
        assertEquals("begin " + member.connectionId(), fixture.recorder.next());

        fixture.pass(Duration.ofSeconds(60));

        assertEquals("close and report", fixture.recorder.next());
    }

    @Test
    void shouldNotEndBecauseTheClockIsSetForward() throws Exception {
        enter(Role.SENDRECV);
        HubNews order = order(1, 60);
        fixture.recorder.next();

        fixture.setClock(Duration.ofDays(1));
        branch.hears(order);
        Member second = enter(Role.SENDRECV);

        assertEquals("begin " + second.connectionId(), fixture.recorder.next());
    }

    @Test
    void shouldNotBeginAgainBecauseTheClockIsSetBack() throws Exception {
        Member member = enter(Role.SENDRECV);
        HubNews over = order(1, 60);
        fixture.recorder.next();
        fixture.pass(Duration.ofSeconds(60));
        assertEquals("close and report", fixture.recorder.next());

        fixture.setClock(Duration.ofHours(-1));
        branch.hears(over);
        order(2, 0);
        branch.leaves(member);

        assertEquals("begin " + member.connectionId(), fixture.recorder.next());
        assertEquals("end " + member.connectionId(), fixture.recorder.next());
    }

    @Test
    void shouldNotEndBecauseAnEarlierOneWouldHave() throws Exception {
        Member member = enter(Role.SENDRECV);
        order(1, 60);
        assertEquals("begin " + member.connectionId(), fixture.recorder.next());
        order(2, 0);
        assertEquals("close and report", fixture.recorder.next());
        assertEquals("begin " + member.connectionId(), fixture.recorder.next());

        fixture.pass(Duration.ofSeconds(60));
        branch.leaves(member);

        assertEquals("end " + member.connectionId(), fixture.recorder.next());
    }

    @Test
    void shouldTellWhoeverComesThatTheChannelIsRecorded() throws Exception {
        order(1, 0);
        enter(Role.RECVONLY);

        String told = branch.inbox.fishForMessage(Duration.ofSeconds(10),
                message -> isNotified(message, "recording.started")
                        ? FishingOutcomes.complete()
                        : FishingOutcomes.continueAndIgnore())
                .get(0).toString();

        assertTrue(told.contains("recording_id"), told);
    }

    private static boolean isNotified(ConnectionCommand message, String event) {
        return message instanceof ConnectionCommand.Notified notified && notified.events().get(0).contains(event);
    }

    @Test
    void shouldEndWithTheSession() throws Exception {
        Member member = enter(Role.SENDRECV);
        order(1, 0);
        assertEquals("begin " + member.connectionId(), fixture.recorder.next());

        kit.stop(branch.actor);

        assertEquals("close and report", fixture.recorder.next());
    }

    @Test
    void shouldTellOperatorsWhatIsRecordedNow() throws Exception {
        enter(Role.SENDRECV);
        order(1, 60);
        fixture.recorder.next();
        ListedChannel recorded = fixture.registry.channels().get(0);
        fixture.pass(Duration.ofSeconds(60));
        fixture.recorder.next();
        kit.stop(branch.actor);

        assertEquals(TestBranch.ROOM + " 60",
                recorded.channel() + " " + recorded.recording().get().terms().expireSeconds());
        assertEquals(List.of(), fixture.registry.channels());
    }

    @Test
    void shouldNotGoBackToAnOlderOrder() throws Exception {
        Member member = enter(Role.SENDRECV);
        order(5, 0);
        assertEquals("begin " + member.connectionId(), fixture.recorder.next());

        branch.hears(new HubNews.Recording(branch.life, 4, ""));
        branch.hears(new HubNews.Recording(branch.life + 1, 9, ""));
        Member second = enter(Role.SENDRECV);

        assertEquals("begin " + second.connectionId(), fixture.recorder.next());
    }

    private void say(HubNews news) {
        branch.hears(news);
    }

    private void attached(long stream, List<NodeLife> others) {
        SessionId session = fixture.tables.branch(new ChannelId(TestBranch.ROOM)).orElseThrow().session();
        say(new HubNews.Attached(stream, branch.life, session, others, Set.of(), false));
    }

    private void awaitShared(boolean shared) {
        branch.inbox.awaitAssert(() -> {
            assertEquals(shared, fixture.recorder.shared);
            return null;
        });
    }

    private void awaitQuestion() {
        branch.inbox.awaitAssert(() -> {
            fixture.pass(BranchContext.ATTACH_DISTANCE);
            assertTrue(fixture.cluster.news.stream().anyMatch(BranchNews.Summary.class::isInstance));
            return null;
        });
        fixture.cluster.news.clear();
    }

    /** It goes on until all have been gone for a while, and then tells the session's end. */
    @Test
    void shouldLeaveTheReportToAnotherBranchEvenIfNobodyIsThere() throws Exception {
        enter(Role.SENDRECV);
        order(1, 0);
        fixture.recorder.next();
        awaitShared(false);

        attached(1, List.of(OTHER));
        say(new HubNews.Listing(1, 1, OTHER, NewsPage.ONLY, List.of()));
        awaitShared(true);
        awaitQuestion();
        attached(2, List.of(OTHER));
        say(new HubNews.Listing(2, 1, OTHER, NewsPage.ONLY, List.of()));
        awaitQuestion();
        attached(3, List.of());
        awaitShared(false);
    }

    @Test
    void shouldWriteTheReportWhenTheLastOtherNodeIsGone() throws Exception {
        enter(Role.SENDRECV);
        order(1, 0);
        fixture.recorder.next();
        attached(1, List.of(OTHER));
        awaitShared(true);

        branch.actor.tell(new BranchCommand.NodeGone(OTHER));

        awaitShared(false);
    }

    @Test
    void shouldFindOutThatItIsAloneWhenARecordingBegins() throws Exception {
        enter(Role.SENDRECV);
        attached(1, List.of(OTHER));
        say(new HubNews.Listing(1, 1, OTHER, NewsPage.ONLY, List.of()));
        say(new HubNews.Listing(1, 2, OTHER, NewsPage.ONLY, List.of())); // it has ended
        fixture.cluster.news.clear();

        order(1, 0);
        fixture.recorder.next();

        awaitQuestion();
        attached(2, List.of());
        awaitShared(false);
    }

    private Member elsewhere(long number, Role role) {
        Member member = fixture.member(TestBranch.ROOM, role, true, true, "");
        say(new HubNews.Change(1, number, OTHER, List.of(MemberFacts.of(member, TransportKind.TURN_UDP, 0)),
                List.of()));
        return member;
    }

    /** So the report names them even if their node has nothing to say any more, and this one was stopped before. */
    @Test
    void shouldRememberWhomOtherNodesRecord() throws Exception {
        enter(Role.RECVONLY);
        attached(1, List.of(OTHER));
        Member before = elsewhere(1, Role.SENDRECV);
        order(1, 0);
        assertEquals("elsewhere " + before.connectionId() + " on " + OTHER.node(), fixture.recorder.next());
        awaitShared(true);

        elsewhere(2, Role.RECVONLY);
        Member later = elsewhere(3, Role.SENDONLY);

        assertEquals("elsewhere " + later.connectionId() + " on " + OTHER.node(), fixture.recorder.next());
    }
}

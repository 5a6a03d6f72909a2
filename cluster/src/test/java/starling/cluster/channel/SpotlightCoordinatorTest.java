package starling.cluster.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.cluster.membership.NodeRef;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.media.Codec;
import starling.core.media.TransportKind;
import starling.core.member.ChannelCounts;
import starling.core.member.MemberFacts;
import starling.core.member.Role;
import starling.core.member.SessionSpotlight;
import starling.core.member.SessionTerms;
import starling.core.sdp.CodecFormat;
import starling.core.spotlight.FocusCandidate;
import starling.core.spotlight.FocusState;
import starling.core.spotlight.HeardSpeaker;
import starling.core.spotlight.SpotlightChange;
import starling.core.spotlight.SpotlightChange.Kind;
import starling.core.spotlight.SpotlightChange.Outcome;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.channel.NewsPage;

class SpotlightCoordinatorTest {
    private static final ChannelId ROOM = new ChannelId("room");
    private static final NodeRef A = new NodeRef("a@127.0.0.1", 1);
    private static final NodeRef B = new NodeRef("b@127.0.0.2", 2);
    private static final long LIFE = 5;

    private final RandomGenerator random = RandomGenerator.of("L64X128MixRandom");
    private final SessionId session = SessionId.random(random);
    private final ConnectionId ada = ConnectionId.random(random, 1);
    private final ConnectionId bob = ConnectionId.random(random, 1);
    private final ConnectionId cem = ConnectionId.random(random, 2);
    private final ChannelBook book = new ChannelBook();
    private final SessionDesk terms = new SessionDesk(book, (node, news) -> {}, node -> true, new Random());
    private final List<HubNews> toA = new ArrayList<>();
    private final List<HubNews> toB = new ArrayList<>();
    private long now;
    private CoordinatorFeatures desk = desk();

    private CoordinatorFeatures desk() {
        return TestCoordinator.of(book, terms, (node, news) -> (node.equals(A) ? toA : toB).add(news), () -> now);
    }

    @BeforeEach
    void meet() {
        attach(A, ada, bob);
        attach(B, cem);
        begin(new SessionTerms(0, "", "", "", Optional.of(new SessionSpotlight(1, false, 0))));
    }

    private void begin(SessionTerms agreed) {
        terms.heard(A, new BranchNews.SessionState(ROOM, LIFE, 1, session,
                new BranchNews.Standing(BranchNews.SessionPhase.OPEN, agreed, true), List.of(), NewsPage.ONLY), true,
                true,
                Optional.of(session));
    }

    private void attach(NodeRef node, ConnectionId... members) {
        List<MemberFacts> facts = Stream.of(members).map(id -> new MemberFacts(id, new ClientId("client"),
                new BundleId("bundle"), Role.SENDRECV, true, true, List.of(CodecFormat.standard(Codec.OPUS)), "", "",
                "", TransportKind.TURN_UDP, 0)).toList();
        book.attach(node, new BranchNews.Summary(ROOM, LIFE, 1, session, facts.size(), ChannelCounts.NONE,
                NewsPage.ONLY, facts), now);
        desk.attached(book.branch(node).orElseThrow());
    }

    private Outcome change(SpotlightChange change) {
        return TestCoordinator.<SpotlightChanged>reply(desk, to -> new ChannelActor.ChangeSpotlight(A, change, to))
                .outcome();
    }

    /** Any message about the session makes the feature read the session's terms. */
    private void reportSession() {
        desk.received(A, new BranchNews.SeatsWanted(ROOM, LIFE, 1, List.of()));
    }

    private void speaks(NodeRef node, ConnectionId speaker, Duration time) {
        for (long end = now + time.toNanos(); now < end; now += 300_000_000L) {
            desk.received(node, new BranchNews.Speaking(ROOM, LIFE,
                    List.of(new FocusCandidate(speaker, 9, FocusCandidate.MAX_MEDIUM, FocusCandidate.MAX_LASTING))));
            if (desk.waitNanos() == 0) {
                desk.onTimer();
            }
        }
    }

    private static List<ConnectionId> focus(List<HubNews> told) {
        return told.stream().filter(HubNews.Focus.class::isInstance).map(HubNews.Focus.class::cast)
                .reduce((before, last) -> last).map(last -> last.state().places().stream()
                        .map(FocusState.Place::connection).toList())
                .orElse(List.of());
    }

    @Test
    void shouldGiveTheFocusToWhoSpeaksOnAnyNode() {
        speaks(B, cem, Duration.ofSeconds(4));

        assertEquals(List.of(cem), focus(toA));
        assertEquals(List.of(cem), focus(toB));
        assertEquals(new HubNews.FocusSoon(LIFE, cem),
                toB.stream().filter(HubNews.FocusSoon.class::isInstance).findFirst().orElseThrow());
    }

    @Test
    void shouldHaveAllNodesAgreeOnWhoIsHeard() {
        HeardSpeaker first = new HeardSpeaker(ada, true, 1);
        HeardSpeaker second = new HeardSpeaker(cem, true, 2);
        desk.received(A, new BranchNews.Heard(ROOM, LIFE, 0, List.of(first)));
        desk.received(B, new BranchNews.Heard(ROOM, LIFE, 0, List.of(second)));
        assertEquals(new HubNews.Heard(LIFE, List.of(first, second)), toB.get(toB.size() - 1));

        book.close(A);
        desk.participantsLeft();

        assertEquals(new HubNews.Heard(LIFE, List.of(second)), toB.get(toB.size() - 1));
    }

    /** A lost word would keep a place taken for ever, and the next bookkeeping begins with nobody. */
    @Test
    void shouldTellEachBranchAgainWhoIsHeard() {
        HeardSpeaker speaker = new HeardSpeaker(ada, true, 1);
        desk.received(A, new BranchNews.Heard(ROOM, LIFE, 0, List.of(speaker)));
        toB.clear();
        desk.resend(book.branch(B).orElseThrow());
        assertEquals(List.of(new HubNews.Heard(LIFE, List.of(speaker))), toB);

        desk = desk();
        reportSession();
        toB.clear();
        desk.resend(book.branch(B).orElseThrow());

        assertEquals(List.of(new HubNews.Heard(LIFE, List.of())), toB);
    }

    @Test
    void shouldGiveNoFocusToWhoHasSpokenAndLeft() {
        speaks(B, cem, Duration.ofSeconds(2));
        book.close(B);
        desk.participantsLeft();

        now += Duration.ofSeconds(1).toNanos();
        desk.onTimer();

        assertEquals(List.of(), focus(toA));
    }

    /** The node with the bookkeeping has died, and with it the one who had the focus for good. */
    @Test
    void shouldFreeThePlaceOfWhoDiedWithTheBookkeeping() {
        change(SpotlightChange.of(Kind.FOCUS_FIXED, cem));
        HubNews.Focus last = (HubNews.Focus) toA.get(toA.size() - 1);
        book.close(B);
        desk = desk();
        desk.received(A, new BranchNews.Focus(ROOM, LIFE, last.revision(), last.state()));

        reportSession();
        desk.participantsLeft();

        assertEquals(List.of(), focus(toA));
        speaks(A, ada, Duration.ofSeconds(4));
        assertEquals(List.of(ada), focus(toA));
    }

    @Test
    void shouldTakeTheFocusFromWhoHasLeft() {
        assertEquals(Outcome.DONE, change(SpotlightChange.of(Kind.FOCUS_FIXED, cem)));
        assertEquals(List.of(cem), focus(toA));

        book.close(B);
        desk.participantsLeft();

        assertEquals(List.of(), focus(toA));
        assertEquals(Outcome.NO_SENDER, change(SpotlightChange.of(Kind.FOCUS, cem)));
    }

    @Test
    void shouldChangeTheNumberInMidMeeting() {
        change(SpotlightChange.number(2));
        change(SpotlightChange.of(Kind.FOCUS, ada));
        change(SpotlightChange.of(Kind.FOCUS, cem));
        assertEquals(List.of(ada, cem), focus(toA));

        change(SpotlightChange.number(1));

        assertEquals(List.of(cem), focus(toA));
        assertEquals(1, terms.terms().flatMap(SessionTerms::spotlight).orElseThrow().number());
    }

    /** The one before died with its node: branches remember what it had decided, and nobody notices. */
    @Test
    void shouldGoOnFromWhatABranchRemembers() {
        change(SpotlightChange.of(Kind.FOCUS_FIXED, ada));
        HubNews.Focus last = (HubNews.Focus) toA.get(toA.size() - 1);
        desk = desk();
        desk.received(A, new BranchNews.Focus(ROOM, LIFE, last.revision(), last.state()));

        speaks(B, cem, Duration.ofSeconds(8));

        assertEquals(List.of(ada), focus(toB));
        assertEquals(Outcome.DONE, change(SpotlightChange.of(Kind.UNFOCUS, ada)));
        speaks(B, cem, Duration.ofSeconds(8));
        assertEquals(List.of(cem), focus(toB));
    }

    @Test
    void shouldRefuseWithoutSpotlight() {
        terms.gone(A);
        begin(SessionTerms.NONE);

        assertEquals(Outcome.NO_SPOTLIGHT, change(SpotlightChange.of(Kind.FOCUS, ada)));
        assertEquals(Outcome.NO_SPOTLIGHT, change(SpotlightChange.number(3)));
        speaks(A, ada, Duration.ofSeconds(5));
        assertEquals(List.of(), focus(toA));
    }

    @Test
    void shouldHaveNothingToDoForAChannelThatIsGone() {
        book.close(A);
        book.close(B);

        assertEquals(Outcome.NO_CHANNEL, change(SpotlightChange.number(3)));
        assertEquals(Long.MAX_VALUE, desk.waitNanos());
    }
}

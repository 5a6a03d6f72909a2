package starling.cluster.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import starling.cluster.membership.NodeRef;
import starling.core.id.ChannelId;
import starling.core.id.RecordingId;
import starling.core.id.SessionId;
import starling.core.json.JsonText;
import starling.core.member.ChannelCounts;
import starling.core.member.RecordingChange;
import starling.core.member.RecordingOrder;
import starling.core.member.RecordingTerms;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.channel.NewsPage;

class RecordingStateTest {
    private static final ChannelId ROOM = new ChannelId("room");
    private static final Instant NOW = Instant.parse("2026-12-20T12:00:00Z");
    private static final NodeRef A = new NodeRef("a@127.0.0.1", 1);
    private static final NodeRef B = new NodeRef("b@127.0.0.2", 2);
    private static final long LIFE = 5;

    private final RandomGenerator random = RandomGenerator.of("L64X128MixRandom");
    private final SessionId session = SessionId.random(random);
    private final ChannelBook book = new ChannelBook();
    private final List<String> sent = new ArrayList<>();
    private final CoordinatorFeatures desk = desk();

    private CoordinatorFeatures desk() {
        return TestCoordinator.of(book, (node, news) -> {
            HubNews.Recording recording = (HubNews.Recording) news;
            sent.add(node.name().charAt(0) + " " + recording.revision()
                    + (recording.order().isEmpty() ? " over" : " begun"));
        });
    }

    private String order(int expireSeconds) {
        return new RecordingOrder(RecordingId.random(random), session, NOW,
                new RecordingTerms(expireSeconds, 0, false, JsonText.NONE)).text();
    }

    private void attach(CoordinatorFeatures to, NodeRef node) {
        book.attach(node,
                new BranchNews.Summary(ROOM, LIFE, 1, session, 1, ChannelCounts.NONE, NewsPage.ONLY, List.of()), 0);
        to.attached(book.branch(node).orElseThrow());
    }

    private RecordingChanged change(String order, Instant at) {
        return TestCoordinator.<RecordingChanged>reply(desk,
                to -> new ChannelActor.ChangeRecording(A, new RecordingChange(order, at.toEpochMilli()), to));
    }

    private List<String> sent() {
        List<String> all = List.copyOf(sent);
        sent.clear();
        return all;
    }

    @Test
    void shouldTellAllBranchesAndThoseThatComeLater() {
        attach(desk, A);
        String order = order(0);

        assertEquals(Optional.empty(), change(order, NOW).problem());
        attach(desk, B);

        assertEquals(List.of("a 1 begun", "b 1 begun"), sent());
        assertEquals(order, change("", NOW).before());
        assertEquals(List.of("a 2 over", "b 2 over"), sent());
    }

    @Test
    void shouldRecordAChannelOnceAtATime() {
        attach(desk, A);
        assertEquals(Optional.of(RecordingChange.Problem.NOT_RECORDED), change("", NOW).problem());
        change(order(60), NOW);

        assertEquals(Optional.of(RecordingChange.Problem.ALREADY_RECORDED),
                change(order(0), NOW.plusSeconds(59)).problem());
        assertEquals(Optional.of(RecordingChange.Problem.NOT_RECORDED), change("", NOW.plusSeconds(60)).problem());
        assertEquals(Optional.empty(), change(order(0), NOW.plusSeconds(60)).problem());
    }

    @Test
    void shouldKnowNoChannelWithoutBranches() {
        assertFalse(change(order(0), NOW).found());
        assertEquals(List.of(), sent());
    }

    @Test
    void shouldTakeOverWhatTheBranchesKnow() {
        CoordinatorFeatures successor = desk();
        successor.received(B, new BranchNews.Recording(ROOM, LIFE, 3, order(0)));
        attach(successor, A);
        attach(successor, B);

        assertEquals(List.of("a 3 begun", "b 3 begun", "b 3 begun"), sent());
    }

    @Test
    void shouldForgetItWithTheSession() {
        attach(desk, A);
        change(order(0), NOW);
        book.close(A, LIFE);
        desk.closed();
        sent();

        attach(desk, A);

        assertEquals(List.of(), sent());
        assertEquals(Optional.of(RecordingChange.Problem.NOT_RECORDED), change("", NOW).problem());
    }
}

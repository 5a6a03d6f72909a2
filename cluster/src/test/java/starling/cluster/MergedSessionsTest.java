package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.cluster.channel.ChannelActor;
import starling.cluster.channel.ModerationChanged;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.CloseReason;
import starling.core.member.Role;
import starling.core.member.SessionTerms;
import starling.core.rights.Moderation;
import starling.core.rights.ModerationChange;
import starling.core.rights.ModerationChange.Kind;
import starling.core.rights.Ruling;
import starling.media.actor.command.MemberMove;
import starling.media.channel.BranchNews;
import starling.media.channel.FeatureJson;
import starling.media.channel.FeatureState;
import starling.media.channel.NodeLife;
import starling.media.channel.StateMessages;
import starling.media.features.state.ChangeState;
import starling.media.features.tickets.GetTicketKey;
import starling.media.move.ChannelCopy;

/** A node that was cut off with a whole session returns to a channel that has begun again. Runs in virtual time. */
class MergedSessionsTest {
    private static ActorTestKit kit;

    private final MovingNodes nodes = new MovingNodes(kit, 1, 500, SessionTerms.NONE);
    private final int away = (nodes.keeper().number + 1) % MovingNodes.NODES;
    private final MovingClient early = enter(away);

    @BeforeAll
    static void startSystem() {
        kit = ActorTestKit.create(MovingNodes.CONFIG);
    }

    @AfterAll
    static void stopSystem() {
        kit.shutdownTestKit();
    }

    @AfterEach
    void stopNodes() {
        nodes.close();
    }

    @ParameterizedTest
    @CsvSource({"3,1", "1,1", "1,3"})
    void shouldKeepTheBansOfBothSessionsUntilOneIsLifted(int before, int after) {
        IntStream.range(0, before).forEach(i -> moderate(Kind.RULE, "old" + i));
        beginAgain();
        IntStream.range(0, after).forEach(i -> moderate(Kind.RULE, "new" + i));
        nodes.rejoin(away);
        assertEquals(before + after, moderate(Kind.READ, null).rulings().size());

        moderate(Kind.RESET, "old0");
        nodes.replaceHub();
        nodes.pass(Duration.ofSeconds(2));
        assertEquals(before + after - 1, moderate(Kind.READ, null).rulings().size());
    }

    @Test
    void shouldAskAgainForALostStateOfTheOtherSession() {
        moderate(Kind.RULE, "old");
        beginAgain();
        moderate(Kind.RULE, "new");
        nodes.losing = BranchNews.Moderation.class::isInstance;
        nodes.rejoin(away);
        nodes.losing = news -> false;
        nodes.pass(Duration.ofSeconds(2));
        assertEquals(2, moderate(Kind.READ, null).rulings().size());
    }

    @ParameterizedTest
    @CsvSource({"UNLOCK,LOCK,1,0", "LOCK,UNLOCK,0,1", "LOCK,LOCK,0,0"})
    void shouldDisconnectTheClientsOfAnUnlockedSession(Kind first, Kind second, int earlyEnds, int lateEnds) {
        moderate(first, null);
        MovingClient late = beginAgain();
        moderate(second, null);
        nodes.rejoin(away);
        assertEquals(Collections.nCopies(earlyEnds, CloseReason.CHANNEL_LOCKED), early.refusals);
        assertEquals(Collections.nCopies(lateEnds, CloseReason.CHANNEL_LOCKED), late.refusals);
        assertEquals(List.of(CloseReason.CHANNEL_LOCKED), enter(away).refusals);
    }

    @Test
    void shouldKeepTheStateOfTheContinuingSessionAndNeverTakeTheOtherTicketKey() {
        IntStream.rangeClosed(1, 3).forEach(this::show);
        ticketKey("old");
        MovingClient late = beginAgain();
        show(9);
        nodes.rejoin(away);
        for (MovingClient client : List.of(early, late)) {
            assertEquals(9, client.events.stream().filter(event -> event.has("state")).reduce((one, next) -> next)
                    .orElseThrow().at("/state/slide").intValue());
        }
        assertEquals("new", ticketKey("new"));
    }

    @Test
    void shouldCombineTheCopyOfAStandbyWithALaterSession() {
        moderate(Kind.RULE, "new");
        SessionId old = SessionId.random(nodes.random);
        Moderation locked = new Moderation(true, Map.of(new ClientId("old"), Ruling.bar("")));
        ChannelCopy copy = new ChannelCopy(old, SessionTerms.NONE,
                List.of(new FeatureState(StateMessages.MODERATION, 5, locked.text())), List.of(), null, true);
        nodes.node(away).actor.tell(new MemberMove.Expect(MovingNodes.ROOM, ConnectionId.random(nodes.random, 1), old,
                nodes.spawn(command -> {}),
                Optional.of(new MemberMove.Takeover(new NodeLife("dead@127.0.0.1", 99), copy, List.of()))));
        nodes.pass(Duration.ofSeconds(1));
        assertEquals(2, moderate(Kind.READ, null).rulings().size());
        assertEquals(List.of(CloseReason.CHANNEL_LOCKED), early.refusals);
    }

    private MovingClient enter(int node) {
        return new MovingClient(nodes, null, nodes.node(node), Role.SENDRECV, false);
    }

    private MovingClient beginAgain() {
        nodes.cutOff(away);
        return enter(nodes.keeper().number);
    }

    private Moderation moderate(Kind kind, String client) {
        ModerationChanged changed = nodes.ask(to -> new ChannelActor.ChangeModeration(
                new ModerationChange(kind, Optional.ofNullable(client).map(ClientId::new), Ruling.bar(""),
                        Optional.empty()),
                to));
        nodes.pass(Duration.ofMillis(50));
        return Moderation.parse(changed.moderated().text()).orElseThrow();
    }

    private void show(int slide) {
        ask("channel-state.change",
                new ChangeState(Optional.of("{\"slide\":" + slide + "}"), Optional.empty(), Optional.empty()));
    }

    private String ticketKey(String proposed) {
        return FeatureJson.read(ask("ticket-key.get", new GetTicketKey(proposed)), GetTicketKey.Key.class).orElseThrow()
                .secret();
    }

    private String ask(String tag, Object request) {
        ChannelActor.Answer answer = nodes.ask(to -> new ChannelActor.Request(tag, FeatureJson.write(request), to));
        nodes.pass(Duration.ofMillis(50));
        return answer.json().orElseThrow();
    }
}

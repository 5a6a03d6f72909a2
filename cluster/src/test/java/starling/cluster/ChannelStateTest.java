package starling.cluster;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.serialization.jackson.JacksonObjectMapperProvider;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import starling.cluster.channel.ChannelActor;
import starling.core.id.ClientId;
import starling.core.member.Role;
import starling.core.member.SessionTerms;
import starling.core.rights.ModerationChange;
import starling.core.rights.Rights;
import starling.core.rights.Ruling;
import starling.media.channel.BranchNews;
import starling.media.channel.FeatureJson;
import starling.media.channel.HubNews;
import starling.media.features.state.ChangeState;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** The state that the application defines, on three nodes in virtual time. */
class ChannelStateTest {

    private static final Duration MOMENT = Duration.ofMillis(300);

    private static ActorTestKit kit;
    private static ObjectMapper json;
    private final MovingNodes nodes = new MovingNodes(kit, 1, 500, SessionTerms.NONE);

    @BeforeAll
    static void startSystem() {
        kit = ActorTestKit.create(MovingNodes.CONFIG);
        json = JacksonObjectMapperProvider.get(kit.system()).getOrCreate("jackson-json", Optional.empty());
    }

    @AfterAll
    static void stopSystem() {
        kit.shutdownTestKit();
    }

    @AfterEach
    void stopNodes() {
        nodes.close();
    }

    @Test
    void shouldNotifyEverybodyOnceAndALateJoinerAfterItsWelcome() {
        MovingClient here = enter(0);
        MovingClient there = enter(1);
        assertEquals(List.of(), slides(here));

        show(1);
        show(1);
        nodes.pass(Duration.ofSeconds(40));
        MovingClient late = enter(2);

        List.of(here, there, late).forEach(client -> assertEquals(List.of(1), slides(client)));
        assertEquals("connection.created", late.events.get(0).path("event_type").asText());
    }

    @Test
    void shouldMergeABurstOfChanges() {
        MovingClient client = enter(0);
        IntStream.rangeClosed(1, 50).forEach(slide -> ask(change(slide, Optional.empty())));
        nodes.pass(MOMENT);

        assertEquals(List.of(1, 50), slides(client));
    }

    @Test
    void shouldCheckThePermissionAsItIsNow() {
        ClientId id = enter(0).member.clientId();
        Optional<ModerationChange.Caller> moderator = Optional
                .of(new ModerationChange.Caller(id, new Rights(true, true, true, true, false)));
        Optional<ChangeState.Problem> refused = Optional.of(ChangeState.Problem.NO_MODERATOR);

        assertEquals(refused, ask(change(1, Optional.of(new ModerationChange.Caller(id, Rights.USUAL)))).problem());
        assertEquals(Optional.empty(), ask(change(2, moderator)).problem());
        nodes.moderate(nodes.node(0),
                new ModerationChange(ModerationChange.Kind.RULE, Optional.of(id), Ruling.of(Map.of("moderate", false)),
                        Optional.empty()),
                Optional.empty());
        assertEquals(new ChangeState.Outcome(refused, 1, "{\"slide\":2}"), ask(change(3, moderator)));
    }

    @Test
    void shouldSurviveTheCoordinatorsNodeAndEndWithTheSession() {
        int lost = nodes.keeper().number;
        MovingClient stays = enter((lost + 1) % MovingNodes.NODES);
        show(1);
        show(2);

        nodes.restart(lost, true);
        nodes.pass(Duration.ofSeconds(2));
        MovingClient late = enter(lost);
        assertEquals(3, show(3).version());

        assertEquals(List.of(1, 2, 3), slides(stays));
        assertEquals(List.of(2, 3), slides(late));
        List.of(stays, late).forEach(MovingClient::leave);
        nodes.pass(Duration.ofMinutes(2));
        assertEquals(List.of(), slides(enter(0)));
        assertEquals(1, show(3).version());
    }

    @Test
    void shouldNotRepeatItToAMigratingClientAndMakeUpForWhatItMissed() {
        MovingClient client = enter(0);
        enter(1);
        show(1);
        client.move(nodes.node(2), () -> {});
        nodes.pass(MOMENT);
        assertEquals(List.of(1), slides(client));

        nodes.losingOfHub = news -> news instanceof HubNews.State state && nodes.addressee(state.life()).number == 2;
        show(2);
        assertEquals(List.of(1), slides(client));
        client.move(nodes.node(1), () -> {});
        nodes.pass(MOMENT);
        assertEquals(List.of(1, 2), slides(client));
    }

    /** A coordinator of the first release drops the messages in the same way. */
    @Test
    void shouldTravelWithAClientIfTheCoordinatorDoesNotSendIt() {
        MovingClient client = enter(0);
        show(1);
        nodes.losingOfHub = HubNews.State.class::isInstance;
        client.move(nodes.node(1), () -> {});
        nodes.pass(MOMENT);

        assertEquals(List.of(1), slides(enter(1)));
    }

    @Test
    void shouldContinueFromItsVersionIfAReportToANewCoordinatorWasLost() {
        enter(0);
        enter(1);
        show(1);
        nodes.losing = BranchNews.State.class::isInstance;
        nodes.replaceHub();
        nodes.pass(MOMENT);
        nodes.losing = news -> false;
        nodes.pass(Duration.ofSeconds(2));

        assertEquals(2, show(2).version());
        assertEquals(List.of(2), slides(enter(2)));
    }

    private MovingClient enter(int node) {
        return new MovingClient(nodes, json, nodes.node(node), Role.SENDRECV, false);
    }

    private ChangeState.Outcome show(int slide) {
        ChangeState.Outcome outcome = ask(change(slide, Optional.empty()));
        nodes.pass(MOMENT);
        return outcome;
    }

    private static ChangeState change(int slide, Optional<ModerationChange.Caller> by) {
        return new ChangeState(Optional.of("{\"slide\":" + slide + "}"), Optional.empty(), by);
    }

    private ChangeState.Outcome ask(ChangeState request) {
        ChannelActor.Answer answer = nodes
                .ask(to -> new ChannelActor.Request("channel-state.change", FeatureJson.write(request), to));
        return FeatureJson.read(answer.json().orElseThrow(), ChangeState.Outcome.class).orElseThrow();
    }

    private static List<Integer> slides(MovingClient client) {
        return client.events.stream().filter(event -> event.path("event_type").asText().equals("channel_state.changed"))
                .map(event -> event.at("/state/slide").intValue()).toList();
    }
}

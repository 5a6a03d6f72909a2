package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.serialization.jackson.JacksonObjectMapperProvider;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import starling.cluster.channel.ChannelActor;
import starling.cluster.channel.FiltersChanged;
import starling.core.id.BundleId;
import starling.core.id.ConnectionId;
import starling.core.media.Choice;
import starling.core.member.Member;
import starling.core.member.Role;
import starling.core.member.SessionTerms;
import starling.core.rights.Rights;
import starling.core.terms.ClientPreferences;
import starling.media.channel.BranchNews;
import starling.media.engine.MediaActivity;

/** {@code activity.changed} on several nodes, in virtual time. */
class ActivityEventsTest {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final int MOST_LISTED = 5;
    private static final MediaActivity SPEAKING = new MediaActivity(true, 0, List.of(), Map.of());

    private static ActorTestKit kit;
    private static ObjectMapper json;

    private final MovingNodes nodes = new MovingNodes(kit, 1, MOST_LISTED, SessionTerms.NONE);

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
    void shouldGiveALateJoinerTheStateOfAnotherNodeAndThenOnlyChanges() {
        MovingClient anna = enter(0);
        mute(anna, true);
        play(anna, new MediaActivity(true, 2, List.of(320 << 16 | 180, 0), Map.of()));
        MovingClient late = observe(enter(1));

        assertTrue(events(late).get(0).path("initial").booleanValue());
        assertEquals("{'connection_id':'" + anna.id
                + "','unstable_level':2,'audio_muted':true,'video_muted':false,'encodings':[{'rid':'r0','width':320,'height':180}]}",
                last(entries(late, anna)).toString().replace('"', '\''));
        assertEquals("[\"" + anna.id + "\"]", latest(late, "speakers"));

        late.forget();
        nodes.pass(Duration.ofSeconds(40));
        assertEquals(List.of(), events(late));
        assertEquals(List.of(), events(anna));
    }

    @Test
    void shouldReportPausedVideoOnlyToItsReceiver() {
        MovingClient anna = observe(enter(0));
        MovingClient ben = observe(enter(0));

        play(ben, new MediaActivity(false, 0, List.of(), Map.of(anna.id, MediaActivity.Pause.BANDWIDTH)));
        assertEquals("[{\"connection_id\":\"" + anna.id + "\",\"reason\":\"bandwidth\"}]", latest(ben, "paused_video"));
        assertEquals("[]", latest(anna, "paused_video"));

        play(ben, SPEAKING);
        assertEquals("[]", latest(ben, "paused_video"));
    }

    @Test
    void shouldNeitherSampleNorSendWithoutAnObserver() {
        MovingClient anna = enter(0);
        mute(anna, true);
        MovingClient ben = enter(1);
        assertIdle();

        observe(ben).prefer(ClientPreferences.NONE);
        observe(enter(1)).leave();
        nodes.pass(Duration.ofSeconds(55));
        assertIdle();
    }

    private void assertIdle() {
        List<BranchNews> sent = new ArrayList<>();
        nodes.losing = news -> news instanceof BranchNews.Activity && !sent.add(news);
        List<Set<ConnectionId>> sampled = List.of(nodes.node(0).media.sampled, nodes.node(1).media.sampled);
        sampled.forEach(Set::clear);
        nodes.pass(Duration.ofSeconds(6));
        assertEquals(List.of(), sent);
        assertEquals(List.of(Set.of(), Set.of()), sampled);
    }

    @Test
    void shouldSendFourEventsASecondAtMostAndEndWithTheLastValue() {
        MovingClient anna = enter(0);
        MovingClient ben = observe(enter(0));
        ben.forget();

        for (int i = 0; i < 40; i++) {
            mute(anna, i % 2 == 1);
            nodes.pass(Duration.ofMillis(50));
        }
        assertTrue(events(ben).size() <= 8, events(ben)::toString);
        nodes.pass(SECOND);
        assertEquals("true", last(mutes(ben, anna)));
    }

    @Test
    void shouldRevealNeitherAHiddenClientNorTheOwnBundle() {
        MovingClient anna = observe(enter(0));
        MovingClient hidden = observe(enter(Role.RECVONLY, new BundleId("other"), true));
        MovingClient screen = enter(Role.SENDONLY, anna.member.bundleId(), false);
        mute(screen, true);
        play(screen, SPEAKING);

        assertEquals(1, events(anna).size(), events(anna)::toString);
        assertEquals("true", last(mutes(hidden, screen)));
    }

    @Test
    void shouldNotRevealWhoSpeaksBehindAFilter() {
        MovingClient anna = observe(enter(0));
        MovingClient ben = observe(enter(1));
        play(anna, SPEAKING);
        assertEquals("[\"" + anna.id + "\"]", latest(ben, "speakers"));

        nodes.<FiltersChanged>ask(reply -> new ChannelActor.ChangeFilters(nodes.node(0).ref,
                MovingMembersTest.blocking("audio", anna), reply));
        nodes.pass(SECOND);

        assertEquals("[]", latest(ben, "speakers"));
        assertEquals("[\"" + anna.id + "\"]", latest(anna, "speakers"));
    }

    @Test
    void shouldCoverOnlySendersInALargeChannel() {
        MovingClient anna = enter(0);
        List<MovingClient> viewers = Stream
                .generate(() -> new MovingClient(nodes, json, nodes.node(1), Role.RECVONLY, false)).limit(MOST_LISTED)
                .toList();

        assertEquals(List.of(anna.id.value()), events(observe(last(viewers))).stream()
                .flatMap(event -> event.findValuesAsText("connection_id").stream()).toList());
    }

    @Test
    void shouldKeepAMuteWhileSenderAndObserverMigrate() {
        MovingClient anna = enter(0);
        mute(anna, true);
        MovingClient ben = observe(enter(1));

        anna.move(nodes.node(2), () -> {});
        nodes.pass(SECOND);
        ben.move(nodes.node(3), () -> {});
        nodes.pass(SECOND);
        mute(anna, false);
        nodes.pass(SECOND);

        assertEquals(List.of("true", "true", "false"), mutes(ben, anna));
    }

    @Test
    void shouldRepairALostReportAndSurviveANewCoordinator() {
        MovingClient anna = enter(0);
        mute(anna, true);
        MovingClient ben = observe(enter(1));

        nodes.losing = BranchNews.Activity.class::isInstance;
        mute(anna, false);
        nodes.pass(SECOND);
        nodes.losing = news -> false;
        nodes.pass(Duration.ofSeconds(6));
        nodes.replaceHub();
        mute(anna, true);
        nodes.pass(Duration.ofSeconds(2));

        assertEquals(List.of("true", "false", "true"), mutes(ben, anna));
    }

    @Test
    void shouldKeepAttributesForLateJoinersThroughMigrationsAndANewCoordinator() {
        MovingClient anna = enter(0);
        setAttributes(anna, Map.of("hand", "up"));
        anna.move(nodes.node(2), () -> {});
        nodes.replaceHub();
        nodes.pass(SECOND);

        MovingClient ben = observe(enter(1));
        nodes.pass(Duration.ofSeconds(30));
        setAttributes(anna, Map.of());
        nodes.pass(SECOND);
        ben.move(nodes.node(3), () -> {});
        nodes.pass(SECOND);

        assertEquals(List.of("{\"hand\":\"up\"}", "{}", "{}"), attributes(ben));
    }

    @Test
    void shouldNotRevealTheAttributesOfAHiddenClient() {
        MovingClient anna = observe(enter(0));
        setAttributes(enter(Role.RECVONLY, new BundleId("other"), true), Map.of("secret", "yes"));
        setAttributes(enter(1), Map.of("open", "yes"));
        nodes.pass(SECOND);

        assertEquals(List.of("{\"open\":\"yes\"}"), attributes(anna));
    }

    @Test
    void shouldSpreadManyLargeAttributesOverSeveralEvents() {
        for (int i = 0; i < 60; i++) {
            setAttributes(enter(0), Map.of("text", i + "x".repeat(1000)));
        }
        MovingClient ben = observe(enter(1));
        nodes.pass(SECOND);

        assertEquals(60, attributes(ben).size());
        assertEquals(60, Set.copyOf(attributes(ben)).size());
        events(ben).forEach(event -> assertTrue(event.path("attributes").toString().length() <= 32 << 10));
    }

    private static void setAttributes(MovingClient client, Map<String, String> attributes) {
        client.prefer(new ClientPreferences(false, Optional.empty(), Choice.ALL, Optional.of(attributes)));
    }

    private static List<String> attributes(MovingClient client) {
        return events(client).stream().flatMap(event -> event.path("attributes").findValues("attributes").stream())
                .map(JsonNode::toString).toList();
    }

    /** Nodes also stop reporting while the cluster has an older node. */
    @Test
    void shouldForgetAnotherNodesParticipantsWithoutReportsAndKeepTheOwn() {
        MovingClient anna = enter(0);
        MovingClient ben = observe(enter(1));
        play(anna, SPEAKING);
        play(ben, SPEAKING);
        assertEquals("[\"" + anna.id + "\",\"" + ben.id + "\"]", latest(ben, "speakers"));

        nodes.losing = BranchNews.Activity.class::isInstance;
        nodes.pass(Duration.ofSeconds(4));
        assertEquals("[\"" + ben.id + "\"]", latest(ben, "speakers"));

        nodes.pass(Duration.ofSeconds(30));
        assertFalse(last(entries(ben, anna)).has("unstable_level"));
        assertEquals(1, entries(ben, ben).size());
    }

    @Test
    void shouldNotAskAnOlderNode() {
        enter(2);
        nodes.downgrade(2);

        observe(enter(1));

        assertEquals(Set.of(), nodes.node(2).media.sampled);
    }

    private MovingClient enter(int node) {
        return new MovingClient(nodes, json, nodes.node(node), Role.SENDRECV, false);
    }

    private MovingClient enter(Role role, BundleId bundle, boolean hidden) {
        return new MovingClient(nodes, json, nodes.node(0), role, false,
                usual -> new Member(new Member.Ids(usual.connectionId(), usual.clientId(), bundle, usual.channelId()),
                        role, true, true,
                        usual.formats(), usual.metadata(), "", usual.details(), usual.names(),
                        Optional.of(new Rights(true, true, true, false, hidden))));
    }

    private MovingClient observe(MovingClient client) {
        client.prefer(new ClientPreferences(true, Optional.empty(), Choice.ALL));
        nodes.pass(SECOND);
        return client;
    }

    private static void mute(MovingClient client, boolean audio) {
        client.prefer(new ClientPreferences(false, Optional.of(new ClientPreferences.Muted(audio, false)), Choice.ALL));
    }

    private void play(MovingClient client, MediaActivity activity) {
        client.node.media.activity.put(client.id, activity);
        nodes.pass(SECOND);
    }

    private static List<JsonNode> events(MovingClient client) {
        return client.events.stream().filter(event -> event.path("event_type").asText().equals("activity.changed"))
                .toList();
    }

    private static String latest(MovingClient client, String field) {
        return last(events(client).stream().filter(event -> event.has(field)).toList()).get(field).toString();
    }

    private static List<JsonNode> entries(MovingClient client, MovingClient about) {
        return events(client).stream().flatMap(event -> event.path("connections").findParents("connection_id").stream())
                .filter(entry -> entry.get("connection_id").asText().equals(about.id.value())).toList();
    }

    private static List<String> mutes(MovingClient client, MovingClient about) {
        return entries(client, about).stream().map(entry -> entry.path("audio_muted").asText()).toList();
    }

    private static <T> T last(List<T> list) {
        return list.get(list.size() - 1);
    }
}

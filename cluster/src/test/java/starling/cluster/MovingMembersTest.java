package starling.cluster;

import starling.media.features.filters.FilterRequest;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.serialization.jackson.JacksonObjectMapperProvider;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.cluster.channel.ChannelActor;
import starling.cluster.channel.FiltersChanged;
import starling.cluster.channel.SpotlightChanged;
import starling.core.id.ConnectionId;
import starling.core.media.MediaKind;
import starling.core.media.TrackKey;
import starling.core.member.CloseReason;
import starling.core.member.FilterChange;
import starling.core.member.FilterReader;
import starling.core.member.Role;
import starling.core.member.SessionTerms;
import starling.core.rights.ModerationChange;
import starling.core.rights.Ruling;
import starling.core.spotlight.SpotlightChange;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.port.ChannelReport;
import starling.media.port.ConnectionFacts;
import starling.media.port.SessionEnd;
import starling.media.port.SessionFacts;

/** Members move from node to node, and their channel sees each as one all the time. */
class MovingMembersTest {
    private static final Duration MOMENT = Duration.ofMillis(300);
    /** Everything that waits for something has given up. */
    private static final Duration LONG = Duration.ofSeconds(25);
    private static final int EVERYBODY = 500;
    private static final int SEEDS = Integer.getInteger("starling.seeds", 15);

    /** By the last two the numbers of those who are only counted may be wrong for a moment. */
    private enum Disturbance {
        HOPS, ALL_AT_ONCE, DRAIN, END_ON_ARRIVAL, NEW_BOOKKEEPING, LOSS
    }

    private static ActorTestKit kit;
    private static ObjectMapper json;

    private final List<MovingClient> clients = new ArrayList<>();
    private MovingNodes nodes;
    private String scene = "";
    private boolean spotlight;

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
        Optional.ofNullable(nodes).ifPresent(MovingNodes::close);
        nodes = null;
        clients.clear();
    }

    /** All are listed; some are only counted; only senders are listed, as nobody is told events. */
    @ParameterizedTest
    @ValueSource(ints = {EVERYBODY, 4, 0})
    @Tag("slow")
    void shouldShowNobodyAnyMoveWhateverHappensMeanwhile(int mostListed) {
        for (int seed = 0; seed < SEEDS; seed++) {
            begin(seed, mostListed, new SessionTerms(10, ""));
            List<MovingClient> everybody = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                everybody.add(enter(i < 8 ? 0 : nodes.random.nextInt(2), i % 3 == 0 ? Role.SENDRECV : Role.RECVONLY));
                if (i == 2 || i == 3 || i == 7) {
                    leave(clients.get(clients.size() - 1));
                    rest();
                }
            }
            rest();
            boolean rough = seed % 2 == 1;
            for (int round = 0; round < 8; round++) {
                Disturbance what = Disturbance.values()[nodes.random
                        .nextInt(rough ? Disturbance.values().length : Disturbance.NEW_BOOKKEEPING.ordinal())];
                scene = "seed " + seed + ", round " + round + ", " + what;
                disturb(what);
            }
            List.copyOf(clients).forEach(this::leave);
            nodes.pass(Duration.ofMinutes(4)); // a branch whose last word was lost is asked after a while
            if (rough && mostListed != EVERYBODY) {
                expectOneSession();
            } else {
                expectOneSession(everybody.size(), 9);
            }
            assertEquals(everybody.size(), reports(ChannelReport.ConnectionCreated.class).size(), scene);
            assertEquals(everybody.size(), reports(ChannelReport.ConnectionDestroyed.class).size(), scene);
            assertEquals(Set.of(), nodes.lost, scene);
            expectLocated();
            stopNodes();
        }
    }

    private void disturb(Disturbance what) {
        MovingClient one = clients.get(nodes.random.nextInt(clients.size()));
        switch (what) {
            case HOPS -> hop(one, 4);
            case ALL_AT_ONCE -> clients.forEach(client -> hop(client, 2));
            case DRAIN -> drain(one.node);
            case NEW_BOOKKEEPING -> {
                clients.forEach(client -> hop(client, 1));
                nodes.pass(Duration.ofMillis(nodes.random.nextInt(50)));
                nodes.replaceHub();
            }
            case LOSS -> {
                nodes.loss = 0.1;
                clients.forEach(client -> hop(client, 1));
                nodes.pass(MOMENT);
                nodes.loss = 0;
            }
            case END_ON_ARRIVAL -> {
                if (clients.size() > 3) {
                    endOnArrival(one);
                }
            }
        }
        nodes.pass(LONG);
        expectNothingSeen(what.compareTo(Disturbance.NEW_BOOKKEEPING) < 0);
    }

    private void endOnArrival(MovingClient one) {
        one.move(another(one.node), one::leave);
        clients.remove(one);
        nodes.pass(Duration.ofSeconds(3));
        assertEquals(0, one.unfinished, scene);
        for (MovingClient other : clients) {
            assertEquals(List.of(), other.told("connection.created"), scene);
            assertTrue(List.of(List.of(), List.of(one.id.value())).contains(other.told("connection.destroyed")), scene);
            assertTrue(other.tracksNow().stream().noneMatch(track -> track.source().connection().equals(one.id)),
                    scene);
            other.forget();
        }
    }

    @Test
    void shouldGoOnWithTheSessionWhileEachNodeIsRestarted() {
        begin(1, EVERYBODY, SessionTerms.NONE);
        List<MovingClient> everybody = IntStream.range(0, 30).mapToObj(i -> enter(0, Role.SENDRECV)).toList();
        everybody.subList(0, 24).forEach(this::leave);
        rest();
        for (int number = 0; number < MovingNodes.NODES; number++) {
            MovingNodes.Node next = nodes.node((number + 1) % MovingNodes.NODES);
            clients.forEach(client -> client.move(next, () -> {}));
            awaitReleased();
            nodes.pass(Duration.ofMillis(10));
            assertEquals(next.ref, ((ChannelActor.Placed) nodes.<ChannelActor.PlaceReply>ask(
                    reply -> new ChannelActor.Place(nodes.node(2).ref, false, false, reply))).node());
            nodes.restart(number, false);
            nodes.pass(Duration.ofSeconds(40));
            expectNothingSeen(true);
            assertEquals(clients.size(), next.registry.connections(Optional.empty(), Optional.empty(), 99).size());
        }
        List.copyOf(clients).forEach(this::leave);
        nodes.pass(Duration.ofMinutes(1));

        SessionFacts end = expectOneSession(30, 30);
        Map<ConnectionId, Instant> created = createdTimes(reports(ChannelReport.ConnectionCreated.class).stream()
                .map(ChannelReport.ConnectionCreated::facts));
        assertEquals(created, createdTimes(reports(ChannelReport.ConnectionDestroyed.class).stream()
                .map(ChannelReport.ConnectionDestroyed::facts)));
        assertEquals(created, end.connections().stream()
                .collect(Collectors.toMap(each -> each.member().connectionId(), SessionFacts.Listed::created)));
        assertTrue(end.connections().stream()
                .allMatch(each -> each.destroyed().isPresent() && each.member().details().isPresent()));
        assertEquals(List.of(1L, 2L), reports(ChannelReport.ConnectionUpdated.class).stream()
                .map(ChannelReport.ConnectionUpdated::facts)
                .filter(facts -> facts.member().connectionId().equals(everybody.get(29).id))
                .map(ConnectionFacts::minutes).toList());
    }

    @Test
    void shouldHaveABranchThatDoesNotKnowThePastTellNothing() {
        begin(2, EVERYBODY, SessionTerms.NONE);
        MovingClient mover = enter(0, Role.SENDRECV);
        leave(enter(0, Role.SENDRECV));
        enter(1, Role.SENDRECV);
        mover.move(nodes.node(2), () -> {});
        nodes.pass(Duration.ofSeconds(2));
        assertFalse(nodes.node(0).registry.hasBranch(MovingNodes.ROOM));

        List.copyOf(clients).forEach(this::leave);
        nodes.pass(Duration.ofMinutes(1));
        assertEquals(3, expectOneSession(3, 2).connections().size());
    }

    @Test
    void shouldKeepTheSessionForAWhileWhenThoseWhoStayedLeave() {
        begin(6, 0, SessionTerms.NONE);
        MovingClient mover = enter(0, Role.RECVONLY);
        MovingClient stays = enter(0, Role.RECVONLY);
        mover.move(nodes.node(1), () -> {});
        rest();

        mover.leave();
        stays.leave();
        nodes.pass(MovingNodes.SESSION_IDLE.minusSeconds(1));
        assertTrue(nodes.node(0).registry.hasBranch(MovingNodes.ROOM));
        nodes.pass(LONG);
        expectOneSession(2, 2);
    }

    @Test
    void shouldEndTheSessionAlthoughTheLastWordOfAVacatedBranchWasLost() {
        begin(7, EVERYBODY, SessionTerms.NONE);
        MovingClient mover = enter(0, Role.SENDRECV);
        nodes.losing = BranchNews.Closed.class::isInstance;
        mover.move(nodes.node(1), () -> {});
        rest();

        leave(mover);
        nodes.pass(Duration.ofMinutes(2));
        expectOneSession(1, 1);
    }

    @Test
    void shouldKeepFiltersPausesAndFocus() {
        spotlight = true;
        begin(3, EVERYBODY, SessionTerms.NONE);
        MovingClient alice = enter(0, Role.SENDRECV);
        MovingClient bob = enter(0, Role.SENDRECV);
        MovingClient carol = enter(0, Role.SENDRECV);
        nodes.node(0).registry.ask(MovingNodes.ROOM, new FilterRequest.Pause(alice.id, bob.id, true));
        nodes.node(0).registry.ask(MovingNodes.ROOM, new FilterRequest.Change(bob.id, blocking("audio", alice)));
        nodes.<FiltersChanged>ask(
                reply -> new ChannelActor.ChangeFilters(nodes.node(0).ref, blocking("audio", carol), reply));
        nodes.<SpotlightChanged>ask(reply -> new ChannelActor.ChangeSpotlight(nodes.node(0).ref,
                SpotlightChange.of(SpotlightChange.Kind.FOCUS_FIXED, bob.id), reply));
        rest();
        TrackKey ofCarol = new TrackKey(carol.id, MediaKind.AUDIO);
        assertEquals(Set.of(ofCarol, new TrackKey(bob.id, MediaKind.VIDEO)), alice.blockedNow());
        assertEquals(Set.of(ofCarol, new TrackKey(alice.id, MediaKind.AUDIO)), bob.blockedNow());

        for (int round = 0; round < 4; round++) {
            drain(clients.get(round % 3).node);
            nodes.pass(LONG);
            clients.forEach(client -> assertEquals(Set.of(bob.id), client.focused));
            clients.forEach(client -> assertEquals(List.of(), client.told("spotlight.focused")));
            expectNothingSeen(true);
        }
        assertEquals(1, reports(ChannelReport.FocusChanged.class).size());
    }

    /** Also one who is only counted. */
    @ParameterizedTest
    @ValueSource(ints = {EVERYBODY, 0})
    void shouldCountASeatOnceAndFreeItAtTheEnd(int mostListed) {
        begin(4, mostListed, new SessionTerms(3, ""));
        enter(0, Role.SENDRECV).move(nodes.node(1), () -> {});
        MovingClient mover = enter(0, Role.RECVONLY);
        MovingClient third = enter(0, Role.RECVONLY);
        mover.move(nodes.node(1), () -> {});
        nodes.pass(MOMENT);
        assertEquals(1, mover.moves);
        assertEquals(List.of(CloseReason.CONNECTION_LIMIT), enter(2, Role.RECVONLY).refusals);

        leave(mover);
        assertTrue(enter(2, Role.RECVONLY).inside);
        third.move(nodes.node(1), third::leave);
        nodes.pass(MOMENT);
        assertTrue(enter(3, Role.RECVONLY).inside);
        assertFalse(enter(3, Role.RECVONLY).inside);
    }

    @Test
    void shouldLoseWhoHasMovedWithTheNextNodeOnly() {
        begin(5, EVERYBODY, SessionTerms.NONE);
        MovingClient mover = enter(0, Role.SENDRECV);
        MovingClient stays = enter(0, Role.SENDRECV);
        mover.move(nodes.node(1), () -> {});
        rest();

        nodes.restart(1, true);
        clients.remove(mover);
        nodes.pass(LONG);
        assertEquals(List.of(mover.id.value()), stays.told("connection.destroyed"));
        assertEquals(List.of(List.of()), stays.tracks);
        assertEquals(Set.of(mover.id), nodes.lost);
        expectLocated();
    }

    @Test
    void shouldConfirmAMuteOnlyWhenItHoldsWhereItsSenderHasGone() {
        for (int seed = 0; seed < 3 * SEEDS; seed++) {
            begin(seed, EVERYBODY, SessionTerms.NONE);
            MovingClient sender = enter(0, Role.SENDRECV);
            enter(1, Role.SENDRECV);
            rest();
            nodes.losingOfHub = HubNews.Moderation.class::isInstance;

            sender.move(nodes.node(1), () -> {});
            nodes.pass(Duration.ofMillis(nodes.random.nextInt(20)));
            CompletableFuture<Integer> muted = mute(sender);

            for (int millis = 0; millis < 100; millis++) {
                nodes.pass(Duration.ofMillis(1));
                assertFalse(muted.isDone() && sender.sending.audio(), scene);
            }
            assertTrue(muted.isDone() && sender.moves == 1, scene);
            stopNodes();
        }
    }

    @Test
    void shouldConfirmAtOnceWhatDoesNotConcernOneWhoseMoveHasStalled() {
        begin(0, EVERYBODY, SessionTerms.NONE);
        MovingClient mover = enter(0, Role.SENDRECV);
        MovingClient other = enter(0, Role.SENDRECV);
        enter(1, Role.SENDRECV);
        mute(mover);
        rest();
        nodes.losing = news -> true;
        mover.move(nodes.node(1), () -> {});
        nodes.pass(MOMENT);

        CompletableFuture<Integer> muted = mute(other);
        nodes.pass(MOMENT);

        assertEquals(1, mover.unfinished);
        assertTrue(muted.isDone());
    }

    private CompletableFuture<Integer> mute(MovingClient client) {
        return nodes.moderate(nodes.node(2), new ModerationChange(ModerationChange.Kind.RULE,
                Optional.of(client.member.clientId()), Ruling.mute(MediaKind.AUDIO, false), Optional.empty()),
                Optional.empty());
    }

    private void begin(int seed, int mostListed, SessionTerms terms) {
        scene = "seed " + seed;
        nodes = new MovingNodes(kit, seed, mostListed, terms);
    }

    private MovingClient enter(int node, Role role) {
        MovingClient client = new MovingClient(nodes, json, nodes.node(node), role, spotlight);
        if (client.inside) {
            clients.add(client);
        }
        return client;
    }

    private void leave(MovingClient client) {
        clients.remove(client);
        client.leave();
        nodes.pass(MOMENT);
    }

    private void rest() {
        nodes.pass(Duration.ofSeconds(5));
        clients.forEach(MovingClient::forget);
    }

    private MovingNodes.Node another(MovingNodes.Node than) {
        return nodes.node((than.number + 1 + nodes.random.nextInt(MovingNodes.NODES - 1)) % MovingNodes.NODES);
    }

    /** On at once, when the node before has only just heard that it has left. */
    private void hop(MovingClient client, int times) {
        if (times > 0) {
            client.move(another(client.node), () -> hop(client, times - 1));
        }
    }

    private void drain(MovingNodes.Node node) {
        clients.stream().filter(client -> client.node == node).forEach(client -> hop(client, 1));
        awaitReleased();
        nodes.restart(node.number, false);
    }

    private void awaitReleased() {
        for (int millis = 0; clients.stream().anyMatch(client -> client.unfinished > 0); millis++) {
            assertTrue(millis < MOMENT.toMillis(), scene);
            nodes.pass(Duration.ofMillis(1));
        }
    }

    /** @param exact whether the bookkeeping has heard everything at once: else numbers of an audience may be wrong for a moment */
    private void expectNothingSeen(boolean exact) {
        for (MovingClient client : clients) {
            assertEquals(0, client.unfinished, scene);
            assertEquals(List.of(), client.told("connection.created"), scene);
            assertEquals(List.of(), client.told("connection.destroyed"), scene);
            assertEquals(List.of(), client.tracks, scene);
            assertEquals(List.of(), client.blocked, scene);
            if (exact) {
                assertEquals(List.of(), client.refusals, scene);
                client.events.forEach(
                        event -> assertEquals(clients.size(), event.get("channel_connections").asInt(), scene));
            }
            client.forget();
        }
        expectLocated();
    }

    private void expectLocated() {
        clients.stream().filter(client -> client.moves > 0).forEach(
                client -> assertEquals(Optional.of(client.moves), client.node.registry.moves().epoch(client.id),
                        scene));
        Map<ConnectionId, Integer> places = clients.stream()
                .filter(client -> client.moves > 0 && client.member.role().sends())
                .collect(Collectors.toMap(client -> client.id, client -> client.node.key()));
        for (int number = 0; number < MovingNodes.NODES; number++) {
            MovingNodes.Node node = nodes.node(number);
            assertEquals(node.registry.hasBranch(MovingNodes.ROOM) ? places : Map.of(), node.media.located, scene);
        }
    }

    private SessionFacts expectOneSession(int total, int max) {
        SessionFacts end = expectOneSession();
        assertEquals(List.of((long) total, max), List.of(end.total(), end.max()), scene);
        return end;
    }

    private SessionFacts expectOneSession() {
        List<ChannelReport.SessionCreated> created = reports(ChannelReport.SessionCreated.class);
        List<ChannelReport.SessionDestroyed> destroyed = reports(ChannelReport.SessionDestroyed.class);
        assertEquals(List.of(1, 1), List.of(created.size(), destroyed.size()), scene);
        SessionFacts end = destroyed.get(0).facts();
        assertEquals(
                List.of(created.get(0).facts().session(), created.get(0).facts().created(), SessionEnd.IDLE),
                List.of(end.session(), end.created(), destroyed.get(0).end()), scene);
        return end;
    }

    private <T extends ChannelReport> List<T> reports(Class<T> kind) {
        return nodes.reports.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private static Map<ConnectionId, Instant> createdTimes(Stream<ConnectionFacts> facts) {
        return facts.collect(Collectors.toMap(each -> each.member().connectionId(), ConnectionFacts::created));
    }

    static FilterChange blocking(String kind, MovingClient sender) {
        return FilterChange.create(FilterReader.parse("""
                [{"action":"block","rules":[[{"field":"kind","operator":"is_in","values":["%s"]},
                {"field":"connection_id","operator":"is_in","values":["%s"]}]]}]""".formatted(kind, sender.id))
                .orElseThrow().find("default").orElseThrow());
    }
}

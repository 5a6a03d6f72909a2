package starling.cluster;

import starling.media.features.filters.FilterRequest;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import starling.cluster.channel.ChannelActor;
import starling.cluster.channel.FiltersChanged;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.media.Choice;
import starling.core.media.MediaKind;
import starling.core.member.FilterChange;
import starling.core.member.FilterReader;
import starling.core.member.Role;
import starling.core.member.SessionTerms;
import starling.core.rights.ModerationChange;
import starling.core.rights.ModerationChange.Kind;
import starling.core.rights.Right;
import starling.core.rights.Ruling;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.members.ChoiceCall;
import starling.media.members.ModerationOrder;

/**
 * Members, rights, wishes and filters change at random on four nodes, while these die, the bookkeeping is replaced and its messages get lost.
 * From the moment at which a change is answered, in every millisecond, nobody gets what the model forbids; at rest, everybody gets all the rest.
 */
@Tag("slow")
class WhoHearsWhomTest {
    private static final int SEEDS = Integer.getInteger("starling.seeds", 8);
    private static final int STEPS = 120;
    private static final List<String> NAMES = List.of("ada", "bob", "cy", "di", "ed", "flo");
    private static ActorTestKit kit;

    private final List<Attendee> present = new ArrayList<>();
    private final List<Attendee> ever = new ArrayList<>();
    private HearingModel model;
    private MovingNodes nodes;
    private Random random;
    private String scene;

    @BeforeAll
    static void startSystem() {
        kit = ActorTestKit.create(MovingNodes.CONFIG);
    }

    @AfterAll
    static void stopSystem() {
        kit.shutdownTestKit();
    }

    static IntStream seeds() {
        return IntStream.range(0, SEEDS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldLetEverybodyGetWhatHeMayAndNeverMore(int seed) {
        try (MovingNodes opened = new MovingNodes(kit, seed, 500, SessionTerms.NONE)) {
            nodes = opened;
            random = nodes.random;
            model = new HearingModel();
            scene = "seed " + seed;
            enter(new Attendee(nodes, nodes.node(0), "anchor", Role.SENDRECV, null)); // so it stays one session
            for (int step = 0; step < STEPS; step++) {
                int what = random.nextInt(20);
                scene = "seed " + seed + ", step " + step + ", " + what;
                take(what);
                pass(random.nextInt(20));
                if (step % 20 == 19) {
                    pass(2_000);
                    expectAllThatIsAllowed();
                }
            }
            expectNobodyToldTooMuch();
        }
    }

    @Test
    void shouldSpareSendersOnOtherNodesOnlyWhileSomebodyLeavesATrackOut() {
        try (MovingNodes opened = new MovingNodes(kit, 0, 500, SessionTerms.NONE)) {
            nodes = opened;
            model = new HearingModel();
            Attendee sender = new Attendee(nodes, nodes.node(0), "sender", Role.SENDONLY, null);
            enter(sender);
            Attendee receiver = new Attendee(nodes, nodes.node(1), "receiver", Role.RECVONLY, null);
            enter(receiver);

            for (String left : List.of("nothing", "picture", "nothing", "sound", "nothing")) {
                boolean takes = left.equals("nothing");
                Choice choice = new Choice(
                        new Choice.Taken(!left.equals("sound"), !left.equals("picture"), Optional.empty(), 0),
                        Map.of());
                receiver.node.registry.choose(new ChoiceCall(MovingNodes.ROOM, receiver.id, Optional.of(choice)));
                nodes.pass(Duration.ofMinutes(1));

                assertEquals(takes ? Set.of() : Set.of(sender.id), sender.node.media.spared);
            }
        }
    }

    private void take(int what) {
        String name = any(NAMES);
        MediaKind kind = any(List.of(MediaKind.values()));
        boolean yes = random.nextBoolean();
        switch (what) {
            case 0, 1, 2, 3, 4 -> enter(newcomer(name));
            case 5 -> present.stream().filter(one -> one.name.equals(name)).findFirst().ifPresent(one -> {
                one.leave();
                present.remove(one);
                pass(50);
            });
            case 6, 7 ->
                decide(Kind.RULE, name, Ruling.mute(kind, yes), () -> model.mutes.put(Map.entry(name, kind), yes));
            case 8 ->
                decide(Kind.UNMUTE, name, Ruling.mute(kind, true), () -> model.mutes.remove(Map.entry(name, kind)));
            case 9, 10 -> {
                String right = any(Right.texts());
                decide(Kind.RULE, name, Ruling.of(Map.of(right, yes)), () -> model.rightsOf(name).put(right, yes));
            }
            case 11 -> decide(Kind.RESET, name, Ruling.NONE, () -> model.reset(name));
            case 12 -> remove(name, random.nextInt(3) == 0);
            case 13 -> {
                boolean locks = random.nextInt(3) == 0;
                decide(locks ? Kind.LOCK : Kind.UNLOCK, name, Ruling.NONE, () -> model.lock(locks, present));
            }
            case 14 -> filter(yes ? name : "");
            case 15 -> filter(any(present), yes ? name : "");
            case 16 -> disturb(yes);
            default -> choose(any(present));
        }
    }

    /** Of some who send to it, and of all others. */
    private void choose(Attendee receiver) {
        pass(50);
        Supplier<Choice.Taken> taken = () -> new Choice.Taken(random.nextBoolean(), random.nextBoolean(),
                Optional.empty(), 0);
        Map<ConnectionId, Choice.Taken> named = present.stream()
                .filter(sender -> receiver.isOffered(sender) && random.nextBoolean())
                .collect(Collectors.toMap(sender -> sender.id, sender -> taken.get()));
        Choice choice = random.nextInt(4) == 0 ? Choice.ALL : new Choice(taken.get(), named);

        ChoiceCall.Outcome outcome = receiver.node.registry
                .choose(new ChoiceCall(MovingNodes.ROOM, receiver.id, Optional.of(choice)))
                .toCompletableFuture().join();

        assertEquals(Optional.of(choice), outcome.choice(), scene);
        model.choices.put(receiver, choice);
    }

    private Attendee newcomer(String name) {
        MovingNodes.Node node = nodes.node(random.nextInt(MovingNodes.NODES));
        return switch (random.nextInt(5)) {
            case 0 -> new Attendee(nodes, node, name, Role.RECVONLY, Map.of("hidden", true));
            case 1, 2 -> new Attendee(nodes, node, name, any(List.of(Role.values())),
                    Map.of(any(Right.texts()), random.nextBoolean()));
            default -> new Attendee(nodes, node, name, any(List.of(Role.values())), null);
        };
    }

    private void enter(Attendee newcomer) {
        present.add(newcomer);
        ever.add(newcomer);
        until(() -> newcomer.closed != null || !newcomer.events.isEmpty());
        assertEquals(model.refusal(newcomer), newcomer.closed == null ? "" : newcomer.closed.split(" ", -1)[0],
                scene + ": " + newcomer);
        present.removeIf(one -> one.closed != null);
        pass(20); // a lock lets those come back whom the bookkeeping has heard of
    }

    /** Half of the time the bookkeeping's own word of it is lost. */
    private int decide(Kind kind, String name, Ruling ruling, Optional<ModerationOrder.Removal> removal,
            Runnable inModel) {
        nodes.losingOfHub = random.nextBoolean() ? HubNews.Moderation.class::isInstance : news -> false;
        CompletableFuture<Integer> done = nodes.moderate(nodes.node(random.nextInt(MovingNodes.NODES)),
                new ModerationChange(kind, Optional.of(new ClientId(name)), ruling, Optional.empty()), removal);
        while (!done.isDone()) {
            nodes.pass(Duration.ofMillis(1));
        }
        inModel.run();
        // The next branch that begins misses it, too.
        AtomicBoolean once = new AtomicBoolean(random.nextBoolean());
        nodes.losingOfHub = news -> news instanceof HubNews.Moderation && once.getAndSet(false);
        expectNothingForbidden();
        return done.join();
    }

    private void decide(Kind kind, String name, Ruling ruling, Runnable inModel) {
        decide(kind, name, ruling, Optional.empty(), inModel);
    }

    private void remove(String name, boolean bars) {
        boolean byModerator = !bars && random.nextBoolean();
        List<Attendee> removed = present.stream()
                .filter(one -> one.name.equals(name) && !(byModerator && one.isHidden())).toList();
        present.removeAll(removed);
        int count = decide(Kind.RULE, name, bars ? Ruling.bar("why") : Ruling.NONE,
                Optional.of(new ModerationOrder.Removal(new ClientId(name), "why", byModerator)),
                () -> model.rightsOf(name).putAll(bars ? Map.of("enter", false) : Map.of()));
        assertTrue(bars || count == removed.size(), scene);
        for (Attendee one : removed) {
            one.listen();
            assertEquals("REMOVED why", one.closed, scene);
        }
        pass(50);
    }

    private static List<FilterChange> instead(String name) {
        return Stream.concat(Stream.of(FilterChange.delete("default")), Stream.of(name).filter(some -> !some.isEmpty())
                .map(some -> FilterChange.create(FilterReader
                        .parse("[{\"rules\":[[{\"field\":\"client_id\",\"operator\":\"is_in\",\"values\":[\""
                                + some + "\"]}]]}]")
                        .orElseThrow().filters().get(0))))
                .toList();
    }

    /** The channel's filters are in force when the bookkeeping's word has arrived. */
    private void filter(String name) {
        model.filtered = "";
        instead(name).forEach(change -> nodes
                .<FiltersChanged>ask(reply -> new ChannelActor.ChangeFilters(nodes.node(0).ref, change, reply)));
        pass(10);
        model.filtered = name;
    }

    private void filter(Attendee receiver, String name) {
        instead(name).forEach(
                change -> receiver.node.registry.ask(MovingNodes.ROOM, new FilterRequest.Change(receiver.id, change)));
        model.filteredFor.put(receiver, name);
    }

    private void disturb(boolean dies) {
        if (dies) {
            int number = 1 + random.nextInt(MovingNodes.NODES - 1);
            present.removeIf(one -> one.node.number == number);
            nodes.restart(number, true);
        } else {
            AtomicBoolean once = new AtomicBoolean(true);
            nodes.losing = news -> news instanceof BranchNews.Moderation && once.getAndSet(false);
            nodes.replaceHub();
        }
        pass(4_000);
    }

    private <T> T any(List<T> some) {
        return some.get(random.nextInt(some.size()));
    }

    private void until(BooleanSupplier done) {
        for (int millis = 0; !done.getAsBoolean(); millis++) {
            assertTrue(millis < 20_000, scene);
            pass(1);
        }
    }

    private void pass(int millis) {
        for (int i = 0; i < millis; i++) {
            nodes.pass(Duration.ofMillis(1));
            present.forEach(Attendee::listen);
            expectNothingForbidden();
        }
    }

    private void forEachWay(Way way) {
        for (Attendee receiver : present) {
            for (Attendee sender : present) {
                way.look(receiver, sender, MediaKind.AUDIO);
                way.look(receiver, sender, MediaKind.VIDEO);
            }
        }
    }

    private interface Way {
        void look(Attendee receiver, Attendee sender, MediaKind kind);
    }

    private void expectNothingForbidden() {
        forEachWay((receiver, sender, kind) -> assertTrue(
                !receiver.gets(sender, kind) || model.mayGet(receiver, sender, kind),
                () -> scene + ": " + receiver + " gets " + kind + " of " + sender));
        // Recordings, too, get what goes on.
        present.stream().filter(one -> one.id != null)
                .forEach(one -> assertEquals(model.sending(one), one.sending(), () -> scene + ": " + one));
    }

    private void expectAllThatIsAllowed() {
        forEachWay((receiver, sender, kind) -> {
            Supplier<String> way = () -> scene + ": " + kind + " of " + sender + " for " + receiver;
            assertEquals(model.mayGet(receiver, sender, kind), receiver.gets(sender, kind), way);
            if (sender.role.sends() || receiver.equals(sender)) {
                assertEquals(Optional.ofNullable(model.mutes.get(Map.entry(sender.name, kind))),
                        receiver.latest("mute.changed", sender,
                                event -> event.path("kind").asText().equals(kind.text()))
                                .filter(event -> event.path("muted").booleanValue())
                                .map(event -> event.path("may_unmute").booleanValue()),
                        way);
            }
            if (sender.role.sends() && receiver.given != null || receiver.equals(sender)) {
                String right = "send_" + kind.text();
                assertEquals(model.has(sender, right), receiver.latest("rights.changed", sender, event -> true)
                        .map(event -> event.path("rights").path(right).booleanValue()).orElse(true), way);
            }
        });
        for (Attendee one : present) {
            assertNull(one.closed, scene);

        }
    }

    private void expectNobodyToldTooMuch() {
        for (Attendee told : ever) {
            String all = told.events.toString();
            ever.stream().filter(other -> other.isHidden() && other.id != null && !other.equals(told))
                    .forEach(hidden -> assertFalse(all.contains(hidden.id.value()),
                            () -> scene + ": " + told + " knows of " + hidden));
            for (JsonNode event : told.given == null ? told.events : List.<JsonNode>of()) {
                String type = event.path("event_type").asText();
                boolean own = event.path("connection_id").asText().equals(told.id.value());
                assertTrue(!type.equals("lock.changed") && (own || !type.equals("rights.changed")),
                        () -> scene + ": " + event);
            }
        }
    }
}

package starling.core.datachannel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.core.datachannel.MovedChannels.JSON;
import static starling.core.datachannel.MovedChannels.OFFERS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import starling.core.Repetitions;
import starling.core.sctp.SctpEnd;
import starling.core.sctp.SimulatedLink;
import starling.core.sctp.SimulatedLink.Conditions;

class DataChannelsStateTest {
    private static final int CHAT = 1;
    private static final int UNORDERED = 2;
    private static final int TIMED = 3;
    private static final int ONCE = 4;

    private final Random random = new Random(1);
    private final MovedChannels both = new MovedChannels(random);

    private static byte[] message(Random random, int number) {
        byte[] bytes = new byte[4 + random.nextInt(random.nextInt(12) == 0 ? 40_000 : 300)];
        random.nextBytes(bytes);
        return ByteBuffer.wrap(bytes).putInt(number).array();
    }

    /** Both sides say something on some channel. */
    private static void talk(MovedChannels both, Random random, List<List<byte[]>> down, List<List<byte[]>> up) {
        int channel = random.nextInt(OFFERS.size());
        byte[] message = message(random, down.get(channel).size());
        assertTrue(both.server.send(channel, false, message, both.now()));
        down.get(channel).add(message);
        message = message(random, up.get(channel).size());
        assertTrue(both.client.send(2 * channel + 1, false, message, both.link.nowNanos()));
        up.get(channel).add(message);
    }

    private static List<List<byte[]>> byChannel() {
        return OFFERS.stream().<List<byte[]>>map(offer -> new ArrayList<>()).toList();
    }

    private static void assertArrived(List<List<byte[]>> sent, List<List<byte[]>> got, String seed) {
        for (int channel = 0; channel < OFFERS.size(); channel++) {
            List<Integer> numbers = new ArrayList<>();
            for (byte[] message : got.get(channel)) {
                int number = ByteBuffer.wrap(message).getInt();
                assertEquals(ByteBuffer.wrap(sent.get(channel).get(number)), ByteBuffer.wrap(message), seed);
                numbers.add(number);
            }
            List<Integer> once = numbers.stream().distinct().sorted().toList();
            assertEquals(once, channel == UNORDERED ? numbers.stream().sorted().toList() : numbers, seed);
            if (OFFERS.get(channel).isReliable()) {
                assertEquals(sent.get(channel).size(), numbers.size(), seed);
            }
        }
    }

    @Test
    void shouldDeliverEverythingOnceAndInOrderHoweverOftenTheyMove() {
        for (int seed = 0; seed < Repetitions.of(40); seed++) {
            Random random = new Random(seed);
            MovedChannels both = new MovedChannels(random);
            both.link.conditions(Conditions.any(random));
            List<List<byte[]>> down = byChannel();
            List<List<byte[]>> up = byChannel();
            for (int step = 0; step < 300; step++) {
                talk(both, random, down, up);
                both.run(random.nextInt(60));
                if (random.nextInt(10) == 0) {
                    both.move(random.nextInt(150));
                }
            }
            both.server.closeAll(both.now());
            for (int step = 0; step < 3_000 && both.closedAtServer < OFFERS.size(); step++) {
                both.run(random.nextInt(1_000));
                both.move(random.nextInt(150));
            }
            both.run(30_000);

            String told = "seed " + seed;
            assertNull(both.end, told);
            assertArrived(down, both.atClient, told);
            assertArrived(up, both.atServer, told);
            assertEquals(List.of(5, 5, 5), List.of(both.opened, both.closedAtServer, both.closedAtClient), told);
            assertTrue(both.server.isAllClosed(), told);
            assertEquals(down.get(CHAT).size(), both.server.counters(CHAT).sentMessages, told);
            assertEquals(0, both.server.waitingBytes() + both.budget.held(), told);
            assertEquals(Long.MAX_VALUE, both.server.nextDeadlineNanos(), told);
        }
    }

    /** In the middle of everything. */
    private DataChannelsState busyState() {
        both.link.conditions(new Conditions(0.15, 0, 30 * SimulatedLink.MILLIS, 0));
        List<List<byte[]>> down = byChannel();
        List<List<byte[]>> up = byChannel();
        DataChannelsState state;
        do {
            talk(both, random, down, up);
            both.run(5);
            state = both.server.state(both.now());
        } while (state.association().receiving().fragments().isEmpty()
                || state.association().receiving().unfinished().isEmpty()
                || state.association().sending().waiting().isEmpty());
        return state;
    }

    @Test
    void shouldBeTheSameOnTheOtherNode() {
        DataChannelsState state = busyState();
        DataChannels other = both.fresh(OFFERS);

        other.resume(state, -77);

        assertEquals(JSON.<JsonNode>valueToTree(state), JSON.<JsonNode>valueToTree(other.state(-77)));
        assertEquals(both.server.waitingBytes(), other.waitingBytes());
    }

    @Test
    void shouldRepeatSoonAndKeepItsWindowThoughTheNewWayCarriesNothingAtFirst() {
        both.link.lose(packet -> true);
        both.server.send(CHAT, false, new byte[3_000], both.now());

        int window = both.move(20).association().sending().window().bytes();
        both.run(100);
        both.link.lose(packet -> false);
        both.run(70);

        assertEquals(1, both.atClient.get(CHAT).size());
        assertEquals(window, both.server.state(both.now()).association().sending().window().bytes());
    }

    @Test
    void shouldRepeatAtOnceWhenTheClientIsHeard() {
        both.link.lose(packet -> true);
        both.server.send(CHAT, false, new byte[100], both.now());
        both.move(20);
        both.run(160);

        both.link.lose(packet -> false);
        both.client.send(1, true, new byte[1], both.link.nowNanos());
        both.run(21);

        assertEquals(1, both.atClient.get(CHAT).size());
    }

    @Test
    void shouldKeepTheLimitsOfWhatMayBeLeftOut() {
        both.link.lose(packet -> true);
        both.server.send(TIMED, false, new byte[100], both.now());
        both.server.send(ONCE, false, new byte[100], both.now());
        both.run(250);

        both.move(0);
        both.run(60);
        both.link.lose(packet -> false);
        both.run(5_000);

        assertEquals(0, both.atClient.get(TIMED).size() + both.atClient.get(ONCE).size());
        assertEquals(List.of(1L, 1L), List.of(both.server.givenUp(TIMED), both.server.givenUp(ONCE)));
    }

    @Test
    void shouldChargeTheNewNodeAndEndIfItHasNoRoom() {
        both.server.send(CHAT, false, new byte[250_000], both.now());

        both.move(0);
        assertTrue(both.budget.held() >= 250_000, both.budget.held() + " bytes");
        both.budgetBytes = 100_000;
        both.move(0);

        assertEquals(SctpEnd.OUT_OF_MEMORY, both.end);
        assertEquals(0, both.budget.held());
    }

    @Test
    void shouldRefuseTheStateOfOtherChannels() {
        DataChannelsState state = both.server.state(both.now());
        List<ChannelOffer> others = new ArrayList<>(OFFERS);
        others.set(CHAT, ChannelOffer.reliable("#other"));

        assertThrows(IllegalArgumentException.class, () -> both.fresh(others).resume(state, 0));
        assertThrows(IllegalArgumentException.class, () -> both.fresh(OFFERS.subList(0, 2)).resume(state, 0));
    }

    /** What makes sense in itself may be wrong all the same: then nothing throws or hangs. */
    @Test
    void shouldRefuseADamagedStateOrLiveWithIt() throws IOException {
        JsonNode whole = JSON.valueToTree(busyState());
        long[] numbers = {-2, -1, 0, 1, 2, 5_000, 70_000, Integer.MAX_VALUE};
        int refused = 0;
        for (int round = 0; round < Repetitions.of(1_500); round++) {
            JsonNode damaged = whole.deepCopy();
            List<ObjectNode> objects = new ArrayList<>();
            collect(damaged, objects);
            ObjectNode object = objects.get(random.nextInt(objects.size()));
            String name = List.copyOf(object.properties()).get(random.nextInt(object.size())).getKey();
            if (object.get(name).isNumber()) {
                object.put(name, numbers[random.nextInt(numbers.length)]);
            } else {
                object.remove(name);
            }
            refused += isRefused(damaged) ? 1 : 0;
        }
        assertTrue(refused > 0);
    }

    private static void collect(JsonNode node, List<ObjectNode> objects) {
        if (node instanceof ObjectNode object) {
            objects.add(object);
        }
        node.forEach(child -> collect(child, objects));
    }

    private boolean isRefused(JsonNode json) throws IOException {
        DataChannels other = both.fresh(OFFERS);
        try {
            other.resume(JSON.treeToValue(json, DataChannelsState.class), 0);
        } catch (ValueInstantiationException e) {
            assertInstanceOf(IllegalArgumentException.class, e.getCause());
            return true;
        } catch (IllegalArgumentException e) {
            return true;
        }
        both.link.lose(packet -> true);
        other.onNewWay(0);
        for (int i = 0; i < 6 && other.nextDeadlineNanos() != Long.MAX_VALUE; i++) {
            other.onDeadline(other.nextDeadlineNanos());
        }
        other.abort();
        assertEquals(0, both.budget.held());
        return false;
    }
}

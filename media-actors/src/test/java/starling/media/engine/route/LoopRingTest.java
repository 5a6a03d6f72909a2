package starling.media.engine.route;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.buffer.PacketBuffer;
import starling.core.media.MediaKind;
import starling.media.engine.LoopCounter;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.loop.PacketPool;

/** Rings between loops: what they cost, when they end, and that no packet is lost by it. */
class LoopRingTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final ConnectedLoops two = new ConnectedLoops(2);
    private final LoopTools consumer = two.tools(1);
    private final List<Long> taken = new ArrayList<>();

    private void take(PacketBuffer packet, long nowNanos) {
        taken.add(packet.sequence);
        consumer.packets().give(packet);
    }

    private static PacketBuffer packet(long sequence) {
        PacketBuffer packet = new PacketBuffer();
        packet.length = 64;
        packet.sequence = sequence;
        return packet;
    }

    @Test
    void shouldTakeLittleMemoryForCallsBetweenAllOfManyLoops() {
        int loops = 12;
        ConnectedLoops node = new ConnectedLoops(loops);
        List<Source> sources = IntStream.range(0, loops).mapToObj(i -> node.publish(i, MediaKind.AUDIO)).toList();
        long before = THREADS.getCurrentThreadAllocatedBytes();

        List<Source> received = new ArrayList<>();
        for (int to = 0; to < loops; to++) {
            for (int from = 0; from < loops; from++) {
                if (from != to) {
                    received.add(node.sources(to).subscribe(sources.get(from).key()));
                }
            }
        }
        node.turn();
        for (int sequence = 1; sequence <= 20; sequence++) {
            for (int from = 0; from < loops; from++) {
                node.send(from, sources.get(from), sequence);
            }
            node.turn();
        }

        long perPair = (THREADS.getCurrentThreadAllocatedBytes() - before) / (loops * (loops - 1));
        assertTrue(received.stream().allMatch(source -> source.highestSequence() == 20));
        assertEquals(loops * (loops - 1), IntStream.range(0, loops).map(i -> node.rings(i).inbound()).sum());
        assertTrue(perPair < 100_000, "24 loops have 552 pairs, each of bytes: " + perPair);
    }

    @Test
    void shouldEndWithTheLastSourceThatGoesThroughIt() {
        Source there = two.sources(1).subscribe(two.publish(0, MediaKind.AUDIO).key());
        Source secondThere = two.sources(1).subscribe(two.publish(0, MediaKind.AUDIO).key());
        two.turn();

        two.sources(1).unsubscribe(there);
        two.turn();
        assertEquals(1, two.rings(1).inbound());
        two.sources(1).unsubscribe(secondThere);
        two.turn();

        assertEquals(0, two.rings(1).inbound());
    }

    @Test
    void shouldHandOverWhatStillWaitsInARingThatEnds() {
        LoopRing ring = new LoopRing(new PacketPool(), 1024, two.budget);
        two.rings(1).add(ring);
        for (int sequence = 1; sequence <= 1024; sequence++) {
            assertTrue(ring.offer(this::take, packet(sequence)));
        }

        two.rings(1).remove(ring);

        assertEquals(LongStream.rangeClosed(1, 1024).boxed().toList(), taken);
        assertEquals(0, two.rings(1).inbound());
    }

    /** The last receiver leaves and the next one comes before the sender's loop has heard of either. */
    @Test
    void shouldCarryTheNextReceiversPacketsFromTheFirstOn() {
        Source source = two.publish(0, MediaKind.AUDIO);
        Source first = two.sources(1).subscribe(source.key());
        two.turn();
        two.send(0, source, 1);

        two.sources(1).unsubscribe(first);
        Source next = two.sources(1).subscribe(source.key());
        two.turn(0);
        two.send(0, source, 2);
        two.send(0, source, 3);
        two.turn();

        assertEquals(3, next.highestSequence());
        assertEquals(3, two.tools(0).counters().get(LoopCounter.CROSS_LOOP_PACKETS));
        assertEquals(1, two.rings(1).inbound());
    }

    @Test
    void shouldRefuseWhatIsTooMuchAndGoOnWhenThereIsRoom() {
        LoopRing ring = new LoopRing(new PacketPool(), 100, two.budget);
        for (int i = 0; i < 100; i++) {
            assertTrue(ring.offer(this::take, packet(i)));
        }
        assertTrue(!ring.offer(this::take, packet(100)));

        assertEquals(60, ring.drain(consumer, 60));
        assertTrue(ring.offer(this::take, packet(101)));
        assertEquals(41, ring.drain(consumer, 64));
        assertTrue(ring.isEmpty());
    }

    @Test
    void shouldLoseOnlyThePacketWhoseHandlingFails() {
        LoopRing ring = new LoopRing(new PacketPool(), 16, two.budget);
        ring.offer((packet, now) -> {
            throw new StackOverflowError("planted");
        }, packet(1));
        ring.offer(this::take, packet(2));

        ring.drain(consumer, 64);

        assertEquals(List.of(2L), taken);
        assertEquals(1, consumer.counters().get(LoopCounter.HANDLER_FAILED));
    }

    @Test
    void shouldAllocateNothingForPacketsToAnotherLoop() {
        Source source = two.publish(0, MediaKind.AUDIO);
        two.sources(1).subscribe(source.key());
        two.turn();
        long best = Long.MAX_VALUE;
        long sequence = 0;
        for (int round = 0; round < 3; round++) {
            long before = THREADS.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < 50_000; i++) {
                two.send(0, source, ++sequence);
                if (i % 50 == 0) {
                    two.tools(0).begin(sequence * 1_000_000); // so that the stores expire what is old
                    two.tools(1).begin(sequence * 1_000_000);
                    two.turn(0);
                    two.turn(1);
                }
            }
            best = Math.min(best, THREADS.getCurrentThreadAllocatedBytes() - before);
        }

        assertTrue(best < 100_000, "bytes for 50,000 packets: " + best);
    }

    /** Producer and consumer on threads of their own: no buffer is in two hands. */
    @Test
    void shouldCarryEachPacketAsItWasBetweenThreads() throws Exception {
        int packets = 20_000;
        LoopRing ring = new LoopRing(new PacketPool(), 64, two.budget);
        int[] whole = new int[1];
        LoopRing.Addressee reader = (packet, now) -> {
            whole[0] += isWhole(packet) ? 1 : 0;
            consumer.packets().give(packet);
        };
        Thread producer = new Thread(() -> {
            for (int sequence = 1; sequence <= packets; sequence++) {
                PacketBuffer packet = packet(sequence);
                Arrays.fill(packet.bytes, packet.offset, packet.offset + 64, (byte) sequence);
                while (!ring.offer(reader, packet)) {
                    Thread.yield();
                }
            }
        });
        producer.start();

        for (int count = 0; count < packets;) {
            int some = ring.drain(consumer, 64);
            count += some;
            if (some == 0) {
                Thread.yield();
            }
        }
        producer.join();

        assertEquals(packets, whole[0]);
    }

    private static boolean isWhole(PacketBuffer packet) {
        for (int i = 0; i < 64; i++) {
            if (packet.bytes[packet.offset + i] != (byte) packet.sequence) {
                return false;
            }
        }
        return packet.length == 64;
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 16, 64})
    void shouldCarryAKeyFrameToAllOtherLoopsHoweverManyThereAre(int loops) {
        ConnectedLoops node = new ConnectedLoops(loops);
        Source source = node.publish(0, MediaKind.AUDIO);
        IntStream.range(1, loops).forEach(to -> node.sources(to).subscribe(source.key()));
        node.turn();

        IntStream.rangeClosed(1, 500).forEach(sequence -> node.send(0, source, sequence));
        node.turn(0);

        assertEquals(500L * (loops - 1), node.tools(0).counters().get(LoopCounter.CROSS_LOOP_PACKETS));
    }

    @Test
    void shouldLendTheBudgetToAnotherRingOnceABacklogIsGone() {
        RingBudget budget = new RingBudget(1 << 20);
        LoopRing first = new LoopRing(new PacketPool(), 1024, budget);
        LoopRing second = new LoopRing(new PacketPool(), 1024, budget);
        long burst = fill(first);
        assertTrue(burst > 400 && burst < 600, "packets in 1 MiB: " + burst);
        assertEquals(64, fill(second));

        first.drain(consumer, 1024);
        first.offer(this::take, packet(0));

        assertEquals(burst - 64, fill(second));
    }

    private long fill(LoopRing ring) {
        return IntStream.range(0, 2_000).filter(i -> ring.offer(this::take, packet(i))).count();
    }
}

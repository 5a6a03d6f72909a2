package starling.core.frame;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.buffer.BigEndian;

class PacketOrderTest implements PacketOrder.Output {
    private static final long SECOND = 1_000_000_000L;

    private final PacketOrder order = new PacketOrder(this);
    /** Numbers as they come out, and {@code !} for a loss. */
    private final List<String> out = new ArrayList<>();
    private long now;

    @Override
    public void onPacket(long timestamp, boolean marker, byte[] b, int off, int len, long arrivalNanos) {
        int number = BigEndian.u16(b, off);
        assertEquals(90L * number, timestamp);
        assertEquals(number % 3 == 0, marker);
        assertEquals(2 + number % 7, len);
        out.add(Integer.toString(number));
    }

    @Override
    public void onLoss() {
        out.add("!");
    }

    @ParameterizedTest
    @CsvSource({ // in, out; "after" lets a second pass
            "1 2 3, ! 1 2 3", "1 3 4 2 5, ! 1 2 3 4 5", "1 5 3 2 2 3 4 6, ! 1 2 3 4 5 6", // twice
            "1 3 4, ! 1", "1 3 4 after, ! 1 ! 3 4", "1 3 after 2 4, ! 1 ! 3 4", // too late
            "1 3 6 after 7, ! 1 ! 3 ! 6 7", "65534 65535 1 0 2, ! 65534 65535 0 1 2", //
            "1 2 9000 9001, ! 1 2 ! 9000 9001", "1 3 9000, ! 1 ! 3 ! 9000", // begins anew
            "30000 30001 100 101, ! 30000 30001 ! 100 101", "5000 5001 4000 5002, ! 5000 5001 5002"})
    void shouldPassPacketsInTheirOrder(String in, String expected) {
        for (String number : in.split(" ")) {
            if (number.equals("after")) {
                now += SECOND;
                order.onTimer(now);
            } else {
                send(Integer.parseInt(number));
            }
        }

        assertEquals(List.of(expected.split(" ")), out);
    }

    @Test
    void shouldWaitASecondSinceTheGapWasSeen() {
        send(1);
        now = SECOND / 2;
        send(3);
        now = SECOND;
        send(5);

        order.onTimer(SECOND * 3 / 2 - 1);
        assertEquals(List.of("!", "1"), out);
        order.onTimer(SECOND * 3 / 2);
        assertEquals(List.of("!", "1", "!", "3"), out);
        order.onTimer(2 * SECOND);
        assertEquals(List.of("!", "1", "!", "3", "!", "5"), out);
    }

    @Test
    void shouldGiveUpTheOldestGapWhenTooManyWait() {
        send(1);
        for (int number = 3; number <= PacketOrder.MAX_PACKETS + 1; number++) {
            send(number);
        }
        assertEquals(2, out.size());

        send(PacketOrder.MAX_PACKETS + 2);

        assertEquals(PacketOrder.MAX_PACKETS + 3, out.size());
    }

    @Test
    void shouldPassEveryPacketOnceHoweverTheyCome() {
        for (int seed = 0; seed < 50; seed++) {
            Random random = new Random(seed);
            PacketOrderTest run = new PacketOrderTest();
            List<Integer> numbers = new ArrayList<>(IntStream.range(0, 3_000).boxed().toList());
            for (int at = 0; at < numbers.size(); at += 500) {
                Collections.shuffle(numbers.subList(Math.max(1, at), at + 1 + random.nextInt(500)), random);
            }
            numbers.forEach(run::send);

            List<String> expected = new ArrayList<>(IntStream.range(0, 3_000).mapToObj(Integer::toString).toList());
            expected.add(0, "!");
            assertEquals(expected, run.out, "seed " + seed);
        }
    }

    @Test
    void shouldCountNumbersWithoutMedia() {
        send(1);
        order.onPacket(2, 0, false, new byte[0], 0, 0, now);
        send(4);
        order.onPacket(3, 0, false, new byte[0], 0, 0, now);

        assertEquals(List.of("!", "1", "4"), out);
    }

    @Test
    void shouldTakeTheNextNumberAfterARestart() {
        send(1);
        send(3);
        order.restart();
        send(2);
        send(3);

        assertEquals(List.of("!", "1", "!", "3", "!", "2", "3"), out);
    }

    private void send(int number) {
        byte[] b = new byte[20];
        Arrays.fill(b, (byte) number);
        BigEndian.put16(b, 5, number);
        order.onPacket(number, 90L * number, number % 3 == 0, b, 5, 2 + number % 7, now);
    }
}

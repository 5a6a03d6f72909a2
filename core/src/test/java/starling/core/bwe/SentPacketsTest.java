package starling.core.bwe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class SentPacketsTest {
    private final SentPackets sent = new SentPackets();

    @Test
    void shouldRememberWhatLeft() {
        int number = sent.add(1_234, 63, 5_000_000);
        long packet = sent.unwrap(number);

        assertEquals(SentPackets.SENT, sent.state(packet));
        assertEquals(1_234, sent.bytes(packet));
        assertEquals(63, sent.probe(packet));
        assertEquals(5_000_000, sent.sentMicros(packet, 5_100_000));
    }

    @Test
    void shouldCompleteTimesAfterTheirBitsAreUsedUp() {
        long twoWeeks = 14L * 24 * 3_600 * 1_000_000;

        long packet = sent.unwrap(sent.add(100, 0, twoWeeks));

        assertEquals(twoWeeks, sent.sentMicros(packet, twoWeeks + 300_000));
    }

    @Test
    void shouldKeepTheRestWhenAPacketIsMarked() {
        long packet = sent.unwrap(sent.add(0xFFF, 1, 77));
        sent.mark(packet, SentPackets.MISSING);
        sent.mark(packet, SentPackets.RECEIVED);

        assertEquals(SentPackets.RECEIVED, sent.state(packet));
        assertEquals(0xFFF, sent.bytes(packet));
        assertEquals(77, sent.sentMicros(packet, 80));
    }

    @Test
    void shouldGrowWhenAskedForOverwrittenPackets() {
        add(1_000);

        long packet = sent.next() - 300;
        assertEquals(SentPackets.UNKNOWN, sent.state(packet));
        assertEquals(SentPackets.SENT, sent.state(sent.next() - SentPackets.FIRST_CAPACITY));

        add(400);
        assertEquals(SentPackets.SENT, sent.state(sent.next() - 500));
    }

    @Test
    void shouldKnowNothingOfPacketsThatNeverLeft() {
        add(10);

        assertEquals(SentPackets.UNKNOWN, sent.state(sent.next()));
        assertEquals(SentPackets.UNKNOWN, sent.state(sent.next() - 11));
        assertEquals(SentPackets.UNKNOWN, sent.state(sent.next() - SentPackets.MAX_CAPACITY - 1));
    }

    @Test
    void shouldNumberOnAfterSixteenBits() {
        add(65_535);

        int last = sent.add(1, 0, 0);
        int following = sent.add(2, 0, 0);

        assertEquals(65_535, last);
        assertEquals(0, following);
        assertEquals(sent.unwrap(last) + 1, sent.unwrap(following));
    }

    private void add(int packets) {
        for (int i = 0; i < packets; i++) {
            sent.add(100, 0, i);
        }
    }

    @Test
    void shouldGoOnWithTheNumbersOfAnotherNodeAndKnowNothingOfItsPackets() {
        sent.resume(3 * 65_536 + 500);

        assertEquals(500, sent.add(100, 0, 0));
        assertEquals(SentPackets.SENT, sent.state(sent.unwrap(500)));
        assertEquals(SentPackets.UNKNOWN, sent.state(sent.unwrap(500 - SentPackets.FIRST_CAPACITY)));
    }
}

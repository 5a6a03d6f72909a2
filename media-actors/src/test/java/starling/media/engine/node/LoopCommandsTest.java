package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.media.engine.node.Tracks.opus;

import java.io.IOException;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.SourceKey;
import starling.core.media.TrackKey;
import starling.core.rtcp.RtcpWriter;
import starling.media.engine.LoopCounter;
import starling.media.engine.route.Source;

/** What loops say to each other arrives also while one of them is flooded with commands. */
class LoopCommandsTest {
    private SimulatedNode sending;
    private SimulatedNode receiving;

    @BeforeEach
    void open() throws IOException {
        sending = new SimulatedNode();
        receiving = new SimulatedNode();
        receiving.fetchFrom(sending);
    }

    @AfterEach
    void close() throws IOException {
        sending.close();
        receiving.close();
    }

    /** Fills the loop's queue with commands that change nothing. */
    private static void flood(SimulatedNode node) {
        while (node.loop().commands().offer(() -> {})) {
            // until it is full
        }
    }

    @Test
    void shouldFetchASourceFromALoopWhoseQueueIsFull() {
        SimulatedClient sender = sending.join(false).sends(Codec.OPUS);
        SourceKey key = SourceKey.of(new TrackKey(sender.id, MediaKind.AUDIO));

        flood(sending);
        flood(receiving);
        Source fetched = receiving.loop().sources().subscribe(key);
        sending.turn();
        receiving.turn();
        sender.sendMedia(opus(1));
        sending.turn();
        receiving.turn();
        assertEquals(65_536 + 1, fetched.highestSequence());

        flood(sending);
        receiving.loop().sources().unsubscribe(fetched);
        sending.turn();
        long crossed = sending.counters().get(LoopCounter.CROSS_LOOP_PACKETS);
        sender.sendMedia(opus(2));
        sending.turn();
        assertTrue(crossed > 0);
        assertEquals(crossed, sending.counters().get(LoopCounter.CROSS_LOOP_PACKETS));
    }

    /** The offer does not wait for the loop, and a client that is refused its allocation gives up. */
    @Test
    void shouldAllocateForAClientThatIsQuickerThanTheCommandThatOpensItsSession() {
        for (int i = 0; i < 2_000; i++) {
            receiving.loop().commands().offer(() -> {});
        }
        receiving.opening = receiving.loop().commands()::offer;

        assertTrue(receiving.reach(new InetSocketAddress("127.0.0.9", 9), true, "00").isReached());
    }

    /** 40 sender reports in one packet. */
    private static byte[] reports(int index) {
        byte[] packet = new byte[40 * RtcpWriter.SENDER_REPORT_SIZE];
        for (int at = 0; at < packet.length; at += RtcpWriter.SENDER_REPORT_SIZE) {
            RtcpWriter.senderReport(packet, at, Tracks.SSRC, index, index, 0, 0, 0);
        }
        return packet;
    }

    @Test
    void shouldNotPassOnEveryReportOfASenderThatSendsThousands() {
        SimulatedClient sender = sending.join(false).sends(Codec.OPUS);
        receiving.loop().sources().subscribe(SourceKey.of(new TrackKey(sender.id, MediaKind.AUDIO)));
        sender.sendMedia(opus(1));
        sending.turn();
        receiving.turn();

        for (int i = 1; i <= 100; i++) {
            sender.sendMedia(reports(i));
            sending.turn();
        }

        int passedOn = 0;
        for (int work = -1; work != 0; passedOn += work) {
            work = receiving.loop().cycle(receiving.nowNanos());
        }
        assertEquals(1, passedOn);
    }
}

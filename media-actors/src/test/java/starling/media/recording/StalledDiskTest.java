package starling.media.recording;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.rtp.RtpHeader;
import starling.media.channel.Recording;

/** The disk takes nothing for a while: the recorder's thread stands in a write, and media loops notice nothing. */
class StalledDiskTest {
    private static final int MEMBERS = 50;
    /** Of 20 ms: 1 Mbit/s. */
    private static final int[] PACKETS = {100, 1_200, 1_200};
    /** What `scripts/starling` gives a node at least. */
    private static final long SMALLEST_HEAP = 256L << 20;

    @TempDir
    private Path directory;
    private final CountDownLatch stands = new CountDownLatch(1);
    private final CountDownLatch goesOn = new CountDownLatch(1);
    private volatile boolean isSlow;

    private TestRecorder start(RecordingMemory memory) {
        return new TestRecorder(directory, (path, how) -> new TestRecorder.QuickFile(path, how) {
            @Override
            public void write(byte[] b, int off, int len) throws java.io.IOException {
                if (isSlow) {
                    stands.countDown();
                    try {
                        goesOn.await();
                    } catch (InterruptedException e) {
                        throw new java.io.IOException(e);
                    }
                }
                super.write(b, off, len);
            }
        }, memory);
    }

    @Test
    @Timeout(60)
    void shouldHaveRoomForFiveSecondsOfFiftyMembers() throws InterruptedException {
        TestRecorder node = start(RecordingMemory.ofHeap(SMALLEST_HEAP));
        Recording recording = node.recording(0, false);
        List<TestSender> senders = new ArrayList<>();
        for (int i = 0; i < MEMBERS; i++) {
            TestSender sender = node.sender(Codec.OPUS, Codec.VP8);
            node.recorder.begin(recording, sender.member, 0);
            senders.add(sender);
        }
        node.turn();
        node.pass(1_000);
        isSlow = true;
        node.skip(2_000);
        Thread recorder = new Thread(node.recorder::turn);
        recorder.start();
        stands.await();

        long bytes = 0;
        for (int ms = 0; ms < 5_000; ms += TestSender.STEP_MS) {
            node.skip(TestSender.STEP_MS);
            for (int length : PACKETS) {
                bytes += length;
                for (TestSender sender : senders) {
                    sender.send(length < 200 ? MediaKind.AUDIO : MediaKind.VIDEO, false,
                            new byte[length - RtpHeader.FIXED_SIZE], node.nanos());
                }
            }
        }
        assertTrue(recorder.isAlive());
        isSlow = false;
        goesOn.countDown();
        recorder.join();
        node.recorder.close(recording, true);
        node.turn();

        assertEquals(1_000_000 * 5 / 8, bytes);
        List<JsonNode> stats = node.told.stream().filter(report -> report.type().equals("archive.available"))
                .map(report -> report.data().tree().path("stats")).toList();
        assertEquals(MEMBERS, stats.size());
        for (JsonNode each : stats) {
            assertEquals(0, each.path("total_unrecorded_packets").asInt());
            assertEquals(0, each.path("total_unrecorded_pictures").asInt());
            assertTrue(each.path("total_received_bytes").asLong() > bytes);
        }
    }
}

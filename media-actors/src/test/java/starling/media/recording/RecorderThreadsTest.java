package starling.media.recording;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import starling.core.media.Codec;
import starling.media.port.ChannelReport;
import starling.media.port.Clocks;
import starling.media.port.NodeEvents;

/** The recorder with its own threads, as a node has it. */
class RecorderThreadsTest {
    @TempDir
    private Path directory;

    @Test
    @Timeout(60)
    void shouldHaveWrittenEverythingWhenItIsClosed() throws InterruptedException {
        ConcurrentLinkedQueue<String> told = new ConcurrentLinkedQueue<>();
        NodeEvents events = new NodeEvents() {
            @Override
            public void reported(ChannelReport report) {
                told.add(((ChannelReport.Recorded) report).type());
            }
        };
        AtomicLong nanos = new AtomicLong(1);
        TestSender sender = new TestSender(new Random(1), TestRecorder.CHANNEL, Codec.OPUS, Codec.VP8);
        CountDownLatch tapped = new CountDownLatch(1);
        Recorder recorder = new Recorder(directory, new ArchiveMetadata.NodeLabel("", "node@1.example"),
                (connection, taps) -> {
                    sender.tap = taps.apply(3);
                    tapped.countDown();
                    return Optional.of(sender);
                }, new RecordingNews(events, new Clocks(nanos::get, () -> Instant.EPOCH)),
                new RecordingMemory(new TapPages(10), 1 << 30),
                WorkFile::new, Recorder.finishingThread(Clocks.SYSTEM));
        recorder.launch();
        recorder.begin(new TestRecorder(directory).recording(0, false), sender.member, 0);
        tapped.await();
        for (int i = 0; i < 500; i++) {
            sender.send(nanos.addAndGet(TestSender.STEP_MS * 1_000_000L));
        }

        recorder.close();

        assertEquals(List.of("archive.started", "archive.available", "recording.report"), List.copyOf(told));
        assertEquals(List.of(), TestRecorder.files(directory.resolve(".unfinished")).stream()
                .map(file -> Path.of(file).getFileName().toString()).filter(file -> !file.equals("lock")).toList());
    }
}

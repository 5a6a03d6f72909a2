package starling.media.recording;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.member.RecordingFormat;
import starling.media.channel.Recording;
import starling.media.channel.RecordingPart;

/** Disks that fail, and senders and callers that do what they should not: whoever else is recorded does not notice. */
@ParameterizedClass
@EnumSource(RecordingFormat.class)
class RecorderTroubleTest {
    private static final int SPLITS = 1_200;

    @Parameter
    private RecordingFormat format;
    @TempDir
    private Path directory;
    /** Which files cannot be written at present. */
    private Predicate<Path> isFull = path -> false;
    private RuntimeException defect;
    private TestRecorder node;
    private Recording recording;

    @BeforeEach
    void start() {
        node = new TestRecorder(directory, (path, how) -> new TestRecorder.QuickFile(path, how) {
            @Override
            public void write(byte[] b, int off, int len) throws IOException {
                if (isFull.test(path)) {
                    super.write(b, off, len / 2);
                    if (defect != null) {
                        throw defect;
                    }
                    throw new IOException("No space left on device");
                }
                super.write(b, off, len);
            }
        }, new RecordingMemory(new TapPages(1), 1 << 30));
        recording = node.recording(0, false, format);
    }

    private TestSender join(Codec... codecs) {
        TestSender sender = node.sender(codecs);
        node.recorder.begin(recording, sender.member, 0);
        node.turn();
        return sender;
    }

    private void close() {
        node.recorder.close(recording, true);
        node.turn();
    }

    private RecordedMedia whole(TestSender sender) throws IOException {
        return RecordedMedia.read(node.place(recording).resolve("archive-" + sender.id() + "." + format.text()));
    }

    private List<String> reported(String list) {
        return node.event("recording.report").path(list).findValuesAsText("connection_id");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepWhatWasWrittenBeforeTheDiskWasFull(boolean isDefect) throws IOException {
        TestSender unlucky = join(Codec.OPUS, Codec.VP8);
        TestSender other = join(Codec.OPUS, Codec.VP8);
        node.pass(6_000);
        defect = isDefect ? new IllegalStateException("a defect") : null;
        isFull = path -> path.toString().contains(unlucky.id());
        node.pass(3_000);
        assertTrue(unlucky.closed, "nothing more is taken");
        assertFalse(other.closed);
        assertEquals("archive.failed", node.types().get(node.types().size() - 1));

        isFull = path -> false;
        node.pass(1_000);
        close();

        assertEquals(List.of(other.id()), reported("archives"));
        assertEquals(List.of(unlucky.id()), reported("failed_archives"));
        assertEquals(500, whole(other).times(RecordedMedia.AUDIO).length);
    }

    @Test
    void shouldFinishAtTheNextStartWhatAFullDiskPrevented() throws IOException {
        TestSender sender = join(Codec.OPUS, Codec.VP8);
        node.pass(6_000);
        isFull = path -> true;
        node.pass(3_000);
        close();
        assertEquals(List.of("archive.started", "archive.failed", "recording.report"), node.types());
        assertFalse(node.event("recording.report").path("file_written").asBoolean());
        assertEquals(1, node.recorder.counts().stranded(), "a drain must not pass over it");
        node.recorder.close();

        TestRecorder next = new TestRecorder(directory);
        next.recorder.finishLeft();
        next.turn();

        assertEquals(List.of("archive.available", "recording.report"), next.types());
        assertEquals(0, next.recorder.counts().stranded() + next.recorder.counts().unfinished());
        assertEquals(6_000, whole(sender).lastMs(RecordedMedia.AUDIO), 2_000);
    }

    /** Nobody was here for a while, and the recording went on elsewhere; whichever node reports in the end. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNameThoseWhoWereHereBeforeAPause(boolean reports) {
        TestSender before = join(Codec.OPUS);
        node.pass(3_000);
        node.recorder.close(recording, false);
        node.turn();

        TestSender after = join(Codec.OPUS);
        node.pass(3_000);
        node.recorder.close(recording, reports);
        node.turn();

        CompletableFuture<RecordingPart> part = node.recorder.part(recording.order().id(), 0).toCompletableFuture();
        node.turn();
        List<String> named = reports
                ? reported("archives")
                : part.join().archives().stream().map(TestRecorder::json)
                        .map(entry -> entry.path("connection_id").asText()).toList();
        assertEquals(List.of(before.id(), after.id()), named);
    }

    @Test
    void shouldTellThatNothingCanBeWritten() throws IOException {
        Path file = Files.writeString(directory.resolve("archive"), "no directory");
        node = new TestRecorder(file);

        join(Codec.OPUS, Codec.VP8);
        node.pass(1_000);
        close();

        assertEquals(List.of("archive.started", "archive.failed", "recording.report"), node.types());
        assertEquals("no directory", Files.readString(file));
    }

    @Test
    void shouldRecordAgainAfterItsDirectoryWasRemoved() throws IOException {
        join(Codec.OPUS, Codec.VP8);
        node.pass(3_000);
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
        node.pass(3_000);
        close();
        assertEquals(1, reported("failed_archives").size());

        recording = node.recording(0, false, format);
        TestSender sender = join(Codec.OPUS, Codec.VP8);
        node.pass(3_000);
        close();

        assertEquals(List.of(sender.id()), reported("archives"));
    }

    @Test
    void shouldRecordTheSoundOfWhoSendsNoPicturesButGarbage() throws IOException {
        TestSender sender = join(Codec.OPUS, Codec.VP8);
        sender.hasVideo = false;
        for (int i = 0; i < 500; i++) {
            byte[] garbage = new byte[1 + node.random.nextInt(1_400)];
            node.random.nextBytes(garbage);
            sender.send(MediaKind.VIDEO, node.random.nextBoolean(), garbage, node.nanos());
            node.pass(20);
        }
        sender.hasVideo = true;
        sender.requestKeyFrame();
        node.pass(3_000);

        close();

        assertEquals(650, whole(sender).times(RecordedMedia.AUDIO).length);
        assertEquals(13_000, whole(sender).lastMs(RecordedMedia.VIDEO), 1);
        assertTrue(whole(sender).times(RecordedMedia.VIDEO).length >= 28);
    }

    @Test
    @Tag("slow")
    void shouldNumberManySplitFiles() {
        recording = node.recording(1, true, format);
        TestSender sender = join(Codec.OPUS);
        for (int i = 0; i < SPLITS; i++) {
            node.pass(20);
            node.skip(1_000);
        }

        close();

        assertEquals("" + SPLITS, node.event("split-archive.end").path("split_last_index").asText());
        assertTrue(
                Files.exists(node.place(recording)
                        .resolve("split-archive-" + sender.id() + "_" + SPLITS + "." + format.text())));
        assertEquals("split-archive-x_10000", new Stay("x", 0).partName(10_000));
    }

    @Test
    void shouldIgnoreWhoHasJustGone() {
        TestSender gone = new TestSender(node.random, TestRecorder.CHANNEL, Codec.OPUS);

        node.recorder.begin(recording, gone.member, 0);
        node.recorder.end(gone.member.connectionId());
        node.pass(1_000);
        close();

        assertEquals(List.of("recording.report"), node.types());
        assertEquals(List.of(), reported("failed_archives"));
    }

    @Test
    void shouldIgnoreASecondBeginning() throws IOException {
        TestSender sender = join(Codec.OPUS);
        node.pass(1_000);

        node.recorder.begin(recording, sender.member, 0);
        node.pass(1_000);
        close();

        assertEquals(List.of("archive.started", "archive.available", "recording.report"), node.types());
        assertEquals(100, whole(sender).times(RecordedMedia.AUDIO).length);
    }

    @Test
    void shouldIgnoreAnEndWithoutABeginning() {
        TestSender sender = node.sender(Codec.OPUS);

        node.recorder.end(sender.member.connectionId());
        node.turn();

        assertEquals(List.of(), node.types());
    }

    @Test
    void shouldWriteTheReportOnce() {
        join(Codec.OPUS);
        node.pass(1_000);

        close();
        close();

        assertEquals(List.of("archive.started", "archive.available", "recording.report"), node.types());
    }

    /** The channel may end at the moment when its node does. */
    @Test
    void shouldWriteTheReportOnceWhenItStops() {
        join(Codec.OPUS);
        node.pass(1_000);

        node.recorder.close();
        close();

        assertEquals(List.of("archive.started", "archive.available", "recording.report"), node.types());
        TestRecorder next = new TestRecorder(directory);
        next.recorder.finishLeft();
        next.turn();
        assertEquals(List.of(), next.types());
    }

    @Test
    void shouldLeaveTheReportToAnotherNode() {
        join(Codec.OPUS);
        node.pass(1_000);

        node.recorder.close(recording, false);
        node.turn();
        node.recorder.close(node.recording(0, false, format), false);
        node.turn();

        assertEquals(List.of("archive.started", "archive.available"), node.types());
    }

    /** The tags of what it says meanwhile. */
    private static List<String> logged(Class<?> by, Runnable course) {
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        Logger logger = (Logger) LoggerFactory.getLogger(by);
        logger.addAppender(log);
        try {
            course.run();
            return log.list.stream().map(line -> line.getMessage().split(" ")[0]).toList();
        } finally {
            logger.detachAppender(log);
        }
    }

    /** More than there is room for, at once. */
    private int flood(TestSender sender) {
        int packets = 3 * TapPages.PAGE_BYTES / 1_000;
        for (int i = 0; i < packets; i++) {
            sender.send(MediaKind.AUDIO, false, new byte[1_000], node.nanos());
        }
        return packets;
    }

    @Test
    void shouldCountWhatCameTooFast() {
        TestSender sender = join(Codec.OPUS);
        int packets = flood(sender);
        node.pass(1_000);

        close();

        int lost = node.event("archive.available").path("stats").path("total_unrecorded_packets").asInt();
        assertEquals(packets / 3, lost, packets / 20);
    }

    @Test
    void shouldSayEveryTenSecondsThatItIsBehind() {
        TestSender sender = join(Codec.OPUS);

        List<String> logged = logged(Losses.class, () -> {
            for (int i = 0; i < 25; i++) {
                flood(sender);
                node.pass(1_000);
            }
        });

        assertEquals(List.of("RECORDING-BEHIND", "RECORDING-BEHIND", "RECORDING-BEHIND"), logged);
    }

    @Test
    void shouldSayOnceThatAnArchiveHasFailed() {
        join(Codec.OPUS, Codec.VP8);
        isFull = path -> true;

        List<String> logged = logged(Archive.class, () -> {
            node.send(10_000);
            node.turn();
        });

        assertEquals(List.of("ARCHIVE-FAILED"), logged);
    }
}

package starling.media.recording;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.member.RecordingFormat;
import starling.media.channel.Recording;

/** More wants to wait for its place in a file than there is memory for. */
@ParameterizedClass
@EnumSource(RecordingFormat.class)
class CrowdedRecorderTest {
    private static final int MEMORY = 2 << 20;
    private static final int PAYLOAD = 1_000;

    @Parameter
    private RecordingFormat format;
    @TempDir
    private Path directory;
    private TestRecorder node;
    private Recording recording;

    @BeforeEach
    void start() {
        node = new TestRecorder(directory, TestRecorder.QuickFile::new,
                new RecordingMemory(new TapPages(100), MEMORY));
        recording = node.recording(0, false, format);
    }

    private List<TestSender> join(int count) {
        List<TestSender> joined = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            joined.add(node.sender(Codec.OPUS, Codec.VP8));
            node.recorder.begin(recording, joined.get(i).member, 0);
        }
        node.turn();
        return joined;
    }

    private void close() {
        node.recorder.close(recording, true);
        node.turn();
    }

    private int lostPictures(TestSender of) {
        return node.told.stream().filter(report -> report.type().equals("archive.available"))
                .map(report -> report.data().tree())
                .filter(json -> json.path("connection_id").asText().equals(of.id()))
                .mapToInt(json -> json.path("stats").path("total_unrecorded_pictures").asInt()).sum();
    }

    private RecordedMedia media(TestSender of) throws IOException {
        return RecordedMedia.read(node.place(recording).resolve("archive-" + of.id() + "." + format.text()));
    }

    /** A piece of a picture that has not ended. */
    private void addToPicture(TestSender sender) {
        byte[] payload = new byte[PAYLOAD];
        payload[0] = 0x10;
        sender.endsPictures = false;
        sender.send(MediaKind.VIDEO, false, payload, node.nanos());
        sender.endsPictures = true;
    }

    @Test
    void shouldTakeMemoryFromThoseWhoTakeMost() throws IOException {
        TestSender modest = join(1).get(0);
        List<TestSender> gluttons = join(8);
        node.pass(1_000);
        gluttons.forEach(sender -> sender.hasVideo = false);
        for (int i = 0; i < MEMORY / 2 / PAYLOAD; i++) {
            gluttons.forEach(this::addToPicture);
            node.turn();
            long waiting = node.recorder.counts().waitingBytes();
            assertTrue(waiting <= MEMORY + TapPages.PAGE_BYTES, waiting + " bytes");
        }
        gluttons.forEach(sender -> sender.hasVideo = true);
        node.pass(2_000);

        close();

        assertEquals(0, lostPictures(modest));
        assertEquals(30, media(modest).times(RecordedMedia.VIDEO).length);
        assertTrue(gluttons.stream().filter(sender -> lostPictures(sender) > 0).count() >= 5);
        assertEquals(3_000, media(gluttons.get(0)).lastMs(RecordedMedia.VIDEO), 100, "its later pictures are there");
    }

    @Test
    void shouldOnlyWriteEarlierWhereManySendWhatIsUsual() throws IOException {
        List<TestSender> all = join(60);
        all.forEach(sender -> sender.endsPictures = false); // so there is always one that the next one has to end
        for (int i = 0; i < 1_000; i++) { // each sends 100 KB a second
            all.forEach(sender -> sender.send(MediaKind.AUDIO, false, new byte[PAYLOAD], node.nanos()));
            if (i % 10 == 9) {
                node.pass(100);
            }
        }

        close();

        assertEquals(0, all.stream().mapToInt(this::lostPictures).sum());
        for (TestSender sender : all) {
            long[] pictures = media(sender).times(RecordedMedia.VIDEO);
            assertEquals(99, pictures.length);
            assertTrue(LongStream.of(pictures).allMatch(ms -> ms % 100 <= 10), Arrays.toString(pictures));
        }
    }
}

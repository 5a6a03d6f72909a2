package starling.media.recording;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.media.recording.RecordedMedia.AUDIO;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import starling.core.media.Codec;
import starling.core.member.RecordingFormat;
import starling.media.channel.Recording;

/** A node is killed while it records, at any moment, and begins again. What it leaves is a copy of its directory. */
@Tag("slow")
@ParameterizedClass
@EnumSource(RecordingFormat.class)
class KilledRecorderTest {
    /** A cluster of frames is written at once. */
    private static final int LOST_MS = 2_000;

    @Parameter
    private RecordingFormat format;
    @TempDir
    private Path temporary;
    private final List<Moment> moments = new ArrayList<>();
    private int copies;
    private TestRecorder node;
    private Recording recording;

    /** What is on the disk after so many milliseconds of the recording. */
    private record Moment(String when, Path directory, long recordedMs) {}

    private void remember(String when) {
        Path copy = temporary.resolve("copy " + copies++);
        copy(node.directory, copy);
        moments.add(new Moment(when, copy, node.nanos() / 1_000_000 - 5_000));
    }

    private static void copy(Path from, Path to) {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private TestRecorder startAgain(Path directory) {
        TestRecorder next = new TestRecorder(directory);
        next.recorder.finishLeft();
        return next;
    }

    /** A node whose moments around each step of finishing a file are remembered. */
    private void start() throws IOException {
        Path directory = Files.createDirectory(temporary.resolve("archive"));
        node = new TestRecorder(directory, (path, how) -> new TestRecorder.QuickFile(path, how) {
            @Override
            void moveTo(Path target) throws IOException {
                remember("before " + target.getFileName() + " is moved");
                super.moveTo(target);
                remember("after " + target.getFileName() + " was moved");
            }
        }, new RecordingMemory(new TapPages(10), 1 << 30));
        node.onEvent = this::remember;
    }

    /** Everything that began is finished, nothing is missing between, and no more than the last two seconds at the end. */
    private void assertFinished(Moment moment) throws IOException {
        String when = moment.when() + " after " + moment.recordedMs() + " ms";
        List<String> files = TestRecorder.files(moment.directory());
        assertEquals(List.of(), files.stream().filter(name -> name.startsWith(".")).toList(), when);
        Path place = moment.directory().resolve(recording.order().id().value());
        JsonNode report = TestRecorder.json(place.resolve("report-" + recording.order().id() + ".json"));
        assertEquals(0, report.path("failed_archives").size(), () -> when + ": " + report);
        for (JsonNode entry : report.path("archives")) {
            assertFinished(when, place, entry, moment.recordedMs());
        }
        assertEquals(2, report.path("archives").size(), when);
    }

    private void assertFinished(String when, Path place, JsonNode entry, long recordedMs) throws IOException {
        String id = entry.path("connection_id").asText();
        JsonNode json = TestRecorder.json(place.resolve("archive-" + id + ".json"));
        Path file = place.resolve("archive-" + id + "." + format.text());
        assertEquals(Files.size(file), json.path("size").asLong(), when);
        RecordedMedia whole = RecordedMedia.read(file);
        assertEquals(20, whole.gapMs(AUDIO), when);
        assertTrue(whole.lastMs(AUDIO) >= recordedMs - LOST_MS, () -> when + ": " + whole.lastMs(AUDIO));
        int last = TestRecorder.json(place.resolve("split-archive-end-" + id + ".json")).path("split_last_index")
                .asInt();
        int packets = 0;
        for (int i = 1; i <= last; i++) {
            assertTrue(Files.exists(place.resolve(new Stay(id, 0).partName(i) + ".json")), when);
            packets += RecordedMedia.read(place.resolve(new Stay(id, 0).partName(i) + "." + format.text()))
                    .times(AUDIO).length;
        }
        assertEquals(whole.times(AUDIO).length, packets, LOST_MS / 20, when);
        assertEquals(last, entry.path("split_last_index").asInt(), when);
    }

    /** Two people of whom one leaves; split files and whole ones. */
    private void record() throws IOException {
        start();
        recording = node.recording(3, false, format);
        TestSender first = node.sender(Codec.OPUS, Codec.VP8);
        TestSender second = node.sender(Codec.OPUS, Codec.VP8);
        node.recorder.begin(recording, first.member, 0);
        node.recorder.begin(recording, second.member, 0);
        node.turn();
        node.pass(LOST_MS + 200);
        moments.clear();
        for (int i = 0; i < 12; i++) {
            node.pass(380);
            remember("while it records");
        }
    }

    /** The second split file has something in it. */
    private Moment withTwoParts() {
        return moments.stream().filter(moment -> moment.recordedMs() > 5_500).findFirst().orElseThrow();
    }

    @Test
    void shouldFinishWhatItRecordedAtAnyMoment() throws IOException {
        record();
        node.recorder.close(recording, true);
        node.turn();
        assertEquals("recording.report", moments.get(moments.size() - 1).when());

        for (Moment moment : moments) {
            startAgain(moment.directory()).turn();
            assertFinished(moment);
        }
        assertTrue(moments.size() > 30, () -> moments.size() + " moments");
    }

    @Test
    void shouldFinishWhatAKilledRecoveryLeaves() throws IOException {
        record();
        Moment first = withTwoParts();
        moments.clear();
        node = startAgain(first.directory());
        node.onEvent = this::remember;
        while (node.finishNext()) {
            remember("after a step");
        }

        for (Moment moment : moments) {
            startAgain(moment.directory()).turn();
            assertFinished(new Moment(moment.when(), moment.directory(), first.recordedMs()));
        }
        assertTrue(moments.size() > 10, () -> moments.size() + " moments");
    }

    @Test
    void shouldTellWhatItFinds() throws IOException {
        record();

        TestRecorder next = startAgain(withTwoParts().directory());
        next.turn();

        assertEquals(List.of("split-archive.available", "split-archive.end", "archive.available",
                "split-archive.available", "split-archive.end", "archive.available", "recording.report"), next.types());
        assertEquals("room", next.told.get(0).channel().value());
        JsonNode json = next.event("archive.available");
        assertEquals(5, json.path("stop_time_offset").asInt(), 1);
        assertEquals(json,
                ((ObjectNode) TestRecorder.json(Path.of(json.path("metadata_file_path").asText()))).without("name"));
        assertEquals("{\"my\":1}", next.event("recording.report").path("recording_metadata").toString());
    }
}

package starling.media.recording;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import starling.core.media.Codec;
import starling.core.member.RecordingFormat;
import starling.media.channel.NodeLife;
import starling.media.channel.OtherParts;
import starling.media.channel.RecordedElsewhere;
import starling.media.channel.Recording;
import starling.media.channel.RecordingPart;

/** Files and reports of a connection that moves from node to node while it is recorded. The nodes share a disk. */
@ParameterizedClass
@EnumSource(RecordingFormat.class)
class MovedRecordingTest {
    private static final NodeLife FIRST = new NodeLife("node@1.example", 1);

    @Parameter
    private RecordingFormat format;
    @TempDir
    private Path directory;
    private TestRecorder first;
    private TestRecorder second;
    private Recording recording;
    private TestSender sender;
    private int moves;

    private void record(int splitSeconds) {
        first = new TestRecorder(directory);
        second = new TestRecorder(directory);
        connect(first, second);
        connect(second, first);
        recording = first.recording(splitSeconds, splitSeconds > 0, format);
        sender = first.sender(Codec.OPUS, Codec.VP8);
        first.recorder.begin(recording, sender.member, 0);
        second.recorder.elsewhere(recording, new RecordedElsewhere(sender.member, FIRST, 0));
        pass(3_000);
    }

    private static void connect(TestRecorder from, TestRecorder to) {
        from.recorder.handOverTo((id, page) -> {
            to.recorder.heard(id, page);
            return CompletableFuture.completedStage(true);
        });
    }

    private void pass(int millis) {
        first.turn();
        second.turn();
        first.pass(millis);
        second.pass(millis);
    }

    private void move(TestRecorder from, TestRecorder to) {
        from.recorder.movedAway(sender.member.connectionId(), null);
        from.turn();
        from.leaves(sender);
        to.recorder.begin(recording, to.arrives(sender).member, ++moves);
        pass(3_000);
    }

    private JsonNode report(TestRecorder by) {
        by.recorder.close(recording, true);
        by.turn();
        return by.event("recording.report");
    }

    /** With ID in place of the connection's. */
    private List<String> plain(List<String> names) {
        return names.stream().map(name -> name.replace(sender.id(), "ID")).sorted().toList();
    }

    private List<String> files(String suffix) {
        return plain(TestRecorder.files(first.place(recording))).stream().filter(name -> name.endsWith(suffix))
                .toList();
    }

    /** A drain waits for this count, and must not wait for a call that goes on elsewhere. */
    @Test
    void shouldCountWhatThisNodeStillHasToWrite() {
        record(0);
        assertEquals(2, first.recorder.counts().unfinished(), "an archive and the report");

        first.recorder.shared(recording, true);
        first.finishes = false;
        move(first, second);
        assertEquals(2, first.recorder.counts().unfinished());
        first.finishes = true;
        first.turn();
        assertEquals(0, first.recorder.counts().unfinished());

        CompletableFuture<OtherParts> others = new CompletableFuture<>();
        second.recorder.collectFrom(id -> others);
        second.recorder.close(recording, true);
        second.turn();
        assertEquals(1, second.recorder.counts().unfinished());
        others.complete(OtherParts.NONE);
        second.turn();
        assertEquals(0, second.recorder.counts().unfinished());
    }

    @Test
    void shouldWriteAFileForEachStayAndNameAllOnce() throws IOException {
        record(0);
        move(first, second);
        move(second, first);
        CompletionStage<RecordingPart> asked = second.recorder.part(recording.order().id(), 0);
        second.turn();
        first.recorder.collectFrom(id -> asked.thenApply(part -> new OtherParts(Set.of(), List.of(part))));

        JsonNode archives = report(first).path("archives");

        assertEquals(List.of("archive-ID-move1." + format.text(), "archive-ID-move2." + format.text(),
                "archive-ID." + format.text()), files("." + format.text()));
        assertEquals(files("." + format.text()), plain(archives.findValuesAsText("filename")));
        assertEquals(List.of("0", "3", "6"), archives.findValuesAsText("start_time_offset"));
        assertEquals(List.of("1", "2"), archives.findValuesAsText("moves"));
        assertEquals(List.of("true", "true"), archives.findValuesAsText("moved_away"));
        for (JsonNode archive : archives) {
            assertEquals(30,
                    RecordedMedia.read(Path.of(archive.path("file_path").asText())).times(RecordedMedia.VIDEO).length);
        }
        assertTrue(second.event("archive.available").path("moved_away").asBoolean());
        assertFalse(first.event("archive.available").has("moved_away"));
    }

    @Test
    void shouldCountSplitFilesAnewOnEachNode() {
        record(2);
        move(first, second);

        JsonNode archives = report(second).path("archives");

        assertEquals(
                List.of("split-archive-ID-move1_0001." + format.text(), "split-archive-ID-move1_0002." + format.text(),
                        "split-archive-ID_0001." + format.text(),
                        "split-archive-ID_0002." + format.text()),
                files("." + format.text()));
        assertTrue(files(".json").containsAll(List.of("split-archive-end-ID.json", "split-archive-end-ID-move1.json")));
        assertEquals(List.of("0002", "0002"), archives.findValuesAsText("split_last_index"));
        assertTrue(first.event("split-archive.end").path("moved_away").asBoolean());
        assertFalse(second.event("split-archive.end").has("moved_away"));
    }

    /** A rolling upgrade: neither of the two is there when the report is written, and the third was not when the first left. */
    @Test
    void shouldNameTheFilesOfNodesThatWereStoppedSince() {
        record(0);
        move(first, second);
        TestRecorder third = new TestRecorder(directory);
        third.skip(6_000);
        third.recorder.elsewhere(recording, new RecordedElsewhere(sender.member, FIRST, 1));
        connect(second, third);
        second.recorder.close(recording, false);
        second.turn();

        JsonNode report = report(third);

        assertEquals(List.of("archive-ID-move1." + format.text(), "archive-ID." + format.text()),
                plain(report.path("archives").findValuesAsText("filename")));
        assertEquals("[]", report.path("failed_archives").toString());
    }

    @Test
    void shouldNameTheStayOnANodeThatDiedAsFailed() {
        record(0);
        move(first, second);
        first.recorder.elsewhere(recording, new RecordedElsewhere(sender.member, new NodeLife("node@2.example", 1), 1));

        JsonNode report = report(first);

        assertEquals(List.of("archive-ID." + format.text()),
                plain(report.path("archives").findValuesAsText("filename")));
        assertEquals(List.of("1"), report.path("failed_archives").findValuesAsText("moves"));
    }

    @Test
    void shouldFinishWhatWasLeftOfSomebodyWhoHadMovedHere() {
        record(2);
        move(first, second);
        second.pass(2_500);
        second.recorder.close(); // lets go of the disk without having had a turn

        TestRecorder next = new TestRecorder(directory);
        next.recorder.finishLeft();
        next.turn();

        assertEquals("split-archive-end-" + sender.id() + "-move1.json",
                next.event("split-archive.end").path("filename").asText());
        assertEquals(2, next.event("recording.report").path("archives").size());
    }

    @Test
    void shouldTellWhenTheOthersKnowOfItsFiles() {
        record(0);
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        first.recorder.handOverTo((id, page) -> answer);
        first.recorder.movedAway(sender.member.connectionId(), null);

        CompletableFuture<Boolean> done = first.recorder.handedOver().toCompletableFuture();
        first.turn();

        assertFalse(done.isDone());
        answer.completeExceptionally(new IOException("silent"));
        assertTrue(done.getNow(false));
    }

    @Test
    void shouldLeaveOutWhatIsNoEntry() {
        record(0);
        first.recorder.heard(recording.order().id(), new RecordingPart(List.of("[", "7"), List.of(""), true));

        assertEquals(1, report(first).path("archives").size());
    }
}

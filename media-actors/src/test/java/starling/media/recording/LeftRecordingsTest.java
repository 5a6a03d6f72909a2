package starling.media.recording;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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
import starling.core.id.ConnectionId;
import starling.core.media.Codec;
import starling.core.member.Member;
import starling.core.member.RecordingFormat;
import starling.media.channel.NodeLife;
import starling.media.channel.OtherParts;
import starling.media.channel.RecordedElsewhere;
import starling.media.channel.Recording;
import starling.media.channel.RecordingPart;

/** What a node does with files that it finds unfinished, and with those that are none of its business. */
@ParameterizedClass
@EnumSource(RecordingFormat.class)
class LeftRecordingsTest {
    @Parameter
    private RecordingFormat format;
    @TempDir
    private Path temporary;
    private TestRecorder killed;
    private Recording recording;
    private TestSender sender;
    /** What the killed process has left. */
    private Path left;

    @BeforeEach
    void killANodeThatRecords() throws IOException {
        killed = new TestRecorder(Files.createDirectory(temporary.resolve("archive")));
        recording = killed.recording(0, false, format);
        sender = killed.sender(Codec.OPUS, Codec.VP8);
        killed.recorder.begin(recording, sender.member, 0);
        killed.turn();
        killed.pass(5_000);
        left = copy("left");
    }

    private Path copy(String name) throws IOException {
        Path copy = temporary.resolve(name);
        try (Stream<Path> files = Files.walk(killed.directory)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(killed.directory.relativize(file)));
            }
        }
        return copy;
    }

    private Path work(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.endsWith("recording.jsonl")).findFirst().orElseThrow().getParent();
        }
    }

    private static TestRecorder startAgain(Path directory) {
        TestRecorder next = new TestRecorder(directory);
        next.recorder.finishLeft();
        next.turn();
        return next;
    }

    @Test
    void shouldHaveEverythingOfWhoWasSilentForSomeSeconds() throws IOException {
        sender.hasAudio = false;
        sender.hasVideo = false;
        killed.pass(5_000);

        TestRecorder next = startAgain(copy("silent"));

        RecordedMedia media = RecordedMedia.read(Path.of(next.event("archive.available").path("file_path").asText()));
        assertEquals(250, media.times(RecordedMedia.AUDIO).length);
        assertEquals(50, media.times(RecordedMedia.VIDEO).length);
    }

    @Test
    void shouldLeaveAloneWhatAnotherProcessWrites() throws IOException {
        TestRecorder other = startAgain(killed.directory);
        assertEquals(List.of(), other.types());

        killed.pass(1_000);
        killed.recorder.close(recording, true);
        killed.turn();

        assertEquals(List.of("archive.started", "archive.available", "recording.report"), killed.types());
    }

    /** Nodes may share a disk. */
    @Test
    void shouldFinishWhatAnotherNodeLeavesLater() {
        TestRecorder other = startAgain(killed.directory);
        killed.recorder.close(); // lets go of the disk without having had a turn

        other.recorder.begin(other.recording(0, false, format), other.sender(Codec.OPUS).member, 0);
        other.turn();

        assertEquals(List.of("archive.started", "archive.available", "recording.report"), other.types());
    }

    @Test
    void shouldTryOnceWhatCannotBeFinished() throws IOException {
        Path work = work(left);
        Files.delete(work.resolve("archive-" + sender.id() + "." + format.text()));
        Files.createDirectory(work.resolve("archive-" + sender.id() + "." + format.text()));
        TestRecorder next = startAgain(left);
        assertEquals(List.of("archive.failed", "recording.report"), next.types());

        next.recorder.finishLeft();
        next.turn();

        assertEquals(List.of("archive.failed", "recording.report"), next.types());
    }

    @Test
    void shouldWriteNoReportWhereOtherNodesHadMembers() throws IOException {
        killed.recorder.shared(recording, true);
        killed.turn();

        TestRecorder next = startAgain(copy("shared"));

        assertEquals(List.of("archive.available"), next.types());
        assertEquals(List.of(), TestRecorder.files(next.directory.resolve(".unfinished")));
    }

    /** Nodes may share a disk. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldReportWhatNoOtherNodeKnowsUnlessItRunsHere(boolean runsHere) throws IOException {
        Recording fresh = killed.recording(0, false, format);
        killed.recorder.close(recording, false);
        killed.recorder.begin(fresh, killed.sender(Codec.OPUS).member, 0);
        killed.recorder.shared(fresh, true);
        killed.turn();
        TestRecorder next = new TestRecorder(copy("fresh"));
        next.recorder.findLostRecordingsBy(any -> CompletableFuture.completedStage(true));
        if (runsHere) {
            next.recorder.begin(fresh, next.sender(Codec.OPUS).member, 0);
        }

        next.recorder.finishLeft();
        next.turn();
        next.turn();

        assertEquals(!runsHere, next.types().contains("recording.report"));
    }

    @Test
    void shouldWriteASecondReportIfTheFirstLacksTheFileOfAThirdNode() throws IOException {
        RecordingPart first = new RecordingPart(List.of(), List.of("{\"connection_id\":\"" + sender.id() + "\"}"), true,
                true);
        RecordingPart third = new RecordingPart(
                List.of("{\"connection_id\":\"" + killed.sender(Codec.OPUS).id() + "\"}"), List.of(), true);
        killed.recorder
                .collectFrom(id -> CompletableFuture.completedStage(new OtherParts(Set.of(), List.of(first, third))));

        killed.recorder.close(recording, true);
        killed.turn();

        assertEquals(List.of("archive.started", "archive.available", "recording.report"), killed.types());
    }

    @Test
    void shouldTellAStandbyThatHasMissedTheStopThatTheReportIsWritten() {
        killed.recorder.mayContinue(recording, sender.member.connectionId(), 0);
        killed.recorder.close(recording, true);
        killed.turn();

        CompletionStage<RecordingPart> part = killed.recorder.part(recording.order().id(), 0);
        killed.turn();

        assertTrue(part.toCompletableFuture().join().reported());
    }

    @Test
    void shouldWriteNoSecondReportAfterAHangUnlessTheFirstLacksAConnection() throws IOException {
        TestRecorder other = new TestRecorder(Files.createDirectory(temporary.resolve("other")));
        other.recorder.collectFrom(id -> CompletableFuture
                .completedStage(new OtherParts(Set.of(new NodeLife("node@3.example", 1)), List.of())));
        other.recorder.elsewhere(recording, new RecordedElsewhere(sender.member, new NodeLife("node@1.example", 1), 0));
        other.recorder.close(recording, true);
        other.turn();
        CompletionStage<RecordingPart> reported = other.recorder.part(recording.order().id(), 0);
        other.turn();
        killed.recorder.collectFrom(id -> reported.thenApply(part -> new OtherParts(Set.of(), List.of(part))));

        killed.recorder.close(recording, true);
        killed.turn();
        assertEquals(List.of("archive.started", "archive.available"), killed.types());

        killed.recorder.begin(recording, killed.sender(Codec.OPUS).member, 0);
        killed.turn();
        killed.pass(1_000);
        killed.recorder.close(recording, true);
        killed.turn();
        assertEquals("recording.report", killed.types().get(killed.types().size() - 1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldWriteTheReportUnlessAStandbyHasContinued(boolean continued) throws IOException {
        ConnectionId id = sender.member.connectionId();
        ConnectionId migrated = killed.sender(Codec.OPUS).member.connectionId();
        killed.recorder.mayContinue(recording, id, 2);
        killed.recorder.mayContinue(recording, migrated, 0);
        killed.recorder.left(recording, migrated);
        killed.turn();
        TestRecorder next = new TestRecorder(copy("standby"));
        CompletableFuture<Set<ConnectionId>> survivors = new CompletableFuture<>();
        next.recorder.findSurvivorsBy(epochs -> {
            assertEquals(Map.of(id, 2), epochs);
            return survivors;
        });
        next.recorder.finishLeft();
        next.turn();
        assertEquals(List.of("archive.available"), next.types());

        survivors.complete(continued ? Set.of(id) : Set.of());
        next.turn();
        assertEquals(!continued, next.types().contains("recording.report"));
        assertEquals(List.of(), TestRecorder.files(next.directory.resolve(".unfinished")));
    }

    @Test
    void shouldWriteTheReportWhenOtherNodesHaveLeftAgain() throws IOException {
        killed.recorder.shared(recording, true);
        killed.recorder.shared(recording, false);
        killed.turn();

        assertEquals(List.of("archive.available", "recording.report"), startAgain(copy("alone")).types());
    }

    @Test
    void shouldNameInItsReportWhomOtherNodesHadRecorded() throws IOException {
        Member elsewhere = killed.sender(Codec.OPUS).member;
        killed.recorder.elsewhere(recording, new RecordedElsewhere(elsewhere, new NodeLife("node@2.example", 1), 0));
        killed.turn();

        JsonNode report = startAgain(copy("last")).event("recording.report");

        assertEquals(List.of(sender.id()), report.path("archives").findValuesAsText("connection_id"));
        assertEquals(List.of(elsewhere.connectionId().value()),
                report.path("failed_archives").findValuesAsText("connection_id"));
    }

    @Test
    void shouldWriteTheReportThatItOwedWhenItStopped() {
        killed.recorder.shared(recording, true);
        killed.recorder.collectFrom(id -> new CompletableFuture<>()); // a node is silent
        killed.recorder.close(recording, true);
        killed.turn();
        killed.recorder.close();
        killed.turn();
        assertEquals(List.of("archive.started", "archive.available"), killed.types());

        assertEquals(List.of("recording.report"), startAgain(killed.directory).types());
    }

    @Test
    void shouldWriteTheReportAfterACrashBetweenTheStopAndTheLastFile() throws IOException {
        killed.recorder.shared(recording, true);
        killed.recorder.mayContinue(recording, sender.member.connectionId(), 0);
        killed.turn();
        killed.finishes = false;
        killed.recorder.left(recording, sender.member.connectionId());
        killed.recorder.close(recording, true);
        killed.turn();
        killed.finishNext(); // the leave, which was queued before the stop

        assertEquals(List.of("archive.available", "recording.report"), startAgain(copy("stopped")).types());
    }

    /** Whoever uploads recordings takes them away at once. */
    @Test
    void shouldReportWhatWasWholeAndIsGoneMeanwhile() throws IOException {
        killed.recorder.end(sender.member.connectionId());
        killed.turn();
        Path directory = copy("uploaded");
        for (String file : List.of("archive-" + sender.id() + ".json",
                "archive-" + sender.id() + "." + format.text())) {
            Files.delete(directory.resolve(recording.order().id().value()).resolve(file));
        }

        TestRecorder next = startAgain(directory);

        assertEquals(List.of("recording.report"), next.types());
        assertEquals(List.of(sender.id()),
                next.event("recording.report").path("archives").findValuesAsText("connection_id"));
    }

    @Test
    void shouldNotTouchWhatIsNotOurs() throws IOException {
        Path work = work(left);
        List<Path> foreign = List.of(left.resolve("notes.txt"), left.resolve(".unfinished/film.webm"),
                work.resolveSibling("backup").resolve("archive-x.json"), work.resolve("archive-mine.json"),
                work.resolve("film.webm"), left.resolve("unfinished-archive.webm"));
        for (Path file : foreign) {
            Files.createDirectories(file.getParent());
            Files.writeString(file, "mine");
        }

        TestRecorder next = startAgain(left);

        assertEquals(List.of("archive.available", "recording.report"), next.types());
        for (Path file : foreign) {
            assertEquals("mine", Files.readString(file));
        }
    }

    @Test
    void shouldLiveWithDamagedFiles() throws IOException {
        Path work = work(left);
        byte[] garbage = {(byte) 0xFF, 0, 1, (byte) 0xC3, 7};
        ConnectionId other = ConnectionId.random(killed.random, 1);
        Files.write(work.resolve("archive-" + other + ".json"), garbage);
        Files.write(work.resolve("archive-" + other + "." + format.text()), garbage);
        Files.write(work.resolve("split-archive-" + sender.id() + "_0001.json"), garbage);
        Files.write(work.resolve("archive-" + sender.id() + "." + format.text()), garbage);
        Files.write(Files.createDirectory(work.resolveSibling(killed.recording(0, false, format).order().id().value()))
                .resolve("recording.jsonl"), garbage);

        TestRecorder next = startAgain(left);

        assertEquals(List.of("archive.failed", "recording.report"), next.types());
        assertEquals(List.of(sender.id()),
                next.event("recording.report").path("failed_archives").findValuesAsText("connection_id"));
    }

    @Test
    @Tag("slow")
    void shouldRecordWhileItFinishesAThousandFiles() throws IOException {
        Path work = work(left);
        String name = "archive-" + sender.id();
        for (int i = 1; i < 1_000; i++) {
            String id = ConnectionId.random(killed.random, 1).value();
            Files.copy(work.resolve(name + "." + format.text()), work.resolve("archive-" + id + "." + format.text()));
            Files.writeString(work.resolve("archive-" + id + ".json"),
                    Files.readString(work.resolve(name + ".json")).replace(sender.id(), id));
        }
        TestRecorder next = new TestRecorder(left);
        next.recorder.finishLeft();
        next.finishes = false;
        next.finishNext();
        TestSender newcomer = next.sender(Codec.OPUS);
        next.recorder.begin(next.recording(0, false, format), newcomer.member, 0);
        next.pass(2_000);
        next.recorder.end(newcomer.member.connectionId());
        next.turn();

        for (int i = 0; i < 5; i++) {
            next.finishNext();
        }
        assertTrue(next.types().contains("archive.started"));
        assertTrue(next.told.stream().filter(report -> report.type().equals("archive.available"))
                .anyMatch(report -> report.data().toString().contains(newcomer.id())));
        assertFalse(next.types().contains("recording.report"));

        next.finishes = true;
        next.turn();
        assertEquals(1_000, next.event("recording.report").path("archives").size());
    }
}

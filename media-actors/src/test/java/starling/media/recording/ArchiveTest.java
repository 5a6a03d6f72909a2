package starling.media.recording;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.media.recording.RecordedMedia.AUDIO;
import static starling.media.recording.RecordedMedia.VIDEO;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.member.RecordingFormat;
import starling.media.channel.NodeLife;
import starling.media.channel.OtherParts;
import starling.media.channel.RecordedElsewhere;
import starling.media.channel.Recording;
import starling.media.channel.RecordingPart;

/** Which files a connection leaves, what is in them, and what is told of them. */
@ParameterizedClass
@EnumSource(RecordingFormat.class)
class ArchiveTest {
    private static final NodeLife OTHER_NODE = new NodeLife("node@2.example", 1);

    @Parameter
    private RecordingFormat format;
    @TempDir
    private Path directory;
    private TestRecorder node;
    private Recording recording;

    @BeforeEach
    void start() {
        node = new TestRecorder(directory);
    }

    private TestSender record(int splitSeconds, boolean splitOnly, Codec... codecs) {
        recording = node.recording(splitSeconds, splitOnly, format);
        return join(codecs);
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

    private Path file(String name) {
        return node.place(recording).resolve(name);
    }

    private RecordedMedia media(String name) throws IOException {
        return RecordedMedia.read(file(name + "." + format.text()));
    }

    private RecordedMedia whole(TestSender sender) throws IOException {
        return media("archive-" + sender.id());
    }

    /** MP4 has no gaps: its first picture is there from the beginning, and it lasts until its last sound is over. */
    private int byFormat(int webm, int mp4) {
        return format == RecordingFormat.WEBM ? webm : mp4;
    }

    private JsonNode json(String name) throws IOException {
        return TestRecorder.json(file(name + ".json"));
    }

    @Test
    void shouldWriteOneFileOfTheWhole() throws IOException {
        TestSender sender = record(0, false, Codec.OPUS, Codec.VP8);
        node.pass(10_000);

        close();

        assertEquals(List.of("archive-" + sender.id() + ".json", "archive-" + sender.id() + "." + format.text(),
                "report-" + recording.order().id() + ".json"), TestRecorder.files(node.place(recording)));
        assertEquals(List.of("archive.started", "archive.available", "recording.report"), node.types());
        RecordedMedia media = whole(sender);
        assertEquals(500, media.times(AUDIO).length);
        assertEquals(100, media.times(VIDEO).length);
        assertEquals(20, media.gapMs(AUDIO));
        assertEquals(byFormat(100, 200), media.gapMs(VIDEO));
        assertTrue(sender.closed);
    }

    @Test
    void shouldTellInTheMetadataWhatTheFileIs() throws IOException {
        recording = node.recording(0, false, format);
        node.pass(3_700);
        TestSender sender = join(Codec.OPUS, Codec.VP8);
        node.pass(10_000);

        close();

        JsonNode json = json("archive-" + sender.id());
        String file = file("archive-" + sender.id()).toString();
        assertEquals(TestRecorder
                .json("""
                        {"recording_id": "%s", "channel_id": "room", "session_id": "%s", "client_id": "client",
                         "bundle_id": "bundle", "connection_id": "%s", "name": "client", "label": "label", "node_name": "node@1.example",
                         "audio": true, "audio_codec_type": "OPUS", "video": true, "video_codec_type": "VP8",
                         "video_bit_rate": 500, "created_at": 1767323050,
                         "start_time": 1767323053, "start_time_offset": 3, "start_timestamp": "2026-01-02T03:04:13.250000Z",
                         "stop_time": 1767323063, "stop_time_offset": 13, "stop_timestamp": "2026-01-02T03:04:23.%7$s000Z",
                         "format": "%6$s", "size": %s, "file_path": "%s.%6$s", "filename": "archive-%3$s.%6$s",
                         "metadata_file_path": "%5$s.json", "metadata_filename": "archive-%3$s.json",
                         "stats": {"total_received_bytes": 14700, "total_unrecorded_packets": 0, "total_unrecorded_pictures": 0}}
                        """
                        .formatted(recording.order().id(), recording.order().session(), sender.id(), json.path("size"),
                                file, format.text(), 970)),
                json);
        assertEquals(((ObjectNode) json).without("name"), node.event("archive.available"), "programs know the form");
        assertEquals(700, whole(sender).firstMs(AUDIO), 20);
    }

    @Test
    void shouldListInTheReportWhatThereIs() throws IOException {
        TestSender first = record(0, false, Codec.OPUS, Codec.VP8);
        node.pass(2_000);
        TestSender second = join(Codec.OPUS);
        node.pass(1_000);
        node.recorder.end(first.member.connectionId());
        node.pass(1_500);
        TestSender elsewhere = node.sender(Codec.OPUS);

        node.recorder.elsewhere(recording, new RecordedElsewhere(elsewhere.member, OTHER_NODE, 0));
        node.recorder.close(recording, true);
        node.turn();

        JsonNode report = json("report-" + recording.order().id());
        assertEquals(List.of(first.id(), second.id()), report.path("archives").findValuesAsText("connection_id"));
        assertEquals("[0, 2]", report.path("archives").findValues("start_time_offset").toString());
        assertEquals("[3, 4]", report.path("archives").findValues("stop_time_offset").toString());
        assertEquals(List.of("archive-" + first.id() + ".json", "archive-" + second.id() + ".json"),
                report.path("archives").findValuesAsText("metadata_filename"));
        assertEquals(List.of(elsewhere.id()), report.path("failed_archives").findValuesAsText("connection_id"));
        assertEquals("{\"my\":1}", report.path("recording_metadata").toString());
        assertEquals("2026-01-02T03:04:14.750000Z", report.path("stop_timestamp").asText());
        assertEquals(3, report.findValues("name").size());
        assertEquals(List.of(), node.event("recording.report").findValues("name"), "programs know the form");
    }

    @Test
    void shouldListWhatOtherNodesHaveAndWhoseNodeIsSilent() throws IOException {
        TestSender here = record(0, false, Codec.OPUS);
        node.pass(1_000);
        List<TestSender> elsewhere = Stream.generate(() -> node.sender(Codec.OPUS)).limit(5).toList();
        NodeLife answers = new NodeLife("node@3.example", 1);
        node.recorder.collectFrom(id -> CompletableFuture.completedStage(new OtherParts(Set.of(answers),
                List.of(new RecordingPart(List.of(entry(elsewhere.get(0)), entry(elsewhere.get(3))),
                        List.of(entry(elsewhere.get(1))), true)))));

        elsewhere.forEach(sender -> node.recorder.elsewhere(recording,
                new RecordedElsewhere(sender.member, elsewhere.indexOf(sender) < 3 ? answers : OTHER_NODE, 0)));
        node.recorder.close(recording, true);
        node.turn();

        JsonNode report = json("report-" + recording.order().id());
        assertEquals(List.of(here.id(), elsewhere.get(0).id(), elsewhere.get(3).id()),
                report.path("archives").findValuesAsText("connection_id"), "the last one's node came back");
        assertEquals(
                "{\"node_name\":\"%s\",\"client_id\":\"client\",\"bundle_id\":\"bundle\",\"connection_id\":\"%s\",\"name\":\"client\"}"
                        .formatted(OTHER_NODE.node(), elsewhere.get(4).id()),
                report.at("/failed_archives/1").toString());
        assertEquals(List.of(elsewhere.get(1).id(), elsewhere.get(4).id()),
                report.path("failed_archives").findValuesAsText("connection_id"), "the third was left out by his node");
    }

    private static String entry(TestSender sender) {
        return "{\"connection_id\":\"" + sender.id() + "\"}";
    }

    @Test
    void shouldWriteSplitFilesAlone() throws IOException {
        TestSender sender = record(4, true, Codec.OPUS, Codec.VP8);
        node.pass(10_000);

        close();

        String part = "split-archive-" + sender.id() + "_000";
        assertEquals(List.of("report-" + recording.order().id() + ".json", part + "1.json", part + "1." + format.text(),
                part + "2.json", part + "2." + format.text(), part + "3.json", part + "3." + format.text(),
                "split-archive-end-" + sender.id() + ".json"), TestRecorder.files(node.place(recording)));
        assertEquals(List.of("archive.started", "split-archive.available", "split-archive.available",
                "split-archive.available", "split-archive.end", "recording.report"), node.types());
        assertEquals("0002", json(part + "2").path("split_index").asText());
        assertEquals("0003", json("split-archive-end-" + sender.id()).path("split_last_index").asText());
        JsonNode entry = json("report-" + recording.order().id()).path("archives").path(0);
        assertEquals("0003", entry.path("split_last_index").asText());
        assertTrue(entry.path("file_path").isMissingNode(), entry::toString);
    }

    /** The composition program puts split files together end to end. */
    @Test
    void shouldSplitWithoutAGapAtKeyFrames() throws IOException {
        TestSender sender = record(4, true, Codec.OPUS, Codec.VP8);
        node.pass(30_000);

        close();

        long endMs = 0;
        List<Long> pictures = new ArrayList<>();
        int last = json("split-archive-end-" + sender.id()).path("split_last_index").asInt();
        for (int i = 1; i <= last; i++) {
            String name = new Stay(sender.id(), 0).partName(i);
            RecordedMedia media = media(name);
            assertTrue(media.blocks().stream().filter(block -> block.track() == VIDEO).findFirst().get().keyFrame());
            assertEquals(endMs / 1_000, json(name).path("start_time_offset").asInt());
            for (long time : media.times(VIDEO)) {
                pictures.add(endMs + time);
            }
            endMs += Math.max(media.lastMs(AUDIO) + 20, media.lastMs(VIDEO));
            assertEquals(endMs / 1_000, json(name).path("stop_time_offset").asInt());
        }
        assertEquals(300, pictures.size());
        for (int i = byFormat(1, 2); i < pictures.size(); i++) {
            assertEquals(100, pictures.get(i) - pictures.get(i - 1), 20, "picture " + i);
        }
        assertEquals(8, last);
    }

    @Test
    void shouldWriteBothKindsOfFiles() throws IOException {
        TestSender sender = record(4, false, Codec.OPUS, Codec.VP8);
        node.pass(6_000);

        close();

        assertEquals(List.of("archive.started", "split-archive.available", "split-archive.available",
                "split-archive.end", "archive.available", "recording.report"), node.types());
        assertEquals(60, whole(sender).times(VIDEO).length);
        assertEquals(60, media("split-archive-" + sender.id() + "_0001").times(VIDEO).length
                + media("split-archive-" + sender.id() + "_0002").times(VIDEO).length);
        JsonNode entry = json("report-" + recording.order().id()).path("archives").path(0);
        assertEquals("0002", entry.path("split_last_index").asText());
        assertEquals("archive-" + sender.id() + "." + format.text(), entry.path("filename").asText());
    }

    @Test
    void shouldWaitForTheKeyFrameThatSplitsAndRequestItSeldom() throws IOException {
        TestSender sender = record(4, true, Codec.OPUS, Codec.VP8);
        node.pass(1_000);
        sender.makesKeyFrames = false;
        int requests = sender.keyFrameRequests;

        node.pass(62_000);
        assertEquals(List.of("archive.started"), node.types());
        assertEquals(requests + 3, sender.keyFrameRequests, "one to split, and one every 20 s");
        sender.makesKeyFrames = true;
        sender.requestKeyFrame();
        node.pass(2_000);
        close();

        RecordedMedia second = media("split-archive-" + sender.id() + "_0002");
        assertTrue(second.blocks().stream().filter(block -> block.track() == VIDEO).findFirst().get().keyFrame());
        assertEquals(650, media("split-archive-" + sender.id() + "_0001").times(VIDEO).length
                + second.times(VIDEO).length);
        if (format == RecordingFormat.MP4) {
            String boxes = Files.readString(file("split-archive-" + sender.id() + "_0001.mp4"), ISO_8859_1);
            assertTrue(boxes.lastIndexOf("moov") < boxes.indexOf("mdat"), "the index is in front");
        }
    }

    @Test
    void shouldSplitAfterAMinuteWithoutAKeyFrameAndCountTheLoss() throws IOException {
        TestSender sender = record(4, true, Codec.OPUS, Codec.VP8);
        node.pass(1_000);
        sender.makesKeyFrames = false;
        node.pass(64_000);
        close();

        RecordedMedia first = media("split-archive-" + sender.id() + "_0001");
        assertEquals(64_000, first.audioMs(), 20);
        assertEquals(650 - first.times(VIDEO).length, node.recorder.counts().lostPictures());
    }

    /** A file's time 0 must not be in the future, where the old node's clock may put the handover. */
    @ParameterizedTest
    @CsvSource({"-100, 10000, 10800", "40, 10000, 10900", "180, 11000, 10900", "260, 10000, 10000"})
    void shouldKeepAllAudioAfterAMigrationAndStateAWholeSecond(int aheadMs, int statedMs, int exactMs)
            throws IOException {
        recording = node.recording(0, false, format);
        Instant created = recording.order().created();
        node.pass(10_900);
        TestSender sender = node.sender(Codec.OPUS, Codec.VP8);
        node.recorder.resume(recording, sender.member, 1, created.plusMillis(10_900 + aheadMs));
        node.turn();
        node.pass(4_000);
        close();

        assertEquals(200, media("archive-" + sender.id() + "-move1").times(AUDIO).length);
        JsonNode json = node.event("archive.available");
        String stated = json.path("start_timestamp").asText();
        assertEquals(created.plusMillis(statedMs), Instant.parse(stated));
        assertEquals(statedMs / 1_000, json.path("start_time_offset").asInt());
        assertEquals(created.plusMillis(exactMs), Instant.parse(json.path("media_start_timestamp").asText(stated)));
    }

    @Test
    void shouldStateTheRealLengthDespiteAStaleHandover() {
        TestSender sender = record(0, false, Codec.OPUS, Codec.VP8);
        node.pass(23_000);

        node.recorder.movedAway(sender.member.connectionId(), recording.order().created().plusSeconds(3));
        node.turn();

        assertEquals(23, node.event("archive.available").path("stop_time_offset").asInt());
    }

    @Test
    void shouldSplitOnTimeAndKeepEveryFrameWhileAudioPauses() throws IOException {
        TestSender sender = record(5, false, Codec.OPUS, Codec.VP8);
        node.pass(1_000);
        sender.hasAudio = false;
        node.pass(20_000);

        close();

        List<Integer> frames = new ArrayList<>();
        for (int i = 1; i <= node.event("split-archive.end").path("split_last_index").asInt(); i++) {
            frames.add(media(new Stay(sender.id(), 0).partName(i)).times(VIDEO).length);
        }
        assertEquals(whole(sender).times(VIDEO).length, frames.stream().mapToInt(Integer::intValue).sum());
        assertEquals(List.of(52, 53, 53, 52), frames);
    }

    @Test
    void shouldSplitOnTimeWithoutVideoAndCountFramesBeforeAKeyFrame() throws IOException {
        TestSender sender = record(4, false, Codec.OPUS, Codec.VP8);
        node.pass(1_000);
        sender.hasVideo = false;
        sender.makesKeyFrames = false;
        node.pass(19_000);
        assertEquals("0003", node.event("split-archive.available").path("split_index").asText());

        sender.hasVideo = true;
        node.pass(700);
        sender.makesKeyFrames = true;
        sender.requestKeyFrame();
        node.pass(1_000);
        close();

        assertEquals(27, whole(sender).times(VIDEO).length);
        assertEquals(10, media("split-archive-" + sender.id() + "_0004").times(VIDEO).length);
        assertEquals(7, node.recorder.counts().lostPictures());
        assertEquals(7, node.event("split-archive.end").at("/stats/total_unrecorded_pictures").asInt());
        assertEquals(0, node.event("archive.available").at("/stats/total_unrecorded_pictures").asInt());
    }

    @Test
    void shouldAskForAKeyFrameEveryTwentySeconds() {
        TestSender sender = record(0, false, Codec.OPUS, Codec.VP8);
        node.pass(5_000);
        int requests = sender.keyFrameRequests;

        node.pass(60_000);

        assertEquals(3, sender.keyFrameRequests - requests);
    }

    @Test
    void shouldRecordWhoSendsOnlySound() throws IOException {
        TestSender sender = record(2, false, Codec.OPUS);
        node.pass(5_000);

        close();

        assertEquals(250, whole(sender).blocks().size());
        assertEquals(2_000, media("split-archive-" + sender.id() + "_0001").lastMs(AUDIO), 20);
        assertEquals(0, sender.keyFrameRequests);
    }

    @Test
    void shouldRecordH265OrSayThatItHasNoPlace() throws IOException {
        TestSender sender = record(0, false, Codec.OPUS, Codec.H265);
        sender.hasVideo = false;
        node.pass(100);
        sender.send(MediaKind.VIDEO, true, HexFormat.of().parseHex("60010003400180001a420101016000000300900000030000"
                + "03003fa00502016965959a000344018000042601af01"), node.nanos());
        node.pass(2_900);

        close();

        RecordedMedia media = whole(sender);
        assertEquals(150, media.times(AUDIO).length);
        assertEquals(byFormat(0, 1), media.times(VIDEO).length);
        assertEquals(format == RecordingFormat.MP4, sender.keyFrameRequests > 0);
        assertEquals(format == RecordingFormat.WEBM,
                node.event("archive.started").path("warning").asText().startsWith("H265 has no place in webm"));
    }

    /** The frame after the key frame is a leading one of an open GOP, which cannot be decoded. */
    @Test
    void shouldRecordBFramesAtTheirPresentationTimes() throws IOException {
        TestSender sender = record(0, false, Codec.H264);
        sender.hasAudio = false;
        sender.hasVideo = false;
        node.pass(500);
        sender.send(MediaKind.VIDEO, true, HexFormat.of().parseHex("78000b6764001eacd940a02ff970000268ce0003658801"),
                node.nanos());
        for (int aheadMs : new int[]{-80, 40, -80, -80, 40, -80, -80}) {
            node.pass(40);
            sender.skip(aheadMs);
            sender.send(MediaKind.VIDEO, false, new byte[]{0x41, (byte) 0xE0}, node.nanos());
            sender.skip(-aheadMs);
        }

        close();

        assertEquals(List.of((long) byFormat(500, 0), 540L, 580L, 620L, 660L, 700L, 740L),
                Arrays.stream(whole(sender).times(VIDEO)).sorted().boxed().toList());
    }

    @Test
    void shouldLeaveAGapWhereNothingIsSent() throws IOException {
        TestSender sender = record(0, false, Codec.OPUS, Codec.VP8);
        node.pass(3_000);
        sender.hasAudio = false;
        sender.hasVideo = false;
        node.pass(8_000);
        sender.hasAudio = true;
        sender.hasVideo = true;
        node.pass(3_000);

        close();

        assertEquals(8_020, whole(sender).gapMs(AUDIO), 1);
        assertEquals(8_100, whole(sender).gapMs(VIDEO), 1);
        assertEquals(14, json("archive-" + sender.id()).path("stop_time_offset").asInt(), 1);
    }

    @Test
    void shouldKeepPlacesInTimeWhenNothingIsSentWhereItIsSplit() throws IOException {
        TestSender sender = record(4, true, Codec.OPUS);
        node.pass(3_000);
        sender.hasAudio = false;
        node.pass(20_000);
        sender.hasAudio = true;
        node.pass(5_000);

        close();

        String second = "split-archive-" + sender.id() + "_0002";
        assertEquals(20_000, media(second).firstMs(AUDIO), 1);
        assertEquals(4_000, media(second).lastMs(AUDIO) - media(second).firstMs(AUDIO), 20);
        assertEquals("0003", json("split-archive-end-" + sender.id()).path("split_last_index").asText());
    }

    @Test
    void shouldTakePicturesThatBeginLater() throws IOException {
        TestSender sender = record(0, false, Codec.OPUS, Codec.VP8);
        sender.hasVideo = false;
        node.pass(7_000);
        sender.hasVideo = true;
        node.pass(3_000);

        close();

        assertEquals(500, whole(sender).times(AUDIO).length);
        assertEquals(byFormat(7_100, 0), whole(sender).firstMs(VIDEO), 20);
    }

    @Test
    void shouldFillTheTimeBeforeALateMicrophone() throws IOException {
        TestSender sender = record(0, false, Codec.OPUS, Codec.VP8);
        sender.hasAudio = false;
        node.pass(9_000);
        sender.hasAudio = true;
        node.pass(1_000);

        close();

        Path file = Path.of(json("archive-" + sender.id()).path("file_path").asText());
        String bytes = HexFormat.of().formatHex(Files.readAllBytes(file));
        assertEquals(9_020, whole(sender).firstMs(AUDIO));
        assertEquals(9_020 / 20, bytes.split("fcfffe").length - 1, "packets of silence");
    }

    @Test
    void shouldGoOnWhenTheSenderBeginsAnew() throws IOException {
        TestSender sender = record(0, false, Codec.OPUS, Codec.VP8);
        node.pass(5_010);
        sender.restart();
        node.pass(5_000);

        close();

        RecordedMedia media = whole(sender);
        assertEquals(501, media.times(AUDIO).length, 1);
        assertEquals(100, media.times(VIDEO).length, 1);
        assertEquals(20, media.gapMs(AUDIO), 1);
        assertEquals(byFormat(100, 200), media.gapMs(VIDEO), 1);
    }

    @Test
    void shouldTellOfWhoSendsNothing() {
        TestSender sender = record(0, false, Codec.OPUS, Codec.VP8);
        sender.hasAudio = false;
        sender.hasVideo = false;
        node.pass(5_000);

        close();

        assertEquals(List.of("archive.started", "archive.failed", "recording.report"), node.types());
        assertEquals(List.of(sender.id()),
                node.event("recording.report").path("failed_archives").findValuesAsText("connection_id"));
        assertEquals(List.of("report-" + recording.order().id() + ".json"),
                TestRecorder.files(node.place(recording)));
    }
}

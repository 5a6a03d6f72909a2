package starling.media.recording;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import starling.core.media.Codec;
import starling.core.member.RecordingFormat;
import starling.media.channel.Recording;

/** One recorded sender that can migrate between two nodes, which share a disk. */
final class RecordedCall {
    final TestSender sender;
    private final Recording recording;
    private final List<TestRecorder> nodes;
    /** By the start of a node's first file: how long before the handover that is. */
    private final Map<Long, Long> overlapsMs = new HashMap<>();
    private int moves;

    /** @param startMs and {@code stopMs} count from the recording's begin, by the metadata */
    record File(String name, long startMs, long stopMs, int startOffset, int stopOffset, long overlapMs,
            RecordedMedia media) {}

    RecordedCall(Path directory, RecordingFormat format, int splitSeconds, boolean splitOnly, Codec... codecs) {
        this(directory, format, splitSeconds, splitOnly, Duration.ZERO, codecs);
    }

    RecordedCall(Path directory, RecordingFormat format, int splitSeconds, boolean splitOnly, Duration videoWait,
            Codec... codecs) {
        nodes = List.of(new TestRecorder(directory), new TestRecorder(directory));
        nodes.forEach(node -> node.recorder.waitForPausedVideo(videoWait));
        recording = node().recording(splitSeconds, splitOnly, format);
        sender = node().sender(codecs);
        node().recorder.begin(recording, sender.member, 0);
        node().turn();
    }

    private TestRecorder node() {
        return nodes.get(moves % 2);
    }

    private Instant now() {
        return TestRecorder.BEGIN.plusNanos(node().nanos());
    }

    long millis() {
        return millis(now());
    }

    private long millis(Instant at) {
        return Duration.between(recording.order().created(), at).toMillis();
    }

    void pass(int millis) {
        nodes.forEach(node -> node.pass(millis));
    }

    void pause(boolean audio, boolean video, int millis) {
        sender.hasAudio = !audio;
        sender.hasVideo = !video;
        pass(millis);
        sender.hasAudio = true;
        sender.hasVideo = true;
    }

    /**
     * @param freezeMs how long the old node still gets media after it has named the handover
     * @param gapMs how long neither node gets media
     */
    void migrate(int freezeMs, int gapMs) {
        Instant handover = recording.handoverAfter(now());
        pass(freezeMs);
        sender.close();
        pass(gapMs);
        node().recorder.movedAway(sender.member.connectionId(), handover);
        node().turn();
        node().leaves(sender);
        moves++;
        overlapsMs.put(millis(), Math.max(0, millis(handover) - millis()));
        node().recorder.resume(recording, node().arrives(sender).member, moves, handover);
        node().turn();
    }

    /** Returns the recording's directory. */
    Path stop() {
        for (TestRecorder node : nodes) {
            node.recorder.close(recording, node == node());
            node.turn();
        }
        return node().place(recording);
    }

    long lostFrames() {
        return nodes.stream().mapToLong(node -> node.recorder.counts().lostPictures()).sum();
    }

    /** The media files whose names begin so, in the order of their time. */
    List<File> files(String prefix) throws IOException {
        List<File> files = new ArrayList<>();
        Path place = node().place(recording);
        for (String name : TestRecorder.files(place)) {
            if (name.startsWith(prefix + sender.id()) && name.endsWith(".json")) {
                JsonNode json = TestRecorder.json(place.resolve(name));
                String stated = json.path("start_timestamp").asText();
                long startMs = millis(Instant.parse(json.path("media_start_timestamp").asText(stated)));
                files.add(new File(name, startMs,
                        millis(Instant.parse(json.path("stop_timestamp").asText())),
                        json.path("start_time_offset").asInt(), json.path("stop_time_offset").asInt(),
                        overlapsMs.getOrDefault(startMs, 0L),
                        RecordedMedia.read(place.resolve(json.path("filename").asText()))));
            }
        }
        files.sort(Comparator.comparingLong(File::startMs));
        return files;
    }
}

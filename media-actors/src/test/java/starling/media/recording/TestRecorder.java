package starling.media.recording;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.RecordingId;
import starling.core.id.SessionId;
import starling.core.json.JsonText;
import starling.core.media.Codec;
import starling.core.member.RecordingFormat;
import starling.core.member.RecordingOrder;
import starling.core.member.RecordingTerms;
import starling.media.channel.Recording;
import starling.media.port.ChannelReport;
import starling.media.port.Clocks;
import starling.media.port.NodeEvents;

/** A recorder in virtual time, whose threads' turns the test takes, and those who send. */
final class TestRecorder {
    static final Instant BEGIN = Instant.parse("2026-01-02T03:04:05.250Z");
    static final String CHANNEL = "room";

    final Random random = new Random(1);
    final Path directory;
    final Recorder recorder;
    final List<ChannelReport.Recorded> told = new ArrayList<>();
    /** Hears each event as it is told. */
    Consumer<String> onEvent = type -> {};
    /** Whether the thread that finishes files has time. */
    boolean finishes = true;
    private final Map<ConnectionId, TestSender> senders = new LinkedHashMap<>();
    private final Tasks finishing = new Tasks();
    private volatile long nanos = 5_000_000_000L;

    TestRecorder(Path directory) {
        this(directory, QuickFile::new, new RecordingMemory(new TapPages(100), 1 << 30));
    }

    TestRecorder(Path directory, WorkFile.Disk disk, RecordingMemory memory) {
        this.directory = directory;
        NodeEvents events = new NodeEvents() {
            @Override
            public void reported(ChannelReport report) {
                told.add((ChannelReport.Recorded) report);
                onEvent.accept(((ChannelReport.Recorded) report).type());
            }
        };
        Clocks clocks = new Clocks(() -> nanos, () -> BEGIN.plusNanos(nanos));
        recorder = new Recorder(directory, new ArchiveMetadata.NodeLabel("label", "node@1.example"),
                (connection, taps) -> Optional.ofNullable(senders.get(connection)).map(sender -> {
                    sender.tap = taps.apply(0);
                    return sender;
                }), new RecordingNews(events, clocks), memory, disk, finishing);
    }

    /** Nobody waits until the disk has it. */
    static class QuickFile extends WorkFile {
        QuickFile(Path path, StandardOpenOption how) throws IOException {
            super(path, how);
        }

        @Override
        public void sync() {}
    }

    private static final class Tasks extends AbstractExecutorService {
        private final Queue<Runnable> waiting = new ArrayDeque<>();

        @Override
        public void execute(Runnable task) {
            waiting.add(task);
        }

        @Override
        public void shutdown() {}

        @Override
        public List<Runnable> shutdownNow() {
            return List.of();
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return false;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return true;
        }
    }

    /** A recording that begins now. */
    Recording recording(int splitSeconds, boolean splitOnly) {
        return recording(splitSeconds, splitOnly, RecordingFormat.WEBM);
    }

    Recording recording(int splitSeconds, boolean splitOnly, RecordingFormat format) {
        RecordingTerms terms = new RecordingTerms(0, splitSeconds, splitOnly,
                JsonText.parse("{\"my\":1}").orElseThrow(), format);
        return new Recording(new ChannelId(CHANNEL), new RecordingOrder(RecordingId.random(random),
                SessionId.random(random), BEGIN.plusNanos(nanos), terms));
    }

    TestSender sender(Codec... codecs) {
        TestSender sender = new TestSender(random, CHANNEL, codecs);
        senders.put(sender.member.connectionId(), sender);
        return sender;
    }

    /** Somebody who comes from another node, or back. */
    TestSender arrives(TestSender sender) {
        sender.closed = false;
        sender.tap = null;
        sender.requestKeyFrame(); // as a loop does for a new tap
        senders.put(sender.member.connectionId(), sender);
        return sender;
    }

    void leaves(TestSender sender) {
        senders.remove(sender.member.connectionId());
    }

    long nanos() {
        return nanos;
    }

    /** Everybody sends, and the recorder writes. */
    void pass(int millis) {
        for (int i = 0; i < millis; i += TestSender.STEP_MS) {
            nanos += TestSender.STEP_MS * 1_000_000L;
            senders.values().forEach(sender -> sender.send(nanos));
            turn();
        }
    }

    /** Time goes by, and nobody sends. */
    void skip(int millis) {
        nanos += millis * 1_000_000L;
        senders.values().forEach(sender -> sender.skip(millis));
    }

    /** Time goes by, and nobody takes a turn. */
    void send(int millis) {
        for (int i = 0; i < millis; i += TestSender.STEP_MS) {
            nanos += TestSender.STEP_MS * 1_000_000L;
            senders.values().forEach(sender -> sender.send(nanos));
        }
    }

    void turn() {
        recorder.turn();
        while (finishes && finishNext()) {
            // until there is nothing more
        }
    }

    /** One task of the thread that finishes files; false: there is none. */
    boolean finishNext() {
        Runnable task = finishing.waiting.poll();
        if (task != null) {
            task.run();
        }
        return task != null;
    }

    List<String> types() {
        return told.stream().map(ChannelReport.Recorded::type).toList();
    }

    /** The last event of this kind. */
    JsonNode event(String type) {
        return told.stream().filter(report -> report.type().equals(type)).reduce((first, last) -> last)
                .orElseThrow(() -> new AssertionError(type + " is not in " + types())).data().tree();
    }

    Path place(Recording recording) {
        return directory.resolve(recording.order().id().value());
    }

    /** The names of all files there are below it, as paths from there. */
    static List<String> files(Path directory) {
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile).map(file -> directory.relativize(file).toString()).sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static JsonNode json(Path file) throws IOException {
        return json(Files.readString(file));
    }

    static JsonNode json(String text) {
        return JsonText.parse(text).orElseThrow().tree();
    }
}

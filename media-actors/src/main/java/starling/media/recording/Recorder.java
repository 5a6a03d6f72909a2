package starling.media.recording;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.buffer.PacketBuffer;
import starling.core.id.ConnectionId;
import starling.core.id.RecordingId;
import starling.core.media.MediaKind;
import starling.core.member.Member;
import starling.media.channel.OtherParts;
import starling.media.channel.RecordedElsewhere;
import starling.media.channel.Recording;
import starling.media.channel.RecordingPart;
import starling.media.engine.MediaNode;
import starling.media.engine.MediaTap;
import starling.media.engine.Tapping;
import starling.media.move.SurvivorSearch;
import starling.media.port.Clocks;
import starling.media.port.NodeEvents;
import starling.media.port.RecorderPort;
import starling.media.port.RecordingCounts;
import starling.media.port.Threads;

/**
 * Records the members of this node's channels. One thread of its own takes what the loops' taps have copied and writes it: while a disk
 * stands still, packets wait in {@link TapQueue}s, and no loop waits for anything. Another one finishes files, which may take long.
 */
public final class Recorder implements RecorderPort, TapQueue.Reader, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Recorder.class);
    /** Loops wake nobody for a packet: the thread looks by itself. */
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long CLOSE_MILLIS = 10_000;
    /** By then the channel's other nodes have heard of a recording. */
    private static final Duration ANNOUNCED = Duration.ofSeconds(5);

    /** {@link MediaNode#tap}. */
    interface Taps {
        Optional<Tapping> tap(ConnectionId connection, IntFunction<MediaTap> taps);
    }

    /** A recording with members here. */
    private record Here(NodeRecording files, RecordingClock clock) {}

    /** One member who is recorded. */
    private record Recorded(ConnectionId connection, Here part, Archive archive, Tapping tapping) {
        boolean isOf(Recording recording, ConnectionId of) {
            return connection.equals(of) && part.files().recording.order().id().equals(recording.order().id());
        }
    }

    private final ArchiveMetadata.NodeLabel label;
    private final Taps media;
    private final RecordingNews news;
    private final Clocks clocks;
    private final RecordingMemory memory;
    private final ExecutorService finishing;
    private final WorkDirectory work;
    private final LeftRecordings left;
    private final Map<Integer, TapQueue> queues = new HashMap<>();
    private final Queue<Runnable> orders = new ConcurrentLinkedQueue<>();
    private final Map<Integer, Recorded> byTap = new HashMap<>();
    private final Map<RecordingId, Here> recordings = new HashMap<>();
    /** Recordings that no other node takes part in, so that their report is this node's to write. */
    private final Set<RecordingId> unshared = new HashSet<>();
    /** Counted down by the finishing thread, after the files are there. */
    private final AtomicInteger unfinished = new AtomicInteger();
    private final ClosedRecordings closed = new ClosedRecordings();
    private final ArchiveNotices notices = new ArchiveNotices();
    private final ScheduledThreadPoolExecutor thread;
    /** Whether {@link #step} is about to run. It starts as true, so that nothing runs before {@link #launch}. */
    private final AtomicBoolean awake = new AtomicBoolean(true);
    private @Nullable Future<?> nextStep;
    private volatile Function<RecordingId, CompletionStage<OtherParts>> others = id -> CompletableFuture
            .completedStage(OtherParts.NONE);
    private volatile SurvivorSearch survivors = SurvivorSearch.NONE;
    private volatile LostRecordingCheck lost = LostRecordingCheck.NONE;
    private Duration splitVideoWait = Duration.ZERO;
    private int taps;

    /** @param finishing of one thread */
    Recorder(Path directory, ArchiveMetadata.NodeLabel label, Taps media, RecordingNews news, RecordingMemory memory,
            WorkFile.Disk disk, ExecutorService finishing) {
        this.label = label;
        this.media = media;
        this.news = news;
        this.clocks = news.clocks();
        this.memory = memory;
        this.finishing = finishing;
        this.work = WorkDirectory.of(directory, disk);
        this.left = new LeftRecordings(work, news, finishing, closed::add, epochs -> survivors.among(epochs),
                this::isLost);
        this.thread = clocks.timers().thread(Threads.daemon("recorder"));
        thread.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    }

    /**
     * Begins its threads, which sleep as long as nothing is recorded, and finishes what a process that died has left behind.
     *
     * @param directory gets a directory for each recording
     * @param label the node's, for people
     */
    public static Recorder start(Path directory, String label, String nodeName, MediaNode media, NodeEvents events,
            Clocks clocks, SurvivorSearch survivors, LostRecordingCheck lost, Duration splitVideoWait) {
        Recorder recorder = new Recorder(directory, new ArchiveMetadata.NodeLabel(label, nodeName), media::tap,
                new RecordingNews(events, clocks), RecordingMemory.ofHeap(Runtime.getRuntime().maxMemory()),
                WorkFile::new, finishingThread(clocks));
        recorder.findSurvivorsBy(survivors);
        recorder.findLostRecordingsBy(lost);
        recorder.waitForPausedVideo(splitVideoWait);
        recorder.launch();
        return recorder;
    }

    /** The thread exists only while there is work. After its shutdown it drops further tasks. */
    static ExecutorService finishingThread(Clocks clocks) {
        ScheduledThreadPoolExecutor files = clocks.timers().thread(Threads.daemon("recorder-files"));
        files.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        files.setKeepAliveTime(10, TimeUnit.SECONDS);
        files.allowCoreThreadTimeOut(true);
        return files;
    }

    void findSurvivorsBy(SurvivorSearch search) {
        survivors = search;
    }

    void findLostRecordingsBy(LostRecordingCheck check) {
        lost = check;
    }

    /** The check asks only other nodes. This one may run it too, if it shares its disk with the node that crashed. */
    private CompletionStage<Boolean> isLost(Recording recording) {
        return lost.isLost(recording).thenCompose(unknown -> unknown
                ? CompletableFuture.supplyAsync(() -> !recordings.containsKey(recording.order().id()), this::order)
                : CompletableFuture.completedStage(false));
    }

    /** Call it before {@link #launch}. */
    void waitForPausedVideo(Duration longest) {
        splitVideoWait = longest;
    }

    void launch() {
        finishLeft();
        thread.execute(this::step);
    }

    /** What processes that died have left behind; meanwhile everything else goes on. */
    void finishLeft() {
        finishing.execute(left::look);
    }

    /** Any thread. */
    public RecordingCounts counts() {
        return memory.counts(unfinished.get() + (left.isWorking() ? 1 : 0), news.stranded().get());
    }

    /** Reports are written together with what these nodes have to say. */
    public void collectFrom(Function<RecordingId, CompletionStage<OtherParts>> nodes) {
        others = nodes;
    }

    /** What is done here is told to these nodes where connections move; see {@link #heard}. */
    public void handOverTo(BiFunction<RecordingId, RecordingPart, CompletionStage<?>> nodes) {
        notices.to(nodes);
    }

    /** Completes when the others know of the files of all who have moved away by now, or are not going to. */
    public CompletionStage<Boolean> handedOver() {
        CompletableFuture<Boolean> told = new CompletableFuture<>();
        order(() -> finishing.execute(() -> notices.done().thenAccept(told::complete)));
        return told;
    }

    @Override
    public void begin(Recording recording, Member member, int moves) {
        resume(recording, member, moves, null);
    }

    @Override
    public void resume(Recording recording, Member member, int moves, @Nullable Instant handover) {
        order(() -> beginHere(recording, member, moves, handover));
    }

    @Override
    public void end(ConnectionId connection) {
        order(() -> tapsOf(connection).forEach(this::endHere));
    }

    @Override
    public void movedAway(ConnectionId connection, @Nullable Instant handover) {
        order(() -> tapsOf(connection).forEach(tap -> {
            NodeRecording files = endHere(tap, true, handover).files();
            finishing.execute(() -> notices.tell(files.recording.order().id(), files.afterMove()));
        }));
    }

    private List<Integer> tapsOf(ConnectionId connection) {
        return byTap.entrySet().stream().filter(each -> each.getValue().connection().equals(connection))
                .map(Map.Entry::getKey).toList();
    }

    @Override
    public void heard(RecordingId recording, RecordingPart told) {
        order(() -> {
            Here part = recordings.get(recording);
            if (part != null) {
                finishing.execute(() -> part.files().heard(told));
            }
        });
    }

    @Override
    public void shared(Recording recording, boolean others) {
        order(() -> {
            Here part = recordings.get(recording.order().id());
            if (part != null) {
                finishing.execute(() -> part.files().shared(others));
                owesReport(recording, !others);
            }
        });
    }

    @Override
    public void mayContinue(Recording recording, ConnectionId connection, int epoch) {
        order(() -> {
            Here part = part(recording);
            finishing.execute(() -> part.files().mayContinue(connection, epoch));
        });
    }

    @Override
    public void left(Recording recording, ConnectionId connection) {
        order(() -> Optional.ofNullable(recordings.get(recording.order().id()))
                .ifPresent(part -> finishing.execute(() -> part.files().left(connection))));
    }

    private void owesReport(Recording recording, boolean owes) {
        if (owes && unshared.add(recording.order().id())) {
            unfinished.incrementAndGet();
        } else if (!owes && unshared.remove(recording.order().id())) {
            finishing.execute(unfinished::decrementAndGet);
        }
    }

    @Override
    public void elsewhere(Recording recording, RecordedElsewhere who) {
        order(() -> {
            Here part = part(recording);
            finishing.execute(() -> part.files().elsewhere(who));
        });
    }

    @Override
    public void close(Recording recording, boolean reports) {
        order(() -> closeHere(recording, reports));
    }

    @Override
    public CompletionStage<RecordingPart> part(RecordingId recording, int from) {
        CompletableFuture<RecordingPart> reply = new CompletableFuture<>();
        order(() -> {
            Here open = recordings.get(recording);
            if (open != null) {
                closeHere(open.files().recording, false);
            }
            finishing.execute(() -> reply.complete(closed.part(recording, from)));
        });
        return reply;
    }

    private void order(Runnable order) {
        orders.add(order);
        if (awake.compareAndSet(false, true)) {
            thread.execute(this::step);
        }
    }

    /** Pauses also after a turn that had work: each turn looks at every tap, and packets can wait. */
    private void step() {
        awake.set(false);
        if (nextStep != null) {
            nextStep.cancel(false);
        }
        guard(this::turn);
        nextStep = byTap.isEmpty() ? null : thread.schedule(this::step, LOOK_NANOS, TimeUnit.NANOSECONDS);
    }

    /** Writes what has come, then does what was ordered, so that nothing is missing at an end. */
    void turn() {
        List<Runnable> due = new ArrayList<>();
        for (Runnable order = orders.poll(); order != null; order = orders.poll()) {
            due.add(order);
        }
        long nowNanos = clocks.nanos();
        queues.values().forEach(queue -> queue.drain(this));
        due.forEach(Recorder::guard);
        List.copyOf(byTap.keySet()).forEach(tap -> guard(() -> turn(tap, nowNanos)));
        memory.tell(nowNanos);
    }

    /** What goes wrong with one harms no other. */
    private static void guard(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            LOG.error("the recorder goes on after a defect; please report this", e);
        }
    }

    private void turn(int tap, long nowNanos) {
        Recorded recorded = byTap.get(tap);
        if (recorded.archive().turn(nowNanos)) {
            recorded.tapping().requestKeyFrame();
        }
        if (recorded.archive().hasFailed()) {
            endHere(tap);
        }
    }

    private void beginHere(Recording recording, Member member, int moves, @Nullable Instant handover) {
        ConnectionId connection = member.connectionId();
        if (byTap.values().stream().anyMatch(each -> each.isOf(recording, connection))) {
            return;
        }
        int tap = taps++;
        AtomicLong lostHere = new AtomicLong();
        Optional<Tapping> tapping = media.tap(connection, loop -> new QueuedTap(tap,
                queues.computeIfAbsent(loop, each -> new TapQueue(memory.pages)), lostHere, memory.packets));
        if (tapping.isEmpty()) {
            return; // it has just gone
        }
        long nowNanos = clocks.nanos();
        Here part = part(recording);
        RecordingClock clock = part.clock();
        long startNanos = clock.handoverNanos(handover, nowNanos).orElse(clock.secondOf(nowNanos));
        ObjectNode begun = ArchiveMetadata.begun(recording, member, moves, label,
                clock.instant(clock.secondOf(startNanos)),
                clock.instant(RecordingClock.timeZero(startNanos, nowNanos)));
        ArchiveEnding ending = new ArchiveEnding(part.files(), news, begun, member);
        if (begun.has(ArchiveMetadata.WARNING)) {
            ArchiveMetadata.about(LOG.atWarn(), begun).log("ARCHIVE-WITHOUT-VIDEO | connection_id={}: {}", connection,
                    begun.get(ArchiveMetadata.WARNING).asText());
        }
        TappedFrames frames = new TappedFrames(member, recording.order().terms().format(), lostHere);
        Archive archive = new Archive(part.files(), clock, begun, frames, memory, finishing, ending, splitVideoWait,
                startNanos,
                nowNanos);
        byTap.put(tap, new Recorded(connection, part, archive, tapping.get()));
        unfinished.incrementAndGet();
        news.tell(recording.channel(), "archive.started", begun, member);
    }

    private Here part(Recording recording) {
        return recordings.computeIfAbsent(recording.order().id(), id -> open(recording));
    }

    private Here open(Recording recording) {
        try {
            work.open();
        } catch (IOException e) {
            LOG.error("RECORDING-DIRECTORY | nothing can be recorded: {}", e.toString());
        }
        NodeRecording files = new NodeRecording(recording, work.place(recording.order().id()));
        files.open();
        RecordingId id = recording.order().id();
        clocks.timers().after(ANNOUNCED, () -> order(() -> Optional.ofNullable(recordings.get(id))
                .ifPresent(part -> finishing.execute(part.files()::announced))));
        owesReport(recording, true);
        finishLeft();
        return new Here(files, RecordingClock.of(files.begin(), clocks.instant(), clocks.nanos()));
    }

    private void endHere(int tap) {
        endHere(tap, false, null);
    }

    private Here endHere(int tap, boolean moved, @Nullable Instant handover) {
        Recorded ended = byTap.remove(tap);
        ended.tapping().close();
        try {
            long nowNanos = clocks.nanos();
            ended.archive().end(nowNanos, moved, ended.part().clock().handoverNanos(handover, nowNanos));
        } finally {
            finishing.execute(unfinished::decrementAndGet);
        }
        return ended.part();
    }

    private void closeHere(Recording recording, boolean reports) {
        Here known = recordings.remove(recording.order().id());
        if (known == null && !reports) {
            return;
        }
        Here part = known == null ? open(recording) : known;
        if (reports) {
            // Finishing files can take long, and after a crash meanwhile no other node would write the report.
            part.files().claimReport();
        }
        List.copyOf(byTap.entrySet()).stream().filter(each -> each.getValue().part() == part)
                .forEach(each -> endHere(each.getKey()));
        Instant end = part.clock().instant(clocks.nanos());
        if (reports) {
            unfinished.incrementAndGet(); // until the other nodes have answered
        }
        owesReport(recording, false);
        if (!reports) {
            finishing.execute(() -> {
                closed.add(part.files());
                notices.tell(recording.order().id(), part.files().legacy());
                part.files().close(end, null);
            });
            return;
        }
        // A node that was cut off from this one may write a report meanwhile, and ask for these files.
        finishing.execute(() -> closed.add(part.files()));
        others.apply(recording.order().id()).whenComplete((parts, failure) -> {
            finishing.execute(() -> {
                closed.resume(part.files());
                part.files().add(failure == null ? parts : OtherParts.NONE);
                part.files().close(end, known != null || part.files().owesReport() ? news : null);
                closed.add(part.files()); // for a node that returns later, or a standby that has missed the stop
            });
            finishing.execute(unfinished::decrementAndGet);
        });
    }

    private void endWithNode(Here part) {
        Instant end = part.clock().instant(clocks.nanos());
        finishing.execute(part.files()::announced); // only a crash keeps the start from the other nodes
        finishing.execute(() -> part.files().endWithNode(end, news));
    }

    @Override
    public void onPacket(int tap, MediaKind kind, PacketBuffer packet) {
        Recorded recorded = byTap.get(tap);
        if (recorded != null) {
            recorded.archive().onPacket(kind, packet);
        }
    }

    @Override
    public void onClock(int tap, MediaKind kind, long ntp, long rtp, long arrivalNanos) {
        Recorded recorded = byTap.get(tap);
        if (recorded != null) {
            recorded.archive().onClock(kind, ntp, rtp, arrivalNanos);
        }
    }

    /** Ends what is recorded still, and waits until it is written. */
    @Override
    public void close() {
        order(() -> {
            List.copyOf(byTap.keySet()).forEach(this::endHere);
            recordings.values().forEach(this::endWithNode);
        });
        thread.execute(this::step); // another thread may be about to, which would be too late
        thread.shutdown();
        try {
            thread.awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS);
            finishing.shutdown();
            if (finishing.awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS)) {
                work.close();
            }
        } catch (IOException e) {
            LOG.warn("RECORDING-DIRECTORY | {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

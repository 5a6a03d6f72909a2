package starling.media.recording;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.id.ConnectionId;
import starling.media.move.SurvivorSearch;

/**
 * Finishes what processes that died have left behind: at most the last two seconds are lost. One connection at a time, as a long file has to
 * be read from its begin to its end: what is recorded now gets in between. Used by the thread that finishes files.
 */
final class LeftRecordings {
    private static final Logger LOG = LoggerFactory.getLogger(LeftRecordings.class);

    private final WorkDirectory own;
    private final RecordingNews news;
    private final Executor files;
    private final Consumer<NodeRecording> finished;
    private final Queue<Work> work = new ArrayDeque<>();
    private final SurvivorSearch survivors;
    private final LostRecordingCheck lost;
    /** Directories that stay locked until the cluster has answered. */
    private final AtomicInteger waiting = new AtomicInteger();
    private volatile boolean working;

    private interface Work {
        void run() throws IOException;
    }

    /** @param finished told of each recording whose files are whole */
    LeftRecordings(WorkDirectory own, RecordingNews news, Executor files, Consumer<NodeRecording> finished,
            SurvivorSearch survivors, LostRecordingCheck lost) {
        this.lost = lost;
        this.survivors = survivors;
        this.own = own;
        this.news = news;
        this.files = files;
        this.finished = finished;
    }

    /** Any thread. */
    boolean isWorking() {
        return working || waiting.get() > 0;
    }

    /** Looks for them, and begins with the first. */
    void look() {
        boolean idle = work.isEmpty();
        attempt(() -> {
            for (WorkDirectory left : own.abandoned()) {
                List<NodeRecording> undecided = new ArrayList<>();
                for (RecordingPlace place : left.places()) {
                    attempt(() -> add(place, undecided));
                }
                work.add(() -> close(left, undecided));
            }
        });
        if (idle) {
            next();
        }
    }

    /** Writes the reports of the recordings that no standby and no other node has continued. */
    private void close(WorkDirectory left, List<NodeRecording> undecided) throws IOException {
        if (undecided.isEmpty()) {
            left.close();
            return;
        }
        Map<ConnectionId, Integer> epochs = new HashMap<>();
        undecided.forEach(recording -> epochs.putAll(recording.continuable()));
        waiting.incrementAndGet();
        survivors.among(epochs)
                .thenComposeAsync(continued -> CompletableFuture.allOf(undecided.stream()
                        .map(recording -> decide(recording, continued).toCompletableFuture())
                        .toArray(CompletableFuture[]::new)), files)
                .thenRunAsync(() -> {
                    attempt(left::close);
                    waiting.decrementAndGet();
                }, files);
    }

    private CompletionStage<Void> decide(NodeRecording recording, Set<ConnectionId> continued) {
        boolean ended = Collections.disjoint(continued, recording.continuable().keySet());
        CompletionStage<Boolean> isLost = ended && recording.mayBeLost()
                ? lost.isLost(recording.recording)
                : CompletableFuture.completedStage(false);
        return isLost.thenAcceptAsync(unknown -> attempt(() -> recording.close(recording.lastStop(),
                ended && (unknown ? recording.mayBeLost() : recording.owesReport()) ? news : null)), files);
    }

    private void next() {
        Work first = work.poll();
        working = first != null;
        if (first != null) {
            attempt(first);
            files.execute(this::next);
        }
    }

    private static void attempt(Work work) {
        try {
            work.run();
        } catch (IOException | RuntimeException e) {
            LOG.error("ARCHIVES-LEFT | what a node that died has recorded cannot be finished: {}", e.toString());
        }
    }

    private void add(RecordingPlace place, List<NodeRecording> undecided) throws IOException {
        Optional<NodeRecording> left = NodeRecording.read(place);
        if (left.isEmpty()) {
            return; // nothing of ours
        }
        NodeRecording recording = left.get();
        List<String> names = place.notedNames();
        List<Stay> connections = names.stream().flatMap(name -> Stay.named(name).stream()).toList();
        if (!connections.isEmpty()) {
            LOG.warn("ARCHIVES-LEFT | recording_id={}: finishing what {} connections had sent when a node died",
                    recording.recording.order().id(), connections.size());
        }
        connections.forEach(stay -> work.add(() -> finish(recording, stay, names)));
        work.add(() -> {
            finished.accept(recording);
            if (recording.mayBeLost() || (recording.owesReport() && !recording.continuable().isEmpty())) {
                undecided.add(recording);
            } else {
                recording.close(recording.lastStop(), recording.owesReport() ? news : null);
            }
        });
    }

    private void finish(NodeRecording recording, Stay stay, List<String> names) throws IOException {
        Optional<ObjectNode> begun = recording.place.noted(stay.wholeName())
                .filter(json -> Stay.of(json).equals(stay));
        if (begun.isEmpty()) {
            return; // nothing of ours
        }
        ArchiveEnding ending = new ArchiveEnding(recording, news, begun.get(), null);
        List<LeftFile> parts = parts(recording.place, stay, names);
        EndedFile last = parts.isEmpty() ? null : parts.remove(parts.size() - 1);
        parts.forEach(ending::part);
        boolean splitOnly = recording.recording.order().terms().splitOnly();
        ending.over(last, splitOnly ? null : new LeftFile(stay.wholeName(), begun.get(), recording.place), true, false);
    }

    /** In their order. */
    private static List<LeftFile> parts(RecordingPlace place, Stay stay, List<String> names) throws IOException {
        List<LeftFile> parts = new ArrayList<>();
        for (String name : names) {
            if (name.startsWith(stay.partPrefix())) {
                place.noted(name).ifPresent(begun -> parts.add(new LeftFile(name, begun, place)));
            }
        }
        parts.sort(Comparator.comparingInt(part -> part.begun().path("split_index").asInt()));
        return parts;
    }
}

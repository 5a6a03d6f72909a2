package starling.media.recording;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import starling.core.id.RecordingId;
import starling.media.channel.RecordingPart;

/**
 * Tells the other nodes whose files are done here. A node that connections leave is mostly about to be stopped: when the report is
 * written it cannot be asked any more, or has forgotten. Any thread.
 */
final class ArchiveNotices {
    private final Set<CompletableFuture<?>> underWay = ConcurrentHashMap.newKeySet();
    private volatile BiFunction<RecordingId, RecordingPart, CompletionStage<?>> others = (id,
            page) -> CompletableFuture.completedStage(true);

    /** @param nodes completes when they have the page, or are not going to */
    void to(BiFunction<RecordingId, RecordingPart, CompletionStage<?>> nodes) {
        others = nodes;
    }

    /** One page after the other. */
    @SuppressWarnings("CollectionUndefinedEquality") // each is only itself
    void tell(RecordingId recording, List<RecordingPart> pages) {
        CompletableFuture<?> told = CompletableFuture.completedFuture(true);
        for (RecordingPart page : pages) {
            told = told.thenCompose(before -> others.apply(recording, page));
        }
        CompletableFuture<?> all = told;
        underWay.add(all);
        var unused = all.whenComplete((done, failure) -> underWay.remove(all));
    }

    /** Completes normally, when nothing that was told by now is under way. */
    CompletionStage<Boolean> done() {
        return CompletableFuture.allOf(underWay.toArray(CompletableFuture[]::new)).handle((all, failure) -> true);
    }
}

package starling.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import starling.cluster.members.MemberCalls;
import starling.cluster.members.MembersActor;
import starling.media.channel.Recording;
import starling.media.channel.RecordingPart;
import starling.media.port.Timers;
import starling.media.recording.LostRecordingCheck;

/**
 * Asks all other nodes whether they run a recording, or remember it. Thread safe.
 *
 * @param wholeCluster empty unless all registered nodes serve, because an absent one may have it
 */
@NullMarked
record LostRecordings(Supplier<Optional<MemberCalls>> wholeCluster, Timers timers) implements LostRecordingCheck {
    private static final Duration RETRY = Duration.ofSeconds(2);
    /** Five minutes for a node that is absent. */
    private static final int ATTEMPTS = 150;

    @Override
    public CompletionStage<Boolean> isLost(Recording recording) {
        CompletableFuture<Boolean> lost = new CompletableFuture<>();
        attempt(recording, ATTEMPTS, lost);
        return lost;
    }

    private void attempt(Recording recording, int attempts, CompletableFuture<Boolean> lost) {
        CompletableFuture.completedStage(wholeCluster.get()).thenCompose(calls -> ask(calls.orElseThrow(), recording))
                .whenComplete((unknown, failure) -> {
                    if (failure == null || attempts == 1) {
                        lost.complete(failure == null && unknown);
                    } else {
                        timers.after(RETRY, () -> attempt(recording, attempts - 1, lost));
                    }
                });
    }

    /** The sessions come first, because the question to a recorder ends a recording that still runs. */
    private static CompletionStage<Boolean> ask(MemberCalls calls, Recording recording) {
        return calls.askAll(MembersActor.Sessions.class,
                to -> new MembersActor.ListSessions(Optional.of(recording.channel()), Optional.empty(), to))
                .thenCompose(answers -> values(answers).stream().flatMap(page -> page.items().stream())
                        .anyMatch(session -> session.mayRun(recording.order().id()))
                                ? CompletableFuture.completedStage(false)
                                : askRecorders(calls, recording));
    }

    private static CompletionStage<Boolean> askRecorders(MemberCalls calls, Recording recording) {
        return calls
                .askAll(MembersActor.Recorded.class, to -> new MembersActor.AskRecorder(recording.order().id(), 0, to))
                .thenApply(
                        answers -> values(answers).stream().allMatch(each -> each.part().equals(RecordingPart.NONE)));
    }

    /** Throws if a node is silent. */
    private static <T> List<T> values(List<MemberCalls.Answer<T>> answers) {
        return answers.stream().map(answer -> answer.value().orElseThrow()).toList();
    }
}

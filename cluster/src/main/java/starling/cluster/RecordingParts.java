package starling.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.cluster.members.MemberCalls;
import starling.cluster.members.MembersActor;
import starling.cluster.membership.MemberNode;
import starling.core.id.RecordingId;
import starling.media.channel.NodeLife;
import starling.media.channel.OtherParts;
import starling.media.channel.RecordingPart;
import starling.media.port.Timers;

/** Collects from all other nodes what there is to say for the report of a recording that is over. */
final class RecordingParts implements Function<RecordingId, CompletionStage<OtherParts>> {
    private static final Logger LOG = LoggerFactory.getLogger(RecordingParts.class);
    private static final Duration RETRY = Duration.ofSeconds(2);
    /** A minute for a node that does not answer, or half of one that is not there. */
    private static final int ATTEMPTS = 15;
    private static final CompletionStage<Void> DONE = CompletableFuture.completedStage(null);

    private final Supplier<Optional<MemberCalls>> cluster;
    private final Executor later;

    /** @param cluster the way to the other nodes; empty while this node is in no cluster */
    RecordingParts(Supplier<Optional<MemberCalls>> cluster, Timers timers) {
        this.later = timers.delayed(RETRY);
        this.cluster = cluster;
    }

    @Override
    public CompletionStage<OtherParts> apply(RecordingId recording) {
        Optional<MemberCalls> calls = cluster.get();
        if (calls.isEmpty()) {
            return CompletableFuture.completedStage(OtherParts.NONE);
        }
        List<FromNode> nodes = calls.get().others().stream().map(node -> new FromNode(calls.get(), node, recording))
                .toList();
        return CompletableFuture
                .allOf(nodes.stream().map(node -> node.next(ATTEMPTS).toCompletableFuture())
                        .toArray(CompletableFuture[]::new))
                .thenCompose(done -> hasRejoined(calls.get())
                        ? apply(recording)
                        : CompletableFuture.completedStage(new OtherParts(
                                nodes.stream().filter(FromNode::isComplete).map(FromNode::life)
                                        .collect(Collectors.toSet()),
                                nodes.stream().flatMap(node -> node.pages.stream()).toList())));
    }

    /** Calls of an earlier membership reach nobody, and the others may have written the report meanwhile. */
    private boolean hasRejoined(MemberCalls since) {
        return cluster.get().filter(now -> now != since).isPresent();
    }

    /** Tells all other nodes of files that are done here; completes when they have heard it or had their time. */
    CompletionStage<?> handOver(RecordingId recording, RecordingPart part) {
        return cluster.get().<CompletionStage<?>>map(calls -> calls.askAll(MembersActor.Recorded.class,
                replyTo -> new MembersActor.TellRecorder(recording, part, replyTo))).orElse(DONE);
    }

    /** One node's part, page after page. */
    private final class FromNode {
        private final MemberCalls calls;
        private final MemberNode node;
        private final RecordingId recording;
        private final List<RecordingPart> pages = new ArrayList<>();
        private int entries;

        private FromNode(MemberCalls calls, MemberNode node, RecordingId recording) {
            this.calls = calls;
            this.node = node;
            this.recording = recording;
        }

        private NodeLife life() {
            return new NodeLife(node.ref().name(), node.ref().incarnation());
        }

        /** Whether it has said everything. A restarted node answers at the same address, but has forgotten its finished files. */
        private boolean isComplete() {
            return !pages.isEmpty() && pages.get(pages.size() - 1).last()
                    && calls.others().stream().anyMatch(other -> other.ref().equals(node.ref()));
        }

        /** Completes when it has, or is not going to. */
        private CompletionStage<Void> next(int attempts) {
            if (hasRejoined(calls)) {
                return DONE;
            }
            return calls.ask(node, MembersActor.Recorded.class,
                    replyTo -> new MembersActor.AskRecorder(recording, entries, replyTo)).handle((answer, silent) -> {
                        if (silent != null && attempts > 1) {
                            // At once if the node cannot be reached at the moment.
                            return CompletableFuture.runAsync(() -> {}, later).thenCompose(now -> next(attempts - 1));
                        }
                        if (silent != null) {
                            LOG.warn(
                                    "RECORDING-REPORT | recording_id={} lacks what {} has recorded: it does not answer",
                                    recording, node.name());
                            return DONE;
                        }
                        RecordingPart part = answer.part();
                        pages.add(part);
                        entries += part.archives().size() + part.failed().size();
                        return part.last() ? DONE : next(ATTEMPTS);
                    }).thenCompose(next -> next);
        }
    }
}

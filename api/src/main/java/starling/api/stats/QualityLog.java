package starling.api.stats;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.cluster.NodeControl;
import starling.core.health.Finding;
import starling.core.health.FlowHistory;
import starling.core.health.Review;
import starling.core.id.ConnectionId;
import starling.core.media.TrackKey;
import starling.media.members.Examined;
import starling.media.members.ListedConnection;
import starling.media.port.ChannelReport;
import starling.media.port.ConnectionFacts;
import starling.media.port.NodeEvents;
import starling.media.port.Threads;

/**
 * {@code quality.jsonl}: once a minute a line for each connection with whose media something was wrong, also if it has ended or moved away meanwhile. So it can be told
 * of calls that are over whose picture was frozen. Any thread.
 */
public final class QualityLog implements NodeEvents, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(QualityLog.class);
    private static final int SECONDS = 60;
    /** Of connections that have ended within a minute; more are not written down. */
    private static final int MAX_ENDED = 10_000;
    private static final long FLOWS_MILLIS = 1_000;

    private final Consumer<JsonNode> lines;
    private final InstantSource clock;
    private final Map<ConnectionId, Examined> ended = new ConcurrentHashMap<>();
    /** Connections that have ended and are looked at. */
    private final Map<ConnectionId, CompletableFuture<?>> outstanding = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer = Executors
            .newSingleThreadScheduledExecutor(Threads.daemon("quality-log"));

    /** @param lines takes a line; must not block */
    public QualityLog(Consumer<JsonNode> lines, InstantSource clock) {
        this.lines = lines;
        this.clock = clock;
    }

    /** Looks at this node's connections from now on. */
    public void start(NodeControl node) {
        timer.scheduleWithFixedDelay(() -> write(node), SECONDS, SECONDS, TimeUnit.SECONDS);
    }

    void write(NodeControl node) {
        try {
            Set<ConnectionId> gone = writeEnded();
            node.review(SECONDS).thenAccept(all -> all.stream()
                    .filter(one -> !gone.contains(one.connection().connection())) // it was on its way out
                    .forEach(this::write)).exceptionally(failure -> {
                        LOG.warn("QUALITY-NOT-WRITTEN | a minute of quality.jsonl is missing", failure);
                        return null;
                    });
        } catch (RuntimeException e) { // a scheduled task that throws is never run again
            LOG.warn("QUALITY-NOT-WRITTEN | a minute of quality.jsonl is missing", e);
        }
    }

    /** Returns whose lines there are now. */
    private Set<ConnectionId> writeEnded() {
        Map<ConnectionId, Examined> now = waiting();
        now.values().forEach(this::write);
        ended.keySet().removeAll(now.keySet()); // only then: who asks meanwhile finds them here or there
        return now.keySet();
    }

    private void write(Examined examined) {
        lines.accept(QualityLine.of(examined, clock.instant()));
    }

    @Override
    public void reported(ChannelReport report) {
        if (report instanceof ChannelReport.ConnectionDestroyed destroyed) {
            left(destroyed.facts());
        } else if (report instanceof ChannelReport.ConnectionMovedAway moved) {
            left(moved.facts()); // what has flowed here the next node does not know
        }
    }

    private void left(ConnectionFacts facts) {
        if (ended.size() + outstanding.size() < MAX_ENDED) {
            CompletableFuture<?> kept = facts.meter().flows().toCompletableFuture().copy()
                    .completeOnTimeout(Optional.empty(), FLOWS_MILLIS, TimeUnit.MILLISECONDS)
                    .thenAcceptAsync(flows -> flows.ifPresent(flowed -> keep(facts, flowed)));
            ConnectionId gone = facts.member().connectionId();
            outstanding.put(gone, kept);
            kept.whenComplete((done, failure) -> outstanding.remove(gone));
        }
    }

    private void keep(ConnectionFacts facts, FlowHistory<TrackKey> flowed) {
        ConnectionId gone = facts.member().connectionId();
        Instant end = facts.at();
        List<Finding> findings = Review.of(gone, flowed, SECONDS, end).stream().map(finding -> finding.endedBy(end))
                .toList();
        if (!findings.isEmpty()) {
            ended.put(gone, new Examined(ListedConnection.of(facts.member(), facts.member().name(), facts.session(),
                    facts.created()), findings));
        }
    }

    /** Those that have ended. */
    public Map<ConnectionId, Examined> waiting() {
        return Map.copyOf(ended);
    }

    /** Writes what waits, of connections that have ended just now as well: in a second or two. */
    @Override
    public void close() {
        timer.shutdownNow();
        CompletableFuture.allOf(outstanding.values().toArray(CompletableFuture[]::new)).handle((all, failure) -> true)
                .completeOnTimeout(false, 2 * FLOWS_MILLIS, TimeUnit.MILLISECONDS).join();
        writeEnded();
    }
}

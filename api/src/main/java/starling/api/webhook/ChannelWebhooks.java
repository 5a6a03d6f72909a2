package starling.api.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.api.log.LogFile;
import starling.api.log.LogFiles;
import starling.cluster.NodeListeners;
import starling.cluster.journal.OutboxStore;
import starling.cluster.journal.SessionVanished;
import starling.cluster.node.NodeName;
import starling.cluster.node.NodeStartException;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.settings.EventWebhookSettings;
import starling.core.settings.NodeSettings;
import starling.media.engine.MediaStats;
import starling.media.port.AuthPort;
import starling.media.port.ChannelReport;
import starling.media.port.Clocks;
import starling.media.port.ConnectionFacts;
import starling.media.port.NodeEvents;
import starling.media.port.SessionPort;
import starling.media.port.Threads;

/**
 * The event and the session webhook of a node, with their logs ({@code docs/webhooks.md}, "Order, limits, losses"). What channels
 * report is put into a bounded queue, from which one thread makes bodies and hands them to the {@link WebhookDelivery} of their
 * kind. No receiver, however slow, holds up more than that.
 */
public final class ChannelWebhooks implements AutoCloseable {
    /** More would be lost and counted: this thread only makes JSON, thousands a second. */
    static final int MAX_REPORTS = 10_000;
    private static final Logger LOG = LoggerFactory.getLogger(ChannelWebhooks.class);
    static final Duration STATS_LIMIT = Duration.ofSeconds(1);
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(3);

    private static final CompletableFuture<MediaStats> NO_STATS = CompletableFuture.completedFuture(MediaStats.EMPTY);

    private final EventWebhookSettings settings;
    private final EventBodies events;
    private final SessionBodies sessions;
    private final WebhookDelivery eventDelivery;
    private final WebhookDelivery sessionDelivery;
    private final Clocks clocks;
    private final Duration statsLimit;
    private final WorkQueue<Taken> reports = new WorkQueue<>(MAX_REPORTS);
    private final ScheduledThreadPoolExecutor thread;

    /**
     * A report that waits for its body.
     *
     * @param stats asked for when the report came, so that many need no longer than one
     */
    private record Taken(Object report, CompletableFuture<MediaStats> stats) {}

    private record Uploaded(ChannelId channel, ObjectNode members) {}

    /** @param statsLimit how long an event waits for its connection's counters */
    ChannelWebhooks(EventWebhookSettings settings, WebhookSource source, WebhookDelivery eventDelivery,
            WebhookDelivery sessionDelivery, Clocks clocks, RandomGenerator random, Duration statsLimit) {
        this.settings = settings;
        this.events = new EventBodies(source, random);
        this.sessions = new SessionBodies(source, random);
        this.eventDelivery = eventDelivery;
        this.sessionDelivery = sessionDelivery;
        this.clocks = clocks;
        this.statsLimit = statsLimit;
        this.thread = clocks.timers().thread(Threads.daemon("webhook-bodies"));
        thread.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    }

    /**
     * Sends to the URLs of the settings, or to nobody and only writes logs.
     *
     * @throws NodeStartException if there is to be an outbox that cannot be opened; with one line for the operator
     */
    public static ChannelWebhooks start(NodeSettings settings, String version, WebhookClient client, LogFiles files,
            WebhookCounters counters, Clocks clocks, RandomGenerator random) {
        EventWebhookSettings own = settings.eventWebhook();
        WebhookDelivery.Logs eventLogs = new WebhookDelivery.Logs(files.lines(LogFile.EVENT_WEBHOOK)::write,
                files.lines(LogFile.EVENT_WEBHOOK_ERROR)::write, left(settings, "event"));
        WebhookDelivery events = own.outbox()
                ? new WebhookDelivery(WebhookKind.EVENT, settings.webhooks().eventUrl(), client::post, eventLogs,
                        counters,
                        delivery -> outbox(settings, delivery, counters, clocks))
                : new WebhookDelivery(WebhookKind.EVENT, settings.webhooks().eventUrl(), client::post, eventLogs,
                        counters, own.workers(), QueueLimit.MEMORY);
        WebhookDelivery sessions = new WebhookDelivery(WebhookKind.SESSION, settings.webhooks().sessionUrl(),
                client::post,
                new WebhookDelivery.Logs(files.lines(LogFile.SESSION_WEBHOOK)::write,
                        files.lines(LogFile.SESSION_WEBHOOK_ERROR)::write, left(settings, "session")),
                counters, own.workers(), QueueLimit.MEMORY);
        return new ChannelWebhooks(own, new WebhookSource(settings.webhooks().label(), settings.nodeName(), version),
                events, sessions, clocks, random, STATS_LIMIT);
    }

    private static Optional<LeftWebhooks> left(NodeSettings settings, String kind) {
        return Optional.of(new LeftWebhooks(Path.of(settings.dataDir(), kind + "_webhook_left.jsonl")));
    }

    private static WebhookQueue outbox(NodeSettings settings, WebhookQueue.Receiver receiver,
            WebhookCounters counters, Clocks clocks) {
        NodeName node = NodeName.parse(settings.nodeName()).orElseThrow();
        OutboxStore store = OutboxStore.open(settings.journal(), Path.of(settings.dataDir()), node);
        try {
            WebhookQueue queue = WebhookQueue.stored(receiver, settings.eventWebhook().workers(), QueueLimit.DISK,
                    store,
                    WebhookLanes.Pauses.STANDARD, new Clocks(clocks.monotonic(), clocks.steady(), clocks.timers()));
            counters.outboxTells(queue::value);
            return queue;
        } catch (IOException e) {
            store.close();
            throw new NodeStartException("the webhook outbox cannot be read: " + e.getMessage()
                    + " (expected: what an earlier process of this node wrote)", e);
        }
    }

    /** Sends what an earlier process had no time for. */
    void resume() {
        eventDelivery.resume();
        sessionDelivery.resume();
    }

    /** Read in the order in which events pass through, so that none is missed. */
    long undelivered() {
        return reports.size() + eventDelivery.undelivered() + sessionDelivery.undelivered();
    }

    /** Is to be told what happens on the node. */
    public NodeListeners listeners() {
        return new NodeListeners(new NodeEvents() {
            @Override
            public void reported(ChannelReport report) {
                take(report);
            }
        }, this::take, AuthPort.OPEN, SessionPort.OPEN);
    }

    private void take(ChannelReport report) {
        if (report instanceof ChannelReport.ConnectionMovedAway) {
            return; // to applications it is one connection all the time
        }
        if (settings.ignored().contains(ReportFacts.type(report))) {
            delivery(report).ignore();
        } else if (!reports.hasRoom()
                || !offer(report, ReportFacts.connection(report).map(this::stats).orElse(NO_STATS))) {
            notTaken(report, delivery(report), () -> ReportFacts.ids(report));
        }
    }

    private void take(SessionVanished vanished) {
        if (!offer(vanished, NO_STATS)) {
            notTaken(vanished, sessionDelivery, () -> sessions.vanished(vanished, clocks.instant()));
        }
    }

    /** Behind what was reported before: a file is told as available first. */
    void uploaded(ChannelId channel, ObjectNode members) {
        Uploaded uploaded = new Uploaded(channel, members);
        if (settings.ignored().contains(members.path("type").asText())) {
            eventDelivery.ignore();
        } else if (!offer(uploaded, NO_STATS)) {
            notTaken(uploaded, eventDelivery, () -> members);
        }
    }

    /** After {@link #close} files of recordings may still be finished, and nobody else tells of them. */
    private void notTaken(Object report, WebhookDelivery delivery, Supplier<ObjectNode> known) {
        if (reports.isClosed()) {
            tell(report, MediaStats.EMPTY);
            return;
        }
        delivery.refused(known.get());
        LOG.error(
                "WEBHOOK-OVERFLOW | more than {} reports wait to be written: one is lost, the error log of its webhook"
                        + " says which",
                MAX_REPORTS);
    }

    private WebhookDelivery delivery(ChannelReport report) {
        if (report instanceof ChannelReport.Streamed streamed) {
            return streamed.speaker().isEmpty() ? sessionDelivery : eventDelivery;
        }
        return ReportFacts.session(report).isPresent() || isForSessions(report) ? sessionDelivery : eventDelivery;
    }

    private boolean isForSessions(ChannelReport report) {
        return settings.recordingsToSession() && ReportFacts.type(report).startsWith("recording.");
    }

    private boolean offer(Object report, CompletableFuture<MediaStats> stats) {
        boolean taken = reports.offer(new Taken(report, stats));
        if (taken) {
            var unused = stats.thenRunAsync(this::drain, thread);
        }
        return taken;
    }

    /** A report stays in the queue until it is handed on, so that it always counts as undelivered. */
    private void drain() {
        for (Taken next = reports.peek(); next != null && next.stats().isDone(); next = reports.peek()) {
            try {
                tell(next.report(), next.stats().join());
            } finally {
                reports.remove();
            }
        }
    }

    private synchronized void tell(Object report, MediaStats stats) {
        try {
            if (report instanceof SessionVanished vanished) {
                tellVanished(vanished);
            } else if (report instanceof ChannelReport.Recorded recorded) {
                tellRecorded(recorded);
            } else if (report instanceof Uploaded uploaded) {
                eventDelivery.send(uploaded.channel(), events.uploaded(uploaded.members(), clocks.instant()), false);
            } else if (report instanceof ChannelReport.Streamed streamed) {
                delivery(streamed).send(streamed.channel(), events.streamed(streamed), false);
            } else if (report instanceof ChannelReport.Waited waited) {
                eventDelivery.send(waited.channel(), events.waited(waited), false);
            } else if (report instanceof ChannelReport.FocusChanged changed) {
                eventDelivery.send(changed.channel(), events.focusChanged(changed), false);
            } else {
                tellSession((ChannelReport) report);
                tellConnection((ChannelReport) report, stats);
            }
        } catch (RuntimeException e) { // a bug with one report must not silence all others
            LOG.error("WEBHOOK-FAILED | {} could not be told", report.getClass().getSimpleName(), e);
        }
    }

    private void tellRecorded(ChannelReport.Recorded recorded) {
        ObjectNode body = events.recorded(recorded);
        if (isForSessions(recorded)) {
            body.set("session_id", recorded.data().members().get("session_id"));
        }
        delivery(recorded).send(recorded.channel(), body, false);
    }

    private void tellConnection(ChannelReport report, MediaStats stats) {
        if (report instanceof ChannelReport.ConnectionCreated created) {
            eventDelivery.send(report.channel(), events.created(created.facts(), stats), false);
        } else if (report instanceof ChannelReport.ConnectionDestroyed destroyed) {
            eventDelivery.send(report.channel(),
                    events.destroyed(destroyed.facts(), destroyed.end(), stats), false);
        } else if (report instanceof ChannelReport.ConnectionFailed failed) {
            eventDelivery.send(report.channel(), events.failed(failed.facts(), failed.end(), stats),
                    false);
        } else if (report instanceof ChannelReport.ConnectionUpdated updated) {
            eventDelivery.send(report.channel(), events.updated(updated.facts(), stats), true);
        }
    }

    private void tellSession(ChannelReport report) {
        if (report instanceof ChannelReport.SessionCreated created) {
            // With a URL the beginning of the session has waited for the answer: SessionWebhook.
            sessionDelivery.log(sessions.created(created.facts()));
        } else if (report instanceof ChannelReport.SessionDestroyed destroyed) {
            sessionDelivery.send(report.channel(), sessions.destroyed(destroyed.facts(), destroyed.end()), false);
        } else if (report instanceof ChannelReport.SessionUpdated updated) {
            sessionDelivery.send(report.channel(), sessions.updated(updated.facts()), true);
        }
    }

    private void tellVanished(SessionVanished vanished) {
        for (ConnectionId connection : vanished.connections()) {
            if (settings.ignored().contains("connection.destroyed")) {
                eventDelivery.ignore();
            } else {
                eventDelivery.send(vanished.channel(), events.lost(vanished, connection, clocks.instant()), false);
            }
        }
        if (settings.ignored().contains("session.vanished")) {
            sessionDelivery.ignore();
        } else {
            sessionDelivery.send(vanished.channel(), sessions.vanished(vanished, clocks.instant()), false);
        }
    }

    /** The loop answers within a duty cycle; without it the event goes without its counters. */
    private CompletableFuture<MediaStats> stats(ConnectionFacts facts) {
        return clocks.timers().completeOnTimeout(
                facts.meter().stats().exceptionally(gone -> MediaStats.EMPTY).toCompletableFuture(), MediaStats.EMPTY,
                statsLimit);
    }

    /**
     * Tells what has happened by now, for three seconds at most, and waits as long as that for answers that are still to come.
     * What is left then is kept for the next start.
     */
    @Override
    public void close() {
        reports.close();
        awaitIdle();
        eventDelivery.hold();
        sessionDelivery.hold();
        awaitIdle();
        if (reports.size() > 0) {
            LOG.error("WEBHOOKS-LOST | {} reports were not written before the node ended", reports.size());
        }
        thread.shutdown();
        eventDelivery.close();
        sessionDelivery.close();
    }

    private void awaitIdle() {
        long deadline = clocks.nanos() + CLOSE_LIMIT.toNanos();
        try {
            while ((reports.size() > 0 || !eventDelivery.isIdle() || !sessionDelivery.isIdle())
                    && clocks.nanos() - deadline < 0) {
                TimeUnit.MILLISECONDS.sleep(10);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

package starling.api.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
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
import starling.media.port.NodeEvents;
import starling.media.port.SessionPort;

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

    private final EventWebhookSettings settings;
    private final EventBodies events;
    private final SessionBodies sessions;
    private final WebhookDelivery eventDelivery;
    private final WebhookDelivery sessionDelivery;
    private final InstantSource clock;
    private final long statsNanos;
    private final WorkQueue<Taken> reports = new WorkQueue<>(MAX_REPORTS);
    private final Thread thread = new Thread(this::run, "webhook-bodies");

    /**
     * A report that waits for its body.
     *
     * @param stats asked for when the report came, so that many need no longer than one; empty: none are told
     * @param nanos when it came
     */
    private record Taken(Object report, Optional<CompletionStage<MediaStats>> stats, long nanos) {}

    private record Uploaded(ChannelId channel, ObjectNode members) {}

    /** @param statsLimit how long an event waits for its connection's counters */
    ChannelWebhooks(EventWebhookSettings settings, WebhookSource source, WebhookDelivery eventDelivery,
            WebhookDelivery sessionDelivery, InstantSource clock, Duration statsLimit) {
        this.settings = settings;
        this.events = new EventBodies(source);
        this.sessions = new SessionBodies(source);
        this.eventDelivery = eventDelivery;
        this.sessionDelivery = sessionDelivery;
        this.clock = clock;
        this.statsNanos = statsLimit.toNanos();
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * Sends to the URLs of the settings, or to nobody and only writes logs.
     *
     * @throws NodeStartException if there is to be an outbox that cannot be opened; with one line for the operator
     */
    public static ChannelWebhooks start(NodeSettings settings, String version, WebhookClient client, LogFiles files,
            WebhookCounters counters) {
        EventWebhookSettings own = settings.eventWebhook();
        WebhookDelivery.Logs eventLogs = new WebhookDelivery.Logs(files.lines(LogFile.EVENT_WEBHOOK)::write,
                files.lines(LogFile.EVENT_WEBHOOK_ERROR)::write, left(settings, "event"));
        WebhookDelivery events = own.outbox()
                ? new WebhookDelivery(WebhookKind.EVENT, settings.webhooks().eventUrl(), client::post, eventLogs,
                        counters,
                        delivery -> outbox(settings, delivery, counters))
                : new WebhookDelivery(WebhookKind.EVENT, settings.webhooks().eventUrl(), client::post, eventLogs,
                        counters, own.workers(), QueueLimit.MEMORY);
        WebhookDelivery sessions = new WebhookDelivery(WebhookKind.SESSION, settings.webhooks().sessionUrl(),
                client::post,
                new WebhookDelivery.Logs(files.lines(LogFile.SESSION_WEBHOOK)::write,
                        files.lines(LogFile.SESSION_WEBHOOK_ERROR)::write, left(settings, "session")),
                counters, own.workers(), QueueLimit.MEMORY);
        return new ChannelWebhooks(own, new WebhookSource(settings.webhooks().label(), settings.nodeName(), version),
                events, sessions, InstantSource.system(), STATS_LIMIT);
    }

    private static Optional<LeftWebhooks> left(NodeSettings settings, String kind) {
        return Optional.of(new LeftWebhooks(Path.of(settings.dataDir(), kind + "_webhook_left.jsonl")));
    }

    private static WebhookQueue outbox(NodeSettings settings, WebhookQueue.Receiver receiver,
            WebhookCounters counters) {
        NodeName node = NodeName.parse(settings.nodeName()).orElseThrow();
        OutboxStore store = OutboxStore.open(settings.journal(), Path.of(settings.dataDir()), node);
        try {
            WebhookQueue queue = WebhookQueue.stored(receiver, settings.eventWebhook().workers(), QueueLimit.DISK,
                    store,
                    WebhookLanes.Pauses.STANDARD, Clocks.SYSTEM.steady());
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
        return reports.unfinished() + eventDelivery.undelivered() + sessionDelivery.undelivered();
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
        } else if (!reports.hasRoom() || !reports.offer(new Taken(report,
                ReportFacts.connection(report).map(facts -> facts.meter().stats()), System.nanoTime()))) {
            notTaken(report, delivery(report), () -> ReportFacts.ids(report));
        }
    }

    private void take(SessionVanished vanished) {
        if (!reports.offer(new Taken(vanished, Optional.empty(), System.nanoTime()))) {
            notTaken(vanished, sessionDelivery, () -> sessions.vanished(vanished, clock.instant()));
        }
    }

    /** Behind what was reported before: a file is told as available first. */
    void uploaded(ChannelId channel, ObjectNode members) {
        Uploaded uploaded = new Uploaded(channel, members);
        if (settings.ignored().contains(members.path("type").asText())) {
            eventDelivery.ignore();
        } else if (!reports.offer(new Taken(uploaded, Optional.empty(), System.nanoTime()))) {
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

    private void run() {
        try {
            for (Optional<Taken> next = reports.take(); next.isPresent(); next = reports.take()) {
                tell(next.get().report(), stats(next.get()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void tell(Object report, MediaStats stats) {
        try {
            if (report instanceof SessionVanished vanished) {
                tellVanished(vanished);
            } else if (report instanceof ChannelReport.Recorded recorded) {
                tellRecorded(recorded);
            } else if (report instanceof Uploaded uploaded) {
                eventDelivery.send(uploaded.channel(), events.uploaded(uploaded.members(), clock.instant()), false);
            } else if (report instanceof ChannelReport.Streamed streamed) {
                delivery(streamed).send(streamed.channel(), events.streamed(streamed), false);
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
                eventDelivery.send(vanished.channel(), events.lost(vanished, connection, clock.instant()), false);
            }
        }
        if (settings.ignored().contains("session.vanished")) {
            sessionDelivery.ignore();
        } else {
            sessionDelivery.send(vanished.channel(), sessions.vanished(vanished, clock.instant()), false);
        }
    }

    /** The loop answers within a duty cycle; without it the event goes without its counters. */
    private MediaStats stats(Taken taken) throws InterruptedException {
        if (taken.stats().isEmpty()) {
            return MediaStats.EMPTY;
        }
        long left = taken.nanos() + statsNanos - System.nanoTime();
        try {
            return taken.stats().get().toCompletableFuture().get(Math.max(0, left), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return MediaStats.EMPTY;
        }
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
        eventDelivery.close();
        sessionDelivery.close();
    }

    private void awaitIdle() {
        long deadline = System.nanoTime() + CLOSE_LIMIT.toNanos();
        try {
            while ((thread.isAlive() || !eventDelivery.isIdle() || !sessionDelivery.isIdle())
                    && System.nanoTime() - deadline < 0) {
                TimeUnit.MILLISECONDS.sleep(10);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

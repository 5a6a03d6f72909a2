package starling.api.webhook;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.api.log.ClientLines;
import starling.api.log.LogFile;
import starling.api.log.LogFiles;
import starling.core.id.SessionId;
import starling.core.json.JsonText;
import starling.core.member.Member;
import starling.core.member.Notify;
import starling.core.settings.NodeSettings;
import starling.media.port.NodeEvents;
import starling.media.port.RtcReport;

/**
 * The stats webhook and {@code rtc_stats.jsonl} ({@code docs/webhooks.md}, "Stats webhook"): what clients tell of themselves,
 * passed on. Reports wait in a bounded queue for one thread, which makes bodies and lines; those that are too many are dropped
 * and counted.
 */
public final class StatsWebhook implements AutoCloseable {
    static final int MAX_REPORTS = 1_000;
    static final long MAX_CHARS = 32L << 20;
    private static final String TYPE = "connection.rtc";
    private static final Logger LOG = LoggerFactory.getLogger(StatsWebhook.class);
    /** A minute: three times what a thousand browsers in small channels tell. */
    private static final int STATS_MIB = 256;
    private static final int ENVELOPE_BYTES = 700;
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(1);

    private final WebhookSource source;
    private final boolean sends;
    private final WebhookDelivery delivery;
    private final Optional<LineLog> lines;
    private final ClientLines budget;
    private final WorkQueue<RtcReport> reports = new WorkQueue<>(MAX_REPORTS);
    private final AtomicLong chars = new AtomicLong();
    private final SplittableRandom random = new SplittableRandom();
    private final Thread thread = new Thread(this::run, "stats-webhook");

    /**
     * @param sends whether the delivery has a URL
     * @param lines {@code rtc_stats.jsonl}, if it is written
     * @param budget limits the lines
     */
    StatsWebhook(WebhookSource source, boolean sends, WebhookDelivery delivery, Optional<LineLog> lines,
            ClientLines budget) {
        this.source = source;
        this.sends = sends;
        this.delivery = delivery;
        this.lines = lines;
        this.budget = budget;
        thread.setDaemon(true);
        thread.start();
    }

    /** Sends to the URL of the settings, writes {@code rtc_stats.jsonl}, does both or neither. */
    public static StatsWebhook start(NodeSettings settings, String version, WebhookClient client, LogFiles files,
            WebhookCounters counters) {
        LineLog nothing = line -> true;
        WebhookDelivery.Logs logs = settings.webhooks().statsLog()
                ? new WebhookDelivery.Logs(files.lines(LogFile.STATS_WEBHOOK)::write,
                        files.lines(LogFile.STATS_WEBHOOK_ERROR)::write)
                : new WebhookDelivery.Logs(nothing, nothing);
        WebhookDelivery delivery = new WebhookDelivery(WebhookKind.STATS, settings.webhooks().statsUrl(), client::post,
                logs, counters, settings.eventWebhook().workers(), QueueLimit.MEMORY);
        return new StatsWebhook(new WebhookSource(settings.webhooks().label(), settings.nodeName(), version),
                settings.webhooks().statsUrl().isPresent(), delivery,
                settings.logs().rtcStats() ? Optional.of(files.lines(LogFile.RTC_STATS)::write) : Optional.empty(),
                files.budget("rtc_stats.jsonl", STATS_MIB));
    }

    /** Is to be told what clients report. */
    public NodeEvents events() {
        return new NodeEvents() {
            @Override
            public void rtcReported(RtcReport report) {
                take(report);
            }
        };
    }

    private void take(RtcReport report) {
        if (!sends && lines.isEmpty()) {
            return;
        }
        int size = report.stats().length();
        if (chars.addAndGet(size) <= MAX_CHARS && reports.offer(report)) {
            return;
        }
        chars.addAndGet(-size);
        delivery.lost();
        LOG.error("STATS-OVERFLOW | more than {} reports of clients, or {} characters, wait: one is lost", MAX_REPORTS,
                MAX_CHARS);
    }

    private void run() {
        try {
            for (Optional<RtcReport> next = reports.take(); next.isPresent(); next = reports.take()) {
                tell(next.get());
                chars.addAndGet(-next.get().stats().length());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void tell(RtcReport report) {
        try {
            JsonText stats = JsonText.parse(report.stats()).orElseThrow();
            ObjectNode body = envelope(report);
            lines.ifPresent(log -> write(log, report, body, stats.objects(Integer.MAX_VALUE)));
            if (sends) {
                stats.putInto(body, "stats");
                delivery.send(report.member().channelId(), body, true);
            }
        } catch (RuntimeException e) { // a bug with one report must not silence all others
            LOG.error("STATS-FAILED | connection_id={} could not be told", report.member().connectionId(), e);
        }
    }

    private void write(LineLog log, RtcReport report, ObjectNode envelope, List<JsonText> objects) {
        if (budget.pass(report.client(), report.stats().length() + objects.size() * ENVELOPE_BYTES)) {
            ObjectNode named = report.member().putName(envelope.deepCopy());
            objects.forEach(object -> log.write(line(named, object)));
        }
    }

    private ObjectNode envelope(RtcReport report) {
        Member member = report.member();
        String session = report.session().value();
        ObjectNode body = JsonNodeFactory.instance.objectNode()
                .put("id", SessionId.random(random).value())
                .put("label", source.label())
                .put("timestamp", Notify.timestamp(report.at()))
                .put("type", TYPE)
                .put("version", source.version())
                .put("node_name", source.nodeName())
                .put("session_id", session)
                .put("group_id", session)
                .put("role", member.role().text())
                .put("channel_id", member.channelId().value())
                .put("client_id", member.clientId().value())
                .put("bundle_id", member.bundleId().value())
                .put("connection_id", member.connectionId().value());
        member.capabilities().putInto(body);
        return body;
    }

    /** One object of the report; all of them share the report's {@code id}. */
    private static ObjectNode line(ObjectNode envelope, JsonText object) {
        ObjectNode line = envelope.deepCopy().put("log_written", true);
        ObjectNode members = object.members();
        for (String member : List.of("id", "type", "timestamp")) {
            if (members.has(member)) {
                line.set("rtc_" + member, members.get(member));
            }
        }
        object.putInto(line, "rtc_data");
        return line;
    }

    /** Tells what has come by now, for a second at most; what is left then is counted as dropped. */
    @Override
    public void close() {
        reports.close();
        long deadline = System.nanoTime() + CLOSE_LIMIT.toNanos();
        try {
            thread.join(CLOSE_LIMIT.toMillis());
            while (!delivery.isIdle() && System.nanoTime() - deadline < 0) {
                TimeUnit.MILLISECONDS.sleep(10);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (reports.size() > 0) {
            LOG.warn("STATS-LOST | {} reports of clients were not written before the node ended", reports.size());
        }
        delivery.hold();
        delivery.close();
    }
}

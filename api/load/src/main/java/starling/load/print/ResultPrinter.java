package starling.load.print;

import static starling.load.print.Figures.delays;
import static starling.load.print.Figures.end;
import static starling.load.print.Figures.line;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import starling.core.json.Json;
import starling.core.media.Rid;
import starling.core.media.SourceKey;
import starling.load.client.ClientOptions;
import starling.load.run.LoadOptions;
import starling.load.run.LoadResult;
import starling.load.run.UrlResult;
import starling.load.stats.DelayHistogram;
import starling.load.stats.EncodingStats;
import starling.load.stats.MessageStats;

/** Writes a result for people or for programs. */
public final class ResultPrinter {
    private ResultPrinter() {}

    public static String text(LoadResult r) {
        ClientOptions options = r.options().client();
        LoadOptions.Channels channels = r.options().channels();
        LoadResult.Joins joins = r.joins();
        LoadResult.Group group = joins.last();
        LoadResult.Window window = r.window();
        StringBuilder text = new StringBuilder();
        line(text, "clients        %d joined, %d failed, %d redirected (%d channels x %d senders, %d participants,"
                + " %d receivers; %s)", joins.joined(), joins.failed(), joins.redirected(), channels.count(),
                channels.senders(), channels.participants(), channels.receivers(),
                options.transport().direct() ? "direct" : "TURN over UDP");
        joins.failures().forEach((why, times) -> line(text, "  failed       %d x %s", times, why));
        if (r.missingTracks() > 0) {
            line(text, "  missing      %d tracks never arrived", r.missingTracks());
        }
        line(text, "joins          %.1f per second (%d in %.2f s)", group.joinsPerSecond(), group.clients(),
                group.seconds());
        line(text, "setup time     p50 %.0f ms, p99 %.0f ms, longest %.0f ms", group.setup().millis(0.5),
                group.setup().millis(0.99), group.setup().maxMillis());
        line(text,
                "re-offers      %.1f to each client, %d at most; the largest has %d bytes, the largest first offer %d",
                (double) joins.offers().reOffers() / Math.max(1, joins.joined()), joins.offers().most(),
                joins.offers().largestBytes(), joins.offers().firstBytes());
        if (options.sent().tracks() > 0) {
            media(text, r);
        } else {
            line(text, "this tool      away for %.0f ms at most", r.stats().longestStallNanos / 1e6);
        }
        if (options.sent().simulcast()) {
            encodings(text, r.stats().encodings);
        }
        if (r.speech() != null) {
            SpeechPrinter.text(text, r.speech());
        }
        if (r.messages() != null) {
            messages(text, r.messages(), window);
        }
        line(text, "other          %d duplicates, %d late, %d not authentic, %d unknown, %d unsent, %d NACKs received",
                r.stats().duplicates, r.stats().late, r.stats().notAuthentic, r.stats().unknownPackets,
                r.stats().unsent, r.stats().negativeAcknowledgements);
        window.cpuSeconds().ifPresent(cpu -> line(text, "server CPU     %.2f s, %.3f of a core%s", cpu,
                cpu / window.seconds(), end(", %.2f us per packet", window.cpuMicrosPerPacket())));
        r.lines().forEach(line -> LinePrinter.text(text, line, options.sent().simulcast()));
        for (UrlResult url : r.urls()) {
            line(text, "at %s", url.url());
            line(text, "  clients      %d; packets %d expected, %d received, %d lost; delay p50 %.3f ms, p99 %.3f ms%s",
                    url.clients(), url.expected(), url.stats().windowPackets, url.lost(),
                    url.stats().delay.millis(0.5), url.stats().delay.millis(0.99),
                    end("; CPU %.2f us per packet", url.cpuMicrosPerPacket()));
        }
        line(text, "result         %s", r.passed() ? "passed" : "FAILED");
        return text.toString();
    }

    private static void media(StringBuilder text, LoadResult r) {
        LoadResult.Window window = r.window();
        ClientOptions.Sent sent = r.options().client().sent();
        line(text, "packets        %d expected, %d received, %d lost (%.5f delivered) in %.1f s; %.0f per second",
                window.expected(), r.stats().windowPackets, r.lost(), 1 - r.loss(), window.seconds(),
                window.packetsPerSecond());
        if (sent.videoKbps() > 0) {
            delay(text, "video", r.stats().videoDelay);
        }
        if (sent.audio()) {
            delay(text, "audio", r.stats().audioDelay);
        }
        line(text, "gaps           %d over 100 ms, longest %.0f ms, without this tool's own pauses (longest %.0f ms)",
                r.stats().gaps, r.stats().longestGapNanos / 1e6, r.stats().longestStallNanos / 1e6);
        if (sent.videoKbps() > 0) {
            line(text, "key frames     %d requested of %d senders%s", r.keyFrames().requests(),
                    r.keyFrames().videoSenders(),
                    r.keyFrames().shortestNanos() == Long.MAX_VALUE
                            ? ""
                            : String.format(Locale.ROOT, ", never closer than %.0f ms",
                                    r.keyFrames().shortestNanos() / 1e6));
        }
    }

    private static void delay(StringBuilder text, String kind, DelayHistogram delays) {
        line(text, "delay, %s   p50 %.3f ms, p99 %.3f ms, longest %.3f ms", kind, delays.millis(0.5),
                delays.millis(0.99), delays.maxMillis());
    }

    static void messages(StringBuilder text, MessageStats r, LoadResult.Window window) {
        line(text,
                "messages       %d said, %d of %d delivered in order; until the last one had it p50 %.3f ms, p99 %.3f ms,"
                        + " longest %.3f ms%s",
                r.said, r.delivered, r.expected, r.delays.millis(0.5),
                r.delays.millis(0.99), r.delays.maxMillis(),
                end("; server CPU %.2f us for each delivered", window.cpuMicrosPer(r.delivered)));
    }

    private static void encodings(StringBuilder text, EncodingStats stats) {
        for (int i = 0; i < SourceKey.ENCODINGS; i++) {
            EncodingStats.Part part = stats.of(i);
            line(text,
                    "%-14s %d packets, %d switches to it; from wish to picture p50 %.0f ms, p95 %.0f ms, longest %.0f ms",
                    Rid.of(i), part.packets, part.switches, part.delay.millis(0.5), part.delay.millis(0.95),
                    part.delay.maxMillis());
        }
        line(text, "continuity     breaks: %d numbers, %d picture ids, %d timestamps, %d without key frame;"
                + " clocks off by %.1f ms at most; %d wishes not granted", stats.numberBreaks, stats.pictureBreaks,
                stats.timestampBreaks, stats.keyFrameBreaks, stats.longestClockErrorMicros / 1e3, stats.unmet);
    }

    public static String json(LoadResult r) {
        LoadOptions.Channels channels = r.options().channels();
        ClientOptions.Sent sent = r.options().client().sent();
        LoadResult.Joins joins = r.joins();
        LoadResult.Window window = r.window();
        ObjectNode root = Json.object();
        root.put("passed", r.passed());
        root.put("transport", r.options().client().transport().direct() ? "direct" : "turn");
        root.put("codec", sent.codec().name());
        root.put("video_kbps", sent.videoKbps());
        root.put("audio", sent.audio());
        root.put("channels", channels.count()).put("senders", channels.senders()).put("receivers", channels.receivers())
                .put("participants", channels.participants());
        root.put("joined", joins.joined()).put("failed", joins.failed()).put("redirected", joins.redirected())
                .put("missing_tracks", r.missingTracks());
        ObjectNode failures = root.putObject("failures");
        joins.failures().forEach(failures::put);
        root.put("joins_per_second", joins.last().joinsPerSecond()).put("join_seconds", joins.last().seconds());
        delays(root.putObject("setup_ms"), joins.last().setup());
        root.putObject("re_offers").put("total", joins.offers().reOffers()).put("most", joins.offers().most())
                .put("largest_bytes", joins.offers().largestBytes())
                .put("first_offer_bytes", joins.offers().firstBytes());
        root.putObject("packets").put("sent", window.sent()).put("expected", window.expected())
                .put("received", r.stats().windowPackets).put("lost", r.lost()).put("delivered", 1 - r.loss())
                .put("per_second", window.packetsPerSecond()).put("seconds", window.seconds())
                .put("duplicates", r.stats().duplicates).put("late", r.stats().late)
                .put("not_authentic", r.stats().notAuthentic).put("unknown", r.stats().unknownPackets)
                .put("unsent", r.stats().unsent);
        delays(root.putObject("video_delay_ms"), r.stats().videoDelay);
        delays(root.putObject("audio_delay_ms"), r.stats().audioDelay);
        root.put("gaps_over_100_ms", r.stats().gaps).put("longest_gap_ms", r.stats().longestGapNanos / 1e6)
                .put("tool_late_ms", r.stats().longestStallNanos / 1e6);
        ObjectNode keyFrames = root.putObject("key_frame_requests").put("total", r.keyFrames().requests())
                .put("video_senders", r.keyFrames().videoSenders());
        if (r.keyFrames().shortestNanos() != Long.MAX_VALUE) {
            keyFrames.put("shortest_interval_ms", r.keyFrames().shortestNanos() / 1e6);
        }
        if (sent.simulcast()) {
            encodings(root.putObject("simulcast"), r.stats().encodings);
        }
        if (r.speech() != null) {
            SpeechPrinter.json(root.putObject("speech"), r.speech());
        }
        if (r.messages() != null) {
            messages(root.putObject("messages"), r.messages(), window);
        }
        root.put("nacks_received", r.stats().negativeAcknowledgements)
                .put("transport_feedbacks_received", r.stats().transportFeedbacks);
        window.cpuSeconds().ifPresent(cpu -> {
            ObjectNode server = root.putObject("server_cpu").put("seconds", cpu).put("cores", cpu / window.seconds());
            window.cpuMicrosPerPacket()
                    .ifPresent(micros -> server.put("seconds_per_packet", micros / 1e6).put("us_per_packet", micros));
        });
        r.lines().forEach(line -> LinePrinter.json(root.withArray("lines").addObject(), line));
        for (UrlResult url : r.urls()) {
            ObjectNode one = root.withArray("urls").addObject().put("url", url.url().toString())
                    .put("clients", url.clients()).put("expected", url.expected())
                    .put("received", url.stats().windowPackets).put("lost", url.lost());
            delays(one.putObject("delay_ms"), url.stats().delay);
            delays(one.putObject("in_order_delay_ms"), url.stats().inOrderDelay);
            url.cpuMicrosPerPacket().ifPresent(micros -> one.put("us_per_packet", micros));
        }
        return root.toPrettyString();
    }

    static void messages(ObjectNode to, MessageStats r, LoadResult.Window window) {
        to.put("said", r.said).put("expected", r.expected).put("delivered", r.delivered);
        delays(to.putObject("until_last_ms"), r.delays);
        window.cpuMicrosPer(r.delivered).ifPresent(micros -> to.put("us_per_delivered", micros));
    }

    private static void encodings(ObjectNode to, EncodingStats stats) {
        for (int i = 0; i < SourceKey.ENCODINGS; i++) {
            EncodingStats.Part part = stats.of(i);
            ObjectNode one = to.putObject(Rid.of(i)).put("packets", part.packets).put("switches", part.switches);
            delays(one.putObject("switch_ms"), part.delay);
        }
        to.put("wishes_not_granted", stats.unmet).put("clock_error_ms", stats.longestClockErrorMicros / 1e3);
        to.putObject("breaks").put("numbers", stats.numberBreaks).put("picture_ids", stats.pictureBreaks)
                .put("timestamps", stats.timestampBreaks).put("key_frames", stats.keyFrameBreaks);
    }
}

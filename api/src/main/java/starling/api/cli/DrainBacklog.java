package starling.api.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a node without connections would still lose with its disk.
 *
 * @param recordings archives and reports that are not written yet
 * @param scanning whether the node has yet to count its files
 * @param failure why uploads fail; empty if they do not, or if the node does not say
 */
record DrainBacklog(long recordings, long uploads, boolean scanning, long webhooks, String failure) {

    /** From {@code waiting} in the answer of {@code GetDrain}. */
    static DrainBacklog of(JsonNode waiting) {
        return new DrainBacklog(waiting.path("recordings").longValue(), waiting.path("uploads").longValue(),
                waiting.path("scanning").booleanValue(), waiting.path("webhooks").longValue(),
                waiting.path("upload_failure").asText(""));
    }

    /** From the metrics of an older node, whose {@code GetDrain} counts only connections. */
    static DrainBacklog ofMetrics(String metrics) {
        return new DrainBacklog(0, value(metrics, "upload_waiting_files"), false,
                value(metrics, "event_webhook_outbox"),
                value(metrics, "upload_failures_total") > 0 ? "see UPLOAD-FAILING and UPLOAD-FILE in sora.jsonl" : "");
    }

    private static long value(String metrics, String name) {
        Matcher sample = Pattern.compile("(?m)^starling_" + name + " ([0-9]{1,18})$").matcher(metrics);
        return sample.find() ? Long.parseLong(sample.group(1)) : 0;
    }

    long count() {
        return recordings + uploads + webhooks;
    }

    boolean isEmpty() {
        return count() == 0 && !scanning;
    }

    /** Whether a count that stands still is normal: a large file takes long, and a report waits for the end of its session. */
    boolean isWorking() {
        return recordings > 0 || ((uploads > 0 || scanning) && failure.isEmpty());
    }

    boolean hasLessThan(DrainBacklog before) {
        return recordings < before.recordings || uploads < before.uploads || webhooks < before.webhooks;
    }

    String text() {
        List<String> parts = new ArrayList<>();
        add(parts, recordings, "recording", " to finish");
        add(parts, uploads, "file", " to upload");
        add(parts, webhooks, "webhook", " to deliver");
        return parts.isEmpty() ? "archive_dir to scan" : String.join(", ", parts);
    }

    private static void add(List<String> parts, long count, String thing, String task) {
        if (count > 0) {
            parts.add(count + " " + thing + (count == 1 ? "" : "s") + task);
        }
    }

    /** What to do about it, a line each. */
    List<String> advice() {
        List<String> lines = new ArrayList<>();
        if ((uploads > 0 || scanning) && !failure.isEmpty()) {
            lines.add("uploads fail: " + failure);
        }
        if (webhooks > 0) {
            lines.add("webhooks: check their receiver, and event_webhook_error.jsonl");
        }
        lines.add(
                "keep this machine's disk and run drain again; for a restart in place, --calls-only does not wait for these");
        return lines;
    }
}

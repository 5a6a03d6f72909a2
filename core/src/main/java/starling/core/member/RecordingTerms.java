package starling.core.member;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import starling.core.json.Fields;
import starling.core.json.JsonText;

/**
 * How an application wants a channel to be recorded.
 *
 * @param expireSeconds it ends by itself then; 0 = with the session
 * @param splitSeconds a new file for each connection so often; 0 = one file
 * @param splitOnly false: beside the split files there is one of the whole
 * @param metadata the application's own, told with everything about the recording
 */
public record RecordingTerms(int expireSeconds, int splitSeconds, boolean splitOnly, JsonText metadata,
        RecordingFormat format, ComposeLayout compose) {
    /** So much of it fits into a message between nodes. */
    static final int MAX_METADATA_BYTES = 65_536;

    public RecordingTerms {
        requireNonNull(metadata, "metadata");
    }

    /** Without a composition. */
    public RecordingTerms(int expireSeconds, int splitSeconds, boolean splitOnly, JsonText metadata,
            RecordingFormat format) {
        this(expireSeconds, splitSeconds, splitOnly, metadata, format, ComposeLayout.NONE);
    }

    /** Into WebM. */
    public RecordingTerms(int expireSeconds, int splitSeconds, boolean splitOnly, JsonText metadata) {
        this(expireSeconds, splitSeconds, splitOnly, metadata, RecordingFormat.WEBM);
    }

    /**
     * What the operator allows.
     *
     * @param dualOutput whether there may be split files and one of the whole at once
     * @param defaultFormat for who names none
     */
    public record Limits(int maxExpireSeconds, int maxSplitSeconds, boolean dualOutput, RecordingFormat defaultFormat,
            ComposeLayout defaultCompose) {
        /** With WebM for who names no format. */
        public Limits(int maxExpireSeconds, int maxSplitSeconds, boolean dualOutput) {
            this(maxExpireSeconds, maxSplitSeconds, dualOutput, RecordingFormat.WEBM, ComposeLayout.NONE);
        }
    }

    /**
     * What was read.
     *
     * @param problem what is wrong, for the application; empty if nothing is
     */
    public record Reading(RecordingTerms terms, Optional<String> problem) {}

    /** @param prefix before each name, as in a webhook's answer */
    public static Reading read(ObjectNode json, String prefix, Limits limits) {
        Fields fields = new Fields(json);
        return new Reading(read(fields, prefix, limits), fields.problem());
    }

    public static RecordingTerms read(Fields fields, String prefix, Limits limits) {
        int expire = number(fields, prefix + "expire_time", limits.maxExpireSeconds());
        int split = number(fields, prefix + "split_duration", limits.maxSplitSeconds());
        boolean splitOnly = fields.flag(prefix + "split_only", false);
        JsonText metadata = fields.json(prefix + "metadata", MAX_METADATA_BYTES);
        RecordingFormat format = RecordingFormat.read(fields, prefix + "format").orElse(limits.defaultFormat());
        if (splitOnly && split == 0) {
            fields.blame(prefix + "split_only", "true without " + prefix + "split_duration (expected: both)");
        }
        if (split > 0 && !splitOnly && !limits.dualOutput()) {
            fields.blame(prefix + "split_duration", "also wants a file of the whole, as " + prefix
                    + "split_only is not true (expected: that, or recording_dual_output = true in sora.conf)");
        }
        return new RecordingTerms(expire, split, splitOnly, metadata, format,
                ComposeLayout.read(fields, prefix + "compose").orElse(limits.defaultCompose()));
    }

    private static int number(Fields fields, String key, int max) {
        if (!fields.has(key)) {
            return 0;
        }
        int value = fields.number(key, Integer.MIN_VALUE, Integer.MAX_VALUE).orElse(1);
        if (value < 1 || value > max) {
            fields.blame(key, value + " (expected: 1 to " + max + ")");
        }
        return value;
    }

    /** Adds what webhooks and files tell. */
    void putInto(ObjectNode json) {
        metadata.putInto(json, "recording_metadata");
        json.put("format", format.text()).put("split_only", splitOnly);
        if (splitSeconds > 0) {
            json.put("split_duration", splitSeconds);
        }
        if (compose != ComposeLayout.NONE) {
            json.put("compose", compose.text());
        }
    }
}

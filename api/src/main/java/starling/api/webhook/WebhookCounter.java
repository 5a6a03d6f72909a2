package starling.api.webhook;

/** What is counted of webhooks since the start of the node. */
public enum WebhookCounter {
    EVENT_SUCCESSFUL("total_successful_event_webhook", "Event webhooks that got a 2xx response."), //
    EVENT_FAILED("total_failed_event_webhook",
            "Event webhooks that got a status other than 2xx, timed out or could not connect."), //
    EVENT_IGNORED("total_ignored_event_webhook", "Event webhooks disabled by a setting."), //
    /** Our own name, as every one with this word. */
    EVENT_DROPPED("total_dropped_event_webhook", "Event webhooks dropped because the queue was full."), //
    SESSION_SUCCESSFUL("total_successful_session_webhook", "Session webhooks that got a 2xx response."), //
    SESSION_FAILED("total_failed_session_webhook",
            "Session webhooks that got a status other than 2xx, timed out or could not connect."), //
    SESSION_IGNORED("total_ignored_session_webhook", "Session webhooks disabled by a setting."), //
    SESSION_DROPPED("total_dropped_session_webhook", "Session webhooks dropped because the queue was full."), //
    STATS_SUCCESSFUL("total_successful_stats_webhook", "Stats webhooks that got a 2xx response."), //
    STATS_FAILED("total_failed_stats_webhook",
            "Stats webhooks that got a status other than 2xx, timed out or could not connect."), //
    STATS_IGNORED("total_ignored_stats_webhook", "Statistics reports for which the webhook was disabled."), //
    STATS_DROPPED("total_dropped_stats_webhook",
            "Stats webhooks dropped because the queue was full.");

    private final String text;
    private final String meaning;

    WebhookCounter(String text, String meaning) {
        this.text = text;
        this.meaning = meaning;
    }

    /** The name in {@code GetStatsReport}. */
    public String text() {
        return text;
    }

    /** Its name in {@code /metrics} behind the prefix. */
    public String metric() {
        return text.substring("total_".length()) + "s_total";
    }

    /** What it counts, a sentence. */
    public String meaning() {
        return meaning;
    }
}

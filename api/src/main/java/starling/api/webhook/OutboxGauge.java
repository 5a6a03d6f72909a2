package starling.api.webhook;

/** What the outbox of the event webhook holds at this moment; all our own names. */
public enum OutboxGauge {
    WAITING("event_webhook_outbox", "Events waiting in the outbox."), //
    BYTES("event_webhook_outbox_bytes", "Size of the events in the outbox."), //
    OLDEST("event_webhook_outbox_oldest_seconds", "Age of the oldest event in the outbox."), //
    BLOCKED("event_webhook_outbox_failing", "1 while the outbox cannot be written.");

    private final String text;
    private final String meaning;

    OutboxGauge(String text, String meaning) {
        this.text = text;
        this.meaning = meaning;
    }

    /** The name in {@code GetStatsReport}, and in {@code /metrics} behind the prefix. */
    public String text() {
        return text;
    }

    /** What it tells, a sentence. */
    public String meaning() {
        return meaning;
    }
}

package starling.api.webhook;

/** The most webhooks that may wait, and their size together. */
record QueueLimit(int messages, long bytes) {
    /** For each worker of a queue without an outbox, and for what an outbox has not written yet. */
    static final QueueLimit MEMORY = new QueueLimit(10_000, 32L << 20);
    static final QueueLimit DISK = new QueueLimit(1_000_000, 1L << 30);

    /**
     * Whether one more webhook fits. Periodic updates fit only into the first half, which leaves room for the other events.
     *
     * @param bytesWithIt of those that wait and the new one
     */
    boolean admits(long waiting, long bytesWithIt, boolean periodic) {
        int share = periodic ? 2 : 1;
        return waiting < messages / share && bytesWithIt <= bytes / share;
    }
}

package starling.core.mp4;

/** The two tracks of a file. Each has its id also when the other is missing. */
enum Track {
    /** Counts milliseconds: at 90 kHz the duration of a picture that stands for seven hours would be negative to many readers. */
    VIDEO(1, 1_000), AUDIO(2, 48_000);

    final int id;
    final int ticksPerSecond;

    Track(int id, int ticksPerSecond) {
        this.id = id;
        this.ticksPerSecond = ticksPerSecond;
    }

    long ticks(long millis) {
        return millis * (ticksPerSecond / 1_000);
    }

    /** Rounded up. */
    long millis(long ticks) {
        return (ticks + ticks(1) - 1) / ticks(1);
    }
}

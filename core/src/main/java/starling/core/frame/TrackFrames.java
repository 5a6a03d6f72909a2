package starling.core.frame;

import org.jspecify.annotations.Nullable;
import starling.core.media.Codec;
import starling.core.media.MediaKind;

/** One track, from its packets to frames that know their time. */
final class TrackFrames {
    /** A container that counts milliseconds tells frames apart by this. */
    private static final long LEAST_DISTANCE_NANOS = 1_000_000L;

    final TrackClock clock;
    /** Null for sound. */
    final VideoAssembler video;
    private final FrameQueue queue;
    private final PacketOrder order;
    /** Null for codecs that never reorder frames. */
    private final @Nullable BFrameTiming bFrames;
    /** So many of the frames in the queue, the oldest ones, have been told their time. */
    private int placed;
    private long lastNanos = Long.MIN_VALUE;

    TrackFrames(Codec codec, SenderTime sender, boolean keyFramesOnRequest) {
        MediaKind kind = codec.kind();
        queue = new FrameQueue(kind);
        clock = new TrackClock(sender, codec.clockRate());
        video = kind == MediaKind.AUDIO ? null : new VideoAssembler(codec, queue, clock, keyFramesOnRequest);
        order = new PacketOrder(video == null ? new AudioAssembler(queue, clock) : video);
        bFrames = codec == Codec.H264 || codec == Codec.H265 ? new BFrameTiming() : null;
    }

    void onPacket(long number, long timestamp, boolean marker, byte[] b, int off, int len, long arrivalNanos) {
        order.onPacket(number, timestamp, marker, b, off, len, arrivalNanos);
    }

    /**
     * Gives up packets that have been missing for too long, and tells frames their time.
     *
     * @param full whether frames can wait no longer for it to be known
     */
    void onTimer(long nowNanos, boolean full) {
        order.onTimer(nowNanos);
        while (placed < queue.size() && (full || clock.knows(queue.get(placed), nowNanos))) {
            clock.place(queue.get(placed++));
        }
    }

    /** Nothing more comes of what there was: what is there is all, and gets its time. */
    void finish() {
        order.restart();
        placeAll();
    }

    private void placeAll() {
        while (placed < queue.size()) {
            clock.place(queue.get(placed++));
        }
    }

    /** See {@link ConnectionFrames#giveUp}. */
    void giveUp() {
        order.flush();
        placeAll();
        if (video != null) {
            video.forget();
        }
    }

    int heldBytes() {
        return queue.heldBytes() + order.heldBytes();
    }

    void trim() {
        queue.trim();
        order.trim();
    }

    void restart() {
        finish();
        clock.restart();
        if (video != null) {
            video.restart();
        }
    }

    boolean isFull() {
        return queue.isFull();
    }

    /** The oldest frame, or null if there is none or its time is not known yet. */
    Frame first() {
        return placed > 0 ? queue.get(0) : null;
    }

    /** Whether there are frames, but the oldest does not know its time yet. */
    boolean isPlacing() {
        return placed == 0 && queue.size() > 0;
    }

    /** When the oldest frame came. */
    long arrivalNanos() {
        return queue.get(0).arrivalNanos;
    }

    /** Takes it out; it gets no time before {@code earliestNanos}, nor before the one that was taken out last. */
    Frame remove(long earliestNanos) {
        Frame frame = queue.remove();
        placed--;
        frame.timeNanos = Math.max(frame.timeNanos, Math.max(earliestNanos, lastNanos + LEAST_DISTANCE_NANOS));
        lastNanos = frame.timeNanos;
        frame.presentationNanos = bFrames == null ? frame.timeNanos : bFrames.presentationNanos(frame);
        return frame;
    }
}

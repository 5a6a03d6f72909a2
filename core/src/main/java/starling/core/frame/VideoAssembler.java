package starling.core.frame;

import starling.core.media.Codec;
import starling.core.stream.KeyframeGate;

/**
 * Makes frames of video packets that come in order: those of one RTP timestamp are one frame, and the marker ends it. Where something is
 * lost, nothing is given out until a key frame comes: in a recording a picture that stands still is better than a smeared one.
 */
final class VideoAssembler implements PacketOrder.Output {
    private final FrameQueue queue;
    private final TrackClock clock;
    private final Depacketizer payloads;
    private final boolean keyFramesOnRequest;
    private final KeyframeGate gate = new KeyframeGate();
    private boolean needsKeyFrame = true;

    /** A frame is being put together. */
    private boolean open;
    private boolean damaged;
    private long arrivalNanos;
    /** Of the last packet; -1 if packets are missing behind it. */
    private long timestamp = -1;
    /** The next packet is the first of its frame. */
    private boolean atBegin;
    /** Whether the sender marks the ends of frames at all. */
    private boolean marks;
    private long dropped;

    /** @param keyFramesOnRequest false: the sender makes them when it likes, so pictures go on without */
    VideoAssembler(Codec codec, FrameQueue queue, TrackClock clock, boolean keyFramesOnRequest) {
        this.queue = queue;
        this.clock = clock;
        this.payloads = depacketizer(codec, queue.bytes);
        this.keyFramesOnRequest = keyFramesOnRequest;
    }

    private static Depacketizer depacketizer(Codec codec, FrameBytes out) {
        return switch (codec) {
            case VP8 -> new Vp8Depacketizer(out);
            case VP9 -> new Vp9Depacketizer(out);
            case AV1 -> new Av1Depacketizer(out);
            case H264 -> new H264Depacketizer(out);
            case H265 -> new H265Depacketizer(out);
            case OPUS -> throw new IllegalArgumentException("codec: OPUS (expected: one of video)");
        };
    }

    @Override
    public void onPacket(long packetTimestamp, boolean marker, byte[] b, int off, int len, long packetArrivalNanos) {
        if (timestamp >= 0 && timestamp != packetTimestamp) {
            // With a key frame to send, browsers discard the packets that wait, which have no numbers yet.
            finish(marks && payloads.beginsKeyFrame(b, off, len));
            atBegin = true;
        }
        timestamp = packetTimestamp;
        if (!open && (atBegin || canBegin(b, off, len))) {
            open = true;
            damaged = false;
            arrivalNanos = packetArrivalNanos;
            payloads.begin();
        }
        if (open) {
            arrivalNanos = Math.min(arrivalNanos, packetArrivalNanos);
            damaged |= !payloads.add(b, off, len);
        }
        atBegin = marker;
        if (marker) {
            marks = true;
            finish(false);
        }
    }

    @Override
    public void onLoss() {
        dropped += open ? 1 : 0;
        open = false;
        queue.bytes.abandon();
        timestamp = -1;
        atBegin = false;
        needsKeyFrame |= keyFramesOnRequest;
    }

    /** A frame that is being put together is lost, if there is one. */
    void forget() {
        if (open) {
            onLoss();
        }
    }

    /** What comes now has nothing to do with what was. */
    void restart() {
        onLoss();
        needsKeyFrame = true;
    }

    /** True: ask the sender for a key frame now. */
    boolean pollKeyFrameRequest(long nowNanos) {
        if (needsKeyFrame && keyFramesOnRequest) {
            gate.request(nowNanos);
        }
        return gate.poll(nowNanos);
    }

    /** Frames that came, but not whole, or not decodable without a lost one. */
    long dropped() {
        return dropped;
    }

    private boolean canBegin(byte[] b, int off, int len) {
        return needsKeyFrame ? payloads.beginsKeyFrame(b, off, len) : payloads.begins(b, off, len);
    }

    /** @param cut whether its end has never been sent */
    private void finish(boolean cut) {
        if (!open) {
            return;
        }
        open = false;
        boolean whole = payloads.end() && !damaged && !queue.bytes.isTooLarge() && !queue.isFull();
        if (whole && queue.bytes.length() == 0) {
            return; // parameter sets alone
        }
        needsKeyFrame |= !whole && keyFramesOnRequest;
        whole &= !cut; // a key frame is on its way
        boolean keyFrame = payloads.keyFrameSize != 0;
        if (!whole || needsKeyFrame && !keyFrame) {
            dropped++;
            queue.bytes.abandon();
            return;
        }
        if (keyFrame) {
            needsKeyFrame = false;
            gate.onKeyFrame(arrivalNanos);
        }
        Frame frame = queue.add();
        frame.size = payloads.keyFrameSize;
        clock.onFrame(frame, timestamp, arrivalNanos);
    }
}

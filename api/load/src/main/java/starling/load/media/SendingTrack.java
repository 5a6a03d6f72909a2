package starling.load.media;

import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import starling.core.media.Codec;
import starling.core.media.HeaderExtension;
import starling.core.media.MediaKind;
import starling.core.rtp.RtpHeader;
import starling.load.speech.SpeechStamp;
import starling.load.speech.Voice;

/**
 * A synthetic stream: frames of equal size at a fixed rate, their packets spread over a part of the frame interval, a key
 * frame first and when asked for. Knows when the next packet is due and builds it. Belongs to one media loop.
 */
public final class SendingTrack {
    private static final long SECOND = 1_000_000_000L;
    /** A video packet's payload at most; the rest of 1,200 is for headers and the SRTP tag. */
    private static final int MAX_PAYLOAD = 1_100;
    private static final int AUDIO_FRAMES_PER_SECOND = 50;
    private static final int AUDIO_BYTES = 120;
    /** Of somebody who does not speak: encoders need less for that. */
    private static final int SILENCE_BYTES = 40;
    /** In silence, Opus with DTX sends one packet in 400 ms. */
    private static final int DTX_FRAMES = 20;
    /** -127 dBov, no voice (RFC 6464). */
    private static final int SILENT_LEVEL = 127;
    /** CELT full band, 20 ms, one frame (RFC 6716 3.1). */
    private static final byte OPUS_TOC = 0x78;
    private static final double SPREAD = 0.4;
    /** As encoders do. */
    private static final long KEY_FRAME_INTERVAL_NANOS = 300_000_000L;

    private final TrackPlan plan;
    private final Codec codec;
    private final boolean video;
    private final int sender;
    private final StreamExtensions extensions;
    /** Null if the server takes no repetitions. */
    private final RepairStream repairs;
    private final long intervalNanos;
    private final int timestampStep;
    private final int packetsPerFrame;
    private final int payloadSize;
    private final long gapNanos;
    /** Null: always the same sound. */
    private @Nullable Voice voice;
    private boolean dtx;
    private int sequenceNumber;
    private long timestamp;
    private int picture;
    private int index;
    private int number;
    private boolean keyFrame;
    private boolean keyFrameWanted = true;
    private long lastKeyFrameNanos = Long.MIN_VALUE / 2;
    /** When the current frame was taken, and when the next one is. */
    private long captureNanos;
    private long frameNanos;
    private long nextNanos;
    private long packets;
    private long payloadBytes;
    private long windowPackets;
    private int countedWindow;
    private long keyFrameRequests;
    private long lastRequestNanos;
    private long shortestRequestNanos = Long.MAX_VALUE;

    /**
     * @param sender number in the stamps
     * @param firstFrameNanos the same for all encodings of a picture: they are taken at the same moments
     */
    public SendingTrack(TrackPlan plan, int sender, long firstFrameNanos, RandomGenerator random) {
        this.plan = plan;
        this.codec = plan.codec();
        this.video = codec.kind() == MediaKind.VIDEO;
        this.sender = sender;
        this.extensions = new StreamExtensions(plan, HeaderExtension.RTP_STREAM_ID);
        this.repairs = plan.section().repairPayloadType() < 0 ? null : new RepairStream(plan, random);
        int framesPerSecond = video ? plan.fps() : AUDIO_FRAMES_PER_SECOND;
        int frameBytes = video
                ? Math.max(plan.kbps() * 125 / framesPerSecond, VideoPayload.MIN_SIZE)
                : AUDIO_BYTES;
        this.packetsPerFrame = (frameBytes + MAX_PAYLOAD - 1) / MAX_PAYLOAD;
        this.payloadSize = Math.max(frameBytes / packetsPerFrame, VideoPayload.MIN_SIZE);
        this.intervalNanos = SECOND / framesPerSecond;
        this.timestampStep = codec.clockRate() / framesPerSecond;
        this.gapNanos = (long) (intervalNanos * SPREAD / packetsPerFrame);
        this.sequenceNumber = random.nextInt(1 << 15);
        this.timestamp = random.nextInt();
        this.picture = random.nextInt(1 << 15);
        this.frameNanos = firstFrameNanos;
        this.captureNanos = frameNanos - intervalNanos;
        this.nextNanos = frameNanos;
    }

    /** If this is sound, it is that of somebody who speaks now and then. */
    public void speak(@Nullable Voice with) {
        voice = video ? null : with;
    }

    /** If this is audio, it is silence with DTX from now on. */
    public void silence() {
        if (!video) {
            dtx = true;
            extensions.setAudioLevel(SILENT_LEVEL);
        }
    }

    /** The time between two audio packets. */
    public static long audioIntervalNanos(boolean dtx) {
        return SECOND / AUDIO_FRAMES_PER_SECOND * (dtx ? DTX_FRAMES : 1);
    }

    /** Null: always the same sound, or a picture. */
    @Nullable
    public Voice voice() {
        return voice;
    }

    public MediaKind kind() {
        return codec.kind();
    }

    long ssrc() {
        return plan.ssrc();
    }

    long repairSsrc() {
        return plan.repairSsrc();
    }

    /** The smallest picture has 0, as has a track without simulcast. */
    public int encoding() {
        return plan.encoding();
    }

    /** The server has told what it received of this SSRC. */
    void onReport() {
        extensions.onReport();
    }

    /** When the next packet is due. */
    long nextNanos() {
        return nextNanos;
    }

    /** The server wants a key frame: of this encoding or another one of the picture, since encoders make them for all at once. */
    void requestKeyFrame(long nowNanos) {
        keyFrameWanted = true;
        if (keyFrameRequests > 0) {
            shortestRequestNanos = Math.min(shortestRequestNanos, nowNanos - lastRequestNanos);
        }
        keyFrameRequests++;
        lastRequestNanos = nowNanos;
    }

    public long keyFrameRequests() {
        return keyFrameRequests;
    }

    /** The shortest time between two requests; {@link Long#MAX_VALUE} with fewer than two. */
    public long shortestRequestNanos() {
        return shortestRequestNanos;
    }

    long packets() {
        return packets;
    }

    long payloadBytes() {
        return payloadBytes;
    }

    /** Timestamp of the current frame. */
    long timestamp() {
        return timestamp & 0xFFFFFFFFL;
    }

    /** What the stream's clock shows at this time, for sender reports. */
    long timestampAt(long nowNanos) {
        return timestamp + (nowNanos - captureNanos) / 1_000 * codec.clockRate() / 1_000_000 & 0xFFFFFFFFL;
    }

    /** Packets sent with this window's number. */
    public long packetsIn(int window) {
        return window == countedWindow ? windowPackets : 0;
    }

    /**
     * Builds the packet that is due and sets the time of the next one.
     *
     * @param transportSequence for the transport-cc extension, if that was negotiated
     * @param window number for the stamp
     * @return the packet's length
     */
    int write(byte[] b, int off, int transportSequence, int window, long nowNanos) {
        if (index == 0) {
            beginFrame();
        }
        boolean last = index == packetsPerFrame - 1;
        long sendNanos = System.nanoTime();
        int size = dtx ? SILENCE_BYTES : payloadSize;
        if (voice != null) {
            voice.next(window, nowNanos, sendNanos);
            extensions.setAudioLevel(voice.audioLevel());
            size = voice.isVoiced() ? AUDIO_BYTES : SILENCE_BYTES;
        }
        RtpHeader.writeFixed(b, off, plan.section().payloadType(), video && last, sequenceNumber++ & 0xFFFF,
                timestamp(), ssrc());
        int payload = extensions.write(b, off, transportSequence);
        if (video) {
            VideoPayload.write(codec, b, payload, size, keyFrame, index, packetsPerFrame, picture);
        } else {
            b[payload] = OPUS_TOC;
            SpeechStamp.write(b, payload + 1, voice);
        }
        int end = payload + size;
        PayloadStamp.write(b, end - PayloadStamp.LENGTH, window, PayloadStamp.what(codec, encoding(), keyFrame), sender,
                number++, captureNanos, sendNanos);
        if (repairs != null) {
            repairs.keep(b, off, end - off);
        }
        count(window, size);
        schedule(last, nowNanos);
        return end - off;
    }

    /** Builds a packet that the server misses once more; returns its length, 0 if it cannot be had. */
    int repeat(byte[] b, int off, int missing, int transportSequence) {
        return repairs == null ? 0 : repairs.write(b, off, missing, transportSequence);
    }

    private void beginFrame() {
        timestamp += (frameNanos - captureNanos) / intervalNanos * timestampStep;
        captureNanos = frameNanos;
        picture++;
        keyFrame = video && keyFrameWanted && captureNanos - lastKeyFrameNanos >= KEY_FRAME_INTERVAL_NANOS;
        if (keyFrame) {
            keyFrameWanted = false;
            lastKeyFrameNanos = captureNanos;
        }
    }

    private void count(int window, int size) {
        packets++;
        payloadBytes += size;
        if (window == 0) {
            return;
        }
        if (window != countedWindow) {
            countedWindow = window;
            windowPackets = 0;
        }
        windowPackets++;
    }

    /** A sender that is more than a second late leaves frames out instead of catching up in one burst. */
    private void schedule(boolean last, long nowNanos) {
        if (!last) {
            index++;
            nextNanos += gapNanos;
            return;
        }
        index = 0;
        frameNanos += dtx ? DTX_FRAMES * intervalNanos : intervalNanos;
        if (nowNanos - frameNanos > SECOND) {
            frameNanos += (nowNanos - frameNanos) / intervalNanos * intervalNanos;
        }
        nextNanos = frameNanos;
    }
}

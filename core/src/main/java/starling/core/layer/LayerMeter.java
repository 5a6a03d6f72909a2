package starling.core.layer;

import static starling.core.codec.PacketLayer.COUNT;
import static starling.core.codec.PacketLayer.TOP;

import java.util.Arrays;
import starling.core.buffer.PacketBuffer;
import starling.core.codec.PacketLayer;
import starling.core.rtp.RtpHeader;

/**
 * Measures which layers one encoding has, and their bit rates and frame rates. An interval runs from one frame of the base layer to
 * another, by RTP time, so that neither the pattern of the layers nor network jitter shows in the result. Key frames are not counted.
 */
public final class LayerMeter {
    private static final int CLOCK_RATE = 90_000;
    private static final int FIRST_INTERVAL = CLOCK_RATE / 4;
    private static final int INTERVAL = CLOCK_RATE * 9 / 10;
    /** A longer interval had a pause in it, or the timestamps have jumped. */
    private static final int MAX_INTERVAL = 5 * CLOCK_RATE;
    /** Cameras are not exact: a limit of 15 frames a second must admit half of 31. */
    private static final double FRAME_RATE_TOLERANCE = 1.15;

    private final long[] bytes = new long[COUNT * COUNT];
    /** The part of them that receivers of higher spatial layers do not get. */
    private final long[] unusedAbove = new long[COUNT * COUNT];
    private final int[] frames = new int[COUNT];
    /** Each includes what a receiver gets of the layers below it. */
    private final int[] kbps = new int[COUNT * COUNT];
    private final double[] frameRates = new double[COUNT];
    private int spatialLayers = 1;
    private int temporalLayers = 1;
    private boolean started;
    private long highestSequence;
    private int timestamp;
    private int intervalStart;
    private boolean inKeyFrame;

    /** @return whether a result has changed */
    public boolean onPacket(PacketBuffer packet) {
        if (packet.layer == 0) {
            return started && packet.keyFrame && reset();
        }
        int spatial = PacketLayer.spatial(packet.layer);
        int temporal = PacketLayer.temporal(packet.layer);
        int packetTimestamp = (int) RtpHeader.timestamp(packet.bytes, packet.offset);
        boolean changed = false;
        if (!started || packet.sequence > highestSequence && packetTimestamp != timestamp) {
            intervalStart = started ? intervalStart : packetTimestamp;
            changed = temporal == 0 && endInterval(packetTimestamp);
            started = true;
            timestamp = packetTimestamp;
            inKeyFrame = packet.keyFrame;
            frames[temporal]++;
        }
        highestSequence = Math.max(highestSequence, packet.sequence);
        int length = inKeyFrame ? 1 : packet.length;
        bytes[spatial * COUNT + temporal] += length;
        unusedAbove[spatial * COUNT + temporal] += PacketLayer.isUnusedAbove(packet.layer) ? length : 0;
        changed |= spatial >= spatialLayers || temporal >= temporalLayers;
        spatialLayers = Math.max(spatialLayers, spatial + 1);
        temporalLayers = Math.max(temporalLayers, temporal + 1);
        return changed;
    }

    private boolean endInterval(int now) {
        int ticks = now - intervalStart;
        if (ticks >= 0 && ticks < (isMeasured() ? INTERVAL : FIRST_INTERVAL)) {
            return false;
        }
        boolean valid = ticks > 0 && ticks <= MAX_INTERVAL;
        if (valid) {
            evaluate(ticks);
        }
        intervalStart = now;
        Arrays.fill(bytes, 0);
        Arrays.fill(unusedAbove, 0);
        Arrays.fill(frames, 0);
        return valid;
    }

    private void evaluate(int ticks) {
        spatialLayers = 1;
        temporalLayers = 1;
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] > 0) {
                spatialLayers = i / COUNT + 1;
                temporalLayers = Math.max(temporalLayers, i % COUNT + 1);
            }
        }
        for (int s = 0; s < COUNT; s++) {
            for (int t = 0; t < COUNT; t++) {
                int rate = (int) Math.max(1,
                        bytesUpTo(Math.min(s, spatialLayers - 1), t) * 8 * (CLOCK_RATE / 1_000) / ticks);
                // A rise counts at once, a fall by half: an estimate that is too low causes congestion.
                kbps[s * COUNT + t] = Math.max(rate, (rate + kbps[s * COUNT + t]) / 2);
            }
        }
        for (int t = 0, sum = 0; t < COUNT; t++) {
            sum += frames[t];
            frameRates[t] = (double) sum * CLOCK_RATE / ticks;
        }
    }

    private long bytesUpTo(int spatial, int temporal) {
        long sum = 0;
        for (int s = 0; s <= spatial; s++) {
            for (int t = 0; t <= temporal; t++) {
                sum += bytes[s * COUNT + t] - (s < spatial ? unusedAbove[s * COUNT + t] : 0);
            }
        }
        return sum;
    }

    /** Forgets everything; returns whether there were layers. */
    public boolean reset() {
        boolean had = hasLayers();
        started = false;
        highestSequence = 0;
        spatialLayers = 1;
        temporalLayers = 1;
        Arrays.fill(bytes, 0);
        Arrays.fill(unusedAbove, 0);
        Arrays.fill(frames, 0);
        Arrays.fill(kbps, 0);
        Arrays.fill(frameRates, 0);
        return had;
    }

    public boolean hasLayers() {
        return spatialLayers > 1 || temporalLayers > 1;
    }

    public boolean isMeasured() {
        return kbps[0] > 0;
    }

    /** How many are sent at present; at least 1. */
    public int spatialLayers() {
        return spatialLayers;
    }

    /** How many are sent at present; at least 1. */
    public int temporalLayers() {
        return temporalLayers;
    }

    /** The bit rate of these layers and all below them; 0 = unknown. */
    public int kbps(int spatial, int temporal) {
        return kbps[spatial * COUNT + temporal];
    }

    /**
     * The highest temporal layer that stays within a frame rate, or else the base layer; {@link PacketLayer#TOP} if all do.
     *
     * @param maxFrameRate frames a second; 0 = no limit
     */
    public int temporalLayerFor(int maxFrameRate) {
        int temporal = TOP;
        while (maxFrameRate > 0 && temporal > 0 && frameRates[temporal] > FRAME_RATE_TOLERANCE * maxFrameRate) {
            temporal--;
        }
        return temporal >= temporalLayers - 1 ? TOP : temporal;
    }
}

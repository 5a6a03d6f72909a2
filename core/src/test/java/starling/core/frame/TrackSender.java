package starling.core.frame;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import starling.core.media.Codec;

/** Sends one track to frames of its own, and keeps what comes out. */
final class TrackSender {
    static final String LOST = "lost";
    static final long MILLIS = 1_000_000L;
    /** From one frame to the next. */
    static final long INTERVAL_NANOS = 20 * MILLIS;

    /** A frame as it came out. */
    record Taken(Codec codec, long timeNanos, int width, int height, boolean keyFrame, byte[] bytes) {
        static Taken of(Codec codec, Frame f) {
            return new Taken(codec, f.timeNanos(), f.width(), f.height(), f.isKeyFrame(),
                    Arrays.copyOfRange(f.bytes(), f.offset(), f.offset() + f.length()));
        }

        String hex() {
            return HexFormat.of().formatHex(bytes);
        }
    }

    final ConnectionFrames frames;
    final List<Taken> taken = new ArrayList<>();
    private final Codec codec;
    private int number = 65_530;
    private int timestamp = -90_000;
    long now;
    int keyFramesAskedFor;

    TrackSender(Codec codec, boolean keyFramesOnRequest) {
        this.codec = codec;
        this.frames = new ConnectionFrames(List.of(codec), keyFramesOnRequest);
        frames.onSenderReport(codec.kind(), 1L << 32, timestamp & 0xFFFF_FFFFL, now);
    }

    /** Payloads in hex, the last of which ends the frame; {@code LOST} does not come, an empty one has no media. */
    void frame(String... payloads) {
        for (int i = 0; i < payloads.length; i++) {
            if (!payloads[i].equals(LOST)) {
                byte[] payload = HexFormat.of().parseHex(payloads[i].replace(" ", ""));
                packet(number, timestamp, i == payloads.length - 1, payload);
            }
            number++;
        }
        timestamp += codec.clockRate() / 50;
        pass(INTERVAL_NANOS);
    }

    void packet(int packetNumber, int packetTimestamp, boolean marker, byte[] payload) {
        frames.onPacket(codec.kind(), packetNumber, packetTimestamp & 0xFFFF_FFFFL, marker, payload, 0, payload.length,
                now);
        poll();
    }

    void pass(long nanos) {
        now += nanos;
        poll();
    }

    void finish() {
        frames.finish();
        poll();
    }

    private void poll() {
        for (Frame f = frames.poll(now); f != null; f = frames.poll(now)) {
            taken.add(Taken.of(codec, f));
        }
        keyFramesAskedFor += frames.pollKeyFrameRequest(now) ? 1 : 0;
    }

    List<String> hex() {
        return taken.stream().map(Taken::hex).toList();
    }
}

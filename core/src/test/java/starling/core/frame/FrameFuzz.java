package starling.core.frame;

import java.io.ByteArrayOutputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import starling.core.media.Codec;

/**
 * For the fuzzer ({@code docs/testing.md}): packets of one track, perhaps damaged, lost, late or repeated. An input tells the codec, then
 * for each packet: marker, new timestamp and number; time before it; length and payload.
 */
public final class FrameFuzz {
    private static final int MARKER = 0x80;
    private static final int NEW_TIMESTAMP = 0x40;
    /** Added to the step from the last number. */
    private static final int STEP = 16;
    private static final long MILLIS = 1_000_000L;

    private FrameFuzz() {}

    public static List<byte[]> seeds() {
        return Stream.of(//
                input(Codec.OPUS, "fc0102", "fc", ""), //
                input(Codec.VP8, "9080923410909c009d012a80026801", "00aabb", "10a1"),
                input(Codec.VP9, "aa9234000718028001680200140182824983420027f016760a", "a492340207aa", "4886"),
                input(Codec.VP9, "ac010007824983420027f016760a", "ac01030787020009000550000040aa",
                        "ac0105078702000009fe059e400154000010aa", "4886"),
                input(Codec.AV1, "680c080000002d4cffb3ccaf90043010", "d011", "9022", "103a0110"),
                input(Codec.H264, "78000b6764001eacd940a02ff970000268ce", "7c858801", "7c4502", "41e0"),
                input(Codec.H265,
                        "60010003400180001a420101016000000300900000030000" + "03003fa00502016965959a0003440180",
                        "6201938001", "62015302", "0201d0"))
                .toList();
    }

    public static void fuzzerTestOneInput(byte[] input) {
        if (input.length == 0) {
            return;
        }
        Codec codec = Codec.values()[(input[0] & 0x7F) % Codec.values().length];
        ConnectionFrames frames = new ConnectionFrames(List.of(codec), input[0] >= 0);
        long now = 0;
        long number = 0;
        long timestamp = 0;
        long last = Long.MIN_VALUE;
        for (int at = 1; at + 3 <= input.length;) {
            int head = input[at];
            now += (input[at + 1] & 0xFF) * 10 * MILLIS;
            int length = Math.min(input[at + 2] & 0xFF, input.length - at - 3);
            number += (head & 0x3F) - STEP;
            timestamp += (head & NEW_TIMESTAMP) != 0 ? 3_000 : 0;
            frames.onPacket(codec.kind(), number, timestamp, (head & MARKER) != 0, input, at + 3, length, now);
            at += 3 + length;
            last = poll(frames, now, last);
        }
        frames.finish();
        poll(frames, now, last);
    }

    private static long poll(ConnectionFrames frames, long now, long before) {
        long last = before;
        for (Frame f = frames.poll(now); f != null; f = frames.poll(now)) {
            boolean inside = f.length() > 0 && f.offset() + f.length() <= f.bytes().length;
            if (!inside || f.timeNanos() <= last) {
                throw new IllegalStateException("length " + f.length() + ", time " + f.timeNanos() + " after " + last);
            }
            last = f.timeNanos();
        }
        frames.pollKeyFrameRequest(now);
        return last;
    }

    /** The payloads are one frame, but for the last, which is the next one. */
    private static byte[] input(Codec codec, String... payloads) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(codec.ordinal());
        for (int i = 0; i < payloads.length; i++) {
            byte[] payload = HexFormat.of().parseHex(payloads[i]);
            boolean marker = i >= payloads.length - 2;
            out.write((marker ? MARKER : 0) | (i == payloads.length - 1 ? NEW_TIMESTAMP : 0) | STEP + 1);
            out.write(2);
            out.write(payload.length);
            out.writeBytes(payload);
        }
        return out.toByteArray();
    }
}

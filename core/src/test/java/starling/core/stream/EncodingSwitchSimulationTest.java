package starling.core.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import starling.core.Repetitions;
import starling.core.buffer.PacketBuffer;
import starling.core.layer.PacketEdits;
import starling.core.rtp.RtpHeader;

/**
 * A sender with three encodings, a server that moves a receiver from one to another again and again, and a receiver that knows
 * nothing of it. Packets are lost and overtake each other on both ways. {@code -Dstarling.switches.seeds=1000} for more.
 */
class EncodingSwitchSimulationTest {
    private static final int SEEDS = Integer.getInteger("starling.switches.seeds", Repetitions.of(10));
    private static final int SWITCHES = 1_000;
    private static final long FRAME_NANOS = 33_333_333L;
    private static final long MILLIS = 1_000_000L;
    private static final int OFF = PacketBuffer.HEADROOM;

    private record Arrival(long at, long order, VideoEncoding encoding, VideoFrame frame, int index,
            PacketBuffer packet) {}

    private final PriorityQueue<Arrival> onTheirWay = new PriorityQueue<>(
            (x, y) -> x.at != y.at ? Long.compare(x.at, y.at) : Long.compare(x.order, y.order));
    private final VideoEncoding[] encodings = new VideoEncoding[3];
    private final List<VideoFrame> frames = new ArrayList<>();
    private final byte[] out = new byte[2_200];
    /** By their number, as they were sent first, since the last switch. */
    private final Map<Integer, byte[]> sent = new HashMap<>();
    private Random random;
    private SendStream stream;
    private ModelReceiver receiver;
    private VideoEncoding present;
    private VideoEncoding wanted;
    /** The first frame of the present encoding that was sent. */
    private int keyFrame;
    private int switches;
    private long order;
    private long now;
    private long settledAt;

    @ParameterizedTest
    @EnumSource
    void shouldNeverLeaveAReceiverWaiting(VideoFrame.Format format) {
        for (int seed = 0; seed < SEEDS; seed++) {
            try {
                new EncodingSwitchSimulationTest().run(format, seed);
            } catch (AssertionError e) {
                throw new AssertionError(format + ", seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    private void run(VideoFrame.Format format, int seed) {
        random = new Random(seed);
        int firstNumber = random.nextInt(1 << 15);
        stream = new SendStream(Tracks.send(format.codec), firstNumber, 0);
        receiver = new ModelReceiver(format, firstNumber);
        for (int i = 0; i < encodings.length; i++) {
            Long error = seed % 2 == 0 ? Long.valueOf(0) : random.nextInt(3) == 0 ? null : random.nextInt(600) * MILLIS;
            encodings[i] = new VideoEncoding(format, random, error);
        }
        while (switches < SWITCHES) {
            wanted = encodings[random.nextInt(encodings.length)];
            if (wanted != present) {
                onTheirWay.removeIf(a -> a.encoding == wanted);
                wanted.unwatched();
                watchUntilSwitched();
                if (random.nextInt(3) == 0) {
                    settle();
                }
            }
        }
    }

    private void watchUntilSwitched() {
        int due = random.nextInt(4);
        for (int i = 0; wanted != null; i++) {
            boolean key = i % 8 == due;
            capture(wanted, key, false);
            if (present != null && present != wanted) {
                capture(present, key && random.nextBoolean(), false);
            }
            pass();
        }
        for (int i = random.nextInt(5); i > 0; i--) {
            capture(present, random.nextInt(20) == 0, false);
            pass();
        }
    }

    /** Everything arrives, and what the receiver misses is repeated. Then it must have every frame that the server has. */
    private void settle() {
        now += 200 * MILLIS;
        arrive();
        capture(present, false, true);
        now += 200 * MILLIS;
        settledAt = now;
        arrive();
        for (int i = 0; i < 3; i++) {
            now += 100 * MILLIS;
            receiver.missing().forEach(n -> repeat(n, 0));
        }
        List<Integer> decoded = receiver.decode();
        decoded.forEach(f -> assertTrue(frames.get(f).decode(), "frame " + f + " was decoded without its reference"));
        List<Integer> expected = frames.subList(keyFrame, frames.size()).stream()
                .filter(f -> f.encoding == present && f.isDecodable()).map(f -> f.number).toList();
        decoded.removeIf(f -> f < keyFrame || frames.get(f).encoding != present);
        assertEquals(expected, decoded, "frames after switch " + switches);
    }

    private void capture(VideoEncoding encoding, boolean key, boolean safe) {
        VideoFrame f = encoding.capture(frames.size(), key, now);
        frames.add(f);
        for (int i = 0; i < f.packets; i++) {
            PacketBuffer p = encoding.packet(f, i);
            if (safe || random.nextInt(50) > 0) {
                send(encoding, f, i, p, safe);
            }
        }
        if (random.nextInt(4) == 0) {
            send(encoding, f, -1, encoding.padding(), safe);
        }
    }

    private void send(VideoEncoding encoding, VideoFrame f, int index, PacketBuffer p, boolean safe) {
        long delay = !safe && random.nextInt(20) == 0 ? random.nextInt(80) * MILLIS : 0;
        onTheirWay.add(new Arrival(now + encoding.lagNanos + delay, order++, encoding, f, index, p));
    }

    private void pass() {
        now += FRAME_NANOS;
        arrive();
        receiver.missing().forEach(n -> repeat(n, 0.5));
    }

    private void arrive() {
        while (!onTheirWay.isEmpty() && onTheirWay.peek().at <= now) {
            Arrival a = onTheirWay.remove();
            a.packet.arrivalNanos = a.at;
            forward(a);
            a.encoding.keep(a.packet);
        }
    }

    private void forward(Arrival a) {
        if (a.index >= 0) {
            a.frame.arrived(a.index);
        }
        if (a.encoding == wanted && stream.canSwitchTo(a.packet)) {
            if (present != null) {
                stream.onEncodingChanged();
                switches++;
            }
            sent.clear();
            keyFrame = a.frame.number;
            present = wanted;
            present.report(stream, a.at);
            wanted = null;
        }
        if (a.encoding != present) {
            return;
        }
        if (a.index < 0) {
            int length = stream.skip(a.packet.sequence) ? 0 : stream.fill(a.packet.sequence, out, OFF);
            deliver(length, 0);
        } else {
            int length = stream.rewrite(a.packet, out, OFF);
            remember(length);
            deliver(length, now == settledAt ? 0 : 0.05);
        }
    }

    private void repeat(int number, double loss) {
        long seq = stream.onNack(number, 0, now);
        PacketBuffer p = seq < 0 ? null : present.kept(seq);
        if (p == null) {
            return;
        }
        if (p.isEmpty()) {
            deliver(stream.fill(seq, out, OFF), 0);
            return;
        }
        int length = stream.rewriteAgain(p, PacketEdits.NONE, out, OFF);
        assertEquals(number, RtpHeader.sequenceNumber(out, OFF));
        remember(length);
        deliver(length, loss);
    }

    private void remember(int length) {
        if (length > 0) {
            byte[] packet = Arrays.copyOfRange(out, OFF, OFF + length);
            byte[] before = sent.putIfAbsent(RtpHeader.sequenceNumber(out, OFF), packet);
            assertTrue(before == null || Arrays.equals(before, packet), "a repeated packet differs");
        }
    }

    private void deliver(int length, double loss) {
        if (length > 0 && random.nextDouble() >= loss) {
            receiver.onPacket(out, OFF, length);
        }
    }
}

package starling.bench;

import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import starling.core.buffer.BigEndian;
import starling.core.buffer.PacketBuffer;
import starling.core.codec.LayerReader;
import starling.core.codec.PacketLayer;
import starling.core.id.ConnectionId;
import starling.core.layer.LayerMeter;
import starling.core.layer.LayerSelector;
import starling.core.layer.LayerTarget;
import starling.core.layer.PacketEdits;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.RtpStream;
import starling.core.media.SendTrack;
import starling.core.media.TrackKey;
import starling.core.rtp.RtpHeader;
import starling.core.srtp.SrtpProfile;
import starling.core.srtp.SrtpSendContext;
import starling.core.srtp.SrtpSender;
import starling.core.stream.SendStream;

/**
 * One VP8 packet that is sent to one of {@value #RECEIVERS} receivers: layer selection, copy and encryption, without the kernel. The cost
 * of dropped packets is charged to those that are sent.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class LayerBenchmark {
    private static final int RECEIVERS = 100;
    private static final int PACKETS_PER_FRAME = 3;
    /** Whole patterns of the layers, however many are dropped. */
    private static final int SENT_PACKETS = 4 * PACKETS_PER_FRAME;
    private static final int[] TEMPORAL = {0, 2, 1, 2};

    /** How many of three temporal layers the receivers get; 0: the stream has no layers. */
    @Param({"0", "3", "2", "1"})
    public int layers;

    private final SendStream[] streams = new SendStream[RECEIVERS];
    private final LayerSelector[] selectors = new LayerSelector[RECEIVERS];
    private final SrtpSendContext[] contexts = new SrtpSendContext[RECEIVERS];
    private final LayerReader reader = new LayerReader();
    private final LayerMeter meter = new LayerMeter();
    private final PacketBuffer packet = new PacketBuffer();
    private final byte[] out = new byte[packet.bytes.length];

    @Setup
    public void setUp() {
        TrackKey source = new TrackKey(ConnectionId.random(new Random(1), 0), MediaKind.VIDEO);
        SrtpProfile profile = SrtpProfile.AEAD_AES_128_GCM;
        packet.length = 1_100;
        packet.sequence = -1;
        for (int i = 0; i < RECEIVERS; i++) {
            streams[i] = new SendStream(
                    new SendTrack(source, "1", Codec.VP8, new RtpStream(120, i + 1), RtpStream.NONE, true, 0xFFFF), i,
                    i);
            selectors[i] = new LayerSelector();
            selectors[i].target(new LayerTarget(0, PacketLayer.TOP, Math.max(0, layers - 1)));
            contexts[i] = new SrtpSender(profile, new byte[profile.keyLength()], new byte[profile.saltLength()])
                    .context(i + 1);
        }
    }

    @Benchmark
    @OperationsPerInvocation(SENT_PACKETS * RECEIVERS)
    public int send() {
        int bytes = 0;
        for (int sent = 0; sent < SENT_PACKETS * RECEIVERS;) {
            next();
            for (int i = 0; i < RECEIVERS; i++) {
                int edits = packet.layer == 0 ? PacketEdits.NONE : selectors[i].select(packet, false);
                if (edits == LayerSelector.DROP) {
                    streams[i].skip(packet.sequence);
                } else {
                    bytes += contexts[i].protect(out, PacketBuffer.HEADROOM,
                            streams[i].rewrite(packet, edits, out, PacketBuffer.HEADROOM));
                    sent++;
                }
            }
        }
        return bytes;
    }

    private void next() {
        long number = ++packet.sequence;
        long frame = number / PACKETS_PER_FRAME;
        packet.keyFrame = number == 0;
        RtpHeader.writeFixed(packet.bytes, packet.offset, 96, number % PACKETS_PER_FRAME == PACKETS_PER_FRAME - 1,
                (int) number,
                frame * 3_000, 7);
        int at = packet.offset + RtpHeader.FIXED_SIZE;
        BigEndian.put16(packet.bytes, at, layers == 0 ? 0x9080 : 0x90E0);
        BigEndian.put16(packet.bytes, at + 2, 0x8000 | (int) frame & 0x7FFF);
        packet.bytes[at + 5] = (byte) (TEMPORAL[(int) (frame % TEMPORAL.length)] << 6);
        packet.layer = reader.read(Codec.VP8, packet);
        meter.onPacket(packet);
    }
}

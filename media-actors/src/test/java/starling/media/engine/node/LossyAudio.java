package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import starling.core.media.Codec;
import starling.core.media.MediaOptions;
import starling.core.media.ParameterSets;
import starling.core.media.ReceiveTrack;
import starling.core.rtcp.ReportBlock;
import starling.core.rtcp.RtcpKind;
import starling.core.rtcp.RtcpReader;
import starling.core.rtcp.RtcpWriter;
import starling.core.rtp.RtpHeader;

/** Both ends of an audio call as Chromium plays them, each behind a link that loses packets. Frames are 20 ms long and carry their number. */
final class LossyAudio {
    static final int RED_PT = 63;
    static final int FRAME_BYTES = 160;
    static final BooleanSupplier NO_LOSS = () -> false;
    private static final int SAMPLES = 960;

    private LossyAudio() {}

    /** Loses that share of all packets, in bursts of that length. */
    static BooleanSupplier loss(int percent, int burst, long seed) {
        Random random = new Random(seed);
        double begins = percent / (percent + burst * (100.0 - percent));
        int[] left = {0};
        return () -> {
            left[0] = left[0] == 0 && random.nextDouble() < begins ? burst : left[0];
            return left[0] > 0 && left[0]-- > 0;
        };
    }

    private static byte[] frame(int number, boolean encrypted) {
        byte[] frame = new byte[FRAME_BYTES];
        Arrays.fill(frame, (byte) number);
        // An encrypted frame of 20 ms may claim 120 ms.
        ByteBuffer.wrap(frame).put((byte) (encrypted ? 0x19 : 0xFC)).putInt(number);
        frame[FRAME_BYTES - 1] = (byte) new SplittableRandom(number).nextInt(encrypted ? 256 : 32);
        return frame;
    }

    private static boolean isAudio(byte[] packet) {
        return (packet[1] & 0xE0) != 0xC0 && RtpHeader.ssrc(packet, 0) == SimulatedClient.FIRST_SSRC;
    }

    static final class Speaker {
        final SimulatedClient client;
        BooleanSupplier loses = NO_LOSS;
        boolean sendsRed;
        boolean encrypts;
        /** From this byte on, a RED payload is encrypted as a whole. */
        int clearRedBytes = Integer.MAX_VALUE;
        /** Between two frames. It is never retransmitted. */
        int paddingPackets;
        int rttMillis = 60;
        int frames;
        int reportedLossPercent;
        private final Map<Integer, byte[]> sent = new HashMap<>();
        /** By sequence number: when its retransmission arrives. */
        private final Map<Integer, Integer> resendAt = new TreeMap<>();
        private int sequence = 65_000;
        private int millis;

        Speaker(SimulatedClient client, ReceiveTrack... others) {
            this.client = client;
            ReceiveTrack plain = Tracks.sent(Codec.OPUS);
            ReceiveTrack audio = new ReceiveTrack("0", Codec.OPUS, plain.media(), plain.rtx(), plain.feedback(), 0,
                    plain.extensionBits(), List.of(), ParameterSets.NONE, RED_PT);
            client.negotiate(Stream.concat(Stream.of(audio), Stream.of(others)).toList(), List.of());
        }

        void onMillisecond() {
            if (++millis % 20 == 0) {
                speak();
            }
            for (byte[] rtcp = client.media.poll(); rtcp != null; rtcp = client.media.poll()) {
                read(new RtcpReader().reset(rtcp, 0, rtcp.length));
            }
            resendAt.entrySet().removeIf(due -> due.getValue() == millis && transmit(sent.get(due.getKey())));
        }

        private void speak() {
            ByteArrayOutputStream payload = new ByteArrayOutputStream();
            boolean red = sendsRed && frames > 0;
            if (red) {
                payload.writeBytes(
                        ByteBuffer.allocate(5).putInt((0x80 | Tracks.AUDIO_PT) << 24 | SAMPLES << 10 | FRAME_BYTES)
                                .put((byte) Tracks.AUDIO_PT).array());
                payload.writeBytes(frame(frames - 1, encrypts));
            }
            payload.writeBytes(frame(frames, encrypts));
            byte[] bytes = payload.toByteArray();
            SplittableRandom keyStream = new SplittableRandom(frames);
            for (int i = clearRedBytes; red && i < bytes.length; i++) {
                bytes[i] ^= (byte) keyStream.nextInt();
            }
            byte[] sealed = seal(red ? RED_PT : Tracks.AUDIO_PT, bytes);
            sent.put(sequence & 0xFFFF, sealed);
            transmit(sealed);
            for (int i = 0; i < paddingPackets; i++) {
                transmit(seal(red ? RED_PT : Tracks.AUDIO_PT, new byte[0]));
            }
            frames++;
        }

        private byte[] seal(int payloadType, byte[] payload) {
            byte[] packet = ByteBuffer.allocate(12 + payload.length).put(12, payload).array();
            RtpHeader.writeFixed(packet, 0, payloadType, false, ++sequence, (long) frames * SAMPLES - 500_000,
                    Tracks.SSRC);
            return client.sealed(packet);
        }

        private boolean transmit(byte[] sealed) {
            if (!loses.getAsBoolean()) {
                client.send(sealed);
            }
            return true;
        }

        private void read(RtcpReader rtcp) {
            IntConsumer resend = number -> {
                if (sent.containsKey(number & 0xFFFF)) {
                    resendAt.putIfAbsent(number & 0xFFFF, millis + rttMillis);
                }
            };
            while (rtcp.next()) {
                if (rtcp.kind() == RtcpKind.RECEIVER_REPORT) {
                    reportedLossPercent = Math
                            .round(ReportBlock.fractionLost(rtcp.bytes(), rtcp.blockOffset(0)) / 2.56f);
                }
                for (int i = 0; rtcp.kind() == RtcpKind.NACK && i < rtcp.nackCount(); i++) {
                    int first = rtcp.nackSequence(i);
                    int mask = rtcp.nackBitmask(i) << 1 | 1;
                    IntStream.range(0, 17).filter(bit -> (mask >> bit & 1) != 0)
                            .forEach(bit -> resend.accept(first + bit));
                }
            }
        }
    }

    static final class Listener {
        final SimulatedClient client;
        BooleanSupplier loses = NO_LOSS;
        boolean sendsNacks;
        boolean decodesFec;
        /** From a request to its retransmission. */
        int rttMillis;
        /** Of all RTP packets that arrived. */
        long bytes;
        /** The frame of each packet that came, in their order. */
        final List<Integer> primaries = new ArrayList<>();
        /** By frame, from any block: when it came first. */
        final TreeMap<Integer, Integer> heardAt = new TreeMap<>();
        int latestBytes;
        int redPackets;
        int retransmissions;
        int newestSequence = -1;
        private final Map<Integer, byte[]> onTheWire = new HashMap<>();
        /** SRTP has decrypted them, and would drop a retransmission as a replay. */
        private final Map<Integer, byte[]> dropped = new HashMap<>();
        /** By sequence number: when its retransmission arrives. */
        private final Map<Integer, Integer> resent = new TreeMap<>();
        /** By frame: when it came first, also as in-band FEC in the next frame. */
        private final Map<Integer, Integer> decodableAt = new HashMap<>();
        private final Speaker speaker;
        private int expected;
        private int received;
        private int millis;

        Listener(SimulatedClient client, Speaker of, boolean takesRed, MediaOptions options) {
            this.client = client;
            this.speaker = of;
            client.negotiate(List.of(), List.of(
                    Tracks.received(of.client.id, Codec.OPUS, SimulatedClient.FIRST_SSRC).with(options,
                            takesRed ? RED_PT : 0)));
            client.wire = client.wire.andThen(this::onWire);
        }

        private void onWire(byte[] sealed) {
            if ((sealed[0] & 0xC0) == 0x80 && isAudio(sealed)) {
                byte[] first = onTheWire.putIfAbsent(RtpHeader.sequenceNumber(sealed, 0), sealed.clone());
                if (first != null) {
                    assertArrayEquals(first, sealed, "an SRTP index with other content");
                    retransmissions++;
                    resent.putIfAbsent(RtpHeader.sequenceNumber(sealed, 0), millis + rttMillis);
                }
            }
        }

        void onMillisecond() {
            resent.forEach((number, due) -> {
                if (due <= millis && dropped.containsKey(number) && !loses.getAsBoolean()) {
                    received++;
                    hear(dropped.remove(number));
                }
            });
            resent.values().removeIf(due -> due <= millis);
            for (byte[] packet = client.media.poll(); packet != null; packet = client.media.poll()) {
                if (isAudio(packet)) {
                    receive(packet);
                }
            }
            if (++millis % 5_000 == 0) {
                byte[] report = new byte[RtcpWriter.RECEIVER_REPORT_SIZE + ReportBlock.SIZE];
                RtcpWriter.receiverReport(report, 0, 1, 1);
                ReportBlock.write(report, RtcpWriter.RECEIVER_REPORT_SIZE, SimulatedClient.FIRST_SSRC, 0,
                        expected - received, newestSequence, 0, 0, 0);
                client.sendMedia(report);
            }
        }

        private void receive(byte[] packet) {
            int number = RtpHeader.sequenceNumber(packet, 0);
            if (loses.getAsBoolean()) {
                dropped.put(number, packet);
                return;
            }
            int ahead = newestSequence < 0 ? 1 : Math.max(0, (short) (number - newestSequence));
            newestSequence = ahead > 0 ? number : newestSequence;
            expected += ahead;
            received++;
            hear(packet);
            IntStream.range(number - 10 - rttMillis / 10, number)
                    .filter(each -> sendsNacks && dropped.containsKey(each))
                    .forEach(each -> MovingRoom.nack(client, each));
        }

        private void hear(byte[] packet) {
            if (packet.length == RtpHeader.FIXED_SIZE) {
                return;
            }
            latestBytes = packet.length;
            bytes += packet.length;
            ByteBuffer payload = ByteBuffer.wrap(packet).position(RtpHeader.payloadOffset(packet, 0));
            List<Integer> offsets = new ArrayList<>();
            if (RtpHeader.payloadType(packet, 0) == RED_PT) {
                redPackets++;
                while (payload.get(payload.position()) < 0) {
                    int header = payload.getInt();
                    assertEquals((0x80 | Tracks.AUDIO_PT) << 24 | FRAME_BYTES, header & 0xFF00_03FF);
                    offsets.add(header >> 10 & 0x3FFF);
                }
                assertEquals(Tracks.AUDIO_PT, payload.get());
            }
            offsets.add(0);
            assertEquals(offsets.size() * FRAME_BYTES, payload.remaining());
            int primary = payload.getInt(packet.length - FRAME_BYTES + 1);
            primaries.add(primary);
            for (int offset : offsets) {
                byte[] block = new byte[FRAME_BYTES];
                payload.get(block);
                assertArrayEquals(frame(primary - offset / SAMPLES, block[0] == 0x19), block);
                int frame = primary - offset / SAMPLES;
                heardAt.putIfAbsent(frame, millis);
                decodableAt.putIfAbsent(frame, millis);
                if (decodesFec && speaker.reportedLossPercent > 0) {
                    decodableAt.putIfAbsent(frame - 1, millis);
                }
            }
        }

        /** From the speaker to here, for a frame that came. Both must have started in the same millisecond. */
        int delayMillis(int frame) {
            return heardAt.get(frame) - 20 * (frame + 1);
        }

        /** What NetEq sizes its buffer by: how much later a packet in order is than the fastest of the last 2 s. */
        int maxJitterMillis() {
            int jitter = 0;
            int newest = -1;
            for (int frame : primaries) {
                if (frame > newest) {
                    newest = frame;
                    for (int earlier : heardAt.subMap(frame - 100, frame).keySet()) {
                        jitter = Math.max(jitter, delayMillis(frame) - delayMillis(earlier));
                    }
                }
            }
            return jitter;
        }

        /** Of these frames: those that never came, or later than a jitter buffer waits. */
        double concealedPercent(int from, int to) {
            long concealed = IntStream.range(from, to).filter(frame -> !decodableAt.containsKey(frame)
                    || heardAt.getOrDefault(frame + 4, Integer.MAX_VALUE) < decodableAt.get(frame)).count();
            return 100.0 * concealed / (to - from);
        }
    }
}

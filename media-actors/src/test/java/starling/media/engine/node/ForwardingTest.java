package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.media.engine.node.Tracks.vp8;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.media.Codec;
import starling.core.media.HeaderExtension;
import starling.core.media.MediaKind;
import starling.core.media.TrackKey;
import starling.core.rtp.RtpExtensionWriter;
import starling.core.rtp.RtpExtensions;
import starling.core.rtp.RtpHeader;
import starling.core.srtp.PacketTransform;
import starling.media.engine.LoopCounter;

class ForwardingTest {
    private SimulatedNode node;

    @BeforeEach
    void open() throws IOException {
        node = new SimulatedNode();
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    private SimulatedClient sender(boolean relayed) {
        return node.join(relayed).sends(Codec.VP8);
    }

    private SimulatedClient receiver(SimulatedClient sender, boolean relayed) {
        return node.join(relayed).receives(sender, Codec.VP8);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldForwardEveryPacketFromTheFirstKeyFrameOn(boolean relayed) {
        SimulatedClient sender = sender(relayed);
        SimulatedClient receiver = receiver(sender, relayed);
        receiver.media.clear();

        sender.sendMedia(vp8(1, false));
        sender.sendMedia(vp8(2, true));
        sender.sendMedia(vp8(3, false));
        node.turn();

        List<byte[]> got = new ArrayList<>(receiver.media);
        assertEquals(2, got.size());
        assertEquals(SimulatedClient.FIRST_SSRC, RtpHeader.ssrc(got.get(0), 0));
        assertEquals(1, RtpHeader.sequenceNumber(got.get(1), 0) - RtpHeader.sequenceNumber(got.get(0), 0));
        assertArrayEquals(payload(vp8(3, false)), payload(got.get(1)));
    }

    private static byte[] payload(byte[] packet) {
        return Arrays.copyOfRange(packet, RtpHeader.FIXED_SIZE, packet.length);
    }

    @Test
    void shouldForwardWhatComesInSendIndications() {
        SimulatedClient sender = sender(true);
        SimulatedClient receiver = receiver(sender, false);
        receiver.media.clear();

        for (int sequence = 1; sequence <= 20; sequence++) {
            sender.sendIndication(sender.sealed(vp8(sequence, sequence == 1)));
        }
        node.turn();

        List<byte[]> got = new ArrayList<>(receiver.media);
        assertEquals(20, got.size());
        for (int i = 0; i < got.size(); i++) {
            assertEquals(vp8(i + 1, false)[100], got.get(i)[100], "payload of packet " + i);
        }
    }

    @Test
    void shouldRetransmitAsRtxWhatTheReceiverMisses() {
        SimulatedClient sender = sender(false);
        SimulatedClient receiver = receiver(sender, true);
        receiver.media.clear();
        sender.sendMedia(vp8(2, true));
        node.turn();
        int lost = RtpHeader.sequenceNumber(receiver.media.peekLast(), 0);

        receiver.sendMedia(nack(lost));
        node.turn();

        byte[] rtx = receiver.media.peekLast();
        assertEquals(Tracks.RTX_PT, RtpHeader.payloadType(rtx, 0));
        assertEquals(SimulatedClient.FIRST_SSRC + 1, RtpHeader.ssrc(rtx, 0));
        assertEquals(lost, (rtx[12] & 0xFF) << 8 | rtx[13] & 0xFF);
        assertEquals(1, node.counters().get(LoopCounter.RTX_SENT));
    }

    @Test
    void shouldNotLookForEveryPacketThatAReceiverPretendsToMiss() {
        SimulatedClient sender = sender(false);
        SimulatedClient glutton = receiver(sender, false);
        SimulatedClient receiver = receiver(sender, false);
        sender.sendMedia(vp8(1, true));
        node.turn();
        int lost = RtpHeader.sequenceNumber(receiver.media.peekLast(), 0);
        int neverSent = RtpHeader.sequenceNumber(glutton.media.peekLast(), 0) + 1;

        for (int index = 0; index < 100; index++) {
            glutton.sendMedia(manyNacks(neverSent));
        }
        receiver.sendMedia(nack(lost));
        node.turn();

        assertEquals(100 - 20_000 / 290, node.counters().get(LoopCounter.RTCP_LIMITED), 1);
        assertEquals(1, node.counters().get(LoopCounter.RTX_SENT));
    }

    /** As many as fit into a packet. */
    private static byte[] manyNacks(int from) {
        int entries = 290;
        ByteBuffer packet = ByteBuffer.allocate(12 + 4 * entries);
        packet.putShort((short) 0x81CD).putShort((short) (2 + entries)).putInt(1)
                .putInt((int) SimulatedClient.FIRST_SSRC);
        for (int i = 0; i < entries; i++) {
            packet.putShort((short) (from + 17 * i)).putShort((short) -1);
        }
        return packet.array();
    }

    private static byte[] nack(int sequence) {
        return ByteBuffer.allocate(16).putInt(0x81CD0003).putInt(1).putInt((int) SimulatedClient.FIRST_SSRC)
                .putInt(sequence << 16).array();
    }

    @Test
    void shouldKeepNothingOfSendersThatHaveGone() {
        SimulatedClient sender = sender(false);
        SimulatedClient receiver = receiver(sender, false);

        for (int i = 0; i < 1_000; i++) {
            receiver.receives(sender, Codec.VP8);
        }

        assertEquals(2, node.latestSender.ssrcCount());
    }

    @Test
    void shouldSendNothingOfABlockedSourceToThatReceiverAlone() {
        SimulatedClient sender = sender(false);
        SimulatedClient receiver = receiver(sender, true);
        SimulatedClient other = receiver(sender, false);
        sender.sendMedia(vp8(1, true));
        node.turn();
        int before = RtpHeader.sequenceNumber(receiver.media.peekLast(), 0);

        sender.sendMedia(vp8(2, false));
        receiver.session().orders().block(Set.of(new TrackKey(sender.id, MediaKind.VIDEO)), node.nowNanos());
        receiver.media.clear();
        other.media.clear();
        sender.sendMedia(vp8(3, true));
        receiver.sendMedia(nack(before));
        node.run(3_000);

        assertEquals(List.of(), List.copyOf(receiver.media));
        assertEquals(2,
                other.media.stream().filter(packet -> RtpHeader.payloadType(packet, 0) == Tracks.VIDEO_PT).count());
    }

    @Test
    void shouldGoOnWithAKeyFrameWhenASourceIsNoLongerBlocked() {
        SimulatedClient sender = sender(false);
        SimulatedClient receiver = receiver(sender, false);
        sender.sendMedia(vp8(1, true));
        node.turn();
        int before = RtpHeader.sequenceNumber(receiver.media.peekLast(), 0);
        receiver.session().orders().block(Set.of(new TrackKey(sender.id, MediaKind.VIDEO)), node.nowNanos());
        for (int sequence = 2; sequence < 50; sequence++) {
            sender.sendMedia(vp8(sequence, sequence == 2));
        }
        node.run(700);
        receiver.media.clear();
        long asked = node.counters().get(LoopCounter.PLI_SENT);

        receiver.session().orders().block(Set.of(), node.nowNanos());
        sender.sendMedia(vp8(50, false));
        node.run(10);
        assertEquals(List.of(), List.copyOf(receiver.media));
        assertEquals(1, node.counters().get(LoopCounter.PLI_SENT) - asked);
        sender.sendMedia(vp8(51, true));
        node.turn();

        assertEquals(1, receiver.media.size());
        assertEquals(before + 1 & 0xFFFF, RtpHeader.sequenceNumber(receiver.media.peekLast(), 0));
    }

    /** Half of all numbers later, where a receiver takes them for old ones. */
    @Test
    void shouldGoOnWithTheFrameNumbersOfAv1() {
        SimulatedClient sender = node.join(false).sends(Codec.AV1);
        SimulatedClient receiver = node.join(false).receives(sender, Codec.AV1);
        sender.sendMedia(av1(1, 1_001));
        node.turn();
        receiver.session().orders().block(Set.of(new TrackKey(sender.id, MediaKind.VIDEO)), node.nowNanos());
        receiver.media.clear();

        receiver.session().orders().block(Set.of(), node.nowNanos());
        sender.sendMedia(av1(2, 46_001));
        node.turn();

        assertEquals(1_002, RtpExtensions.unsigned(receiver.media.peekLast(), 0,
                HeaderExtension.DEPENDENCY_DESCRIPTOR.id()) & 0xFFFF);
    }

    /** A key frame. */
    private static byte[] av1(int sequence, int frameNumber) {
        byte[] packet = new byte[30];
        RtpHeader.writeFixed(packet, 0, Tracks.VIDEO_PT, true, sequence, 3_000L * frameNumber, Tracks.SSRC);
        int payload = new RtpExtensionWriter().begin(packet, 0)
                .add(HeaderExtension.DEPENDENCY_DESCRIPTOR.id(), 0xC00000 | frameNumber, 3).finish();
        packet[payload] = 0x18;
        return packet;
    }

    @Test
    void shouldSendNothingOfASourceThatWasBlockedBeforeItWasNegotiated() {
        SimulatedClient sender = sender(false);
        SimulatedClient receiver = node.join(false);
        receiver.session().orders().block(Set.of(new TrackKey(sender.id, MediaKind.VIDEO)), node.nowNanos());
        receiver.receives(sender, Codec.VP8);
        receiver.media.clear();

        sender.sendMedia(vp8(1, true));
        node.turn();

        assertEquals(List.of(), List.copyOf(receiver.media));
    }

    @Test
    void shouldAskForOneKeyFrameHoweverManyJoin() {
        SimulatedClient sender = sender(false);
        sender.sendMedia(vp8(1, false));
        node.turn();
        for (int i = 0; i < 20; i++) {
            receiver(sender, false);
        }

        assertTrue(node.counters().get(LoopCounter.PLI_SENT) <= 1 + node.nowNanos() / 500_000_000L,
                "PLIs: " + node.counters().get(LoopCounter.PLI_SENT));
        assertTrue(node.counters().get(LoopCounter.PLI_SENT) >= 1);
    }

    @Test
    void shouldAskForAKeyFrameFiveTimesWhenAnApplicationWantsOne() {
        SimulatedClient sender = sender(false);
        sender.sendMedia(vp8(1, true));
        node.run(6_000); // it is asked as its picture stands still
        long before = node.counters().get(LoopCounter.PLI_SENT);

        sender.session().requestKeyFrame(OptionalInt.empty(), node.nowNanos());
        node.turn();
        assertEquals(1, node.counters().get(LoopCounter.PLI_SENT) - before);
        node.run(10_000);
        assertEquals(5, node.counters().get(LoopCounter.PLI_SENT) - before);

        sender.session().requestKeyFrame(OptionalInt.of(1), node.nowNanos());
        node.turn();
        sender.sendMedia(vp8(2, true));
        node.run(5_000);
        assertEquals(6, node.counters().get(LoopCounter.PLI_SENT) - before);
    }

    @Test
    void shouldCloseASessionWhoseClientHasGone() {
        SimulatedClient sender = sender(false);
        SimulatedClient receiver = receiver(sender, true);
        receiver.vanish();

        node.run(20_000);

        assertEquals("ICE_FAILED", receiver.closed());
        assertEquals(null, sender.closed());
    }

    @Test
    void shouldAllocateNothingPerForwardedPacket() {
        int receivers = 100;
        int packets = 10_000;
        node.cipher(PacketTransform.NONE);
        SimulatedClient sender = sender(true);
        for (int i = 0; i < receivers; i++) {
            receiver(sender, true);
        }
        node.countOnly();
        List<byte[]> datagrams = new ArrayList<>();
        for (int i = 0; i < 3 * packets; i++) {
            datagrams.add(sender.framed(sender.sealed(vp8(i + 1, i % 300 == 0))));
        }
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long best = Long.MAX_VALUE;
        for (int round = 0; round < 3; round++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            long sent = node.sent();
            for (int i = round * packets; i < (round + 1) * packets; i++) {
                sender.toNode(datagrams.get(i));
                node.pass(200_000);
                node.turn();
            }
            best = Math.min(best, threads.getCurrentThreadAllocatedBytes() - before);
            assertTrue(node.sent() - sent >= (long) receivers * packets, "sent " + (node.sent() - sent));
        }

        // Two seconds of virtual time pass: what is left are the ICE checks of 101 clients and the published counters.
        assertTrue(best < 100_000, "bytes for 1,000,000 packets: " + best);
    }
}

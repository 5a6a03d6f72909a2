package starling.core.srtp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import starling.core.Repetitions;
import starling.core.rtp.RtpHeader;

class IndexReservationTest {
    private static final SrtpProfile PROFILE = SrtpProfile.AEAD_AES_128_GCM;
    private static final int SSRC = 7;

    /** One node's sender, and every index that it has sealed. */
    private static final class Node implements IndexWatcher {
        final SrtpSender srtp = SrtpSender.withTransform(PROFILE, PacketTransform.NONE);
        final SrtpReceiver unused = SrtpReceiver.withTransform(PROFILE, PacketTransform.NONE);
        final BitSet used = new BitSet();
        final List<String> alarms = new ArrayList<>();
        private final byte[] packet = new byte[64];
        long next;

        Node(int first) {
            next = first;
        }

        Node(SrtpState state) {
            state.resume(srtp, unused);
            next = state.sentRtp().get(SSRC) + 1;
        }

        /** Returns how many have left. */
        int send(int packets) {
            int before = used.cardinality();
            for (int i = 0; i < packets; i++) {
                RtpHeader.writeFixed(packet, 0, 96, false, (int) next++, 0, SSRC);
                if (srtp.context(SSRC).protect(packet, 0, RtpHeader.FIXED_SIZE) >= 0) {
                    used.set((int) srtp.context(SSRC).sent().highest());
                }
            }
            return used.cardinality() - before;
        }

        Optional<SrtpState> checkpoint() {
            srtp.beginReservations();
            return srtp.reserve(SSRC, (int) next, false, this)
                    .map(start -> SrtpState.of(srtp, unused).forStandby(Map.of(SSRC, start)));
        }

        @Override
        public void checkpointDue() {
            alarms.add("checkpoint at " + (next - 1));
        }

        @Override
        public void indicesRunOut() {
            alarms.add("new SSRC at " + (next - 1));
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, Repetitions.of(40));
    }

    /** The owner freezes at any step, with a checkpoint or its confirmation under way, and later sends as much as it can. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldUseNoIndexTwiceWhereverTheOwnerFreezes(int seed) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        BitSet used = new BitSet();
        Node owner = new Node(random.nextInt(1 << 15));
        for (int takeover = 0; takeover < 3; takeover++) {
            Optional<SrtpState> held = owner.checkpoint();
            Optional<SrtpState> sent = held;
            for (int step = 0, steps = random.nextInt(12); step < steps; step++) {
                owner.send(random.nextBoolean() ? random.nextInt(40) : random.nextInt(9_000));
                switch (step % 3) {
                    case 0 -> owner.srtp.confirmReservations();
                    case 1 -> sent = owner.checkpoint();
                    default -> held = sent;
                }
            }
            if (held.isEmpty()) {
                return; // the standby takes a new SSRC
            }
            Node standby = new Node(held.get());
            assertTrue(owner.used.isEmpty() || standby.next - owner.used.length() < 1 << 15, "the client can follow");
            owner.send(40_000);
            assertFalse(used.intersects(owner.used), "an index of an earlier owner");
            used.or(owner.used);
            assertTrue(standby.next >= used.length(), "the standby begins at " + standby.next);
            owner = standby;
        }
    }

    @Test
    void shouldWarnTwiceAndStopAtTheStandbysIndicesUntilAConfirmation() {
        Node owner = new Node(1_000);
        owner.checkpoint();

        assertEquals(16_000, owner.send(16_100));
        assertEquals(List.of("checkpoint at 9000", "new SSRC at 13000"), owner.alarms);
        owner.checkpoint();
        assertEquals(0, owner.send(10));
        owner.srtp.confirmReservations();
        assertEquals(10, owner.send(10));
    }

    @Test
    void shouldHaveNoLimitAfterTheRelease() {
        Node owner = new Node(0);
        owner.checkpoint();
        owner.srtp.beginReservations();
        owner.srtp.confirmReservations();

        assertEquals(70_000, owner.send(70_000));
        assertEquals(List.of(), owner.alarms);
    }

    @Test
    void shouldKeepASilentSsrcWithinTheClientsReachOrGiveItUp() {
        Node node = new Node(30_000);
        node.send(100);
        List<Long> jumps = new ArrayList<>();
        for (Optional<SrtpState> next = node.checkpoint(); next.isPresent(); next = node.checkpoint()) {
            node = new Node(next.get());
            jumps.add(node.next - 30_100);
        }
        assertEquals(List.of(16_000L, 24_000L, 28_000L, 30_000L), jumps);

        node.send(32);
        assertEquals(node.next + 16_000, new Node(node.checkpoint().orElseThrow()).next);
    }
}

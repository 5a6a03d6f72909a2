package starling.core.srtp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static starling.core.srtp.Packets.OFFSET;
import static starling.core.srtp.Packets.SSRC;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One node's two directions go on at another. */
class SrtpStateTest {
    private static final SrtpProfile PROFILE = SrtpProfile.AEAD_AES_128_GCM;
    private static final int LENGTH = Packets.rtpLength(10);
    private static final int SEALED = LENGTH + PROFILE.rtpOverhead();
    private static final int SEALED_RTCP = Packets.rtcpLength() + PROFILE.rtcpOverhead();

    private final SrtpSender clientSender = Packets.sender(PROFILE, 1);
    private final SrtpReceiver clientReceiver = Packets.receiver(PROFILE, 2);
    private SrtpSender sender = Packets.sender(PROFILE, 2);
    private SrtpReceiver receiver = Packets.receiver(PROFILE, 1);

    private void move() {
        SrtpState state = SrtpState.of(sender, receiver);
        sender = Packets.sender(PROFILE, 2);
        receiver = Packets.receiver(PROFILE, 1);
        state.resume(sender, receiver);
    }

    private static byte[] rtp(SrtpSender from, int sequence) {
        byte[] b = Packets.rtp(SSRC, sequence, 10);
        assertEquals(SEALED, from.context(SSRC).protect(b, OFFSET, LENGTH), "number " + sequence);
        return b;
    }

    private static byte[] rtcp(SrtpSender from) {
        byte[] b = Packets.rtcp(SSRC);
        from.protectRtcp(b, OFFSET, Packets.rtcpLength());
        return b;
    }

    @Test
    void shouldKeepTheRolloverCountersOfBothDirections() {
        for (int sequence = 0; sequence < 3 * 65_536; sequence += 9_973) {
            assertEquals(LENGTH, clientReceiver.unprotectRtp(rtp(sender, sequence), OFFSET, SEALED));
            assertEquals(LENGTH, receiver.unprotectRtp(rtp(clientSender, sequence), OFFSET, SEALED));
            move();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1_023, 1_024, 1_025, 1_087})
    void shouldUseNoIndexUpToTheHighestOfTheNodeBeforeButAllBehindIt(int highest) {
        rtp(sender, highest);
        move();

        for (int sequence = highest + 100; sequence > highest; sequence--) {
            rtp(sender, sequence);
        }
        for (int sequence = 0; sequence <= highest; sequence++) {
            assertEquals(SrtpSendContext.REPEATED,
                    sender.context(SSRC).protect(Packets.rtp(SSRC, sequence, 10), OFFSET, LENGTH),
                    "number " + sequence);
        }
    }

    @Test
    void shouldBeginAnywhereWithAnSsrcOfWhichNothingWasSent() {
        sender.context(SSRC);
        move();

        assertEquals(LENGTH, clientReceiver.unprotectRtp(rtp(sender, 40_000), OFFSET, SEALED));
        assertEquals(LENGTH, clientReceiver.unprotectRtp(rtp(sender, 39_900), OFFSET, SEALED));
    }

    @Test
    void shouldGoOnWithTheIndexOfReports() {
        for (int i = 0; i < 3; i++) {
            assertEquals(Packets.rtcpLength(), clientReceiver.unprotectRtcp(rtcp(sender), OFFSET, SEALED_RTCP));
            move();
        }
    }

    @Test
    void shouldRefuseWhatTheNodeBeforeHasReceived() {
        byte[] rtp = rtp(clientSender, 7);
        byte[] rtcp = rtcp(clientSender);
        receiver.unprotectRtp(rtp.clone(), OFFSET, SEALED);
        receiver.unprotectRtcp(rtcp.clone(), OFFSET, SEALED_RTCP);

        move();

        assertEquals(SrtpReceiver.REPLAYED, receiver.unprotectRtp(rtp, OFFSET, SEALED));
        assertEquals(SrtpReceiver.REPLAYED, receiver.unprotectRtcp(rtcp, OFFSET, SEALED_RTCP));
        assertEquals(Packets.rtcpLength(), receiver.unprotectRtcp(rtcp(clientSender), OFFSET, SEALED_RTCP));
    }
}

package starling.core.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import starling.core.Repetitions;
import starling.core.rtp.RtpHeader;

/** Payloads are written as descriptor, space, frame. A star stands for the RTP marker. */
public class Vp9FlattenerTest {
    private static final String KEY = "824983420027f016760a";
    private static final String HIDDEN_KEY = "804983420027f016760a";
    private static final String LOWER = "87020009000550000040aa";
    private static final String HIDDEN_LOWER = "850100048002a8000020aa";
    private static final String UPPER = "8702000009fe059e400154000010aa";
    /** In flexible mode, as Chromium sends it, with a structure of two layers. */
    private static final List<String> KEY_FRAME = List.of("be01003002800168050002d0 " + KEY, "*bc0103 " + UPPER);

    private final Vp9Flattener flattener = new Vp9Flattener();

    @Test
    void shouldHideLowerLayersAndRemoveWhatFfmpegCannotRead() {
        assertEquals(List.of("*8c01" + HIDDEN_KEY, "*cc01" + UPPER), send(KEY_FRAME));
        assertEquals(List.of("c802" + HIDDEN_LOWER, "*c402bb", "*cc02" + UPPER),
                send(List.of("f8020002 " + LOWER, "f4020002 bb", "*fc020202 " + UPPER)));
    }

    @Test
    void shouldFollowASenderThatDropsAndRegainsItsHighestLayer() {
        send(KEY_FRAME);
        send(List.of("f8020002 " + LOWER, "*f4020002 bb"));

        assertEquals(List.of("c803" + LOWER, "*c403bb"), send(List.of("f8030002 " + LOWER, "*f4030002 bb")));
        assertEquals(List.of("*cc04" + HIDDEN_LOWER, "*cc04" + UPPER),
                send(List.of("fe0400023002800168050002d0 " + LOWER, "*fc040202 " + UPPER)));
    }

    @Test
    void shouldLearnNothingFromALatePacket() {
        send(KEY_FRAME);
        byte[] late = packet("*fc000002 " + LOWER);
        flattener.rewrite(late, late.length, true);

        assertEquals(List.of("*cc02" + HIDDEN_LOWER), send(List.of("fc020002 " + LOWER)));
    }

    @Test
    void shouldKeepTheStructureOfOneLayer() {
        assertEquals(List.of("8a011002800168" + KEY), send(List.of("aa0100001002800168 " + KEY)));
    }

    @Test
    void shouldStayWithinADamagedPacket() {
        Random random = new Random(9);
        for (int round = 0; round < Repetitions.of(20_000); round++) {
            byte[] packet = packet("fe0400023002800168050002d0 " + (round % 2 == 0 ? UPPER : KEY));
            for (int i = 0; i < 3; i++) {
                packet[RtpHeader.FIXED_SIZE + random.nextInt(packet.length - RtpHeader.FIXED_SIZE)] = (byte) random
                        .nextInt();
            }
            rewriteTwice(Arrays.copyOf(packet, packet.length - random.nextInt(20)));
        }
    }

    /** Also for the fuzzer. The second time, the flattener has learned from the packet. */
    public static void rewriteTwice(byte[] packet) {
        Vp9Flattener flattener = new Vp9Flattener();
        for (int i = 0; i < 2; i++) {
            assertTrue(flattener.rewrite(packet.clone(), packet.length, false) <= packet.length);
        }
    }

    private List<String> send(List<String> payloads) {
        return payloads.stream().map(payload -> {
            byte[] packet = packet(payload);
            int length = flattener.rewrite(packet, packet.length, false);
            return (RtpHeader.marker(packet, 0) ? "*" : "")
                    + HexFormat.of().formatHex(packet, RtpHeader.FIXED_SIZE, length);
        }).toList();
    }

    private static byte[] packet(String payload) {
        byte[] packet = HexFormat.of().parseHex("00".repeat(RtpHeader.FIXED_SIZE) + payload.replaceAll("[* ]", ""));
        RtpHeader.writeFixed(packet, 0, 96, payload.startsWith("*"), 1, 0, 1);
        return packet;
    }
}

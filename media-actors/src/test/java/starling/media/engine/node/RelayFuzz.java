package starling.media.engine.node;

import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import starling.core.media.Codec;
import starling.core.relay.RelayBody;
import starling.core.relay.RelayHeader;
import starling.core.relay.RelaySender;
import starling.media.engine.LoopCounter;

/**
 * For the fuzzer ({@code docs/testing.md}): what another node of the cluster sends, behind the key between the two. In front of
 * each body stand its kind, its flags and its length.
 */
public final class RelayFuzz {
    private static final int INPUTS = 5_000;

    private static SimulatedRelayNetwork network;
    private static SimulatedNode node;
    private static RelaySender peer;
    private static int inputs;

    private RelayFuzz() {}

    public static List<byte[]> seeds() {
        String handle = "00010000";
        String media = one(RelayBody.MEDIA, 1, handle + "000000000005" + "80780001000000020000000a1000ffff");
        String subscribe = one(RelayBody.SUBSCRIBE, 0, handle + "01" + "30".repeat(26));
        String nack = one(RelayBody.NACK, 0, handle + "81cd000300000001000003e800010003");
        String state = one(RelayBody.STATE, 1, handle + "000000000005" + "00".repeat(20));
        String join = one(RelayBody.JOIN, 1,
                handle + "01" + "30".repeat(26) + "ff".repeat(6) + "00c8" + "00".repeat(8));
        String route = one(RelayBody.ROUTE, 0, handle + "000000000002" + "0064");
        String probe = one(RelayBody.PROBE, RelayBody.INDIRECT | RelayBody.NOMINATED, "012c");
        String detour = one(RelayBody.DETOUR, 0, "012c00" + "10000064" + "00".repeat(28));
        return List
                .of(probe + detour, media + state, join + route,
                        subscribe + nack + one(RelayBody.UNSUBSCRIBE, 0, handle),
                        subscribe + one(RelayBody.KEY_FRAME, 0, handle))
                .stream().map(HexFormat.of()::parseHex)
                .toList();
    }

    private static String one(int kind, int flags, String body) {
        return String.format("%02x%02x%02x", kind, flags, body.length() / 2) + body;
    }

    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        if (node == null || inputs++ % INPUTS == 0) {
            restart();
        }
        long failed = node.counters().get(LoopCounter.HANDLER_FAILED);
        for (int at = 0; at + 3 < input.length;) {
            int length = Math.min(input[at + 2] & 0xFF, input.length - at - 3);
            byte[] out = new byte[RelayHeader.SIZE + length + RelayHeader.TAG_SIZE];
            System.arraycopy(input, at + 3, out, RelayHeader.SIZE, length);
            network.deliver(node, Arrays.copyOf(out, peer.seal(out, 0, input[at] & 0xFF, input[at + 1] & 0xFF, 0,
                    length)));
            node.turn();
            at += 3 + length;
        }
        node.run(1);
        if (node.counters().get(LoopCounter.HANDLER_FAILED) != failed) {
            throw new AssertionError("something threw on the media loop: see MEDIA-LOOP-DEFECT above");
        }
    }

    /** Two nodes with a sender each; the one that is attacked receives the other's. */
    private static void restart() throws IOException {
        if (network != null) {
            network.close();
        }
        network = new SimulatedRelayNetwork();
        network.region = "tokyo";
        SimulatedNode broken = network.node(100, false);
        node = network.node(200, false);
        network.node(300, false); // for detours
        network.introduce();
        SimulatedClient remote = broken.join(false).sends(Codec.VP8);
        node.join(false).sends(Codec.VP8);
        node.join(false).receives(remote, Codec.VP8);
        network.run(100);
        network.countOnly();
        peer = SimulatedRelayNetwork.forger(broken, node);
    }
}

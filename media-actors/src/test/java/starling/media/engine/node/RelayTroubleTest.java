package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.media.engine.node.SimulatedClient.upTo;
import static starling.media.engine.node.SimulatedRelayNetwork.traffic;
import static starling.media.engine.node.Tracks.vp8;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.SourceKey;
import starling.core.media.TrackKey;
import starling.core.relay.RelayBody;
import starling.core.relay.RelayHeader;
import starling.core.relay.RelaySender;
import starling.core.rtp.RtpHeader;
import starling.media.engine.LoopCounter;

/** Losses, cuts, strangers and broken nodes between nodes. */
@Tag("slow")
class RelayTroubleTest {
    private static final int A = 100;
    private static final int B = 200;
    private static final int C = 300;
    private static final long SEED = 49_010;

    private final SimulatedRelayNetwork network = new SimulatedRelayNetwork();

    @AfterEach
    void close() throws IOException {
        network.close();
    }

    private static SimulatedClient sender(SimulatedNode node) {
        return node.join(false).sends(Codec.VP8);
    }

    private static SimulatedClient receiver(SimulatedNode node, SimulatedClient sender) {
        return node.join(false).receives(sender, Codec.VP8);
    }

    private void send(SimulatedClient sender, int from, int to) {
        network.send(sender, Codec.VP8, from, to);
    }

    @ParameterizedTest
    @EnumSource(value = Codec.class, names = {"OPUS", "VP8"})
    void shouldRecoverEveryLossOnTheHop(Codec codec) throws IOException {
        SimulatedNode a = network.node(A, false);
        SimulatedNode b = network.node(B, true);
        network.introduce();
        SimulatedClient sender = a.join(false).sends(codec);
        SimulatedClient receiver = b.join(false).receives(sender, codec);
        network.run(100);
        network.send(sender, codec, 0, 1);
        Random random = new Random(SEED);
        network.lose(datagram -> random.nextInt(100) < 10);

        network.send(sender, codec, 1, 2_000);
        network.lose(datagram -> false);
        network.run(1_500);

        assertEquals(upTo(2_000), receiver.numbers(), "seed " + SEED);
        assertTrue(traffic(b, A).received().recovered() > 100, "recovered: " + traffic(b, A).received().recovered());
        assertEquals(0, traffic(b, A).received().lost());
        assertTrue(traffic(a, B).sent().retransmitted() < 400,
                "retransmitted: " + traffic(a, B).sent().retransmitted());
        assertEquals(traffic(a, B).sent().packets() - traffic(a, B).sent().retransmitted(), 2_000);
    }

    @Test
    void shouldNotRelayTwice() throws IOException {
        SimulatedNode a = network.node(A, false);
        SimulatedNode b = network.node(B, false);
        network.introduce();
        SimulatedClient sender = sender(a);
        receiver(b, sender);
        network.run(100);

        byte[] wish = datagram(a, b, RelayBody.SUBSCRIBE, 0,
                body -> RelayBody.writeSubscribe(body, RelayHeader.SIZE, 9, SourceKey.of(new TrackKey(sender.id,
                        MediaKind.VIDEO))));
        network.deliver(b, wish);
        network.settle();

        assertEquals(1, b.counters().get(LoopCounter.RELAY_REFUSED));
        assertEquals(0, traffic(b, A).sent().streams());
    }

    @Test
    void shouldGoOnAfterACut() throws IOException {
        SimulatedNode a = network.node(A, false);
        SimulatedNode b = network.node(B, true);
        network.introduce();
        SimulatedClient sender = sender(a);
        SimulatedClient receiver = receiver(b, sender);
        network.run(100);
        send(sender, 0, 50);
        long wishes = b.counters().get(LoopCounter.RELAY_KEY_FRAME_WISHES);

        network.lose(datagram -> true);
        send(sender, 50, 1_050);
        assertEquals(0, traffic(a, B).sent().streams());
        network.lose(datagram -> false);
        network.run(1_000);
        receiver.media.clear();
        send(sender, 1_050, 1_100);

        assertEquals(50, receiver.numbers().size());
        assertTrue(b.counters().get(LoopCounter.RELAY_KEY_FRAME_WISHES) > wishes);
        assertTrue(traffic(b, A).received().lost() > 900, "lost: " + traffic(b, A).received().lost());
    }

    /** A subscription that expires loses packets until its next renewal, and then asks for a key frame. */
    @Test
    void shouldKeepSubscriptionsWhoseRenewalsWaitBehindAStall() throws IOException {
        SimulatedNode a = network.node(A, false);
        SimulatedNode b = network.node(B, false);
        network.introduce();
        SimulatedClient sender = sender(a);
        receiver(b, sender);
        network.run(100);
        send(sender, 0, 10);

        a.frozen = true;
        for (int i = 0; i < MediaLoop.AT_ONCE; i++) {
            network.deliver(a, new byte[10]); // the loop's first turn reads only these
        }
        network.run(3_500);
        a.relayLoop().cycle(a.nowNanos());

        assertEquals(1, traffic(a, B).sent().streams());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGoOnWithANodeThatWasForgottenForAWhile(boolean byBoth) throws IOException {
        SimulatedNode a = network.node(A, false);
        SimulatedNode b = network.node(B, false);
        network.introduce();
        SimulatedClient sender = sender(a);
        SimulatedClient receiver = receiver(b, sender);
        network.run(100);
        send(sender, 0, 50);

        a.relay().peers(List.of());
        if (byBoth) {
            b.relay().peers(List.of());
        }
        network.run(100);
        assertEquals(0, traffic(a, B).sent().streams());
        network.introduce();
        network.run(1_000);
        send(sender, 50, 100);

        assertEquals(upTo(100), receiver.numbers());
        assertEquals(0, b.counters().get(LoopCounter.RELAY_REPLAYED) + a.counters().get(LoopCounter.RELAY_REPLAYED));
    }

    private interface Body {
        int write(byte[] b);
    }

    /** A datagram as the one node would send it to the other after all its own. */
    private static byte[] datagram(SimulatedNode from, SimulatedNode to, int kind, int flags, Body body) {
        byte[] b = new byte[2_000];
        int length = body.write(b);
        return Arrays.copyOf(b, SimulatedRelayNetwork.forger(from, to).seal(b, 0, kind, flags, 0, length));
    }

    @Test
    void shouldBelieveNoStranger() throws IOException {
        SimulatedNode a = network.node(A, false);
        SimulatedNode b = network.node(B, false);
        network.introduce();
        SimulatedNode stranger = network.node(C, false);
        SimulatedClient sender = sender(a);
        SimulatedClient receiver = receiver(b, sender);
        network.run(100);
        send(sender, 0, 10);
        List<byte[]> heard = network.hold();
        for (int sequence = 10; sequence < 20; sequence++) {
            sender.sendMedia(vp8(sequence, false));
            a.turn();
        }
        List<byte[]> genuine = List.copyOf(heard);
        assertEquals(10, genuine.size());
        receiver.media.clear();

        network.deliver(b, datagram(stranger, b, RelayBody.KEY_FRAME, 0, body -> 4));
        network.deliver(b, new byte[10]);
        for (byte[] datagram : genuine) {
            byte[] changed = datagram.clone();
            changed[40] ^= 1;
            network.deliver(b, changed);
        }
        b.turn();
        assertEquals(List.of(), receiver.numbers());
        assertEquals(1, b.counters().get(LoopCounter.RELAY_STRANGER));
        assertEquals(1, b.counters().get(LoopCounter.RELAY_MALFORMED));
        assertEquals(10, b.counters().get(LoopCounter.RELAY_NOT_AUTHENTIC));

        for (int times = 0; times < 3; times++) {
            genuine.forEach(datagram -> network.deliver(b, datagram));
        }
        b.turn();
        assertEquals(upTo(10), receiver.numbers());
        assertEquals(20, b.counters().get(LoopCounter.RELAY_REPLAYED));
        assertEquals(30, traffic(b, A).received().rejected());
    }

    /** Even a node that is one of ours but broken must not break another. */
    @Test
    void shouldSurviveWhatABrokenNodeSends() throws IOException {
        SimulatedNode a = network.node(A, false);
        SimulatedNode b = network.node(B, false);
        network.introduce();
        SimulatedClient sender = sender(b);
        SimulatedClient remote = sender(a);
        SimulatedClient receiver = receiver(b, remote);
        network.run(100);
        RelaySender link = SimulatedRelayNetwork.forger(a, b);
        Random random = new Random(SEED);
        for (int i = 0; i < 100_000; i++) {
            byte[] out = new byte[1_500];
            random.nextBytes(out);
            int length = random.nextInt(100);
            int kind = random.nextInt(RelayBody.MESSAGES + 1);
            int at = RelayHeader.SIZE;
            RelayBody.writeHandle(out, at, random.nextInt(4) == 0 ? random.nextInt() : 1 << 16 | random.nextInt(3));
            if (kind == RelayBody.SUBSCRIBE && random.nextBoolean()) {
                length = RelayBody.writeSubscribe(out, at, random.nextInt(), SourceKey.of(new TrackKey(sender.id,
                        MediaKind.VIDEO)));
            } else if (kind == RelayBody.MEDIA && random.nextBoolean()) {
                RelayBody.writeMedia(out, at, 1 << 16, random.nextLong() >>> random.nextInt(64));
                RtpHeader.writeFixed(out, at + RelayBody.MEDIA_SIZE, Tracks.VIDEO_PT, false, 1, 2, 3);
            } else if (kind == RelayBody.NACK && random.nextBoolean()) {
                out[at + 4] = (byte) 0x81;
                out[at + 5] = (byte) 205;
                out[at + 6] = 0;
                out[at + 7] = (byte) random.nextInt(10);
            }
            network.deliver(b, Arrays.copyOf(out,
                    link.seal(out, 0, kind, random.nextInt(8), random.nextInt(3), length)));
            b.pass(50_000);
            b.turn();
            a.pass(50_000);
            a.turn();
        }
        network.run(10_000);

        assertEquals(0, b.counters().get(LoopCounter.HANDLER_FAILED), "seed " + SEED);
        assertEquals(null, receiver.closed());
        assertTrue(b.counters().get(LoopCounter.RELAY_MALFORMED) > 0);
    }
}

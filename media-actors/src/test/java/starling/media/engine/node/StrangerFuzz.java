package starling.media.engine.node;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import starling.core.ice.IceCredentials;
import starling.core.ice.IceFraming;
import starling.core.turn.TurnServerCore;
import starling.core.turn.TurnSettings;

/** For the fuzzer ({@code docs/testing.md}): how a TCP connection begins, for TURN or for ICE. The first byte says how much comes at a time. */
public final class StrangerFuzz {
    private static final InetSocketAddress HERE = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    private StrangerFuzz() {}

    public static List<byte[]> seeds() {
        String allocate = "000300082112a442" + "00".repeat(12);
        return Stream.of(FramedWire.check(new IceCredentials("server", "secret")),
                HexFormat.of().parseHex(allocate + "0019000411000000" + allocate + "00060003302d7800"))
                .map(said -> ByteBuffer.allocate(1 + said.length).put((byte) 2).put(said).array()).toList();
    }

    public static void fuzzerTestOneInput(byte[] input) {
        if (input.length == 0) {
            return;
        }
        TurnServerCore turn = new TurnServerCore(
                new TurnSettings("starling", "", List.of(HERE), HERE.getAddress(), 1, 1),
                new byte[32], new TurnTcpListener.Nobody());
        TcpStranger stranger = new TcpStranger(null, new Said(input), HERE, 1);
        TcpStranger.Fate fate = stranger.read(turn, 0);
        if (fate == TcpStranger.Fate.STAYS) {
            throw new AssertionError("it stays although its connection has ended");
        }
        byte[] rest = stranger.unanswered();
        if (fate == TcpStranger.Fate.NAMED
                && IceFraming.beginsWithCheck(rest, 0, rest.length) != (stranger.ufrag() != null)) {
            throw new AssertionError("the loop would take it for the other protocol");
        }
    }

    private static final class Said implements ByteChannel {
        private final ByteBuffer rest;
        private final int atOnce;

        Said(byte[] input) {
            rest = ByteBuffer.wrap(input);
            atOnce = 1 + (rest.get() & 0xFF);
        }

        @Override
        public int read(ByteBuffer into) {
            int length = Math.min(atOnce, Math.min(rest.remaining(), into.remaining()));
            for (int i = 0; i < length; i++) {
                into.put(rest.get());
            }
            return length == 0 ? -1 : length;
        }

        @Override
        public int write(ByteBuffer answer) {
            return answer.remaining();
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void close() {
            // nothing is held
        }
    }
}

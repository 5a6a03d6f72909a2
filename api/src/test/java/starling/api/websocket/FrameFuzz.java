package starling.api.websocket;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** For the fuzzer ({@code docs/testing.md}): what comes over a WebSocket, at once and byte by byte. */
public final class FrameFuzz {
    private static final int MAX = 1_000;

    private FrameFuzz() {}

    public static List<byte[]> seeds() {
        return Stream.of("818537fa213d7f9f4d5158", "0183000000004865" + "6c8082000000006c6f", "898200000000" + "6f6b",
                "888400000000" + "03e86f6b", "828100000000" + "00", "81fe0080" + "00000000" + "41".repeat(128),
                "01810000000041" + "80ff7fffffffffffffff00000000").map(HexFormat.of()::parseHex).toList();
    }

    public static void fuzzerTestOneInput(byte[] input) {
        String atOnce = read(input, input.length, false) + read(input, input.length, true);
        String byBytes = read(input, 1, false) + read(input, 1, true);
        if (!atOnce.equals(byBytes)) {
            throw new AssertionError("at once: " + atOnce + ", byte by byte: " + byBytes);
        }
    }

    private static String read(byte[] input, int step, boolean agent) {
        FrameDecoder decoder = new FrameDecoder(MAX);
        if (agent) {
            decoder.keepBinary();
        }
        Heard heard = new Heard();
        for (int at = 0; at < input.length; at += step) {
            ByteBuffer piece = ByteBuffer.wrap(input, at, Math.min(step, input.length - at));
            while (decoder.decode(piece, heard)) {
                if (heard.events++ > input.length) {
                    throw new AssertionError("more events than bytes");
                }
            }
            if (piece.hasRemaining()) {
                throw new AssertionError(piece.remaining() + " bytes left over");
            }
        }
        return heard.all.toString();
    }

    private static final class Heard implements FrameDecoder.Events {
        private final StringBuilder all = new StringBuilder();
        private int events;

        @Override
        public void text(String message) {
            if (message.length() > MAX) {
                throw new AssertionError(message.length() + " characters (expected: <= " + MAX + ")");
            }
            all.append("text ").append(message).append('\n');
        }

        @Override
        public void binary() {
            all.append("binary\n");
        }

        @Override
        public void binary(byte[] message, int length) {
            all.append("binary ").append(HexFormat.of().formatHex(message, 0, length)).append('\n');
        }

        @Override
        public void oversized() {
            all.append("oversized\n");
        }

        @Override
        public void ping(byte[] payload) {
            all.append("ping ").append(payload.length).append('\n');
        }

        @Override
        public void pong() {
            all.append("pong\n");
        }

        @Override
        public void close(int code, String reason) {
            all.append("close ").append(code).append(reason).append('\n');
        }

        @Override
        public void violation(int code, String reason) {
            all.append("violation ").append(code).append('\n');
        }
    }
}

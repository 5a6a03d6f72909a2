package starling.core.streaming;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import starling.core.id.ConnectionId;
import starling.core.member.SpeechMessages;

/** For the fuzzer ({@code docs/testing.md}): what a speech gateway answers. Whatever passes is an object, and goes on as it came. */
public final class ResultFuzz {
    private static final ConnectionId SPEAKER = new ConnectionId("00000000000000000000000000");

    private ResultFuzz() {}

    public static List<byte[]> seeds() {
        return Stream
                .of("{\"type\":\"aws\",\"message\":\"\u3053\\n\"}\r\n\n{\"a\":[1.10,{}]}\n", "{\"type\":\"error\"}")
                .map(text -> text.getBytes(StandardCharsets.UTF_8)).toList();
    }

    public static void fuzzerTestOneInput(byte[] input) {
        ResultLines lines = new ResultLines(result -> {
            String push = SpeechMessages.result(SPEAKER, result);
            if (!result.members().isObject() || !push.endsWith(result + "}}")) {
                throw new AssertionError(push);
            }
        }, 0);
        lines.read(ByteBuffer.wrap(input), 0);
        lines.end();
    }
}

package starling.core.buffer;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class SharedEncodingTest {
    private final SharedEncoding<byte[]> encodings = new SharedEncoding<>();

    private byte[] encode(String text) {
        return encodings.of(text, value -> value.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void shouldEncodeATextOnceForAllWhoGetIt() {
        String event = "x".repeat(SharedEncoding.MIN_CHARS);
        String equal = "x".repeat(SharedEncoding.MIN_CHARS);

        byte[] first = encode(event);

        assertSame(first, encode(event));
        assertNotSame(first, encode(equal));
        assertArrayEquals(first, encode(equal));
    }
}

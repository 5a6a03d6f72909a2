package starling.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import akka.util.ByteString;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class EncryptedBytesTest {
    @Test
    void shouldPauseAfterEachReadOfALentSocket() throws IOException {
        EncryptedBytes socket = new EncryptedBytes();
        socket.received(ByteString.fromArray(new byte[100]));
        EncryptedBytes lent = new EncryptedBytes();
        lent.bypass(socket);
        for (int expected : new int[]{10, 0, 10, 0}) {
            assertEquals(expected, lent.read(ByteBuffer.allocate(10)));
        }
    }
}

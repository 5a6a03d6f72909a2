package starling.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.media.tls.TlsBytes;

/** The limits of a TLS port also hold if it is shared with TURN. */
@Tag("slow")
class HttpPortSharedTest extends HttpPortTlsTest {
    @Override
    BiConsumer<SocketChannel, TlsBytes> turn() {
        return (socket, bytes) -> {
            throw new IllegalStateException("no client here speaks TURN");
        };
    }

    /** Replaces a case of 13 s: after the first request, nothing differs from a port of its own. */
    @Override
    @ParameterizedTest
    @ValueSource(strings = {"", "\026\003\001\001"})
    void shouldNotWaitForARequestHeadThatComesByteByByte(String partOfHandshake) throws Exception {
        listen(Duration.ofMillis(100));

        assertTrue(endsAfter(partOfHandshake));
        assertEquals(1, entrance.counts().late());
    }

    @ParameterizedTest
    @ValueSource(strings = {GET, "\000\001\000\000garbage", "\026\003\001\000\004\001\000\000\000"})
    void shouldCloseAConnectionWithoutValidTls(String garbage) throws Exception {
        listen(Duration.ofSeconds(60));

        assertTrue(endsAfter(garbage));
    }

    @Test
    void shouldCloseUndecidedConnectionsWithThePort() throws Exception {
        listen(Duration.ofSeconds(60));
        SSLSocket socket = (SSLSocket) from(GUEST);
        socket.startHandshake();

        port.unbind();

        assertTrue(ends(socket));
    }

    private boolean endsAfter(String unencrypted) throws IOException {
        try (Socket socket = new Socket(port.address().getAddress(), port.address().getPort())) {
            socket.setSoTimeout(20_000);
            say(socket, unencrypted);
            return ends(socket);
        }
    }
}

package starling.api.http;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import starling.api.tls.TestPki;

/** The same strangers where TLS ends in the node. */
@Tag("slow")
class HttpPortTlsTest extends HttpPortTest {
    private static SSLContext context;

    @BeforeAll
    static void certify(@TempDir Path dir) throws Exception {
        context = new TestPki(dir).context();
    }

    @Override
    Supplier<SSLContext> tls() {
        return () -> context;
    }

    @Override
    Socket socket() throws IOException {
        return context.getSocketFactory().createSocket();
    }

    /** It would cost the node more than the client, as often as that likes. */
    @Test
    void shouldEndWhoWantsAnotherHandshake() throws Exception {
        listen(Duration.ofSeconds(60));
        SSLSocket socket = (SSLSocket) from(GUEST);
        socket.setEnabledProtocols(new String[]{"TLSv1.2"});
        say(socket, GET);
        hear(socket, "Not found.\n");

        socket.startHandshake();

        assertTrue(ends(socket));
    }
}

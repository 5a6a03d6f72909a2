package starling.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.api.tls.TestPki;
import starling.core.stun.StunType;
import starling.core.turn.TurnClient;
import starling.partition.FreePorts;

/** A whole node with signaling and TURN on one TLS port. */
@Tag("slow")
class SharedTlsPortTest {
    private static final String API_CALL = "POST / HTTP/1.1\r\nx-sora-target: Sora_20171010.GetStatsReport";
    private static final String END_OF_HEAD = "\r\nHost: 127.0.0.1\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";

    @TempDir
    static Path dir;
    private static TestNode node;
    private static SSLContext tls;
    private static int port;

    @BeforeAll
    static void start() throws Exception {
        TestPki pki = new TestPki(dir);
        tls = pki.context();
        port = FreePorts.freePort();
        node = new TestNode(dir, """
                media_loops = 1
                overload_protection = false
                call_page = true
                turn_tcp = false
                turn_tls = true
                turn_tls_fqdn = sfu.example.com
                signaling_tls_port = %d
                turn_tls_listen_port = %1$d
                tls_fullchain_file = %2$s
                tls_privkey_file = %3$s
                """.formatted(port, pki.certificate(), pki.key()));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @CsvSource({"TLSv1.3, 1", "TLSv1.3, 4096", "TLSv1.2, 4096"})
    void shouldServeWebSocketAndTurnAndSeeTheClientAddress(String version, int recordBytes) throws Exception {
        JsonNode offer = join().offer();
        assertTrue(offer.toString().contains("turns:sfu.example.com:" + port), offer.toString());

        try (SSLSocket socket = connect()) {
            socket.setEnabledProtocols(new String[]{version});
            TurnClient client = allocate(socket, offer, candidate(offer), recordBytes);

            assertEquals(TurnClient.State.READY, client.state());
            assertEquals(socket.getLocalSocketAddress(), client.mapped());
        }
    }

    @Test
    void shouldServePagesWhipAndWhepButNotTheApi() throws Exception {
        assertEquals(200, status("GET /call/ HTTP/1.1"));
        assertEquals(415, status("POST /whip/lobby HTTP/1.1"));
        assertEquals(415, status("POST /whep/lobby HTTP/1.1"));
        assertEquals(404, status(API_CALL));
        assertEquals(404, status("GET /metrics HTTP/1.1"));
        assertEquals(400, status("CONNECT 127.0.0.1:" + node.apiPort + " HTTP/1.1"));
    }

    @Test
    void shouldNotReachTheApiByTurn() throws Exception {
        JsonNode offer = join().offer();

        try (SSLSocket socket = connect()) {
            TurnClient client = allocate(socket, offer, new InetSocketAddress("127.0.0.1", node.apiPort), 4096);

            assertEquals(403, client.errorCode());
            assertEquals("", request(socket, API_CALL), "a TURN connection never becomes HTTP");
        }
    }

    /** The node looks at its certificate files every 10 s. */
    @Test
    @Tag("trial")
    @Tag("network")
    void shouldKeepConnectionsWhenTheCertificateIsRenewed() throws Exception {
        Conversation signaling = join();
        try (SSLSocket socket = connect()) {
            TurnClient client = allocate(socket, signaling.offer(), candidate(signaling.offer()), 4096);

            tls = new TestPki(dir).context();
            Await.await("the new certificate", Duration.ofMinutes(1), SharedTlsPortTest::isTrusted);

            client.close(System.nanoTime());
            assertEquals(StunType.REFRESH_SUCCESS, ByteBuffer.wrap(readStun(socket)).getShort());
            var unused = signaling.socket().sendText("{\"type\":\"disconnect\"}", true);
            assertTrue(signaling.next().startsWith("close 1000"));
        }
    }

    private static boolean isTrusted() {
        try (SSLSocket socket = connect()) {
            socket.startHandshake();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static Conversation join() throws Exception {
        Conversation signaling = Conversation.open("wss://127.0.0.1:" + port,
                HttpClient.newBuilder().sslContext(tls).build().newWebSocketBuilder());
        var unused = signaling.socket().sendText("{\"type\":\"connect\",\"role\":\"recvonly\",\"channel_id\":\"c\"}",
                true);
        return signaling;
    }

    private static SSLSocket connect() throws IOException {
        Socket socket = tls.getSocketFactory().createSocket("127.0.0.1", port, InetAddress.getByName("127.0.0.2"), 0);
        socket.setSoTimeout(60_000);
        socket.setTcpNoDelay(true);
        return (SSLSocket) socket;
    }

    private static int status(String head) throws IOException {
        try (Socket socket = connect()) {
            return Integer.parseInt(request(socket, head).substring(9, 12));
        }
    }

    private static String request(Socket socket, String head) throws IOException {
        socket.getOutputStream().write((head + END_OF_HEAD).getBytes(StandardCharsets.US_ASCII));
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }

    private static InetSocketAddress candidate(JsonNode offer) {
        Matcher host = Pattern.compile("(\\S+) (\\d+) typ host").matcher(offer.path("sdp").textValue());
        assertTrue(host.find());
        return new InetSocketAddress(host.group(1), Integer.parseInt(host.group(2)));
    }

    /** Returns when the channel to the peer is bound or refused. */
    private static TurnClient allocate(Socket socket, JsonNode offer, InetSocketAddress peer, int recordBytes)
            throws IOException {
        JsonNode server = offer.at("/config/iceServers/0");
        TurnClient client = new TurnClient(server.path("username").textValue(), server.path("credential").textValue(),
                peer, new Random(1), (b, off, len) -> {
                    try {
                        for (int i = 0; i < len; i += recordBytes) {
                            socket.getOutputStream().write(b, off + i, Math.min(recordBytes, len - i));
                        }
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }, (b, off, len, now) -> {});
        client.start(System.nanoTime());
        while (client.state() != TurnClient.State.READY && client.state() != TurnClient.State.FAILED) {
            byte[] message = readStun(socket);
            client.handle(message, 0, message.length, System.nanoTime());
        }
        return client;
    }

    private static byte[] readStun(Socket socket) throws IOException {
        byte[] header = socket.getInputStream().readNBytes(20);
        byte[] body = socket.getInputStream().readNBytes(ByteBuffer.wrap(header).getShort(2));
        return ByteBuffer.allocate(header.length + body.length).put(header).put(body).array();
    }
}

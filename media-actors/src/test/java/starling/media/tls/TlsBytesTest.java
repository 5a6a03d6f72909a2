package starling.media.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.security.ProviderException;
import java.security.SecureRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLException;
import org.bouncycastle.tls.CipherSuite;
import org.bouncycastle.tls.ContentType;
import org.bouncycastle.tls.DefaultTlsClient;
import org.bouncycastle.tls.HandshakeType;
import org.bouncycastle.tls.ProtocolVersion;
import org.bouncycastle.tls.ServerOnlyTlsAuthentication;
import org.bouncycastle.tls.TlsAuthentication;
import org.bouncycastle.tls.TlsClientProtocol;
import org.bouncycastle.tls.TlsServerCertificate;
import org.bouncycastle.tls.crypto.impl.bc.BcTlsCrypto;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.media.engine.TestTls;

/** Clients that say what the JDK's own would not. */
class TlsBytesTest {
    private static final int TIMEOUT_SECONDS = 20;

    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final ByteBuffer heard = ByteBuffer.allocate(1_024);
    private Socket client;
    private SocketChannel socket;
    private TlsBytes bytes;

    @BeforeEach
    void connect() throws Exception {
        try (ServerSocketChannel server = ServerSocketChannel.open()) {
            server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            client = new Socket(InetAddress.getLoopbackAddress(), server.socket().getLocalPort());
            socket = server.accept();
        }
        socket.configureBlocking(false);
        bytes = TlsBytes.of(socket, TestTls.context());
    }

    @AfterEach
    void close() throws IOException {
        bytes.close();
        client.close();
        thread.shutdown();
    }

    private int hear() throws IOException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        int length = 0;
        while (length == 0) {
            assertTrue(System.nanoTime() < end, "nothing came");
            length = bytes.read(heard);
        }
        return length;
    }

    private Client greet(ProtocolVersion newest, int... suites) throws Exception {
        Client greeted = new Client(client.getInputStream(), client.getOutputStream());
        Future<?> greeting = thread.submit(() -> {
            greeted.connect(new Trusting(newest, suites));
            greeted.getOutputStream().write(1);
            return null;
        });
        assertEquals(1, hear());
        greeting.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        return greeted;
    }

    @Test
    void shouldPreferTls13() throws Exception {
        assertEquals(ProtocolVersion.TLSv13, greet(ProtocolVersion.TLSv13).version());
    }

    @Test
    void shouldStillSpeakTls12() throws Exception {
        assertEquals(ProtocolVersion.TLSv12, greet(ProtocolVersion.TLSv12).version());
    }

    @Test
    void shouldFollowSomeKeyUpdatesButNotAFlood() throws Exception {
        Client greeted = greet(ProtocolVersion.TLSv13);
        for (int i = 0; i < 10; i++) {
            greeted.updateKeysAndSend();
            assertEquals(1, hear());
            bytes.write(ByteBuffer.wrap(new byte[]{7}));
            assertEquals(7, greeted.getInputStream().read());
        }

        assertThrows(SSLException.class, () -> {
            for (int i = 0; i < 10; i++) {
                greeted.updateKeysAndSend();
                hear();
            }
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {CipherSuite.TLS_AES_128_GCM_SHA256, CipherSuite.TLS_AES_256_GCM_SHA384,
            CipherSuite.TLS_CHACHA20_POLY1305_SHA256})
    void shouldStopWithinARecordFullOfKeyUpdates(int suite) throws Exception {
        greet(ProtocolVersion.TLSv13, suite).sendRecordOfKeyUpdates();

        assertThrows(SSLException.class, this::hear);
    }

    @Test
    void shouldAllowKeyUpdatesAgainInEachMinute() {
        AtomicLong nanos = new AtomicLong();
        KeyUpdateLimit limit = new KeyUpdateLimit(nanos::get);
        for (int key = 0; key < 64; key++) {
            nanos.set(TimeUnit.MINUTES.toNanos(key / 32));
            limit.countKey();
        }

        assertThrows(ProviderException.class, limit::countKey);
    }

    @Test
    void shouldNotReadOnAndOnFromAClientThatSaysNothing() throws Exception {
        Client greeted = greet(ProtocolVersion.TLSv12);
        for (int i = 0; i < 5_000; i++) {
            greeted.sayNothing();
        }

        // The first may find a pause.
        assertEquals(0, bytes.read(heard));
        assertEquals(0, bytes.read(heard));

        assertTrue(socket.read(heard) > 0, "all was read at once");
    }

    @Test
    void shouldRefuseAFirstRecordLongerThanAnyMayBe() throws Exception {
        byte[] record = new byte[20_000];
        System.arraycopy(new byte[]{ContentType.handshake, 3, 1, 0x60, 0}, 0, record, 0, 5);

        client.getOutputStream().write(record);

        assertThrows(SSLException.class, this::hear);
    }

    private static final class Client extends TlsClientProtocol {
        Client(InputStream in, OutputStream out) {
            super(in, out);
        }

        ProtocolVersion version() {
            return getContext().getServerVersion();
        }

        void updateKeysAndSend() throws IOException {
            send13KeyUpdate(true);
            getOutputStream().write(1);
        }

        void sendRecordOfKeyUpdates() throws IOException {
            ByteBuffer record = ByteBuffer.allocate(15_000);
            while (record.hasRemaining()) {
                record.put(new byte[]{HandshakeType.key_update, 0, 0, 1, 0});
            }
            safeWriteRecord(ContentType.handshake, record.array(), 0, record.capacity());
        }

        void sayNothing() throws IOException {
            safeWriteRecord(ContentType.application_data, new byte[0], 0, 0);
        }
    }

    private static final class Trusting extends DefaultTlsClient {
        private final ProtocolVersion newest;
        private final int[] suites;

        Trusting(ProtocolVersion newest, int[] suites) {
            super(new BcTlsCrypto(new SecureRandom()));
            this.newest = newest;
            this.suites = suites;
        }

        @Override
        protected int[] getSupportedCipherSuites() {
            return suites.length == 0 ? super.getSupportedCipherSuites() : suites;
        }

        @Override
        protected ProtocolVersion[] getSupportedVersions() {
            return newest.downTo(ProtocolVersion.TLSv12);
        }

        @Override
        public TlsAuthentication getAuthentication() {
            return new ServerOnlyTlsAuthentication() {
                @Override
                public void notifyServerCertificate(TlsServerCertificate certificate) {
                    // Nobody knows it.
                }
            };
        }
    }
}

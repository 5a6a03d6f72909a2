package starling.core.dtls;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.bouncycastle.tls.ContentType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import starling.core.Mutations;
import starling.core.buffer.BigEndian;

/** Records with application data, after the handshake and around its end. */
class ApplicationDataTest {
    /** A full packet of SCTP. */
    private static final int SCTP_PACKET = 1_188;
    private static final int RECORD_HEADER = 13;

    private final Handshakes pair = new Handshakes();
    private final List<byte[]> received = new ArrayList<>();

    static IntStream cipherSuites() {
        return Arrays.stream(Endpoint.CIPHER_SUITES);
    }

    private void listen(DtlsAssociation association) {
        association.onApplicationData((b, off, len) -> received.add(Arrays.copyOfRange(b, off, off + len)));
    }

    /** What that end sent last, or the last of it. */
    private static byte[] sent(MemoryLink link, int datagrams) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        link.sent.subList(link.sent.size() - datagrams, link.sent.size()).forEach(all::writeBytes);
        return all.toByteArray();
    }

    private static boolean handle(DtlsAssociation association, byte[] datagram) {
        return association.handle(datagram.clone(), 0, datagram.length);
    }

    private static byte[] packet(int length, int seed) {
        byte[] packet = new byte[length];
        for (int i = 0; i < length; i++) {
            packet[i] = (byte) (seed + i);
        }
        return packet;
    }

    private void assertReceived(byte[]... expected) {
        assertArrayEquals(expected, received.toArray(byte[][]::new));
    }

    @ParameterizedTest
    @MethodSource("cipherSuites")
    void shouldCarryRecordsBothWaysWithEachCipherSuite(int cipherSuite) throws Exception {
        CompletableFuture<DtlsAssociation> server = pair.server();
        ForeignClient client = ForeignClient.connect(pair, cipherSuite);
        listen(server.get());

        for (int length : new int[]{1, 15, 16, 100, SCTP_PACKET}) {
            byte[] packet = packet(length, length);
            received.clear();
            assertTrue(handle(server.get(), client.send(packet)));
            assertTrue(server.get().send(packet, 0, length));

            assertReceived(packet);
            assertArrayEquals(packet, client.receive());
        }
        assertFalse(handle(server.get(), client.close()));
    }

    @Test
    void shouldSendRecordsThatPassEveryPath() throws Exception {
        CompletableFuture<DtlsAssociation> client = pair.client();
        DtlsAssociation server = pair.server().get();
        listen(client.get());
        byte[] packet = packet(1_300, 7);

        assertTrue(server.send(packet, 0, SCTP_PACKET));
        assertEquals(1_225, sent(pair.serverLink, 1).length);
        assertTrue(server.send(packet, 5, 1_191));
        assertEquals(1_228, sent(pair.serverLink, 1).length);
        int datagrams = pair.serverLink.sent.size();
        assertFalse(server.send(packet, 0, 1_192));

        assertEquals(datagrams, pair.serverLink.sent.size());
        assertTrue(handle(client.get(), sent(pair.serverLink, 1)));
        assertReceived(Arrays.copyOfRange(packet, 5, 1_196));
    }

    @Test
    void shouldTakeAllRecordsOfADatagramOnce() throws Exception {
        CompletableFuture<DtlsAssociation> client = pair.client();
        DtlsAssociation server = pair.server().get();
        listen(server);
        for (int i = 0; i < 3; i++) {
            client.get().send(packet(300, i), 0, 300);
        }
        byte[] datagram = sent(pair.clientLink, 3);

        assertTrue(handle(server, datagram));
        assertTrue(handle(server, datagram));

        assertReceived(packet(300, 0), packet(300, 1), packet(300, 2));
    }

    /** So that a forged datagram costs no more than one. */
    @Test
    void shouldNotLookBehindAForgedRecord() throws Exception {
        CompletableFuture<DtlsAssociation> client = pair.client();
        DtlsAssociation server = pair.server().get();
        listen(server);
        for (int i = 0; i < 3; i++) {
            client.get().send(packet(300, i), 0, 300);
        }
        byte[] datagram = sent(pair.clientLink, 3);
        byte[] forged = datagram.clone();
        forged[RecordFilter.recordLength(forged, 0) + 100]++;

        assertTrue(handle(server, forged));
        assertReceived(packet(300, 0));

        assertTrue(handle(server, Arrays.copyOfRange(datagram, datagram.length / 3, datagram.length)));
        assertReceived(packet(300, 0), packet(300, 1), packet(300, 2));
    }

    @Test
    void shouldNotBelieveDamagedData() throws Exception {
        CompletableFuture<DtlsAssociation> client = pair.client();
        DtlsAssociation server = pair.server().get();
        listen(server);
        client.get().send(packet(60, 1), 0, 60);
        byte[] record = sent(pair.clientLink, 1);

        Mutations.forEach(List.of(record), 50_000, 6347, input -> {
            if (!Arrays.equals(record, Arrays.copyOf(input, record.length))) {
                assertTrue(server.handle(input, 0, input.length));
            }
        });

        assertReceived();
        assertTrue(handle(server, record));
        assertReceived(packet(60, 1));
    }

    /** The server's last flight is overtaken by its first data, which is lost by that, and nothing else. */
    @Test
    void shouldOutliveDataThatComesBeforeFinished() throws Exception {
        List<byte[]> late = new ArrayList<>();
        Handshakes reordered = new Handshakes(MemoryLink.PERFECT, (number, datagram) -> {
            late.add(0, datagram);
            return number == 1 ? List.of() : number == 2 ? List.copyOf(late.subList(0, 2)) : List.of(datagram);
        });
        CompletableFuture<DtlsAssociation> client = reordered.client();
        DtlsAssociation server = reordered.server().get();

        server.send(packet(50, 1), 0, 50);
        listen(client.get());
        server.send(packet(50, 2), 0, 50);

        assertTrue(handle(client.get(), sent(reordered.serverLink, 1)));
        assertReceived(packet(50, 2));
    }

    @Test
    void shouldAnswerWhileItReceives() throws Exception {
        CompletableFuture<DtlsAssociation> client = pair.client();
        DtlsAssociation server = pair.server().get();
        server.onApplicationData((b, off, len) -> assertTrue(server.send(b, off, len)));
        listen(client.get());
        client.get().send(packet(SCTP_PACKET, 1), 0, SCTP_PACKET);
        client.get().send(packet(20, 2), 0, 20);

        assertTrue(handle(server, sent(pair.clientLink, 2)));

        assertTrue(handle(client.get(), sent(pair.serverLink, 2)));
        assertReceived(packet(SCTP_PACKET, 1), packet(20, 2));
    }

    @Test
    void shouldCloseWhileItReceives() throws Exception {
        CompletableFuture<DtlsAssociation> client = pair.client();
        DtlsAssociation server = pair.server().get();
        server.onApplicationData((b, off, len) -> {
            received.add(Arrays.copyOfRange(b, off, off + len));
            server.close();
        });
        client.get().send(packet(20, 1), 0, 20);
        client.get().send(packet(20, 2), 0, 20);

        assertFalse(handle(server, sent(pair.clientLink, 2)));

        assertReceived(packet(20, 1));
        assertFalse(server.send(packet(20, 3), 0, 20));
        assertFalse(handle(client.get(), sent(pair.serverLink, 1)));
        assertFalse(client.get().send(packet(20, 4), 0, 20));
    }

    /** A nonce used twice with one key would give both texts away. */
    @Test
    void shouldUseEachNonceOnce() throws Exception {
        AtomicInteger lastFlights = new AtomicInteger();
        Handshakes lossy = new Handshakes(MemoryLink.PERFECT,
                (number, datagram) -> datagram[0] == ContentType.change_cipher_spec
                        && lastFlights.incrementAndGet() <= 2
                                ? List.of()
                                : List.of(datagram));
        CompletableFuture<DtlsAssociation> client = lossy.client();
        DtlsAssociation server = lossy.server().get();
        lossy.finish(server, client);
        server.send(packet(20, 1), 0, 20);
        server.send(packet(20, 1), 0, 20);
        server.close();

        Set<Long> nonces = new HashSet<>();
        int sealed = 0;
        for (byte[] datagram : lossy.serverLink.sent) {
            for (int at = 0; at < datagram.length; at += RecordFilter.recordLength(datagram, at)) {
                if (datagram[at + 4] == 1) {
                    nonces.add(BigEndian.u64(datagram, at + RECORD_HEADER));
                    sealed++;
                }
            }
        }

        assertTrue(sealed >= 6, sealed + " records");
        assertEquals(sealed, nonces.size());
    }

    @Test
    void shouldGoOnAtAnotherNodeWithNumbersThatWereNotUsed() throws Exception {
        CompletableFuture<DtlsAssociation> connecting = pair.client();
        DtlsAssociation server = pair.server().get();
        DtlsAssociation client = connecting.get();
        byte[] packet = packet(100, 1);
        server.send(packet, 0, 100);
        handle(client, sent(pair.serverLink, 1));
        client.send(packet, 0, 100);
        byte[] taken = sent(pair.clientLink, 1);
        handle(server, taken);

        DtlsAssociation next = DtlsAssociation.resume(server.state(), pair.serverLink);
        listen(client);
        listen(next);
        handle(next, taken);
        assertReceived();
        next.send(packet, 0, 100);
        handle(client, sent(pair.serverLink, 1));
        client.send(packet, 0, 50);
        handle(next, sent(pair.clientLink, 1));

        assertReceived(packet, packet(50, 1));
        assertArrayEquals(server.srtpKeys().serverKey(), next.srtpKeys().serverKey());
        assertFalse(next.send(packet(1_192, 0), 0, 1_192));
    }
}

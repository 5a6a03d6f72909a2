package starling.media.engine.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import starling.core.cert.DtlsCertificate;
import starling.core.cert.Fingerprint;
import starling.core.dtls.DatagramLink;
import starling.core.dtls.DatagramQueue;
import starling.core.dtls.DtlsAssociation;
import starling.core.dtls.DtlsHandshake;
import starling.core.srtp.SrtpProfile;

/** A client of a simulated node that shakes hands for real: on a thread of its own, while the test's thread is the network. */
final class SimulatedHandshake implements DatagramLink {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final DtlsCertificate CERTIFICATE = DtlsCertificate.generate(RANDOM,
            Instant.parse("2026-01-01T00:00:00Z"));
    private static final int TIMEOUT_MILLIS = 30_000;

    final SimulatedClient client;
    private final Fingerprint told;
    private final DatagramQueue incoming = new DatagramQueue(64);
    private final Queue<byte[]> outgoing = new ConcurrentLinkedQueue<>();
    private DtlsAssociation association;
    private volatile boolean complete;

    /** Reaches the node from that address. */
    SimulatedHandshake(SimulatedNode node, InetSocketAddress from) {
        this.told = node.certificate().fingerprint();
        this.client = node.reach(from, false, CERTIFICATE.fingerprint().value());
        client.records = datagram -> incoming.offer(datagram, 0, datagram.length);
    }

    /** Sends the first flight, and goes on as long as it gets answers. */
    SimulatedHandshake start() {
        Thread thread = new Thread(this::run, "client-dtls");
        thread.setDaemon(true);
        thread.start();
        return this;
    }

    private void run() {
        try {
            association = DtlsHandshake.connect(CERTIFICATE, told, SrtpProfile.PREFERRED, this, RANDOM,
                    TIMEOUT_MILLIS);
            complete = true;
        } catch (IOException e) {
            // the test sees that it is not complete
        }
    }

    /** Once it is complete; for the test's thread from then on. */
    DtlsAssociation association() {
        return association;
    }

    boolean isComplete() {
        return complete;
    }

    /** Carries what everybody sends until the condition holds; time stands still on the node. */
    static void await(SimulatedNode node, String what, BooleanSupplier condition, SimulatedHandshake... all) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > end) {
                throw new AssertionError("not within 30 seconds: " + what);
            }
            for (SimulatedHandshake one : all) {
                one.deliver();
            }
            node.turn();
            LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(100));
        }
    }

    /** Carries what it has sent until now. */
    void deliver() {
        for (byte[] datagram = outgoing.poll(); datagram != null; datagram = outgoing.poll()) {
            client.send(datagram);
        }
    }

    @Override
    public int receive(byte[] b, int off, int len, int waitMillis) throws IOException {
        return incoming.receive(b, off, len, waitMillis);
    }

    @Override
    public void send(byte[] b, int off, int len) {
        outgoing.add(Arrays.copyOfRange(b, off, off + len));
    }

    @Override
    public int mtu() {
        return 1_200;
    }
}

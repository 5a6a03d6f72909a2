package starling.media.engine.session;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.cert.DtlsCertificate;
import starling.core.cert.Fingerprint;
import starling.core.dtls.DatagramQueue;
import starling.core.dtls.DtlsAssociation;
import starling.core.dtls.DtlsHandshake;
import starling.core.dtls.DtlsState;
import starling.core.media.RemoteTransport;
import starling.core.settings.AddressRange;
import starling.core.srtp.SrtpMasterKeys;
import starling.core.srtp.SrtpProfile;
import starling.core.stream.ReceiveLimit;
import starling.media.engine.LoopCounter;
import starling.media.engine.MediaCloseReason;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.way.MediaPath;
import starling.media.engine.way.SessionTools;

/**
 * The DTLS side of a session: the handshake runs on the pool, everything after it on the loop. It begins when the client's
 * fingerprint is known, a path to it works and it has spoken; until then its datagrams wait in the link.
 */
final class SessionDtls {
    private static final Logger LOG = LoggerFactory.getLogger(SessionDtls.class);
    private static final int HANDSHAKE_TIMEOUT_MILLIS = 10_000;
    /** A first flight in fragments and its repetitions; what comes before the handshake begins and does not fit is repeated. */
    private static final int EARLY_DATAGRAMS = 16;
    /** After the handshake only its last flight is repeated, and the end is told. Anybody can forge records that cost a lot. */
    private static final int LATE_DATAGRAMS_PER_SECOND = 20;
    /** The first byte of a record with application data (RFC 5246 6.2.1). */
    private static final int APPLICATION_DATA = 23;
    /**
     * 100 Mbit/s of messages in full packets are 103 Mbit/s in 10,800 records a second. The rest is for acknowledgements of what the
     * client receives meanwhile. Opening them and SCTP take up to 3 % of a loop, whatever they hold; what their messages cause comes on
     * top.
     */
    private static final int DATA_KILOBITS_PER_SECOND = 110_000;
    private static final int DATA_RECORDS_PER_SECOND = 15_000;
    /** Anybody can forge them, at 0.7 µs each: 3.5 % of a core. So many more than a client's own that they do not stop it. */
    private static final int FORGED_DATAGRAMS_PER_SECOND = 50_000;
    private static final List<SrtpProfile> PROFILES = List.of(SrtpProfile.AEAD_AES_128_GCM,
            SrtpProfile.AEAD_AES_256_GCM, SrtpProfile.AES128_CM_HMAC_SHA1_80);

    private final SessionTools session;
    private final DtlsCertificate certificate;
    private final Listener listener;
    private final LoopTools tools;
    private final DtlsPool pool;
    private final DtlsLink link;
    /** Null before the client's answer and after the handshake, which begins in between. */
    private @Nullable Fingerprint expected;
    /** Whether the client waits for the first record. */
    private boolean awaited;
    private MediaPath path;
    /** Null unless it has begun and is not done. */
    private @Nullable Running handshake;
    private DtlsAssociation association;
    private DtlsAssociation.ApplicationData receiver;
    /** Null before the first datagram after the handshake, as the two that follow: most clients send none. */
    private ReceiveLimit late;
    /** Of authentic records with application data. */
    private ReceiveLimit data;
    /** Of datagrams with application data of which nothing was authentic. */
    private ReceiveLimit forged;
    private long authenticRecords;

    /** Called on the loop. */
    interface Listener {
        /** The handshake is done: media may flow. */
        void onSecured(SrtpMasterKeys keys, long nowNanos);

        /** The session can't go on. */
        void onDtlsEnded(MediaCloseReason why);
    }

    SessionDtls(SessionTools session, DtlsCertificate certificate, DtlsPool pool, Listener listener) {
        this.session = session;
        this.certificate = certificate;
        this.listener = listener;
        this.tools = session.loop();
        this.pool = pool;
        this.link = new DtlsLink(session, pool);
    }

    /** Who gets the client's application data, now or once the handshake is done. */
    void onApplicationData(DtlsAssociation.ApplicationData next) {
        receiver = next;
    }

    /** Sends one record; false if it is too large, or there is no association yet or any more. */
    boolean send(byte[] bytes, int offset, int length) {
        return association != null && association.send(bytes, offset, length);
    }

    /** Who the client has to be. */
    void expect(RemoteTransport remote) {
        expected = new Fingerprint(remote.fingerprintAlgorithm(), remote.fingerprint());
        awaited = remote.roles().awaitsDtls();
        begin();
    }

    /** The client has answered on this path: records can be sent there. */
    void onPath(MediaPath working) {
        path = working;
        begin();
    }

    /** Takes a thread of the pool no earlier than needed: most clients speak first. */
    private void begin() {
        if (handshake == null && expected != null && path != null && (awaited || link.waiting() > 0)) {
            handshake = new Running(expected, AddressRange.customerOf(path.client().getAddress()));
            pool.submit(handshake);
        }
    }

    /** The loop's thread. */
    void onDatagram(byte[] bytes, int offset, int length) {
        if (association != null) {
            onLateDatagram(bytes, offset, length, tools.nowNanos());
        } else if (handshake == null && link.waiting() >= EARLY_DATAGRAMS || !link.offer(bytes, offset, length)) {
            tools.counters().increment(LoopCounter.DTLS_DROPPED);
        } else {
            begin();
        }
    }

    private void onLateDatagram(byte[] bytes, int offset, int length, long nowNanos) {
        if (late == null) {
            late = ReceiveLimit.ofPackets(LATE_DATAGRAMS_PER_SECOND, nowNanos);
            data = new ReceiveLimit(DATA_KILOBITS_PER_SECOND, DATA_RECORDS_PER_SECOND, nowNanos);
            forged = ReceiveLimit.ofPackets(FORGED_DATAGRAMS_PER_SECOND, nowNanos);
        }
        boolean isData = bytes[offset] == APPLICATION_DATA;
        ReceiveLimit doubtful = isData ? forged : late;
        if (!doubtful.admits(nowNanos) || isData && !data.admits(nowNanos)) {
            tools.counters().increment(LoopCounter.DTLS_DROPPED);
            return;
        }
        long before = authenticRecords;
        boolean open = association.handle(bytes, offset, length);
        if (!isData || authenticRecords == before) {
            doubtful.onPacket(0, nowNanos);
        }
        if (!open) {
            listener.onDtlsEnded(MediaCloseReason.DTLS_CLOSED);
        }
    }

    /** Only what is authentic counts for the client, so that nobody uses up its limit. */
    private void onRecord(byte[] bytes, int offset, int length) {
        authenticRecords++;
        data.onPacket(length, tools.nowNanos());
        if (receiver != null) {
            receiver.onData(bytes, offset, length);
        }
    }

    private void onDone(DtlsAssociation done) {
        association = done;
        expected = null;
        handshake = null;
        done.onApplicationData(this::onRecord);
        listener.onSecured(awaited ? done.srtpKeys().exchanged() : done.srtpKeys(), tools.nowNanos());
        DatagramQueue rest = link.rest();
        for (byte[] left = rest.poll(); left != null; left = rest.poll()) {
            onDatagram(left, 0, left.length);
        }
    }

    /** In place of a handshake: another node's association goes on here. */
    void resume(DtlsState state) {
        link.rest();
        association = DtlsAssociation.resume(state, link);
        association.onApplicationData(this::onRecord);
    }

    /** After the handshake. */
    DtlsState state() {
        return association.state();
    }

    private void fail(LoopCounter why) {
        session.execute(() -> {
            tools.counters().increment(why);
            listener.onDtlsEnded(MediaCloseReason.DTLS_FAILED);
        });
    }

    /** The session ends, and with it the handshake, wherever it is. */
    void close() {
        if (association != null) {
            association.close();
        }
        link.close();
        if (handshake != null) {
            pool.withdraw(handshake);
        }
    }

    private final class Running implements Handshake {
        private final Fingerprint peer;
        private final InetAddress client;
        private final boolean connects = awaited;
        private final long submittedNanos = System.nanoTime();
        private volatile boolean gaveWay;

        Running(Fingerprint peer, InetAddress client) {
            this.peer = peer;
            this.client = client;
        }

        @Override
        public InetAddress client() {
            return client;
        }

        @Override
        public long submittedNanos() {
            return submittedNanos;
        }

        @Override
        public void run() {
            try {
                DtlsAssociation done = connects
                        ? DtlsHandshake.connect(certificate, peer, PROFILES, link, tools.random(),
                                HANDSHAKE_TIMEOUT_MILLIS)
                        : DtlsHandshake.accept(certificate, peer, PROFILES, link, tools.random(),
                                HANDSHAKE_TIMEOUT_MILLIS);
                session.execute(() -> onDone(done));
            } catch (IOException | RuntimeException e) {
                if (gaveWay) {
                    refuse();
                } else if (!link.isClosed()) {
                    LOG.info("DTLS handshake failed connection_id={} cause={}", session.id(), e.toString());
                    fail(LoopCounter.DTLS_FAILED);
                }
            }
        }

        @Override
        public long waitedNanos(long nowNanos) {
            return link.waitedNanos(nowNanos);
        }

        @Override
        public void giveWay() {
            gaveWay = true;
            link.close();
        }

        @Override
        public void refuse() {
            fail(LoopCounter.DTLS_REFUSED);
        }
    }
}

package starling.media.engine.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import starling.core.cert.DtlsCertificate;
import starling.core.cert.Fingerprint;
import starling.core.datachannel.DataChannels;
import starling.core.dtls.DatagramLink;
import starling.core.dtls.DatagramQueue;
import starling.core.dtls.DtlsAssociation;
import starling.core.dtls.DtlsHandshake;
import starling.core.ice.ClientIceAgent;
import starling.core.ice.IceCredentials;
import starling.core.ice.IcePath;
import starling.core.ice.IceTimers;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.media.HeaderExtension;
import starling.core.media.LocalTransport;
import starling.core.media.RemoteTransport;
import starling.core.media.TransportKind;
import starling.core.media.TransportRoles;
import starling.core.messaging.MessagingChannel;
import starling.core.messaging.MessagingTerms;
import starling.core.rtp.RtpExtensions;
import starling.core.rtp.RtpHeader;
import starling.core.srtp.SrtpMasterKeys;
import starling.core.srtp.SrtpProfile;
import starling.core.srtp.SrtpReceiver;
import starling.core.srtp.SrtpSender;
import starling.core.stream.TransportCcRecorder;
import starling.media.engine.MediaCloseReason;
import starling.media.engine.MediaEvents;
import starling.media.engine.MediaStats;

/** A client of a running media node, over a real socket, with real ICE, DTLS and SRTP. */
final class SocketClient implements IcePath, DatagramLink, MediaEvents, AutoCloseable {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final DtlsCertificate CERTIFICATE = DtlsCertificate.generate(RANDOM, Instant.now());

    final ConnectionId id;
    /** Media packets, decrypted. */
    final Queue<byte[]> received = new ConcurrentLinkedQueue<>();
    /** The same with when they came. */
    final Queue<Arrival> arrivals = new ConcurrentLinkedQueue<>();
    private final TransportCcRecorder reports = new TransportCcRecorder();
    private final Queue<byte[]> toSend = new ConcurrentLinkedQueue<>();
    private final DatagramQueue records = new DatagramQueue(64);
    private final TransportRoles roles;
    private volatile Wire wire;
    /** Where it was before; the thread may still look there. */
    private final List<Wire> left = new ArrayList<>();
    private final InetSocketAddress node;
    private final LocalTransport server;
    private volatile ClientIceAgent ice;
    private final Thread thread;
    private Thread handshake;
    private volatile SrtpMasterKeys keys;
    private volatile DtlsAssociation dtls;
    /** Null: it has no data channels. */
    private final SocketDataChannels dataChannels;
    private volatile boolean running = true;

    record Arrival(byte[] packet, long nanos) {}

    /** How to reach the node that has offered this. */
    interface Way {
        Wire open(LocalTransport offered) throws IOException;

        /** The node has its session, and nothing has come there yet. */
        default void opened(ConnectionId connection) {}
    }

    /** Straight to the node. */
    SocketClient(EventLoopMediaNode media, int nodeKey, ChannelId channel) throws IOException {
        this(media, nodeKey, channel, offered -> Wire.udp(offered.candidates().get(0)));
    }

    SocketClient(EventLoopMediaNode media, int nodeKey, ChannelId channel, Way to) throws IOException {
        this(media, nodeKey, channel, to, null);
    }

    /** @param messages its data channels; null: none */
    SocketClient(EventLoopMediaNode media, int nodeKey, ChannelId channel, Way to, MessagingTerms messages)
            throws IOException {
        this(media, nodeKey, channel, to, messages, TransportRoles.ANSWERED);
    }

    /** One that has offered, so that it may wait for the node to begin the handshake. */
    static SocketClient offering(EventLoopMediaNode media, int nodeKey, ChannelId channel, boolean awaitsDtls)
            throws IOException {
        return new SocketClient(media, nodeKey, channel, offered -> Wire.udp(offered.candidates().get(0)), null,
                new TransportRoles(true, awaitsDtls));
    }

    private SocketClient(EventLoopMediaNode media, int nodeKey, ChannelId channel, Way to, MessagingTerms messages,
            TransportRoles roles) throws IOException {
        this.roles = roles;
        dataChannels = messages == null ? null : new SocketDataChannels();
        id = ConnectionId.random(RANDOM, nodeKey);
        server = media.open(id, channel, this);
        node = server.candidates().get(0);
        to.opened(id);
        IceCredentials own = IceCredentials.random(RANDOM);
        Fingerprint shown = CERTIFICATE.fingerprint();
        if (messages == null) {
            media.connect(id, new RemoteTransport(own.ufrag(), own.password(), shown.algorithm(), shown.value(), 0, 0,
                    roles, false));
        } else {
            media.connect(id, new RemoteTransport(own.ufrag(), own.password(), shown.algorithm(), shown.value(),
                    DataChannels.LOCAL_PORT, DataChannels.MAX_MESSAGE_BYTES),
                    messages.channels().stream().map(MessagingChannel::offer).toList(), Optional.of(messages));
        }
        wire = to.open(server);
        ice = new ClientIceAgent(own, new IceCredentials(server.iceUfrag(), server.icePassword()), IceTimers.DEFAULT,
                RANDOM, (path, b, off, len) -> send(b, off, len), System.nanoTime());
        ice.addPath(this, node, System.nanoTime());
        thread = new Thread(this::run, "client");
        thread.setDaemon(true);
        thread.start();
    }

    /** Begins ICE anew at another address; DTLS and SRTP stay. */
    void move(EventLoopMediaNode media) throws IOException {
        IceCredentials own = IceCredentials.random(RANDOM);
        IceCredentials told = IceCredentials.random(RANDOM);
        media.restart(id, told, own);
        left.add(wire);
        wire = Wire.udp(node);
        ClientIceAgent anew = new ClientIceAgent(own, told, IceTimers.DEFAULT, RANDOM,
                (path, b, off, len) -> send(b, off, len), System.nanoTime());
        anew.addPath(this, node, System.nanoTime());
        ice = anew;
    }

    /** Whether media can flow. */
    boolean isSecured() {
        return keys != null;
    }

    SocketDataChannels dataChannels() {
        return dataChannels;
    }

    /** One packet is sent about every two milliseconds. */
    void enqueue(byte[] rtp) {
        toSend.add(rtp);
    }

    private void run() {
        byte[] b = new byte[2_048];
        SrtpSender sender = null;
        SrtpReceiver receiver = null;
        while (running) {
            SrtpMasterKeys known = keys;
            if (sender == null && known != null) {
                sender = new SrtpSender(known.profile(), known.clientKey(), known.clientSalt());
                receiver = new SrtpReceiver(known.profile(), known.serverKey(), known.serverSalt());
            }
            if (System.nanoTime() >= ice.nextDeadlineNanos()) {
                ice.onDeadline(System.nanoTime());
            }
            if (sender != null && System.nanoTime() >= reports.nextDeadlineNanos()) {
                report(sender);
            }
            if (dataChannels != null && dtls != null) {
                dataChannels.turn(dtls, System.nanoTime());
            }
            byte[] rtp = sender == null ? null : toSend.poll();
            if (rtp != null) {
                byte[] packet = Arrays.copyOf(rtp, rtp.length + sender.profile().rtpOverhead());
                send(packet, 0, sender.context((int) RtpHeader.ssrc(rtp, 0)).protect(packet, 0, rtp.length));
            }
            int length = receive(b);
            for (int n = 0; length > 0 && n < 64; n++) {
                onDatagram(b, length, receiver);
                length = receive(b);
            }
        }
    }

    /** Of when packets came, as browsers do it. */
    private void report(SrtpSender sender) {
        byte[] report = new byte[TransportCcRecorder.MAX_SIZE + 100];
        int length = reports.writeFeedback(report, 0, 1, 1, System.nanoTime());
        send(report, 0, sender.protectRtcp(report, 0, length));
    }

    private int receive(byte[] b) {
        try {
            return wire.receive(b);
        } catch (IOException e) {
            running = false;
            return 0;
        }
    }

    private void onDatagram(byte[] b, int length, SrtpReceiver receiver) {
        int first = b[0] & 0xFF;
        if (first < 4) {
            ice.handle(this, node, b, 0, length, System.nanoTime());
            if (ice.selected() != null && handshake == null) {
                handshake = new Thread(this::shakeHands, "client-dtls");
                handshake.setDaemon(true);
                handshake.start();
            }
        } else if (first >= 20 && first < 64 && dtls != null) {
            dtls.handle(b, 0, length);
        } else if (first >= 20 && first < 64) {
            records.offer(b, 0, length);
        } else if (receiver != null && ((b[1] & 0x7F) < 64 || (b[1] & 0x7F) > 95)) {
            int plain = receiver.unprotectRtp(b, 0, length);
            if (plain > 0) {
                byte[] packet = Arrays.copyOf(b, plain);
                received.add(packet);
                arrivals.add(new Arrival(packet, System.nanoTime()));
                long number = RtpExtensions.unsigned(b, 0, HeaderExtension.TRANSPORT_CC.id());
                if (number >= 0) {
                    reports.onPacket((int) number, System.nanoTime());
                }
            }
        }
    }

    private void shakeHands() {
        try {
            Fingerprint told = new Fingerprint("sha-256", server.fingerprint());
            List<SrtpProfile> profiles = List.of(SrtpProfile.AEAD_AES_128_GCM);
            DtlsAssociation done = roles.awaitsDtls()
                    ? DtlsHandshake.accept(CERTIFICATE, told, profiles, this, RANDOM, 20_000)
                    : DtlsHandshake.connect(CERTIFICATE, told, profiles, this, RANDOM, 20_000);
            dtls = done;
            keys = roles.awaitsDtls() ? done.srtpKeys().exchanged() : done.srtpKeys();
        } catch (IOException e) {
            throw new IllegalStateException("DTLS failed", e);
        }
    }

    @Override
    public int receive(byte[] b, int off, int len, int waitMillis) throws IOException {
        return records.receive(b, off, len, waitMillis);
    }

    @Override
    public synchronized void send(byte[] b, int off, int len) {
        try {
            wire.send(b, off, len);
        } catch (IOException e) {
            running = false;
        }
    }

    @Override
    public int mtu() {
        return 1_200;
    }

    @Override
    public void connected(TransportKind transport, long setupNanos) {
        // the client's own view counts here
    }

    @Override
    public void iceStateChanged(String previous, String current) {
        // the client's own view counts here
    }

    @Override
    public void closed(MediaCloseReason reason, MediaStats last) {
        running = false;
    }

    @Override
    public void close() {
        running = false;
        try {
            wire.close();
            for (Wire former : left) {
                former.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

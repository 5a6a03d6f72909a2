package starling.core.dtls;

import java.io.IOException;
import org.bouncycastle.tls.AlertDescription;
import org.bouncycastle.tls.AlertLevel;
import org.bouncycastle.tls.ContentType;
import org.bouncycastle.tls.HandshakeType;
import starling.core.srtp.SrtpMasterKeys;

/**
 * What is left of a finished DTLS handshake: little, as most associations only wait for their end, thousands of them at a time. Its
 * methods never wait and belong to one thread, which need not be the handshake's; they send through the handshake's {@link DatagramLink}.
 */
public final class DtlsAssociation {
    private static final byte[] CLOSE_NOTIFY = {AlertLevel.warning, AlertDescription.close_notify};

    private final DatagramLink link;
    private final RecordFilter filter;
    private final DtlsRecords records;
    private final LastFlight lastFlight;
    private final int sendLimit;
    private final SrtpMasterKeys srtpKeys;
    private ApplicationData receiver;
    private boolean closed;

    /** @param sendLimit how much application data fits into a record */
    DtlsAssociation(DatagramLink link, RecordFilter filter, DtlsRecords records, LastFlight lastFlight, int sendLimit,
            SrtpMasterKeys srtpKeys) {
        this.link = link;
        this.filter = filter;
        this.records = records;
        this.lastFlight = lastFlight;
        this.sendLimit = sendLimit;
        this.srtpKeys = srtpKeys;
    }

    /** Goes on where another one was. Its peer has sent application data, so it will not ask for the handshake's last flight again. */
    public static DtlsAssociation resume(DtlsState state, DatagramLink link) {
        return new DtlsAssociation(link, new RecordFilter(false), DtlsRecords.resume(state),
                new LastFlight(new byte[0], 0), state.sendLimit(), state.srtpKeys());
    }

    /** For {@link #resume}. */
    public DtlsState state() {
        return records.state(sendLimit, srtpKeys);
    }

    /** Takes the application data of one record; the bytes are lent for the call. */
    public interface ApplicationData {
        /** May call the association's {@link #send} and {@link #close}. */
        void onData(byte[] b, int off, int len);
    }

    /** The keys for SRTP in both directions. */
    public SrtpMasterKeys srtpKeys() {
        return srtpKeys;
    }

    /** Who gets the application data from now on; null, as at first: it is thrown away. */
    public void onApplicationData(ApplicationData next) {
        receiver = next;
    }

    /**
     * Takes a datagram that arrived after the handshake, and writes into it. When the peer repeats its last flight because ours
     * was lost, ours is sent again. Forged or damaged records change nothing; application data behind such a one is not looked at, so that
     * a forged datagram costs no more than one.
     *
     * @return false once the association is closed: by close_notify or a fatal alert of the peer, or by {@link #close}
     */
    public boolean handle(byte[] b, int off, int len) {
        int end = closed ? off : off + filter.filter(b, off, len);
        int at = off;
        while (at < end && !closed) {
            int next = at + RecordFilter.recordLength(b, at);
            int type = b[at];
            int length = records.open(b, at);
            if (length >= 0) {
                take(type, b, at + DtlsRecords.TEXT, length);
            } else if (type == ContentType.application_data) {
                break;
            }
            at = next;
        }
        return !closed;
    }

    private void take(int type, byte[] b, int off, int len) {
        if (type == ContentType.application_data && receiver != null) {
            receiver.onData(b, off, len);
        } else if (type == ContentType.alert && len == CLOSE_NOTIFY.length) {
            onAlert(b[off], b[off + 1]);
        } else if (type == ContentType.handshake && len > 0 && b[off] == HandshakeType.finished) {
            send(lastFlight.again(records));
        }
    }

    private void onAlert(int level, int description) {
        if (level == AlertLevel.fatal) {
            closed = true;
        } else if (description == AlertDescription.close_notify) {
            close();
        }
    }

    /** Seals and sends one record; false if it is larger than a record may be, or the association is closed. */
    public boolean send(byte[] b, int off, int len) {
        if (closed || len > sendLimit) {
            return false;
        }
        send(records.seal(ContentType.application_data, b, off, len));
        return !closed;
    }

    /** Sends close_notify, once. */
    public void close() {
        if (!closed) {
            send(records.seal(ContentType.alert, CLOSE_NOTIFY, 0, CLOSE_NOTIFY.length));
            closed = true;
        }
    }

    private void send(byte[] datagram) {
        try {
            if (datagram.length > 0) {
                link.send(datagram, 0, datagram.length);
            }
        } catch (IOException e) {
            closed = true; // the link is gone, and with it whoever could be told
        }
    }
}

package starling.core.dtls;

import java.util.Arrays;
import org.bouncycastle.tls.AlertDescription;
import org.bouncycastle.tls.TlsFatalAlert;
import org.bouncycastle.tls.crypto.impl.TlsAEADCipherImpl;
import starling.core.buffer.BigEndian;
import starling.core.srtp.PacketTransform;
import starling.core.srtp.SrtpCiphers;

/**
 * AES-GCM for the records of one direction (RFC 5288), by the same ciphers as SRTP: BouncyCastle's own takes ten times as long.
 * It gives the nonces, each from another record number, and this class refuses none.
 */
final class RecordGcm implements TlsAEADCipherImpl {
    private static final int NONCE_LENGTH = 12;
    static final int TAG_LENGTH = 16;
    private static final byte[] NO_TRAILER = {};
    /** Lets BouncyCastle drop the record. Anybody can forge one, so it has no stack and costs nothing. */
    private static final TlsFatalAlert FORGED = new TlsFatalAlert(AlertDescription.bad_record_mac) {
        private static final long serialVersionUID = 1;

        @Override
        public synchronized Throwable fillInStackTrace() {
            return this;
        }
    };

    private final boolean seals;
    private final byte[] nonce = new byte[NONCE_LENGTH];
    private byte[] key;
    /** Made for the first record: it takes some kilobytes, and most associations see none after the handshake. */
    private PacketTransform cipher;

    /** @param seals false if it opens what the peer sealed */
    RecordGcm(boolean seals) {
        this.seals = seals;
    }

    /** The handshake is over. */
    void rest() {
        cipher = null;
    }

    @Override
    public void setKey(byte[] keys, int off, int len) {
        key = Arrays.copyOfRange(keys, off, off + len);
        cipher = null;
    }

    @Override
    public void init(byte[] next, int tagLength) {
        System.arraycopy(next, 0, nonce, 0, NONCE_LENGTH);
    }

    @Override
    public int getOutputSize(int inputLength) {
        return seals ? inputLength + TAG_LENGTH : Math.max(0, inputLength - TAG_LENGTH);
    }

    /** In place, as BouncyCastle always calls it; in front of the text there is room for what is authenticated besides. */
    @Override
    public int doFinal(byte[] header, byte[] b, int off, int len, byte[] output, int outputOff) throws TlsFatalAlert {
        if (b != output || off != outputOff) {
            throw new IllegalArgumentException("output: another place than the input (expected: the same)");
        }
        if (cipher == null) {
            cipher = SrtpCiphers.gcm(key);
        }
        int from = off - header.length;
        byte[] covered = Arrays.copyOfRange(b, from, off);
        System.arraycopy(header, 0, b, from, header.length);
        boolean authentic = crypt(b, from, off, off + len);
        System.arraycopy(covered, 0, b, from, covered.length);
        if (!authentic) {
            throw FORGED;
        }
        return getOutputSize(len);
    }

    /**
     * The same after the handshake.
     *
     * @param explicit the record's part of the nonce; the other is that of all records
     * @param from where what is authenticated besides begins
     */
    boolean crypt(long explicit, byte[] b, int from, int text, int end) {
        if (cipher == null) {
            cipher = SrtpCiphers.gcm(key);
        }
        BigEndian.put64(nonce, NONCE_LENGTH - Long.BYTES, explicit);
        return crypt(b, from, text, seals ? end : end + TAG_LENGTH);
    }

    private boolean crypt(byte[] b, int from, int text, int end) {
        if (seals) {
            cipher.seal(nonce, b, from, text, end, end, NO_TRAILER, 0);
            return true;
        }
        int tag = end - TAG_LENGTH;
        return cipher.open(nonce, b, from, text, tag, tag, NO_TRAILER, 0);
    }

    DtlsState.Direction state(long highest) {
        return new DtlsState.Direction(key, Arrays.copyOf(nonce, NONCE_LENGTH - Long.BYTES), highest);
    }

    static RecordGcm resume(boolean seals, DtlsState.Direction state) {
        RecordGcm gcm = new RecordGcm(seals);
        gcm.setKey(state.key(), 0, state.key().length);
        gcm.init(Arrays.copyOf(state.salt(), NONCE_LENGTH), TAG_LENGTH);
        return gcm;
    }
}

package starling.core.dtls;

import java.io.IOException;
import java.util.Arrays;
import org.bouncycastle.tls.AlertDescription;
import org.bouncycastle.tls.ContentType;
import org.bouncycastle.tls.ProtocolVersion;
import org.bouncycastle.tls.TlsFatalAlert;
import org.bouncycastle.tls.crypto.TlsCipher;
import org.bouncycastle.tls.crypto.TlsDecodeResult;
import org.bouncycastle.tls.crypto.TlsEncodeResult;
import starling.core.srtp.ReplayWindow;

/**
 * Does for encrypted handshake messages what {@link RecordFilter} does for those in plain text: BouncyCastle allocates what one
 * announces, up to 16 MB for each of 16. The only one there is has 12 bytes (Finished, RFC 5246 7.4.9). Notes what the records after the
 * handshake need to know of those before.
 */
final class CheckedCipher implements TlsCipher {
    private static final int FRAGMENT_HEADER = 12;
    private static final int MAX_MESSAGE = 64;
    /** Of a number; in front there is the epoch. */
    private static final long INDEX = (1L << 48) - 1;
    /** A window of 64 records, as RFC 6347 4.1.2.6 wants it. */
    static final int WINDOW_WORDS = 2;

    private final TlsCipher cipher;
    private final ReplayWindow received = new ReplayWindow(WINDOW_WORDS);
    private long next;
    private byte[] finished = {};

    CheckedCipher(TlsCipher cipher) {
        this.cipher = cipher;
    }

    /** The numbers of what was authentic. */
    ReplayWindow received() {
        return received;
    }

    /** The first number that was not used. */
    long next() {
        return next;
    }

    /** Our only message. */
    byte[] finished() {
        return finished;
    }

    @Override
    public TlsDecodeResult decodeCiphertext(long number, short type, ProtocolVersion version, byte[] b, int off,
            int len) throws IOException {
        TlsDecodeResult plain = cipher.decodeCiphertext(number, type, version, b, off, len);
        received.note(number & INDEX);
        if (plain.contentType == ContentType.handshake && !isSmall(plain.buf, plain.off, plain.off + plain.len)) {
            // The record is dropped as if it were forged.
            throw new TlsFatalAlert(AlertDescription.bad_record_mac);
        }
        return plain;
    }

    private static boolean isSmall(byte[] b, int from, int end) {
        for (int at = from; end - at >= FRAGMENT_HEADER; at += FRAGMENT_HEADER + (b[at + 11] & 0xFF)) {
            boolean small = b[at + 1] == 0 && b[at + 2] == 0 && (b[at + 3] & 0xFF) <= MAX_MESSAGE;
            if (!small || b[at + 9] != 0 || b[at + 10] != 0) {
                return false;
            }
        }
        return true;
    }

    @Override
    public TlsEncodeResult encodePlaintext(long number, short type, ProtocolVersion version, int headerAllocation,
            byte[] b, int off, int len) throws IOException {
        next = (number & INDEX) + 1;
        if (type == ContentType.handshake) {
            finished = Arrays.copyOfRange(b, off, off + len);
        }
        return cipher.encodePlaintext(number, type, version, headerAllocation, b, off, len);
    }

    @Override
    public int getCiphertextDecodeLimit(int plaintextLimit) {
        return cipher.getCiphertextDecodeLimit(plaintextLimit);
    }

    @Override
    public int getCiphertextEncodeLimit(int plaintextLimit) {
        return cipher.getCiphertextEncodeLimit(plaintextLimit);
    }

    @Override
    public int getPlaintextDecodeLimit(int ciphertextLimit) {
        return cipher.getPlaintextDecodeLimit(ciphertextLimit);
    }

    @Override
    public int getPlaintextEncodeLimit(int ciphertextLimit) {
        return cipher.getPlaintextEncodeLimit(ciphertextLimit);
    }

    @Override
    public void rekeyDecoder() throws IOException {
        cipher.rekeyDecoder();
    }

    @Override
    public void rekeyEncoder() throws IOException {
        cipher.rekeyEncoder();
    }

    @Override
    public boolean usesOpaqueRecordTypeDecode() {
        return cipher.usesOpaqueRecordTypeDecode();
    }

    @Override
    public boolean usesOpaqueRecordTypeEncode() {
        return cipher.usesOpaqueRecordTypeEncode();
    }
}

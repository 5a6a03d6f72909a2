package starling.core.dtls;

import starling.core.buffer.BigEndian;
import starling.core.srtp.ReplayWindow;
import starling.core.srtp.SrtpMasterKeys;

/**
 * The records of an association after its handshake, protected and numbered (RFC 6347 4.1, RFC 5288 3). They go on from the last ones of
 * the handshake, which BouncyCastle has made.
 */
final class DtlsRecords {
    static final int HEADER = 13;
    /** In front of the text there are the header and its nonce. */
    static final int TEXT = HEADER + Long.BYTES;
    /** What a record is longer than its text. */
    static final int OVERHEAD = TEXT + RecordGcm.TAG_LENGTH;
    static final int VERSION = 0xFEFD;

    /** Of the only change of the cipher there is, where the number has its place for it. */
    private static final long EPOCH = 1L << 48;

    private final RecordGcm sealing;
    private final RecordGcm opening;
    private final ReplayWindow received;
    private long next;

    /**
     * @param next the first number that was not sent yet
     * @param received those that were received
     */
    DtlsRecords(RecordGcm sealing, RecordGcm opening, long next, ReplayWindow received) {
        this.sealing = sealing;
        this.opening = opening;
        this.next = next;
        this.received = received;
    }

    static DtlsRecords resume(DtlsState state) {
        ReplayWindow received = new ReplayWindow(CheckedCipher.WINDOW_WORDS);
        received.noteUpTo(state.receiving().highest());
        return new DtlsRecords(RecordGcm.resume(true, state.sending()), RecordGcm.resume(false, state.receiving()),
                state.sending().highest() + 1, received);
    }

    DtlsState state(int sendLimit, SrtpMasterKeys srtpKeys) {
        return new DtlsState(sealing.state(next - 1), opening.state(received.highest()), sendLimit, srtpKeys);
    }

    /** A record of that type. */
    byte[] seal(int type, byte[] b, int off, int len) {
        long number = EPOCH | next++;
        byte[] record = new byte[OVERHEAD + len];
        System.arraycopy(b, off, record, TEXT, len);
        cover(record, TEXT, number, type, len);
        sealing.crypt(number, record, TEXT - HEADER, TEXT, TEXT + len);
        header(record, 0, type, number, record.length - HEADER);
        BigEndian.put64(record, HEADER, number);
        return record;
    }

    static void header(byte[] b, int at, int type, long number, int length) {
        b[at] = (byte) type;
        BigEndian.put16(b, at + 1, VERSION);
        BigEndian.put64(b, at + 3, number);
        BigEndian.put16(b, at + 11, length);
    }

    /**
     * Opens a record where it lies: the text begins {@link #TEXT} behind its start; what was there is gone.
     *
     * @return the text's length; -1: not authentic, of the handshake's begin, or received before
     */
    int open(byte[] b, int at) {
        long number = BigEndian.u64(b, at + 3);
        long index = number - EPOCH;
        if (index < 0 || index >= EPOCH || BigEndian.u16(b, at + 1) != VERSION || !received.isNew(index)) {
            return -1;
        }
        long nonce = BigEndian.u64(b, at + HEADER);
        int text = at + TEXT;
        int length = BigEndian.u16(b, at + 11) - (OVERHEAD - HEADER);
        cover(b, text, number, b[at], length);
        if (!opening.crypt(nonce, b, text - HEADER, text, text + length)) {
            return -1;
        }
        received.note(index);
        return length;
    }

    /** Writes in front of the text what is authenticated with it (RFC 5246 6.2.3.3). */
    private static void cover(byte[] b, int text, long number, int type, int length) {
        int at = text - HEADER;
        BigEndian.put64(b, at, number);
        b[at + 8] = (byte) type;
        BigEndian.put16(b, at + 9, VERSION);
        BigEndian.put16(b, at + 11, length);
    }
}

package starling.core.dtls;

import starling.core.srtp.SrtpMasterKeys;

/**
 * An association after its handshake, for another node that goes on with it. Holds secrets. Whoever has handed it over must send nothing any
 * more once that one does.
 *
 * @param sendLimit how much application data fits into a record
 */
public record DtlsState(Direction sending, Direction receiving, int sendLimit, SrtpMasterKeys srtpKeys) {
    /**
     * @param salt the part of the nonce that all records have (RFC 5288 section 3)
     * @param highest number of a record so far
     */
    public record Direction(byte[] key, byte[] salt, long highest) {}
}

package starling.core.media;

import static java.util.Objects.requireNonNull;

/**
 * The client's half of the transport, read from its SDP.
 *
 * @param fingerprintAlgorithm as in {@code a=fingerprint}, lower case, e.g. {@code sha-256}
 * @param fingerprint the hash in upper-case hexadecimal with colons
 * @param sctpPort of its data channels; 0 = it has none
 * @param maxMessageBytes the largest message it takes by them; {@link Integer#MAX_VALUE} = any
 * @param roles who of both does what
 * @param sendsChecksOnce whether it never retransmits a consent check; false if an older node has handed the connection over
 */
public record RemoteTransport(String iceUfrag, String icePassword, String fingerprintAlgorithm, String fingerprint,
        int sctpPort, int maxMessageBytes, TransportRoles roles, boolean sendsChecksOnce) {
    public RemoteTransport {
        requireNonNull(iceUfrag, "iceUfrag");
        requireNonNull(icePassword, "icePassword");
        requireNonNull(fingerprintAlgorithm, "fingerprintAlgorithm");
        requireNonNull(fingerprint, "fingerprint");
        requireNonNull(roles, "roles");
    }

    /** Of a client that has answered. */
    public RemoteTransport(String iceUfrag, String icePassword, String fingerprintAlgorithm, String fingerprint,
            int sctpPort, int maxMessageBytes) {
        this(iceUfrag, icePassword, fingerprintAlgorithm, fingerprint, sctpPort, maxMessageBytes,
                TransportRoles.ANSWERED, false);
    }

    /** Without data channels. */
    public RemoteTransport(String iceUfrag, String icePassword, String fingerprintAlgorithm, String fingerprint) {
        this(iceUfrag, icePassword, fingerprintAlgorithm, fingerprint, 0, 0);
    }

    /** Without the password. */
    @Override
    public String toString() {
        return "RemoteTransport[" + iceUfrag + ", " + fingerprintAlgorithm + " " + fingerprint + ", " + sctpPort + ", "
                + maxMessageBytes + ", " + roles + "]";
    }
}

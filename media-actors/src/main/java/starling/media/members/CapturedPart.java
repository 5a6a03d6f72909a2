package starling.media.members;

import static java.util.Objects.requireNonNull;

import java.util.Arrays;

/**
 * The next part of a capture, or why there is none.
 *
 * @param port of the node, by which the latest packet came or went; 0: there was none
 * @param pcapng whole blocks of the file, which is all parts one behind the other; not to be changed
 * @param packets in all parts so far
 * @param dropped how many more there were: nobody has taken them in time
 */
public record CapturedPart(State state, int port, byte[] pcapng, long packets, long dropped) {
    private static final byte[] NOTHING = {};

    /** Where the capture stands; once it has ended this part is the last. */
    public enum State {
        RUNNING, TIME_OVER, STOPPED, CONNECTION_ENDED,
        /** The connection goes on on another node. */
        CONNECTION_MOVED,
        /** There is no such capture, or it ended as nobody asked for its parts. */
        NO_CAPTURE,
        /** There is no such connection on the node. */
        NO_CONNECTION,
        /** {@code capture_decrypted} is off. */
        ENCRYPTED_ONLY,
        /** Somebody captures this connection already. */
        CAPTURED,
        /** The node has no room for another capture. */
        TOO_MANY;

        /** Whether nothing was captured. */
        public boolean isRefusal() {
            return compareTo(NO_CAPTURE) >= 0;
        }
    }

    public CapturedPart {
        requireNonNull(state, "state");
        requireNonNull(pcapng, "pcapng");
    }

    public static CapturedPart refused(State why) {
        return new CapturedPart(why, 0, NOTHING, 0, 0);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CapturedPart part && state == part.state && port == part.port
                && Arrays.equals(pcapng, part.pcapng)
                && packets == part.packets && dropped == part.dropped;
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(pcapng);
    }

    @Override
    public String toString() {
        return "CapturedPart[" + state + ", " + pcapng.length + " bytes, " + packets + " packets, " + dropped
                + " dropped]";
    }
}

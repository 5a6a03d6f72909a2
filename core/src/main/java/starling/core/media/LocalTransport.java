package starling.core.media;

import static java.util.Objects.requireNonNull;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Stream;
import starling.core.ice.IceCredentials;

/**
 * The server's half of one connection's transport, for its offer.
 *
 * @param fingerprint SHA-256 of the server's certificate, upper-case hexadecimal with colons
 * @param candidates host candidates (UDP) of this node for the offer
 * @param tcpCandidates passive host candidates (RFC 6544), for a client that has no TURN server on this node
 * @param turnUrls for {@code config.iceServers[].urls}, UDP first
 * @param turnUsername and {@code turnPassword}: valid for this connection only
 */
public record LocalTransport(String iceUfrag, String icePassword, String fingerprint,
        List<InetSocketAddress> candidates, List<InetSocketAddress> tcpCandidates, List<String> turnUrls,
        String turnUsername, String turnPassword) {
    /** Without candidates for TCP. */
    public LocalTransport(String iceUfrag, String icePassword, String fingerprint, List<InetSocketAddress> candidates,
            List<String> turnUrls, String turnUsername, String turnPassword) {
        this(iceUfrag, icePassword, fingerprint, candidates, List.of(), turnUrls, turnUsername, turnPassword);
    }

    public LocalTransport {
        requireNonNull(iceUfrag, "iceUfrag");
        requireNonNull(icePassword, "icePassword");
        requireNonNull(fingerprint, "fingerprint");
        candidates = List.copyOf(candidates);
        tcpCandidates = List.copyOf(tcpCandidates);
        turnUrls = List.copyOf(turnUrls);
        requireNonNull(turnUsername, "turnUsername");
        requireNonNull(turnPassword, "turnPassword");
    }

    /** The same with other credentials of ICE. */
    public LocalTransport named(IceCredentials ice) {
        return new LocalTransport(ice.ufrag(), ice.password(), fingerprint, candidates, tcpCandidates, turnUrls,
                turnUsername,
                turnPassword);
    }

    public IceCredentials ice() {
        return new IceCredentials(iceUfrag, icePassword);
    }

    /** The same for a client that knows the server by another certificate. */
    public LocalTransport showing(String known) {
        return new LocalTransport(iceUfrag, icePassword, known, candidates, tcpCandidates, turnUrls, turnUsername,
                turnPassword);
    }

    /** The same with the candidates of another node in front of its own. */
    public LocalTransport behind(LocalTransport other) {
        return new LocalTransport(iceUfrag, icePassword, fingerprint,
                Stream.concat(other.candidates.stream(), candidates.stream()).distinct().toList(),
                Stream.concat(other.tcpCandidates.stream(), tcpCandidates.stream()).distinct().toList(), turnUrls,
                turnUsername, turnPassword);
    }

    /** Without the passwords. */
    @Override
    public String toString() {
        return "LocalTransport[" + iceUfrag + ", " + candidates + ", " + tcpCandidates + ", " + turnUrls + "]";
    }
}

package starling.cluster.node;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.Locale;
import starling.core.settings.IpLiteral;

/** Explains to the operator why a port between nodes cannot be bound. */
public final class ClusterPortAdvice {
    /** The default start of {@code net.ipv4.ip_local_port_range}. */
    private static final int FIRST_EPHEMERAL_PORT = 32768;

    private ClusterPortAdvice() {}

    /** The cause and the remedy, after binding {@code socket} has failed. */
    public static String of(InetSocketAddress socket, int minPort, int maxPort) {
        if (socket.isUnresolved() || !isLocal(socket)) {
            return "The address comes from node_name, and this machine does not have it: correct node_name, DNS or /etc/hosts";
        }
        String taken = String.format(Locale.ROOT, "Another socket holds %s: ss -tuanp 'sport = :%d' shows which",
                IpLiteral.text(socket), socket.getPort());
        return socket.getPort() < FIRST_EPHEMERAL_PORT
                ? taken
                : String.format(Locale.ROOT,
                        "%s. Linux also gives such ports to outgoing connections: close that socket and set sysctl"
                                + " net.ipv4.ip_local_reserved_ports=%d-%d, or set cluster_listen_min_port below %d on all nodes",
                        taken, minPort, maxPort, FIRST_EPHEMERAL_PORT);
    }

    private static boolean isLocal(InetSocketAddress socket) {
        try (DatagramSocket probe = new DatagramSocket(0, socket.getAddress())) {
            return probe.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}

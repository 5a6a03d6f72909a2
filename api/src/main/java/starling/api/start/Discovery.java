package starling.api.start;

import java.io.PrintStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.security.Security;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import starling.cluster.node.NodeAddressCheck;
import starling.core.conf.LoadedSettings;
import starling.core.conf.SettingWarning;
import starling.core.settings.NetworkSettings;
import starling.core.settings.NodeSettings;

/** Completes the settings at the start with what differs between machines. Does nothing without seeds or STUN servers. */
@NullMarked
public final class Discovery {
    private static final Duration NAME_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration NAME_INTERVAL = Duration.ofMillis(250);
    /** RFC 8489 section 6.2.1. */
    private static final Duration STUN_RTO = Duration.ofMillis(500);

    private Discovery() {}

    /** Must precede the first DNS lookup of the process, at which the JVM reads its cache policy. */
    static LoadedSettings complete(LoadedSettings loaded, PrintStream out) throws StartException {
        return complete(loaded, out, NAME_TIMEOUT);
    }

    /** @param nameTimeout how long to wait for DNS and the network */
    public static LoadedSettings complete(LoadedSettings loaded, PrintStream out, Duration nameTimeout)
            throws StartException {
        NodeSettings settings = loaded.settings();
        String name = settings.nodeName();
        if (!settings.cluster().seedNodes().isEmpty()) {
            // A restarted pod has a new address. By default the JVM and Akka would each keep the old one for 30 s.
            Security.setProperty("networkaddress.cache.ttl", System.getProperty("sun.net.inetaddr.ttl", "1"));
            Security.setProperty("networkaddress.cache.negative.ttl",
                    System.getProperty("sun.net.inetaddr.negative.ttl", "1"));
            name = awaitName(settings, out, nameTimeout);
        }
        List<SettingWarning> warnings = new ArrayList<>(loaded.doubts());
        NetworkSettings network = settings.network();
        Optional<InetAddress> address = network.ipv4Address();
        if (address.isEmpty() && !network.stunServers().isEmpty()) {
            address = Optional.of(new PublicAddress(network.mediaIpv4Address(), STUN_RTO).find(network.stunServers(),
                    text -> warnings.add(new SettingWarning("STUN", text))));
        }
        return new LoadedSettings(settings.withIdentity(name, address), loaded.unknownKeys(), loaded.effective(),
                warnings);
    }

    private static String awaitName(NodeSettings settings, PrintStream out, Duration timeout) throws StartException {
        OwnName own = new OwnName(NodeAddressCheck.SYSTEM.resolver(), Discovery::isLocal, AdvertisedAddress::towards);
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        for (boolean first = true;; first = false) {
            try {
                return own.find(settings);
            } catch (StartException e) {
                if (!e.mayPass() || System.nanoTime() - deadlineNanos >= 0) {
                    throw e;
                }
                if (first) {
                    out.println("waiting up to " + timeout.toSeconds() + " s: " + e.getMessage());
                }
                LockSupport.parkNanos(NAME_INTERVAL.toNanos());
            }
        }
    }

    private static boolean isLocal(InetAddress address) {
        try {
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException e) {
            return false; // the interface has just gone
        }
    }
}

package starling.core.stun;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses the XOR-MAPPED-ADDRESS of TURN and ICE responses. Behind a proxy on the node's machine, clients appear with a loopback address, and
 * Firefox discards a response that names one. Such clients get a placeholder: they use the address only to label their own candidates.
 */
@NullMarked
public final class MappedAddress {
    /** The dummy address of RFC 7600, and one from the discard prefix of RFC 6666. Literals need no lookup. */
    private static final InetAddress IPV4_PLACEHOLDER = new InetSocketAddress("192.0.0.8", 0).getAddress();
    private static final InetAddress IPV6_PLACEHOLDER = new InetSocketAddress("100::1", 0).getAddress();

    private MappedAddress() {}

    /** @param advertised the node's address; if that is loopback too, the client really is on this machine */
    public static InetSocketAddress of(InetSocketAddress source, InetAddress advertised) {
        InetAddress address = source.getAddress();
        if (!address.isLoopbackAddress() || advertised.isLoopbackAddress()) {
            return source;
        }
        return new InetSocketAddress(address instanceof Inet4Address ? IPV4_PLACEHOLDER : IPV6_PLACEHOLDER,
                source.getPort());
    }
}

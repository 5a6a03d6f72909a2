package starling.core.settings;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;

/** IP addresses as people and proxies write them. Never asks a name server. */
public final class IpLiteral {
    private static final Pattern DECIMAL_BYTE = Pattern.compile("0|[1-9][0-9]{0,2}");
    /** What begins so and has a colon is an IPv6 address or nothing: the JDK looks up no such name. */
    private static final Pattern IPV6 = Pattern.compile("(?=.*:)[0-9A-Fa-f:][0-9A-Fa-f:.]{1,44}");
    private static final Pattern ZEROS = Pattern.compile("(?:^|:)0(?::0)+(?::|$)");

    private IpLiteral() {}

    /** An IPv4 or IPv6 address, without brackets, port and zone. */
    public static Optional<InetAddress> parse(String text) {
        if (!IPV6.matcher(text).matches()) {
            return parseIpv4(text);
        }
        try {
            return Optional.of(InetAddress.getByName(text));
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    /** The same, but IPv6 alone. */
    public static Optional<InetAddress> parseIpv6(String text) {
        return parse(text).filter(Inet6Address.class::isInstance);
    }

    /** The address that the host of a URL or node name is: IPv6 may be in brackets. */
    public static Optional<InetAddress> parseHost(String host) {
        return host.startsWith("[") && host.endsWith("]")
                ? parseIpv6(host.substring(1, host.length() - 1))
                : parse(host);
    }

    /** As the host of a URL (RFC 3986 section 3.2.2): IPv6 in brackets and short. */
    public static String host(InetAddress address) {
        String text = address.getHostAddress();
        return address instanceof Inet6Address ? "[" + ZEROS.matcher(text).replaceFirst("::") + "]" : text;
    }

    /** Address and port as people read them. */
    public static String text(InetSocketAddress address) {
        return host(address.getAddress()) + ":" + address.getPort();
    }

    /** Four decimal numbers, none written with a leading zero. */
    public static Optional<InetAddress> parseIpv4(String text) {
        String[] parts = text.split("\\.", -1);
        if (parts.length != 4) {
            return Optional.empty();
        }
        byte[] address = new byte[4];
        for (int i = 0; i < 4; i++) {
            if (!DECIMAL_BYTE.matcher(parts[i]).matches() || Integer.parseInt(parts[i]) > 255) {
                return Optional.empty();
            }
            address[i] = (byte) Integer.parseInt(parts[i]);
        }
        return Optional.of(of(address));
    }

    /** @param address 4 or 16 bytes */
    public static InetAddress of(byte[] address) {
        try {
            return InetAddress.getByAddress(address);
        } catch (UnknownHostException e) {
            throw new IllegalStateException(address.length + " bytes are no address", e);
        }
    }
}

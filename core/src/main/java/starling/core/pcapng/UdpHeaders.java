package starling.core.pcapng;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import starling.core.buffer.BigEndian;

/**
 * IP and UDP headers as a datagram may have had them, for programs that expect some: a socket tells its addresses alone. What else is in them is
 * made up.
 */
public final class UdpHeaders {

    private static final int UDP_SIZE = 8;
    private static final int IPV4_SIZE = 20;
    private static final int IPV6_SIZE = 40;
    private static final int UDP = 17;
    private static final int HOPS = 64;
    private static final int DO_NOT_FRAGMENT = 0x4000;

    private UdpHeaders() {}

    /** Of all datagrams from one address to another; {@link #complete} adds what each has of its own. */
    public static byte[] between(InetSocketAddress from, InetSocketAddress to) {
        boolean ipv6 = from.getAddress() instanceof Inet6Address || to.getAddress() instanceof Inet6Address;
        byte[] b = new byte[(ipv6 ? IPV6_SIZE : IPV4_SIZE) + UDP_SIZE];
        if (ipv6) {
            b[0] = 0x60;
            b[6] = UDP;
            b[7] = HOPS;
            System.arraycopy(mapped(from.getAddress()), 0, b, 8, 16);
            System.arraycopy(mapped(to.getAddress()), 0, b, 24, 16);
        } else {
            b[0] = 0x45;
            BigEndian.put16(b, 6, DO_NOT_FRAGMENT);
            b[8] = HOPS;
            b[9] = UDP;
            System.arraycopy(from.getAddress().getAddress(), 0, b, 12, 4);
            System.arraycopy(to.getAddress().getAddress(), 0, b, 16, 4);
        }
        BigEndian.put16(b, b.length - 8, from.getPort());
        BigEndian.put16(b, b.length - 6, to.getPort());
        return b;
    }

    /** An IPv4 address beside one of IPv6 (RFC 4291 2.5.5.2): a socket for both sees it so. */
    private static byte[] mapped(InetAddress address) {
        byte[] bytes = address.getAddress();
        if (bytes.length == 16) {
            return bytes;
        }
        byte[] mapped = new byte[16];
        Arrays.fill(mapped, 10, 12, (byte) 0xFF);
        System.arraycopy(bytes, 0, mapped, 12, 4);
        return mapped;
    }

    /**
     * Writes lengths and checksums.
     *
     * @param len of the headers and the datagram behind them
     */
    public static void complete(byte[] b, int off, int len) {
        boolean ipv6 = (b[off] & 0xF0) == 0x60;
        int udp = off + (ipv6 ? IPV6_SIZE : IPV4_SIZE);
        int length = off + len - udp;
        if (ipv6) {
            BigEndian.put16(b, off + 4, length);
        } else {
            BigEndian.put16(b, off + 2, len);
            BigEndian.put16(b, off + 10, 0);
            BigEndian.put16(b, off + 10, ~folded(sum(b, off, IPV4_SIZE)));
        }
        BigEndian.put16(b, udp + 4, length);
        BigEndian.put16(b, udp + 6, 0);
        int addresses = off + (ipv6 ? 8 : 12);
        int checksum = ~folded(sum(b, addresses, udp - addresses) + UDP + length + sum(b, udp, length)) & 0xFFFF;
        BigEndian.put16(b, udp + 6, checksum == 0 ? 0xFFFF : checksum); // 0 says that there is none
    }

    /** RFC 1071, of few enough bytes for 64 bits. */
    private static long sum(byte[] b, int off, int len) {
        long sum = 0;
        int i = 0;
        for (; i + 1 < len; i += 2) {
            sum += BigEndian.u16(b, off + i);
        }
        return i < len ? sum + (BigEndian.u8(b, off + i) << 8) : sum;
    }

    private static int folded(long sum) {
        long folded = sum;
        while (folded > 0xFFFF) {
            folded = (folded & 0xFFFF) + (folded >> 16);
        }
        return (int) folded;
    }
}

package starling.media.tls;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import starling.core.buffer.BigEndian;
import starling.core.settings.IpLiteral;

/**
 * What a proxy says of its client before it passes on the client's first byte: the PROXY protocol, version 1 (a line) or 2 (binary). Asks for
 * so many bytes as are missing at least, so that nothing behind it is read.
 */
public final class ProxyHeader {
    /** Of version 2 with what proxies add: AWS some 100 bytes, others a certificate's name. */
    private static final int MOST_BYTES = 2_048;
    private static final int MOST_LINE_BYTES = 107;
    private static final byte[] SIGNATURE = {0x0D, 0x0A, 0x0D, 0x0A, 0x00, 0x0D, 0x0A, 0x51, 0x55, 0x49, 0x54, 0x0A};
    private static final int FIXED_BYTES = 16;
    /** {@code PROXY UNKNOWN} and the line's end; shorter than the fixed part of version 2. */
    private static final int SHORTEST = 15;
    private static final Pattern LINE = Pattern.compile(
            "PROXY (?:UNKNOWN(?: .*)?|(TCP[46]) ([0-9A-Fa-f:.]+) [0-9A-Fa-f:.]+ ([0-9]{1,5}) [0-9]{1,5})\r\n");
    private static final int COMMAND_LOCAL = 0x20;
    private static final int COMMAND_PROXY = 0x21;
    private static final int TCP_OVER_IPV4 = 0x11;
    private static final int TCP_OVER_IPV6 = 0x21;

    private final InetSocketAddress proxy;
    private byte[] b = new byte[MOST_LINE_BYTES];
    private int length;

    /** @param proxy who says it */
    public ProxyHeader(InetSocketAddress proxy) {
        this.proxy = proxy;
    }

    /**
     * Reads what has arrived of the header, and nothing behind it, which may be TLS.
     *
     * @return the client, or null if the header is incomplete
     * @throws IOException if the proxy has closed the connection, or sends something else
     */
    public @Nullable InetSocketAddress read(ReadableByteChannel socket) throws IOException {
        for (int missing = missing(); missing > 0; missing = missing()) {
            ByteBuffer next = ByteBuffer.allocate(missing);
            int count = socket.read(next);
            if (count < 0) {
                throw new EOFException();
            }
            if (count == 0) {
                return null;
            }
            append(next.array(), count);
        }
        return client();
    }

    /** Of the last answer to {@link #missing}, or fewer. */
    void append(byte[] from, int count) {
        if (length + count > b.length) {
            b = Arrays.copyOf(b, MOST_BYTES);
        }
        System.arraycopy(from, 0, b, length, count);
        length += count;
    }

    /**
     * How many bytes still belong to it at least; 0: it is whole.
     *
     * @throws InvalidProxyHeaderException if it is none
     */
    int missing() throws InvalidProxyHeaderException {
        if (length < SHORTEST) {
            return SHORTEST - length;
        }
        if (isBinary()) {
            int whole = FIXED_BYTES + (length < FIXED_BYTES ? 0 : BigEndian.u16(b, FIXED_BYTES - 2));
            if (whole > MOST_BYTES) {
                throw new InvalidProxyHeaderException();
            }
            return whole - length;
        }
        if (b[length - 1] == '\n') {
            return 0;
        }
        if (b[0] != 'P' || length >= MOST_LINE_BYTES) {
            throw new InvalidProxyHeaderException();
        }
        return b[length - 1] == '\r' ? 1 : Math.min(2, MOST_LINE_BYTES - length);
    }

    private boolean isBinary() {
        return Arrays.equals(b, 0, SIGNATURE.length, SIGNATURE, 0, SIGNATURE.length);
    }

    /**
     * The client; the proxy itself where it speaks for nobody, as with its health checks.
     *
     * @throws InvalidProxyHeaderException if it is none
     */
    InetSocketAddress client() throws InvalidProxyHeaderException {
        if (isBinary()) {
            return binary();
        }
        Matcher line = LINE.matcher(new String(b, 0, length, StandardCharsets.US_ASCII));
        if (!line.matches()) {
            throw new InvalidProxyHeaderException();
        }
        return line.group(1) == null ? proxy : address(line.group(2), Integer.parseInt(line.group(3)));
    }

    private static InetSocketAddress address(String host, int port) throws InvalidProxyHeaderException {
        Optional<InetAddress> address = IpLiteral.parse(host);
        if (address.isEmpty() || port > 0xFFFF) {
            throw new InvalidProxyHeaderException();
        }
        return new InetSocketAddress(address.get(), port);
    }

    private InetSocketAddress binary() throws InvalidProxyHeaderException {
        int command = b[SIGNATURE.length] & 0xFF;
        if (command == COMMAND_LOCAL) {
            return proxy;
        }
        int family = b[SIGNATURE.length + 1] & 0xFF;
        int bytes = family == TCP_OVER_IPV4 ? 4 : 16;
        if (command != COMMAND_PROXY || length < FIXED_BYTES + 2 * bytes + 4 && family != 0) {
            throw new InvalidProxyHeaderException();
        }
        if (family != TCP_OVER_IPV4 && family != TCP_OVER_IPV6) {
            return proxy;
        }
        InetAddress address = IpLiteral.of(Arrays.copyOfRange(b, FIXED_BYTES, FIXED_BYTES + bytes));
        return new InetSocketAddress(address, BigEndian.u16(b, FIXED_BYTES + 2 * bytes));
    }
}

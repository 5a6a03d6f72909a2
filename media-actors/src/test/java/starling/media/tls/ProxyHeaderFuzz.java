package starling.media.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/** For the fuzzer ({@code docs/testing.md}): the PROXY protocol header at the start of a connection. */
public final class ProxyHeaderFuzz {
    private static final InetSocketAddress PROXY = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    private ProxyHeaderFuzz() {}

    public static List<byte[]> seeds() {
        return List.of("PROXY TCP6 2001:db8::7 2001:db8::1 5 443\r\n".getBytes(StandardCharsets.US_ASCII),
                HexFormat.of().parseHex("0d0a0d0a000d0a515549540a21110013c0000207c633640104d201bb04000400000000"));
    }

    public static void fuzzerTestOneInput(byte[] input) {
        try {
            InetSocketAddress client = new ProxyHeader(PROXY)
                    .read(Channels.newChannel(new ByteArrayInputStream(input)));
            if (client == null || client.isUnresolved()) {
                throw new AssertionError("the input has ended with neither an address nor an error: " + client);
            }
        } catch (IOException refused) {
            // The connection would be closed.
        }
    }
}

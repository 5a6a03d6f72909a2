package starling.media.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.settings.IpLiteral;

class ProxyHeaderTest {
    private static final InetSocketAddress PROXY = new InetSocketAddress("127.0.0.1", 9);
    private static final String SIGNATURE = "0d0a0d0a000d0a515549540a";

    /** Gives it what it asks for, in pieces, with something behind the header that it must leave alone. */
    private static InetSocketAddress read(byte[] said, int atOnce) throws InvalidProxyHeaderException {
        byte[] all = Arrays.copyOf(said, said.length + 4_096);
        ProxyHeader header = new ProxyHeader(PROXY);
        int from = 0;
        for (int missing = header.missing(); missing > 0; missing = header.missing()) {
            int count = Math.min(missing, atOnce);
            header.append(Arrays.copyOfRange(all, from, from + count), count);
            from += count;
        }
        assertEquals(said.length, from);
        return header.client();
    }

    @ParameterizedTest
    @CsvSource({"PROXY TCP4 192.0.2.7 198.51.100.1 56324 443, 192.0.2.7:56324",
            "PROXY TCP6 2001:db8::7 2001:db8::1 5 443, [2001:db8::7]:5", "PROXY TCP4 1.1.1.1 1.1.1.1 1 1, 1.1.1.1:1",
            "PROXY UNKNOWN, 127.0.0.1:9", "PROXY UNKNOWN ffff:f::1 ffff:f::2 65535 65535, 127.0.0.1:9"})
    void shouldReadALine(String line, String client) throws Exception {
        byte[] said = (line + "\r\n").getBytes(StandardCharsets.US_ASCII);

        assertEquals(client, IpLiteral.text(read(said, 1)));
        assertEquals(client, IpLiteral.text(read(said, 1_000)));
    }

    @ParameterizedTest
    @CsvSource({"2111000cc0000207c633640104d201bb, 192.0.2.7:1234",
            // with something added, as load balancers do
            "21110013c0000207c633640104d201bb04000400000000, 192.0.2.7:1234",
            "2121002420010db800000000000000000000000720010db800000000000000000000000104d201bb, [2001:db8::7]:1234",
            "20000000, 127.0.0.1:9", "21000000, 127.0.0.1:9"})
    void shouldReadABinaryOne(String behindSignature, String client) throws Exception {
        byte[] said = HexFormat.of().parseHex(SIGNATURE + behindSignature);

        assertEquals(client, IpLiteral.text(read(said, 1)));
        assertEquals(client, IpLiteral.text(read(said, 1_000)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET / HTTP/1.1\r\nHost: a\r\n", "PROXY TCP4 192.0.2.7 198.51.100.1 66000 443\r\n",
            "PROXY TCP4 example.com 198.51.100.1 1 443\r\n", "PROXY TCP4 1.2.3 198.51.100.1 1 443\r\n",
            "PROXY UNKNOWN without an end and longer than any line may be, which is a hundred and seven characters with"
                    + " the end"})
    void shouldRefuseAnotherLine(String said) {
        assertThrows(InvalidProxyHeaderException.class,
                () -> read(said.getBytes(StandardCharsets.US_ASCII), 1_000));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2111ffff", "22110000", "2111000400000000", "1111000cc0000207c633640104d201bb"})
    void shouldRefuseAnotherBinaryOne(String behindSignature) {
        byte[] said = HexFormat.of().parseHex(SIGNATURE + behindSignature);

        assertThrows(InvalidProxyHeaderException.class, () -> read(said, 1_000));
    }

    @Test
    void shouldBeDoneWithGarbageSoon() {
        Random random = new Random(7);
        for (int i = 0; i < 10_000; i++) {
            byte[] said = new byte[3_000];
            random.nextBytes(said);
            byte[] signature = HexFormat.of().parseHex(SIGNATURE);
            System.arraycopy(signature, 0, said, 0, i % (signature.length + 1));
            ProxyHeader header = new ProxyHeader(PROXY);
            int from = 0;
            try {
                for (int missing = header.missing(); missing > 0; missing = header.missing()) {
                    assertTrue(from + missing <= 2_048, "wants " + missing + " after " + from);
                    header.append(Arrays.copyOfRange(said, from, from + missing), missing);
                    from += missing;
                }
                header.client();
            } catch (InvalidProxyHeaderException e) {
                // as it should
            }
        }
    }
}

package starling.media.engine.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import starling.core.ice.IceTimers;
import starling.core.settings.AddressRange;
import starling.core.settings.SenderLimits;
import starling.core.settings.TurnTcpSettings;
import starling.media.engine.EngineSettings;
import starling.media.engine.TestTls;

/** The same behind a proxy that passes TLS on and says who its client is. */
@Tag("slow")
class TurnProxyTest extends TurnTlsTest {
    private static final String CLIENT = "192.0.2.7";
    private SSLContext context;

    @BeforeEach
    @Override
    void open() throws Exception {
        context = TestTls.context();
        InetAddress loopback = InetAddress.getLoopbackAddress();
        node = EventLoopMediaNode.start(new EngineSettings(loopback, loopback, 2, 0, true, "starling",
                IceTimers.DEFAULT, TimeUnit.SECONDS.toNanos(30), Optional.empty(), Optional.empty(),
                SenderLimits.STANDARD,
                Optional.of(new TurnTcpSettings(false, 0, true, 0, true, Optional.of("sfu.example.com"), 0,
                        Optional.of(0), AddressRange.THIS_MACHINE, false))),
                InstantSource.system(), () -> context);
        port = port("turns:sfu.example.com:");
    }

    @Override
    Socket connect(InetSocketAddress to) throws IOException {
        Socket socket = new Socket();
        socket.connect(to);
        socket.getOutputStream().write(("PROXY TCP4 " + CLIENT + " 198.51.100.1 " + socket.getLocalPort() + " 443\r\n")
                .getBytes(StandardCharsets.US_ASCII));
        SSLSocketFactory tls = context.getSocketFactory();
        return tls.createSocket(socket, CLIENT, to.getPort(), true);
    }

    @Override
    InetSocketAddress seenAs(Socket socket) {
        return new InetSocketAddress(CLIENT, socket.getLocalPort());
    }
}

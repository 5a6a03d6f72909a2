package starling.api.outgoing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.Headers;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.api.InstalledTool;
import starling.api.ProxyProcess;
import starling.api.tls.TestPki;
import starling.api.webhook.WebhookReceiver;
import starling.core.settings.AddressRange;
import starling.core.settings.ProxyBypass;
import starling.core.settings.ProxySettings;
import starling.partition.FreePorts;

/** What every client of the node must do behind Debian's tinyproxy with a password. */
public abstract class ProxyCase {
    protected WebhookReceiver target;
    private TestPki pki;
    private ProxyProcess tinyproxy;
    protected int port;

    /** Makes one request to {@link #target}, and throws unless it succeeds. */
    protected abstract void call(Optional<ProxySettings> proxy) throws Exception;

    /** The scheme of the client's own {@code Authorization} header, or an empty text. */
    protected abstract String authorization();

    @BeforeEach
    protected void start(@TempDir Path dir) throws Exception {
        assumeTrue(InstalledTool.exists("tinyproxy"), "needs Debian's tinyproxy-bin");
        pki = new TestPki(dir);
        port = FreePorts.freePort();
        tinyproxy = ProxyProcess.tinyproxy(dir, port);
    }

    @AfterEach
    protected void stop() {
        Optional.ofNullable(tinyproxy).ifPresent(ProxyProcess::close);
        Optional.ofNullable(target).ifPresent(WebhookReceiver::close);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    protected void shouldReachTheTargetOnlyWithTheProxyPassword(boolean https) throws Exception {
        listen(https);
        assertThrows(Exception.class, () -> call(proxy(port, "wrong", List.of())));
        assertFailureNamesProxy(proxy(port, "", List.of()));

        call(proxy(port, "secret", List.of()));

        assertOwnAuthorizationOnly();
    }

    @Test
    protected void shouldReachOnlyExceptionsWhileTheProxyIsDown() throws Exception {
        listen(false);
        tinyproxy.close();
        assertFailureNamesProxy(proxy(port, "secret", List.of()));

        call(proxy(port, "secret", AddressRange.THIS_MACHINE));

        assertOwnAuthorizationOnly();
    }

    /** Tinyproxy accepts no such password, so the target plays a proxy. It does not ask for the password, as some do not. */
    @Test
    protected void shouldSendThePasswordUnaskedAndInUtf8() throws Exception {
        listen(false);

        call(proxy(target.url().getPort(), "合言葉", List.of()));

        assertEquals("Basic bm9kZTrlkIjoqIDokYk=", target.next().headers().getFirst("proxy-authorization"));
    }

    private void assertFailureNamesProxy(Optional<ProxySettings> proxy) {
        String message = assertThrows(Exception.class, () -> call(proxy)).getMessage();
        assertTrue(message.contains("outgoing_proxy_url = http://127.0.0.1:" + port), message);
        assertNull(target.poll());
    }

    private void assertOwnAuthorizationOnly() throws InterruptedException {
        Headers headers = target.next().headers();
        assertNull(headers.get("proxy-authorization"));
        assertEquals(authorization(),
                Objects.toString(headers.getFirst("authorization"), "").replaceAll(" .*", ""));
    }

    protected void listen(boolean https) throws Exception {
        target = https ? new WebhookReceiver(pki.context(), false) : new WebhookReceiver();
    }

    protected Optional<String> caFile() {
        return Optional.of(pki.ca().toString());
    }

    /** Unlike those from {@code sora.conf}, these settings can apply to a loopback address. */
    protected static Optional<ProxySettings> proxy(int port, String password, List<AddressRange> direct) {
        return Optional.of(new ProxySettings(InetSocketAddress.createUnresolved("127.0.0.1", port),
                password.isEmpty() ? Optional.empty() : Optional.of(new ProxySettings.Credentials("node", password)),
                direct.stream().map(ProxyBypass::of).toList()));
    }
}

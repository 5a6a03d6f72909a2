package starling.core.conf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.settings.ProxySettings;

class ProxyReaderTest {
    private static final String PROXY = "outgoing_proxy_url = http://proxy.example.com:3128\n";

    @ParameterizedTest
    @CsvSource({"example.com, true", "corp.example, false", "A.Corp.Example.:8443, false", "notcorp.example, true",
            "corp.example.com, true", "10.1.2.3, false", "192.0.2.1, true", "[2001:db8::1], false", "localhost, false",
            "127.0.0.2, false", "[::1], false", "shop_backend, false"})
    void shouldApplyToAllHostsButTheExceptions(String host, boolean proxied) throws InvalidSettingException {
        ProxySettings proxy = SettingsReader
                .read(PROXY + "outgoing_proxy_exceptions = CORP.example, 10.0.0.0/8, 2001:db8::/32", "").settings()
                .webhooks().proxy().orElseThrow();

        assertEquals(proxied, proxy.appliesTo(URI.create("http://" + host + "/")));
    }

    @Test
    void shouldGiveTheProxyToAllClientsAndHideItsPassword() throws InvalidSettingException {
        LoadedSettings loaded = SettingsReader.read(PROXY + """
                outgoing_proxy_user = node
                outgoing_proxy_password = hunter2
                archive_upload_endpoint = https://s3.example.com
                archive_upload_bucket = bucket
                archive_upload_credentials = environment
                """, "");
        Optional<ProxySettings> proxy = loaded.settings().webhooks().proxy();

        assertEquals("hunter2", proxy.orElseThrow().credentials().orElseThrow().password());
        assertEquals(proxy, loaded.settings().invitations().proxy());
        assertEquals(proxy, loaded.settings().recording().upload().orElseThrow().proxy());
        assertFalse(loaded.toString().contains("hunter2"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"outgoing_proxy_url = https://proxy:3128", "outgoing_proxy_url = proxy:3128",
            "outgoing_proxy_url = http://proxy", "outgoing_proxy_url = http://proxy:80/proxy.pac",
            "outgoing_proxy_url = node:hunter2@proxy:3128", "outgoing_proxy_url = http://node:hunter2@proxy:3128",
            PROXY + "outgoing_proxy_user = node",
            PROXY + "outgoing_proxy_password = hunter2", "outgoing_proxy_user = a\noutgoing_proxy_password = hunter2",
            PROXY + "outgoing_proxy_exceptions = *.example.com", PROXY + "outgoing_proxy_exceptions = 10.0.0.0/33"})
    void shouldReportAMistakeOnceAndWithoutThePassword(String text) {
        String message = assertThrows(InvalidSettingException.class, () -> SettingsReader.read(text, "")).getMessage();

        assertEquals(1, SettingsReader.check(text).problems().size(), message);
        assertTrue(message.contains("outgoing_proxy_") && !message.contains("hunter2"), message);
    }
}

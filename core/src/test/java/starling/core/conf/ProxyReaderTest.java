package starling.core.conf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            .svc                   | http://a.b.svc http://svc               | http://asvc http://svc.example
            *.Internal             | http://a.internal https://a.b.internal. | http://internal http://ainternal
            host:8443              | https://host:8443 http://a.host:8443    | https://host http://host:443
            host:443,.b:80         | https://host http://a.b                 | http://host https://a.b
            10.0.0.1:80            | http://10.0.0.1                         | http://10.0.0.1:81 http://10.0.0.2
            [fd00::1]:81,[fd00::2] | http://[fd00::1]:81 http://[fd00::2]:1  | http://[fd00::1]
            fd00::1:80             | https://[fd00::1:80]                    | http://[fd00::1]
            a. b_1 ,, a,           | http://a http://b_1                     | http://c
            "a, b" # ours          | http://a http://b                       | http://ours
            *                      | http://a https://192.0.2.1:1            |
            """)
    void shouldReadTheFormsOfNoProxy(String exceptions, String direct, @Nullable String proxied)
            throws InvalidSettingException {
        ProxySettings proxy = SettingsReader.read(PROXY + "outgoing_proxy_exceptions = " + exceptions, "").settings()
                .webhooks().proxy().orElseThrow();

        for (String url : direct.split(" ")) {
            assertFalse(proxy.appliesTo(URI.create(url)), url);
        }
        for (String url : proxied == null ? new String[0] : proxied.split(" ")) {
            assertTrue(proxy.appliesTo(URI.create(url)), url);
        }
    }

    /** The message cuts the value short before the wrong entry. */
    @ParameterizedTest
    @CsvSource({"outgoing_proxy_exceptions, h%d.example, http://a", "outgoing_proxy_exceptions, .h%d.example, 10.*",
            "outgoing_proxy_exceptions, h%d.example, a:65536", "outgoing_proxy_exceptions, h%d.example, a:0",
            "outgoing_proxy_exceptions, h%d.example, 10.0.0.256", "outgoing_proxy_exceptions, h%d.example, ..a",
            "outgoing_proxy_exceptions, h%d.example, .10.0.0.1", "trusted_proxies, 10.0.0.%d, proxy",
            "cluster_seed_nodes, a@10.0.0.%d, 10.0.1.1", "stun_servers, h%d.example, stun:a",
            "api_cors_origin, http://h%d, http://a/"})
    void shouldNameTheWrongEntryOfAList(String key, String valid, String wrong) {
        String value = IntStream.range(1, 20).mapToObj(n -> valid.replace("%d", Integer.toString(n)) + ", ")
                .collect(Collectors.joining()) + wrong;

        String message = assertThrows(InvalidSettingException.class,
                () -> SettingsReader.read(PROXY + key + " = " + value, "")).getMessage();

        assertTrue(message.contains(": the entry " + wrong + " is invalid (expected: "), message);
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
            PROXY + "outgoing_proxy_exceptions = example.*", PROXY + "outgoing_proxy_exceptions = 10.0.0.0/33"})
    void shouldReportAMistakeOnceAndWithoutThePassword(String text) {
        String message = assertThrows(InvalidSettingException.class, () -> SettingsReader.read(text, "")).getMessage();

        assertEquals(1, SettingsReader.check(text).problems().size(), message);
        assertTrue(message.contains("outgoing_proxy_") && !message.contains("hunter2"), message);
    }
}

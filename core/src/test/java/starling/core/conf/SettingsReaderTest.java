package starling.core.conf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.media.Codec;
import starling.core.media.MediaOptions;
import starling.core.media.WantedEncodings;
import starling.core.member.MemberNames;
import starling.core.member.SpotlightSettings;
import starling.core.settings.CertificateFiles;
import starling.core.settings.LogSettings;
import starling.core.settings.NetworkSettings;
import starling.core.settings.NodeSettings;
import starling.core.settings.SessionSettings;
import starling.core.settings.SharedSetting;
import starling.core.settings.TlsSettings;
import starling.core.settings.WebhookSettings;
import starling.core.settings.WebhookTlsSettings;
import starling.core.terms.ClientDefaults;
import starling.core.terms.ScalabilityMode;

class SettingsReaderTest {

    private static NodeSettings read(String text) throws InvalidSettingException {
        return SettingsReader.read(text, "2026.1.0").settings();
    }

    private static String refusal(String text) {
        return assertThrows(InvalidSettingException.class, () -> read(text)).getMessage();
    }

    @Test
    void shouldKeepTheQuotesOfAVariableThatNamesAnExistingDirectory() throws InvalidSettingException {
        SettingVariables variables = new SettingVariables(Map.of("STARLING_DATA_DIR", "\"/state\""), path -> "");

        assertEquals("\"/state\"", SettingsReader.read("", "1", path -> true, variables).settings().dataDir());
        assertEquals("/state", SettingsReader.read("", "1", path -> false, variables).settings().dataDir());
    }

    @Test
    void shouldReadHowConnectionsAreCalled() throws Exception {
        assertEquals(MemberNames.USUAL, read("").signaling().names());
        assertEquals(MemberNames.NONE, read("connection_name = none").signaling().names());
        assertEquals(new MemberNames(List.of("seat")), read("connection_name = seat").signaling().names());
    }

    @Test
    void shouldUseDefaultsForAnEmptyText() throws Exception {
        NodeSettings settings = read("");

        assertEquals(5000, settings.network().signalingPort());
        assertEquals(3000, settings.network().apiPort());
        assertEquals(Optional.empty(), settings.network().ipv4Address());
        assertEquals("0.0.0.0", settings.network().listenAddress().getHostAddress());
        assertEquals(5000, settings.maxConnections());
        assertEquals(500, settings.signaling().defaults().videoBitRate());
        assertEquals(Duration.ofSeconds(60), settings.signaling().keepAlive().pongTimeout());
        assertEquals(49_010, settings.cluster().listenMinPort());
        assertTrue(settings.media().iceHostCandidate());
        assertFalse(settings.cluster().enabled());
    }

    @Test
    void shouldReadHowMuchIsLogged() throws Exception {
        assertEquals(LogSettings.STANDARD, read("").logs());
        assertEquals(new LogSettings(false, 0, true, 3), read("""
                rtc_stats_log = false
                log_rotate_max_size = 0
                log_rotate_daily = true
                log_rotate_max_backups = 3
                """).logs());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "jwks_url = https://id.example/keys | issuer = a | tokens for other applications",
            "jwks_url = https://id.example/keys | audience = a | tokens for other applications",
            "keys_file = keys | channels = * | tokens for other applications",
            "issuer = a | audience = b | no token is checked",
            "jwks_url = https://id.example/keys | optional = true | everybody comes in",
            "keys_file = keys | audience = a,,b | several with commas"})
    void shouldRefuseInvitationSettingsThatAdmitClientsByMistake(String first, String second, String expected) {
        String problem = refusal("invitation_" + first + "\ninvitation_" + second);

        assertTrue(problem.contains(expected), problem);
    }

    /** However it was written, and whether it was written at all. */
    @Test
    void shouldGiveEqualTextsForWhatNodesMustAgreeOn() throws Exception {
        List<SharedSetting> standard = read("").cluster().shared();

        assertEquals(standard, read("""
                cluster_relay = true
                cluster_failure_detection = 4_000 ms
                """).cluster().shared());
        assertTrue(standard.contains(new SharedSetting("cluster_failure_detection", "4 s", false)),
                standard.toString());
        assertTrue(standard.contains(new SharedSetting("session_webhook_url", "not set", false)));
        assertTrue(read("session_webhook_url = http://192.0.2.1/").cluster().shared()
                .contains(new SharedSetting("session_webhook_url", "set", false)));
        assertEquals(List.of("api_token = ***"), standard.stream().filter(SharedSetting::secret)
                .map(SharedSetting::toString).toList());
    }

    @Test
    void shouldMoveCallsOnlyInAClusterWithRelayAndHostCandidates() throws Exception {
        String cluster = """
                node_name = node-01@127.0.0.1
                cluster = true
                cluster_signaling_url = ws://127.0.0.1:5000/signaling
                cluster_api_url = http://127.0.0.1:3000/
                """;

        assertTrue(read(cluster).signaling().moves());
        assertFalse(read("").signaling().moves());
        for (String key : List.of("cluster_move", "cluster_relay", "ice_host_candidate")) {
            assertFalse(read(cluster + key + " = false").signaling().moves(), key);
            assertFalse(read(cluster + "cluster_standby = true\n" + key + " = false").signaling().standby(), key);
        }
        assertFalse(read(cluster).signaling().standby());
        NodeSettings standby = read(cluster + "cluster_standby = true");
        assertTrue(standby.signaling().standby());
        assertTrue(standby.cluster().shared().contains(new SharedSetting("cluster_standby", "true", false)));
    }

    @Test
    void shouldReadAWholeNode() throws Exception {
        NodeSettings settings = read("""
                # first node
                  node_name=node-01@127.0.0.1
                listen_address = 127.0.0.1
                ipv4_address = 192.0.2.5
                devtools = true
                cluster = true
                cluster_signaling_url = ws://127.0.0.1:5000/signaling
                cluster_api_url = http://127.0.0.1:3000/
                websocket_signaling_ping_interval = 1_500 ms
                """);

        assertEquals("node-01@127.0.0.1", settings.nodeName());
        assertEquals("127.0.0.1", settings.nodeHost());
        assertEquals(Optional.of(InetAddress.getByName("192.0.2.5")), settings.network().ipv4Address());
        assertTrue(settings.devtools());
        assertEquals("ws://127.0.0.1:5000/signaling", settings.cluster().signalingUrl());
        assertEquals(Duration.ofMillis(1500), settings.signaling().keepAlive().pingInterval());
    }

    @Test
    void shouldReadHowLongSessionsAndNewConnectionsAreTaken() throws Exception {
        assertEquals(SessionSettings.STANDARD, read("").sessions());
        assertEquals(new SessionSettings(Duration.ofSeconds(90), Optional.of(YearMonth.of(2027, 2))),
                read("session_idle_lifetime = 90 s\nlicense_expired_at = 2027-02").sessions());
        assertEquals("line 1: license_expired_at = 2027-13 (expected: month YYYY-MM)",
                refusal("license_expired_at = 2027-13"));
    }

    @ParameterizedTest
    @CsvSource({"true, 0.0.0.0, 127.0.0.1", "true, 192.0.2.5, 127.0.0.1", "true, 127.0.0.21, 127.0.0.21",
            "false, 0.0.0.0, 0.0.0.0", "false, 192.0.2.5, 192.0.2.5"})
    void shouldListenWithTheApiOnLoopbackUnlessToldOtherwise(boolean only, String listen, String api) throws Exception {
        NodeSettings settings = read("api_loopback_address_only = " + only + "\nlisten_address = " + listen);

        assertEquals(api, settings.network().apiAddress().getHostAddress());
        assertTrue(read("").network().apiLoopbackOnly());
    }

    @ParameterizedTest
    @CsvSource({"true, 0.0.0.0, 127.0.0.1", "true, 127.0.0.21, 127.0.0.21", "false, 0.0.0.0, 0.0.0.0",
            "false, 192.0.2.5, 192.0.2.5"})
    void shouldListenWithSignalingWhereTold(boolean only, String listen, String signaling) throws Exception {
        NodeSettings settings = read("signaling_loopback_address_only = " + only + "\nlisten_address = " + listen);

        assertEquals(signaling, settings.network().signalingAddress().getHostAddress());
        assertEquals(listen, settings.network().listenAddress().getHostAddress());
    }

    @ParameterizedTest
    @CsvSource({"0.0.0.0, 0.0.0.0", "192.0.2.5, 192.0.2.5", "::, 0.0.0.0", "2001:db8::5, 127.0.0.1"})
    void shouldHaveAnIpv4AddressForMediaWhereverItListens(String listen, String media) throws Exception {
        NetworkSettings network = read("ipv6 = true\nlisten_address = " + listen).network();

        assertEquals(media, network.mediaIpv4Address().getHostAddress());
        assertEquals(InetAddress.getByName(listen), network.signalingAddress());
    }

    @ParameterizedTest
    @ValueSource(strings = {"turn.example.com.", "192.0.2.1", "a b", "a..b", "turn:a", "[::1]"})
    void shouldRefuseAHostNameThatIsNone(String name) throws Exception {
        assertEquals("turn-1.example.com", read("turn_fqdn = turn-1.example.com").media().turnFqdn().orElseThrow());
        assertTrue(refusal("turn_fqdn = " + name).contains("(expected: host name without final dot)"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:5000", "http://a/", "http://a/b", "*", "ws://a", "http://a:b", "http://me@a",
            "http://a,", "http://a http://b"})
    void shouldRefuseAnOriginThatIsNone(String origin) throws Exception {
        assertEquals(List.of("http://[::1]:5000"),
                read("api_cors_origin = http://[::1]:5000").network().apiCorsOrigins());
        assertEquals(List.of("https://a.example:8443", "http://b"),
                read("api_cors_origin = https://a.example:8443, http://b").network().apiCorsOrigins());
        assertTrue(refusal("api_cors_origin = " + origin).contains("(expected: http or https origin without path"));
    }

    @Test
    void shouldTakeEverythingBehindTheFirstEqualsSignAsTheValue() throws Exception {
        assertEquals("a = b # c", read("log_dir = a = b # c").logDir());
    }

    /** As Python, spreadsheets and other people write them. */
    @Test
    void shouldReadWordsAndNumbersInEveryForm() throws Exception {
        LoadedSettings loaded = SettingsReader.read("""
                default_video_codec_type = vp8
                devtools = True
                cluster = FALSE
                cluster_minority_connections = Keep
                recording_max_expire_time = 3600.0
                recording_split_video_wait = 2 MIN
                max_connections = 1_000
                default_simulcast_request_rid = R1
                auth_webhook_url = HTTPS://app.example.com/Auth
                api_cors_origin = HTTP://Dev.example.com:5000
                whip = False
                """, "1");
        NodeSettings settings = loaded.settings();

        assertEquals(Codec.VP8, settings.signaling().defaults().videoCodec());
        assertTrue(settings.devtools());
        assertEquals(3600, settings.recording().limits().maxExpireSeconds());
        assertEquals(120, settings.recording().splitVideoWait().toSeconds());
        assertEquals(1000, settings.maxConnections());
        assertEquals(1, settings.signaling().defaults().simulcastEncoding());
        assertEquals(Optional.of(URI.create("https://app.example.com/Auth")), settings.webhooks().authUrl());
        assertEquals(List.of("http://dev.example.com:5000"), settings.network().apiCorsOrigins());
        assertTrue(loaded.unknownKeys().stream().noneMatch(UnknownKey::matters));
    }

    /** What no value of its type can have around it is no part of it. */
    @ParameterizedTest
    @ValueSource(strings = {"api_port = 3100 # the API", "api_port = \"3100\"", "api_port='3100'\t# the API",
            "\u3000api_port\u00a0= 3100\u200b", "\u00a0\n\u3000# the API\napi_port = 3100"})
    void shouldReadAValueWithSomethingAroundIt(String text) throws Exception {
        LoadedSettings loaded = SettingsReader.read(text, "1");

        assertEquals(3100, loaded.settings().network().apiPort());
        assertEquals(List.of(), loaded.unknownKeys());
        assertEquals(List.of(), loaded.warnings());
        assertTrue(loaded.effective().stream().anyMatch(setting -> setting.value().equals("3100")));
    }

    /** There may be data in a directory of the whole name. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {"/srv/archive   # the big disk | /srv/archive",
            "\"/srv/the archive\" | /srv/the archive", "/srv/archive# | /srv/archive#", "'a' b | 'a' b"})
    void shouldTakeAPathWholeOnlyIfItLeadsSomewhere(String written, String meant) throws Exception {
        String text = "archive_dir = " + written;

        LoadedSettings without = SettingsReader.read(text, "1", path -> false);
        LoadedSettings with = SettingsReader.read(text, "1", path -> path.equals(written));

        assertEquals(meant, without.settings().recording().directory());
        assertEquals(List.of(), without.warnings());
        assertEquals(written, with.settings().recording().directory());
        assertEquals(written.equals(meant) ? 0 : 1, with.warnings().size());
    }

    @Test
    void shouldWarnOfTextThatMayBeMoreThanWasMeant() throws Exception {
        LoadedSettings loaded = SettingsReader.read("""
                label = our SFU # 1
                webhook_basic_authn_password = "abc"
                journal_user = #one
                """, "1");

        assertEquals("our SFU # 1", loaded.settings().webhooks().label());
        String expected = ": is taken whole (expected: the value alone, without quotation marks, and comments in lines of"
                + " their own)";
        assertEquals(Set.of("line 1: label = our SFU # 1" + expected,
                "line 2: webhook_basic_authn_password = ***" + expected),
                loaded.warnings().stream().map(SettingWarning::text).collect(Collectors.toSet()));
    }

    @Test
    void shouldReadLinesOfWindows() throws Exception {
        assertEquals(4000, read("\r\nsignaling_port = 4000\r\n").network().signalingPort());
    }

    @Test
    void shouldCollectUnknownKeys() throws Exception {
        LoadedSettings loaded = SettingsReader.read("undoc_x = 1\nlicense_file = etc/license.json\n", "1");

        assertEquals(List.of("1 undoc_x", "2 license_file"),
                loaded.unknownKeys().stream().map(key -> key.line() + " " + key.name()).toList());
    }

    @Test
    void shouldTellWhatEveryKeyHasComeTo() throws Exception {
        List<EffectiveSetting> effective = SettingsReader.read("api_port = 3100\n", "1").effective();

        assertEquals(SettingKeys.all().size(), effective.size());
        assertTrue(effective.contains(new EffectiveSetting("api_port", "3100", 1)));
        assertTrue(effective.contains(new EffectiveSetting("signaling_port", "5000", 0)));
        assertTrue(effective.contains(new EffectiveSetting("ipv4_address", "", 0)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = { //
            "signaling_port = 65536 | line 1: signaling_port = 65536 (expected: port 0..65535)",
            "signaling_port = +1 | line 1: signaling_port = +1 (expected: port 0..65535)",
            "signaling_port = | line 1: signaling_port =  (expected: port 0..65535)",
            "max_connections = 99999999999999999999 | line 1: max_connections = 99999999999999999999 (expected: integer 1..1000000)",
            "ipv4_address = ::1 | line 1: ipv4_address = ::1 (expected: IPv4 address)",
            "ipv6_address = 127.0.0.1 | line 1: ipv6_address = 127.0.0.1 (expected: IPv6 address)",
            "ipv6_address = fe80::1%eth0 | line 1: ipv6_address = fe80::1%eth0 (expected: IPv6 address)",
            "listen_address = 2001:db8::5 | ipv6 = false (expected: true, since listen_address is an IPv6 address)",
            "devtools = yes | line 1: devtools = yes (expected: true or false)",
            "listen_address = localhost | line 1: listen_address = localhost (expected: IPv4 or IPv6 address)",
            "listen_address = 127.0.0.01 | line 1: listen_address = 127.0.0.01 (expected: IPv4 or IPv6 address)",
            "listen_address = 127.0.0.256 | line 1: listen_address = 127.0.0.256 (expected: IPv4 or IPv6 address)",
            "cluster_api_url = ftp://a/ | line 1: cluster_api_url = ftp://a/ (expected: http or https URL with a host)",
            "node_name = node | line 1: node_name = node (expected: name@address, for example node-01@192.0.2.5)",
            "node_name = a@[1:2] | line 1: node_name = a@[1:2] (expected: name@address, for example node-01@192.0.2.5)",
            "region = EU | line 1: region = EU (expected: 1 to 32 small letters, digits and hyphens, for example eu-west)",
            "node_name = a@1.2.3 | line 1: node_name = a@1.2.3 (expected: name@address, for example node-01@192.0.2.5)",
            "devtools | line 1: devtools (expected: key = value)", //
            "= 5 | line 1: = 5 (expected: key = value)",})
    void shouldRefuseABadValueInOneLine(String text, String message) {
        assertEquals(message, refusal(text));
    }

    @ParameterizedTest
    @CsvSource({"0 s", "5", "s", "2 h", "_5 s", "1.0001 s", "5 m", "'5,0 s'", "99999999999999999 h"})
    void shouldRefuseAMalformedInterval(String value) {
        String message = refusal("websocket_signaling_ping_interval = " + value);

        assertTrue(message.startsWith("line 1: websocket_signaling_ping_interval = " + value + " (expected: interval"),
                message);
    }

    @ParameterizedTest
    @CsvSource({"1 h, 3600", "3 min, 180", "5 s, 5", "1_0 s, 10", "5s, 5", "5  S, 5", "5.0 s, 5", "0.5 Min, 30"})
    void shouldReadAnInterval(String value, int seconds) throws Exception {
        assertEquals(Duration.ofSeconds(seconds),
                read("websocket_stats_timer_interval = " + value).signaling().keepAlive().statsInterval());
    }

    @Test
    void shouldRefuseADuplicateKeyNamingBothLines() {
        assertEquals("line 3: api_port = 2 (expected: each key once, it is in line 1 already)",
                refusal("api_port = 1\n\napi_port = 2\n"));
    }

    @Test
    void shouldWantUrlsInACluster() {
        assertEquals("cluster_signaling_url: missing in 1 lines (expected: ws or wss URL with a host)"
                + "; more problems: 1, see starling check-config",
                refusal("cluster = true"));
    }

    @Test
    void shouldRefuseAMediaPortWithoutRoomForItsLoops() {
        assertEquals("line 2: media_udp_port = 65535 (expected: room for 2 ports up to 65535)",
                refusal("media_loops = 2\nmedia_udp_port = 65535"));
    }

    @Test
    void shouldKeepTheComplaintOnOneShortLine() {
        String message = refusal("api_port = " + "9".repeat(50) + "\u0007\u0085\u2028");

        assertTrue(message.length() < 300, message);
        assertTrue(message.chars().noneMatch(c -> c < 0x20 || c > 0x7E), message);
    }

    @Test
    void shouldReadWebhooks() throws Exception {
        WebhookSettings webhooks = read("""
                label = my SFU
                auth_webhook_url = https://app.example.com:8443/auth?a=b
                event_webhook_url = http://127.0.0.1/event
                auth_webhook_log = false
                webhook_response_timeout = 30 s
                webhook_basic_authn = true
                webhook_basic_authn_user_id = sora
                webhook_basic_authn_password = pass:word
                webhook_tls_verify_cacert_file = ca.pem
                webhook_tls_fullchain_file = own.pem
                webhook_tls_privkey_file = own.key
                """).webhooks();

        assertEquals(new WebhookSettings("my SFU", Optional.of(URI.create("https://app.example.com:8443/auth?a=b")),
                false, Optional.empty(), Optional.of(URI.create("http://127.0.0.1/event")), Optional.empty(),
                false, Duration.ofSeconds(30),
                Optional.of(new WebhookSettings.BasicAuthentication("sora", "pass:word")),
                new WebhookTlsSettings(Optional.of("ca.pem"), Optional.of("own.pem"), Optional.of("own.key")),
                List.of(), Optional.empty()),
                webhooks);
        assertEquals(WebhookSettings.NONE, read("").webhooks());
        assertEquals(Optional.empty(), read("webhook_basic_authn_user_id = sora").webhooks().basic());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ftp://a/", "http://", "http:/a", "//a/b", "http://a/#b",
            "http://a:99999/", "http://a b/", "https://", "http://a_b:99999/", "http://a_b:x/", "http://a_b..c/",
            "http://300.1.1.1/", "https://a_b/"})
    void shouldRefuseAWebhookUrl(String url) {
        assertEquals("line 1: auth_webhook_url = " + url
                + " (expected: http or https URL with a host (no _ in it with https), without user and fragment)",
                refusal("auth_webhook_url = " + url));
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop_backend:8000", "_a", "tasks.web.1", "a-.b.:80"})
    void shouldAcceptHostNamesOfContainersInEveryUrl(String authority) throws Exception {
        String url = "http://" + authority;
        NodeSettings settings = read("""
                auth_webhook_url = URL/auth
                session_webhook_url = URL
                event_webhook_url = URL
                stats_webhook_url = URL
                audio_streaming_url = URL
                api_cors_origin = URL
                cluster = true
                cluster_api_url = URL/
                cluster_signaling_url = wss://node_1/signaling
                """.replace("URL", url));

        assertEquals(url + "/auth", settings.webhooks().authUrl().orElseThrow().toString());
        assertTrue(SettingWarnings.of(settings).toString().contains("cluster_api_url = " + url + "/, but"));
    }

    @ParameterizedTest
    @CsvSource({"true, sora_1, true", "true, web.1, true", "true, sora-1, false", "false, sora_1, false"})
    void shouldWarnOfANodeNameThatOtherNodesCannotAddress(boolean cluster, String host, boolean warns)
            throws Exception {
        NodeSettings settings = read("cluster = " + cluster + "\nnode_name = a@" + host
                + "\ncluster_api_url = http://a/\ncluster_signaling_url = ws://a/");

        assertEquals(warns, SettingWarnings.of(settings).toString().contains("node_name = a@" + host));
    }

    @Test
    void shouldRefuseAWebhookUrlWithAPasswordAndNotShowIt() {
        assertEquals("line 1: auth_webhook_url = http://***@a/"
                + " (expected: http or https URL with a host (no _ in it with https), without user and fragment)",
                refusal("auth_webhook_url = http://user:pass@a/"));
    }

    @Test
    void shouldReadWhichWebhooksAreSwitchedOff() throws Exception {
        assertEquals(Set.of("connection.failed", "session.updated", "split-archive.available"), read("""
                ignore_connection_failed_webhook = true
                ignore_session_updated_webhook = true
                ignore_split_archive_available_webhook = true
                ignore_connection_created_webhook = false
                """).eventWebhook().ignored());
    }

    @Test
    void shouldTellOfRecordingsByTheSessionWebhookOnlyIfThereIsOne() throws Exception {
        assertFalse(read("").eventWebhook().recordingsToSession());
        assertTrue(read("recording_webhook = session\nsession_webhook_url = http://192.0.2.1/").eventWebhook()
                .recordingsToSession());
        assertTrue(refusal("recording_webhook = session").startsWith("session_webhook_url: missing in 1 line"));
    }

    @Test
    void shouldWantBothPartsOfWebhookSecrets() {
        assertEquals("line 1: webhook_tls_fullchain_file = a (expected: webhook_tls_fullchain_file and "
                + "webhook_tls_privkey_file, both or none)", refusal("webhook_tls_fullchain_file = a"));
        assertEquals("webhook_basic_authn_password: missing in 2 lines (expected: password)",
                refusal("webhook_basic_authn = true\nwebhook_basic_authn_user_id = a"));
    }

    @Test
    void shouldShareTheTlsPortIfBothKeysNameTheSame() throws InvalidSettingException {
        String ports = "tls_fullchain_file = a\ntls_privkey_file = b\nturn_tls = true\nturn_fqdn = sfu.example.com\n"
                + "signaling_tls_port = %s\nturn_tls_listen_port = %s\n";

        assertTrue(read(ports.formatted(443, 443)).media().turnTcp().orElseThrow().sharesTlsPort());
        assertFalse(read(ports.formatted(443, 5349)).media().turnTcp().orElseThrow().sharesTlsPort());
        assertFalse(read(ports.formatted(0, 0)).media().turnTcp().orElseThrow().sharesTlsPort());
        assertTrue(refusal(ports.formatted(443, 443) + "api_port = 443").contains("where api_port listens"));
    }

    @ParameterizedTest
    @CsvSource({"443, false, , false", "443, true, , true", "443, true, false, false", "443, false, true, true",
            "5349, true, , false", "5349, false, true, true"})
    void shouldExpectProxyHeadersOnTheTlsPort(int turnPort, boolean turn, Boolean signaling, boolean expected)
            throws InvalidSettingException {
        String text = "tls_fullchain_file = a\ntls_privkey_file = b\nturn_tls = true\nturn_fqdn = sfu.example.com\n"
                + "signaling_tls_port = 443\nturn_tls_listen_port = " + turnPort + "\nturn_tcp_proxy_protocol = " + turn
                + (signaling == null ? "" : "\nsignaling_tls_proxy_protocol = " + signaling);

        assertEquals(expected, read(text).tls().proxyProtocol());
    }

    @Test
    void shouldRefuseProxyHeadersWithoutATlsPort() {
        assertTrue(refusal("signaling_tls_proxy_protocol = true").startsWith("signaling_tls_port: missing"));
    }

    @Test
    void shouldWantACertificateWhereTlsEndsInTheNode() throws InvalidSettingException {
        String files = "tls_fullchain_file = a.pem\ntls_privkey_file = a.key\n";
        NodeSettings node = read(files + "signaling_tls_port = 5001\nturn_tls = true\nturn_fqdn = sfu.example.com\n"
                + "turn_tls_listen_port = 5349\n");

        assertEquals(new TlsSettings(Optional.of(new CertificateFiles("a.pem", "a.key")), Optional.of(5001)),
                node.tls());
        assertEquals(5349, node.media().turnTcp().orElseThrow().tlsPort());
        assertEquals(Optional.of(5349), node.media().turnTcp().orElseThrow().tlsListenPort());
        assertEquals(443, read("").media().turnTcp().orElseThrow().tlsPort());
        assertTrue(refusal("signaling_tls_port = 5001").startsWith("tls_fullchain_file: missing in 1 lines"));
        assertTrue(refusal("turn_tls_listen_port = 5349").startsWith("tls_fullchain_file: missing in 1 lines"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "default_"})
    void shouldReadDefaultsForClientsInBothSpellings(String prefix) throws InvalidSettingException {
        String text = "PREFIXdata_channel_signaling = true\nPREFIXignore_disconnect_websocket = true\n"
                + "PREFIXdata_channel_signaling_close_message = false\nPREFIXdata_channel_messaging = true\n"
                + "PREFIXvideo_codec_type = AV1\n"
                + "PREFIXaudio_bit_rate = 64\nPREFIXvideo_bit_rate = 900\nPREFIXaudio_codec_type = OPUS\n"
                + "PREFIXspotlight_number = 3\nPREFIXspotlight_focus_rid = r2\nPREFIXspotlight_unfocus_rid = none\n"
                + "spotlight_focus_delay = 500 ms\nPREFIXsimulcast_request_rid = r2\nmultistream_auto_sharing_video_bit_rate = false\n";

        LoadedSettings loaded = SettingsReader.read(text.replace("PREFIX", prefix), "1");

        assertEquals(new ClientDefaults(64, Codec.AV1, 900, 600, true, true, 2, false,
                new SpotlightSettings(3, 2, WantedEncodings.NONE, Duration.ofMillis(500)), MediaOptions.STANDARD, true,
                ScalabilityMode.L1T1, false, Optional.empty(), Optional.empty()),
                loaded.settings().signaling().defaults());
        assertFalse(loaded.settings().signaling().closeMessage());
        assertTrue(loaded.settings().signaling().messaging());
        assertEquals(List.of(), loaded.unknownKeys());
    }

    @Test
    void shouldShowNoSecret() throws Exception {
        LoadedSettings loaded = SettingsReader.read("""
                webhook_basic_authn = true
                webhook_basic_authn_user_id = sora
                webhook_basic_authn_password = open sesame
                """, "1");

        assertTrue(loaded.effective().contains(new EffectiveSetting("webhook_basic_authn_password", "***", 3)));
        assertFalse(loaded.toString().contains("sesame"));
        assertEquals("line 2: webhook_basic_authn_password = *** (expected: each key once, it is in line 1 already)",
                refusal("webhook_basic_authn_password = a\nwebhook_basic_authn_password = open sesame"));
    }

    @Test
    void shouldNotShowASigningSecretOnALineOfItsOwn() throws InvalidSettingException {
        String secret = "whsec_" + "Ab+/".repeat(8);
        assertEquals("whsec_***", SettingsReader.read(secret + "AA==", "2026.1.0").unknownKeys().get(0).name());
        assertEquals("line 1: whsec_*** (expected: key = value)", refusal(secret));
    }

    @Test
    void shouldReadSigningSecretsAndNeverShowThem() throws InvalidSettingException {
        String secret = "whsec_" + "Abcd".repeat(8);
        WebhookSettings two = read("webhook_signing_secret = " + secret + ", " + secret + "AA==").webhooks();
        assertEquals(List.of(24, 25), two.signingSecrets().stream().map(each -> each.key().length).toList());
        assertFalse(two.toString().contains("Abcd"));

        for (String wrong : List.of("whsec_Abcd", secret.substring(6), secret + "!", secret + ",",
                secret + "Abcd".repeat(14))) {
            String refusal = refusal("webhook_signing_secret = " + wrong);
            assertTrue(refusal.contains("= *** (expected: up to 4") && !refusal.contains("Abcd"), refusal);
        }
    }
}

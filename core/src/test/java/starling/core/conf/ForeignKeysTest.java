package starling.core.conf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator hears of keys that mean nothing here. */
class ForeignKeysTest {

    private static UnknownKey of(String line) {
        return SettingsReader.check(line).unknownKeys().get(0);
    }

    /** Whoever builds what such a key is for makes it a key: then its row must go. */
    @Test
    void shouldHaveNoRowForAKeyThatExists() {
        SettingKeys.spellings().forEach(key -> assertFalse(ForeignKeys.has(key), key));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = { //
            "stats_collector_url = http://a/ | MISSED", "turn = true | HARMLESS", "turn = false | MISSED",
            "data_channel_messaging_only = true | HARMLESS", "legacy_recording = false | HARMLESS",
            "legacy_recording = true | MISSED",
            "license_file = etc/license.json | HARMLESS",
            "demo = true | MISSED", "unheard_of = 1 | UNHEARD_OF"})
    void shouldTellWhetherAKeyOfTheOriginalIsMissed(String line, UnknownKey.Meaning expected) {
        assertEquals(expected, of(line).meaning());
        assertEquals(expected != UnknownKey.Meaning.HARMLESS, of(line).matters());
    }

    @ParameterizedTest
    @CsvSource({"api_prot, api_port", "API_PORT, api_port", "api-port, api_port", "lable, label",
            "websocket_signalling_ping_intervall, websocket_signaling_ping_interval",
            "auth_webhok_url, auth_webhook_url", "webhook_auth_url, auth_webhook_url",
            "video_codec_typ, video_codec_type", "license_expire_at, license_expired_at",
            "ping_interval, websocket_signaling_ping_interval", "udp_port, media_udp_port"})
    void shouldFindTheKeyThatWasMeant(String written, String meant) {
        assertEquals("line 1: " + written + ": ignored, looks like a typing error: did you mean " + meant + "?",
                of(written + " = 1").text());
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "port", "sora_prot", "tls_port", "log_level", "_", "foo_bar_baz"})
    void shouldNotGuessWildly(String written) {
        assertEquals("line 1: " + written + ": ignored, not known: docs/configuration.md has all keys",
                of(written + " = 1").text());
    }

    @Test
    void shouldNotCompareALineWithoutEnd() {
        assertEquals(UnknownKey.Meaning.UNHEARD_OF, of("a".repeat(1_000_000) + " = 1").meaning());
    }
}

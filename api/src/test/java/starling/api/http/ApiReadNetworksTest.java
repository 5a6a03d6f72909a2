package starling.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.RemoteAddress;
import akka.http.javadsl.model.headers.RawHeader;
import java.net.InetAddress;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.api.FakeNode;
import starling.api.operation.TargetDispatcher;
import starling.api.upload.UploadCounts;
import starling.api.webhook.WebhookCounters;
import starling.core.conf.SettingsReader;
import starling.core.settings.NodeSettings;

/** Tools that cannot send a token, such as the original's exporter: they send {@code x-sora-target} and nothing else. */
class ApiReadNetworksTest {
    private static final String REPORT = "Sora_20171010.GetStatsReport";

    private final FakeNode node = new FakeNode(null);
    private ApiToken token;

    @BeforeEach
    void nameNetworks() throws Exception {
        NodeSettings settings = SettingsReader.read("api_read_networks = 192.0.2.0/24, 2001:db8::7", "2026.1.0")
                .settings();
        token = new ApiToken(Optional.of("secret"), settings.apiReading().networks(),
                TargetDispatcher.create(node.cluster(), node.channels(), node.control(), new WebhookCounters(),
                        () -> UploadCounts.NONE)::reads);
    }

    private static HttpRequest call(String from, String target) throws Exception {
        return HttpRequest.POST("/").addHeader(RawHeader.create("x-sora-target", target))
                .addAttribute(AttributeKeys.remoteAddress, RemoteAddress.create(InetAddress.getByName(from)));
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.1, true", "192.0.2.255, true", "192.0.3.1, false", "127.0.0.1, false", "2001:db8::7, true",
            "2001:db8::8, false"})
    void shouldLetOnlyNamedNetworksRead(String from, boolean admitted) throws Exception {
        assertEquals(admitted, token.admits(call(from, REPORT)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Sora_20151104.DisconnectChannel", "Sora_20211215.ChangeMode",
            "Sora_20171010.getstatsreport",
            "Sora_20171010.GetStatsReport, Sora_20211215.ChangeMode", "Sora_20991231.GetSomethingNew", ""})
    void shouldLetNobodyDoMoreThanRead(String target) throws Exception {
        assertFalse(token.admits(call("192.0.2.1", target)));
    }

    @ParameterizedTest
    @CsvSource({REPORT + ", Sora_20211215.ChangeMode", "Sora_20211215.ChangeMode, " + REPORT})
    void shouldNotTakeOneOfTwoTargets(String one, String other) throws Exception {
        assertFalse(token.admits(call("192.0.2.1", one).addHeader(RawHeader.create("x-sora-target", other))));
    }

    /** A proxy in such a network passes on what others ask; whoever is no proxy gains nothing by saying that he is one. */
    @ParameterizedTest
    @CsvSource({"X-Forwarded-For, 192.0.2.1", "X-Forwarded-For, 198.51.100.7", "Forwarded, for=192.0.2.1",
            "X-Real-IP, 192.0.2.1", "Via, 1.1 proxy"})
    void shouldAskWhoComesThroughAProxyForTheToken(String name, String value) throws Exception {
        assertFalse(token.admits(call("192.0.2.1", REPORT).addHeader(RawHeader.create(name, value))));
        assertFalse(token.admits(call("198.51.100.7", REPORT).addHeader(RawHeader.create(name, value))));
    }

    /** These are for people in browsers, and a foreign page may reach them under a name of its own. */
    @ParameterizedTest
    @ValueSource(strings = {"/cluster/state.json", "/recordings/files.json", "/health", "/openapi.json"})
    void shouldNotOpenWhatPagesForPeopleAskFor(String path) throws Exception {
        assertFalse(token.admits(HttpRequest.GET(path).addHeader(RawHeader.create("x-sora-target", REPORT))
                .addAttribute(AttributeKeys.remoteAddress, RemoteAddress.create(InetAddress.getByName("192.0.2.1")))));
    }
}

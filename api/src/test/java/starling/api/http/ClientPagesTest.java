package starling.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.http.javadsl.model.HttpEntity;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Uri;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import starling.cluster.ClusterNode;
import starling.cluster.node.NodeMembership;
import starling.cluster.node.NodeMode;
import starling.cluster.node.NodePlaces;
import starling.cluster.node.NodeUrls;
import starling.core.member.CloseReason;

class ClientPagesTest {
    private static final String FIRST = "ws://127.0.0.1:5000/signaling";
    private static final String SECOND = "wss://node-02.example.com/signaling";

    /** To every page: one that came from a node that has ended asks another one. */
    @Test
    void shouldTellThePageWhichNodesThereAreNow() {
        AtomicReference<List<ClusterNode>> nodes = new AtomicReference<>(List.of());
        ClientPages files = new ClientPages(true, true, nodes::get);

        assertEquals("[]", text(files));
        nodes.set(List.of(node(FIRST), node(SECOND), new ClusterNode("node-03@127.0.0.3", false, Optional.empty()),
                node("")));
        assertEquals("[\"" + FIRST + "\",\"" + SECOND + "\"]", text(files));
        nodes.set(List.of(node(SECOND)));
        assertEquals("[\"" + SECOND + "\"]", text(files));
    }

    /** But for those of which the client hears nothing, or the words of the application. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = {"TYPE_DISCONNECT", "REDIRECTED", "WEBSOCKET_CLOSED",
            "AUTH_WEBHOOK_REFUSED"})
    void shouldHaveWordsForEveryEnd(CloseReason reason) throws Exception {
        Path words = Path.of(System.getProperty("basedir", "."), "src/main/pages/shared/endings.js");

        assertTrue(Files.readString(words).contains("\n  '" + reason.text() + "': ["), reason.text());
    }

    @ParameterizedTest
    @CsvSource({"true, true, /, 302 devtools/", "false, true, /, 302 call/", "false, false, /, none",
            "false, true, /call?channel=a, 302 call/?channel=a", "false, true, /call/, 200",
            "true, false, /call/, none",
            "false, true, /call/vendor/sora.js, 200", "false, true, /call/shared/design.css, 200",
            "false, true, /call/nodes.json, 200", "false, true, /devtools/, none",
            "false, true, /devtools/nodes.json, none",
            "true, false, /devtools/shared/design.css, 200", "true, true, /call/shared/..%2Fcluster%2Fmain.js, none",
            "true, true, /shared/design.css, none"})
    void shouldServeEachPageWholeAndOnlyIfItIsSwitchedOn(boolean devtools, boolean call, String path, String expected) {
        assertEquals(expected, new ClientPages(devtools, call, List::of).answer(Uri.create(path))
                .map(answer -> answer.status().intValue()
                        + answer.getHeader("location").map(to -> " " + to.value()).orElse(""))
                .orElse("none"));
    }

    @ParameterizedTest
    @CsvSource({"/reconnect.js", "/nodes.json", "/e2ee.js", "/e2ee-worker.js", "/e2ee-codecs.js", "/sframe.js",
            "/starling-client.js"})
    void shouldServeTheModulesToAnyOriginWithoutPages(String path) {
        HttpResponse response = new ClientPages(false, false, List::of).answer(Uri.create(path)).orElseThrow();

        assertEquals("*", response.getHeader("Access-Control-Allow-Origin").orElseThrow().value());
    }

    private static String text(ClientPages files) {
        HttpResponse response = files.answer(Uri.create("/devtools/nodes.json")).orElseThrow();
        assertEquals("*", response.getHeader("Access-Control-Allow-Origin").orElseThrow().value());
        return ((HttpEntity.Strict) response.entity()).getData().utf8String();
    }

    private static ClusterNode node(String signalingUrl) {
        return new ClusterNode("node@127.0.0.1", true,
                Optional.of(new ClusterNode.Details(new NodeMembership(1, 1, Instant.EPOCH, false), NodeMode.NORMAL,
                        new NodeUrls(signalingUrl, ""), "2026.1.0", new NodePlaces(0, 0, 1), List.of())));
    }
}

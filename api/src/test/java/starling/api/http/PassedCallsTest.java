package starling.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.api.FakeChannels;
import starling.cluster.ClusterNode;
import starling.cluster.node.NodeMembership;
import starling.cluster.node.NodeMode;
import starling.cluster.node.NodePlaces;
import starling.cluster.node.NodeUrls;

/** What the page of one node asks of another one. */
class PassedCallsTest {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static final String TOKEN = "the-token-of-both-nodes";
    private static final String DRAIN = "Starling_20261123.StartDrain";
    private static final String SECOND = "second@127.0.0.1";

    private FakeServers first;
    private FakeServers second;

    @BeforeEach
    void start() throws Exception {
        first = new FakeServers("node_name = first@127.0.0.1\n");
        second = new FakeServers("node_name = " + SECOND + "\napi_token = " + TOKEN + "\n");
        knows(second);
    }

    @AfterEach
    void stop() throws Exception {
        first.close();
        second.close();
    }

    /** The first node takes these servers for the second one's. */
    private void knows(FakeServers at) {
        first.node.nodes = List.of(new ClusterNode(SECOND, true, Optional.of(new ClusterNode.Details(
                new NodeMembership(1, 1, Instant.EPOCH, false), NodeMode.NORMAL,
                new NodeUrls("", "http://127.0.0.1:" + at.apiPort + "/"), "2026.1.0", new NodePlaces(0, 0, 1),
                List.of()))));
    }

    private static String call(FakeServers at, String query, String target, String body, String... headers)
            throws Exception {
        HttpRequest.Builder request = HttpRequest
                .newBuilder(URI.create("http://127.0.0.1:" + at.apiPort + PassedCalls.PATH + query))
                .header("x-sora-target", target).POST(HttpRequest.BodyPublishers.ofString(body));
        HttpResponse<String> answer = CLIENT.send((headers.length == 0 ? request : request.headers(headers)).build(),
                HttpResponse.BodyHandlers.ofString());
        return answer.statusCode() + " " + answer.body();
    }

    private String drainSecond(String... headers) throws Exception {
        return call(first, "?node=" + SECOND, DRAIN, "", headers);
    }

    private List<Boolean> draining() {
        return Stream.of(first, second).map(servers -> servers.node.control.drain().status().draining()).toList();
    }

    @Test
    void shouldAskTheNamedNodeWithTheCallersToken() throws Exception {
        String refused = drainSecond();
        assertTrue(refused.matches("400 .*ClusterNodeUnreachable.* answers 401 .*"), refused);
        assertEquals(List.of(false, false), draining());

        String done = drainSecond("authorization", "Bearer " + TOKEN);

        assertTrue(done.startsWith("200 {\"draining\":true"), done);
        assertEquals(List.of(false, true), draining());
    }

    @Test
    void shouldDrainNoOtherNodeThanTheNamedOne() throws Exception {
        knows(first);

        assertTrue(drainSecond().contains("cluster_api_url of second@127.0.0.1 leads to first@127.0.0.1"));
        assertTrue(call(first, "?node=" + SECOND, "Sora_20171010.GetStatsReport", "").contains("only with"));
        assertTrue(call(first, "?node=third@127.0.0.1", DRAIN, "").contains("the node is not connected"));
        assertEquals(List.of(false, false), draining());
    }

    @Test
    void shouldFollowNoRedirectThatLeavesTheCluster() throws Exception {
        String answer = call(first, "", "Sora_20151104.DisconnectChannel", "{\"channel_id\": \"elsewhere\"}");

        assertTrue(answer.startsWith("400 ") && answer.contains(FakeChannels.OTHER_API + " does not answer for it"),
                answer);
    }

    @Test
    void shouldBeClosedAsTheApiIs() throws Exception {
        assertTrue(call(second, "", DRAIN, "").startsWith("401 "));
        assertTrue(
                drainSecond("origin", "http://foreign.example", "authorization", "Bearer " + TOKEN).startsWith("403 "));
        assertEquals(List.of(false, false), draining());
    }
}

package starling.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import starling.server.model.GetModerationRequest;
import starling.server.model.ListRtcStatsRequest;
import starling.server.model.PushChannelRequest;

/** The client against mock nodes. */
class StarlingApiTest {
    private static final String TOKEN = "SECRET-of-the-api";
    private static final PushChannelRequest PUSH = new PushChannelRequest("room", Map.of());

    private final List<Mock> mocks = new ArrayList<>();

    private final class Mock {
        final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        final String url = "http://127.0.0.1:" + server.getAddress().getPort();
        final List<String> calls = new CopyOnWriteArrayList<>();
        volatile HttpHandler health = json(200, "{'state':'ready'}");
        volatile HttpHandler nodes = json(200, "[]");
        volatile HttpHandler answer = json(200, "{'future':1}");

        Mock() throws IOException {
            server.createContext("/health", exchange -> health.handle(exchange));
            server.createContext("/", exchange -> {
                exchange.getRequestBody().readAllBytes();
                if (exchange.getRequestHeaders().getFirst("x-sora-target").endsWith("ListClusterNodes")) {
                    nodes.handle(exchange);
                } else {
                    calls.add(exchange.getRequestHeaders().getFirst("authorization"));
                    answer.handle(exchange);
                }
            });
            server.start();
            mocks.add(this);
        }

        void redirectTo(Mock other) {
            answer = exchange -> {
                exchange.getResponseHeaders().add("location", other.url);
                json(307, "").handle(exchange);
            };
        }
    }

    private static HttpHandler json(int status, String body) {
        return exchange -> {
            exchange.getResponseHeaders().add("connection", "close");
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
            exchange.close();
        };
    }

    private static StarlingApi client(Mock... nodes) {
        return new StarlingApi(Stream.of(nodes).map(node -> node.url).toList(), TOKEN, Duration.ofMinutes(1));
    }

    private static String assertPushFails(StarlingApi api, String code, boolean mayHaveRun) {
        ApiException e = assertThrows(ApiException.class, () -> api.pushChannel(PUSH));
        assertEquals(List.of(code, mayHaveRun, mayHaveRun),
                List.of(e.code(), e.mayHaveRun(), e.getMessage().contains("may have run")));
        assertFalse(e.getMessage().contains(TOKEN));
        return e.getMessage();
    }

    @AfterEach
    void stop() {
        mocks.forEach(mock -> mock.server.stop(0));
    }

    @Test
    void shouldSkipNodesThatAreDownBrokenOrOutsideTheClusterAndStayWithTheNext() throws IOException {
        Mock down = new Mock();
        Mock broken = new Mock();
        Mock joining = new Mock();
        Mock good = new Mock();
        down.server.stop(0);
        broken.health = HttpExchange::close;
        joining.health = json(200, "{'state':'joining'}");
        StarlingApi api = client(down, broken, joining, good);

        assertEquals(Map.of("future", 1), api.pushChannel(PUSH).otherFields());
        joining.health = good.health;
        api.pushChannel(PUSH);

        assertEquals(2, good.calls.size());
        assertPushFails(client(down), "Unreachable", false);
    }

    @Test
    void shouldRepeatAReadButNoCommandWhoseOutcomeIsUnknown() throws IOException {
        Mock bad = new Mock();
        Mock good = new Mock();
        Map.<String, HttpHandler>of("Unreachable", HttpExchange::close, "BadResponse", json(502, "<html>"),
                "HandlerException", json(500, "{'error_type':'HandlerException'}"),
                "ClusterNodeUnreachable", json(400, "{'error_type':'ClusterNodeUnreachable'}"))
                .forEach((code, answer) -> {
                    bad.answer = answer;
                    assertPushFails(client(bad, good), code, true);
                    client(bad, good).getModeration(new GetModerationRequest("room"));
                });
        assertEquals(List.of(8, 4), List.of(bad.calls.size(), good.calls.size()));
    }

    @Test
    void shouldTimeOutInTheMiddleOfAResponse() throws IOException {
        Mock node = new Mock();
        client(node).pushChannel(PUSH); // loads the classes
        node.answer = exchange -> {
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().flush();
        };
        assertPushFails(new StarlingApi(List.of(node.url), TOKEN, Duration.ofSeconds(2)), "Timeout", true);
    }

    @Test
    void shouldGiveUpAResponseThatIsTooLong() throws IOException {
        Mock node = new Mock();
        node.answer = exchange -> {
            exchange.sendResponseHeaders(200, 0);
            byte[] mebibyte = new byte[1 << 20];
            for (int i = 0; i < 129; i++) {
                exchange.getResponseBody().write(mebibyte);
            }
            exchange.close();
        };
        assertTrue(assertPushFails(client(node), "BadResponse", true).contains("more than 134217728 bytes"));

        node.answer = json(200, "{ }");
        new StarlingApi(List.of(node.url), TOKEN, Duration.ofMinutes(1), 3).pushChannel(PUSH);
        assertPushFails(new StarlingApi(List.of(node.url), TOKEN, Duration.ofMinutes(1), 2), "BadResponse", true);
    }

    @Test
    void shouldReportARefusalWithoutRepeatingTheCallOrItsData() throws IOException {
        Mock node = new Mock();
        node.answer = json(400,
                "{'error_type':'InvalidJSON','error_reason':[{'error':'wrong_type','path':['data'],'data':'" + TOKEN
                        + "'}]}");
        assertTrue(assertPushFails(client(node, node), "InvalidJSON", false).endsWith("wrong_type [\"data\"]"));
        assertEquals(1, node.calls.size());
    }

    @Test
    void shouldFollowRedirectsOnlyToNodesOfTheClusterAndNotForever() throws IOException {
        Mock first = new Mock();
        Mock owner = new Mock();
        first.redirectTo(owner);
        assertPushFails(client(first), "BadRedirect", false);

        first.nodes = json(200, "[{'cluster_api_url':'" + owner.url + "/'}]");
        client(first).pushChannel(PUSH);
        assertEquals(List.of("Bearer " + TOKEN), owner.calls);

        owner.redirectTo(first);
        assertTrue(assertPushFails(client(first), "BadRedirect", false).contains("loop"));
    }

    @Test
    void shouldNotFollowARedirectFromHttpsToHttp() throws Exception {
        Mock node = new Mock();
        String url = node.url + "/";
        node.nodes = json(200, "[{'cluster_api_url':'" + url + "'}]");
        Transport transport = new Transport(List.of(url), TOKEN, Duration.ofMinutes(1), 1000);

        assertTrue(transport.isListed(url, url));
        assertFalse(transport.isListed(url.replace("http", "https"), url));
    }

    @Test
    void shouldNotChooseTheNodeToDrain() throws IOException {
        Mock node = new Mock();
        assertThrows(IllegalStateException.class, client(node, node)::startDrain);
        client(node).startDrain();
        node.answer = json(200, "[]");
        assertEquals(List.of(), client(node, node).listRtcStats(new ListRtcStatsRequest().local(false)));
    }
}

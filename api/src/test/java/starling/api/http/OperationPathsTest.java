package starling.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.api.TestNode;

/** What guards {@code /} guards the operations' own paths. */
@Tag("slow")
class OperationPathsTest {
    private static final HttpClient CLIENT = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String TOKEN = "token-of-operation-paths";
    private static final String PAGE = "http://127.0.0.1:5173";
    private static final String READING = "Sora_20211215.GetMode";
    private static final String CHANGING = "Sora_20211215.ChangeMode";

    @TempDir
    private static Path dir;
    private static TestNode node;

    @BeforeAll
    static void startNode() throws Exception {
        node = new TestNode(dir,
                "api_token = " + TOKEN + "\napi_cors_origin = " + PAGE + "\napi_read_networks = 127.0.0.1\n");
    }

    @AfterAll
    static void stopNode() {
        node.close();
    }

    @ParameterizedTest
    @CsvSource({"accept, */*, 200, normal", "x-sora-target, " + CHANGING + ", 200, normal",
            "x-sora-target, " + READING + ", 400, MissingService", "origin, " + PAGE + ", 200, normal",
            "origin, http://127.0.0.1:5174, 403, ForeignOrigin", "origin, null, 403, ForeignOrigin"})
    void shouldAnswerWhoShowsTheToken(String header, String value, int status, String word) throws Exception {
        assertAnswer(status, word, withToken(change()).header(header, value));
    }

    /** At {@code /} a browser asks first for such a page, and is told no. */
    @Test
    void shouldRefuseAPageThatLooksLikeTheNodesOwn() throws Exception {
        assertAnswer(403, "ForeignOrigin", withToken(change()).header("origin", "http://127.0.0.1:" + node.apiPort));
    }

    @Test
    void shouldLetReadersOnlyRead() throws Exception {
        assertAnswer(200, "normal", post(READING, ""));
        assertAnswer(401, "Unauthorized", post(READING, "").header("via", "1.1 proxy"));
        assertAnswer(401, "Unauthorized", change());
        assertAnswer(401, "Unauthorized", change().header("x-sora-target", READING));
        assertAnswer(401, "Unauthorized", at(ClientDescription.PATH));
    }

    @Test
    void shouldRefuseWhatIsNoCall() throws Exception {
        assertAnswer(413, "PayloadTooLarge", withToken(post(CHANGING, " ".repeat((int) ApiRoute.MAX_BODY_BYTES + 1))));
        assertAnswer(400, "UnexpectedMethod", withToken(change()).GET());
        assertAnswer(400, "MissingTarget", withToken(post("Sora_20211215.Unknown", "")));
        assertAnswer(404, "", withToken(post(READING + "/more", "")));
    }

    @Test
    void shouldTellAnAllowedPageThatItMayCall() throws Exception {
        HttpResponse<String> answer = assertAnswer(200, "",
                change().method("OPTIONS", HttpRequest.BodyPublishers.noBody()).header("origin", PAGE));

        assertEquals(Optional.of(PAGE), answer.headers().firstValue("access-control-allow-origin"));
    }

    private static HttpRequest.Builder at(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.apiPort + path));
    }

    private static HttpRequest.Builder post(String target, String body) {
        return at(OperationPaths.PREFIX + target).POST(HttpRequest.BodyPublishers.ofString(body));
    }

    private static HttpRequest.Builder change() {
        return post(CHANGING, "{\"mode\":\"normal\"}");
    }

    private static HttpRequest.Builder withToken(HttpRequest.Builder request) {
        return request.header("authorization", "Bearer " + TOKEN);
    }

    private static HttpResponse<String> assertAnswer(int status, String word, HttpRequest.Builder request)
            throws Exception {
        HttpResponse<String> answer = CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertEquals(status, answer.statusCode(), answer.body());
        assertTrue(answer.body().contains(word), answer.body());
        return answer;
    }
}

package starling.api.whip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.api.whip.WhipCall.header;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.api.TestNode;
import starling.api.webhook.WebhookReceiver;

/** What a whole node answers to clients that speak WHIP, line by line; without media. */
@Tag("slow")
class WhipContractTest {
    private static final String ICE = "application/trickle-ice-sdpfrag";
    private static final String SDP = "application/sdp";

    private static final List<String> RESOURCES = new ArrayList<>();
    private static WebhookReceiver webhook;
    private static TestNode node;
    private static String url;

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        webhook = new WebhookReceiver();
        node = new TestNode(dir,
                "media_loops = 1\nwebhook_response_timeout = 60 s\nauth_webhook_url = " + webhook.url());
        url = "http://127.0.0.1:" + node.signalingPort;
    }

    @AfterAll
    static void stop() {
        node.close();
        webhook.close();
    }

    @BeforeEach
    void letEverybodyIn() {
        webhook.answers(200, "{\"allowed\":true}");
    }

    @AfterEach
    void endAll() {
        RESOURCES.forEach(resource -> WhipCall.delete(url, resource).send());
        RESOURCES.clear();
    }

    private static HttpResponse<String> publish() {
        HttpResponse<String> created = WhipCall.post(url, "room").send();
        assertEquals(201, created.statusCode(), created.body());
        RESOURCES.add(header(created, "location"));
        return created;
    }

    @Test
    void shouldTellWhereTheConnectionIsFoundAndWhichWaysThereAre() {
        HttpResponse<String> created = publish();

        assertEquals(SDP, header(created, "content-type"));
        assertTrue(header(created, "location").startsWith("/whip-resource/room/"), header(created, "location"));
        assertTrue(header(created, "etag").matches("\"[^\"]+\""), header(created, "etag"));
        assertTrue(header(created, "link").matches("<turn:[^>]+\\?transport=udp>; rel=\"ice-server\"; [^,]*"),
                header(created, "link"));
    }

    @ParameterizedTest
    @CsvSource(nullValues = "-", value = {"POST, text/plain, v=0, 415, -", "POST, application/sdp, v=0, 400, -",
            "POST, application/sdp, '', 400, -", "GET, -, '', 204, -", "HEAD, -, '', 204, -",
            "OPTIONS, -, '', 200, accept-post: application/sdp", "DELETE, -, '', 405, allow: POST",
            "PATCH, application/trickle-ice-sdpfrag, a=end-of-candidates, 405, allow: POST",
            "PUT, -, x, 405, allow: POST"})
    void shouldSayAtTheDoorWhatIsWrong(String method, String type, String body, int status, String expected) {
        HttpResponse<String> answer = new WhipCall(method, url, "/whip/room").body(type == null ? "" : type, body)
                .send();

        assertEquals(status, answer.statusCode());
        if (expected != null) {
            String[] parts = expected.split(": ");
            assertTrue(header(answer, parts[0]).startsWith(parts[1]), answer.headers().toString());
        }
    }

    @Test
    void shouldTellPlayersWhatTheyWouldGet() {
        HttpResponse<String> head = new WhipCall("HEAD", url, "/whep/room").send();

        assertEquals("200 " + SDP, head.statusCode() + " " + header(head, "content-type"));
        assertEquals(404, new WhipCall("HEAD", url, "/nothing").send().statusCode());
        assertEquals(204, new WhipCall("GET", url, "/whep/room").send().statusCode(), "behind no body");
    }

    @ParameterizedTest
    @CsvSource({"a=mid:0, a=x-new:0, 201", "a=rtcp-mux, a=candidate:1 1 udp 1 192.0.2.1 9 typ host, 201",
            "(?s)m=audio.*(?=m=video), '', 201", "(?s)m=video.*, '', 201", "m=audio, m=video, 406",
            "m=audio, m=application, 406", "H264, H263, 406", "sendonly, recvonly, 406", "a=ice-pwd, a=x, 400",
            "m=video 9, m=video 0, 406", "m=video 9(.*), 'm=video 0$1\r\na=bundle-only', 201"})
    void shouldTakeAnOfferAsAWholeOrNotAtAll(String from, String to, int status) {
        HttpResponse<String> answer = new WhipCall("POST", url, "/whip/room").token("sesame")
                .body(SDP, WhipCall.OFFER.replaceAll(from, to)).send();

        assertEquals(status, answer.statusCode(), answer.body());
        if (status == 201) {
            RESOURCES.add(header(answer, "location"));
        }
    }

    /** A token elsewhere is none; the application decides. */
    @ParameterizedTest
    @CsvSource({"sesame, ''", "Basic c2VzYW1l, ''", "Bearer sesame, sesame", "bearer  sesame, sesame"})
    void shouldPassOnBearerTokensOnly(String authorization, String token) throws Exception {
        forgetQuestions();

        HttpResponse<String> created = new WhipCall("POST", url, "/whip/room?access_token=sesame")
                .header("Authorization", authorization).body(SDP, WhipCall.OFFER).send();

        assertEquals(201, created.statusCode(), created.body());
        assertEquals(token, webhook.next().json().at("/metadata/access_token").asText());
        assertEquals(200, new WhipCall("DELETE", url, header(created, "location"))
                .header("Authorization", authorization).send().statusCode());
    }

    private static void forgetQuestions() {
        while (webhook.poll() != null) {
            // of other tests
        }
    }

    @Test
    void shouldLetPagesOfOtherOriginsIn() {
        String resource = header(publish(), "location");
        for (String path : new String[]{"/whip/room", resource}) {
            HttpResponse<String> preflight = new WhipCall("OPTIONS", url, path).header("Origin", "https://example.com")
                    .header("Access-Control-Request-Method", "PATCH")
                    .header("Access-Control-Request-Headers", "authorization,content-type,if-match,etag").send();

            assertEquals(200, preflight.statusCode());
            assertEquals("*", header(preflight, "access-control-allow-origin"));
            assertEquals("POST, PATCH, DELETE, OPTIONS", header(preflight, "access-control-allow-methods"));
            assertEquals("Authorization, Content-Type, If-Match, ETag",
                    header(preflight, "access-control-allow-headers"));
        }
        HttpResponse<String> refused = WhipCall.patch(url, resource, "", "").header("Origin", "https://example.com")
                .send();
        assertEquals("428 * Location, Link, ETag, Access-Control-Allow-Methods", refused.statusCode() + " "
                + header(refused, "access-control-allow-origin") + " "
                + header(refused, "access-control-expose-headers"));
    }

    @ParameterizedTest
    @CsvSource(nullValues = "-", value = {"-, application/trickle-ice-sdpfrag, a=end-of-candidates, 428",
            "'\"other\"', application/trickle-ice-sdpfrag, a=end-of-candidates, 412",
            "'\"1\"', application/sdp, a=end-of-candidates, 415",
            "'\"1\"', application/trickle-ice-sdpfrag, hello, 400",
            "'\"1\"', application/trickle-ice-sdpfrag, a=end-of-candidates, 204",
            "'\"0\", \"1\"', application/trickle-ice-sdpfrag, a=candidate:1 1 udp 1 192.0.2.1 9 typ host, 204"})
    void shouldTakeCandidatesOfWhoKnowsTheVersion(String ifMatch, String type, String body, int status) {
        String resource = header(publish(), "location");

        HttpResponse<String> answer = new WhipCall("PATCH", url, resource).token("sesame")
                .header("If-Match", ifMatch == null ? "" : ifMatch).body(type, body).send();

        assertEquals(status + " ", answer.statusCode() + " " + header(answer, "etag"));
    }

    @ParameterizedTest
    @CsvSource({"*", "'\"*\"'"})
    void shouldBeginIceAnewWithAnotherVersion(String any) {
        HttpResponse<String> created = publish();
        String resource = header(created, "location");

        HttpResponse<String> first = WhipCall.patch(url, resource, any, WhipCall.RESTART.formatted(1)).send();
        HttpResponse<String> second = WhipCall.patch(url, resource, any, WhipCall.RESTART.formatted(2)).send();

        assertEquals("200 " + ICE, first.statusCode() + " " + header(first, "content-type"));
        assertTrue(first.body().matches("(?s)a=group:BUNDLE 0 1\r\nm=audio 9 UDP/TLS/RTP/SAVPF 111\r\na=mid:0\r\n"
                + "a=ice-ufrag:\\S+\r\na=ice-pwd:\\S+\r\na=candidate:.*"), first.body());
        assertNotEquals(first.body(), second.body());
        assertNotEquals(header(created, "etag"), header(first, "etag"));
        assertNotEquals(header(first, "etag"), header(second, "etag"));
        String end = "a=end-of-candidates";
        assertEquals(412, WhipCall.patch(url, resource, header(first, "etag"), end).send().statusCode());
        assertEquals(204, WhipCall.patch(url, resource, header(second, "etag"), end).send().statusCode());
    }

    @Test
    void shouldServeNobodyElse() {
        String resource = header(publish(), "location");
        String forged = resource.substring(0, resource.length() - 1) + (resource.endsWith("A") ? "B" : "A");

        for (String method : new String[]{"DELETE", "PATCH"}) {
            HttpResponse<String> without = new WhipCall(method, url, resource).body(ICE, "").send();
            assertEquals("401 Bearer", without.statusCode() + " " + header(without, "www-authenticate"));
            assertEquals(403, new WhipCall(method, url, resource).token("other").body(ICE, "").send().statusCode());
            for (String path : new String[]{forged, resource.substring(0, resource.lastIndexOf('/') + 27),
                    "/whip-resource/room/sesame"}) {
                assertEquals(404, new WhipCall(method, url, path).token("sesame").body(ICE, "").send().statusCode());
            }
        }
        assertEquals(204, new WhipCall("GET", url, resource).send().statusCode());
        assertEquals(405, new WhipCall("POST", url, resource).token("sesame").body(SDP, WhipCall.OFFER).send()
                .statusCode());
    }

    @Test
    void shouldEndOnce() {
        String resource = header(publish(), "location");

        assertEquals(200, WhipCall.delete(url, resource).header("If-Match", "\"other\"").send().statusCode());

        assertEquals(404, WhipCall.delete(url, resource).send().statusCode());
        assertEquals(404, WhipCall.patch(url, resource, "*", WhipCall.RESTART.formatted(1)).send().statusCode());
        assertEquals(404, new WhipCall("GET", url, resource).send().statusCode());
    }

    @Test
    void shouldRefuseWhatIsTooLarge() {
        String resource = header(publish(), "location");
        String megabyte = "a=x\r\n".repeat(200_000);

        assertEquals(413, WhipCall.post(url, "room").body("", megabyte).send().statusCode());
        assertEquals(413, WhipCall.patch(url, resource, "*", megabyte).send().statusCode());
        assertEquals(200, WhipCall.delete(url, resource).body("text/plain", megabyte).send().statusCode());
    }

    @Test
    void shouldTellWhomTheApplicationDoesNotLetIn() {
        webhook.answers(200, "{\"allowed\":false,\"reason\":\"not today\"}");
        HttpResponse<String> refused = WhipCall.post(url, "room").send();
        assertEquals("403 not today", refused.statusCode() + " " + refused.body());
        HttpResponse<String> without = new WhipCall("POST", url, "/whip/room").body(SDP, WhipCall.OFFER).send();
        assertEquals("401 Bearer", without.statusCode() + " " + header(without, "www-authenticate"));

        webhook.answers(500, "");
        assertEquals(502, WhipCall.post(url, "room").send().statusCode());
    }

    @Test
    void shouldWaitForASlowApplication() throws Exception {
        forgetQuestions();
        CompletableFuture<String> verdict = webhook.waits();

        CompletableFuture<HttpResponse<String>> answer = WhipCall.post(url, "room").begin();
        assertEquals("sesame", webhook.next().json().at("/metadata/access_token").textValue());
        assertFalse(answer.isDone());
        verdict.complete("{\"allowed\":true}");

        HttpResponse<String> created = answer.get(20, TimeUnit.SECONDS);
        assertEquals(201, created.statusCode(), created.body());
        RESOURCES.add(header(created, "location"));
    }

    @Test
    void shouldForgetWhoDoesNotWaitForTheApplication() throws Exception {
        forgetQuestions();
        CompletableFuture<String> verdict = webhook.waits();
        try (Socket client = new Socket("127.0.0.1", node.signalingPort)) {
            OutputStream out = client.getOutputStream();
            out.write(
                    ("POST /whip/room HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: application/sdp\r\nContent-Length: "
                            + WhipCall.OFFER.length() + "\r\n\r\n" + WhipCall.OFFER).getBytes(StandardCharsets.UTF_8));
            webhook.next();
            assertEquals(1, connections());
        }

        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (connections() > 0) {
            assertTrue(System.nanoTime() < end, "within 20 seconds");
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
        verdict.complete("{\"allowed\":true}");
    }

    private static int connections() throws IOException {
        String health = new WhipCall("GET", "http://127.0.0.1:" + node.apiPort, "/health").send().body();
        return new ObjectMapper().readTree(health).path("connections").intValue();
    }
}

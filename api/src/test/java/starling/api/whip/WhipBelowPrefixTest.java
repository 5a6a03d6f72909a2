package starling.api.whip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static starling.api.whip.WhipCall.header;
import static starling.partition.FreePorts.freePort;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.api.InstalledTool;
import starling.api.ProxyProcess;
import starling.api.TestNode;

/** A whole node behind an nginx that has given it a part of a site: what the node says of its addresses has to lead back there. */
@Tag("slow")
class WhipBelowPrefixTest {
    private static final Path SAMPLE = Path.of(System.getProperty("basedir", ".")).toAbsolutePath().normalize()
            .getParent().resolve("config/nginx.conf.sample");
    private static final Pattern LINK = Pattern.compile("(?:src|href)=\"([^\"#]+)\"|\\bfrom '(\\.[^']+)'");

    private static TestNode node;
    private static ProxyProcess nginx;
    private static String site;

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        assumeTrue(InstalledTool.exists("nginx"), "nginx is not installed");
        node = new TestNode(dir, "media_loops = 1\ndevtools = true\n");
        int port = freePort();
        site = "http://127.0.0.1:" + port;
        nginx = ProxyProcess.nginx(dir, port, """
                upstream starling_signaling { server 127.0.0.1:%d; }
                server {
                    listen 127.0.0.1:%d;
                    %s
                    location /plain/ { proxy_pass http://starling_signaling/; }
                    location /api/ { proxy_pass http://127.0.0.1:%d/; proxy_set_header Host $host; }
                }
                """.formatted(node.signalingPort, port, ofSample(), node.apiPort));
    }

    /** What the sample has for those who need it, without its limits. */
    private static String ofSample() throws Exception {
        Matcher location = Pattern.compile("(?ms)^ *# location /sfu/ \\{.*?^ *# }$").matcher(Files.readString(SAMPLE));
        assertTrue(location.find());
        return location.group().replaceAll("(?m)^ *# ", "").replaceAll("(?m)^ *limit_.*$", "");
    }

    @AfterAll
    static void stop() throws Exception {
        if (nginx != null) {
            nginx.close();
        }
        if (node != null) {
            node.close();
        }
    }

    /** OBS takes a location for a path from the root, whatever it begins with; the sample has what it takes. */
    @ParameterizedTest
    @CsvSource({"/sfu, /sfu/whip-resource/room/", "/plain, ../whip-resource/room/"})
    void shouldLetPublishersEndWhatTheyHaveBegun(String prefix, String location) {
        HttpResponse<String> created = new WhipCall("POST", site + prefix, "room").token("sesame")
                .body("application/sdp", WhipCall.OFFER).send();

        assertEquals(201, created.statusCode(), created.body());
        String resource = header(created, "location");
        assertTrue(resource.startsWith(location), resource);
        assertEquals(200, WhipCall.delete(site + prefix, resource).send().statusCode());
        assertEquals(404, WhipCall.delete("http://127.0.0.1:" + node.signalingPort,
                resource.replaceFirst("^/sfu", "")).send().statusCode());
    }

    /** All that a browser would load or offer to click on. */
    @ParameterizedTest
    @ValueSource(strings = {"/sfu/", "/plain/devtools", "/api/", "/api/cluster", "/api/recordings"})
    void shouldHavePagesWhoseLinksLeadBack(String start) throws Exception {
        Queue<URI> next = new ArrayDeque<>(Set.of(URI.create(site + start)));
        Set<URI> seen = new HashSet<>(next);
        String prefix = site + start.substring(0, start.indexOf('/', 1) + 1);
        while (!next.isEmpty()) {
            URI page = next.remove();
            HttpResponse<String> answer = new WhipCall("GET", site, page.getRawPath()).header("Accept", "text/html")
                    .send();
            String location = header(answer, "location");
            assertEquals(location.isEmpty() ? 200 : 302, answer.statusCode(), page + ": " + nginx.said());
            Matcher link = LINK.matcher(location.isEmpty() ? answer.body() : "href=\"" + location + "\"");
            while (link.find()) {
                URI to = page.resolve(link.group(1) == null ? link.group(2) : link.group(1));
                if (to.getHost().equals("127.0.0.1") && seen.add(to)) {
                    assertTrue(to.toString().startsWith(prefix), page + " leads to " + to);
                    next.add(to);
                }
            }
        }
        assertTrue(seen.size() > 2, seen.toString());
    }

    @Test
    void shouldDescribeTheApiWhereItIs() throws Exception {
        URI document = URI.create(site + "/api/openapi.json");
        String described = new WhipCall("GET", site, document.getPath()).send().body();
        URI server = document.resolve(new ObjectMapper().readTree(described).at("/servers/0/url").textValue());

        assertEquals(site + "/api/", server.toString());
        assertEquals(200, new WhipCall("POST", site, server.getPath()).header("Origin", site)
                .header("x-sora-target", "Sora_20211215.ListClusterNodes").send().statusCode(),
                "asked by a page of it");
    }
}

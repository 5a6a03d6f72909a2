package starling.api.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HlsServerTest {
    @ParameterizedTest
    @CsvSource({"GET, /live.m3u8, 200 live.m3u8", "GET, /live7.ts, 200 live7.ts", "GET, /live8.ts, 404",
            "GET, /notes.txt, 404", "GET, /../hls/live7.ts, 404", "GET, /, 404", "DELETE, /live7.ts, 405"})
    void shouldServeThePlaylistAndItsPiecesAlone(String method, String path, String expected, @TempDir Path temporary)
            throws Exception {
        Path directory = Files.createDirectory(temporary.resolve("hls"));
        for (String name : new String[]{"live.m3u8", "live7.ts", "notes.txt"}) {
            Files.writeString(directory.resolve(name), name);
        }
        try (HlsServer server = new HlsServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), directory)) {
            HttpResponse<String> answer = HttpClient.newHttpClient()
                    .send(HttpRequest
                            .newBuilder(URI.create(
                                    "http://" + server.url(InetAddress.getLoopbackAddress()).getAuthority() + path))
                            .method(method, HttpRequest.BodyPublishers.noBody()).build(),
                            HttpResponse.BodyHandlers.ofString());

            assertEquals(expected, (answer.statusCode() + " " + answer.body()).strip());
        }
    }
}

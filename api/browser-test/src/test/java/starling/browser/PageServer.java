package starling.browser;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Serves the test pages, the SDK that the api module packed, old ones, and what else came by npm. */
final class PageServer implements AutoCloseable {
    static final String SDK = "/sora.js";
    static final String OLD_SDK = "/sora-2023.js";
    static final String SDK_OF_2024 = "/sora-2024.js";
    private static final String NPM = "/npm/";
    private static final Map<String, String> OLD_SDKS = Map.of(OLD_SDK, NPM + "sora-js-sdk/dist/sora.mjs", SDK_OF_2024,
            NPM + "sora-js-sdk-2024/dist/sora.mjs");
    private static final Map<String, String> FILES = Map.of("/", "/page/index.html", "/page.js", "/page/page.js",
            "/channels.mjs", "/page/channels.mjs", "/pauses.mjs", "/page/pauses.mjs", "/whip.html", "/page/whip.html",
            "/whip.mjs", "/page/whip.mjs", "/audio.html", "/page/audio.html", "/audio.mjs", "/page/audio.mjs",
            "/encrypted.mjs", "/page/encrypted.mjs",
            SDK, "/devtools/vendor/sora.js");

    private final HttpServer server;
    private final Map<String, String> pages = new ConcurrentHashMap<>();

    private PageServer(HttpServer server) {
        this.server = server;
        server.createContext("/", this::serve);
        server.start();
    }

    static PageServer start() throws IOException {
        return start("127.0.0.1");
    }

    /** For browsers that know this machine by another address. */
    static PageServer start(String host) throws IOException {
        return new PageServer(HttpServer.create(new InetSocketAddress(InetAddress.getByName(host), 0), 0));
    }

    String url() {
        return url(server.getAddress().getAddress().getHostAddress());
    }

    /** @param host the name by which the browser knows this machine */
    String url(String host) {
        return "http://" + host + ":" + server.getAddress().getPort() + "/";
    }

    /** Serves one more page; answers its URL. */
    String add(String name, String html) {
        pages.put("/" + name, html);
        return url() + name;
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            String page = pages.get(path);
            if (page != null) {
                send(exchange, path.endsWith(".js") ? "text/javascript" : "text/html",
                        page.getBytes(StandardCharsets.UTF_8));
                return;
            }
            String installed = OLD_SDKS.getOrDefault(path, path);
            if (installed.startsWith(NPM)) {
                send(exchange, "text/javascript", Files.readAllBytes(Directories.module()
                        .resolve("target/npm/node_modules").resolve(installed.substring(NPM.length()))));
                return;
            }
            String file = path.startsWith("/matrix/") ? "/page" + path : FILES.get(path);
            if (file == null) {
                exchange.sendResponseHeaders(404, -1);
                return;
            }
            try (InputStream in = PageServer.class.getResourceAsStream(file)) {
                if (in == null) {
                    throw new IOException(file + " is not on the class path: build the api module first");
                }
                send(exchange, file.endsWith(".html") ? "text/html" : "text/javascript", in.readAllBytes());
            }
        }
    }

    private static void send(HttpExchange exchange, String type, byte[] body) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

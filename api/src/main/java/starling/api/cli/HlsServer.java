package starling.api.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import starling.core.settings.IpLiteral;

/** Hands the playlist and its pieces to players, and nothing else of their directory. */
final class HlsServer implements AutoCloseable {
    private static final Pattern SERVED = Pattern.compile("/live(\\.m3u8|[0-9]{1,10}\\.ts)");
    /** So many are served at the same moment, others wait. A crowd wants a web server. */
    private static final int THREADS = 32;

    static {
        // The JDK's server has no limits unless it is told: connections, and seconds for a request and its answer.
        System.setProperty("jdk.httpserver.maxConnections", "1000");
        System.setProperty("sun.net.httpserver.maxReqTime", "10");
        System.setProperty("sun.net.httpserver.maxRspTime", "60");
    }

    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    private final HttpServer server;
    private final InetAddress address;
    private final AtomicInteger answering = new AtomicInteger();
    private volatile OptionalLong servedNanos = OptionalLong.empty();

    HlsServer(InetSocketAddress address, Path directory) throws CommandException {
        String host = IpLiteral.host(address.getAddress());
        try {
            server = HttpServer.create(address, 0);
        } catch (IOException e) {
            throw new CommandException(CommandException.FAILED, "--listen " + host + ":" + address.getPort() + ": "
                    + e.getMessage() + " (expected: a free port of an address of this machine)");
        }
        this.address = address.getAddress();
        server.createContext("/", exchange -> answer(exchange, directory));
        server.setExecutor(threads);
        server.start();
    }

    /** @param here named if it listens at all addresses */
    URI url(InetAddress here) {
        return URI.create("http://" + IpLiteral.host(address.isAnyLocalAddress() ? here : address) + ":"
                + server.getAddress().getPort() + "/" + HlsEncoder.PLAYLIST);
    }

    /** Whether no file has been sent for so long, and none is being sent. */
    boolean isIdleFor(Duration time) {
        return answering.get() == 0
                && servedNanos.stream().allMatch(nanos -> System.nanoTime() - nanos >= time.toNanos());
    }

    private void answer(HttpExchange exchange, Path directory) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            exchange.getResponseHeaders().set("access-control-allow-origin", "*");
            if (!exchange.getRequestMethod().equals("GET")) {
                exchange.sendResponseHeaders(405, -1);
            } else if (!SERVED.matcher(path).matches() || !send(directory.resolve(path.substring(1)), exchange)) {
                exchange.sendResponseHeaders(404, -1);
            }
        }
    }

    /** False: there is none. Its length is that of the open file, as the playlist is replaced all the time. */
    private boolean send(Path file, HttpExchange exchange) throws IOException {
        answering.incrementAndGet();
        try (FileChannel open = FileChannel.open(file)) {
            exchange.getResponseHeaders().set("content-type",
                    file.endsWith(HlsEncoder.PLAYLIST) ? "application/vnd.apple.mpegurl" : "video/mp2t");
            exchange.getResponseHeaders().set("cache-control", "no-cache");
            exchange.sendResponseHeaders(200, open.size());
            Channels.newInputStream(open).transferTo(exchange.getResponseBody());
            servedNanos = OptionalLong.of(System.nanoTime());
            return true;
        } catch (NoSuchFileException e) {
            return false;
        } finally {
            answering.decrementAndGet();
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}

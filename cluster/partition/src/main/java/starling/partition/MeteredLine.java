package starling.partition;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** TCP to a port of 127.0.0.1 that counts what clients send, and can stand still at a certain byte: so a test acts in the very middle. */
public final class MeteredLine implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final AtomicLong sent = new AtomicLong();
    private final CompletableFuture<Void> standing = new CompletableFuture<>();
    private final CompletableFuture<Void> cut = new CompletableFuture<>();
    private volatile long limit = Long.MAX_VALUE;

    public MeteredLine(int port) throws IOException {
        run(() -> {
            while (!listener.isClosed()) {
                Socket client = listener.accept();
                run(() -> serve(client, port));
            }
        });
    }

    public URI url() {
        return URI.create("http://127.0.0.1:" + listener.getLocalPort());
    }

    public long sentBytes() {
        return sent.get();
    }

    /** Once: the connection that brings the count there is read no further. */
    public void standAt(long bytes) {
        limit = bytes;
    }

    public void awaitStanding() {
        standing.orTimeout(2, TimeUnit.MINUTES).join();
    }

    /** Ends the connection that stands. */
    public void cut() {
        cut.complete(null);
    }

    private void serve(Socket client, int port) throws IOException {
        try (client; Socket server = new Socket(InetAddress.getLoopbackAddress(), port)) {
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            run(() -> {
                try (client) {
                    server.getInputStream().transferTo(client.getOutputStream());
                }
            });
            byte[] bytes = new byte[65_536];
            for (int n = client.getInputStream().read(bytes); n > 0; n = client.getInputStream().read(bytes)) {
                if (sent.addAndGet(n) >= limit && standing.complete(null)) {
                    cut.join();
                    return;
                }
                server.getOutputStream().write(bytes, 0, n);
            }
        }
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void run(Work work) {
        Thread thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException e) {
                // One end has gone, which the other one sees.
            }
        }, "metered-line");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        cut();
        listener.close();
    }
}

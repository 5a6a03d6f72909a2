package starling.api.streaming;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.hc.core5.http.nio.command.RequestExecutionCommand;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.http2.nio.command.PingCommand;
import org.apache.hc.core5.http2.nio.support.BasicPingHandler;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.reactor.Command;
import org.apache.hc.core5.reactor.IOSession;

/** The TCP connection of one {@link GatewayExchange}, from before it is there. Thread safe. */
final class GatewayLink {
    private final GatewayExchange exchange;
    private final CompletableFuture<IOSession> opened = new CompletableFuture<>();
    private final AtomicBoolean pinged = new AtomicBoolean();
    private volatile long heardNanos;
    private volatile boolean ready;

    GatewayLink(GatewayExchange exchange, long nowNanos) {
        this.exchange = exchange;
        this.heardNanos = nowNanos;
    }

    GatewayExchange exchange() {
        return exchange;
    }

    /** TCP is there. */
    void opened(IOSession session) {
        opened.complete(session);
    }

    /** And TLS, if there is to be any: the request goes out. */
    void ready(IOSession session) {
        session.enqueue(new RequestExecutionCommand(exchange, HttpCoreContext.create()), Command.Priority.NORMAL);
        ready = true;
    }

    /** When the gateway has last answered a ping. A machine that is gone would take sound for minutes, into buffers. */
    long heardNanos() {
        return heardNanos;
    }

    /** Unless one is on its way. */
    void ping() {
        if (ready && pinged.compareAndSet(false, true)) {
            opened.join().enqueue(new PingCommand(new BasicPingHandler(answered -> {
                if (answered) {
                    heardNanos = System.nanoTime();
                    pinged.set(false);
                }
            })), Command.Priority.NORMAL);
        }
    }

    /** Now, or as soon as it is there. */
    @SuppressWarnings("FutureReturnValueIgnored") // closing does not fail
    void close() {
        exchange.end("closed");
        opened.thenAccept(session -> session.close(CloseMode.IMMEDIATE));
    }
}

package starling.partition.process;

import java.io.IOException;
import java.net.http.HttpClient;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import starling.load.client.ClientHost;
import starling.load.client.ClientOptions;
import starling.partition.system.Client;
import starling.partition.system.History;
import starling.partition.system.Testbed;

/** The clients of one run of the system test. Thread safe. */
@NullMarked
final class Callers implements AutoCloseable {
    private final History history;
    private final HttpClient http;
    private final ClientHost movable = host(true);
    private final ClientHost fixed = host(false);
    private final List<Caller> callers = new CopyOnWriteArrayList<>();

    Callers(History history, HttpClient http) throws IOException {
        this.history = history;
        this.http = http;
    }

    private static ClientHost host(boolean dataChannels) throws IOException {
        ClientOptions audio = ClientOptions.CALL.sending(0, 1, true);
        return new ClientHost(new ClientOptions(audio.sent(), audio.wanted(), audio.speech(),
                new ClientOptions.Transport(true, dataChannels, audio.transport().srtp(), List.of())), 1, 1,
                Thread.NORM_PRIORITY);
    }

    /** Completes with whether the client has joined. */
    CompletableFuture<Boolean> join(Client client, NodeFiles node) {
        history.clients.add(client);
        Caller caller = client.kind == Client.Kind.AGENT
                ? new AgentCaller(history, client, http)
                : new RtcCaller(history, client, client.kind == Client.Kind.MOVABLE ? movable : fixed, http);
        callers.add(caller);
        return caller.join(node).copy().orTimeout(Testbed.JOIN_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .handleAsync((joined, failure) -> {
                    if (failure == null) {
                        client.joined = history.now();
                    } else {
                        caller.onEnd(String.valueOf(failure.getCause() == null ? failure : failure.getCause()));
                        caller.leave();
                    }
                    return failure == null;
                });
    }

    /** A client keeps sending after its node has closed the WebSocket, so that a node that still forwards is noticed. */
    void speak() {
        callers.stream().filter(caller -> caller.client.joined != History.NEVER && caller.client.left == History.NEVER)
                .forEach(Caller::speak);
    }

    void leave(Predicate<Client> which) {
        for (Caller caller : callers) {
            if (which.test(caller.client) && caller.client.left == History.NEVER) {
                caller.client.left = history.now();
                caller.leave();
            }
        }
    }

    @Override
    public void close() throws IOException {
        movable.close();
        fixed.close();
    }
}

package starling.server;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.server.model.Model;

/**
 * A client of the HTTP API that fails over between nodes and follows their redirects. Calls block, and throw {@link ApiException}. It is
 * thread-safe; create one and share it.
 */
@NullMarked
public class StarlingApi extends Operations {
    private final Transport transport;
    private volatile int preferred;

    /** Creates a client with a timeout of 10 s. */
    public StarlingApi(List<String> urls, @Nullable String token) {
        this(urls, token, Duration.ofSeconds(10));
    }

    /** Creates a client that accepts responses of up to 128 MiB. */
    public StarlingApi(List<String> urls, @Nullable String token, Duration timeout) {
        this(urls, token, timeout, 128 << 20);
    }

    /**
     * @param urls the API URLs of some or all nodes of one cluster
     * @param token their {@code api_token}, if they have one
     * @param timeout for each HTTP request
     * @param maxResponseBytes for the body of each response
     */
    public StarlingApi(List<String> urls, @Nullable String token, Duration timeout, int maxResponseBytes) {
        transport = new Transport(urls, token == null ? "" : token, timeout, maxResponseBytes);
    }

    @Override
    <T> T call(Operation operation, @Nullable Model request, TypeReference<T> type) {
        JsonNode body = request == null ? MissingNode.getInstance() : Json.MAPPER.valueToTree(request);
        int count = transport.urls.size();
        if (operation.perNode() && count > 1 && body.path("local").asBoolean(true)) {
            throw new IllegalStateException(operation.target() + " concerns one node, but this client has " + count
                    + " URLs (expected: a client with only that node's URL)");
        }
        List<String> messages = new ArrayList<>();
        for (int index = preferred;; index = (index + 1) % count) {
            try {
                if (count > 1) {
                    transport.checkReady(transport.urls.get(index));
                }
                return transport.call(transport.urls.get(index), operation, body.toString(), type);
            } catch (Failure failure) {
                messages.add(String.valueOf(failure.getMessage()));
                boolean nodeFailed = failure.outcome != Failure.Outcome.REFUSED
                        && !Thread.currentThread().isInterrupted();
                if (nodeFailed) {
                    preferred = (index + 1) % count;
                }
                boolean mayHaveRun = failure.outcome == Failure.Outcome.UNKNOWN && !operation.readOnly();
                if (mayHaveRun || !nodeFailed || messages.size() == count) {
                    String effect = mayHaveRun
                            ? " may have run; check before you repeat it. "
                            : " failed and changed nothing. ";
                    throw new ApiException(operation.target() + effect + String.join("; ", messages), failure.code,
                            mayHaveRun);
                }
            }
        }
    }
}

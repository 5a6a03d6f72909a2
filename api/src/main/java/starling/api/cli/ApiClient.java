package starling.api.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import starling.api.outgoing.HttpClients;
import starling.cluster.ClusterOperations;
import starling.cluster.node.NodeName;
import starling.core.settings.UrlHost;

/** Calls the HTTP API of one node. */
final class ApiClient {
    private static final JsonMapper MAPPER = new JsonMapper();
    private static final int MAX_REDIRECTS = 5;
    /** For asking the kernel which way it would take: nothing is sent. */
    private static final int ANY_PORT = 9;
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(5);
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(ClusterOperations.TIMEOUT_SECONDS + 20);

    private final URI api;
    private final Optional<String> token;
    private final HttpClient http = HttpClients.builder().connectTimeout(CONNECT_LIMIT).build();
    /** Empty: whichever answers, or the right one has. */
    private Optional<String> expected;

    /** Of a node that asks nobody for a token. */
    ApiClient(URI api) {
        this(api, Optional.empty(), Optional.empty());
    }

    /**
     * @param token shown to the node, and to those it redirects to
     * @param nodeName of the node that is meant; empty: whichever answers
     */
    ApiClient(URI api, Optional<String> token, Optional<String> nodeName) {
        this.api = api;
        this.token = token;
        this.expected = nodeName;
    }

    /** Calls an operation without a body. */
    JsonNode call(String target) throws CommandException {
        return call(target, Optional.empty());
    }

    /** Calls an operation; a refusal ends the command. */
    JsonNode call(String target, ObjectNode body) throws CommandException {
        return call(target, Optional.of(body));
    }

    /** The text of {@code /metrics}; empty if the answer is not 200. */
    Optional<String> metrics() throws CommandException {
        HttpResponse<String> answer = send(api.resolve("metrics"), HttpRequest.newBuilder());
        return answer.statusCode() == 200 ? Optional.of(answer.body()) : Optional.empty();
    }

    /** What the cluster page shows. */
    JsonNode clusterState() throws CommandException {
        return read(send(api.resolve("cluster/state.json"), HttpRequest.newBuilder()));
    }

    /** As a URL has it. */
    String host() {
        return api.getAuthority().replaceAll(".*@|:\\d+$", "");
    }

    static ObjectNode body() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** Of this machine, on the way to the node. If that is here, the way to its name, by which other nodes come, too. */
    InetAddress ownAddress() throws CommandException {
        try (DatagramSocket way = new DatagramSocket()) {
            InetAddress node = InetAddress.getByName(UrlHost.of(api).orElseThrow().name());
            Optional<NodeName> name = node.isLoopbackAddress() ? NodeName.parse(nodeName("")) : Optional.empty();
            way.connect(new InetSocketAddress(name.isPresent() ? InetAddress.getByName(name.get().address()) : node,
                    ANY_PORT));
            return way.getLocalAddress();
        } catch (IOException e) {
            throw new CommandException(CommandException.FAILED,
                    "no way to the node: " + e.getMessage() + " (expected: this machine's address, by --address)");
        }
    }

    String nodeName(String untold) throws CommandException {
        return read(send(api.resolve("/health"), HttpRequest.newBuilder())).path("node_name").asText(untold);
    }

    /** Another node may have the port of one that does not run. It tells its name to who may call it. */
    private void expectNode() throws CommandException {
        if (expected.isPresent()) {
            String name = nodeName(expected.get());
            if (!name.equals(expected.get())) {
                throw new CommandException(CommandException.FAILED, api + " is the API of " + name + " (expected: "
                        + expected.get() + ", as the configuration says; does it run? --api asks whichever answers)");
            }
            expected = Optional.empty();
        }
    }

    private JsonNode call(String target, Optional<ObjectNode> body) throws CommandException {
        expectNode();
        HttpResponse<String> answer = send(api, target, body);
        for (int i = 0; i < MAX_REDIRECTS && answer.statusCode() == 307; i++) {
            answer = send(elsewhere(answer), target, body);
        }
        JsonNode json = read(answer);
        if (answer.statusCode() != 200) {
            String error = json.path("error_type").asText(json.path("type").asText("HTTP " + answer.statusCode()));
            JsonNode reason = json.path("error_reason");
            if (answer.statusCode() == 401) {
                throw CommandException.refused(error, (token.isEmpty() ? "no token" : "another token")
                        + " (expected: the node's api_token, in its configuration or in STARLING_API_TOKEN)")
                        .permanent();
            }
            String message = reason.path("message").asText(reason.isMissingNode() ? "" : reason.toString());
            throw CommandException.refused(error, message);
        }
        return json;
    }

    /** To the node called, and to another one it names: newer JDKs follow there, but without the token. */
    private HttpResponse<String> send(URI node, String target, Optional<ObjectNode> body) throws CommandException {
        return send(node, HttpRequest.newBuilder().header("x-sora-target", target)
                .POST(body.map(json -> HttpRequest.BodyPublishers.ofString(json.toString()))
                        .orElseGet(HttpRequest.BodyPublishers::noBody)));
    }

    private static URI elsewhere(HttpResponse<String> answer) throws CommandException {
        String location = answer.headers().firstValue("location").orElse("");
        try {
            URI uri = URI.create(location);
            if (UrlHost.isCallable(uri)) {
                return uri;
            }
        } catch (IllegalArgumentException e) {
            // told below
        }
        throw new CommandException(CommandException.FAILED, answer.uri() + " names no other node: " + location
                + " (expected: the cluster_api_url of one)");
    }

    private JsonNode read(HttpResponse<String> answer) throws CommandException {
        try {
            return MAPPER.readTree(answer.body());
        } catch (JsonProcessingException e) {
            throw new CommandException(CommandException.FAILED,
                    api + " answered HTTP " + answer.statusCode() + " without JSON (expected: a node's API)");
        }
    }

    private HttpResponse<String> send(URI url, HttpRequest.Builder request) throws CommandException {
        token.ifPresent(text -> request.header("authorization", "Bearer " + text));
        try {
            return http.send(HttpClients.build(request.timeout(ANSWER_LIMIT), url),
                    HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new CommandException(CommandException.FAILED,
                    api + " does not answer (expected: the API of a running node; listen_address and api_port, or --api)");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException(CommandException.FAILED, "interrupted");
        }
    }
}

package starling.api.cli;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@code status}: what a running process tells of itself, a line {@code NAME: VALUE} each. For people who wait and for scripts, so it needs
 * little of the JDK, which would have to be loaded, and gives a node that hangs little time.
 */
final class StatusCommand {
    /** The process is there, and nothing is known of it. */
    static final int NO_ANSWER = 4;

    static final int LIMIT_MILLIS = 2000;

    private static final List<String> FACTS = List.of("state", "mode", "connections", "max_connections", "channels");

    private final URI api;
    private final Optional<String> token;
    private final PrintStream out;
    private final int limitMillis;

    /** @param limitMillis for the connection, and again for the answer */
    StatusCommand(URI api, Optional<String> token, PrintStream out, int limitMillis) {
        this.api = api;
        this.token = token;
        this.out = out;
        this.limitMillis = limitMillis;
    }

    /**
     * Returns the exit code.
     *
     * @param nodeName whose process it is; empty if the node chose its name itself
     */
    int run(String nodeName) throws CommandException {
        Map<String, String> told;
        try {
            told = ask();
        } catch (IOException e) {
            print("unknown", Map.of(), "unknown");
            throw new CommandException(NO_ANSWER, api + " does not answer (expected: the node's API;"
                    + " the node hangs, or its configuration has changed since it was started)");
        }
        String other = told.getOrDefault("node_name", nodeName);
        if (!nodeName.isEmpty() && !other.equals(nodeName)) {
            print("unknown", Map.of(), "unknown");
            throw new CommandException(NO_ANSWER, api + " is the API of " + other + " (expected: " + nodeName
                    + "; the node's configuration has changed since it was started)");
        }
        print("ready".equals(told.get("status")) ? "yes" : "no", told, "unknown (told with api_token)");
        return 0;
    }

    private void print(String ready, Map<String, String> told, String otherwise) {
        out.println("ready: " + ready);
        if (told.containsKey("reason")) {
            out.println("reason: " + told.get("reason"));
        }
        FACTS.forEach(fact -> out.println(fact + ": " + told.getOrDefault(fact, otherwise)));
        for (String optional : List.of("fault", "advice")) {
            if (told.containsKey(optional)) {
                out.println(optional + ": " + told.get(optional));
            }
        }
    }

    /** The members of an object without others inside. */
    private Map<String, String> ask() throws IOException {
        HttpURLConnection http = (HttpURLConnection) api.resolve("/health").toURL().openConnection(Proxy.NO_PROXY);
        http.setConnectTimeout(limitMillis);
        http.setReadTimeout(limitMillis);
        token.ifPresent(text -> http.setRequestProperty("authorization", "Bearer " + text));
        Map<String, String> members = new HashMap<>();
        try (JsonParser json = new JsonFactory().createParser(http.getInputStream())) {
            json.nextToken();
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                json.nextToken();
                members.put(name, json.getText());
            }
        }
        if (!members.containsKey("status")) {
            throw new IOException("another server");
        }
        return members;
    }
}

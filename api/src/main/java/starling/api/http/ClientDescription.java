package starling.api.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import starling.api.request.ApiTarget;

/**
 * The description of the operations in the form that generators make the best client of: {@link OperationPaths} in place of the
 * header, and short names. It is a document of its own since programs rely on the paths, names and parameters of the first.
 */
public final class ClientDescription {
    static final String PATH = "/openapi-client.json";
    private static final String SCHEMA = "/content/application~1json/schema";

    private ClientDescription() {}

    /** @param description of {@code /openapi.json}; it stays as it is */
    public static ObjectNode of(JsonNode description) {
        ObjectNode document = description.deepCopy();
        document.withObject("/info").put("description", "See docs/api.md for what the operations mean and answer.");
        List<JsonNode> posts = document.path("paths").valueStream().map(path -> path.path("post")).toList();
        List<ApiTarget> targets = posts.stream().map(ClientDescription::target).toList();
        ObjectNode paths = document.putObject("paths");
        for (JsonNode post : posts) {
            ApiTarget target = target(post);
            ObjectNode call = paths.putObject(OperationPaths.PREFIX + target).putObject("post")
                    .put("operationId", name(target, targets)).put("summary", target.toString());
            call.putArray("tags").add("Starling");
            if (post.has("requestBody")) {
                widen(post.at("/requestBody" + SCHEMA));
                call.set("requestBody", post.get("requestBody"));
            }
            // All have the same.
            document.withObject("/components").set("responses", post.get("responses"));
            ObjectNode responses = call.putObject("responses");
            post.get("responses").fieldNames().forEachRemaining(
                    status -> responses.putObject(status).put("$ref", "#/components/responses/" + status));
        }
        // A client that checks the names could not read an error that a later version has added.
        document.at("/components/schemas/Error").findParents("enum")
                .forEach(names -> ((ObjectNode) names).remove("enum"));
        return document;
    }

    private static ApiTarget target(JsonNode post) {
        return ApiTarget.parse(post.path("operationId").asText()).orElseThrow();
    }

    /** Of several with one name the newest has it; the others get service and date behind it. */
    private static String name(ApiTarget target, List<ApiTarget> all) {
        String name = target.operation();
        ApiTarget newest = all.stream().filter(other -> other.operation().equals(name))
                .max(Comparator.comparing(ApiTarget::version).thenComparing(ApiTarget::service)).orElseThrow();
        return name.substring(0, 1).toLowerCase(Locale.ROOT) + name.substring(1)
                + (target.equals(newest) ? "" : target.service() + target.version());
    }

    /** Says what generators do not assume: an object without named members takes any, and integers have 64 bits. */
    private static void widen(JsonNode node) {
        if (!(node instanceof ObjectNode schema)) {
            return;
        }
        String type = schema.path("type").asText();
        if (type.equals("object") && !schema.has("properties")) {
            schema.put("additionalProperties", true);
        } else if (type.equals("integer")) {
            schema.put("format", "int64");
        }
        schema.path("properties").forEach(ClientDescription::widen);
        widen(schema.path("items"));
    }
}

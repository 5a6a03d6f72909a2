package starling.api.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.core.json.Json;

/**
 * Adds the schemas of responses, nested parameters, webhooks and token claims to {@code /openapi-client.json}. The result is a separate
 * document, because types would break the source code of programs that regenerate their client from the untyped one.
 */
@NullMarked
public final class TypedDescription {
    public static final String PATH = "/openapi-typed.json";
    private static final String CONTENT = "/content/application~1json";

    private TypedDescription() {}

    /** @param extensions the additional fields of the operation with this target */
    public static ObjectNode of(ObjectNode clientDescription, Function<String, ObjectNode> extensions) {
        ObjectNode document = clientDescription.deepCopy();
        ObjectNode schemas = SchemaFile.read();
        document.withObject("/components/responses").remove("200");
        document.path("paths").forEach(path -> addTypes(path.withObjectProperty("post"), schemas, extensions));
        schemas.set("Webhook", webhook(schemas));
        Stream.concat(
                document.path("paths").findValuesAsText("$ref").stream().filter(ref -> ref.startsWith(SchemaFile.REF)),
                Stream.of("Grant", "TokenClaims", "AuthRequest", "AuthReply", "WebhookEnvelope", "Webhook",
                        "SessionReply"))
                .forEach(ref -> publish(ref, schemas, document.withObject("/components/schemas")));
        return document;
    }

    private static void addTypes(ObjectNode post, ObjectNode schemas, Function<String, ObjectNode> extensions) {
        String target = post.path("summary").asText();
        String name = target.substring(target.indexOf('.') + 1);
        post.setAll(extensions.apply(target));
        ObjectNode request = SchemaFile.type(name + "Request");
        if (post.at("/requestBody" + CONTENT) instanceof ObjectNode content) {
            ObjectNode parameters = content.withObject("/schema/properties");
            schemas.at("/Parameters/properties").properties().stream().filter(each -> parameters.has(each.getKey()))
                    .forEach(each -> parameters.set(each.getKey(), each.getValue()));
            schemas.set(name + "Request", content.replace("schema", request));
        }
        JsonNode response = schemas.at("/Responses/properties/" + name);
        if (response.isMissingNode()) {
            throw new IllegalStateException(
                    name + " has no response type (expected: a line under Responses in schemas.txt)");
        }
        post.withObjectProperty("responses").putObject("200").put("description", "Done").withObject(CONTENT)
                .set("schema", response.equals(SchemaFile.type("Echo")) ? request : response);
    }

    private static ObjectNode webhook(ObjectNode schemas) {
        ObjectNode union = Json.object().put("description",
                "A request of the event, session or stats webhook. Later versions add types.");
        ObjectNode mapping = union.putObject("discriminator").put("propertyName", "type").putObject("mapping");
        schemas.forEachEntry((name, schema) -> {
            if (name.endsWith("Event")) {
                union.withArrayProperty("oneOf").add(SchemaFile.type(name));
                schema.at("/properties/type/enum").forEach(type -> mapping.put(type.asText(), SchemaFile.REF + name));
            }
        });
        return union;
    }

    /** Copies a schema and all that it refers to. */
    private static void publish(String ref, ObjectNode schemas, ObjectNode published) {
        String name = ref.replace(SchemaFile.REF, "");
        if (published.putIfAbsent(name, schemas.required(name)) == null) {
            schemas.path(name).findValuesAsText("$ref").forEach(used -> publish(used, schemas, published));
        }
    }
}

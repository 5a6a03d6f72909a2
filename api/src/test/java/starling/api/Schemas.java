package starling.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** Validates traffic against {@code docs/openapi-typed.json}. Unlike a client, it rejects undeclared fields. */
public final class Schemas {
    private static final JsonMapper JSON = new JsonMapper();
    private static final JsonNode DOCUMENT = read();

    private Schemas() {}

    private static JsonNode read() {
        try {
            return JSON.readTree(Files.readString(Document.ROOT.resolve("docs/openapi-typed.json")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Checks the body of a 200 response, or else that of an error. */
    public static void assertResponse(String target, int status, String body) {
        if (status != 307) {
            assertValid(target, parse(body), status == 200
                    ? DOCUMENT.requiredAt(
                            "/paths/~1operations~1" + target + "/post/responses/200/content/application~1json/schema")
                    : named("Error"));
        }
    }

    public static void assertWebhook(String body) {
        JsonNode json = parse(body);
        String type = json.path("type").asText("auth");
        assertValid(type, json, json.has("type")
                ? resolve(named("Webhook").at("/discriminator/mapping").required(type))
                : named("AuthRequest"));
    }

    public static JsonNode named(String name) {
        return DOCUMENT.requiredAt("/components/schemas/" + name);
    }

    private static JsonNode resolve(JsonNode ref) {
        return DOCUMENT.requiredAt(ref.asText().substring(1));
    }

    private static JsonNode parse(String body) {
        try {
            return JSON.readTree(body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void assertValid(String name, JsonNode value, JsonNode schema) {
        List<String> problems = new ArrayList<>();
        check(name, value, schema, problems);
        assertEquals(List.of(), problems, "update schemas.txt, then run ApiDocumentTest with STARLING_WRITE=1");
    }

    private static void check(String path, JsonNode value, JsonNode schema, List<String> problems) {
        if (schema.has("$ref")) {
            check(path, value, resolve(schema.get("$ref")), problems);
        } else if (!schema.has("type") || value.isNull() && schema.has("nullable")) {
            return;
        } else if (!hasType(value, schema.get("type").asText())
                || schema.has("enum") && schema.get("enum").valueStream().noneMatch(value::equals)) {
            problems.add(path + " is " + value + ", not " + schema);
        } else if (value.isArray()) {
            value.forEach(item -> check(path + "[]", item, schema.get("items"), problems));
        } else {
            schema.path("required").valueStream().map(JsonNode::asText).filter(name -> !value.has(name))
                    .forEach(name -> problems.add(path + "." + name + " is missing"));
            value.forEachEntry((name, field) -> {
                JsonNode type = schema.has("properties")
                        ? schema.get("properties").get(name)
                        : schema.get("additionalProperties");
                if (type != null) {
                    check(path + "." + name, field, type, problems);
                } else {
                    problems.add(path + "." + name + " is not declared");
                }
            });
        }
    }

    private static boolean hasType(JsonNode value, String type) {
        return type.equals("integer") ? value.isIntegralNumber() : value.getNodeType().name().equalsIgnoreCase(type);
    }
}

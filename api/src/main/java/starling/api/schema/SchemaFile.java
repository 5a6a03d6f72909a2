package starling.api.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import starling.core.json.Json;

/** Translates {@code schemas.txt}, which explains its own notation, into OpenAPI schemas. */
@NullMarked
final class SchemaFile {
    static final String REF = "#/components/schemas/";

    private SchemaFile() {}

    /** Returns the schemas by name. */
    static ObjectNode read() {
        try (InputStream file = SchemaFile.class.getResourceAsStream("schemas.txt")) {
            return parse(CounterSchemas.text() + new String(file.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ObjectNode parse(String text) {
        ObjectNode schemas = Json.object();
        ObjectNode current = Json.object();
        ObjectNode comment = Json.object();
        for (String line : text.lines().filter(each -> !each.isBlank() && !each.startsWith("//")).toList()) {
            if (line.strip().startsWith("# ")) {
                comment.put("description", line.strip().substring(2));
                continue;
            }
            if (line.startsWith(" ")) {
                String[] namesAndType = line.strip().split(": ");
                for (String name : namesAndType[0].split(" ")) {
                    add(current, name.replace("?", ""), type(namesAndType[1]).setAll(comment), !name.endsWith("?"));
                }
            } else {
                String[] names = line.split("[ <]+");
                current = schemas.putObject(names[0]).put("type", "object").setAll(comment);
                for (int i = 1; i < names.length; i++) {
                    inherit(current, schemas.required(names[i].replace("?", "")), names[i].endsWith("?"));
                }
            }
            comment.removeAll();
        }
        return schemas;
    }

    private static void inherit(ObjectNode schema, JsonNode base, boolean optional) {
        List<String> required = base.path("required").valueStream().map(JsonNode::asText).toList();
        base.path("properties")
                .forEachEntry((name, type) -> add(schema, name, type, !optional && required.contains(name)));
    }

    /** Replaces an inherited field of the same name. */
    private static void add(ObjectNode schema, String name, JsonNode type, boolean required) {
        schema.withObjectProperty("properties").set(name, type);
        ArrayNode names = schema.withArrayProperty("required").removeIf(each -> each.asText().equals(name));
        if (required) {
            names.add(name);
        } else if (names.isEmpty()) {
            schema.remove("required"); // OpenAPI 3.0 forbids an empty list
        }
    }

    static ObjectNode type(String text) {
        ObjectNode schema = Json.object();
        if (text.endsWith(" or null")) {
            return type(text.replace(" or null", "")).put("nullable", true);
        }
        if (text.endsWith("[]")) {
            return schema.put("type", "array").set("items", type(text.substring(0, text.length() - 2)));
        }
        if (text.endsWith("{}")) {
            return schema.put("type", "object").set("additionalProperties", type(text.substring(0, text.length() - 2)));
        }
        if (text.startsWith("'")) {
            List.of(text.replace("'", "").split("\\|")).forEach(schema.put("type", "string").putArray("enum")::add);
            return schema;
        }
        return switch (text) {
            case "any" -> schema;
            case "string", "boolean" -> schema.put("type", text);
            case "integer" -> schema.put("type", text).put("format", "int64");
            case "number" -> schema.put("type", text).put("format", "double");
            case "object" -> schema.put("type", text).put("additionalProperties", true);
            default -> schema.put("$ref", REF + text);
        };
    }
}

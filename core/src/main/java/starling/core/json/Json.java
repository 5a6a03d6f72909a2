package starling.core.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** JSON text and trees, with the bounds that hostile input needs. Numbers of metadata keep every digit. */
public final class Json {
    public static final int MAX_DEPTH = 64;
    private static final int MAX_NUMBER_LENGTH = 100;
    private static final int MAX_NAME_LENGTH = 1000;
    /** Names, values, braces: statistics of 1 MiB have half as many; as a tree they take 10 MB. */
    private static final int MAX_TOKENS = 250_000;
    private static final JsonMapper MAPPER = JsonMapper
            .builder(ForeignJson.factory()
                    .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH)
                            .maxNumberLength(MAX_NUMBER_LENGTH).maxNameLength(MAX_NAME_LENGTH)
                            .maxTokenCount(MAX_TOKENS).build())
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES).build();

    /** Reads a value with others behind it. */
    private static final ObjectReader PART = MAPPER.reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private Json() {}

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** An object, or {@code []}: PHP and Lua write an empty map that way. */
    public static boolean countsAsObject(JsonNode value) {
        return value.isObject() || value.isArray() && value.isEmpty();
    }

    /** Replaces {@code []} by an empty object, and returns any other value as it is. See {@link #countsAsObject}. */
    public static JsonNode emptyArrayAsObject(JsonNode value) {
        return value.isArray() && value.isEmpty() ? object() : value;
    }

    /** The object a text stands for; empty if it is no JSON, another value, or breaks a bound. */
    public static Optional<ObjectNode> readObject(String text) {
        try {
            JsonNode tree = MAPPER.readTree(text);
            return tree instanceof ObjectNode object ? Optional.of(object) : Optional.empty();
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    /** What is wrong with the answer of a webhook that is no object. */
    public static String noObject(String answer) {
        String problem = "the answer is no JSON object";
        if (answer.isEmpty()) {
            return problem + ": empty, or no UTF-8";
        }
        return syntaxError(answer).map(place -> problem + ": " + place).orElse(problem);
    }

    /** The place where a text stops being JSON. An empty text has none. */
    public static Optional<String> syntaxError(String text) {
        try {
            MAPPER.readTree(text);
            return Optional.empty();
        } catch (JsonProcessingException e) {
            return Optional.of(ForeignJson.place(e));
        }
    }

    /**
     * As {@link #readObject}, but no member that is an object or a list is built: it stays a {@link JsonText} until somebody
     * asks {@link Fields} for it, and is checked nevertheless.
     *
     * @param passedOn names of members that stay text whatever they are, to the last digit
     */
    public static Optional<ObjectNode> readMembers(String text, Predicate<String> passedOn) {
        try (JsonParser parser = MAPPER.createParser(text)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return Optional.empty();
            }
            ObjectNode object = object();
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String name = parser.currentName();
                object.set(name, parser.nextToken().isStructStart() || passedOn.test(name)
                        ? skip(parser, text).node()
                        : PART.readTree(parser));
            }
            return parser.nextToken() == null ? Optional.of(object) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The objects of a text that is a list, the first so many; whatever else is in it is left out. */
    static List<JsonText> objects(String list, int max) {
        List<JsonText> objects = new ArrayList<>();
        try (JsonParser parser = MAPPER.createParser(list)) {
            parser.nextToken();
            while (objects.size() < max && parser.nextToken() != JsonToken.END_ARRAY) {
                if (parser.currentToken() == JsonToken.START_OBJECT) {
                    objects.add(skip(parser, list));
                } else {
                    parser.skipChildren();
                }
            }
            return objects;
        } catch (IOException e) {
            throw new IllegalStateException("a JSON text that was read before could not be read", e);
        }
    }

    private static JsonText skip(JsonParser parser, String text) throws IOException {
        int start = (int) parser.currentTokenLocation().getCharOffset();
        parser.skipChildren();
        parser.finishToken();
        return JsonText.checked(text, start, (int) parser.currentLocation().getCharOffset());
    }

    /** Whether {@link #readValue} would find a value. */
    public static boolean isValue(String text) {
        try (JsonParser parser = MAPPER.createParser(text)) {
            if (parser.nextToken() == null) {
                return false;
            }
            parser.skipChildren();
            return parser.nextToken() == null;
        } catch (IOException e) {
            return false;
        }
    }

    /** The value a text stands for; empty as for {@link #readObject}. */
    public static Optional<JsonNode> readValue(String text) {
        try {
            JsonNode tree = MAPPER.readTree(text);
            return tree.isMissingNode() ? Optional.empty() : Optional.of(tree);
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    /** As {@link #write}; half of a surrogate pair, which has no UTF-8, is escaped. */
    public static String writeText(JsonNode tree) {
        return new String(bytes(tree), StandardCharsets.UTF_8);
    }

    /** In UTF-8. */
    public static byte[] bytes(JsonNode tree) {
        try {
            return MAPPER.writeValueAsBytes(tree);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a JSON tree could not be written", e);
        }
    }

    public static String write(JsonNode tree) {
        try {
            return MAPPER.writeValueAsString(tree);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a JSON tree could not be written", e);
        }
    }
}

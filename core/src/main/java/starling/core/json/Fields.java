package starling.core.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import starling.core.text.Written;

/**
 * The fields of a JSON object from a stranger. A missing field and {@code null} are the same. The first field found wrong
 * is blamed by its path, and reading goes on with a harmless value, so that a reader needs no exit after each field.
 */
public final class Fields {
    private final ObjectNode object;
    private final String path;
    private final Blame blame;

    /** The first field found wrong, shared by an object and those inside it. */
    private static final class Blame {
        private String key = "";
        private String why = "";
    }

    public Fields(ObjectNode object) {
        this(object, "", new Blame());
    }

    private Fields(ObjectNode object, String path, Blame blame) {
        this.object = object;
        this.path = path;
        this.blame = blame;
    }

    /** An object with the text's value as its only field; empty if the text is no JSON. */
    public static Optional<Fields> holding(String key, String json) {
        return Json.readValue(json).map(value -> new Fields(Json.object().set(key, value)));
    }

    /** The path of the first wrong field, and what is wrong if that is its length; empty if there is none. Our own words only. */
    public Optional<String> blamed() {
        return blame.key.isEmpty() ? Optional.empty() : Optional.of(blame.key + blame.why);
    }

    /** The same as a sentence. */
    public Optional<String> problem() {
        return blamed().map(what -> blame.why.isEmpty() ? what + " has a wrong type or value" : what);
    }

    /** Says that a field is wrong for a reason only the reader knows. */
    public void blame(String key) {
        if (blame.key.isEmpty()) {
            blame.key = path + key;
        }
    }

    /** The same, with what is wrong: our own words. */
    public void blame(String key, String what) {
        if (blame.key.isEmpty()) {
            blame(key);
            blame.why = ": " + what;
        }
    }

    public boolean has(String key) {
        return !node(key).isMissingNode();
    }

    /** The field as it came; a {@link MissingNode} if it is missing. */
    public JsonNode any(String key) {
        JsonNode node = object.get(key);
        if (node == null) {
            return MissingNode.getInstance();
        }
        JsonNode tree = JsonText.treeOf(node);
        if (tree != node) {
            object.set(key, tree);
        }
        return tree;
    }

    /** The field as it came, to be passed on; {@link JsonText#NONE} if it is missing. */
    public JsonText json(String key) {
        JsonNode node = object.get(key);
        return node == null ? JsonText.NONE : JsonText.of(node);
    }

    /** The same, blamed if it is longer than this. */
    public JsonText json(String key, int maxBytes) {
        JsonText json = json(key);
        if (json.bytes() > maxBytes) {
            blame(key, "longer than " + maxBytes + " bytes");
        }
        return json;
    }

    public Optional<String> text(String key) {
        return text(key, text -> true);
    }

    public Optional<String> text(String key, Predicate<String> rule) {
        JsonNode node = node(key);
        if (node.isMissingNode()) {
            return Optional.empty();
        }
        if (!node.isTextual() || !rule.test(node.textValue())) {
            blame(key);
            return Optional.empty();
        }
        return Optional.of(node.textValue());
    }

    /** One of a few words, as it stands among these. */
    public Optional<String> word(String key, List<String> words) {
        return text(key, text -> Written.word(text, words).isPresent()).flatMap(text -> Written.word(text, words));
    }

    /** Empty if the field is missing. */
    public Optional<Boolean> flag(String key) {
        return has(key) ? Optional.of(flag(key, false)) : Optional.empty();
    }

    public boolean flag(String key, boolean standard) {
        JsonNode node = node(key);
        if (!node.isMissingNode() && !node.isBoolean()) {
            blame(key);
        }
        return node.isBoolean() ? node.booleanValue() : standard;
    }

    public OptionalInt number(String key, int min, int max) {
        JsonNode node = node(key);
        if (node.isMissingNode()) {
            return OptionalInt.empty();
        }
        boolean fits = node.canConvertToExactIntegral() && node.canConvertToInt() && node.intValue() >= min
                && node.intValue() <= max;
        if (!fits) {
            blame(key);
            return OptionalInt.empty();
        }
        return OptionalInt.of(node.intValue());
    }

    /** The same, for what is kept as it is. */
    public Optional<Integer> optionalNumber(String key, int min, int max) {
        OptionalInt number = number(key, min, max);
        return number.isPresent() ? Optional.of(number.getAsInt()) : Optional.empty();
    }

    /** A number that may have a fraction. */
    public void decimal(String key, double min, double max) {
        JsonNode node = node(key);
        boolean fits = node.isNumber() && node.doubleValue() >= min && node.doubleValue() <= max;
        if (!node.isMissingNode() && !fits) {
            blame(key);
        }
    }

    /** An object inside this one. */
    public Optional<Fields> object(String key) {
        JsonNode node = node(key);
        if (node.isMissingNode()) {
            return Optional.empty();
        }
        if (Json.emptyArrayAsObject(node) instanceof ObjectNode inner) {
            return Optional.of(new Fields(inner, path + key + ".", blame));
        }
        blame(key);
        return Optional.empty();
    }

    /** The objects of an array; anything else in it is blamed. */
    public List<Fields> objects(String key) {
        List<Fields> elements = new ArrayList<>();
        ArrayNode array = array(key);
        for (int i = 0; i < array.size(); i++) {
            String place = key + "[" + i + "]";
            if (Json.emptyArrayAsObject(array.get(i)) instanceof ObjectNode inner) {
                elements.add(new Fields(inner, path + place + ".", blame));
            } else {
                blame(place);
            }
        }
        return elements;
    }

    /** An array; empty if the field is missing or wrong. */
    public ArrayNode array(String key) {
        JsonNode node = node(key);
        if (node instanceof ArrayNode array) {
            return array;
        }
        if (!node.isMissingNode()) {
            blame(key);
        }
        return object.arrayNode();
    }

    /** The same object with these elements as the array {@code key}, for arrays inside arrays. */
    public Fields nested(String key, ArrayNode elements) {
        ObjectNode holder = object.objectNode();
        holder.set(key, elements);
        return new Fields(holder, path, blame);
    }

    private JsonNode node(String key) {
        JsonNode node = any(key);
        return node.isNull() ? MissingNode.getInstance() : node;
    }
}

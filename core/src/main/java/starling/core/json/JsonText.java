package starling.core.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.POJONode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A JSON value that is only passed on, as the text its author wrote, without the white space between its parts. A tree of it
 * may take thirty times as much memory, so none is kept. Made of valid JSON only, and on one line: it can be written into other
 * JSON, and into logs, as it is. Immutable.
 */
public final class JsonText implements JsonSerializable {
    /** No value at all, which is not the same as {@code null}. */
    public static final JsonText NONE = new JsonText("");
    public static final JsonText NULL = new JsonText("null");

    private final String text;
    private final int bytes;

    private JsonText(String text) {
        this.text = text;
        this.bytes = utf8Length(text);
    }

    /** Empty: this is no JSON, or breaks one of the bounds of messages. */
    public static Optional<JsonText> parse(String text) {
        return Json.isValue(text) ? Optional.of(new JsonText(compact(text, 0, text.length()))) : Optional.empty();
    }

    /** A missing node is {@link #NONE}. */
    public static JsonText of(JsonNode tree) {
        if (tree instanceof POJONode node && node.getPojo() instanceof JsonText known) {
            return known;
        }
        return tree.isMissingNode() ? NONE : new JsonText(Json.writeText(tree));
    }

    /** A part of a text that was just read as one value, from one of its characters to another. */
    static JsonText checked(String json, int start, int end) {
        return new JsonText(compact(json, start, end));
    }

    /** The tree that a node of {@link #node} stands for; any other node is itself. */
    public static JsonNode treeOf(JsonNode node) {
        return node instanceof POJONode leaf && leaf.getPojo() instanceof JsonText known ? known.tree() : node;
    }

    public boolean isMissing() {
        return text.isEmpty();
    }

    /** Missing or {@code null}. */
    public boolean isNothing() {
        return isMissing() || text.equals(NULL.text);
    }

    /** A string. */
    public boolean isText() {
        return text.startsWith("\"");
    }

    public boolean isObject() {
        return text.startsWith("{");
    }

    /** See {@link Json#countsAsObject}. */
    public boolean countsAsObject() {
        return isObject() || isEmptyList();
    }

    public boolean isList() {
        return text.startsWith("[");
    }

    public boolean isEmptyList() {
        return text.equals("[]");
    }

    /** The objects of a list, the first so many; whatever else is in it is left out. */
    public List<JsonText> objects(int max) {
        return isList() ? Json.objects(text, max) : List.of();
    }

    /** The members of an object, each a leaf as of {@link #node}; none if this is no object. */
    public ObjectNode members() {
        return isObject() ? Json.readMembers(text, name -> true).orElseThrow() : Json.object();
    }

    /** A leaf that is written as this text; a {@link MissingNode} if there is none. */
    public JsonNode node() {
        return isMissing() ? MissingNode.getInstance() : new POJONode(this);
    }

    /** To be looked at and forgotten. */
    public JsonNode tree() {
        return isMissing() ? MissingNode.getInstance() : Json.readValue(text).orElseThrow();
    }

    /** Adds a member to an object, if there is a value. */
    public void putInto(ObjectNode object, String name) {
        if (!isMissing()) {
            object.set(name, node());
        }
    }

    /** Characters. */
    public int length() {
        return text.length();
    }

    /** In UTF-8. */
    public int bytes() {
        return bytes;
    }

    private static int utf8Length(String text) {
        int bytes = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            // Each half of a surrogate pair counts for two of the pair's four bytes.
            bytes += c < 0x80 ? 1 : c < 0x800 || Character.isSurrogate(c) ? 2 : 3;
        }
        return bytes;
    }

    @Override
    public void serialize(JsonGenerator out, SerializerProvider provider) throws IOException {
        out.writeRawValue(text);
    }

    @Override
    public void serializeWithType(JsonGenerator out, SerializerProvider provider, TypeSerializer type)
            throws IOException {
        serialize(out, provider);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof JsonText json && text.equals(json.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    /** The text; empty if there is none. */
    @Override
    public String toString() {
        return text;
    }

    /** Between the parts of valid JSON there is white space only, and within its strings there are no line ends. */
    private static String compact(String json, int start, int end) {
        StringBuilder compact = new StringBuilder(end - start);
        boolean string = false;
        for (int i = start; i < end; i++) {
            char c = json.charAt(i);
            if (string && c == '\\') {
                compact.append(c).append(json.charAt(++i));
                continue;
            }
            string ^= c == '"';
            if (string || c > ' ') {
                compact.append(c);
            }
        }
        return compact.toString();
    }
}

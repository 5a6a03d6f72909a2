package starling.server.model;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The base of the generated types. Jackson 2 and 3 can write them. Instances are mutable and not thread-safe. */
@NullMarked
public abstract class Model {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Map<String, @Nullable Object> otherFields = new LinkedHashMap<>();

    /** Refuses the null of a failed lookup, which would drop a claim that restricts a token. */
    static <T> T restriction(String claim, @Nullable T value) {
        if (value == null) {
            throw new IllegalArgumentException(
                    claim + ": null (expected: a value; do not set it for a token without this restriction)");
        }
        return value;
    }

    /** Returns the fields that this version of the library does not know. */
    @JsonAnyGetter
    public final Map<String, @Nullable Object> otherFields() {
        return otherFields;
    }

    /** Sets a field that has no method, such as a claim of your own. */
    @JsonAnySetter
    public final void otherField(String name, @Nullable Object value) {
        otherFields.put(name, value);
    }

    /** Returns all fields. This is not {@code toString}, because an auth request contains the client's token. */
    public final String toJson() {
        return JSON.valueToTree(this).toString();
    }
}

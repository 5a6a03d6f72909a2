package starling.core.member;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import starling.core.json.Json;
import starling.core.json.JsonText;

/**
 * The {@code metadata} of a member in notify events, and what the application may do to it while the member is there: the
 * notify-metadata extension ({@code docs/api.md}, "Metadata of notify messages").
 */
public final class NotifyMetadata {
    /** Of what the application puts, as JSON text: so much crosses to other nodes. */
    public static final int MAX_CHARS = 16_384;

    private NotifyMetadata() {}

    /** What is to become of the metadata. */
    public sealed interface Edit {}

    /** It is replaced as a whole. */
    public record Put(ObjectNode metadata) implements Edit {
        public Put {
            requireNonNull(metadata, "metadata");
        }
    }

    /** One member of the object is set. */
    public record PutItem(String key, JsonNode value) implements Edit {
        public PutItem {
            requireNonNull(key, "key");
            requireNonNull(value, "value");
        }
    }

    /** One member of the object is taken away; if there is none, nothing happens. */
    public record DeleteItem(String key) implements Edit {
        public DeleteItem {
            requireNonNull(key, "key");
        }
    }

    /** What an edit led to. */
    public sealed interface Outcome {}

    /** @param metadata the new one */
    public record Done(JsonText metadata) implements Outcome {}

    /** There is no such established connection here. */
    public record NoConnection() implements Outcome {}

    /** The metadata is a text, a number or a list, which has no items. */
    public record NoObject() implements Outcome {}

    /** @param chars of the metadata as it would have been, more than {@link #MAX_CHARS} */
    public record TooLong(int chars) implements Outcome {}

    /** The metadata could not be read again: a name, a number or the whole has more than {@link Json} takes. */
    public record Unreadable() implements Outcome {}

    /** What the member was given when it connected: both in one, what a webhook said winning. {@code null} if nothing. */
    static JsonText given(JsonText own, JsonText byWebhook) {
        if (own.isObject() && byWebhook.countsAsObject()) {
            ObjectNode both = own.members();
            both.setAll(byWebhook.members());
            return JsonText.of(both);
        }
        return byWebhook.isNothing() ? known(own) : byWebhook;
    }

    /** None at all is {@code null}. */
    static JsonText known(JsonText metadata) {
        return metadata.isMissing() ? JsonText.NULL : metadata;
    }

    /** @param now {@code null} counts as an empty object */
    public static Outcome apply(JsonText now, Edit edit) {
        if (edit instanceof Put put) {
            return checked(put.metadata());
        }
        if (!now.countsAsObject() && !now.isNothing()) {
            return new NoObject();
        }
        ObjectNode next = now.members();
        if (edit instanceof PutItem put) {
            next.set(put.key(), put.value());
        } else if (edit instanceof DeleteItem delete) {
            next.remove(delete.key());
        }
        return checked(next);
    }

    private static Outcome checked(ObjectNode next) {
        JsonText metadata = JsonText.of(next);
        if (metadata.length() > MAX_CHARS) {
            return new TooLong(metadata.length());
        }
        return Json.isValue(metadata.toString()) ? new Done(metadata) : new Unreadable();
    }

    /** As it crosses nodes; a text that is no JSON, which nobody sends, is {@code null}. */
    public static JsonText read(String text) {
        return JsonText.parse(text).orElse(JsonText.NULL);
    }
}

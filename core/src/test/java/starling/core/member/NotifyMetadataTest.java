package starling.core.member;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.json.Json;
import starling.core.json.JsonText;

class NotifyMetadataTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"null | a | 1.50 | {'a':1.50}",
            "{'a':1,'b':2} | a | null | {'a':null,'b':2}", "{'b':2} | a | [1] | {'b':2,'a':[1]}",
            "[1] | a | 1 | no object", "'text' | a | 1 | no object", "7 | a | 1 | no object"})
    void shouldPutAnItem(String now, String key, String value, String expected) {
        assertEquals(expected, told(NotifyMetadata.apply(text(now), new NotifyMetadata.PutItem(key, json(value)))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"null | {}", "{'a':1,'b':2} | {'b':2}",
            "{'b':2} | {'b':2}", "[1] | no object"})
    void shouldDeleteAnItem(String now, String expected) {
        assertEquals(expected, told(NotifyMetadata.apply(text(now), new NotifyMetadata.DeleteItem("a"))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"null", "{'a':1}", "[1]", "'text'"})
    void shouldReplaceWhateverThereWas(String now) {
        ObjectNode next = (ObjectNode) json("{'c':3}");

        assertEquals("{'c':3}", told(NotifyMetadata.apply(text(now), new NotifyMetadata.Put(next))));
    }

    @Test
    void shouldNotChangeWhatOthersSee() {
        JsonText before = text("{'a':1}");

        NotifyMetadata.apply(before, new NotifyMetadata.PutItem("b", json("2")));
        NotifyMetadata.apply(before, new NotifyMetadata.DeleteItem("a"));

        assertEquals(text("{'a':1}"), before);
    }

    @Test
    void shouldKeepToWhatCrossesNodes() {
        String longest = "x".repeat(NotifyMetadata.MAX_CHARS - "{'a':''}".length());

        assertEquals(NotifyMetadata.Done.class, NotifyMetadata
                .apply(text("null"), new NotifyMetadata.PutItem("a", TextNode.valueOf(longest))).getClass());
        assertEquals(new NotifyMetadata.TooLong(NotifyMetadata.MAX_CHARS + 1), NotifyMetadata.apply(text("null"),
                new NotifyMetadata.PutItem("a", TextNode.valueOf(longest + "x"))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"- | - | null", "1 | - | 1", "- | 2 | 2", "1 | 2 | 2",
            "{'a':1,'b':1} | {'b':2} | {'a':1,'b':2}", "{'a':1} | null | {'a':1}"})
    void shouldMergeWhatTheMemberWasGiven(String own, String byWebhook, String expected) {
        assertEquals(expected,
                NotifyMetadata.given(text(own), text(byWebhook)).toString().replace('"', '\''));
    }

    private static String told(NotifyMetadata.Outcome outcome) {
        return outcome instanceof NotifyMetadata.Done done
                ? done.metadata().toString().replace('"', '\'')
                : outcome instanceof NotifyMetadata.NoObject ? "no object" : outcome.toString();
    }

    private static JsonText text(String text) {
        return JsonText.of(json(text));
    }

    /** Who puts it could not be helped afterwards: every later edit would fail. */
    @Test
    void shouldRefuseWhatNobodyCouldReadAgain() {
        assertEquals(new NotifyMetadata.Unreadable(), NotifyMetadata.apply(JsonText.NULL,
                new NotifyMetadata.PutItem("k".repeat(1001), NullNode.getInstance())));
    }

    private static JsonNode json(String text) {
        return text.equals("-") ? MissingNode.getInstance() : Json.readValue(text.replace('\'', '"')).orElseThrow();
    }

    @Test
    void shouldTreatAnEmptyArrayAsAnEmptyObjectWhenMergingOrEditing() {
        JsonText empty = NotifyMetadata.read("[]");
        JsonText own = NotifyMetadata.read("{\"a\":1}");

        assertEquals(own, NotifyMetadata.given(own, empty));
        assertEquals(new NotifyMetadata.Done(own),
                NotifyMetadata.apply(empty, new NotifyMetadata.PutItem("a", own.tree().get("a"))));
    }
}

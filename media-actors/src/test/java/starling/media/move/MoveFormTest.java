package starling.media.move;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static starling.media.move.RecordedMoves.JSON;
import static starling.media.move.RecordedMoves.bytes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Calls move between nodes of two releases while a cluster is upgraded, so what they carry only grows ({@code docs/adr/0042}). Lines are added,
 * by {@code STARLING_WRITE=1}, and never changed; a new member has to be given a value in its new line by hand.
 */
class MoveFormTest {
    private static final boolean WRITE = "1".equals(System.getenv("STARLING_WRITE"));
    private static final Path WORDS = Path.of("src/test/resources/forms/move-words.txt");

    static Stream<Named<Field>> forms() {
        return Stream.of(MoveForm.class.getFields()).map(field -> Named.of(field.getName(), field));
    }

    private static JsonNode again(Field field, JsonNode recorded) throws Exception {
        return again((MoveForm<?>) field.get(null), recorded);
    }

    private static <T> JsonNode again(MoveForm<T> form, JsonNode recorded) throws IOException {
        return JSON.readTree(form.write(form.read(bytes(recorded))));
    }

    /** All that has nothing inside, by its path. */
    private static Map<String, JsonNode> leaves(JsonNode node, String path) {
        Map<String, JsonNode> leaves = new TreeMap<>();
        if (node.isEmpty()) {
            leaves.put(path, node);
        } else if (node.isArray()) {
            for (int i = 0; i < node.size(); i++) {
                leaves.putAll(leaves(node.get(i), path + "/" + i));
            }
        } else {
            node.properties().forEach(member -> leaves.putAll(leaves(member.getValue(), path + "/" + member.getKey())));
        }
        return leaves;
    }

    @ParameterizedTest
    @MethodSource("forms")
    void shouldReadAndWriteAllThatVersionsHaveWritten(Field form) throws Exception {
        for (JsonNode recorded : RecordedMoves.all(form.getName())) {
            Map<String, JsonNode> lost = leaves(recorded, "");
            lost.entrySet().removeAll(leaves(again(form, recorded), "").entrySet());

            assertEquals(Map.of(), lost, "what is written now lacks this");
        }
    }

    /** Of what is nothing in the example nobody would notice that it does not come along. */
    @ParameterizedTest
    @MethodSource("forms")
    void shouldHaveRecordedAValueForAllThatIsWrittenNow(Field form) throws Exception {
        JsonNode latest = RecordedMoves.latest(form.getName());
        JsonNode now = again(form, latest);
        if (WRITE && !now.equals(latest)) {
            Files.write(RecordedMoves.FILE,
                    List.of(JSON.createObjectNode().put("name", form.getName()).set("form", now).toString()),
                    StandardOpenOption.APPEND);
        }

        Map<String, JsonNode> nothing = leaves(now, "");
        nothing.values().removeIf(leaf -> leaf.isValueNode() && !Set.of("null", "0", "false").contains(leaf.asText()));
        assertEquals(Set.of(), nothing.keySet(), "give these a value in the latest line of " + RecordedMoves.FILE);
        assertEquals(WRITE ? now : latest, now, "STARLING_WRITE=1 adds it");
    }

    @Test
    void shouldKnowEveryWordThatVersionsMayWrite() throws IOException {
        Set<String> words = new TreeSet<>();
        forms().map(Named::getPayload).forEach(form -> words(form.getGenericType(), form.getName(), words));
        List<String> recorded = Files.readAllLines(WORDS);
        List<String> added = words.stream().filter(word -> !recorded.contains(word)).toList();

        assertEquals(List.of(), recorded.stream().filter(word -> !words.contains(word)).toList(), "renamed or removed");
        if (WRITE) {
            Files.write(WORDS, added, StandardOpenOption.APPEND);
        } else {
            assertEquals(List.of(), added, "older nodes refuse a move with these; STARLING_WRITE=1 adds them");
        }
    }

    /** The values of enums, each behind the name of the member that has it. */
    private static void words(Type type, String member, Set<String> words) {
        if (type instanceof ParameterizedType generic) {
            Stream.concat(Stream.of(generic.getRawType()), Stream.of(generic.getActualTypeArguments()))
                    .forEach(part -> words(part, member, words));
        } else if (type instanceof Class<?> plain && plain.isEnum()) {
            Stream.of(plain.getEnumConstants()).forEach(value -> words.add(member + " " + ((Enum<?>) value).name()));
        } else if (type instanceof Class<?> plain && plain.isRecord()) {
            for (RecordComponent component : plain.getRecordComponents()) {
                words(component.getGenericType(), component.getName(), words);
            }
        }
    }

    @Test
    void shouldPassOverWhatALaterVersionAdds() throws IOException {
        JsonNode known = RecordedMoves.latest("HANDOVER");
        ObjectNode later = known.deepCopy();
        later.put("more", 1).withObject("/media/dtls").putArray("more").add("x");

        assertEquals(known, again(MoveForm.HANDOVER, later));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "[]", "{\"icePassword\":hush}", "{\"icePassword\":\"hush\"}",
            "{\"candidates\":[\"hush\"]}", "{\"icePassword\":\"hush"})
    void shouldRefuseWhatIsNoneWithoutQuotingIt(String body) {
        IllegalArgumentException refusal = assertThrows(IllegalArgumentException.class,
                () -> MoveForm.TRANSPORT.read(body.getBytes(StandardCharsets.UTF_8)));

        assertFalse(refusal.getMessage().contains("hush"), refusal.getMessage());
        assertNull(refusal.getCause());
    }

    @ParameterizedTest
    @MethodSource("forms")
    void shouldNameNoPasswordInWhatMayBeLogged(Field form) throws Exception {
        String told = ((MoveForm<?>) form.get(null)).read(bytes(RecordedMoves.latest(form.getName()))).toString();

        assertFalse(told.contains("secret-"), told);
    }
}
